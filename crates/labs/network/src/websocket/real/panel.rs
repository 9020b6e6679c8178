//! The panel: it owns the connection, and does what the user wants of it.

use super::draw;
use super::message_log::{Direction, MessageLog, Payload};
use super::trips::Trips;
use crate::socket::address::{self, PageOrigin};
use crate::socket::{Backoff, CloseReason, Connection, ConnectionState, Event, Reconnector};
use crate::websocket::pasted::read_hex;
use gloo::timers::callback::Interval;
use lab_kit::web::browser::now_ms;
use lab_kit::web::real::PanelContext;
use yew::prelude::*;

/// The waits before a lost connection is opened again.
const BACKOFF: Backoff = Backoff { first_ms: 1_000, most_ms: 30_000 };
/// How long a server may take to answer the handshake, in milliseconds. A browser waits for minutes.
pub const CONNECT_MS: f64 = 10_000.0;
/// How often the panel updates how long it still waits, in milliseconds.
const TICK_MS: u32 = 100;
/// Where the companion echoes.
pub const ECHO: &str = "ws/echo";
/// Where it sends the time, every second.
pub const CLOCK: &str = "ws/clock";

/// Properties of [`Panel`].
#[derive(Properties, PartialEq)]
pub struct PanelProps {
    /// What the page gives it.
    pub context: PanelContext,
}

/// An action of the user.
#[derive(Clone, Debug, PartialEq)]
pub enum UserAction {
    /// Another address.
    Address(String),
    /// The nearest companion's address of this path.
    Preset(&'static str),
    /// To connect to it.
    Connect,
    /// To reconnect now.
    Reconnect,
    /// To stop connecting or reconnecting.
    GiveUp,
    /// Another text to send.
    Draft(String),
    /// To send it as it is.
    SendText,
    /// To send the bytes that it names.
    SendBytes,
    /// A hundred round trips.
    Measure,
    /// Another close code.
    Code(String),
    /// Another reason.
    Reason(String),
    /// To close the connection.
    Close,
}

/// Events of the panel.
pub enum PanelMsg {
    /// An action of the user.
    Action(UserAction),
    /// An event of the connection of this number.
    Socket(u32, Event),
    /// It is time to reconnect.
    Reconnect,
    /// Some time has passed.
    Tick,
}

/// What a user has typed, and what is wrong with it.
#[derive(Clone, Debug, PartialEq)]
pub struct Typed {
    /// The address.
    pub address: String,
    /// What is to be sent.
    pub draft: String,
    /// The close code.
    pub code: String,
    /// The close reason.
    pub reason: String,
    /// Which of these is wrong, and why.
    pub invalid: Option<(Field, String)>,
}

/// A field that a user types in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// The address.
    Address,
    /// What is to be sent.
    Draft,
    /// The close code.
    Code,
    /// The close reason.
    Reason,
}

