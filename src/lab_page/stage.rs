//! The picture of the run, its player, and what the tab *Play* has below them.

use super::fixing::FixMsg;
use super::play_column::fold;
use super::steps::Step;
use super::{LabPage, PageMsg};
use crate::panels::data::OwnData;
use crate::panels::offers::event_list;
use crate::player::timeline::{Timeline, by_steps, timeline};
use crate::player::transport::{Transport, transport};
use crate::session::Session;
use crate::tabs::check::{Heading, PageCommand};
use crate::ui::measured::measured;
use crate::ui::still::Part;
use crate::ui::tab_row::Tab;
use crate::ui::words::sentence;
use kernel::Time;
use lab_kit::view::space_time::Sight;
use lab_kit::view::{Scene, legend};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

impl LabPage {
    /// What a picture of so many CSS pixels is drawn for.
    fn scene(&self, now: Time, width: u32) -> Scene {
        let (is_still, callbacks) = (self.show.is_still, self.callbacks.clone());
        Scene { now, width, is_still, callbacks }
    }

    /// The picture, and above it what the session has to say.
    pub(super) fn stage(&self, ctx: &Context<Self>, session: &Session) -> Tag {
        let run = session.run();
        let scene = self.scene(run.playhead().at, self.show.width);
        let topic = self.guide.gesture_topic(session).or(self.guide.topic());
        let board = || (self.controls?.board)(self, ctx, session, &scene);
        // Before its width is known a picture would be laid out twice.
        let picture = match self.show.width {
            0 => tag!(div, class: "stage-blank").into(),
            _ => board().unwrap_or_else(|| (session.entry().picture)(run.machine(), &scene, topic)),
        };
        tag!(section, class: "stage", "aria-label": "Stage", "data-skipping": session.is_skipping())
            .child(self.still(Part::Notices(self.show.reading.notices.clone())))
            .child(travelling(session.journey()))
            .maybe(
                self.show.guided.gesture.map(|it| crate::guide::touch::button(it, self.on_touch())),
            )
            .child(measured(ctx.link().callback(PageMsg::Width), picture))
            .child(tag!(div, class: "guide-ring", "aria-hidden": "true"))
            .child(tag!(div, class: "yours", "aria-hidden": "true"))
    }

    /// What the picture of a question shows, and what its latest step did.
    pub(super) fn heading(&self, ctx: &Context<Self>, session: &Session) -> Option<Tag> {
        let is_in_play = self.behind_counterexample().is_some();
        let is_shown = is_in_play || self.show.tab == Tab::Check && self.runs.is_borrowed;
        let Heading { title, ending, is_safe } = self.runs.heading.clone().unwrap_or_default();
        let reading = &self.show.reading;
        let is_there = session.journey().is_none();
        let said = match (ending, reading.lines.last()) {
            (Some((last, why)), _) if is_there && reading.playhead.step == last => {
                tag!(p, class: if is_safe { "tone-ok" } else { "tone-lost" }).text(why)
            }
            (_, Some(line)) if is_there && line.step > 0 => {
                tag!(p).text(sentence(&format!("Step {}: {}", line.step, line.text)))
            }
            _ => tag!(p),
        };
        let way_on = ctx.link().callback(move |_| match is_in_play {
            true => PageMsg::Fix(FixMsg::Open(Step::Fix)),
            false => PageMsg::Check(PageCommand::PlayOn),
        });
        let way_on = tag!(button, class: "plain").clicked(way_on).text(if is_in_play {
            "Back to my run"
        } else {
            "Play on from here"
        });
        is_shown.then(|| {
            tag!(div, class: "stage-heading")
                .child(tag!(div).child(title))
                .child(way_on)
                .child(said)
        })
    }

