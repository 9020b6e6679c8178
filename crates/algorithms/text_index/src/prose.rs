//! The analyzer for running text, which also reads what stands between words.

use std::cell::Cell;
use std::ops::Range;

use crate::analysis::{Analyzer, Form};
use crate::letters::is_invisible;
use crate::marks::{DIVIDED, GAP};
use crate::unicode::{Unicode, is_hangul, is_syllable, words};

const SOFT_HYPHEN: char = '\u{ad}';
/// What may divide a word at the end of a line. Text recognition writes `¬`.
const HYPHENS: [char; 7] = ['-', SOFT_HYPHEN, '\u{2010}', '\u{2011}', '\u{58a}', '\u{2e17}', '¬'];
/// Persian has it between the parts of a word. Many people type a space there, or nothing.
const NON_JOINER: char = '\u{200c}';
const LINE_ENDS: [char; 6] = ['\n', '\r', '\u{b}', '\u{c}', '\u{85}', '\u{2028}'];

/// An analyzer for text in lines, such as that of a PDF. Its words are those of [`Unicode`].
///
/// A word that a hyphen divides at the end of a line is found as a whole. It may be a compound, so its parts are
/// found too. In scripts without spaces, a word may go on in the next line, but not after punctuation.
/// Some of its terms are [marks](crate::is_mark).
///
/// ```
/// # use text_index::{Buffer, Form, Formula, Prose, Query, Ranking, Search};
/// let (analyzer, mut buffer) = (Prose(Form::LowerCase), Buffer::default());
/// buffer.add(1, "Repli-\ncation helps. 东北。京剧", &analyzer);
/// let segments = [buffer.flush()];
/// let hits = |query| {
///     let query = Query::parse(query, &analyzer).unwrap();
///     Search::new(&segments, &query, Ranking::new(Formula::Count)).top(1).total
/// };
/// assert_eq!([hits("\"replication helps\""), hits("京剧"), hits("北京")], [1, 1, 0]);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Prose(pub Form);

impl Prose {
    /// Whether a text ends with what may be the first part of a divided word. A long text is best cut elsewhere.
    pub fn ends_divided(text: &str) -> bool {
        let text = text.trim_end().trim_end_matches(|it: char| it.is_ascii_digit());
        text.trim_end().strip_suffix(HYPHENS).is_some_and(ends_with_letter)
    }
}

impl Analyzer for Prose {
    fn analyze(&self, text: &str, term: &mut dyn FnMut(&str, Range<usize>)) {
        // Not every word gives a term, and a gap stands only between two terms.
        let (is_gap, mut has_begun) = (Cell::new(false), false);
        let term = &mut |word: &str, at: Range<usize>| {
            if is_gap.take() && has_begun {
                term(GAP, at.start..at.start);
            }
            has_begun = true;
            term(word, at);
        };
        let mut out = Emitter { text, analyzer: Unicode(self.0), scratch: String::new(), term };
        // A word waits until the next one shows whether it goes on.
        let (mut waiting, mut before): (Option<Range<usize>>, _) = (None, None);
        words(text, &mut |at| {
            if waiting.as_ref().is_some_and(|first| is_page_number(text, first, &at)) {
                return;
            }
            match waiting.take() {
                Some(first) if is_divided(text, &first, &at) => {
                    let is_soft = text[first.clone()].ends_with(SOFT_HYPHEN);
                    out.divided(first, at.clone(), !is_soft);
                }
                first => {
                    if let Some(first) = first {
                        out.word(first);
                    }
                    is_gap.set(
                        is_gap.get() || before.as_ref().is_some_and(|it| has_gap(text, it, &at)),
                    );
                    waiting = Some(at.clone());
                }
            }
            before = Some(at);
        });
        if let Some(last) = waiting {
            out.word(last);
        }
    }
}

/// Emits the words of a text as terms.
struct Emitter<'a> {
    text: &'a str,
    analyzer: Unicode,
    scratch: String,
    term: &'a mut dyn FnMut(&str, Range<usize>),
}

