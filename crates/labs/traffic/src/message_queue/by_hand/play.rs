//! The steps of *Play*: publish a payment, and crash its worker between the charge and the acknowledgement.

use super::{ByHand, EXAMPLE, Press, TEXT_MAX, at_work, fits};
use crate::message_queue::messages::{Action, Fact, Short};
use crate::message_queue::params::{MessageQueue, Mistake};
use crate::message_queue::payment::Message;
use crate::message_queue::state::{State, Worker};
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::counted;
use lab_kit::play::{
    AnyDriver, Extended, Extension, Field, Outcome, Play, Script, Typed, extended,
};

pub const PLAY: Play = Play {
    preset: "at-least-once",
    script: Some("crash"),
    param: "timeout",
    by_hand_params: &["mistake", "timeout", "max-receives"],
    driver: Some(AnyDriver::of::<Extended<ByHand>>()),
    buttons: &["receive|send ", "acknowledge"],
    fields: &[Field {
        label: "Payment for",
        example: EXAMPLE,
        typed: Typed::Text,
        buttons: &[("Publish", publish)],
    }],
    outcome,
    refusal: |_, action| {
        let why = "No worker has a message. Press “Publish”, and then “Receive”.";
        matches!(ByHand::read(action), Some(Press::Crash { .. })).then(|| why.to_owned())
    },
    fault,
    tested: crate::message_queue::story::TESTED,
    ..Play::NONE
};

fn publish(text: &str) -> Result<String, String> {
    fits(text)
        .then(|| ByHand::write(&Press::Publish(text.into())))
        .ok_or_else(|| format!("Type a text of 1 to {TEXT_MAX} characters."))
}

/// Takes a message as far as a worker, and crashes that worker after its charge. The next worker, if any, finishes.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let (frame, hand) = extended::<ByHand>(script.machine())?;
    let done = if at_work(frame.state).is_some() { 2 } else { frame.state.queue.length().min(1) };
    let text = script.typed().or(hand.texts.last().map(|text| &**text)).unwrap_or(EXAMPLE).into();
    let presses = [Press::Publish(text), Press::Receive, Press::Crash { has_charged: true }];
    presses[done..].iter().try_for_each(|press| script.act(&ByHand::write(press)))?;
    script.settle()?;
    let (_, hand) = extended::<ByHand>(script.machine())?;
    if hand.told.iter().any(|fact| matches!(fact, Fact::Redelivered { .. })) {
        script.act(&ByHand::write(&Press::Acknowledge))?;
    }
    Some(ByHand::name(&presses[2]))
}

fn plain_fault(_: &MessageQueue, state: &State) -> Option<Action> {
    let first = |is_it: fn(&Worker) -> bool| state.workers.iter().position(is_it);
    let at = first(|it| matches!(it, Worker::Working { .. }))
        .or_else(|| first(|it| *it != Worker::Down))?;
    Some(Action::Crash { worker: at as u8 + 1 })
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let (frame, hand) = extended::<ByHand>(machine)?;
    let (press, narrator) =
        (hand.latest.as_ref()?, Narrator { hand, lab: frame.model, state: frame.state });
    let is_final = frame.event_queue.is_empty();
    let outcome = match press {
        Press::Publish(_) => narrator.published(),
        Press::Receive => narrator.received(),
        Press::Acknowledge => narrator.acknowledged(is_final),
        Press::Crash { has_charged } => narrator.crashed(*has_charged),
    };
    Some(Outcome { is_final, ..outcome? })
}

/// Reads the facts since the latest press.
struct Narrator<'a> {
    hand: &'a ByHand,
    lab: &'a MessageQueue,
    state: &'a State,
}

