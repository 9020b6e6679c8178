//! The limit on open connections, and load shedding at that limit.
//!
//! Each connection records in its [`Slot`] whether it is idle, or waits for an origin. When a new client finds no free
//! slot, [`choose`] picks the connections that give up theirs. A connection that is sending a response keeps its slot.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::future::poll_fn;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::pin::Pin;
use std::sync::{Arc, Mutex, Weak};
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::{Instant, timeout};

use crate::sync::lock;

/// How long a connection may be idle, or wait for the origin, before it is among the first to give up its slot.
pub const GRACE: Duration = Duration::from_secs(1);
/// The same for a new connection. It leaves time to resend a lost packet.
const NEW_GRACE: Duration = Duration::from_secs(2);
/// How often a client without a slot looks again for a connection that can give up its own.
pub const RETRY: Duration = Duration::from_millis(50);
/// One search frees up to this fraction of the slots, because it reads all of them.
const BATCHES: usize = 32;
/// The least time between two warnings.
const LOG_PAUSE: Duration = Duration::from_secs(10);

/// What a connection is doing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Activity {
    /// Its first request is not complete yet.
    New(Instant),
    /// It is between two requests.
    Idle(Instant),
    /// It waits for the origin, for this page if other requests may wait for the same.
    Waiting(Instant, Option<u64>),
    /// It is being served.
    Busy,
    /// It was chosen to give up its slot.
    Evicted,
}

/// What one connection does with its slot.
#[derive(Debug)]
pub struct Slot {
    state: Mutex<State>,
}

#[derive(Debug)]
struct State {
    activity: Activity,
    /// A hash of what the current request asks for.
    page: Option<u64>,
    /// Whether it has been evicted. That stays true if a response arrived at the same moment.
    is_closing: bool,
    waker: Option<Waker>,
}

impl Slot {
    /// The connection has no request.
    pub fn set_idle(&self, since: Instant) {
        lock(&self.state).activity = Activity::Idle(since);
    }

    /// The connection is being served.
    pub fn set_busy(&self) {
        lock(&self.state).activity = Activity::Busy;
    }

    /// Names what the current request asks for. Without a name, each of its waits is judged alone.
    pub fn set_page(&self, page: Option<impl Hash>) {
        lock(&self.state).page = page.map(|page| {
            let mut hasher = DefaultHasher::new();
            page.hash(&mut hasher);
            hasher.finish()
        });
    }

    /// An upload has made progress, so the wait for its response begins again.
    pub fn restart_wait(&self) {
        if let Activity::Waiting(since, _) = &mut lock(&self.state).activity {
            *since = Instant::now();
        }
    }

    /// Whether the current response should be the connection's last.
    pub fn is_closing(&self) -> bool {
        lock(&self.state).is_closing
    }

    /// Completes when the connection is chosen to give up its slot.
    pub fn evicted(&self) -> impl Future<Output = ()> + Unpin {
        poll_fn(|context| lock(&self.state).poll_evicted(context))
    }

    /// Waits for something from the origin; `None` if the slot is needed first.
    pub fn wait<T>(
        &self,
        mut work: impl Future<Output = T> + Unpin,
    ) -> impl Future<Output = Option<T>> + Unpin {
        poll_fn(move |context| {
            let polled = Pin::new(&mut work).poll(context);
            self.poll_wait(context, polled)
        })
    }

    /// One step of [`Self::wait`].
    pub fn poll_wait<T>(&self, context: &Context<'_>, polled: Poll<T>) -> Poll<Option<T>> {
        let mut state = lock(&self.state);
        if polled.is_ready() {
            state.activity = Activity::Busy;
            return polled.map(Some);
        }
        if !matches!(state.activity, Activity::Waiting(..) | Activity::Evicted) {
            state.activity = Activity::Waiting(Instant::now(), state.page);
        }
        state.poll_evicted(context).map(|()| None)
    }

    /// Evicts the connection, unless it does something else by now.
    fn evict(&self, activity: Activity) -> bool {
        let mut state = lock(&self.state);
        let is_same = state.activity == activity;
        if is_same {
            (state.activity, state.is_closing) = (Activity::Evicted, true);
            state.waker.take().into_iter().for_each(Waker::wake);
        }
        is_same
    }
}

impl State {
    fn poll_evicted(&mut self, context: &Context<'_>) -> Poll<()> {
        if self.activity == Activity::Evicted {
            return Poll::Ready(());
        }
        self.waker.get_or_insert_with(|| context.waker().clone()).clone_from(context.waker());
        Poll::Pending
    }
}

/// The slots of one listener.
#[derive(Debug)]
pub struct Slots {
    limit: usize,
    free: Arc<Semaphore>,
    /// The slots in use, and some that are free again.
    taken: Vec<Weak<Slot>>,
    /// The idle connections that were closed, and the waits that were ended.
    closed_idle: u64,
    ended_waits: u64,
    next_warning: Instant,
}

impl Slots {
    /// So many free slots.
    pub fn new(limit: usize) -> Self {
        Self {
            limit,
            free: Arc::new(Semaphore::new(limit)),
            taken: Vec::new(),
            closed_idle: 0,
            ended_waits: 0,
            next_warning: Instant::now(),
        }
    }

