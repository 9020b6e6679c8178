//! The first two steps of *Play*: add brokers, and crash the controller.

use super::{BROKERS, Change, Joining, znode};
use crate::zookeeper::messages::Action;
use crate::zookeeper::model::{Coordination, State};
use kernel::{Machine, NodeStatus, Tone};
use lab_kit::play::{Outcome, Play, Script, frame};

pub const PLAY: Play = Play {
    preset: "join",
    script: Some("line"),
    param: "watch",
    by_hand_params: &["watch", "timeout", "ephemeral", "named", "pause"],
    buttons: &["join"],
    outcome,
    refusal,
    fault,
    repair: "restart ",
    tested: crate::zookeeper::story::TESTED,
    ..Play::NONE
};

/// A handover needs a controller and a broker behind it, so the fault adds what is missing.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<Coordination>(|_, _| Some(Action::Stall));
    }
    let mut added = 0;
    loop {
        script.settle()?;
        let state = script.frame::<Coordination>()?.state;
        if let Some(broker) = state.controller().filter(|_| state.running().count() > 1) {
            script.act(&Action::Crash { broker }.text())?;
            let label = match added {
                0 => "Crash the controller",
                1 => "Add one more, crash the controller",
                _ => "Add brokers, crash the controller",
            };
            return Some(label.to_owned());
        }
        script.act("join")?;
        added += 1;
    }
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let state = frame::<Coordination>(machine).filter(|_| action == "join")?.state;
    state.joining.get()?;
    let advice = match state.brokers.iter().any(|on| on.node_status == NodeStatus::Down) {
        true => "A crashed broker can restart once its session has expired.",
        false => "Crash one and restart it, or press “Start again”.",
    };
    Some(format!(
        "This cluster has room for {BROKERS} brokers, and you have added them all. {advice}"
    ))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Coordination>(machine)?;
    let joining = frame.state.joining.get()?;
    let ((broker, change), state) = (joining.latest?, frame.state);
    let outcome = if frame.event_queue.is_empty() {
        let text = match change {
            Change::Joined => joined(state, broker),
            Change::Crashed => crashed(frame.model, state, joining, broker),
            Change::Paused => paused(frame.model, state, joining, broker),
        };
        let is_listed =
            state.running().map(|(broker, _)| broker).eq(state.tree.members.iter().copied());
        let tone = match state.controller() {
            None => Tone::Lost,
            Some(_) if joining.woken > 1 || !is_listed => Tone::Wait,
            Some(_) => Tone::Ok,
        };
        Outcome::new(tone, &text)
    } else {
        Outcome::pending(&match change {
            Change::Joined => format!("Broker {broker} asks ZooKeeper for a znode."),
            Change::Crashed => format!("Broker {broker} has crashed, so its heartbeats stop."),
            Change::Paused => format!("Broker {broker} pauses, so its heartbeats stop."),
        })
    };
    Some(outcome.marking(format!("Broker {broker}")))
}

fn name(znode: Option<u32>) -> String {
    znode.map_or("znode".to_owned(), |number| format!("znode #{number}"))
}

/// Who leads.
fn control(state: &State) -> String {
    match (state.controller(), state.tree.line.first()) {
        (Some(broker), _) => format!("Broker {broker} is the controller."),
        (None, Some(first)) if state.running().count() > 0 => {
            format!("There is no controller: all running brokers wait behind #{}.", first.number)
        }
        _ => "No broker is left to be the controller.".to_owned(),
    }
}

fn joined(state: &State, broker: u8) -> String {
    let watched = state.tree.line.iter().find(|it| it.watchers.contains(&broker));
    let role = match watched {
        Some(it) => format!("It waits in line, with a watch on #{}. {}", it.number, control(state)),
        None if state.controller() != Some(broker) => control(state),
        None => {
            format!("That is the lowest number in the line, so broker {broker} is the controller.")
        }
    };
    format!("Broker {broker} joined, and has {}. {role}", name(znode(state, broker)))
}

fn crashed(model: &Coordination, state: &State, joining: &Joining, broker: u8) -> String {
    let (znode, control) = (name(joining.znode), control(state));
    let rest = match (state.controller().filter(|_| joining.led), joining.woken) {
        _ if joining.znode.is_none() => {
            return format!("Broker {broker} crashed before it had a znode. {control}");
        }
        _ if !model.ephemeral => {
            return format!(
                "Broker {broker} crashed, but its persistent {znode} stays, so no watch fires. {control}"
            );
        }
        (Some(next), woken @ 2..) => {
            format!("Watches woke {woken} brokers, and broker {next} is the new controller.")
        }
        (Some(next), _) => format!("A watch woke broker {next}, which is the new controller."),
        (None, _) => control,
    };
    format!("Broker {broker} crashed, and its {znode} has left the line. {rest}")
}

fn paused(model: &Coordination, state: &State, joining: &Joining, broker: u8) -> String {
    let znode = name(znode(state, broker));
    let result = match joining.has_expired {
        true => format!("so its session expired. It joined again, and has {znode}"),
        false => format!("and resumed before its session expired. It keeps {znode}"),
    };
    format!("Broker {broker} paused for {} s, {result}. {}", model.pause, control(state))
}
