//! A driver: a model that drives a lab's rules one request at a time.
//!
//! It has a script or state of its own, such as the step at which a login waits. The lab's last parameter chooses it:
//! see [`Play::by_hand_params`](super::Play::by_hand_params).

use super::frame;
use kernel::machine::ActionOffer;
use kernel::world::Searcher;
use kernel::{FaultRates, Machine, Model, Recipe, World};

/// A model that stands in for a lab's own in *Play*.
pub trait Driver: Model {
    /// Whether it compares durations, so that a request is shown by the clock and not event by event.
    const BY_CLOCK: bool = true;

    /// The model of these values of all the lab's parameters.
    ///
    /// # Errors
    /// When the values do not go together.
    fn build(params: &[i64]) -> Result<Self, String>;

    /// The picture in one or two sentences.
    fn summary(&self, state: &Self::State) -> String;

    /// See [`Lab::concerns`](crate::Lab::concerns).
    fn concerns(&self, _law: &str) -> bool {
        true
    }

    /// See [`Lab::warning`](crate::Lab::warning).
    fn warning(&self, _state: &Self::State, _law: &str) -> Option<String> {
        None
    }

    /// The picture.
    #[cfg(feature = "view")]
    fn stage(_frame: &kernel::Frame<'_, Self>, _scene: &crate::view::Scene) -> yew::Html {
        yew::Html::default()
    }
}

type Build = fn(&Recipe) -> Result<Box<dyn Machine>, String>;

/// A [`Driver`] without its type.
#[derive(Clone, Copy, Debug)]
pub struct AnyDriver {
    pub(crate) build: Build,
    pub(crate) summary: fn(&dyn Machine) -> Option<String>,
    pub(crate) menu: fn(&dyn Machine) -> Option<Vec<ActionOffer>>,
    pub(crate) concerns: fn(&dyn Machine, &str) -> bool,
    pub(crate) warning: fn(&dyn Machine, &str) -> Option<String>,
    pub(super) goes_by_clock: fn(&dyn Machine) -> bool,
    #[cfg(feature = "view")]
    pub(crate) stage: fn(&dyn Machine, &crate::view::Scene) -> Option<yew::Html>,
}

impl AnyDriver {
    /// That of a model.
    pub const fn of<M: Driver>() -> AnyDriver {
        AnyDriver {
            build: |recipe| Ok(Box::new(world(M::build(&recipe.params)?, recipe.seed))),
            summary: |machine| frame::<M>(machine).map(|it| it.model.summary(it.state)),
            menu: super::menu::<M>,
            concerns: |machine, law| frame::<M>(machine).is_none_or(|it| it.model.concerns(law)),
            warning: |machine, law| {
                frame::<M>(machine).and_then(|it| it.model.warning(it.state, law))
            },
            goes_by_clock: |machine| M::BY_CLOCK && frame::<M>(machine).is_some(),
            #[cfg(feature = "view")]
            stage: |machine, scene| Some(M::stage(&World::frame(machine, scene.now)?, scene)),
        }
    }
}

/// A world that only runs. Naming its search would load that with the picture.
pub fn world<M: Model>(model: M, seed: u64) -> World<M> {
    let unsearched: Searcher = |_, _, _| unreachable!("this world only runs");
    World::searched_by(model, seed, FaultRates::default(), unsearched)
}
