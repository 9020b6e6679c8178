//! The first two steps of *Play*: send a request, and then kill the database. `fix.rs` has the other two.

use super::components::{Component, Id};
use super::headroom;
use super::messages::{Action, Fact, Whole};
use super::params::Architecture;
use super::state::{State, Status};
use super::trip::{End, Trip};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::measure::numbers::{duration, large};
use lab_kit::play::{Outcome, Play, Script, Switch, facts, frame};

pub const PLAY: Play = Play {
    preset: "by-hand",
    script: Some("small"),
    param: "users",
    buttons: &["read", "write"],
    switch: Some(Switch {
        param: "users",
        values: [(10_000_000, "10 million users"), (20_000_000, "20 million users")],
    }),
    outcome,
    refusal,
    fault,
    repair: "restart ",
    tested: super::story::TESTED,
    ..Play::NONE
};

/// The primary of the user's shard dies first, and then the load balancer. A request follows after the time for a
/// failover.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let Frame { model, state, .. } = script.frame::<Architecture>()?;
    let primary = Component::Database.at(state.primaries[0]);
    let (id, name) = match (state.machine(primary).is_up(), model.machines(Component::Database)) {
        (true, 1) => (primary, "the database"),
        (true, _) => (primary, "a primary of the database"),
        (false, _) => (Component::Balancer.at(state.balancer), "the load balancer"),
    };
    let (request, kind) =
        if model.has_writes() { (Action::Write, "write") } else { (Action::Read, "read") };
    script.act(&Action::Kill { id }.text())?;
    script.settle()?;
    script.act(&request.text())?;
    Some(["Kill ", name, ", then send a ", kind].concat())
}

fn plain_fault(_: &Architecture, state: &State) -> Option<Action> {
    let first_up =
        |component: Component| state.machines(component).iter().position(|it| it.is_up());
    let mut components = [Component::Cache, Component::Database, Component::Server].into_iter();
    components
        .find_map(|component| Some(Action::Kill { id: component.at(first_up(component)? as u8) }))
}

fn refusal(_: &dyn Machine, action: &str) -> Option<String> {
    matches!(action, "read" | "write").then(|| {
        format!("The users of this design send no {action}s. Raise the parameter “Daily {action}s per user”.")
    })
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Architecture>(machine).filter(|it| it.model.is_manual())?;
    let design = frame.model;
    let is_news = |fact: &&Fact| {
        matches!(
            fact,
            Fact::Sent { .. } | Fact::Died { .. } | Fact::Restarted { .. } | Fact::Forgot { .. }
        )
    };
    let news = facts(&frame).find(is_news)?;
    let Some(trip) = Trip::latest(&frame).filter(|_| !matches!(news, Fact::Forgot { .. })) else {
        return Some(Outcome::of_change(&design.say(news), "Send a request."));
    };
    let kind = trip.kind;
    let (tone, text) = match trip.end {
        None => return Some(Outcome::pending(&format!("Your {kind} is on its way."))),
        Some(End::Answered(took)) => {
            let (tone, remark) = remark(&frame);
            let (took, path) = (duration(took.as_secs_f64()), path(&trip));
            (tone, format!("Your {kind} took {took}: {path}.{remark}"))
        }
        Some(End::Refused) => {
            (Tone::Wait, format!("The rate limiter refused your {kind}: it came too soon."))
        }
        Some(End::TimedOut) => {
            let timeout = duration(design.timeout.as_secs_f64());
            (
                Tone::Lost,
                format!("Your {kind} failed: no response came within the timeout of {timeout}."),
            )
        }
        Some(End::Failed(None)) => (Tone::Lost, format!("Your {kind} failed with an error.")),
        Some(End::Failed(Some(id))) => {
            (Tone::Lost, format!("Your {kind} failed, because {id} is dead. {}", spare(&frame, id)))
        }
    };
    Some(Outcome::new(tone, &text))
}

/// Who did what for an answered request.
fn path(trip: &Trip) -> String {
    let server = trip.at(Component::Server).map_or("a server".to_owned(), |id| id.to_string());
    let (has_cache, has_database) =
        (trip.at(Component::Cache).is_some(), trip.at(Component::Database).is_some());
    match (trip.kind.is_write, has_cache, has_database) {
        (true, _, true) => format!("{server} stored it in the database"),
        (true, true, _) => {
            format!("{server} put it into the cache, for the database to store later")
        }
        (true, ..) if trip.is_queued => {
            format!("{server} put it into the queue, for a worker to store later")
        }
        (false, true, true) => format!("the cache missed, so {server} asked the database"),
        (false, true, false) => {
            format!("{server} found the record in the cache, so the database did no work")
        }
        (false, false, true) => format!("{server} asked the database, without a cache"),
        _ => format!("{server} answered it"),
    }
}

