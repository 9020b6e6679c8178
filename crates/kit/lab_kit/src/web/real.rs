//! *For real*: where a lab's algorithm meets real threads.
//!
//! The page owns the view and starts the workers. A lab says what stands in it, its *panel*,
//! and what a worker that the panel has spawned does with an order. What the two say to each other
//! is theirs alone: values of JavaScript pass between them as they are, since memory is shared by
//! handing over the very `SharedArrayBuffer`.

use js_sys::Array;
use wasm_bindgen::JsValue;
use widgets::tag;
use widgets::tag::{Tag, Value};
use yew::{AttrValue, Callback, Html};

/// What a lab does for real.
#[derive(Clone, Copy)]
pub struct Real {
    /// What *For real* shows: a component of the lab's own, for it lives as long as the page.
    pub panel: fn(&PanelContext) -> Html,
    /// The style sheet of the panel. Its selectors stay within the panel's own classes; the page
    /// adopts it beside the lab's.
    pub style: &'static str,
    /// What a spawned worker does with one order. It may block: nothing else runs on its thread.
    pub work: fn(JsValue, Post),
}

/// What a spawned worker does with one order.
pub type Work = fn(JsValue, Post);

/// How a worker says something to the panel that spawned it.
pub type Post = fn(&JsValue);

/// The context that the page gives a panel.
#[derive(Clone, PartialEq)]
pub struct PanelContext {
    /// The width of the panel in CSS pixels; zero until it is known.
    pub width: u32,
    /// Whether the panel is shown. What moves may rest meanwhile.
    pub is_shown: bool,
    /// Whether the page is cross-origin isolated, so that workers can share memory.
    pub is_isolated: bool,
    /// How many threads the machine runs at once, as the browser tells it; at least one.
    pub cores: u32,
    /// Whether the companion answers beside the page. False until it has.
    pub has_companion: bool,
    /// Less motion is asked for.
    pub is_still: bool,
    /// What the address says to the panel, as the panel has written it; empty where it says nothing.
    pub wanted: AttrValue,
    /// Puts something into the address, from which the panel reads it when the link is followed:
    /// letters, digits and `-._~%` only.
    pub on_want: Callback<AttrValue>,
    /// Starts workers.
    pub spawner: WorkerSpawner,
}

/// Starts workers that do this lab's work.
#[derive(Clone, Copy)]
pub struct WorkerSpawner {
    /// The lab.
    pub slug: &'static str,
    /// Starts a worker for the lab of a slug.
    pub start: fn(&'static str, Callback<WorkerEvent>) -> Result<WorkerHandle, String>,
}

/// The page has one way to start a worker, so what tells two apart is the lab.
impl PartialEq for WorkerSpawner {
    fn eq(&self, other: &WorkerSpawner) -> bool {
        self.slug == other.slug
    }
}

impl WorkerSpawner {
    /// Starts a worker. It takes orders once it has said [`WorkerEvent::Ready`].
    ///
    /// # Errors
    /// What the browser says, where it allows no worker.
    pub fn worker(&self, on: Callback<WorkerEvent>) -> Result<WorkerHandle, String> {
        (self.start)(self.slug, on)
    }
}

/// A worker that does the lab's work. Its thread ends with this value, whatever it does.
pub type WorkerHandle = Box<dyn Worker>;

/// A worker that takes orders.
pub trait Worker {
    /// Orders something: the worker's [`Real::work`] gets the value. Buffers of shared memory in
    /// it are shared, everything else is copied.
    ///
    /// # Errors
    /// What the browser says, where the value cannot be handed over.
    fn order(&self, order: &JsValue) -> Result<(), String>;

    /// The same, and hands over what can only have one owner, such as the end of a channel.
    ///
    /// # Errors
    /// What the browser says, where the value cannot be handed over.
    fn hand(&self, order: &JsValue, owned: &Array) -> Result<(), String>;
}

/// An event of a spawned worker.
#[derive(Clone, Debug, PartialEq)]
pub enum WorkerEvent {
    /// It takes orders from now on.
    Ready,
    /// What its [`Real::work`] says.
    Said(JsValue),
    /// It could not be started, or broke down: what the browser says of it. It hears no more.
    Broke(String),
}

/// The first screen of a panel: a question, its answer and the controls, beside a picture. On a phone the picture
/// stands between the answer and the controls.
pub fn screen(question: &'static str, answer: Tag, picture: Tag, controls: Tag) -> Tag {
    let said = tag!(div, class: "real-said")
        .child(tag!(p, class: "real-question").text(question))
        .child(tag!(div, class: "real-answer").child(answer));
    tag!(div, class: "real-screen")
        .child(said)
        .child(tag!(div, class: "real-picture").child(picture))
        .child(tag!(div, class: "real-controls").child(controls))
}

/// A picture of the lab's canvas, with a note on what in it is real.
pub fn noted(picture: Html, note: impl Value) -> Tag {
    tag!(figure, class: "real-figure").child(picture).child(tag!(figcaption).text(note))
}

impl Real {
    /// That of a lab which runs for real in the terminal only. Its panel shows a recorded result.
    pub const fn in_terminal(panel: fn(&PanelContext) -> Html) -> Real {
        Real { panel, style: include_str!("recorded.css"), work: |_, _| {} }
    }
}

/// A panel that tells of commands, each with what it shows. A page cannot start processes.
pub fn commands(intro: &'static str, commands: &[(&'static str, &'static str)]) -> Html {
    let command = |&(command, outcome): &(&'static str, &'static str)| {
        tag!(div).child(tag!(code).text(command)).child(tag!(p).text(outcome)).into()
    };
    let intro = tag!(p, class: "real-commands").text(intro).into();
    std::iter::once::<Html>(intro).chain(commands.iter().map(command)).collect()
}

/// Says in place that the page has no shared memory, why, and how to get it. `what` is missing for
/// that reason, such as “the ways that share memory”.
pub fn isolation_notice(what: &str) -> Tag {
    let reload = tag!(button, class: "small").on_click(|_| {
        if let Some(window) = web_sys::window() {
            // Where even that is forbidden there is nothing else to try.
            let _ = window.location().reload();
        }
    });
    let why = [
        "This page has no shared memory, so ",
        what,
        " cannot run here. A browser gives a page shared memory (SharedArrayBuffer) only when the \
         page is isolated from other origins, by the headers Cross-Origin-Opener-Policy and \
         Cross-Origin-Embedder-Policy. Everything else on this page works.",
    ]
    .concat();
    let how = tag!(p)
        .text("How to get shared memory: ")
        .child(tag!(code).text("cargo run"))
        .text(
            " starts the companion, which sends the headers. On a host of plain files the site’s \
             own service worker adds them after a reload, unless the browser forbids it: in a \
             frame, in some private windows, without HTTPS. ",
        )
        .child(reload.text("Reload"));
    tag!(div, class: "notice isolation", role: "note")
        .child(tag!(div).child(tag!(p).text(why)).child(how))
}
