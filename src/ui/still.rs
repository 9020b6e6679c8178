//! The parts of a page that are drawn again only when what they show has changed.
//!
//! One component serves them all, since each component of its own adds kilobytes to the program.

use crate::guide;
use crate::panels::actions::{Buttons, actions, ordinary};
use crate::panels::figures::figures;
use crate::panels::laws::laws;
use crate::panels::log::log;
use crate::panels::notices::notices;
use crate::panels::params::{param, params};
use crate::panels::presets::presets;
use crate::player::ruler::Ruler;
use crate::player::timeline;
use crate::session::{LawRow, Msg, Notice};
use crate::tabs::lesson::lesson;
use crate::ui::lab_ref::LabRef;
use kernel::{Figure, Ghost, Line, Mark};
use std::rc::Rc;
use yew::prelude::*;

/// What a part shows.
#[derive(Clone, PartialEq)]
pub enum Part {
    /// What the marks on the timeline mean.
    Tones,
    /// What the session has to say.
    Notices(Rc<[Notice]>),
    /// The futures that were replaced, as a list.
    Ghosts(Rc<[Ghost]>),
    /// The futures that were replaced, above the ruler.
    GhostLines(Ruler, Rc<[Ghost]>),
    /// What happened, on the ruler.
    Marks(Ruler, Rc<[Mark]>),
    /// The named recipes, and which of them the recipe is.
    Presets(LabRef, Option<usize>),
    /// The same without those by hand, which are neither searched nor measured.
    SearchedPresets(LabRef, Option<usize>),
    /// What this run is, or what the guide says of it; and whether the page is a frame.
    Guide(LabRef, Rc<guide::Shown>, bool),
    /// Challenges, questions, and a task about one of these laws.
    Practice(LabRef, Rc<guide::Shown>, Rc<[LawRow]>),
    /// The buttons of the ordinary actions.
    Ordinary(LabRef, Rc<Buttons>),
    /// The buttons of the other actions.
    Actions(Rc<Buttons>),
    /// The laws, and how each stands.
    Laws(Rc<[LawRow]>),
    /// The value of every parameter, in the lab's order; those that data replace; the only ones to show.
    Params(LabRef, Rc<[i64]>, Vec<lab_kit::intake::Fixed>, Option<Vec<usize>>),
    /// One parameter, by its index, with its value; and the parameters that data replace.
    Param(LabRef, usize, i64, Vec<lab_kit::intake::Fixed>),
    /// The latest facts, oldest first, and the step at the playhead.
    Log(Rc<[Line]>, u64),
    /// Numbers, in the lab's order.
    Figures(Rc<[Figure]>),
    /// The text of a lab.
    Lesson(LabRef),
}

/// Draws a part; the callback hears what is asked there.
pub type DrawPart = fn(&Part, &Callback<Msg>) -> Html;

#[derive(Properties)]
struct StillProps {
    part: Part,
    on: Callback<Msg>,
    draw: DrawPart,
}

impl PartialEq for StillProps {
    fn eq(&self, other: &StillProps) -> bool {
        // One function may have two addresses. That costs one more drawing, and no more.
        self.part == other.part
            && self.on == other.on
            && std::ptr::fn_addr_eq(self.draw, other.draw)
    }
}

/// A panel that stands still until it shows something else; `on` hears what is asked there.
pub fn still(part: Part, on: &Callback<Msg>) -> Html {
    still_by(draw_panel, part, on)
}

/// The same, drawn by this function.
pub fn still_by(draw: DrawPart, part: Part, on: &Callback<Msg>) -> Html {
    let props = StillProps { part, on: on.clone(), draw };
    html! { <Still ..props /> }
}

#[component]
fn Still(StillProps { part, on, draw }: &StillProps) -> Html {
    draw(part, on)
}

/// Draws the parts that a stop of the story has, and needs no code of the others.
pub fn draw_story(part: &Part, on: &Callback<Msg>) -> Html {
    match part {
        Part::Notices(sentences) => notices(sentences, on),
        Part::Guide(lab, shown, _) => guide::story_bar(*lab, shown, on),
        _ => Html::default(),
    }
}

/// Draws those, and the parts of the steps.
pub fn draw_steps(part: &Part, on: &Callback<Msg>) -> Html {
    match part {
        Part::Presets(lab, chosen) => presets(*lab, *chosen, false, on),
        Part::Ordinary(lab, buttons) => ordinary(*lab, buttons, on),
        _ => draw_story(part, on),
    }
}

/// Draws any part.
pub fn draw(part: &Part, on: &Callback<Msg>) -> Html {
    match part {
        Part::Guide(lab, shown, is_embed) => guide::bar(*lab, shown, *is_embed, on),
        Part::Practice(lab, shown, laws) => guide::practice(*lab, shown, laws, on),
        Part::Lesson(lab) => lesson(*lab, on),
        _ => draw_panel(part, on),
    }
}

/// Draws any part but those that teach, whose code *Compare* does not need.
fn draw_panel(part: &Part, on: &Callback<Msg>) -> Html {
    match part {
        Part::Tones => timeline::tones(),
        Part::Notices(sentences) => notices(sentences, on),
        Part::Ghosts(ghosts) => timeline::ghost_list(ghosts, on),
        Part::GhostLines(ruler, ghosts) => timeline::ghost_lines(ruler, ghosts, on),
        Part::Marks(ruler, of_run) => timeline::marks(ruler, of_run),
        Part::Presets(lab, chosen) => presets(*lab, *chosen, false, on),
        Part::SearchedPresets(lab, chosen) => presets(*lab, *chosen, true, on),
        Part::Ordinary(lab, buttons) => ordinary(*lab, buttons, on),
        Part::Actions(buttons) => actions(buttons, on),
        Part::Laws(rows) => laws(rows, on),
        Part::Params(lab, values, fixed, only) => params(*lab, values, fixed, only.as_deref(), on),
        Part::Param(lab, nth, value, fixed) => param(*lab, *nth, *value, fixed, on),
        Part::Log(lines, step) => log(lines, *step, on),
        Part::Figures(numbers) => figures(numbers),
        Part::Guide(..) | Part::Practice(..) | Part::Lesson(_) => Html::default(),
    }
}
