//! The panel: it owns the connection, and does what the user wants of it.

use super::draw;
use super::talk::{Load, Talk, Way};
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
    pub ground: PanelContext,
}

/// An action of the user.
#[derive(Clone, Debug, PartialEq)]
pub enum UserAction {
    /// Another address.
    Address(String),
    /// The nearest companion's address of this path.
    Ready(&'static str),
    /// To connect to it.
    Connect,
    /// To reconnect now.
    Again,
    /// To stop reconnecting.
    GiveUp,
    /// Another text to send.
    Draft(String),
    /// To send it as it is.
    SendText,
    /// To send the bytes that it names.
    SendBytes,
    /// A hundred round trips.
    Series,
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
    Wish(UserAction),
    /// An event of the connection of this number.
    Heard(u32, Event),
    /// It is time to reconnect.
    Again,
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
    pub wrong: Option<(Field, String)>,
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
    pub home: PageOrigin,
    /// What was typed.
    pub typed: Typed,
    /// The path of the preset address that is shown, whose host changes when a companion is found. `None` once the user
    /// has typed another address, or has connected.
    ready: Option<&'static str>,
    /// The address of the connection, whatever is typed meanwhile.
    pub called: String,
    /// The connection.
    pub redial: Reconnector<Connection>,
    /// The user has closed the connection.
    is_leaving: bool,
    /// How the last connection ended, and whether it had ever been open.
    pub farewell: Option<(CloseReason, bool)>,
    /// The messages.
    pub talk: Talk,
    /// How long echoes took.
    pub trips: Trips,
    tick: Option<Interval>,
}

impl Component for Panel {
    type Message = PanelMsg;
    type Properties = PanelProps;

