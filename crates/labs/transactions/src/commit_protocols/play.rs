//! The first steps of *Play*: order a dish in all three shops, and crash their coordinators. The choices that follow
//! are in `fix.rs`.

use super::model::{CommitRace, PerShop, Shop, Yours};
use super::racer::Racer;
use crate::cluster::{Action, Event, Fact, Period, Power, Protocol, State};
use crate::shop::outcomes::reached;
use crate::shop::play::{self, Answer, named, stocked_order_until};
use crate::shop::{self, COORDINATOR, CustomerFact, Number, Order, served};
use crate::two_phase_commit::rules::TwoPhase;
use crate::{saga, three_phase_commit};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "your-shop",
    script: Some("one-order"),
    param: "detector",
    buttons: &["order ramen", "order tacos"],
    outcome,
    refusal,
    fault,
    repair: play::REPAIR,
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The coordinators crash when every service has voted yes, in both shops that vote.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let shop = script.frame::<CommitRace>()?.model.two.protocol.shop;
    let all = usize::from(shop.services);
    stocked_order_until::<CommitRace>(script, &shop, |frame| {
        in_doubt(&frame.state.two.state) == all && in_doubt(&frame.state.three.state) == all
    })?;
    script.act("crash 0")?;
    Some("Crash the coordinators".to_owned())
}

fn plain_fault(lab: &CommitRace, state: &super::model::State) -> Option<Action<TwoPhase>> {
    let is_up = |node: &u8| state.two.state.server(*node).power != Power::Down;
    let mut nodes = std::iter::once(COORDINATOR).chain(lab.two.protocol.shop.services());
    nodes.find(is_up).map(Action::Crash)
}

fn in_doubt<P: Protocol>(state: &State<P>) -> usize {
    state.lasting.0.iter().filter(|it| it.stretch == Period::InDoubt).count()
}

/// The facts of two-phase commit, the newest first. Orders and faults are the same in the other shops.
fn shared_facts<'a>(
    frame: &Frame<'a, CommitRace>,
) -> impl Iterator<Item = &'a Fact<TwoPhase>> + use<'a> {
    facts(frame).filter_map(|fact| if let PerShop::Two(fact) = fact { Some(fact) } else { None })
}

/// The latest order, while it is open or a fact names it.
pub(super) fn latest_order(frame: &Frame<'_, CommitRace>) -> Option<Order> {
    let customers = play::customers(&frame.state.two.state)?;
    Some(play::latest(customers, shared_facts(frame))?.0)
}

/// What one shop has made of the latest order.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    /// It had too many open orders to take this one.
    TurnedAway,
    HalfDone,
    Blocked,
    Answered(shop::Outcome),
    /// Without an answer. All services may have ended it alike.
    Unanswered(Answer),
}

impl Fate {
    /// The words before and after the order.
    fn words(self) -> (&'static str, &'static str) {
        use shop::Outcome::{Abort, Commit};
        match self {
            Fate::TurnedAway => ("had no room for", ""),
            Fate::HalfDone => ("left", " half done"),
            Fate::Blocked => ("blocks", ", and keeps its locks"),
            Fate::Answered(Commit) => ("committed", ""),
            Fate::Answered(Abort) => ("aborted", ""),
            Fate::Unanswered(Some(Commit)) => ("committed", ", unconfirmed"),
            Fate::Unanswered(Some(Abort)) => ("aborted", ", and released its locks"),
            Fate::Unanswered(None) => ("has not answered", ""),
        }
    }
}

/// One shop with its latest order.
struct ShopStatus {
    number: Number,
    fate: Fate,
    has_settled: bool,
    /// For how many milliseconds the order had its dish locked.
    locked_ms: Option<u64>,
    has_compensated: bool,
}

/// `facts` come newest first. `is_taken` is false where the shop did not take the order that the others got.
fn shop_status<P: Racer>(
    shop: &Shop<P>,
    events: &[&Event<P>],
    facts: &[&Fact<P>],
    is_taken: bool,
) -> ShopStatus {
    let state = &shop.state;
    let (number, answer) = shop.score.0.orders.last().copied().unwrap_or_default();
    let services = 1..state.servers.len() as u8 - 1;
    let result = |node| reached(&state.history.0, number, node);
    let has = |outcome| (COORDINATOR..services.end).any(|node| result(node) == Some(outcome));
    let fate = if !is_taken {
        Fate::TurnedAway
    } else if has(shop::Outcome::Commit) && has(shop::Outcome::Abort) {
        Fate::HalfDone
    } else if shop::blocked(state).is_some() {
        Fate::Blocked
    } else {
        let agreed = result(1).filter(|it| services.clone().all(|node| result(node) == Some(*it)));
        answer.map_or(Fate::Unanswered(agreed), Fate::Answered)
    };
    let mut since = facts.iter().take_while(|fact| !is_placed(fact));
    ShopStatus {
        number,
        fate,
        has_settled: play::has_settled(state, events.iter().copied(), facts.iter().copied()),
        locked_ms: since.clone().find_map(|fact| match **fact {
            Fact::Lasted(1, Period::Locked, it, span) if it == number => {
                Some(span.as_micros() / 1_000)
            }
            _ => None,
        }),
        has_compensated: since
            .any(|it| matches!(it, Fact::Protocol(1, news) if P::anomalies(news) > 0)),
    }
}

