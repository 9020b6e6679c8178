//! The chat window of one person on this page: a member with its own connection, and the view of its rooms.

use super::client::Client;
use super::draw;
use super::kept;
use super::line::{Event as LineEvent, Line, Off, Place};
use super::names;
use super::record::{Noted, What};
use super::user_action::{InvalidInput, UserAction};
use crate::chat::bounds::{Name, RoomName, Text};
use crate::chat::protocol::{Ask, Tell, close};
use crate::chat::view::observed::{Observed, SLOTS};
use crate::socket::address::PageOrigin;
use crate::socket::{Backoff, CloseReason, ConnectionState, Reconnector};
use gloo::timers::callback::Interval;
use js_sys::JsString;
use lab_kit::web::browser::now_ms;
use lab_kit::web::web_lock::{self, Held};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

/// The waits before a lost connection is opened again.
const BACKOFF: Backoff = Backoff { first_ms: 500, most_ms: 10_000 };
/// How often timers are checked, in milliseconds.
const TICK_MS: u32 = 250;
/// How often the page tries to lock its key. After a reload, the previous page may still hold the lock for a moment.
const CLAIMS: u32 = 5;
/// So many older messages are requested at once.
const OLDER: u32 = 50;

/// Properties of [`Seat`].
#[derive(Properties, PartialEq)]
pub struct SeatProps {
    /// Its number on this page.
    pub slot: u32,
    /// Who keeps the rooms.
    pub place: Place,
    /// The member's name until the user changes it.
    pub name: Name,
    /// The room to be in.
    pub room: RoomName,
    /// Whether the user can see it.
    pub is_shown: bool,
    /// Called with everything that the member sends and receives.
    pub on_note: Callback<Noted>,
    /// Called with the room that the user looks at.
    pub on_room: Callback<RoomName>,
    /// Called when another member comes into the room, or the last other one leaves.
    pub on_company: Callback<bool>,
    /// Called when the member's view of its selected room changes.
    pub on_observed: Callback<(RoomName, Observed)>,
    /// Removes the window. The user's own window has none.
    pub on_remove: Option<Callback<()>>,
}

/// Events of a chat window.
pub enum SeatMsg {
    /// An action of the user.
    Wish(UserAction),
    /// The lock on the member's key, if this page got it.
    Claimed(Option<Held>),
    /// An event of the connection with this number.
    Line(u32, LineEvent),
    /// It is time to connect again.
    Again,
    /// Some time has passed.
    Tick,
}

/// A chat window.
pub struct Seat {
    /// The member.
    pub client: Client,
    /// Its connection.
    pub redial: Reconnector<Line>,
    /// Why there is no connection, while none is being opened.
    pub off: Off,
    /// Whether there has been a connection since the window was created.
    pub was_up: bool,
    /// Where the page comes from.
    pub home: PageOrigin,
    /// How the last connection ended.
    pub farewell: Option<CloseReason>,
    /// The room that the user looks at.
    pub room: RoomName,
    /// The entry that is not valid.
    pub wrong: Option<InvalidInput>,
    /// Where the user writes.
    pub draft: NodeRef,
    /// Whether the room was visible at the last check.
    is_seen: bool,
    /// Whether another member was in the room when the window was last drawn.
    has_company: bool,
    /// What `on_observed` was last called with.
    observed: Option<(RoomName, Observed)>,
    /// Whether its member is to be forgotten.
    is_removed: bool,
    _lock: Option<Held>,
    is_dirty: bool,
    _tick: Interval,
}

impl Component for Seat {
    type Message = SeatMsg;
    type Properties = SeatProps;

