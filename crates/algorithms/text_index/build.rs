//! Derives the two small tables of `src/simple.rs` from Unicode's, which take 90 KB of a download.

#![allow(clippy::disallowed_methods, reason = "a build script is no model")]

#[expect(dead_code, reason = "the tables need only the rules for terms")]
#[path = "src/letters.rs"]
mod letters;

use std::path::Path;
use std::{env, fs, io};

use unicode_normalization::char::is_combining_mark;

fn main() -> io::Result<()> {
    // Unicode keeps Hangul's single letters and these two blocks only for old encodings.
    let is_old = |it| matches!(it, '\u{3130}'..='\u{318f}' | '\u{f900}'..='\u{faff}' | '\u{fb50}'..='\u{fefe}');
    let (mut composed, mut marks) = (Vec::new(), Vec::<[u16; 2]>::new());
    for (code, letter) in (0..=u16::MAX).filter_map(|it| Some((it, char::from_u32(it.into())?))) {
        let (mut term, mut folded) = (String::new(), String::new());
        letters::normalize(&letter.to_string(), true, &mut term);
        letters::fold(letter, &mut folded);
        let is_lower_case = letter.is_alphanumeric() && letter.to_lowercase().eq([letter]);
        let mut units = Vec::from_iter(term.encode_utf16());
        if is_lower_case && !is_old(letter) && term != folded && (1..=3).contains(&units.len()) {
            units.resize(3, 0);
            composed.push((code, units));
        }
        match marks.last_mut() {
            _ if !is_combining_mark(letter) => {}
            Some([_, last]) if *last + 1 == code => *last = code,
            _ => marks.push([code, code]),
        }
    }
    let (letters, terms): (Vec<_>, Vec<_>) = composed.into_iter().unzip();
    let tables = format!(
        "static COMPOSED: &[u16] = &{letters:?};\n\
         static TERMS: &[[u16; 3]] = &{terms:?};\n\
         static MARKS: &[[u16; 2]] = &{marks:?};\n"
    );
    println!("cargo::rerun-if-changed=src/letters.rs");
    fs::write(Path::new(&env::var("OUT_DIR").map_err(io::Error::other)?).join("tables.rs"), tables)
}
