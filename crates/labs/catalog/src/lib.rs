//! The list of labs. The gallery and the path show the chapters in the order of this file.
//!
//! Without the feature `all-labs` it has only the labs of the page that `cargo run` shows first.

pub mod comparisons;
pub mod exercises;
pub mod finder;
pub mod interview;
#[cfg(feature = "all-labs")]
pub mod marking;
pub mod minutes;
pub mod names;
pub mod path;
pub mod replaced;
pub mod roles;
pub mod search;
pub mod stories;
pub mod teaching;
pub mod terms;

pub use lab_kit::{Card, Entry, Listing};
#[cfg(feature = "all-labs")]
pub use labs_on_call as on_call;

/// What the first page knows of *On call*.
#[cfg(not(feature = "all-labs"))]
pub mod on_call {
    /// Its name in links.
    pub const SLUG: &str = "on-call";
}

/// Defines the list of labs and the path through them, from the chapters' crates.
macro_rules! chapters {
    ($($(#[$only:meta])* $chapter:ident,)+) => {
        /// Every lab, chapter by chapter.
        pub static LABS: &[Listing] = &concat::<{ count(LEVELS) }>(&[$($(#[$only])* $chapter::LABS),+]);

        const STORIES: &[&[&[&str]]] = &[$($(#[$only])* $chapter::stories::ALL),+];

        const LEVELS: &[path::Level] = &[$($(#[$only])* path::Level {
            name: $chapter::TITLE,
            afterwards: $chapter::AFTERWARDS,
            labs: $chapter::SEARCH_WORDS,
        }),+];
    };
}

// In the order of learning.
chapters! {
    labs_sharding,
    labs_traffic,
    labs_network,
    labs_concurrency,
    #[cfg(feature = "all-labs")]
    labs_storage,
    #[cfg(feature = "all-labs")]
    labs_databases,
    labs_transactions,
    #[cfg(feature = "all-labs")]
    labs_replication,
    #[cfg(feature = "all-labs")]
    labs_whole_system,
    #[cfg(feature = "all-labs")]
    labs_whiteboard,
    #[cfg(feature = "all-labs")]
    labs_own_protocol,
}

const fn count(levels: &[path::Level]) -> usize {
    match levels {
        [] => 0,
        [level, rest @ ..] => level.labs.len() + count(rest),
    }
}

const fn concat<const N: usize>(mut chapters: &[&[Listing]]) -> [Listing; N] {
    let (mut all, mut start) = ([chapters[0][0]; N], 0);
    while let [labs, rest @ ..] = chapters {
        all.split_at_mut(start).1.split_at_mut(labs.len()).0.copy_from_slice(labs);
        (chapters, start) = (rest, start + labs.len());
    }
    all
}

/// The listing of a slug. Takes `hash-ring` and `hash_ring` alike.
pub fn listed(slug: &str) -> Option<&'static Listing> {
    LABS.iter().find(|lab| lab.card.slug == slug.replace('_', "-"))
}

/// The lab that a mistyped or shortened slug probably means.
///
/// ```
/// let meant = |slug| labs::nearest(slug).map(|lab| lab.card.slug);
/// assert_eq!(meant("Hash-rng"), Some("hash-ring"));
/// assert_eq!(meant("two-phase"), Some("two-phase-commit"));
/// assert_eq!(meant("weather"), None);
/// ```
pub fn nearest(slug: &str) -> Option<&'static Listing> {
    let slug = slug.to_ascii_lowercase();
    let edits = |lab: &&Listing| strsim::levenshtein(lab.card.slug, &slug);
    let is_near = |lab: &&Listing| {
        edits(lab) <= lab.card.slug.len() / 3 + 1
            || (slug.len() > 2 && lab.card.slug.contains(&slug))
    };
    LABS.iter().filter(is_near).min_by_key(edits)
}

/// The lab of a slug, where it is here: of a program that is loaded whole, every lab is.
pub fn find(slug: &str) -> Option<&'static Entry> {
    listed(slug)?.here()
}

/// The labs that are here, in the gallery's order.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    LABS.iter().filter_map(Listing::here)
}
