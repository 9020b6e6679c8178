//! The steps of *Play*: read and set a price, and let a write overtake a read.

use super::messages::{Action, Fact, Key};
use super::params::CacheStrategies;
use super::prices::{EXAMPLE, PRICE_MAX, TEA};
use super::state::State;
use crate::caching::{Protection, Strategy};
use kernel::{Frame, Machine, Model, Tone};
use lab_kit::play::{Field, Outcome, Play, Script, Typed, facts, frame};

pub const PLAY: Play = Play {
    preset: "price",
    script: Some("aside-with-leases"),
    param: "strategy",
    buttons: &["read tea", "write tea"],
    fields: &[Field {
        label: "New price of tea, in $",
        example: "5",
        typed: Typed::Number,
        buttons: &[("Write the price", write)],
    }],
    fields_first: false,
    outcome,
    refusal,
    fault,
    repair: "invalidate",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn write(typed: &str) -> Result<String, String> {
    let price = typed.trim().parse().ok().filter(|price| *price <= PRICE_MAX);
    let action = price.map(|price| Action::Price { price }.text());
    action.ok_or_else(|| format!("Type a whole number from 0 to {PRICE_MAX}."))
}

fn refusal(machine: &dyn Machine, _: &str) -> Option<String> {
    let why = "Lamport’s cache takes no request of yours. Set “Lamport’s processors” to 0.";
    frame::<CacheStrategies>(machine)?.state.lamport.as_ref().map(|_| why.to_owned())
}

/// The write comes while the old price is on its way from the database to the cache.
fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<CacheStrategies>()?;
    let latest = frame.state.log.0.prices.last();
    let next = latest
        .filter(|it| it.0 > 1)
        .map_or(EXAMPLE, |it| if it.1 < PRICE_MAX { it.1 + 1 } else { it.1 - 1 });
    // A write of the same price would show no difference.
    let typed = script.typed().and_then(|text| text.trim().parse().ok());
    let price = typed.filter(|typed| latest.is_none_or(|it| it.1 != *typed)).unwrap_or(next);
    let read = Action::Read { key: TEA }.text();
    // Only a miss fetches.
    let is_cached = frame.model.cache(frame.state, TEA).peek(TEA.0, frame.now).is_some();
    if is_cached {
        script.act(&Action::Evict.text())?;
    }
    script.act(&read)?;
    script
        .until::<CacheStrategies>(|frame| matches!(facts(frame).next(), Some(Fact::Read { .. })))?;
    script.act(&Action::Price { price }.text())?;
    script.settle()?;
    if stale(&script.frame()?, TEA).is_some() {
        script.act(&read)?;
    }
    let start = if is_cached { "Evict tea, then let" } else { "Let" };
    Some(format!("{start} a write overtake a read"))
}

/// The cache of the most popular key.
fn plain_fault(lab: &CacheStrategies, state: &State) -> Option<Action> {
    let cache = lab.owner(state, Key(0)) as u8 + 1;
    state.lamport.is_none().then_some(Action::Crash { cache })
}

/// The version that the cache serves, where the database has a newer one.
fn stale(frame: &Frame<'_, CacheStrategies>, key: Key) -> Option<u32> {
    frame
        .model
        .differing(frame.state, key, frame.now)
        .filter(|it| *it < frame.state.database[key.at()])
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<CacheStrategies>(machine)?;
    let latest = facts(&frame).next()?;
    if !frame.event_queue.is_empty() {
        let text = match frame.state.requests.iter().flatten().count() {
            0 if frame.state.observer.unsaved() > 0 => {
                "The write is acknowledged, and waits in the cache for the flush."
            }
            0 => "No request is on its way at the moment.",
            1 => "The request is on its way.",
            _ => "Several requests are on their way at the same time.",
        };
        return Some(Outcome::pending(text));
    }
    // An eviction that makes room is followed by the end of its request.
    if matches!(latest, Fact::Evicted { .. }) {
        return Some(Outcome::of_change(&frame.model.say(latest), "Read tea."));
    }
    facts(&frame).enumerate().find_map(|(nth, fact)| match *fact {
        Fact::Answered { key, version } | Fact::Stale { key, version, .. } => {
            let read = of_read(&frame, nth, key, version);
            // On a phone, the mark would cover the arrows that explain a stale read.
            Some(if read.tone == Tone::Lost { read } else { read.marking("got ") })
        }
        Fact::Acknowledged { key, version } => {
            Some(of_write(&frame, key, version).marking("wrote "))
        }
        Fact::Crashed { .. } => Some(Outcome::of_change(&frame.model.say(fact), "Read tea.")),
        _ => None,
    })
}

