//! The simplest use of the store: a client puts and gets one number, x.
//!
//! The store's own rules run inside, with the client as the coordinator. This model notes which number each version
//! stands for, and which replicas counted towards each quorum.

mod play;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;
mod words;

pub(super) use play::PLAY;

use super::messages::{Action, CLIENT, Event, Fact, Message, Node};
use super::model::{Coordinator, Phase, ReplicatedStore, State};
use super::properties::{self, FRESH, READABLE, RETURNED, WRITABLE};
use super::version::Siblings;
use kernel::{Class, Cx, Figure, Law, Model, NodeStatus, Place, Said, Search, Span, nested};
use lab_kit::Lab;
use lab_kit::check::seen;
use lab_kit::play::Driver;

/// The largest value. It has room in the tile of one of five replicas on a phone.
const VALUE_MAX: u16 = 999;

/// A store that holds one number.
#[derive(Clone)]
struct Register(ReplicatedStore);

/// What the user does.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Order {
    Put(u16),
    Get,
    /// A put that reaches no more replicas than it needs, and then a get.
    Miss(u16),
    /// A crash or a restart.
    Store(Action),
    /// A put that only the last running replica misses, and then a get.
    MissOne(u16),
}

/// How a request stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum End {
    #[default]
    Open,
    /// The version that was written or returned.
    Done(u8),
    /// The client reaches only so many replicas.
    Refused(u8),
    TimedOut,
    /// The store has no version left for it.
    Unsent,
}

/// A put or a get.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Request {
    end: End,
    /// The replicas whose replies the client counted, each with the version that it stored or had.
    quorum: Vec<(Node, u8)>,
    /// The replicas that a put did not reach.
    missed: Vec<Node>,
}

/// The store's state, and the notes on the user's requests. Versions count from 1, and 0 stands for no value.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Session {
    store: State,
    /// The value of each version.
    values: Vec<u16>,
    /// The latest acknowledged version.
    acknowledged: u8,
    /// The latest put, with its value.
    put: Option<(u16, Request)>,
    /// The latest get after that put.
    get: Option<Request>,
    /// A get follows when the put is acknowledged.
    is_get_next: bool,
    /// The get has written its result back to older replicas.
    has_repaired: bool,
    /// The replica that has crashed or restarted since the latest request.
    changed: Option<Node>,
}

impl Session {
    fn value(&self, version: u8) -> Option<u16> {
        self.values.get(usize::from(version).checked_sub(1)?).copied()
    }

    /// A value that differs from the latest. Only that tells a fresh read from a stale one.
    fn next_value(&self) -> u16 {
        self.values.last().map_or(5, |last| (last + 1) % (VALUE_MAX + 1))
    }

    fn latest(&mut self) -> Option<&mut Request> {
        self.get.as_mut().or(self.put.as_mut().map(|it| &mut it.1))
    }

    /// The replicas that are in the quorums of both the put and the get.
    fn overlap(&self) -> Vec<Node> {
        let (Some((_, put)), Some(get)) = (&self.put, &self.get) else { return Vec::new() };
        put.replicas().filter(|at| get.has(*at)).collect()
    }
}

impl Request {
    /// The replicas of its quorum, in the order of their names.
    fn replicas(&self) -> impl Iterator<Item = Node> {
        (1..8).map(Node).filter(|at| self.has(*at))
    }

    fn has(&self, at: Node) -> bool {
        self.version_at(at).is_some()
    }

    fn version_at(&self, at: Node) -> Option<u8> {
        self.quorum.iter().find(|it| it.0 == at).map(|it| it.1)
    }
}

/// One client writes every version, so no two are in conflict.
fn version(versions: &Siblings) -> u8 {
    versions.0.last().map_or(0, |it| it.stamp)
}

type Inner<'a> = Cx<'a, ReplicatedStore>;

impl Register {
    fn running(&self, state: &State) -> Vec<Node> {
        self.0.replicas().filter(|at| state.is_up(*at)).collect()
    }

    /// The replicas that miss a put under [`Order::Miss`]: as many as W allows, and at least one.
    fn victims(&self, state: &State) -> Vec<Node> {
        let mut running = self.running(state);
        running.split_off(running.len().saturating_sub(1).min(self.0.w.into()))
    }

    fn put(&self, session: &mut Session, value: u16, lost: &[Node], cx: &mut Inner) {
        let (state, client) = (&mut session.store, Node(CLIENT));
        let mut put = Request::default();
        if state.next_letter().is_some() {
            self.0.on_action(state, Action::Write { at: client }, cx);
        } else {
            put.end = End::Unsent;
        }
        if state.request.is_some() {
            session.values.push(value);
            let message = Message::Put { versions: state.copy(client).clone() };
            let misses = |at: &Node| lost.contains(at) || !state.is_up(*at);
            put.missed = self.0.replicas().filter(misses).collect();
            for &to in lost {
                cx.cancel(&Event::Arrive { from: client, to, message: message.clone() });
                cx.tell(Fact::Dropped { from: client, to, message: message.clone() });
            }
            arrive_in_order(&self.running(state), &message, cx);
        }
        (session.put, session.get) = (Some((value, put)), None);
    }

