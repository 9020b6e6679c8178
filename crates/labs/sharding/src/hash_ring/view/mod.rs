//! The picture of the lab: a dozen named keys on the ring or in buckets, and the shares of the shards.
//! A large cluster has histograms instead. Tools, plots and tables stand below it.

mod arcs;
mod buckets;
mod circle;
mod controls;
mod deciding;
mod figures;
mod histograms;
mod joining;
mod journey;
mod news;
mod sample;
mod scenery;
mod shares;
mod shown;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use kernel::Frame;
use widgets::diagram::{Canvas, Colour, Fill, Rect, Size, label, message_dot};
use widgets::legend::Sign;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, Html, Properties, component, html, use_memo};

use self::buckets::Buckets;
use self::circle::Dial;
use self::controls::Controls;
use self::figures::Tables;
use self::news::News;
use self::scenery::Scenery;
use self::shown::{LookUp, Shown, colour, continuum};
use crate::hash_ring::HashRing;
use crate::hash_ring::action::Action;
use crate::hash_ring::members::NodeId;
use lab_kit::Lab;
use lab_kit::view::stage::layout::Places;
use lab_kit::view::stage::{self, Node};
use lab_kit::view::{Callbacks, Scene, View};

/// A plot below the picture grows no wider, in pixels.
const PLOT_MAX: u32 = 400;

impl View for HashRing {
    const STYLE: &'static str = include_str!("../style.css");
    const SIGNS: &'static [Sign] = &[
        Sign::usual("", 16, key_sign, "a key, in the colour of its shard"),
        Sign::usual("", 16, look_up_sign, "a lookup on its way to a shard"),
    ];
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("s1", colour(1)), ("s2", colour(2)), ("s3", colour(3)), ("s4", colour(4))];

    fn stage(frame: &Frame<'_, HashRing>, scene: &Scene) -> Html {
        picture(frame, scene, true)
    }

    /// A topic is the ring alone. In “joining”, its newest shard can be dragged.
    fn topic(frame: &Frame<'_, HashRing>, scene: &Scene, topic: &str) -> Html {
        if topic != "joining" {
            return picture(frame, scene, false);
        }
        let still = Still {
            shown: Shown::of(frame),
            news: News::of(frame),
            canvas: Canvas::of(scene.width),
            has_shares: false,
        };
        html!(<joining::Joining {still} act={scene.callbacks.act.clone()} />)
    }

    fn below(frame: &Frame<'_, HashRing>, scene: &Scene) -> Option<Html> {
        Some(
            html!(<Below shown={Shown::of(frame)} width={scene.width} act={scene.callbacks.act.clone()} />),
        )
    }
}

fn key_sign() -> Tag {
    tag!(circle, class: Fill::Solid.class(colour(1)), r: "7")
}

fn look_up_sign() -> Tag {
    tag!(circle, class: Fill::Outline.class(colour(1)), r: "4.5")
}

fn picture(frame: &Frame<'_, HashRing>, scene: &Scene, has_shares: bool) -> Html {
    let canvas = Canvas::of(scene.width);
    let still = Still { shown: Shown::of(frame), news: News::of(frame), canvas, has_shares };
    if frame.model.is_large() {
        return html!(<Histograms {still} />);
    }
    html!(<Stage {still} look_ups={LookUp::all(frame)} callbacks={scene.callbacks.clone()} />)
}

/// All that a picture is drawn from, but for the lookups on their way.
#[derive(Clone, PartialEq)]
struct Still {
    shown: Shown,
    news: News,
    canvas: Canvas,
    has_shares: bool,
}

#[derive(PartialEq, Properties)]
struct HistogramsProps {
    still: Still,
}

/// A component, so that thousands of shards are not counted again in each frame.
#[component]
fn Histograms(HistogramsProps { still }: &HistogramsProps) -> Html {
    histograms::draw(still).into()
}

/// The areas of a picture that open the menu of a shard.
type Areas = Vec<(NodeId, Rect)>;

