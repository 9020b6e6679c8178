//! Every picture of every lab, drawn in a real browser at every width that a page gives it.
#![cfg(target_arch = "wasm32")]

use gloo::timers::future::TimeoutFuture;
use kernel::{Run, Time};
use lab_kit::guide::Stop;
use lab_kit::view::{Callbacks, Scene};
use lab_kit::{Entry, Preset};
use wasm_bindgen::JsCast;
use wasm_bindgen_test::{wasm_bindgen_test, wasm_bindgen_test_configure};
use web_sys::Element;
use widgets::diagram::Canvas;
use yew::{Html, Properties, component};

wasm_bindgen_test_configure!(run_in_browser);

/// The widths of the two canvases.
const WIDTHS: [u32; 2] = [Canvas::NARROW.width as u32, Canvas::WIDE.width as u32];

/// Whole pictures, and not those within them that clip a part, nor the samples of a legend.
const PICTURES: &str = "svg:not(svg svg, .legend svg)";

/// Whatever is styled in place. A place alone may be: styles move smoothly where attributes jump.
const STYLED: &str = "[style]:not([style^='transform:translate('])";

/// What SVG carries smoothly.
const ELEMENTS_MAX: u32 = 1_000;

/// One picture.
#[derive(PartialEq, Properties)]
struct PictureProps {
    html: Html,
}

#[component]
fn Picture(props: &PictureProps) -> Html {
    props.html.clone()
}

/// The run of a preset, so many milliseconds in.
fn run(entry: &Entry, preset: &Preset, ms: u64) -> Run {
    let mut run = entry.start(entry.recipe(preset)).expect("every preset makes a machine");
    run.advance(Time::from_micros(1_000 * ms), 10_000);
    run
}

/// A run whose picture is looked at.
struct Moment {
    name: String,
    run: Run,
    topic: Option<&'static str>,
}

/// Every stop of the story, and all things to try.
fn stops(entry: &Entry) -> impl Iterator<Item = Moment> {
    let story = (1..=entry.guide.story.len()).map(|count| &entry.guide.story[..count]);
    story.chain(entry.guide.tries.chunks(1)).map(|stops| {
        let last = stops[stops.len() - 1];
        let (run, _) = Stop::reach(entry, stops).expect("every stop is reached");
        Moment { name: last.say.to_owned(), run, topic: last.topic() }
    })
}

/// Every preset early and late.
fn presets(entry: &Entry) -> impl Iterator<Item = Moment> {
    entry.presets.iter().flat_map(|preset| {
        [200, 2_000, 20_000].map(|ms| Moment {
            name: format!("{} at {ms} ms", preset.key),
            run: run(entry, preset, ms),
            topic: None,
        })
    })
}

/// Draws a run into an element of its own, as the page does.
async fn draw(
    entry: &Entry,
    run: &Run,
    topic: Option<&str>,
    width: u32,
    is_thumb: bool,
) -> Element {
    let now = run.playhead().at;
    let scene = Scene { now, width, is_thumb, is_still: true, hand: Callbacks::idle() };
    let html = (entry.picture)(run.machine(), &scene, topic);
    let document = web_sys::window().and_then(|window| window.document()).expect("a document");
    let root = document.create_element("div").expect("an element");
    let props = PictureProps { html };
    yew::Renderer::<Picture>::with_root_and_props(root.clone(), props).render();
    yew::scheduler::flush().await;
    // ChromeDriver gives up on a page that answers nothing for 30 seconds.
    TimeoutFuture::new(0).await;
    root
}

fn all(root: &Element, selector: &str) -> Vec<Element> {
    let found = root.query_selector_all(selector).expect("a selector");
    (0..found.length()).filter_map(|at| found.item(at)?.dyn_into().ok()).collect()
}

#[wasm_bindgen_test]
async fn pictures_have_names_and_stay_within_their_bounds() {
    for entry in labs::entries() {
        for Moment { name, run, topic } in presets(entry).chain(stops(entry)) {
            for width in WIDTHS {
                let root = draw(entry, &run, topic, width, false).await;
                let what = format!("{} · {name} · {width} pixels", entry.card.slug);
                let pictures = all(&root, PICTURES);
                assert_eq!(pictures.len(), 1, "{what}");
                for picture in &pictures {
                    // A picture with something to press in it is a group, or nobody would find that.
                    let role = picture.get_attribute("role");
                    let is_named = matches!(role.as_deref(), Some("img" | "group"))
                        && picture.get_attribute("aria-label").is_some_and(|name| !name.is_empty());
                    let is_hidden = picture.has_attribute("aria-hidden");
                    assert!(is_named || is_hidden, "{what}: {} is unnamed", picture.outer_html());
                    let wide = picture.get_attribute("width").and_then(|wide| wide.parse().ok());
                    let wide: f64 =
                        wide.unwrap_or_else(|| panic!("{what}: a picture has no width"));
                    assert!(wide <= f64::from(width), "{what}: a picture is {wide} pixels wide");
                }
                let elements = all(&root, "svg:not(.legend svg) *").len() as u32;
                assert!(elements <= ELEMENTS_MAX, "{what}: {elements} elements");
                assert!(all(&root, STYLED).is_empty(), "{what}: a style stands in the page");
            }
        }
    }
}

#[wasm_bindgen_test]
async fn small_pictures_have_no_controls() {
    for entry in labs::entries() {
        let run = run(entry, &entry.presets[0], 2_000);
        let root = draw(entry, &run, None, 320, true).await;
        assert_eq!(all(&root, PICTURES).len(), 1, "{}", entry.card.slug);
        let found = all(&root, ":is(button, input, select, a, [tabindex]):not([inert] *)");
        let found = found.iter().map(Element::outer_html).collect::<Vec<_>>();
        assert!(found.is_empty(), "{}: {found:?}", entry.card.slug);
    }
}
