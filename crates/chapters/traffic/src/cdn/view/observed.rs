//! The close-up of a real cache: what its answers have shown of the origin, the edge and Raj, who is the page.

use super::layout::Layout;
use super::map::{self, Land};
use super::read::ANSWERS;
use super::shown::{Answer, Content, Flaw, Trace};
use super::{copies, parties, signs, waits};
use crate::cdn::message::{End, How, SiteNo, Version, Who};
use widgets::diagram::{Colour, Fill, Icon, Rect, Tile, icon, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::html;

/// Who stands for the page.
pub const READER: Who = 3;
/// The version of a thing that does not say which it is.
pub const UNKNOWN: Version = Version::MAX;

/// Raj’s edge.
const SITE: SiteNo = 1;
const EDGE: End = End::Site(SITE);

/// What is known of one thing.
pub struct Observed {
    /// The picture in a sentence.
    pub summary: String,
    /// Where the origin and the edge really are.
    pub places: [&'static str; 2],
    /// The origin's version, as last seen.
    pub original: Option<Content>,
    pub shelf: Shelf,
    /// The latest answers, the newest last.
    pub answers: Vec<Answer>,
    /// Whether nothing has happened since the last answer.
    pub is_fresh: bool,
    pub is_waiting: bool,
}

/// What the edge holds of the thing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Shelf {
    /// No copy is known, for this reason.
    Bare(&'static str),
    /// A copy, with what is left of its lifetime and all of that, in milliseconds.
    Copy(Content, (i64, i64)),
}

pub fn draw(observed: &Observed, width: u32) -> Tag {
    let layout = Layout::close_up(width);
    let ([origin, edge], side) = (observed.places, layout.side());
    let (at_origin, at_edge) = (layout.end(End::Origin), layout.end(EDGE));
    let link = |to| tag!(path, class: "way", d: layout.way(EDGE, to).draw());
    let latest = observed.answers.last().filter(|_| observed.is_fresh);
    let original = match observed.original {
        Some(content) => tile(content, layout.original(), Fill::Solid, false),
        None => bare("unknown", layout.original()),
    };
    let answers = &observed.answers[observed.answers.len().saturating_sub(ANSWERS)..];
    let picture = (layout.canvas.svg(observed.summary.clone()))
        .child(html!(<Land map={layout.map()} />))
        .children([End::Origin, End::Person(READER)].map(link))
        .child(tag!(g).maybe(latest.map(|answer| map::trace(&trace(*answer), &layout))))
        .child(icon(Icon::Server, at_origin, side * 1.1).fill(Fill::Solid))
        .child(parties::title(
            at_origin,
            ("Origin", origin.to_owned()),
            !layout.canvas.is_wide,
            &layout,
        ))
        .child(original)
        .child(icon(Icon::Cache, at_edge, side).colour(Colour::Owner(0)))
        .child(parties::title(
            at_edge.moved(layout.canvas.pick(0.0, -8.0), 0.0),
            ("Edge", edge.to_owned()),
            false,
            &layout,
        ))
        .child(shelf(observed, layout.tiles(SITE)[0]))
        .child(parties::person(READER, &layout))
        .child(tag!(g).maybe(layout.screen(READER).and_then(|rect| screen(observed, rect))))
        .child(waits::answers(answers, &|_| false, &layout));
    tag!(div, class: "cdn").child(picture)
}

fn tile(content: Content, rect: Rect, fill: Fill, is_wrong: bool) -> Tag {
    match content.version {
        UNKNOWN => Tile::new("file").colour(Colour::Owner(0)).fill(fill).draw(rect),
        _ => copies::tile(content, rect, fill, is_wrong),
    }
}

fn bare(words: &'static str, rect: Rect) -> Tag {
    tag!(g)
        .child(rect.draw(Fill::Dashed.class(Colour::Soft), 7.0))
        .child(label(rect.centre(), words).note())
}

fn shelf(observed: &Observed, rect: Rect) -> Tag {
    match observed.shelf {
        Shelf::Bare(why) => bare(why, rect),
        Shelf::Copy(content, lifetime) => {
            let is_old =
                observed.original.is_some_and(|original| content.version < original.version);
            tag!(g)
                .child(tile(content, rect, Fill::Solid, is_old))
                .child(copies::lifetime(lifetime, rect))
        }
    }
}

/// What the page got last. It is pale once something else has happened.
fn screen(observed: &Observed, rect: Rect) -> Option<Tag> {
    if observed.is_waiting {
        return Some(bare("waits", rect));
    }
    let answer = *observed.answers.last()?;
    let Some((content, _)) = answer.got else { return Some(bare("error", rect)) };
    if !observed.is_fresh {
        return Some(tile(content, rect, Fill::Wash, false));
    }
    let words = parties::remark(answer, rect.at(0.5, 1.0).moved(0.0, 14.0)).halo();
    Some(tag!(g).child(tile(content, rect, Fill::Solid, answer.flaw.is_some())).child(words))
}

/// The path that an answer took.
fn trace(answer: Answer) -> Trace {
    let how = answer.got.map(|(_, how)| how);
    let words = match how {
        _ if answer.flaw == Some(Flaw::Outdated) => "Raj gets the old version",
        None => "the edge sends an error",
        Some(How::Hit) => "hit: the origin is not asked",
        Some(How::Stale) => "hit on a stale copy",
        Some(How::Revalidated) => "stale: revalidated at origin",
        Some(How::Miss | How::Collapsed) => "miss: fetched from the origin",
    };
    let mut legs = vec![(EDGE, End::Person(READER))];
    legs.extend(how.filter(|how| !how.is_hit()).map(|_| (End::Origin, EDGE)));
    let colour = signs::verdict(answer).1;
    Trace { legs, words: words.to_owned(), colour, at: EDGE, emptied: Vec::new() }
}
