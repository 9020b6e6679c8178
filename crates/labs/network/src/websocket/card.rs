//! What the page and the command line offer of the lab: its card, and how parameters make a model.

use super::model::{State, WebSocket};
use super::{formulas, grids, lesson, metrics, params, presets, properties, story, trials, words};
use kernel::sweep::Length;
use kernel::{Span, Stop, Time};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Role, Spec};

impl Lab for WebSocket {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "websocket",
            title: lesson::TITLE,
            question: "How does a server send a page something that it has not asked for?",
            chapter: crate::TITLE,
            check: Some(
                "Can a text be lost, whenever page and server send and whenever connections break?",
            ),
            roles: &[
                Role::Shortcut("Send a message", "?tab=play"),
                Role::Tagline("The server sends without being asked"),
            ],
        },
        params: params::PARAMS,
        presets: presets::PRESETS,
        lesson: lesson::LESSON,
        play: super::trip::PLAY,
        fix: &super::fix::FIX,
        guide: story::GUIDE,
        practice: story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            coverage: super::coverage::COVERAGE,
            grids: grids::GRIDS,
            trials: trials::TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            length: Length {
                warm_up: Span::secs(5),
                stop: Stop { at: Time::from_micros(125_000_000), steps: 20_000 },
            },
            families: metrics::FAMILIES,
            formulas: formulas::FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<WebSocket, String> {
        WebSocket::of(params)
    }

    fn concerns(&self, law: &str) -> bool {
        use super::transport::Transport::{Events, LongPolling, Polling, Socket};
        let has = |transport| self.only.is_none_or(|only| only == transport);
        match law {
            properties::POLLING | properties::EMPTY => has(Polling),
            properties::LONG_POLLING => has(LongPolling),
            properties::EVENTS => has(Events),
            properties::SOCKET | properties::CROSSED => has(Socket),
            properties::PUSHED => has(Events) || has(Socket),
            properties::RESUMED => self.heads.resumes,
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        words::summary(self, state)
    }
}
