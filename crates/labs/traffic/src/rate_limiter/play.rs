//! The steps of *Play*: send requests, and aim two bursts at a reset.

use super::messages::{Action, Event, Fact};
use super::params::{Mistake, RateLimiter, Traffic};
use super::properties::keeps_bound;
use super::record::Press;
use crate::limits::{Algorithm, Decision};
use kernel::{Frame, Machine, Tone};
use lab_kit::measure::numbers::{list, seconds};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "one-counter",
    script: Some("side-by-side"),
    param: "traffic",
    buttons: &["send", "send-burst", "wait"],
    outcome,
    is_idle: Some(|machine| frame(machine).is_some_and(|frame| is_idle(&frame))),
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

/// Delayed requests count as the clock. To play them would refill every limiter between two presses.
fn is_idle(frame: &Frame<'_, RateLimiter>) -> bool {
    frame.model.traffic == Traffic::None
        && frame.event_queue.iter().all(|it| matches!(it.event, Event::Clock | Event::Release))
}

/// The client first waits until no window counts its earlier requests.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<RateLimiter>(|_, _| Some(Action::Straddle));
    }
    script.settle()?;
    let frame = script.frame::<RateLimiter>()?;
    let rule = frame.model.rule();
    if let Some(end) =
        frame.state.record.0.columns.back().map(|last| rule.edge(last.at) + rule.window * 2)
    {
        script.until::<RateLimiter>(|frame| frame.now >= end)?;
    }
    script.act("straddle")?;
    Some("Send two bursts around a reset".to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<RateLimiter>(machine)?;
    let press = frame.state.record.0.press.as_ref()?;
    Some(match press.action {
        Action::Straddle if !is_idle(&frame) => Outcome::pending(
            "You send the limit just before a window ends, and again when the next begins.",
        ),
        Action::Wait if !is_idle(&frame) => {
            Outcome::pending("You wait, and time passes for the limiters.")
        }
        Action::Wait => of_wait(&frame),
        Action::Straddle | Action::SendBurst => of_requests(&frame, press),
        Action::Send => of_requests(&frame, press).marking(format!("#{}", press.sent + 1)),
    })
}

/// The limiters that a test picks, by name.
fn names(lab: &RateLimiter, is_picked: &dyn Fn(Algorithm) -> bool) -> Option<String> {
    let picked = lab.algorithms().iter().filter(|it| is_picked(**it));
    let names = Vec::from_iter(picked.map(|it| it.title().to_ascii_lowercase()));
    match names.len() {
        0 => None,
        5 => Some("all five limiters".to_owned()),
        _ => Some(["the ", &list(&names)].concat()),
    }
}

fn of_wait(frame: &Frame<'_, RateLimiter>) -> Outcome {
    let (lab, state) = (frame.model, frame.state);
    let has_room = |algorithm| {
        let limiter = state
            .lane(algorithm)
            .map(|lane| lane.limiters[usize::from(state.turn % lab.counts())].clone());
        limiter.is_some_and(|mut it| it.admit(&lab.rule(), frame.now) != Decision::Refuse)
    };
    let waited = seconds(lab.wait());
    let text = match (names(lab, &has_room), names(lab, &|it| !has_room(it))) {
        (Some(open), Some(_)) => {
            format!("You waited {waited}. Only {open} would accept a request now.")
        }
        (Some(open), None) => format!("You waited {waited}. Now {open} would accept a request."),
        (None, _) => format!("You waited {waited}, but the next request would still be refused."),
    };
    Outcome::new(Tone::Plain, &text)
}

