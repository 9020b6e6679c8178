//! The event that the picture shows, and its caption.

use kernel::Frame;
use lab_kit::measure::numbers::{counted, percentage};
use widgets::circle::Place;
use widgets::diagram::{Colour, Size, label};
use widgets::tag;
use widgets::tag::Tag;

use super::Still;
use super::figures::headline;
use super::sample::Named;
use super::shown::Shown;
use crate::hash_ring::members::NodeId;
use crate::hash_ring::model::{Fact, HashRing, Key};
use crate::hash_ring::movement::Movement;
use crate::hash_ring::strategy::{Kind, Strategy};
use crate::hash_ring::{jump, numbers};

/// The latest event that is more than a random look-up with an answer.
#[derive(Clone, Debug, PartialEq)]
pub enum News {
    None,
    /// The members have changed.
    Changed,
    /// This shard is about to join.
    Awaited(NodeId),
    Killed(Vec<NodeId>),
    /// A key was typed, or its look-up has failed.
    Asked(Key),
    /// An action was refused for this reason.
    Refused(String),
}

impl News {
    pub fn of(frame: &Frame<'_, HashRing>) -> News {
        let latest = frame.recent.iter().rev().find_map(|told| match &told.fact {
            Fact::Changed(_) => Some(News::Changed),
            Fact::Killed(ids) => Some(News::Killed(ids.clone())),
            Fact::Revived(_) => Some(News::None),
            Fact::Refused { why, .. } => Some(News::Refused(why.to_string())),
            Fact::Typed { key, .. } => Some(News::Asked(Key::Typed(key.clone()))),
            Fact::Unanswered { key, .. } => Some(News::Asked(key.clone())),
            Fact::Answered { .. } | Fact::PassedOn { .. } => None,
        });
        latest.unwrap_or(News::None)
    }

    /// What has moved, if that is the news.
    pub fn movement<'a>(&self, shown: &'a Shown) -> Option<&'a Movement> {
        shown.movement().filter(|_| *self == News::Changed).map(|movement| &**movement)
    }
}

/// A few large words, a line that completes them, and a note.
#[derive(Debug)]
pub struct Caption {
    pub head: String,
    pub words: String,
    pub note: String,
    pub colour: Colour,
}

impl Caption {
    pub fn of(Still { shown, news, .. }: &Still, keys: &[Named]) -> Caption {
        let part = |is_so: fn(&&Named) -> bool| {
            format!("{} of {}", keys.iter().filter(is_so).count(), keys.len())
        };
        if let Some(key) = keys.iter().find(|key| key.is_asked) {
            return Caption::asked(shown, key);
        }
        if let Some(movement) = news.movement(shown) {
            let share = percentage(numbers::share(movement.moved, movement.keys));
            let all = numbers::things(movement.keys, "key", "keys");
            let mut note = format!("{} Of {all}: {share}", headline(movement));
            if movement.stray.is_some() && shown.model.places().kind() == Kind::Maglev {
                note +=
                    &format!(", {} without need", numbers::count(movement.moved - movement.had_to));
            }
            let words = match shown.model.places().kind() {
                Kind::Modulo => {
                    format!("keys move under hash mod {}", shown.members().count())
                }
                _ => "keys move".to_owned(),
            };
            return Caption::new(part(|key| key.was.is_some()), &words, note, Colour::Ink);
        }
        match news {
            News::Killed(ids) => {
                let is_lost = keys.iter().any(|key| key.answers.is_none());
                let colour = if is_lost { Colour::Lost } else { Colour::Ok };
                let note = [&shown.names(ids), " crashed"].concat();
                Caption::new(part(|key| key.answers.is_some()), "keys can be read", note, colour)
            }
            News::Awaited(id) => Caption::new(
                counted(keys.len() as u64, "key"),
                &format!("on {}", counted(shown.members().count(), "shard")),
                shown.name(*id) + " has none yet",
                Colour::Ink,
            ),
            News::Refused(why) => Caption::new("Refused".to_owned(), "", why.clone(), Colour::Wait),
            _ => Caption::fullest(shown),
        }
    }

