//! What became of the things of one shop over time.
//!
//! The state tells what holds now, and the latest facts what came before.

use crate::cluster::{Fact, Node, Period};
use crate::commit_protocols::model::{CommitRace, PerShop, Shop};
use crate::commit_protocols::racer::Racer;
use crate::saga::journal::Mark;
use crate::shop::{CustomerFact, Number, Outcome, outcomes, served};
use crate::{saga, three_phase_commit, two_phase_commit};
use kernel::{Frame, Time};

/// How a thing stands. A later one is drawn over an earlier one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd)]
pub(super) enum Held {
    /// Free again after an abort.
    Released,
    /// Free again after a compensation.
    PutBack,
    /// Not to be had.
    Refused,
    Taken,
    /// Taken, while another part of the order is not.
    HalfDone,
    Locked,
    /// Locked by a service that has voted yes.
    InDoubt,
}

/// A time during which a service's thing stood so for an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Bar {
    pub node: Node,
    pub order: Number,
    pub held: Held,
    pub from: Time,
    /// `None` while it lasts.
    pub until: Option<Time>,
}

/// One shop.
pub(super) struct Lane {
    pub name: &'static str,
    pub bars: Vec<Bar>,
    /// The latest order, and its answer.
    pub latest: Option<(Number, Option<Outcome>)>,
    /// An order that some servers have committed, and others aborted.
    pub split: Option<Number>,
    pub sent: u64,
}

/// What news say of a thing.
type Change = Option<(Number, Held)>;

fn settled(number: Number, outcome: Outcome) -> Change {
    Some((number, if outcome == Outcome::Commit { Held::Taken } else { Held::Released }))
}

/// The lanes of two-phase commit, three-phase commit and the saga.
pub(super) fn lanes(frame: &Frame<'_, CommitRace>) -> [Lane; 3] {
    let services = frame.model.two.protocol.shop.services;
    let (mut two, mut three, mut steps) = (Vec::new(), Vec::new(), Vec::new());
    let known = frame.recent.front().map_or(frame.now, |told| told.at);
    for told in frame.recent {
        match &told.fact {
            PerShop::Two(fact) => read(&mut two, told.at, fact, |news| match *news {
                two_phase_commit::protocol::ProtocolFact::Settled(number, it) => {
                    settled(number, it)
                }
                two_phase_commit::protocol::ProtocolFact::Lacking(it, _) => {
                    Some((it, Held::Refused))
                }
                _ => None,
            }),
            PerShop::Three(fact) => read(&mut three, told.at, fact, |news| match *news {
                three_phase_commit::protocol::ProtocolFact::Settled(number, it) => {
                    settled(number, it)
                }
                three_phase_commit::protocol::ProtocolFact::Lacking(it, _) => {
                    Some((it, Held::Refused))
                }
                _ => None,
            }),
            PerShop::Saga(fact) => {
                if let Fact::Protocol(node, saga::protocol::ProtocolFact::Took(order, _)) = *fact {
                    (1..node).for_each(|node| recall(&mut steps, node, order, known));
                }
                read(&mut steps, told.at, fact, |news| match *news {
                    saga::protocol::ProtocolFact::Took(number, _) => Some((number, Held::HalfDone)),
                    saga::protocol::ProtocolFact::Refused(number, _) => {
                        Some((number, Held::Refused))
                    }
                    saga::protocol::ProtocolFact::PutBack { number, .. } => {
                        Some((number, Held::PutBack))
                    }
                    _ => None,
                });
                if let Fact::Protocol(node, saga::protocol::ProtocolFact::Took(order, _)) = *fact
                    && node == services
                {
                    (1..=node)
                        .for_each(|node| change(&mut steps, node, order, Held::Taken, told.at));
                }
            }
        }
    }
    let state = frame.state;
    let sagas = &state.saga.state;
    for node in 1..=services {
        for step in &saga::store(sagas, node).steps {
            let order = step.order.number;
            if matches!(step.mark, Mark::Taken(_))
                && saga::is_half_done(&frame.model.saga, sagas, order)
            {
                let noted = sagas.lasting.0.iter().find(|it| node == 1 && it.number == order);
                recall(&mut steps, node, order, noted.map_or(known, |it| it.since.min(known)));
            }
        }
    }
    [
        Lane::of(&state.two, two, services),
        Lane::of(&state.three, three, services),
        Lane::of(&state.saga, steps, services),
    ]
}

/// Adds a step of a half-done saga that was done before the latest facts.
fn recall(bars: &mut Vec<Bar>, node: Node, order: Number, from: Time) {
    if !bars.iter().any(|bar| (bar.node, bar.order) == (node, order)) {
        bars.push(Bar { node, order, held: Held::HalfDone, from, until: None });
    }
}

