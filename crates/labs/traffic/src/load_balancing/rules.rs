//! The state, and what becomes of a request.

use super::by_hand::Series;
use super::messages::{End, Event, Fact, Id, at};
use super::params::{LoadBalancing, Mistake, Probe, RequestDraws, address, exponential, home};
use crate::latencies::Latencies;
use balance::{Balancer, Policy, Thresholds, Tries};
use kernel::{Aside, Model, Span, Time};
use lab_kit::play::ByHand;
use std::collections::VecDeque;

type Cx<'a> = kernel::Cx<'a, LoadBalancing>;

/// A server with so many requests answers further ones with an error.
pub const ROOM: usize = 250;
/// How long an error takes on average: a twentieth of an answer.
const ERROR: Span = Span::millis(50);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub servers: Vec<Server>,
    pub balancer: Balancer,
    /// The requests that the balancer waits for, by number.
    pub open: VecDeque<Request>,
    /// The server of each client's connection, if the balancer chooses per connection.
    pub connections: Vec<Option<u8>>,
    /// Requests so far.
    pub asked: u32,
    /// Those of them in the present round of turns.
    pub turns: u16,
    pub sums: Aside<Sums>,
    pub series: ByHand<Series>,
}

#[derive(Clone, Debug, Default)]
pub struct Sums {
    pub answered: u32,
    pub failed: u32,
    pub delivered: u32,
    pub took_us: u64,
    pub latencies: Latencies,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    pub mode: Mode,
    /// Whether it has ever crashed or failed.
    pub was_hit: bool,
    /// It works on the first.
    pub queue: VecDeque<Id>,
    /// Those, and the ones on the network.
    pub active: u32,
    pub sleeping: u32,
    /// Its requests in the present round of turns.
    pub turns: u16,
    /// How often it was the first choice.
    pub chosen: Aside<u32>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Mode {
    #[default]
    Healthy,
    Failing,
    Crashed,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    id: Id,
    client: u8,
    tries: Tries,
    is_applied: bool,
    since: Aside<Time>,
}

impl Sums {
    pub fn mean_s(&self) -> Option<f64> {
        (self.answered > 0).then(|| self.took_us as f64 / 1e6 / f64::from(self.answered))
    }
}

impl State {
    fn find(&self, number: u32) -> usize {
        self.open.partition_point(|request| request.id.number < number)
    }

    /// When an open request came to the balancer.
    #[cfg(feature = "view")]
    pub(super) fn admitted(&self, id: Id) -> Time {
        self.open[self.find(id.number)].since.0
    }

    /// The percentage of all requests for which a server was the first choice.
    pub fn shares(&self) -> impl Iterator<Item = u64> {
        let chosen = self.servers.iter().map(|server| u64::from(server.chosen.0));
        let all = chosen.clone().sum::<u64>().max(1);
        chosen.map(move |count| (100 * count + all / 2) / all)
    }

    pub fn longest(&self) -> usize {
        self.servers.iter().map(|server| server.queue.len()).max().unwrap_or(0)
    }
}

impl LoadBalancing {
    /// Without a network delay a message is no step of its own, so measured runs go three times as far.
    fn send(&self, state: &mut State, message: Event, cx: &mut Cx<'_>) {
        if self.wire == Span::ZERO {
            self.on_event(state, message, cx);
        } else {
            cx.after(self.wire, message);
        }
    }

    pub(super) fn ask(&self, state: &mut State, is_post: bool, cx: &mut Cx<'_>) {
        state.asked += 1;
        self.send(state, Event::Arrive { id: Id { number: state.asked, is_post } }, cx);
    }

