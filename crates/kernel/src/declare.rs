//! What a model would say several times, said once: parameters with their reader, and events, actions and
//! facts with their words.

use crate::chart::{Place, Sign};
use crate::event_queue::Lane;
use crate::model::{Budget, Class, Said, Tone};
use crate::time::Span;

/// A parameter that is read off a parameter's value, which is within the parameter's range.
pub trait Setting {
    /// The parameter.
    fn of(value: i64) -> Self;
}

macro_rules! whole {
    ($($type:ty),+) => {$(
        impl Setting for $type {
            fn of(value: i64) -> $type {
                <$type>::try_from(value).unwrap_or_default()
            }
        }
    )+};
}

whole!(u8, u16, u32, u64, i64);

impl Setting for bool {
    fn of(value: i64) -> bool {
        value != 0
    }
}

/// Milliseconds.
impl Setting for Span {
    fn of(value: i64) -> Span {
        Span::millis(value.unsigned_abs())
    }
}

/// A field's name in kebab-case.
pub const fn kebab<const N: usize>(name: &str) -> [u8; N] {
    let (mut key, mut at) = ([0; N], 0);
    while at < N {
        let byte = name.as_bytes()[at];
        key[at] = if byte == b'_' { b'-' } else { byte };
        at += 1;
    }
    key
}

