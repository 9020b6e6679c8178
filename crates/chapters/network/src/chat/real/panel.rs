//! The panel: who keeps the rooms, which members this page has, and what the model says about them.

mod places;

use super::kept;
use super::line::Place;
use super::names;
use super::record::{Judged, Noted, Record};
use super::seat::Seat;
use super::tabs::Leader;
use super::verdict::verdict;
use super::wanted::Wanted;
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
const SEATS_MOST: u32 = 4;
/// How long the page waits for a companion at its own address, in milliseconds. After that, the tabs keep the rooms.
const GRACE_MS: u32 = 800;
/// When nothing has arrived for so long, in milliseconds, nothing is on its way any more.
const QUIET_MS: f64 = 3_000.0;
const TICK_MS: u32 = 500;

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// What the page gives it.
    pub ground: PanelContext,
}

/// Who keeps the rooms, as a user chooses it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Choice {
    /// The companion that serves the page.
    Beside,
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
    Call,
    /// A member did or received something.
    Noted(Noted),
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
    home: PageOrigin,
    choice: Option<Choice>,
    /// Whether the user has chosen.
    is_chosen: bool,
    place: Option<Place>,
    address: String,
    wrong: Option<String>,
    room: RoomName,
    /// Why the room of the link cannot be opened.
    refusal: Option<OutOfBounds>,
    seats: Vec<u32>,
    /// The window that gets the focus, because the button that had it may be gone.
    to_focus: Option<u32>,
    /// Whether the user's room has another member, on this page or elsewhere.
    has_company: bool,
    /// What each member knows of its selected room, by the slot of its window.
    observed: [Option<(RoomName, Observed)>; SEATS_MOST as usize],
    first_name: u32,
    record: Record,
    /// When something was last recorded that is not judged yet.
    noted_ms: Option<f64>,
    judged: Option<Judged>,
    _keeper: Option<Leader>,
    _grace: Timeout,
    _tick: Interval,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let (begin, tick) = (ctx.link().clone(), ctx.link().clone());
        let ground = &ctx.props().ground;
        let mut panel = Panel {
            home: PageOrigin::here(),
            choice: None,
            is_chosen: false,
            place: None,
            address: [ON_THIS_MACHINE, CHAT].concat(),
            wrong: None,
            room: lobby(),
            refusal: None,
            seats: vec![0],
            to_focus: None,
            has_company: false,
            observed: Default::default(),
            first_name: names::first(),
            record: Record::default(),
            noted_ms: None,
            judged: None,
            _keeper: None,
            _grace: Timeout::new(GRACE_MS, move || begin.send_message(PanelMsg::Begin)),
            _tick: Interval::new(TICK_MS, move || tick.send_message(PanelMsg::Tick)),
        };
        panel.follow(&ground.wanted);
        if ground.has_companion && !panel.is_chosen {
            panel.choose(Choice::Beside);
        }
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &PanelProps) -> bool {
        let ground = &ctx.props().ground;
        // A conversation among the tabs goes on there, even if a companion starts meanwhile.
        let is_settled =
            self.is_chosen || self.members().iter().any(|member| member.position() > 0);
        if ground.has_companion && !old.ground.has_companion && !is_settled {
            self.choose(Choice::Beside);
        }
        if ground.wanted != old.ground.wanted {
            self.follow(&ground.wanted);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        match msg {
            PanelMsg::Begin if self.choice.is_some() => return false,
            PanelMsg::Begin => self.choose(Choice::Tabs),
            PanelMsg::Choose(nth) => {
                self.is_chosen = true;
                if let Some((choice, _)) = self.choices(&ctx.props().ground).get(nth) {
                    self.choose(*choice);
                }
            }
            PanelMsg::Address(address) => (self.address, self.wrong) = (address, None),
            PanelMsg::Call => match address::read(&self.address, self.home.is_secure) {
                Ok(address) => {
                    let place = Place::Server(address.to_owned().into());
                    self.sit(place);
                }
                Err(why) => self.wrong = Some(why.to_string()),
            },
            PanelMsg::Noted(noted) => {
                if self.record.note(noted) {
                    self.noted_ms = Some(now_ms());
                }
                return false;
            }
            PanelMsg::Room(room) => {
                self.judged = self.record.judge(&room);
                (self.room, self.refusal) = (room, None);
                ctx.props().ground.on_want.emit(self.wanted().write().into());
            }
            PanelMsg::Company(has_company) => self.has_company = has_company,
            PanelMsg::Observed(observed) => {
                let slot = observed.1.slot as usize;
                self.observed[slot] = Some(observed);
            }
            PanelMsg::Add => self.add(),
            PanelMsg::Remove(slot) => {
                self.seats.retain(|other| *other != slot);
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
        let ground = &ctx.props().ground;
        let seats = self
            .place
            .iter()
            .flat_map(|place| self.seats.iter().map(|slot| self.seat(ctx, place.clone(), *slot)));
        let is_alone = self.seats.len() == 1 && !self.has_company;
        let invitation = self.place.as_ref().filter(|_| is_alone).map(|_| self.invitation(ctx));
        let more = (self.place.is_some() && !is_alone && self.seats.len() < SEATS_MOST as usize)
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
        let class = if ground.width >= 700 { "chat-seats" } else { "chat-seats narrow" };
        let members = self.members();
        let server = if self.place == Some(Place::Tabs) { "One of the tabs" } else { "Server" };
        let picture = tag!(div, class: "chat-tiers")
            .child(tag!(div, class: class).children(seats).maybe(invitation))
            .child(noted(observed::draw(&members, server, ground.width).into(), NOTE));
        let controls = tag!(div)
            .child(tag!(div, class: "row").maybe(more).child(self.copy_link()))
            .child(tag!(div).maybe(waits))
            .child(tag!(div, class: "chat-place").maybe(self.choice.map(|_| self.places(ctx))))
            .child(tag!(p, class: "soft chat-about").text(INTRODUCTION));
        tag!(div, class: "chat-real")
            .child(screen(self.whereabouts(), tag!(p).text(answer(&members)), picture, controls))
            .child(verdict(self.judged.as_ref(), &self.record, on_save))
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
        let seated = self.seats.iter().filter(|_| self.place.is_some());
        let known = seated.filter_map(|slot| self.observed[*slot as usize].as_ref());
        known.filter(|(room, _)| *room == self.room).map(|(_, member)| member).collect()
    }

    /// A sentence that says where this chat runs.
    fn whereabouts(&self) -> &'static str {
        match self.place {
            Some(Place::Server(_)) => "A real chat: each person has a WebSocket to the server.",
            Some(Place::Tabs) => "A real chat between this browser’s tabs, without a server.",
            None => "A real chat.",
        }
    }

    /// The choices of who keeps the rooms.
    fn choices(&self, ground: &PanelContext) -> Vec<(Choice, String)> {
        let beside = ["the server at ", address::server(&self.home.beside)].concat();
        let beside = ground.has_companion.then_some((Choice::Beside, beside));
        let tabs = (Choice::Tabs, "the tabs of this browser".to_owned());
        let elsewhere = (Choice::Elsewhere, "another server".to_owned());
        beside.into_iter().chain([tabs, elsewhere]).collect()
    }

    /// Follows a link. The page connects to another companion only when the user confirms it.
    fn follow(&mut self, wanted: &str) {
        let read = Wanted::read(wanted);
        self.refusal = read.as_ref().err().copied().filter(|_| !wanted.is_empty());
        let Ok(wanted) = read else { return };
        if let Some(server) = wanted.server.clone()
            && self.wanted().server != wanted.server
        {
            (self.address, self.wrong, self.is_chosen) = (server, None, true);
            self.choose(Choice::Elsewhere);
        }
        self.room = wanted.room;
    }

    /// The link to the current room.
    fn wanted(&self) -> Wanted {
        let server = match (self.choice, &self.place) {
            (Some(Choice::Elsewhere), Some(Place::Server(address))) => Some(address.to_string()),
            _ => None,
        };
        Wanted { room: self.room.clone(), server }
    }

    fn choose(&mut self, choice: Choice) {
        self.choice = Some(choice);
        match choice {
            Choice::Beside => self.sit(Place::Server([&self.home.beside, CHAT].concat().into())),
            Choice::Tabs => self.sit(Place::Tabs),
            // The page connects only when the user confirms it, because the browser may ask for a permission first.
            Choice::Elsewhere => (self.place, self._keeper) = (None, None),
        }
    }

    /// Switches to a backend, and restores the windows that were saved for it.
    fn sit(&mut self, place: Place) {
        if self.place.as_ref() == Some(&place) {
            return;
        }
        self._keeper = (place == Place::Tabs).then(Leader::queue);
        let others = (1..SEATS_MOST).filter(|slot| kept::load(*slot, &place).is_some());
        self.seats = std::iter::once(0).chain(others).collect();
        (self.record, self.judged, self.noted_ms) = (Record::default(), None, None);
        self.place = Some(place);
    }

    fn add(&mut self) {
        let free = (1..SEATS_MOST).find(|slot| !self.seats.contains(slot));
        self.seats.extend(free);
        self.seats.sort_unstable();
        self.to_focus = free;
    }

    /// Judges what was recorded, once the room has been quiet. Returns whether there is anything
    /// new.
    fn judge(&mut self) -> bool {
        let is_quiet = self.noted_ms.is_some_and(|noted| now_ms() - noted >= QUIET_MS);
        if is_quiet {
            self.noted_ms = None;
            self.record.rested();
            self.judged = self.record.judge(&self.room);
        }
        is_quiet
    }

    fn seat(&self, ctx: &Context<Self>, place: Place, slot: u32) -> Html {
        let link = ctx.link();
        let on_note = link.callback(PanelMsg::Noted);
        let on_room = if slot == 0 { link.callback(PanelMsg::Room) } else { Callback::noop() };
        let on_company =
            if slot == 0 { link.callback(PanelMsg::Company) } else { Callback::noop() };
        let on_observed = link.callback(PanelMsg::Observed);
        let on_remove = (slot > 0).then(|| link.callback(move |()| PanelMsg::Remove(slot)));
        let key = match &place {
            Place::Server(address) => [&slot.to_string(), " ", address].concat(),
            Place::Tabs => slot.to_string(),
        };
        let (name, room) = (names::name(self.first_name + slot), self.room.clone());
        let is_shown = ctx.props().ground.is_shown;
        html! {
            <Seat {key} {slot} {place} {name} {room} {is_shown} {on_note} {on_room} {on_company} {on_observed} {on_remove} />
        }
    }

    /// What one person alone can do, and how others join.
    fn invitation(&self, ctx: &Context<Self>) -> Tag {
        let who = match &self.place {
            Some(Place::Tabs) => {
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
        let text = [&self.home.page, "#/lab/chat?real=", &self.wanted().write()].concat();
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
