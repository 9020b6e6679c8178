//! User names: those that a reader types, those of a run, and sets of them.

use std::cmp::Ordering;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The first names that sign up. The others are `user16`, `user17` and so on.
pub const MEMBERS: [&str; 16] = [
    "ann", "bob", "cat", "dan", "eve", "fay", "gus", "hal", "ivy", "jon", "kim", "lea", "max",
    "ned", "oli", "pam",
];
pub const MEMBER_PREFIX: &str = "user";
/// The first free names that visitors ask for. The others are these with a number.
const STRANGERS: [&str; 12] =
    ["zoe", "mia", "tom", "uma", "sam", "ray", "liv", "kai", "ben", "amy", "ian", "eli"];
pub const LETTERS_MAX: usize = 16;
/// So many names can differ from those at the start.
pub const CHANGES_MAX: usize = 64;

/// A user name in lower case. Two names are one if their capitals are the same: “straße” and “strasse”.
#[derive(Clone, Debug)]
pub struct Name {
    /// The spelling that all its forms share.
    folded: Rc<str>,
    shown: Rc<str>,
}

impl PartialEq for Name {
    fn eq(&self, other: &Name) -> bool {
        self.folded == other.folded
    }
}

impl Eq for Name {}

impl PartialOrd for Name {
    fn partial_cmp(&self, other: &Name) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Name {
    fn cmp(&self, other: &Name) -> Ordering {
        self.folded.cmp(&other.folded)
    }
}

impl Hash for Name {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.folded.hash(hasher);
    }
}

impl Name {
    /// A typed name, unless it is empty, too long, or has a control character.
    pub fn read(text: &str) -> Option<Name> {
        let text = text.trim();
        let fits =
            (1..=LETTERS_MAX).contains(&text.chars().count()) && !text.contains(char::is_control);
        // Unicode's small “İ” is an “i” with a second dot.
        let shown = text.to_lowercase().replace("i\u{307}", "i");
        fits.then(|| Name {
            folded: shown.to_uppercase().to_lowercase().into(),
            shown: shown.into(),
        })
    }

    /// A name of small ASCII letters and digits.
    fn plain(text: Rc<str>) -> Name {
        Name { folded: text.clone(), shown: text }
    }

    pub fn member(nth: u32) -> Name {
        Name::plain(
            MEMBERS
                .get(nth as usize)
                .map_or_else(|| format!("{MEMBER_PREFIX}{nth}").into(), |name| (*name).into()),
        )
    }

    pub fn stranger(nth: u64) -> Name {
        let count = STRANGERS.len() as u64;
        let name = STRANGERS[(nth % count) as usize];
        Name::plain(if nth < count { name.into() } else { format!("{name}{}", nth / count).into() })
    }

    pub fn as_str(&self) -> &str {
        &self.shown
    }

    /// What the filter hashes.
    pub fn bytes(&self) -> &[u8] {
        self.folded.as_bytes()
    }

    /// The inverse of [`Name::member`].
    fn member_number(&self) -> Option<u32> {
        let first = MEMBERS.iter().position(|name| **name == *self.folded).map(|nth| nth as u32);
        let other = || {
            self.folded
                .strip_prefix(MEMBER_PREFIX)?
                .parse()
                .ok()
                .filter(|nth| Name::member(*nth) == *self)
        };
        first.or_else(other)
    }
}

impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.shown)
    }
}

/// Names with rising numbers, each written over the one before: a million of them allocate nothing.
pub struct Numbered {
    text: Vec<u8>,
    first_digit: usize,
}

impl Numbered {
    pub fn new(prefix: &str, first: u64) -> Numbered {
        Numbered { text: format!("{prefix}{first}").into_bytes(), first_digit: prefix.len() }
    }

    pub fn bytes(&self) -> &[u8] {
        &self.text
    }

    pub fn advance(&mut self) {
        let mut at = self.text.len();
        while at > self.first_digit {
            at -= 1;
            let digit = &mut self.text[at];
            if *digit < b'9' {
                return *digit += 1;
            }
            *digit = b'0';
        }
        self.text.insert(at, b'1');
    }
}

/// A set of names: the first members, and how the set differs from them.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Names {
    members: u32,
    /// The members that have left and the other names that have come, in ascending order.
    changes: Vec<Name>,
}

impl Names {
    pub fn first(members: u32) -> Names {
        Names { members, changes: Vec::new() }
    }

    fn had(&self, name: &Name) -> bool {
        name.member_number().is_some_and(|nth| nth < self.members)
    }

    pub fn has(&self, name: &Name) -> bool {
        self.had(name) != self.changes.contains(name)
    }

    pub fn has_room_for(&self, name: &Name) -> bool {
        self.changes.len() < CHANGES_MAX || self.changes.contains(name)
    }

    pub fn set(&mut self, name: &Name, is_there: bool) {
        match self.changes.binary_search(name) {
            _ if self.has(name) == is_there => {}
            Ok(at) => _ = self.changes.remove(at),
            Err(at) => self.changes.insert(at, name.clone()),
        }
    }

    pub fn count(&self) -> u32 {
        let left = self.changes.iter().filter(|name| self.had(name)).count();
        self.members + self.changes.len() as u32 - 2 * left as u32
    }

    pub fn iter(&self) -> impl Iterator<Item = Name> {
        let members =
            (0..self.members).map(Name::member).filter(|name| !self.changes.contains(name));
        members.chain(self.changes.iter().filter(|name| !self.had(name)).cloned())
    }
}