    /// Takes a slot for a new connection, and makes room if there is none. The slot is free again when the permit is
    /// dropped, also if the connection goes on as a WebSocket.
    pub async fn take(&mut self) -> (Arc<Slot>, OwnedSemaphorePermit) {
        let permit = loop {
            if self.free.available_permits() == 0 {
                self.make_room();
            }
            if let Ok(Ok(permit)) = timeout(RETRY, Arc::clone(&self.free).acquire_owned()).await {
                break permit;
            }
        };
        let activity = Activity::New(Instant::now());
        let state = Mutex::new(State { activity, page: None, is_closing: false, waker: None });
        let slot = Arc::new(Slot { state });
        if self.taken.len() == self.taken.capacity() {
            self.taken.retain(|slot| slot.strong_count() > 0);
            self.taken.reserve(self.taken.len());
        }
        self.taken.push(Arc::downgrade(&slot));
        (slot, permit)
    }

    fn make_room(&mut self) {
        let slots = Vec::from_iter(self.taken.iter().filter_map(Weak::upgrade));
        let activities = Vec::from_iter(slots.iter().map(|slot| lock(&slot.state).activity));
        let now = Instant::now();
        for at in choose(&activities, now, self.limit.div_ceil(BATCHES)) {
            let count = match activities[at] {
                Activity::Waiting(..) => &mut self.ended_waits,
                _ => &mut self.closed_idle,
            };
            *count += u64::from(slots[at].evict(activities[at]));
        }
        if now >= self.next_warning {
            self.next_warning = now + LOG_PAUSE;
            tracing::warn!(
                limit = self.limit,
                closed_idle = self.closed_idle,
                ended_waits = self.ended_waits,
                "--connections-max is reached: closing idle connections, and ending the longest \
                 waits for the origin"
            );
        }
    }
}

/// The reasons to evict a connection, the best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    /// It has been idle for [`GRACE`].
    LongIdle,
    /// Its page has been hanging for that long. A further request for that page need not wait as long again, so clients
    /// that retry cannot fill the slots.
    Hanging,
    /// It has not sent its first request within [`NEW_GRACE`].
    Silent,
    /// It is the longest of several waits for a hanging page, and so the evidence against the others.
    HangingLongest,
    /// It has only just become idle, so its next request may be on the way.
    JustIdle,
}

/// The waits for one page.
#[derive(Debug, Clone, Copy, Default)]
struct Waits {
    longest: Duration,
    total: Duration,
}

/// Up to `most` connections to evict, by their index. They all have the best reason that any has. The page whose waits add
/// up to the longest time comes first, so that a page which is only slow outlasts one that hangs.
fn choose(activities: &[Activity], now: Instant, most: usize) -> Vec<usize> {
    let mut pages = HashMap::<u64, Waits>::new();
    for activity in activities {
        if let Activity::Waiting(since, Some(page)) = *activity {
            let waits = pages.entry(page).or_default();
            waits.longest = waits.longest.max(now - since);
            waits.total += now - since;
        }
    }
    let candidate = |(at, activity): (usize, &Activity)| {
        let (reason, since, total) = match *activity {
            Activity::Idle(since) if now - since >= GRACE => (Reason::LongIdle, since, None),
            Activity::Idle(since) => (Reason::JustIdle, since, None),
            Activity::New(since) if now - since >= NEW_GRACE => (Reason::Silent, since, None),
            Activity::Waiting(since, page) => {
                let own = now - since;
                let waits = page.map_or(Waits { longest: own, total: own }, |page| pages[&page]);
                let is_evidence = own == waits.longest && own < waits.total;
                let reason = if is_evidence { Reason::HangingLongest } else { Reason::Hanging };
                (waits.longest >= GRACE).then_some((reason, since, Some(waits.total)))?
            }
            Activity::New(_) | Activity::Busy | Activity::Evicted => return None,
        };
        Some((reason, Reverse(total), since, at))
    };
    let mut candidates = Vec::from_iter(activities.iter().enumerate().filter_map(candidate));
    let best = candidates.iter().map(|(reason, ..)| *reason).min();
    candidates.retain(|(reason, ..)| Some(*reason) == best);
    candidates.sort_unstable();
    candidates.into_iter().take(most).map(|(.., at)| at).collect()
}

#[cfg(test)]
mod tests {
    use super::Activity::{Busy, Evicted, Idle, New, Waiting};
    use super::*;

    #[test]
    fn idle_connections_and_hanging_pages_go_first_and_healthy_requests_stay() {
        let now = Instant::now() + Duration::from_secs(60);
        let ago = |ms| now - Duration::from_millis(ms);
        let (hanging, healthy) = (Some(1), Some(2));
        let mut activities = [
            Waiting(ago(9_000), hanging),
            Waiting(ago(10), hanging),
            Waiting(ago(900), healthy),
            Waiting(ago(3_000), None),
            Waiting(ago(900), None),
            Idle(ago(5)),
            Idle(ago(2_000)),
            New(ago(4_000)),
            New(ago(5)),
            Busy,
        ];
        for wanted in [&[6][..], &[1, 3], &[0], &[7], &[5], &[]] {
            assert_eq!(choose(&activities, now, 1), wanted[..wanted.len().min(1)]);
            assert_eq!(choose(&activities, now, 9), wanted);
            wanted.iter().for_each(|at| activities[*at] = Evicted);
        }
    }
}
