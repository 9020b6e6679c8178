//! How the page asks the companion about its edge.

use serde::de::DeserializeOwned;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{EventSource, MessageEvent, XmlHttpRequest};
use yew::Callback;

use super::answers::{EdgeResponse, quoted};
use super::cache_status::{CacheStatus, Outcome};
use super::knowledge::version;
use super::prediction::PageRequest;
use crate::cdn::message::Version;
use http_cache::protocol::{About, Fetched, Happened, Purged};

/// Asks which edge the companion has.
pub fn about(on: Callback<Result<About, String>>) {
    call_api("GET", "edge/about", "", on);
}

/// Sends a request through the edge.
pub fn fetch(request: &PageRequest, on: Callback<Result<EdgeResponse, String>>) {
    let field =
        |(name, value): &(String, String)| ["&field=", &quoted(name), ":", &quoted(value)].concat();
    let fields: String = request.fields.iter().map(field).collect();
    let path = ["edge/fetch?path=", &quoted(&request.address), &fields].concat();
    let address = request.address.clone();
    let answer = move |fetched: Fetched| {
        // The companion sends only the beginning of a long body.
        let is_picture =
            |text: &String| text.starts_with("<svg") && text.len() as u64 == fetched.bytes;
        let mut answer = EdgeResponse {
            address: address.clone(),
            status: fetched.status,
            took_ms: fetched.whole_us as f64 / 1e3,
            version: fetched.text.as_deref().and_then(version),
            picture: fetched.text.clone().filter(is_picture),
            fields: fetched.fields,
            is_cut: !fetched.is_whole,
            ..EdgeResponse::default()
        };
        if CacheStatus::of(&answer.cache_status()).outcome() == Outcome::Failed {
            answer.failure = fetched.text.map(|why| why.trim_end().to_owned());
        }
        answer
    };
    call_api("GET", &path, "", on.reform(move |fetched: Result<_, _>| fetched.map(&answer)));
}

/// Publishes a new version at the demo origin, and hands on its number.
pub fn publish(path: &str, token: &str, on: Callback<Result<Option<Version>, String>>) {
    let read = |fetched: Fetched| match fetched.status {
        200..300 => Ok(fetched.text.as_deref().and_then(version)),
        _ => Err(fetched.text.unwrap_or_default()),
    };
    let address = ["edge/fetch?path=/quietly", &quoted(path)].concat();
    call_api(
        "POST",
        &address,
        token,
        on.reform(move |fetched: Result<_, _>| fetched.and_then(read)),
    );
}

/// Empties the edge.
pub fn purge(token: &str, on: Callback<Result<(), String>>) {
    call_api(
        "POST",
        "edge/purge?prefix=/",
        token,
        on.reform(|done: Result<Purged, _>| done.map(drop)),
    );
}

/// Sends a request to the companion. `on` gets the parsed response, or the error.
fn call_api<T: DeserializeOwned + 'static>(
    method: &str,
    address: &str,
    token: &str,
    on: Callback<Result<T, String>>,
) {
    let lost = "the server does not answer".to_owned();
    let Ok(request) = XmlHttpRequest::new() else { return on.emit(Err(lost)) };
    let answered = request.clone();
    let listener = Closure::once_into_js(move || {
        let text = answered.response_text().ok().flatten().unwrap_or_default();
        let read = match answered.status() {
            Ok(200) => serde_json::from_str(&text).map_err(|_| {
                "the server’s response cannot be read: its version may differ from this page’s"
                    .to_owned()
            }),
            // A proxy before the companion answers with a page of its own, or with nothing.
            Ok(status @ 1..) if text.trim().is_empty() || text.starts_with('<') => {
                let is_late = matches!(status, 408 | 504);
                let what = if is_late { "did not answer in time" } else { "gave no answer" };
                Err(format!("the server {what} (status {status})"))
            }
            Ok(1..) => Err(text.trim_end().to_owned()),
            _ => Err("the server does not answer".to_owned()),
        };
        on.emit(read);
    });
    request.set_onloadend(Some(listener.unchecked_ref()));
    let sent = request.open(method, address).and_then(|()| {
        if !token.is_empty() {
            request.set_request_header("authorization", &["Bearer ", token].concat())?;
        }
        request.send()
    });
    // A failure here ends the request, which is reported then.
    if sent.is_err() {
        let _ = request.abort();
    }
}

/// What happens at the edge, for as long as this value lives.
pub struct Events {
    source: EventSource,
    _listener: Closure<dyn Fn(MessageEvent)>,
}

impl Events {
    /// Listens from now on.
    pub fn listen(on: Callback<Happened>) -> Option<Self> {
        let source = EventSource::new("edge/events").ok()?;
        let listener = Closure::<dyn Fn(MessageEvent)>::new(move |event: MessageEvent| {
            let data = event.data().as_string();
            if let Some(happened) = data.and_then(|data| serde_json::from_str(&data).ok()) {
                on.emit(happened);
            }
        });
        source.set_onmessage(Some(listener.as_ref().unchecked_ref()));
        Some(Self { source, _listener: listener })
    }
}

impl Drop for Events {
    fn drop(&mut self) {
        self.source.close();
    }
}
