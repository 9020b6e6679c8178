//! What a run has shown: the answer to a guess, or the result of a change.

use super::sidebar::{OUTCOME, Sidebar};
use super::words;
use crate::parts::{change, figure, verdict};
use design_interview::walkthrough::{Choice, Run, Step};
use design_review::marks::plain;
use design_sim::goals::Line;
use lab_kit::measure::numbers::count;
use widgets::tag;
use widgets::tag::Tag;

impl Sidebar<'_> {
    fn sentence(&self, words: &str, run: &Run, before: &Run) -> Tag {
        self.text(tag!(p), &run.fill(words, before).expect("a test fills each sentence"))
    }

    pub fn finding(&self, step: &Step, guess: Option<usize>, run: &Run) -> Tag {
        let right = step.guesses.iter().position(|guess| run.confirms(&guess.key) == Some(true));
        let label =
            |nth: Option<usize>| nth.map(|nth| plain(&step.guesses[nth].label)).unwrap_or_default();
        let opening = match guess {
            None => outcome(tag!(h3).text(label(right))),
            _ if guess == right => outcome(verdict(true, &["Right: ", &label(right)].concat())),
            Some(_) => outcome(
                tag!(p, class: "tone-lost").text(["✕ Your guess: ", &label(guess)].concat()),
            )
            .child(tag!(h3).text(["The answer: ", &label(right)].concat())),
        };
        opening
            .child(self.sentence(&step.finding, run, run))
            .child(slos(run, None))
            .child(words::meanings(run, None))
    }

    pub fn result(&self, choice: &Choice, run: &Run, before: &Run) -> Tag {
        let cost = [before, run].map(|run| ["$", &count(run.cost())].concat());
        let lab = (self.host.lab)(&choice.lab).map(|(title, link)| {
            tag!(p, class: "walk-lab")
                .text("Learn more in a new tab: ")
                .child(tag!(a, href: link, target: "_blank").text(title))
        });
        outcome(verdict(
            run.holds(),
            &[
                &*plain(&choice.label),
                if run.holds() { ": that works" } else { ": that does not fix it" },
            ]
            .concat(),
        ))
        .child(self.sentence(&choice.result, run, before))
        .child(slos(run, Some(before)).child(figure(
            None,
            "Cost a month",
            change(&cost[0], &cost[1]),
        )))
        .child(words::meanings(run, Some(before)))
        .maybe(lab)
    }
}

fn outcome(verdict: Tag) -> Tag {
    tag!(div, class: "walk-outcome dive-text", id: OUTCOME, tabindex: "-1", role: "group", "aria-label": "Result").child(verdict)
}

/// Each goal of a run with its figure, and with that of the run before the change.
fn slos(run: &Run, before: Option<&Run>) -> Tag {
    let earlier = before.map(Run::slos).unwrap_or_default();
    let row = |slo: Line| {
        let earlier = earlier.iter().find(|other| other.goal == slo.goal);
        let value =
            earlier.map_or_else(|| slo.value.clone(), |earlier| change(&earlier.value, &slo.value));
        figure(Some(slo.is_met), &slo.label, value)
    };
    tag!(ul, class: "dive-figures", "aria-label": "Goals, over the whole run")
        .child(tag!(li).child(tag!(small).text("The goals, over the whole run:")))
        .children(run.slos().into_iter().map(row))
}
