//! Three shops in one world.

use super::racer::Racer;
use super::score::Score;
use super::{metrics, properties};
use crate::cluster::{
    self, Action, COMMANDS, CRASHES, CUTS, Cluster, Event as Scheduled, Fact as Told, Port,
};
use crate::saga::rules::Sagas;
use crate::three_phase_commit::rules::ThreePhase;
use crate::two_phase_commit::rules::TwoPhase;
use kernel::model::Allowance;
use kernel::{
    Aside, Budget, Class, Cx, Delay, Draw, Figure, Lane, Law, Metric, Model, Said, Search, Span,
    Time, Wait,
};

/// One shop under three protocols.
#[derive(Clone, Debug)]
pub struct CommitRace {
    /// Under two-phase commit.
    pub two: Cluster<TwoPhase>,
    /// Under three-phase commit.
    pub three: Cluster<ThreePhase>,
    /// Under a saga.
    pub saga: Cluster<Sagas>,
    /// The shop that the user has picked. Only properties and sentences depend on it.
    pub yours: Yours,
}

kernel::choices! {
    /// The shop that the user has picked.
    pub enum Yours {
        /// None.
        None = "none",
        /// That under two-phase commit.
        Two = "two-phase",
        /// That under three-phase commit.
        Three = "three-phase",
        /// That under a saga.
        Saga = "saga",
    }
}

/// One shop.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shop<P: Racer> {
    /// Its servers and links.
    pub state: cluster::State<P>,
    /// What it has achieved so far.
    pub score: Aside<Score>,
}

/// All three.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// Under two-phase commit.
    pub two: Shop<TwoPhase>,
    /// Under three-phase commit.
    pub three: Shop<ThreePhase>,
    /// Under a saga.
    pub saga: Shop<Sagas>,
}

/// Something of one of the three.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum PerShop<A, B, C> {
    /// Of two-phase commit.
    Two(A),
    /// Of three-phase commit.
    Three(B),
    /// Of the saga.
    Saga(C),
}

/// An event in one of the three.
pub type Event = PerShop<Scheduled<TwoPhase>, Scheduled<ThreePhase>, Scheduled<Sagas>>;
/// A fact of one of the three.
pub type Fact = PerShop<Told<TwoPhase>, Told<ThreePhase>, Told<Sagas>>;

/// The access of one shop to the world that all three share.
struct ShopHost<'c, 'x, P: Racer> {
    cx: &'c mut Cx<'x, CommitRace>,
    event: fn(Scheduled<P>) -> Event,
    of_event: fn(&Event) -> Option<&Scheduled<P>>,
    fact: fn(Told<P>) -> Fact,
    score: Score,
}

impl<P: Racer> Port<P> for ShopHost<'_, '_, P> {
    fn after(&mut self, wait: Wait, event: Scheduled<P>) {
        self.cx.after(wait, (self.event)(event));
    }

    fn after_once(&mut self, wait: Wait, event: Scheduled<P>) -> bool {
        self.cx.after_once(wait, (self.event)(event))
    }

    fn cancel_where(&mut self, which: &dyn Fn(&Scheduled<P>) -> bool) {
        let of_event = self.of_event;
        self.cx.cancel_where(|event| of_event(event).is_some_and(which));
    }

    fn choose(&mut self, draw: Draw, bound: u32) -> u32 {
        self.cx.choose(draw, bound)
    }

    fn chance(&mut self, draw: Draw, num: u32, den: u32) -> bool {
        self.cx.chance(draw, num, den)
    }

    fn fault(&mut self, budget: Budget, draw: Draw, num: u32, den: u32) -> bool {
        self.cx.fault(budget, draw, num, den)
    }

    fn delay(&mut self, draw: Draw, law: Delay) -> Wait {
        self.cx.delay(draw, law)
    }

    fn instant(&mut self) -> Option<Time> {
        let mut instant = None;
        self.cx.record(|now| instant = Some(now));
        instant
    }

    fn tell(&mut self, fact: Told<P>) {
        self.score.take(&fact);
        self.cx.tell((self.fact)(fact));
    }
}

