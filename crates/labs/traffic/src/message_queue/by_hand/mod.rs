//! A queue in which the user publishes, receives and acknowledges, by the lab's rules.
//!
//! Time stands still while a worker waits for the user. So a visibility timeout runs only after a crash.

mod play;
#[cfg(test)]
mod tests;
#[cfg(feature = "view")]
mod view;

pub(super) use play::PLAY;

use super::messages::{Action, Event, Fact};
use super::params::{MessageQueue, Order};
use super::payment::{Key, Message};
use super::rules::Step;
use super::state::{State, Worker};
use kernel::{Cx, Model, Span};
use lab_kit::play::Extension;
use std::rc::Rc;

const EXAMPLE: &str = "pizza";
/// A text has at most so many characters.
const TEXT_MAX: usize = 12;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct ByHand {
    /// The text of each message, by its serial number from 1.
    texts: Vec<Rc<str>>,
    latest: Option<Press>,
    /// The facts since that press.
    told: Vec<Fact>,
    /// The message of the worker that has crashed at that press.
    dropped: Option<Message>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Press {
    Publish(Rc<str>),
    Receive,
    /// A worker ends its work, and deletes the message.
    Acknowledge,
    Crash {
        has_charged: bool,
    },
}

/// The presses that have a button without a field.
const BUTTONS: [Press; 4] = [
    Press::Receive,
    Press::Acknowledge,
    Press::Crash { has_charged: true },
    Press::Crash { has_charged: false },
];

fn fits(text: &str) -> bool {
    (1..=TEXT_MAX).contains(&text.chars().count())
}

/// The oldest message that is being worked on, and its worker.
fn at_work(state: &State) -> Option<(Message, u8)> {
    let working = (1..).zip(&state.workers).filter(|(_, it)| matches!(it, Worker::Working { .. }));
    working.filter_map(|(worker, it)| Some((it.receipt()?.message, worker))).min()
}

/// The first idle worker receives a message, and waits for the user.
fn receive(step: &mut Step<'_, '_>) -> Option<()> {
    let worker = step.state.workers.iter().position(|it| *it == Worker::Idle)? as u8 + 1;
    let message = step.receive(worker)?;
    step.cx.cancel(&Event::Finish { worker });
    step.cx.cancel(&Event::Expire { message });
    Some(())
}

impl ByHand {
    fn text(&self, message: Message) -> &str {
        &self.texts[message.serial as usize - 1]
    }

    fn crash(&mut self, step: &mut Step<'_, '_>, has_charged: bool) {
        let Some((message, worker)) = at_work(step.state) else { return };
        if has_charged {
            step.finish(worker);
        }
        step.crash(worker);
        // The worker stays down until the next press, so that the picture keeps the cause.
        step.cx.cancel(&Event::Restart { worker });
        if step.state.queue.get(message).is_some() {
            step.cx.after(step.params.timeout, Event::Expire { message });
        }
        self.dropped = Some(message);
    }
}

impl Extension for ByHand {
    type Lab = MessageQueue;
    type Action = Press;

    fn build(params: &[i64]) -> Result<MessageQueue, String> {
        let lab = MessageQueue::read(params);
        Ok(MessageQueue {
            workers: 2,
            keys: 1,
            order: Order::Key,
            messages: 0,
            failures: 0,
            heartbeat: false,
            ..lab
        })
    }

    fn start(lab: &MessageQueue) -> (State, Vec<(Span, Event)>) {
        (lab.start().0, Vec::new())
    }

    fn keeps(_: &Action) -> bool {
        false
    }

    fn actions(&self, lab: &MessageQueue, state: &State, out: &mut Vec<Press>) {
        out.extend(BUTTONS.into_iter().filter(|press| self.accepts(lab, state, press)));
    }

    fn accepts(&self, _: &MessageQueue, state: &State, press: &Press) -> bool {
        match press {
            Press::Publish(text) => fits(text),
            Press::Receive | Press::Acknowledge => true,
            Press::Crash { .. } => at_work(state).is_some(),
        }
    }

    fn on_action(
        &mut self,
        params: &MessageQueue,
        state: &mut State,
        press: Press,
        cx: &mut Cx<'_, MessageQueue>,
    ) {
        let mut step = Step { params, state, cx };
        if let Some(down) = step.state.workers.iter().position(|it| *it == Worker::Down) {
            step.restart(down as u8 + 1);
        }
        (self.latest, self.told, self.dropped) = (Some(press.clone()), Vec::new(), None);
        match (press, at_work(step.state)) {
            (Press::Publish(text), _) => {
                self.texts.push(text);
                step.create(Key(0), false);
            }
            (Press::Receive, _) => _ = receive(&mut step),
            (Press::Acknowledge, Some((_, worker))) => step.finish(worker),
            (Press::Acknowledge, None) => {}
            (Press::Crash { has_charged }, _) => self.crash(&mut step, has_charged),
        }
        step.settle();
        cx.cancel(&Event::Deliver);
    }

    fn on_event(
        &mut self,
        params: &MessageQueue,
        state: &mut State,
        event: Event,
        cx: &mut Cx<'_, MessageQueue>,
    ) {
        if event == Event::Deliver {
            _ = receive(&mut Step { params, state, cx });
            return;
        }
        params.on_event(state, event.clone(), cx);
        // Only a message that has come back is delivered without a press.
        if !matches!(event, Event::Expire { message } if state.queue.get(message).is_some()) {
            cx.cancel(&Event::Deliver);
        }
    }

    fn observe(&mut self, _: &MessageQueue, _: &State, fact: &Fact) {
        self.told.push(fact.clone());
    }

    /// The rules call the user's second message “ann 2”.
    fn reword(&self, _: &State, text: String) -> String {
        let key = [Key(0).name(), " "].concat();
        let named = |part: &str| {
            let (number, rest) = part.split_at(part.bytes().take_while(u8::is_ascii_digit).count());
            let own = self.texts.get(number.parse::<usize>().ok()?.checked_sub(1)?)?;
            Some(format!("“{own}” (#{number}){rest}"))
        };
        let mut parts = text.split(&key);
        let start = parts.next().map(str::to_owned);
        let rest = parts.map(|part| named(part).unwrap_or_else(|| [&key, part].concat()));
        start.into_iter().chain(rest).collect()
    }

    fn name(press: &Press) -> String {
        match press {
            Press::Publish(text) => ["Publish “", text, "”"].concat(),
            Press::Receive => "Receive".into(),
            Press::Acknowledge => "Acknowledge".into(),
            Press::Crash { has_charged: false } => "Crash the worker mid-work".into(),
            Press::Crash { .. } => "Crash the worker just after the charge".into(),
        }
    }

    fn write(press: &Press) -> String {
        match press {
            Press::Publish(text) => ["publish:", text].concat(),
            Press::Receive => "receive".into(),
            Press::Acknowledge => "acknowledge".into(),
            Press::Crash { has_charged: false } => "crash-at-work".into(),
            Press::Crash { .. } => "crash-after-charge".into(),
        }
    }

    fn read(text: &str) -> Option<Press> {
        let own = text.strip_prefix("publish:").map(|text| Press::Publish(text.into()));
        own.or_else(|| BUTTONS.into_iter().find(|press| ByHand::write(press) == text))
    }

    #[cfg(feature = "view")]
    fn stage(
        &self,
        frame: &kernel::Frame<'_, MessageQueue>,
        scene: &lab_kit::view::Scene,
    ) -> yew::Html {
        view::picture(self, frame, scene)
    }
}
