//! The lab's picture: one order through all three phases, and who decides it when the coordinator cannot.

use super::ThreePhaseCommit;
use super::properties::{coordinator, participant, store};
use super::protocol::{Message, ProtocolFact, Stage, Why};
use super::rules::ThreePhase;
use crate::cluster::{Envelope, Fact};
use crate::shop::COORDINATOR;
use crate::shop::view::board::{Board, PRE_COMMIT, colour_of};
use crate::shop::view::signs::{self, message};
use crate::shop::view::{self, Shown, Source, picture};
use kernel::Frame;
use lab_kit::Lab;
use lab_kit::view::{Scene, View};
use widgets::diagram::Colour;
use widgets::legend::Sign;
use yew::Html;

/// The record of a yes.
const YES: &str = "yes";

impl View for ThreePhaseCommit {
    const STYLE: &'static str = view::STYLE;
    const SIGNS: &'static [Sign] = &[
        signs::TIMER,
        signs::WAITS,
        signs::IN_VAIN,
        Sign::rare(
            "cluster",
            121,
            || message("work on order 1"),
            "asks a participant for its part",
        ),
        Sign::rare(
            "cluster",
            114,
            || message("ack of order 1"),
            "the pre-commit is on the participant’s disk",
        ),
        Sign::rare("cluster", 134, || message("state of order 1?"), "a backup asks for the state"),
        signs::FORCED,
        signs::UNWRITTEN,
    ];
    const COLOURS: &'static [(&'static str, Colour)] = &[
        ("locks", Colour::Lock),
        ("uncertain", Colour::Wait),
        ("pre-committed", PRE_COMMIT),
        ("pre-commit", PRE_COMMIT),
    ];

    fn stage(frame: &Frame<'_, ThreePhaseCommit>, scene: &Scene) -> Html {
        let source = Source::alone(frame, frame.model.summary(frame.state));
        let mut shown = source.shown();
        let board = board(&source, &shown);
        // A backup's decision is safe, though its copy for the crashed coordinator is lost.
        if board.decision().is_some() && board.services().iter().any(|part| part.leads) {
            shown.losses.retain(|loss| loss.to != COORDINATOR);
        }
        picture::draw(&board, shown, scene)
    }
}

/// The order that the picture follows, with each server's stage.
fn board(source: &Source<'_, ThreePhase>, shown: &Shown) -> Board {
    let (shop, state) = (&source.cluster.protocol.shop, source.state);
    let mut board = Board::recalled(source, shown, YES);
    let order = board.order;
    board.phases = &["lock", "vote", "pre-commit"];
    board.has_backup = source.cluster.protocol.suspects() || state.memory(0).is_none();
    for node in shop.services() {
        board.take(node, &store(state, node).table);
        let part = &mut board.parts[usize::from(node)];
        if part.has("commit") || part.has("pre-commit") {
            part.begin_with(YES);
        }
        if part.has(YES) {
            part.votes(true);
        }
        let job = participant(state, node).and_then(|participant| participant.job(order));
        if let Some(job) = job.filter(|job| job.is_in_doubt()) {
            let colour = if job.stage == Stage::PreCommitted { PRE_COMMIT } else { Colour::Wait };
            part.status = (colour, job.stage.word().to_owned());
        }
    }
    if let Some(transaction) =
        coordinator(state).and_then(|coordinator| coordinator.transaction(order))
    {
        let (heard, all) = (transaction.heard.len(), shop.services);
        let status = &mut board.parts[0].status;
        match transaction.stage {
            Stage::Working => *status = (Colour::Wait, "asks for the locks".to_owned()),
            Stage::Uncertain => *status = (Colour::Wait, format!("has {heard} of {all} votes")),
            Stage::PreCommitted => *status = (PRE_COMMIT, "all yes: pre-commit".to_owned()),
            Stage::Committed | Stage::Aborted => {}
        }
    }
    source.facts().for_each(|fact| note(&mut board, fact));
    board
}

/// Notes votes, suspicions, a backup coordinator, and the reason for a decision.
fn note(board: &mut Board, fact: &Fact<ThreePhase>) {
    let order = board.order;
    if let Fact::Sent(Envelope { message: Message::CanCommit(number), .. }) = *fact
        && number == order
    {
        board.phase = 1;
    }
    let Fact::Protocol(node, news) = *fact else { return };
    let part = &mut board.parts[usize::from(node)];
    match news {
        ProtocolFact::Votes(number, is_yes) if number == order => part.votes(is_yes),
        ProtocolFact::Lacking(number, _) if number == order => {
            part.vote = Some((Colour::Lost, "cannot"))
        }
        ProtocolFact::Suspects(number, other) if number == order => {
            part.suspected = part.suspected.with(other);
        }
        ProtocolFact::Leads(number) if number == order => part.leads = true,
        ProtocolFact::Decided(number, outcome, why) if number == order => {
            let reason = match why {
                Why::AllYes if !part.suspected.is_empty() => "pre-committed: ",
                Why::AllUncertain if !part.suspected.is_empty() => "uncertain: ",
                Why::AllYes => "all pre-committed: ",
                Why::AllUncertain => "all uncertain: ",
                Why::Refused => "one no: ",
                Why::Crash => "a crash: ",
                Why::Silence => "timeout: ",
                Why::Alone => "alone: ",
                Why::Told | Why::TotalFailure => "decides to ",
            };
            part.status = (colour_of(outcome), [reason, outcome.word()].concat());
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shop::view::tests::{act, first, one_order};
    use kernel::World;

    /// Plays until the verdict begins so.
    fn until(world: &mut World<ThreePhaseCommit>, verdict: &str) -> Board {
        first(world, |frame| {
            let source = Source::alone(frame, String::new());
            let shown = source.shown();
            let board = board(&source, &shown);
            board.verdict(&shown)?.1.starts_with(verdict).then_some(board)
        })
    }

    #[test]
    fn a_backup_finishes_the_order_and_each_log_has_three_records() {
        let mut world = one_order(&[]);
        until(&mut world, "Each participant knows");
        act(&mut world, "crash 0");
        let done = until(&mut world, "Committed without");
        assert!(done.parts[1].leads && !done.parts[2].leads);
        let log: Vec<&str> = done.parts[2].records.iter().map(|record| &*record.word).collect();
        assert_eq!(log, ["yes", "pre-commit", "commit"]);
    }
}
