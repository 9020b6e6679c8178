//! Every reachable state as a dot, in rows by its distance from the start, and the run among them.

use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Fill, Rect, arrow, figure, label};
use widgets::tag;
use widgets::tag::Tag;
use widgets::way::Way;

use super::super::TextbookTwoPhaseCommit;
use super::super::model::State;
use super::super::spec::{Layout as _, RmState};

/// More resource managers have more states than a picture can show.
const MANAGERS_MAX: u8 = 3;

/// The picture of all states, where they are few enough.
pub fn states(frame: &Frame<'_, TextbookTwoPhaseCommit>, canvas: Canvas) -> Option<Tag> {
    let spec = frame.model.spec;
    let levels = (spec.managers <= MANAGERS_MAX).then(|| levels(frame.model))?;
    let area =
        canvas.pick(Rect::new(24.0, 120.0, 652.0, 388.0), Rect::new(8.0, 104.0, 324.0, 308.0));
    let step = area.width / levels.iter().map(Vec::len).max()? as f64;
    let place = |depth: usize, nth: usize| {
        let across = (nth as f64 - (levels[depth].len() - 1) as f64 / 2.0) * step;
        area.row(depth, levels.len(), 0.0).centre().moved(across, 0.0)
    };
    let all = || {
        levels.iter().enumerate().flat_map(|(depth, level)| {
            level.iter().enumerate().map(move |(nth, state)| (state, depth, nth))
        })
    };
    let dot = |at: Place, r: f64, colour| tag!(circle, class: Fill::Solid.class(colour), cx: at.x, cy: at.y, r: r);
    let one = |(state, depth, nth)| {
        let colour = if spec.is_consistent(state) { Colour::Soft } else { Colour::Lost };
        dot(place(depth, nth), (step * 0.36).min(6.0), colour)
    };
    let find = |state: &State| {
        all().find(|(it, ..)| *it == state).map(|(_, depth, nth)| place(depth, nth))
    };
    let run: Vec<Place> = visited(frame).iter().filter_map(find).collect();
    let hop = |pair: &[Place]| {
        arrow(Way::straight(pair[0], pair[1])).colour(Colour::Lock).thick().headless()
    };
    let (count, bad) =
        (all().count(), all().filter(|(state, ..)| !spec.is_consistent(*state)).count());
    let number = |nth, number: usize, words, colour| {
        figure(
            Place::new(area.column(nth, 3, 0.0).centre().x, 38.0),
            number.to_string(),
            words,
            colour,
        )
    };
    let note = |at: Place, words| {
        label(at.moved(14.0, 0.0), words).start().bold().halo().colour(Colour::Lock)
    };
    let end = frame.model.outcome(frame.state).map(|outcome| match outcome {
        RmState::Committed => "all committed",
        _ => "all aborted",
    });
    let summary = format!(
        "{count} reachable states, of which {bad} are inconsistent. This run visited {}.",
        run.len()
    );
    Some(
        canvas
            .svg(summary)
            .child(number(
                0,
                run.len(),
                canvas.pick("states in this run", "in this run"),
                Colour::Lock,
            ))
            .child(number(
                1,
                count,
                canvas.pick("states are reachable", "states in all"),
                Colour::Ink,
            ))
            .child(number(
                2,
                bad,
                canvas.pick("are inconsistent", "inconsistent"),
                if bad == 0 { Colour::Ok } else { Colour::Lost },
            ))
            .child(tag!(g).children(all().map(one)))
            .child(tag!(g).children(run.windows(2).map(hop)))
            .child(
                tag!(g)
                    .children(run.iter().map(|at| dot(*at, canvas.pick(7.0, 4.5), Colour::Lock))),
            )
            .child(note(run[0], "start"))
            .child(
                label(area.at(0.0, 0.0).moved(0.0, 8.0), "A dot is a state.")
                    .start()
                    .colour(Colour::Soft),
            )
            .child(
                label(area.at(0.0, 0.0).moved(0.0, 26.0), "A row is a step.")
                    .start()
                    .colour(Colour::Soft),
            )
            .maybe(end.map(|words| note(run[run.len() - 1].moved(-28.0, 0.0), words).end())),
    )
}

/// The reachable states, by the fewest steps that lead to them.
fn levels(model: &TextbookTwoPhaseCommit) -> Vec<Vec<State>> {
    let mut levels = vec![vec![State::init(model.spec.managers)]];
    loop {
        let mut next = Vec::new();
        for state in &levels[levels.len() - 1] {
            for action in model.enabled(state) {
                let mut after = *state;
                model.spec.take(&mut after, action);
                if !levels.iter().chain([&next]).any(|level| level.contains(&after)) {
                    next.push(after);
                }
            }
        }
        if next.is_empty() {
            return levels;
        }
        levels.push(next);
    }
}

/// The states of the run so far, from its start.
fn visited(frame: &Frame<'_, TextbookTwoPhaseCommit>) -> Vec<State> {
    let mut state = State::init(frame.model.spec.managers);
    let mut states = vec![state];
    for told in frame.recent.iter().filter(|told| told.fact.is_new) {
        frame.model.spec.take(&mut state, told.fact.action);
        states.push(state);
    }
    states
}

#[cfg(test)]
mod tests {
    use super::super::super::model::{Mistake, Steps};
    use super::super::super::spec::Spec;
    use super::*;

    #[test]
    fn three_managers_have_the_published_states_and_depth() {
        let levels = levels(&TextbookTwoPhaseCommit {
            spec: Spec::new(3),
            steps: Steps::Hand,
            mistake: Mistake::None,
        });
        assert_eq!((levels.iter().map(Vec::len).sum::<usize>(), levels.len()), (288, 11));
    }
}
