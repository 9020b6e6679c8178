//! The lab's picture: one order through both phases. Below it stands what agreeing costs.

use super::TwoPhaseCommit;
use super::coordinator::Phase;
use super::costs::{Cost, Writes, costs};
use super::properties::{coordinator, store};
use super::protocol::{Message, ProtocolFact, Reason};
use super::real::REAL;
use super::rules::{Agreement, Mistake, Presumption, TwoPhase};
use crate::cluster::{Envelope, Fact};
use crate::shop::view::board::{Board, colour_of};
use crate::shop::view::{Shown, Source, picture, signs};
use crate::shop::{COORDINATOR, Outcome, Service};
use kernel::Frame;
use lab_kit::view::{Scene, View};
use lab_kit::web::real::Real;
use lab_kit::{Chunk, Lab};
use widgets::diagram::Colour;
use widgets::legend::Sign;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Html, Properties, component, html};

/// The record of a yes.
const PREPARED: &str = "prepared";

impl View for TwoPhaseCommit {
    const STYLE: &'static str =
        concat!(include_str!("../shop/view/style.css"), include_str!("style.css"));
    const SIGNS: &'static [Sign] = signs::LOCKING;
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("lock", Colour::Lock),
        ("locks", Colour::Lock),
        ("prepared", Colour::Wait),
        ("in doubt", Colour::Wait),
    ];

    fn real() -> Option<&'static Chunk<Real>> {
        Some(&REAL)
    }

    fn stage(frame: &Frame<'_, TwoPhaseCommit>, scene: &Scene) -> Html {
        let source = Source::alone(frame, frame.model.summary(frame.state));
        let shown = source.shown();
        picture::draw(&board(&source, &shown), shown, scene)
    }

    fn below(frame: &Frame<'_, TwoPhaseCommit>, _: &Scene) -> Option<Html> {
        let presumed = frame.model.protocol.presumption;
        Some(html!(<Costs {presumed} />))
    }
}

/// A board with the phases of these rules, and with the votes that its logs prove.
pub(super) fn with_phases(mut board: Board, rules: &TwoPhase) -> Board {
    if rules.agreement == Agreement::None {
        return Board { is_uncoordinated: true, ..board };
    }
    for part in &mut board.parts[1..] {
        if part.has("commit") && !rules.has_mistake(Mistake::CommitOnTimeout) {
            part.begin_with(PREPARED);
        }
        if part.has(PREPARED) {
            part.votes(true);
        }
    }
    Board { phases: &["lock", "prepare"], ..board }
}

/// The order that the picture follows, with its votes and the reason for its decision.
fn board(source: &Source<'_, TwoPhase>, shown: &Shown) -> Board {
    let (rules, state) = (&source.cluster.protocol, source.state);
    let mut board = with_phases(Board::recalled(source, shown, PREPARED), rules);
    let order = board.order;
    rules.shop.services().for_each(|node| board.take(node, &store(state, node).table));
    if let Some(transaction) =
        coordinator(state).and_then(|coordinator| coordinator.transaction(order))
    {
        let (heard, all) = (transaction.heard.len(), rules.shop.services);
        match transaction.phase {
            Phase::Working if board.is_uncoordinated => {
                board.parts[0].status.1 = "sends the work".to_owned();
            }
            Phase::Working => board.parts[0].status.1 = "asks for the locks".to_owned(),
            Phase::Voting => board.parts[0].status.1 = format!("has {heard} of {all} votes"),
            _ => {}
        }
    }
    let (mut has_restarted, mut decision) = (false, None::<Outcome>);
    for fact in source.facts() {
        match *fact {
            Fact::Restarted(COORDINATOR) => {
                has_restarted = true;
                if let Some(lost) = decision.filter(|_| board.parts[0].records.is_empty()) {
                    board.parts[0].status =
                        (Colour::Lost, ["restarted: forgot its ", lost.word()].concat());
                }
            }
            Fact::Sent(Envelope { to, message: Message::Work(work, _), .. })
                if work.number == order && Service::of(to) == Service::Inventory =>
            {
                board.parts[usize::from(to)].wanted = Some(work.dish);
            }
            Fact::Sent(Envelope { message: Message::Prepare(number), .. }) if number == order => {
                (board.phase, has_restarted) = (1, false);
            }
            Fact::Sent(Envelope {
                from: COORDINATOR,
                message: Message::Decide(number, it),
                ..
            }) if number == order && has_restarted && board.parts[0].records.is_empty() => {
                board.parts[0].end(it);
                board.parts[0].status =
                    (colour_of(it), ["restarted, no record: ", it.word()].concat());
            }
            Fact::Protocol(node, ProtocolFact::Votes(number, is_yes)) if number == order => {
                board.parts[usize::from(node)].votes(is_yes);
            }
            Fact::Protocol(node, ProtocolFact::Lacking(number, is_locked)) if number == order => {
                let part = &mut board.parts[usize::from(node)];
                if is_locked || board.is_uncoordinated {
                    part.vote = Some((Colour::Lost, "cannot"));
                } else {
                    part.votes(false);
                    part.status =
                        (Colour::Lost, ["no ", Service::of(node).unit(), " left"].concat());
                }
            }
            // A participant that was not prepared writes no record of this, so its log does not show it.
            Fact::Protocol(node, ProtocolFact::Settled(number, Outcome::Abort))
                if number == order =>
            {
                let status = &mut board.parts[usize::from(node)].status;
                if status.1.is_empty() {
                    *status = (colour_of(Outcome::Abort), "rolled back".to_owned());
                }
            }
            Fact::Protocol(node, ProtocolFact::DecidesAlone(number)) if number == order => {
                board.parts[usize::from(node)].status = (Colour::Lost, "aborted alone".to_owned());
            }
            Fact::Protocol(_, ProtocolFact::Decided(number, outcome, why)) if number == order => {
                decision = Some(outcome);
                decided(&mut board, outcome, why);
            }
            _ => {}
        }
    }
    board
}

