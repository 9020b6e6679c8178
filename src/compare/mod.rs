//! Compare: two runs of one lab side by side, under one transport and the same draws.

mod contrast;
mod pair;
mod paired;
mod tables;
mod texts;

use crate::panels::actions::Buttons;
use crate::player::keyboard::{self, Intent};
use crate::player::timeline::{Timeline, timeline};
use crate::player::transport::{Transport, transport};
use crate::session::{Autoplay, Msg, Reading, Session};
use crate::share::{self, Feedback, Told, Wanted};
use crate::shell::browser;
use crate::shell::masthead::{masthead, unplayable};
use crate::shell::route::Route;
use crate::tabs::many::{Asked, PageCommand};
use crate::terms;
use crate::ui::lab_ref::LabRef;
use crate::ui::measured::measured;
use crate::ui::still::{Part, still};
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use gloo::timers::callback::Timeout;
use kernel::{Mark, UserAction, order};
use lab_kit::view::lazy::Draw;
use lab_kit::view::{Callbacks, Legend, Scene};
use lab_kit::{Chunk, Unbuildable, chunk};
use pair::Pair;
use paired::Paired;
use std::rc::Rc;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The page, which comes when it is wanted.
pub static COMPARE: Chunk<Draw<CompareProps>> = chunk!(page_compare: Draw<CompareProps> = draw);

const STYLES: [&str; 3] = [
    include_str!("../../style/check.css"),
    include_str!("../../style/many.css"),
    include_str!("../../style/compare.css"),
];

fn draw(props: CompareProps) -> Html {
    STYLES.into_iter().for_each(crate::shell::styles::adopt);
    html! { <ComparePage ..props /> }
}

/// How long a frame may work on both runs, in milliseconds.
const FRAME_WORK_MS: f64 = 8.0;
/// While they play, what is read beside the pictures is renewed this often, in milliseconds.
const READING_MS: f64 = 200.0;
/// The address is written this long after a change, in milliseconds.
const ADDRESS_MS: u32 = 1_000;
/// How long the page may look for the parameter that shows most, in milliseconds.
const CONTRAST_MS: f64 = 400.0;
/// Where both pictures stand.
const STAGES: &str = ".compare-stages";
/// What the sides are called.
const NAMES: [&str; 2] = ["A", "B"];

/// Properties of [`ComparePage`].
#[derive(Properties, PartialEq)]
pub struct CompareProps {
    /// The lab.
    pub lab: LabRef,
    /// The link of the left run.
    pub left: String,
    /// The link of the right run.
    pub right: String,
    /// What is measured over many runs of both, as the address says it.
    pub many: String,
}

/// The owner of both runs.
pub struct ComparePage {
    pair: Result<Pair, Unbuildable>,
    readings: [Rc<Reading>; 2],
    /// What the text of each side has and the other has not.
    texts: [String; 2],
    /// The field for the link of another text.
    link_field: NodeRef,
    /// The actions of the left run, which are done to both.
    buttons: Rc<Buttons>,
    /// Whether they were arranged since the user did something.
    is_arranged: bool,
    reading_ms: f64,
    /// Whether something new was drawn since the reading.
    is_behind: bool,
    marks: Rc<[Mark]>,
    widths: [u32; 2],
    is_still: bool,
    frame: Option<AnimationFrame>,
    frame_ms: Option<f64>,
    /// The links in the address, as far as this page wrote or followed them.
    written: [String; 2],
    /// What is measured over many runs of both.
    many: String,
    on_command: Callback<PageCommand>,
    /// The many runs that were asked for last.
    asked: Option<Rc<Asked>>,
    /// Present while a change waits to be written.
    waiting: Option<Timeout>,
    telling: Feedback,
    _keys: [EventListener; 3],
}

/// What happens to the page.
pub enum CompareMsg {
    /// A person asks something of both runs.
    Both(Msg),
    /// A person asks something of one run.
    One(usize, Msg),
    /// The text of this address is wanted on the right.
    Paste(String),
    /// The code that tells texts apart is here.
    Here,
    /// One run is wanted on the lab's own page.
    Open(usize),
    /// The sides change places.
    Swap,
    /// A frame of the browser, at this many milliseconds.
    Frame(f64),
    /// A picture has another width.
    Width(usize, u32),
    /// Many runs of both are asked for.
    Many(PageCommand),
    /// A key asks something.
    Key(Intent),
    /// The comparison is to be handed on.
    Share(Wanted),
    /// What became of that.
    Told(Option<Told>),
    /// The address is due to be written.
    Address,
}