    fn get(&self, session: &mut Session, cx: &mut Inner) {
        (session.get, session.has_repaired) = (Some(Request::default()), false);
        self.0.on_action(&mut session.store, Action::Read { at: Node(CLIENT) }, cx);
        let mut replicas = self.running(&session.store);
        replicas.reverse();
        arrive_in_order(&replicas, &Message::Get { read: session.store.reads }, cx);
    }

    /// Lets the store take a step, and notes how that ends a request.
    fn step(
        &self,
        session: &mut Session,
        cx: &mut Cx<'_, Self>,
        take: &dyn Fn(&mut Session, &mut Inner),
    ) {
        let before = nested::told(cx).len();
        take(session, &mut nested::cx(cx, &self.0));
        for fact in &nested::told(cx)[before..] {
            session.has_repaired |= matches!(fact, Fact::Repairing { .. });
            let end = match fact {
                Fact::Acknowledged { versions, .. } => {
                    session.acknowledged = version(versions);
                    End::Done(version(versions))
                }
                Fact::Returned { versions, .. } => End::Done(version(versions)),
                Fact::Refused { reached, .. } => End::Refused(*reached),
                Fact::Failed => End::TimedOut,
                _ => continue,
            };
            session.latest().into_iter().for_each(|request| request.end = end);
        }
        if session.store.request.is_none()
            && std::mem::take(&mut session.is_get_next)
            && matches!(session.put, Some((_, Request { end: End::Done(_), .. })))
        {
            self.step(session, cx, &|session, cx| self.get(session, cx));
        }
    }
}

/// Puts and gets reach the replicas in opposite orders. That is the worst case: their quorums overlap least.
fn arrive_in_order(replicas: &[Node], message: &Message, cx: &mut Inner) {
    for (nth, &to) in (0..).zip(replicas) {
        let event = Event::Arrive { from: Node(CLIENT), to, message: message.clone() };
        if cx.cancel(&event) {
            cx.after(Span::millis(20 + 30 * nth), event);
        }
    }
}

impl Model for Register {
    type State = Session;
    type Event = Event;
    type Action = Order;
    type Fact = Fact;

