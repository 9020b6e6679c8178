//! *Break it*, and the repair of what it broke.

use super::Session;
use crate::ui::words::capital;
use kernel::UserAction;
use kernel::machine::ActionOffer;
use lab_kit::play::Fault;

/// The steps after which a run that plays again is broken.
const WARM_UP_STEPS: u64 = 100;

impl Session {
    /// The fault of a run that waits for the user, and whether the run has to start again for it.
    pub(super) fn fault(&self) -> Option<(Fault, bool)> {
        self.steps()?;
        let plan = |machine| self.entry.fault_with(machine, self.typed.as_deref());
        if let Some(fault) = plan(self.present()) {
            return Some((fault, false));
        }
        Some((self.entry.fault_with(&*self.run.machine_at(0), self.typed.as_deref())?, true))
    }

    /// Notes the text of the first field, which the fault may send.
    pub fn note_typed(&mut self, text: String) {
        self.typed = Some(text);
    }

    /// What *Break it* will do.
    pub fn fault_label(&self) -> String {
        let machine = self.run.machine();
        let of_action = || {
            let action = UserAction::Say(self.entry.fault_action(machine)?.into());
            machine.describe(&action).ok()
        };
        match self.fault() {
            Some((fault, false)) => fault.label,
            Some((fault, true)) => fault.label + ", in a new run",
            None => capital(of_action().as_deref().unwrap_or("nothing is left to break")),
        }
    }

    /// Injects the lab's fault, or says that there is none.
    pub(super) fn break_it(&mut self) {
        let Some((fault, restarts)) = self.fault() else { return self.inject_fault() };
        let naive = self.naive_params();
        if restarts {
            self.start_again();
        }
        if let Some(params) = naive {
            return self.break_under(params);
        }
        let first = self.begin_press();
        if let Err(why) = fault.take(&mut self.run) {
            self.complain(why);
        }
        (self.is_home, self.original, self.typed) = (false, None, None);
        self.show_outcome(first);
        self.incident.take();
    }

    /// A verdict leaves a run at its end, so that plays again.
    fn inject_fault(&mut self) {
        let action = |session: &Session| session.entry.fault_action(session.run.machine());
        if self.workspace().is_some() && self.has_ended() && action(self).is_none() {
            let early = WARM_UP_STEPS.min(self.run.playhead().step / 2);
            self.sought(|run| run.seek(early));
            self.is_playing = true;
        }
        match action(self) {
            Some(action) => self.take(UserAction::Say(action.into())),
            None => {
                self.done =
                    Some("Nothing is left to break here. Go back, or choose a preset.".to_owned())
            }
        }
    }

    /// The action that repairs what is broken in a run that waits for the user.
    pub fn repair_offer(&self) -> Option<ActionOffer> {
        self.steps().and_then(|_| self.entry.repair(self.present()))
    }

    pub(super) fn repair(&mut self) {
        if let Some(offer) = self.repair_offer() {
            self.press(offer.text);
        }
    }
}