fn of_requests(frame: &Frame<'_, RateLimiter>, press: &Press) -> Outcome {
    let (lab, record) = (frame.model, &frame.state.record.0);
    let all = record.sent - press.sent;
    let accepted = |it: Algorithm| {
        all - (record.totals[it as usize].refused - press.totals[it as usize].refused)
    };
    let counts = lab.algorithms().iter().map(|it| accepted(*it));
    let (least, most) = (counts.clone().min().unwrap_or(0), counts.max().unwrap_or(0));
    let who = |count| names(lab, &|it| accepted(it) == count).unwrap_or_default();
    let (is_straddle, fixed) = (press.action == Action::Straddle, Algorithm::FixedWindow);
    if is_straddle && lab.has(fixed) && accepted(fixed) > lab.limit && lab.mistake == Mistake::None
    {
        let (passed, within, limit, window) =
            (accepted(fixed), seconds(lab.tenths(1)), lab.limit, lab.window);
        let text = format!(
            "The fixed window passed {passed} requests within {within}, although the limit is {limit} in {window} s. \
             Its count was reset between your two bursts."
        );
        return Outcome::new(Tone::Lost, &text);
    }
    let (number, first, last) = (record.sent, who(most), who(least));
    let result = match (all, least, most) {
        (1, 1, _) => format!("{first} accepted request {number}"),
        (1, _, 0) => format!("{last} refused request {number} with status 429, Too Many Requests"),
        (1, ..) => {
            format!("only {first} accepted request {number}. The others refused it with status 429")
        }
        _ if least == all => format!("{first} accepted all your {all} requests"),
        (_, _, 0) => format!("{last} refused all your {all} requests with status 429"),
        _ if least == most => format!(
            "{first} accepted {most} of your {all} requests, and refused {} with status 429",
            all - most
        ),
        _ => {
            format!("of your {all} requests, {first} accepted {most}, and {last} accepted {least}")
        }
    };
    let exceeds = |it: &Algorithm| accepted(*it) > 0 && keeps_bound(lab, frame.state, *it).is_err();
    let is_too_many = most > lab.limit || lab.algorithms().iter().any(exceeds);
    let has_first_burst = facts(frame).any(|fact| {
        matches!(fact, Fact::Judged { number, decisions }
            if *number == press.sent + lab.limit && !decisions.contains(&Some(Decision::Refuse)))
    });
    let leaky = Algorithm::LeakyBucket as usize;
    let (is_over, why) =
        match (lab.mistake, record.totals[leaky].delayed - press.totals[leaky].delayed) {
            (Mistake::ReadThenWrite, _) if is_too_many => {
                (true, " Requests read the count before it was written.".to_owned())
            }
            (Mistake::CountAlone, _) if is_too_many && lab.servers > 1 => {
                (true, " Each server counts alone.".to_owned())
            }
            _ if is_straddle && least == most && most < all => match has_first_burst {
                true => (false, " The first burst still counted when the second came.".to_owned()),
                false => (false, " The limit left no room for your whole first burst.".to_owned()),
            },
            (_, 1..) if all == 1 => {
                (false, " The leaky bucket delays it, to keep an even rate.".to_owned())
            }
            (_, delayed @ 1..) => {
                (false, format!(" The leaky bucket delays {delayed}, to keep an even rate."))
            }
            _ if least == all && all == 1 => {
                (false, " Send more, until one is refused.".to_owned())
            }
            _ => (false, String::new()),
        };
    let tone = if is_over {
        Tone::Lost
    } else if least < all {
        Tone::Wait
    } else {
        Tone::Ok
    };
    Outcome::new(tone, &format!("{result}.{why}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{BREAK, pressed};
    use lab_kit::testing::entry;

    fn sentence(scene: &str, presses: &[&str]) -> String {
        pressed(entry::<RateLimiter>(), scene, presses).1
    }

    #[test]
    fn the_sixth_press_is_refused_and_the_buckets_recover_first() {
        assert!(
            sentence("by-hand", &["send"; 5]).starts_with("All five limiters accepted request 5.")
        );
        assert!(
            sentence("by-hand", &["send"; 6]).starts_with("All five limiters refused request 6")
        );
        assert!(
            sentence("by-hand", &["send-burst"])
                .contains("accepted 5 of your 8 requests, and refused 3")
        );
        assert_eq!(
            sentence("by-hand", &["send-burst", "wait"]),
            "You waited 1 s. Only the token bucket and leaky bucket would accept a request now."
        );
    }

    #[test]
    fn two_bursts_pass_a_fixed_window_whatever_came_before() {
        for before in ["send", "send-burst", "wait", BREAK] {
            let text = sentence("by-hand", &[before, BREAK]);
            assert!(text.starts_with("The fixed window passed 10 requests within 0.5 s"), "{text}");
        }
        assert!(
            sentence("by-hand&algorithm=sliding-log", &[BREAK])
                .contains("The first burst still counted")
        );
    }

    #[test]
    fn the_log_begins_a_window_before_the_requests_that_it_counts() {
        let (run, _) = pressed(entry::<RateLimiter>(), "by-hand", &[BREAK]);
        let log = run.log(256);
        let edge = log.iter().find(|line| line.text.starts_with("request 6 ")).unwrap().at;
        let mut at_edge = log.iter().filter(|line| line.at == edge).map(|line| &line.text);
        assert_eq!(at_edge.next().unwrap(), "a new fixed window begins");
        assert!(at_edge.all(|text| !text.contains("window begins")));
    }

    #[test]
    fn the_sentence_names_the_cause_of_this_press() {
        let late = sentence("by-hand&mistake=read-then-write", &["send-burst", "send"]);
        assert!(late.ends_with("Requests read the count before it was written."), "{late}");
        let full = sentence("by-hand", &["straddle", "send", "straddle"]);
        assert!(full.ends_with("no room for your whole first burst."), "{full}");
    }
}
