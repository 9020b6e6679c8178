//! The column of the tab *Play*: the preset, the four steps or the ordinary actions, and all else in folds.

use super::{LabPage, PageMsg};
use crate::guide::Mode;
use crate::panels::laws;
use crate::panels::own_input::paste_button;
use crate::player::seed::Seed;
use crate::player::transport::choice_of_speed;
use crate::session::Session;
use crate::share::Wanted;
use crate::ui::still::Part;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// A part of the page behind its title. The hint says how that part stands.
pub(super) fn fold(
    name: &'static str,
    title: &'static str,
    hint: Option<Tag>,
    is_open: bool,
) -> Tag {
    let summary = tag!(summary).child(tag!(span).text(title)).maybe(hint);
    tag!(details, class: "fold", "data-fold": name, open: is_open).child(summary)
}

impl LabPage {
    /// The controls of a free run. A lab's own column comes first, unless the guide leads the run.
    pub(super) fn play_controls(&self, ctx: &Context<Self>, session: &Session) -> Vec<Html> {
        let reading = &self.show.reading;
        let log = Part::Log(reading.lines.clone(), reading.playhead.step);
        // These two would change a counterexample, and not the user's run.
        let own = tag!(div, hidden: self.behind_counterexample().is_some())
            .child(self.faults(ctx))
            .child(self.parameters(ctx, session));
        let folds = tag!(div, class: "folds")
            .child(own)
            .child(self.invariants())
            .child(fold("log", "Log", None, false).child(self.still(log)));
        let mut parts = self.steps_column(ctx, session);
        parts.push(folds.into());
        parts.push(self.foot(ctx).into());
        if let Some(own) = self.own_side(ctx, session) {
            // The column keeps its place among the parts, and so its state, when the line is left.
            let is_led = self.guide.mode() != Mode::Free;
            let line = if is_led { std::mem::take(&mut parts[2]) } else { Html::default() };
            parts.splice(..0, [line, own]);
        }
        parts
    }

    /// The preset, and the four steps or else the ordinary actions.
    pub(super) fn steps_column(&self, ctx: &Context<Self>, session: &Session) -> Vec<Html> {
        let lab = ctx.props().lab;
        let mut parts = vec![self.still(Part::Presets(lab, self.show.reading.preset))];
        match lab.steps() {
            Some(steps) => parts.extend(self.four_steps(ctx, session, steps)),
            None => parts.extend([
                self.still(Part::Ordinary(lab, self.show.buttons.clone())),
                self.guide_bar(ctx),
            ]),
        }
        parts
    }

    fn faults(&self, ctx: &Context<Self>) -> Tag {
        let title = if ctx.props().lab.steps().is_some() {
            "More faults"
        } else {
            "Faults and other actions"
        };
        match self.show.buttons.has_others() {
            true => fold("faults", title, None, false)
                .child(self.still(Part::Actions(self.show.buttons.clone()))),
            false => tag!(div),
        }
    }

    /// The main parameter, the others, and how the run is played.
    fn parameters(&self, ctx: &Context<Self>, session: &Session) -> Tag {
        let (lab, reading) = (ctx.props().lab, &self.show.reading);
        let fixed = || reading.fixed.clone();
        let (main, mut others): (_, Vec<_>) = match lab.is_by_hand(&reading.params) {
            true => {
                let mut own = lab
                    .play
                    .by_hand_params
                    .iter()
                    .filter_map(|key| lab.params.iter().position(|it| it.key == *key));
                (own.next(), own.collect())
            }
            false => (lab.main_param(), (0..lab.listed_params.len()).collect()),
        };
        others.retain(|nth| Some(*nth) != main);
        let hint = main.map(|nth| tag!(small).text(lab.params[nth].setting(reading.params[nth])));
        let main = main.map(|nth| self.still(Part::Param(lab, nth, reading.params[nth], fixed())));
        let compare = tag!(button, title: "Two runs side by side, played together")
            .clicked(ctx.link().callback(|_| PageMsg::Share(Wanted::Compare)))
            .text("Compare");
        let speed = tag!(div, class: "row onwards")
            .child(tag!(span, "aria-hidden": "true").text("Speed"))
            .child(choice_of_speed(session.speed(), true, &self.on))
            .child(compare);
        let settings = tag!(div, class: "settings")
            .maybe(main)
            .child(self.still(Part::Params(lab, reading.params.clone(), fixed(), Some(others))))
            .child(speed)
            .child(html! { <Seed seed={reading.seed} on={&self.on} /> })
            .maybe(paste_button(lab));
        fold("parameters", "Parameters", hint, false).child(settings)
    }

    /// This fold opens by itself when a property is violated.
    fn invariants(&self) -> Tag {
        let rows = &self.show.reading.laws;
        let (hint, is_violated) = laws::overall_verdict(rows);
        let fold = fold("invariants", laws::title(rows), Some(hint), is_violated);
        fold.child(self.laws())
    }
}
