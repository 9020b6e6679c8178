//! The places of shapes, labels and arrows, in the units of the canvas.
//!
//! Calls go to the right on a laptop, and downwards on a phone. All is laid out along and across that direction,
//! and turned at the end.

use super::bands::{Band, Margins, bands};
use super::graph::{Graph, Link, Thing};
use super::grid::{Grid, LEVELS};
use super::hops::Failovers;
use super::route;
use super::stickies::{self, Sticky};
use design::{Kind, Note};
use design_sim::plan::{ComponentId, FlowId, Plan, RegionId};

/// The room of the headline, above the diagram.
const TOP: f64 = 44.0;
/// The room between a shape and its label.
const GAP: f64 = 5.0;
/// The width of the label of clients, which leaves room for their arrows.
const CLIENTS: f64 = 84.0;
/// The heights of a name, and of a name with a note.
const NAME: f64 = 15.0;
const NAME_AND_NOTE: f64 = 29.0;

/// The least and the usual distance between the levels of an endless sheet with notes, on a laptop.
const PITCHES: (f64, f64) = (120.0, 150.0);

/// The things from which on an endless sheet has small shapes without notes.
const CROWDED: usize = 19;

/// The most lanes of all bands on an endless sheet.
const BANDED_LANES: usize = 12;

pub type Point = [f64; 2];

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    pub min: Point,
    pub max: Point,
}

/// What a layout is made for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sheet {
    pub width: f64,
    pub height: f64,
    pub is_wide: bool,
    /// Whether it has no edges, because the user can pan and zoom.
    pub is_endless: bool,
    /// Whether it is an endless one for a document, with room for all words.
    pub is_printed: bool,
    /// Whether an endless one has large shapes with notes. Without it, the number of things decides.
    pub is_roomy: Option<bool>,
    /// The width in which an endless one will be shown whole. Its levels move closer to fit.
    pub room: Option<f64>,
    /// Whether a waterfall stands below the diagram.
    pub has_waterfall: bool,
    /// The one flow that is shown.
    pub only: Option<FlowId>,
    /// The one component that is shown, with its neighbours.
    pub centre: Option<ComponentId>,
    /// The number of regions that the design names.
    pub regions: RegionId,
    pub failovers: Failovers,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub thing: Thing,
    /// Its band, if there are any.
    pub region: Option<RegionId>,
    pub level: usize,
    /// Its level and lane, as it is drawn.
    pub place: Point,
    pub shape: Area,
    pub label: Area,
}

#[derive(Debug, PartialEq)]
pub struct Layout {
    pub nodes: Vec<Node>,
    /// Each link with the corners of its arrow.
    pub arrows: Vec<(Link, Vec<Point>)>,
    pub bands: Vec<Band>,
    pub stickies: Vec<Sticky>,
    /// Whether labels have room for a note below the name.
    pub has_notes: bool,
    /// The lower edge of the diagram.
    pub bottom: f64,
    /// The room of the diagram.
    pub extent: Area,
    /// The middle of the shape in the first level and lane, and the distance to the next, along and across.
    pub lattice: (Point, Point),
}

/// The sizes that all nodes share, along and across.
struct Sizes {
    /// The middle of the first shape, and the distance to the next.
    origin: Point,
    pitch: Point,
    side: f64,
    label: Point,
    has_notes: bool,
    bottom: f64,
}

impl Sheet {
    /// A laptop's sheet without edges, for all things of a design without regions.
    pub const ENDLESS: Sheet = Sheet {
        width: 0.0,
        height: 0.0,
        is_wide: true,
        is_endless: true,
        is_printed: false,
        is_roomy: None,
        room: None,
        has_waterfall: false,
        only: None,
        centre: None,
        regions: 0,
        failovers: Failovers::NONE,
    };

    fn lanes(&self) -> usize {
        match (self.is_endless, self.is_wide) {
            (true, _) => 8,
            (_, true) => 6,
            _ => 4,
        }
    }
}

impl Area {
    pub fn around(middle: Point, size: Point) -> Area {
        let corner = |sign: f64| [0, 1].map(|axis| middle[axis] + sign * size[axis] / 2.0);
        Area { min: corner(-1.0), max: corner(1.0) }
    }

