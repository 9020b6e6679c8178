//! The picture of a review, a deep dive or a walkthrough: the design with its marks, or a run with switch, chart and player.

use super::chart;
use super::diagram::{self, Marks};
use crate::player::{Player, Source, Variant};
use design::Design;
use design_review::Replay;
use design_sim::simulation::Simulation;
use gloo::events::EventListener;
use std::rc::Rc;
use whiteboard_picture::draw::reading::{Reading, Topic};
use whiteboard_picture::draw::size::Measured;
use whiteboard_picture::draw::stage::Board;
use whiteboard_picture::draw::waterfall;
use whiteboard_picture::headline::Headline;
use whiteboard_picture::places::pins;
use whiteboard_player::controls::{Frames, Transport, listen_to_space};
use widgets::diagram::{Canvas, Colour, Rect};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The elements on which Space plays and pauses.
const PLAYS: &str = "body, main, .side, .own-review, .dive :is(h2, [tabindex='-1']), .wb-player input, .review-finding[data-open] > button";
/// The least and the most real seconds of a run that answers a question.
const ANSWER_SECONDS: (f64, f64) = (4.0, 12.0);
/// The real seconds of a walkthrough's run.
const STEP_SECONDS: f64 = 4.0;
/// The second of a backdrop from which on it has figures, and so repeats.
const WARM: f64 = 1.0;

/// What a run is shown for.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Purpose {
    /// It proves a finding, whose harm is known.
    #[default]
    Finding,
    /// It answers a question. So it plays fast, its chart grows with it, and it rests in its fault.
    Answer,
    /// The same, but faster. Whether its second run is a fix is part of the answer.
    Step {
        /// The second at which it rests.
        rest: f64,
        /// Whether it meets its SLOs, so that no component is to blame.
        holds: bool,
    },
    /// It shows a design at work, in real time and without an end.
    Backdrop,
}

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The user's design.
    pub text: Rc<str>,
    /// The run to play. Without one, the design stands still.
    pub replay: Option<Rc<Replay>>,
    /// The same run with a fix, which may come later.
    pub fixed: Option<Rc<Replay>>,
    pub has_switch: bool,
    /// The name of the second run.
    #[prop_or("With the fix")]
    pub fixed_name: &'static str,
    /// The position of the switch, where the owner keeps it.
    #[prop_or_default]
    pub with_fix: Option<bool>,
    #[prop_or_default]
    pub on_switch: Callback<bool>,
    pub marks: Marks,
    pub caption: AttrValue,
    #[prop_or_default]
    pub purpose: Purpose,
    /// Whether the answer stands beside the run. Its chart is then whole, wherever the playhead is.
    #[prop_or_default]
    pub has_answer: bool,
    /// It is called when the playhead reaches the end.
    #[prop_or_default]
    pub on_end: Callback<()>,
}

impl Props {
    /// Whether the user does not know yet how the run comes out.
    fn is_open(&self) -> bool {
        self.purpose != Purpose::Finding && !self.has_switch
    }
}

#[derive(Default)]
pub struct Stage {
    player: Option<Player>,
    picture: Option<(Reading, Board)>,
    size: Measured,
    frames: Frames,
    _keys: Option<EventListener>,
}

pub enum Msg {
    Resized,
    Frame,
    Toggle,
    Seek(f64),
    Show(Variant),
}

