//! Reads what people type or paste into a field, by the browser's tables of Unicode.

use js_sys::{JsString, RegExp};
use lab_kit::play::Typed;

/// The text of a field. An accent is one character with its letter. In a number, the digits, dashes and commas of any
/// script and width are those of ASCII.
pub(super) fn read(text: &str, typed: Typed) -> String {
    let text = JsString::from(text.trim());
    if typed == Typed::Text {
        return text.normalize("NFC").into();
    }
    let is =
        |class: &str, letter: char| RegExp::new(class, "u").test(letter.encode_utf8(&mut [0; 4]));
    let ascii = |letter: char| match letter {
        _ if letter.is_ascii() => Some(letter),
        '、' | '،' => Some(','),
        // A Japanese input method writes this for the key “-”.
        'ー' => Some('-'),
        _ if is(r"\p{Dash}", letter) => Some('-'),
        _ if is(r"\p{Cf}", letter) => None,
        // Unicode keeps the decimal digits of each script in a row, from 0 to 9.
        _ => match ('\0'..=letter).rev().take_while(|digit| is(r"\p{Nd}", *digit)).count() {
            0 => Some(letter),
            count => char::from_digit((count as u32 - 1) % 10, 10),
        },
    };
    String::from(text.normalize("NFKC")).chars().filter_map(ascii).collect()
}
