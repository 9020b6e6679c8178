//! The first steps of *Play*: get an id, and crash the central server. The choices that follow are in `fix.rs`.

use super::model::{Action, Anomaly, Fact, Given, IdSchemes, Node};
use super::scheme::Scheme;
use super::state::State;
use super::words;
use kernel::{Frame, Machine, Said, Span, Tone};
use lab_kit::measure::numbers::{duration, list};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("fair-weather"),
    param: "writers",
    buttons: &["request 1", "request 2"],
    outcome,
    refusal,
    fault,
    repair: "restart |connect |set-right ",
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The central server crashes first, and then the shard of the next row. The writer has leased numbers by then.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let state = script.frame::<IdSchemes>()?.state;
    let up = || (0..).zip(&state.writers).filter(|(_, it)| it.is_up);
    let (writer, of) = up().find(|(_, it)| it.stock.left() > 0).or_else(|| up().next())?;
    let request = words::write(&Action::Request(writer));
    let crash = |node| words::write(&Action::Break(Anomaly::Down(node)));
    if state.is_centre_up {
        if of.stock.left() == 0 {
            script.act(&request)?;
            script.settle()?;
        }
        script.act(&crash(Node::Centre))?;
        script.act(&request)?;
        return Some("Crash the central server".to_owned());
    }
    script.act(&request)?;
    let shard = script.frame::<IdSchemes>()?.state.open.back()?.shard;
    script.act(&crash(Node::Shard(shard)))?;
    Some(format!("Crash shard {} during a request", shard + 1))
}

fn plain_fault(_: &IdSchemes, state: &State) -> Option<Action> {
    let shards = (0..).zip(&state.shards).filter(|(_, shard)| shard.is_up);
    let shard = shards.map(|(shard, _)| Node::Shard(shard));
    let centre = state.is_centre_up.then_some(Node::Centre);
    let node = centre.into_iter().chain(shard).next()?;
    Some(Action::Break(Anomaly::Down(node)))
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let number: usize = action.strip_prefix("request ")?.parse().ok()?;
    Some(match frame::<IdSchemes>(machine)?.state.writers.get(number.checked_sub(1)?) {
        Some(_) => format!("Writer {number} is down, so it takes no request. Restart it."),
        None => format!("There is no writer {number}. Raise the parameter “writers”."),
    })
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<IdSchemes>(machine)?;
    let newest = facts(&frame).find(|it| !matches!(it, Fact::Leased(..) | Fact::Wasted(..)))?;
    let number = frame.state.asked;
    let of_request = match (newest, Request::latest(&frame)) {
        _ if let Some(open) = frame.state.open.back().filter(|it| it.request == number) => {
            let names = names(open.lacks.iter());
            Outcome::pending(&format!("Request {number} still waits for an id from {names}."))
        }
        // A repair that comes by itself must not hide the harm.
        (Fact::Mended(_), Some(request)) if !request.failed.is_empty() => {
            let (names, mended) = (names(request.failed.into_iter()), words::say(newest).text);
            Outcome::new(
                Tone::Wait,
                &format!("Request {number} got no id from {names}. Since then, {mended}."),
            )
        }
        (Fact::Mended(fault), _) if frame.model.repair > Span::ZERO => {
            let (broke, mended) = (words::say(&Fact::Broke(*fault)), words::say(newest).text);
            let said = Said { tone: Tone::Plain, ..broke };
            return Some(Outcome::of_change(&said, &format!("Since then, {mended}. Get an id.")));
        }
        (Fact::Broke(Anomaly::Down(Node::Writer(_))), _) => {
            let advice = "It takes no request until it restarts.";
            return Some(Outcome::of_change(&words::say(newest), advice));
        }
        (Fact::Broke(_) | Fact::Mended(_) | Fact::ShardAdded(..), _) | (_, None) => {
            return Some(Outcome::of_change(&words::say(newest), "Get an id."));
        }
        (_, Some(request)) => request.outcome(frame.model.primary_key, frame.state),
    };
    Some(of_request.marking(format!("request {number}")))
}

/// Schemes within a sentence.
fn names(schemes: impl Iterator<Item = Scheme>) -> String {
    let name = |scheme: Scheme| match scheme {
        Scheme::Counter => "the counter",
        Scheme::Leases => "the leased ranges",
        Scheme::Stride => "the shard",
        _ => scheme.name(),
    };
    list(&Vec::from_iter(schemes.map(|it| name(it).to_owned())))
}

/// A request that has ended in all schemes.
struct Request {
    writer: u8,
    given: Vec<Given>,
    failed: Vec<Scheme>,
    /// Whether the central server has restarted since it was sent.
    has_met_restart: bool,
}

impl Request {
    fn latest(frame: &Frame<'_, IdSchemes>) -> Option<Request> {
        let (mut given, mut failed, number) = (Vec::new(), Vec::new(), frame.state.asked);
        let mut has_met_restart = false;
        for fact in facts(frame) {
            match *fact {
                Fact::Given(it) if it.request == number => given.push(it),
                Fact::Failed { scheme, request, .. } if request == number => {
                    failed.insert(0, scheme)
                }
                Fact::Mended(Anomaly::Down(Node::Centre)) => has_met_restart = true,
                Fact::Asked(_, writer) => {
                    return Some(Request { writer, given, failed, has_met_restart });
                }
                _ => {}
            }
        }
        None
    }

