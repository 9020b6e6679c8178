//! The panel: it starts and removes the worker, asks it, and shows what it answers.

use gloo::timers::callback::Interval;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlInputElement, ServiceWorkerRegistration};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

use super::calls;
use crate::cdn::message::Version;
use crate::cdn::real::LANGUAGES;
use crate::cdn::real::answers::{Answer, Answers, Done};
use crate::cdn::real::choice::choice;

const INTRODUCTION: &str = "No server is needed: a service worker can be the edge, a script of \
                            this site that your browser runs between pages and the network. It \
                            applies the rules of this lab to the site’s own files and to a small \
                            origin in the worker itself. It answers only for a folder of its own, \
                            never for this page. When you remove the worker, everything that it \
                            has kept goes too.";

/// What can be asked for: the address in the worker's folder, and what is special about it.
const TRIALS: [(&str, &str); 7] = [
    (
        "demo/pictures/hills.svg?cache-control=max-age=10&etag=1&delay=300ms",
        "a picture that is fresh for 10 seconds",
    ),
    (
        "demo/pictures/lake.svg?cache-control=max-age=2,stale-while-revalidate=60&etag=1&delay=800ms",
        "a slow picture that may be stale while it is revalidated",
    ),
    (
        "demo/pictures/tree.svg?cache-control=no-cache&etag=1&delay=300ms",
        "a picture that the origin is asked about each time",
    ),
    ("demo/pages/news?cache-control=max-age=60&vary=accept-language", "a page for each language"),
    ("demo/pages/mine?cache-control=max-age=60&private=1", "a page for one reader alone"),
    ("site/favicon.svg", "a file of this site"),
    ("site/", "this site’s page"),
];

/// Where the origin and the edge are.
const PLACES: [&str; 2] = ["this site", "worker"];
const ABSENT: &str = "No edge runs yet. Start one in this browser, and fetch a picture through it.";

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// The width of the panel.
    pub width: u32,
    /// Whether its tab is shown.
    pub is_shown: bool,
}

/// How it stands with the worker.
enum Standing {
    /// The browser is being asked, or starts it.
    Waiting,
    /// There is none.
    Absent,
    /// It answers.
    Here(ServiceWorkerRegistration),
}

