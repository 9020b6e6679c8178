//! Presets written as links. The compiler reads them, so a wrong parameter or value does not build.

use kernel::{Param, Range};

/// A named recipe.
#[derive(Clone, Copy, Debug)]
pub struct Preset {
    /// In links and on the command line, in kebab-case.
    pub key: &'static str,
    /// What its button says.
    pub label: &'static str,
    /// Its heading in a long list of presets; empty in a short one.
    pub group: &'static str,
    /// What to look at, in one sentence.
    pub note: &'static str,
    /// The parameters that are not at their defaults.
    pub params: &'static [(&'static str, i64)],
    /// The seed.
    pub seed: u64,
    /// User actions: (step, microseconds, action in text form).
    pub inputs: &'static [(u64, u64, &'static str)],
    /// Or else recorded inputs as a link has them. Only these can act on messages and timers, as a counterexample does.
    pub cues: &'static str,
}

/// Defines `PRESETS` for a list of parameters. Each line has key, label, link and note. User actions stand in the link
/// as `cues`, or after the note as [`Preset::inputs`]. A heading in brackets begins a group. The first preset is that of
/// an empty link, so its heading may come again in the place where the page should list that group.
///
/// ```
/// kernel::params! {
///     pub struct Farm {
///         /// How many there are.
///         major servers: u8 = 2, kernel::Range::Linear(1, 9), "Servers";
///     }
/// }
/// lab_kit::presets! { Farm::PARAMS;
///     ["Sizes"]
///     "three", "Three servers", "servers=3&seed=1f", "All servers run.";
///     ["Faults"]
///     "crash", "A crash", "cues=3A1", "One server crashes.";
/// }
/// assert_eq!((PRESETS[0].params, PRESETS[0].seed), (&[("servers", 3)][..], 31));
/// assert_eq!((PRESETS[1].group, PRESETS[1].cues), ("Faults", "3A1"));
/// ```
#[macro_export]
macro_rules! presets {
    (@inputs) => { &[] };
    (@inputs $inputs:expr) => { $inputs };
    ($params:expr; $([$group:literal] $($key:literal, $label:expr, $link:expr, $note:expr $(, $inputs:expr)?;)+)+) => {
        /// Named recipes; the first is that of an empty link.
        pub const PRESETS: &[$crate::Preset] = &[$($($crate::Preset {
            key: $key,
            label: $label,
            group: $group,
            note: $note,
            params: &const {
                $crate::preset::turned::<{ $crate::preset::count($link) }>($params, $link)
            },
            seed: $crate::preset::seed($link),
            inputs: $crate::presets!(@inputs $($inputs)?),
            cues: $crate::preset::cues($link),
        },)+)+];
    };
    ($params:expr; $($key:literal, $label:expr, $link:expr, $note:expr $(, $inputs:expr)?;)+) => {
        $crate::presets! { $params; [""] $($key, $label, $link, $note $(, $inputs)?;)+ }
    };
}

/// The text before the first such byte, and after it.
const fn cut(text: &str, byte: u8) -> (&str, &str) {
    let mut at = 0;
    while at < text.len() {
        if text.as_bytes()[at] == byte {
            return (text.split_at(at).0, text.split_at(at + 1).1);
        }
        at += 1;
    }
    (text, "")
}

/// Takes the first key and its value off a link.
const fn next<'a>(link: &mut &'a str) -> Option<(&'a str, &'a str)> {
    let (part, rest) = cut(link, b'&');
    *link = rest;
    if part.is_empty() { None } else { Some(cut(part, b'=')) }
}

const fn value_of<'a>(mut link: &'a str, wanted: &str, otherwise: &'a str) -> &'a str {
    while let Some((key, value)) = next(&mut link) {
        if key.eq_ignore_ascii_case(wanted) {
            return value;
        }
    }
    otherwise
}

const fn is_param(key: &str) -> bool {
    !matches!(key.as_bytes(), b"seed" | b"cues")
}

const fn setting(range: Range, text: &str) -> i64 {
    let names = match (range, i64::from_str_radix(text, 10)) {
        (Range::Choice(names), _) => names,
        (Range::Switch, _) => &["off", "on"],
        (_, Ok(number)) => return number,
        (_, Err(_)) => panic!("a preset gives a parameter a value that is no number"),
    };
    let mut at = 0;
    while !names[at].eq_ignore_ascii_case(text) {
        at += 1;
        assert!(at < names.len(), "a preset gives a parameter a value that it does not have");
    }
    at as i64
}

/// How many parameters a link sets.
pub const fn count(mut link: &str) -> usize {
    let mut count = 0;
    while let Some((key, _)) = next(&mut link) {
        count += is_param(key) as usize;
    }
    count
}

/// The parameters that a link sets, with their values.
pub const fn turned<const N: usize>(params: &[Param], mut link: &str) -> [(&'static str, i64); N] {
    let (mut turned, mut nth) = ([("", 0); N], 0);
    while let Some((key, value)) = next(&mut link) {
        if is_param(key) {
            let mut at = 0;
            while !params[at].key.eq_ignore_ascii_case(key) {
                at += 1;
                assert!(at < params.len(), "a preset names a parameter that the lab does not have");
            }
            turned[nth] = (params[at].key, setting(params[at].range, value));
            nth += 1;
        }
    }
    turned
}

/// A link's seed.
pub const fn seed(link: &str) -> u64 {
    match u64::from_str_radix(value_of(link, "seed", "0"), 16) {
        Ok(seed) => seed,
        Err(_) => panic!("a seed is hexadecimal"),
    }
}

/// A link's recorded inputs.
pub const fn cues(link: &str) -> &str {
    value_of(link, "cues", "")
}
