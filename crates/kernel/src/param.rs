//! Parameters: every scalar parameter, once. Slider, link, command line and test ranges come from
//! this one list.

use crate::decimal::thousands;
use std::fmt;

/// One parameter of a lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Param {
    /// Its key in links and on the command line, in kebab-case.
    pub key: &'static str,
    /// What a page calls it.
    pub label: &'static str,
    /// Its unit; empty for a pure number.
    pub unit: &'static str,
    /// One sentence that says what it does.
    pub help: &'static str,
    /// The values that it takes.
    pub range: Range,
    /// Its value unless it is turned.
    pub default: i64,
    /// Where a page lists it.
    pub rank: Rank,
    /// What a page calls each value of a choice. Empty where the names in links are words already.
    pub labels: &'static [&'static str],
    /// The words that stand for label and value where 0 is no amount, such as “no timeout”.
    pub zero: &'static str,
}

/// Where a page lists a parameter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rank {
    /// Beside the picture.
    Major,
    /// Under *More*.
    Minor,
    /// Nowhere, because a preset or an editor sets it. Such parameters come last.
    Hidden,
}

/// The values that a parameter takes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Range {
    /// Whole numbers from the first to the second, both included; the slider is even.
    Linear(i64, i64),
    /// Whole numbers from the first (at least 1) to the second; the slider is logarithmic.
    Log(i64, i64),
    /// One of these; the value is the index.
    Choice(&'static [&'static str]),
    /// Off (0) or on (1).
    Switch,
}

impl Range {
    /// The least and the greatest value.
    pub fn bounds(&self) -> (i64, i64) {
        match self {
            Range::Linear(low, high) | Range::Log(low, high) => (*low, *high),
            Range::Choice(names) => (0, names.len() as i64 - 1),
            Range::Switch => (0, 1),
        }
    }
}

impl Param {
    /// A minor switch without words.
    pub const NONE: Param = Param {
        key: "",
        label: "",
        unit: "",
        help: "",
        range: Range::Switch,
        default: 0,
        rank: Rank::Minor,
        labels: &[],
        zero: "",
    };

    /// A value as a reader sees it.
    pub fn in_words(&self, value: i64) -> String {
        let label = usize::try_from(value).ok().and_then(|index| self.labels.get(index));
        label.map_or_else(|| self.write(value), |label| (*label).to_owned())
    }

    /// The parameter with a value, as a reader sees them: “keys: 10,000”, “resend: never”, “no timeout”.
    pub fn setting(&self, value: i64) -> String {
        if value == 0 && !self.zero.is_empty() {
            return self.zero.to_owned();
        }
        let text = match self.range {
            Range::Linear(..) | Range::Log(..) => thousands(&value.to_string()),
            Range::Choice(_) | Range::Switch => self.in_words(value),
        };
        // Only a unit of one whole word has a singular: “rows”, but not “ms” or “requests/s”.
        let is_word =
            |unit: &&str| unit.len() > 2 && unit.bytes().all(|it| it.is_ascii_lowercase());
        let singular = self.unit.strip_suffix('s').filter(|unit| value == 1 && is_word(unit));
        let unit = singular.unwrap_or(self.unit);
        [self.label, ": ", &text, if unit.is_empty() { "" } else { " " }, unit].concat()
    }

    /// The value in the form that a link carries.
    pub fn write(&self, value: i64) -> String {
        match self.range {
            Range::Choice(names) => {
                let index = usize::try_from(value).unwrap_or(0).min(names.len() - 1);
                names[index].to_owned()
            }
            Range::Switch => if value == 0 { "off" } else { "on" }.to_owned(),
            Range::Linear(..) | Range::Log(..) => value.to_string(),
        }
    }

    /// Reads what [`Param::write`] wrote.
    ///
    /// # Errors
    /// When the text is no value of this parameter; the error says what would be.
    pub fn read(&self, text: &str) -> Result<i64, ParamError> {
        let value = match self.range {
            Range::Choice(names) => names.iter().position(|name| *name == text).map(|i| i as i64),
            Range::Switch => match text {
                "off" => Some(0),
                "on" => Some(1),
                _ => None,
            },
            Range::Linear(low, high) | Range::Log(low, high) => {
                text.parse().ok().filter(|value| (low..=high).contains(value))
            }
        };
        let given = || text.chars().take(40).collect();
        value.ok_or_else(|| ParamError { key: self.key, range: self.range, given: given() })
    }
}

/// A text that is no value of a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParamError {
    /// The parameter's key.
    pub key: &'static str,
    /// What it takes.
    pub range: Range,
    /// The text, cut to 40 characters.
    pub given: String,
}

impl fmt::Display for ParamError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ParamError { key, range, given } = self;
        write!(f, "{key} cannot be “{given}”: it is ")?;
        match range {
            Range::Linear(low, high) | Range::Log(low, high) => {
                write!(f, "a whole number from {low} to {high}")
            }
            Range::Choice(names) => write!(f, "one of {}", names.join(", ")),
            Range::Switch => write!(f, "on or off"),
        }
    }
}

impl std::error::Error for ParamError {}