    fn create(ctx: &Context<Self>) -> Panel {
        let home = PageOrigin::here();
        let typed = Typed {
            address: ready_address(&ctx.props().ground, &home, ECHO),
            draft: "Hello".to_owned(),
            code: "1000".to_owned(),
            reason: String::new(),
            wrong: None,
        };
        Panel {
            home,
            typed,
            ready: Some(ECHO),
            called: String::new(),
            redial: Reconnector::new(BACKOFF),
            is_leaving: false,
            farewell: None,
            talk: Talk::default(),
            trips: Trips::default(),
            tick: None,
        }
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &PanelProps) -> bool {
        if let Some(path) = self.ready {
            self.typed.address = ready_address(&ctx.props().ground, &self.home, path);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: PanelMsg) -> bool {
        match msg {
            PanelMsg::Wish(wish) => self.wish(ctx, wish),
            PanelMsg::Heard(call, _) if !self.redial.is_current(call) => return false,
            PanelMsg::Heard(_, event) => self.hear(ctx, event),
            PanelMsg::Again => self.call(ctx),
            PanelMsg::Tick => {
                self.trips.wait(now_ms());
                return ctx.props().ground.is_shown;
            }
        }
        let is_ticking =
            matches!(self.redial.standing(), ConnectionState::Waits(_) | ConnectionState::Up(_));
        if is_ticking != self.tick.is_some() {
            let link = ctx.link().clone();
            self.tick = is_ticking
                .then(|| Interval::new(TICK_MS, move || link.send_message(PanelMsg::Tick)));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        draw::panel(self, &ctx.props().ground, &ctx.link().callback(PanelMsg::Wish), now_ms())
    }
}

impl Panel {
    fn wish(&mut self, ctx: &Context<Self>, wish: UserAction) {
        if !matches!(wish, UserAction::Draft(_) | UserAction::Reason(_)) {
            self.typed.wrong = None;
        }
        match wish {
            UserAction::Address(address) => {
                self.ready = None;
                self.typed.address = address;
            }
            UserAction::Ready(path) => {
                self.ready = Some(path);
                self.typed.address = ready_address(&ctx.props().ground, &self.home, path);
            }
            UserAction::Connect => {
                self.ready = None;
                self.connect(ctx);
            }
            UserAction::Again => self.call(ctx),
            UserAction::GiveUp => self.redial.give_up(),
            UserAction::Draft(draft) => self.typed.draft = draft,
            UserAction::SendText => self.send(Load::Text(self.typed.draft.clone()), true),
            UserAction::SendBytes => match read_hex(&self.typed.draft) {
                Ok(bytes) => self.send(Load::Bytes(bytes), true),
                Err(why) => self.typed.wrong = Some((Field::Draft, why)),
            },
            UserAction::Series => {
                self.trips.begin();
                self.next_trip();
            }
            UserAction::Code(code) => self.typed.code = code,
            UserAction::Reason(reason) => self.typed.reason = reason,
            UserAction::Close => self.close(),
        }
    }

    fn connect(&mut self, ctx: &Context<Self>) {
        self.redial.give_up();
        match address::read(&self.typed.address, self.home.is_secure) {
            Ok(address) => {
                self.called = address.to_owned();
                self.call(ctx);
            }
            Err(why) => self.typed.wrong = Some((Field::Address, why.to_string())),
        }
    }

    fn call(&mut self, ctx: &Context<Self>) {
        (self.is_leaving, self.farewell) = (false, None);
        self.trips.cut();
        let link = ctx.link().clone();
        let called = self.redial.call(|call| {
            let hear = link.callback(move |event| PanelMsg::Heard(call, event));
            Connection::open(&self.called, hear)
        });
        if let Err(why) = called {
            self.typed.wrong = Some((Field::Address, why));
        }
    }

    fn hear(&mut self, ctx: &Context<Self>, event: Event) {
        match event {
            Event::Open => self.redial.opened(now_ms()),
            Event::Text(text) => self.came(Load::Text(text)),
            Event::Bytes(bytes) => self.came(Load::Bytes(bytes)),
            Event::Closed(farewell) => {
                let was_up = matches!(self.redial.standing(), ConnectionState::Up(_));
                // A clean close with code 1000 is intentional, so the page does not reconnect.
                let is_over = self.is_leaving || farewell.is_clean && farewell.code == 1000;
                self.farewell = Some((farewell, was_up));
                self.trips.cut();
                if is_over {
                    self.redial.give_up();
                } else {
                    let link = ctx.link().clone();
                    self.redial.lost(now_ms(), move || link.send_message(PanelMsg::Again));
                }
            }
        }
    }

    fn send(&mut self, load: Load, is_shown: bool) {
        let Some(line) = self.redial.line() else { return };
        match &load {
            Load::Text(text) => line.text(text),
            Load::Bytes(bytes) => line.bytes(bytes),
        }
        let now = now_ms();
        self.talk.note(Way::Out, &load, now, is_shown);
        self.trips.sent(load, now);
    }

    fn came(&mut self, load: Load) {
        let now = now_ms();
        let is_of_series = self.trips.left > 0 && load == self.trip();
        self.talk.note(Way::In, &load, now, !is_of_series);
        self.trips.came(&load, now);
        if is_of_series {
            self.trips.left -= 1;
            self.next_trip();
        }
    }

    /// What the next round trip of a measurement carries.
    fn trip(&self) -> Load {
        Load::Text(["round trip ", &self.trips.left.to_string()].concat())
    }

    fn next_trip(&mut self) {
        if self.trips.left > 0 {
            self.trips.ask(now_ms());
            self.send(self.trip(), false);
        }
    }

    fn close(&mut self) {
        let Some(line) = self.redial.line() else { return };
        let Typed { code, reason, .. } = &self.typed;
        let closed = match code.trim().parse() {
            // A close frame has 125 bytes, and the code takes two (RFC 6455, section 5.5).
            Ok(1000 | 3000..=4999) if reason.len() > 123 => {
                let length = reason.len().to_string();
                Err((Field::Reason, ["it has at most 123 bytes; this one has ", &length].concat()))
            }
            Ok(code @ (1000 | 3000..=4999)) => {
                line.close(code, reason).map_err(|why| (Field::Code, why))
            }
            _ => Err((Field::Code, "a page may send 1000, or 3000 to 4999".to_owned())),
        };
        match closed {
            Ok(()) => self.is_leaving = true,
            Err(wrong) => self.typed.wrong = Some(wrong),
        }
    }
}

/// A path of the companion that serves the page, or of one that may run on this machine.
pub fn ready_address(ground: &PanelContext, home: &PageOrigin, path: &str) -> String {
    let server = if ground.has_companion { &home.beside } else { address::ON_THIS_MACHINE };
    [server, path].concat()
}
