//! The button that keeps all labs for use without a connection. `static/register.js` does the work.

use crate::shell::browser;
use js_sys::{Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use widgets::tag;
use yew::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// The files that the browser keeps of the site.
    #[derive(Clone)]
    type Store;

    #[wasm_bindgen(method, js_name = hasAll)]
    fn has_all(this: &Store) -> Promise;

    #[wasm_bindgen(method, js_name = keepAll)]
    fn keep_all(this: &Store, tell: &Closure<dyn Fn(u32, u32)>) -> Promise;
}

/// The button with its progress and result. It is absent where the build or the browser keeps nothing.
pub struct KeepAll {
    store: Option<Store>,
    state: State,
}

/// How far keeping all labs has come.
pub enum State {
    /// It has not begun.
    Idle,
    /// The user has pressed the button.
    Asked,
    /// So many of so many files are kept.
    Keeping(u32, u32),
    /// All files are kept.
    Kept,
    /// What the browser says of the failure.
    Failed(String),
}

impl Component for KeepAll {
    type Message = State;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> KeepAll {
        let store = Reflect::get(&browser::window(), &"faultlineOffline".into()).ok();
        let store = store.filter(JsValue::is_object).map(Store::unchecked_from_js);
        if let Some(store) = &store {
            let has_all = JsFuture::from(store.has_all());
            ctx.link().send_future_batch(async {
                has_all.await.is_ok_and(|it| it.is_truthy()).then_some(State::Kept)
            });
        }
        KeepAll { store, state: State::Idle }
    }

    fn update(&mut self, ctx: &Context<Self>, state: State) -> bool {
        if let (State::Asked, Some(store)) = (&state, &self.store) {
            if matches!(self.state, State::Asked | State::Keeping(..)) {
                return false;
            }
            let link = ctx.link().clone();
            let tell = Closure::new(move |kept, all| link.send_message(State::Keeping(kept, all)));
            let end = JsFuture::from(store.keep_all(&tell));
            ctx.link().send_future(async move {
                let end = end.await;
                drop(tell);
                end.map_or_else(|why| State::Failed(browser::words(&why)), |_| State::Kept)
            });
        }
        self.state = state;
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        if self.store.is_none() {
            return Html::default();
        }
        let bar = match self.state {
            State::Asked => Some((0, 1)),
            State::Keeping(kept, all) => Some((kept, all)),
            _ => None,
        };
        let status = tag!(span, role: "status");
        let status = match &self.state {
            State::Idle => status,
            State::Asked | State::Keeping(..) => status.text("Downloading the labs…"),
            State::Kept => status.text("All labs open offline in this browser."),
            State::Failed(why) => status.child(
                tag!(span, class: "error")
                    .text(["Not all labs are kept: ", why.trim_end_matches('.')].concat())
                    .text(". Check the connection and the free disk space, then try again."),
            ),
        };
        let button = tag!(button).clicked(ctx.link().callback(|_| State::Asked));
        let bar = bar.map(|(kept, all)| {
            tag!(progress, "aria-label": "Files that are kept", max: all, value: kept)
        });
        tag!(div, class: "keep-all")
            .child(button.text("Keep all labs offline"))
            .maybe(bar)
            .child(status)
            .into()
    }
}
