//! Several origins: [`balance`] over sockets, with health checks and a second try.

use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use axum::http::uri::PathAndQuery;
use axum::http::{HeaderMap, Response};
use balance::{Balancer, Policy, Thresholds, Tries};
use futures_util::future::join_all;
use http_body::Body as _;
use tokio::sync::Notify;
use tokio::time::{MissedTickBehavior, interval, timeout};

use super::ClientRequest;
use super::body::Awaited;
use super::login::Login;
use super::origin::{Address, Failure, Origin};
use super::upload::Upload;
use super::upstream::Connect;

/// How long an origin has for a health check, where checks are more frequent than that.
const CHECK_TIMEOUT: Duration = Duration::from_secs(2);

/// Several origins, and how requests are shared among them.
#[derive(Debug)]
pub struct Pool {
    pub(super) addresses: Vec<Address>,
    policy: Policy,
    balancer: Mutex<Balancer>,
    /// A signal that an origin was taken out or brought back.
    health_changed: Notify,
    check: PathAndQuery,
    check_every: Duration,
}

/// A request or a WebSocket that counts as open at an origin, until this is dropped.
#[derive(Debug)]
pub struct Counted {
    pool: Arc<Pool>,
    at: usize,
}

impl Counted {
    /// Completes when its origin is out, and a healthy one is left that is not among `failed`.
    pub async fn replaceable(&self, failed: &[usize]) {
        let is_replaceable = || {
            let balancer = self.pool.balancer();
            balancer.is_out(self.at)
                && balancer.pool().iter().any(|at| !failed.contains(&(*at as usize)))
        };
        loop {
            let changed = self.pool.health_changed.notified();
            if is_replaceable() {
                return;
            }
            changed.await;
        }
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        let mut balancer = self.pool.balancer();
        let open = balancer.open(self.at);
        balancer.set_open(self.at, open - 1);
    }
}

impl Pool {
    /// Origins with their weights. Each is asked for `check` at this interval.
    pub fn new(
        origins: Vec<(Address, u16)>,
        policy: Policy,
        check: PathAndQuery,
        check_every: Duration,
    ) -> Arc<Self> {
        let (addresses, weights): (_, Vec<_>) = origins.into_iter().unzip();
        let balancer = Mutex::new(Balancer::new(policy, weights));
        Arc::new(Self {
            addresses,
            policy,
            balancer,
            health_changed: Notify::new(),
            check,
            check_every,
        })
    }

    fn balancer(&self) -> MutexGuard<'_, Balancer> {
        // Nothing in there panics half-way.
        self.balancer.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The policy's choice. If that origin is full, a healthy one with room stands in, unless clients are to
    /// stay with their origin.
    fn choose(self: &Arc<Self>, origin: &Origin, client: &[u8], tries: &Tries) -> Option<Counted> {
        let mut draw = |bound| getrandom::u32().unwrap_or(0) % bound;
        let mut balancer = self.balancer();
        let mut at = balancer.choose(client, tries, &mut draw)?;
        if origin.upstreams[at].is_full() && self.policy != Policy::IpHash {
            let mut tries = tries.clone();
            for (other, upstream) in origin.upstreams.iter().enumerate() {
                if upstream.is_full() || balancer.is_out(other) {
                    tries.refused(other);
                }
            }
            at = balancer.choose(client, &tries, &mut draw).unwrap_or(at);
        }
        Some(self.count(&mut balancer, at))
    }

    /// The origin at which the client is logged in, unless that is out.
    fn pinned(self: &Arc<Self>, origin: &Origin, login: &Login) -> Option<Counted> {
        let at = origin.upstreams.iter().position(|upstream| login.is_at(upstream))?;
        let mut balancer = self.balancer();
        (!balancer.is_out(at)).then(|| self.count(&mut balancer, at))
    }

    fn count(self: &Arc<Self>, balancer: &mut Balancer, at: usize) -> Counted {
        let open = balancer.open(at);
        balancer.set_open(at, open + 1);
        Counted { pool: Arc::clone(self), at }
    }

