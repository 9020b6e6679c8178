//! The lab that a name means: its slug, or a term that belongs to it alone.

use command_kit::misplaced::with_hint;
use command_kit::output::{bad_input, note};
use lab_kit::{Card, Entry};
use labs::{LABS, finder};

const SUGGESTIONS_MAX: usize = 4;

/// The lab of a slug, as a link has it.
pub(super) fn find_lab(slug: &str) -> anyhow::Result<&'static Entry> {
    labs::find(slug).ok_or_else(|| {
        let meant = suggestions(slug).join(" or ");
        let meant = if meant.is_empty() { meant } else { format!(" (did you mean {meant}?)") };
        bad_input(format!("there is no lab “{slug}”{meant}: `faultline labs` lists them"))
    })
}

/// The lab of a name that a person has typed. Standard error says which was taken, unless JSON does.
pub(super) fn choose_lab(name: &str, is_json: bool) -> anyhow::Result<&'static Entry> {
    let Some(card) = labs::find(name).is_none().then(|| meant(name)).flatten() else {
        return find_lab(name).map_err(|why| with_hint(why, name, &[]));
    };
    if !is_json {
        note(format_args!("Taking the lab {} for “{name}”: {}.", card.slug, card.title));
    }
    find_lab(card.slug)
}

/// The only lab that a name can mean. A typing mistake or the start of a word means none.
fn meant(name: &str) -> Option<&'static Card> {
    let wanted = spaced(name);
    let cards = || LABS.iter().map(|lab| &lab.card);
    let is_name = |card: &&Card| [card.slug, card.title].map(spaced).contains(&wanted);
    let is_short_for =
        |card: &&Card| name.len() > 2 && initials(card.slug).eq_ignore_ascii_case(name);
    let is_acronym =
        |card: &&Card| name.len() > 2 && words(card.title).any(|word| word == name.to_uppercase());
    let is_term = |card: &&Card| {
        [card.slug, card.title, keywords(card)].iter().any(|text| spaced(text).contains(&wanted))
    };
    only(cards().filter(is_name))
        .or_else(|| only(cards().filter(is_short_for)))
        .or_else(|| only(cards().filter(is_acronym)))
        .or_else(|| {
            only(finder::rank(&finder::labs(), name).places.iter().map(|place| &LABS[*place].card))
                .filter(is_term)
        })
}

fn suggestions(name: &str) -> Vec<&'static str> {
    let ranking = finder::rank(&finder::labs(), name);
    match labs::nearest(name).filter(|_| ranking.is_corrected) {
        Some(lab) => vec![lab.card.slug],
        None => ranking
            .places
            .iter()
            .take(SUGGESTIONS_MAX)
            .map(|place| LABS[*place].card.slug)
            .collect(),
    }
}

fn keywords(card: &Card) -> &'static str {
    let mut listed = labs::path::LEVELS.iter().flat_map(|level| level.labs);
    listed.find(|(slug, _)| *slug == card.slug).map_or("", |(_, keywords)| keywords)
}

/// `2pc` of `two-phase-commit`, and `wal` of `write-ahead-log`.
fn initials(slug: &str) -> String {
    let initial = |word: &str| match word {
        "two" => Some('2'),
        "three" => Some('3'),
        _ => word.chars().next(),
    };
    words(slug).filter_map(initial).collect()
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty())
}

/// Each word in small letters and between spaces, so that `contains` finds only whole words.
fn spaced(text: &str) -> String {
    format!(" {} ", Vec::from_iter(words(text)).join(" ").to_lowercase())
}

fn only<T>(mut all: impl Iterator<Item = T>) -> Option<T> {
    all.next().filter(|_| all.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_term_of_one_lab_names_it() {
        for (name, slug) in [
            ("raft", "failover"),
            ("2PC", "two-phase-commit"),
            ("3pc", "three-phase-commit"),
            ("cap", "replicated-store"),
            ("wal", "write-ahead-log"),
            ("consistent-hashing", "hash-ring"),
        ] {
            assert_eq!(meant(name).map(|card| card.slug), Some(slug), "{name}");
        }
    }

    #[test]
    fn a_typing_mistake_or_a_vague_word_only_gets_suggestions() {
        for (name, slug) in
            [("hash-rng", "hash-ring"), ("snowfl", "snowflake"), ("queue", "message-queue")]
        {
            assert!(meant(name).is_none() && suggestions(name).contains(&slug), "{name}");
        }
        assert!(meant("").is_none());
    }
}
