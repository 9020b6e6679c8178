//! The fault of *Break it*. A lab plays it on a copy of the run, so the button knows beforehand what it will do.

use super::{STEPS_MAX, frame};
use crate::Entry;
use kernel::{Frame, Machine, Model, RecordedInput, Run, Time, UserAction};

/// What the user does, or `None` for a step that happens by itself.
type Move = Option<UserAction>;

/// A copy of a run, and the moves that were made on it. A method returns `None` where its move is not possible.
pub struct Script<'a> {
    entry: &'a Entry,
    machine: Box<dyn Machine>,
    plays_by_itself: bool,
    typed: Option<&'a str>,
    moves: Vec<Move>,
}

/// A fault that is possible at some moment of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// What its button says: “Crash the coordinator”.
    pub label: String,
    moves: Vec<Move>,
}

impl Entry {
    /// The fault of *Break it*, as it would be played from here in a run that waits for the user.
    pub fn fault(&self, machine: &dyn Machine) -> Option<Fault> {
        self.fault_with(machine, None)
    }

    /// The same where the user has typed a text into the first field, and has not sent it yet.
    pub fn fault_with(&self, machine: &dyn Machine, typed: Option<&str>) -> Option<Fault> {
        let field = self.play.fields.first();
        let is_valid = |text: &&str| field.is_some_and(|field| field.buttons[0].1(text).is_ok());
        self.plan_fault(machine, false, typed.filter(is_valid))
    }

    /// The same in a run that has its own requests. There it is one action, in text form.
    pub fn fault_action(&self, machine: &dyn Machine) -> Option<String> {
        let action = self.plan_fault(machine, true, None)?.moves.pop()??;
        match action {
            UserAction::Act(nth) => Some(machine.offers().actions.swap_remove(nth as usize).text),
            UserAction::Say(text) => Some(text.into()),
            _ => None,
        }
    }

    fn plan_fault(
        &self,
        machine: &dyn Machine,
        plays_by_itself: bool,
        typed: Option<&str>,
    ) -> Option<Fault> {
        let mut script = Script {
            entry: self,
            machine: machine.fork(),
            plays_by_itself,
            typed,
            moves: Vec::new(),
        };
        let label = (self.play.fault)(&mut script)?;
        Some(Fault { label, moves: script.moves })
    }
}

impl Script<'_> {
    /// Whether the run has its own requests. The fault is then one action, without a request that meets it.
    pub fn plays_by_itself(&self) -> bool {
        self.plays_by_itself
    }

    /// The text of the first field, if its first button takes it and the user has not sent it yet.
    pub fn typed(&self) -> Option<&str> {
        self.typed
    }

    /// Does the action that the state calls for, and returns its name.
    pub fn inject<M: Model>(
        &mut self,
        choose: impl FnOnce(&M, &M::State) -> Option<M::Action>,
    ) -> Option<String> {
        let Frame { model, state, .. } = self.frame::<M>()?;
        let action = choose(model, state)?;
        let (text, name) = (model.write_action(&action), model.name_action(&action));
        self.act(&text).map(|()| name)
    }

    /// The copy as it stands.
    pub fn machine(&self) -> &dyn Machine {
        &*self.machine
    }

    /// Its frame.
    pub fn frame<M: Model>(&self) -> Option<Frame<'_, M>> {
        frame(&*self.machine)
    }

    /// Does an action, given in text form.
    pub fn act(&mut self, action: &str) -> Option<()> {
        self.take(self.machine.resolve(action).ok()?)
    }

    /// Loses, duplicates, delays or delivers the first such event, by [`UserAction::Drop`] for example.
    pub fn handle<M: Model>(
        &mut self,
        is_wanted: impl Fn(&M::Event) -> bool,
        user_action: impl FnOnce(u32) -> UserAction,
    ) -> Option<()> {
        let event_queue = self.frame::<M>()?.event_queue;
        let is_it =
            |number| event_queue.iter().any(|it| it.number() == number && is_wanted(&it.event));
        let nth = self.machine.offers().events.iter().position(|offer| is_it(offer.number))?;
        self.take(user_action(nth as u32))
    }

    fn take(&mut self, user_action: UserAction) -> Option<()> {
        let (step, at) = (self.machine.step() + 1, self.machine.now());
        self.machine
            .apply(
                &RecordedInput { step, at, user_action: user_action.clone(), picks: Vec::new() },
                None,
            )
            .ok()?;
        self.moves.push(Some(user_action));
        Some(())
    }

    /// Plays on until the frame is so.
    pub fn until<M: Model>(&mut self, is_there: impl Fn(&Frame<'_, M>) -> bool) -> Option<()> {
        self.play_on(&|machine| frame(machine).is_some_and(|it| is_there(&it)))
    }

    /// Plays on until the system waits for the user. One that plays by itself stays where it is.
    pub fn settle(&mut self) -> Option<()> {
        let Script { entry, plays_by_itself, .. } = *self;
        self.play_on(&|machine| plays_by_itself || entry.waits_for_user(machine))
    }

    /// Makes some moves, and takes them all back if one is not possible.
    pub fn attempt(&mut self, moves: impl FnOnce(&mut Script) -> Option<()>) -> Option<()> {
        let mut copy = Script { moves: self.moves.clone(), machine: self.machine.fork(), ..*self };
        moves(&mut copy)?;
        *self = copy;
        Some(())
    }

    fn play_on(&mut self, is_there: &dyn Fn(&dyn Machine) -> bool) -> Option<()> {
        for _ in 0..STEPS_MAX {
            if is_there(&*self.machine) {
                return Some(());
            }
            self.machine.next_due()?;
            self.machine.advance(Time::END, 1, None);
            self.moves.push(None);
        }
        None
    }
}

impl Fault {
    /// Its user actions, each with the number of its step, where it begins after step `from`.
    pub(super) fn actions(&self, from: u64) -> impl Iterator<Item = (u64, &UserAction)> {
        (from + 1..).zip(&self.moves).filter_map(|(step, action)| Some((step, action.as_ref()?)))
    }

    /// Plays it in the run from which it was planned.
    ///
    /// # Errors
    /// When an action is not possible in this run.
    pub fn take(&self, run: &mut Run) -> Result<(), String> {
        self.moves.iter().try_for_each(|step| match step {
            Some(user_action) => run.take(user_action.clone()).map_err(|why| why.to_string()),
            None => run.step().then_some(()).ok_or_else(|| "the run has ended".to_owned()),
        })
    }
}
