//! The usual driver: the lab's own, with further actions and with notes on the user's requests.
//!
//! Events, facts, properties and diagrams are the lab's, so its picture can be drawn from the same frame.

use super::{Driver, frame};
use crate::Lab;
use kernel::chart::{NodeStatus, Place, Sign};
use kernel::event_queue::Lane;
use kernel::law::{Bag, Change, Holds, Test};
use kernel::outline::Row;
use kernel::{Class, Cx, Figure, Frame, Law, Machine, Model, Said, Search, Span, nested};
use std::fmt::Debug;
use std::hash::Hash;

type State<X> = <<X as Extension>::Lab as Model>::State;
type Event<X> = <<X as Extension>::Lab as Model>::Event;
type Fact<X> = <<X as Extension>::Lab as Model>::Fact;
type LabAction<X> = <<X as Extension>::Lab as Model>::Action;

/// What a lab's model gains in *Play*. The value is the added state, such as the user's latest key.
pub trait Extension: Clone + Default + Eq + Hash + Debug + 'static {
    /// The lab's own model.
    type Lab: Lab;
    /// The added actions.
    type Action: Clone + Ord + Hash + Debug;

    /// The lab's model for these values of its parameters.
    ///
    /// # Errors
    /// When the values do not go together.
    fn build(params: &[i64]) -> Result<Self::Lab, String> {
        Self::Lab::build(params, None)
    }

    /// The first state, and the first events.
    fn start(model: &Self::Lab) -> (State<Self>, Vec<(Span, Event<Self>)>) {
        model.start()
    }

    /// The added actions that are possible now and have a button without a field.
    fn actions(&self, _model: &Self::Lab, _state: &State<Self>, _out: &mut Vec<Self::Action>) {}

    /// Whether an action of the lab's own stays on offer.
    fn keeps(_action: &LabAction<Self>) -> bool {
        true
    }

    /// Whether an added action is possible now.
    fn accepts(&self, model: &Self::Lab, state: &State<Self>, action: &Self::Action) -> bool;

    /// Does an added action, by calling the lab's rules.
    fn on_action(
        &mut self,
        model: &Self::Lab,
        state: &mut State<Self>,
        action: Self::Action,
        cx: &mut Cx<'_, Self::Lab>,
    );

    /// Lets an event happen.
    fn on_event(
        &mut self,
        model: &Self::Lab,
        state: &mut State<Self>,
        event: Event<Self>,
        cx: &mut Cx<'_, Self::Lab>,
    ) {
        model.on_event(state, event, cx);
    }

    /// Takes note of a fact. The state is that after the step.
    fn observe(&mut self, _model: &Self::Lab, _state: &State<Self>, _fact: &Fact<Self>) {}

    /// See [`Model::reword`].
    fn reword(&self, _state: &State<Self>, text: String) -> String {
        text
    }

    /// What the button of an added action says.
    fn name(action: &Self::Action) -> String;

    /// An added action as a link carries it.
    fn write(action: &Self::Action) -> String;

    /// Reads what [`Extension::write`] wrote.
    fn read(text: &str) -> Option<Self::Action>;

    /// The picture in one or two sentences.
    fn summary(&self, model: &Self::Lab, state: &State<Self>) -> String {
        model.summary(state)
    }

    /// The picture.
    #[cfg(feature = "view")]
    fn stage(&self, _frame: &Frame<'_, Self::Lab>, _scene: &crate::view::Scene) -> yew::Html {
        yew::Html::default()
    }
}

/// A lab's model with an [`Extension`].
#[derive(Clone)]
pub struct Extended<X: Extension>(X::Lab);

/// An action of such a model.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Either<L, A> {
    /// One of the lab's own.
    Lab(L),
    /// An added one.
    Added(A),
}

/// The lab's frame and the added state of a machine with this extension.
pub fn extended<X: Extension>(machine: &dyn Machine) -> Option<(Frame<'_, X::Lab>, &X)> {
    frame::<Extended<X>>(machine).map(|frame| split(&frame))
}