/// Does something in one shop: `$variant` of the events, `$shop` of the state.
macro_rules! within {
    ($model:expr, $state:expr, $cx:expr, $shop:ident, $variant:ident, $does:expr) => {{
        let shop = &mut $state.$shop;
        let mut door = ShopHost {
            cx: $cx,
            event: PerShop::$variant,
            of_event: |event| match event {
                PerShop::$variant(event) => Some(event),
                _ => None,
            },
            fact: PerShop::$variant,
            score: std::mem::take(&mut shop.score.0),
        };
        $does(&$model.$shop, &mut shop.state, &mut door);
        shop.score.0 = door.score;
    }};
}

/// The same action in another shop.
fn alike<P: Racer, Q: Racer>(action: &Action<P>) -> Action<Q> {
    match *action {
        Action::Crash(node) => Action::Crash(node),
        Action::Restart(node) => Action::Restart(node),
        Action::Pause(node) => Action::Pause(node),
        Action::Resume(node) => Action::Resume(node),
        Action::Cut(a, b, ways) => Action::Cut(a, b, ways),
        Action::Clog(a, b, ways) => Action::Clog(a, b, ways),
        Action::Heal(a, b, ways) => Action::Heal(a, b, ways),
        Action::Isolate(node) => Action::Isolate(node),
        Action::Rejoin(node) => Action::Rejoin(node),
        Action::Command(node, command) => Action::Command(node, command),
        Action::Remedy(remedy) => Action::Remedy(remedy),
    }
}

/// Does an action, if the shop accepts it.
fn try_it<P: Racer>(
    cluster: &Cluster<P>,
    state: &mut cluster::State<P>,
    action: Action<P>,
    door: &mut ShopHost<'_, '_, P>,
) {
    if cluster.accepts(state, &action) {
        cluster.act(state, action, door);
    }
}

impl Model for CommitRace {
    type State = State;
    type Event = Event;
    type Action = Action<TwoPhase>;
    type Fact = Fact;

