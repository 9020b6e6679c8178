//! What the lab declares to the kit: card, presets, coverage and view.

use super::model::{Params, Whiteboard};
use super::questions::{self, formulas, trials};
use super::{lesson, story};
use design_sim::causes;
use design_sim::engine::State;
use design_sim::model::laws;
use kernel::Span;
use kernel::sweep::Length;
use lab_kit::check::{BudgetName, Coverage, Small};
use lab_kit::{Card, CheckSpec, Data, InputSpec, Lab, MeasureSpec, Role, Spec, document};

lab_kit::presets! { Params::PARAMS;
    ["Worked examples"]
    "example", "Short links with a queue", "seed=1",
        "The primary of the database dies after 20 s, and no click is lost.";
    "rate-limiter", "A rate limiter", "example=rate-limiter&seed=1",
        "A few accounts send most requests. A rate limit for each account rejects their excess.";
    "key-value", "A key-value store", "example=key-value&seed=1",
        "Four shards have a primary and two replicas each. A primary dies after 4 s, and no write is lost.";
    "autocomplete", "Autocomplete", "example=autocomplete&seed=1",
        "A cache answers most keystrokes. Searches are counted behind a queue.";
    "photos", "Photo sharing", "example=photos&seed=1",
        "A job makes a preview of each photo, and viewers fetch it from a CDN.";
    "hotrod", "Jaeger’s HotROD", "example=hotrod&seed=1",
        "The delays of a real demo program. One lock limits it to 3.33 requests a second.";

    ["First steps"]
    "empty", "An empty board", "example=empty&seed=1", "Drag clients and components from the palette.";
    "catalogue", "A service and a database", "example=catalogue&seed=1",
        "Each request reads one item. Raise “Load”, and find the bottleneck.";
    "overload", "Too much load", "example=catalogue&load=300&seed=1",
        "The database gets 600 reads a second, and can do 500.";
    "race", "Three buyers, one seat", "example=seats&traffic=manual&seed=1",
        "All buyers read “free” before the first one writes.",
        &[(1, 0, "send buy"), (2, 0, "send buy"), (3, 0, "send buy")];
    "likes", "A queue and a replica", "example=likes&seed=1",
        "The primary dies after 2 s. Jobs wait in the queue until the replica takes over.";
}

impl Lab for Whiteboard {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "whiteboard",
            title: lesson::TITLE,
            question: "Does your own design stay fast, and does its data stay right?",
            chapter: crate::TITLE,
            check: Some("Can two requests and one fault lose or duplicate a write?"),
            roles: &[Role::DesignBoard],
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
                parts: "single requests for one key, with at most two machines of each component, and without bytes or \
                deadlines",
                preset: None,
                params: &[("traffic", 0)],
                budgets: &[],
                measure: "traffic",
            }),
            coverage: Coverage {
                size: &["load"],
                budgets: &[
                    BudgetName::work("requests", "request"),
                    BudgetName::fault("faults", "fault"),
                ],
                ..Coverage::NONE
            },
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length::after(Span::ZERO, Span::secs(90), 5_000),
            formulas: formulas::FORMULAS,
            // A design that works answers as many requests as it gets, so its latency says more.
            own_metric: Some("p99"),
            ..MeasureSpec::NONE
        },
        input: InputSpec {
            document: Some("design"),
            judge: Some(super::design_problems::judge::deliberate),
            ..InputSpec::NONE
        },
    };

    fn build(params: &[i64], data: Option<&Data>) -> Result<Self, String> {
        Whiteboard::new(Params::try_read(params)?, data.map(document::text).transpose()?.as_deref())
    }

    fn concerns(&self, law: &str) -> bool {
        laws::concerns(self, law)
    }

    fn summary(&self, state: &State) -> String {
        causes::summary(self, state)
    }

    fn speed(&self) -> Option<f64> {
        (!self.plan.is_manual).then_some(1.0)
    }
}

#[cfg(feature = "view")]
mod view {
    use crate::whiteboard::column::{SIDE, WORK};
    use crate::whiteboard::model::Whiteboard;
    use crate::whiteboard::workspace::WORKSPACE;
    use kernel::Frame;
    use lab_kit::Chunk;
    use lab_kit::guide::TextJudge;
    use lab_kit::view::side::Side;
    use lab_kit::view::workspace::Workspace;
    use lab_kit::view::{Scene, View};
    use lab_kit::web::real::Work;
    use whiteboard_picture::draw;
    use widgets::diagram::Colour;
    use yew::Html;

    impl View for Whiteboard {
        const STYLE: &'static str = draw::STYLE;
        const COLOURS: &'static [(&'static str, Colour)] = &[
            ("api", Colour::Owner(0)),
            ("db", Colour::Owner(5)),
            ("hot", Colour::Owner(2)),
            ("bottleneck", Colour::Lost),
        ];

        fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
            Self::topic(frame, scene, "")
        }

        fn topic(frame: &Frame<'_, Self>, scene: &Scene, topic: &str) -> Html {
            draw::picture(frame, scene, topic)
        }

        fn side() -> Option<&'static Chunk<Side>> {
            Some(&SIDE)
        }

        fn workspace() -> Option<&'static Chunk<Workspace>> {
            Some(&WORKSPACE)
        }

        fn judge() -> Option<&'static Chunk<TextJudge>> {
            static JUDGE: Chunk<TextJudge> = lab_kit::chunk!(page_judge_whiteboard: TextJudge = crate::whiteboard::design_problems::judge::deliberate);
            Some(&JUDGE)
        }

        fn side_work() -> Option<&'static Chunk<Work>> {
            Some(&WORK)
        }
    }
}
