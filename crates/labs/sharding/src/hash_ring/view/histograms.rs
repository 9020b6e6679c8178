//! The picture of a cluster whose shards are too many to name: how evenly the keys lie before and after the latest two
//! changes, and the share that moved beside that of modulo hashing.

use std::rc::Rc;

use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, label};
use widgets::path::path;
use widgets::tag;
use widgets::tag::Tag;

use super::Still;
use super::news::{Caption, News};
use super::sample::sample;
use super::shown::Shown;
use crate::hash_ring::movement::{Cause, Movement};
use crate::hash_ring::numbers;
use crate::hash_ring::placed::Load;
use crate::hash_ring::strategy::Kind;
use crate::hash_ring::words;

/// How many histograms stand side by side.
const COLUMNS: usize = 3;
/// The most bars of one.
const BINS: u32 = 32;

/// The cluster at one time.
struct Column<'a> {
    load: &'a Load,
    /// The change that led here.
    movement: Option<&'a Movement>,
}

pub fn draw(still: &Still) -> Tag {
    let Still { shown, canvas, .. } = still;
    let (area, columns) = (canvas.rect().inset(canvas.pick(16.0, 6.0), 0.0), columns(shown));
    let band = |wide: (f64, f64), narrow: (f64, f64)| {
        let (y, height) = canvas.pick(wide, narrow);
        Rect { y, height, ..area }
    };
    let (all, gutter) = (band((92.0, 284.0), (74.0, 220.0)), canvas.pick(36.0, 26.0));
    let plots = Rect { x: all.x + gutter, width: all.width - gutter, ..all };
    let keys_per_bin = columns.iter().map(|it| it.load.spread.max).max().unwrap_or(0) / BINS + 1;
    let bins: Vec<_> = columns.iter().map(|column| bins(column.load, keys_per_bin)).collect();
    let scale = Scale {
        keys_per_bin,
        bins: bins.iter().map(Vec::len).max().unwrap_or(1),
        shards: bins.iter().flatten().copied().max().unwrap_or(1),
    };
    let column = |nth: usize| {
        let rect = plots.column(nth, COLUMNS, canvas.pick(24.0, 10.0));
        match columns.get(nth) {
            Some(column) => {
                let is_start = nth == 0 && shown.state.movements.len() < COLUMNS;
                histogram(column, &bins[nth], is_start, &scale, (rect, *canvas))
            }
            None => awaited(nth, rect),
        }
    };
    let moved = shown.movement().map(|it| moved(shown, it, band((424.0, 80.0), (344.0, 68.0))));
    let picture = tag!(g, class: "hash-ring-histograms")
        .child(headline(still))
        .child(y_axis(&scale, plot(plots, *canvas), all.x))
        .child(tag!(g).children((0..COLUMNS).map(column)))
        .maybe(moved);
    canvas.svg(lab_kit::Lab::summary(&shown.model, &shown.state)).child(picture)
}

fn columns(shown: &Shown) -> Vec<Column<'_>> {
    let all = &shown.state.movements;
    let latest = &all[all.len().saturating_sub(COLUMNS - 1)..];
    let first = latest.first().map_or(&shown.placed.load, |movement| &movement.load_before);
    let after =
        latest.iter().map(Rc::as_ref).map(|it| Column { load: &it.load_after, movement: Some(it) });
    std::iter::once(Column { load: first, movement: None }).chain(after).collect()
}

/// How many shards have each number of keys.
fn bins(load: &Load, keys_per_bin: u32) -> Vec<u32> {
    let mut shards = vec![0; (load.spread.max / keys_per_bin + 1) as usize];
    load.counts.iter().for_each(|keys| shards[(keys / keys_per_bin) as usize] += 1);
    shards
}

/// The axes that all histograms share.
struct Scale {
    keys_per_bin: u32,
    bins: usize,
    /// The height of the highest bar.
    shards: u32,
}

impl Scale {
    /// Round numbers of shards up to the highest bar: zero, and at most three more.
    fn levels(&self) -> impl Iterator<Item = u32> {
        let mut steps = (0..9).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_usize.pow(power)));
        let step = steps.find(|step| step * 4 > self.shards as usize).unwrap_or(usize::MAX);
        (0..=self.shards).step_by(step)
    }

    /// How high so many shards reach in a plot.
    fn y(&self, shards: u32, plot: Rect) -> f64 {
        plot.bottom() - plot.height * f64::from(shards) / f64::from(self.shards)
    }
}