/// A parameter that is one of a few: an enum, its names in links, and the range of its parameter.
#[macro_export]
macro_rules! choices {
    ($(#[$meta:meta])* $vis:vis enum $name:ident {
        $($(#[$doc:meta])* $choice:ident = $text:literal),+ $(,)?
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs, reason = "its name in links may say all")]
        $vis enum $name { $($(#[$doc])* $choice),+ }

        impl $name {
            /// The values of its parameter.
            pub const RANGE: $crate::Range = $crate::Range::Choice(&[$($text),+]);
            /// All of them.
            pub const ALL: &'static [$name] = &[$($name::$choice),+];

            /// Its name in links.
            pub fn name(self) -> &'static str {
                match self { $($name::$choice => $text),+ }
            }
        }

        impl $crate::declare::Setting for $name {
            fn of(value: i64) -> $name {
                let last = $name::ALL.len() - 1;
                $name::ALL[usize::try_from(value).unwrap_or(0).min(last)]
            }
        }
    };
}

/// Parameters as a struct, as a list and as their reader. A field's comment is its parameter's help. Its
/// [rank](crate::Rank) stands before its name. The key in links is that name, unless `as "key"` follows it. Default,
/// range and label follow, and optionally the unit, [`labels`](crate::Param::labels) and [`zero`](crate::Param::zero).
#[macro_export]
macro_rules! params {
    ($(#[$meta:meta])* $vis:vis struct $name:ident {
        $($(#[doc = $help:literal])+ $rank:ident $field:ident $(as $key:literal)?: $type:ty =
            $default:expr, $range:expr, $label:literal $(, $unit:literal)?
            $(, labels: $labels:expr)? $(, zero: $zero:literal)?;)+
    }) => {
        $(#[$meta])*
        $vis struct $name { $($(#[doc = $help])+ pub $field: $type),+ }

        impl $name {
            /// The parameters, in the order of [`Self::read`].
            pub const PARAMS: &'static [$crate::Param] = &[$($crate::Param {
                key: {
                    const KEY: [u8; stringify!($field).len()] =
                        $crate::declare::kebab(stringify!($field));
                    match str::from_utf8(&KEY) {
                        Result::Ok(key) => [$($key,)? key][0],
                        Result::Err(_) => panic!("a field's name is text"),
                    }
                },
                label: $label,
                unit: concat!($($unit)?),
                help: concat!($($help),+).trim_ascii(),
                range: $range,
                default: $default,
                rank: match stringify!($rank).as_bytes() {
                    b"major" => $crate::Rank::Major,
                    b"minor" => $crate::Rank::Minor,
                    b"hidden" => $crate::Rank::Hidden,
                    _ => panic!("a parameter is major, minor or hidden"),
                },
                labels: [$($labels as &[&str],)? $crate::Param::NONE.labels][0],
                zero: concat!($($zero)?),
            }),+];

            /// As [`Self::read`], for values that come from outside.
            ///
            /// # Errors
            /// When there are not as many values as parameters.
            pub fn try_read(values: &[i64]) -> Result<$name, String> {
                match (values.len(), $name::PARAMS.len()) {
                    (given, wanted) if given == wanted => Result::Ok($name::read(values)),
                    (given, wanted) => {
                        Result::Err(format!("{given} parameters were given, this lab has {wanted}"))
                    }
                }
            }

            /// From the values of the parameters, in their order.
            ///
            /// # Panics
            /// When there are not as many.
            pub fn read(values: &[i64]) -> $name {
                let mut values = values.iter().copied();
                let mut next = || values.next().expect("as many values as parameters");
                $name { $($field: $crate::declare::Setting::of(next())),+ }
            }
        }
    };
}

/// What an event is to the kernel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct About {
    /// What a hand may do with it.
    pub class: Class,
    /// Where it happens.
    pub place: Option<Place>,
    /// The order that it keeps.
    pub lane: Option<Lane>,
}

impl About {
    /// A timer rings at a node.
    pub const fn timer(node: u8) -> About {
        About { class: Class::Timer, place: Some(Place::At(node)), lane: None }
    }

    /// A node takes a step of free length.
    pub const fn step(node: u8) -> About {
        About { class: Class::Internal, place: Some(Place::At(node)), lane: None }
    }

    /// A message, which may be lost, doubled and overtaken.
    pub const fn wire(from: u8, to: u8) -> About {
        About { class: Class::Message, place: Some(Place::Wire { from, to }), lane: None }
    }

    /// A message of a connection, which keeps order and loses nothing but itself.
    pub const fn connection(from: u8, to: u8) -> About {
        let lane = Some(Lane((from as u32) << 8 | to as u32));
        About { lane, ..About::wire(from, to) }
    }
}

/// What an action is to the kernel.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Aim {
    /// What it is done to: its button stands there.
    pub place: Option<Place>,
    /// What a search pays for it.
    pub price: Option<Budget>,
    /// Whether a run's random fault injection may bring it about.
    pub is_random_fault: bool,
}

impl Aim {
    /// Something that is done to a node.
    pub const fn at(node: u8) -> Aim {
        Aim { place: Some(Place::At(node)), price: None, is_random_fault: false }
    }

    /// The same, at a price.
    #[must_use]
    pub const fn for_one(self, of: Budget) -> Aim {
        Aim { price: Some(of), ..self }
    }

    /// The same, and it may happen by itself.
    #[must_use]
    pub const fn or_by_chance(self) -> Aim {
        Aim { is_random_fault: true, ..self }
    }
}

/// What a fact is to the timeline and to the space-time diagram.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sense {
    /// Its role.
    pub tone: Tone,
    /// Whether it is a mark on the timeline.
    pub is_mark: bool,
    /// What the diagram has of it.
    pub sign: Option<Sign>,
}

impl Sense {
    /// A line of the log.
    pub const PLAIN: Sense = Sense { tone: Tone::Plain, is_mark: false, sign: None };

    /// A mark on the timeline.
    pub const fn mark(tone: Tone) -> Sense {
        Sense { tone, is_mark: true, sign: None }
    }

    /// A mark there and in a node's line.
    pub const fn note(tone: Tone, node: u8) -> Sense {
        Sense { tone, is_mark: true, sign: Some(Sign::Note(node)) }
    }

    /// A turning point.
    pub const fn decision(tone: Tone, node: u8) -> Sense {
        Sense { tone, is_mark: true, sign: Some(Sign::Decision(node)) }
    }

    /// With its words.
    pub fn said(self, text: String) -> Said {
        Said { text, tone: self.tone, mark: self.is_mark }
    }
}

/// An enum of events ([`About`]), actions ([`Aim`]) or facts ([`Sense`]): beside each kind stands
/// what it is to the kernel, and its words. Fields are there by reference. What a cluster's protocol
/// names, the kernel need not know: there the words stand alone.
#[macro_export]
macro_rules! worded {
    ($(#[$meta:meta])* $vis:vis enum $name:ident {
        $($kind:ident $({ $($field:ident: $type:ty),+ $(,)? })? = $words:literal;)+
    }) => {
        $crate::worded! { $(#[$meta])* $vis enum $name: () {
            $($kind $({ $($field: $type),+ })? = (), $words;)+
        } }
    };
    ($(#[$meta:meta])* $vis:vis enum $name:ident: $sense:ty {
        $($kind:ident $({ $($field:ident: $type:ty),+ $(,)? })? = $about:expr, $words:literal;)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[allow(missing_docs)]
        $vis enum $name { $(#[doc = $words] $kind $({ $($field: $type),+ })?),+ }

        #[allow(unused_variables)]
        impl $name {
            /// What it is to the kernel.
            #[inline]
            pub fn about(&self) -> $sense {
                match self { $($name::$kind $({ $($field),+ })? => $about),+ }
            }

            /// In words.
            pub fn words(&self) -> String {
                match self { $($name::$kind $({ $($field),+ })? => format!($words)),+ }
            }

            /// As a link has it: `crash 2`.
            pub fn text(&self) -> String {
                match self {$(
                    $name::$kind $({ $($field),+ })? => {
                        let text = stringify!($kind).to_ascii_lowercase();
                        $($(let text = format!("{text} {:?}", $field);)+)?
                        text
                    }
                )+}
            }
        }
    };
}

/// The methods of a [`Model`](crate::Model) that only hand on what [`worded!`](crate::worded!) has.
#[macro_export]
macro_rules! told_by_words {
    () => {
        fn class(&self, event: &Self::Event) -> $crate::Class {
            event.about().class
        }
        fn lane(&self, event: &Self::Event) -> Option<$crate::Lane> {
            event.about().lane
        }
        fn place(&self, event: &Self::Event) -> Option<$crate::Place> {
            event.about().place
        }
        fn name_event(&self, event: &Self::Event) -> String {
            event.words()
        }
        fn price(&self, action: &Self::Action) -> Option<$crate::Budget> {
            action.about().price
        }
        fn is_random_fault(&self, action: &Self::Action) -> bool {
            action.about().is_random_fault
        }
        fn aim(&self, action: &Self::Action) -> Option<$crate::Place> {
            action.about().place
        }
        fn name_action(&self, action: &Self::Action) -> String {
            action.words()
        }
        fn write_action(&self, action: &Self::Action) -> String {
            action.text()
        }
        fn say(&self, fact: &Self::Fact) -> $crate::Said {
            fact.about().said(fact.words())
        }
        fn sign(&self, fact: &Self::Fact) -> Option<$crate::Sign> {
            fact.about().sign
        }
    };
}
