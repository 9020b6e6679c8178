//! The rules as a model: what starts them, and what is read off their state.

use super::messages::{Action, BUDGETS, Event, Fact, Key};
use super::params::{CacheStrategies, Mistake, Workload};
use super::prices::{EXAMPLE, PRICE_MAX, TEA};
use super::rules::Turn;
use super::state::State;
use crate::caching::Strategy;
use kernel::{Allowance, Cx, Draw, Figure, Law, Metric, Model, Search, Span, Time, Until};

/// So many keys have actions in the menu.
const ON_MENU: usize = 8;

impl Model for CacheStrategies {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = super::properties::LAWS;
    const METRICS: &'static [Metric<Self>] = super::metrics::METRICS;
    const MEASURED_FIGURES: &'static [&'static str] = &crate::latencies::FIGURES;
    const BUDGETS: &'static [Allowance] = BUDGETS;
    const MESSAGES: bool = false;

    kernel::told_by_words!();

    fn search(&self) -> Search {
        let settings = &self.settings;
        match settings.policy().ttl.filter(|_| settings.processors == 0) {
            Some(ttl) => {
                let longest = ttl.max(Span::secs(settings.flush)).max(settings.fetch);
                Search::Timed {
                    grain: settings.hop(),
                    until: Until::Ages(longest + settings.hop()),
                }
            }
            None => Search::Untimed,
        }
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let (settings, state) = (&self.settings, State::new(&self.settings));
        if state.lamport.is_some() {
            return (state, vec![(settings.hop(), Event::Tick)]);
        }
        let planned = |(eighths, key, is_write)| {
            let (at, key) = (Span::micros(settings.fetch.as_micros() * eighths / 8), Key(key));
            (at, if is_write { Event::Put { key } } else { Event::Get { key } })
        };
        let mut events: Vec<_> = settings.workload.script().into_iter().map(planned).collect();
        if settings.workload == Workload::Traffic {
            events.push((Span::ZERO, Event::Next));
            if settings.strategy == Strategy::WriteBack {
                events.push((Span::secs(settings.flush), Event::Flush));
            }
        }
        (state, events)
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        let mut turn = Turn { model: self, state, cx };
        match event {
            Event::Next => turn.arrive(),
            Event::Get { key } => turn.get(key),
            Event::Put { key } => turn.put(key),
            Event::Read { id, key } => turn.read(id, key),
            Event::Fill { id, key, version } => turn.fill(id, key, version),
            Event::Write { id, key, version } | Event::Forward { id, key, version } => {
                turn.write(id, key, version);
            }
            Event::Delete { id, key, version } => turn.delete(id, key, version),
            Event::Set { id, key, version } | Event::Confirm { id, key, version } => {
                turn.set(id, key, version);
            }
            Event::Flush => turn.flush(),
            Event::Tick => self.tick(state, cx),
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        let mut turn = Turn { model: self, state, cx };
        if self.settings.workload == Workload::Prices {
            turn.clear_trail_before(&action);
        }
        match action {
            Action::Read { key } => turn.get(key),
            Action::Write { key } => turn.put(key),
            Action::Crash { cache } => turn.crash(cache),
            Action::Price { price } => turn.put_price(price),
            Action::Evict | Action::Invalidate => turn.evict(TEA),
        }
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        if state.lamport.is_some() {
            return;
        }
        for key in self.keys().take(ON_MENU) {
            let is_priced = key == TEA && self.settings.workload == Workload::Prices;
            let write =
                if is_priced { Action::Price { price: EXAMPLE } } else { Action::Write { key } };
            out.extend([Action::Read { key }, write]);
            out.extend(state.alive().filter(|_| key.0 == 0).map(|cache| Action::Crash { cache }));
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(self.cache(state, TEA).line(TEA.0).entry.map(|_| Action::Evict));
        // An entry with a TTL goes by itself, and an open write may still delete the entry.
        let lasting = self.differing(state, TEA, Time::END).filter(|_| state.requests.is_empty());
        out.extend(lasting.filter(|it| *it < state.database[TEA.at()]).map(|_| Action::Invalidate));
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match *action {
            Action::Price { price } => price <= PRICE_MAX && state.lamport.is_none(),
            _ => self.menu(state).contains(action),
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        match text.strip_prefix("price ") {
            Some(price) => price
                .parse()
                .ok()
                .filter(|it| *it <= PRICE_MAX)
                .map(|price| Action::Price { price }),
            None => self.menu(state).into_iter().find(|action| action.text() == text),
        }
    }

    fn reword(&self, state: &State, text: String) -> String {
        state.log.0.priced(text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let log = &state.log.0;
        let reads = f64::from(log.hits + log.misses);
        let ratio = (reads > 0.0).then(|| 100.0 * f64::from(log.hits) / reads);
        let count =
            |key, label, value: u32| Figure { key, label, value: Some(value.into()), unit: "" };
        let mut figures = vec![
            Figure { key: "hits", label: "hit ratio so far", value: ratio, unit: "%" },
            count("misses", "misses", log.misses),
            count("stale", "stale reads", log.stale),
            count("lost", "lost writes", state.observer.lost),
            count("answered", "answered requests", log.answered + log.acknowledged),
            count("crashes", "crashes", log.crashes),
        ];
        figures.extend(log.latencies.labelled([
            "mean latency of answered reads",
            "p50 of answered reads",
            "p95 of answered reads",
            "p99 of answered reads",
        ]));
        figures
    }
}

impl CacheStrategies {
    /// The actions without a free argument.
    fn menu(&self, state: &State) -> Vec<Action> {
        let mut menu = Vec::new();
        self.actions(state, &mut menu);
        self.by_hand(state, &mut menu);
        menu
    }

    /// Lamport's cache takes one of its enabled steps.
    fn tick(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some(memory) = &mut state.lamport else { return };
        let steps = memory.steps();
        let step = steps[cx.choose(Draw::next(0), steps.len() as u32) as usize];
        memory.take(step, self.settings.mistake != Mistake::NoDelete);
        cx.tell(Fact::Lamport { step });
        cx.after(self.settings.hop(), Event::Tick);
    }
}
