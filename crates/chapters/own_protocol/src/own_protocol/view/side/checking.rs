//! *Check*: the judge at work in slices of time, and its verdict in words.

use crate::own_protocol::exercises::{Exercise, Key};
use crate::own_protocol::judge::{Judge, Progress, Standing, Verdict};
use crate::own_protocol::laws::RUNS;
use gloo::events::EventListener;
use lab_kit::measure::numbers::{count, counted};
use lab_kit::released_names::label;
use lab_kit::web::browser::{now_ms, words};
use std::ops::ControlFlow;
use wasm_bindgen::JsValue;
use web_sys::{MessageChannel, MessagePort};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// How long the judge works before the page may draw and hear the user, in milliseconds.
const SLICE_MS: f64 = 50.0;

/// A judgement that is under way. Dropping it cancels it.
pub struct Checking {
    judge: Judge,
    progress: Option<Progress>,
    /// A message comes at once. A timer would wait 4 ms, and a second in a hidden tab.
    wake: MessagePort,
    _woken: EventListener,
}

impl Checking {
    /// `on_due` hears when it is time to [`work`](Checking::work).
    pub fn begin(exercise: Key, source: &str, on_due: Callback<()>) -> Result<Checking, String> {
        let judge = Judge::new(exercise, source)?;
        let channel = MessageChannel::new().map_err(|why| words(&why))?;
        let woken = EventListener::new(&channel.port1(), "message", move |_| on_due.emit(()));
        channel.port1().start();
        _ = channel.port2().post_message(&JsValue::NULL);
        Ok(Checking { judge, progress: None, wake: channel.port2(), _woken: woken })
    }

    /// Judges for one slice of time.
    pub fn work(&mut self) -> Option<Verdict> {
        let end = now_ms() + SLICE_MS;
        while now_ms() < end {
            match self.judge.advance() {
                ControlFlow::Break(verdict) => return Some(verdict),
                ControlFlow::Continue(progress) => self.progress = Some(progress),
            }
        }
        _ = self.wake.post_message(&JsValue::NULL);
        None
    }

    /// How far it is.
    pub fn progress(&self) -> String {
        match self.progress {
            None => "Checking".to_owned(),
            Some(Progress::Search(nth, all)) => format!("Search {nth} of {all}"),
            Some(Progress::Run(nth)) => format!("Random run {}", count(nth)),
            Some(Progress::LongRun) => "Long run".to_owned(),
            Some(Progress::Shrinking) => "Shrinking a counterexample".to_owned(),
        }
    }
}

impl Drop for Checking {
    fn drop(&mut self) {
        self.wake.close();
    }
}

/// A verdict in words: the answer, its reason, and what was tried.
pub fn verdict(exercise: &Exercise, verdict: &Verdict) -> [Tag; 3] {
    let (tone, answer, rest, reason) = match &verdict.standing {
        Standing::Proved => (
            "tone-ok",
            "✓ Yes.",
            [" ", verdict.title()].concat(),
            format!("It keeps “{}” and “{}”.", label(exercise.safety.name), exercise.goal.name),
        ),
        Standing::Passed => (
            "tone-ok",
            "✓ No bug found.",
            " That solves the exercise.".to_owned(),
            verdict.reservation().unwrap_or_default().to_owned(),
        ),
        Standing::Tested(advice) => (
            "tone-wait",
            verdict.title(),
            " That does not solve the exercise yet.".to_owned(),
            advice.clone(),
        ),
        Standing::Broken(breach) => {
            let steps = counted(breach.run.steps, "step");
            let rest = match breach.law {
                RUNS => format!(" The script fails after {steps}."),
                law => format!(" The property “{}” is violated in {steps}.", label(law)),
            };
            ("tone-lost", "✕ No.", rest, breach.why.clone())
        }
    };
    let bounds = Some(verdict.bounds()).filter(|it| !it.is_empty()).map(|bounds| {
        let lines = tag!(ol).children(bounds.into_iter().map(|line| tag!(li).text(line)));
        tag!(details).child(tag!(summary).text("The bounds of each search")).child(lines)
    });
    [
        tag!(p, class: "script-answer").child(tag!(b, class: tone).text(answer)).text(rest),
        tag!(p).text(reason),
        tag!(div, class: "script-scope").child(tag!(p).text(verdict.scope())).maybe(bounds),
    ]
}