/// The room for bars, between a histogram's title and its x axis.
fn plot(rect: Rect, canvas: Canvas) -> Rect {
    let top = rect.y + canvas.pick(72.0, 60.0);
    Rect { y: top, height: rect.bottom() - 32.0 - top, ..rect }
}

/// The numbers of the y axis, once for all histograms. Its name begins at `left`.
fn y_axis(scale: &Scale, plots: Rect, left: f64) -> Tag {
    let number = |shards| {
        label(Place::new(plots.x - 5.0, scale.y(shards, plots)), shards.to_string()).note().end()
    };
    tag!(g, class: "y-axis")
        .child(label(Place::new(left, plots.y - 14.0), "shards").note().start())
        .children(scale.levels().map(number))
}

fn percent(part: u32, whole: u32) -> String {
    words::fine_percentage(numbers::share(part, whole))
}

fn shards(count: u32) -> String {
    numbers::things(count, "shard", "shards")
}

/// The latest event in a line, and a line that completes it.
fn headline(still: &Still) -> Tag {
    let Still { shown, news, canvas, .. } = still;
    let spread = shown.placed.load.spread;
    let keys = numbers::things(spread.keys, "key", "keys");
    let (head, note, colour) = match (news, news.movement(shown)) {
        (_, Some(movement)) => {
            let verb = match movement.cause() {
                Cause::Joined => "Adding",
                Cause::Left => "Removing",
                Cause::Reweighted => "Reweighting",
            };
            let (changed, share) =
                (shards(movement.shards()), percent(movement.moved, movement.keys));
            let note = match shown.model.places().kind() {
                Kind::Modulo => {
                    format!(
                        "Moving {} would have been enough.",
                        percent(movement.had_to, movement.keys)
                    )
                }
                _ => format!(
                    "Under hash mod N, {} would have moved.",
                    percent(movement.modulo_moved, movement.keys)
                ),
            };
            (format!("{verb} {changed} moved {share} of the keys"), note, Colour::Ink)
        }
        (News::Killed(_), _) => {
            let dead = shown.state.cluster.dead();
            let owned: u32 = dead.iter().map(|id| shown.keys_of(*id)).sum();
            let fate = match shown.model.replicas {
                1 => "Those keys cannot be read.",
                _ => "A key can be read while one of its replicas is up.",
            };
            let (dead, owned) = (shards(dead.len() as u32), numbers::count(owned));
            (format!("{dead} crashed, with {owned} of {keys}"), fate.to_owned(), Colour::Lost)
        }
        (News::Asked(_) | News::Refused(_), _) => {
            let Caption { head, words, note, colour } = Caption::of(still, &sample(still));
            let rest: Vec<_> = [words, note].into_iter().filter(|it| !it.is_empty()).collect();
            (head, rest.join("; "), colour)
        }
        _ => {
            let (least, most) = (numbers::count(spread.min), numbers::count(spread.max));
            let head = format!("{keys} lie on {}", shards(shown.members().count()));
            (head, format!("A shard has from {least} to {most} keys."), Colour::Ink)
        }
    };
    let at = |wide: f64, narrow: f64| Place::new(canvas.width / 2.0, canvas.pick(wide, narrow));
    let head = label(at(26.0, 16.0), head).size(canvas.pick(Size::Large, Size::Normal)).bold();
    let head = if head.width() > canvas.width - 4.0 { head.size(Size::Small) } else { head };
    let note = label(at(52.0, 38.0), note).size(canvas.pick(Size::Normal, Size::Small));
    tag!(g, class: "count")
        .child(head.colour(colour).within(canvas.width, 1))
        .child(note.colour(Colour::Soft).within(canvas.width - 8.0, 2))
}

