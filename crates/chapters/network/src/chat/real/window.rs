//! The chat window of one person on this page: a member with its own connection, and the view of its rooms.

use super::client::Client;
use super::draw;
use super::names;
use super::record::{Activity, RecordedEvent};
use super::storage;
use super::transport::{Backend, Event as TransportEvent, OfflineReason, Transport};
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
const LOCK_ATTEMPTS: u32 = 5;
/// So many older messages are requested at once.
const PAGE_SIZE: u32 = 50;

/// Properties of [`ChatWindow`].
#[derive(Properties, PartialEq)]
pub struct WindowProps {
    /// Its number on this page.
    pub slot: u32,
    /// Who keeps the rooms.
    pub backend: Backend,
    /// The member's name until the user changes it.
    pub name: Name,
    /// The room to be in.
    pub room: RoomName,
    /// Whether the user can see it.
    pub is_shown: bool,
    /// Called with everything that the member sends and receives.
    pub on_record: Callback<RecordedEvent>,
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
pub enum WindowMsg {
    /// An action of the user.
    Action(UserAction),
    /// The lock on the member's key, if this page got it.
    Claimed(Option<Held>),
    /// An event of the connection with this number.
    Transport(u32, TransportEvent),
    /// It is time to connect again.
    Reconnect,
    /// Some time has passed.
    Tick,
}

/// A chat window.
pub struct ChatWindow {
    /// The member.
    pub client: Client,
    /// Its connection.
    pub reconnector: Reconnector<Transport>,
    /// Why there is no connection, while none is being opened.
    pub off: OfflineReason,
    /// Whether there has been a connection since the window was created.
    pub was_up: bool,
    /// Where the page comes from.
    pub origin: PageOrigin,
    /// How the last connection ended.
    pub close_reason: Option<CloseReason>,
    /// The room that the user looks at.
    pub room: RoomName,
    /// The entry that is not valid.
    pub invalid: Option<InvalidInput>,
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

impl Component for ChatWindow {
    type Message = WindowMsg;
    type Properties = WindowProps;

