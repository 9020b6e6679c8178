//! State, events and rules: requests arrive one after the other.

use super::params::{Compare, Mistake, Settings};
use super::question::{Question, Topic};
use super::ranking::Ranking;
use super::shop::{Asked, Shop, Written};
use super::store::Layout;
use super::trees::{Batch, Trees};
use super::{metrics, properties, words};
use kernel::rng::{Draw, below, keyed};
use kernel::{Allowance, Aside, Budget, Class, Cx, Figure, Law, Metric, Model, Said, Search, Span};
use std::cell::OnceCell;
use std::rc::Rc;

const WRITES: Budget = Budget(Budget::FIRST);
/// The most orders that a run adds.
pub(super) const ADDED_MAX: usize = 2_000;
/// The number of different orders that can come next.
const VARIANTS: u32 = 2;
/// The most orders with which a search asks about every order.
pub const SEARCHED_ORDERS: u16 = 23;

const FIRST_PAUSE: Span = Span::millis(300);
const REQUEST_PAUSE: Span = Span::millis(4_000);
const BATCH_PAUSE: Span = Span::millis(400);

const TOPIC: Draw = Draw::next(0);
const SUBJECT: Draw = Draw::next(1);
const VARIANT: Draw = Draw::next(2);

/// The lab. Its clones share the stores of the start, and their ranking.
#[derive(Clone, Debug)]
pub struct Databases {
    pub(super) settings: Settings,
    seed: u64,
    shared: Rc<(OnceCell<Rc<Shop>>, OnceCell<Ranking>)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// The next request of the mix, or the next batch of the trees.
    Next,
    /// The customer of the newest order asks for their orders.
    LookBack,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Ask(Topic),
    Write,
    /// A write that skips the indexes.
    Import,
    /// Shows one store large, or all nine.
    Open(Option<Layout>),
    /// Asks about the order with this id.
    About(Topic, u16),
}

impl Action {
    /// Reads the text of an [`Action::About`].
    pub fn about(text: &str) -> Option<Action> {
        let (topic, id) = text.split_once(':')?;
        let topic = Topic::ALL.iter().find(|it| it.name() == topic)?;
        Some(Action::About(*topic, id.parse().ok().filter(|id| (1..=9_999).contains(id))?))
    }
}

#[derive(Clone, Debug)]
pub enum Fact {
    Asked(Rc<Asked>),
    Written(Rc<Written>),
    Batch(Rc<Batch>),
    /// The user asks for an id that no order has.
    Unknown(u16),
}

/// The pages of a run.
#[derive(Clone, Debug)]
pub enum Disks {
    Shop(Rc<Shop>),
    Trees(Rc<Trees>),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    /// The requests or batches that have arrived by themselves.
    arrived: u16,
    /// The variant of each new order, and whether its write skipped the indexes.
    added: Vec<(u8, bool)>,
    /// Whether the user has just added an order. The user's next question is then about that order.
    is_fresh: bool,
    /// The source of the subjects of questions, where there are too many orders to try each.
    luck: u64,
    pub opened: Option<Layout>,
    /// They follow from `arrived` and `added`, so equal states have equal pages.
    pub disks: Aside<Disks>,
    pub latest: Aside<Option<Fact>>,
    pub answers: Aside<u32>,
}

impl State {
    pub fn order_count(&self) -> usize {
        match &self.disks.0 {
            Disks::Shop(shop) => shop.orders.len(),
            Disks::Trees(trees) => trees.orders.len(),
        }
    }
}

impl Databases {
    pub(super) fn new(settings: Settings) -> Databases {
        Databases { settings, seed: 0, shared: Rc::default() }
    }

    pub(super) fn stock(&self) -> &Rc<Shop> {
        self.shared.0.get_or_init(|| Rc::new(Shop::new(&self.settings)))
    }

    pub(super) fn ranking(&self) -> &Ranking {
        self.shared.1.get_or_init(|| Ranking::measure(&self.settings, self.stock()))
    }

    pub(super) fn can_write(&self, state: &State) -> bool {
        self.settings.compare != Compare::Trees && state.added.len() < ADDED_MAX
    }

    /// All actions without a free argument.
    fn menu(&self, state: &State) -> Vec<Action> {
        let mut menu = Vec::new();
        self.actions(state, &mut menu);
        self.by_hand(state, &mut menu);
        menu
    }

    /// Whether another request or batch arrives by itself.
    fn has_more(&self, state: &State) -> bool {
        match &state.disks.0 {
            Disks::Shop(_) => {
                state.arrived < self.settings.requests && self.settings.total_weight() > 0
            }
            Disks::Trees(trees) => trees.orders.len() < self.settings.orders.into(),
        }
    }

    /// Draws a topic by the mix, or none for a write.
    fn draw_topic(&self, cx: &mut Cx<'_, Self>) -> Option<Topic> {
        let mut rest = self.settings.total_weight();
        let nth = self.settings.mix().into_iter().map(u32::from).position(|weight| {
            rest -= weight;
            weight > 0 && cx.chance(TOPIC, weight, weight + rest)
        });
        Topic::ALL.get(nth?).copied()
    }

    /// Draws the position of the order that a question is about. Among many orders a search takes it as given.
    fn draw_subject(
        &self,
        luck: &mut u64,
        topic: Topic,
        count: usize,
        cx: &mut Cx<'_, Self>,
    ) -> usize {
        if self.settings.orders <= SEARCHED_ORDERS {
            return if topic == Topic::Sum { 0 } else { cx.choose(SUBJECT, count as u32) as usize };
        }
        *luck = keyed(*luck, 0, topic as u64, 0);
        below(*luck, count as u64) as usize
    }

