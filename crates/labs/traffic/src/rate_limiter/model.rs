//! The rules: when requests arrive, and what servers do with them.

use super::messages::{Action, Event, Fact};
use super::observer::Observer;
use super::params::{Mistake, RateLimiter, Traffic};
use super::record::Press;
use super::state::{Lane, State};
use super::{metrics, properties};
use crate::limits::{Algorithm, Decision, Limiter};
use kernel::{Aside, Class, Cx, Figure, Law, Metric, Model, Said, Search, Span, Time, Until};
use lab_kit::measure::numbers::seconds;

/// The requests of Cloudflare's example: in the previous window, and in the first quarter of the current one.
const EXAMPLE: (u64, u64) = (42, 18);

impl Model for RateLimiter {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = metrics::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &["peak", "p50", "p95", "p99"];

    /// Every step forgets the instants that no longer count, so no age comes near the cap.
    fn search(&self) -> Search {
        Search::Timed { grain: Span::millis(500), until: Until::Ages(Span::secs(3_600)) }
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let lane = |&algorithm| Lane {
            algorithm,
            limiters: vec![Limiter::new(algorithm); self.counts().into()],
            observer: Observer::default(),
        };
        let mut scheduled = vec![(self.tenths(5), Event::Clock)];
        match self.traffic {
            Traffic::None => {}
            Traffic::Stream => scheduled.push((self.tenths(1), Event::Stream(0))),
            Traffic::Burst => scheduled.push((self.tenths(2), Event::Burst(self.requests.into()))),
            Traffic::Edge => {
                scheduled.extend([9, 10, 18].map(|at| (self.tenths(at), Event::Burst(self.limit))))
            }
            Traffic::Cloudflare => scheduled.push((self.example(0), Event::Example(0))),
        }
        (
            State {
                lanes: self.algorithms().iter().map(lane).collect(),
                turn: 0,
                record: Aside::default(),
            },
            scheduled,
        )
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let (rule, now) = (self.rule(), self.advance(state, cx));
        match event {
            Event::Clock => {
                let half = self.tenths(5);
                let late = Span::micros(cx.now().as_micros() % half.as_micros());
                cx.after(half - late, Event::Clock);
            }
            Event::Stream(nth) => {
                self.judge(state, cx);
                let mean = Span::micros(rule.window.as_micros() * 100 / (self.limit * self.load));
                let gap = self.arrivals.gap(mean, (0, nth), cx);
                cx.after(gap, Event::Stream(nth + 1));
            }
            Event::Example(nth) => {
                self.judge(state, cx);
                if nth < EXAMPLE.0 + EXAMPLE.1 {
                    cx.after(self.example(nth + 1) - self.example(nth), Event::Example(nth + 1));
                }
            }
            Event::Burst(left) => {
                self.judge(state, cx);
                if left > 1 {
                    cx.after(Span::ZERO, Event::Burst(left - 1));
                }
            }
            Event::Release => {
                self.pass(state, Algorithm::LeakyBucket, cx);
                cx.tell(Fact::Released);
            }
            Event::Waited => {}
            Event::Write { server, algorithm, limiter, .. } => {
                cx.tell(Fact::Wrote { server, algorithm, level: limiter.level(&rule, now) });
                if let Some(lane) = state.lanes.iter_mut().find(|lane| lane.algorithm == algorithm)
                {
                    lane.limiters[0] = limiter;
                }
            }
        }
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    /// A request costs a search nothing, so a proof holds for any number of them.
    fn actions(&self, _: &State, out: &mut Vec<Action>) {
        out.push(Action::Send);
    }

    fn by_hand(&self, _: &State, out: &mut Vec<Action>) {
        out.extend([Action::SendBurst, Action::Straddle, Action::Wait]);
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let now = self.advance(state, cx);
        let record = &mut state.record.0;
        cx.record(|_| {
            record.press =
                Some(Press { action: action.clone(), sent: record.sent, totals: record.totals })
        });
        match action {
            Action::Wait => cx.after(self.wait(), Event::Waited),
            Action::Send => self.judge(state, cx),
            Action::SendBurst => (0..self.requests).for_each(|_| self.judge(state, cx)),
            Action::Straddle => {
                let edge = self.rule().edge(now + self.tenths(11));
                cx.after(edge.since(now) - self.tenths(1), Event::Burst(self.limit));
                cx.after(edge.since(now), Event::Burst(self.limit));
                cx.tell(Fact::Planned { edge });
            }
        }
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.said()
    }

    fn name_event(&self, event: &Event) -> String {
        event.words()
    }

    fn name_action(&self, action: &Action) -> String {
        match action {
            Action::Send => "Send a request".to_owned(),
            Action::SendBurst => format!("Send {} at once", self.requests),
            Action::Straddle => "Send the limit twice, at the end of a window".to_owned(),
            Action::Wait => ["Wait ", &seconds(self.wait())].concat(),
        }
    }

    fn write_action(&self, action: &Action) -> String {
        match action {
            Action::Send => "send",
            Action::SendBurst => "send-burst",
            Action::Straddle => "straddle",
            Action::Wait => "wait",
        }
        .to_owned()
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        metrics::figures(self, state)
    }
}

impl RateLimiter {
    /// Brings every lane to the instant of this step, and returns that instant.
    fn advance(&self, state: &mut State, cx: &mut Cx<'_, Self>) -> Time {
        let (rule, now) = (self.rule(), clock(cx));
        for lane in &mut state.lanes {
            lane.limiters.iter_mut().for_each(|limiter| limiter.expire(&rule, now));
            lane.observer.advance(&rule, now);
        }
        // A request at the edge may come before the clock's step, and the new window counts it.
        let has_edges = self.has(Algorithm::FixedWindow) || self.has(Algorithm::SlidingCounter);
        if has_edges && now == rule.edge(now) && now != state.record.0.edge {
            state.record.0.edge = now;
            cx.tell(Fact::NewWindow);
        }
        now
    }

