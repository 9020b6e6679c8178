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
    reach(&HashRing::GUIDE.story[..nth])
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
    let heads = ["amy → s3", "9 of 12", "amy → s2", "3 of 12", "40 %", "27 %", "amy → s2"];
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
