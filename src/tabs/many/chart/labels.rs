//! Places for labels: near what they name, and over no dot and no other label.

use crate::ui::words::words_with_units;

/// A place in pixels.
pub type Point = (f64, f64);

/// The height of a line, in sizes of its letters.
pub const LINE: f64 = 1.25;
/// The cost of a place that covers a dot or a label. The others are in pixels of distance.
const COVERS: f64 = 10_000.0;
/// The cost of each point of a line that a label covers.
const CROSSES: f64 = 45.0;
/// The cost of a place that is as near to another curve.
const MISLEADS: f64 = 40.0;
/// A label that may be left out costs less than this.
const OPTIONAL: f64 = 90.0;
/// The pixels between the points by which a line is known.
const TRACE: f64 = 8.0;

/// A rectangle.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Area {
    /// Its left edge.
    pub left: f64,
    /// Its upper edge.
    pub top: f64,
    /// Its right edge.
    pub right: f64,
    /// Its lower edge.
    pub bottom: f64,
}

impl Area {
    /// The square around a point.
    pub fn around((x, y): Point, half: f64) -> Area {
        Area { left: x - half, top: y - half, right: x + half, bottom: y + half }
    }

    /// Its point that is nearest to another.
    pub fn nearest(&self, (x, y): Point) -> Point {
        (x.max(self.left).min(self.right), y.max(self.top).min(self.bottom))
    }

    fn distance(&self, point: Point) -> f64 {
        distance(self.nearest(point), point)
    }

    fn meets(&self, other: &Area) -> bool {
        self.left < other.right + 4.0
            && other.left < self.right + 4.0
            && self.top < other.bottom
            && other.top < self.bottom
    }
}

/// The pixels between two points.
pub fn distance(from: Point, to: Point) -> f64 {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    (dx * dx + dy * dy).sqrt()
}

/// About how wide a bold text is, in a wide typeface: a drawing cannot measure its letters.
pub fn width(text: &str, size: f64) -> f64 {
    let letter = |letter| match letter {
        'i' | 'j' | 'l' | ' ' | '.' | ',' | ':' | '’' => 0.32,
        'f' | 'r' | 't' | '-' | '(' | ')' | '/' => 0.46,
        'm' | 'w' | 'M' | 'W' | '%' => 0.98,
        'A'..='Z' => 0.72,
        _ => 0.63,
    };
    size * text.chars().map(letter).sum::<f64>()
}

