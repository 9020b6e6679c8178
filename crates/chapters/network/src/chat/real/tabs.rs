//! The tabs of one browser as a network: all receive the same `BroadcastChannel`, and the tab that
//! holds a lock keeps the rooms for all.
//!
//! When the holder is gone, however it ended, another tab gets the lock. Each connection holds a lock, too: when the
//! host gets that one, the member is gone. So no close handshake is needed.

use super::host::{self, Host, Out, RoomStorage};
use super::line::Event;
use crate::chat::bounds::RoomName;
use crate::chat::protocol::{Ask, Tell};
use crate::socket::CloseReason;
use gloo::events::EventListener;
use lab_kit::web::browser::{local_storage, random_id};
use lab_kit::web::web_lock::{self, Held};
use serde::{Deserialize, Serialize};
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{BroadcastChannel, MessageEvent, Storage};
use yew::Callback;

const CHANNEL: &str = "faultline chat 1";
const HOST_LOCK: &str = "faultline chat host";
/// The prefix of a room's key in the storage.
const SHELF: &str = "faultline.chat.room.";
/// So many rooms are kept; the one with the oldest latest message is forgotten first.
const ROOMS_MOST: usize = 32;

/// The messages between the tabs.
#[derive(Debug, Serialize, Deserialize)]
enum Note {
    /// A tab looks for the host.
    Look,
    /// The host answers.
    Here { host: u64 },
    /// A member sends a request.
    Ask { line: u64, ask: Ask },
    /// The host sends something to a member.
    Tell { line: u64, tell: Tell },
    /// The host closes a member's connection.
    Close { line: u64, code: u16 },
}

/// A channel that receives messages until it is dropped.
struct Channel {
    channel: BroadcastChannel,
    _hear: EventListener,
}

impl Channel {
    fn open(hear: impl Fn(Note) + 'static) -> Result<Channel, String> {
        let no_channel =
            |_| "this browser has no BroadcastChannel, which connects its tabs".to_owned();
        let channel = BroadcastChannel::new(CHANNEL).map_err(no_channel)?;
        let listener = EventListener::new(&channel, "message", move |event| {
            let data = event.unchecked_ref::<MessageEvent>().data().as_string();
            // A tab of another release may send what this one does not know.
            if let Some(note) = data.and_then(|text| serde_json::from_str(&text).ok()) {
                hear(note);
            }
        });
        Ok(Channel { channel, _hear: listener })
    }

    fn post(&self, note: &Note) {
        if let Ok(text) = serde_json::to_string(note) {
            let _ = self.channel.post_message(&JsValue::from_str(&text));
        }
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        self.channel.close();
    }
}

/// A member's connection to the tab that keeps the rooms.
pub struct TabLine {
    number: u64,
    channel: Rc<Channel>,
    /// As long as it is held, the member is there.
    _lock: Rc<Cell<Option<Held>>>,
}

impl TabLine {
    /// Looks for the tab that keeps the rooms; `on` is called when it is found.
    ///
    /// # Errors
    /// What the browser lacks.
    pub fn open(on: Callback<Event>) -> Result<TabLine, String> {
        if !web_lock::is_there() {
            return Err(
                "this page has no Web Locks, which the tabs need to agree on one that keeps the \
                 rooms. Browsers offer them over HTTPS and on this machine, unless site data are blocked"
                    .to_owned(),
            );
        }
        let (number, host) = (random_id(), Cell::new(None));
        let channel = Rc::new(Channel::open(move |note| {
            let event = match note {
                Note::Here { host: new } => match host.replace(Some(new)) {
                    None => Event::Open,
                    Some(before) if before == new => return,
                    Some(_) => Event::Closed(farewell(1012)),
                },
                Note::Tell { line, tell } if line == number => Event::Tell(tell),
                Note::Close { line, code } if line == number => Event::Closed(farewell(code)),
                _ => return,
            };
            on.emit(event);
        })?);
        let lock = Rc::new(Cell::new(None));
        let (held, looks) = (Rc::downgrade(&lock), Rc::downgrade(&channel));
        spawn_local(async move {
            // The host must not find the lock free while the member is only about to take it.
            let taken = web_lock::hold(&lock_of(number)).await;
            if let (Some(held), Some(channel)) = (held.upgrade(), looks.upgrade()) {
                held.set(taken);
                channel.post(&Note::Look);
            }
        });
        Ok(TabLine { number, channel, _lock: lock })
    }

    /// Sends a request.
    pub fn ask(&self, ask: Ask) {
        self.channel.post(&Note::Ask { line: self.number, ask });
    }
}

