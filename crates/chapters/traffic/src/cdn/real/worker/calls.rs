//! How the page talks with the service worker `static/edge.js`.

use gloo::utils::window;
use js_sys::{Array, Object, Promise, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{
    CacheStorage, MessageChannel, MessageEvent, RegistrationOptions, ServiceWorkerContainer,
    ServiceWorkerRegistration, ServiceWorkerState,
};
use yew::Callback;

use crate::cdn::message::Version;
use crate::cdn::real::answers::Answer;
use crate::cdn::real::knowledge;

const SCRIPT: &str = "edge.js";
/// The folder in which it answers, beside the page.
pub const FOLDER: &str = "cached/";
/// What it keeps: answers, its program, and what was published. The worker's scope follows each name.
const STORES: [&str; 4] =
    ["faultline.edge", "faultline.edge-program", "faultline.edge-published", OFFLINE];
/// While there is such a store, the worker takes the connection for lost. So it knows also when it
/// answers a tab of its own, and when the browser has ended it and starts it again.
const OFFLINE: &str = "faultline.edge-offline";

/// The browser's service workers, where it lets the page have any.
fn container() -> Option<ServiceWorkerContainer> {
    let container = Reflect::get(&window().navigator(), &"serviceWorker".into()).ok()?;
    container.is_object().then(|| container.unchecked_into())
}

/// Whether the browser lets the page have a service worker.
pub fn is_possible() -> bool {
    container().is_some()
}

/// The worker, where it has been started before.
pub async fn find() -> Option<ServiceWorkerRegistration> {
    let found = container()?.get_registration_with_document_url(FOLDER);
    // Of the worker that isolates the page there is one for the whole site.
    let found: ServiceWorkerRegistration = JsFuture::from(found).await.ok()?.dyn_into().ok()?;
    let found = found.scope().ends_with(FOLDER).then_some(found)?;
    ready(&found).await.ok()?;
    // The browser looks for a newer worker when a page of the folder is opened, and here none is.
    if let Ok(looked) = found.update() {
        // Without a connection the old one goes on.
        spawn_local(async move { drop(JsFuture::from(looked).await) });
    }
    Some(found)
}

/// Starts the worker.
///
/// # Errors
/// What the browser says.
pub async fn start() -> Result<ServiceWorkerRegistration, String> {
    let container = container().ok_or("this browser has no service workers here")?;
    let options = RegistrationOptions::new();
    options.set_scope(FOLDER);
    let started = JsFuture::from(container.register_with_options(SCRIPT, &options)).await;
    let worker = started.map_err(|why| said(&why))?.unchecked_into();
    ready(&worker).await?;
    Ok(worker)
}

/// Waits until the worker answers. It is registered before: a page that is opened in its folder would
/// then still be asked of the site's host, which has none there.
async fn ready(registration: &ServiceWorkerRegistration) -> Result<(), String> {
    while registration.active().is_none() {
        let worker = registration.installing().or_else(|| registration.waiting());
        let worker = worker.filter(|worker| worker.state() != ServiceWorkerState::Redundant);
        let worker = worker.ok_or("its program could not be loaded and kept")?;
        let changed = Promise::new(&mut |resolve, _| worker.set_onstatechange(Some(&resolve)));
        let _ = JsFuture::from(changed).await;
    }
    Ok(())
}

/// Removes the worker and all that it has kept.
pub async fn remove(worker: &ServiceWorkerRegistration) {
    // What is gone already need not go.
    if let Ok(gone) = worker.unregister() {
        let _ = JsFuture::from(gone).await;
    }
    if let Some(stores) = stores() {
        for store in STORES {
            let _ = JsFuture::from(stores.delete(&name(store, worker))).await;
        }
    }
}

/// A worker's own store among those of the host, which may have several releases of the site.
fn name(store: &str, worker: &ServiceWorkerRegistration) -> String {
    [store, " ", &worker.scope()].concat()
}

/// What the site keeps in this browser.
fn stores() -> Option<CacheStorage> {
    let stores = Reflect::get(&window(), &"caches".into()).ok()?;
    stores.is_object().then(|| stores.unchecked_into())
}

/// Whether a worker takes the connection for lost.
pub async fn is_offline(worker: &ServiceWorkerRegistration) -> bool {
    let Some(stores) = stores() else { return false };
    JsFuture::from(stores.has(&name(OFFLINE, worker))).await.is_ok_and(|has| has.is_truthy())
}

/// Takes the connection away from a worker, or gives it back.
pub fn set_offline(worker: &ServiceWorkerRegistration, is_offline: bool) {
    if let Some(stores) = stores() {
        let store = name(OFFLINE, worker);
        // What it says back is nothing that the page needs.
        let _ = if is_offline { stores.open(&store) } else { stores.delete(&store) };
    }
}

/// Asks the worker for something, as a reader of a language does. It answers as it answers a page in its
/// folder.
///
/// # Errors
/// What the browser says, where there is no worker to ask.
pub fn ask(
    worker: &ServiceWorkerRegistration,
    (number, address): (u32, &'static str),
    language: &'static str,
    on: Callback<Result<Answer, String>>,
) -> Result<(), String> {
    let fields = Array::of1(&Array::of2(&"accept-language".into(), &language.into()));
    let hear = move |told| on.emit(read(number, address, &told));
    say(worker, &[("address", address.into()), ("fields", fields.into())], hear)
}

/// Publishes a new version of what is at a path of the worker's own origin, and hands on its number.
///
/// # Errors
/// What the browser says, where there is no worker to tell.
pub fn publish(
    worker: &ServiceWorkerRegistration,
    path: &str,
    on: Callback<Result<Option<Version>, String>>,
) -> Result<(), String> {
    say(worker, &[("published", path.into())], move |told| {
        on.emit(failure(&told).map(|()| version(&told)))
    })
}

/// Sends the worker a message, and takes its one answer.
fn say(
    worker: &ServiceWorkerRegistration,
    what: &[(&str, JsValue)],
    on: impl FnOnce(JsValue) + 'static,
) -> Result<(), String> {
    let worker = worker.active().ok_or("the worker is gone: start it again")?;
    let channel = MessageChannel::new().map_err(|why| said(&why))?;
    let hear = Closure::once_into_js(move |event: MessageEvent| on(event.data()));
    channel.port1().set_onmessage(Some(hear.unchecked_ref()));
    let message = Object::new();
    for (name, value) in what {
        Reflect::set(&message, &(*name).into(), value).map_err(|why| said(&why))?;
    }
    let ports = Array::of1(&channel.port2());
    worker.post_message_with_transferable(&message, &ports).map_err(|why| said(&why))
}

/// Why the worker could not do it, where it could not.
fn failure(told: &JsValue) -> Result<(), String> {
    let why = Reflect::get(told, &"failure".into()).unwrap_or_default();
    why.as_string().map_or(Ok(()), Err)
}

/// The version that the worker's own origin has named.
fn version(told: &JsValue) -> Option<Version> {
    knowledge::version(&Reflect::get(told, &"said".into()).ok()?.as_string()?)
}

fn read(number: u32, address: &str, told: &JsValue) -> Result<Answer, String> {
    failure(told)?;
    let get = |name: &str| Reflect::get(told, &name.into()).unwrap_or_default();
    let fields = Array::from(&get("fields"));
    let field = |wanted: &str| {
        let mut pairs = fields.iter().map(|pair| Array::from(&pair));
        let pair = pairs.find(|pair| pair.get(0).as_string().as_deref() == Some(wanted))?;
        pair.get(1).as_string()
    };
    Ok(Answer {
        number,
        address: address.to_owned(),
        status: get("status").as_f64().unwrap_or_default() as u16,
        age: field("age"),
        cache_status: field("cache-status").unwrap_or_default(),
        version: version(told),
        took_ms: get("ms").as_f64().unwrap_or_default(),
        remark: "",
        picture: get("picture").as_string(),
    })
}

fn said(why: &JsValue) -> String {
    let message = Reflect::get(why, &"message".into()).ok().and_then(|message| message.as_string());
    message.unwrap_or_else(|| "the browser does not say why".to_owned())
}
