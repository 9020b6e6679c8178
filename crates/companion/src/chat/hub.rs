//! All rooms of this server.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use chat_room::bounds::RoomName;
use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};
use ids::written::Id;
use tokio::sync::{Semaphore, mpsc};
use tokio_util::task::TaskTracker;

use super::connection::handle_connection;
use super::ids::Ids;
use super::limits::ChatLimits;
use super::room::{self, Command};
use super::store::{Store, StoreError, is_abandoned};
use crate::metrics::ChatMetrics;
use crate::socket::{AddressLimiter, Caller, Socket};

/// The capacity of a room's command queue. A connection waits while the queue is full.
const COMMANDS_MAX: usize = 256;
/// Above this many addresses, the rate limiter drops those that are idle.
const TRACKED_ADDRESSES: usize = 10_000;
/// The most pages of backlogs that are read at once, so that clients that are far behind leave the store to the others.
const READS_MAX: usize = 2;

/// The open rooms.
type Rooms = Mutex<HashMap<RoomName, OpenRoom>>;

#[derive(Debug)]
struct OpenRoom {
    commands: mpsc::Sender<Command>,
    /// The id of its latest message, while the room is empty and stays open only to keep its history in memory.
    kept: Option<Id>,
}

/// The rooms, and what they share.
#[derive(Debug)]
pub struct Hub {
    /// The bounds.
    pub limits: ChatLimits,
    /// Where streams are kept.
    pub store: Store,
    /// The permits to read a page of a backlog.
    pub reads: Semaphore,
    /// The ids of messages.
    pub ids: Ids,
    /// This companion's random id among those that share a backplane.
    pub name: u64,
    /// The metrics.
    pub metrics: ChatMetrics,
    rooms: Arc<Rooms>,
    /// Counts the open rooms by the address that opened them.
    openers: AddressLimiter,
    tasks: TaskTracker,
    connections: AtomicU64,
    rate_limiter: DefaultKeyedRateLimiter<IpAddr>,
}

impl Hub {
    /// Opens the store, and creates a hub without open rooms.
    ///
    /// # Errors
    ///
    /// When the history cannot be opened.
    pub async fn open(limits: ChatLimits, metrics: ChatMetrics) -> Result<Arc<Self>, StoreError> {
        let rooms = Arc::<Rooms>::default();
        let open = Arc::clone(&rooms);
        let store = Store::open(&limits, move |room| lock(&open).contains_key(room)).await?;
        let ids = store.ids().await?;
        Ok(Arc::new(Self {
            rate_limiter: RateLimiter::keyed(Quota::per_second(limits.asks_per_second_and_address)),
            // The total is bounded by the map of rooms.
            openers: AddressLimiter::new(usize::MAX, limits.rooms_per_address),
            limits,
            store,
            reads: Semaphore::new(READS_MAX),
            ids,
            name: getrandom::u64().map_err(StoreError::other)?,
            metrics,
            rooms,
            tasks: TaskTracker::new(),
            connections: AtomicU64::new(0),
        }))
    }

    /// Serves one client.
    pub async fn handle_connection(self: Arc<Self>, socket: Socket, caller: Caller) {
        let number = self.connections.fetch_add(1, Ordering::Relaxed);
        handle_connection(&self, socket, caller, number).await;
    }

    /// Whether a new message could be stored now.
    pub async fn is_ready(&self) -> bool {
        self.metrics.waiting.get() == 0 && self.store.is_reachable().await
    }

    /// Whether this address is within its rate limit. Counts the request.
    pub fn check_rate_limit(&self, address: IpAddr) -> bool {
        if self.rate_limiter.len() > TRACKED_ADDRESSES {
            self.rate_limiter.retain_recent();
        }
        self.rate_limiter.check_key(&address).is_ok()
    }

