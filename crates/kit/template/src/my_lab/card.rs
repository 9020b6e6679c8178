//! Card, presets and trials.

use super::lesson;
use super::model::{DONE, MyLab, ONCE, State};
use super::story::GUIDE;
use lab_kit::check::{Coverage, Mean, Mistake, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, Spec};

lab_kit::presets! { MyLab::PARAMS;
    "careful", "A careful server", "seed=1", "Lose an acknowledgement, and watch the resend.";
    "careless", "A careless server", "deduplicate=off&seed=1", "The server charges every request.";
    "by-hand", "Pay", "deduplicate=off&by-hand=on&seed=1", "Make a payment. This server charges every request, and acknowledges it.";
}

const COVERAGE: Coverage = Coverage {
    size: &["payments"],
    mistakes: &[Mistake::new("deduplicate=off", "on", "The server charges every request.")],
    ..Coverage::NONE
};

/// A trial that fails prints what it found instead.
const TRIALS: &[Trial] = &[
    Trial::Proved("careful", "drops=1", 562),
    Trial::Broken("careless", "", ONCE, 4),
    Trial::Shows("careful", DONE),
    Trial::mean(Mean {
        scene: "careful&timeout=500",
        metric: "sent",
        seeds: 3,
        value: 8.0,
        tolerance: 0.0,
    }),
];

impl Lab for MyLab {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "my-lab",
            title: lesson::TITLE,
            question: "How is a payment charged once, when messages get lost?",
            chapter: crate::TITLE,
            check: Some("Can a payment be charged twice?"),
            ..Card::NONE
        },
        params: MyLab::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec { coverage: COVERAGE, trials: TRIALS, ..CheckSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(Self::read(params))
    }

    fn summary(&self, state: &State) -> String {
        format!("Payments received: {}. Charges: {}.", state.seen, state.charges)
    }
}
