//! The sentences of one tree, and the room of its picture.

use super::{OneTree, PLAY};
use crate::btree_index::IndexPages;
use kernel::{Run, UserAction};
use lab_kit::play::frame;
use lab_kit::testing::{broken, entry};

fn start() -> Run {
    entry::<IndexPages>().run("one-tree").unwrap()
}

fn sentence(run: &mut Run) -> String {
    PLAY.finish(entry::<IndexPages>(), run);
    assert_eq!(broken(run), [""; 0]);
    (PLAY.outcome)(run.machine()).unwrap().text
}

fn press(run: &mut Run, action: &str) -> String {
    run.take(UserAction::Say(action.into())).unwrap();
    sentence(run)
}

/// A row comes whose leaf has left a memory of four pages.
fn squeeze(run: &mut Run) -> String {
    press(run, "put:42");
    press(run, "pool:4");
    press(run, "put:20")
}

fn break_it(run: &mut Run) -> String {
    entry::<IndexPages>().fault(run.machine()).unwrap().take(run).unwrap();
    sentence(run)
}

#[test]
fn the_example_splits_a_leaf_and_is_found_once() {
    let mut run = start();
    assert!(press(&mut run, "find:42").starts_with("Key 42 is not in the tree."));
    assert!(press(&mut run, "put:42").contains("split. The parent got a copy of 37,"));
    assert!(
        press(&mut run, "find:42").starts_with("Key 42 is found. The lookup read 2 of 5 pages")
    );
    assert!(press(&mut run, "put:42").contains("has it already"));
    assert!(press(&mut run, "next").contains("58 moved up into a new root"));
}

#[test]
fn a_scan_follows_the_links_until_a_key_ends_its_range() {
    let mut run = start();
    let scan = press(&mut run, "scan:10-60");
    assert!(scan.contains("found 12, 21, 30, 37 and 58.") && scan.contains("2 links"), "{scan}");
    assert!(press(&mut run, "scan:21-37").ends_with("only one leaf."));
}

#[test]
fn in_a_small_memory_other_keys_need_the_disk_and_ascending_ones_do_not() {
    let harm = squeeze(&mut start());
    assert!(harm.contains("1 slow read from disk and 1 write, because only 4 of 5"), "{harm}");
    for first in ["put:42", "clear", "put:999", "scan:0-99", "grow"] {
        for (change, is_slow) in [("key=uuid-v4", true), ("key=uuid-v7", false), ("pool=32", false)]
        {
            let mut run = entry::<IndexPages>().run(&format!("small-pool&{change}")).unwrap();
            press(&mut run, first);
            let text = break_it(&mut run);
            assert_eq!(text.contains("slow read"), is_slow, "{first}, {change}: {text}");
        }
    }
}

#[test]
fn the_menu_offers_a_smaller_memory() {
    let menu = entry::<IndexPages>().menu(start().machine());
    assert!(menu.iter().any(|offer| offer.text == "pool:4"));
}

#[test]
fn every_tree_up_to_the_limit_can_be_broken_and_drawn() {
    for (split, action) in
        [("middle", "next"), ("middle", "random"), ("edge", "next"), ("shared", "random")]
    {
        let mut run = entry::<IndexPages>().run(&format!("small-pool&split={split}")).unwrap();
        while !press(&mut run, action).contains("ends at 40 keys") {
            #[cfg(feature = "view")]
            assert_drawn_apart(frame::<OneTree>(run.machine()).unwrap().state);
        }
        assert_eq!(frame::<OneTree>(run.machine()).unwrap().state.tree.rows(), 40);
        assert!(break_it(&mut run).starts_with("20 new rows come"));
    }
}

#[test]
fn after_the_repair_a_slow_read_blames_the_smaller_memory_of_before() {
    let mut run = start();
    squeeze(&mut run);
    let repair = entry::<IndexPages>().repair(run.machine()).unwrap();
    press(&mut run, &repair.text);
    let text = press(&mut run, "scan:0-999");
    assert!(text.contains("the memory was smaller before. All 5 pages fit now"), "{text}");
    assert!(!press(&mut run, "scan:0-999").contains("disk"));
    assert_eq!(entry::<IndexPages>().repair(run.machine()), None);
}

#[test]
fn the_fault_says_when_it_empties_the_table() {
    let label = |run: &Run| entry::<IndexPages>().fault(run.machine()).unwrap().label;
    let mut run = start();
    assert_eq!(label(&run), "Let the table grow by 20 rows");
    break_it(&mut run);
    assert_eq!(label(&run), "Empty the table, and let it grow by 20 rows");
}

#[test]
fn the_field_takes_lists_and_ranges() {
    let field = PLAY.fields[0];
    for list in ["5, 15", "5 15", "5,15"] {
        assert_eq!(field.enter(list).unwrap(), ["put:5", "put:15"]);
        assert_eq!(field.press(2, list).unwrap(), ["scan:5-15"]);
    }
    for range in ["20-60", "20 - 60", "20..60", "20...60", "60-20", "20 to 60"] {
        assert_eq!(field.enter(range).unwrap(), ["scan:20-60"], "{range}");
    }
    for wrong in ["1,000", "1 000", "2.5", "-5", "1000", "20-6000"] {
        assert!(field.enter(wrong).unwrap_err().contains("0 to 999"), "{wrong}");
    }
}

#[test]
fn a_long_scan_names_all_its_keys_and_opens_their_leaves() {
    let mut run = start();
    (0..32).for_each(|_| _ = press(&mut run, "next"));
    let text = press(&mut run, "scan:84-99");
    assert!((84..=99).all(|key| text.contains(&format!(" {key}"))), "{text}");
    #[cfg(feature = "view")]
    {
        let state = frame::<OneTree>(run.machine()).unwrap().state;
        let sheets = super::layout::sheets(state, widgets::diagram::Canvas::NARROW);
        assert!((84..=99).all(|key| sheets[state.tree.leaf_of(key) as usize].slots > 0));
    }
}

#[test]
fn one_tree_has_figures_and_all_properties_of_the_lab() {
    let mut run = start();
    squeeze(&mut run);
    assert!(run.machine().figures().iter().any(|it| it.key == "read" && it.value == Some(1.0)));
    let warning = entry::<IndexPages>().warning(run.machine(), super::properties::FITS);
    assert_eq!(warning.unwrap(), "Slow: only 4 of 5 pages fit in memory");
    let has = |name| run.laws().iter().any(|law| law.name == name);
    assert!(<IndexPages as kernel::Model>::LAWS.iter().all(|law| has(law.name)));
}

#[test]
fn the_key_after_the_largest_names_the_limit() {
    let mut run = start();
    press(&mut run, "put:999");
    assert!((PLAY.refusal)(run.machine(), "next").unwrap().contains("999, the largest key"));
}

#[cfg(feature = "view")]
fn assert_drawn_apart(state: &super::State) {
    use widgets::diagram::Canvas;
    for canvas in [Canvas::WIDE, Canvas::NARROW] {
        let sheets = super::layout::sheets(state, canvas);
        for (nth, sheet) in sheets.iter().enumerate() {
            assert!(sheet.rect.x >= 0.0 && sheet.rect.right() <= canvas.width);
            assert!(sheets[..nth].iter().all(|other| !other.rect.covers(&sheet.rect)));
        }
        let path = state.path(state.trip.as_ref().unwrap().request.key());
        assert!(path.iter().all(|id| sheets[*id as usize].slots > 0), "the path can be read");
    }
}