impl Component for Stage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Stage {
        Stage {
            player: player(ctx.props()),
            frames: Frames::new(matches!(
                ctx.props().purpose,
                Purpose::Step { .. } | Purpose::Backdrop
            )),
            _keys: Some(listen_to_space(PLAYS, ctx.link().callback(|()| Msg::Toggle))),
            ..Stage::default()
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        let [now, before] = [props, old]
            .map(|props| (&props.text, props.replay.as_ref().map(|replay| &replay.text)));
        if now != before {
            self.player = player(props);
            self.read(props);
        } else if let Some(player) = &mut self.player {
            player.take_fix(props.fixed.as_deref());
            if let Some(with_fix) = props.with_fix
                && player.fixed.is_some()
                && with_fix != (player.variant == Variant::Fixed)
            {
                player.show(if with_fix { Variant::Fixed } else { Variant::Designed });
                self.read(props);
            }
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let was_playing = self.player.as_ref().is_some_and(|player| player.is_playing);
        match (msg, &mut self.player) {
            (Msg::Resized, _) => {
                self.size.measure();
                self.picture = None;
            }
            (Msg::Frame, player) => {
                let seconds = self.frames.take(player.as_ref().is_some_and(Player::is_behind));
                let (Some(seconds), Some(player)) = (seconds, player) else {
                    self.wake(ctx);
                    return false;
                };
                player.advance(seconds, &Frames::budget());
                let props = ctx.props();
                let has_ended = was_playing && player.is_at_end();
                if props.purpose == Purpose::Backdrop && has_ended {
                    player.seek(WARM);
                    player.is_playing = !player.is_still;
                } else if props.is_open() && has_ended
                    || matches!(props.purpose, Purpose::Step { .. }) && player.is_still
                {
                    props.on_end.emit(());
                    player.return_to_fault();
                }
            }
            (_, None) => return false,
            (Msg::Toggle, Some(player)) => player.toggle(),
            (Msg::Seek(position), Some(player)) => player.seek(position),
            (Msg::Show(variant), Some(player)) => {
                player.show(variant);
                ctx.props().on_switch.emit(variant == Variant::Fixed);
            }
        }
        self.read(ctx.props());
        if self.player.as_ref().is_some_and(|player| player.is_at_end() && !player.is_behind()) {
            ctx.props().on_end.emit(());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let stage = tag!(div, class: "review-stage scene wb-picture", role: "group", "aria-label": "Picture of the review",
            "data-narrow": !self.canvas().is_wide, "data-behind": self.player.as_ref().is_some_and(Player::is_behind))
            .node_ref(self.size.node.clone());
        let Some((reading, board)) = &self.picture else { return stage.into() };
        let diagram = diagram::draw(reading, board, &props.marks);
        let caption = tag!(p, class: "review-caption");
        let Some(player) = &self.player else {
            return stage.child(caption.text(props.caption.clone())).child(diagram).into();
        };
        let words =
            player.designed.track().is_by_steps().then(|| match player.track().is_by_steps() {
                true => reading.headline.text.clone(),
                false => {
                    "The model checker finds no such order of events now. This is a run under load."
                        .to_owned()
                }
            });
        let words = words.or((!props.caption.is_empty()).then(|| props.caption.to_string()));
        stage
            .child(switch(ctx, player))
            .maybe(words.map(|words| caption.text(words)))
            .child(diagram)
            .child(self.evidence(player, reading, props))
            .child(self.transport(ctx, player))
            .into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            self.size.observe(ctx.link().callback(|()| Msg::Resized));
        }
        self.wake(ctx);
    }
}

impl Stage {
    fn canvas(&self) -> Canvas {
        Canvas::of(self.size.area.width as u32)
    }

    fn wake(&mut self, ctx: &Context<Self>) {
        if self.player.as_ref().is_some_and(|player| player.is_playing || player.is_behind()) {
            self.frames.request(ctx.link().callback(|()| Msg::Frame));
        }
    }

    /// Reads the moment that is shown. The layout stays for as long as it fits.
    fn read(&mut self, props: &Props) {
        let reading = match &self.player {
            Some(player) => Some(reading(player, props.purpose)),
            None => Simulation::of_text(&props.text).ok().map(Reading::at_rest),
        };
        let (canvas, before) = (self.canvas(), self.picture.take());
        self.picture = reading.map(|reading| match before {
            Some((old, board))
                if Rc::ptr_eq(&old.model.plan, &reading.model.plan)
                    && (old.failovers, board.canvas) == (reading.failovers, canvas) =>
            {
                (reading, board)
            }
            _ => {
                // Things stand where the user has put them, whatever a finding's file says.
                let places = Design::read(&props.text).map(|own| own.places).unwrap_or_default();
                let placed = Design { places, ..Design::clone(&reading.model.design) };
                let board = Board::endless(
                    &reading,
                    &pins(&placed),
                    canvas,
                    Some(self.size.area.width - diagram::MARGINS),
                );
                (reading, board)
            }
        });
    }

