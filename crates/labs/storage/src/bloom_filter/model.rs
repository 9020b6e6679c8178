//! The model: visitors, writers and user actions at the server.

use super::messages::{Action, Event, Fact};
use super::names::Name;
use super::params::{BloomFilter, Kind, Mistake};
use super::state::{State, Step};
use super::{injected_fault, play, properties, rates};
use kernel::{Class, Cx, Figure, Law, Model, Row, Said, Search, Span};

/// The time between two visitors.
const BEAT: Span = Span::millis(1_500);
/// The time that one of two writers takes: the next sign-up begins within it.
const WRITE: Span = Span::millis(3_000);
/// The time for which visitors leave the picture to a user who has acted.
const PAUSE: Span = Span::millis(4_500);
/// One of so many visitors asks for a name that has signed up.
const ROUND: u64 = 4;
/// The free names on the menu, where names are taken from the start.
const STRANGERS: u64 = 4;

impl Model for BloomFilter {
    type State = State;
    type Event = Event;
    type Action = Action;
    type Fact = Fact;

    const LAWS: &'static [Law<Self>] = properties::LAWS;
    const MESSAGES: bool = false;
    const MEASURED_FIGURES: &'static [&'static str] = &[rates::COUNTED, rates::MEMORY];

    fn search(&self) -> Search {
        Search::Untimed
    }

    fn seeded(&self, seed: u64) -> Option<Self> {
        Some(self.with_seed(seed))
    }

    fn start(&self) -> (State, Vec<(Span, Event)>) {
        let first = self.settings.visitors.then_some((Span::millis(500), Event::Visit));
        (self.first_state(), first.into_iter().collect())
    }

    fn on_event(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        match event {
            Event::Visit => self.visit(state, cx),

            Event::Write { writer } => {
                let Some(write) = state.writes[usize::from(writer - 1)].take() else { return };
                self.finish(state, write).into_iter().for_each(|fact| state.tell(fact, cx));
            }
        }
    }

    fn on_action(&self, state: &mut State, action: Action, cx: &mut Cx<'_, Self>) {
        if cx.cancel(&Event::Visit) {
            cx.after(PAUSE, Event::Visit);
        }
        match action {
            Action::Ask(name) => cx.tell(self.ask(state, name)),
            Action::SignUp(name) => self.sign_up(state, name, cx),
            Action::Remove(name) => {
                self.remove(state, name, self.settings.mistake)
                    .into_iter()
                    .for_each(|fact| state.tell(fact, cx));
            }
            Action::RemoveSharer => self.remove_sharer(state, cx),
            Action::Rebuild => cx.tell(self.rebuild(state)),
            Action::RemoveFree(name) => {
                cx.tell(Fact::NotRemoved { name: name.clone() });
                cx.tell(self.ask(state, name));
            }
        }
    }

    /// A search keeps a copy of the filter in each state, so only two names of a large filter come and go.
    fn actions(&self, state: &State, out: &mut Vec<Action>) {
        let settings = &self.settings;
        let members = (0..if settings.is_crowd() { 0 } else { settings.names }).map(Name::member);
        let offer = |name: Name| {
            let change = self.toggle(state, name.clone());
            [Some(Action::Ask(name)), self.accepts(state, &change).then_some(change)]
                .into_iter()
                .flatten()
        };
        out.extend(members.chain(state.pair.iter().flatten().cloned()).flat_map(offer));
        if settings.taken_at_start() > 0 {
            out.extend((0..STRANGERS).map(|nth| Action::Ask(Name::stranger(nth))));
        }
        out.extend(self.sharer.map(Name::member).into_iter().flat_map(offer));
    }

    fn by_hand(&self, state: &State, out: &mut Vec<Action>) {
        out.push(Action::RemoveSharer);
        out.extend(state.recent.0.is_damaged.then_some(Action::Rebuild));
    }

    fn accepts(&self, state: &State, action: &Action) -> bool {
        match action {
            Action::Ask(_) | Action::RemoveSharer | Action::Rebuild => true,
            Action::RemoveFree(name) => !state.database.has(name),
            Action::SignUp(name) => {
                let is_free = !state.database.has(name) && !state.is_being_written(name);
                is_free && state.database.has_room_for(name) && state.writes.contains(&None)
            }
            Action::Remove(name) => state.database.has(name) && state.database.has_room_for(name),
        }
    }

    fn class(&self, event: &Event) -> Class {
        event.about()
    }

    fn say(&self, fact: &Fact) -> Said {
        fact.about().said(fact.words())
    }

    fn name_event(&self, event: &Event) -> String {
        event.words()
    }

    fn name_action(&self, action: &Action) -> String {
        action.words()
    }

    fn write_action(&self, action: &Action) -> String {
        action.text()
    }

    fn read_action(&self, state: &State, text: &str) -> Option<Action> {
        Action::read(text).or_else(|| play::read_action(state, text))
    }

    fn figures(&self, state: &State) -> Vec<Figure> {
        rates::figures(self, &state.tally.0)
    }

    fn outline(&self, state: &State) -> Vec<Row> {
        let filter = &*state.filter;
        let slots = (0..filter.slots().min(64))
            .filter_map(|slot| char::from_digit(filter.get(slot).into(), 16));
        vec![
            Row::new(
                "Filter",
                if filter.slots() > 64 { "begins with" } else { "is" },
                slots.collect::<String>(),
            ),
            Row::new("Database", "names", state.database.count().to_string()),
        ]
    }
}

