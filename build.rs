//! Gathers the interview cards of all lessons. Keeps what the linker knows of the program, where it is to be taken
//! apart into chunks.

use std::path::{Path, PathBuf};
use std::{env, fs, io};

use pulldown_cmark::{Event, HeadingLevel, Parser, Tag, TagEnd};

const CHAPTERS: &str = "crates/chapters";

fn main() -> io::Result<()> {
    let is_wasm = env::var("CARGO_CFG_TARGET_FAMILY").is_ok_and(|family| family == "wasm");
    if is_wasm && env::var_os("CARGO_FEATURE_SPLIT").is_some() {
        println!("cargo::rustc-link-arg-bins=--emit-relocs");
    }
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rerun-if-changed={CHAPTERS}");
    let out = env::var_os("OUT_DIR").expect("cargo names a folder for the output");
    fs::write(Path::new(&out).join("cards.txt"), cards()?)
}

/// All cards, as `src/ways/cards.rs` reads them. The labs' own constants would tie that page to each lab's chunk.
fn cards() -> io::Result<String> {
    let mut cards = String::new();
    for chapter in folders(Path::new(CHAPTERS))? {
        for lab in folders(&chapter.join("src"))? {
            // Some folders are no labs. `lesson_macro` reports the mistakes of a lesson.
            let Ok(lesson) = fs::read_to_string(lab.join("lesson.md")) else { continue };
            let slug = lab.file_name().unwrap_or_default().to_string_lossy().replace('_', "-");
            cards += &format!("{slug}\n{}\n", card(&lesson));
        }
    }
    Ok(cards)
}

/// The folders in a folder, by name.
fn folders(parent: &Path) -> io::Result<Vec<PathBuf>> {
    let paths = fs::read_dir(parent)?.map(|entry| Ok(entry?.path()));
    let mut paths = paths.collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| path.is_dir());
    paths.sort();
    Ok(paths)
}

/// The section “In an interview”, with a line for each question and each paragraph.
fn card(lesson: &str) -> String {
    let (mut card, mut line, mut is_in_card) = (String::new(), String::new(), false);
    for event in Parser::new(&lesson.replace("\r\n", "\n").replace('\r', "\n")) {
        match event {
            Event::Start(Tag::Heading { .. } | Tag::Paragraph) => line.clear(),
            Event::Text(text) => line += &text,
            Event::Code(code) => line += &format!("`{code}`"),
            Event::SoftBreak | Event::HardBreak => line.push(' '),
            Event::End(TagEnd::Heading(HeadingLevel::H2)) => {
                is_in_card = line.eq_ignore_ascii_case("In an interview");
            }
            Event::End(TagEnd::Heading(_)) if is_in_card => card += &format!("### {line}\n"),
            Event::End(TagEnd::Paragraph) if is_in_card => card += &format!("{line}\n"),
            _ => {}
        }
    }
    card
}
