//! The steps of *Play*: send requests, and crash the server of one.

use super::by_hand::ended;
use super::messages::{Action, End, Event, Fact, at};
use super::model::FEW;
use super::params::{LoadBalancing, Mistake, POLICIES};
use super::rules::{Mode, State};
use balance::Policy;
use kernel::{Frame, Machine, Model, Span, Tone};
use lab_kit::measure::numbers::{list, stopwatch};
use lab_kit::play::{Outcome, Play, Script, Switch, facts, frame};
use std::ops::RangeInclusive;

pub const PLAY: Play = Play {
    preset: "forward",
    script: Some("slow"),
    param: "policy",
    by_hand_params: &[
        "policy", "speed", "mistake", "servers", "probe", "interval", "fall", "rise", "wire",
    ],
    buttons: &["get", "series|post"],
    switch: Some(Switch {
        param: "policy",
        values: [
            (Policy::RoundRobin as i64, "Round robin"),
            (Policy::LeastConnections as i64, "Least connections"),
        ],
    }),
    outcome,
    is_idle: Some(|machine| frame(machine).is_some_and(|frame| is_idle(&frame))),
    fault,
    repair: "restart ",
    tested: super::story::TESTED,
    ..Play::NONE
};

/// Only health checks are left, and they have nothing to find.
fn is_idle(frame: &Frame<'_, LoadBalancing>) -> bool {
    frame.model.by_hand
        && frame.model.is_settled(frame.state)
        && !frame.event_queue.contains(&Event::Next)
}

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    // A server that fails fast has no work to lose, so the GETs go on until one reaches another.
    for _ in 0..FEW {
        script.settle()?;
        script.act(&Action::Get.text())?;
        script.until::<LoadBalancing>(|frame| frame.state.longest() > 0)?;
        let mut servers = (1..).zip(&script.frame::<LoadBalancing>()?.state.servers);
        let (server, _) = servers.find(|(_, on)| !on.queue.is_empty())?;
        if script.act(&Action::Crash { server }.text()).is_some() {
            return Some("Crash a server mid-request".to_owned());
        }
    }
    None
}

fn plain_fault(_: &LoadBalancing, state: &State) -> Option<Action> {
    let healthy = (1..=FEW).zip(&state.servers).filter(|(_, on)| on.mode == Mode::Healthy);
    healthy.map(|(server, _)| Action::Fail { server }).max()
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<LoadBalancing>(machine)?;
    let (state, numbers) = (frame.state, frame.state.latest());
    let is_change = |it: &Fact| {
        matches!(it, Fact::Crashed { .. } | Fact::Failing { .. } | Fact::Restarted { .. })
    };
    if state.sums.0.delivered < state.asked || frame.event_queue.contains(&Event::Next) {
        let text = match numbers.start() == numbers.end() {
            true => format!("Request {} is on its way.", state.asked),
            false => "Your GETs come one after the other, two each second.".to_owned(),
        };
        return Some(Outcome::pending(&text));
    }
    let latest = facts(&frame).find(|fact| is_change(fact) || ended(fact).is_some())?;
    let mut outcome = match ended(latest) {
        None => return Some(Outcome::of_change(&frame.model.say(latest), "Send a GET.")),
        Some(_) if numbers.start() < numbers.end() => of_series(&frame, numbers),
        Some(_) => of_request(&frame, latest)?,
    };
    let model = frame.model;
    let has_moved = (model.mistake, model.policy) == (Mistake::Modulo, Policy::IpHash)
        && state.balancer.pool().len() < state.servers.len();
    if has_moved {
        outcome.text +=
            " The hash is taken modulo fewer servers, so clients of healthy servers can move too.";
    }
    if outcome.tone == Tone::Ok && (has_moved || draws_turns(model)) {
        outcome.tone = Tone::Wait;
    }
    if state.servers.iter().all(|on| on.mode != Mode::Healthy) {
        outcome.text += &format!(" Press “{}”.", Action::Restart { server: 1 }.words());
    }
    Some(outcome)
}

fn draws_turns(model: &LoadBalancing) -> bool {
    model.mistake == Mistake::RandomTurns && model.takes_turns()
}

/// The policy, at the start of a sentence.
fn by(model: &LoadBalancing) -> String {
    match model.policy {
        Policy::Random => "At random".to_owned(),
        _ if draws_turns(model) => "At random instead of in turn".to_owned(),
        policy => ["By ", POLICIES[policy as usize]].concat(),
    }
}

fn name(model: &LoadBalancing, server: u8) -> String {
    format!("{}server {server}", if server == 1 && model.speed < 100 { "the slow " } else { "" })
}