    /// Those of the store that concern one client.
    const LAWS: &'static [Law<Self>] = &[
        properties::fresh(),
        properties::monotonic(),
        properties::readable(),
        properties::writable(),
        Law::sometimes(RETURNED, |_, it: &Session, _| seen(!it.store.read.0.is_empty())),
    ];

    fn search(&self) -> Search {
        self.0.search()
    }

    fn start(&self) -> (Session, Vec<(Span, Event)>) {
        let store = State { planned: 0, ..self.0.start().0 };
        (Session { store, ..Session::default() }, Vec::new())
    }

    fn on_event(&self, session: &mut Session, event: Event, cx: &mut Cx<'_, Self>) {
        self.step(session, cx, &|session, cx| {
            let before = session.store.request.clone();
            self.0.on_event(&mut session.store, event.clone(), cx);
            // A reply has counted if it has changed the open request.
            if let Event::Arrive { from, message, .. } = &event
                && let Message::Stored { versions } | Message::Got { versions, .. } = message
                && before != session.store.request
                && before.is_some_and(|it| it.phase != Phase::WriteBack)
                && let Some(request) = session.latest()
            {
                request.quorum.push((*from, version(versions)));
            }
        });
    }

    fn on_action(&self, session: &mut Session, order: Order, cx: &mut Cx<'_, Self>) {
        session.changed = None;
        self.step(session, cx, &|session, cx| match &order {
            Order::Put(value) => self.put(session, *value, &[], cx),
            Order::Get => self.get(session, cx),
            Order::Miss(value) => {
                session.is_get_next = true;
                self.put(session, *value, &self.victims(&session.store), cx);
            }
            Order::MissOne(value) => {
                session.is_get_next = true;
                self.put(session, *value, self.running(&session.store).pop().as_slice(), cx);
            }
            Order::Store(action) => {
                if let (Action::Crash { at } | Action::Restart { at }, None) =
                    (action, &session.store.request)
                {
                    session.changed = Some(*at);
                }
                self.0.on_action(&mut session.store, action.clone(), cx);
            }
        });
    }

    fn actions(&self, session: &Session, out: &mut Vec<Order>) {
        let mut menu = Vec::new();
        self.0.actions(&session.store, &mut menu);
        out.extend(menu.into_iter().filter_map(|action| match action {
            Action::Read { .. } => Some(Order::Get),
            Action::Crash { .. } | Action::Restart { .. } => Some(Order::Store(action)),
            _ => None,
        }));
    }

    fn by_hand(&self, session: &Session, out: &mut Vec<Order>) {
        let store = &session.store;
        let is_possible = store.request.is_none() && store.next_letter().is_some();
        if is_possible && self.victims(store).len() > 1 {
            out.push(Order::Miss(session.next_value()));
        }
    }

    fn accepts(&self, session: &Session, order: &Order) -> bool {
        let mut menu = Vec::new();
        self.actions(session, &mut menu);
        menu.contains(if matches!(order, Order::Store(_)) { order } else { &Order::Get })
    }

    fn name_action(&self, order: &Order) -> String {
        match order {
            Order::Put(value) => format!("Put x = {value}"),
            Order::Get => "Get x".to_owned(),
            Order::Miss(value) => format!("Let replicas miss x = {value}"),
            Order::MissOne(value) => format!("Let one replica miss x = {value}"),
            Order::Store(action) => action.words(),
        }
    }

    fn write_action(&self, order: &Order) -> String {
        match order {
            Order::Put(value) => format!("put {value}"),
            Order::Get => "get".to_owned(),
            Order::Miss(value) => format!("miss {value}"),
            Order::MissOne(value) => format!("miss-one {value}"),
            Order::Store(action) => action.text(),
        }
    }

    fn read_action(&self, session: &Session, text: &str) -> Option<Order> {
        let value = |text: &str| text.parse().ok().filter(|it| *it <= VALUE_MAX);
        match text.split_once(' ') {
            Some(("put", text)) => value(text).map(Order::Put),
            Some(("miss", text)) => value(text).map(Order::Miss),
            Some(("miss-one", text)) => value(text).map(Order::MissOne),
            Some(_) => self.0.read_action(&session.store, text).map(Order::Store),
            None => (text == "get").then_some(Order::Get),
        }
    }

    fn aim(&self, order: &Order) -> Option<Place> {
        if let Order::Store(action) = order { self.0.aim(action) } else { None }
    }

    fn class(&self, event: &Event) -> Class {
        self.0.class(event)
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.about().said(words::fact(fact))
    }

    fn reword(&self, session: &Session, text: String) -> String {
        session.reword(&text).unwrap_or(text)
    }

    fn figures(&self, session: &Session) -> Vec<Figure> {
        self.0.figures(&session.store)
    }

    fn name_event(&self, event: &Event) -> String {
        match event {
            Event::Arrive { from, to, .. } => format!("{}: {from} to {to}", self.caption(event)),
            _ => event.words(),
        }
    }

    fn nodes(&self, session: &Session) -> Vec<String> {
        self.0.nodes(&session.store)
    }

    fn node_status(&self, session: &Session, node: u8) -> NodeStatus {
        self.0.node_status(&session.store, node)
    }

    fn place(&self, event: &Event) -> Option<Place> {
        self.0.place(event)
    }

    fn caption(&self, event: &Event) -> String {
        match event {
            Event::Arrive { message, .. } => words::message(message, &words::numbered),
            _ => self.0.caption(event),
        }
    }
}

impl Driver for Register {
    const BY_CLOCK: bool = false;

    fn build(params: &[i64]) -> Result<Register, String> {
        let latency = Span::millis(20);
        Ok(Register(ReplicatedStore {
            coordinator: Coordinator::Client,
            sloppy: false,
            // Without rounds the store drops late replies. With them, a link's steps do not depend on R and W.
            rounds: 1,
            latency,
            write_latency: latency,
            long_tail: false,
            ..ReplicatedStore::build(params, None)?
        }))
    }

    fn warning(&self, session: &Session, law: &str) -> Option<String> {
        let (ReplicatedStore { r, w, n, .. }, mut running) =
            (&self.0, self.running(&session.store));
        let count = running.len();
        running.retain(|at| version(session.store.copy(*at)) < session.acknowledged);
        let (kind, letter, needed) = match law {
            READABLE => ("read", 'R', r),
            WRITABLE => ("write", 'W', w),
            FRESH if running.len() >= usize::from(*r) => {
                let (latest, behind) =
                    (session.written(session.acknowledged), words::names(&running));
                return Some(format!(
                    "At risk: {latest} has not reached {behind}, and a read needs only R = {r}"
                ));
            }
            _ => return None,
        };
        (count < usize::from(*needed)).then(|| {
            format!("No {kind} quorum: {letter} = {needed}, with {count} of {n} replicas up")
        })
    }

    fn summary(&self, session: &Session) -> String {
        let copy = |at| format!("{at} has {}", session.written(version(session.store.copy(at))));
        format!("Replica {}.", Vec::from_iter(self.0.replicas().map(copy)).join(", "))
    }

    #[cfg(feature = "view")]
    fn stage(frame: &kernel::Frame<'_, Self>, scene: &lab_kit::view::Scene) -> yew::Html {
        view::stage(frame, scene)
    }
}
