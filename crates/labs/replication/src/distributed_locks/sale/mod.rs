//! Seats are sold by hand: a buyer comes only when the user sends it, for the user's seat, and tries once.

mod play;
#[cfg(test)]
mod tests;

pub(super) use play::PLAY;

use super::messages::{Action, Event, Fact, Who};
use super::model::{Cx, State};
use super::rules::{Lock, Mistake, OneSeat, Phase, Scope, Wants};
use kernel::{Model, NodeStatus, Span};
use lab_kit::Lab;
use lab_kit::play::Extension;

/// So many seats have room in one row on a phone.
const SEATS: u8 = 10;
const A: Who = Who(0);
const B: Who = Who(1);

/// Who comes for a seat, and what happens to the first buyer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Plot {
    Alone(Who),
    /// Buyer B comes just after A.
    Race,
    /// Buyer A pauses while it pays, and B comes meanwhile.
    Pause,
    /// Buyer A crashes while it pays, and B comes one TTL later.
    Crash,
}

/// Each plot with its word in links.
const PLOTS: [(Plot, &str); 5] = [
    (Plot::Alone(A), "buy-a"),
    (Plot::Alone(B), "buy-b"),
    (Plot::Race, "buy-both"),
    (Plot::Pause, "buy-pause"),
    (Plot::Crash, "buy-crash"),
];

/// The user's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Order {
    pub plot: Plot,
    pub seat: u8,
}

impl Order {
    /// The buyer who comes first.
    pub fn first(self) -> Who {
        if let Plot::Alone(who) = self.plot { who } else { A }
    }
}

/// What became of a buyer's attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum End {
    Sold,
    Resold,
    Rejected,
    Taken,
    Refused,
    Crashed,
}

/// The latest order, and what has come of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Sale {
    pub order: Option<Order>,
    /// For A and for B.
    pub ends: [Option<End>; 2],
    /// Buyer B has yet to come.
    is_b_due: bool,
    /// What buyer A has yet to suffer.
    fault: Option<Action>,
    /// The lock of the first buyer has expired.
    has_expired: bool,
    /// Buyer B has waited for a row lock.
    has_queued: bool,
}

impl Sale {
    /// Whether no buyer is at work or on its way.
    pub fn is_over(&self, state: &State) -> bool {
        !self.is_b_due && state.buyers.iter().all(|it| it.phase == Phase::Idle)
    }

    /// The first free seat from that of the latest order on. A fault needs a buyer who gets to pay.
    fn free_seat(&self, state: &State) -> Option<u8> {
        let from = self.order.map_or(7, |it| it.seat);
        (from..=SEATS).chain(1..from).find(|it| state.seats[usize::from(*it) - 1].owners.is_empty())
    }
}

impl Extension for Sale {
    type Lab = OneSeat;
    type Action = Order;

    fn build(params: &[i64]) -> Result<OneSeat, String> {
        Ok(OneSeat {
            buyers: 2,
            seats: SEATS,
            scope: Scope::Seat,
            wants: Wants::Same,
            pausing: 0,
            cron: 0,
            partitioned: false,
            mistake: Mistake::None,
            ..OneSeat::build(params, None)?
        })
    }

    fn start(model: &OneSeat) -> (State, Vec<(Span, Event)>) {
        (model.start().0, Vec::new())
    }

    fn actions(&self, _: &OneSeat, state: &State, out: &mut Vec<Order>) {
        let seat = self.free_seat(state).filter(|_| self.is_over(state));
        out.extend(seat.map(|seat| Order { plot: Plot::Crash, seat }));
    }

    /// The lab's faults would mostly meet buyers who have nothing to do.
    fn keeps(_: &Action) -> bool {
        false
    }

    fn accepts(&self, _: &OneSeat, state: &State, _: &Order) -> bool {
        self.is_over(state)
    }

    fn on_action(&mut self, model: &OneSeat, state: &mut State, order: Order, cx: &mut Cx) {
        let (soon, after_expiry) = (Span::secs(1), Span::secs(model.lifetime + 1));
        let expires = !matches!(model.lock, Lock::None | Lock::Row);
        let (wait, fault) = match order.plot {
            Plot::Alone(_) => (None, None),
            Plot::Race => (Some(soon), None),
            Plot::Pause => {
                let outlasts = expires && model.pause > model.lifetime + 1;
                (Some(if outlasts { after_expiry } else { soon }), Some(Action::Pause { who: A }))
            }
            Plot::Crash => (Some(after_expiry), Some(Action::Crash { who: A })),
        };
        *self = Sale { order: Some(order), is_b_due: wait.is_some(), fault, ..Sale::default() };
        state.buyer(A).node_status = NodeStatus::Up;
        model.want(state, order.first(), vec![order.seat], cx);
        wait.into_iter().for_each(|wait| cx.after(wait, Event::Come { who: B }));
    }

    fn on_event(&mut self, model: &OneSeat, state: &mut State, event: Event, cx: &mut Cx) {
        if let (Event::Come { who }, Some(order)) = (&event, self.order) {
            self.is_b_due = false;
            return model.want(state, *who, vec![order.seat], cx);
        }
        model.on_event(state, event, cx);
        if let Some(fault) = self.fault.take_if(|_| state.buyer(A).phase == Phase::Paying) {
            model.on_action(state, fault, cx);
        }
        // Only the user lets a buyer try again.
        cx.cancel_where(|it| matches!(it, Event::Come { who } if *who == A || !self.is_b_due));
    }

    fn observe(&mut self, _: &OneSeat, _: &State, fact: &Fact) {
        let (who, end) = match *fact {
            Fact::Sold { who, .. } => (who, End::Sold),
            Fact::Resold { who, .. } => (who, End::Resold),
            Fact::Rejected { who } => (who, End::Rejected),
            Fact::Taken { who, .. } => (who, End::Taken),
            Fact::Refused { who } | Fact::Late { who } => (who, End::Refused),
            Fact::Crashed { who } => (who, End::Crashed),
            Fact::Expired { who, .. } => {
                self.has_expired |= self.order.is_some_and(|it| it.first() == who);
                return;
            }
            Fact::Queued { .. } => {
                self.has_queued = true;
                return;
            }
            _ => return,
        };
        self.ends[usize::from(who.0)] = Some(end);
    }

    /// Only the user lets a buyer try again.
    fn reword(&self, _: &State, text: String) -> String {
        text.replace(", and will retry", ", and gives up")
    }

    fn name(&Order { plot, seat }: &Order) -> String {
        match plot {
            Plot::Alone(who) => format!("{who:?} buys seat {seat}"),
            Plot::Race => format!("A and B both want seat {seat}"),
            Plot::Pause => format!("Pause A while it pays for seat {seat}"),
            Plot::Crash => format!("Crash A while it pays for seat {seat}"),
        }
    }

    fn write(order: &Order) -> String {
        let word = PLOTS.iter().find(|it| it.0 == order.plot).map_or("", |it| it.1);
        format!("{word} {}", order.seat)
    }

    fn read(text: &str) -> Option<Order> {
        let (word, seat) = text.split_once(' ')?;
        Some(Order { plot: PLOTS.iter().find(|it| it.1 == word)?.0, seat: read_seat(seat)? })
    }

    #[cfg(feature = "view")]
    fn stage(&self, frame: &kernel::Frame<'_, OneSeat>, scene: &lab_kit::view::Scene) -> yew::Html {
        super::view::sale::stage(self, frame, scene)
    }
}

fn read_seat(text: &str) -> Option<u8> {
    text.parse().ok().filter(|seat| (1..=SEATS).contains(seat))
}
