//! The picture of the blog: a reader's timeline, merged by id from the posts on the shards.
//!
//! [`read`] and [`lines`] turn a run into plain data ([`shown`]); everything else is drawn from that.

mod below;
mod layout;
mod lines;
mod links;
mod page;
mod people;
mod read;
mod shards;
mod shown;
mod stage;
#[cfg(test)]
mod tests;

use super::Blog;
use kernel::Frame;
use lab_kit::view::{Scene, View};
use shards::colour;
use widgets::diagram::Colour;
use yew::Html;

impl View for Blog {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] =
        &[("shard 1", colour(1)), ("shard 2", colour(2)), ("shard 3", colour(3))];

    fn stage(frame: &Frame<'_, Blog>, scene: &Scene) -> Html {
        stage::draw(read::shown(frame), scene)
    }

    fn below(frame: &Frame<'_, Blog>, scene: &Scene) -> Option<Html> {
        Some(below::draw(frame, scene))
    }
}
