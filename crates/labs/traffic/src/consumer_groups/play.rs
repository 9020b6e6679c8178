//! The steps of *Play*: publish with a key, and crash that message's consumer halfway.

use super::assignment::in_words;
use super::messages::Action;
use super::names::{GroupId, KEY_MAX, Key, Message};
use super::observer::Interrupted;
use super::params::ConsumerGroups;
use super::state::{Activity, State};
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::duration;
use lab_kit::play::{self, Field, Outcome, Play, Script, Typed};

type Frame<'a> = kernel::Frame<'a, ConsumerGroups>;

const EXAMPLE: &str = "zoe";

pub const PLAY: Play = Play {
    preset: "commit-on-fetch",
    script: Some("two-consumers"),
    param: "consumers",
    buttons: &["join billing", "subscribe"],
    fields: &[
        Field {
            label: "Your key",
            example: EXAMPLE,
            typed: Typed::Text,
            buttons: &[("Publish", publish)],
        },
        Field {
            label: "Offset for billing",
            example: "0",
            typed: Typed::Number,
            buttons: &[("Replay from this offset", replay)],
        },
    ],
    outcome,
    refusal,
    fault,
    repair: "continue|restart ",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn publish(text: &str) -> Result<String, String> {
    let key = Key::read(text).ok_or_else(|| format!("Type a key of 1 to {KEY_MAX} characters."))?;
    Ok(Action::Publish { key }.text())
}

fn replay(text: &str) -> Result<String, String> {
    let offset: u16 = text.parse().map_err(|_| "Type an offset from 0 to 65535.")?;
    Ok(Action::Replay { group: GroupId::Billing, offset: offset.into() }.text())
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let state = play::frame::<ConsumerGroups>(machine)?.state;
    if action == Action::Subscribe.text() {
        return Some("This lab has two groups at most: billing and audit. To begin with one, press “Start again”.".to_owned());
    }
    let group = state.group_ids().find(|&group| Action::Join { group }.text() == action)?;
    let advice = match state.running(group) < group.most_consumers() {
        true => "Restart a crashed one, or press “Start again”.",
        false => "To begin with fewer, lower “Consumers”, or press “Start again”.",
    };
    Some(format!("In this lab, {group} has {} consumers at most. {advice}", group.most_consumers()))
}

/// Publishes with the typed or the latest key, and crashes that message's consumer when it has done one of its two
/// steps: the work and the commit.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let mut moves = Vec::new();
    // Another consumer must be there to take over.
    while script.frame::<ConsumerGroups>()?.state.running(GroupId::Billing) < 2 {
        let frame = script.frame::<ConsumerGroups>()?;
        let removed = frame.state.consumers_of(GroupId::Billing).find(|(_, own)| !own.is_running());
        let (action, words) = match removed {
            Some((consumer, _)) => (Action::Restart { consumer }, format!("restart C{consumer}")),
            None => (Action::Join { group: GroupId::Billing }, "add a consumer".to_owned()),
        };
        script.act(&action.text())?;
        moves.push(words);
        script.settle()?;
    }
    let frame = script.frame::<ConsumerGroups>()?;
    let latest = newest(&frame).map_or(EXAMPLE, |(message, ..)| &message.key.0);
    let key = Key::read(script.typed().unwrap_or(latest))?;
    let partition = key.partition(frame.state.partitions());
    let consumer = frame.state.group(GroupId::Billing).assignment.owner(partition)?;
    script.act(&Action::Publish { key }.text())?;
    script.until::<ConsumerGroups>(|frame| match frame.state.consumer(consumer).activity {
        Activity::Processing(batch) => {
            frame.state.committed(GroupId::Billing, batch.partition) > batch.next
        }
        Activity::Committing(batch) => batch.next == batch.end,
        _ => false,
    })?;
    script.act(&Action::Crash { consumer }.text())?;
    moves.push(format!("publish, then crash C{consumer} mid-message"));
    let mut label = moves.join(", ");
    label[..1].make_ascii_uppercase();
    Some(label)
}

/// Prefers a consumer that has a message.
fn plain_fault(_: &ConsumerGroups, state: &State) -> Option<Action> {
    let consumers = || state.consumers.iter();
    let busy = consumers()
        .position(|own| matches!(own.activity, Activity::Processing(_) | Activity::Committing(_)));
    let at = busy.or_else(|| consumers().position(|own| own.is_running()))?;
    Some(Action::Crash { consumer: at as u8 + 1 })
}