    fn create(ctx: &Context<Self>) -> Seat {
        let SeatProps { slot, place, name, room, .. } = ctx.props();
        let restored = kept::load(*slot, place).and_then(|text| kept::read(&text));
        let client = restored.unwrap_or_else(|| Client::new(name.clone(), names::key()));
        names::claim(&client.key, ctx.link().callback(SeatMsg::Claimed), CLAIMS);
        // The page's room is that of the first window. The other people may have been in another room.
        let own = client.talks.first().filter(|_| *slot > 0).map(|talk| talk.room.clone());
        let room = own.unwrap_or_else(|| room.clone());
        let link = ctx.link().clone();
        let mut seat = Seat {
            client,
            redial: Reconnector::new(BACKOFF),
            off: Off::Begins,
            was_up: false,
            home: PageOrigin::here(),
            farewell: None,
            room: room.clone(),
            wrong: None,
            draft: NodeRef::default(),
            is_seen: true,
            has_company: false,
            observed: None,
            is_removed: false,
            _lock: None,
            is_dirty: true,
            _tick: Interval::new(TICK_MS, move || link.send_message(SeatMsg::Tick)),
        };
        seat.enter(room);
        // The member is saved at once, so that a duplicate of this tab always finds it.
        seat.keep(ctx);
        seat
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &SeatProps) -> bool {
        let SeatProps { slot, room, .. } = ctx.props();
        if *slot == 0 && *room != old.room && *room != self.room {
            let ask = self.enter(room.clone());
            self.ask(ctx, ask);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: SeatMsg) -> bool {
        match msg {
            SeatMsg::Wish(wish) => self.wish(ctx, wish),
            SeatMsg::Claimed(lock) => {
                if lock.is_none() && web_lock::is_there() {
                    // The tab was copied, and the other one is this member.
                    self.become_another(ctx);
                    return true;
                }
                self._lock = lock;
                self.connect(ctx);
            }
            SeatMsg::Line(call, _) if !self.redial.is_current(call) => return false,
            SeatMsg::Line(_, event) => self.hear(ctx, event),
            SeatMsg::Again => self.connect(ctx),
            SeatMsg::Tick => return self.tick(ctx),
        }
        self.look(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let on = ctx.link().callback(SeatMsg::Wish);
        draw::seat(self, ctx.props(), &on, now_ms())
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        // A disconnected member does not know who is there.
        let talk = self.client.talk(&self.room).filter(|talk| talk.is_in);
        let has_company = talk.map_or(self.has_company, |talk| talk.here.len() > 1);
        if std::mem::replace(&mut self.has_company, has_company) != has_company || is_first {
            ctx.props().on_company.emit(has_company);
        }
        let is_connected = talk.is_some();
        let talk = self.client.talk(&self.room);
        let latest = talk
            .iter()
            .flat_map(|talk| talk.said.iter().skip(talk.said.len().saturating_sub(SLOTS)));
        let observed = Observed {
            slot: ctx.props().slot,
            name: self.client.name.to_string(),
            who: talk.and_then(|talk| talk.who),
            is_connected,
            here: talk.iter().flat_map(|talk| &talk.here).cloned().collect(),
            latest: latest.cloned().collect(),
        };
        let observed = (self.room.clone(), observed);
        if self.observed.as_ref() != Some(&observed) {
            self.observed = Some(observed.clone());
            ctx.props().on_observed.emit(observed);
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.note(ctx, What::Lost);
        if self.is_removed {
            kept::forget(ctx.props().slot, &ctx.props().place);
        } else {
            self.keep(ctx);
        }
    }
}

impl Seat {
    fn wish(&mut self, ctx: &Context<Self>, wish: UserAction) {
        let room = self.room.clone();
        match wish {
            UserAction::Name(name) => self.rename(ctx, &name),
            // Keyboards differ in whether a letter and its accent are one character.
            UserAction::Join(name) => {
                match RoomName::try_from(String::from(JsString::from(name.trim()).normalize("NFC")))
                {
                    Ok(room) => {
                        self.wrong = None;
                        let ask = self.enter(room);
                        self.ask(ctx, ask);
                        ctx.props().on_room.emit(self.room.clone());
                    }
                    Err(why) => self.wrong = Some(InvalidInput::Room(why.to_string())),
                }
            }
            UserAction::Look(room) => {
                self.enter(room);
                ctx.props().on_room.emit(self.room.clone());
            }
            UserAction::Leave => {
                let ask = self.client.leave(&room);
                self.ask(ctx, [ask]);
                if let Some(talk) = self.client.talks.first() {
                    self.room = talk.room.clone();
                    ctx.props().on_room.emit(self.room.clone());
                }
            }
            UserAction::Write => {
                let ask = self.client.talk_mut(&room).and_then(|talk| talk.write(now_ms()));
                self.ask(ctx, ask);
            }
            UserAction::Say => self.say_draft(ctx),
            UserAction::Anew(mine) => {
                let undone = self.take_undone(mine);
                let ask = undone.and_then(|text| self.client.say(&room, text));
                self.keep(ctx);
                self.ask(ctx, ask);
            }
            UserAction::Drop(mine) => drop(self.take_undone(mine)),
            UserAction::Older => {
                let ask = self.client.talk(&room).map(|talk| talk.ask_older(OLDER));
                self.ask(ctx, ask);
            }
            UserAction::Remove => {
                self.is_removed = true;
                ctx.props().on_remove.iter().for_each(|remove| remove.emit(()));
            }
            UserAction::Cut => {
                self.redial.give_up();
                self.end(ctx, Off::Cut);
            }
            UserAction::Connect => self.connect(ctx),
            UserAction::Another => self.become_another(ctx),
        }
        self.is_dirty = true;
    }

    /// Stays in the same rooms with a key of its own.
    fn become_another(&mut self, ctx: &Context<Self>) {
        self.client = kept::as_another(&self.client, names::key(), clock_ms());
        self.keep(ctx);
        names::claim(&self.client.key, ctx.link().callback(SeatMsg::Claimed), 1);
    }

    /// Looks at a room, and joins it where the member is not in it.
    fn enter(&mut self, room: RoomName) -> Option<Ask> {
        let ask = self.client.join(room.clone(), clock_ms());
        if let Some(talk) = self.client.talk_mut(&room) {
            talk.come_back();
        }
        self.room = room;
        ask
    }

    fn rename(&mut self, ctx: &Context<Self>, name: &str) {
        match Name::try_from(name.trim()) {
            Ok(name) if name == self.client.name => self.wrong = None,
            Ok(name) => {
                self.wrong = None;
                let asks = self.client.rename(name);
                self.ask(ctx, asks);
            }
            Err(why) => self.wrong = Some(InvalidInput::Name(why.to_string())),
        }
    }

    fn say_draft(&mut self, ctx: &Context<Self>) {
        let Some(field) = self.draft.cast::<HtmlTextAreaElement>() else { return };
        let written = field.value();
        if written.trim().is_empty() {
            return;
        }
        match Text::try_from(written.trim()) {
            Ok(text) => {
                self.wrong = None;
                field.set_value("");
                let ask = self.client.say(&self.room.clone(), text);
                // A message is kept before it is sent, so that it is sent again after a reload.
                self.keep(ctx);
                self.ask(ctx, ask);
            }
            Err(why) => self.wrong = Some(InvalidInput::Text(why.to_string())),
        }
    }

    fn take_undone(&mut self, mine: u64) -> Option<Text> {
        let talk = self.client.talk_mut(&self.room)?;
        let nth = talk.undone.iter().position(|undone| undone.mine == mine)?;
        Some(talk.undone.remove(nth).text)
    }

    fn connect(&mut self, ctx: &Context<Self>) {
        self.farewell = None;
        let (link, place) = (ctx.link().clone(), &ctx.props().place);
        let called = self
            .redial
            .call(|call| Line::open(place, link.callback(move |event| SeatMsg::Line(call, event))));
        if let Err(why) = called {
            self.off = Off::Impossible(why);
        }
    }

    fn hear(&mut self, ctx: &Context<Self>, event: LineEvent) {
        match event {
            LineEvent::Open => {
                self.redial.opened(now_ms());
                self.was_up = true;
                let asks = self.client.connected();
                self.ask(ctx, asks);
            }
            LineEvent::Tell(tell) => self.told(ctx, tell),
            LineEvent::Garbled(why) => {
                self.client.refused =
                    Some(["the server does not speak the protocol of this chat: ", &why].concat());
            }
            LineEvent::Closed(farewell) => {
                let is_replaced = farewell.code == close::REPLACED;
                self.farewell = Some(farewell);
                if is_replaced {
                    self.redial.give_up();
                    self.end(ctx, Off::Replaced);
                } else {
                    self.lose(ctx);
                }
            }
        }
    }

    fn told(&mut self, ctx: &Context<Self>, tell: Tell) {
        self.note(ctx, What::Told(tell.clone()));
        let asks = self.client.hear(tell, now_ms());
        self.ask(ctx, asks);
        self.is_dirty = true;
    }

    /// The connection is lost, and will be opened again.
    fn lose(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        self.redial.lost(now_ms(), move || link.send_message(SeatMsg::Again));
        self.end(ctx, Off::Begins);
    }

    fn end(&mut self, ctx: &Context<Self>, off: Off) {
        self.off = off;
        self.client.lost();
        self.note(ctx, What::Lost);
    }

    fn ask(&mut self, ctx: &Context<Self>, asks: impl IntoIterator<Item = Ask>) {
        let Some(line) = self.redial.line() else { return };
        for ask in asks {
            line.ask(&ask);
            self.note(ctx, What::Asked(ask));
        }
    }

    fn note(&self, ctx: &Context<Self>, what: What) {
        let Client { key, name, .. } = &self.client;
        ctx.props().on_note.emit(Noted { key: key.clone(), name: name.clone(), what });
    }

    /// Does what is due. Whether there is anything to draw.
    fn tick(&mut self, ctx: &Context<Self>) -> bool {
        let now = now_ms();
        let asks = self.client.retry(now);
        self.ask(ctx, asks);
        if self.client.talks.iter_mut().any(|talk| talk.is_dead(now)) {
            // The connection may be half-open: the other side can be gone without a close handshake.
            self.lose(ctx);
        }
        if std::mem::take(&mut self.is_dirty) {
            self.keep(ctx);
        }
        let is_waiting = matches!(self.redial.standing(), ConnectionState::Waits(_));
        let is_read = self.look(ctx);
        let talk = self.client.talk_mut(&self.room);
        let has_writers = talk.is_some_and(|talk| talk.has_writers(now));
        ctx.props().is_shown && (is_waiting || is_read || has_writers)
    }

    /// Marks the visible messages as read. Returns whether the window must be redrawn.
    fn look(&mut self, ctx: &Context<Self>) -> bool {
        let document = web_sys::window().and_then(|window| window.document());
        let is_seen = ctx.props().is_shown && document.is_some_and(|document| !document.hidden());
        let was_seen = std::mem::replace(&mut self.is_seen, is_seen);
        let is_back = is_seen && !was_seen;
        let talk = self.client.talk_mut(&self.room).filter(|_| is_seen);
        talk.is_some_and(|talk| {
            if is_back {
                talk.come_back();
            }
            let is_new = talk.unread() > 0;
            talk.look();
            is_back || is_new
        })
    }

    /// Saves what a reload needs.
    fn keep(&self, ctx: &Context<Self>) {
        if let Some(text) = kept::write(&self.client) {
            kept::save(ctx.props().slot, &ctx.props().place, &text);
        }
    }
}

/// Milliseconds since 1970.
fn clock_ms() -> f64 {
    js_sys::Date::now()
}
