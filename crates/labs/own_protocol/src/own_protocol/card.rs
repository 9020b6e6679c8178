//! Card, presets and coverage.

use super::params::{OwnProtocol, Params};
use super::state::State;
use super::{exercises, judge, lesson, properties, questions, story, trials, words};
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::{BudgetName, ChoiceBudgets, Coverage, Small};
use lab_kit::{Card, CheckSpec, Data, InputSpec, Lab, MeasureSpec, Role, Spec, document};

lab_kit::presets! { Params::PARAMS;
    ["Exercises"]
    "broadcast", "Broadcast", "exercise=broadcast&requests=4&seed=9",
        "A server sends each value once, and never resends.";
    "unique-ids", "Unique ids", "requests=12&seed=1", "Each server counts in memory.";
    "pay-once", "Pay once", "exercise=pay-once&requests=4&seed=1",
        "The bank charges each message that arrives, also a resent one.";
    "ordered-log", "Ordered log", "exercise=ordered-log&requests=4&seed=1",
        "Each follower appends values in the order of their arrival.";
    "counter", "Counter", "exercise=counter&requests=4&seed=1",
        "A server sends each increment once, and a receiver adds all that arrive.";
    "one-leader", "One leader", "exercise=one-leader&requests=3&seed=1",
        "A majority elects a leader. Each server keeps its vote in memory.";
    "atomic-commit", "Atomic commit", "exercise=atomic-commit&requests=5&seed=1",
        "A server votes yes, and then aborts on a timeout.";
    "register", "Register", "exercise=register&requests=3&seed=1",
        "A read asks a majority, and does not write back what it has found.";
    "replicated-log", "Replicated log", "exercise=replicated-log&requests=8&seed=1",
        "The leader is always n1, and each server reads its own replica.";

    ["The story’s fixes"]
    "resend", "Resend until acknowledged", "exercise=broadcast&example=solution&requests=3&seed=9",
        "The broadcast survives a lost message. A crash still erases its values.";
    "crash", "A crash after the reply", "exercise=broadcast&example=solution&requests=3&seed=9",
        "Server n1 confirms 7, crashes, and forgets it.", &[(3, 270_000, "crash n1")];
    "disk", "Keep the values on disk", "exercise=broadcast&example=disk&requests=3&seed=9",
        "The values survive a crash. The timer that resends them does not.";
    "restart", "Resend after a restart", "exercise=broadcast&example=restart&requests=3&seed=9",
        "The broadcast survives a lost message and a crash.";
}

impl Lab for OwnProtocol {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "own-protocol",
            title: lesson::TITLE,
            question: "Does a protocol that you wrote survive lost messages and crashes?",
            chapter: crate::TITLE,
            check: Some("Can any order of messages, timers and faults break this script?"),
            roles: &[Role::CodeJudge, Role::Shortcut("Protocols", "?tab=play")],
        },
        params: Params::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &lab_kit::fix::FixSpec::NONE,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "the exercise’s own requests",
                preset: None,
                params: &[("requests", 0), ("servers", 3)],
                budgets: &[],
                measure: "requests",
            }),
            coverage: Coverage {
                size: &["requests", "servers"],
                budgets: &[
                    BudgetName::fault("crashes", "crash"),
                    BudgetName::fault("dead servers", "dead server"),
                ],
                ..Coverage::NONE
            },
            choice_budgets: Some(ChoiceBudgets { param: "exercise", budgets: &exercises::BUDGETS }),
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::ZERO, Span::secs(20), 1_000),
            ..MeasureSpec::NONE
        },
        input: InputSpec {
            document: Some("script"),
            judge: Some(judge::deliberate),
            ..InputSpec::NONE
        },
    };

    fn build(params: &[i64], data: Option<&Data>) -> Result<Self, String> {
        OwnProtocol::new(
            Params::try_read(params)?,
            data.map(document::text).transpose()?.as_deref(),
        )
    }

    fn concerns(&self, law: &str) -> bool {
        properties::concerns(self, law)
    }

    fn warning(&self, state: &State, law: &str) -> Option<String> {
        let goal =
            Some(&self.exercise.goal).filter(|goal| goal.name == law && !state.has_failed)?;
        properties::test(self, state, goal).err().map(|why| format!("Not reached: {why}"))
    }

    fn is_over(&self, state: &State) -> bool {
        state.journal.0.is_over
    }

    fn summary(&self, state: &State) -> String {
        if let Some(failure) = &state.failure.0 {
            return failure.to_string();
        }
        let judged = properties::test(self, state, &self.exercise.safety)
            .and_then(|()| properties::test(self, state, &self.exercise.goal));
        match judged {
            Err(why) => words::sentence(&why),
            Ok(()) if state.history.is_empty() => "The client has sent no request yet.".to_owned(),
            Ok(()) => "All requests so far are carried out.".to_owned(),
        }
    }
}
