//! The order that the picture follows: how each of its steps and compensations stands.

use crate::cluster::{Envelope, Event, Fact, Node};
use crate::saga::coordinator::Phase;
use crate::saga::journal::{Mark, Record};
use crate::saga::properties::{coordinator, is_half_done, ledger, numbers, store};
use crate::saga::protocol::{Message, Timer};
use crate::saga::rules::{Mistake, Sagas};
use crate::saga::words::name_progress;
use crate::shop::view::board::Remark;
use crate::shop::view::{Shown, Source};
use crate::shop::{COORDINATOR, Number, Outcome, Row, Service};
use widgets::diagram::Colour;

/// One order at all services.
pub(super) struct Chain {
    /// Its number; zero before the first.
    pub order: Number,
    /// Its dish, where that is known.
    pub dish: Option<Row>,
    /// What its customer was told.
    pub answer: Option<Outcome>,
    /// What the coordinator does next.
    pub phase: Option<Phase>,
    /// The coordinator's latest record of it.
    pub logged: Option<String>,
    /// By service.
    pub links: Vec<Link>,
    /// Another order that was refused for lack of what this one had, and where.
    pub misled: Option<(Number, Node)>,
}

/// The order at one service.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Link {
    pub step: Step,
    pub undo: Undo,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step {
    NotAsked,
    Asked,
    Done,
    DoneTwice,
    /// Answered as done, but not on the service's disk.
    Unwritten,
    Refused,
    /// Done, and then compensated.
    Undone,
    /// Compensated before it was done.
    Tombstoned,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Undo {
    NotNeeded,
    /// Needed, and not yet at its service.
    Due,
    /// Sent without effect, and it will be resent.
    Unanswered,
    /// Lost, and it will not be resent.
    Lost,
    /// It arrived before its step, and was forgotten.
    Early,
    /// It has had its effect, after being sent so many times.
    Done(usize),
}

impl Chain {
    pub fn of(source: &Source<'_, Sagas>, shown: &Shown) -> Chain {
        let (model, state) = (source.cluster, source.state);
        let shop = &model.protocol.shop;
        let half = numbers(model, state).into_iter().find(|it| is_half_done(model, state, *it));
        let oldest = half.unwrap_or_else(|| source.followed(shown));
        // Two orders by hand overlap to show what the second sees of the first.
        let is_watched = shop.pace_ms == 0 && state.is_calm() && is_moving(source, oldest);
        let order = source.own(shown).filter(|_| !is_watched).unwrap_or(oldest);
        let logged = ledger(state).sagas.iter().find(|saga| saga.order.number == order);
        let known = coordinator(state)
            .and_then(|coordinator| coordinator.saga(order))
            .map(|saga| &saga.progress);
        let phase = known.or(logged).map(|progress| progress.phase);
        let steps: Vec<Step> =
            shop.services().map(|node| step(source, order, node, phase)).collect();
        let is_cancelled = matches!(phase, Some(Phase::Undoing(_) | Phase::Ended(Outcome::Abort)))
            || steps
                .iter()
                .any(|step| matches!(step, Step::Refused | Step::Undone | Step::Tombstoned));
        let link = |(node, step): (Node, &Step)| {
            let undo = match step {
                Step::Undone | Step::Tombstoned => Undo::Done(undos_sent(source, order, node)),
                Step::Done | Step::DoneTwice if is_cancelled => undo(source, order, node),
                _ => Undo::NotNeeded,
            };
            Link { step: *step, undo }
        };
        let misled = shop.services().find_map(|node| {
            let store = store(state, node);
            store.step(order).filter(|step| step.misled > 0)?;
            let other = store.steps.iter().rfind(|step| step.mark == Mark::Refused)?;
            Some((other.order.number, node))
        });
        Chain {
            order,
            dish: logged.map(|saga| saga.order.dish).or_else(|| source.dish(order)),
            answer: source.answer(order),
            phase,
            logged: logged.map(|progress| name_progress(&model.protocol, progress)),
            links: shop.services().zip(&steps).map(link).collect(),
            misled,
        }
    }

    /// Whether every step is done.
    pub fn is_done(&self) -> bool {
        self.links.iter().all(|link| link.step.is_done())
    }

    /// Whether the order was cancelled, and no step stays done.
    pub fn is_undone(&self) -> bool {
        let has_failed =
            |link: &Link| matches!(link.step, Step::Refused | Step::Undone | Step::Tombstoned);
        self.links.iter().any(has_failed) && !self.links.iter().any(|link| link.step.is_done())
    }

    /// How the order stands as a whole, where there is something to say.
    pub fn verdict(&self) -> Option<Remark> {
        let unit = |is_so: &dyn Fn(&Link) -> bool| {
            self.links.iter().position(is_so).map(|nth| Service::ALL[nth].unit())
        };
        let taken = unit(&|link| link.step.is_done());
        let missing = unit(&|link| !link.step.is_done());
        let (colour, words) = if let Some(unit) = unit(&|link| link.step == Step::DoneTwice) {
            (Colour::Lost, ["Done twice: one order has taken a second ", unit].concat())
        } else if let Some(unit) = unit(&|link| matches!(link.undo, Undo::Lost | Undo::Early)) {
            (Colour::Lost, ["Half done for ever: the ", unit, " never comes back"].concat())
        } else if let (Some(taken), Some(missing)) = (taken, missing) {
            let words = match self.misled {
                Some((other, _)) => format!("Half done, and order {other} sees it"),
                None => ["Half done: the ", taken, " is taken, the ", missing, " is not"].concat(),
            };
            // On the way forward, half done is no fault.
            let is_forward = self.misled.is_none()
                && matches!(self.phase, Some(Phase::Doing(_)))
                && self.links.iter().all(|link| link.undo == Undo::NotNeeded);
            (if is_forward { Colour::Ink } else { Colour::Lost }, words)
        } else if self.is_done() {
            (Colour::Ok, "All done: every step is committed".to_owned())
        } else if self.is_undone() {
            let was_resent = self.links.iter().any(|link| matches!(link.undo, Undo::Done(2..)));
            let how =
                if was_resent { "the compensation was resent" } else { "nothing stays taken" };
            (Colour::Wait, ["All undone: ", how].concat())
        } else {
            return None;
        };
        Some((colour, words))
    }
}

impl Step {
    pub fn is_done(self) -> bool {
        matches!(self, Step::Done | Step::DoneTwice)
    }
}

/// Whether such a message is on its way to a node.
fn travels(source: &Source<'_, Sagas>, node: Node, is_it: &dyn Fn(&Message) -> bool) -> bool {
    let mut events = source
        .scheduled
        .iter()
        .map(|scheduled_event| scheduled_event.event)
        .chain(&source.state.held);
    events.any(|event| matches!(event, Event::Arrive(it) if it.to == node && is_it(&it.message)))
}

/// Whether an order is on its way to the coordinator, or has not ended there.
fn is_moving(source: &Source<'_, Sagas>, order: Number) -> bool {
    let saga = coordinator(source.state).and_then(|coordinator| coordinator.saga(order));
    saga.is_some_and(|saga| !matches!(saga.progress.phase, Phase::Ended(_)))
        || travels(source, COORDINATOR, &|message| message.number() == order)
}

fn step(source: &Source<'_, Sagas>, order: Number, node: Node, phase: Option<Phase>) -> Step {
    let store = store(source.state, node);
    let Some(step) = store.step(order) else {
        let is_do = |message: &Message| matches!(message, Message::Do(it, _) if it.number == order);
        let is_asked = travels(source, node, &is_do) || phase == Some(Phase::Doing(node));
        // A service forgets an order that has ended, and the answer tells how.
        let answer = source.answer(order).filter(|_| order < store.low_watermark);
        let was_undone = source.facts().any(|fact| {
            matches!(fact, Fact::Forced(at, Record::Undone(it, _)) if (*at, it.number) == (node, order))
        });
        let counts_as_done = phase == Some(Phase::Ended(Outcome::Commit))
            || matches!(phase, Some(Phase::Doing(next)) if next > node);
        return match answer {
            Some(Outcome::Commit) => Step::Done,
            _ if was_undone => Step::Undone,
            _ if counts_as_done && order >= store.low_watermark => Step::Unwritten,
            _ if is_asked => Step::Asked,
            _ => Step::NotAsked,
        };
    };
    match (step.mark, step.taken) {
        (Mark::Taken(_), 0 | 1) => Step::Done,
        (Mark::Taken(_), _) => Step::DoneTwice,
        (Mark::Refused, _) => Step::Refused,
        (Mark::Undone(_), 0) => Step::Tombstoned,
        (Mark::Undone(_), _) => Step::Undone,
    }
}

fn is_undo(message: &Message, order: Number) -> bool {
    matches!(message, Message::Undo(it) if it.number == order)
}

fn undos_sent(source: &Source<'_, Sagas>, order: Number, node: Node) -> usize {
    let is_it = |sent: &Envelope<Sagas>| sent.to == node && is_undo(&sent.message, order);
    source.facts().filter(|fact| matches!(fact, Fact::Sent(sent) if is_it(sent))).count()
}

/// The compensation of a step that is done, in an order that is cancelled.
fn undo(source: &Source<'_, Sagas>, order: Number, node: Node) -> Undo {
    let is_written = |record| matches!(record, Record::Undone(it, _) if it.number == order);
    let is_coming = travels(source, node, &|message| is_undo(message, order))
        || source.state.server(node).unwritten.iter().any(|it| is_written(it.record));
    if is_coming || undos_sent(source, order, node) == 0 {
        return Undo::Due;
    }
    let is_retry = |event: &Event<Sagas>| match event {
        Event::Timer(_, Timer::Retry(it) | Timer::LastRetry(it)) => *it == order,
        _ => false,
    };
    // A server that restarts resends it, too.
    let is_resent = !source.state.is_calm()
        || !source.cluster.protocol.errs(Mistake::OneTry)
            && source.scheduled.iter().any(|scheduled_event| is_retry(scheduled_event.event));
    let has_arrived = source.facts().any(
        |fact| matches!(fact, Fact::Arrived(it) if it.to == node && is_undo(&it.message, order)),
    );
    match (is_resent, has_arrived) {
        (true, _) => Undo::Unanswered,
        (false, true) => Undo::Early,
        (false, false) => Undo::Lost,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::saga::Saga;
    use crate::shop::view::tests::{act, first, one_order};
    use kernel::World;

    fn until(world: &mut World<Saga>, is_so: impl Fn(&Chain) -> bool) -> Chain {
        first(world, |frame| {
            let source = Source::alone(frame, String::new());
            Some(Chain::of(&source, &source.shown())).filter(&is_so)
        })
    }

    #[test]
    fn the_chain_follows_the_latest_order_of_the_user() {
        for pace_ms in [0, 300] {
            let mut world = one_order(&[("order-every", pace_ms), ("at-once", 4)]);
            act(&mut world, "crash 2");
            until(&mut world, |chain| chain.links[0].step.is_done());
            act(&mut world, "order ramen");
            act(&mut world, "order tacos");
            let chain = until(&mut world, |_| true);
            assert!(chain.order > 1 && chain.dish == Some(1) && !chain.links[0].step.is_done());
        }
    }

    #[test]
    fn a_refused_step_turns_the_chain_back() {
        let mut world = one_order(&[("riders", 0)]);
        let refused = until(&mut world, |chain| chain.links[1].step == Step::Refused);
        assert_eq!(refused.links[0], Link { step: Step::Done, undo: Undo::Due });
        assert!(refused.verdict().is_some_and(|(_, words)| words.starts_with("Half done:")));
        let undone = until(&mut world, Chain::is_undone);
        assert_eq!(undone.links[0], Link { step: Step::Undone, undo: Undo::Done(1) });
        assert_eq!(undone.links[1].undo, Undo::NotNeeded);
    }
}
