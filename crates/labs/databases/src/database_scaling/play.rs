//! The first steps of *Play*: like a post and read it, and then read from a replica that lags.

use super::cluster::Name;
use super::messages::{Action, Fact};
use super::observer::Answer;
use super::params::{DatabaseScaling, MACHINES};
use super::query::{Query, User};
use super::state::State;
use kernel::{Machine, Model, Tone};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("replicas"),
    param: "layout",
    buttons: &["like", "read", "replicate"],
    outcome,
    refusal,
    is_idle: Some(is_idle),
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The run stops at the answer to a read, so that the picture still has the replica that lags.
fn is_idle(machine: &dyn Machine) -> bool {
    frame::<DatabaseScaling>(machine).is_some_and(|frame| {
        let is_read =
            |fact: &Fact| matches!(fact, Fact::Answered { answer } if !answer.query.is_write());
        frame.model.settings.load == 0
            && frame.state.open.is_empty()
            && frame.state.split.is_none()
            && facts(&frame).next().is_some_and(is_read)
    })
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<DatabaseScaling>(|lab, _| {
            Some(if lab.settings.load > 0 { Action::Rush } else { Action::Reload })
        });
    }
    let act = |script: &mut Script, action| {
        let text = script.frame::<DatabaseScaling>()?.model.write_action(&action);
        script.act(&text)
    };
    script.settle()?;
    if !script.frame::<DatabaseScaling>()?.state.has_replicas() {
        act(script, Action::Replicate)?;
    }
    // The copies take reads in turn, and the primary never lags.
    let state = script.frame::<DatabaseScaling>()?.state;
    if usize::from(state.turns[0]) + 1 == state.machines.len() {
        act(script, Action::Read)?;
        script.settle()?;
    }
    act(script, Action::Reload)?;
    Some("Like, then read from a replica at once".to_owned())
}

/// Why no machine can be added.
fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let state = frame::<DatabaseScaling>(machine)?.state;
    let why = match action {
        "replicate" | "split" if state.machines.len() >= MACHINES.into() => {
            format!("The lab has room for {MACHINES} machines. Press “Start again” to begin with fewer.")
        }
        "replicate" => "The lab adds replicas only to a table that is not split. Set “Layout at the start” to “read replicas”.".to_owned(),
        _ => return None,
    };
    Some(why)
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<DatabaseScaling>(machine)?;
    let (lab, state) = (frame.model, frame.state);
    if let Some(open) = state.open.first() {
        let Answer { user, query, .. } = open.answer;
        return Some(Outcome::pending(&format!("{user}’s {query} is on its way.")));
    }
    if !frame.event_queue.is_empty() && !is_idle(machine) {
        return Some(Outcome::pending(match state.split {
            Some(_) => "The rows move to the new shard.",
            None => "The write is acknowledged, and is still on its way to a replica.",
        }));
    }
    facts(&frame).find_map(|fact| match fact {
        Fact::Answered { answer } => {
            let (tone, text) = answered(state, answer);
            let mark = match (answer.user, answer.query) {
                (User::Ann, Query::Add(..)) => Some("liked".to_owned()),
                (User::Ann, Query::Read(..)) => Some("read".to_owned()),
                _ => None,
            };
            Some(Outcome { mark, ..Outcome::new(tone, &text) })
        }
        Fact::Replicated { to } => {
            let text = format!("{to} starts with a copy of the table. It shares the reads, but must apply every write.");
            Some(Outcome::new(Tone::Ok, &text).marking(to.title()))
        }
        Fact::Switched { to } => Some(match lab.lost(state).next() {
            Some(cell) => {
                let text = format!("The split has ended, but it lost an acknowledged write to post {}.", cell.id);
                Outcome::new(Tone::Lost, &text)
            }
            None => Outcome::new(Tone::Ok, &format!("The split has ended, and {to} serves its own rows.")),
        }),
        _ => None,
    })
}

fn answered(state: &State, answer: &Answer) -> (Tone, String) {
    let Answer { user, query, machines, .. } = *answer;
    let by = state.machines.iter().map(|it| it.name).find(|it| machines == 1 << it.index());
    if let Some(cell) = answer.own_write.or(answer.earlier_read) {
        let harm = if answer.own_write.is_some() {
            "Ann misses her own write"
        } else {
            "Ann’s reads go back in time"
        };
        let cause = by
            .filter(|it| it.is_replica())
            .map(|it| format!(" {} answered before the write had reached it.", it.title()));
        let (read, cause) = (answer.instead_of(cell), cause.unwrap_or_default());
        return (Tone::Lost, format!("{harm}: she reads {read}.{cause}"));
    }
    let (Query::Add(..) | Query::Read(..), Some(by), Some(cell)) = (query, by, answer.top()) else {
        return (Tone::Ok, format!("{answer}."));
    };
    let (post, likes) = (cell.id, cell.value);
    let text = match state.shown.0.behind {
        _ if query.is_write() => {
            let replicas = match state.machines.len() {
                _ if !state.has_replicas() => "",
                2 => " It did not wait for the replica, which has the like by now.",
                _ => " It did not wait for the replicas, which have the like by now.",
            };
            format!("{by} acknowledged {user}’s like: post {post} has {likes} likes.{replicas}")
        }
        Some(replica) => format!(
            "Ann reads {likes} likes, which is right. {} was behind her session’s log position, so it \
             passed the read to the primary.",
            replica.title()
        ),
        None => {
            let why = match by {
                Name::Replica(_) => " That spared the primary a read.",
                Name::Primary if state.has_replicas() => " The copies take reads in turn.",
                _ => "",
            };
            format!("{by} answered Ann’s read: post {post} has {likes} likes.{why}")
        }
    };
    (Tone::Ok, text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::sentence;

    fn after(scene: &str, presses: &[&str]) -> String {
        sentence::<DatabaseScaling>(scene, presses)
    }

    #[test]
    fn a_like_reaches_the_replica_that_answers_the_next_read() {
        assert!(
            after("by-hand", &["like"])
                .starts_with("The primary acknowledged Ann’s like: post 8 has 4")
        );
        assert!(
            after("by-hand", &["like", "read"])
                .starts_with("Replica 1 answered Ann’s read: post 8 has 4")
        );
    }

    #[test]
    fn the_limit_of_machines_names_itself() {
        let entry = lab_kit::testing::entry::<DatabaseScaling>();
        let mut run = entry.run("by-hand").unwrap();
        while run.machine().resolve("replicate").is_ok() {
            lab_kit::presses::press(entry, &mut run, "replicate");
        }
        assert!(refusal(run.machine(), "replicate").unwrap().contains("room for 6 machines"));
    }

    #[test]
    fn the_fault_reads_from_a_replica_whoever_has_the_turn() {
        for presses in [&["break"][..], &["read", "break"]] {
            assert_eq!(
                after("by-hand", presses),
                "Ann misses her own write: she reads 3 likes, not 4. \
                 Replica 1 answered before the write had reached it."
            );
            let fixed = after("by-hand&mistake=none", presses);
            assert!(fixed.contains("Replica 1 was behind her session"), "{fixed}");
        }
    }
}
