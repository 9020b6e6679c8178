//! The steps of *Play*: send requests, and pause their server.

use super::history::Counts;
use super::messages::{Action, Fact};
use super::params::{Mitigation, RetryStorm};
use super::round::Round;
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::measure::numbers::{counted, seconds};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "send",
    script: Some("budget"),
    param: "retries",
    buttons: &["request", "series"],
    outcome,
    refusal: |_, action| {
        let why = "With several layers, one request alone can become hundreds of attempts. Send one request, or set \
                   “Layers” to 1.";
        (action == Action::Series.text()).then(|| why.to_owned())
    },
    fault,
    tested: super::story::TESTED,
    ..Play::NONE
};

/// Requests go on coming after the pause. Their fate shows that a storm outlasts its cause.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject::<RetryStorm>(|_, _| Some(Action::Pause));
    }
    script.settle()?;
    script.act(&Action::Pause.text())?;
    script.act(&Action::Series.text()).or_else(|| script.act(&Action::Request.text()))?;
    Some("Pause the server under load".to_owned())
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<RetryStorm>(machine).filter(|it| it.model.load == 0)?;
    let (latest, history) = (facts(&frame).next()?, &frame.state.history.0);
    let (round, counts) = (&history.round, history.round.counts(history.total));
    let Some(request) = round.requests.last().filter(|_| round.planned > 0) else {
        return Some(match frame.state.is_paused {
            true => Outcome::pending("The server is paused."),
            false if round.has_pause && !matches!(latest, Fact::Flushed { .. }) => Outcome::new(
                Tone::Plain,
                "The server paused, and works again. No request came during the pause, so none had to wait.",
            ),
            false => Outcome::of_change(&frame.model.say(latest), "Send a request."),
        });
    };
    // Inner layers go on retrying long after their client has given up.
    let is_over = counts.answered + counts.failed == round.planned
        && (frame.event_queue.is_empty() || frame.model.layers > 1);
    let outcome = if is_over {
        let tone = match (counts.failed, counts.repeated) {
            (1.., _) if has_ended_storm(round) => Tone::Wait,
            (1.., _) => Tone::Lost,
            (0, 1..) => Tone::Wait,
            (0, 0) => Tone::Ok,
        };
        Outcome::new(
            tone,
            &format!("{}. {}.", result(&frame, counts), cause(&frame, round, counts)),
        )
    } else if frame.state.is_paused {
        Outcome::pending("The server is paused, so attempts wait in its queue.")
    } else if round.has_pause {
        Outcome::pending(
            "The pause is over. The server works through its queue, oldest attempt first.",
        )
    } else {
        Outcome::pending(&format!("Request {} is on its way.", request.number))
    };
    Some(if round.planned == 1 {
        outcome.marking(format!("request {}", request.number))
    } else {
        outcome
    })
}

/// Whether a fix has acted on a series that met a pause, and the series’ last request was answered.
fn has_ended_storm(round: &Round) -> bool {
    round.has_pause
        && round.stopped_by.is_some()
        && round.requests.last().is_some_and(|it| it.took.is_some())
}

/// What the clients got.
fn result(frame: &Frame<'_, RetryStorm>, counts: Counts) -> String {
    let history = &frame.state.history.0;
    let (round, all) = (&history.round, history.round.planned);
    let result = match (round.requests.last().filter(|_| all == 1), counts.failed) {
        (Some(request), _) => match request.took {
            Some(took) => {
                format!("request {} was answered after {}", request.number, seconds(took))
            }
            None => format!("request {} failed", request.number),
        },
        (None, 0) => format!("all {all} requests were answered"),
        (None, failed) if failed == all => format!("all {all} requests failed"),
        (None, failed) => format!("{failed} of {all} requests failed"),
    };
    match history.pauses.last().filter(|_| round.has_pause && !frame.state.is_paused) {
        Some(&(from, to)) => {
            let is_lasting =
                round.requests.iter().filter(|it| it.has_failed && it.asked > to).count() > 1;
            let (link, later) = match counts.failed {
                0 => ("yet", ""),
                _ if has_ended_storm(round) => ("and", ", but the last one was answered"),
                _ if is_lasting => ("and", ", even some sent after the pause"),
                _ => ("and", ""),
            };
            format!("the server paused for {}, {link} {result}{later}", seconds(to.since(from)))
        }
        None => result,
    }
}

