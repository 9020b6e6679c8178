//! The analyzer for a small download.

use std::ops::Range;

use crate::analysis::{Analyzer, Form};
use crate::letters::{fold, is_invisible, is_punctuation};

// The lower-case letters that Unicode decomposes, the term of each, and the ranges of combining marks.
include!(concat!(env!("OUT_DIR"), "/tables.rs"));

/// An analyzer whose tables take only a few kilobytes. A word is a run of letters and digits of any script, with their
/// marks. It expects composed letters (NFC), and gives them the terms of [`Unicode`](crate::Unicode). But in a script
/// without spaces, a whole run is one word.
///
/// ```
/// # use text_index::{Analyzer, Form, Simple};
/// let mut terms = Vec::new();
/// Simple(Form::LowerCase).analyze("L’Été—Москва", &mut |term, _| terms.push(term.to_owned()));
/// assert_eq!(terms, ["l", "ete", "москва"]);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Simple(pub Form);

impl Analyzer for Simple {
    fn analyze(&self, text: &str, term: &mut dyn FnMut(&str, Range<usize>)) {
        let (mut scratch, mut end) = (String::new(), 0);
        while let Some(start) = text[end..].find(is_letter).map(|at| end + at) {
            let is_inside = |it| is_letter(it) || is_mark(it) || is_invisible(it);
            end = text[start..].find(|it| !is_inside(it)).map_or(text.len(), |at| start + at);
            let word = &text[start..end];
            scratch.clear();
            for letter in word.chars().filter(|it| !is_invisible(*it)) {
                match self.0 {
                    Form::AsWritten => scratch.push(letter),
                    _ => letter.to_lowercase().for_each(|it| push_plain(it, &mut scratch)),
                }
            }
            // Each word has a term in each form, also one of vowel marks alone.
            self.0.emit(if scratch.is_empty() { word } else { &scratch }, start..end, term);
        }
    }
}

fn is_letter(letter: char) -> bool {
    letter.is_alphanumeric() && !is_punctuation(letter)
}

fn is_mark(letter: char) -> bool {
    let code = u32::from(letter);
    let nth = MARKS.partition_point(|[_, last]| u32::from(*last) < code);
    MARKS.get(nth).is_some_and(|[first, _]| u32::from(*first) <= code)
}

/// Appends a lower-case letter without its accents.
fn push_plain(letter: char, term: &mut String) {
    let Ok(nth) = COMPOSED.binary_search_by_key(&u32::from(letter), |it| u32::from(*it)) else {
        return fold(letter, term);
    };
    let units = TERMS[nth].into_iter().take_while(|unit| *unit != 0);
    term.extend(char::decode_utf16(units).flatten());
}