    fn new(head: String, words: &str, note: String, colour: Colour) -> Caption {
        Caption { head, words: words.to_owned(), note, colour }
    }

    fn fullest(shown: &Shown) -> Caption {
        let shards = shown.members().shards().iter().zip(&*shown.placed.load.counts);
        let fullest = shards.max_by_key(|(shard, count)| (**count, !shard.id));
        let (id, weight) = fullest.map_or((0, 0), |(shard, _)| (shard.id, shard.weight));
        let words = ["of all keys are on ", &shown.name(id)].concat();
        let fair = percentage(numbers::share(weight, shown.members().weight()));
        let note = ["the fullest shard; ideal is ", &fair].concat();
        Caption::new(percentage(shown.share(id)), &words, note, shown.colour(id))
    }

    fn asked(shown: &Shown, key: &Named) -> Caption {
        let name = key.short(Size::Normal, false, 84.0);
        let Some(by) = key.answers else {
            let why = match key.list.len() {
                1 => "its shard has crashed: ",
                _ => "every replica is on a crashed shard: ",
            };
            let note = [why, &shown.names(&key.list)].concat();
            return Caption::new(name, "cannot be read", note, Colour::Lost);
        };
        let head = [&name, " → ", &shown.name(by)].concat();
        if by != key.owner() {
            let note = ["the owner ", &shown.name(key.owner()), " has crashed"].concat();
            return Caption::new(head, "a replica answers", note, shown.colour(by));
        }
        let (digest, shards) = (key.digest, shown.members().count());
        let rule = match &shown.placed.strategy {
            Strategy::Ring(_) | Strategy::Ketama(_) => "the next shard clockwise".to_owned(),
            Strategy::MultiProbe(_) => "the shard nearest to a probe".to_owned(),
            Strategy::Rendezvous(_) => "the shard with the highest score".to_owned(),
            Strategy::Modulo(_) => {
                format!("hash mod {shards} = {}", digest % u64::from(shards))
            }
            Strategy::Jump(_) => {
                format!("the last jump is to bucket {}", jump::bucket(digest, shards))
            }
            Strategy::Maglev(table) => {
                format!("the shard in slot {} of the table", table.slot(digest))
            }
        };
        let note = match (&shown.placed.strategy, &key.list[1..]) {
            (Strategy::Modulo(_), []) => ["its hash is ", &numbers::count(digest)].concat(),
            (_, []) => String::new(),
            (_, replicas) => ["also on ", &shown.names(replicas)].concat(),
        };
        Caption::new(head, &rule, note, shown.colour(by))
    }

    /// Draws it downwards from the middle of its head, within a width, with a note of so many lines.
    pub fn draw(self, at: Place, width: f64, lines: usize) -> Tag {
        let is_roomy = width >= 200.0;
        let head = label(at, self.head).size(Size::Huge).bold().colour(self.colour);
        let is_huge = is_roomy && head.width() <= width * 1.1;
        let head = if is_huge { head } else { head.size(Size::Large).within(width + 16.0, 1) };
        let at = at.moved(0.0, if is_huge { 31.0 } else { 19.0 });
        let has_words = !self.words.is_empty();
        let words = label(at, self.words).size(Size::Large);
        let size = match is_roomy {
            true if words.width() <= width * 1.1 => Size::Large,
            true => Size::Normal,
            false => Size::Small,
        };
        let words = words.size(size).within(width * 1.1, 2);
        let down = if has_words { words.lines().len() as f64 * size.line() } else { 0.0 };
        let note = label(at.moved(0.0, down), self.note).note().within(width, lines);
        let note = if width >= 240.0 { note.size(Size::Normal) } else { note };
        tag!(g, class: "count story-caption").child(head).child(words).child(note)
    }
}
