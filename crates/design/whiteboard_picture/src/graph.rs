//! The things of a diagram, and their links.

use super::hops::{self, Failovers, Hop, first_region, gateway};
use super::layout::Sheet;
use design::Kind;
use design_sim::plan::{Action, Caller, FlowId, Op, OpId, PartId, Plan, RegionId};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Thing {
    Client(FlowId),
    Part(PartId),
    /// The button that shows the next flow or part, where one is shown at a time.
    Next,
}

/// What passes along a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Traffic {
    Calls,
    /// Pushes from a gateway to the users of a flow.
    Connections(FlowId),
    /// Writes from a store's primaries to its replicas in another region.
    Replication,
}

/// All traffic from one thing to another. Its ends are indices of things.
#[derive(Clone, Debug, PartialEq)]
pub struct Link {
    pub from: usize,
    pub to: usize,
    pub traffic: Traffic,
    /// The part that is called, or else the one that sends, and its ops that cause the traffic.
    pub part: PartId,
    pub ops: Vec<OpId>,
}

#[derive(Debug, Default)]
pub struct Graph {
    /// Each thing has its region if regions are bands.
    pub things: Vec<(Thing, Option<RegionId>)>,
    pub links: Vec<Link>,
    has_bands: bool,
}

impl Graph {
    /// The graph of all flows, or of one. What no flow reaches is always there, so that it can be pressed.
    pub fn new(plan: &Plan, sheet: &Sheet, has_bands: bool) -> Graph {
        let mut graph = Graph { has_bands, ..Graph::default() };
        let (mut hops, mut is_reached) = (Vec::new(), vec![false; plan.ops.len()]);
        for (flow, source) in (0..).zip(&plan.sources) {
            let reached = sheet.failovers.hops(plan, source);
            reached.iter().for_each(|hop| is_reached[usize::from(hop.op)] = true);
            if sheet.only.is_none_or(|only| only == flow) {
                graph.add(Thing::Client(flow), source.region);
                hops.extend(reached);
            }
        }
        let users = (0..).zip(&plan.sources).filter_map(|(flow, source)| {
            let part = gateway(plan, source)?;
            let is_shown = hops.iter().any(|hop| plan.op(hop.op).part == part);
            is_shown.then(|| (flow, part, graph.add(Thing::Client(flow), source.region)))
        });
        let users: Vec<_> = users.collect();
        if sheet.only.is_some() || sheet.centre.is_some() {
            graph.add(Thing::Next, sheet.regions.saturating_sub(1));
        }
        for (id, op) in
            (0..).zip(&plan.ops).filter(|it| !is_reached[usize::from(it.0)] && !plan.is_probe(it.0))
        {
            if let Some(part) = hops::sender(plan, id) {
                let [from, to] = [part, op.part].map(|it| first_region(plan, it));
                hops.push(Hop { op: id, from, to });
            }
        }
        hops.into_iter().for_each(|hop| graph.link(plan, hop));
        users.into_iter().for_each(|(flow, part, to)| graph.connect(plan, flow, part, to));
        for part in 0..plan.sites.len() as PartId {
            if !plan.ops.iter().any(|op| op.part == part) {
                graph.add(Thing::Part(part), first_region(plan, part));
            }
            let is_shown = graph.things.iter().any(|it| it.0 == Thing::Part(part));
            if has_bands && is_shown && plan.site(part).spread > 1 {
                graph.replicate(plan, part, &sheet.failovers);
            }
        }
        if let Some(part) = sheet.centre {
            graph.keep_around(part);
        }
        graph
    }

    /// The index of a thing, which is added if it is new.
    fn add(&mut self, thing: Thing, region: RegionId) -> usize {
        let thing = (thing, self.has_bands.then_some(region));
        self.things.iter().position(|it| *it == thing).unwrap_or_else(|| {
            self.things.push(thing);
            self.things.len() - 1
        })
    }

    fn link(&mut self, plan: &Plan, hop: Hop) {
        let (op, traffic) = (plan.op(hop.op), Traffic::Calls);
        let missed = |it: &&Op| it.next == Some(hop.op) && matches!(op.action, Action::Read { .. });
        let from = match op.caller {
            // A CDN fetches what it lacks.
            Caller::Flow(flow) => match plan.ops.iter().find(missed).map(|it| it.part) {
                Some(cdn) => {
                    self.add(Thing::Part(cdn), plan.region(plan.site(cdn).near(hop.from).start))
                }
                None => self.add(Thing::Client(flow), plan.source(flow).region),
            },
            Caller::Step { service: part, .. } | Caller::Part(part) | Caller::Balancer(part) => {
                self.add(Thing::Part(hops::sender(plan, hop.op).unwrap_or(part)), hop.from)
            }
        };
        if matches!(op.action, Action::Work { .. } | Action::Limit(_) | Action::Apply) {
            return;
        }
        let to = self.add(Thing::Part(op.part), hop.to);
        match self.links.iter_mut().find(|link| (link.from, link.to) == (from, to)) {
            Some(link) if link.has_call(hop.op) => {}
            Some(link) => link.ops.push(hop.op),
            None => self.links.push(Link { from, to, traffic, part: op.part, ops: vec![hop.op] }),
        }
    }

    /// Links a gateway to the users of a flow.
    fn connect(&mut self, plan: &Plan, flow: FlowId, part: PartId, to: usize) {
        let nearest = plan.site(part).near(plan.source(flow).region).start;
        let from = self.add(Thing::Part(part), plan.region(nearest));
        let ops = self.arriving(plan, from, |action| matches!(action, Action::Push(_)));
        self.links.push(Link { from, to, traffic: Traffic::Connections(flow), part, ops });
    }

    /// Puts a part into each region, and links the primaries of a store to their replicas.
    fn replicate(&mut self, plan: &Plan, part: PartId, failovers: &Failovers) {
        let site = plan.site(part);
        for region in 0..site.spread as RegionId {
            let to = self.add(Thing::Part(part), region);
            let homes = hops::regions(failovers.primaries(plan, part));
            for home in homes.filter(|home| *home != region && site.kind == Kind::Store) {
                let from = self.add(Thing::Part(part), home);
                let ops = self.arriving(plan, from, |action| matches!(action, Action::Change(_)));
                self.links.push(Link { from, to, traffic: Traffic::Replication, part, ops });
            }
        }
    }

    /// The ops of some kind that call a thing.
    fn arriving(&self, plan: &Plan, thing: usize, which: fn(Action) -> bool) -> Vec<OpId> {
        let calls = self.links.iter().filter(|it| it.to == thing && it.traffic == Traffic::Calls);
        calls.flat_map(|it| &it.ops).copied().filter(|op| which(plan.op(*op).action)).collect()
    }
}

impl Link {
    /// Whether calls of an op go along it.
    pub fn has_call(&self, op: OpId) -> bool {
        self.traffic == Traffic::Calls && self.ops.contains(&op)
    }
}
