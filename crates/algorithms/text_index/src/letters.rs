//! What a single letter means to a search. The build script applies these rules too.

use unicode_normalization::{UnicodeNormalization, char::decompose_compatible};

/// What UAX #29 keeps within a word, though other keyboards type ASCII's punctuation or a space for it.
pub(crate) fn is_punctuation(letter: char) -> bool {
    // Apostrophes, also those of Ukrainian, Uzbek, Hawaiian and Hebrew.
    matches!(letter, '‘' | '’' | '\u{2b9}'..='\u{2bf}' | '\u{5f3}' | '\u{5f4}' | '\u{a78c}')
        // Catalan's dot, Arabic's commas, and the narrow space of French.
        || matches!(letter, '·' | '\u{60c}' | '\u{66b}' | '\u{66c}' | '\u{202f}')
        || matches!(letter, '＇' | '，' | '．' | '：' | '；' | '＿')
}

/// Writes the term of a word. In lower case, that is the word as people type it in a search.
pub(crate) fn normalize(word: &str, is_lower_case: bool, term: &mut String) {
    term.clear();
    for letter in word.chars().filter(|letter| !is_invisible(*letter)) {
        if is_lower_case {
            decompose_compatible(letter, |part| {
                part.to_lowercase().for_each(|lower| fold(lower, term));
            });
        } else {
            term.push(letter);
        }
    }
    if !unicode_normalization::is_nfc(term) {
        *term = term.nfc().collect();
    }
}

/// Soft hyphens, joiners, marks of direction, and variation selectors.
pub(crate) fn is_invisible(letter: char) -> bool {
    matches!(letter, '\u{ad}' | '\u{61c}' | '\u{feff}')
        || matches!(letter, '\u{200c}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
        || matches!(letter, '\u{fe00}'..='\u{fe0f}' | '\u{e0100}'..='\u{e01ef}')
}

/// Appends a decomposed lower-case letter as people type it in a search. The marks of Japanese and of the
/// scripts of India stay, because they make other letters.
pub(crate) fn fold(letter: char, term: &mut String) {
    match letter {
        // “й” is a letter of its own.
        '\u{306}' if term.ends_with('и') => term.push(letter),
        // Accents.
        '\u{300}'..='\u{36f}' => {}
        // Hebrew's points.
        '\u{591}'..='\u{5bd}' | '\u{5bf}' | '\u{5c1}' | '\u{5c2}' | '\u{5c7}' => {}
        // Arabic's stretching stroke and vowel marks.
        '\u{640}' | '\u{64b}'..='\u{65f}' | '\u{670}' => {}
        '\u{610}'..='\u{61a}' | '\u{6d6}'..='\u{6ed}' => {}
        // The keyboards of Persian and Urdu have their own yeh, kaf and heh. Arabic is often typed without the dots
        // of a final yeh or teh marbuta.
        '\u{6cc}' | '\u{649}' | '\u{6d2}' => term.push('\u{64a}'),
        '\u{6a9}' | '\u{6aa}' => term.push('\u{643}'),
        '\u{629}' | '\u{6be}' | '\u{6c1}' | '\u{6c3}' | '\u{6d5}' => term.push('\u{647}'),
        // Alef wasla.
        '\u{671}' => term.push('\u{627}'),
        // Yiddish ligatures.
        '\u{5f0}' => term.push_str("\u{5d5}\u{5d5}"),
        '\u{5f1}' => term.push_str("\u{5d5}\u{5d9}"),
        '\u{5f2}' => term.push_str("\u{5d9}\u{5d9}"),
        // Malayalam's chillu letters are also typed as a consonant with a virama.
        '\u{d7a}'..='\u{d7f}' => {
            let consonants = ['\u{d23}', '\u{d28}', '\u{d30}', '\u{d32}', '\u{d33}', '\u{d15}'];
            term.extend([consonants[letter as usize - 0xd7a], '\u{d4d}']);
        }
        'ß' => term.push_str("ss"),
        'æ' => term.push_str("ae"),
        'œ' => term.push_str("oe"),
        'ø' => term.push('o'),
        'ł' => term.push('l'),
        'đ' | 'ð' => term.push('d'),
        'ħ' => term.push('h'),
        'ı' => term.push('i'),
        'ς' => term.push('σ'),
        _ => term.push(digit(letter).unwrap_or(letter)),
    }
}

/// The ASCII digit for one of Arabic, Persian, the scripts of India, Thai, Lao, Tibetan, Myanmar or Khmer.
fn digit(letter: char) -> Option<char> {
    let code = u32::from(letter);
    let value = match code {
        0x966..=0xdef => (code & 0x7f).checked_sub(0x66)?,
        _ if matches!(code >> 4, 0x66 | 0x6f | 0xe5 | 0xed | 0xf2 | 0x104 | 0x17e) => code & 0xf,
        _ => return None,
    };
    char::from_digit(value, 10)
}
