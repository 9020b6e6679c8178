//! The panel of a review, and the stage that takes the board's place. They are a chunk of their own.

mod cache;
mod chart;
mod decisions;
mod diagram;
mod findings;
mod panel;
mod pool;
pub mod sizing;
mod stage;
mod tools;

pub use diagram::Marks;
pub use panel::Props;
pub use pool::{Pool, run_trial};
pub use stage::{Purpose, Stage};

use lab_kit::apart;
use panel::Panel;
use std::sync::Once;
use web_sys::CssStyleSheet;
use yew::{Html, html};

pub const STYLES: [&str; 2] = [whiteboard_player::controls::STYLE, include_str!("style.css")];

pub fn draw(props: Props) -> Html {
    apart!(page_review_whiteboard, props, |props: Props| {
        static ADOPTED: Once = Once::new();
        ADOPTED.call_once(|| adopt_style(&STYLES.concat()));
        html!(<Panel ..props />)
    })
}

fn adopt_style(style: &str) {
    if let Ok(sheet) = CssStyleSheet::new()
        && sheet.replace_sync(style).is_ok()
    {
        gloo::utils::document().adopted_style_sheets().push(&sheet);
    }
}