/// Notes why the coordinator has decided so, and whose vote it has missed.
fn decided(board: &mut Board, outcome: Outcome, why: Reason) {
    let reason = match why {
        Reason::AllYes if board.is_uncoordinated => "all done: ",
        Reason::AllYes => "all yes: ",
        Reason::Refused => "one no: ",
        Reason::TimeOut => "timeout: ",
        Reason::Recovery => "no decision: ",
    };
    board.parts[0].status = (colour_of(outcome), [reason, outcome.word()].concat());
    if why == Reason::TimeOut && board.phase == 1 {
        for part in &mut board.parts[1..] {
            part.vote.get_or_insert((Colour::Soft, "never voted"));
        }
    }
}

/// Which row stands for what the page runs.
#[derive(Clone, PartialEq, Properties)]
struct CostsProps {
    presumed: Presumption,
}

/// What agreeing costs under each presumption. It is counted when the presumption changes, and
/// not with every frame.
#[component]
fn Costs(props: &CostsProps) -> Html {
    let costs = costs();
    let rows = |outcome: Outcome| {
        let of = costs.iter().filter(move |cost| cost.outcome == outcome);
        of.map(|cost| row(cost, cost.presumption == props.presumed))
    };
    let head = ["presumed", "coordinator", "each participant", "msgs in", "msgs out"];
    let head = head.into_iter().map(|text| tag!(th, scope: "col").text(text));
    let part = |title: &'static str, outcome| {
        let title = tag!(th, scope: "colgroup", colspan: 5_u32).text(title);
        tag!(tbody).child(tag!(tr).child(title)).children(rows(outcome))
    };
    tag!(figure, class: "commit-costs")
        .child(tag!(figcaption).text(
            "What one order costs when nothing fails, for each presumed outcome. First come the records that the \
             coordinator and each participant write. Brackets show how many of them are forced to disk. Then come \
             the messages to and from a participant that votes yes. All are counted by running one order. Those of \
             a commit are the published ones (Mohan, Lindsay and Obermarck, 1986).",
        ))
        .child(
            tag!(table)
                .child(tag!(thead).child(tag!(tr).children(head)))
                .child(part("committed", Outcome::Commit))
                .child(part("aborted by one no", Outcome::Abort)),
        )
        .into()
}

fn row(cost: &Cost, is_here: bool) -> Tag {
    let name = match cost.presumption {
        Presumption::Nothing => "nothing",
        Presumption::Abort => "abort",
        Presumption::Commit => "commit",
    };
    let name = if is_here { [name, " (here)"].concat() } else { name.to_owned() };
    let writes = |Writes { records, forced }| format!("{records} ({forced})");
    let cells = [
        writes(cost.coordinator),
        writes(cost.service),
        cost.to_service.to_string(),
        cost.from_service.to_string(),
    ];
    tag!(tr, class: if is_here { "here" } else { "" })
        .child(tag!(th, scope: "row").text(name))
        .children(cells.into_iter().map(|cell| tag!(td).text(cell)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shop::view::tests::{act, first, one_order};
    use crate::two_phase_commit::rules::Mistake;
    use kernel::World;

    /// Plays until the verdict begins so.
    fn until(world: &mut World<TwoPhaseCommit>, verdict: &str) -> Board {
        first(world, |frame| {
            let source = Source::alone(frame, String::new());
            let shown = source.shown();
            let board = board(&source, &shown);
            board.verdict(&shown)?.1.starts_with(verdict).then_some(board)
        })
    }

    fn log(board: &Board, node: usize) -> Vec<&str> {
        board.parts[node].records.iter().map(|record| &*record.word).collect()
    }

    #[test]
    fn a_log_grows_from_prepared_to_commit() {
        let mut world = one_order(&[]);
        assert_eq!(log(&until(&mut world, "All are prepared"), 1), ["prepared"]);
        let done = until(&mut world, "All done");
        assert_eq!((log(&done, 0), log(&done, 1)), (vec!["commit"], vec!["prepared", "commit"]));
        assert_eq!(done.parts[1].taken, Some(0));
    }

    #[test]
    fn a_commit_that_is_sent_before_it_is_logged_is_named() {
        let mut world = one_order(&[("mistake", Mistake::SendBeforeFlush as i64), ("disk", 200)]);
        assert!(!until(&mut world, "The commit is sent").parts[0].has("commit"));
    }

    #[test]
    fn a_crash_after_the_votes_blocks_until_the_restart() {
        let mut world = one_order(&[]);
        until(&mut world, "All are prepared");
        act(&mut world, "crash 0");
        assert!(log(&until(&mut world, "Blocked"), 0).is_empty());
        act(&mut world, "restart 0");
        let over = until(&mut world, "Aborted");
        assert_eq!(over.parts[0].status.1, "restarted, no record: abort");
        assert_eq!(log(&over, 2), ["prepared", "abort"]);
    }
}
