//! A run under a changed recipe. It has all of the user's actions that are still possible, and names the others.

use super::{Notice, Session};
use kernel::{Recipe, RecordedInput, Time, UserAction};
use lab_kit::play::history::{self, Press};

/// The user's actions as they were made. Each rewrite begins from these, so changing a value back restores the run.
pub(super) struct Original {
    /// The recorded inputs with each action in text form, and what its button said.
    inputs: Vec<(RecordedInput, Option<String>)>,
    /// The same as presses, where the run waited for the user.
    presses: Option<Vec<Press>>,
}

impl Session {
    /// Turns a parameter, and says that the run has started again.
    pub(super) fn turn(&mut self, nth: usize, value: i64) {
        let branch = self.branch;
        self.rewrite(|recipe| recipe.params[nth] = value);
        if self.branch != branch {
            let setting = self.entry.params[nth].setting(value);
            self.done = Some(format!("You chose “{setting}”, so the run started again."));
        }
    }

    /// Starts again under a changed recipe.
    pub(super) fn rewrite(&mut self, change: impl FnOnce(&mut Recipe)) {
        let mut recipe = Recipe { inputs: Vec::new(), ..self.run.recipe().clone() };
        let before = recipe.clone();
        change(&mut recipe);
        if recipe != before {
            self.replay_as(recipe, false);
        }
    }

    /// Starts a recipe with the user's actions. Where it `needs_fault` and they have none, *Break it* follows them.
    pub(super) fn replay_as(&mut self, mut recipe: Recipe, needs_fault: bool) {
        let start = match self.entry.machine(&recipe, self.data.as_ref()) {
            Ok(start) => start,
            Err(why) => return self.notices.push(Notice::error(why)),
        };
        let mut original = self.original.take().unwrap_or_else(|| self.read_original());
        if let Some(presses) =
            original.presses.as_mut().filter(|it| needs_fault && it.iter().all(|it| !it.is_fault))
        {
            presses.push(Press::fault(self.typed.take()));
        }
        let (mut replayed, mut changed) = (history::Replayed::default(), Vec::new());
        recipe.inputs =
            match original.presses.as_ref().filter(|_| self.entry.waits_for_user(&*start)) {
                Some(presses) => {
                    let mut run = kernel::Run::new(start, recipe.clone());
                    replayed = history::replay(self.entry, &mut run, presses);
                    changed =
                        history::presses(self.entry, &*run.machine_at(0), &run.recipe().inputs);
                    changed.retain(|new| presses.iter().all(|old| old.label != new.label));
                    changed.retain(|new| !(needs_fault && new.is_fault));
                    run.recipe().inputs.clone()
                }
                None => original.inputs.iter().map(|(input, _)| input.clone()).collect(),
            };
        self.restart(recipe);
        self.original = Some(original);
        self.pressed = replayed.last.map(|last| (self.branch, last.step));
        replayed.left_out.iter().for_each(|label| self.notices.left_out(label));
        if let Some(Press { label, .. }) = changed.first() {
            self.notices
                .push(Notice::note(format!("after this change, one of your presses is “{label}”")));
        }
    }

    /// Actions beyond what has been played stay as they are.
    fn read_original(&self) -> Original {
        let (inputs, mut scout) = (&self.run.recipe().inputs, self.run.machine_at(0));
        let presses = self.is_by_hand().then(|| history::presses(self.entry, &*scout, inputs));
        let named = |input: &RecordedInput| {
            let mut input = input.clone();
            if input.step > self.run.reach().step {
                return (input, None);
            }
            scout.advance(Time::END, (input.step - 1).saturating_sub(scout.step()), None);
            let name = scout.describe(&input.user_action).ok();
            if let UserAction::Act(nth) = input.user_action
                && let Some(action) = scout.offers().actions.get(nth as usize)
            {
                input.user_action = UserAction::Say(action.text.as_str().into());
            }
            _ = scout
                .apply(&RecordedInput { at: input.at.max(scout.now()), ..input.clone() }, None);
            (input, name)
        };
        Original { inputs: inputs.iter().map(named).collect(), presses }
    }

    /// What the button of a recorded input said.
    pub(super) fn name_of(&self, input: &RecordedInput) -> String {
        let mut inputs = self.original.iter().flat_map(|original| &original.inputs);
        let name =
            inputs.find(|(other, _)| other.step == input.step).and_then(|(_, name)| name.clone());
        name.unwrap_or_else(|| match &input.user_action {
            UserAction::Say(action) => action.to_string(),
            _ => format!("step {}", input.step),
        })
    }
}
