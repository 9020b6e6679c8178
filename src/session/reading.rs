//! What there is to read beside the picture, at one instant.

use super::{Caption, Notice, Session};
use kernel::machine::{ActionOffer, EventOffer};
use kernel::{Figure, Kind, Line, Playhead, Verdict};
use lab_kit::intake::Fixed;
use lab_kit::play::Outcome;
use std::rc::Rc;

/// Lines of the log that are shown.
const LINES: usize = 64;

/// What there is to read at one instant. Equal readings are never drawn anew. Lists are shared,
/// since a page hands them to its parts at every frame and renews them a few times a second.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// Where the run is looked at.
    pub playhead: Playhead,
    /// Whether nothing will happen by itself any more.
    pub is_at_rest: bool,
    /// The laws, and how each stands.
    pub laws: Rc<[LawRow]>,
    /// The latest facts, oldest first.
    pub lines: Rc<[Line]>,
    /// The scheduled events on offer, soonest first.
    pub events: Rc<[EventOffer]>,
    /// The menu of actions.
    pub actions: Rc<[ActionOffer]>,
    /// The action of each ordinary button, where one is possible.
    pub ordinary: Vec<Option<ActionOffer>>,
    /// The action that repairs what is broken, in a run with the steps.
    pub repair: Option<ActionOffer>,
    /// What stands above the picture.
    pub caption: Caption,
    /// What has become of the user's latest request, in a run with the steps.
    pub outcome: Option<Outcome>,
    /// The properties that this request has violated, once it has its result.
    pub violated: Vec<String>,
    /// Numbers read off the state.
    pub figures: Rc<[Figure]>,
    /// The picture in words.
    pub summary: String,
    /// The value of every parameter.
    pub params: Rc<[i64]>,
    /// Where chance starts.
    pub seed: u64,
    /// The preset that the recipe still is.
    pub preset: Option<usize>,
    /// Name and summary of the person's own data on the stage.
    pub data: Option<(String, String)>,
    /// The parameters that these data replace.
    pub fixed: Vec<Fixed>,
    /// The digest of the data that a link waits for.
    pub awaited: Option<u64>,
    /// What the session has to say.
    pub notices: Rc<[Notice]>,
}

/// A law, and how it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LawRow {
    /// The sentence.
    pub name: &'static str,
    /// The same in the user's words.
    pub text: String,
    /// What it claims.
    pub kind: Kind,
    /// Whether it is about anything that exists under these parameters.
    pub is_listed: bool,
    /// Whether the run has put it to the test. Until then it has no tick.
    pub is_tested: bool,
    /// What is wrong now, though the law is not broken.
    pub warning: Option<String>,
    /// How it stands.
    pub verdict: Verdict,
}

impl Reading {
    /// Whether older lines may be missing from the log.
    pub fn is_log_full(&self) -> bool {
        self.lines.len() == LINES
    }

    /// What a reader of the screen hears: the latest fact, then the picture.
    pub fn said(&self) -> String {
        match self.lines.last() {
            Some(line) => format!("{}. {}", line.text, self.summary),
            None => self.summary.clone(),
        }
    }

    pub(super) fn of(session: &Session) -> Reading {
        let run = &session.run;
        let machine = run.machine();
        let laws = run.laws().into_iter().zip(run.verdicts());
        let offers = run.offers();
        let data = session.data.as_ref().filter(|_| run.recipe().data.is_some());
        let outcome = session.outcome();
        Reading {
            playhead: run.playhead(),
            is_at_rest: session.is_at_rest(),
            laws: laws
                .map(|(law, verdict)| LawRow {
                    name: law.name,
                    text: machine.reword(law.name.into()),
                    kind: law.kind,
                    is_listed: session.entry.concerns(machine, law.name),
                    is_tested: verdict != Verdict::Holds || session.entry.has_tested(run, law.name),
                    warning: session
                        .entry
                        .warning(machine, law.name)
                        .filter(|_| !matches!(verdict, Verdict::Broken(_))),
                    verdict,
                })
                .collect(),
            lines: run.log(LINES).into(),
            events: offers.events.into(),
            ordinary: session.ordinary_actions(),
            actions: match session.steps() {
                Some(_) => session.entry.menu(machine).into(),
                None => offers.actions.into(),
            },
            caption: session.caption(outcome.as_ref()),
            violated: match outcome.as_ref().is_some_and(|outcome| outcome.is_final) {
                true => {
                    session.violated().into_iter().map(|law| machine.reword(law.into())).collect()
                }
                false => Vec::new(),
            },
            outcome,
            repair: session.repair_offer(),
            figures: machine.figures().into(),
            summary: session.entry.summary(machine),
            params: run.recipe().params.as_slice().into(),
            seed: run.recipe().seed,
            preset: session.is_home.then_some(session.home),
            data: data.map(|data| (data.name.clone(), data.summary.clone())),
            fixed: data
                .zip(session.entry.input.intake)
                .map_or(vec![], |(data, of)| (of.fixes)(data)),
            awaited: session.parked.as_ref().map(|parked| parked.digest),
            notices: session.notices.shown().into(),
        }
    }
}
