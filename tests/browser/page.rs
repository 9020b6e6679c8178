//! The page in a real browser. Every lab opens and plays. The shell obeys the keyboard, keeps its link in
//! the address, and survives whatever is put there.

use gloo::timers::future::TimeoutFuture;
use gloo::utils::{body, document, window};
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlElement, KeyboardEvent, KeyboardEventInit};

/// How long something may take to come about, in milliseconds.
const PATIENCE_MS: u32 = 20_000;
/// Between two looks, in milliseconds.
const LOOK_MS: u32 = 20;

/// The labs on which the shell is tested. They differ most: a picture of its own, servers with a tab
/// *For real*, and the shared stage with grids.
fn unlike_labs() -> [&'static labs::Entry; 3] {
    ["hash-ring", "two-phase-commit", "replicated-store"].map(|slug| labs::find(slug).expect(slug))
}

thread_local! {
    static IS_STARTED: Cell<bool> = const { Cell::new(false) };
}

/// Starts the page once, and goes to a fragment.
async fn go(fragment: &str) {
    if !IS_STARTED.replace(true) {
        let root = document().create_element("div").expect("an element");
        root.set_id("app");
        body().append_child(&root).expect("a child");
        let icon = document().create_element("link").expect("an element");
        icon.set_attribute("rel", "icon").expect("an attribute");
        body().append_child(&icon).expect("a child");
        app::start();
    }
    window().location().set_hash(fragment).expect("a fragment");
    TimeoutFuture::new(LOOK_MS).await;
}

fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).expect("a selector")
}

fn text(selector: &str) -> String {
    find(selector).and_then(|element| element.text_content()).unwrap_or_default()
}

fn click(selector: &str) {
    let element = find(selector).unwrap_or_else(|| panic!("there is no {selector}"));
    element.unchecked_into::<HtmlElement>().click();
}

fn press(key: &str) {
    press_on(&body(), key);
}

fn press_on(element: &Element, key: &str) {
    let init = KeyboardEventInit::new();
    init.set_key(key);
    init.set_bubbles(true);
    init.set_cancelable(true);
    let event = KeyboardEvent::new_with_keyboard_event_init_dict("keydown", &init);
    element.dispatch_event(&event.expect("an event")).expect("it is heard");
}

/// Waits until something holds.
async fn until(what: &str, holds: impl Fn() -> bool) {
    for _ in 0..PATIENCE_MS / LOOK_MS {
        if holds() {
            return;
        }
        TimeoutFuture::new(LOOK_MS).await;
    }
    panic!("{what} did not come about");
}

/// The number of the step that the page shows.
fn step() -> u64 {
    let line = text(".transport .step");
    let number = line.rsplit(' ').next().unwrap_or_default();
    number.parse().unwrap_or_else(|_| panic!("no step in {line:?}"))
}

async fn open(slug: &str, link: &str) {
    let link = if link.is_empty() { "?story=off" } else { link };
    go(&format!("#/lab/{slug}{link}")).await;
    let entry = labs::listed(slug).expect("a lab of the list");
    until("the lab's title", || text("h1") == entry.card.title).await;
}

async fn pause() {
    if find("button[aria-label=Pause]").is_some() {
        press(" ");
    }
    until("a pause", || find("button[aria-label^=Play]").is_some()).await;
}

/// Pauses, and takes steps until there are so many: by itself a lab would play at a pace for the eye.
async fn advance(steps: u64) {
    pause().await;
    while step() < steps {
        let here = step();
        press("ArrowRight");
        until("a step", || step() > here).await;
    }
}

#[wasm_bindgen_test]
async fn the_gallery_leads_to_every_lab() {
    go("#/").await;
    until("the gallery", || find(".gallery h1").is_some()).await;
    for entry in labs::entries() {
        assert!(find(&format!("a.card[href='#/lab/{}']", entry.card.slug)).is_some());
    }
    until("a live stage", || find(".start .drag-handle").is_some()).await;
}

#[wasm_bindgen_test]
async fn every_lab_opens_with_a_picture_and_plays_by_itself() {
    for entry in labs::entries() {
        open(entry.card.slug, "").await;
        until("a picture", || find(".stage .fit svg").is_some()).await;
        let before = (text(".clock"), step());
        until("time to go on", || (text(".clock"), step()) != before).await;
        until("something to read", || find(".log li").is_some()).await;
        assert!(document().title().contains(entry.card.title));
        let icon = find("link[rel=icon]").and_then(|icon| icon.get_attribute("href"));
        assert!(icon.is_some_and(|icon| icon.starts_with("data:image/svg+xml")));
        assert_eq!(
            find(".reality-switch").is_some(),
            (entry.real)().is_some(),
            "{}",
            entry.card.slug
        );
        if (entry.real)().is_some() {
            assert!(find(".real > *").is_none(), "a panel that nobody has asked for");
            click(".reality-switch > :last-child");
            until("the panel", || find(".real > *").is_some()).await;
        }
    }
}

/// A thread that waits for a core is stepped by the key that presses its sheet.
#[wasm_bindgen_test]
async fn a_person_is_the_scheduler() {
    open("threads", "?sharing=plain&cores=1&seed=3").await;
    until("the first step", || step() >= 1).await;
    pause().await;
    press("Home");
    until("the start", || step() == 0).await;
    press("ArrowRight");
    until("a thread without a core", || find(".thread.ready .free").is_some()).await;
    press_on(&find(".thread.ready .free").expect("it was just there"), "Enter");
    until("its step", || step() == 2).await;
}