/// What happens to the panel.
pub enum PanelMsg {
    /// The browser has said whether there is a worker, and whether that takes the connection for lost.
    Found(Option<ServiceWorkerRegistration>, bool),
    /// The worker was started, or not and why.
    Started(Result<ServiceWorkerRegistration, String>),
    /// A person wants it started.
    Start,
    /// A person wants it removed.
    Remove,
    /// Another thing to ask for.
    Choose(usize),
    /// Another reader's language.
    Speak(usize),
    /// The connection is to be lost, or to be there again.
    Offline(bool),
    /// Ask.
    Ask,
    /// It has answered.
    Answered(Result<Answer, String>),
    /// A new version is to be published.
    Publish,
    /// A version of this thing is published, or not and why.
    Published(&'static str, Result<Option<Version>, String>),
    /// A second of each lifetime has passed.
    Tick,
}

/// The panel.
pub struct Panel {
    standing: Standing,
    chosen: usize,
    language: usize,
    is_offline: bool,
    asked: u32,
    answers: Answers,
    done: Done,
    _tick: Interval,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let link = ctx.link().clone();
        spawn_local(async move {
            let found = calls::find().await;
            let is_offline = match &found {
                Some(worker) => calls::is_offline(worker).await,
                None => false,
            };
            link.send_message(PanelMsg::Found(found, is_offline));
        });
        let tick = ctx.link().callback(|()| PanelMsg::Tick);
        Panel {
            standing: Standing::Waiting,
            chosen: 0,
            language: 0,
            is_offline: false,
            asked: 0,
            answers: Answers::default(),
            done: None,
            _tick: Interval::new(1_000, move || tick.emit(())),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        let link = ctx.link();
        match msg {
            PanelMsg::Found(found, is_offline) => {
                self.standing = found.map_or(Standing::Absent, Standing::Here);
                self.is_offline = is_offline;
            }
            PanelMsg::Start => {
                self.done = None;
                self.standing = Standing::Waiting;
                let started = link.callback(PanelMsg::Started);
                spawn_local(async move { started.emit(calls::start().await) });
            }
            PanelMsg::Started(Ok(worker)) => self.standing = Standing::Here(worker),
            PanelMsg::Started(Err(why)) => {
                self.standing = Standing::Absent;
                self.done = Some(Err(["The worker did not start: ", &why].concat()));
            }
            PanelMsg::Remove => {
                let gone = link.callback(|()| PanelMsg::Found(None, false));
                if let Standing::Here(worker) =
                    std::mem::replace(&mut self.standing, Standing::Waiting)
                {
                    spawn_local(async move {
                        calls::remove(&worker).await;
                        gone.emit(());
                    });
                }
                self.answers = Answers::default();
                self.done = None;
            }
            PanelMsg::Choose(chosen) => self.chosen = chosen % TRIALS.len(),
            PanelMsg::Speak(language) => self.language = language % LANGUAGES.len(),
            PanelMsg::Offline(is_offline) => {
                let Standing::Here(worker) = &self.standing else { return false };
                self.is_offline = is_offline;
                calls::set_offline(worker, is_offline);
            }
            PanelMsg::Ask => {
                let Standing::Here(worker) = &self.standing else { return false };
                self.asked += 1;
                let what = (self.asked, TRIALS[self.chosen].0);
                let on = link.callback(PanelMsg::Answered);
                self.done = calls::ask(worker, what, LANGUAGES[self.language], on).err().map(Err);
                self.answers.known.is_waiting = self.done.is_none();
            }
            PanelMsg::Answered(Ok(answer)) => {
                self.done = None;
                self.answers.push(answer);
            }
            PanelMsg::Answered(Err(why)) => {
                (self.done, self.answers.known.is_waiting) = (Some(Err(why)), false)
            }
            PanelMsg::Publish => {
                let (Standing::Here(worker), Some(path)) = (&self.standing, self.published())
                else {
                    return false;
                };
                let on = link.callback(move |done| PanelMsg::Published(path, done));
                self.done = calls::publish(worker, path, on).err().map(Err);
            }
            PanelMsg::Published(path, done) => {
                if let Ok(version) = done {
                    self.answers.known.published(&["demo", path].concat(), version);
                }
                self.done =
                    Some(done.map(|_| "A new version is published, and no cache knows of it."));
            }
            PanelMsg::Tick => {
                return ctx.props().is_shown && matches!(self.standing, Standing::Here(_));
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let missing = "This browser gives the page no service worker: it needs HTTPS or localhost, and \
             some private windows have none.";
        let (controls, done) = match self.standing {
            Standing::Here(_) => (self.desk(ctx), self.done.clone()),
            _ => {
                let is_waiting = matches!(self.standing, Standing::Waiting);
                let start =
                    tag!(button, class: "go", disabled: is_waiting || !calls::is_possible())
                        .clicked(ctx.link().callback(|_| PanelMsg::Start))
                        .text("Start the edge");
                let controls = tag!(div)
                    .child(tag!(div, class: "row").child(start))
                    .child(tag!(p, class: "soft", hidden: calls::is_possible()).text(missing))
                    .child(tag!(p, class: "soft").text(INTRODUCTION));
                (controls, self.done.clone().or(Some(Ok(ABSENT))))
            }
        };
        tag!(section, class: "cdn-worker", "aria-labelledby": "cdn-worker-title")
            .child(tag!(h2, id: "cdn-worker-title").text("A real cache in this browser"))
            .child(self.answers.screen(&done, PLACES, ctx.props().width, controls))
            .child(
                tag!(div, class: "cdn-desk")
                    .child(self.answers.draw())
                    .child(self.answers.picture()),
            )
            .into()
    }
}

impl Panel {
    /// What a new version can be published of: what the worker's own origin has.
    fn published(&self) -> Option<&'static str> {
        TRIALS[self.chosen].0.strip_prefix("demo")?.split('?').next()
    }

    fn desk(&self, ctx: &Context<Self>) -> Tag {
        let link = ctx.link();
        let names = TRIALS.map(|(_, what)| what);
        let ask = tag!(button, class: "go").clicked(link.callback(|_| PanelMsg::Ask)).text("Fetch");
        let open = tag!(a, href: [calls::FOLDER, TRIALS[self.chosen].0].concat(), target: "_blank")
            .text("Open it in a tab of its own");
        let cut = link.callback(|event: Event| {
            PanelMsg::Offline(event.target_unchecked_into::<HtmlInputElement>().checked())
        });
        let offline = tag!(label)
            .child(tag!(input, "type": "checkbox").checked(self.is_offline).changed(cut))
            .text(" the origin cannot be reached");
        let speak = link.callback(PanelMsg::Speak);
        let publish = tag!(button, disabled: self.published().is_none())
            .clicked(link.callback(|_| PanelMsg::Publish))
            .text("Publish a new version");
        let remove =
            tag!(button).clicked(link.callback(|_| PanelMsg::Remove)).text("Remove the edge");
        tag!(div)
            .child(tag!(div, class: "row").child(ask).child(publish))
            .child(choice("Ask for", names, self.chosen, link.callback(PanelMsg::Choose)))
            .child(
                tag!(fieldset)
                    .child(tag!(legend).text("Reader and origin"))
                    .child(choice("The reader’s language", LANGUAGES, self.language, speak))
                    .child(offline),
            )
            .child(tag!(div, class: "row").child(remove).child(open))
    }
}
