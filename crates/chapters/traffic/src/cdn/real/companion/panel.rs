//! The panel: it asks the edge, changes what the origin sends, and remembers what came.

use gloo::timers::callback::Interval;
use yew::prelude::*;

use super::calls::{Events, ask};
use super::draw;
use super::foresight::{Asked, Foreseen, Foresight};
use super::words::judged;
use crate::cdn::real::LANGUAGES;
use crate::cdn::real::answers::{Answer, Answers, Done, quoted};
use crate::cdn::real::knowledge::version;
use crate::cdn::real::told::Told;
use http_cache::protocol::{About, Fetched, Happened, Purged};
use lab_kit::web::browser::now_ms;
use lab_kit::web::real::PanelContext;

/// So many events are shown.
const SHOWN_MAX: usize = 6;
/// What is asked for at the origin to try a cache with: its picture shows each version in another light.
const PATH: &str = "/pictures/harbour.svg";

/// How long the origin lets its answer be kept: what the switch says, and what the header does.
pub const LIFETIMES: [(&str, &str); 6] = [
    ("fresh for 10 seconds", "max-age=10"),
    (
        "fresh for 10 seconds, then stale while it is revalidated",
        "max-age=10,stale-while-revalidate=60",
    ),
    ("no-cache: always revalidate", "no-cache"),
    ("private: for one reader alone", "private,max-age=60"),
    ("no-store: never keep it", "no-store"),
    ("no header", ""),
];

/// Switches of the origin beside its lifetime, with what they add to the address.
pub const SWITCHES: [(&str, &str); 4] = [
    ("a tag for each version (ETag)", "etag=1"),
    ("another response for each language (Vary)", "vary=accept-language"),
    ("a cookie for each reader", "cookie=1"),
    ("half a second late", "delay=500ms"),
];

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// On what it stands.
    pub ground: PanelContext,
}

/// What a person wants.
#[derive(Clone, Debug, PartialEq)]
pub enum Wish {
    /// Another lifetime.
    Lifetime(usize),
    /// A switch of the origin is turned.
    Switch(usize, bool),
    /// Another reader's language.
    Language(usize),
    /// Another path at an origin of one's own.
    Path(String),
    /// The token of the companion.
    Token(String),
    /// To ask the edge.
    Fetch,
    /// A new version at the origin, of which no cache can know.
    Publish,
    /// To empty the edge.
    Purge,
}

/// What happens to the panel.
pub enum PanelMsg {
    /// There is an edge, or not and why.
    About(Result<About, String>),
    /// A person wants something.
    Wish(Wish),
    /// The edge has answered what was asked under a number, and of which the rules had said something.
    Fetched(u32, Asked, Foreseen, Result<Fetched, String>),
    /// A new version is published, or not and why.
    Published(Result<Fetched, String>),
    /// The edge was emptied, or not and why.
    Purged(Result<Purged, String>),
    /// Something happened at the edge.
    Happened(Happened),
    /// Some time has passed.
    Tick,
}

/// The panel.
pub struct Panel {
    /// The edge, once the companion has said.
    pub about: Option<Result<About, String>>,
    /// Whether it was asked for that.
    pub is_asked: bool,
    /// What was chosen of [`LIFETIMES`].
    pub lifetime: usize,
    /// Which of [`SWITCHES`] are on.
    pub switches: [bool; 4],
    /// What was chosen of [`LANGUAGES`].
    pub language: usize,
    /// What is asked for where the origin is a person's own.
    pub path: String,
    /// The token, where the companion wants one.
    pub token: String,
    /// What the edge answered.
    pub answers: Answers,
    /// What happened at the edge, the latest last, each with its number.
    pub events: Vec<(u32, Happened)>,
    /// What was done last, or why not.
    pub done: Done,
    foresight: Foresight,
    count: u32,
    listening: Option<Events>,
    tick: Option<Interval>,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let mut panel = Panel {
            about: None,
            is_asked: false,
            lifetime: 0,
            switches: [true, false, false, true],
            language: 0,
            path: "/".to_owned(),
            token: String::new(),
            answers: Answers::default(),
            events: Vec::new(),
            done: None,
            foresight: Foresight::default(),
            count: 0,
            listening: None,
            tick: None,
        };
        panel.look(ctx);
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, _old: &PanelProps) -> bool {
        self.look(ctx);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        match msg {
            PanelMsg::About(about) => {
                if about.is_ok() {
                    self.listening = Events::listen(ctx.link().callback(PanelMsg::Happened));
                    // What is foreseen changes by itself.
                    let link = ctx.link().clone();
                    self.tick =
                        Some(Interval::new(1_000, move || link.send_message(PanelMsg::Tick)));
                }
                if let Ok(about) = &about {
                    self.foresight.rules = about.rules;
                }
                self.about = Some(about);
            }
            PanelMsg::Wish(wish) => self.wish(ctx, wish),
            PanelMsg::Fetched(number, asked, foreseen, Ok(fetched)) => {
                self.came(number, asked, foreseen, fetched);
            }
            PanelMsg::Fetched(_, _, _, Err(why)) => {
                (self.done, self.answers.known.is_waiting) = (Some(Err(why)), false)
            }
            PanelMsg::Published(done) => {
                if let Ok(fetched) = &done {
                    self.answers.known.published(PATH, fetched.text.as_deref().and_then(version));
                }
                self.done =
                    Some(done.map(|_| "A new version is published, and no cache knows of it."));
            }
            PanelMsg::Purged(done) => {
                if done.is_ok() {
                    self.answers.known.purged();
                    self.foresight.forget(now_ms() as i64);
                }
                self.done = Some(done.map(|_| "The edge is empty."));
            }
            PanelMsg::Happened(happened) => {
                self.count += 1;
                if self.events.len() == SHOWN_MAX {
                    self.events.remove(0);
                }
                self.events.push((self.count, happened));
            }
            PanelMsg::Tick => return ctx.props().ground.is_shown,
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        draw::panel(self, ctx.props().ground.width, &ctx.link().callback(PanelMsg::Wish))
    }
}

