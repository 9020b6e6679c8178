//! The fields of the first step, and the requests that a typed text stands for.

/// A list has at most so many numbers.
const LIST_MAX: usize = 40;

/// The action for a value, in text form. The error names the limit.
pub type ToAction = fn(&str) -> Result<String, String>;

/// A field for the user's own value, with its buttons.
#[derive(Clone, Copy, Debug)]
pub struct Field {
    /// What is typed: “Your key”.
    pub label: &'static str,
    /// What the field holds at first, so that one press is enough.
    pub example: &'static str,
    /// How the text is read.
    pub typed: Typed,
    /// What each button says, and what it does. The key *Enter* presses the first that takes the text.
    pub buttons: &'static [(&'static str, ToAction)],
}

/// What a field holds. A page turns the digits of any script into ASCII, except in a text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Typed {
    /// A text, which stays as it is.
    Text,
    /// One number.
    Number,
    /// Numbers or ranges, each of which is a request.
    Numbers,
}

impl Field {
    /// The actions for a press on a button.
    ///
    /// # Errors
    /// When that button does not take the text. The sentence says what it takes.
    pub fn press(&self, button: usize, text: &str) -> Result<Vec<String>, String> {
        let (to_action, text) = (self.buttons[button].1, text.trim());
        let whole = to_action(text).map(|action| vec![action]);
        let parts = text.split([' ', '\t', ',', ';']).filter(|part| !part.is_empty());
        let parts = Vec::from_iter(parts);
        // “1,000” is one number.
        let is_grouped = parts.iter().skip(1).any(|part| part.len() == 3 && part.starts_with('0'));
        if whole.is_ok() || self.typed != Typed::Numbers || parts.is_empty() || is_grouped {
            return whole;
        }
        if parts.len() > LIST_MAX {
            return Err(format!("Type at most {LIST_MAX} numbers at once."));
        }
        parts.into_iter().map(to_action).collect()
    }

    /// The actions for the key *Enter*.
    ///
    /// # Errors
    /// When no button takes the text. The sentence is that of the first.
    pub fn enter(&self, text: &str) -> Result<Vec<String>, String> {
        let mut presses = (0..self.buttons.len()).map(|button| self.press(button, text));
        presses.find(Result::is_ok).unwrap_or_else(|| self.press(0, text))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: Field = Field {
        label: "Key",
        example: "1",
        typed: Typed::Numbers,
        buttons: &[
            ("Put", |key| {
                key.parse::<u8>().map(|key| format!("put {key}")).or(Err("A key.".into()))
            }),
            ("Scan", |keys| {
                keys.contains('-').then(|| format!("scan {keys}")).ok_or("A range.".into())
            }),
        ],
    };

    #[test]
    fn a_list_is_one_request_for_each_number_or_none_at_all() {
        for list in ["5, 15, 25", "5 15 25", "5;15;25;", " 5,15,\t25 "] {
            assert_eq!(KEYS.enter(list).unwrap(), ["put 5", "put 15", "put 25"]);
        }
        for wrong in ["5, x", "1,000", "", ","] {
            assert_eq!(KEYS.enter(wrong).unwrap_err(), "A key.");
        }
        assert!(KEYS.enter(&"1 ".repeat(41)).unwrap_err().contains("at most 40"));
        assert!(Field { typed: Typed::Number, ..KEYS }.enter("5, 15").is_err());
    }

    #[test]
    fn enter_presses_the_button_that_takes_the_text() {
        assert_eq!(KEYS.enter("20-60").unwrap(), ["scan 20-60"]);
        assert_eq!(KEYS.press(0, "20-60").unwrap_err(), "A key.");
    }
}
