//! Every picture of every lab, drawn at both widths that a page gives it.

use kernel::{Run, Time};
use kurbo::{Affine, BezPath, Rect, Shape};
use lab_kit::guide::{Schedule, Stop};
use lab_kit::view::{Callbacks, Scene};
use lab_kit::{Entry, Preset};
use roxmltree::{Document, Node};
use widgets::diagram::Canvas;

use crate::render;

/// The widths of the two canvases.
const WIDTHS: [u32; 2] = [Canvas::NARROW.width as u32, Canvas::WIDE.width as u32];

/// What SVG carries smoothly.
const ELEMENTS_MAX: usize = 1_000;

/// By so many units a shape may pass the edge: a line on the edge is rounded.
const SLACK: f64 = 1.0;

/// The one style that may stand in place. Styles move smoothly where attributes jump.
const GLIDE: &str = "transform:translate(";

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

/// Every stop of the story.
fn stops(entry: &Entry) -> impl Iterator<Item = Moment> {
    let story = (1..=entry.guide.story.len()).map(|count| &entry.guide.story[..count]);
    story.map(|stops| {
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

/// What the page would show of a run, as XML.
fn draw(entry: &Entry, run: &Run, topic: Option<&str>, width: u32) -> String {
    let now = run.playhead().at;
    let scene = Scene { now, width, is_still: true, callbacks: Callbacks::idle() };
    let html = render::text((entry.picture)(run.machine(), &scene, topic));
    // HTML does not close a field.
    let closed = |part: &str| {
        if part.starts_with("input ") { part.replacen('>', "/>", 1) } else { part.to_owned() }
    };
    format!("<div>{}</div>", html.split('<').map(closed).collect::<Vec<_>>().join("<"))
}

fn has_class(node: Node<'_, '_>, class: &str) -> bool {
    node.attribute("class").is_some_and(|names| names.split(' ').any(|name| name == class))
}

/// Whole pictures, and not those within them that clip a part, nor the samples of a legend.
fn pictures<'a>(page: &'a Document<'a>) -> Vec<Node<'a, 'a>> {
    let is_outer = |svg: &Node<'_, '_>| {
        !svg.ancestors()
            .skip(1)
            .any(|around| around.has_tag_name("svg") || has_class(around, "legend"))
    };
    page.descendants().filter(|node| node.has_tag_name("svg")).filter(is_outer).collect()
}

/// The box around a shape in its own units. Of a text, only the point that it stands at is known without a font.
fn outline(shape: Node<'_, '_>) -> Option<Rect> {
    // A text may have a place for each letter.
    let numbers = |name| {
        let words = shape.attribute(name).unwrap_or("0").split_whitespace();
        words.map(move |word| word.parse::<f64>().unwrap_or_else(|_| panic!("{name}={word}")))
    };
    let number = |name| numbers(name).next().unwrap_or(0.0);
    let [x, y] = ["x", "y"].map(number);
    let path = |data: &str| {
        let path = BezPath::from_svg(data).unwrap_or_else(|why| panic!("{data}: {why}"));
        path.segments().next().map(|_| path.bounding_box())
    };
    match shape.tag_name().name() {
        // An area to press is invisible, and larger than the thing in its middle.
        "rect" if has_class(shape, "press") => Some(Rect::from_center_size(
            (x + number("width") / 2.0, y + number("height") / 2.0),
            (0.0, 0.0),
        )),
        "rect" | "svg" => Some(Rect::new(x, y, x + number("width"), y + number("height"))),
        "text" => Some(Rect::new(x, y, numbers("x").next_back().unwrap_or(x), y).abs()),
        "line" => Some(Rect::new(number("x1"), number("y1"), number("x2"), number("y2")).abs()),
        "circle" => {
            Some(kurbo::Circle::new((number("cx"), number("cy")), number("r")).bounding_box())
        }
        "path" => path(shape.attribute("d")?),
        "polygon" | "polyline" => path(&format!("M{}", shape.attribute("points")?)),
        _ => None,
    }
}

/// Where an element puts its own units.
fn transform(node: Node<'_, '_>) -> Affine {
    let glide =
        node.attribute("style").map(|style| style.replace("transform:", "").replace("px", ""));
    let Some(text) = glide.as_deref().or(node.attribute("transform")) else {
        return Affine::IDENTITY;
    };
    let svgtypes::Transform { a, b, c, d, e, f } = text.parse().expect(text);
    Affine::new([a, b, c, d, e, f])
}

/// Gathers the shapes below an element that leave the canvas. What is clipped or only defined cannot.
fn outside(parent: Node<'_, '_>, to_canvas: Affine, canvas: Rect, found: &mut Vec<String>) {
    for node in parent.children().filter(Node::is_element) {
        let name = node.tag_name().name();
        if node.has_attribute("clip-path")
            || ["defs", "clipPath", "pattern", "marker"].contains(&name)
        {
            continue;
        }
        let to_canvas = to_canvas * transform(node);
        match outline(node).map(|own| to_canvas.transform_rect_bbox(own)) {
            Some(place) if !place.is_finite() || !canvas.contains_rect(place) => {
                let xml = &node.document().input_text()[node.range()];
                found.push(format!("{} at {place:.0}", xml.chars().take(120).collect::<String>()));
            }
            Some(_) => {}
            None => outside(node, to_canvas, canvas, found),
        }
    }
}

/// The shapes of a picture that leave its `viewBox`.
fn shapes_outside(picture: Node<'_, '_>) -> Vec<String> {
    let view: svgtypes::ViewBox = picture.attribute("viewBox").expect("a viewBox").parse().unwrap();
    let canvas = Rect::from_origin_size((view.x, view.y), (view.w, view.h)).inflate(SLACK, SLACK);
    let mut found = Vec::new();
    outside(picture, Affine::IDENTITY, canvas, &mut found);
    found
}

/// Judges the pictures of one half of the labs. Each half is a test, so that they run side by side.
fn judge_half(half: usize) {
    let mut strays = Vec::new();
    for entry in labs::entries().skip(half).step_by(2) {
        for Moment { name, run, topic } in presets(entry).chain(stops(entry)) {
            for width in WIDTHS {
                let what = format!("{} · {name} · {width} pixels", entry.card.slug);
                let xml = draw(entry, &run, topic, width);
                let page = Document::parse(&xml).unwrap_or_else(|why| panic!("{what}: {why}"));
                let [picture] = pictures(&page)[..] else { panic!("{what}: not one picture") };
                // A picture with something to press in it is a group, or nobody would find that.
                let is_named = matches!(picture.attribute("role"), Some("img" | "group"))
                    && picture.attribute("aria-label").is_some_and(|name| !name.is_empty());
                assert!(is_named || picture.has_attribute("aria-hidden"), "{what}: it is unnamed");
                let wide: f64 = picture.attribute("width").expect(&what).parse().expect(&what);
                assert!(wide <= f64::from(width), "{what}: a picture is {wide} pixels wide");
                let elements = picture.descendants().skip(1).filter(Node::is_element).count();
                assert!(elements <= ELEMENTS_MAX, "{what}: {elements} elements");
                for style in page.descendants().filter_map(|node| node.attribute("style")) {
                    assert!(
                        style.starts_with(GLIDE),
                        "{what}: the style {style} stands in the page"
                    );
                }
                strays
                    .extend(shapes_outside(picture).iter().map(|shape| format!("{what}: {shape}")));
            }
        }
    }
    assert!(strays.is_empty(), "shapes leave their canvas:\n{}", strays.join("\n"));
}

#[test]
fn pictures_have_names_and_stay_within_their_bounds_in_even_labs() {
    judge_half(0);
}

#[test]
fn pictures_have_names_and_stay_within_their_bounds_in_odd_labs() {
    judge_half(1);
}

#[test]
fn a_shape_is_found_outside_wherever_its_place_is_written() {
    let count = |shape: &str| {
        let xml = format!("<svg viewBox='0 0 100 100'>{shape}</svg>");
        shapes_outside(Document::parse(&xml).unwrap().root_element()).len()
    };
    for shape in [
        "<rect x='95' width='10' height='1'/>",
        "<circle cx='3' cy='50' r='5'/>",
        "<path d='M50 50h20v60'/>",
        "<text x='NaN' y='5'>a</text>",
        "<g transform='translate(60 0)'><g transform='scale(2)'><line x2='30'/></g></g>",
        "<g style='transform:translate(0px,120px)'><text>a</text></g>",
    ] {
        assert_eq!(count(shape), 1, "{shape}");
    }
    assert_eq!(count("<svg width='50' height='50'><rect width='500' height='1'/></svg>"), 0);
}

/// The sentences in large bold letters, each with whether a story can hide it.
fn headlines(html: &str) -> Vec<(String, bool)> {
    let page = Document::parse(html).expect("a picture is well formed");
    let large =
        page.descendants().filter(|node| has_class(*node, "large") && has_class(*node, "bold"));
    let read = |node: Node<'_, '_>| {
        (
            node.text().unwrap_or_default().to_owned(),
            node.ancestors().any(|it| has_class(it, "story-caption")),
        )
    };
    large
        .map(read)
        .filter(|(text, _)| text.split(' ').filter(|word| word.len() > 1).count() >= 4)
        .collect()
}

#[test]
fn a_headline_that_the_next_stop_takes_back_is_a_caption() {
    let mut unmarked = Vec::new();
    for entry in labs::entries() {
        for (nth, stop) in
            entry.guide.story.iter().enumerate().filter(|(_, it)| it.scene().is_none())
        {
            let (mut run, directions) = Stop::reach(entry, &entry.guide.story[..=nth]).unwrap();
            let last = headlines(&draw(entry, &run, stop.topic(), WIDTHS[1]));
            run.seek(directions.first).unwrap();
            let first = headlines(&draw(entry, &run, stop.topic(), WIDTHS[1]));
            let old = first
                .into_iter()
                .filter(|it| directions.has_old_captions() && !it.1 && !last.contains(it));
            unmarked
                .extend(old.map(|(text, _)| format!("{} {}: {text}", entry.card.slug, nth + 1)));
        }
    }
    assert!(unmarked.is_empty(), "these lack `Label::caption`: {unmarked:#?}");
}

#[test]
fn no_transition_outlasts_the_bar_of_a_stop() {
    let ms = |word: &str| match word.strip_suffix("ms") {
        Some(ms) => ms.parse::<f64>().ok(),
        None => Some(word.strip_suffix('s')?.parse::<f64>().ok()? * 1e3),
    };
    for entry in labs::entries() {
        let settle_ms = Stop::reach(entry, &entry.guide.story[..1]).unwrap().1.settle_ms;
        let rules = [entry.style, widgets::STYLE]
            .into_iter()
            .flat_map(|sheet| sheet.split(['{', '}', ';']));
        let motions = rules.filter(|rule| {
            (rule.contains("transition:") || rule.contains("animation:"))
                && !rule.contains("infinite")
        });
        for motion in motions.flat_map(|rule| rule.split(',')) {
            assert!(
                motion.split_whitespace().filter_map(ms).sum::<f64>() <= settle_ms,
                "{}: {motion}",
                entry.card.slug
            );
        }
    }
}

/// Plays so many milliseconds of a schedule.
fn play_for(run: &mut Run, schedule: &Schedule, mut left_ms: f64) {
    while let Some(beat) = schedule.beat_after(run.playhead().step) {
        let from = run.playhead();
        left_ms -= beat.wait_ms;
        if left_ms < beat.travel_ms {
            let us =
                beat.to.at.since(from.at).as_micros() as f64 * left_ms.max(0.0) / beat.travel_ms;
            let at = from.at + kernel::Span::micros(us as u64);
            run.advance(at, beat.to.step - from.step - 1);
            return run.wait(at);
        }
        run.advance(Time::END, beat.to.step - from.step);
        left_ms -= beat.travel_ms;
    }
}

#[test]
fn each_stop_moves_within_a_second() {
    let mut late = Vec::new();
    for entry in labs::entries() {
        for (nth, stop) in entry.guide.story.iter().enumerate() {
            let (mut run, directions) = Stop::reach(entry, &entry.guide.story[..=nth]).unwrap();
            let last = run.playhead().step;
            run.seek(directions.first).unwrap();
            let schedule = Schedule::new(&mut run, last, &directions);
            // The first has its last picture at once, and the second asks for the reader's hand at once.
            if directions.first == last
                || directions.touch.is_some_and(|it| schedule.ms_until(it.result) <= 1e3)
            {
                continue;
            }
            run.seek(directions.first).unwrap();
            let picture = |run: &Run| {
                let scene = Scene {
                    now: run.playhead().at,
                    width: WIDTHS[1],
                    is_still: false,
                    callbacks: Callbacks::idle(),
                };
                render::text((entry.picture)(run.machine(), &scene, stop.topic()))
            };
            let first = picture(&run);
            play_for(&mut run, &schedule, 1e3);
            late.extend((picture(&run) == first).then_some((entry.card.slug, nth + 1)));
        }
    }
    assert!(late.is_empty(), "skip the steps that show nothing: {late:?}");
}