impl Panel {
    /// Asks for an edge as soon as it is known that a companion serves the page.
    fn look(&mut self, ctx: &Context<Self>) {
        if ctx.props().ground.has_companion && !self.is_asked {
            self.is_asked = true;
            ask("GET", "edge/about", "", ctx.link().callback(PanelMsg::About));
        }
    }

    /// The origin, where it is a person's own: it has no switches.
    pub fn own_origin(&self) -> Option<&str> {
        self.about.as_ref()?.as_ref().ok()?.origin.as_deref()
    }

    /// What is asked for, with all that the origin is to do.
    fn address(&self) -> String {
        if self.own_origin().is_some() {
            return ["/", self.path.trim().trim_start_matches('/')].concat();
        }
        let lifetime = LIFETIMES[self.lifetime].1;
        let lifetime = (!lifetime.is_empty()).then(|| ["cache-control=", lifetime].concat());
        let on = SWITCHES.iter().zip(self.switches).filter(|(_, is_on)| *is_on);
        let all: Vec<_> =
            lifetime.into_iter().chain(on.map(|((_, query), _)| (*query).to_owned())).collect();
        if all.is_empty() { PATH.to_owned() } else { [PATH, "?", &all.join("&")].concat() }
    }

    /// A request of this moment.
    fn request(&self) -> Asked {
        let fields = vec![("accept-language".to_owned(), LANGUAGES[self.language].to_owned())];
        Asked { address: self.address(), fields, at_ms: now_ms() as i64 }
    }

    /// What the rules say of the next request.
    pub fn foresee(&self) -> Foreseen {
        self.foresight.foresee(&self.request())
    }

    fn wish(&mut self, ctx: &Context<Self>, wish: Wish) {
        let link = ctx.link();
        match wish {
            Wish::Lifetime(lifetime) => self.lifetime = lifetime % LIFETIMES.len(),
            Wish::Switch(nth, is_on) => self.switches[nth] = is_on,
            Wish::Language(language) => self.language = language % LANGUAGES.len(),
            Wish::Path(path) => self.path = path,
            Wish::Token(token) => self.token = token,
            Wish::Fetch => {
                self.answers.known.is_waiting = true;
                self.count += 1;
                let (number, asked) = (self.count, self.request());
                let foreseen = self.foresight.foresee(&asked);
                let field = |(name, value): &(String, String)| {
                    ["&field=", &quoted(name), ":", &quoted(value)].concat()
                };
                let fields: String = asked.fields.iter().map(field).collect();
                let address = ["edge/fetch?path=", &quoted(&asked.address), &fields].concat();
                // Switches may be turned before it answers.
                let on = move |fetched| PanelMsg::Fetched(number, asked.clone(), foreseen, fetched);
                ask("GET", &address, "", link.callback(on));
            }
            Wish::Publish => {
                let address = ["edge/fetch?path=/quietly", PATH].concat();
                ask("POST", &address, &self.token, link.callback(PanelMsg::Published));
            }
            Wish::Purge => {
                ask("POST", "edge/purge?prefix=/", &self.token, link.callback(PanelMsg::Purged));
            }
        }
    }

    fn came(&mut self, number: u32, asked: Asked, foreseen: Foreseen, fetched: Fetched) {
        let field = |wanted: &str| {
            let found = fetched.fields.iter().find(|(name, _)| name == wanted);
            found.map(|(_, value)| value.clone())
        };
        let (age, cache_status) = (field("age"), field("cache-status").unwrap_or_default());
        let origin_ms = fetched.first_byte_us.div_ceil(1_000) as i64;
        self.foresight.learn(&asked, (fetched.status, &fetched.fields), origin_ms);
        // Of what is long the companion tells the beginning alone.
        let is_picture =
            |text: &String| text.starts_with("<svg") && text.len() as u64 == fetched.bytes;
        let of_demo = fetched.text.as_deref().filter(|_| self.own_origin().is_none());
        let version = of_demo.and_then(version);
        self.done = None;
        self.answers.push(Answer {
            number,
            address: asked.address,
            status: fetched.status,
            age,
            remark: judged(foreseen, Told::of(&cache_status).outcome()),
            cache_status,
            took_ms: fetched.whole_us as f64 / 1e3,
            version,
            picture: fetched.text.filter(is_picture),
        });
    }
}