impl Emitter<'_> {
    fn word(&mut self, at: Range<usize>) {
        let word = &self.text[at.clone()];
        if !word.is_ascii()
            && let Some((first, second)) = word.split_once(NON_JOINER)
        {
            let parts = (at.start..at.start + first.len(), at.end - second.len()..at.end);
            return self.divided(parts.0, parts.1, true);
        }
        self.analyzer.emit(word, at, &mut self.scratch, self.term);
    }

    fn divided(&mut self, first: Range<usize>, second: Range<usize>, are_parts_words: bool) {
        let parts = [first.clone(), second.clone()].map(|at| &self.text[at]);
        let words = [
            (&*parts.concat(), first.start..second.end),
            (parts[0], first.clone()),
            (parts[1], second),
        ];
        let mut terms = Vec::new();
        for (word, at) in words {
            let mut keep = |term: &str, at| terms.push((term.to_owned(), at));
            self.analyzer.emit(word, at, &mut self.scratch, &mut keep);
        }
        // A part gives no term if it has only vowel marks.
        if are_parts_words && terms.len() == 3 {
            (self.term)(DIVIDED, first.start..first.start);
        } else {
            terms.truncate(1);
        }
        terms.into_iter().for_each(|(term, at)| (self.term)(&term, at));
    }
}

/// Whether a number is a page number inside a word that continues on the next page.
fn is_page_number(text: &str, first: &Range<usize>, number: &Range<usize>) -> bool {
    text[number.clone()].starts_with(|it: char| it.is_ascii_digit())
        && is_divided(
            text,
            first,
            &(text.len() - text[number.end..].trim_start().len()..text.len()),
        )
}

/// Whether a hyphen and a line end stand between the letters of two words. A page's end may have its number.
fn is_divided(text: &str, first: &Range<usize>, second: &Range<usize>) -> bool {
    let (word, next) = (text[first.clone()].trim_end_matches(SOFT_HYPHEN), &text[second.clone()]);
    let space = text[first.start + word.len()..second.start].strip_prefix(HYPHENS);
    let is_break = |space: &str| match space.trim() {
        "" => space.contains(LINE_ENDS),
        number => space.contains('\u{c}') && number.bytes().all(|it| it.is_ascii_digit()),
    };
    space.is_some_and(is_break)
        && ends_with_letter(word)
        && next.starts_with(char::is_alphabetic)
        && !word.starts_with(is_unspaced)
        && !next.starts_with(is_unspaced)
}

fn ends_with_letter(word: &str) -> bool {
    let last = word.chars().rfind(|it| !unicode_normalization::char::is_combining_mark(*it));
    last.is_some_and(char::is_alphabetic)
}

/// Whether what stands between two terms ends a word of a script without spaces.
fn has_gap(text: &str, first: &Range<usize>, second: &Range<usize>) -> bool {
    let [left, right] = [first, second].map(|at| text[at.start..].starts_with(is_unspaced));
    let between = &text[first.end..second.start];
    if !left && !right || between.is_empty() {
        return false;
    }
    // A dot divides a name in Katakana, and Tibetan has one after each syllable.
    let is_katakana = text[first.start..].starts_with(|it| matches!(it, 'ァ'..='ー' | 'ｦ'..='ﾟ'));
    let is_inside = |it: char| {
        is_invisible(it)
            || "\u{200b}\u{f0b}\u{f0c}".contains(it)
            || is_katakana && "・･".contains(it)
    };
    let between = between.trim_matches(is_inside);
    if !between.trim().is_empty() {
        return true;
    }
    if between.is_empty() || !left || !right || between.contains('\u{c}') {
        return false;
    }
    if between.contains(LINE_ENDS) {
        // An empty line or a wide indent begins a paragraph.
        return ['\n', '\r'].iter().any(|end| between.matches(*end).count() > 1)
            || between.ends_with('\u{3000}');
    }
    // Text recognition puts a space after every character. In Korean, a single syllable may be a word.
    let is_spread = between == " "
        && !text[..first.start].ends_with(is_unspaced)
        && !text[second.end..].starts_with(is_unspaced);
    !is_spread || text[first.start..].starts_with(is_hangul)
}

/// Letters of scripts whose terms are characters or syllables.
fn is_unspaced(letter: char) -> bool {
    is_syllable(letter)
        // Thai, Lao, Tibetan, Myanmar; Khmer; the Tai scripts.
        || matches!(letter, '\u{e00}'..='\u{109f}' | '\u{1780}'..='\u{17ff}')
        || matches!(letter, '\u{1950}'..='\u{19df}' | '\u{1a20}'..='\u{1aaf}')
        // Hiragana and Chinese characters.
        || matches!(letter, '々'..='〇' | '\u{3041}'..='\u{309f}' | '\u{3400}'..='\u{9fff}')
        || matches!(letter, '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}