impl Narrator<'_> {
    /// A sentence about a message, which stands between two parts.
    fn about(&self, tone: Tone, before: &str, message: Message, after: &str) -> Outcome {
        let text = [before, "“", self.hand.text(message), "”", after].concat();
        Outcome::new(tone, &text).marking(format!("#{} ", message.serial))
    }

    fn find(&self, read: &dyn Fn(Fact) -> Option<Outcome>) -> Option<Outcome> {
        self.hand.told.iter().rev().cloned().find_map(read)
    }

    fn published(&self) -> Option<Outcome> {
        self.find(&|fact| match fact {
            Fact::Accepted { message } => {
                let rest = match self.state.queue.length() {
                    1 => ". It waits there until a worker asks for it: press “Receive”.",
                    _ => ". It waits behind the earlier messages.",
                };
                Some(self.about(Tone::Ok, "The queue has stored the payment for ", message, rest))
            }
            Fact::Full { message } => {
                let held = counted(self.lab.capacity, "message");
                let start = format!("The queue is full at {held}, so the producer waits with ");
                let advice = ". Press “Receive” and “Acknowledge” to make room.";
                Some(self.about(Tone::Wait, &start, message, advice))
            }
            _ => None,
        })
    }

    fn received(&self) -> Option<Outcome> {
        let received = self.find(&|fact| {
            let (worker, message, rest) = match fact {
                Fact::Received { worker, message } | Fact::Redelivered { worker, message, .. } => {
                    (worker, message, ". The queue keeps it, hidden from other workers, until you press “Acknowledge”.")
                }
                Fact::Taken { worker, message } => {
                    (worker, message, ", and deleted it before the work. The queue has no copy left.")
                }
                _ => return None,
            };
            Some(self.about(Tone::Wait, &format!("Worker {worker} received "), message, rest))
        });
        received.or_else(|| {
            Some(match self.state.queue.lanes()[0].front() {
                Some(first) if first.is_hidden => {
                    let rest = match self.state.queue.length() {
                        1 => " is hidden until its worker acknowledges it.",
                        _ => " is hidden. This queue keeps the order, so later messages wait for its acknowledgement.",
                    };
                    self.about(Tone::Wait, "The other worker gets nothing: ", first.message, rest)
                }
                Some(first) => self.about(Tone::Wait, "Both workers are busy, so ", first.message, " waits."),
                None => Outcome::new(Tone::Plain, "The queue is empty, so no worker gets a message. Press “Publish”."),
            })
        })
    }

    fn acknowledged(&self, is_over: bool) -> Option<Outcome> {
        let acknowledged = self.find(&|fact| {
            let (tone, worker, did, message, rest) = match fact {
                Fact::Twice { worker, message, .. } => (
                    Tone::Lost,
                    worker,
                    "charged",
                    message,
                    " a second time. A worker had charged it, and crashed before its acknowledgement. So the queue \
                     delivered the message again.",
                ),
                Fact::Ignored { worker, message } => (
                    Tone::Ok,
                    worker,
                    "wrote",
                    message,
                    " again. The database knew its id, and ignored the duplicate.",
                ),
                Fact::Charged { worker, message } => {
                    let rest = match self.lab.mistake {
                        Mistake::DeleteFirst => {
                            ". The queue had deleted the message before the work."
                        }
                        _ if is_over => {
                            " and acknowledged it. Only then did the queue delete the message."
                        }
                        _ => ", and sends the acknowledgement.",
                    };
                    (Tone::Ok, worker, "charged", message, rest)
                }
                _ => return None,
            };
            Some(self.about(tone, &format!("Worker {worker} {did} "), message, rest))
        });
        let idle = || {
            let advice = match self.state.queue.length() {
                0 => "Press “Publish”, and then “Receive”.",
                _ => "Press “Receive” first.",
            };
            Outcome::new(
                Tone::Plain,
                &["No worker has a message to acknowledge. ", advice].concat(),
            )
        };
        Some(acknowledged.unwrap_or_else(idle))
    }

    fn crashed(&self, has_charged: bool) -> Option<Outcome> {
        let (message, timeout) = (self.hand.dropped?, Short(self.lab.timeout));
        let worker = self.hand.told.iter().find_map(|fact| match fact {
            Fact::Crashed { worker } => Some(worker),
            _ => None,
        })?;
        let fate = self.hand.told.iter().rev().find_map(|fact| match *fact {
            Fact::Redelivered { worker, .. } => Some((
                if has_charged { Tone::Wait } else { Tone::Ok },
                format!(
                    ". No acknowledgement came within {timeout}, the visibility timeout, so the queue delivered it \
                     again, to worker {worker}."
                ),
            )),
            Fact::Dead { receives, .. } => Some((
                Tone::Wait,
                format!(". Delivery {receives} was its last, so the queue moved it to the dead-letter queue."),
            )),
            Fact::Gone { .. } => Some((
                Tone::Lost,
                ". The payment is lost, because the worker had deleted the message before the work.".into(),
            )),
            _ => None,
        });
        let (tone, rest) = fate.unwrap_or_else(|| match self.lab.mistake {
            Mistake::DeleteFirst => (
                Tone::Ok,
                ". The queue had already deleted the message, so no other worker got it.".into(),
            ),
            _ => (Tone::Wait, ".".into()),
        });
        let when = if has_charged { "after charging" } else { "with" };
        Some(self.about(tone, &format!("Worker {worker} crashed {when} "), message, &rest))
    }
}
