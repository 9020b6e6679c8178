//! What a live figure shows: its steps or options, its picture, its arrows, and the lab's ordinary buttons.

use super::{FigureMsg, Guess, LiveFigure};
use crate::panels::actions::{ordinary, repair};
use crate::panels::requests::{requests, start_again, tone_of};
use crate::session::{Msg, Session};
use crate::shell::browser;
use crate::shell::route::Route;
use crate::ui::hear::on_click;
use crate::ui::icons;
use crate::ui::measured::measured;
use crate::ui::words::truth;
use kernel::link;
use lab_kit::view::Scene;
use wasm_bindgen::JsCast;
use web_sys::Element;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

impl LiveFigure {
    pub(super) fn layout(&self, ctx: &Context<Self>) -> Tag {
        let (id, example) = (&ctx.props().id, &ctx.props().example);
        let said = self.session().filter(|it| self.step > 0 && !self.is_own && !it.is_active());
        let said = said.map(|session| session.entry().summary(session.run().machine()));
        let screen = tag!(div, class: "figure-screen")
            .node_ref(self.node.clone())
            .child(self.picture(ctx))
            .child(self.keys(ctx));
        let figure =
            tag!(div, class: "figure", id: id.clone(), role: "group", "aria-label": "Figure",
            "data-step": self.step, "data-moving": self.is_moving())
            .child(screen)
            .child(self.own_turn(ctx))
            .child(tag!(p, class: "unseen", "aria-live": "polite").text(said));
        let items = example.items.iter().cloned().enumerate();
        let list = match self.figure.is_guess {
            true => tag!(ul, class: "options").children(items.map(|it| self.option(ctx, it))),
            false => tag!(ol, class: "steps").children(items.map(|it| self.step_item(ctx, it))),
        };
        example.layout(figure, list).pressed(self.arrow_keys(ctx))
    }

    /// The arrows to the left and right. Those up and down still scroll the page.
    fn arrow_keys(&self, ctx: &Context<Self>) -> Callback<KeyboardEvent> {
        let (has_next, is_guess) = (self.step < self.figure.steps(), self.figure.is_guess);
        ctx.link().batch_callback(move |event: KeyboardEvent| {
            let has_modifier =
                event.alt_key() || event.ctrl_key() || event.meta_key() || event.shift_key();
            if is_guess || has_modifier || is_within(&event, "input, .figure-picture") {
                return None;
            }
            match &*event.key() {
                "ArrowRight" => has_next.then_some(FigureMsg::Next),
                "ArrowLeft" => Some(FigureMsg::Back),
                _ => None,
            }
        })
    }

    /// A step's text has controls of its own, so its number is the button. A press elsewhere in it does the same.
    fn step_item(&self, ctx: &Context<Self>, (nth, text): (usize, Html)) -> Tag {
        let step = nth + 1;
        let is_current = step == self.step && !self.is_own;
        let number = tag!(button, "aria-label": format!("Play step {step}"));
        let play = ctx.link().batch_callback(move |event: MouseEvent| {
            // The second click of a double click selects a word.
            let is_meant = !is_within(&event, "a, .term") && event.detail() < 2;
            is_meant.then_some(FigureMsg::Play(step))
        });
        // It takes the focus, so that the arrow keys go on from a press.
        tag!(li, tabindex: "-1", "aria-current": is_current.then_some("step"))
            .clicked(play)
            .child(number.text(step))
            .child(text)
    }

    /// The verdict waits until the run has shown the answer.
    fn option(&self, ctx: &Context<Self>, (nth, text): (usize, Html)) -> Tag {
        let is_chosen = self.guess.is_some_and(|guess| guess.chosen == nth);
        let shown = self.guess.filter(|_| self.is_own || !self.is_moving());
        let (tone, verdict) = match shown.map(|Guess { right, .. }| right == Some(nth)) {
            Some(true) if is_chosen => (Some("ok"), Some("✓ Right")),
            Some(true) => (Some("ok"), Some("✓ This happened")),
            Some(false) if is_chosen => (Some("lost"), Some("✕ Not this one")),
            _ => (None, None),
        };
        let letter = char::from(b'A' + nth as u8).to_string();
        let button = tag!(button, "aria-label": ["Guess ", &letter].concat(),
            "aria-pressed": truth(is_chosen));
        let guess = ctx.link().batch_callback(move |event: MouseEvent| {
            (!is_within(&event, "a, .term")).then_some(FigureMsg::Guess(nth))
        });
        tag!(li, "data-tone": tone)
            .clicked(guess)
            .child(button.text(letter))
            .child(text)
            .child(tag!(b, role: "status").text(verdict))
    }

