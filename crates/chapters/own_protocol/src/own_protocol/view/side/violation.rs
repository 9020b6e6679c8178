//! The violation that the run in the picture leads to: a headline, and sentences with links to their steps.

use crate::own_protocol::evidence::{Clue, Evidence};
use crate::own_protocol::knobs::{Knobs, OwnProtocol};
use crate::own_protocol::runs;
use kernel::{Recipe, Time};
use lab_kit::view::workspace::Playback;
use std::rc::Rc;
use widgets::tag;
use widgets::tag::Tag;
use yew::html::Scope;
use yew::{Callback, Component, ContextHandle};

/// The longest run that is played ahead. The page waits for it.
const STEPS_MAX: u64 = 2_000;

/// The whole run in the picture, as the page's context has it.
pub struct ShownRun {
    /// The run and the script that the evidence is of.
    played: Option<(Playback, Rc<str>)>,
    evidence: Option<Evidence>,
    _subscription: Option<ContextHandle<Playback>>,
}

impl ShownRun {
    /// The column gets the message `changed` when it is time to [`refresh`](ShownRun::refresh).
    pub fn of<C: Component>(
        column: &Scope<C>,
        changed: fn() -> C::Message,
        source: &Rc<str>,
    ) -> ShownRun {
        let subscription =
            column.context(column.callback(move |_| changed())).map(|(_, handle)| handle);
        let mut run = ShownRun { played: None, evidence: None, _subscription: subscription };
        run.refresh(column, source);
        run
    }

    /// Says whether the run has become another one.
    pub fn refresh<C: Component>(&mut self, column: &Scope<C>, source: &Rc<str>) -> bool {
        let Some((playback, _)) = column.context::<Playback>(Callback::noop()) else {
            return false;
        };
        let is_new = self
            .played
            .as_ref()
            .is_none_or(|(old, script)| old.recipe != playback.recipe || script != source);
        if is_new {
            self.evidence = of_recipe(&playback.recipe, source);
            self.played = Some((playback, source.clone()));
        }
        is_new
    }

    pub fn has_cues(&self) -> bool {
        self.played.as_ref().is_some_and(|(playback, _)| !playback.recipe.cues.is_empty())
    }

    /// The violation, if the run has one. `shown` is the step in the picture.
    pub fn violation(&self, shown: u64, on_seek: fn()) -> Option<Tag> {
        let (playback, _) = self.played.as_ref()?;
        let seek = playback.seek.reform(move |step| {
            on_seek();
            step
        });
        Some(draw(self.evidence.as_ref()?, shown, &seek))
    }
}

/// The evidence after the last cue of a recipe, wherever the playhead is. A counterexample is such a recipe.
fn of_recipe(recipe: &Recipe, source: &str) -> Option<Evidence> {
    let steps = Some(recipe.cues.last()?.step).filter(|steps| *steps <= STEPS_MAX)?;
    let model = OwnProtocol::new(Knobs::read(&recipe.knobs), Some(source)).ok()?;
    let mut run = runs::start(&model, recipe.clone());
    run.advance(Time::END, steps);
    let frame = runs::frame(&run);
    let Some(failure) = &frame.state.failure.0 else { return Evidence::of(&frame) };
    let clue = Clue {
        before: "It stops in ".to_owned(),
        step: Some(frame.step),
        after: format!(". {failure}"),
    };
    Some(Evidence { headline: "The script fails", clues: vec![clue] })
}

fn draw(evidence: &Evidence, shown: u64, seek: &Callback<u64>) -> Tag {
    let sentence = |clue: &Clue| {
        let place = match clue.step {
            Some(step) => {
                tag!(button, class: "plain", "aria-current": (step == shown).then_some("step"))
                    .clicked(seek.reform(move |_| step))
            }
            None => tag!(span),
        };
        tag!(p).text(clue.before.clone()).child(place.text(clue.place())).text(clue.after.clone())
    };
    tag!(div, class: "script-violation")
        .child(tag!(h2).text(["✕ ", evidence.headline].concat()))
        .children(evidence.clues.iter().map(sentence))
}
