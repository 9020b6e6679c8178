//! The specification as a model: every disjunct is an action, and a scheduler can take the steps.

use kernel::{Class, Cx, Draw, Figure, Law, Metric, Model, Row, Said, Search, Span, Symmetry};

use super::properties::LAWS;
use super::spec::{Action, Flat, Layout, Message, RmState, Spec, TmState};
use super::words;

/// The time from one step of the seed's to the next.
pub const PACE: Span = Span::millis(480);

/// The parameters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TextbookTwoPhaseCommit {
    /// The rules.
    pub spec: Spec,
    /// Who takes the steps.
    pub steps: Steps,
    /// A step that the specification forbids, and that is allowed here.
    pub mistake: Mistake,
}

kernel::choices! {
    /// A step that the specification forbids.
    pub enum Mistake {
        /// None.
        None = "none",
        /// A prepared resource manager aborts by itself.
        Impatient = "impatient",
        /// The transaction manager aborts after it has decided to commit.
        Revoking = "revoking",
    }
}

kernel::choices! {
    /// Who takes the steps.
    pub enum Steps {
        /// A person: the enabled disjuncts are the menu, and nothing is scheduled.
        Hand = "hand",
        /// The seed: one enabled disjunct after the other is drawn, all as likely. The menu is
        /// empty, so that a search tries every disjunct once, and counts what it counts with a
        /// hand.
        Seed = "seed",
    }
}

/// `rmState`, `tmState`, `tmPrepared` and `msgs`.
pub type State = Flat;

/// What a user does.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Move {
    /// Takes this disjunct.
    Step(Action),
    /// Delivers the next message that changes something.
    Deliver,
    /// Lets the transaction manager commit, or abort if a manager will never vote.
    Decide,
}

/// What happens by itself: the seed draws the next step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Drawn;

/// A step that was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The disjunct.
    pub action: Action,
    /// Whether it changed anything: a message may be received again.
    pub is_new: bool,
    /// Whether it was the first.
    pub is_first: bool,
    /// How it ended, where this step was the last that all resource managers waited for.
    pub outcome: Option<RmState>,
}

const METRICS: &[Metric<TextbookTwoPhaseCommit>] = &words::METRICS;

impl TextbookTwoPhaseCommit {
    /// The disjuncts that are enabled.
    pub fn enabled(&self, state: &State) -> Vec<Action> {
        let mut enabled = Vec::new();
        self.spec.enabled(state, &mut enabled);
        match self.mistake {
            Mistake::Impatient => {
                let prepared =
                    self.spec.everybody().filter(|rm| state.rm(*rm) == RmState::Prepared);
                enabled.extend(prepared.map(Action::RmChooseToAbort));
            }
            Mistake::Revoking if state.tm() == TmState::Committed => enabled.push(Action::TmAbort),
            Mistake::None | Mistake::Revoking => {}
        }
        enabled
    }

    /// How it ended, once every resource manager has decided and all alike.
    pub fn outcome(&self, state: &State) -> Option<RmState> {
        let ends = [RmState::Committed, RmState::Aborted];
        ends.into_iter().find(|end| self.spec.all_are(state, *end))
    }

    /// The disjunct that a move takes, if it is possible.
    pub(super) fn disjunct(&self, state: &State, wanted: Move) -> Option<Action> {
        let is_lost = self.spec.first(state, RmState::Aborted).is_some();
        self.enabled(state)
            .into_iter()
            .filter(|action| match (wanted, *action) {
                (Move::Step(step), action) => step == action,
                (Move::Deliver, Action::TmRcvPrepared(rm)) => !state.tm_prepared(rm),
                (Move::Deliver, Action::RmRcvCommitMsg(rm) | Action::RmRcvAbortMsg(rm)) => {
                    matches!(state.rm(rm), RmState::Working | RmState::Prepared)
                }
                (Move::Decide, Action::TmCommit) => true,
                (Move::Decide, Action::TmAbort) => is_lost,
                _ => false,
            })
            .min_by_key(|action| *action == Action::TmAbort)
    }

    fn take(&self, state: &mut State, action: Action) -> Fact {
        let before = *state;
        self.spec.take(state, action);
        let ended = |state: &State| self.outcome(state);
        let outcome = ended(state).filter(|_| ended(&before).is_none());
        let is_first = before == State::init(self.spec.managers);
        Fact { action, is_new: *state != before, is_first, outcome }
    }
}

