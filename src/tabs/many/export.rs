//! Results as files, which never leave the machine.

use super::sheet::Sheet;
use crate::share::Picture;
use crate::shell::browser;
use crate::ui::hear::on_click;
use lab_kit::Entry;
use lab_kit::answer::Chart;
use lab_kit::web::download;
use wasm_bindgen::JsValue;
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// What is wanted as a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    /// Every run, one a row.
    Runs,
    /// What each metric comes to at each point; of a question, its dots.
    Summary,
    /// The picture.
    Picture,
}

/// A button for each file.
pub fn buttons(on_save: &Callback<Saved>) -> Tag {
    let button =
        |(words, saved)| tag!(button, class: "small").clicked(on_click(on_save, saved)).text(words);
    let files = [
        ("Every run as CSV", Saved::Runs),
        ("Summary as CSV", Saved::Summary),
        ("Picture as SVG", Saved::Picture),
    ];
    tag!(div, class: "row", role: "group", "aria-label": "Save").children(files.map(button))
}

/// Hands a file to the person: of a question with its chart, or else of an experiment with its one sheet.
///
/// # Errors
/// What the browser says.
pub fn save(
    entry: &Entry,
    sheets: &[Sheet],
    chart: Option<&Chart>,
    saved: Saved,
) -> Result<(), String> {
    let sheets: Vec<_> = sheets.iter().map(|sheet| sheet.of_lab(entry)).collect();
    let kept = match saved {
        Saved::Runs => {
            let csv =
                chart.map_or_else(|| sheets[0].per_seed(), |it| it.question.per_seed(&sheets));
            keep(entry, "runs.csv", "text/csv", &csv)
        }
        Saved::Summary => {
            let csv = chart.map_or_else(|| sheets[0].summary(), |chart| chart.csv(entry));
            keep(entry, "summary.csv", "text/csv", &csv)
        }
        Saved::Picture => {
            picture().and_then(|picture| keep(entry, "picture.svg", "image/svg+xml", &picture.svg))
        }
    };
    kept.map_err(refused)
}

/// Hands over what one side of a comparison has more than the other.
///
/// # Errors
/// What the browser says.
pub fn save_differences(entry: &Entry, from: &Sheet, to: &Sheet) -> Result<(), String> {
    let text = from.of_lab(entry).differences(&to.table);
    keep(entry, "differences.csv", "text/csv", &text).map_err(refused)
}

fn refused(why: JsValue) -> String {
    format!("the browser refuses to save it: {}", browser::words(&why))
}

fn keep(entry: &Entry, ending: &str, kind: &str, text: &str) -> Result<(), JsValue> {
    let name = [entry.card.slug, "-many-", ending].concat();
    download::save_blob(&name, &download::of_text(text, kind)?)
}

fn picture() -> Result<Picture, JsValue> {
    let document = browser::window().document().ok_or(JsValue::NULL)?;
    let drawn = document.query_selector(".many-figure")?.ok_or(JsValue::NULL)?;
    Picture::of(&drawn)
}
