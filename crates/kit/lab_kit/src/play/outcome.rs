//! The sentence that says what has become of the user's latest request.

use kernel::{Said, Tone};

/// What has become of the user's latest request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// It names the request and its result. If the system survived a fault, it says what saved it.
    pub text: String,
    /// Whether it went well, waits, or did harm.
    pub tone: Tone,
    /// False while the request is under way.
    pub is_final: bool,
    /// The words with which the request's label in the picture begins.
    pub mark: Option<String>,
}

impl Outcome {
    /// A request that is under way.
    pub fn pending(text: &str) -> Outcome {
        Outcome { is_final: false, ..Outcome::new(Tone::Plain, text) }
    }

    /// A result. Its first letter becomes a capital.
    pub fn new(tone: Tone, text: &str) -> Outcome {
        let mut letters = text.chars();
        let text = letters.next().into_iter().flat_map(char::to_uppercase).chain(letters).collect();
        Outcome { text, tone, is_final: true, mark: None }
    }

    /// A change that no request has met yet, and what to try now.
    pub fn of_change(said: &Said, advice: &str) -> Outcome {
        Outcome::new(said.tone, &[&said.text, ". ", advice].concat())
    }

    /// The same with a mark on a label of the picture.
    #[must_use]
    pub fn marking(self, label: impl Into<String>) -> Outcome {
        Outcome { mark: Some(label.into()), ..self }
    }
}
