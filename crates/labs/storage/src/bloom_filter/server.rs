//! The server's rules: it answers for a name, signs one up, and removes one.

use super::filter::AnyFilter;
use super::injected_fault::sharers;
use super::messages::Fact;
use super::names::{MEMBER_PREFIX, MEMBERS, Name, Names, Numbered};
use super::params::{BloomFilter, Kind, Mistake};
use super::state::{State, Step, Write};
use bloom::Key;
use kernel::Aside;
use std::rc::Rc;

/// So many free names are put to a large filter at each visit, so that rare false positives add up soon.
const TESTS: u32 = 100;

impl BloomFilter {
    /// The state before the first step.
    pub(super) fn first_state(&self) -> State {
        let (taken, mistake) = (self.settings.taken_at_start(), self.settings.mistake);
        let mut state = State {
            filter: Rc::new(AnyFilter::new(&self.settings)),
            database: Names::first(taken),
            writes: [None, None],
            visits: 0,
            pair: None,
            acknowledged: Names::first(taken),
            tally: Aside::default(),
            recent: Aside::default(),
        };
        let named = taken.min(MEMBERS.len() as u32);
        for name in (0..named).map(Name::member) {
            let key = self.key(&name);
            state.edit(&name, Step::Added, self.slots_of(&state, &name), &|filter| {
                filter.insert(key, mistake)
            });
        }
        let (filter, mut name) =
            (Rc::make_mut(&mut state.filter), Numbered::new(MEMBER_PREFIX, named.into()));
        for _ in named..taken {
            filter.insert(Key::seeded(name.bytes(), self.seed), mistake);
            name.advance();
        }
        state.recent.0.step = None;
        if self.settings.is_crowd() {
            state.recent.0.changes.clear();
            state.pair = sharers(self, &state);
        }
        state
    }

    /// Makes a new filter of the names in the database.
    pub(super) fn rebuild(&self, state: &mut State) -> Fact {
        let mut filter = AnyFilter::new(&self.settings);
        state.database.iter().for_each(|name| filter.insert(self.key(&name), Mistake::None));
        (state.filter, state.recent) = (Rc::new(filter), Aside::default());
        Fact::Rebuilt
    }

    pub(super) fn slots_of(&self, state: &State, name: &Name) -> Vec<u32> {
        state.filter.slots_of(self.key(name))
    }

    /// The reply to the question whether a name is free.
    pub(super) fn reply(&self, state: &State, name: Name) -> Fact {
        if !state.filter.contains(self.key(&name)) {
            Fact::Free { name }
        } else if self.settings.mistake == Mistake::TrustFilter {
            Fact::Trusted { name }
        } else if state.database.has(&name) {
            Fact::Taken { name }
        } else {
            Fact::FalsePositive { name }
        }
    }

    pub(super) fn ask(&self, state: &mut State, name: Name) -> Fact {
        let (reply, tally) = (self.reply(state, name.clone()), &mut state.tally.0);
        tally.replies += 1;
        if !state.database.has(&name) {
            tally.free += 1;
            tally.false_positives += u64::from(!matches!(reply, Fact::Free { .. }));
        }
        state.recent.0.step = Some((name, Step::Asked));
        reply
    }

    /// Counts the false positives among further free names. No typed name has a capital letter.
    pub(super) fn test(&self, state: &mut State) -> Fact {
        let (filter, mut wrong) = (&*state.filter, 0);
        let mut name = Numbered::new("Guest", state.visits * u64::from(TESTS));
        for _ in 0..TESTS {
            wrong += u32::from(filter.contains(Key::seeded(name.bytes(), self.seed)));
            name.advance();
        }
        state.tally.0.free += u64::from(TESTS);
        state.tally.0.false_positives += u64::from(wrong);
        Fact::Tested { free: TESTS, wrong }
    }

    /// The first half of a sign-up.
    pub(super) fn begin(&self, state: &State, name: Name) -> Write {
        let copies = self.settings.mistake == Mistake::NoAtomicOr;
        let copy = copies.then(|| state.filter.read_words(self.key(&name), self.settings.width()));
        Write { name, copy: copy.unwrap_or_default() }
    }

    /// The second half of a sign-up.
    pub(super) fn finish(&self, state: &mut State, write: Write) -> Vec<Fact> {
        let (name, mistake) = (write.name.clone(), self.settings.mistake);
        let (key, mut slots) = (self.key(&name), self.slots_of(state, &name));
        slots.extend(write.copy.iter().map(|(slot, _)| slot));
        let is_lowered = state.edit(&name, Step::Added, slots, &|filter| {
            filter.write_back(&write.copy);
            filter.insert(key, mistake);
        });
        state.database.set(&name, true);
        let mut facts = vec![Fact::SignedUp { name: name.clone() }];
        if is_lowered && mistake == Mistake::Wrap {
            facts.push(Fact::Wrapped { name });
        } else if is_lowered {
            state.recent.0.stale = Some(write);
            facts.push(Fact::Overwritten { name });
        }
        facts
    }

    pub(super) fn remove(&self, state: &mut State, name: Name, mistake: Mistake) -> Vec<Fact> {
        let (key, slots) = (self.key(&name), self.slots_of(state, &name));
        state.database.set(&name, false);
        let is_lowered =
            state.edit(&name, Step::Removed, slots, &|filter| filter.remove(key, mistake));
        let cleared = (is_lowered && self.settings.kind != Kind::Counting)
            .then(|| Fact::Cleared { name: name.clone() });
        [Fact::Removed { name }].into_iter().chain(cleared).collect()
    }
}
