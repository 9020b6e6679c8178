//! What the picture derives from a run.

use kernel::World;
use lab_kit::Lab;
use lab_kit::guide::{Go, Look, Stop};
use widgets::diagram::Canvas;

use super::Still;
use super::arcs::{apart, arcs, gaps};
use super::news::{Caption, News};
use super::sample::sample;
use super::shown::{Shown, continuum, position, turn};
use crate::hash_ring::HashRing;

/// A stop of the story, counted from 1.
fn stop(nth: usize) -> Still {
    reach(&HashRing::SPEC.guide.story[..nth])
}

fn reach(stops: &[Stop]) -> Still {
    let entry = lab_kit::testing::entry::<HashRing>();
    let (run, _) = Stop::reach(entry, stops).unwrap();
    let frame = World::<HashRing>::frame(run.machine(), run.playhead().at).unwrap();
    Still {
        shown: Shown::of(&frame),
        news: News::of(&frame),
        canvas: Canvas::WIDE,
        has_shares: true,
    }
}

#[test]
fn the_captions_say_what_the_story_says() {
    let heads = ["amy → s3", "9 of 12", "amy → s2", "3 of 12", "40 %", "27 %", "amy"];
    for (nth, head) in (1..).zip(heads) {
        let still = stop(nth);
        assert_eq!(Caption::of(&still, &sample(&still)).head, head, "stop {nth}");
    }
}

#[test]
fn a_key_stands_on_an_arc_of_its_owner_and_moves_with_that_arc() {
    let way = &[Go::From("virtual-nodes=30&lookups=0"), Go::Do("remove-shard:2")];
    let leaving = Stop::new(way, Look::Stage, "");
    for still in [stop(4), reach(&[leaving])] {
        let now = &still.shown.placed.strategy;
        let before = still.shown.model.places().of(&still.shown.movement().unwrap().before);
        let arcs = arcs(continuum(now).unwrap(), continuum(&before.strategy));
        assert!((arcs.iter().map(|arc| arc.to - arc.from).sum::<f64>() - 1.0).abs() < 1e-9);
        for key in sample(&still) {
            let at = turn(position(now, key.digest).unwrap());
            let arc = arcs.iter().find(|arc| at <= arc.to).unwrap_or(&arcs[0]);
            assert_eq!((arc.owner, arc.was), (key.owner(), key.was), "{}", key.name);
        }
    }
}

#[test]
fn crowded_names_are_pushed_apart_over_the_top_too() {
    let turns = apart(vec![0.001, 0.002, 0.5, 0.998, 0.999], 0.05);
    assert!(gaps(&turns).all(|gap| gap > 0.049), "{turns:?}");
    assert_eq!(turns[2], 0.5);
}

/// By how many drawn keys a shard is off its share, at most.
fn worst_error(still: &Still) -> f64 {
    let keys = sample(still);
    let errors = still.shown.members().shards().iter().map(|shard| {
        let held = keys.iter().filter(|key| key.owner() == shard.id).count();
        (held as f64 - 12.0 * still.shown.share(shard.id)).abs()
    });
    errors.fold(0.0, f64::max)
}

fn names(still: &Still) -> Vec<String> {
    sample(still).into_iter().map(|key| key.name).collect()
}

#[test]
fn virtual_nodes_give_each_shard_a_quarter_of_the_drawn_keys() {
    let keys = sample(&stop(6));
    assert_eq!([1, 2, 3, 4].map(|id| keys.iter().filter(|key| key.owner() == id).count()), [3; 4]);
}

#[test]
fn the_other_stops_draw_the_same_keys() {
    for nth in [2, 3, 4, 5, 7] {
        assert_eq!(names(&stop(nth)), names(&stop(1)), "stop {nth}");
    }
}

#[test]
fn the_drawn_keys_follow_the_shares_on_any_seed_and_stay_across_a_join() {
    for seed in 0..60 {
        let (shards, points) = ([2, 3, 4, 8, 16][seed % 5], [1, 30, 160][seed % 3]);
        let scene: &str =
            format!("shards={shards}&virtual-nodes={points}&points=seed&lookups=0&seed={seed}")
                .leak();
        let way: &[Go] = vec![Go::From(scene), Go::Do("add:1")].leak();
        let [before, after] = [&way[..1], way].map(|way| reach(&[Stop::new(way, Look::Stage, "")]));
        assert!(worst_error(&before) <= 1.0 && worst_error(&after) <= 2.0, "{scene}");
        assert_eq!(names(&before), names(&after), "{scene}");
    }
}
