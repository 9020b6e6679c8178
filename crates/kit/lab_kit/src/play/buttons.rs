//! The buttons of *Play*: the ordinary use of a system, and the repair of a fault.

use crate::Entry;
use kernel::machine::ActionOffer;
use kernel::{Machine, Model, World};

/// All that a user may do to a machine of a model, with the actions that a search leaves out.
pub(crate) fn menu<M: Model>(machine: &dyn Machine) -> Option<Vec<ActionOffer>> {
    let frame = World::<M>::frame(machine, machine.now())?;
    let (model, mut actions) = (frame.model, Vec::new());
    model.actions(frame.state, &mut actions);
    model.by_hand(frame.state, &mut actions);
    let offer = |action: &M::Action| ActionOffer {
        text: model.write_action(action),
        label: model.name_action(action),
        price: model.price(action),
    };
    Some(actions.iter().map(offer).collect())
}

/// Whether one alternative of a button stands for an action.
fn is_action(wanted: &str, action: &str) -> bool {
    action == wanted || wanted.ends_with([' ', ':']) && action.starts_with(wanted)
}

fn find(button: &str, menu: &[ActionOffer]) -> Option<ActionOffer> {
    let offer = |wanted| menu.iter().find(|offer| is_action(wanted, &offer.text));
    button.split('|').find_map(offer).cloned()
}

impl Entry {
    /// All that a user may do to a machine, with the actions that a search leaves out.
    pub fn menu(&self, machine: &dyn Machine) -> Vec<ActionOffer> {
        (self.menu)(machine)
    }

    /// The action of each of [`Play::buttons`](super::Play::buttons), where one is possible.
    pub fn ordinary_actions(&self, machine: &dyn Machine) -> Vec<Option<ActionOffer>> {
        if self.play.buttons.is_empty() {
            return Vec::new();
        }
        let menu = self.menu(machine);
        self.play.buttons.iter().map(|button| find(button, &menu)).collect()
    }

    /// The action that repairs what is broken, where there is one.
    pub fn repair(&self, machine: &dyn Machine) -> Option<ActionOffer> {
        find(self.play.repair, &self.menu(machine))
    }

    /// Whether a button or a field of the first step can send this action.
    pub fn is_request(&self, action: &str) -> bool {
        let verb = |action: &str| action.split([' ', ':']).next().map(str::to_owned);
        let mut of_buttons = self.play.buttons.iter().flat_map(|button| button.split('|'));
        let mut of_fields = self.play.fields.iter().flat_map(|field| {
            field.buttons.iter().filter_map(|(_, to_action)| to_action(field.example).ok())
        });
        of_buttons.any(|wanted| is_action(wanted, action))
            || of_fields.any(|example| verb(&example) == verb(action))
    }
}
