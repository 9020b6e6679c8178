//! What a user may do to the system, as buttons that keep their places.

use crate::session::Msg;
use crate::shell::route::Route;
use crate::ui::hear::on_click;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::capital;
use kernel::machine::ActionOffer;
use lab_kit::play::LabLink;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// Actions that are in view without *More actions*.
const BUTTONS: usize = 4;
/// Actions that are listed; beyond that the picture serves better.
const LISTED: usize = 64;
const IMPOSSIBLE: &str = "Not possible at this moment";

/// The buttons of the actions. A model's menu changes with nearly every step, but the buttons are
/// rearranged only when the user does something.
#[derive(Clone, Default, PartialEq)]
pub struct Buttons {
    /// The ordinary action that each of their buttons had last, and whether it is possible now.
    ordinary: Vec<Option<(ActionOffer, bool)>>,
    /// The repair that was on offer last, and whether it still is.
    repair: Option<(ActionOffer, bool)>,
    /// Each other action, and whether it is possible now.
    listed: Vec<(ActionOffer, bool)>,
    /// How many of them are in view.
    first: usize,
    /// How many actions of the menu have no button.
    unlisted: usize,
}

impl Buttons {
    /// Follows the ordinary actions, and returns the rest of a menu.
    pub fn set_ordinary(
        &mut self,
        offers: &[Option<ActionOffer>],
        menu: &[ActionOffer],
    ) -> Vec<ActionOffer> {
        self.ordinary.resize(offers.len(), None);
        for (button, offer) in self.ordinary.iter_mut().zip(offers) {
            let last = button.take().map(|(action, _)| (action, false));
            *button = offer.clone().map(|action| (action, true)).or(last);
        }
        let is_repair = |action: &ActionOffer| {
            self.repair
                .iter()
                .any(|(repair, is_possible)| *is_possible && repair.label == action.label)
        };
        let is_other = |action: &&ActionOffer| {
            !is_repair(action) && !offers.iter().flatten().any(|it| it == *action)
        };
        menu.iter().filter(is_other).cloned().collect()
    }

    /// Follows the repair. Its button stays after it was pressed, and keeps the focus, until the user acts again.
    pub fn set_repair(&mut self, offer: Option<ActionOffer>, has_acted: bool) {
        let last = self.repair.take().filter(|(_, was_possible)| *was_possible || !has_acted);
        self.repair =
            offer.map(|action| (action, true)).or(last.map(|(action, _)| (action, false)));
    }

    /// Takes the button of a repair away, until a run offers one.
    pub fn forget_repair(&mut self) {
        self.repair = None;
    }

    /// Whether neither an ordinary action nor a repair is possible.
    pub fn is_stuck(&self) -> bool {
        self.ordinary.iter().flatten().chain(&self.repair).all(|(_, is_possible)| !is_possible)
    }

    /// Whether there are other actions than those.
    pub fn has_others(&self) -> bool {
        !self.listed.is_empty()
    }

    /// Follows a run that plays: an action that is gone is disabled, and a new one is put at the end.
    pub fn follow(&mut self, menu: &[ActionOffer]) {
        for (action, is_possible) in &mut self.listed {
            *is_possible = menu.contains(action);
        }
        self.unlisted = 0;
        for action in menu {
            if self.listed.iter().any(|(listed, _)| listed == action) {
                continue;
            }
            match self.listed.len() < LISTED {
                true => self.listed.push((action.clone(), true)),
                false => self.unlisted += 1,
            }
        }
        if self.first == 0 {
            self.first = self.listed.len().min(BUTTONS);
        }
    }

    /// Follows the user: a new action takes the place of one that is gone, as “Restart” that of “Crash”. One that
    /// has just gone comes first. No button moves.
    pub fn arrange(&mut self, menu: &[ActionOffer]) {
        let known = self.listed.clone();
        let mut new = menu.iter().filter(|action| known.iter().all(|(it, _)| it != *action));
        for was_possible in [true, false] {
            let is_gone =
                |it: &&mut (ActionOffer, bool)| it.1 == was_possible && !menu.contains(&it.0);
            for (place, heir) in self.listed.iter_mut().filter(is_gone).zip(new.by_ref()) {
                place.0 = heir.clone();
            }
        }
        self.follow(menu);
        self.first = self.listed.len().min(BUTTONS);
    }
}