/// A text in lines no wider than `room`, as far as its words allow.
pub fn wrap(text: &str, size: f64, room: f64) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in words_with_units(text) {
        match lines.last_mut() {
            Some(line) if width(line, size) + width(word, size) + 0.32 * size <= room => {
                line.extend([" ", word]);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}

/// What a label asks for.
pub struct Request<'a> {
    /// Its width and height.
    pub size: Point,
    /// The points beside which it may stand, the best first.
    pub anchors: &'a [Point],
    /// Its least distance from that point.
    pub gap: f64,
    /// The curve that it belongs to.
    pub curve: usize,
    /// Whether it would rather stand to the right than above.
    pub is_beside: bool,
    /// Whether it is left out where it has no good place.
    pub is_optional: bool,
}

/// A label's place.
pub struct Placed {
    /// What it covers.
    pub area: Area,
    /// The point that a thin line must lead to, where nearness does not say what is meant.
    pub leader: Option<Point>,
}

/// What is on the chart so far.
pub struct Placer {
    bounds: Area,
    taken: Vec<Area>,
    /// Points along all lines, each with its curve.
    traces: Vec<(Point, usize)>,
}

impl Placer {
    /// An empty chart.
    pub fn new(bounds: Area) -> Placer {
        Placer { bounds, taken: Vec::new(), traces: Vec::new() }
    }

    /// Notes something that no label may cover.
    pub fn take(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Notes a line of a curve.
    pub fn trace(&mut self, from: Point, to: Point, curve: usize) {
        let steps = (distance(from, to) / TRACE) as u32 + 1;
        for step in 0..=steps {
            let share = f64::from(step) / f64::from(steps);
            let point = (from.0 + share * (to.0 - from.0), from.1 + share * (to.1 - from.1));
            self.traces.push((point, curve));
        }
    }

    /// Gives a label the cheapest of the places around its anchors.
    pub fn place(&mut self, request: &Request) -> Option<Placed> {
        let Request { size: (width, height), gap, .. } = *request;
        let mut least = if request.is_optional { OPTIONAL } else { f64::MAX };
        let mut best = None;
        for row in [0_i32, -1, 1, -2, 2, -3, 3, -4, 4, -5, 5, -6, 6, -8, 8, -10, 10, -13, 13] {
            for (nth, &anchor) in (0..).zip(request.anchors) {
                let first = if request.is_beside { 6.0 } else { height / 2.0 + gap };
                let away = first + 10.0 * f64::from(row.abs() - 1);
                let top = anchor.1 - height / 2.0 + away * f64::from(row.signum());
                let top = top.min(self.bounds.bottom - height).max(self.bounds.top);
                let near = if row == 0 || request.is_beside { gap } else { gap / 2.0 };
                for (side, left) in [(1, near), (0, -width / 2.0), (-1, -near - width)] {
                    let left = (anchor.0 + left).min(self.bounds.right - width);
                    let left = left.max(self.bounds.left);
                    let area = Area { left, top, right: left + width, bottom: top + height };
                    let apart = area.distance(anchor);
                    let taste = match (request.is_beside, side, row) {
                        (true, 1, _) => f64::from(row.abs()),
                        (true, ..) => 80.0,
                        (_, 0, ..0) => 0.0,
                        (_, _, ..0) => 5.0,
                        _ => 10.0,
                    };
                    let cost = apart + taste + 4.0 * f64::from(nth);
                    if cost >= least || apart < gap - 1.0 {
                        continue;
                    }
                    let (mut more, misleads) = self.cost(&area, apart, request.curve);
                    more += if misleads && !request.is_beside { MISLEADS } else { 0.0 };
                    more += self.leader_cost(anchor, area.nearest(anchor), gap);
                    if cost + more < least {
                        least = cost + more;
                        let leader = (misleads || apart > gap + 14.0).then_some(anchor);
                        best = Some(Placed { area, leader });
                    }
                }
            }
        }
        let placed = best?;
        self.take(placed.area);
        if let Some(anchor) = placed.leader {
            self.trace(anchor, placed.area.nearest(anchor), request.curve);
        }
        Some(placed)
    }

    /// The cost of the dots and labels that a leader would cross beyond its gap.
    fn leader_cost(&self, from: Point, to: Point, gap: f64) -> f64 {
        let length = distance(from, to);
        let is_taken = |step: &u32| {
            let share = (gap + TRACE * f64::from(*step)) / length;
            let point = (from.0 + share * (to.0 - from.0), from.1 + share * (to.1 - from.1));
            self.taken.iter().any(|taken| taken.distance(point) == 0.0)
        };
        CROSSES * (1..=((length - gap) / TRACE) as u32).filter(is_taken).count() as f64
    }

    /// The cost of what an area covers, and whether another curve is as near as its own.
    fn cost(&self, area: &Area, apart: f64, curve: usize) -> (f64, bool) {
        let covered = self.taken.iter().filter(|taken| taken.meets(area)).count();
        let (mut cost, mut misleads) = (COVERS * covered as f64, false);
        for (point, of) in &self.traces {
            let distance = area.distance(*point);
            cost += if distance < 4.0 { CROSSES } else { 0.0 };
            misleads |= *of != curve && distance < apart + 2.0;
        }
        (cost, misleads)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn labels_of_curves_that_coincide_at_the_bottom_do_not_meet() {
        let bounds = Area { left: 0.0, top: 0.0, right: 300.0, bottom: 300.0 };
        let anchors = [(290.0, 300.0), (150.0, 300.0), (10.0, 300.0)];
        let mut placer = Placer::new(bounds);
        let mut areas = anchors.map(|dot| Area::around(dot, 7.0)).to_vec();
        areas.iter().for_each(|area| placer.take(*area));
        (0..4).for_each(|curve| placer.trace(anchors[0], anchors[2], curve));
        for curve in 0..4 {
            let (size, anchors) = ((160.0, 30.0), &anchors[..]);
            let request =
                Request { size, anchors, gap: 12.0, curve, is_beside: false, is_optional: false };
            let Placed { area, leader } = placer.place(&request).expect("there is room");
            assert!(areas.iter().all(|other| !other.meets(&area)), "{area:?}");
            assert!(area.left >= 0.0 && area.right <= 300.0 && leader.is_some(), "{area:?}");
            areas.push(area);
        }
    }

    #[test]
    fn a_long_label_is_wrapped_between_its_words() {
        let room = width("least connections", 13.0) + 1.0;
        assert_eq!(wrap("least connections of two", 13.0, room), ["least connections", "of two"]);
        assert_eq!(wrap("unbreakable", 13.0, 1.0), ["unbreakable"]);
    }
}