    fn ask(&self, state: &mut State, topic: Topic, is_about_newest: bool, cx: &mut Cx<'_, Self>) {
        let count = state.order_count();
        let position = if is_about_newest {
            count - 1
        } else {
            self.draw_subject(&mut state.luck, topic, count, cx)
        };
        self.ask_about(state, topic, position, cx);
    }

    fn ask_about(&self, state: &mut State, topic: Topic, position: usize, cx: &mut Cx<'_, Self>) {
        let Disks::Shop(shop) = &state.disks.0 else { return };
        let Some(&about) = shop.orders.get(position) else {
            state.latest.0 = None;
            return cx.tell(Fact::Unknown(position as u16 + 1));
        };
        let asked = shop.ask(&self.settings, Question { topic, about });
        state.answers.0 += 1;
        tell(state, Fact::Asked(Rc::new(asked)), cx);
    }

    fn write(&self, state: &mut State, mistake: Mistake, cx: &mut Cx<'_, Self>) {
        let has_room = self.can_write(state);
        let (Disks::Shop(shop), true) = (&mut state.disks.0, has_room) else { return };
        let variant = cx.choose(VARIANT, VARIANTS) as u8;
        let written =
            Rc::make_mut(shop).write(&Settings { mistake, ..self.settings.clone() }, variant);
        state.added.push((variant, written.skips_indexes));
        tell(state, Fact::Written(Rc::new(written)), cx);
    }

    fn next(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        state.arrived += 1;
        let pause = if let Disks::Trees(trees) = &mut state.disks.0 {
            let position = cx.choose(SUBJECT, trees.next_count(&self.settings) as u32) as usize;
            let batch = Rc::make_mut(trees).batch(&self.settings, position);
            state.answers.0 += 1;
            tell(state, Fact::Batch(Rc::new(batch)), cx);
            BATCH_PAUSE
        } else {
            match self.draw_topic(cx) {
                Some(topic) => self.ask(state, topic, false, cx),
                None => self.write(state, self.settings.mistake, cx),
            }
            REQUEST_PAUSE
        };
        if self.has_more(state) {
            cx.after(pause, Event::Next);
        }
    }
}

fn tell(state: &mut State, fact: Fact, cx: &mut Cx<'_, Databases>) {
    state.is_fresh = false;
    state.latest.0 = Some(fact.clone());
    cx.tell(fact);
}

impl Model for Databases {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const BUDGETS: &'static [Allowance] =
        &[Allowance { budget: WRITES, label: "new orders", limit: 4 }];
    const MESSAGES: bool = false;
    const METRICS: &'static [Metric<Self>] = metrics::METRICS;

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn seeded(&self, seed: u64) -> Option<Self> {
        Some(Databases { seed, ..self.clone() })
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let disks = match self.settings.compare {
            Compare::Trees => Disks::Trees(Rc::new(Trees::new(&self.settings))),
            _ => Disks::Shop(self.stock().clone()),
        };
        let state = State {
            arrived: 0,
            added: Vec::new(),
            is_fresh: false,
            luck: self.seed,
            opened: None,
            disks: Aside(disks),
            latest: Aside(None),
            answers: Aside(0),
        };
        let first = self.has_more(&state).then_some((FIRST_PAUSE, Event::Next));
        (state, first.into_iter().collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match event {
            Event::Next => self.next(state, cx),
            Event::LookBack => self.ask(state, Topic::Customer, true, cx),
        }
    }

    fn class(&self, _: &Event) -> Class {
        Class::Timer
    }

    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(self.can_write(state).then_some(Action::Write));
        if self.settings.compare != Compare::Trees {
            out.extend(Topic::ALL.iter().copied().map(Action::Ask));
        }
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.extend(self.can_write(state).then_some(Action::Import));
        if self.settings.compare == Compare::Stores {
            out.push(Action::Open(None));
            out.extend(Layout::ALL.iter().map(|layout| Action::Open(Some(*layout))));
        }
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match action {
            Action::About(..) => self.settings.compare != Compare::Trees,
            _ => self.menu(state).contains(action),
        }
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        Action::about(text)
            .or_else(|| self.menu(state).into_iter().find(|it| self.write_action(it) == text))
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        match action {
            Action::Ask(topic) => self.ask(state, topic, state.is_fresh, cx),
            Action::Write => {
                self.write(state, self.settings.mistake, cx);
                state.is_fresh = true;
            }
            Action::Import => {
                self.write(state, Mistake::ForgottenIndex, cx);
                cx.after_once(Span::millis(2_000), Event::LookBack);
            }
            Action::Open(layout) => state.opened = layout,
            Action::About(topic, id) => self.ask_about(state, topic, usize::from(id) - 1, cx),
        }
        // The mix waits, so that the user has time to see the result.
        if cx.cancel(&Event::Next) {
            cx.after(Span::millis(8_000), Event::Next);
        }
    }

    fn price(&self, action: &Action) -> Option<Budget> {
        (*action == Action::Write).then_some(WRITES)
    }

    fn is_random_fault(&self, _: &Action) -> bool {
        false
    }

    fn say(&self, fact: &Fact) -> Said {
        words::say(&self.settings, fact)
    }

    fn name_event(&self, event: &Event) -> String {
        if *event == Event::Next { "next request" } else { "the customer asks" }.to_owned()
    }

    fn name_action(&self, action: &Action) -> String {
        words::name(*action)
    }

    fn write_action(&self, action: &Action) -> String {
        match action {
            Action::Ask(topic) => ["ask-", topic.name()].concat(),
            Action::Write => "write".to_owned(),
            Action::Import => "import".to_owned(),
            Action::Open(layout) => ["open-", layout.map_or("all", Layout::name)].concat(),
            Action::About(topic, id) => format!("{}:{id}", topic.name()),
        }
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        metrics::figures(self, state)
    }
}
