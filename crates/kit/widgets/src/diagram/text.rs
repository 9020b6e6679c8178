//! A user's text in a picture: how wide it is in any script, and how it is shortened without losing what tells it
//! from another.
//!
//! [`Label::width`](super::Label::width) measures by these rules, so a box is never sized by a count of letters.
//! [`Label::abbreviated`](super::Label::abbreviated) shortens a text for a label's font.

use unicode_width::UnicodeWidthChar;

/// The width of a letter in a wide font, as a share of the font's size.
pub(super) fn em(letter: char, is_mono: bool) -> f64 {
    match (letter, letter.width()) {
        (_, Some(0)) => 0.0,
        (_, Some(2)) if letter.is_alphanumeric() => 1.0,
        (_, Some(2)) => 1.25,
        _ if !letter.is_ascii() && !letter.is_alphabetic() => 0.84,
        // Beyond Cyrillic, a browser takes the letters from another font.
        ('\u{530}'.., _) => 1.05,
        _ if is_mono => 0.61,
        ('\u{370}'.., _) => {
            if letter.is_uppercase() {
                0.95
            } else {
                0.75
            }
        }
        ('i' | 'j' | 'l' | 'I' | ' ' | '.' | ',' | ':' | ';' | '\'', _) => 0.31,
        ('f' | 'r' | 't' | '-' | '(' | ')' | '[' | ']' | '/' | '!', _) => 0.4,
        ('m' | 'w' | 'M' | 'W' | '%', _) => 0.93,
        _ if letter.is_uppercase() => 0.7,
        _ => 0.62,
    }
}

/// The longest form of a text that `fits`, with “…” for what is left out. It keeps the part in which the text differs
/// from the `others`, which may include the text itself: “customer-1” beside “customer-2” becomes “cus…r-1”.
pub fn abbreviate(text: &str, others: &[&str], fits: impl Fn(&str) -> bool) -> String {
    if fits(text) {
        return text.to_owned();
    }
    // A mark stays with its letter.
    let starts = text.char_indices().filter(|(_, letter)| letter.width() != Some(0));
    let starts = Vec::from_iter(starts.map(|(at, _)| at).chain([text.len()]));
    let (count, others) = (starts.len() - 1, others.iter().filter(|other| **other != text));
    let mut longest = None;
    for kept in (1..count).rev() {
        let ends = (0..=kept).map(|nth| (nth + kept / 2) % (kept + 1)).map(|head| {
            let (head, tail) = (&text[..starts[head]], &text[starts[count - kept + head]..]);
            let is_like = |other: &&str| other.starts_with(head) && other.ends_with(tail);
            ([head, "…", tail].concat(), others.clone().any(is_like))
        });
        let middles = (1..count - kept).map(|first| {
            let part = &text[starts[first]..starts[first + kept]];
            (["…", part, "…"].concat(), others.clone().any(|other| other.contains(part)))
        });
        for (short, is_ambiguous) in ends.chain(middles).filter(|(short, _)| fits(short)) {
            if !is_ambiguous {
                return short;
            }
            longest.get_or_insert(short);
        }
    }
    longest.unwrap_or_else(|| "…".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::circle::Place;
    use crate::diagram::label;

    #[test]
    fn texts_that_differ_stay_different() {
        for texts in [
            ["customer-1", "customer-2", "customer-11"],
            ["1-customer", "2-customer", "3-customer"],
            ["order-a-2027", "order-b-2027", "order-c-2027"],
            ["東京都の顧客一号店", "東京都の顧客二号店", "東京都の顧客三号店"],
        ] {
            let short = texts.map(|text| abbreviate(text, &texts, |it| it.chars().count() <= 5));
            assert!(short.iter().all(|it| it.chars().count() == 5), "{short:?}");
            assert!(
                short[0] != short[1] && short[1] != short[2] && short[0] != short[2],
                "{short:?}"
            );
        }
        assert_eq!(abbreviate("customer-1", &[], |it| it.chars().count() <= 7), "cus…r-1");
    }

    #[test]
    fn a_chinese_letter_is_as_wide_as_the_font_is_high_and_a_mark_has_no_width() {
        let width = |text: &str| label(Place::new(0.0, 0.0), text).mono().width();
        assert_eq!((width("你好"), width("e\u{301}")), (26.0, width("e")));
    }
}
