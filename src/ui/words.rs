//! How words are set.

pub use kernel::decimal::thousands;

/// A text with a capital at its start, as a button or a label has it. The page is in English, and
/// the table of all other capitals weighs kilobytes. A name such as “p99” stays as it is.
pub fn capital(text: &str) -> String {
    let mut text = text.to_owned();
    let is_name = text.as_bytes().get(1).is_some_and(u8::is_ascii_digit);
    if let Some(first) = text.get_mut(..1).filter(|_| !is_name) {
        first.make_ascii_uppercase();
    }
    text
}

/// A text as a sentence: a capital at its start, a full stop at its end. A name such as “s2” stays as it is.
pub fn sentence(text: &str) -> String {
    let first = text.split(' ').next().unwrap_or_default();
    let is_name = first.bytes().any(|letter| letter.is_ascii_digit());
    let text = if is_name { text.to_owned() } else { capital(text) };
    if text.ends_with(['.', '?', '!']) { text } else { text + "." }
}

const UNITS: [&str; 14] =
    ["%", "‰", "µs", "ms", "s", "/s", "min", "seconds", "minutes", "hours", "kB", "KB", "MB", "GB"];

/// The words of a text, between which a line may end. A number and its unit are one word.
pub fn words_with_units(text: &str) -> Vec<&str> {
    let (mut words, mut start) = (Vec::new(), 0);
    for (at, _) in text.match_indices(' ') {
        let next =
            text[at + 1..].split([' ', '.', ',', ':', ';', '?', ')']).next().unwrap_or_default();
        let is_number = text[..at].ends_with(|last: char| last.is_ascii_digit());
        if !is_number || !UNITS.contains(&next) {
            words.push(&text[start..at]);
            start = at + 1;
        }
    }
    words.push(&text[start..]);
    words
}

/// A truth as ARIA attributes want it: in words, for their absence means something else.
pub fn truth(is_so: bool) -> &'static str {
    if is_so { "true" } else { "false" }
}

/// A text in which no line breaks between a number and its unit.
pub fn with_units_joined(text: &str) -> String {
    Vec::from_iter(words_with_units(text).into_iter().map(|it| it.replace(' ', "\u{a0}"))).join(" ")
}

/// A lab's title up to its colon or comma.
pub fn short_title(title: &str) -> &str {
    title.split([':', ',']).next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_unit_is_joined_to_its_number() {
        assert_eq!(
            with_units_joined(" 2 shards, 273 ms. Why s? 5 % "),
            " 2 shards, 273\u{a0}ms. Why s? 5\u{a0}% "
        );
    }

    #[test]
    fn a_number_keeps_its_unit() {
        assert_eq!(
            words_with_units("8 shards in 8 s: 32 %."),
            ["8", "shards", "in", "8 s:", "32 %."]
        );
    }

    #[test]
    fn sentences_end_once() {
        assert_eq!(sentence("it is gone"), "It is gone.");
        assert_eq!(sentence("Is it gone?"), "Is it gone?");
        assert_eq!(sentence("s2 is gone"), "s2 is gone.");
        assert_eq!(sentence(""), ".");
    }
}