fn split<'a, X: Extension>(frame: &Frame<'a, Extended<X>>) -> (Frame<'a, X::Lab>, &'a X) {
    let Frame { model, state: (state, added), event_queue, now, step, recent } = *frame;
    (Frame { model: &model.0, state, event_queue, now, step, recent }, added)
}

impl<X: Extension> Extended<X> {
    /// A law is a function without an environment, so each place in the lab's list needs a function of its own.
    #[rustfmt::skip]
    const PLACES: &'static [Law<Self>] = &[
        Self::law::<0>(), Self::law::<1>(), Self::law::<2>(), Self::law::<3>(), Self::law::<4>(),
        Self::law::<5>(), Self::law::<6>(), Self::law::<7>(), Self::law::<8>(), Self::law::<9>(),
        Self::law::<10>(), Self::law::<11>(), Self::law::<12>(), Self::law::<13>(), Self::law::<14>(),
        Self::law::<15>(), Self::law::<16>(), Self::law::<17>(), Self::law::<18>(), Self::law::<19>(),
    ];

    const fn law<const NTH: usize>() -> Law<Self> {
        let laws = <X::Lab as Model>::LAWS;
        let law = &laws[if NTH < laws.len() { NTH } else { 0 }];
        let test = match law.test {
            Test::State(_) => {
                Test::State(|model: &Self, state, bag| model.of_state(NTH, state, bag))
            }
            Test::Step(_) => Test::Step(|model: &Self, change| model.of_step(NTH, change)),
            Test::Told(_) => {
                Test::Told(|model: &Self, state, facts| model.of_told(NTH, state, facts))
            }
        };
        Law { name: law.name, kind: law.kind, test }
    }

    fn of_state(&self, nth: usize, state: &(State<X>, X), bag: &Bag<'_, Event<X>>) -> Holds {
        let Test::State(test) = <X::Lab as Model>::LAWS[nth].test else { return Ok(()) };
        test(&self.0, &state.0, bag)
    }

    fn of_step(&self, nth: usize, Change { before, after, facts }: &Change<'_, Self>) -> Holds {
        let Test::Step(test) = <X::Lab as Model>::LAWS[nth].test else { return Ok(()) };
        test(&self.0, &Change { before: &before.0, after: &after.0, facts })
    }

    fn of_told(&self, nth: usize, state: &(State<X>, X), facts: &[Fact<X>]) -> Holds {
        let Test::Told(test) = <X::Lab as Model>::LAWS[nth].test else { return Ok(()) };
        test(&self.0, &state.0, facts)
    }

    /// Takes a step, and shows its facts to the extension.
    fn step(
        &self,
        (state, added): &mut (State<X>, X),
        cx: &mut Cx<'_, Self>,
        take: impl FnOnce(&mut X, &mut State<X>, &mut Cx<'_, X::Lab>),
    ) {
        let before = nested::told(cx).len();
        take(added, state, &mut nested::cx(cx, &self.0));
        nested::told(cx)[before..].iter().for_each(|fact| added.observe(&self.0, state, fact));
    }
}

impl<X: Extension> Model for Extended<X> {
    type State = (State<X>, X);
    type Event = Event<X>;
    type Action = Either<LabAction<X>, X::Action>;
    type Fact = Fact<X>;

    const VERSION: u32 = <X::Lab as Model>::VERSION;
    const LAWS: &'static [Law<Self>] = Self::PLACES.split_at(<X::Lab as Model>::LAWS.len()).0;
    const MESSAGES: bool = <X::Lab as Model>::MESSAGES;
    const STEP_COST: u64 = <X::Lab as Model>::STEP_COST;

    fn search(&self) -> Search {
        self.0.search()
    }

    fn seeded(&self, seed: u64) -> Option<Self> {
        self.0.seeded(seed).map(Extended)
    }

    fn start(&self) -> (Self::State, Vec<(Span, Event<X>)>) {
        let (state, events) = X::start(&self.0);
        ((state, X::default()), events)
    }

    fn on_event(&self, state: &mut Self::State, event: Event<X>, cx: &mut Cx<'_, Self>) {
        self.step(state, cx, |added, state, cx| added.on_event(&self.0, state, event, cx));
    }