fn histogram(
    column: &Column<'_>,
    bins: &[u32],
    is_start: bool,
    scale: &Scale,
    (rect, canvas): (Rect, Canvas),
) -> Tag {
    let title = match column.movement.map(|it| (it.cause(), numbers::count(it.shards()))) {
        None if is_start => "At the start".to_owned(),
        None => "Before".to_owned(),
        Some((Cause::Joined, count)) => count + " added",
        Some((Cause::Left, count)) => count + " removed",
        Some((Cause::Reweighted, _)) => "New weight".to_owned(),
    };
    let size = canvas.pick(Size::Normal, Size::Small);
    let line = |nth: f64, text: String| {
        label(rect.at(0.0, 0.0).moved(0.0, nth * canvas.pick(20.0, 16.0)), text).start().size(size)
    };
    let moved = column.movement.map(|movement| {
        line(2.0, percent(movement.moved, movement.keys) + " moved").bold().colour(Colour::Ok)
    });
    let plot = plot(rect, canvas);
    let bar = |(nth, shards): (usize, &u32)| {
        let place = plot.column(nth, scale.bins, canvas.pick(1.0, 0.5));
        let y = scale.y(*shards, plot);
        Rect { y, height: plot.bottom() - y, ..place }
    };
    let bars: Vec<_> = bins.iter().enumerate().map(bar).collect();
    // Three ticks at most, at round numbers of bars.
    let every = [1, 2, 5, 10, 20].into_iter().find(|it| it * 3 >= scale.bins).unwrap_or(20);
    let tick = |nth: usize| {
        let at = plot.column(nth, scale.bins, 0.0).at(0.5, 1.0).moved(0.0, 10.0);
        label(at, numbers::count(nth as u32 * scale.keys_per_bin)).note()
    };
    let level = |shards| path(&[('M', &[plot.x, scale.y(shards, plot)]), ('h', &[plot.width])]);
    tag!(g, class: "histogram")
        .child(line(0.0, title).size(canvas.pick(Size::Large, Size::Normal)).bold())
        .child(line(1.0, shards(column.load.counts.len() as u32)).colour(Colour::Soft))
        .child(tag!(g).maybe(moved))
        .child(tag!(path, class: "hairline", d: scale.levels().map(level).collect::<String>()))
        .child(
            tag!(g)
                .children(bars.iter().map(|it| it.draw(Fill::Solid.class(Colour::Owner(0)), 0.0))),
        )
        .child(tag!(g).children((0..scale.bins).step_by(every).map(tick)))
        .child(label(plot.at(0.5, 1.0).moved(0.0, 26.0), "keys on a shard").note())
}

/// The place of a histogram that a change will bring.
fn awaited(nth: usize, rect: Rect) -> Tag {
    let words = if nth == 1 { "after the first change" } else { "after the second change" };
    let rect = Rect { y: rect.y - 10.0, ..rect };
    tag!(g)
        .child(rect.draw(Fill::Dashed.class(Colour::Soft), 8.0))
        .child(label(rect.centre(), words).note().within(rect.width - 12.0, 3))
}

/// The share of the keys that the latest change moved, beside that of modulo hashing.
fn moved(shown: &Shown, movement: &Movement, rect: Rect) -> Tag {
    let kind = shown.model.places().kind();
    let own =
        (if kind == Kind::Ring { "hash ring" } else { kind.slug() }, movement.moved, Colour::Ok);
    let modulo = ("hash mod N", movement.modulo_moved, Colour::Lost);
    let rows = (kind != Kind::Modulo).then_some(own).into_iter().chain([modulo]);
    let row = |(nth, (name, moved, colour)): (usize, (&'static str, u32, Colour))| {
        let row = rect.row(nth, 2, 8.0);
        let track = Rect { x: row.x + 96.0, width: row.width - 160.0, ..row };
        let bar = Rect { width: track.width * numbers::share(moved, movement.keys), ..track };
        let share = label(row.at(1.0, 0.5), percent(moved, movement.keys)).end().bold();
        tag!(g)
            .child(label(row.at(0.0, 0.5), name).start().bold())
            .child(track.draw(Fill::Wash.class(Colour::Soft), 4.0))
            .child(bar.draw(Fill::Solid.class(colour), 4.0))
            .child(share.colour(colour))
    };
    let title = label(rect.at(0.0, 0.0).moved(0.0, -16.0), "Keys that the latest change moved");
    tag!(g, class: "moved").child(title.start().bold()).children(rows.enumerate().map(row))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_y_axis_has_a_few_round_numbers_at_any_height() {
        let levels =
            |shards| Scale { keys_per_bin: 1, bins: 1, shards }.levels().collect::<Vec<_>>();
        assert_eq!(levels(130), [0, 50, 100]);
        assert_eq!(levels(1), [0, 1]);
        assert!((1..=2_000).all(|shards| (2..=4).contains(&levels(shards).len())));
    }
}
