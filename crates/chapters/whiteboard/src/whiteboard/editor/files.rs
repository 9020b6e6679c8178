//! Designs as files: choosing, reading, naming and saving one.

use crate::whiteboard::model::Whiteboard;
use design::Design;
use lab_kit::web::{download, file};
use lab_kit::{Lab, document};
use web_sys::{File, HtmlInputElement};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The attribute that tells the page the name of a picture to save. The ending is its format.
pub const PICTURE_FILE: &str = "data-picture-file";

pub fn button(name: &'static str, on_file: Callback<File>) -> Tag {
    let input = tag!(input, "type": "file", class: "unseen").on_change(move |event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let chosen = input.files().and_then(|files| files.get(0));
        // Otherwise the browser ignores the same file when it is chosen again.
        input.set_value("");
        if let Some(chosen) = chosen {
            on_file.emit(chosen);
        }
    });
    tag!(label, class: "button").child(input).text(name)
}

/// The text of a file, if it is a design.
pub async fn read(chosen: &File) -> Result<String, String> {
    let text = file::read_text(chosen, document::TEXT_MAX).await?;
    Design::read(&text).map_err(|why| why.to_string())?;
    Ok(text)
}

/// Offers the text of a design as a file.
pub fn save(title: &str, text: &str) {
    download::save(&name(title, "toml"), "application/toml", text);
}

/// The name of a file: the words of a title, and an ending.
pub fn name(title: &str, ending: &str) -> String {
    let title = title.replace(',', "").to_lowercase();
    let words = title.split(|letter: char| !letter.is_alphanumeric());
    let words: Vec<_> = words.filter(|word| !word.is_empty()).take(6).collect();
    let stem = if words.is_empty() { "design".to_owned() } else { words.join("-") };
    [&stem, ".", ending].concat()
}

/// The address of a link on this site, for an exported file.
pub fn address(link: &str) -> String {
    let here = gloo::utils::window().location().href().unwrap_or_default();
    let site = here.split(['?', '#']).next().unwrap_or_default();
    [site, "#/lab/", Whiteboard::CARD.slug, "?", link].concat()
}
