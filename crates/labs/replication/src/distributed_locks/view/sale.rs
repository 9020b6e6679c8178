//! The picture of a sale by hand: the lanes have only the latest order, and a press on a seat buys it.

use super::history::History;
use super::seats::{check, holder};
use super::{Layout, buyer, colour_of, lanes, redis, status};
use crate::distributed_locks::messages::{Fact, Who};
use crate::distributed_locks::model::owners;
use crate::distributed_locks::rules::{Lock, OneSeat, Phase};
use crate::distributed_locks::sale::{End, Order, Plot, Sale};
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::play::Extension;
use lab_kit::view::Scene;
use lab_kit::view::pick::{Hear, press, rove};
use lab_kit::view::stage::{Shown, draw};
use widgets::diagram::{Canvas, Colour, Fill, Icon, Rect, Size, Tile, icon, label};
use widgets::{tag, tag::Tag};
use yew::Html;

pub fn stage(sale: &Sale, frame: &Frame<'_, OneSeat>, scene: &Scene) -> Html {
    let Frame { model, state, .. } = *frame;
    let (layout, history) = (Layout::of(Canvas::of(scene.width), model), history(sale, frame));
    let mut shown = Shown::of(frame);
    for message in &mut shown.messages {
        message.is_quiet = true;
    }
    let buyers = state.everyone().map(|(who, it)| {
        let status = match sale.ends[usize::from(who.0)] {
            _ if it.phase != Phase::Idle => status(it, false),
            Some(End::Sold | End::Resold) => "got a ticket",
            Some(End::Rejected) => "gets a refund",
            Some(End::Taken | End::Refused) => "got no ticket",
            Some(End::Crashed) => "crashed",
            None => "",
        };
        buyer(&layout, who, it, status)
    });
    let axis = lanes::axis(&layout, &history);
    let has_ttl = model.lock == Lock::Key;
    let ttl =
        label(layout.top.at(1.0, 0.0).moved(-4.0, 12.0), format!("lock TTL: {} s", model.lifetime));
    let picture = tag!(g)
        .child(database(sale, frame, &layout, scene))
        .child(lanes::draw(&layout, &history, &axis))
        .child(tag!(g).children(model.redis().map(|at| redis(model, state, &layout, at))))
        .maybe(has_ttl.then(|| ttl.end()))
        .child(tag!(g).children(buyers));
    let mut places = layout.places(model, axis.x(history.now));
    // No node has a menu here.
    places.sheets.fill(Rect::default());
    draw::over(picture, shown, places, model.summary(state), &scene.callbacks)
}

/// The history of the latest order, on an axis that begins with it and is as long as it will take.
fn history(sale: &Sale, frame: &Frame<'_, OneSeat>) -> History {
    let (model, first) = (frame.model, sale.order.map(Order::first));
    let is_start = |fact: &Fact| matches!(fact, Fact::Wants { who, .. } if Some(*who) == first);
    let start = frame.recent.iter().rposition(|told| is_start(&told.fact));
    let mut history = History::since(frame, start);
    let seconds = match sale.order.map(|it| it.plot) {
        Some(Plot::Pause) => model.pause.max(model.payment),
        Some(Plot::Crash) => model.lifetime + 1 + model.payment,
        _ => model.payment,
    };
    history.past = history.now.max(seconds as f64 + 2.0);
    history
}

fn database(sale: &Sale, frame: &Frame<'_, OneSeat>, layout: &Layout, scene: &Scene) -> Tag {
    let (model, area, canvas) = (frame.model, layout.database, layout.canvas);
    let (side, margin) = canvas.pick((36.0, 10.0), (24.0, 4.0));
    let middle = area.at(0.0, 0.0).moved(side / 2.0 + margin, canvas.pick(30.0, 22.0));
    let name = label(middle.moved(side / 2.0 + 3.0, 0.0), canvas.pick("Database", "DB"));
    let (top, height) = canvas.pick((64.0, 62.0), (50.0, 44.0));
    let row = Rect { y: area.y + top, height, ..area.inset(margin, 0.0) };
    let seat = |number: u8| {
        let rect = row.column(usize::from(number) - 1, model.seats.into(), canvas.pick(6.0, 1.0));
        seat(sale, frame, number, rect, scene)
    };
    let (text, colour) = verdict(sale, frame);
    let below = row.at(0.0, 1.0).moved(6.0, canvas.pick(24.0, 16.0));
    let verdict = label(below, text).start().bold().size(canvas.pick(Size::Large, Size::Normal));
    let rule = format!("The database {}", check(model));
    let rule = match canvas.is_wide {
        true => label(below.moved(row.width - 12.0, 0.0), rule).end(),
        false => label(below.moved(0.0, 17.0), rule).start(),
    };
    tag!(g, class: "database")
        .child(area.draw(Fill::Wash.class(Colour::Ink), 10.0))
        .child(icon(Icon::Database, middle, side))
        .child(name.start().bold())
        .child(rove(tag!(g).children((1..=model.seats).map(seat))))
        .child(verdict.colour(colour))
        .child(rule.note())
}

fn seat(sale: &Sale, frame: &Frame<'_, OneSeat>, number: u8, rect: Rect, scene: &Scene) -> Tag {
    let it = &frame.state.seats[usize::from(number) - 1];
    let (colour, fill) = match (&it.owners[..], holder(frame.model, frame.state, number)) {
        ([], None) => (Colour::Soft, Fill::Outline),
        ([], Some((who, _))) => (colour_of(who), Fill::Dashed),
        ([who], _) => (colour_of(Who(*who)), Fill::Solid),
        _ => (Colour::Lost, Fill::Solid),
    };
    let size = if rect.width > 40.0 { Size::Large } else { Size::Normal };
    let tile = Tile::new(number.to_string()).size(size).colour(colour).fill(fill);
    let order = Order { plot: Plot::Alone(Who(0)), seat: number };
    let is_in_tab_order = number == sale.order.map_or(1, |it| it.seat);
    let button = tag!(rect, class: "press", role: "button", tabindex: if is_in_tab_order { "0" } else { "-1" },
        "aria-label": format!("Seat {number}: {}. Let A buy it", owners(it)),
        x: rect.x, y: rect.y, width: rect.width, height: rect.height, rx: "6");
    let act = scene.callbacks.act.clone();
    tag!(g)
        .child(tile.note(owners(it)).draw(rect))
        .child(press(button, Hear::new(move |_| act.emit(Sale::write(&order)))))
}

/// How the seat of the latest order stands.
fn verdict(sale: &Sale, frame: &Frame<'_, OneSeat>) -> (String, Colour) {
    let Some(Order { seat, .. }) = sale.order else {
        return ("Press a seat to buy it".to_owned(), Colour::Soft);
    };
    let owners = &frame.state.seats[usize::from(seat) - 1].owners;
    let (text, colour) = match (&owners[..], holder(frame.model, frame.state, seat)) {
        ([], None) => ("free".to_owned(), Colour::Ink),
        ([], Some((who, _))) => (format!("locked by {who:?}"), colour_of(who)),
        ([who], _) => (format!("sold to {:?}", Who(*who)), colour_of(Who(*who))),
        _ => ("sold twice".to_owned(), Colour::Lost),
    };
    (format!("Seat {seat}: {text}"), colour)
}
