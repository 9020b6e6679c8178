//! The model: it hands each event and action to the database.

use super::action::{Action, BUDGETS, CUTS};
use super::by_hand::{Client, Payment, end_step};
use super::database::{Database, STEP};
use super::disk::Fate;
use super::fact::Fact;
use super::metrics::metrics;
use super::params::Settings;
use super::properties::laws;
use super::recovery::OUTAGES;
use super::state::{Event, Job, Phase, State};
use kernel::{Allowance, Budget, Class, Cx, Figure, Law, Metric, Model, Said, Search, Span};
use lab_kit::play::ByHand;

/// A database with two accounts, its disk, and its clients.
#[derive(Clone, Debug)]
pub struct WriteAheadLog {
    pub(super) settings: Settings,
}

/// Does the next job. An fsync, and undo, stay planned until they are done.
fn step(database: &mut Database<'_, '_, WriteAheadLog>) {
    let next = database.state.memory.jobs.last().copied();
    let Some(job) = next.filter(|job| !database.waits_for_disk(*job)) else { return };
    if !matches!(job, Job::SyncLog | Job::SyncPages | Job::Undo | Job::Confirm) {
        database.state.memory.jobs.pop();
    }
    match job {
        Job::Debit => {
            if database.state.observer.sent == 0 {
                database.schedule_outage();
            }
            database.debit();
        }
        Job::Credit(transfer) => database.credit(transfer),
        Job::Commit(transfer) => database.commit(transfer),
        Job::SyncLog => database.sync_log(),
        Job::WritePage(account) => database.write_page(account),
        Job::SyncPages => database.sync_pages(),
        Job::Lock(glance) => database.lock(glance),
        Job::Mark(length) => database.mark(length),
        Job::Redo(at) => database.redo(at),
        Job::Undo => database.undo(),
        Job::Open => database.open(),
        // A confirmation takes no step of its own.
        Job::Confirm => {}
    }
}

/// The power cuts whose result the user chooses, and the restart.
fn chosen_cuts(state: &State, out: &mut Vec<Action>) {
    out.extend([Fate::Lose, Fate::Keep, Fate::Tear, Fate::Gap].map(Action::Cut));
    if state.phase == Phase::Off {
        out.extend([Action::Cut(Fate::Chance), Action::Restart]);
    }
}

impl WriteAheadLog {
    fn searched_actions(&self, state: &State, out: &mut Vec<Action>) {
        if state.phase != Phase::Off {
            out.push(Action::Cut(Fate::Chance));
        }
        if state.phase != Phase::Open || state.observer.has_stopped {
            return;
        }
        let (memory, has_log) = (&state.memory, self.settings.log);
        let can_write = |account: u8| {
            has_log
                && memory.is_dirty[usize::from(account)]
                && !memory.jobs.contains(&Job::WritePage(account))
        };
        let offers = [
            (Action::Read, !memory.has_reader),
            // By hand, a large amount overdraws an account.
            (Action::Overdraw, !memory.has_overdraft && !self.settings.by_hand),
            (Action::Checkpoint, has_log && memory.extra_checkpoint.is_none()),
            (Action::FailFsync, !state.disk.will_fail),
            (Action::Write(0), can_write(0)),
            (Action::Write(1), can_write(1)),
        ];
        out.extend(offers.into_iter().filter(|it| it.1).map(|it| it.0));
    }

    /// All actions without a free argument.
    fn menu(&self, state: &State) -> Vec<Action> {
        let mut menu = Vec::new();
        self.searched_actions(state, &mut menu);
        chosen_cuts(state, &mut menu);
        menu
    }
}

impl Model for WriteAheadLog {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = &laws();
    const BUDGETS: &'static [Allowance] = BUDGETS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = &metrics();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let mut state = State::default();
        if self.settings.by_hand {
            return (State { by_hand: ByHand::new(Client::default()), ..state }, Vec::new());
        }
        state.memory.jobs.push(Job::Debit);
        (state, vec![(STEP, Event::Step)])
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let mut database = Database { settings: &self.settings, state, cx };
        match event {
            Event::Step => step(&mut database),
            Event::Synced if database.end_fsync() => {}
            Event::Synced => database.crash(Fate::Keep),
            Event::Window => database.end_window(),
            Event::Restart => database.restart(),
            Event::Outage if database.cx.fault(CUTS, OUTAGES, 1, 1) => database.cut(Fate::Chance),
            Event::Outage => {}
        }
        database.go_on();
        end_step(state, cx, |client, state, cx| client.send(self, state, cx));
    }

    fn class(&self, event: &Event) -> Class {
        if *event == Event::Step { Class::Internal } else { Class::Timer }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        self.searched_actions(state, out);
        if self.settings.by_hand {
            chosen_cuts(state, out);
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        if !self.settings.by_hand {
            chosen_cuts(state, out);
        }
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match action {
            Action::Pay(_) => self.settings.by_hand,
            _ => self.menu(state).contains(action),
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        let listed = || self.menu(state).into_iter().find(|action| action.words().0 == text);
        Payment::read(text).map(Action::Pay).or_else(listed)
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let mut database = Database { settings: &self.settings, state, cx };
        match action {
            Action::Pay(payment) => {
                return end_step(state, cx, |client, state, cx| {
                    client.pay(self, state, payment, cx)
                });
            }
            Action::Cut(fate) => database.cut(fate),
            Action::Restart => database.restart(),
            Action::Read => database.read(),
            Action::Checkpoint => database.glance(),
            Action::Write(account) => {
                database.write_pages(&[Job::WritePage(account)]);
                database.cx.tell(Fact::Evicting(account));
            }
            Action::Overdraw => {
                database.state.memory.has_overdraft = true;
                database.cx.tell(Fact::OverdraftSent);
            }
            Action::FailFsync => {
                database.state.disk.will_fail = true;
                database.cx.tell(Fact::ErrorArmed);
            }
        }
        database.go_on();
        end_step(state, cx, |_, _, _| {});
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        action.price().filter(|_| !self.settings.by_hand)
    }

    fn is_random_fault(&self, action: &Action) -> bool {
        matches!(action, Action::Cut(_)) && !self.settings.by_hand
    }

    fn calm(&self, state: &State) -> bool {
        state.phase == Phase::Open
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.say()
    }

    fn name_event(&self, event: &Event) -> String {
        let words = match event {
            Event::Step => "the database takes its next step",
            Event::Synced => "fsync returns",
            Event::Window => "the window ends",
            Event::Restart => "the database restarts",
            Event::Outage => "a random power cut",
        };
        words.to_owned()
    }

    fn name_action(&self, action: &Action) -> String {
        action.words().1
    }

    fn write_action(&self, action: &Action) -> String {
        action.words().0
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let history = &state.history.0;
        let figure =
            |key, label, count: u32| Figure { key, label, value: Some(count.into()), unit: "" };
        vec![
            figure("commits", "Confirmed commits", history.commits),
            figure("lost", "Confirmed commits lost", history.lost),
            figure("cuts", "Power cuts", history.cuts),
            figure("longest_redo", "Records in the longest recovery", history.longest_redo),
        ]
    }
}
