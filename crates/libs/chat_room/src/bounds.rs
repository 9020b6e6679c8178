//! Names and texts that come from outside, within limits.
//!
//! A value of one of these types has been checked: it is not empty, not too long, and holds no
//! characters that would hide or reverse the text beside it.

use std::borrow::Borrow;
use std::fmt;
use std::ops::Deref;
use std::sync::Arc;

/// Why a name or a text is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum OutOfBounds {
    /// It holds nothing but white space.
    #[error("{0} cannot be empty")]
    Empty(&'static str),
    /// It is too long.
    #[error("{what} has at most {most} characters; this one has {length}")]
    TooLong {
        /// What was refused.
        what: &'static str,
        /// The limit.
        most: usize,
        /// How many it has.
        length: usize,
    },
    /// It holds a character that is not allowed.
    #[error("{what} may contain only {takes}; this one has U+{found:04X}")]
    Strange {
        /// What was refused.
        what: &'static str,
        /// What is allowed.
        takes: &'static str,
        /// The first character that is not.
        found: u32,
    },
}

/// The limits of a kind of text.
struct Bounds {
    what: &'static str,
    most: usize,
    takes: &'static str,
    may: fn(char) -> bool,
    /// Never written to a log.
    is_secret: bool,
}

impl Bounds {
    fn check(&self, text: &str) -> Result<(), OutOfBounds> {
        let &Bounds { what, most, takes, may, .. } = self;
        if text.trim().is_empty() {
            return Err(OutOfBounds::Empty(what));
        }
        let length = text.chars().count();
        if length > most {
            return Err(OutOfBounds::TooLong { what, most, length });
        }
        match text.chars().find(|c| !may(*c)) {
            Some(strange) => Err(OutOfBounds::Strange { what, takes, found: strange.into() }),
            None => Ok(()),
        }
    }
}

/// Whether a character is invisible, or reverses the text beside it: controls of the Unicode
/// Bidirectional Algorithm (UAX 9, section 2), and characters without a width. Joiners belong to
/// letters.
fn is_sly(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2028}'..='\u{202e}'
        | '\u{2060}'..='\u{206f}' | '\u{feff}' | '\u{fff0}'..='\u{fffb}' | '\u{e0000}'..='\u{e007f}')
}

fn is_plain(c: char) -> bool {
    !c.is_control() && !is_sly(c)
}

macro_rules! bounded {
    ($(#[$doc:meta])* $name:ident, $bounds:expr) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        #[cfg_attr(feature = "serde", serde(try_from = "String", into = "String"))]
        pub struct $name(Arc<str>);

        impl $name {
            const BOUNDS: Bounds = $bounds;

            /// The most characters that it may have.
            pub const MOST: usize = Self::BOUNDS.most;
        }

        impl TryFrom<&str> for $name {
            type Error = OutOfBounds;

            fn try_from(text: &str) -> Result<$name, OutOfBounds> {
                Self::BOUNDS.check(text)?;
                Ok($name(text.into()))
            }
        }

        impl TryFrom<String> for $name {
            type Error = OutOfBounds;

            fn try_from(text: String) -> Result<$name, OutOfBounds> {
                $name::try_from(text.as_str())
            }
        }

        impl From<$name> for String {
            fn from(text: $name) -> String {
                text.0.as_ref().into()
            }
        }

        impl Deref for $name {
            type Target = str;

            fn deref(&self) -> &str {
                &self.0
            }
        }

        impl Borrow<str> for $name {
            fn borrow(&self) -> &str {
                &self.0
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                if Self::BOUNDS.is_secret { f.write_str("…") } else { fmt::Debug::fmt(&self.0, f) }
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }
    };
}

bounded!(
    /// A room's name: letters and digits of any script, with hyphens and underscores.
    RoomName,
    Bounds {
        what: "a room’s name",
        most: 40,
        takes: "letters, digits, - and _",
        may: |c| c.is_alphanumeric() || matches!(c, '-' | '_'),
        is_secret: false,
    }
);

bounded!(
    /// A member's name.
    Name,
    Bounds {
        what: "a name",
        most: 40,
        takes: "visible characters",
        may: is_plain,
        is_secret: false,
    }
);

bounded!(
    /// The text of a message.
    Text,
    Bounds {
        what: "a text",
        most: 2_000,
        takes: "visible characters and new lines",
        may: |c| matches!(c, '\n' | '\t') || is_plain(c),
        is_secret: false,
    }
);

bounded!(
    /// A member's secret.
    Key,
    Bounds {
        what: "a key",
        most: 64,
        takes: "letters a to z, digits, - and _",
        may: |c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_'),
        is_secret: true,
    }
);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_of_any_script_are_taken() {
        for name in ["Ada", "Ёлка 7", "小明", "ليلى", "👩‍💻", "O’Neil"] {
            assert_eq!(Name::try_from(name).as_deref(), Ok(name));
        }
        for room in ["lobby", "général", "日本語", "team-7_b"] {
            assert_eq!(RoomName::try_from(room).as_deref(), Ok(room));
        }
    }

    #[test]
    fn what_is_refused_says_what_would_be_right() {
        let why = |text: &str| Name::try_from(text).unwrap_err().to_string();
        assert_eq!(why(" \u{3000}"), "a name cannot be empty");
        assert_eq!(why(&"é".repeat(41)), "a name has at most 40 characters; this one has 41");
        assert!(why(&"😀".repeat(41)).ends_with("this one has 41"));
        assert!(why("a\u{202e}b").ends_with("this one has U+202E"));
        assert!(why("a\nb").contains("visible characters"));
        assert!(RoomName::try_from("../etc").unwrap_err().to_string().contains("letters"));
        assert!(Text::try_from("two\nlines").is_ok());
        assert!(Key::try_from("ключ").is_err());
    }

    #[test]
    fn a_secret_stands_in_no_log() {
        assert_eq!(format!("{:?}", Key::try_from("3f9c5a").unwrap()), "…");
    }
}
