//! A scenario for each rule of a repair.

use crate::merkle::Merkle;
use crate::merkle::model::{FOUND, SOUND, THRIFTY};
use kernel::Run;
use lab_kit::guide::Go::{Do, Rest, Said};
use lab_kit::testing::{Driver, broken};

const LAB: Driver<Merkle> = Driver::NEW;

/// The run after the first repair, some actions, and the repair that follows them.
#[track_caller]
fn repaired(scene: &'static str, actions: &[&'static str]) -> Run {
    let script: Vec<_> = actions.iter().copied().map(Do).collect();
    LAB.play(scene, &[&[Rest][..], &script, &[Rest]].concat())
}

fn differing(run: &Run) -> Vec<u32> {
    LAB.state(run).differing().collect()
}

#[test]
fn missed_writes_go_to_different_keys() {
    assert_eq!(differing(&LAB.play("keys=16&missed=12", &[Said("misses")])).len(), 12);
    assert_eq!(differing(&LAB.play("keys=16&missed=20", &[Said("misses")])).len(), 16);
}

#[test]
fn missed_writes_to_neighbours_leave_no_gap() {
    let keys = differing(&LAB.play("keys=1024&missed=10&neighbours=on", &[Said("misses")]));
    assert_eq!((keys.len(), keys[9] - keys[0]), (10, 9));
}

#[test]
fn equal_roots_end_a_repair_after_one_hash() {
    let run = repaired("keys=16", &["flip 5", "flip 5"]);
    assert_eq!((LAB.state(&run).descent.compared, LAB.state(&run).sent), (1, 0));
    assert!(run.log(2)[0].text.starts_with("hashes on level 0"));
}

#[test]
fn a_repair_descends_only_below_hashes_that_differ() {
    let run = repaired("keys=16", &["write 5"]);
    let descent = &LAB.state(&run).descent;
    assert_eq!(descent.levels, [[0], [0], [1], [2], [5]]);
    assert_eq!(descent.compared, 1 + 4 * 2);
}

#[test]
fn neighbouring_keys_share_their_path() {
    let hashes = |keys| LAB.state(&repaired("keys=16", keys)).descent.compared;
    assert_eq!([hashes(&["write 4", "write 5"]), hashes(&["write 4", "write 12"])], [9, 15]);
}

#[test]
fn more_children_need_fewer_round_trips_and_the_last_level_takes_the_rest() {
    let run = repaired("keys=16&children=8", &["write 5"]);
    let descent = &LAB.state(&run).descent;
    assert_eq!((descent.levels.len(), descent.compared), (3, 1 + 8 + 2));
}

#[test]
fn a_repair_copies_the_keys_that_differ_from_a_to_b() {
    let run = repaired("keys=16", &["write 5", "write 5", "write 12"]);
    let state = LAB.state(&run);
    assert_eq!((state.sent, differing(&run)), (2, vec![]));
    assert!(state.entries.iter().any(|it| it.key == 5 && it.values()[1] >= 2));
}

#[test]
fn a_leaf_that_differs_is_sent_with_all_its_keys() {
    let run = repaired("keys=16&depth=2", &["write 5"]);
    assert_eq!((LAB.state(&run).sent, broken(&run)), (4, vec![THRIFTY]));
}

#[test]
fn leaves_of_unequal_size_cover_each_key_once() {
    assert_eq!(LAB.state(&LAB.play("keys=10&missed=10&depth=2", &[Rest])).sent, 10);
    for (write, keys) in [("write 2", 3), ("write 3", 2), ("write 5", 3), ("write 9", 2)] {
        assert_eq!(LAB.state(&repaired("keys=10&depth=2", &[write])).sent, keys, "{write}");
    }
}

#[test]
fn a_write_during_a_repair_waits_for_the_next_repair() {
    let script = [Rest, Do("write 5"), Said("begins"), Do("write 12"), Said("ends"), Rest];
    assert_eq!(differing(&LAB.play("keys=16", &script[..5])), [12]);
    assert_eq!(differing(&LAB.play("keys=16", &script)), [0; 0]);
}

#[test]
fn a_tree_that_is_built_from_the_disk_finds_a_flipped_bit() {
    assert_eq!(differing(&LAB.play("keys=16", &[Rest, Do("flip 5")])), [5]);
    assert_eq!(differing(&repaired("keys=16", &["flip 5"])), [0; 0]);
}

#[test]
fn a_cached_tree_finds_a_missed_write_but_no_flipped_bit() {
    let run = repaired("keys=16&mistake=cached", &["flip 5", "write 12"]);
    assert_eq!((differing(&run), broken(&run)), (vec![5], vec![FOUND, SOUND]));
}

#[test]
fn a_rebuild_on_different_roots_finds_a_flipped_bit_only_beside_a_missed_write() {
    let left = |actions| differing(&repaired("keys=16&mistake=on-difference", actions));
    assert_eq!(left(&["flip 5", "write 12"]), [0; 0]);
    assert_eq!(left(&["flip 5"]), [5]);
}

#[test]
fn equal_changes_cancel_only_under_xor() {
    let left = |scene| differing(&LAB.play(scene, &[Rest])).len();
    assert_eq!([left("keys=16&missed=2"), left("keys=16&missed=2&mistake=xor")], [0, 2]);
}