fn is_placed<P: Racer>(fact: &Fact<P>) -> bool {
    matches!(served(fact), Some(CustomerFact::Placed(_)))
}

/// Sorts events or facts by their shop.
fn apart<'a, A, B, C>(
    all: impl Iterator<Item = &'a PerShop<A, B, C>>,
) -> (Vec<&'a A>, Vec<&'a B>, Vec<&'a C>) {
    let (mut two, mut three, mut saga) = (Vec::new(), Vec::new(), Vec::new());
    for one in all {
        match one {
            PerShop::Two(it) => two.push(it),
            PerShop::Three(it) => three.push(it),
            PerShop::Saga(it) => saga.push(it),
        }
    }
    (two, three, saga)
}

/// Two-phase commit, three-phase commit and the saga.
fn shop_statuses(frame: &Frame<'_, CommitRace>) -> [ShopStatus; 3] {
    // One step places an order in every shop that has room, and first in that of two-phase commit.
    let (two, three, sagas) =
        apart(facts(frame).take_while(|it| !matches!(it, PerShop::Two(it) if is_placed(it))));
    let (state, events, facts) =
        (frame.state, apart(frame.event_queue.iter().map(|it| &it.event)), apart(facts(frame)));
    let is_old = two.len() == facts.0.len();
    let mut saga = shop_status(
        &state.saga,
        &events.2,
        &facts.2,
        is_old || sagas.iter().any(|fact| is_placed(fact)),
    );
    // A saga has no decision that its services could agree on. Their steps tell how far it is.
    if saga.fate == Fate::Unanswered(None) {
        let (model, state) = (&frame.model.saga, &state.saga.state);
        if saga::is_half_done(model, state, saga.number) {
            saga.fate = Fate::HalfDone;
        } else if let Some(saga::journal::Mark::Taken(_)) = saga::store(state, 1).mark(saga.number)
        {
            saga.fate = Fate::Unanswered(Some(shop::Outcome::Commit));
        }
    }
    let has_room = is_old || three.iter().any(|fact| is_placed(fact));
    let mut three = shop_status(&state.three, &events.1, &facts.1, has_room);
    if three.fate == Fate::Blocked
        && three_phase_commit::blocked(&frame.model.three, &state.three.state).is_none()
    {
        three.fate = Fate::Unanswered(None);
    }
    [shop_status(&state.two, &events.0, &facts.0, true), three, saga]
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let Frame { model, state, .. } = frame::<CommitRace>(machine)?;
    play::why_not(&model.two.protocol, &state.two.state, action, play::way_on(model, state))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<CommitRace>(machine)?;
    let (state, all) = (&frame.state.two.state, shop_statuses(&frame));
    let is_over = all.iter().all(|it| matches!(it.fate, Fate::Answered(_)));
    let change = shared_facts(&frame)
        .take_while(|fact| served(fact).is_none())
        .find(|fact| play::is_fault_or_repair(fact));
    let is_news = |change: &&Fact<TwoPhase>| {
        is_over || all[0].number == 0 || matches!(change, Fact::Restocked)
    };
    if let Some(change) = change.filter(is_news) {
        return Some(Outcome::of_change(&frame.model.two.say(change), "Order a dish."));
    }
    let (number, order) = (all[0].number, latest_order(&frame));
    let name = order.map_or_else(|| "order".to_owned(), named);
    let mut outcome = if number == 0 {
        return None;
    } else if !all.iter().all(|it| it.has_settled) {
        Outcome::pending(&["Your ", &name, " is under way in all three shops."].concat())
    } else if is_over && all.iter().all(|it| it.fate == all[0].fate) {
        alike(&name, &all)
    } else {
        unlike(&name, &all, frame.model.yours, state.server(COORDINATOR).power == Power::Down)
    };
    if outcome.is_final {
        outcome.text.insert_str(0, &play::further_change(&frame.model.two, shared_facts(&frame)));
    }
    let lacks = |order| play::needs_restock(&frame.model.two.protocol, state, order);
    let is_refused = all[0].fate == Fate::Answered(shop::Outcome::Abort);
    let is_open = all.iter().any(|it| matches!(it.fate, Fate::Unanswered(_)));
    if outcome.is_final && (is_open && state.is_calm() || is_refused && order.is_some_and(lacks)) {
        outcome.text += &play::way_on(frame.model, frame.state).unwrap_or_default();
    }
    Some(outcome.marking(format!("order {number}")))
}

