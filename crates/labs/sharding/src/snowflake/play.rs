//! The three steps of *Play*: make an id, give two workers one worker id, and ask what else can repeat an id.

use super::action::Action;
use super::fact::{Fact, IssuedId};
use super::issuing::waiting;
use super::model::{Snowflake, State};
use super::words::{self, letter, ms, worker};
use kernel::{Frame, Machine, Span, Tone};
use lab_kit::measure::numbers::{counted, list};
use lab_kit::play::{LabLink, Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    param: "policy",
    today: "start",
    buttons: &["ask:0", "burst:5000", "ask:1"],
    onward: Some(LabLink { slug: "blog", text: "Use such ids in a blog" }),
    outcome,
    fault,
    question: "shared-id",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<Snowflake>()?;
    let mistake @ Action::Number(other, _) = plain_fault(frame.model, frame.state)? else {
        return None;
    };
    for action in [mistake, Action::Ask(0), Action::Ask(other)] {
        script.act(&action.to_string())?;
    }
    Some(format!("Give {} the worker id of A", letter(other)))
}

fn plain_fault(_: &Snowflake, state: &State) -> Option<Action> {
    let numbers = state.workers.iter().map(|worker| worker.number);
    let mut others = (0..).zip(numbers).skip(1);
    let first = state.workers.first()?.number;
    others.find(|(_, number)| *number != first).map(|(at, _)| Action::Number(at, first))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Snowflake>(machine)?;
    let fact = facts(&frame).find(|fact| !matches!(fact, Fact::Resumed { .. }))?;
    if let Some((at, stall)) =
        (0..).zip(&frame.state.workers).find_map(|(at, it)| Some((at, it.stall?)))
    {
        let (requests, why) =
            (counted(waiting(frame.state), "request"), words::cause(&frame.model.layout, stall));
        return Some(Outcome::pending(&format!("{} holds back {requests}: {why}.", worker(at))));
    }
    Some(match fact {
        Fact::Made(made) => of_id(&frame, made).marking(made.id.to_string()),
        Fact::Refused { worker: at, .. } => {
            let text = "refused your request. Its clock is behind its last id, so a new id might repeat an old one.";
            Outcome::new(Tone::Wait, &[&worker(*at), " ", text].concat())
        }
        _ => Outcome::of_change(&words::say(frame.model, fact), "Make an id."),
    })
}

fn of_id(frame: &Frame<'_, Snowflake>, made: &IssuedId) -> Outcome {
    let (maker, IssuedId { id, parts, .. }) = (worker(made.worker), made);
    let (number, sequence) = (parts.worker, parts.sequence);
    let tick = words::unit(&frame.model.layout);
    let same_id_workers =
        (0..).zip(&frame.state.workers).filter(|(_, it)| u64::from(it.number) == number);
    let same_id_workers = Vec::from_iter(same_id_workers.map(|(at, _)| letter(at).to_string()));
    let is_shared = same_id_workers.len() > 1;
    let (tone, text) = match made.twin {
        Some(_) if is_shared => (
            Tone::Lost,
            format!(
                "{maker} made a duplicate: {id}. Workers {} have the same worker id, so within one {tick} nothing \
                 tells their ids apart.",
                list(&same_id_workers)
            ),
        ),
        Some(_) => (
            Tone::Lost,
            format!("{maker} made the id {id} a second time: it reused a {tick} of its clock."),
        ),
        None if made.waited > Span::ZERO => (
            Tone::Ok,
            format!(
                "{maker} answered every request. It had no ids left for one {tick}, so some waited {}. The last \
                 id is {id}.",
                ms(made.waited.as_micros() as i64)
            ),
        ),
        None if is_shared => (
            Tone::Wait,
            format!(
                "{maker} made your id, {id}. It is new, but only by luck: two workers have worker id {number}."
            ),
        ),
        None => (
            Tone::Ok,
            format!(
                "{maker} made your id, {id}, from its clock, worker id {number} and sequence {sequence}. It asked \
                 no other machine."
            ),
        ),
    };
    Outcome::new(tone, &text)
}