    /// The smallest one with two points.
    pub fn between(a: Point, b: Point) -> Area {
        Area { min: [a[0].min(b[0]), a[1].min(b[1])], max: [a[0].max(b[0]), a[1].max(b[1])] }
    }

    /// The smallest one with this and another.
    pub fn with(self, other: Area) -> Area {
        Area {
            min: Area::between(self.min, other.min).min,
            max: Area::between(self.max, other.max).max,
        }
    }

    pub fn grown(self, by: f64) -> Area {
        Area {
            min: [self.min[0] - by, self.min[1] - by],
            max: [self.max[0] + by, self.max[1] + by],
        }
    }

    /// The same with its axes exchanged, if it is on a phone.
    fn turned(self, sheet: &Sheet) -> Area {
        let Area { min, max } = self;
        if sheet.is_wide { self } else { Area { min: [min[1], min[0]], max: [max[1], max[0]] } }
    }

    pub fn middle(&self) -> Point {
        [0, 1].map(|axis| (self.min[axis] + self.max[axis]) / 2.0)
    }

    pub fn contains(&self, point: Point) -> bool {
        (0..2).all(|axis| (self.min[axis]..=self.max[axis]).contains(&point[axis]))
    }

    pub fn overlaps(&self, other: &Area) -> bool {
        let meets =
            |axis: usize| self.min[axis] < other.max[axis] && other.min[axis] < self.max[axis];
        meets(0) && meets(1)
    }
}

impl Node {
    pub fn overlaps(&self, area: &Area) -> bool {
        self.shape.overlaps(area) || self.label.overlaps(area)
    }
}

impl Sizes {
    /// The sizes on an endless sheet, which gets the width of its grid.
    fn endless(sheet: &mut Sheet, grid: &Grid, margins: Margins) -> Sizes {
        let has_notes = sheet.is_roomy.unwrap_or(grid.places.len() < CROWDED) || sheet.is_printed;
        let (pitch, side, label) = match (sheet.is_wide, has_notes) {
            (true, _) if sheet.is_printed => ([216.0, 124.0], 52.0, [152.0, NAME_AND_NOTE]),
            (false, _) if sheet.is_printed => ([68.0, 156.0], 30.0, [NAME_AND_NOTE, 98.0]),
            (true, true) => {
                let pitch = sheet.room.map_or(PITCHES.1, |room| {
                    (room / grid.levels as f64).clamp(PITCHES.0, PITCHES.1)
                });
                (
                    [pitch, 104.0],
                    52.0 * pitch / PITCHES.1,
                    [(pitch - 8.0).min(126.0), NAME_AND_NOTE],
                )
            }
            (true, false) => ([124.0, 54.0], 26.0, [106.0, NAME]),
            (false, true) => ([60.0, 128.0], 30.0, [NAME_AND_NOTE, 70.0]),
            (false, false) => ([50.0, 136.0], 24.0, [NAME, 86.0]),
        };
        let gaps = margins.gap * grid.bands.len().saturating_sub(1) as f64;
        let (along, across) = (pitch[0] * grid.levels as f64, pitch[1] * grid.lanes as f64 + gaps);
        let (top, lead) = (TOP + margins.top, (pitch[1] - label[1] - GAP) / 2.0);
        let (origin, width, height) = match sheet.is_wide {
            true => ([margins.left + pitch[0] / 2.0, top + lead], margins.left + along, across),
            false => ([top + pitch[0] / 2.0, lead + 10.0], across, along),
        };
        sheet.width = width;
        Sizes { origin, pitch, side, label, has_notes, bottom: top + height + margins.bottom }
    }

    /// Notes on bytes are longer than others.
    fn wide(sheet: Sheet, grid: &Grid, margins: Margins, has_bytes: bool) -> Sizes {
        let (lanes, gaps) = (grid.lanes as f64, grid.bands.len().saturating_sub(1) as f64);
        let spared = margins.top + margins.gap * gaps + margins.bottom;
        let height = match sheet.has_waterfall {
            true => (124.0 + 47.0 * lanes + spared).min(312.0),
            false => sheet.height - TOP,
        };
        let (room, most) = (height - spared, if gaps > 0.0 { height } else { 150.0 });
        let pitch = [(sheet.width - margins.left) / grid.levels as f64, (room / lanes).min(most)];
        let has_notes = pitch[1] >= 60.0;
        let label = [
            (pitch[0] - if has_notes { 20.0 } else { 14.0 })
                .min(if grid.levels == 3 && has_bytes { 152.0 } else { 126.0 }),
            if has_notes { NAME_AND_NOTE } else { NAME },
        ];
        let side = ((pitch[1] - label[1]) * 0.76 - GAP).min(pitch[0] * 0.4).min(68.0);
        let first = TOP + margins.top + (room - pitch[1] * (lanes - 1.0) - label[1] - GAP) / 2.0;
        Sizes {
            origin: [margins.left + pitch[0] / 2.0, first],
            pitch,
            side,
            label,
            has_notes,
            bottom: TOP + height,
        }
    }