/// The buttons of the ordinary actions, and the link to the lab that uses this system. A button that is not possible
/// keeps the focus, and a press on it says why.
pub fn ordinary(lab: LabRef, buttons: &Buttons, on: &Callback<Msg>) -> Html {
    let button = |(action, is_possible): &(ActionOffer, bool)| {
        tag!(button, class: "go", "aria-disabled": (!is_possible).then_some("true"),
            title: (!is_possible).then_some(IMPOSSIBLE))
        .clicked(on_click(on, Msg::Use(action.text.clone())))
        .text(capital(&action.label))
    };
    let buttons: Vec<_> = buttons.ordinary.iter().flatten().map(button).collect();
    let onward = lab.play.onward.map(|LabLink { slug, text }| {
        tag!(a, href: Route::lab(slug).write() + "?tab=play").text([text, " →"].concat())
    });
    tag!(div, class: "ordinary", role: "group", "aria-label": "Use it", hidden: buttons.is_empty())
        .children(buttons)
        .maybe(onward)
        .into()
}

/// The button that repairs what is broken.
pub fn repair(buttons: &Buttons, on: &Callback<Msg>) -> Option<Tag> {
    let (action, is_possible) = buttons.repair.as_ref()?;
    let button = tag!(button, class: "repair", "aria-disabled": (!is_possible).then_some("true"));
    Some(button.clicked(on_click(on, Msg::Repair)).text(capital(&action.label)))
}

/// The other buttons that reach into a system. Without any, there is no heading either.
pub fn actions(buttons: &Buttons, on: &Callback<Msg>) -> Html {
    let (first, rest) = buttons.listed.split_at(buttons.first);
    let row = |actions: &[(ActionOffer, bool)]| {
        tag!(div, class: "row").children(actions.iter().map(|(action, is_possible)| {
            let title = (!is_possible).then_some(IMPOSSIBLE);
            tag!(button, disabled: !is_possible, title: title)
                .clicked(on_click(on, Msg::Act(action.text.clone())))
                .text(capital(&action.label))
        }))
    };
    let note = match buttons.unlisted {
        0 => rest.is_empty().then(|| "No other action is possible at this moment.".to_owned()),
        unlisted => Some(format!("{unlisted} more actions are in the picture.")),
    };
    let more = tag!(details, class: "more")
        .child(tag!(summary).text("More actions"))
        .child(row(rest))
        .children(note.map(|note| tag!(p, class: "empty").text(note)));
    tag!(section, class: "panel actions", "aria-labelledby": "actions-title", hidden: first.is_empty())
        .child(tag!(h2, id: "actions-title").text("Actions"))
        .child(row(first))
        .child(more)
        .into()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn menu(names: &str) -> Vec<ActionOffer> {
        let offer = |name: char| ActionOffer { text: name.into(), label: name.into(), price: None };
        names.chars().map(offer).collect()
    }

    /// Possible actions in capitals.
    fn shown(buttons: &Buttons) -> String {
        let name = |(action, is_possible): &(ActionOffer, bool)| match is_possible {
            true => capital(&action.label),
            false => action.label.clone(),
        };
        buttons.listed.iter().map(name).collect()
    }

    #[test]
    fn the_first_actions_are_in_view_whenever_they_come() {
        let mut buttons = Buttons::default();
        buttons.arrange(&[]);
        buttons.follow(&menu("ab"));
        assert_eq!((shown(&buttons), buttons.first), ("AB".to_owned(), 2));
    }

    #[test]
    fn buttons_keep_their_places_until_the_user_acts() {
        let mut buttons = Buttons::default();
        buttons.arrange(&menu("abc"));
        buttons.follow(&menu("xca"));
        assert_eq!((shown(&buttons), buttons.first), ("AbCX".to_owned(), 3));
        buttons.arrange(&menu("yxca"));
        assert_eq!((shown(&buttons), buttons.first), ("AYCX".to_owned(), 4));
        buttons.arrange(&menu("yxc"));
        assert_eq!(shown(&buttons), "aYCX");
        buttons.arrange(&menu("yxz"));
        assert_eq!(shown(&buttons), "aYZX");
    }
}
