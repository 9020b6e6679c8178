//! The panel: who keeps the rooms, which members this page has, and what the model says about them.

mod backend_picker;

use super::names;
use super::record::{CheckResult, Record, RecordedEvent};
use super::room_link::RoomLink;
use super::storage;
use super::tabs::Leader;
use super::transport::Backend;
use super::verdict::verdict;
use super::window::ChatWindow;
use crate::chat::bounds::{OutOfBounds, RoomName};
use crate::chat::view::observed::{self, Observed};
use crate::socket::address::{self, ON_THIS_MACHINE, PageOrigin};
use crate::socket::passage::CopyButton;
use gloo::timers::callback::{Interval, Timeout};
use lab_kit::web::browser::now_ms;
use lab_kit::web::download;
use lab_kit::web::real::{PanelContext, noted, screen};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const NOTE: &str = "The log is drawn as far as a member of this page has received it.";
const INTRODUCTION: &str = "It runs the rules that the model checks. “cargo run” starts \
                            the server. A message is pending until it is stored. After a \
                            disconnect you receive what you missed, and nothing appears twice.";
/// Where a companion keeps its rooms.
const CHAT: &str = "ws/chat";
/// The room that everybody comes to first.
const LOBBY: &str = "lobby";
/// The most chat windows on one page.
const WINDOWS_MAX: u32 = 4;
/// How long the page waits for a companion at its own address, in milliseconds. After that, the tabs keep the rooms.
const GRACE_MS: u32 = 800;
/// When nothing has arrived for so long, in milliseconds, nothing is on its way any more.
const QUIET_MS: f64 = 3_000.0;
const TICK_MS: u32 = 500;

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// What the page gives it.
    pub context: PanelContext,
}

/// Who keeps the rooms, as a user chooses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Choice {
    /// The companion that serves the page.
    SameOrigin,
    /// The tabs of this browser.
    Tabs,
    /// Another companion.
    Elsewhere,
}

/// Events of the panel.
pub enum PanelMsg {
    /// The wait for a companion at the page's address is over.
    Begin,
    /// The user chooses who keeps the rooms, by the index in the list.
    Choose(usize),
    /// Another address is typed.
    Address(String),
    /// The user connects to the companion at that address.
    Connect,
    /// A member did or received something.
    Record(RecordedEvent),
    /// The user looks at a room.
    Room(RoomName),
    /// Whether the user's room has another member.
    Company(bool),
    /// A member knows this of a room.
    Observed((RoomName, Observed)),
    /// A person is added.
    Add,
    /// A person is removed.
    Remove(u32),
    /// The journal as a file.
    Save,
    /// Some time has passed.
    Tick,
}

