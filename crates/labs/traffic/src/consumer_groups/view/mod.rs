//! The picture: partitions as rows of messages, each group's offset and lag below them, and its consumers beside them.

mod groups;
mod layout;
mod logs;

use super::messages::{Action, Fact};
use super::names::{GroupId, Message};
use super::params::ConsumerGroups;
use super::state::State;
use kernel::Tone;
use lab_kit::Lab;
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Node, Shown, draw};
use lab_kit::view::{Scene, View};
use layout::Layout;
use widgets::circle::Place;
use widgets::diagram::text::abbreviate;
use widgets::diagram::{Canvas, Colour, Rect, Size, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

type Frame<'a> = kernel::Frame<'a, ConsumerGroups>;

/// No partition shows more messages.
const IN_SIGHT: usize = 5;

/// A group's colour. Green, amber and red are left for how things stand.
const fn colour(group: GroupId) -> Colour {
    [Colour::Owner(0), Colour::Owner(2)][group as usize]
}

impl View for ConsumerGroups {
    const COLOURS: &'static [(&'static str, Colour)] = &[
        (GroupId::Billing.name(), colour(GroupId::Billing)),
        (GroupId::Audit.name(), colour(GroupId::Audit)),
    ];

    fn stage(frame: &Frame<'_>, scene: &Scene) -> Html {
        let layout = Layout::new(Canvas::of(scene.width), frame.state);
        let picture = tag!(g)
            .child(headline(frame, layout.canvas))
            .child(logs::draw(frame, &layout))
            .child(groups::draw(frame, &layout));
        let (nodes, areas): (Vec<_>, Vec<_>) = menus(frame, &layout).into_iter().unzip();
        let Canvas { width, height, is_wide, .. } = layout.canvas;
        let (shown, places) =
            (Shown { nodes, ..Shown::default() }, Places::new((width, height), is_wide, areas));
        draw::over(picture, shown, places, frame.model.summary(frame.state), &scene.callbacks)
    }
}

/// The latest event. The picture itself shows the lag, and a skipped message matters more than the rebalance after it.
fn headline(frame: &Frame<'_>, canvas: Canvas) -> Tag {
    let mut facts = lab_kit::play::facts(frame).filter(|fact| !matches!(fact, Fact::Lag { .. }));
    let cause =
        facts.clone().find(|fact| !matches!(fact, Fact::Expired { .. } | Fact::Rebalanced { .. }));
    let skipped = cause.filter(|fact| matches!(fact, Fact::Skipped { .. }));
    let (text, tone) = match skipped.or_else(|| facts.next()) {
        Some(fact) => (fact.words(), fact.about().tone),
        None => ("The topic is empty".to_owned(), Tone::Plain),
    };
    let width = canvas.width - 16.0;
    let is_large = canvas.is_wide && Size::Large.fitting(&[&text], width).is_some();
    let size = if is_large { Size::Large } else { canvas.pick(Size::Normal, Size::Small) };
    let words = label(Place::new(canvas.width / 2.0, canvas.pick(20.0, 10.0)), text);
    words.caption().bold().colour(tone.into()).size(size).within(width, 2).draw()
}

/// A message's name for a tile of a width. A long key is shortened, so that it differs from the other keys in sight.
fn name(state: &State, message: &Message, width: f64) -> String {
    let name = |key: &str| format!("{key} #{}", message.number);
    let fits = |key: &str| Size::Small.fitting(&[&name(key)], width - 4.0).is_some();
    if fits(&message.key.0) {
        return message.to_string();
    }
    let stored = state.logs.iter().flat_map(|log| log.iter().rev().take(IN_SIGHT));
    let processed = state.totals.0.results.iter().flatten().map(|(message, _)| message);
    let keys = Vec::from_iter(stored.chain(processed).map(|message| &*message.key.0));
    name(&abbreviate(&message.key.0, &keys, fits))
}

/// The things that can be pressed, each with its menu and its area: topic, groups and consumers.
fn menus(frame: &Frame<'_>, layout: &Layout) -> Vec<(Node, Rect)> {
    let (state, actions) = (frame.state, frame.model.menu(frame.state));
    let node = |name: String, is_own: &dyn Fn(&Action) -> bool| {
        let own = actions.iter().filter(|action| is_own(action));
        Node {
            name,
            menu: own.map(|action| (action.text(), action.words())).collect(),
            ..Node::default()
        }
    };
    let topic =
        node("Topic".to_owned(), &|action| matches!(action, Action::Grow | Action::Subscribe));
    let mut menus = vec![(topic, layout.heading)];
    for own in state.group_ids() {
        let is_own = |action: &Action| matches!(*action, Action::Join { group } | Action::Replay { group, .. } if group == own);
        menus.push((node(format!("Group {own}"), &is_own), layout.group_heading(own)));
    }
    for own in 1..=state.consumers.len() as u8 {
        let is_own = |action: &Action| matches!(*action, Action::Crash { consumer } | Action::Restart { consumer } if consumer == own);
        menus.push((node(format!("C{own}"), &is_own), groups::place(state, layout, own)));
    }
    menus
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::pressed;
    use lab_kit::testing::entry;
    use std::collections::BTreeSet;

    #[test]
    fn keys_that_differ_have_names_that_differ_and_fit() {
        for pattern in
            ["customer-00*", "user-100*", "*-customer", "order-*-2027", "東京都の顧客*号店"]
        {
            let presses =
                ["1", "2", "3"].map(|it| ["publish ", &pattern.replace('*', it)].concat());
            let (run, _) = pressed(
                entry::<ConsumerGroups>(),
                "publish",
                &presses.each_ref().map(String::as_str),
            );
            let state = lab_kit::play::frame::<ConsumerGroups>(run.machine()).unwrap().state;
            for screen in [320, 920] {
                let width = Layout::new(Canvas::of(screen), state).slot(0, 0).width;
                let names = BTreeSet::from_iter(
                    state.logs.iter().flatten().map(|it| name(state, it, width)),
                );
                assert_eq!(names.len(), 3, "{names:?}");
                assert!(
                    names.iter().all(|it| Size::Small.fitting(&[it], width - 4.0).is_some()),
                    "{names:?}"
                );
            }
        }
    }
}