/// A run may come to rest between two readings of it, with nothing new to draw after that.
#[wasm_bindgen_test]
async fn a_run_that_comes_to_rest_is_read_to_its_end() {
    open("threads", "?program=two-locks&threads=2&quantum=6&seed=3").await;
    until("the deadlock among the properties", || text(".laws").contains("held by")).await;
}

#[wasm_bindgen_test]
async fn the_keyboard_plays_steps_and_opens_the_sheet() {
    for entry in unlike_labs() {
        open(entry.card.slug, "").await;
        advance(2).await;
        let here = step();
        press("ArrowRight");
        until("one step on", || step() == here + 1).await;
        press("ArrowLeft");
        until("one step back", || step() == here).await;
        press("Home");
        until("the start", || step() == 0).await;
        press("?");
        until("the sheet", || find("dialog[open]").is_some()).await;
        click("dialog button");
        until("the page again", || find("dialog[open]").is_none()).await;
        press("b");
        until("a ghost of the former future", || find(".ghosts li").is_some()).await;
        click(".ghosts li button:last-child");
        until("it to be forgotten", || find(".ghosts li").is_none()).await;
    }
}

#[wasm_bindgen_test]
async fn the_address_is_the_link_to_what_is_seen() {
    for entry in unlike_labs() {
        open(entry.card.slug, "").await;
        advance(3).await;
        let here = step();
        let at = format!("at={here}.");
        let hash = || window().location().hash().expect("a fragment");
        until("the address", || hash().contains(&at)).await;
        let link = hash();
        go("#/").await;
        until("the gallery", || find(".gallery").is_some()).await;
        go(&link).await;
        until("the same moment", || find(".transport .step").is_some() && step() == here).await;
        assert!(find(".notice").is_none(), "{}", text(".notice"));
    }
}

/// The page hears of another address a moment after it is there.
#[wasm_bindgen_test]
async fn whoever_goes_elsewhere_is_not_called_back() {
    open("hash-ring", "").await;
    pause().await;
    let history = window().history().expect("a history");
    let elsewhere = "#/compare/hash-ring";
    history.replace_state_with_url(&JsValue::NULL, "", Some(elsewhere)).expect("another address");
    press("ArrowRight");
    TimeoutFuture::new(1_000).await;
    assert_eq!(window().location().hash().as_deref(), Ok(elsewhere));
}

#[wasm_bindgen_test]
async fn a_hostile_link_is_told_in_place_and_the_run_stays() {
    for entry in unlike_labs() {
        open(entry.card.slug, "").await;
        advance(1).await;
        for bad in ["?seed=nobody", "?cues=A9999999999", "?no-such-knob=1", "?at=%F0%9F"] {
            open(entry.card.slug, bad).await;
            until("a notice", || find(".notice.error").is_some()).await;
            until("the picture", || find(".stage .fit svg").is_some()).await;
            click(".notice button");
            until("it to go", || find(".notice").is_none()).await;
        }
    }
}

#[wasm_bindgen_test]
async fn what_does_not_exist_is_said_so() {
    for nowhere in ["#/lab/no-such-lab", "#/nowhere"] {
        go(nowhere).await;
        until("the page", || text("h1") == "Nothing is here").await;
        assert!(find("main a[href='#/']").is_some());
    }
}

#[wasm_bindgen_test]
async fn embedded_there_is_stage_and_transport_alone() {
    for entry in unlike_labs() {
        go(&format!("#/lab/{}?embed", entry.card.slug)).await;
        until("a picture", || find(".embed .stage .fit svg").is_some()).await;
        assert!(find(".embed .transport").is_some());
        assert!(find(".masthead, .side, .tabs").is_none());
        go("#/").await;
    }
}

#[wasm_bindgen_test]
async fn a_search_whose_worker_is_not_there_is_told_and_can_be_asked_again() {
    // The server of these tests has no script for workers.
    for entry in unlike_labs() {
        open(entry.card.slug, "").await;
        click("#tab-check");
        until("a message", || find(".check-outcome [role=alert]").is_some()).await;
        for again in [".check-outcome button", ".check-start button.go", ".check-start button.go"] {
            click(again);
            // The message of the search before goes away first.
            yew::scheduler::flush().await;
            until("a message", || find(".check-outcome [role=alert]").is_some()).await;
            assert!(find(".check-start button.go").is_some());
        }
        if !entry.check.grids.is_empty() {
            click(".check-grid button");
            let told = || text(".grid-summary [role=alert]").contains("was not finished");
            until("a message", told).await;
            assert!(text(".check-grid button").starts_with("Check"));
        }
    }
}

#[wasm_bindgen_test]
async fn two_runs_stand_side_by_side_and_their_link_leads_back_to_both() {
    for entry in unlike_labs() {
        open(entry.card.slug, "").await;
        advance(2).await;
        click(".onwards button");
        until("two pictures", || find(".compare-side + .compare-side svg").is_some()).await;
        until("a difference", || text(".compare-side h2 span") != "the same parameters").await;
        press("ArrowRight");
        until("a pause", || find("button[aria-label^=Play]").is_some()).await;
        // Copying the link writes the address at once.
        click(".share > button");
        yew::scheduler::flush().await;
        let clock = text(".clock");
        let hash = window().location().hash().expect("a fragment");
        assert!(hash.contains("?a=") && hash.contains("&b="), "{hash}");
        go("#/").await;
        until("the gallery", || find(".gallery").is_some()).await;
        go(&hash).await;
        until("the same moment", || text(".clock") == clock).await;
        assert!(find(".notice").is_none(), "{}", text(".notice"));
    }
}