/// All three have given the same answer, so the sentence says what that cost.
fn alike(name: &str, [two, three, saga]: &[ShopStatus; 3]) -> Outcome {
    let is_confirmed = two.fate == Fate::Answered(shop::Outcome::Commit);
    let cost = match (two.locked_ms, three.locked_ms) {
        _ if saga.has_compensated => {
            " Only the saga had taken the dish, and had to put it back.".to_owned()
        }
        (Some(two), Some(three)) if is_confirmed => format!(
            " Two-phase commit locked the dish for {two}\u{a0}ms, three-phase commit for {three}\u{a0}ms. The saga \
             held no lock."
        ),
        _ => String::new(),
    };
    let text = format!("All three shops {} your {name}.{cost}", two.fate.words().0);
    Outcome::new(if is_confirmed { Tone::Ok } else { Tone::Wait }, &text)
}

/// Where the user has picked a shop, only that one can be harmed.
fn unlike(name: &str, all: &[ShopStatus; 3], yours: Yours, is_down: bool) -> Outcome {
    let mut sentences = Vec::from_iter(is_down.then(|| "The coordinators are down.".to_owned()));
    let order = ["your ", name].concat();
    let shops = [
        (Yours::Two, "Two-phase commit", &*order),
        (Yours::Three, "Three-phase commit", "it"),
        (Yours::Saga, "The saga", "it"),
    ];
    let mut is_harmed = false;
    for ((shop, who, what), ShopStatus { fate, .. }) in shops.into_iter().zip(all) {
        let (verb, rest) = fate.words();
        let mark = if shop == yours { " (your shop)" } else { "" };
        sentences.push(format!("{who}{mark} {verb} {what}{rest}."));
        is_harmed |=
            [Yours::None, shop].contains(&yours) && matches!(fate, Fate::Blocked | Fate::HalfDone);
    }
    Outcome::new(if is_harmed { Tone::Lost } else { Tone::Wait }, &sentences.join(" "))
}

#[cfg(test)]
mod tests {
    #[track_caller]
    fn says(presses: &[&str], words: &str) {
        crate::shop::play::assert_says::<super::CommitRace>("by-hand", presses, words);
    }

    #[test]
    fn a_crash_has_another_result_in_each_shop() {
        let presses = ["order tacos", "break", "restart 0"];
        says(&presses[..1], "committed your order of tacos. Two-phase commit locked the dish for");
        let crashed = "Two-phase commit blocks your order of ramen, and keeps its locks. Three-phase commit \
                       aborted it, and released its locks. The saga left it half done.";
        says(&presses[..2], crashed);
        says(&["break"], crashed);
        says(&presses, "Three-phase commit aborted it. The saga committed it.");
    }

    #[test]
    fn only_the_picked_shop_is_judged_by_whether_its_order_hangs() {
        use crate::commit_protocols::properties::YOURS_GOES_ON;
        let entry = lab_kit::testing::entry::<super::CommitRace>();
        for (scene, hangs) in [
            ("by-hand", false),
            ("your-shop", true),
            ("your-shop&yours=three-phase", false),
            ("your-shop&yours=saga", true),
            ("your-shop&yours=saga&style=choreographed", false),
        ] {
            let (run, _) = lab_kit::presses::pressed(entry, scene, &["break", "restart 0"]);
            assert_eq!(run.broken_since(0).contains(&YOURS_GOES_ON), hangs, "{scene}");
        }
    }

    #[test]
    fn the_sentence_waits_for_the_backup_however_the_crash_is_detected() {
        for scene in ["by-hand&detector=time-outs", "by-hand&time-out=700"] {
            let words = "Three-phase commit aborted it";
            crate::shop::play::assert_says::<super::CommitRace>(scene, &["break"], words);
        }
    }

    #[test]
    fn without_a_rider_only_the_saga_compensates() {
        says(&["order ramen"; 4], "aborted your order of ramen. Only the saga had taken the dish");
    }

    #[test]
    fn the_repair_answers_in_every_shop_though_customers_never_retry() {
        let (scene, words) =
            ("by-hand&patience=0", "Three-phase commit aborted it. The saga committed it.");
        crate::shop::play::assert_says::<super::CommitRace>(scene, &["break", "repair"], words);
    }

    #[test]
    fn restocked_shops_serve_300_orders() {
        says(&["order ramen"; 4], "Press “Restock the shop”.");
        crate::shop::play::assert_serves::<super::CommitRace>(
            "by-hand",
            300,
            "All three shops committed",
        );
    }
}
