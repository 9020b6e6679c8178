//! The picture of the lab: four B+ trees with their pages in memory and on disk, and what each has cost.

mod curves;
mod figures;
mod pages;
mod panels;
mod reality;
mod recorded;
mod shown;

use self::pages::{IN_MEMORY, PATH};
use self::shown::Shown;
use super::keys::KeyKind;
use super::model::IndexPages;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab, chunk};
use widgets::diagram::{Canvas, Colour};
use widgets::tag;
use yew::Html;

/// A place of at least so many pixels has two plots beside each other.
const WIDE: u32 = 640;
/// The space between two plots, as in the style sheet.
const GAP: u32 = 24;

impl View for IndexPages {
    const STYLE: &'static str = concat!(include_str!("style.css"), include_str!("reality.css"));
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("new key", PATH), ("memory", IN_MEMORY), ("buffer pool", IN_MEMORY)];

    fn stage(frame: &Frame<'_, IndexPages>, scene: &Scene) -> Html {
        Self::topic(frame, scene, "")
    }

    fn topic(frame: &Frame<'_, IndexPages>, scene: &Scene, topic: &str) -> Html {
        let (canvas, shown) = (Canvas::of(scene.width), |kind| Shown::of(frame, kind));
        let picture = match topic {
            "counted" => panels::one(&shown(KeyKind::Auto), canvas),
            "random" => panels::one(&shown(KeyKind::UuidV4), canvas),
            "pool" => panels::two(&[KeyKind::Auto, KeyKind::UuidV4].map(shown), canvas),
            _ => {
                let kinds = [KeyKind::Auto, KeyKind::UuidV4, KeyKind::UuidV7, KeyKind::Snowflake];
                panels::four(&kinds.map(shown), canvas)
            }
        };
        // Pages that change with every step would never arrive.
        let class = if frame.model.setup.batch == 1 { "index-trees" } else { "index-trees busy" };
        let picture = tag!(g, class: class).child(picture);
        canvas.svg(frame.model.summary(frame.state)).child(picture).into()
    }

    fn below(frame: &Frame<'_, IndexPages>, scene: &Scene) -> Option<Html> {
        let is_wide = scene.width >= WIDE;
        let each = if is_wide { (scene.width - GAP) / 2 } else { scene.width };
        let plots = curves::plots(frame.state, each);
        let costs = tag!(div, class: if is_wide { "index-pages wide" } else { "index-pages" })
            .child(figures::table(frame.state))
            .child(tag!(div, class: "plots").children(plots.iter().map(|plot| plot.draw())));
        Some(costs.into())
    }

    fn real() -> Option<&'static Chunk<Real>> {
        static REAL: Chunk<Real> =
            chunk!(real_index_pages: Real = Real::in_terminal(recorded::panel));
        Some(&REAL)
    }
}