/// The read whose answer is so many facts old.
fn of_read(frame: &Frame<'_, CacheStrategies>, age: usize, key: Key, version: u32) -> Outcome {
    let (model, state, log) = (frame.model, frame.state, &frame.state.log.0);
    let stored = state.database[key.at()];
    let (got, truth) = (log.value(key, version), log.value(key, stored));
    let is_source =
        |it: &&Fact| matches!(it, Fact::Hit { .. } | Fact::Filled { .. } | Fact::Refused { .. });
    let (tone, text) = match facts(frame).skip(age).find(is_source) {
        Some(Fact::Refused { .. }) => {
            let why = match model.settings.protection {
                Protection::Lease => "its lease was cancelled",
                _ => "the cache had a newer write",
            };
            (
                Tone::Ok,
                format!(
                    "The slow read got {key} = {got}, but could not store it, because {why}. The next read gets {truth}."
                ),
            )
        }
        _ if stale(frame, key) == Some(version) => {
            let why = staleness(frame, key, version);
            (
                Tone::Lost,
                format!("A stale read: you got {key} = {got}, but the database has {truth}. {why}"),
            )
        }
        Some(Fact::Hit { .. }) => (
            Tone::Ok,
            format!(
                "A hit: you got {key} = {got} from the cache, without waiting for the database."
            ),
        ),
        _ if model.cache(state, key).peek(key.0, frame.now).is_none() => (
            Tone::Wait,
            format!(
                "A miss: you got {key} = {got} from the database. The cache cannot serve it, so the next read misses too."
            ),
        ),
        _ => (
            Tone::Ok,
            format!(
                "A miss: you got {key} = {got} from the database. The cache now has a copy, so read again."
            ),
        ),
    };
    Outcome::new(tone, &text)
}

/// Why the cache serves an old version, and for how long.
fn staleness(frame: &Frame<'_, CacheStrategies>, wanted: Key, old: u32) -> String {
    let cause = facts(frame).find_map(|fact| match *fact {
        Fact::Filled { key, version } if (key, version) == (wanted, old) => {
            Some("A slow read stored the old value after the write")
        }
        Fact::Set { key, version } if (key, version) == (wanted, old) => {
            Some("An older write reached the cache last")
        }
        Fact::Wrote { key, .. } if key == wanted => {
            Some("The write left the old value in the cache")
        }
        _ => None,
    });
    let end = if frame.model.settings.ttl > 0 {
        "it stays until its TTL ends"
    } else {
        "it never expires"
    };
    format!("{}, and {end}.", cause.unwrap_or("The cache has an old value"))
}

