//! Arrows on boards that are tidy, and on those whose things stand anywhere.

use super::{FOOD, WIDE, model, seeded, shipped};
use crate::whiteboard::picture::graph::Thing;
use crate::whiteboard::picture::layout::{Area, Layout, Point, Sheet};
use kernel::rng;

/// Places for all things. They are close together, and none covers another.
fn scattered(tidy: &Layout, seed: u64) -> Vec<(Thing, Point)> {
    let tenths = 10 + (tidy.nodes.len() as u64 * 200).isqrt();
    let mut places =
        (0..).map(|nth| [0, 1].map(|axis| (rng::keyed(seed, 1, nth, axis) % tenths) as f64 / 10.0));
    let mut pins: Vec<(Thing, Point)> = Vec::new();
    for node in &tidy.nodes {
        let is_free = |[x, y]: &Point| {
            pins.iter().all(|(_, pin)| (pin[0] - x).abs().max((pin[1] - y).abs()) > 0.95)
        };
        pins.push((node.thing, places.find(is_free).unwrap()));
    }
    pins
}

fn crosses(corners: &[Point], area: &Area) -> bool {
    corners.windows(2).any(|pair| Area::between(pair[0], pair[1]).overlaps(area))
}

/// The number of arrows that cross a shape or a label.
fn crossings(Layout { nodes, arrows, .. }: &Layout) -> usize {
    let areas = || nodes.iter().flat_map(|node| [node.shape, node.label]);
    arrows.iter().filter(|(_, corners)| areas().any(|area| crosses(corners, &area))).count()
}

/// The boards of a laptop and of a phone: tidy, and scattered.
fn boards(text: &str, seed: u64) -> [[Layout; 2]; 2] {
    let model = model(text);
    [true, false].map(|is_wide| {
        let sheet = Sheet {
            is_endless: true,
            is_wide,
            regions: model.design.run.regions.len() as u8,
            ..WIDE
        };
        let tidy = Layout::new(&model.plan, sheet, &[], &[]);
        // Bands would push scattered things onto each other.
        let scattered =
            Layout::new(&model.plan, Sheet { regions: 0, ..sheet }, &scattered(&tidy, seed), &[]);
        [tidy, scattered]
    })
}

#[test]
fn census() {
    let mut sums = [(0, 0); 4];
    let t = std::time::Instant::now();
    for (seed, text) in
        (0..).zip((0..100).map(seeded).chain(shipped()).chain(vec![FOOD.to_owned(); 20]))
    {
        for (sum, l) in sums.iter_mut().zip(boards(&text, seed).iter().flatten()) {
            sum.0 += crossings(l);
            sum.1 += l.arrows.len();
        }
    }
    panic!("{sums:?} {:?}", t.elapsed());
}