    fn on_action(&self, state: &mut Self::State, action: Self::Action, cx: &mut Cx<'_, Self>) {
        self.step(state, cx, |added, state, cx| match action {
            Either::Lab(action) => self.0.on_action(state, action, cx),
            Either::Added(action) => added.on_action(&self.0, state, action, cx),
        });
    }

    fn actions(&self, (state, added): &Self::State, out: &mut Vec<Self::Action>) {
        let (mut first, mut own) = (Vec::new(), Vec::new());
        added.actions(&self.0, state, &mut first);
        self.0.actions(state, &mut own);
        self.0.by_hand(state, &mut own);
        out.extend(first.into_iter().map(Either::Added));
        out.extend(own.into_iter().filter(X::keeps).map(Either::Lab));
    }

    fn accepts(&self, (state, added): &Self::State, action: &Self::Action) -> bool {
        match action {
            Either::Lab(action) => X::keeps(action) && self.0.accepts(state, action),
            Either::Added(action) => added.accepts(&self.0, state, action),
        }
    }

    fn name_action(&self, action: &Self::Action) -> String {
        match action {
            Either::Lab(action) => self.0.name_action(action),
            Either::Added(action) => X::name(action),
        }
    }

    fn write_action(&self, action: &Self::Action) -> String {
        match action {
            Either::Lab(action) => self.0.write_action(action),
            Either::Added(action) => X::write(action),
        }
    }

    fn read_action(&self, state: &Self::State, text: &str) -> Option<Self::Action> {
        let own = || self.0.read_action(&state.0, text).map(Either::Lab);
        X::read(text).map(Either::Added).or_else(own)
    }

    fn aim(&self, action: &Self::Action) -> Option<Place> {
        if let Either::Lab(action) = action { self.0.aim(action) } else { None }
    }

    fn class(&self, event: &Event<X>) -> Class {
        self.0.class(event)
    }

    fn lane(&self, event: &Event<X>) -> Option<Lane> {
        self.0.lane(event)
    }

    fn calm(&self, state: &Self::State) -> bool {
        self.0.calm(&state.0)
    }

    fn say(&self, fact: &Fact<X>) -> Said {
        self.0.say(fact)
    }

    fn reword(&self, (state, added): &Self::State, text: String) -> String {
        added.reword(state, text)
    }

    fn name_event(&self, event: &Event<X>) -> String {
        self.0.name_event(event)
    }

    fn figures(&self, state: &Self::State) -> Vec<Figure> {
        self.0.figures(&state.0)
    }

    fn nodes(&self, state: &Self::State) -> Vec<String> {
        self.0.nodes(&state.0)
    }

    fn node_status(&self, state: &Self::State, node: u8) -> NodeStatus {
        self.0.node_status(&state.0, node)
    }

    fn place(&self, event: &Event<X>) -> Option<Place> {
        self.0.place(event)
    }

    fn caption(&self, event: &Event<X>) -> String {
        self.0.caption(event)
    }

    fn sign(&self, fact: &Fact<X>) -> Option<Sign> {
        self.0.sign(fact)
    }

    fn outline(&self, state: &Self::State) -> Vec<Row> {
        self.0.outline(&state.0)
    }
}

impl<X: Extension> Driver for Extended<X> {
    const BY_CLOCK: bool = false;

    fn build(params: &[i64]) -> Result<Self, String> {
        X::build(params).map(Extended)
    }

    fn summary(&self, (state, added): &Self::State) -> String {
        added.summary(&self.0, state)
    }

    fn concerns(&self, law: &str) -> bool {
        self.0.concerns(law)
    }

    fn warning(&self, (state, _): &Self::State, law: &str) -> Option<String> {
        self.0.warning(state, law)
    }

    #[cfg(feature = "view")]
    fn stage(frame: &Frame<'_, Self>, scene: &crate::view::Scene) -> yew::Html {
        let (frame, added) = split(frame);
        added.stage(&frame, scene)
    }
}
