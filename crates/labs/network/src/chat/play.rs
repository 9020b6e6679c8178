//! The three steps of *Play*: send a message, crash its server, and ask whether a crash can lose one.

use super::action::Action;
use super::fact::Fact;
use super::model::Chat;
use super::state::{Name, State};
use super::words::{self, person, server, text};
use kernel::{Frame, Machine, Tone};
use lab_kit::measure::numbers::list;
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "send",
    param: "after-a-cut",
    buttons: &["say 1", "say 2"],
    outcome,
    fault,
    question: "lost",
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The server crashes when it has the message, and has not stored it yet.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<Chat>()?;
    let who = latest_message(&frame).map_or(0, |(who, _)| who);
    let author = frame.state.person(who);
    let (number, name) = (author.link.as_ref()?.server, (who, author.said + 1));
    script.act(&Action::Say(who).write())?;
    script.until::<Chat>(|frame| frame.state.server(number).waiting().any(|it| it == name))?;
    script.act(&Action::Crash(number).write())?;
    Some(format!("Crash the server while {} sends", person(who)))
}

fn plain_fault(_: &Chat, state: &State) -> Option<Action> {
    let up = state.server_numbers().filter(|number| state.server(*number).is_up());
    let fullest = up.max_by_key(|number| state.guests(*number).count())?;
    Some(Action::Crash(fullest))
}

fn latest_message(frame: &Frame<'_, Chat>) -> Option<Name> {
    facts(frame).find_map(|fact| if let Fact::Said(name) = fact { Some(*name) } else { None })
}

fn is_fault_or_repair(fact: &Fact) -> bool {
    use Fact::{Crashed, Cut, Mended, Parted, Quickened, Restarted, Slowed};
    matches!(
        fact,
        Crashed(_) | Cut(_) | Restarted(_) | Parted(_) | Mended(_) | Slowed(_) | Quickened(_)
    )
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Chat>(machine)?;
    let name = latest_message(&frame);
    let concerns_it = |fact: &&Fact| match **fact {
        Fact::Said(it) | Fact::Heard { name: it, .. } | Fact::Acknowledged(it) => Some(it) == name,
        _ => false,
    };
    // A crash cuts connections in the same step, and is the cause.
    let later = Vec::from_iter(
        facts(&frame).take_while(|fact| !concerns_it(fact)).filter(|it| is_fault_or_repair(it)),
    );
    let change = later.iter().find(|fact| !matches!(fact, Fact::Cut(_))).or(later.first());
    match (name, change) {
        (Some(name), change) if change.is_none() || !lacking(frame.state, name).is_empty() => {
            Some(of_message(&frame, name).marking(text(name)))
        }
        (_, change) => Some(Outcome::of_change(&words::say(change?), "Send a message.")),
    }
}

/// The other people of a message's room, and whether each sees it.
fn readers(state: &State, name: Name) -> impl Iterator<Item = (String, bool)> + '_ {
    let room = state.person(name.0).room;
    let others =
        state.everybody().filter(move |who| *who != name.0 && state.person(*who).room == room);
    others.map(move |who| (person(who).to_owned(), state.person(who).sees(name)))
}

fn lacking(state: &State, name: Name) -> Vec<String> {
    readers(state, name).filter(|(_, sees)| !sees).map(|(reader, _)| reader).collect()
}

fn of_message(frame: &Frame<'_, Chat>, name: Name) -> Outcome {
    let (state, author, text) = (frame.state, person(name.0), text(name));
    let since = facts(frame).take_while(|fact| !matches!(fact, Fact::Said(it) if *it == name));
    let has = |wanted: &Fact| since.clone().any(|fact| fact == wanted);
    let crash = since
        .clone()
        .find_map(|fact| if let Fact::Crashed(it) = fact { Some(server(*it)) } else { None });
    let cause = crash.map(|server| format!("{server} crashed while “{text}” was on its way. "));
    let it = if cause.is_some() { "it".to_owned() } else { format!("“{text}”") };
    let cause = cause.unwrap_or_default();
    if !frame.event_queue.is_empty() {
        return Outcome::pending(&match cause.is_empty() {
            true => format!("{author}’s message “{text}” is on its way."),
            false => cause.trim_end().to_owned(),
        });
    }
    let double = since.clone().find_map(|fact| match *fact {
        Fact::Heard { who, name: heard, is_double: true, .. } if heard == name => Some(person(who)),
        _ => None,
    });
    let (lacking, all) =
        (lacking(state, name), Vec::from_iter(readers(state, name).map(|(reader, _)| reader)));
    let readers = if all.is_empty() { "The room".to_owned() } else { list(&all) };
    let (tone, result) = if let Some(reader) = double {
        (
            Tone::Lost,
            format!(
                "{reader} sees {it} twice: {author}’s client resent it, and the server took it for new."
            ),
        )
    } else if has(&Fact::Lost(name)) {
        (
            Tone::Lost,
            format!(
                "{author} has lost {it}: it was never stored, and the client does not resend it."
            ),
        )
    } else if !state.log(name.0).holds(name) {
        let why = if state.servers.iter().any(|it| it.is_up()) {
            "it is not stored"
        } else {
            "no server is up"
        };
        (Tone::Wait, format!("Nobody has received {it}, because {why}."))
    } else if !lacking.is_empty() {
        (Tone::Wait, format!("The log has {it}, but it has not reached {}.", list(&lacking)))
    } else if has(&Fact::SaidAgain(name)) {
        let is_recognised =
            since.clone().any(|fact| matches!(fact, Fact::Recognised(_, it) if *it == name));
        let check = if is_recognised { ", and its id kept it from being stored twice" } else { "" };
        (
            Tone::Ok,
            format!(
                "{author}’s client had no acknowledgement, so it reconnected and resent {it}{check}. {readers} got it once."
            ),
        )
    } else if !cause.is_empty() {
        (Tone::Ok, format!("{readers} got it all the same, because it had reached the log."))
    } else {
        (
            Tone::Ok,
            format!(
                "{readers} got {author}’s message {it}. The server stored it in the log, and sent it on."
            ),
        )
    };
    Outcome::new(tone, &(cause + &result))
}
