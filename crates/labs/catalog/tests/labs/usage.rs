//! The ordinary use of each system: its buttons work, and the prototypes do by hand what their presets promise.

use kernel::{Run, Time, UserAction, Verdict};
use lab_kit::Entry;

tests! {
    each_lab: each_ordinary_button_is_offered_soon;
    each_lab: a_lab_leads_to_a_lab_and_is_dated_by_one_of_its_parameters;
    "blocking-queue": a_full_and_an_empty_queue_block;
    "two-phase-commit": an_order_commits_unless_a_dish_or_a_rider_is_missing;
    "snowflake": a_burst_fills_a_tick_and_goes_on_in_the_next;
    "blog": a_post_gets_an_id_and_a_shard;
    "hash-ring": fifty_of_a_thousand_shards_move_a_twentieth_of_the_keys;
}

/// Presses an ordinary button, and runs until the system waits again. Returns what the log says meanwhile.
pub fn press(entry: &Entry, run: &mut Run, button: usize) -> String {
    let action = entry.ordinary_actions(run.machine()).swap_remove(button);
    let before = run.playhead().step;
    run.take(UserAction::Say(action.expect("the button is enabled").text.into())).unwrap();
    while !entry.waits_for_user(run.machine()) {
        assert!(run.step() && run.playhead().step < before + 64, "the action does not end");
    }
    let lines = run.log(10_000).into_iter().filter(|line| line.step > before);
    lines.map(|line| line.text + "\n").collect()
}

fn start(slug: &str, scene: &str) -> impl FnMut(usize) -> String + use<> {
    let entry = labs::find(slug).unwrap();
    let mut run = entry.run(scene).unwrap();
    move |button| {
        let said = press(entry, &mut run, button);
        assert!(!run.verdicts().iter().any(|it| matches!(it, Verdict::Broken(_))), "{said}");
        said
    }
}

#[track_caller]
fn has(log: &str, words: &[&str]) {
    assert!(words.iter().all(|it| log.contains(it)), "{words:?} in\n{log}");
}

fn each_ordinary_button_is_offered_soon(entry: &'static Entry) {
    let mut missing: Vec<_> = entry.play.buttons.iter().enumerate().collect();
    // With a run by hand these are two runs.
    for mut run in [entry.run(entry.play.preset).unwrap(), crate::play::opening(entry)] {
        for _ in 0..200 {
            let offers = entry.ordinary_actions(run.machine());
            for offer in offers.iter().flatten() {
                assert!(run.machine().resolve(&offer.text).is_ok(), "{}", offer.text);
            }
            missing.retain(|(nth, _)| offers[*nth].is_none());
            if missing.is_empty() {
                return;
            }
            // A button may need an earlier press, as a decision needs votes.
            match offers.iter().flatten().next().filter(|_| entry.waits_for_user(run.machine())) {
                Some(offer) => run.take(UserAction::Say(offer.text.as_str().into())).unwrap(),
                None => _ = run.advance(Time::END, 1),
            }
        }
    }
    panic!("never offered: {missing:?}");
}

fn a_lab_leads_to_a_lab_and_is_dated_by_one_of_its_parameters(entry: &'static Entry) {
    let usage = entry.play;
    assert!(usage.onward.is_none_or(|link| labs::find(link.slug).is_some()));
    assert!(usage.today.is_empty() || entry.params.iter().any(|param| param.key == usage.today));
}

fn a_full_and_an_empty_queue_block() {
    let (put, get, mut press) = (0, 1, start("blocking-queue", "by-hand"));
    for item in ["a1", "a2", "a3"] {
        has(&press(put), &[&format!("producer 1 put {item}")]);
    }
    let blocked = press(put);
    assert!(blocked.contains("fell asleep") && !blocked.contains("producer 1 put"), "{blocked}");
    has(&press(get), &["consumer 1 took a1", "producer 1 put a4"]);
    for item in ["a2", "a3", "a4"] {
        has(&press(get), &[&format!("consumer 1 took {item}")]);
    }
    has(&press(get), &["consumer 1 released the lock and fell asleep"]);
    has(&press(put), &["consumer 1 took a5"]);
}

fn an_order_commits_unless_a_dish_or_a_rider_is_missing() {
    let (ramen, tacos, pizza, mut press) = (0, 1, 2, start("two-phase-commit", "by-hand"));
    has(&press(ramen), &["decides to commit order 1"]);
    has(&press(ramen), &["InventoryService votes no to order 2: it has no dish left", "refused"]);
    // Order 2 has released its rider.
    has(&press(tacos), &["decides to commit order 3"]);
    has(&press(pizza), &["DeliveryService votes no to order 4: it has no rider left", "refused"]);
}

fn a_burst_fills_a_tick_and_goes_on_in_the_next() {
    let start_ms = 1_799_000_000_000_u64;
    let mut press = start("snowflake", &format!("by-hand&start={}", start_ms / 1_000));
    let made = |ms: u64, worker: u64, sequence: u64| {
        format!("made {}:", (start_ms + ms) << 17 | worker << 12 | sequence)
    };
    let burst = press(1);
    has(&burst, &[&made(1, 0, 903)]);
    assert!(!burst.contains(&made(1, 0, 904)));
    has(&press(0), &[&made(1, 0, 904)]);
    has(&press(2), &[&made(1, 1, 0)]);
}

fn a_post_gets_an_id_and_a_shard() {
    has(&start("blog", "write")(0), &["Shard 2 stores a post of Ada as 800", "acknowledged"]);
}

fn fifty_of_a_thousand_shards_move_a_twentieth_of_the_keys() {
    let mut press = start("hash-ring", "thousand");
    for (button, change) in [(0, "50 shards were removed: "), (1, "50 shards joined: ")] {
        let said = press(button);
        let (moved, rest) = said.strip_prefix(change).unwrap().split_once(' ').unwrap();
        assert!((400..600).contains(&moved.parse().unwrap()), "{said}");
        assert!(rest.starts_with("of 10,000 keys moved"), "{said}");
    }
}