/// This tab's candidacy for keeping the rooms. It ends when the value is dropped.
pub struct Leader {
    _turn: Rc<RefCell<Option<Rc<Serving>>>>,
}

impl Leader {
    /// Keeps the rooms as soon as no other tab does.
    pub fn queue() -> Leader {
        let turn = Rc::new(RefCell::new(None));
        let waits = Rc::downgrade(&turn);
        spawn_local(async move {
            let Some(lock) = web_lock::hold(HOST_LOCK).await else { return };
            if let Some(turn) = waits.upgrade() {
                *turn.borrow_mut() = Serving::begin(lock);
            }
        });
        Leader { _turn: turn }
    }
}

/// A tab that keeps the rooms.
struct Serving {
    number: u64,
    /// Its listener needs this value, so it is opened afterwards.
    channel: OnceCell<Channel>,
    host: RefCell<Host<SharedStorage>>,
    /// The connections that are watched for their end.
    watched: RefCell<BTreeSet<u64>>,
    _lock: Held,
}

impl Serving {
    fn begin(lock: Held) -> Option<Rc<Serving>> {
        let storage = local_storage();
        let serving = Rc::new(Serving {
            number: random_id(),
            channel: OnceCell::new(),
            host: RefCell::new(Host::new(SharedStorage(storage))),
            watched: RefCell::default(),
            _lock: lock,
        });
        let own = Rc::downgrade(&serving);
        let hear = move |note| {
            if let Some(serving) = own.upgrade() {
                serving.hear(note);
            }
        };
        serving.channel.set(Channel::open(hear).ok()?).ok()?;
        serving.post(&Note::Here { host: serving.number });
        Some(serving)
    }

    fn post(&self, note: &Note) {
        if let Some(channel) = self.channel.get() {
            channel.post(note);
        }
    }

    fn hear(self: &Rc<Serving>, note: Note) {
        match note {
            Note::Look => self.post(&Note::Here { host: self.number }),
            Note::Ask { line, ask } => {
                self.watch(line);
                let now_ms = js_sys::Date::now() as i64;
                let outs = self.host.borrow_mut().ask(line, ask, now_ms);
                self.carry(outs);
            }
            Note::Here { .. } | Note::Tell { .. } | Note::Close { .. } => {}
        }
    }

    /// Detects the end of a connection: its lock becomes free.
    fn watch(self: &Rc<Serving>, line: u64) {
        if !self.watched.borrow_mut().insert(line) {
            return;
        }
        let serving = Rc::downgrade(self);
        spawn_local(async move {
            let freed = web_lock::hold(&lock_of(line)).await;
            drop(freed);
            if let Some(serving) = serving.upgrade() {
                serving.watched.borrow_mut().remove(&line);
                let outs = serving.host.borrow_mut().gone(line);
                serving.carry(outs);
            }
        });
    }

    fn carry(&self, outs: Vec<Out>) {
        for out in outs {
            self.post(&match out {
                Out::Tell(line, tell) => Note::Tell { line, tell },
                Out::Close(line, code) => Note::Close { line, code },
            });
        }
    }
}

/// Rooms in the storage that all tabs of a site share. Where a browser forbids it, nothing is stored.
struct SharedStorage(Option<Storage>);

impl RoomStorage for SharedStorage {
    fn load(&self, room: &RoomName) -> Option<String> {
        self.0.as_ref()?.get_item(&[SHELF, room].concat()).ok().flatten()
    }

    fn save(&self, room: &RoomName, text: &str) -> bool {
        let Some(storage) = &self.0 else { return false };
        let key = [SHELF, room].concat();
        if !storage.get_item(&key).is_ok_and(|kept| kept.is_some()) {
            make_space(storage);
        }
        storage.set_item(&key, text).is_ok()
    }
}

/// Forgets a room where there are too many for another.
fn make_space(storage: &Storage) {
    let keys = 0..storage.length().unwrap_or(0);
    let keys = keys.filter_map(|nth| storage.key(nth).ok().flatten());
    let rooms: Vec<String> = keys.filter(|key| key.starts_with(SHELF)).collect();
    let latest = |room: &&String| {
        let text = storage.get_item(room).ok().flatten();
        text.and_then(|text| host::latest(&text))
    };
    if rooms.len() >= ROOMS_MOST
        && let Some(silent) = rooms.iter().min_by_key(latest)
    {
        let _ = storage.remove_item(silent);
    }
}

fn farewell(code: u16) -> CloseReason {
    CloseReason { code, reason: String::new(), is_clean: true }
}

fn lock_of(line: u64) -> String {
    ["faultline chat line ", &line.to_string()].concat()
}
