//! How the latest rumour has spread: a bar for each round of gossip.

use super::colour;
use crate::gossip::FailureDetector;
use crate::gossip::messages::{Fact, Status};
use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Fill, Label, Rect, Size, label};
use widgets::{tag, tag::Tag};

/// The chart has room for at least so many rounds, so that its bars seldom move while a rumour spreads.
const ROUNDS_MIN: usize = 20;

/// A rumour, with the number of servers that believed it after each round. It begins in round 0.
pub struct Spread {
    status: Status,
    believers: Vec<u16>,
}

impl Spread {
    /// The latest rumour, unless something has happened to s1 since it began.
    pub fn of(frame: &Frame<'_, FailureDetector>) -> Option<Spread> {
        let (began, status) = frame.recent.iter().rev().find_map(|told| match told.fact {
            Fact::Declared { .. } => Some(Some((told.at, Status::Dead))),
            Fact::Refuted { .. } => Some(Some((told.at, Status::Alive))),
            Fact::Paused { .. } | Fact::Crashed => Some(None),
            _ => None,
        })??;
        let mut believers = vec![0];
        for told in frame.recent {
            let Fact::Counted { alive, dead, .. } = told.fact else { continue };
            let since = told.at.as_micros().saturating_sub(began.as_micros());
            let round = (since / frame.model.round().as_micros()) as usize;
            believers.resize(round + 1, believers[believers.len() - 1]);
            believers[round] = if status == Status::Dead { dead } else { alive };
        }
        Some(Spread { status, believers })
    }

    pub fn draw(&self, lab: &FailureDetector, canvas: Canvas) -> Tag {
        let area =
            canvas.pick(Rect::new(56.0, 422.0, 630.0, 76.0), Rect::new(42.0, 362.0, 290.0, 42.0));
        let (size, colour) = (canvas.pick(Size::Normal, Size::Small), colour(self.status));
        let slots = self.believers.len().max(ROUNDS_MIN);
        let bar = |(round, count): (usize, &u16)| {
            let slot = area.column(round, slots, 0.0);
            let height = (area.height * f64::from(*count) / f64::from(lab.servers - 1)).max(1.0);
            Rect { y: area.bottom() - height, height, ..slot.inset(slot.width * 0.1, 0.0) }
        };
        let bars = Vec::from_iter(self.believers.iter().enumerate().map(bar));
        let count = |round: usize, at: Place| {
            let count =
                |y| label(Place::new(at.x, y - 8.0), self.believers[round].to_string()).size(size);
            // A number that is wider than its slot must clear the next bar too.
            let is_wider = count(at.y).width() > area.width / slots as f64;
            let next = bars.get(round + 1).filter(|_| is_wider);
            count(next.map_or(at.y, |bar| bar.y.min(at.y))).colour(colour)
        };
        let number = |round: usize, at: Place| {
            label(Place::new(at.x, area.bottom() + 10.0), round.to_string()).note()
        };
        let title = format!("Servers that say s1 is {}, round by round", self.status.name());
        let corner = Place::new(10.0, area.y - canvas.pick(26.0, 22.0));
        tag!(g, class: "beliefs")
            .child(label(corner, title).start().size(size).bold())
            .child(
                label(Place::new(canvas.pick(10.0, 4.0), area.bottom() + 10.0), "round")
                    .note()
                    .start(),
            )
            .children(bars.iter().map(|bar| bar.draw(Fill::Solid.class(colour), 0.0)))
            .children(spaced(&bars, &count))
            .children(spaced(&bars, &number))
    }
}

/// The labels of those bars that have room for one. The last always has.
fn spaced(bars: &[Rect], name: &dyn Fn(usize, Place) -> Label) -> Vec<Label> {
    let mut free = f64::MAX;
    let with_room = |(round, bar): (usize, &Rect)| {
        let top = bar.at(0.5, 0.0);
        let name = name(round, top);
        let half = name.width() / 2.0;
        (top.x + half + 2.0 <= free).then(|| free = top.x - half).map(|()| name)
    };
    bars.iter().enumerate().rev().filter_map(with_room).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The rumour after some presses, and their sentence.
    fn after(presses: &[&str]) -> (Option<Spread>, String) {
        let entry = lab_kit::testing::entry::<FailureDetector>();
        let (run, sentence) = lab_kit::presses::pressed(entry, "by-hand", presses);
        (Spread::of(&lab_kit::play::frame(run.machine()).unwrap()), sentence)
    }

    #[test]
    fn the_chart_has_the_rounds_that_the_sentence_names() {
        let (spread, sentence) = after(&["crash"]);
        let believers = spread.unwrap().believers;
        assert!(sentence.contains(&format!("in {} rounds", believers.len() - 1)), "{sentence}");
        assert_eq!((believers.first(), believers.last()), (Some(&1), Some(&999)));
        assert!(believers.windows(2).all(|two| (two[0]..=2 * two[0]).contains(&two[1])));
    }

    #[test]
    fn a_refutation_has_its_own_chart_until_the_next_fault() {
        let spread = after(&["crash", "resume"]).0.unwrap();
        assert_eq!((spread.status, spread.believers.last()), (Status::Alive, Some(&999)));
        assert!(after(&["crash", "resume", "pause"]).0.is_none());
    }
}
