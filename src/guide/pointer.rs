//! The ring around what a stop points to. It is laid over the page, so no picture has to know of stories.

use crate::shell::browser;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use lab_kit::guide::Look;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::Element;
use widgets::path::length;

/// Between the ring and what it points to, in pixels.
const GAP: f64 = 5.0;
/// Parts of a picture have glided to their places after so many milliseconds.
const GLIDED_MS: u32 = 450;

thread_local! {
    static AGAIN: Cell<Option<Timeout>> = const { Cell::new(None) };
    static SHOWN: Cell<Option<Look>> = const { Cell::new(None) };
    static RESIZED: EventListener =
        EventListener::new(&browser::window(), "resize", |_| _ = place(SHOWN.get()));
}

/// Puts the ring around something that is drawn, or takes it away. It follows the size of the window.
pub fn point(look: Option<Look>) {
    RESIZED.with(|_| ());
    AGAIN.set(look.map(|_| Timeout::new(GLIDED_MS, move || _ = place(look))));
    let is_new = SHOWN.replace(look) != look;
    if is_new || look.is_some() {
        place(look);
    }
}

fn place(look: Option<Look>) -> Option<()> {
    let ring = browser::find(".guide-ring")?;
    let Some(target) = look.and_then(find) else { return ring.remove_attribute("style").ok() };
    let (stage, at) =
        (ring.parent_element()?.get_bounding_client_rect(), target.get_bounding_client_rect());
    let (left, top) = (at.left() - stage.left() - GAP, at.top() - stage.top() - GAP);
    let [left, top, width, height] =
        [left, top, at.width() + 2.0 * GAP, at.height() + 2.0 * GAP].map(length);
    let style =
        format!("display:block;left:{left}px;top:{top}px;width:{width}px;height:{height}px");
    ring.set_attribute("style", &style).ok()
}

fn find(look: Look) -> Option<Element> {
    const PICTURE: &str = ".stage .fit";
    let text = |it: &Element| it.text_content();
    match look {
        Look::Named(name) => {
            first(PICTURE, "[aria-label]:not(svg)", name, |it| it.get_attribute("aria-label"))
                .or_else(|| first(PICTURE, ":not(:has(:not(tspan, title)))", name, text))
        }
        Look::Part(selector) => first(PICTURE, selector, "", text),
        _ => None,
    }
}

/// The first element in sight whose words begin so, in any letter case.
fn first(
    within: &str,
    selector: &str,
    name: &str,
    words: fn(&Element) -> Option<String>,
) -> Option<Element> {
    let all = browser::find(within)?.query_selector_all(selector).ok()?;
    let begins =
        |words: String| words.get(..name.len()).is_some_and(|it| it.eq_ignore_ascii_case(name));
    let mut all =
        (0..all.length()).filter_map(|nth| all.item(nth)).map(JsCast::unchecked_into::<Element>);
    all.find(|it| {
        words(it).is_some_and(begins) && {
            let place = it.get_bounding_client_rect();
            place.width() + place.height() > 0.0
        }
    })
}