    fn narrow(sheet: Sheet, grid: &Grid, margins: Margins) -> Sizes {
        let (levels, spared) = (grid.levels as f64, margins.top + margins.bottom);
        let height = match sheet.has_waterfall {
            true => (96.0 + 26.0 * levels).min(250.0) + spared * 0.8,
            false => sheet.height - TOP,
        };
        let pitch =
            [(height - spared) / (levels - 0.15), (sheet.width / grid.lanes as f64).min(220.0)];
        let (has_notes, side) = (pitch[0] >= 42.0, (pitch[0] * 0.56).min(pitch[1] * 0.25));
        // The plus of a service stands before its shape.
        let lead = pitch[1] * 0.14;
        let label =
            [if has_notes { NAME_AND_NOTE } else { NAME }, pitch[1] - lead - side - GAP - 3.5];
        let first = (sheet.width - pitch[1] * grid.lanes as f64) / 2.0 + lead + side / 2.0;
        let origin = [TOP + margins.top + pitch[0] * 0.34, first];
        Sizes { origin, pitch, side, label, has_notes, bottom: TOP + height }
    }
}

impl Layout {
    pub fn new(plan: &Plan, mut sheet: Sheet, pins: &[(Thing, Point)], notes: &[Note]) -> Layout {
        let (graph, mut grid) = arrange(plan, &sheet);
        let pinned = pinned(&graph, &mut grid, &sheet, pins);
        let margins = Margins::new(&sheet, !grid.bands.is_empty());
        let Sizes { origin, pitch, side, label, has_notes, bottom } = match sheet.is_wide {
            _ if sheet.is_endless => Sizes::endless(&mut sheet, &grid, margins),
            true => Sizes::wide(sheet, &grid, margins, plan.sized.0 != 0),
            false => Sizes::narrow(sheet, &grid, margins),
        };
        let node = |(at, (thing, region)): (usize, &(Thing, Option<RegionId>))| {
            let (level, lane) = grid.places[at];
            let place = pinned.as_ref().map_or([level as f64, lane], |all| all[at]);
            let across = pitch[1] * place[1] + margins.gap * f64::from(region.unwrap_or(0));
            let middle = [origin[0] + pitch[0] * place[0], origin[1] + across];
            let is_queue =
                matches!(thing, Thing::Component(it) if plan.site(*it).kind == Kind::Queue);
            let length = if is_queue && sheet.is_wide { side * 1.4 } else { side };
            let is_slim = sheet.is_wide && matches!(thing, Thing::Client(_)) && grid.lanes > 2;
            let label = [if is_slim { label[0].min(CLIENTS) } else { label[0] }, label[1]];
            Node {
                thing: *thing,
                region: *region,
                level: place[0].round() as usize,
                place,
                shape: Area::around(middle, [length, side]),
                label: Area::around([middle[0], middle[1] + (side + label[1]) / 2.0 + GAP], label),
            }
        };
        let unturned: Vec<Node> = graph.things.iter().enumerate().map(node).collect();
        let nodes = Vec::from_iter(unturned.iter().map(|node| Node {
            shape: node.shape.turned(&sheet),
            label: node.label.turned(&sheet),
            ..*node
        }));
        let stickies = stickies::arrange(notes, &nodes, (origin, pitch), sheet.is_wide);
        // On a phone, a bypass leaves room for the plus of a service.
        let (berth, edges) = if sheet.is_wide {
            ((5.0, 9.0), (TOP, bottom))
        } else {
            ((25.0, 4.0), (4.0, sheet.width - 4.0))
        };
        let bounds = match sheet.is_endless && sheet.regions < 2 {
            true => Area::around([0.0; 2], [f64::MAX; 2]),
            false => Area::between([margins.left, TOP + margins.top], [sheet.width, bottom])
                .turned(&sheet),
        };
        let board = route::Board {
            nodes: &unturned,
            notes: stickies.iter().map(|sticky| sticky.area.turned(&sheet)).collect(),
            bounds: unturned
                .iter()
                .filter(|_| sheet.is_endless)
                .map(|node| node.shape.with(node.label).grown(10.0))
                .fold(bounds, Area::with),
            is_wide: sheet.is_wide,
            is_roomy: sheet.is_endless && has_notes,
            first: origin[0],
            pitch: pitch[0],
            berth,
            edges,
        };
        let ends = |link: &Link| {
            let (from, to) = (&unturned[link.from], &unturned[link.to]);
            let has_client = [from, to].iter().any(|node| matches!(node.thing, Thing::Client(_)));
            (
                from,
                to,
                has_client
                    && !matches!(
                        plan.site(link.component).kind,
                        Kind::Service | Kind::LoadBalancer
                    ),
            )
        };
        let mut ways = board.arrows(&Vec::from_iter(graph.links.iter().map(ends)));
        if !sheet.is_wide {
            ways.iter_mut().flatten().for_each(|corner| corner.swap(0, 1));
        }
        let bands = bands(&sheet, &grid.bands, pitch[1], TOP, bottom);
        let whole =
            Area::between([0.0, if sheet.is_endless { TOP } else { 0.0 }], [sheet.width, bottom]);
        let rooms = nodes
            .iter()
            .filter(|_| sheet.is_endless && pinned.is_some())
            .map(|it| it.shape.with(it.label));
        let extent =
            rooms.chain((!bands.is_empty()).then_some(whole)).reduce(Area::with).unwrap_or(whole);
        let beyond = ways
            .iter()
            .flat_map(|way| route::pieces(way))
            .chain(stickies.iter().map(|sticky| sticky.area));
        let extent = beyond.filter(|_| sheet.is_endless).fold(extent, Area::with);
        let arrows = graph.links.into_iter().zip(ways).collect();
        Layout {
            nodes,
            arrows,
            bands,
            stickies,
            has_notes,
            bottom,
            extent,
            lattice: (origin, pitch),
        }
    }

