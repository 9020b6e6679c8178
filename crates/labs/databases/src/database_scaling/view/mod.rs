//! The picture: users and router above, and below them the outline of the one table on each machine.

mod flights;
mod headline;
mod machine;
mod plan;
mod rows;
mod users;

use super::params::DatabaseScaling;
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::view::{Scene, View};
use plan::{ANN, BOB, Plan, SHARDS};
use widgets::diagram::{Canvas, Colour};
use widgets::tag;
use yew::Html;

impl View for DatabaseScaling {
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("Ann", ANN), ("Bob", BOB), ("shard 2", SHARDS[1]), ("shard 3", SHARDS[2])];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let plan = Plan::new(frame, Canvas::of(scene.width));
        draw(frame, &if plan.is_about_one_post() { plan.close_up() } else { plan })
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, _: &str) -> Html {
        draw(frame, &Plan::new(frame, Canvas::of(scene.width)).close_up())
    }
}

fn draw(frame: &Frame<'_, DatabaseScaling>, plan: &Plan<'_>) -> Html {
    let machine = |it| tag!(g).child(machine::draw(plan, it)).child(rows::draw(plan, it));
    plan.canvas
        .svg(frame.model.summary(frame.state))
        .child(flights::wires(plan))
        .child(users::draw(plan))
        .child(tag!(g).children(frame.state.machines.iter().map(machine)))
        .child(flights::draw(plan, frame))
        .child(headline::draw(plan))
        .into()
}