/// The panel.
pub struct Panel {
    origin: PageOrigin,
    choice: Option<Choice>,
    /// Whether the user has chosen.
    is_chosen: bool,
    backend: Option<Backend>,
    address: String,
    invalid: Option<String>,
    room: RoomName,
    /// Why the room of the link cannot be opened.
    refusal: Option<OutOfBounds>,
    windows: Vec<u32>,
    /// The window that gets the focus, because the button that had it may be gone.
    to_focus: Option<u32>,
    /// Whether the user's room has another member, on this page or elsewhere.
    has_company: bool,
    /// What each member knows of its selected room, by the slot of its window.
    observed: [Option<(RoomName, Observed)>; WINDOWS_MAX as usize],
    first_name: u32,
    record: Record,
    /// When something was last recorded that is not judged yet.
    recorded_ms: Option<f64>,
    check_result: Option<CheckResult>,
    _leader: Option<Leader>,
    _grace: Timeout,
    _tick: Interval,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let (begin, tick) = (ctx.link().clone(), ctx.link().clone());
        let context = &ctx.props().context;
        let mut panel = Panel {
            origin: PageOrigin::here(),
            choice: None,
            is_chosen: false,
            backend: None,
            address: [ON_THIS_MACHINE, CHAT].concat(),
            invalid: None,
            room: lobby(),
            refusal: None,
            windows: vec![0],
            to_focus: None,
            has_company: false,
            observed: Default::default(),
            first_name: names::first(),
            record: Record::default(),
            recorded_ms: None,
            check_result: None,
            _leader: None,
            _grace: Timeout::new(GRACE_MS, move || begin.send_message(PanelMsg::Begin)),
            _tick: Interval::new(TICK_MS, move || tick.send_message(PanelMsg::Tick)),
        };
        panel.follow(&context.wanted);
        if context.has_companion && !panel.is_chosen {
            panel.choose(Choice::SameOrigin);
        }
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &PanelProps) -> bool {
        let context = &ctx.props().context;
        // A conversation among the tabs goes on there, even if a companion starts meanwhile.
        let is_settled =
            self.is_chosen || self.members().iter().any(|member| member.position() > 0);
        if context.has_companion && !old.context.has_companion && !is_settled {
            self.choose(Choice::SameOrigin);
        }
        if context.wanted != old.context.wanted {
            self.follow(&context.wanted);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        match msg {
            PanelMsg::Begin if self.choice.is_some() => return false,
            PanelMsg::Begin => self.choose(Choice::Tabs),
            PanelMsg::Choose(nth) => {
                self.is_chosen = true;
                if let Some((choice, _)) = self.choices(&ctx.props().context).get(nth) {
                    self.choose(*choice);
                }
            }
            PanelMsg::Address(address) => (self.address, self.invalid) = (address, None),
            PanelMsg::Connect => match address::read(&self.address, self.origin.is_secure) {
                Ok(address) => {
                    let backend = Backend::Server(address.to_owned().into());
                    self.use_backend(backend);
                }
                Err(why) => self.invalid = Some(why.to_string()),
            },
            PanelMsg::Record(event) => {
                if self.record.push(event) {
                    self.recorded_ms = Some(now_ms());
                }
                return false;
            }
            PanelMsg::Room(room) => {
                self.check_result = self.record.judge(&room);
                (self.room, self.refusal) = (room, None);
                ctx.props().context.on_want.emit(self.room_link().write().into());
            }
            PanelMsg::Company(has_company) => self.has_company = has_company,
            PanelMsg::Observed(observed) => {
                let slot = observed.1.slot as usize;
                self.observed[slot] = Some(observed);
            }
            PanelMsg::Add => self.add(),
            PanelMsg::Remove(slot) => {
                self.windows.retain(|other| *other != slot);
                self.to_focus = Some(0);
            }
            PanelMsg::Save => {
                if let Some(text) = self.record.text(&self.room) {
                    download::save("chat-journal.txt", "text/plain", &text);
                }
            }
            PanelMsg::Tick => return self.judge(),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        if let Some(why) = self.refusal {
            let why = format!("This link’s room cannot be opened: {why}.");
            let leave = tag!(button).clicked(link.callback(|_| PanelMsg::Room(lobby())));
            return tag!(section, class: "chat-real")
                .child(tag!(p, class: "error", role: "alert").text(why))
                .child(tag!(div, class: "row").child(leave.text("Open the lobby")))
                .into();
        }
        let context = &ctx.props().context;
        let windows = self.backend.iter().flat_map(|backend| {
            self.windows.iter().map(|slot| self.window(ctx, backend.clone(), *slot))
        });
        let is_alone = self.windows.len() == 1 && !self.has_company;
        let invitation = self.backend.as_ref().filter(|_| is_alone).map(|_| self.invitation(ctx));
        let more =
            (self.backend.is_some() && !is_alone && self.windows.len() < WINDOWS_MAX as usize)
                .then(|| {
                    tag!(button, type: "button", class: "small")
                        .clicked(link.callback(|_| PanelMsg::Add))
                        .text("Add a person")
                });
        let on_save = link.callback(|_| PanelMsg::Save);
        let waits = self.choice.is_none().then(|| {
            tag!(p, class: "soft", role: "status")
                .text("◷ Looking for a server at this page’s address.")
        });
        let class = if context.width >= 700 { "chat-seats" } else { "chat-seats narrow" };
        let members = self.members();
        let server = if self.backend == Some(Backend::Tabs) { "One of the tabs" } else { "Server" };
        let picture = tag!(div, class: "chat-tiers")
            .child(tag!(div, class: class).children(windows).maybe(invitation))
            .child(noted(observed::draw(&members, server, context.width).into(), NOTE));
        let controls = tag!(div)
            .child(tag!(div, class: "row").maybe(more).child(self.copy_link()))
            .child(tag!(div).maybe(waits))
            .child(
                tag!(div, class: "chat-place").maybe(self.choice.map(|_| self.backend_picker(ctx))),
            )
            .child(tag!(p, class: "soft chat-about").text(INTRODUCTION));
        tag!(div, class: "chat-real")
            .child(screen(self.description(), tag!(p).text(answer(&members)), picture, controls))
            .child(verdict(self.check_result.as_ref(), &self.record, on_save))
            .into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        let Some(slot) = self.to_focus.take() else { return };
        let field = format!(".chat-seat[data-place='{slot}'] textarea");
        if let Ok(Some(field)) = gloo::utils::document().query_selector(&field) {
            let _ = field.unchecked_into::<HtmlElement>().focus();
        }
    }
}

impl Panel {
    /// The members of this page that look at the user's room.
    fn members(&self) -> Vec<&Observed> {
        let open = self.windows.iter().filter(|_| self.backend.is_some());
        let known = open.filter_map(|slot| self.observed[*slot as usize].as_ref());
        known.filter(|(room, _)| *room == self.room).map(|(_, member)| member).collect()
    }

    /// A sentence that says where this chat runs.
    fn description(&self) -> &'static str {
        match self.backend {
            Some(Backend::Server(_)) => "A real chat: each person has a WebSocket to the server.",
            Some(Backend::Tabs) => "A real chat between this browser’s tabs, without a server.",
            None => "A real chat.",
        }
    }

    /// The choices of who keeps the rooms.
    fn choices(&self, context: &PanelContext) -> Vec<(Choice, String)> {
        let beside = ["the server at ", address::server(&self.origin.beside)].concat();
        let beside = context.has_companion.then_some((Choice::SameOrigin, beside));
        let tabs = (Choice::Tabs, "the tabs of this browser".to_owned());
        let elsewhere = (Choice::Elsewhere, "another server".to_owned());
        beside.into_iter().chain([tabs, elsewhere]).collect()
    }

    /// Follows a link. The page connects to another companion only when the user confirms it.
    fn follow(&mut self, wanted: &str) {
        let read = RoomLink::read(wanted);
        self.refusal = read.as_ref().err().copied().filter(|_| !wanted.is_empty());
        let Ok(wanted) = read else { return };
        if let Some(server) = wanted.server.clone()
            && self.room_link().server != wanted.server
        {
            (self.address, self.invalid, self.is_chosen) = (server, None, true);
            self.choose(Choice::Elsewhere);
        }
        self.room = wanted.room;
    }

    /// The link to the current room.
    fn room_link(&self) -> RoomLink {
        let server = match (self.choice, &self.backend) {
            (Some(Choice::Elsewhere), Some(Backend::Server(address))) => Some(address.to_string()),
            _ => None,
        };
        RoomLink { room: self.room.clone(), server }
    }

    fn choose(&mut self, choice: Choice) {
        self.choice = Some(choice);
        match choice {
            Choice::SameOrigin => {
                self.use_backend(Backend::Server([&self.origin.beside, CHAT].concat().into()))
            }
            Choice::Tabs => self.use_backend(Backend::Tabs),
            // The page connects only when the user confirms it, because the browser may ask for a permission first.
            Choice::Elsewhere => (self.backend, self._leader) = (None, None),
        }
    }

    /// Switches to a backend, and restores the windows that were saved for it.
    fn use_backend(&mut self, backend: Backend) {
        if self.backend.as_ref() == Some(&backend) {
            return;
        }
        self._leader = (backend == Backend::Tabs).then(Leader::queue);
        let others = (1..WINDOWS_MAX).filter(|slot| storage::load(*slot, &backend).is_some());
        self.windows = std::iter::once(0).chain(others).collect();
        (self.record, self.check_result, self.recorded_ms) = (Record::default(), None, None);
        self.backend = Some(backend);
    }

    fn add(&mut self) {
        let free = (1..WINDOWS_MAX).find(|slot| !self.windows.contains(slot));
        self.windows.extend(free);
        self.windows.sort_unstable();
        self.to_focus = free;
    }

    /// Judges what was recorded, once the room has been quiet. Returns whether there is anything
    /// new.
    fn judge(&mut self) -> bool {
        let is_quiet = self.recorded_ms.is_some_and(|event| now_ms() - event >= QUIET_MS);
        if is_quiet {
            self.recorded_ms = None;
            self.record.rested();
            self.check_result = self.record.judge(&self.room);
        }
        is_quiet
    }

    fn window(&self, ctx: &Context<Self>, backend: Backend, slot: u32) -> Html {
        let link = ctx.link();
        let on_record = link.callback(PanelMsg::Record);
        let on_room = if slot == 0 { link.callback(PanelMsg::Room) } else { Callback::noop() };
        let on_company =
            if slot == 0 { link.callback(PanelMsg::Company) } else { Callback::noop() };
        let on_observed = link.callback(PanelMsg::Observed);
        let on_remove = (slot > 0).then(|| link.callback(move |()| PanelMsg::Remove(slot)));
        let key = match &backend {
            Backend::Server(address) => [&slot.to_string(), " ", address].concat(),
            Backend::Tabs => slot.to_string(),
        };
        let (name, room) = (names::name(self.first_name + slot), self.room.clone());
        let is_shown = ctx.props().context.is_shown;
        html! {
            <ChatWindow {key} {slot} {backend} {name} {room} {is_shown}
                {on_record} {on_room} {on_company} {on_observed} {on_remove} />
        }
    }

    /// What one person alone can do, and how others join.
    fn invitation(&self, ctx: &Context<Self>) -> Tag {
        let who = match &self.backend {
            Some(Backend::Tabs) => {
                "Or open this page in another tab of this browser. The tabs find each other by \
                 themselves."
            }
            _ => "Or send the link to this room to somebody who can reach this server.",
        };
        let add = tag!(button, type: "button", class: "go")
            .clicked(ctx.link().callback(|_| PanelMsg::Add))
            .text("Add a second person");
        tag!(section, class: "chat-invitation", "aria-label": "Invite others")
            .child(
                tag!(p).text(
                    "A chat needs two people. The second one gets a connection of their own.",
                ),
            )
            .child(add)
            .child(tag!(p, class: "soft").text(who))
    }

    /// Copies an address that opens this panel with this room.
    fn copy_link(&self) -> Html {
        let text = [&self.origin.page, "#/lab/chat?real=", &self.room_link().write()].concat();
        html! { <CopyButton {text} label="Copy the link to this room" /> }
    }
}

/// How far the members have received the log, in a sentence.
fn answer(members: &[&Observed]) -> String {
    let tail = members.iter().map(|member| member.position()).max().unwrap_or(0);
    match members.iter().find(|member| !member.is_connected) {
        _ if tail == 0 => {
            "Send a message. The server gives it an offset in the room’s log.".to_owned()
        }
        Some(member) => format!(
            "{} is disconnected at offset {}, and will ask for all that comes after it.",
            member.name,
            member.position()
        ),
        None if members.iter().all(|member| member.position() == tail) => format!(
            "Each member on this page has reached offset {tail} of the log. Disconnect one, send more, and reconnect."
        ),
        None => format!("The log has reached offset {tail}, and a member is catching up."),
    }
}

fn lobby() -> RoomName {
    RoomName::try_from(LOBBY).expect("the lobby’s name is within bounds")
}