    /// A request arrives at the balancer.
    pub(super) fn admit(&self, state: &mut State, id: Id, cx: &mut Cx<'_>) {
        let (mut client, mut since) = (1, Aside(Time::ZERO));
        if self.knows_clients() {
            if !cx.chance(RequestDraws::Client.of(id.number, 0), self.office, 100) {
                client +=
                    cx.choose(RequestDraws::Client.of(id.number, 1), self.clients.into()) as u8;
            }
            cx.tell(Fact::From { id, client });
        }
        cx.record(|now| since.0 = now);
        let request = Request { id, client, tries: Tries::default(), is_applied: false, since };
        let server = self.choose(state, &request, cx).expect("no server has refused it yet");
        if self.takes_turns() {
            if state.turns == self.round() {
                state.turns = 0;
                state.servers.iter_mut().for_each(|server| server.turns = 0);
            }
            state.turns += 1;
            state.servers[at(server)].turns += 1;
        }
        state.servers[at(server)].chosen.0 += 1;
        cx.tell(Fact::Sent { id, server });
        self.forward(state, request, server, cx);
    }

    fn choose(&self, state: &mut State, request: &Request, cx: &mut Cx<'_>) -> Option<u8> {
        let Request { id, client, tries, .. } = request;
        if let Some(Some(server)) = state.connections.get(at(*client)) {
            return Some(*server);
        }
        let mut nth = 0;
        let mut draw = |bound| {
            nth += 1;
            cx.choose(RequestDraws::Choice.of(id.number, nth), bound)
        };
        let pool = state.balancer.pool();
        let place = match (tries.is_first() && !pool.is_empty()).then_some(self.mistake) {
            Some(Mistake::Modulo) if self.policy == Policy::IpHash => {
                pool[home(*client, pool.len())]
            }
            Some(Mistake::RandomTurns) if self.takes_turns() => {
                let lots = |at: &u32| std::iter::repeat_n(*at, self.weight(*at as usize).into());
                let lots: Vec<u32> = pool.iter().flat_map(lots).collect();
                lots[draw(lots.len() as u32) as usize]
            }
            _ => state.balancer.choose(&address(*client), tries, &mut draw)? as u32,
        };
        Some(place as u8 + 1)
    }

    fn forward(&self, state: &mut State, request: Request, server: u8, cx: &mut Cx<'_>) {
        let id = request.id;
        if let Some(connection) = state.connections.get_mut(at(request.client)) {
            *connection = Some(server);
        }
        state.open.insert(state.find(id.number), request);
        state.servers[at(server)].active += 1;
        self.count(state, server, false);
        self.send(state, Event::Reach { server, id }, cx);
    }

    /// The balancer learns how many connections a server has, unless that has to wait for a refresh.
    pub(super) fn count(&self, state: &mut State, server: u8, is_refresh: bool) {
        if is_refresh || self.refresh == Span::ZERO {
            let Server { mut active, sleeping, .. } = state.servers[at(server)];
            if self.per_connection {
                active = state.connections.iter().filter(|to| **to == Some(server)).count() as u32;
            }
            state.balancer.set_open(at(server), active + sleeping);
        }
    }

    /// A request arrives at its server.
    pub(super) fn reach(&self, state: &mut State, server: u8, id: Id, cx: &mut Cx<'_>) {
        let Server { mode, queue, .. } = &mut state.servers[at(server)];
        if *mode == Mode::Crashed || queue.len() == ROOM {
            let end = if queue.is_empty() { End::Refused } else { End::Error };
            return cx.after(self.wire, Event::Reply { server, number: id.number, end });
        }
        queue.push_back(id);
        match queue.len() as u32 - 1 {
            0 => self.begin(state, server, cx),
            ahead => cx.tell(Fact::Queued { id, server, ahead }),
        }
    }

    /// A server begins its first request. A POST takes effect at once, before its answer is sent.
    fn begin(&self, state: &mut State, server: u8, cx: &mut Cx<'_>) {
        let on = &state.servers[at(server)];
        let (Some(&id), works) = (on.queue.front(), on.mode == Mode::Healthy) else { return };
        if id.is_post && works {
            let nth = state.find(id.number);
            let is_again = std::mem::replace(&mut state.open[nth].is_applied, true);
            cx.tell(Fact::Applied { id, server, is_again });
        }
        let work = if works { self.work(at(server)) } else { exponential(ERROR) };
        let work = cx.delay(RequestDraws::Work.of(id.number, 0), work);
        cx.after(work, Event::Done { server });
    }