    /// The sender of a room's commands. If the room is not open, opens it and counts it for this address.
    ///
    /// # Errors
    ///
    /// When too many are open, with the reason for the client.
    pub fn room(
        self: &Arc<Self>,
        name: &RoomName,
        address: IpAddr,
    ) -> Result<mpsc::Sender<Command>, &'static str> {
        let mut rooms = lock(&self.rooms);
        if let Some(room) = rooms.get_mut(name) {
            room.kept = None;
            return Ok(room.commands.clone());
        }
        let mut replaced = None;
        if rooms.len() >= self.limits.rooms_max {
            let kept = rooms.iter().filter_map(|(name, room)| Some((room.kept?, name)));
            let Some((_, oldest)) = kept.min().filter(|(latest, _)| is_abandoned(*latest)) else {
                return Err("too many rooms are open: join one of them, or try again later");
            };
            replaced = Some(oldest.clone());
        }
        let opener = self.openers.take(address).map_err(|_| {
            "too many rooms were opened from your address: join one of them, or leave one and try \
             again in a few minutes"
        })?;
        if let Some(replaced) = replaced {
            // Its task ends with its last sender.
            rooms.remove(&replaced);
        }
        let (sender, commands) = mpsc::channel(COMMANDS_MAX);
        rooms.insert(name.clone(), OpenRoom { commands: sender.clone(), kept: None });
        self.tasks.spawn(room::run(Arc::clone(self), name.clone(), opener, commands));
        Ok(sender)
    }

    /// Removes an empty room, unless a command for it has just arrived. Returns whether the room's task must end. A
    /// room whose messages are only in memory stays; `latest` is the id of its latest message.
    pub fn retire(
        &self,
        name: &RoomName,
        commands: &mpsc::Receiver<Command>,
        latest: Option<Id>,
    ) -> bool {
        let mut rooms = lock(&self.rooms);
        if !commands.is_empty() || commands.is_closed() {
            return false;
        }
        if self.store.is_memory() && latest.is_some() {
            // A connection that has a sender is about to join.
            if let Some(room) = rooms.get_mut(name).filter(|room| room.commands.strong_count() == 1)
            {
                room.kept = latest;
            }
            return false;
        }
        rooms.remove(name);
        true
    }

    /// Waits until all accepted messages are stored, and closes the store. Call it after all clients have disconnected.
    pub async fn close(&self) {
        lock(&self.rooms).clear();
        self.tasks.close();
        self.tasks.wait().await;
        self.store.close().await;
    }
}

/// Ignores poisoning, because no panic can leave the map inconsistent.
fn lock(rooms: &Rooms) -> MutexGuard<'_, HashMap<RoomName, OpenRoom>> {
    rooms.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;
    use crate::chat::ids::days_ago;
    use crate::metrics::Metrics;

    const HERE: IpAddr = IpAddr::V4(Ipv4Addr::LOCALHOST);

    async fn hub(flags: &[&str]) -> Arc<Hub> {
        let limits = ChatLimits::of(&[&["--history", "memory"], flags].concat());
        Hub::open(limits, Metrics::default().chat().clone()).await.unwrap()
    }

    fn names() -> [RoomName; 3] {
        ["one", "two", "three"].map(|name| RoomName::try_from(name).unwrap())
    }

    /// Nothing else has what was said in them.
    #[tokio::test]
    async fn a_room_in_memory_gives_way_only_after_30_days_of_silence() {
        let hub = hub(&["--rooms-max", "2"]).await;
        let (_sender, commands) = mpsc::channel(1);
        let [recent, old, new] = names();
        for (name, days) in [(&recent, 29), (&old, 31)] {
            assert!(hub.room(name, HERE).is_ok());
            assert!(!hub.retire(name, &commands, Some(days_ago(days))));
        }
        assert!(hub.room(&new, HERE).is_ok());
        assert!(hub.room(&old, HERE).unwrap_err().contains("too many rooms"));
        assert!(hub.room(&recent, HERE).is_ok());
        // It has no message to keep.
        assert!(hub.retire(&new, &commands, None));
    }

    #[tokio::test]
    async fn nobody_opens_all_rooms_that_there_may_be() {
        let hub = hub(&["--rooms-per-address", "2"]).await;
        let [one, two, three] = names();
        assert!(hub.room(&one, HERE).is_ok() && hub.room(&two, HERE).is_ok());
        assert!(hub.room(&three, HERE).unwrap_err().contains("from your address"));
        let elsewhere = Ipv4Addr::new(127, 0, 0, 2).into();
        assert!(hub.room(&three, elsewhere).is_ok());
        // The room is open, whichever client opened it.
        assert!(hub.room(&three, HERE).is_ok());
    }
}
