//! The cluster as a model: laws, measurements and user actions.

use super::episode::Episode;
use super::messages::Status::{Alive, Dead};
use super::messages::{Action, CRASHES, CUTS, Event, FREEZES, Fact, PAUSES};
use super::params::{Detector, FailureDetector, ROUNDS};
use super::rules::{Counts, Load, State, Step};
use kernel::NodeStatus::{self, Down, Up};
use kernel::{Allowance, Cx, Figure, Fold, Law, Metric, Model, Row, Search, Span, Until, nested};

pub const ACCURATE: &str = "No live server is declared dead";
pub const SPREAD: &str = "A rumour reaches every server";
pub const COMPLETE: &str = "A crash can always become known to all";
pub const REJOINS: &str = "A live server can always rejoin";
pub const KNOWN: &str = "All servers know of the crash";
pub const CLEARED: &str = "A false alarm is cleared";

const LAWS: &[Law<FailureDetector>] = &[
    Law::always_told(ACCURATE, |_, state: &State, facts| {
        // Within a round, servers judge before s1 crashes.
        let lives = state.truth != Down || facts.contains(&Fact::Crashed);
        match facts.iter().find(|fact| lives && matches!(fact, Fact::Declared { .. })) {
            Some(fact) => Err((fact.words() + ", but s1 has not crashed").into()),
            None => Ok(()),
        }
    }),
    Law::always(SPREAD, |lab: &FailureDetector, state: &State, scheduled| {
        let is_over =
            lab.gossips() && state.is_quiet() && scheduled.iter().all(|it| *it == Event::Round);
        match if is_over { state.unaware() } else { 0 } {
            0 => Ok(()),
            count => Err(format!("gossip has stopped, and missed {count} of the servers").into()),
        }
    }),
    Law::recoverable(COMPLETE, |_, state: &State, _| {
        (state.truth != Down || state.all(Dead))
            .then_some(())
            .ok_or("a server still trusts s1".into())
    }),
    Law::recoverable(REJOINS, |_, state: &State, _| {
        let is_back = state.truth == Down || state.is_cut || state.truth == Up && state.all(Alive);
        is_back.then_some(()).ok_or("s1 cannot overrule the rumour".into())
    }),
    Law::sometimes(KNOWN, |_, state: &State, _| {
        (state.truth == Down && state.all(Dead)).then_some(()).ok_or("not yet".into())
    }),
    Law::sometimes_told(CLEARED, |_, _, facts| {
        facts.contains(&Fact::Cleared).then_some(()).ok_or("not yet".into())
    }),
];

const METRICS: &[Metric<FailureDetector>] = &[
    Metric {
        key: "alarms",
        label: "Probes that fail while s1 runs",
        unit: "%",
        fold: Fold::Sample(|fact| match fact {
            Fact::Acked { .. } => Some(0),
            Fact::Missed { is_up: true, .. } => Some(100),
            _ => None,
        }),
    },
    Metric {
        key: "gap",
        label: "Longest gap between one server’s pings",
        unit: "periods",
        fold: Fold::Greatest(|fact| match fact {
            Fact::Pinged { gap, .. } => Some((*gap).into()),
            _ => None,
        }),
    },
];

impl Model for FailureDetector {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const VERSION: u32 = 3;
    const LAWS: &'static [Law<Self>] = LAWS;
    const METRICS: &'static [Metric<Self>] = METRICS;
    const MEASURED_FIGURES: &'static [&'static str] =
        &["notice", "load", "rounds", "unaware", "gossip"];
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: CRASHES, label: "crashes", limit: 1 },
        Allowance { budget: FREEZES, label: "freezes", limit: 1 },
        Allowance { budget: PAUSES, label: "pauses", limit: 0 },
        Allowance { budget: CUTS, label: "network partitions", limit: 0 },
    ];

    kernel::told_by_words!();

    fn search(&self) -> Search {
        Search::Timed { grain: self.round(), until: Until::Ages(self.period + self.jitter) }
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        (State::new(self), vec![(Span::ZERO, Event::Round)])
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let (before, told) = (state.counts, nested::told(cx).len());
        let mut step = Step { lab: self, state, cx };
        match event {
            Event::Round => step.round(),
            Event::Arrive { it } => step.receive(it),
        }
        if state.counts != before {
            let Counts { alive, suspect, dead } = state.counts;
            cx.tell(Fact::Counted { alive, suspect, dead });
            if state.all(Alive) {
                cx.tell(Fact::Cleared);
            }
        }
        let facts = &nested::told(cx)[told..];
        state.ledger.0.episode =
            state.ledger.0.episode.take().map(|it| it.continued(self, state, facts));
        let is_told = self.detector == Detector::Gossip && state.servers[1].belief.status == Dead;
        if !(state.truth == Down && (state.all(Dead) || is_told && state.is_quiet())) {
            cx.after_once(self.round(), Event::Round);
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        Step { lab: self, state, cx }.act(action.clone());
        state.ledger.0.episode = Some(Episode::begin(action, state));
        cx.after_once(self.round(), Event::Round);
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if state.truth == Up {
            out.extend([Action::Pause, Action::Freeze, Action::Crash]);
            out.extend((!state.is_cut).then_some(Action::Cut));
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        if state.truth == NodeStatus::Paused {
            out.extend([Action::Freeze, Action::Crash]);
        }
        out.extend((state.truth != Up).then_some(Action::Resume));
        out.extend(state.is_cut.then_some(Action::Heal));
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let (ledger, others) = (&state.ledger.0, f64::from(self.servers - 1));
        let figure = |key, label, unit, value| Figure { key, label, value, unit };
        let notice = ledger.noticed_after.map(|rounds| f64::from(rounds) / f64::from(ROUNDS));
        let Load { messages, periods } = ledger.load;
        let load = (periods > 0).then(|| messages as f64 / f64::from(periods));
        let rounds = ledger.rumour.map(|it| f64::from(it.last_arrival - it.began));
        let unaware = rounds.map(|_| 100.0 * state.unaware() as f64 / others);
        vec![
            figure("notice", "Detection time", "periods", notice),
            figure("load", "Messages a period to watch s1", "", load),
            figure("rounds", "The rumour spread for", "rounds", rounds),
            figure("unaware", "Servers without the rumour", "%", unaware),
            figure(
                "gossip",
                "Gossip messages a server",
                "",
                rounds.map(|_| ledger.gossip as f64 / others),
            ),
        ]
    }

    fn nodes(&self, _: &State) -> Vec<String> {
        (1..=self.servers).take_while(|_| self.is_few()).map(|at| format!("s{at}")).collect()
    }

    fn node_status(&self, state: &State, node: u8) -> NodeStatus {
        if node == 0 { state.truth } else { Up }
    }

    fn caption(&self, event: &Event) -> String {
        if let Event::Arrive { it } = event { it.caption() } else { event.words() }
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let seconds =
            |rounds| kernel::decimal::fixed(self.round().as_secs_f64() * f64::from(rounds), 1);
        let mut rows = Vec::new();
        for (name, it) in self.nodes(state).into_iter().zip(&state.servers) {
            if self.gossips() {
                rows.push(Row::new(name, "incarnation", it.belief.incarnation.to_string()));
            } else if name != "s1" {
                let (waited, limit) = (seconds(it.waited.min(it.limit)), seconds(it.limit));
                rows.push(Row::new(name, "silence", format!("{waited}/{limit} s")));
            }
        }
        rows
    }
}
