//! A design that is too large for a phone is shown one part at a time, with its callers and all that it calls.

use super::graph::{Graph, Link, Thing};
use super::hops::sender;
use design::Kind;
use design_sim::plan::{OpId, PartId, Plan};

/// The most parts whose names a phone has room for.
const PARTS_MAX: usize = 9;

/// The parts that take turns in the middle of a phone's picture. A small design has none.
pub fn centres(plan: &Plan) -> Vec<PartId> {
    let is_centre = |part: PartId, op: OpId| match sender(plan, op) {
        None => plan.op(op).part == part && plan.site(part).kind == Kind::Service,
        Some(sender) => sender == part && plan.op(op).part != part,
    };
    let parts = (0..plan.sites.len() as PartId).filter(|_| plan.sites.len() > PARTS_MAX);
    parts.filter(|part| (0..plan.ops.len() as OpId).any(|op| is_centre(*part, op))).collect()
}

impl Graph {
    /// Keeps the links of a part and of its clients. A thing without any link stays too, so that it can be pressed.
    pub(super) fn keep_around(&mut self, part: PartId) {
        let (things, links) = (std::mem::take(&mut self.things), std::mem::take(&mut self.links));
        let is_centre = |at: usize| things[at].0 == Thing::Part(part);
        let is_client = |at: usize| {
            matches!(things[at].0, Thing::Client(_))
                && links.iter().any(|it| it.from == at && is_centre(it.to))
        };
        let is_near = |link: &&Link| {
            [link.from, link.to].into_iter().any(|at| is_centre(at) || is_client(at))
        };
        let is_kept = |at: &usize| {
            let mut own = links.iter().filter(|it| (it.from == *at) != (it.to == *at)).peekable();
            own.peek().is_none() || own.any(|it| is_near(&it))
        };
        let kept: Vec<usize> = (0..things.len()).filter(is_kept).collect();
        let index = |at: usize| kept.partition_point(|it| *it < at);
        let moved =
            |link: &Link| Link { from: index(link.from), to: index(link.to), ..link.clone() };
        self.links = links.iter().filter(is_near).map(moved).collect();
        self.things = kept.iter().map(|at| things[*at]).collect();
    }
}
