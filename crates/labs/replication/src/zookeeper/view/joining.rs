//! The picture while brokers join by hand: the line, its watches and sessions, and only the brokers that were added.

use super::{Detail, Layout, brokers, keeper, plain_numbers};
use crate::zookeeper::joining::Joining;
use crate::zookeeper::messages::KEEPER;
use crate::zookeeper::model::Coordination;
use kernel::{Frame, Tone};
use lab_kit::Lab;
use lab_kit::view::Scene;
use lab_kit::view::stage::{Shown, draw};
use widgets::diagram::{Canvas, Colour, Fill, Rect, Tile, label};
use widgets::tag;
use yew::Html;

pub fn stage(joining: &Joining, frame: &Frame<'_, Coordination>, scene: &Scene) -> Html {
    let Frame { model, state, .. } = *frame;
    let layout = Layout::of(Canvas::of(scene.width), joining.added.max(3), Detail::Sessions);
    let mut shown = Shown::of(frame);
    shown.timers.clear();
    shown.nodes.truncate(usize::from(joining.added) + 1);
    shown.nodes[usize::from(KEEPER)].status.1 = "the tree of names".to_owned();
    shown.messages.iter_mut().for_each(|it| plain_numbers(&mut it.text));
    let mut picture = tag!(g).child(keeper::draw(frame, &layout));
    for broker in 1..=joining.added {
        let status = brokers::status(state, broker, &[]);
        picture = picture.child(brokers::draw(frame, &layout, broker, &status));
        shown.nodes[usize::from(broker)].status = (Tone::Plain, status.long);
    }
    let vacant = |broker| {
        let place = layout.column(layout.brokers, broker);
        let rect = Rect { height: place.height * 0.6, ..place.inset(4.0, 0.0) };
        Tile::new("not added").colour(Colour::Soft).fill(Fill::Dashed).draw(rect)
    };
    // A phone has no room for the names of the rows.
    let title = label(layout.keeper.at(1.0, 0.0).moved(-10.0, 17.0), "znodes, lowest number first");
    let empty = label(layout.line.centre(), "no znodes yet").colour(Colour::Soft);
    let (text, colour) = match (state.controller(), state.tree.line.first()) {
        (Some(broker), _) => {
            (format!("★ The controller is broker {broker}"), super::colour_of(broker))
        }
        (None, Some(first)) if frame.event_queue.is_empty() => {
            (format!("No controller: #{} blocks the line", first.number), Colour::Lost)
        }
        _ => ("No controller".to_owned(), Colour::Soft),
    };
    let picture = picture
        .child(tag!(g).children((joining.added + 1..=layout.count).map(vacant)))
        .maybe((state.tree.line.is_empty() && state.tree.epoch == 0).then_some(empty))
        .maybe((!layout.canvas.is_wide).then(|| title.note().end()))
        .child(brokers::verdict(&layout, text, colour));
    draw::over(picture, shown, layout.places(), model.summary(state), &scene.callbacks)
}
