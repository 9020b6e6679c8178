//! Free room for new things, so that nothing else has to move. All is measured in levels and lanes.

use design::{Design, PLACE_MAX};
use design_sim::plan::Plan;
use whiteboard_picture::graph::Thing;
use whiteboard_picture::layout::{Area, Layout, Point, Sheet};
use whiteboard_picture::places::{UNIT, pins};

/// The room of a thing with its label.
pub const BODY: Point = [0.89; 2];
/// The levels from new clients to their service, with room for a load balancer, and the least view that has them.
const ENTRY: (f64, f64) = (1.8, 5.0);
/// The half levels and half lanes that are searched in each direction.
const REACH: i32 = 24;
/// A place in sight is preferred up to so many lanes further away.
const DETOUR: f64 = 12.0;

#[derive(Clone)]
pub struct Room {
    pub sight: Area,
    pub taken: Vec<Area>,
}

/// A place as the file has it.
pub fn filed(cell: Point) -> [i16; 2] {
    cell.map(|it| ((it * UNIT).round() as i16).clamp(-PLACE_MAX, PLACE_MAX))
}

pub fn cell(place: [i16; 2]) -> Point {
    place.map(|it| f64::from(it) / UNIT)
}

pub fn plus(point: Point, by: Point) -> Point {
    [point[0] + by[0], point[1] + by[1]]
}

pub fn pin(design: &mut Design, thing: Thing, at: Point) {
    let (placed, name) = match thing {
        Thing::Client(flow) => (&mut design.places.flows, &design.flows[usize::from(flow)].name),
        Thing::Component(component) => {
            (&mut design.places.components, &design.components[usize::from(component)].name)
        }
        Thing::Next => return,
    };
    placed.retain(|it| it.0 != *name);
    placed.push((name.clone(), filed(at)));
}

/// Writes down where all things of a design stand in its layout.
pub fn pin_all(design: &mut Design, layout: &Layout) {
    layout.nodes.iter().for_each(|node| pin(design, node.thing, node.place));
}

/// The layout of a design that is not on the board, without its regions.
pub fn layout(design: &Design) -> Layout {
    Layout::new(&Plan::new(design, false, 1.0, None), Sheet::ENDLESS, &pins(design), &[])
}

impl Room {
    /// The shortest move that takes an area to free room. It would rather change its lane than its level.
    pub fn way_to_free(&self, area: Area) -> Point {
        let start = match self.sight.overlaps(&area) {
            true => [0.0; 2],
            false => [0, 1].map(|axis| (self.sight.middle()[axis] - area.middle()[axis]).round()),
        };
        let last = self.taken.iter().fold(area.min[1], |last, it| it.max[1].max(last));
        let mut best = (f64::MAX, [start[0], (last - area.min[1]).ceil()]);
        for level in -REACH..=REACH {
            for lane in -REACH..=REACH {
                let [along, across] = [level, lane].map(|it| f64::from(it) / 2.0);
                let by = plus(start, [along, across]);
                let moved = Area { min: plus(area.min, by), max: plus(area.max, by) };
                let detour = if self.sight.with(moved) == self.sight { 0.0 } else { DETOUR };
                let cost = 3.0 * along.abs() - 0.5 * along + across.abs() + detour;
                if cost <= best.0 && !self.taken.iter().any(|it| it.overlaps(&moved)) {
                    best = (cost, by);
                }
            }
        }
        best.1
    }

    /// Gives each thing without a place one beside its callers and callees.
    pub fn place_new(mut self, design: &mut Design) {
        let (Layout { nodes, arrows, .. }, Area { min, max }) = (layout(design), self.sight);
        loop {
            let pins = pins(design);
            let place = |node: usize| Some(pins.iter().find(|it| it.0 == nodes[node].thing)?.1);
            let beside = |node: usize| {
                let links = || arrows.iter().map(|it| &it.0);
                let caller = links().filter(|it| it.to == node).find_map(|it| place(it.from));
                let callee = links().filter(|it| it.from == node).find_map(|it| place(it.to));
                let clients = pins.iter().find(|it| matches!(it.0, Thing::Client(_)));
                let is_entry = nodes.len() == 2 && max[0] - min[0] >= ENTRY.1;
                match (caller, callee, nodes[node].thing, clients) {
                    (_, Some(callee), Thing::Client(_), Some((_, other))) => {
                        Some([other[0].min(callee[0] - 0.9), callee[1]])
                    }
                    (Some(caller), Some(callee), ..) => {
                        Some(Area::between(caller, callee).middle())
                    }
                    (Some(caller), ..) => {
                        Some(plus(caller, [if is_entry { ENTRY.0 } else { 1.0 }, 0.0]))
                    }
                    _ => callee.map(|callee| plus(callee, [-1.0, 0.0])),
                }
            };
            let mut open = (0..nodes.len()).filter(|node| place(*node).is_none());
            let linked = open.clone().find_map(|node| Some((node, beside(node)?)));
            let alone =
                if pins.is_empty() { [0.0; 2] } else { self.sight.middle().map(f64::round) };
            let Some((node, wanted)) = linked.or(open.next().map(|node| (node, alone))) else {
                return;
            };
            let known = self.taken.len();
            self.taken.extend(pins.iter().map(|it| Area::around(it.1, BODY)));
            pin(
                design,
                nodes[node].thing,
                plus(wanted, self.way_to_free(Area::around(wanted, BODY))),
            );
            self.taken.truncate(known);
        }
    }
}
