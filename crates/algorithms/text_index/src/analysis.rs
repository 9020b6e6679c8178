//! From text to terms.

use std::ops::Range;

use frostem::{Algorithm, Stemmer};

/// A way to turn text into terms. Documents and queries need the same one.
///
/// ```
/// use std::ops::Range;
/// use text_index::{Analyzer, Query};
///
/// /// The whole text is one term.
/// struct Keyword;
///
/// impl Analyzer for Keyword {
///     fn analyze(&self, text: &str, term: &mut dyn FnMut(&str, Range<usize>)) {
///         term(text, 0..text.len());
///     }
/// }
///
/// assert_eq!(Query::parse("C++", &Keyword), Ok(Query::Phrase(vec!["C++".into()])));
/// ```
pub trait Analyzer {
    /// Calls `term` with each term in turn, and with the bytes of `text` that it comes from.
    fn analyze(&self, text: &str, term: &mut dyn FnMut(&str, Range<usize>));
}

/// The form in which a word becomes a term.
///
/// ```
/// # use text_index::{Simple, Form, Query};
/// let parse = |text, form| Query::parse(text, &Simple(form));
/// assert_ne!(parse("Winds", Form::LowerCase), parse("wind", Form::LowerCase));
/// assert_eq!(parse("Winds", Form::Stemmed), parse("wind", Form::Stemmed));
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Form {
    /// With its capitals and accents.
    AsWritten,
    /// In lower case, and without accents.
    LowerCase,
    /// In lower case, and without its ending, by Snowball's stemmer for English.
    Stemmed,
}

impl Form {
    /// The word with its ASCII letters in this form's case.
    pub(crate) fn ascii_case<'a>(self, word: &'a str, scratch: &'a mut String) -> &'a str {
        if self == Form::AsWritten || !word.bytes().any(|byte| byte.is_ascii_uppercase()) {
            return word;
        }
        word.clone_into(scratch);
        scratch.make_ascii_lowercase();
        scratch
    }

    /// Passes on a word that has the right case, or its stem.
    pub(crate) fn emit(
        self,
        word: &str,
        at: Range<usize>,
        term: &mut dyn FnMut(&str, Range<usize>),
    ) {
        match self {
            Form::Stemmed => term(&Stemmer::new(Algorithm::English).stem(word), at),
            Form::AsWritten | Form::LowerCase => term(word, at),
        }
    }
}

/// The byte ranges between ASCII spaces and punctuation.
pub(crate) fn runs(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_inside = |byte: &u8| byte.is_ascii_alphanumeric() || !byte.is_ascii();
    let (bytes, mut end) = (text.as_bytes(), 0);
    std::iter::from_fn(move || {
        let start = end + bytes[end..].iter().position(is_inside)?;
        end = start + bytes[start..].iter().take_while(|byte| is_inside(byte)).count();
        Some(start..end)
    })
}
