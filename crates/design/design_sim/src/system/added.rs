//! State that only some designs use.

use std::hash::{Hash, Hasher};

/// A value that enters a link's fingerprint only when it differs from its default. So a design that never touches the
/// value keeps its links. The default leaves a gap, by which a search knows which of several such values is set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Added<T>(pub T);

impl<T: Default + PartialEq + Hash> Hash for Added<T> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        if self.0 == T::default() {
            hasher.write(&[]);
        } else {
            // The mark keeps the value apart from the next field of a state that lacks it.
            (u64::MAX - 1, &self.0).hash(hasher);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::system::call::Retries;
    use kernel::{Class, Cx, Fingerprint, Law, Model, Search, Span, check};

    type State = (Added<u8>, Added<u8>, Retries);

    const LAW: &str = "The second state is never reached";

    /// A model that goes from one state to another.
    #[derive(Clone)]
    struct Transition([State; 2]);

    impl Model for Transition {
        type State = State;
        type Event = ();
        type Action = ();
        type Fact = ();

        const LAWS: &'static [Law<Self>] = &[Law::always(LAW, |model: &Self, state: &State, _| {
            if *state == model.0[1] { Err("it is reached".into()) } else { Ok(()) }
        })];

        fn search(&self) -> Search {
            Search::Untimed
        }

        fn start(&self) -> (State, Vec<(Span, ())>) {
            (self.0[0], vec![(Span::secs(1), ())])
        }

        fn on_event(&self, state: &mut State, (): (), cx: &mut Cx<'_, Self>) {
            *state = self.0[1];
            cx.after(Span::secs(1), ());
        }

        fn class(&self, (): &()) -> Class {
            Class::Timer
        }

        fn actions(&self, _: &State, _: &mut Vec<()>) {}
        fn on_action(&self, _: &mut State, (): (), _: &mut Cx<'_, Self>) {}
    }

    #[test]
    fn a_search_tells_states_apart_that_links_do_not() {
        let first = (Added(1), Added(0), Retries(0));
        for second in [(Added(0), Added(1), Retries(0)), (Added(1), Added(0), Retries(256))] {
            assert_eq!(Fingerprint::of(&first), Fingerprint::of(&second));
            check(Transition([first, second])).assert_broken(LAW);
        }
    }
}