/// The panel.
pub struct Panel {
    /// Where the page comes from.
    pub origin: PageOrigin,
    /// What was typed.
    pub typed: Typed,
    /// The path of the preset address that is shown, whose host changes when a companion is found. `None` once the user
    /// has typed another address, or has connected.
    preset: Option<&'static str>,
    /// The address of the connection, whatever is typed meanwhile.
    pub connected_to: String,
    /// The connection.
    pub reconnector: Reconnector<Connection>,
    /// The user has closed the connection.
    is_closing: bool,
    /// How the last connection ended, and whether it had ever been open.
    pub close_reason: Option<(CloseReason, bool)>,
    /// When the latest attempt to connect began.
    called_ms: f64,
    /// Whether that attempt got no answer in time.
    pub has_timed_out: bool,
    /// The messages.
    pub log: MessageLog,
    /// How long echoes took.
    pub trips: Trips,
    tick: Option<Interval>,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let origin = PageOrigin::here();
        let typed = Typed {
            address: preset_address(&ctx.props().context, &origin, ECHO),
            draft: "Hello".to_owned(),
            code: "1000".to_owned(),
            reason: String::new(),
            invalid: None,
        };
        Panel {
            origin,
            typed,
            preset: Some(ECHO),
            connected_to: String::new(),
            reconnector: Reconnector::new(BACKOFF),
            is_closing: false,
            close_reason: None,
            called_ms: 0.0,
            has_timed_out: false,
            log: MessageLog::default(),
            trips: Trips::default(),
            tick: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &PanelProps) -> bool {
        if let Some(path) = self.preset {
            self.typed.address = preset_address(&ctx.props().context, &self.origin, path);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        match msg {
            PanelMsg::Action(action) => self.on_action(ctx, action),
            PanelMsg::Socket(attempt, _) if !self.reconnector.is_current(attempt) => return false,
            PanelMsg::Socket(_, event) => self.on_socket_event(ctx, event),
            PanelMsg::Reconnect => self.open(ctx),
            PanelMsg::Tick if self.is_overdue() => {
                self.has_timed_out = true;
                self.retry_later(ctx);
            }
            PanelMsg::Tick => {
                self.trips.check_timeout(now_ms());
                return ctx.props().context.is_shown;
            }
        }
        let is_ticking = self.reconnector.connection_state() != ConnectionState::Off;
        if is_ticking != self.tick.is_some() {
            let link = ctx.link().clone();
            self.tick = is_ticking
                .then(|| Interval::new(TICK_MS, move || link.send_message(PanelMsg::Tick)));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        draw::panel(self, &ctx.props().context, &ctx.link().callback(PanelMsg::Action), now_ms())
    }
}

impl Panel {
    fn on_action(&mut self, ctx: &Context<Self>, action: UserAction) {
        if !matches!(action, UserAction::Draft(_) | UserAction::Reason(_)) {
            self.typed.invalid = None;
        }
        match action {
            UserAction::Address(address) => {
                self.preset = None;
                self.typed.address = address;
            }
            UserAction::Preset(path) => {
                self.preset = Some(path);
                self.typed.address = preset_address(&ctx.props().context, &self.origin, path);
            }
            UserAction::Connect => {
                self.preset = None;
                self.connect(ctx);
            }
            UserAction::Reconnect => self.open(ctx),
            UserAction::GiveUp => self.reconnector.give_up(),
            UserAction::Draft(draft) => self.typed.draft = draft,
            UserAction::SendText => self.send(Payload::Text(self.typed.draft.clone()), true),
            UserAction::SendBytes => match read_hex(&self.typed.draft) {
                Ok(bytes) => self.send(Payload::Bytes(bytes), true),
                Err(why) => self.typed.invalid = Some((Field::Draft, why)),
            },
            UserAction::Measure => {
                self.trips.begin();
                self.next_trip();
            }
            UserAction::Code(code) => self.typed.code = code,
            UserAction::Reason(reason) => self.typed.reason = reason,
            UserAction::Close => self.close(),
        }
    }

    fn connect(&mut self, ctx: &Context<Self>) {
        self.reconnector.give_up();
        match address::read(&self.typed.address, self.origin.is_secure) {
            Ok(address) => {
                self.connected_to = address.to_owned();
                self.open(ctx);
            }
            Err(why) => self.typed.invalid = Some((Field::Address, why.to_string())),
        }
    }

    fn open(&mut self, ctx: &Context<Self>) {
        (self.is_closing, self.close_reason) = (false, None);
        (self.called_ms, self.has_timed_out) = (now_ms(), false);
        self.trips.on_disconnect();
        let link = ctx.link().clone();
        let opened = self.reconnector.call(|attempt| {
            let on_event = link.callback(move |event| PanelMsg::Socket(attempt, event));
            Connection::open(&self.connected_to, on_event)
        });
        if let Err(why) = opened {
            self.typed.invalid = Some((Field::Address, why));
        }
    }

    fn is_overdue(&self) -> bool {
        self.reconnector.connection_state() == ConnectionState::Calling
            && now_ms() - self.called_ms >= CONNECT_MS
    }

    fn retry_later(&mut self, ctx: &Context<Self>) {
        let link = ctx.link().clone();
        self.reconnector.lost(now_ms(), move || link.send_message(PanelMsg::Reconnect));
    }

    fn on_socket_event(&mut self, ctx: &Context<Self>, event: Event) {
        match event {
            Event::Open => self.reconnector.opened(now_ms()),
            Event::Text(text) => self.on_message(Payload::Text(text)),
            Event::Bytes(bytes) => self.on_message(Payload::Bytes(bytes)),
            Event::Closed(close_reason) => {
                let was_up = matches!(self.reconnector.connection_state(), ConnectionState::Up(_));
                // A clean close with code 1000 is intentional, so the page does not reconnect.
                let is_over = self.is_closing || close_reason.is_clean && close_reason.code == 1000;
                self.close_reason = Some((close_reason, was_up));
                self.trips.on_disconnect();
                if is_over {
                    self.reconnector.give_up();
                } else {
                    self.retry_later(ctx);
                }
            }
        }
    }

    fn send(&mut self, payload: Payload, is_shown: bool) {
        let Some(connection) = self.reconnector.line() else { return };
        match &payload {
            Payload::Text(text) => connection.text(text),
            Payload::Bytes(bytes) => connection.bytes(bytes),
        }
        let now = now_ms();
        self.log.record(Direction::Out, &payload, now, is_shown);
        self.trips.sent(payload, now);
    }

    fn on_message(&mut self, payload: Payload) {
        let now = now_ms();
        let is_of_series = self.trips.left > 0 && payload == self.trip();
        self.log.record(Direction::In, &payload, now, !is_of_series);
        self.trips.received(&payload, now);
        if is_of_series {
            self.trips.left -= 1;
            self.next_trip();
        }
    }

    /// What the next round trip of a measurement carries.
    fn trip(&self) -> Payload {
        Payload::Text(["round trip ", &self.trips.left.to_string()].concat())
    }

    fn next_trip(&mut self) {
        if self.trips.left > 0 {
            self.trips.start_trip(now_ms());
            self.send(self.trip(), false);
        }
    }

    fn close(&mut self) {
        let Some(connection) = self.reconnector.line() else { return };
        let Typed { code, reason, .. } = &self.typed;
        let closed = match code.trim().parse() {
            // A close frame has 125 bytes, and the code takes two (RFC 6455, section 5.5).
            Ok(1000 | 3000..=4999) if reason.len() > 123 => {
                let length = reason.len().to_string();
                Err((Field::Reason, ["it has at most 123 bytes; this one has ", &length].concat()))
            }
            Ok(code @ (1000 | 3000..=4999)) => {
                connection.close(code, reason).map_err(|why| (Field::Code, why))
            }
            _ => Err((Field::Code, "a page may send 1000, or 3000 to 4999".to_owned())),
        };
        match closed {
            Ok(()) => self.is_closing = true,
            Err(invalid) => self.typed.invalid = Some(invalid),
        }
    }
}

/// A path of the companion that serves the page, or of one that may run on this machine.
pub fn preset_address(context: &PanelContext, origin: &PageOrigin, path: &str) -> String {
    let server = if context.has_companion { &origin.beside } else { address::ON_THIS_MACHINE };
    [server, path].concat()
}
