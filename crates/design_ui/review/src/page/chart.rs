//! A finding's figure over time, without and with the fix, on the axis of the playhead.

use crate::player::{Clip, Player, Variant};
use design_review::Playback;
use design_sim::case::clock;
use lab_kit::measure::numbers::count;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Rect, Size, label};
use widgets::path::{command, path};
use widgets::tag;
use widgets::tag::Tag;

/// The pixels to the left and right of the axis, wide and narrow. The player's ruler has the same.
pub fn margins(canvas: Canvas) -> (f64, f64) {
    canvas.pick((200.0, 28.0), (12.0, 12.0))
}

fn series(clip: &Clip) -> &[f64] {
    if let Playback::Run { series, .. } = &clip.playback { series } else { &[] }
}

/// `lines` has the name and the colour of both runs. The line of the run that plays ends at the second `drawn`.
pub fn draw(
    player: &Player,
    lines: [(&str, Colour); 2],
    drawn: f64,
    area: Rect,
    canvas: Canvas,
) -> Tag {
    let track = player.track();
    let Playback::Run { fault, label: name, unit, series: shown, .. } = &player.clip().playback
    else {
        return tag!(g);
    };
    let ((left, right), top) = (margins(canvas), canvas.pick(28.0, 48.0));
    let plot = Rect::new(left, top, area.width - left - right, area.height - top - 22.0);
    if !plot.is_seen() {
        return tag!(g);
    }
    let [designed, fixed] = [series(&player.designed), player.fixed.as_ref().map_or(&[], series)]
        .map(|all| &all[..all.len().min(shown.len())]);
    let most = designed.iter().chain(fixed).copied().fold(1.0, f64::max);
    let place =
        |second: f64, value: f64| plot.at(second / track.end().max(1.0), 1.0 - 0.82 * value / most);
    let band = fault.as_ref().map(|(from, to, words)| {
        let [from, to] = [from, to].map(|second| place(f64::from(*second), 0.0).x);
        let words = |x| {
            label(Place::new(x, top - 11.0), words.clone())
                .size(canvas.pick(Size::Normal, Size::Small))
                .colour(Colour::Lost)
        };
        let half = words(0.0).width().min(plot.width) / 2.0;
        tag!(g)
            .child(Rect { x: from, width: (to - from).max(2.0), ..plot }.draw("review-fault", 0.0))
            .child(
                words(from.midpoint(to).max(plot.x + half).min(plot.right() - half))
                    .within(plot.width, 1),
            )
    });
    // The names stand where the lines are furthest apart: that of the upper line above it, and the other below its
    // line.
    let covered = (shown.len() as f64 * 120.0 / plot.width).ceil() as usize;
    let range = |values: &[f64], end: usize| {
        let under = values.iter().take(end).skip(end.saturating_sub(covered + 1));
        under.fold((most, 0.0_f64), |(low, high), value| (low.min(*value), high.max(*value)))
    };
    let gap = |end: &usize| {
        let (without, with) = (range(designed, *end), range(fixed, *end));
        if fixed.is_empty() { 0 } else { (with.0 - without.1).max(without.0 - with.1) as i64 }
    };
    let end = (covered..=shown.len()).max_by_key(gap).unwrap_or(shown.len());
    let is_fix_above = !fixed.is_empty() && range(fixed, end).1 >= range(designed, end).1;
    let line = |values: &[f64], variant: Variant, is_above| {
        let (words, colour) = lines[variant as usize];
        let seconds = if variant == player.variant { drawn as usize } else { usize::MAX };
        let (mut line, mut has_gap) = (String::new(), true);
        for (second, value) in
            (0..).zip(values.first().into_iter().chain(values)).take(seconds.saturating_add(1))
        {
            if !value.is_nan() {
                let at = place(f64::from(second), *value);
                command(&mut line, if has_gap { 'M' } else { 'L' }, &[at.x, at.y]);
            }
            has_gap = value.is_nan();
        }
        let (value, down) =
            if is_above { (range(values, end).1, -12.0) } else { (range(values, end).0, 12.0) };
        let name = label(place(end as f64, value).moved(0.0, down), words.to_ascii_lowercase())
            .end()
            .bold()
            .halo()
            .colour(colour);
        let class =
            [["review-designed ", "review-fixed "][variant as usize], colour.class()].concat();
        let name = (!words.is_empty() && seconds >= end).then_some(name);
        (!values.is_empty()).then(|| tag!(g).child(tag!(path, class: class, d: line)).maybe(name))
    };
    let now = track.reached();
    let value = shown.get((now as usize).saturating_sub(1)).copied().unwrap_or_default();
    let figure = label(
        canvas.pick(Place::new(24.0, 44.0), Place::new(plot.right(), 15.0)),
        if value.is_nan() {
            "no answer".to_owned()
        } else {
            format!("{} {unit}", count(value as u64))
        },
    )
    .size(Size::Large)
    .bold()
    .colour(lines[player.variant as usize].1);
    let name = format!("{name}, at {}", clock(now as u32));
    let name = label(canvas.pick(Place::new(24.0, 68.0), Place::new(left, 15.0)), name)
        .start()
        .colour(Colour::Soft);
    let tick =
        |value: f64| label(place(0.0, value).moved(-6.0, 0.0), count(value as u64)).note().end();
    tag!(g)
        .maybe(band)
        .child(tag!(path, class: "hairline", d: path(&[('M', &[plot.x, plot.bottom()]), ('h', &[plot.width])])))
        .children([0.0, most].into_iter().filter(|_| canvas.is_wide).map(tick))
        .child(tag!(path, class: "review-playhead", d: path(&[('M', &[place(now, 0.0).x, plot.y]), ('v', &[plot.height])])))
        .maybe(line(designed, Variant::Designed, !is_fix_above))
        .maybe(line(fixed, Variant::Fixed, is_fix_above))
        .child(if canvas.is_wide { figure.start() } else { figure.end() })
        .child(name.within(canvas.pick(136.0, plot.width - 100.0), canvas.pick(3, 1)))
}