/// What one answered request does not show: a dead machine, or an overload under the daily users.
fn remark(frame: &Frame<'_, Architecture>) -> (Tone, String) {
    let (design, state) = (frame.model, frame.state);
    let mut dead = state.all().filter(|(_, it)| it.status == Status::Dead);
    if let Some((id, _)) = dead.next() {
        let text = match dead.count() {
            0 => failover(frame, id)
                .unwrap_or_else(|| format!(" It did not need {id}, which is dead.")),
            more => format!(" It needed none of the {} dead machines.", more + 1),
        };
        return (Tone::Ok, text);
    }
    let can_grow = |component| component == Component::Server && design.autoscale > design.servers;
    match headroom::busiest(design, None)
        .filter(|(component, load)| *load >= 1.0 && !can_grow(*component))
    {
        Some((component, _)) => {
            let users = large(design.users as f64);
            (Tone::Wait, format!(" But {users} daily users would overload {}.", Whole(component)))
        }
        None => (Tone::Ok, String::new()),
    }
}

/// Which machine has taken over from a dead one, and how long that took.
fn failover(frame: &Frame<'_, Architecture>, dead: Id) -> Option<String> {
    let death = frame.recent.iter().rposition(|it| it.fact == Fact::Died { id: dead })?;
    frame.recent.range(death..).find_map(|it| match it.fact {
        Fact::TookOver { id } if id.component == dead.component => {
            let took = duration(it.at.since(frame.recent[death].at).as_secs_f64());
            Some(format!(" Before that, {dead} had died, and {id} took over after {took}."))
        }
        _ => None,
    })
}

/// Whether another machine does the work of a dead one.
fn spare(frame: &Frame<'_, Architecture>, dead: Id) -> String {
    let mut since = facts(frame).take_while(|it| !matches!(it, Fact::Sent { .. }));
    let successor = since.find_map(|fact| match fact {
        Fact::TookOver { id } if id.component == dead.component => Some(id),
        _ => None,
    });
    let count = match dead.component {
        Component::Database => frame.model.copies(),
        Component::Server => frame.model.servers,
        component => frame.model.machines(component),
    };
    match successor {
        Some(id) => format!("After a failover, {id} has taken over. Send it again."),
        None if count == 1 => {
            "Such requests fail until it runs again: it is a single point of failure.".to_owned()
        }
        None => "No other machine has taken over.".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn said(scene: &str, presses: &[&str]) -> String {
        lab_kit::presses::sentence::<Architecture>(scene, presses)
    }

    #[test]
    fn a_hit_spares_the_database_and_a_miss_does_not() {
        assert!(said("by-hand&hits=100", &["read"]).ends_with("so the database did no work."));
        assert!(said("by-hand&hits=0", &["read"]).contains("the cache missed"));
    }

    #[test]
    fn a_database_without_a_replica_is_a_single_point_of_failure() {
        assert_eq!(
            said("by-hand", &["read", "break"]),
            "Your write failed, because database machine 1 is dead. Such requests fail until it runs again: it is \
             a single point of failure."
        );
    }

    #[test]
    fn a_dead_machine_has_a_button_that_restarts_it() {
        let entry = lab_kit::testing::entry::<Architecture>();
        let (run, _) = lab_kit::presses::pressed(entry, "by-hand", &["break"]);
        let repair = entry.repair(run.machine()).unwrap().text;
        assert!(
            said("by-hand", &["break", &repair, "write"]).contains("stored it in the database")
        );
    }

    #[test]
    fn a_replica_takes_the_write_after_its_failover() {
        let text = said("by-hand&replicas=1", &["break"]);
        assert!(text.contains("stored it in the database"), "{text}");
        assert!(text.contains("database machine 2 took over after"), "{text}");
    }

    #[test]
    fn more_users_overload_the_servers_and_then_the_database() {
        assert!(said("by-hand&users=20000000", &["read"]).ends_with("would overload the servers."));
        let text = said("by-hand&users=30000000&servers=12", &["read"]);
        assert!(text.ends_with("would overload the database."), "{text}");
    }
}
