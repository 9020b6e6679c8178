//! The picture of the lab: the ids that six schemes give to the same requests. Below it stand their figures,
//! their properties, and the odds that a random id comes twice.

mod birthday;
mod local;
mod odds;
mod properties;
mod remote;
mod rows;
mod scores;
mod single;
mod words;

use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Rect, label};
use widgets::path::path;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, html};

use self::odds::Odds;
use super::IdSchemes;
use lab_kit::view::{Scene, View};
use lab_kit::{Lab, apart};

/// So many requests are shown; a phone has fewer where it shows all schemes.
const ROWS: usize = 5;

impl View for IdSchemes {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("time", local::TIME), ("writer 1", rows::colour(0)), ("writer 2", rows::colour(1))];

    fn stage(frame: &Frame<'_, IdSchemes>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, IdSchemes>, scene: &Scene, topic: &str) -> Html {
        let canvas = Canvas::of(scene.width);
        let area = canvas.rect().inset(canvas.pick(12.0, 6.0), 10.0);
        let picture = match topic {
            "made" | "sorted" => {
                local::large(frame, &rows::latest(frame, ROWS), topic == "sorted", canvas)
            }
            "servers" => {
                remote::columns(frame, (&rows::latest(frame, ROWS - 1), ROWS - 1), area, canvas)
            }
            _ if single::suits(frame.model) => single::draw(frame, area, canvas),
            _ => all(frame, area, canvas),
        };
        canvas.svg(frame.model.summary(frame.state)).child(picture).into()
    }

    fn below(frame: &Frame<'_, IdSchemes>, scene: &Scene) -> Option<Html> {
        let width = scene.width;
        let below = tag!(div, class: "id-schemes-below")
            .child(scores::table(frame))
            .child(properties::table(frame.model.indexes))
            .child(apart!(page_tools_id_schemes, width, |width: u32| html!(<Odds {width} />)));
        Some(below.into())
    }
}

/// All six schemes: above those that ask a server, below those that do not.
fn all(frame: &Frame<'_, IdSchemes>, area: Rect, canvas: Canvas) -> Tag {
    let count = canvas.pick(ROWS, 3);
    let rows = rows::latest(frame, count);
    let upper = Rect { height: canvas.pick(276.0, 160.0), ..area };
    let top = upper.bottom() + canvas.pick(24.0, 6.0);
    let lower = Rect { y: top, height: area.bottom() - top, ..area };
    let y = upper.bottom().midpoint(top);
    let words =
        label(Place::new(area.x, y + 3.0), "Made by the writer alone").start().colour(Colour::Soft);
    let left = area.x + canvas.pick(words.width() + 6.0, 0.0);
    let rule = path(&[('M', &[left, y + canvas.pick(3.0, 0.0)]), ('H', &[area.right()])]);
    tag!(g)
        .child(remote::columns(frame, (&rows, count), upper, canvas))
        .child(tag!(path, class: "hairline", d: rule))
        .maybe(canvas.is_wide.then_some(words))
        .child(local::small(frame, (&rows, count), lower, canvas))
}