    const VERSION: u32 = 2;
    const BUDGETS: &'static [Allowance] = &[
        Allowance { budget: CRASHES, label: "crashes", limit: 0 },
        Allowance { budget: CUTS, label: "partitions", limit: 0 },
        Allowance { budget: COMMANDS, label: "orders", limit: 0 },
    ];
    const LAWS: &'static [Law<CommitRace>] = properties::LAWS;
    const METRICS: &'static [Metric<CommitRace>] = metrics::METRICS;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn history_fingerprint(&self, state: &State) -> u64 {
        let State { two, three, saga } = state;
        let histories = [&two.state.history, &three.state.history, &saga.state.history];
        kernel::Fingerprint::of(&histories.map(|history| history.0.fingerprint()))
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        fn shop<P: Racer>(state: cluster::State<P>) -> Shop<P> {
            Shop { state, score: Aside::default() }
        }
        let ((two, of_two), (three, of_three), (saga, of_saga)) =
            (self.two.begin(), self.three.begin(), self.saga.begin());
        let of_two = of_two.into_iter().map(|(wait, event)| (wait, PerShop::Two(event)));
        let of_three = of_three.into_iter().map(|(wait, event)| (wait, PerShop::Three(event)));
        let of_saga = of_saga.into_iter().map(|(wait, event)| (wait, PerShop::Saga(event)));
        let state = State { two: shop(two), three: shop(three), saga: shop(saga) };
        (state, of_two.chain(of_three).chain(of_saga).collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, CommitRace>) {
        match event {
            PerShop::Two(event) => {
                within!(self, state, cx, two, Two, |cluster: &Cluster<_>, state, door| {
                    cluster.happen(state, event, door)
                })
            }
            PerShop::Three(event) => {
                within!(self, state, cx, three, Three, |cluster: &Cluster<_>, state, door| {
                    cluster.happen(state, event, door)
                });
            }
            PerShop::Saga(event) => {
                within!(self, state, cx, saga, Saga, |cluster: &Cluster<_>, state, door| {
                    cluster.happen(state, event, door)
                });
            }
        }
    }

    fn on_action(&self, state: &mut State, action: Action<TwoPhase>, cx: &mut Cx<'_, CommitRace>) {
        let (of_three, of_saga) = (alike(&action), alike(&action));
        within!(self, state, cx, two, Two, |cluster, state, door: &mut _| try_it(
            cluster, state, action, door
        ));
        within!(self, state, cx, three, Three, |cluster, state, door: &mut _| try_it(
            cluster, state, of_three, door
        ));
        within!(self, state, cx, saga, Saga, |cluster, state, door: &mut _| try_it(
            cluster, state, of_saga, door
        ));
    }

    fn actions(&self, state: &State, out: &mut Vec<Action<TwoPhase>>) {
        self.two.actions(&state.two.state, out);
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action<TwoPhase>>) {
        let (mut own, mut three, mut saga) = (Vec::new(), Vec::new(), Vec::new());
        self.two.by_hand(&state.two.state, &mut own);
        self.three.by_hand(&state.three.state, &mut three);
        self.saga.by_hand(&state.saga.state, &mut saga);
        for action in own.into_iter().chain(three.iter().map(alike)).chain(saga.iter().map(alike)) {
            if !out.contains(&action) {
                out.push(action);
            }
        }
    }

    fn accepts(&self, state: &State, action: &Action<TwoPhase>) -> bool {
        self.two.accepts(&state.two.state, action)
            || self.three.accepts(&state.three.state, &alike(action))
            || self.saga.accepts(&state.saga.state, &alike(action))
    }

    fn price(&self, action: &Action<TwoPhase>) -> Option<Budget> {
        self.two.price(action)
    }

    fn is_random_fault(&self, action: &Action<TwoPhase>) -> bool {
        self.two.is_random_fault(action)
    }

    fn class(&self, event: &Event) -> Class {
        match event {
            PerShop::Two(event) => self.two.class(event),
            PerShop::Three(event) => self.three.class(event),
            PerShop::Saga(event) => self.saga.class(event),
        }
    }

    fn lane(&self, event: &Event) -> Option<Lane> {
        let (lane, shop) = match event {
            PerShop::Two(event) => (self.two.lane(event), 0),
            PerShop::Three(event) => (self.three.lane(event), 1),
            PerShop::Saga(event) => (self.saga.lane(event), 2),
        };
        lane.map(|Lane(lane)| Lane(lane | shop << 16))
    }

    fn calm(&self, state: &State) -> bool {
        state.two.state.is_calm() && state.three.state.is_calm() && state.saga.state.is_calm()
    }

    fn say(&self, fact: &Fact) -> Said {
        let (said, name) = match fact {
            PerShop::Two(fact) => (self.two.say(fact), "2PC"),
            PerShop::Three(fact) => (self.three.say(fact), "3PC"),
            PerShop::Saga(fact) => (self.saga.say(fact), "Saga"),
        };
        Said { text: format!("{name}: {}", said.text), ..said }
    }

    fn name_event(&self, event: &Event) -> String {
        match event {
            PerShop::Two(event) => format!("2PC: {}", self.two.name_event(event)),
            PerShop::Three(event) => format!("3PC: {}", self.three.name_event(event)),
            PerShop::Saga(event) => format!("Saga: {}", self.saga.name_event(event)),
        }
    }

    fn name_action(&self, action: &Action<TwoPhase>) -> String {
        self.two.name_action(action)
    }

    fn write_action(&self, action: &Action<TwoPhase>) -> String {
        self.two.write_action(action)
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action<TwoPhase>> {
        self.two.read_action(&state.two.state, text)
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        let count =
            |key, label, count: u64| Figure { key, label, value: Some(count as f64), unit: "" };
        vec![
            count("two_committed", "committed, 2PC", state.two.score.0.committed),
            count("three_committed", "committed, 3PC", state.three.score.0.committed),
            count("saga_committed", "committed, saga", state.saga.score.0.committed),
            count("two_sent", "messages, 2PC", state.two.state.tally.0.sent),
            count("three_sent", "messages, 3PC", state.three.state.tally.0.sent),
            count("saga_sent", "messages, saga", state.saga.state.tally.0.sent),
        ]
    }
}
