//! The picture: partitions as rows of messages, each group's offset and lag below them, and its consumers beside them.

mod groups;
mod layout;
mod logs;

use super::messages::{Action, Fact};
use super::names::{GroupId, Message};
use super::params::ConsumerGroups;
use kernel::Tone;
use lab_kit::Lab;
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{Node, Shown, draw};
use lab_kit::view::{Scene, View};
use layout::Layout;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Rect, Size, Tile, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::Html;

type Frame<'a> = kernel::Frame<'a, ConsumerGroups>;

/// A group's colour. Green, amber and red are left for how things stand.
const fn colour(group: GroupId) -> Colour {
    [Colour::Owner(0), Colour::Owner(2)][group as usize]
}

impl View for ConsumerGroups {
    const COLOURS: &'static [(&'static str, Colour)] = &[
        (GroupId::Billing.name(), colour(GroupId::Billing)),
        (GroupId::Audit.name(), colour(GroupId::Audit)),
    ];
    const POSTER: usize = 4;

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

/// A message's tile for a width. A long key is shortened, so that the number stays.
fn tile(message: &Message, width: f64) -> Tile {
    let (mut key, mut name) = (message.key.to_string(), message.to_string());
    while Size::Small.fitting(&[&name], width - 4.0).is_none() && key.chars().count() > 1 {
        key.pop();
        name = format!("{key}…#{}", message.number);
    }
    Tile::new(name)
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
