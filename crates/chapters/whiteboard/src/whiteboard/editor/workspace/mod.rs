//! The board that one draws on, and the charts below it. They are a chunk of their own, which no story loads.

mod charts;

mod surface;

pub use surface::sketch;

use crate::whiteboard::briefs::judge::board;
use crate::whiteboard::model::Whiteboard;
use kernel::{Machine, Time, World};
use lab_kit::view::workspace::Workspace;
use lab_kit::{Chunk, chunk};

pub const STYLE: &str = concat!(
    include_str!("surface/style.css"),
    include_str!("../../picture/draw/strips.css"),
    include_str!("surface/bar.css")
);

pub static WORKSPACE: Chunk<Workspace> = chunk!(page_board_whiteboard: Workspace = Workspace {
    board: surface::draw,
    charts: charts::draw,
    end,
    relabel,
    style: STYLE,
});

fn end(machine: &dyn Machine) -> Time {
    let model = board(machine).filter(|it| !it.plan.is_manual);
    Time::from_micros(model.map_or(0, |it| it.plan.last_request / 1_000))
}

fn relabel(machine: &dyn Machine, fresh: &dyn Machine) -> Option<Box<dyn Machine>> {
    board(machine)?
        .design
        .is_moved(&board(fresh)?.design)
        .then(|| World::<Whiteboard>::relabelled(machine, fresh))?
}
