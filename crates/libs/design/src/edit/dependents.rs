//! Options and settings that rest on others. They give way, so that none of them blocks a change.

use super::{Edit, Spot};
use crate::mistake::{Flaw, Place};
use crate::schema::{Design, Part, Product, Setting, StepOption};

/// The options that need another option, an earlier step, or a certain component.
const DEPENDENTS: [StepOption; 9] = {
    use StepOption::*;
    [Outbox, IfUnchanged, ForUpdate, Compensate, SingleFlight, Delay, Spread, AtOnce, BackoffCap]
};

/// Whether a change has turned an option on, or has given it a new value.
fn is_chosen(before: &Design, after: &Design, option: StepOption) -> bool {
    let [old, new] = [before, after]
        .map(|design| Vec::from_iter(design.steps().filter_map(|step| step.options.get(option))));
    new.len() > old.len() || new.iter().any(|value| !old.contains(value))
}

impl Edit {
    /// Turns off the options that the change has made impossible. Any other flaw refuses the change.
    pub(super) fn settle_options(&mut self, before: &Design) -> Result<(), String> {
        while let Err(flaw) = self.design.first_flaw() {
            if !DEPENDENTS.iter().any(|option| self.give_way(before, &flaw, *option)) {
                return Err(flaw.sentence(&self.design));
            }
        }
        Ok(())
    }

    /// Turns an option off if that ends a flaw. Returns whether it does.
    fn give_way(&mut self, before: &Design, flaw: &Flaw, option: StepOption) -> bool {
        let Place::Step(endpoint, nth) = flaw.place else { return false };
        let spot = Spot::all(&self.design, endpoint)[nth];
        let value = self.step(spot).options.get(option);
        if value.is_none() || is_chosen(before, &self.design, option) {
            return false;
        }
        self.step(spot).options.set(option, None);
        let remains = self
            .design
            .first_flaw()
            .is_err_and(|next| next.place == flaw.place && next.message == flaw.message);
        self.step(spot).options.set(option, value.filter(|_| remains));
        !remains
    }
}

impl Part {
    /// Changes a setting, and those that must agree with it.
    pub fn tune(&mut self, setting: Setting, value: u64) {
        use Setting::*;
        self.set(setting, value);
        match (setting, value) {
            (Ordered, 0) => self.set(Batch, 1),
            (Autoscale, 0) => self.set(MinMachines, 1),
            (Autoscale, _) => {
                for size in [Machines, MinMachines] {
                    self.set(size, self.get(size).min(value));
                }
            }
            (Machines | MinMachines, _) if (1..value).contains(&self.get(Autoscale)) => {
                self.set(Autoscale, value)
            }
            _ => {}
        }
    }

    /// Makes it another product of its kind, or none. It keeps its size.
    pub fn set_product(&mut self, product: Option<Product>) {
        let old = self.defaults();
        self.product = product;
        let new = self.defaults();
        for &(setting, _) in self.kind.settings() {
            if old.get(setting) != new.get(setting) {
                self.tune(setting, new.get(setting));
            }
        }
    }
}