fn of_request(frame: &Frame<'_, LoadBalancing>, end: &Fact) -> Option<Outcome> {
    let (&Fact::Answered { id, server, .. } | &Fact::Failed { id, server, .. }) = end else {
        return None;
    };
    let (model, mut place, mut trouble, mut was_reset) =
        (frame.model, server, String::new(), false);
    for told in frame.recent {
        let (next, end) = match told.fact {
            Fact::Sent { id: it, server } if it == id => (server, End::Answer),
            Fact::Resent { id: it, server, end } | Fact::Failed { id: it, server, end }
                if it == id =>
            {
                (server, end)
            }
            _ => continue,
        };
        if end == End::Reset {
            (trouble, was_reset) = (format!("Server {place} crashed while it had {id}"), true);
        } else if end == End::Refused && trouble.is_empty() {
            trouble = format!("Server {place} was down, and refused {id}");
        }
        place = next;
    }
    let (tone, text) = match *end {
        Fact::Answered { took, was_resent: false, .. } => {
            let (by, server, took) =
                (by(model), name(model, server), stopwatch(took.as_secs_f64()));
            (
                Tone::Ok,
                format!(
                    "{by}, the balancer sent {id} to {server}. The response came after {took}."
                ),
            )
        }
        Fact::Answered { took, .. } => {
            let took = stopwatch(took.as_secs_f64());
            (
                Tone::Wait,
                format!(
                    "{trouble}. The balancer retried it at server {server}, so you still got a response, after {took}."
                ),
            )
        }
        Fact::Failed { end: End::Error, .. } => (
            Tone::Lost,
            format!(
                "Server {server} answered {id} with an error, and the balancer passed the error on to you."
            ),
        ),
        _ => {
            let why = match model.mistake {
                Mistake::NoSecondTry => "The request ended there",
                Mistake::ResendPosts => "No other server could answer",
                _ if id.is_post && was_reset => {
                    "The balancer does not resend a POST that may have been carried out"
                }
                _ => "No other server could answer",
            };
            (Tone::Lost, format!("{trouble}. {why}, so you got an error."))
        }
    };
    let sign = if tone == Tone::Lost { '✕' } else { '✓' };
    Some(Outcome::new(tone, &text).marking(format!("{sign} {id}")))
}

fn of_series(frame: &Frame<'_, LoadBalancing>, numbers: RangeInclusive<u32>) -> Outcome {
    let (model, mut answered, mut slowest) =
        (frame.model, vec![0_u32; frame.state.servers.len()], (Span::ZERO, 0));
    for fact in facts(frame) {
        if let Fact::Answered { id, server, took, .. } = *fact
            && numbers.contains(&id.number)
        {
            answered[at(server)] += 1;
            slowest = slowest.max((took, server));
        }
    }
    let (all, by) = (numbers.count() as u32, by(model));
    let (failed, shares) = (
        all - answered.iter().sum::<u32>(),
        list(&Vec::from_iter(answered.iter().map(u32::to_string))),
    );
    let (tone, rest) = match (failed, slowest) {
        (0, (took, server)) => {
            let server = name(model, server);
            (
                Tone::Ok,
                format!("The worst latency was {}, at {server}", stopwatch(took.as_secs_f64())),
            )
        }
        _ if failed == all => {
            return Outcome::new(
                Tone::Lost,
                &format!("All your {all} GETs failed: no healthy server answered one."),
            );
        }
        _ => (Tone::Lost, format!("You got an error for {failed} of them")),
    };
    Outcome::new(tone, &format!("{by}, the servers answered {shares} of your {all} GETs. {rest}."))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{BREAK, pressed};
    use lab_kit::testing::entry;

    fn sentence(scene: &str, presses: &[&str]) -> String {
        pressed(entry::<LoadBalancing>(), scene, presses).1
    }

    #[test]
    fn round_robin_takes_the_servers_in_turn() {
        assert!(
            sentence("send", &["get", "get"])
                .starts_with("By round robin, the balancer sent GET 2 to server 2.")
        );
        assert!(sentence("send", &["series"]).contains("answered 4, 4 and 4 of your 12 GETs"));
    }

    #[test]
    fn least_connections_spares_the_slow_server() {
        let worst = |scene, presses| {
            let text = sentence(scene, presses);
            text.split_once("latency was ")
                .unwrap()
                .1
                .split_once(' ')
                .unwrap()
                .0
                .parse::<f64>()
                .unwrap()
        };
        for presses in [&["series"][..], &["get", "series"]] {
            let (in_turn, counted) =
                (worst("send", presses), worst("send&policy=least-connections", presses));
            assert!(in_turn > 1.3 * counted, "{in_turn} {counted}");
        }
    }

    #[test]
    fn only_a_retry_saves_the_get_of_a_crashed_server() {
        let saved = sentence("send", &["get", BREAK]);
        assert!(
            saved.contains("crashed while it had GET 2. The balancer retried it at server"),
            "{saved}"
        );
        assert!(
            sentence("send&mistake=no-second-try", &[BREAK])
                .ends_with("The request ended there, so you got an error.")
        );
        assert!(sentence("send", &[BREAK; 3]).contains("No other server could answer"));
    }

    #[test]
    fn without_a_healthy_server_the_sentence_points_at_the_repair() {
        let lab = entry::<LoadBalancing>();
        let (run, text) = pressed(lab, "send", &[BREAK; 3]);
        assert!(text.ends_with(&format!("Press “{}”.", lab.repair(run.machine()).unwrap().label)));
    }

    #[test]
    fn the_fault_passes_over_a_server_that_fails_fast() {
        assert!(
            sentence("send", &["fail 1", BREAK]).starts_with("Server 2 crashed while it had GET 2")
        );
    }

    #[test]
    fn random_turns_are_not_called_round_robin() {
        assert!(
            sentence("send&mistake=random-turns", &["series"])
                .starts_with("At random instead of in turn, the")
        );
    }
}
