//! The first two steps of *Play*: pay, and lose an acknowledgement.

use super::model::{Action, DONE, Event, Fact, MyLab, ONCE};
use kernel::{Machine, Tone, UserAction};
use lab_kit::play::{Evidence, Outcome, Play, Script, Tested, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("careful"),
    param: "payments",
    by_hand_params: &["payments", "deduplicate", "timeout"],
    buttons: &["pay"],
    outcome,
    refusal,
    fault,
    tested: &[Tested { law: ONCE, by: &[Evidence::Seen(DONE)] }],
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<MyLab>(|_, _| Some(Action::Resend));
    }
    let is_ack = |event: &Event| matches!(event, Event::Ack { .. });
    script.settle()?;
    script.act(&Action::Pay.text())?;
    script.until::<MyLab>(|frame| frame.event_queue.iter().any(|next| is_ack(&next.event)))?;
    script.handle::<MyLab>(is_ack, UserAction::Drop)?;
    Some("Pay, and lose the acknowledgement".to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<MyLab>(machine)?;
    // The facts of the latest press, the newest first.
    let is_press = |fact: &Fact| matches!(fact, Fact::Asked { .. } | Fact::Resent { .. });
    let press = facts(&frame).find(|fact| is_press(fact))?;
    let since = facts(&frame).take_while(|fact| !is_press(fact));
    let charges = since.clone().filter(|fact| matches!(fact, Fact::Charged { .. })).count();
    let ignored = since.filter(|fact| matches!(fact, Fact::Ignored { .. })).count();
    let (&Fact::Asked { id } | &Fact::Resent { id }) = press else { return None };
    let (who, expected) =
        if *press == (Fact::Asked { id }) { ("The client", 1) } else { ("You", 0) };
    Some(if !frame.event_queue.is_empty() {
        Outcome::pending(&format!("Payment {id} is under way."))
    } else if charges > expected {
        Outcome::new(
            Tone::Lost,
            &format!("{who} resent payment {id}, and the server charged it again."),
        )
    } else if ignored > 0 {
        Outcome::new(
            Tone::Ok,
            &format!(
                "{who} resent payment {id}. The server knew its id, and ignored the duplicate."
            ),
        )
    } else {
        Outcome::new(Tone::Ok, &format!("Payment {id} is charged once, and acknowledged."))
    })
}

fn refusal(machine: &dyn Machine, _action: &str) -> Option<String> {
    let payments = frame::<MyLab>(machine)?.model.payments;
    Some(format!("The client makes {payments} payments. Raise that parameter, or start again."))
}