/// What did the harm, or limited it.
fn cause(frame: &Frame<'_, RetryStorm>, round: &Round, counts: Counts) -> String {
    let (model, attempts) = (frame.model, counted(counts.tries(), "attempt"));
    let late = match counts.wasted {
        0 => "none".to_owned(),
        late if late == counts.tries() && late > 1 => format!("all {late}"),
        late => late.to_string(),
    };
    match round.stopped_by {
        Some(Mitigation::Budget) => {
            format!("The retry budget denied retries, so the server got only {attempts}")
        }
        Some(Mitigation::Breaker) => {
            format!("The circuit breaker opened, so the server got only {attempts}")
        }
        Some(Mitigation::Deadline) => format!(
            "With deadlines, the server dropped {} that would be late, and wasted {}",
            counted(counts.shed, "attempt"),
            if counts.wasted == 0 { "no work" } else { "work on others" }
        ),
        Some(_) => format!(
            "The queue was full, so the server refused {} of {attempts} at once",
            counts.shed
        ),
        None if counts.repeated > 0 && model.layers > 1 => {
            format!("Each of {} layers retries, so the server has got {attempts}", model.layers)
        }
        None if counts.repeated > 0 && counts.failed == 0 && counts.wasted > 0 => {
            format!(
                "The harm is wasted work: {late} of {attempts} finished after the timeout. With more load, that can \
                 start a storm"
            )
        }
        None if counts.repeated > 0 => {
            format!("With retries the server got {attempts}, and finished {late} too late")
        }
        None if counts.failed > 0 => {
            format!("Without retries the server got only {attempts}, and finished {late} too late")
        }
        None => format!(
            "No attempt reached the timeout of {}, so no client retried",
            seconds(model.timeout)
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{BREAK, pressed};
    use lab_kit::testing::entry;

    fn sentence(scene: &str, presses: &[&str]) -> String {
        pressed(entry::<RetryStorm>(), scene, presses).1
    }

    #[test]
    fn a_healthy_server_needs_no_retry() {
        assert!(
            sentence("send", &["request"])
                .starts_with("Request 1 was answered after 0.5 s. No attempt")
        );
        assert!(
            sentence("send", &["request", "series"])
                .starts_with("All 5 requests were answered. No")
        );
    }

    #[test]
    fn retries_also_fail_the_requests_after_the_pause() {
        assert_eq!(
            sentence("send", &["request", BREAK]),
            "The server paused for 1.8 s, and all 5 requests failed, even some sent after the pause. \
             With retries the server got 15 attempts, and finished all 15 too late."
        );
        assert!(
            sentence("send&retries=0", &[BREAK])
                .contains("2 of 5 requests failed. Without retries")
        );
    }

    #[test]
    fn the_sentence_names_the_fix_that_acted() {
        let saved = sentence("send&cure=deadline", &[BREAK]);
        assert!(saved.contains("yet all 5 requests were answered. With deadlines"), "{saved}");
        for (mitigation, words) in
            [("budget", "retry budget"), ("breaker", "breaker"), ("short-queue", "was full")]
        {
            assert!(
                sentence(&format!("send&cure={mitigation}"), &[BREAK]).contains(words),
                "{mitigation}"
            );
        }
    }

    #[test]
    fn a_storm_that_a_fix_has_ended_is_no_harm() {
        let (run, text) = pressed(entry::<RetryStorm>(), "send&cure=budget", &[BREAK]);
        assert!(text.contains("requests failed, but the last one was answered"), "{text}");
        assert_eq!(outcome(run.machine()).unwrap().tone, Tone::Wait);
    }

    #[test]
    fn a_pause_without_a_request_harms_none() {
        assert!(sentence("send", &["pause"]).contains("No request came during the pause"));
    }
}
