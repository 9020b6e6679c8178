//! The page “Learn it step by step”. Its address says where the learner is, and each press only goes to another.

mod ending;
mod results;
mod runs;
mod sidebar;
mod words;

use crate::host::{Host, Props};
use crate::parts::{frame, unknown_problem};
use design_catalog::interviews::{self, Listed};
use design_interview::walkthrough::{Place, Walkthrough};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use lab_kit::web::browser::now_ms;
use runs::{Exhibit, Runs};
use sidebar::{HEADING, OUTCOME, Sidebar};
use std::rc::Rc;
use whiteboard_editor::focus;
use whiteboard_review::page::{self as review, Marks, Stage};
use widgets::diagram::Colour;
use widgets::tag;
use yew::prelude::*;

const STYLES: [&str; 6] = [
    whiteboard_picture::draw::STYLE,
    crate::parts::STYLE,
    review::STYLES[0],
    review::STYLES[1],
    crate::deep_dive::STYLE,
    include_str!("style.css"),
];
/// The milliseconds for which a run is simulated at once, so that the picture keeps moving.
const SLICE_MS: f64 = 10.0;

pub fn draw(Props { address, host }: Props) -> Html {
    STYLES.into_iter().for_each(host.adopt_style);
    let (key, query) = address.split_once('?').unwrap_or((&address, ""));
    match interviews::LIST.iter().find(|problem| problem.key == key) {
        Some(problem) => html!(<Page {key} {problem} query={query.to_owned()} {host} />),
        None => frame(host, unknown_problem(host, key).into()),
    }
}

#[derive(PartialEq, Properties)]
struct PageProps {
    problem: &'static Listed,
    query: String,
    host: Host,
}

struct Page {
    walkthrough: Rc<Walkthrough>,
    place: Place,
    runs: Runs,
    /// What the stage shows. It is that of the place before until this one's runs are simulated.
    exhibit: Option<Exhibit>,
    /// The steps and choices whose runs have played to their end, so that their results are shown.
    watched: Vec<(usize, Option<usize>)>,
    /// The place at the last drawing, and whether it had its result.
    drawn: Option<(Place, bool)>,
    work: Option<Timeout>,
    _taps: EventListener,
}

#[derive(Clone, Copy)]
enum Msg {
    Simulate,
    /// The run on the stage has ended.
    Ended,
    /// The learner does not wait for that.
    Reveal,
}

impl Component for Page {
    type Message = Msg;
    type Properties = PageProps;

    fn create(ctx: &Context<Self>) -> Page {
        let walkthrough = Rc::new(interviews::walkthrough(ctx.props().problem));
        let mut page = Page {
            runs: Runs::new(walkthrough.clone()),
            walkthrough,
            place: Place::default(),
            exhibit: None,
            watched: Vec::new(),
            drawn: None,
            work: None,
            _taps: (ctx.props().host.guard_double_taps)(),
        };
        page.follow(ctx);
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &PageProps) -> bool {
        self.follow(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Simulate => {
                let until = now_ms() + SLICE_MS;
                let Some(has_ended) = self.runs.simulate(self.place, &|| now_ms() < until) else {
                    return false;
                };
                self.work = Some(later(ctx));
                if has_ended {
                    self.update_exhibit();
                }
                has_ended
            }
            Msg::Ended if !self.is_on_stage() => false,
            Msg::Ended | Msg::Reveal => {
                let run = (self.place.step, self.place.choice);
                let is_new = self.place.guess.is_some() && !self.watched.contains(&run);
                self.watched.extend(is_new.then_some(run));
                is_new
            }
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let PageProps { problem, host, .. } = *ctx.props();
        let walkthrough = self.walkthrough.clone();
        let go = Callback::from(move |place: Place| {
            (host.go)(&[problem.key, "?", &place.write(&walkthrough)].concat())
        });
        let sidebar = Sidebar {
            problem,
            host,
            walkthrough: &self.walkthrough,
            place: self.place,
            runs: &self.runs,
            has_result: self.has_result(),
            watched: &self.watched,
            go: &go,
            on_reveal: ctx.link().callback(|_| Msg::Reveal),
        };
        let stage = tag!(div, class: "dive-stage").maybe(self.stage(ctx, &go));
        let (body, actions) = sidebar.body();
        let side = tag!(div, class: "dive-side")
            .child(sidebar.head())
            .child(stage)
            .child(body)
            .child(actions);
        let page = tag!(section, class: "dive walk", "aria-label": "Step by step", "data-phase": sidebar.phase()).child(side);
        frame(host, tag!(div, class: "mock-fill").child(page).into())
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let now = (self.place, self.has_result());
        match self.drawn.replace(now) {
            Some(before) if before != now => lead_to(now),
            _ => {}
        }
    }
}

/// Moves the focus to what is new. On a phone, that is also out of sight.
fn lead_to((place, has_result): (Place, bool)) {
    if place.guess.is_none() {
        focus::give(&[HEADING.to_owned()]);
        gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
    } else {
        focus::give(&[OUTCOME.to_owned()]);
        focus::reveal(if has_result { ".walk-outcome" } else { ".dive-stage" });
    }
}

fn later(ctx: &Context<Page>) -> Timeout {
    let link = ctx.link().clone();
    Timeout::new(0, move || link.send_message(Msg::Simulate))
}

impl Page {
    fn follow(&mut self, ctx: &Context<Self>) {
        self.place = Place::read(&ctx.props().query, &self.walkthrough);
        self.update_exhibit();
        self.work = Some(later(ctx));
    }

    fn update_exhibit(&mut self) {
        self.exhibit = self.runs.exhibit(self.place).or(self.exhibit.take());
    }

    fn is_on_stage(&self) -> bool {
        self.exhibit.as_ref().is_some_and(|exhibit| exhibit.place == self.place)
    }

    fn has_result(&self) -> bool {
        let Place { step, guess, choice } = self.place;
        guess.is_some() && self.is_on_stage() && self.watched.contains(&(step, choice))
    }

    fn stage(&self, ctx: &Context<Self>, go: &Callback<Place>) -> Option<Html> {
        let Exhibit { place, replay, changed, caption, purpose } = self.exhibit.as_ref()?;
        let (place, step) = (*place, self.walkthrough.steps.get(place.step));
        let marks = match (step, place.guess, place.choice) {
            (Some(step), None, _) if self.is_on_stage() => {
                let among =
                    Rc::<[String]>::from_iter(step.guesses.iter().map(|guess| guess.key.clone()));
                let guesses = among.clone();
                let guess = move |name| Place {
                    guess: Some(guesses.iter().position(|key| *key == name)),
                    ..place
                };
                Marks::Components { among, picked: String::new(), on_pick: go.reform(guess) }
            }
            (Some(step), _, Some(nth)) => {
                let note = |name: String| {
                    let words = if step.failing.component(&name).is_some() { "" } else { "new" };
                    (name, words.to_owned())
                };
                Marks::Notes(
                    step.changed_by(&step.choices[nth]).into_iter().map(note).collect(),
                    Colour::Lock,
                )
            }
            _ => Marks::None,
        };
        let text = Rc::<str>::from(&*changed.as_ref().unwrap_or(replay).text);
        Some(html! {
            <Stage {text} replay={replay.clone()} fixed={changed.clone()} fixed_name="With the change" has_switch=false {marks}
                caption={caption.clone()} purpose={*purpose} has_answer={self.watched.contains(&(place.step, place.choice)) && place.guess.is_some()} on_end={ctx.link().callback(|()| Msg::Ended)} />
        })
    }
}
