//! The rules as a model: what starts them, and what is read off their state.

use super::by_hand::Series;
use super::messages::{Action, BALANCER, BUDGETS, Event, Fact, at};
use super::params::{LoadBalancing, Probe, RequestDraws, exponential};
use super::rules::{Mode, Server, State, Sums};
use kernel::{Allowance, Aside, Cx, Figure, Law, Metric, Model, NodeStatus, Row, Search, Span};
use lab_kit::play::ByHand;

/// So many servers have cards and actions. A larger system is drawn as columns.
pub const FEW: u8 = 6;

impl Model for LoadBalancing {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = super::properties::LAWS;
    const METRICS: &'static [Metric<Self>] = super::metrics::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &["p50", "p95", "p99"];
    const BUDGETS: &'static [Allowance] = BUDGETS;
    const MESSAGES: bool = false;

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let old = Server { sleeping: self.sleeping, ..Server::default() };
        let mut state = State {
            servers: vec![old; self.servers.into()],
            balancer: self.balancer(),
            open: [].into(),
            connections: vec![None; if self.per_connection { self.clients.into() } else { 0 }],
            asked: 0,
            turns: 0,
            sums: Aside::default(),
            series: if self.by_hand { ByHand::new(Series::default()) } else { ByHand::default() },
        };
        state.servers[0].sleeping = 0;
        (1..=self.servers).for_each(|server| self.count(&mut state, server, true));
        let timers = [
            (self.load > 0).then_some((Span::ZERO, Event::Next)),
            (self.probe != Probe::None).then_some((self.interval, Event::Check)),
            (self.refresh > Span::ZERO).then_some((self.refresh, Event::Refresh)),
        ];
        (state, timers.into_iter().flatten().collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match event {
            Event::Next if self.by_hand => self.continue_series(state, cx),
            Event::Next => {
                let is_post =
                    cx.chance(RequestDraws::Method.of(state.asked + 1, 0), self.posts, 100);
                self.ask(state, is_post, cx);
                if self.requests == 0 || state.asked < self.requests {
                    let draw = (RequestDraws::Pause as u8, state.asked.into());
                    let pause = self.arrivals.gap_by(exponential, self.pause(), draw, cx);
                    cx.after(pause, Event::Next);
                }
            }
            Event::Arrive { id } => self.admit(state, id, cx),
            Event::Reach { server, id } => self.reach(state, server, id, cx),
            Event::Done { server } => self.finish(state, server, cx),
            Event::Reply { server, number, end } => self.conclude(state, (server, number), end, cx),
            Event::Deliver { .. } => state.sums.0.delivered += 1,
            Event::Check => {
                self.check(state, cx);
                cx.after(self.interval, Event::Check);
            }
            Event::Refresh => {
                (1..=self.servers).for_each(|server| self.count(state, server, true));
                cx.tell(Fact::Refreshed);
                cx.after(self.refresh, Event::Refresh);
            }
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        match action {
            Action::Get | Action::Post => self.ask(state, action == Action::Post, cx),
            Action::Series => self.begin_series(state, cx),
            Action::Crash { server } => {
                cx.tell(Fact::Crashed { server });
                self.stop(state, server, Mode::Crashed, cx);
            }
            Action::Restart { server } => {
                cx.tell(Fact::Restarted { server });
                self.stop(state, server, Mode::Healthy, cx);
            }
            Action::Fail { server } => {
                cx.tell(Fact::Failing { server });
                let on = &mut state.servers[at(server)];
                (on.mode, on.was_hit) = (Mode::Failing, true);
            }
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(self.by_hand.then_some(Action::Series));
        out.extend([Action::Get, Action::Post]);
        for (server, on) in (1..=FEW).zip(&state.servers) {
            match on.mode {
                Mode::Healthy => out.extend([Action::Crash { server }, Action::Fail { server }]),
                Mode::Failing | Mode::Crashed => out.push(Action::Restart { server }),
            }
        }
    }

    fn calm(&self, state: &State) -> bool {
        state.servers.iter().all(|server| server.mode == Mode::Healthy)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let Sums { answered, failed, .. } = state.sums.0;
        let mean = state.sums.0.mean_s();
        let count =
            |key, label, value: u32| Figure { key, label, value: Some(value.into()), unit: "" };
        let percentile = |key, label, percent| {
            let value = state.sums.0.latencies.percentile(percent).map(Span::as_secs_f64);
            Figure { key, label, value, unit: "s" }
        };
        vec![
            Figure {
                key: "mean",
                label: "mean latency of answered requests",
                value: mean,
                unit: "s",
            },
            count("longest", "longest queue", state.longest() as u32),
            count("answered", "answered", answered),
            count("failed", "failed", failed),
            percentile("p50", "p50 of answered requests", 50),
            percentile("p95", "p95 of answered requests", 95),
            percentile("p99", "p99 of answered requests", 99),
        ]
    }

    /// A space-time diagram of a hundred lines would show nothing.
    fn nodes(&self, _: &State) -> Vec<String> {
        let servers = (1..=self.servers).map(|server| format!("server {server}"));
        let all = ["clients".to_owned(), "balancer".to_owned()].into_iter().chain(servers);
        if self.servers <= FEW { all.collect() } else { Vec::new() }
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        let is_down = node > BALANCER && state.servers[at(node - BALANCER)].mode == Mode::Crashed;
        if is_down { NodeStatus::Down } else { NodeStatus::Up }
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let rows = |(server, on): (u8, &Server)| {
            let name = format!("server {server}");
            let open = state.balancer.open(at(server)).to_string();
            [
                Row::new(&*name, "queue", on.queue.len().to_string()),
                Row::new(name, "counted connections", open),
            ]
        };
        (1..=FEW).zip(&state.servers).filter(|_| self.servers <= FEW).flat_map(rows).collect()
    }
}

impl LoadBalancing {
    /// Whether all requests so far have ended, no load brings more, and health checks have nothing to find.
    pub(super) fn is_settled(&self, state: &State) -> bool {
        let is_known = |(at, on)| self.passes(on) != state.balancer.is_out(at);
        (self.load == 0 || (1..=state.asked).contains(&self.requests))
            && state.sums.0.delivered == state.asked
            && state.servers.iter().enumerate().all(is_known)
    }
}