#[derive(PartialEq, Properties)]
struct StageProps {
    still: Still,
    look_ups: Vec<LookUp>,
    callbacks: Callbacks,
}

#[component]
fn Stage(StageProps { still, look_ups, callbacks }: &StageProps) -> Html {
    let has_circle = continuum(&still.shown.placed.strategy).is_some();
    let drawn = use_memo(still.clone(), |still| {
        let (ground, areas) =
            if has_circle { Dial::of(still).draw() } else { Buckets::of(still).draw() };
        let nodes: Vec<_> = areas.iter().map(|(id, _)| node(&still.shown, *id)).collect();
        let rects: Vec<_> = areas.into_iter().map(|(_, rect)| rect).collect();
        (Html::from(ground), nodes, rects, still.shown.model.summary(&still.shown.state))
    });
    let (ground, nodes, rects, summary) = (*drawn).clone();
    let dot = |look_up: &LookUp| {
        let at = match has_circle {
            true => Dial::of(still).look_up(look_up),
            false => Buckets::of(still).look_up(look_up),
        }?;
        let name = label(at.moved(0.0, -15.0), look_up.key.clone())
            .size(Size::Small)
            .within(72.0, 1)
            .halo();
        // On the ring, a look-up passes behind the tiles, whose names stay readable.
        let is_near_tile = |room: f64| {
            has_circle && rects.iter().any(|it| it.covers(&Rect::around(at, room, room)))
        };
        if is_near_tile(1.0) {
            return None;
        }
        let is_named = look_ups.len() <= 2
            && !is_near_tile(44.0)
            && (40.0..still.canvas.width - 40.0).contains(&at.x)
            && at.y > 24.0;
        let dot = message_dot(at, 9.0, Fill::Outline, still.shown.colour(look_up.to));
        Some(tag!(g).key(look_up.number).child(dot).maybe(is_named.then_some(name)))
    };
    let picture = tag!(g, class: "hash-ring-picture")
        .child(ground)
        .child(tag!(g, class: "look-ups").children(look_ups.iter().filter_map(dot)));
    let Canvas { width, height, is_wide, .. } = still.canvas;
    let places = Places::new((width, height), is_wide, rects);
    let shown = stage::Shown { nodes, ..stage::Shown::default() };
    stage::draw::over(picture, shown, places, summary, callbacks)
}

/// A shard with its menu.
fn node(shown: &Shown, id: NodeId) -> Node {
    let life = match shown.is_dead(id) {
        true => (Action::Revive(id), "Revive"),
        false => (Action::Kill(id), "Kill"),
    };
    let weight = match shown.members().get(id).map(|shard| shard.weight) {
        Some(1) => (Action::Weight(id, 2), "Set the weight to 2"),
        _ => (Action::Weight(id, 1), "Set the weight to 1"),
    };
    let weight = shown.model.places().kind().takes_weights().then_some(weight);
    let choices = [life, (Action::RemoveShard(id), "Remove")].into_iter().chain(weight);
    let keys = crate::hash_ring::numbers::things(shown.keys_of(id), "key", "keys");
    let status = if shown.is_dead(id) { ["crashed, ", &keys].concat() } else { keys };
    Node {
        name: shown.name(id),
        status: (kernel::Tone::Plain, status),
        menu: choices.map(|(action, name)| (action.to_string(), name.to_owned())).collect(),
        ..Node::default()
    }
}

#[derive(PartialEq, Properties)]
struct BelowProps {
    shown: Shown,
    width: u32,
    act: Callback<String>,
}

#[component]
fn Below(BelowProps { shown, width, act }: &BelowProps) -> Html {
    let scenery = Rc::new(Scenery::of(shown));
    tag!(div, class: "hash-ring")
        .child(html!(<Controls scenery={scenery.clone()} act={act.clone()} />))
        .child(figures::plots(&scenery, width.saturating_sub(48).min(PLOT_MAX)))
        .child(html!(<Tables {scenery} />))
        .maybe(figures::earlier(&shown.state))
        .into()
}
