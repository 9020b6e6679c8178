//! The first two steps of *Play*: write, and crash the leader during a write, so that it returns with another log.

use super::log::{Command, WRITE_MAX};
use super::messages::Action;
use super::model::RaftLog;
use super::outcome;
use super::state::State;
use lab_kit::play::{Field, Play, Script, Typed};

const EXAMPLE: &str = "x = 7";

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("crashes"),
    param: "servers",
    fields: &[Field {
        label: "Your write",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Write", write)],
    }],
    outcome: outcome::outcome,
    fault,
    repair: "restart |reconnect ",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn write(text: &str) -> Result<String, String> {
    let limit = || {
        format!("Type a key, = and a value in at most {WRITE_MAX} characters, such as {EXAMPLE}.")
    };
    Ok(Action::Set { command: command(text).ok_or_else(limit)? }.text())
}

/// Chinese and Japanese input methods write a wide sign.
fn command(text: &str) -> Option<Command> {
    Command::parse(&text.trim().replace('＝', "="))
}

/// The crash comes after one write and during another, so that the two can be compared. The restart comes after
/// the election, so that the old leader’s last entry conflicts with the new leader’s.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let state = script.frame::<RaftLog>()?.state;
    if state.writes == 0 {
        let server = state.leader()?;
        script.act(&Action::Write { server }.text())?;
        script.settle()?;
    }
    let state = script.frame::<RaftLog>()?.state;
    let (server, example) = (state.leader()?, state.next_write());
    let (command, action) = match script.typed().and_then(command) {
        Some(command) => (command.clone(), Action::Set { command }),
        None => (example, Action::Write { server }),
    };
    script.act(&action.text())?;
    script.act(&Action::Crash { server }.text())?;
    script.settle()?;
    script.act(&Action::Restart { server }.text())?;
    Some(format!("Crash s{server} while it writes {command}, then restart it"))
}

fn plain_fault(_: &RaftLog, state: &State) -> Option<Action> {
    let any = || state.which(|server| !server.is_down()).members().next();
    Some(Action::Crash { server: state.leader().or_else(any)? })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(scene: &str, presses: &[&str]) -> String {
        lab_kit::presses::sentence::<RaftLog>(scene, presses)
    }

    #[test]
    fn a_fault_before_any_write_ends_with_a_new_leader() {
        for fault in ["crash 1", "disconnect 1"] {
            let text = said("by-hand", &[fault]);
            assert!(text.ends_with("took over."), "{text}");
        }
    }

    #[test]
    fn the_old_leader_applies_its_uncommitted_write_only_if_it_keeps_a_conflicting_entry() {
        let text = said("by-hand", &["break"]);
        assert!(text.contains("At entry 2, s1 replaced its uncommitted"), "{text}");
        let text = said("by-hand&mistake=keep-conflict", &["break"]);
        assert!(text.contains("entry 2 was committed as no-op, but s1 applied"), "{text}");
    }

    #[test]
    fn a_vote_without_comparing_logs_elects_a_server_that_lacks_a_committed_entry() {
        let presses = ["crash 2", "set x = 7", "restart 2", "elect 2 by 3"];
        let text = said("by-hand&timers=off&mistake=blind-vote", &presses);
        assert!(text.contains("committed as x = 7, but the new leader s2 lacks it"), "{text}");
    }

    #[test]
    fn a_heartbeat_and_an_election_have_sentences_of_their_own() {
        for before in [&[][..], &["set x = 7"]] {
            let after = |action| said("by-hand", &[before, &[action]].concat());
            assert!(after("heartbeat 1 2").starts_with("Server s1 sent a heartbeat to s2."));
            assert!(
                after("elect 2 by 3")
                    .starts_with("Server s2 asked s3 for votes. Then s2 took over.")
            );
        }
        let text =
            said("by-hand&timers=off", &["crash 2", "set x = 7", "restart 2", "elect 2 by 3"]);
        assert!(text.starts_with("Server s2 asked s3 for votes, and lost"), "{text}");
    }

    #[test]
    fn without_a_majority_the_sentence_names_the_repair() {
        assert!(said("by-hand", &["disconnect 1", "crash 2"]).ends_with("Press “Restart s2”."));
    }

    #[test]
    fn a_wide_equals_sign_counts() {
        assert_eq!(write("名＝太郎").unwrap(), "set 名=太郎");
    }
}
