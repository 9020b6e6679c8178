//! The picture: the transaction manager, the set of messages, and the resource managers. Each step
//! that would change the state has a button.

mod button;
mod layout;
mod managers;
mod messages;
mod states;

use kernel::Frame;
use widgets::circle::Place;
use widgets::diagram::{Canvas, Colour, Size, label};
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, Html};

use self::layout::Layout;
use super::spec::{Action, Layout as _, Rm, RmState, TmState};
use super::{TextbookTwoPhaseCommit, words};
use lab_kit::Lab;
use lab_kit::view::{Scene, View};

/// What every part of the picture is drawn from.
struct Picture<'a> {
    frame: &'a Frame<'a, TextbookTwoPhaseCommit>,
    layout: Layout,
    /// Does an action.
    act: &'a Callback<String>,
}

impl View for TextbookTwoPhaseCommit {
    const STYLE: &'static str = include_str!("../style.css");
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("prepares", Colour::Wait),
        ("prepared", Colour::Wait),
        ("commit", Colour::Ok),
        ("commits", Colour::Ok),
        ("abort", Colour::Lost),
        ("aborts", Colour::Lost),
        ("aborted", Colour::Lost),
    ];

    fn stage(frame: &Frame<'_, Self>, scene: &Scene) -> Html {
        let (canvas, spec) = (Canvas::of(scene.width), frame.model.spec);
        let picture =
            Picture { frame, layout: Layout::of(canvas, spec.managers), act: &scene.callbacks.act };
        let parts = tag!(g, class: "textbook")
            .child(managers::transaction_manager(&picture))
            .child(messages::messages(&picture))
            .children(spec.everybody().map(|rm| managers::resource_manager(&picture, rm)))
            .child(picture.footer());
        canvas.svg(frame.model.summary(frame.state)).child(parts).into()
    }

    fn topic(frame: &Frame<'_, Self>, scene: &Scene, _: &str) -> Html {
        states::states(frame, Canvas::of(scene.width))
            .map_or_else(|| Self::stage(frame, scene), Html::from)
    }
}

impl Picture<'_> {
    /// The decision of the transaction manager, as the state that it asks for.
    fn decision(&self) -> Option<RmState> {
        match self.frame.state.tm() {
            TmState::Init => None,
            TmState::Committed => Some(RmState::Committed),
            TmState::Aborted => Some(RmState::Aborted),
        }
    }

    /// Whether a resource manager aborted without being told to.
    fn aborted_alone(&self, rm: Rm) -> bool {
        let mut steps = self.frame.recent.iter().map(|told| told.fact.action);
        self.frame.state.rm(rm) == RmState::Aborted
            && steps.any(|step| step == Action::RmChooseToAbort(rm))
    }

    /// How the run came out, or else the latest step by its name in the specification.
    fn footer(&self) -> Tag {
        let Frame { model, state, recent, .. } = *self.frame;
        let canvas = self.layout.canvas;
        let at = Place::new(canvas.width / 2.0, canvas.height - canvas.pick(14.0, 9.0));
        let first = |is| model.spec.first(state, is).map(|rm| rm + 1);
        let size = canvas.pick(Size::Large, Size::Small);
        if let Some(end) = model.outcome(state) {
            return label(at, ["All agree: ", words::of_rm(end)].concat()).size(size).bold().draw();
        }
        let words = match (first(RmState::Committed), first(RmState::Aborted), recent.back()) {
            (Some(one), Some(other), _) => {
                let words =
                    label(at, format!("Manager {one} committed, but manager {other} aborted"));
                words.size(size).bold().colour(Colour::Lost)
            }
            (.., Some(last)) => {
                label(at, ["Last step in TLA+: ", &words::disjunct(last.fact.action)].concat())
                    .size(canvas.pick(Size::Normal, Size::Small))
                    .colour(Colour::Soft)
            }
            _ => label(at, "Press a step to take it").colour(Colour::Soft),
        };
        words.draw()
    }
}

/// The colour and the sign of a state.
fn look(state: RmState) -> (Colour, &'static str) {
    match state {
        RmState::Working => (Colour::Soft, "·"),
        RmState::Prepared => (Colour::Wait, "◷"),
        RmState::Committed => (Colour::Ok, "✓"),
        RmState::Aborted => (Colour::Lost, "✕"),
    }
}
