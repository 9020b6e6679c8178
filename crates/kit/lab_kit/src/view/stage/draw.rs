//! Draws what is shown: wires, cards, a lab's layer, timers and messages, and the menu of what is picked.

use super::layout::Places;
use super::menu::{self, Pick, What, picks};
use super::moving::{self, CLOCK, Taken};
use super::{Node, Shown, card, wires};
use crate::view::pick::{BESIDE, use_picking};
use crate::view::scene::{Callbacks, Scene};
use kernel::Tone;
use std::rc::Rc;
use widgets::circle::Place;
use widgets::diagram::Canvas;
use widgets::path::length;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, Properties, component, html};

pub use super::card::{ROOMY, chip};
pub use super::moving::dial;

/// The style sheet of the shared stage. The page adopts it for all labs.
pub const STYLE: &str = include_str!("style.css");

/// Draws a stage, with a lab's own layer over its cards and under its messages.
pub fn stage(
    shown: Shown,
    summary: String,
    layer: impl Fn(&Places) -> Html,
    scene: &Scene,
) -> Html {
    let places = Places::of(&shown, Canvas::of(scene.width).width);
    let layer = layer(&places);
    placed(shown, places, summary, layer, &scene.callbacks)
}

/// Draws a stage whose places are given.
pub fn placed(
    shown: Shown,
    places: Places,
    summary: String,
    layer: Html,
    callbacks: &Callbacks,
) -> Html {
    let (shown, places, ground) = (Rc::new(shown), Rc::new(places), None::<Html>);
    html!(<Stage {shown} {places} {summary} {ground} {layer} callbacks={callbacks.clone()} />)
}

/// Draws wires, timers and messages over a lab's own picture.
///
/// The nodes have no cards: each is an area of the picture that opens its menu. Further [`Places::sheets`]
/// are areas that messages keep clear of.
pub fn over(
    picture: Tag,
    shown: Shown,
    places: Places,
    summary: String,
    callbacks: &Callbacks,
) -> Html {
    let (shown, places) = (Rc::new(shown), Rc::new(places));
    let (ground, layer) = (Some(Html::from(picture)), Html::default());
    html!(<Stage {shown} {places} {summary} {ground} {layer} callbacks={callbacks.clone()} />)
}

#[derive(PartialEq, Properties)]
struct StageProps {
    shown: Rc<Shown>,
    places: Rc<Places>,
    summary: String,
    /// A lab's own picture, in the place of cards.
    ground: Option<Html>,
    layer: Html,
    callbacks: Callbacks,
}

#[component]
fn Stage(props: &StageProps) -> Html {
    let StageProps { shown, places, summary, ground, layer, callbacks } = props;
    let picking = use_picking::<What>();
    let (picked, pick, clear) = (picking.what(), &picking.pick, picking.pick.clone());
    let mut taken = Taken::of(shown, places);
    let badges = wires::badges(shown, places, &mut taken);
    // Dots lie below what is to be read.
    let spots = moving::spots(shown, places, &mut taken).into_iter();
    let (dots, pills): (Vec<_>, Vec<_>) = spots.partition(|(_, spot)| spot.text.is_empty());
    let messages =
        dots.into_iter().chain(pills).map(|one| moving::message(shown, one, picked, pick));
    let nodes = (0..).zip(&shown.nodes).filter(|(at, _)| places.sheet(*at).is_seen());
    let clocks =
        nodes.clone().map(|(at, _)| moving::clocks(shown, places, at, &callbacks.user_action));
    let cards = nodes.map(|node| card(shown, places, node, ground.is_none(), pick));
    let (width, height) = (places.width, places.height);
    let picture = tag!(svg, class: "picture", role: "group", "aria-label": summary.clone(),
        width: width, height: height, viewBox: ["0 0 ", &length(width), " ", &length(height)].concat())
    .on_click(move |_| clear.emit(None))
    .maybe(ground.clone())
    .child(tag!(path, class: "trails", d: trails(shown, places)))
    .child(html!(<Wires shown={shown.clone()} places={places.clone()} {picked} pick={pick.clone()} />))
    .child(tag!(g, class: "nodes").children(cards))
    .child(tag!(g, class: "layer").child(layer.clone()))
    .child(tag!(g).children(badges))
    .child(tag!(g, class: "clocks").children(clocks))
    .child(tag!(g, class: "messages").children(messages));
    let menu =
        picking.menu(picked.and_then(|what| menu::rows(shown, what)), (width, height), callbacks);
    tag!(div, class: "scene net").child(picture).child(menu).into()
}

#[derive(Properties)]
struct WiresProps {
    shown: Rc<Shown>,
    places: Rc<Places>,
    picked: Option<What>,
    pick: Pick,
}

/// Wires are many long paths, so they are drawn again only where they have changed.
impl PartialEq for WiresProps {
    fn eq(&self, other: &WiresProps) -> bool {
        (&self.shown.wires, &self.places, self.picked)
            == (&other.shown.wires, &other.places, other.picked)
            && self.shown.nodes.iter().zip(&other.shown.nodes).all(|(a, b)| a.name == b.name)
    }
}

#[component]
fn Wires(props: &WiresProps) -> Html {
    wires::wires(&props.shown, &props.places, props.picked, &props.pick).into()
}

/// The ways of messages that have no wire, as the data of a path.
pub(super) fn trails(shown: &Shown, places: &Places) -> String {
    let mut drawn: Vec<(u8, u8)> = shown.wires.iter().map(|wire| (wire.a, wire.b)).collect();
    let mut data = String::new();
    for message in &shown.messages {
        let (a, b) = (message.from.min(message.to), message.from.max(message.to));
        if !drawn.contains(&(a, b)) {
            drawn.push((a, b));
            data += &places.way(a, b).draw();
        }
    }
    data
}

/// A node's card, which is a button.
fn card(
    shown: &Shown,
    places: &Places,
    (at, node): (u8, &Node),
    is_drawn: bool,
    pick: &Pick,
) -> Tag {
    let sheet = places.sheet(at);
    let colon = if node.status.1.is_empty() { "" } else { ": " };
    let label = [&node.name, colon, &node.status.1, ". What can be done"].concat();
    let button = tag!(rect, class: "press", role: "button", tabindex: "0", "aria-label": label,
        width: sheet.width, height: sheet.height, rx: "8");
    // The menu stands beside the card where there is room, or else on it.
    let menu = match (places.is_wide, sheet.centre().x < places.width / 2.0) {
        (true, true) => Place { x: sheet.x + sheet.width + BESIDE, y: sheet.y },
        (true, false) => Place { x: sheet.x - BESIDE, y: sheet.y },
        (false, _) => Place { x: sheet.centre().x, y: sheet.y + 40.0 },
    };
    let clocks = CLOCK * moving::timers(shown, places, at).count() as f64;
    let area =
        || tag!(g, class: ["area ", node.class].concat(), transform: moved(sheet.x, sheet.y));
    (if is_drawn { card::card(node, sheet, clocks) } else { area() })
        .child(picks(button, What::Node(at), menu, pick))
        .child(tag!(g, class: "inside").child(node.body.clone()))
}

/// The class of a role. A text of that class has the role's colour.
pub fn tone(tone: Tone) -> &'static str {
    match tone {
        Tone::Plain => "of-plain",
        Tone::Ok => "of-ok",
        Tone::Wait => "of-wait",
        Tone::Lock => "of-lock",
        Tone::Lost => "of-lost",
    }
}

/// A `transform` that moves the origin to a place.
pub fn moved(x: f64, y: f64) -> String {
    ["translate(", &length(x), " ", &length(y), ")"].concat()
}
