//! A lab as the list has it: its card at once, and a way to all the rest.
//!
//! Each lab's code (model, picture, lesson, presets) is a [`Chunk`] of its own, which is loaded when
//! somebody wants the lab.

use crate::chunk::{Chunk, Missing};
use crate::{Card, Entry, Lab};

/// A lab of the list.
#[derive(Clone, Copy)]
pub struct Listing {
    /// Name, question, chapter.
    pub card: Card,
    /// All the rest.
    rest: &'static Chunk<&'static Entry>,
}

impl Listing {
    /// The listing of a lab whose entry is in this chunk.
    pub const fn of<L: Lab>(rest: &'static Chunk<&'static Entry>) -> Listing {
        Listing { card: L::SPEC.card, rest }
    }

    /// All of the lab, where it is here already.
    pub fn here(&self) -> Option<&'static Entry> {
        self.rest.here()
    }

    /// All of the lab, loaded where it is not here yet. The first to get it has `greet` called
    /// before anybody else sees it.
    ///
    /// # Errors
    /// When its code cannot be loaded; asking again tries again.
    pub async fn load(&self, greet: fn(&'static Entry)) -> Result<&'static Entry, Missing> {
        self.rest.load(greet).await
    }
}

/// Declares a chapter in its crate's root: the title, what a learner knows afterwards, and the labs in the order
/// of learning. Each lab is the path of its model, and the search words that its card lacks. A `#[cfg(…)]` may stand
/// before it. The page finds a lab's chunk by its slug, so where the folder has another name, `as the_slug` follows.
///
/// The chapter's crate instantiates each lab's machine and search, so the list above it compiles none of them.
#[macro_export]
macro_rules! chapter {
    (
        title: $title:literal,
        afterwards: $afterwards:literal,
        labs: [$($(#[$only:meta])* $folder:ident :: $model:ident $(as $chunk:ident)? => $words:literal,)+],
    ) => {
        /// The chapter's title.
        pub const TITLE: &str = $title;

        /// The knowledge that the chapter teaches, as the rest of “Afterwards you know”.
        pub const AFTERWARDS: &str = $afterwards;

        /// Each lab's slug, and its search words.
        pub const SEARCH_WORDS: &[(&str, &str)] =
            &[$($(#[$only])* (<$folder::$model as $crate::Lab>::SPEC.card.slug, $words)),+];

        /// The labs' stories, for the gallery's search.
        pub mod stories {
            /// The sentences of each lab's story.
            pub const ALL: &[&[&str]] =
                &[$($(#[$only])* $crate::lines!(<super::$folder::$model as $crate::Lab>::SPEC.guide.story)),+];
        }

        /// The labs, in the order of learning.
        pub static LABS: &[$crate::Listing] = &[$($(#[$only])* {
            type Model = $folder::$model;
            $crate::listing!(Model, $($chunk)? $folder)
        }),+];
    };
}

/// The listing of a lab. Its chunk has the first of the names.
#[macro_export]
macro_rules! listing {
    ($model:ty, $chunk:ident $($folder:ident)?) => {{
        static REST: $crate::Chunk<&'static $crate::Entry> =
            $crate::chunk!($chunk: &'static $crate::Entry = {
                static ENTRY: $crate::Entry = $crate::entry!($chunk, $model);
                &ENTRY
            });
        $crate::Listing::of::<$model>(&REST)
    }};
}

/// The entry of a lab.
#[cfg(not(feature = "split"))]
#[macro_export]
macro_rules! entry {
    ($chunk:ident, $model:ty) => {
        $crate::Entry::of::<$model>()
    };
}

/// The entry of a lab. Its search is a chunk of its own, which only a worker loads. So are its lesson and what
/// stands below its picture, which a story does not need, and the choices of *Fix it*.
#[cfg(feature = "split")]
#[macro_export]
macro_rules! entry {
    ($chunk:ident, $model:ty) => {{
        use kernel::world::{Searcher, World};
        static SEARCH: $crate::Chunk<Searcher> = pastey::paste! {
            $crate::chunk!([<worker_search_ $chunk>]: Searcher = World::<$model>::SEARCHER)
        };
        use $crate::{guide::texts::Texts, view::Below};
        static BELOW: $crate::Chunk<(Below, Texts)> = pastey::paste! {
            $crate::chunk!([<page_below_ $chunk>]: (Below, Texts) = (Below::of::<$model>(), const { Texts::of::<$model>() }))
        };
        use $crate::fix::FixSpec;
        static FIX: $crate::Chunk<&'static FixSpec> = pastey::paste! {
            $crate::chunk!([<page_fix_ $chunk>]: &'static FixSpec = const { <$model as $crate::Lab>::SPEC.fix })
        };
        $crate::Entry::of::<$model>().with_below(&BELOW).with_fix(&FIX).searched_by(&SEARCH, |machine, limits, is_symmetric| {
            SEARCH.here().expect("`Entry::load_search` comes first")(machine, limits, is_symmetric)
        })
    }};
}