    fn create(ctx: &Context<Self>) -> ChatWindow {
        let WindowProps { slot, backend, name, room, .. } = ctx.props();
        let restored = storage::load(*slot, backend).and_then(|text| storage::read(&text));
        let client = restored.unwrap_or_else(|| Client::new(name.clone(), names::key()));
        names::claim(&client.key, ctx.link().callback(WindowMsg::Claimed), LOCK_ATTEMPTS);
        // The page's room is that of the first window. The other people may have been in another room.
        let own = client
            .conversations
            .first()
            .filter(|_| *slot > 0)
            .map(|conversation| conversation.room.clone());
        let room = own.unwrap_or_else(|| room.clone());
        let link = ctx.link().clone();
        let mut window = ChatWindow {
            client,
            reconnector: Reconnector::new(BACKOFF),
            off: OfflineReason::Starting,
            was_up: false,
            origin: PageOrigin::here(),
            close_reason: None,
            room: room.clone(),
            invalid: None,
            draft: NodeRef::default(),
            is_seen: true,
            has_company: false,
            observed: None,
            is_removed: false,
            _lock: None,
            is_dirty: true,
            _tick: Interval::new(TICK_MS, move || link.send_message(WindowMsg::Tick)),
        };
        window.enter(room);
        // The member is saved at once, so that a duplicate of this tab always finds it.
        window.save(ctx);
        window
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &WindowProps) -> bool {
        let WindowProps { slot, room, .. } = ctx.props();
        if *slot == 0 && *room != old.room && *room != self.room {
            let request = self.enter(room.clone());
            self.send_requests(ctx, request);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: WindowMsg) -> bool {
        match msg {
            WindowMsg::Action(action) => self.on_action(ctx, action),
            WindowMsg::Claimed(lock) => {
                if lock.is_none() && web_lock::is_there() {
                    // The tab was copied, and the other one is this member.
                    self.become_another(ctx);
                    return true;
                }
                self._lock = lock;
                self.connect(ctx);
            }
            WindowMsg::Transport(attempt, _) if !self.reconnector.is_current(attempt) => {
                return false;
            }
            WindowMsg::Transport(_, event) => self.on_transport_event(ctx, event),
            WindowMsg::Reconnect => self.connect(ctx),
            WindowMsg::Tick => return self.tick(ctx),
        }
        self.mark_visible_read(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let on = ctx.link().callback(WindowMsg::Action);
        draw::window(self, ctx.props(), &on, now_ms())
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        // A disconnected member does not know who is there.
        let conversation =
            self.client.conversation(&self.room).filter(|conversation| conversation.is_in);
        let has_company =
            conversation.map_or(self.has_company, |conversation| conversation.here.len() > 1);
        if std::mem::replace(&mut self.has_company, has_company) != has_company || is_first {
            ctx.props().on_company.emit(has_company);
        }
        let is_connected = conversation.is_some();
        let conversation = self.client.conversation(&self.room);
        let latest = conversation.iter().flat_map(|conversation| {
            conversation.said.iter().skip(conversation.said.len().saturating_sub(SLOTS))
        });
        let observed = Observed {
            slot: ctx.props().slot,
            name: self.client.name.to_string(),
            who: conversation.and_then(|conversation| conversation.who),
            is_connected,
            here: conversation
                .iter()
                .flat_map(|conversation| &conversation.here)
                .cloned()
                .collect(),
            latest: latest.cloned().collect(),
        };
        let observed = (self.room.clone(), observed);
        if self.observed.as_ref() != Some(&observed) {
            self.observed = Some(observed.clone());
            ctx.props().on_observed.emit(observed);
        }
    }

    fn destroy(&mut self, ctx: &Context<Self>) {
        self.record(ctx, Activity::Lost);
        if self.is_removed {
            storage::forget(ctx.props().slot, &ctx.props().backend);
        } else {
            self.save(ctx);
        }
    }
}

impl ChatWindow {
    fn on_action(&mut self, ctx: &Context<Self>, action: UserAction) {
        let room = self.room.clone();
        match action {
            UserAction::Name(name) => self.rename(ctx, &name),
            // Keyboards differ in whether a letter and its accent are one character.
            UserAction::Join(name) => {
                match RoomName::try_from(String::from(JsString::from(name.trim()).normalize("NFC")))
                {
                    Ok(room) => {
                        self.invalid = None;
                        let request = self.enter(room);
                        self.send_requests(ctx, request);
                        ctx.props().on_room.emit(self.room.clone());
                    }
                    Err(why) => self.invalid = Some(InvalidInput::Room(why.to_string())),
                }
            }
            UserAction::Select(room) => {
                self.enter(room);
                ctx.props().on_room.emit(self.room.clone());
            }
            UserAction::Leave => {
                let request = self.client.leave(&room);
                self.send_requests(ctx, [request]);
                if let Some(conversation) = self.client.conversations.first() {
                    self.room = conversation.room.clone();
                    ctx.props().on_room.emit(self.room.clone());
                }
            }
            UserAction::Type => {
                let request = self
                    .client
                    .conversation_mut(&room)
                    .and_then(|conversation| conversation.typing_report(now_ms()));
                self.send_requests(ctx, request);
            }
            UserAction::Send => self.send_draft(ctx),
            UserAction::Resend(mine) => {
                let failed = self.take_failed(mine);
                let request = failed.and_then(|text| self.client.send(&room, text));
                self.save(ctx);
                self.send_requests(ctx, request);
            }
            UserAction::Discard(mine) => drop(self.take_failed(mine)),
            UserAction::Older => {
                let request = self
                    .client
                    .conversation(&room)
                    .map(|conversation| conversation.request_older(PAGE_SIZE));
                self.send_requests(ctx, request);
            }
            UserAction::Remove => {
                self.is_removed = true;
                ctx.props().on_remove.iter().for_each(|remove| remove.emit(()));
            }
            UserAction::Disconnect => {
                self.reconnector.give_up();
                self.go_offline(ctx, OfflineReason::ByUser);
            }
            UserAction::Connect => self.connect(ctx),
            UserAction::NewIdentity => self.become_another(ctx),
        }
        self.is_dirty = true;
    }

    /// Stays in the same rooms with a key of its own.
    fn become_another(&mut self, ctx: &Context<Self>) {
        self.client = storage::as_another(&self.client, names::key(), clock_ms());
        self.save(ctx);
        names::claim(&self.client.key, ctx.link().callback(WindowMsg::Claimed), 1);
    }

    /// Looks at a room, and joins it where the member is not in it.
    fn enter(&mut self, room: RoomName) -> Option<Ask> {
        let request = self.client.join(room.clone(), clock_ms());
        if let Some(conversation) = self.client.conversation_mut(&room) {
            conversation.mark_unread();
        }
        self.room = room;
        request
    }

    fn rename(&mut self, ctx: &Context<Self>, name: &str) {
        match Name::try_from(name.trim()) {
            Ok(name) if name == self.client.name => self.invalid = None,
            Ok(name) => {
                self.invalid = None;
                let requests = self.client.rename(name);
                self.send_requests(ctx, requests);
            }
            Err(why) => self.invalid = Some(InvalidInput::Name(why.to_string())),
        }
    }

    fn send_draft(&mut self, ctx: &Context<Self>) {
        let Some(field) = self.draft.cast::<HtmlTextAreaElement>() else { return };
        let written = field.value();
        if written.trim().is_empty() {
            return;
        }
        match Text::try_from(written.trim()) {
            Ok(text) => {
                self.invalid = None;
                field.set_value("");
                let request = self.client.send(&self.room.clone(), text);
                // A message is kept before it is sent, so that it is sent again after a reload.
                self.save(ctx);
                self.send_requests(ctx, request);
            }
            Err(why) => self.invalid = Some(InvalidInput::Text(why.to_string())),
        }
    }

    fn take_failed(&mut self, mine: u64) -> Option<Text> {
        let conversation = self.client.conversation_mut(&self.room)?;
        let nth = conversation.failed.iter().position(|failed| failed.mine == mine)?;
        Some(conversation.failed.remove(nth).text)
    }

    fn connect(&mut self, ctx: &Context<Self>) {
        self.close_reason = None;
        let (link, backend) = (ctx.link().clone(), &ctx.props().backend);
        let opened = self.reconnector.call(|attempt| {
            Transport::open(
                backend,
                link.callback(move |event| WindowMsg::Transport(attempt, event)),
            )
        });
        if let Err(why) = opened {
            self.off = OfflineReason::Impossible(why);
        }
    }

    fn on_transport_event(&mut self, ctx: &Context<Self>, event: TransportEvent) {
        match event {
            TransportEvent::Open => {
                self.reconnector.opened(now_ms());
                self.was_up = true;
                let requests = self.client.connected();
                self.send_requests(ctx, requests);
            }
            TransportEvent::Message(message) => self.on_message(ctx, message),
            TransportEvent::Malformed(why) => {
                self.client.refused =
                    Some(["the server does not speak the protocol of this chat: ", &why].concat());
            }
            TransportEvent::Closed(close_reason) => {
                let is_replaced = close_reason.code == close::REPLACED;
                self.close_reason = Some(close_reason);
                if is_replaced {
                    self.reconnector.give_up();
                    self.go_offline(ctx, OfflineReason::Replaced);
                } else {
                    self.reconnect_later(ctx);
                }
            }
        }
    }

    fn on_message(&mut self, ctx: &Context<Self>, message: Tell) {
        self.record(ctx, Activity::Received(message.clone()));
        let requests = self.client.receive(message, now_ms());
        self.send_requests(ctx, requests);
        self.is_dirty = true;
    }

    /// The connection is lost, and will be opened again.
    fn reconnect_later(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        self.reconnector.lost(now_ms(), move || link.send_message(WindowMsg::Reconnect));
        self.go_offline(ctx, OfflineReason::Starting);
    }

    fn go_offline(&mut self, ctx: &Context<Self>, off: OfflineReason) {
        self.off = off;
        self.client.lost();
        self.record(ctx, Activity::Lost);
    }

    fn send_requests(&mut self, ctx: &Context<Self>, requests: impl IntoIterator<Item = Ask>) {
        let Some(transport) = self.reconnector.line() else { return };
        for request in requests {
            transport.send(&request);
            self.record(ctx, Activity::Sent(request));
        }
    }

    fn record(&self, ctx: &Context<Self>, activity: Activity) {
        let Client { key, name, .. } = &self.client;
        ctx.props().on_record.emit(RecordedEvent {
            key: key.clone(),
            name: name.clone(),
            activity,
        });
    }

    /// Does what is due. Whether there is anything to draw.
    fn tick(&mut self, ctx: &Context<Self>) -> bool {
        let now = now_ms();
        let requests = self.client.retry(now);
        self.send_requests(ctx, requests);
        if self.client.conversations.iter_mut().any(|conversation| conversation.is_dead(now)) {
            // The connection may be half-open: the other side can be gone without a close handshake.
            self.reconnect_later(ctx);
        }
        if std::mem::take(&mut self.is_dirty) {
            self.save(ctx);
        }
        let is_waiting = matches!(self.reconnector.standing(), ConnectionState::Waits(_));
        let is_read = self.mark_visible_read(ctx);
        let conversation = self.client.conversation_mut(&self.room);
        let has_typists = conversation.is_some_and(|conversation| conversation.has_typists(now));
        ctx.props().is_shown && (is_waiting || is_read || has_typists)
    }

    /// Marks the visible messages as read. Returns whether the window must be redrawn.
    fn mark_visible_read(&mut self, ctx: &Context<Self>) -> bool {
        let document = web_sys::window().and_then(|window| window.document());
        let is_seen = ctx.props().is_shown && document.is_some_and(|document| !document.hidden());
        let was_seen = std::mem::replace(&mut self.is_seen, is_seen);
        let is_back = is_seen && !was_seen;
        let conversation = self.client.conversation_mut(&self.room).filter(|_| is_seen);
        conversation.is_some_and(|conversation| {
            if is_back {
                conversation.mark_unread();
            }
            let is_new = conversation.unread() > 0;
            conversation.mark_read();
            is_back || is_new
        })
    }

    /// Saves what a reload needs.
    fn save(&self, ctx: &Context<Self>) {
        if let Some(text) = storage::write(&self.client) {
            storage::save(ctx.props().slot, &ctx.props().backend, &text);
        }
    }
}

/// Milliseconds since 1970.
fn clock_ms() -> f64 {
    js_sys::Date::now()
}