    pub(super) fn finish(&self, state: &mut State, server: u8, cx: &mut Cx<'_>) {
        let on = &mut state.servers[at(server)];
        let Some(Id { number, .. }) = on.queue.pop_front() else { return };
        let end = if on.mode == Mode::Healthy { End::Answer } else { End::Error };
        self.begin(state, server, cx);
        self.send(state, Event::Reply { server, number, end }, cx);
    }

    /// The balancer learns how a try has ended.
    pub(super) fn conclude(&self, state: &mut State, from: (u8, u32), end: End, cx: &mut Cx<'_>) {
        let (server, number) = from;
        let mut request = state.open.remove(state.find(number)).expect("each try ends once");
        let id = request.id;
        state.servers[at(server)].active -= 1;
        if end >= End::Refused {
            self.disconnect(state, server);
        }
        self.count(state, server, false);
        let may_repeat = !id.is_post || self.mistake == Mistake::ResendPosts;
        let goes_on = match end {
            End::Answer | End::Error => false,
            _ if self.mistake == Mistake::NoSecondTry => false,
            End::Reset => request.tries.lost(at(server), may_repeat),
            End::Refused => {
                request.tries.refused(at(server));
                true
            }
        };
        if goes_on && let Some(server) = self.choose(state, &request, cx) {
            cx.tell(Fact::Resent { id, server, end });
            return self.forward(state, request, server, cx);
        }
        let (sums, mut took) = (&mut state.sums.0, Span::ZERO);
        if end == End::Answer {
            cx.record(|now| {
                took = now.since(request.since.0);
                sums.latencies.record(took);
            });
            sums.answered += 1;
            sums.took_us += took.as_micros();
            cx.tell(Fact::Answered { id, server, took, was_resent: !request.tries.is_first() });
        } else {
            sums.failed += 1;
            cx.tell(Fact::Failed { id, server, end });
        }
        self.send(state, Event::Deliver { number, end: end.min(End::Error) }, cx);
    }

    /// The clients' connections to a server end.
    fn disconnect(&self, state: &mut State, server: u8) {
        state.connections.iter_mut().for_each(|to| _ = to.take_if(|to| *to == server));
        self.count(state, server, false);
    }

    /// A server's process ends, and its connections with it.
    pub(super) fn stop(&self, state: &mut State, server: u8, then: Mode, cx: &mut Cx<'_>) {
        let on = &mut state.servers[at(server)];
        (on.mode, on.was_hit, on.sleeping) = (then, true, 0);
        cx.cancel(&Event::Done { server });
        for Id { number, .. } in on.queue.drain(..) {
            cx.after(self.wire, Event::Reply { server, number, end: End::Reset });
        }
        self.disconnect(state, server);
    }

    /// Whether a server would pass a health check.
    pub(super) fn passes(&self, server: &Server) -> bool {
        match self.probe {
            Probe::None => true,
            Probe::Port => server.mode != Mode::Crashed,
            Probe::Request => server.mode == Mode::Healthy,
        }
    }

    pub(super) fn check(&self, state: &mut State, cx: &mut Cx<'_>) {
        let thresholds = Thresholds { fall: self.fall, rise: self.rise };
        for (server, on) in (1..).zip(&state.servers).filter(|(_, on)| on.was_hit) {
            let passes = self.passes(on);
            if !passes && !state.balancer.is_out(at(server)) {
                cx.tell(Fact::Missed { server });
            }
            if state.balancer.checked(at(server), passes, thresholds) {
                cx.tell(if passes { Fact::Back { server } } else { Fact::Out { server } });
            }
        }
    }
}