    /// Asks one origin, and others as far as [`Tries`] allows it.
    ///
    /// # Errors
    ///
    /// As [`Origin::ask`]. [`Failure::Unreachable`] and [`Failure::Busy`] mean that no origin was changed.
    pub(super) async fn ask(
        self: &Arc<Self>,
        origin: &Origin,
        request: ClientRequest<'_>,
        mut body: Upload,
    ) -> Result<Response<Awaited>, Failure> {
        // A body is streamed and not kept, so it cannot be sent twice.
        let can_repeat = request.method.is_idempotent() && body.is_end_stream();
        // An unsafe request is not moved: the frozen origin might wake up and execute it after a later one.
        let can_move = can_repeat && request.method.is_safe();
        let (client, mut tries, mut lost) = (client_ip(request.headers), Tries::default(), None);
        let mut failed = Vec::new();
        let mut pinned = request.login.and_then(|login| self.pinned(origin, login));
        while let Some(counted) = pinned.take().or_else(|| self.choose(origin, &client, &tries)) {
            let is_last = tries.may_have_arrived();
            // The last try must not fail on an idle connection that the origin has closed.
            let connect = if is_last { Connect::Fresh } else { Connect::Kept };
            let answer = async {
                let lease = tokio::select! {
                    biased;
                    lease = origin.upstreams[counted.at].lease(connect, request.login) => lease?,
                    () = counted.replaceable(&failed) => return Ok(None),
                };
                let mut response = tokio::select! {
                    biased;
                    response = origin.send(lease, request, &mut body, false) => response?,
                    () = counted.replaceable(&failed), if can_move => return Ok(None),
                };
                if can_repeat && !is_last {
                    response.body_mut().read_ahead().await.map_err(|_| Failure::Disconnected)?;
                }
                Ok(Some(response))
            };
            match answer.await {
                Ok(Some(mut response)) => {
                    response.body_mut().counted = Some(counted);
                    return Ok(response);
                }
                Ok(None) => {}
                Err(failure @ Failure::Unreachable) => self.checked(counted.at, Err(failure)),
                Err(failure @ (Failure::Disconnected | Failure::Late)) => {
                    if !tries.lost(counted.at, can_repeat) {
                        return Err(failure);
                    }
                    lost = Some(failure);
                    continue;
                }
                Err(failure) => return Err(lost.unwrap_or(failure)),
            }
            tries.refused(counted.at);
            failed.push(counted.at);
        }
        Err(lost.unwrap_or(Failure::Unreachable))
    }

    /// Checks the health of all origins, for ever. A silent one does not delay the checks of the others.
    pub async fn watch(&self, origin: &Origin) {
        tracing::info!(origins = self.addresses.len(), check = self.check.path(), "balancing");
        let watch = |at| async move {
            let mut ticks = interval(self.check_every);
            ticks.set_missed_tick_behavior(MissedTickBehavior::Delay);
            loop {
                ticks.tick().await;
                let result = timeout(self.check_every.max(CHECK_TIMEOUT), self.check(origin, at));
                self.checked(at, result.await.unwrap_or(Err(Failure::Late)));
            }
        };
        join_all((0..self.addresses.len()).map(watch)).await;
    }

    /// Only 5xx fails: an application that has nothing at this path, or wants a login, still works.
    async fn check(&self, origin: &Origin, at: usize) -> Result<(), Failure> {
        let status = origin.check(at, &self.check).await?;
        if status.is_server_error() { Err(Failure::Fault(status)) } else { Ok(()) }
    }

    fn checked(&self, at: usize, result: Result<(), Failure>) {
        if self.balancer().checked(at, result.is_ok(), Thresholds::HAPROXY) {
            self.health_changed.notify_waiters();
            let origin = &self.addresses[at];
            match result {
                Ok(()) => tracing::info!(%origin, "an origin is healthy again"),
                Err(why) => tracing::warn!(%origin, %why, "an origin is taken out"),
            }
        }
    }
}

/// The bytes of the client's IP address, from the field that the edge itself has written.
fn client_ip(request: &HeaderMap) -> Vec<u8> {
    let first = || request.get("x-forwarded-for")?.to_str().ok()?.split(',').next()?.parse().ok();
    match first().as_ref().map(IpAddr::to_canonical) {
        Some(IpAddr::V4(address)) => address.octets().into(),
        Some(IpAddr::V6(address)) => address.octets().into(),
        None => Vec::new(),
    }
}
