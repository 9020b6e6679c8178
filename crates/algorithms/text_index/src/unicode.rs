//! The analyzer for all scripts.

use std::ops::Range;

use unicode_segmentation::UnicodeSegmentation;

use crate::analysis::{Analyzer, Form, runs};
use crate::letters::{is_punctuation, normalize};

/// An analyzer for any script. On ASCII text it agrees with [`Simple`](crate::Simple).
///
/// Words end at Unicode's word boundaries (UAX #29), and also at apostrophes and ASCII punctuation, so that
/// “été” finds “l’été”. In Chinese, Japanese, Korean and Thai each character is a term, and a query finds a
/// word as a phrase. Composed and decomposed letters give the same term. In lower case, so do the letters and digits
/// that keyboards type differently.
///
/// ```
/// # use text_index::{Analyzer, Form, Unicode};
/// let mut terms = Vec::new();
/// Unicode(Form::LowerCase).analyze("L’Été à Москва, 東京", &mut |term, _| terms.push(term.to_owned()));
/// assert_eq!(terms, ["l", "ete", "a", "москва", "東", "京"]);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Unicode(pub Form);

impl Analyzer for Unicode {
    fn analyze(&self, text: &str, term: &mut dyn FnMut(&str, Range<usize>)) {
        let mut scratch = String::new();
        words(text, &mut |at| self.emit(&text[at.clone()], at, &mut scratch, term));
    }
}

impl Unicode {
    /// Passes on the term of a word, if it has one.
    pub(crate) fn emit(
        self,
        word: &str,
        at: Range<usize>,
        scratch: &mut String,
        term: &mut dyn FnMut(&str, Range<usize>),
    ) {
        if word.is_ascii() && !word.is_empty() {
            return self.0.emit(self.0.ascii_case(word, scratch), at, term);
        }
        normalize(word, self.0 != Form::AsWritten, scratch);
        if !scratch.is_empty() {
            self.0.emit(scratch, at, term);
        }
    }
}

/// Calls `found` with the bytes of each word.
pub(crate) fn words(text: &str, found: &mut impl FnMut(Range<usize>)) {
    for at in runs(text) {
        let run = &text[at.clone()];
        if run.is_ascii() {
            found(at);
            continue;
        }
        let mut part = |part: &str| {
            let start = part.as_ptr().addr() - text.as_ptr().addr();
            found(start..start + part.len());
        };
        for word in run.split(is_punctuation).flat_map(str::unicode_words) {
            if word.chars().any(is_syllable) {
                word.graphemes(true).for_each(&mut part);
            } else {
                part(word);
            }
        }
    }
}

/// Katakana and Hangul. UAX #29 keeps their runs whole, which would hide a word in a compound or before a particle.
pub(crate) fn is_syllable(letter: char) -> bool {
    matches!(letter, '\u{30a0}'..='\u{30ff}' | '\u{ff66}'..='\u{ff9f}') || is_hangul(letter)
}

pub(crate) fn is_hangul(letter: char) -> bool {
    matches!(letter, '\u{1100}'..='\u{11ff}' | '\u{ac00}'..='\u{d7ff}')
}
