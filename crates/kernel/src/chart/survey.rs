//! What a chart needs to know of a world after each step, without the model's types.

use super::{NodeStatus, Place, Sign};
use crate::model::{Class, Model, Said};
use crate::time::Time;
use crate::world::World;

/// A world between two steps, as a chart sees it.
#[derive(Clone, Debug, Default)]
pub struct Survey {
    /// The scheduled event that the next step brings, where no hand and no random fault comes first.
    pub next: Option<u64>,
    /// What is scheduled and has a place, in no order.
    pub scheduled: Vec<Placed>,
    /// What random fault injection lost as the last step sent it.
    pub lost: Vec<Placed>,
    /// How each node stands.
    pub node_status: Vec<NodeStatus>,
    /// What the last step told.
    pub told: Vec<(Option<Sign>, Said)>,
}

/// A scheduled event that has a place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placed {
    /// Its number.
    pub number: u64,
    /// When it was scheduled.
    pub born: Time,
    /// When it is due.
    pub due: Time,
    /// Where it happens.
    pub place: Place,
    /// Whether it is a timer.
    pub is_timer: bool,
    /// In a few words; empty where the number was known before.
    pub caption: String,
}

/// Surveys a world. Scheduled events up to number `known` get no caption: the caller has it already.
/// The world keeps what random fault injection loses from now on.
pub(crate) fn survey<M: Model>(world: &mut World<M>, known: Option<u64>) -> Survey {
    let lost = world.core.lost.replace(Vec::new()).unwrap_or_default();
    let World { model, state, core, .. } = &*world;
    let placed = |scheduled: &crate::event_queue::Scheduled<M::Event>| {
        let place = model.place(&scheduled.event)?;
        let is_new = known.is_none_or(|known| scheduled.number > known);
        Some(Placed {
            number: scheduled.number,
            born: scheduled.born,
            due: scheduled.due,
            place,
            is_timer: model.class(&scheduled.event) == Class::Timer,
            caption: if is_new {
                model.reword(&world.state, model.caption(&scheduled.event))
            } else {
                String::new()
            },
        })
    };
    let nodes = 0..model.nodes(state).len().min(usize::from(u8::MAX)) as u8;
    Survey {
        next: world.next_scheduled(),
        scheduled: core.event_queue.iter().filter_map(placed).collect(),
        lost: lost.iter().filter_map(placed).collect(),
        node_status: nodes.map(|node| model.node_status(state, node)).collect(),
        told: world
            .told_last()
            .map(|fact| {
                let said = model.say(fact);
                let mut sign = model.sign(fact);
                if let Some(Sign::Lost { caption, .. }) = &mut sign {
                    *caption = model.reword(state, std::mem::take(caption));
                }
                (sign, Said { text: model.reword(state, said.text), ..said })
            })
            .collect(),
    }
}
