//! The rules of a run by hand: two equal replicas, whose repair begins only when the user compares them.

use super::model::{Entry, Event, Merkle, State};
use kernel::{Aside, Cx};
use lab_kit::play::ByHand;

/// The values of the keys. With so few, every hash can be read.
const VALUES: [u32; 8] = [20, 35, 41, 57, 62, 76, 83, 94];
pub const KEYS: u32 = VALUES.len() as u32;

/// What such a run remembers of the user's comparisons.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Comparison {
    is_repairing: bool,
    /// The keys that differed when A last sent keys, as they were then.
    overwritten: Aside<Vec<Entry>>,
}

impl State {
    /// The first state of a run by hand.
    pub(super) fn first_by_hand() -> State {
        State { by_hand: ByHand::new(Comparison::default()), ..State::holding(&VALUES) }
    }

    /// Whether the user may begin a repair.
    pub(super) fn can_compare(&self) -> bool {
        self.by_hand.get().is_some_and(|it| !it.is_repairing)
    }

    /// The entries that the user's latest repair has overwritten.
    #[cfg(feature = "view")]
    pub(super) fn overwritten(&self) -> &[Entry] {
        self.by_hand.get().map_or(&[], |it| &it.overwritten.0)
    }
}

impl Merkle {
    /// A step of a repair that the user has begun.
    pub(super) fn repair_by_hand(&self, state: &mut State, event: Event, cx: &mut Cx<'_, Self>) {
        if let Some(comparison) = state.by_hand.get_mut().filter(|_| event == Event::Keys) {
            comparison.overwritten.0 =
                state.entries.iter().copied().filter(Entry::differs).collect();
        }
        self.repair(state, event, cx);
        if let Some(comparison) = state.by_hand.get_mut() {
            // A write to idle replicas would begin the next repair.
            comparison.is_repairing = !std::mem::take(&mut state.is_idle);
        }
    }
}