impl Component for ComparePage {
    type Message = CompareMsg;
    type Properties = CompareProps;

    fn create(ctx: &Context<Self>) -> ComparePage {
        let CompareProps { lab, left, right, many } = ctx.props();
        let is_still = browser::is_motion_reduced();
        let autoplay = if is_still { Autoplay::Never } else { Autoplay::Starts };
        let mut page = ComparePage {
            pair: Pair::new(lab.0, [left, right], autoplay),
            readings: Default::default(),
            texts: Default::default(),
            link_field: NodeRef::default(),
            buttons: Rc::default(),
            is_arranged: false,
            reading_ms: f64::MIN,
            is_behind: false,
            marks: Rc::new([]),
            widths: [0; 2],
            is_still,
            frame: None,
            frame_ms: None,
            written: [left.clone(), right.clone()],
            many: many.clone(),
            on_command: ctx.link().callback(CompareMsg::Many),
            asked: None,
            waiting: None,
            telling: Feedback::default(),
            _keys: keyboard::listen(&ctx.link().callback(CompareMsg::Key)),
        };
        texts::load(ctx);
        page.renew(ctx);
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &CompareProps) -> bool {
        let CompareProps { left, right, .. } = ctx.props();
        if let Ok(pair) = &mut self.pair
            && self.written != [left.as_str(), right.as_str()]
        {
            pair.follow([left, right]);
            self.written = [left.clone(), right.clone()];
            self.renew(ctx);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: CompareMsg) -> bool {
        let Ok(pair) = &mut self.pair else { return false };
        match msg {
            CompareMsg::Both(msg) => pair.both(&msg),
            CompareMsg::One(side, msg) => pair.one(side, msg),
            CompareMsg::Paste(address) => pair.paste(&address),
            CompareMsg::Here => {}
            CompareMsg::Open(side) => {
                let route = Route::run(ctx.props().lab.card.slug, pair.links()[side].clone());
                // Back leads to the comparison as it stands.
                self.write_address(ctx);
                browser::go_to(&route.write());
                return false;
            }
            CompareMsg::Swap => {
                pair.swap();
                self.widths.swap(0, 1);
            }
            CompareMsg::Frame(now_ms) => return self.play_on(ctx, now_ms),
            CompareMsg::Width(side, width) => {
                return std::mem::replace(&mut self.widths[side], width) != width;
            }
            CompareMsg::Many(PageCommand::Run) => {
                let number = self.asked.as_ref().map_or(0, |asked| asked.number) + 1;
                let links = pair.links_under_one_seed();
                self.asked = Some(Rc::new(Asked { number, links: links.into() }));
                return true;
            }
            CompareMsg::Many(PageCommand::Tell(many)) => self.many = many,
            CompareMsg::Key(intent) => match intent.msg(pair.is_at_rest() && !pair.is_start()) {
                // Each side would go to another moment, or lose what it differs in.
                None | Some(Msg::MarkAfter | Msg::MarkBefore | Msg::Reset) => return false,
                Some(msg) => pair.both(&msg),
            },
            CompareMsg::Share(wanted) => self.hand_on(ctx, &wanted),
            CompareMsg::Told(told) => {
                self.telling = Feedback::new(told, ctx.link().callback(CompareMsg::Told))
            }
            CompareMsg::Address => {
                self.write_address(ctx);
                return false;
            }
        }
        self.is_arranged = false;
        self.renew(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.pair {
            Ok(pair) => self.layout(ctx, pair),
            Err(why) => unplayable(ctx.props().lab, why),
        }
    }
}

impl ComparePage {
    fn play_on(&mut self, ctx: &Context<Self>, now_ms: f64) -> bool {
        self.frame = None;
        let Ok(pair) = &mut self.pair else { return false };
        let elapsed = self.frame_ms.replace(now_ms).map_or(0.0, |before| now_ms - before);
        let end = browser::now_ms() + FRAME_WORK_MS;
        let is_new = pair.frame(elapsed, &|| browser::now_ms() < end);
        let is_new = pair.contrast(&|| browser::now_ms() < end + CONTRAST_MS) || is_new;
        // Both may come to rest between two readings: what was not read yet is read all the same.
        self.is_behind |= is_new;
        let is_due = now_ms - self.reading_ms >= READING_MS || !pair.is_active();
        let is_read = self.is_behind && is_due;
        if is_read {
            self.renew(ctx);
        }
        self.wake(ctx);
        is_new || is_read
    }

    /// Reads both runs anew, and arranges for all that follows from a change.
    fn renew(&mut self, ctx: &Context<Self>) {
        let Ok(pair) = &self.pair else { return };
        self.readings = pair.sides().each_ref().map(|side| Rc::new(side.reading()));
        self.texts = texts::differences(pair);
        self.reading_ms = browser::now_ms();
        self.is_behind = false;
        let (buttons, actions) = (Rc::make_mut(&mut self.buttons), &self.readings[0].actions);
        if pair.sides()[0].journey().is_some() {
            // Until its link has arrived, a side plays the lab's opening.
            (*buttons, self.is_arranged) = (Buttons::default(), false);
        } else if std::mem::replace(&mut self.is_arranged, !actions.is_empty()) {
            buttons.follow(actions);
        } else {
            buttons.arrange(actions);
        }
        let marks = pair.sides().iter().flat_map(|side| side.run().marks().to_vec()).collect();
        let marks: Vec<Mark> = order::sorted(marks, |mark: &Mark| (mark.at.as_micros(), 0));
        if *self.marks != *marks {
            self.marks = marks.into();
        }
        if self.waiting.is_none() {
            let link = ctx.link().clone();
            let write = move || link.send_message(CompareMsg::Address);
            self.waiting = Some(Timeout::new(ADDRESS_MS, write));
        }
        self.wake(ctx);
    }

    fn wake(&mut self, ctx: &Context<Self>) {
        if !self.pair.as_ref().is_ok_and(Pair::is_active) {
            self.frame_ms = None;
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            let hear = move |now_ms| link.send_message(CompareMsg::Frame(now_ms));
            self.frame = Some(request_animation_frame(hear));
        }
    }

    /// Writes the links of both runs, unless they still are on their way or too long.
    fn write_address(&mut self, ctx: &Context<Self>) -> Option<Route> {
        self.waiting = None;
        let pair = self.pair.as_ref().ok()?;
        let is_travelling = pair.sides().iter().any(|side| side.journey().is_some());
        let links = pair.links();
        let length: usize = links.iter().map(String::len).sum();
        if is_travelling || length > kernel::link::ADDRESS_MAX {
            return None;
        }
        let (slug, many) = (ctx.props().lab.card.slug.to_owned(), self.many.clone());
        let [left, right] = links.clone();
        let route = Route::Compare { slug, left, right, many };
        browser::replace_fragment(&route.write());
        self.written = links;
        Some(route)
    }

    /// Copies the link to both runs, or saves their pictures or tables.
    fn hand_on(&mut self, ctx: &Context<Self>, wanted: &Wanted) {
        let lab = ctx.props().lab;
        let on_told = ctx.link().callback(|told| CompareMsg::Told(Some(told)));
        let name = |ending| [lab.card.slug, "-compared.", ending].concat();
        match wanted {
            Wanted::Link => match self.write_address(ctx) {
                Some(route) => share::copy("Link", share::address(&route), on_told),
                None => on_told.emit(Told::Failed("these runs are too long for a link".to_owned())),
            },
            Wanted::Svg => on_told.emit(share::save_svg(STAGES, &name("svg"))),
            Wanted::Png => share::save_png(STAGES, name("png"), on_told),
            Wanted::Csv => {
                let csv = tables::csv(lab.params, &self.readings[0], &self.readings[1]);
                on_told.emit(share::save_text("Tables", &name("csv"), "text/csv", &csv));
            }
            // The other tools are those of a single run.
            _ => {}
        }
    }

    fn layout(&self, ctx: &Context<Self>, pair: &Pair) -> Html {
        let lab = ctx.props().lab;
        let link = ctx.link();
        let both = link.callback(CompareMsg::Both);
        let [left, right] = &self.readings;
        let swap = tag!(button).clicked(link.callback(|_| CompareMsg::Swap)).text("Swap");
        let tools = share::compare_tools(swap, &self.telling, &link.callback(CompareMsg::Share));
        let headline = tag!(div, class: "headline")
            .child(tag!(h1).text(lab.card.question))
            .child(tag!(p).text(format!("both runs: seed {:x}", left.seed)));
        let sides = (0..2).map(|side| self.side(ctx, &pair.sides()[side], side));
        let main = tag!(main, class: "compare", id: "main")
            .child(headline)
            .maybe(lab.input.document.map(|key| {
                texts::link_field(key, &self.link_field, link.callback(CompareMsg::Paste))
            }))
            .child(self.change(ctx))
            .child(self.transport(pair, &both))
            .child(tag!(div, class: "compare-stages").children(sides))
            .child(still(Part::Actions(self.buttons.clone()), &both))
            .child(html! { <Legend signs={lab.signs} /> })
            .child(
                tag!(div, class: "compare-below")
                    .child(tables::figures(left, right))
                    .child(tables::laws(left, right)),
            )
            .child(self.many(ctx, pair));
        tag!(div)
            .child(masthead(Some(&lab.card), vec![tools]))
            .child(main)
            .child(terms::beside())
            .into()
    }

    /// Many runs of both.
    fn many(&self, ctx: &Context<Self>, pair: &Pair) -> Html {
        let user_actions = pair.sides().iter().map(|side| side.run().recipe().inputs.len());
        html! {
            <Paired lab={ctx.props().lab} user_actions={user_actions.max().unwrap_or(0)}
                text={ctx.props().many.clone()} asked={self.asked.clone()}
                on_command={&self.on_command} />
        }
    }

    /// One transport for both runs.
    fn transport(&self, pair: &Pair, on: &Callback<Msg>) -> Html {
        let (at, reach, marks) = (pair.at(), pair.reach(), self.marks.clone());
        let least = pair.sides()[0].first_stretch();
        let by_time = Timeline { at, reach, least, marks, ghosts: Rc::new([]), on };
        let charts = pair.sides()[0].workspace().map(|it| by_time.charts(it, pair.sides()));
        let shown = Transport {
            is_playing: pair.is_active(),
            is_at_rest: pair.is_at_rest(),
            is_start: pair.is_start(),
            speed: pair.sides()[0].speed(),
            has_events: false,
            is_plain: false,
            at,
            step: None,
            injected_fault: Some("Break both"),
            on,
        };
        [charts.unwrap_or_default(), transport(&shown, timeline(by_time))].into_iter().collect()
    }

    /// One run: what is other in it, its picture, and what it has to say.
    fn side(&self, ctx: &Context<Self>, session: &Session, side: usize) -> Tag {
        let on = ctx.link().callback(move |msg: Msg| CompareMsg::One(side, msg));
        let run = session.run();
        // What is done to the one is done to the other, or there would be little to compare. A scheduled
        // event is another one over there.
        let callbacks = Callbacks {
            act: ctx.link().callback(|action| CompareMsg::Both(Msg::Act(action))),
            user_action: on.reform(|user_action: UserAction| Msg::UserAction(user_action)),
        };
        let scene = Scene {
            now: run.playhead().at,
            width: self.widths[side],
            is_still: self.is_still,
            callbacks,
        };
        let picture = match self.widths[side] {
            0 => tag!(div, class: "stage-blank").into(),
            _ => (session.entry().picture)(run.machine(), &scene, None),
        };
        let [own, other] = [&self.readings[side], &self.readings[1 - side]];
        let name = NAMES[side];
        let differences =
            tables::differences(session.entry(), &self.texts[side], &own.params, &other.params);
        let on_width = ctx.link().callback(move |width| CompareMsg::Width(side, width));
        let open = tag!(button, class: "plain")
            .text(format!("Go on with {name} alone"))
            .clicked(ctx.link().callback(move |_| CompareMsg::Open(side)));
        tag!(section, class: "compare-side", "aria-label": ["Run ", name].concat())
            .key(name)
            .child(
                tag!(header)
                    .child(tag!(h2).text(name).child(tag!(span).text(differences)))
                    .child(open),
            )
            .child(
                tag!(div, class: "stage")
                    .child(still(Part::Notices(own.notices.clone()), &on))
                    .child(measured(on_width, picture)),
            )
    }

    /// What may be changed of the right run.
    fn change(&self, ctx: &Context<Self>) -> Tag {
        let lab = ctx.props().lab;
        let on = ctx.link().callback(|msg: Msg| CompareMsg::One(1, msg));
        let [_, right] = &self.readings;
        if right.params.is_empty() {
            return tag!(span, hidden: true);
        }
        tag!(details, class: "compare-change")
            .child(tag!(summary).text("Change run B: its parameters and presets"))
            .child(still(Part::Presets(lab, right.preset), &on))
            .child(still(Part::Params(lab, right.params.clone(), right.fixed.clone(), None), &on))
            .child(
                tag!(p, class: "empty")
                    .text("Both runs then start again. To change run A, press “Swap” first."),
            )
    }
}