    fn given(&self, scheme: Scheme) -> Option<&Given> {
        self.given.iter().find(|it| it.scheme == scheme)
    }

    fn outcome(&self, primary_key: Scheme, state: &State) -> Outcome {
        let (number, writer) = (state.asked, self.writer + 1);
        if let Some(Given { scheme, id, .. }) = self.given.iter().find(|it| it.is_again) {
            let (id, name) = (id.short(*scheme), names([*scheme].into_iter()));
            let text = format!(
                "Request {number} got a duplicate from {name}: the id {id} had been given before."
            );
            return Outcome::new(Tone::Lost, &text);
        }
        let Some(counter) = self.given(Scheme::Counter).filter(|_| self.failed.is_empty()) else {
            return self.failure(primary_key, state);
        };
        let took = |given: &Given| duration(given.waited.as_secs_f64());
        let contrast = match (self.given(Scheme::Snowflake), self.given(Scheme::Leases)) {
            _ if self.has_met_restart => {
                "It had to wait for the restart of the central server.".to_owned()
            }
            (Some(flake), _) if flake.waited > Span::ZERO => {
                format!("The Snowflake id waited {} for the clock of writer {writer}.", took(flake))
            }
            (_, Some(leased)) if leased.waited == Span::ZERO => {
                format!("Writer {writer} took {} from its leased range at once.", leased.id.0)
            }
            _ => format!("Writer {writer} made the UUIDs and the Snowflake id itself, at once."),
        };
        let (id, took) = (counter.id.0, took(counter));
        let text = format!(
            "Request {number} got six ids. The central counter answered {id} after {took}. {contrast}"
        );
        Outcome::new(Tone::Ok, &text)
    }

    fn failure(&self, primary_key: Scheme, state: &State) -> Outcome {
        let (number, writer) = (state.asked, self.writer + 1);
        let lacks = |scheme| self.failed.contains(&scheme);
        let is_centre = !state.is_centre_up && (lacks(Scheme::Counter) || lacks(Scheme::Leases));
        let is_shard = lacks(Scheme::Stride) && state.shards.iter().any(|it| !it.is_up);
        let why = match (&state.writers[usize::from(self.writer)], is_centre, is_shard) {
            (it, ..) if !it.is_up => format!("writer {writer} crashed"),
            (it, ..) if it.is_cut => format!("writer {writer} is disconnected"),
            (_, true, true) => "their servers are down".to_owned(),
            (_, true, _) => "the central server is down".to_owned(),
            (_, _, true) => "a shard is down".to_owned(),
            _ => "the timeout expired first".to_owned(),
        };
        let (failed, source) =
            (names(self.failed.iter().copied()), names([primary_key].into_iter()));
        let (tone, row) = match lacks(primary_key) {
            true => (
                Tone::Lost,
                format!(
                    "Its row takes the primary key from {source}, so the row cannot be written."
                ),
            ),
            false => (
                Tone::Wait,
                format!("But its row takes the primary key from {source}, and got that id."),
            ),
        };
        Outcome::new(tone, &format!("Request {number} got no id from {failed}: {why}. {row}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(scene: &str, presses: &[&str]) -> String {
        lab_kit::presses::sentence::<IdSchemes>(scene, presses)
    }

    #[test]
    fn the_counter_always_waits_and_a_range_only_once() {
        let start = "Request 2 got six ids. The central counter answered 2 after 300 ms.";
        assert!(said("by-hand", &["request 1", "request 2"]).starts_with(start));
        let end = "Writer 1 took 2 from its leased range at once.";
        assert!(said("by-hand", &["request 1", "request 1"]).ends_with(end));
    }

    #[test]
    fn only_a_range_that_was_leased_before_outlasts_the_crash() {
        let scene = "by-hand&primary-key=leases";
        for presses in [&["break"][..], &["request 2", "break"]] {
            assert!(said(scene, presses).ends_with("from the leased ranges, and got that id."));
        }
        assert!(said(scene, &["crash centre", "request 1"]).ends_with("cannot be written."));
    }

    #[test]
    fn a_row_is_lost_only_with_the_id_of_its_primary_key() {
        assert!(
            said("by-hand", &["break"]).ends_with("the counter, so the row cannot be written.")
        );
        assert!(said("by-hand&primary-key=snowflake", &["break"]).contains("Snowflake, and got"));
    }

    #[test]
    fn a_repair_does_not_hide_the_failure() {
        assert!(said("by-hand&repair=4000", &["break"]).starts_with("Request 2 got no id"));
        assert!(said("by-hand&repair=500", &["break"]).ends_with("restart of the central server."));
        assert!(said("by-hand&repair=500", &["crash centre"]).contains("crashed. Since then"));
    }

    #[test]
    fn a_crashed_writer_asks_for_its_restart() {
        let entry = lab_kit::testing::entry::<IdSchemes>();
        let (run, _) = lab_kit::presses::pressed(entry, "by-hand", &["crash writer 1"]);
        assert!(refusal(run.machine(), "request 1").unwrap().ends_with("Restart it."));
        assert_eq!(entry.repair(run.machine()).unwrap().text, "restart writer 1");
    }

    #[test]
    fn a_counter_in_memory_gives_a_duplicate() {
        let presses = ["request 1", "break", "restart centre", "request 1"];
        assert!(said("by-hand&keeps=in-memory", &presses).contains("a duplicate from the counter"));
    }
}
