//! The modes of a lab, as a row of tabs.

use crate::shell::route::{QUESTION, STORY, TASK};
use crate::ui::hear::on_click;
use crate::ui::words::truth;
use web_sys::HtmlElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// A mode of a lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tab {
    /// A sentence and its picture.
    Story,
    /// The run with all its controls.
    Play,
    /// Things to try, and challenges.
    Practice,
    /// The search.
    Check,
    /// The same run under many seeds.
    Many,
    /// Real threads.
    Real,
    /// The text.
    Lesson,
}

impl Tab {
    /// In the order of the row.
    pub const ALL: [Tab; 7] =
        [Tab::Story, Tab::Play, Tab::Check, Tab::Many, Tab::Real, Tab::Practice, Tab::Lesson];

    /// The tab with this key.
    pub fn of(key: &str) -> Option<Tab> {
        Tab::ALL.into_iter().find(|tab| tab.key() == key)
    }

    /// The tab of an address that names none, by its parts on the guide, on many runs and on what is real.
    pub fn implied(guide: &str, many: &str, real: &str) -> Tab {
        match () {
            () if !real.is_empty() => Tab::Real,
            () if !many.is_empty() => Tab::Many,
            () if guide.starts_with(QUESTION) => Tab::Check,
            () if guide.starts_with(TASK) => Tab::Practice,
            () if guide.strip_prefix(STORY).is_some_and(|stop| stop != "off") => Tab::Story,
            () => Tab::Play,
        }
    }

    /// Its key in an address with these parts, or nothing where they imply it.
    pub fn in_address(self, guide: &str, many: &str, real: &str) -> &'static str {
        if self == Tab::implied(guide, many, real) { "" } else { self.key() }
    }

    /// Whether the picture of the run stands on it.
    pub fn has_stage(self) -> bool {
        matches!(self, Tab::Story | Tab::Play | Tab::Check | Tab::Practice)
    }

    /// Its name among the tabs.
    pub fn key(self) -> &'static str {
        match self {
            Tab::Story => "story",
            Tab::Play => "play",
            Tab::Practice => "practice",
            Tab::Check => "check",
            Tab::Many => "many",
            Tab::Real => "real",
            Tab::Lesson => "lesson",
        }
    }

    /// The id of its element in the page.
    pub fn id(self) -> &'static str {
        match self {
            Tab::Story => "tab-story",
            Tab::Play => "tab-play",
            Tab::Practice => "tab-practice",
            Tab::Check => "tab-check",
            Tab::Many => "tab-many",
            Tab::Real => "tab-real",
            Tab::Lesson => "tab-lesson",
        }
    }

    /// Its words on the page.
    pub fn label(self) -> &'static str {
        match self {
            Tab::Story => "Story",
            Tab::Play => "Play",
            Tab::Practice => "Practice",
            Tab::Check => "Check",
            Tab::Many => "Many runs",
            Tab::Real => "For real",
            Tab::Lesson => "Lesson",
        }
    }
}

/// Tabs as the ARIA practices describe them: one is in the tab order, arrows go along the row.
/// `on_choose` hears which one is wanted. Their panel has the id `tab-panel`.
pub fn tabs(tabs: Vec<Tab>, chosen: Tab, on_choose: &Callback<Tab>) -> Tag {
    let tab = |tab: &Tab| {
        let is_chosen = *tab == chosen;
        tag!(button, role: "tab", id: tab.id(), "aria-selected": truth(is_chosen),
            "aria-controls": "tab-panel", tabindex: if is_chosen { "0" } else { "-1" })
        .key(tab.key())
        .clicked(on_click(on_choose, *tab))
        .text(tab.label())
    };
    tag!(div, class: "tabs", role: "tablist", "aria-label": "Modes")
        .children(tabs.iter().map(tab))
        .pressed(along(tabs, chosen, on_choose.clone()))
}

/// Goes along the row by its keys, and takes the focus with it.
fn along(tabs: Vec<Tab>, chosen: Tab, on_choose: Callback<Tab>) -> Callback<KeyboardEvent> {
    let here = tabs.iter().position(|tab| *tab == chosen).unwrap_or(0);
    Callback::from(move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "ArrowRight" => (here + 1) % tabs.len(),
            "ArrowLeft" => (here + tabs.len() - 1) % tabs.len(),
            "Home" => 0,
            "End" => tabs.len() - 1,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        on_choose.emit(tabs[to]);
        // The key was pressed on a tab, and the tabs are the children of the row.
        let row = event.target_unchecked_into::<HtmlElement>().parent_element();
        let button = row.and_then(|row| row.children().item(to as u32));
        if let Some(button) = button.map(wasm_bindgen::JsCast::unchecked_into::<HtmlElement>) {
            let _ = button.focus();
        }
    })
}