    /// The picture can be pressed where the run waits for the user, as in *Play*.
    fn picture(&self, ctx: &Context<Self>) -> Tag {
        let drawn = match self.session.as_ref().filter(|_| self.width > 0) {
            Some(Ok(session)) => {
                let (run, callbacks) = (session.run(), self.callbacks.clone());
                let (now, is_still) = (run.playhead().at, browser::is_motion_reduced());
                let scene = Scene { now, width: self.width, is_still, callbacks };
                (session.entry().picture)(run.machine(), &scene, self.topic)
            }
            Some(Err(why)) => tag!(p, role: "alert").text(why.clone()).into(),
            None => Html::default(),
        };
        let is_inert = self.session().is_none_or(|session| session.steps().is_none());
        let marks = self.marked().into_iter().map(|_| tag!(div, class: "figure-mark"));
        tag!(div, class: "figure-picture", inert: is_inert)
            .child(measured(ctx.link().callback(FigureMsg::Width), drawn))
            .children(marks)
    }

    /// The arrows, and the link to this moment in *Play*. A button that is not possible keeps the focus.
    fn keys(&self, ctx: &Context<Self>) -> Tag {
        let (step, steps, link) = (self.step, self.figure.steps(), ctx.link());
        let is_start = step == 0 && !self.is_own;
        let back = tag!(button, "aria-disabled": is_start.then_some("true"))
            .clicked(link.callback(|_| FigureMsg::Back));
        let keys = tag!(div, class: "figure-keys");
        let keys = if !self.figure.is_guess {
            let (words, icon) = match step {
                0 => ("Start", icons::play()),
                _ if step == steps => ("Again", icons::again()),
                _ => ("Next", icons::play()),
            };
            let on = tag!(button, class: "go").clicked(link.callback(|_| FigureMsg::Next));
            let count = match step {
                _ if self.is_own => "Your run".to_owned(),
                0 => format!("{steps} steps"),
                _ => format!("{step} of {steps}"),
            };
            keys.child(
                back.child(icons::back()).child(tag!(span, class: "unseen").text("Step before")),
            )
            .child(on.child(icon).text(words))
            .child(tag!(span).text(count))
        } else if is_start {
            keys.child(tag!(span).text("Guess first."))
        } else {
            keys.child(back.text("Back"))
        };
        let address = self.session().filter(|session| !session.is_moving()).map(|session| {
            let (lab, run) = (session.entry(), session.run());
            Route::run(lab.card.slug, link::write(lab.params, run)).write() + "&tab=play"
        });
        keys.child(tag!(a, href: address).text("Open in Play →"))
    }

    /// The lab's ordinary buttons, and the sentence on the reader's own request.
    fn own_turn(&self, ctx: &Context<Self>) -> Tag {
        let (lab, id) = (ctx.props().lab, &ctx.props().id);
        let controls = |session: &Session| match session
            .steps()
            .filter(|it| it.by_hand_params.is_empty() || session.needs_stand_in())
        {
            Some(steps) => {
                let plain = ordinary(lab, &self.buttons, &self.on);
                let again = self.is_own.then(|| start_again(session, &self.buttons, &self.on));
                let keys = tag!(div, class: "outcome-keys")
                    .maybe(repair(&self.buttons, &self.on))
                    .maybe(again);
                requests(lab, session, steps, id, plain, &self.on)
                    .into_iter()
                    .chain([keys.into()])
                    .collect()
            }
            None => {
                let start = on_click(&self.on, Msg::Preset(lab.play_preset()));
                let words =
                    ["Try another run by hand: “", lab.presets[lab.play_preset()].label, "”"];
                vec![tag!(button).clicked(start).text(words.concat()).into()]
            }
        };
        let outcome = self.session().filter(|_| self.is_own).and_then(|session| {
            let refusal = session.refusal().map(|why| (Some("lost"), why));
            refusal.or_else(|| session.outcome().map(|it| (tone_of(it.tone), it.text)))
        });
        let (tone, sentence) = outcome.unzip();
        let controls = self.session().map(controls).unwrap_or_default();
        tag!(div, class: "figure-own")
            .child(tag!(div, class: "play-step").children(controls))
            .child(tag!(p, role: "status", "data-tone": tone.flatten()).text(sentence))
    }
}

/// Whether an event comes from within an element that a selector names.
fn is_within(event: &Event, selector: &str) -> bool {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}
