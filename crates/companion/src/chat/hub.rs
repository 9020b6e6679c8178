//! All rooms of this server.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use chat_room::bounds::RoomName;
use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};
use tokio::sync::mpsc;
use tokio_util::task::TaskTracker;

use super::connection::handle_connection;
use super::ids::Ids;
use super::limits::ChatLimits;
use super::room::{self, Command};
use super::store::{Store, StoreError};
use crate::metrics::ChatMetrics;
use crate::socket::{AddressLimiter, Caller, Socket};

/// The capacity of a room's command queue. A connection waits while the queue is full.
const COMMANDS_MAX: usize = 256;
/// Above this many addresses, the rate limiter drops those that are idle.
const TRACKED_ADDRESSES: usize = 10_000;

/// The open rooms, each with the sender of its commands.
type Rooms = Mutex<HashMap<RoomName, mpsc::Sender<Command>>>;

/// The rooms, and what they share.
#[derive(Debug)]
pub struct Hub {
    /// The bounds.
    pub limits: ChatLimits,
    /// Where streams are kept.
    pub store: Store,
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
            openers: AddressLimiter::new(limits.rooms_max, limits.rooms_per_address),
            limits,
            store,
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
        if let Some(room) = rooms.get(name) {
            return Ok(room.clone());
        }
        if rooms.len() >= self.limits.rooms_max {
            return Err("too many rooms are open: join one of them, or try again later");
        }
        let opener = self.openers.take(address).map_err(|_| {
            "too many rooms were opened from your address: join one of them, or leave one and try \
             again in a few minutes"
        })?;
        let (sender, commands) = mpsc::channel(COMMANDS_MAX);
        rooms.insert(name.clone(), sender.clone());
        self.tasks.spawn(room::run(Arc::clone(self), name.clone(), opener, commands));
        Ok(sender)
    }

    /// Removes an empty room, unless a command for it has just arrived. A history that is only in
    /// memory would be lost, so such a room stays until there are many rooms.
    pub fn retire(&self, name: &RoomName, commands: &mpsc::Receiver<Command>) -> bool {
        let mut rooms = lock(&self.rooms);
        let is_wanted = self.store.is_memory() && 2 * rooms.len() <= self.limits.rooms_max;
        let is_over = commands.is_empty() && !is_wanted;
        if is_over {
            rooms.remove(name);
        }
        is_over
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
fn lock(rooms: &Rooms) -> MutexGuard<'_, HashMap<RoomName, mpsc::Sender<Command>>> {
    rooms.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use std::net::Ipv4Addr;

    use super::*;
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
    async fn silent_rooms_stay_in_memory_until_there_are_many() {
        let hub = hub(&["--rooms-max", "4"]).await;
        let (_sender, commands) = mpsc::channel(1);
        for (count, name) in (1..).zip(&names()) {
            assert!(hub.room(name, HERE).is_ok());
            assert_eq!(hub.retire(name, &commands), count > 2, "{count} rooms");
        }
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