    /// The chart of a run, or the requests of a counterexample.
    fn evidence(&self, player: &Player, reading: &Reading, props: &Props) -> Tag {
        let (canvas, is_by_steps) = (self.canvas(), player.track().is_by_steps());
        let height = if player.designed.track().is_by_steps() {
            240.0
        } else {
            canvas.pick(if props.is_open() { 160.0 } else { 190.0 }, 150.0)
        };
        let area = Rect { height, ..self.size.area };
        let lines = match (props.is_open(), player.fixed.is_some()) {
            (false, _) => [("as designed", Colour::Lost), (props.fixed_name, Colour::Ok)],
            (true, true) => [("before", Colour::Soft), (props.fixed_name, Colour::Lock)],
            (true, false) => [("", Colour::Ink); 2],
        };
        let drawn = if props.is_open() && !props.has_answer { player.furthest } else { f64::MAX };
        tag!(svg, class: "picture review-evidence", role: "group", "aria-label": if is_by_steps { "Trace" } else { "Chart" }, height: height)
            .maybe(area.is_seen().then(|| match is_by_steps {
                true => waterfall::draw(reading, waterfall::subject(reading, 0), area, canvas),
                false => chart::draw(player, lines, drawn, area, canvas),
            }))
    }

    fn transport(&self, ctx: &Context<Self>, player: &Player) -> Tag {
        Transport {
            track: player.track(),
            is_playing: player.is_playing,
            margins: chart::margins(self.canvas()),
            step: if player.track().is_by_steps() { 1.0 } else { 0.25 },
            on_toggle: ctx.link().callback(|()| Msg::Toggle),
            on_seek: ctx.link().callback(Msg::Seek),
        }
        .draw()
    }
}

fn reading(player: &Player, purpose: Purpose) -> Reading {
    match &player.clip().source {
        Source::Steps(steps) => Reading::of(&steps.frame(), Topic::Run),
        Source::Load(run) => {
            let (model, state) = (&run.incident.model, &run.incident.state);
            let seconds = player.track().reached();
            if !matches!(purpose, Purpose::Backdrop | Purpose::Step { holds: true, .. }) {
                return Reading::of_state(model, state, Headline::of(model, state, None), seconds);
            }
            // A harm that no SLO forbids yet, or the mark of the busiest component, would give the next answer away.
            let mut reading =
                Reading::of_state(model, state, Headline::of_present(model, state), seconds);
            let gauges = Rc::make_mut(&mut reading.gauges);
            gauges.bottleneck = None;
            gauges.total.flows.iter_mut().for_each(|flow| flow.partial = 0);
            reading
        }
    }
}

fn player(props: &Props) -> Option<Player> {
    let query = gloo::utils::window().match_media("(prefers-reduced-motion: reduce)");
    let is_still = query.ok().flatten().is_some_and(|query| query.matches());
    let mut player = Player::new(props.replay.as_ref()?, is_still).ok()?;
    player.take_fix(props.fixed.as_deref());
    if props.purpose != Purpose::Finding || props.with_fix == Some(true) {
        player.show(Variant::Fixed);
    }
    let length = player.track().end();
    match props.purpose {
        Purpose::Finding => {}
        Purpose::Answer => {
            player.speed = player.speed.clamp(length / ANSWER_SECONDS.1, length / ANSWER_SECONDS.0)
        }
        Purpose::Step { rest, .. } if is_still => player.seek(rest),
        Purpose::Step { rest, .. } => {
            (player.speed, player.in_fault) = (length / STEP_SECONDS, Some(rest))
        }
        Purpose::Backdrop => {
            player.speed = 1.0;
            player.seek(if is_still { length } else { WARM });
            player.is_playing = !is_still;
        }
    }
    Some(player)
}

fn switch(ctx: &Context<Stage>, player: &Player) -> Tag {
    let button = |variant, name: &'static str, is_off: bool| {
        tag!(button, "aria-pressed": (player.variant == variant).to_string(), disabled: is_off)
            .text(name)
            .clicked(ctx.link().callback(move |_| Msg::Show(variant)))
    };
    tag!(div, class: "review-switch", role: "group", "aria-label": "Variant", hidden: !ctx.props().has_switch)
        .child(button(Variant::Designed, "As designed", false))
        .child(button(Variant::Fixed, ctx.props().fixed_name, player.fixed.is_none()))
}
