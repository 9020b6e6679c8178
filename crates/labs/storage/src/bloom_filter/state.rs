//! What the server holds, what an observer has recorded, and what the picture remembers.

use super::filter::{AnyFilter, Snapshot};
use super::messages::Fact;
use super::names::{Name, Names};
use kernel::{Aside, Cx, Model};
use std::rc::Rc;

/// The changes of so many slots are remembered.
const CHANGES_MAX: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct State {
    pub filter: Rc<AnyFilter>,
    pub database: Names,
    /// The sign-up that each writer has begun.
    pub writes: [Option<Write>; 2],
    pub visits: u64,
    /// The two names of a large filter that are on the menu. They share a slot.
    pub pair: Option<[Name; 2]>,
    /// The names whose sign-up was acknowledged, and whose removal was not. Only the laws read it.
    pub acknowledged: Names,
    pub tally: Aside<Tally>,
    pub recent: Aside<Recent>,
}

/// A sign-up that is under way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Write {
    pub name: Name,
    /// What its writer has read, and will write back. An atomic OR needs no copy.
    pub copy: Snapshot,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Tally {
    pub replies: u64,
    /// The free names that the filter was asked about.
    pub free: u64,
    pub false_positives: u64,
}

#[derive(Clone, Debug, Default)]
pub struct Recent {
    /// The name of the latest step, and what happened to it.
    pub step: Option<(Name, Step)>,
    /// The latest change of each slot, oldest first.
    pub changes: Vec<Change>,
    /// The latest sign-up that wrote an old copy over newer bits.
    pub stale: Option<Write>,
    /// Whether a mistake has lowered a slot, so that taken names may be called free.
    pub is_damaged: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Asked,
    Began,
    Added,
    Removed,
}

/// A change of a slot, and the name whose sign-up or removal made it.
#[derive(Clone, Debug)]
pub struct Change {
    pub slot: u32,
    pub from: u8,
    pub to: u8,
    pub name: Name,
    pub step: Step,
}

impl State {
    /// Tells a fact, of which the observer takes note.
    pub fn tell<M: Model<Fact = Fact>>(&mut self, fact: Fact, cx: &mut Cx<'_, M>) {
        match &fact {
            Fact::SignedUp { name } => self.acknowledged.set(name, true),
            Fact::Removed { name } => self.acknowledged.set(name, false),
            Fact::Cleared { .. } | Fact::Wrapped { .. } | Fact::Overwritten { .. } => {
                self.recent.0.is_damaged = true
            }
            _ => {}
        }
        cx.tell(fact);
    }

    /// Edits the filter within some slots, and remembers the changes. Says whether a slot went down.
    pub fn edit(
        &mut self,
        name: &Name,
        step: Step,
        slots: Vec<u32>,
        edit: &dyn Fn(&mut AnyFilter),
    ) -> bool {
        let before: Snapshot =
            slots.into_iter().map(|slot| (slot, self.filter.get(slot))).collect();
        edit(Rc::make_mut(&mut self.filter));
        let (Recent { changes, step: latest, .. }, mut is_lowered) = (&mut self.recent.0, false);
        for (slot, from) in before {
            let to = self.filter.get(slot);
            if to != from {
                is_lowered |= to < from;
                changes.retain(|change| change.slot != slot);
                changes.push(Change { slot, from, to, name: name.clone(), step });
            }
        }
        changes.drain(..changes.len().saturating_sub(CHANGES_MAX));
        *latest = Some((name.clone(), step));
        is_lowered
    }

    pub fn is_being_written(&self, name: &Name) -> bool {
        self.writes.iter().flatten().any(|write| write.name == *name)
    }
}