/// The newest message, with its partition and its offset.
fn newest<'a>(frame: &Frame<'a>) -> Option<(&'a Message, u8, u32)> {
    let (partition, offset) = frame.state.totals.0.newest?;
    Some((frame.state.message(partition, offset), partition, offset))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = play::frame::<ConsumerGroups>(machine)?;
    let (state, request) = (frame.state, frame.state.request.0.as_ref()?);
    if frame.model.has_paused(state) {
        return Some(with_disorder(state, paused(state)));
    }
    if !frame.event_queue.is_empty() {
        return Some(under_way(&frame, request));
    }
    let outcome = match *request {
        Action::Publish { .. } => published(&frame)?,
        Action::Join { .. } => joined(state, state.consumers.len() as u8),
        Action::Restart { consumer } => joined(state, consumer),
        Action::Subscribe => subscribed(state),
        Action::Replay { group, offset } => replayed(state, group, offset),
        Action::Crash { consumer } => crashed(&frame, consumer),
        Action::Grow => grown(&frame),
        Action::Continue => return None,
    };
    Some(with_disorder(state, outcome))
}

/// Any request can end with a key out of order, and then it has not gone well.
fn with_disorder(state: &State, outcome: Outcome) -> Outcome {
    let Some((group, message, number)) = &state.totals.0.overtaken else { return outcome };
    let by = Message { number: *number, ..message.clone() };
    let is_together = state.logs.iter().any(|log| log.contains(message) && log.contains(&by));
    let cause = if is_together {
        "it had skipped that message"
    } else {
        "they are in different partitions"
    };
    let text = format!(
        "{} Out of order: {group} processed {by} before {message}, because {cause}.",
        outcome.text
    );
    Outcome::new(Tone::Lost, &text).marking(message.to_string())
}

fn under_way(frame: &Frame<'_>, request: &Action) -> Outcome {
    match (request, newest(frame)) {
        (Action::Publish { .. }, Some((message, partition, offset))) => {
            let text =
                format!("The message {message} is in partition {partition}, at offset {offset}.");
            Outcome::pending(&text).marking(message.to_string())
        }
        (Action::Crash { consumer }, _) => Outcome::pending(&format!(
            "C{consumer} has crashed. Its partitions get another reader only after the session timeout."
        )),
        _ if frame.state.groups.iter().any(|group| group.is_rebalancing) => {
            Outcome::pending("The consumers stop, and the group assigns its partitions again.")
        }
        _ => Outcome::pending("The consumers read on from their group’s committed offsets."),
    }
}

fn paused(state: &State) -> Outcome {
    let behind = state.group_ids().filter(|group| state.lag(*group) > 0);
    let lags = behind.map(|group| format!(" The lag of {group} is {}.", state.lag(group)));
    let (lags, button) = (String::from_iter(lags), Action::Continue.words());
    let text = format!(
        "The consumers have not finished, and the simulation pauses here.{lags} Press “{button}”."
    );
    Outcome::new(Tone::Wait, &text)
}

/// How a group without a running consumer gets one. The button restarts the first consumer that has crashed.
fn advice(state: &State, group: GroupId) -> String {
    match (1..).zip(&state.consumers).find(|(_, own)| !own.is_running()) {
        _ if state.running(group) > 0 => String::new(),
        Some((consumer, own)) if own.group == group => {
            format!(" Press “{}”.", Action::Restart { consumer }.words())
        }
        _ => format!(" Restart a consumer of {group}."),
    }
}

fn published(frame: &Frame<'_>) -> Option<Outcome> {
    let (state, (message, partition, offset)) = (frame.state, newest(frame)?);
    let owner = |group| state.group(group).assignment.owner(partition);
    let next = offset + 1;
    let (tone, rest) = match (owner(GroupId::Billing), state.group_ids().nth(1).and_then(owner)) {
        (None, _) => (
            Tone::Wait,
            format!(
                "It waits there, because billing has no running consumer.{}",
                advice(state, GroupId::Billing)
            ),
        ),
        (Some(billing), None) if frame.model.commits_first() => (
            Tone::Ok,
            format!(
                "C{billing} committed offset {next}, and processed the message. It stays in the log."
            ),
        ),
        (Some(billing), None) => (
            Tone::Ok,
            format!("C{billing} processed it, and committed offset {next}. It stays in the log."),
        ),
        (Some(billing), Some(audit)) => (
            Tone::Ok,
            format!("Both groups processed it: C{billing} for billing, and C{audit} for audit."),
        ),
    };
    let key = &message.key;
    let text = format!(
        "The key “{key}” hashes to partition {partition}, where your message got offset {offset}. {rest}"
    );
    Some(Outcome::new(tone, &text).marking(message.to_string()))
}

