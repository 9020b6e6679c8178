//! What every part that runs in a page asks of the browser.

use js_sys::Error;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{KeyboardEvent, Storage};

/// Milliseconds since the page was opened.
pub fn now_ms() -> f64 {
    // A simulation asks after each slice, and finding the clock costs more than reading it.
    thread_local!(static CLOCK: Option<web_sys::Performance> = web_sys::window().and_then(|window| window.performance()));
    CLOCK.with(|clock| clock.as_ref().map_or(0.0, web_sys::Performance::now))
}

/// What the browser says of a failure.
pub fn words(why: &JsValue) -> String {
    match why.dyn_ref::<Error>() {
        Some(error) => String::from(error.message()),
        None => why.as_string().unwrap_or_else(|| "the browser does not say why".to_owned()),
    }
}

/// The key of an event. It is empty while an input method has the keyboard, as for Japanese.
pub fn command_key(event: &KeyboardEvent) -> String {
    // Safari ends the composition before the key that confirms it. That key still has the code 229 of UI Events.
    if event.is_composing() || event.key_code() == 229 { String::new() } else { event.key() }
}

/// The storage that all tabs of this site share. `None` where the browser forbids it.
pub fn local_storage() -> Option<Storage> {
    web_sys::window()?.local_storage().ok()?
}

/// The storage of this tab, which a reload keeps. `None` where the browser forbids it.
pub fn session_storage() -> Option<Storage> {
    web_sys::window()?.session_storage().ok()?
}

/// A random id or seed of 53 bits, so that a number of JavaScript holds it exactly.
///
/// # Panics
/// Where the browser has no `crypto.getRandomValues`.
pub fn random_id() -> u64 {
    getrandom::u64().expect("a browser has random numbers") >> 11
}

/// A random number from 0 up to, but without, 1.
pub fn random_fraction() -> f64 {
    random_id() as f64 / (1_u64 << 53) as f64
}