/// Adds what a fact tells to the bars of its shop.
fn read<P: Racer>(
    bars: &mut Vec<Bar>,
    at: Time,
    fact: &Fact<P>,
    of: fn(&P::ProtocolFact) -> Change,
) {
    if let Some(CustomerFact::Placed(next)) = served(fact) {
        // How an order has ended is shown until the next is placed.
        for bar in bars.iter_mut().filter(|bar| bar.held != Held::HalfDone) {
            let was_latest = bar.order.wrapping_add(1) == next.number;
            bar.until = bar.until.or(Some(if was_latest { at } else { bar.from }));
        }
    }
    match fact {
        Fact::Lasted(node, stretch @ (Period::Locked | Period::InDoubt), order, span) => {
            let from = Time::from_micros(at.as_micros().saturating_sub(span.as_micros()));
            let (node, order) = (*node, *order);
            bars.push(Bar { node, order, held: held(*stretch), from, until: Some(at) });
            let has_ended = |bar: &Bar| (bar.node, bar.order, bar.until) == (node, order, None);
            if *stretch == Period::Locked && !bars.iter().any(has_ended) {
                change(bars, node, order, Held::Released, at);
            }
        }
        Fact::Protocol(node, news) => {
            if let Some((order, held)) = of(news) {
                change(bars, *node, order, held, at);
            }
        }
        _ => {}
    }
}

fn change(bars: &mut Vec<Bar>, node: Node, order: Number, held: Held, at: Time) {
    for bar in bars.iter_mut().filter(|bar| (bar.node, bar.order) == (node, order)) {
        bar.until = bar.until.or(Some(at));
    }
    bars.retain(|bar| bar.until != Some(bar.from));
    bars.push(Bar { node, order, held, from: at, until: None });
}

fn held(stretch: Period) -> Held {
    match stretch {
        Period::Locked => Held::Locked,
        Period::InDoubt => Held::InDoubt,
        Period::HalfDone => Held::HalfDone,
    }
}

impl Lane {
    /// Adds the locks that are held, however long ago they were taken.
    fn of<P: Racer>(shop: &Shop<P>, mut bars: Vec<Bar>, services: u8) -> Lane {
        for lasting in shop.state.lasting.0.iter().filter(|it| it.stretch != Period::HalfDone) {
            let (node, order, held) = (lasting.node, lasting.number, held(lasting.stretch));
            bars.push(Bar { node, order, held, from: lasting.since, until: None });
        }
        let is_split = |order: &Number| {
            let reached = |node| outcomes::reached(&shop.state.history.0, *order, node);
            let has = |outcome| (0..=services).any(|node| reached(node) == Some(outcome));
            has(Outcome::Commit) && has(Outcome::Abort)
        };
        let orders = &shop.score.0.orders;
        // An order that ends after the next was placed only leaves a mark.
        let latest = orders.last().map(|(order, _)| *order);
        for bar in
            bars.iter_mut().filter(|bar| bar.held <= Held::Taken && Some(bar.order) != latest)
        {
            bar.until = bar.until.or(Some(bar.from));
        }
        Lane {
            name: P::NAME,
            bars: kernel::order::sorted(bars, |bar| (bar.held as u64, bar.from.as_micros())),
            latest: orders.last().copied(),
            split: orders.iter().map(|(order, _)| *order).rfind(is_split),
            sent: shop.state.tally.0.sent,
        }
    }

    /// How a service's thing stands now, if an order has to do with it.
    pub fn present(&self, node: Node) -> Option<Held> {
        self.bars.iter().rfind(|bar| bar.node == node && bar.until.is_none()).map(|bar| bar.held)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shop::view::tests::{first, one_order};
    use lab_kit::guide::{Go, Look, Stop};

    /// All coordinators crash after the votes.
    const CRASH: &[Go] = &[
        Go::From(
            "services=3&order-every=0&refusals=0&back-after=0&patience=0&seed=3&cues=Sorder%20ramen",
        ),
        Go::Said("3PC: Delivery*votes yes"),
        Go::Do("crash 0"),
        Go::Said("3PC*has aborted"),
        Go::Said("3PC*has aborted"),
        Go::Said("3PC*has aborted"),
        Go::Said("2PC*is in doubt"),
    ];

    #[test]
    fn without_a_rider_only_the_saga_takes_the_dish() {
        let mut world = one_order::<CommitRace>(&[("riders", 0)]);
        let [two, three, saga] = first(&mut world, |frame| {
            Some(lanes(frame)).filter(|lanes| lanes[2].present(1) == Some(Held::PutBack))
        });
        let of_dish = |lane: &Lane| -> Vec<Held> {
            lane.bars.iter().filter(|bar| bar.node == 1).map(|bar| bar.held).collect()
        };
        assert_eq!(of_dish(&two), [Held::Released, Held::Locked]);
        assert!(!of_dish(&three).contains(&Held::Taken));
        assert_eq!(of_dish(&saga), [Held::PutBack, Held::HalfDone]);
    }

    #[test]
    fn what_holds_now_is_shown_after_its_facts_are_forgotten() {
        let entry = lab_kit::testing::entry::<CommitRace>();
        let (mut run, _) = Stop::reach(entry, &[Stop::new(CRASH, Look::Stage, "")]).unwrap();
        run.advance(Time::from_micros(2_000_000), u64::MAX);
        let frame = kernel::World::<CommitRace>::frame(run.machine(), run.machine().now()).unwrap();
        let forgetful = Frame { recent: &Default::default(), ..frame };
        let dishes = lanes(&forgetful).map(|lane| lane.present(1));
        assert_eq!(dishes, [Some(Held::InDoubt), None, Some(Held::HalfDone)]);
    }
}