    /// The player, with or without *Break it*.
    pub(super) fn transport(
        &self,
        ctx: &Context<Self>,
        session: &Session,
        may_break: bool,
    ) -> Html {
        let (run, task) = (session.run(), self.show.guided.task.as_ref());
        let at = run.playhead().at;
        let (reach, marks) = (run.reach(), self.show.marks.clone());
        // Each step of a verdict's counterexample is a recorded input, and its instants mean little.
        let is_all_recorded = |steps: u64| {
            session.entry().input.document.is_some() && steps == run.recipe().inputs.len() as u64
        };
        let (least, ghosts) = (session.first_stretch(), self.show.ghosts.clone());
        let by_time = Timeline { at, reach: reach.at, least, marks, ghosts, on: &self.on };
        let charts = self
            .workspace(ctx, session)
            .map(|it| self.with_shared_state(by_time.charts(it, std::slice::from_ref(session))));
        let ruler = if session.steps().is_some() && !self.guide.is_in_task() {
            // The user's requests lie any time apart.
            let last = reach.step.max(run.recipe().inputs.last().map_or(1, |input| input.step));
            by_steps(run.playhead().step, last, &by_time.marks, &self.on)
        } else if let [_, .., last] = &run.recipe().inputs[..]
            && (reach.at.max(last.at) == Time::ZERO || is_all_recorded(reach.step.max(last.step)))
        {
            by_steps(run.playhead().step, reach.step.max(last.step), &by_time.marks, &self.on)
        } else {
            timeline(by_time)
        };
        let may_break = may_break
            && task.is_none_or(|it| it.has_user_actions && !it.is_guess() || it.is_writing());
        let shown = Transport {
            is_playing: session.is_active() && session.journey().is_none(),
            is_at_rest: self.show.reading.is_at_rest && !self.guide.is_in_story(),
            is_start: run.playhead().step == 0 && at == Time::ZERO,
            speed: session.speed(),
            has_events: true,
            is_plain: self.show.tab == Tab::Play && ctx.props().embed.is_none(),
            at,
            step: Some(self.show.reading.playhead.step),
            injected_fault: may_break.then_some("Break it"),
            on: &self.on,
        };
        [charts.unwrap_or_default(), transport(&shown, ruler)].into_iter().collect()
    }

    /// What there is to read and to use below the player. It is hidden on other tabs, so its tools keep their state.
    pub(super) fn details(&self, ctx: &Context<Self>, session: &Session) -> Tag {
        let is_shown = self.show.tab == Tab::Play;
        let details = tag!(div, class: "details", id: "details", hidden: !is_shown);
        match self.controls.filter(|_| is_shown || self.show.below > 0) {
            Some(controls) => details.child((controls.details)(self, ctx, session)),
            None => details,
        }
    }

    /// Its parts, in a fold: the legend, the wide charts, and the panels. It is open while a text may point into it.
    pub(super) fn detail_contents(&self, ctx: &Context<Self>, session: &Session) -> Html {
        let (lab, reading, run) = (ctx.props().lab, &self.show.reading, session.run());
        let width = self.show.below;
        let own = lab.below_here().filter(|_| width > 0);
        let (playhead, scene) = (run.playhead(), self.scene(run.playhead().at, width));
        let below = own.and_then(|own| (own.draw)(run.machine(), &scene));
        let told = own.and_then(|own| own.space_time).zip(self.show.story.clone());
        let story = told.map(|(space_time, story)| {
            let on = ctx.link().callback(PageMsg::Story);
            (space_time.panel)(Sight { story, playhead, reach: run.reach(), width, on })
        });
        let below = tag!(div, hidden: below.is_none()).maybe(below);
        let story = tag!(div, class: "space-time-place", hidden: story.is_none()).maybe(story);
        let wide = tag!(div, class: "play-wide").child(below).child(story);
        let (data, awaited) = (reading.data.clone(), reading.awaited);
        let data = html! { <OwnData {lab} {data} {awaited} on={&self.on} /> };
        let on_event = (!session.is_active()).then_some(&self.on);
        let log = || self.still(Part::Log(reading.lines.clone(), reading.playhead.step));
        // *Play* has the log in its column.
        let is_task = self.guide.is_in_task();
        let panels = tag!(div, class: "play-panel")
            .child(tag!(div, hidden: !is_task).maybe(is_task.then(log)))
            .child(event_list(&reading.events, reading.playhead.at, on_event))
            .child(self.still(Part::Figures(reading.figures.clone())))
            .child(tag!(div, hidden: lab.input.intake.is_none()).child(data));
        let signs = tag!(div, class: "signs")
            .child(legend(lab.signs))
            .child(self.still(Part::Tones))
            .child(self.still(Part::Ghosts(self.show.ghosts.clone())));
        let has_data = awaited.is_some() || reading.data.is_some();
        let is_open = self.show.tab != Tab::Play || has_data || is_task;
        let parts = tag!(div).child(signs).child(wide).child(panels);
        let fold = fold("details", "Charts, tools and metrics", None, is_open).child(parts);
        measured(ctx.link().callback(PageMsg::Below), fold.into())
    }
}

/// A link that is still being replayed.
fn travelling(journey: Option<(u64, u64)>) -> Tag {
    let (step, of) = journey.unwrap_or_default();
    let progress = tag!(progress, max: of, value: step, "aria-label": "Opening the link");
    tag!(div, class: "travelling", role: "status", hidden: journey.is_none())
        .child(progress)
        .text(format!("Opening the link: step {step} of {of}"))
}
