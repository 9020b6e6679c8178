//! The scope of a verdict, as *Check* shows it.

use crate::session::Msg;
use lab_kit::Entry;
use lab_kit::check::Mistake;
use lab_kit::check::scope::Scope;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The scope as a list. The `repair` button stands below the mistakes, if there are any.
pub fn scope(entry: &Entry, scope: &Scope, repair: Option<Tag>) -> Tag {
    let mut list = tag!(dl, class: "scope");
    if !scope.mistakes.is_empty() {
        let describe = |it: &&Mistake| tag!(dd, class: "mistake").text(it.describe(entry));
        list = list
            .child(tag!(dt).text("Mistake"))
            .children(scope.mistakes.iter().map(describe))
            .maybe(repair.map(|button| tag!(dd).child(button)));
    }
    for (label, text) in
        scope.small.iter().map(|small| ("System", small.say())).chain(scope.lines())
    {
        list = list.child(tag!(dt).text(label)).child(tag!(dd).text(text));
    }
    list
}

/// The button that switches the mistakes off on the stage, and then asks for the verdict `again`.
pub fn repair(
    entry: &Entry,
    mistakes: &[&Mistake],
    label: &'static str,
    on: &Callback<Msg>,
    again: &Callback<()>,
) -> Tag {
    let repairs: Vec<_> = mistakes.iter().filter_map(|mistake| mistake.repair(entry)).collect();
    let (on, again) = (on.clone(), again.clone());
    let press = Callback::from(move |_| {
        for (param, value) in &repairs {
            on.emit(Msg::Turn(*param, *value));
        }
        again.emit(());
    });
    tag!(button, class: "go").clicked(press).text(label)
}