    pub fn has_bands(&self) -> bool {
        self.nodes.iter().any(|node| node.region.is_some())
    }
}

/// The user's places, if there are any. A sheet with edges takes them only if all have room, and its grid fits them.
fn pinned(
    graph: &Graph,
    grid: &mut Grid,
    sheet: &Sheet,
    pins: &[(Thing, Point)],
) -> Option<Vec<Point>> {
    let mut all = (!pins.is_empty() && sheet.only.is_none() && sheet.centre.is_none())
        .then(|| graph.pinned(grid, pins))?;
    if !sheet.is_endless && grid.bands.is_empty() {
        let used = all.iter().map(|it| Area::between(*it, *it)).reduce(Area::with)?;
        let size = [0, 1].map(|axis| (used.max[axis] - used.min[axis]).ceil() as usize + 1);
        if size[0] > LEVELS.1 || size[1] > sheet.lanes() {
            return None;
        }
        (grid.levels, grid.lanes) = (size[0].max(LEVELS.0), size[1]);
        let middle = [grid.levels, grid.lanes].map(|it| (it - 1) as f64 / 2.0);
        all.iter_mut()
            .for_each(|it| *it = [0, 1].map(|axis| it[axis] - used.middle()[axis] + middle[axis]));
    }
    Some(all)
}

/// The graph and its places: in bands if the design has regions and the sheet has room for them.
fn arrange(plan: &Plan, sheet: &Sheet) -> (Graph, Grid) {
    let lanes = sheet.lanes();
    if sheet.regions > 1 {
        let graph = Graph::new(plan, sheet, true);
        if let Some(grid) = graph.banded_grid(
            plan,
            sheet.regions,
            if sheet.is_endless { BANDED_LANES } else { lanes },
        ) {
            return (graph, grid);
        }
    }
    let graph = Graph::new(plan, sheet, false);
    // Two lanes leave room for long names.
    let is_slim = sheet.centre.is_some() && graph.things.len() <= 12;
    let grid = graph.grid(
        plan,
        if is_slim { 2 } else { lanes },
        sheet.is_endless && graph.things.len() < CROWDED,
    );
    (graph, grid)
}