    /// The next server takes a request, and each algorithm judges it.
    fn judge(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let (rule, now, server) = (self.rule(), clock(cx), state.turn);
        state.turn = (server + 1) % self.servers;
        let mut decisions = [None; 5];
        for (nth, &algorithm) in self.algorithms().iter().enumerate() {
            let stored = &mut state.lanes[nth].limiters[usize::from(server % self.counts())];
            let decision = if self.mistake == Mistake::ReadThenWrite {
                let (read, mut limiter) = (stored.level(&rule, now), stored.clone());
                let decision = limiter.admit(&rule, now);
                if decision != Decision::Refuse {
                    cx.after(self.write_time, Event::Write { server, algorithm, read, limiter });
                }
                decision
            } else {
                stored.admit(&rule, now)
            };
            match decision {
                Decision::Pass => self.pass(state, algorithm, cx),
                Decision::Delay(span) => cx.after(span, Event::Release),
                Decision::Refuse => {}
            }
            if algorithm == Algorithm::LeakyBucket {
                cx.record(|_| state.record.0.add_latency(decision));
            }
            decisions[algorithm as usize] = Some(decision);
        }
        cx.record(|_| state.record.0.add(&rule, now, server, &decisions));
        cx.tell(Fact::Judged { number: state.record.0.sent, decisions });
    }

    /// A request reaches the API behind an algorithm.
    fn pass(&self, state: &mut State, algorithm: Algorithm, cx: &mut Cx<'_, Self>) {
        let Some(lane) = state.lanes.iter_mut().find(|lane| lane.algorithm == algorithm) else {
            return;
        };
        lane.observer.pass(
            &self.rule(),
            matches!(algorithm, Algorithm::TokenBucket | Algorithm::LeakyBucket),
        );
        cx.record(|_| state.record.0.peaks[algorithm as usize].raise(&lane.observer.recent));
    }

    /// The time from the start to a request of Cloudflare's example. The last two arrive together.
    fn example(&self, nth: u64) -> Span {
        let (window, (previous, current)) = (self.rule().window.as_micros(), EXAMPLE);
        Span::micros(match nth.checked_sub(previous) {
            None => window * (2 * nth + 1) / (2 * previous),
            Some(nth) => window + window * (nth + 1).min(current) / (4 * current),
        })
    }
}

/// The clock of servers and API. Like that of nginx it has whole milliseconds, so all five algorithms see the same.
fn clock(cx: &mut Cx<'_, RateLimiter>) -> Time {
    Time::from_micros(cx.now().as_micros() / 1_000 * 1_000)
}
