//! The column beside the stage: the step, its guesses and its choices.

use super::runs::{Runs, Variant};
use super::words::{self, named};
use crate::host::Host;
use design_catalog::interviews::Listed;
use design_interview::walkthrough::{Place, Step, Walkthrough};
use design_review::marks::plain;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, MouseEvent};

pub const HEADING: &str = "walk-heading";
pub const OUTCOME: &str = "walk-outcome";

pub struct Sidebar<'a> {
    pub problem: &'static Listed,
    pub host: Host,
    pub walkthrough: &'a Walkthrough,
    pub place: Place,
    pub runs: &'a Runs,
    /// Whether the run on the stage has shown its result.
    pub has_result: bool,
    pub watched: &'a [(usize, Option<usize>)],
    pub go: &'a Callback<Place>,
    pub on_reveal: Callback<MouseEvent>,
}

impl Sidebar<'_> {
    fn step(&self) -> Option<&Step> {
        self.walkthrough.steps.get(self.place.step)
    }

    /// A text with each name in the colour that it has in the picture, or will have there.
    pub fn text(&self, into: Tag, text: &str) -> Tag {
        let last = self.walkthrough.steps.last().map(|step| (step, Some(step.kept)));
        let (step, choice) =
            self.step().map(|step| (step, self.place.choice)).or(last).expect("there are steps");
        let designs = choice.map(|nth| &step.choices[nth].design).into_iter().chain(step.designs());
        named(into, text, &Vec::from_iter(designs))
    }

    fn button(&self, button: Tag, place: Place) -> Tag {
        button.clicked(self.go.reform(move |_| place))
    }

    fn link(&self, place: Place) -> String {
        (self.host.link)(&[self.problem.key, "?", &place.write(self.walkthrough)].concat())
    }

    /// The name of what is shown, for the style sheet.
    pub fn phase(&self) -> &'static str {
        match self.place {
            _ if self.step().is_none() => "end",
            Place { guess: None, .. } => "guess",
            _ if !self.has_result => "watch",
            Place { choice: None, .. } => "choose",
            _ => "result",
        }
    }

    pub fn head(&self) -> Tag {
        let steps = &self.walkthrough.steps;
        let links = steps.iter().enumerate().map(|(nth, step)| {
            tag!(a, href: self.link(Place::start_of(nth)), "aria-label": format!("Step {}: {}", nth + 1, plain(&step.title)),
                "aria-current": (nth == self.place.step).then_some("step"), "data-past": nth < self.place.step)
            .text(nth + 1)
        });
        let title = self.step().map_or("You have built the whole design", |step| &step.title);
        let intro =
            (self.place == Place::default()).then(|| self.text(tag!(p), &self.walkthrough.intro));
        // A result needs the room.
        let situation =
            self.step().map(|step| match self.has_result || self.place.choice.is_some() {
                true => tag!(details)
                    .child(tag!(summary).text("The situation"))
                    .child(self.text(tag!(p), &step.situation)),
                false => self.text(tag!(p), &step.situation),
            });
        tag!(div, class: "dive-text walk-head")
            .child(
                tag!(div, class: "walk-place")
                    .child(tag!(h1).text(self.problem.name))
                    .child(tag!(nav, "aria-label": "Steps").children(links)),
            )
            .child(tag!(div, hidden: intro.is_none()).maybe(intro))
            .child(self.text(tag!(h2, id: HEADING, tabindex: "-1"), title))
            .child(tag!(div).maybe(situation))
    }

    /// What stands below the question, and its buttons.
    pub fn body(&self) -> (Tag, Tag) {
        let (body, actions) =
            (tag!(div, class: "dive-text").key(self.phase()), tag!(div, class: "dive-actions"));
        let Some(step) = self.step() else {
            return (tag!(div, class: "dive-text").child(self.recap(body)), self.ways_on(actions));
        };
        let run = |variant| self.runs.get(self.place.step, variant).filter(|_| self.has_result);
        let (body, actions) = match (self.place.guess, run(Variant::Failing), self.place.choice) {
            (None, ..) => (self.guesses(step, body), actions),
            (Some(guess), Some(failing), None) => (
                body.child(self.finding(step, guess, failing))
                    .child(self.choices(step, "Which change do you try?")),
                actions,
            ),
            (_, Some(failing), Some(nth)) if let Some(changed) = run(Variant::Changed(nth)) => {
                let body = body.child(self.result(&step.choices[nth], changed, failing));
                let words = if self.place.step + 1 < self.walkthrough.steps.len() {
                    "Next step"
                } else {
                    "See the whole design"
                };
                let next = self.button(
                    tag!(button, class: "go").text(words),
                    Place::start_of(self.place.step + 1),
                );
                let title = if changed.holds() {
                    "What would the others do?"
                } else {
                    "Try another change"
                };
                let next = changed.holds().then(|| tag!(div, class: "dive-actions").child(next));
                (
                    body.child(tag!(div, hidden: next.is_none()).maybe(next))
                        .child(self.choices(step, title)),
                    actions,
                )
            }
            (Some(guess), _, choice) => {
                let said = match (choice, guess) {
                    (Some(nth), _) => ["Your change: ", &step.choices[nth].label].concat(),
                    (None, Some(nth)) => ["Your guess: ", &step.guesses[nth].label].concat(),
                    (None, None) => step.ask.clone(),
                };
                let detail = choice.map(|nth| self.text(tag!(p), &step.choices[nth].detail));
                (
                    body.child(self.text(tag!(h3, id: OUTCOME, tabindex: "-1"), &said))
                        .maybe(detail),
                    actions.child(
                        tag!(button).text("Show the result").clicked(self.on_reveal.clone()),
                    ),
                )
            }
        };
        (tag!(div, class: "dive-text").child(body).child(words::legend().key("legend")), actions)
    }

    fn guesses(&self, step: &Step, body: Tag) -> Tag {
        let guess = |nth| Place { guess: Some(nth), ..self.place };
        let buttons = step.guesses.iter().enumerate().map(|(nth, own)| {
            self.button(tag!(button).child(self.text(tag!(span), &own.label)), guess(Some(nth)))
        });
        body.child(options(&plain(&step.ask)).children(buttons)).child(self.button(
            tag!(button, class: "plain walk-skip").text("Run it without a guess"),
            guess(None),
        ))
    }

    /// The changes, without the one whose result is shown. Each that was tried says how it came out.
    fn choices(&self, step: &Step, title: &str) -> Tag {
        let others =
            step.choices.iter().enumerate().filter(|(nth, _)| Some(*nth) != self.place.choice);
        options(title).children(others.map(|(nth, choice)| {
            let run = self.runs.get(self.place.step, Variant::Changed(nth));
            let tried =
                run.filter(|_| self.watched.contains(&(self.place.step, Some(nth)))).map(|run| {
                    match run.holds() {
                        true => tag!(i, class: "tone-ok").text("✓ works"),
                        false => tag!(i, class: "tone-lost").text("✕ tried"),
                    }
                });
            let button = tag!(button)
                .key(nth)
                .child(self.text(tag!(b), &choice.label))
                .child(self.text(tag!(small), &choice.detail));
            self.button(button.maybe(tried), Place { choice: Some(nth), ..self.place })
        }))
    }
}

fn options(title: &str) -> Tag {
    tag!(div, class: "walk-options", role: "group", "aria-label": title.to_owned())
        .child(tag!(h3).key("title").text(title.to_owned()))
}