impl Model for TextbookTwoPhaseCommit {
    type State = State;
    type Event = Drawn;
    type Action = Move;
    type Fact = Fact;

    const VERSION: u32 = 2;
    const LAWS: &'static [Law<Self>] = LAWS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = METRICS;
    const SYMMETRY: Option<Symmetry<Self>> = Some(Symmetry {
        parts: "resource managers",
        count: |model| model.spec.managers,
        state: |_, state, renaming| state.rename(renaming),
        event: |_, _, _| {},
        view: |model, state, _, rm, hasher| model.spec.view(state, rm, hasher),
    });

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Drawn)>) {
        let scheduled = match self.steps {
            Steps::Hand => Vec::new(),
            Steps::Seed => vec![(PACE, Drawn)],
        };
        (State::init(self.spec.managers), scheduled)
    }

    fn on_event(&self, state: &mut State, Drawn: Drawn, cx: &mut Cx<'_, Self>) {
        let enabled = self.enabled(state);
        // There always is one: the transaction manager can abort, or its decision can be received.
        let drawn = cx.choose(Draw::next(0), enabled.len() as u32);
        let fact = self.take(state, enabled[drawn as usize]);
        // Once all have decided, they can only receive the decision again: no news.
        if fact.is_new {
            cx.tell(fact);
        }
        cx.after(PACE, Drawn);
    }

    fn on_action(&self, state: &mut State, wanted: Move, cx: &mut Cx<'_, Self>) {
        let action = match wanted {
            Move::Step(action) => Some(action),
            _ => self.disjunct(state, wanted),
        };
        if let Some(action) = action {
            cx.tell(self.take(state, action));
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Move>) {
        if self.steps == Steps::Hand {
            out.extend(self.enabled(state).into_iter().map(Move::Step));
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Move>) {
        if self.steps == Steps::Hand {
            out.extend(
                [Move::Deliver, Move::Decide].into_iter().filter(|it| self.accepts(state, it)),
            );
        }
    }

    fn accepts(&self, state: &State, wanted: &Move) -> bool {
        self.disjunct(state, *wanted).is_some()
    }

    fn class(&self, _: &Drawn) -> Class {
        Class::Internal
    }

    fn say(&self, fact: &Fact) -> Said {
        words::say(fact)
    }

    fn name_event(&self, _: &Drawn) -> String {
        "the next random step".to_owned()
    }

    fn name_action(&self, wanted: &Move) -> String {
        match *wanted {
            Move::Step(action) => words::name(action),
            Move::Deliver => "deliver a message".to_owned(),
            Move::Decide => "decide".to_owned(),
        }
    }

    fn write_action(&self, wanted: &Move) -> String {
        match *wanted {
            Move::Step(action) => words::write(action),
            Move::Deliver => "deliver".to_owned(),
            Move::Decide => "decide".to_owned(),
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Move> {
        let steps = self.enabled(state).into_iter().map(Move::Step);
        steps.chain([Move::Deliver, Move::Decide]).find(|it| self.write_action(it) == text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let count = |is| self.spec.everybody().filter(|rm| state.rm(*rm) == is).count();
        let figure =
            |key, label, is| Figure { key, label, value: Some(count(is) as f64), unit: "" };
        vec![
            figure("prepared", "prepared", RmState::Prepared),
            figure("committed", "committed", RmState::Committed),
            figure("aborted", "aborted", RmState::Aborted),
        ]
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let tm = "transaction manager";
        let mut rows = vec![Row::new(tm, "state", words::of_tm(state.tm()))];
        for rm in self.spec.everybody() {
            let heard = if state.tm_prepared(rm) { "prepared" } else { "nothing" };
            rows.push(Row::new(tm, format!("received from {}", rm + 1), heard));
        }
        for rm in self.spec.everybody() {
            rows.push(Row::new(words::manager(rm), "state", words::of_rm(state.rm(rm))));
        }
        let messages = self.spec.everybody().map(Message::Prepared);
        for message in messages.chain([Message::Commit, Message::Abort]) {
            if state.sent(message) {
                rows.push(Row::new("messages", words::message(message), "sent"));
            }
        }
        rows
    }
}

/// Whether the transaction manager has not decided.
pub fn is_undecided(state: &State) -> bool {
    state.tm() == TmState::Init
}
