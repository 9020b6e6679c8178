//! What the page and the command line offer of the lab: its card, its parameters, and how parameters make a
//! model.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

use super::params::{PARAMS, Values};
use super::setup::{BlockingQueue, Pace, WhenFull};
use super::state::State;
use super::{formulas, grids, lesson, presets, properties, words};

impl Lab for BlockingQueue {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "blocking-queue",
            title: lesson::TITLE,
            question: "Why does a full queue make the fast side wait, and when does it wait for ever?",
            chapter: crate::TITLE,
            check: Some(
                "Can all threads end up asleep, or can an item be lost, duplicated or overtaken, in \
             any order in which threads run and wake?",
            ),
            roles: &[
                Role::Shortcut("Put an item", "?tab=play"),
                Role::Tagline("The fast side waits for the slow side"),
            ],
        },
        params: PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: super::story::GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: super::coverage::COVERAGE,
            grids: grids::GRIDS,
            trials: super::trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::secs(2), Span::secs(20), 20_000),
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        if params.len() < PARAMS.len() || params.iter().any(|value| u16::try_from(*value).is_err())
        {
            return Err("a parameter is missing or is not a whole number".into());
        }
        let param = Values::read(params);
        let model = BlockingQueue {
            capacity: param.capacity,
            producers: param.producers,
            consumers: param.consumers,
            conditions: param.conditions,
            notify: param.notify,
            guard: param.guard,
            lock: param.lock,
            order: param.order,
            when_full: param.when_full,
            put_patience: param.put_patience,
            get_patience: param.get_patience,
            stages: param.stages,
            arrivals: pace(param.arrivals, param.arrival),
            service: pace(param.services, param.service),
            slowness: param.slowness,
            step: param.step,
            grain: param.grain,
            items: param.items,
            ending: param.ending,
            memory: param.memory,
        };
        model.validated()
    }

    fn concerns(&self, law: &str) -> bool {
        let is_bounded = self.when_full != WhenFull::Unbounded;
        match law {
            properties::MEMORY_LASTS => !is_bounded,
            properties::NOTHING_DROPPED => {
                matches!(self.when_full, WhenFull::DropNewest | WhenFull::DropOldest)
            }
            properties::WITHIN_CAPACITY | properties::IS_FULL | properties::PRODUCER_WAITS => {
                is_bounded
            }
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}

fn pace(kind: u8, mean: Span) -> Pace {
    match kind {
        0 => Pace::AtOnce,
        1 => Pace::Constant(mean),
        2 => Pace::Exponential(mean),
        3 => Pace::Bursts(mean),
        _ => Pace::ByHand,
    }
}

impl BlockingQueue {
    /// Rejects parameters under which no step takes time, because virtual time would never advance.
    fn validated(self) -> Result<BlockingQueue, String> {
        let takes_time = self.step.as_micros() > 0
            || (self.arrivals != Pace::AtOnce && self.service != Pace::AtOnce);
        if takes_time {
            return Ok(self);
        }
        Err("a line of code takes no time, and arrivals or services take none either, so time \
             would stand still: set “time per line of code” above 0 ms, or both arrivals and service \
             times to something other than “at once” or “no time”"
            .to_owned())
    }
}
