//! Whether an element is on the screen.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::Callback;

/// Tells whether an element can be seen, as long as it lives.
pub struct Sight {
    observer: IntersectionObserver,
    _hear: Closure<dyn FnMut(js_sys::Array)>,
}

impl Sight {
    /// Watches the element. `on_seen` hears of each change.
    pub fn new(element: &Element, on_seen: Callback<bool>) -> Option<Sight> {
        let hear = Closure::new(move |entries: js_sys::Array| {
            let last = entries.get(entries.length().saturating_sub(1));
            if let Ok(entry) = last.dyn_into::<IntersectionObserverEntry>() {
                on_seen.emit(entry.is_intersecting());
            }
        });
        let observer = IntersectionObserver::new(hear.as_ref().unchecked_ref()).ok()?;
        observer.observe(element);
        Some(Sight { observer, _hear: hear })
    }
}

impl Drop for Sight {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
