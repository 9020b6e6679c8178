//! The ways in beside the path: the design problems, a plan, all interview cards, and a page for teachers.
//!
//! They share one chunk, because each chunk adds its name and its digest to every first visit.

mod cards;
mod class;
mod class_columns;
mod plan;
mod problems;
mod teach;

use crate::shell::masthead::masthead;
use crate::shell::route::Route;
use crate::shell::{browser, styles};
use lab_kit::view::lazy::Draw;
use lab_kit::{Chunk, chunk};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const STYLE: &str = include_str!("../../style/ways.css");

/// The pages, which come when one of them is wanted.
pub static WAYS_PAGE: Chunk<Draw<()>> = chunk!(page_ways: Draw<()> = draw);

fn draw((): ()) -> Html {
    styles::adopt(STYLE);
    let (title, content) = match Route::read(&browser::fragment()) {
        Route::MockInterview(address) => return problems::interview(address),
        Route::Walkthrough(address) => return problems::walkthrough(address),
        Route::Cards => ("Interview cards", cards::cards()),
        Route::Teach => ("Teach with Faultline", teach::teach()),
        _ => (
            "Prepare for an interview",
            tag!(div)
                .child(problems::offer())
                .child(tag!(h2, class: "plan-title").text("A plan of eight days"))
                .child(plan::plan()),
        ),
    };
    gloo::utils::document().set_title(&[title, " · Faultline"].concat());
    let main = tag!(main, class: "way-in", id: "main").child(tag!(h1).text(title)).child(content);
    tag!(div).key(title).child(masthead(None, vec![])).child(main).into()
}

/// The sentences below a page's title.
fn lead(text: &'static str) -> Tag {
    tag!(p, class: "lead").text(text)
}