/// The first message that a group has skipped.
fn skipped(state: &State) -> Option<(GroupId, &Message)> {
    state.group_ids().find_map(|group| {
        (0..state.partitions()).find_map(|partition| {
            Some((group, state.message(partition, state.lost(group, partition).next()?)))
        })
    })
}

fn joined(state: &State, consumer: u8) -> Outcome {
    let group = state.consumer(consumer).group;
    let assignment = &state.group(group).assignment;
    // The only running consumer has read all that is left, so a skipped message stays missing.
    if let Some((skipper, message)) = skipped(state).filter(|_| state.running(group) == 1) {
        let text = format!(
            "C{consumer} joined {group}. But {skipper} has committed past {message}, which stays unprocessed."
        );
        return Outcome::new(Tone::Lost, &text).marking(message.to_string());
    }
    if !assignment.range(consumer).is_empty() {
        return Outcome::new(
            Tone::Ok,
            &format!("C{consumer} joined {group}. After the rebalance, {assignment}."),
        );
    }
    let text = format!(
        "C{consumer} joined {group}, but is idle. A partition has one reader in a group, and the topic has only {}.",
        count(assignment.partitions.into(), "partition")
    );
    Outcome::new(Tone::Wait, &text)
}

fn subscribed(state: &State) -> Outcome {
    let read = match state.stored() {
        0 => "It will read each message that you publish, and so will billing.".to_owned(),
        stored => format!(
            "It started at offset 0, and read {} that the log had kept.",
            count(stored, "message")
        ),
    };
    Outcome::new(Tone::Ok, &format!("The new group audit has its own offsets. {read}"))
}

fn replayed(state: &State, group: GroupId, offset: u32) -> Outcome {
    let (tone, text) = match state.totals.0.rewound {
        0 => (
            Tone::Plain,
            format!("Nothing to replay: {group} has committed no offset above {offset}."),
        ),
        _ if state.running(group) == 0 => (
            Tone::Wait,
            format!(
                "The group {group} went back to offset {offset}, but has no running consumer.{}",
                advice(state, group)
            ),
        ),
        rewound => {
            let messages = count(rewound, "message");
            let text = format!(
                "The group {group} went back to offset {offset} in each partition, and read {messages} from there. Reading had deleted nothing."
            );
            (Tone::Ok, text)
        }
    };
    Outcome::new(tone, &text)
}

fn crashed(frame: &Frame<'_>, consumer: u8) -> Outcome {
    let (state, group) = (frame.state, frame.state.consumer(consumer).group);
    let timeout = duration(frame.model.session.as_secs_f64());
    let harm = |Interrupted { partition, offset, committed, was_repeated, heir, .. }| {
        let message = state.message(partition, offset);
        let (tone, text) = if state.lost(group, partition).any(|lost| lost == offset) {
            let text = format!(
                "C{consumer} committed offset {committed}, and crashed before it processed {message}. \
                 The group goes on from offset {committed}, so it skips that message."
            );
            (Tone::Lost, text)
        } else {
            let heir = heir.filter(|_| !frame.model.commits_first())?;
            let often = if was_repeated { "once more" } else { "twice" };
            let text = format!(
                "C{consumer} processed {message}, and crashed before its commit. After the session timeout of \
                 {timeout}, C{heir} took over at the committed offset. Nothing is lost, but {message} was processed {often}."
            );
            (Tone::Wait, text)
        };
        Some(Outcome::new(tone, &text).marking(message.to_string()))
    };
    state.totals.0.interrupted.and_then(harm).unwrap_or_else(|| {
        let tone = if state.running(group) == 0 { Tone::Wait } else { Tone::Ok };
        let (assignment, advice) = (&state.group(group).assignment, advice(state, group));
        let text = format!("C{consumer} crashed. After the session timeout of {timeout}, {group} rebalanced: {assignment}.{advice}");
        Outcome::new(tone, &text)
    })
}

fn grown(frame: &Frame<'_>) -> Outcome {
    let partitions = frame.state.partitions();
    let moved = newest(frame).map(|(message, old, _)| match message.key.partition(partitions) {
        new if new == old => format!(" The key “{}” still hashes to partition {old}.", message.key),
        new => format!(
            " But the key “{}” now hashes to partition {new}, and not to {old}.",
            message.key
        ),
    });
    let (all, moved) = (in_words(&(0..partitions)), moved.unwrap_or_default());
    Outcome::new(Tone::Ok, &format!("The topic has {all}. No stored message has moved.{moved}"))
}

/// “1 message”, “2 messages”.
fn count(number: u32, noun: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { "s" })
}