fn of_write(frame: &Frame<'_, CacheStrategies>, key: Key, version: u32) -> Outcome {
    let (model, state, log) = (frame.model, frame.state, &frame.state.log.0);
    let (value, strategy) = (log.value(key, version), model.settings.strategy);
    let has_deleted = log.trail.iter().any(|it| it.1 == Fact::Deleted { key });
    let (tone, rest) = match (stale(frame, key), model.cache(state, key).peek(key.0, frame.now)) {
        (Some(old), _) => {
            (Tone::Lost, format!(", but the cache still serves {}. {}", log.value(key, old), staleness(frame, key, old)))
        }
        _ if strategy == Strategy::WriteBack => {
            (Tone::Ok, ". The cache acknowledged at once, and wrote the database only at its next flush.".into())
        }
        (_, Some(_)) => (Tone::Ok, ". The database and the cache both have it, so the next read hits.".into()),
        _ if has_deleted => {
            (Tone::Ok, " to the database. The write also deleted the key from the cache, so the next read misses.".into())
        }
        _ => (Tone::Ok, " to the database. The cache has no copy to serve, so the next read misses.".into()),
    };
    Outcome::new(tone, &format!("You wrote {key} = {value}{rest}"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::presses::{BREAK, pressed};
    use lab_kit::testing::entry;

    fn sentence(scene: &str, presses: &[&str]) -> String {
        pressed(entry::<CacheStrategies>(), scene, presses).1
    }

    #[test]
    fn a_read_misses_then_hits_and_misses_again_after_a_write() {
        let presses = ["read tea", "read tea", "price 7", "read tea"];
        let starts = [
            "A miss: you got tea = $3",
            "A hit: you got tea = $3",
            "You wrote tea = $7",
            "A miss: you got tea = $7",
        ];
        for (count, start) in (1..).zip(starts) {
            assert!(sentence("price", &presses[..count]).starts_with(start), "{start}");
        }
    }

    #[test]
    fn an_overtaken_read_leaves_the_old_price_unless_it_needs_a_lease() {
        assert_eq!(
            sentence("price", &["price 7", "read tea", BREAK]),
            "A stale read: you got tea = $7, but the database has $8. \
             A slow read stored the old value after the write, and it never expires."
        );
        assert!(
            sentence("price&protection=lease", &[BREAK])
                .contains("lease was cancelled. The next read gets $5")
        );
        assert!(
            sentence("price&strategy=write-around", &["read tea", "price 7"])
                .contains("still serves $3")
        );
    }

    #[test]
    fn only_under_write_back_does_a_write_wait_for_the_flush() {
        for (scene, expected) in [("race", false), ("race&strategy=write-back", true)] {
            let (mut run, mut waits) = (entry::<CacheStrategies>().run(scene).unwrap(), false);
            while run.step() {
                waits |= outcome(run.machine()).is_some_and(|it| it.text.contains("for the flush"));
            }
            assert_eq!(waits, expected, "{scene}");
        }
    }

    #[test]
    fn a_link_cannot_carry_a_price_that_the_field_refuses() {
        let run = entry::<CacheStrategies>().run("price").unwrap();
        assert!(write("1000").is_err() && run.machine().resolve("price 1000").is_err());
    }

    #[test]
    fn the_log_has_prices_and_only_those_of_tea() {
        let log = |scene, presses| {
            let (run, _) = pressed(entry::<CacheStrategies>(), scene, presses);
            String::from_iter(run.log(256).into_iter().map(|line| line.text + "\n"))
        };
        let raced = log("price", &["price 12", BREAK][..]);
        assert!(raced.contains("the database stores tea = $12\n"), "{raced}");
        assert!(raced.contains("the stale tea = $12, after $13 was acknowledged"), "{raced}");
        let mixed = log("workload=manual&keys=4", &["read tea", "price 9", "write jam"]);
        for line in ["gets tea = $3", "stores tea = $9", "stores jam v2"] {
            assert!(mixed.contains(line), "{mixed}");
        }
    }

    #[test]
    fn only_an_entry_that_stays_stale_has_a_repair() {
        let lab = entry::<CacheStrategies>();
        let repair = |presses| lab.repair(pressed(lab, "price", presses).0.machine());
        assert!(repair(&["read tea"][..]).is_none());
        let action = repair(&[BREAK]).unwrap().text;
        assert!(
            sentence("price", &[BREAK, &action, "read tea"])
                .starts_with("A miss: you got tea = $5")
        );
    }
}