impl BloomFilter {
    /// The removal of a taken name, or the sign-up of a free one.
    pub(super) fn toggle(&self, state: &State, name: Name) -> Action {
        if state.database.has(&name) { Action::Remove(name) } else { Action::SignUp(name) }
    }

    /// The first visitors sign up, and all later ones ask.
    fn visit(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let names = u64::from(self.settings.names);
        let Some(nth) = state.visits.checked_sub(names - u64::from(self.settings.taken_at_start()))
        else {
            return self.visit_to_sign_up(state, cx);
        };
        let name = match nth % ROUND {
            0 => Name::member((nth / ROUND % names) as u32),
            _ => Name::stranger(nth - nth / ROUND - 1),
        };
        cx.tell(self.ask(state, name));
        if self.settings.is_crowd() {
            cx.tell(self.test(state));
        }
        state.visits += 1;
        cx.after(BEAT, Event::Visit);
    }

    fn visit_to_sign_up(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let name = Name::member(state.visits as u32);
        state.visits += u64::from(state.writes.contains(&None));
        if self.accepts(state, &Action::SignUp(name.clone())) {
            self.sign_up(state, name, cx);
        }
        // The next visitor waits until busy writers are done.
        let is_last = state.visits == u64::from(self.settings.names);
        let waits = !state.writes.contains(&None) || is_last && state.writes != [None, None];
        cx.after(if waits { PAUSE } else { BEAT }, Event::Visit);
    }

    fn sign_up(&self, state: &mut State, name: Name, cx: &mut Cx<'_, Self>) {
        let write = self.begin(state, name.clone());
        if self.settings.writers == 1 {
            return self.finish(state, write).into_iter().for_each(|fact| state.tell(fact, cx));
        }
        let writer = if state.writes[0].is_none() { 1 } else { 2 };
        state.recent.0.step = Some((name.clone(), Step::Began));
        cx.tell(if write.copy.is_empty() {
            Fact::Began { writer, name }
        } else {
            Fact::Copied { writer, name }
        });
        state.writes[usize::from(writer - 1)] = Some(write);
        cx.after(WRITE, Event::Write { writer });
    }

    /// Clears the bits of a name, or lowers its counters, and asks for another. Both sign up first, if they must.
    fn remove_sharer(&self, state: &mut State, cx: &mut Cx<'_, Self>) {
        let Some([leaves, stays]) = injected_fault::sharers(self, state) else {
            return cx.tell(Fact::NoneShared);
        };
        for name in [&leaves, &stays] {
            if !state.database.has(name) {
                let write = self.begin(state, name.clone());
                self.finish(state, write).into_iter().for_each(|fact| state.tell(fact, cx));
            }
        }
        let mistake = if self.settings.kind == Kind::Counting {
            self.settings.mistake
        } else {
            Mistake::ClearBits
        };
        self.remove(state, leaves, mistake).into_iter().for_each(|fact| state.tell(fact, cx));
        cx.tell(self.ask(state, stays));
    }
}
