//! Tallies are counted row by row, as the page counts them.

use lab_kit::Entry;
use lab_kit::check::findings::{Count, End, Findings};
use lab_kit::check::tally::{Counting, Published, WorkOrder};

tests! {
    "textbook-two-phase-commit": rows_are_counted_twice_and_laid_beside_what_is_published;
    "textbook-two-phase-commit": what_was_cut_is_no_count_and_another_count_differs;
    "textbook-two-phase-commit": what_is_published_says_who_counted;
}

fn counting() -> (&'static Entry, Counting) {
    let entry = labs::find("textbook-two-phase-commit").expect("the lab is in the list");
    (entry, Counting::new(&entry.check.tallies[0]))
}

fn count(entry: &'static Entry, counting: &mut Counting, work_order: WorkOrder, states: u64) {
    let order = counting.tally.order(entry, work_order, states).expect("the row makes a machine");
    match labs::search::begin(&order, None) {
        Ok(mut job) => {
            while job.advance(1_000) {}
            counting.note(work_order, &job.findings(0));
        }
        Err(why) => counting.refuse(work_order, why),
    }
}

/// The first five rows of the lab's tally, counted as its page counts them.
fn rows_are_counted_twice_and_laid_beside_what_is_published() {
    let (entry, mut counting) = counting();
    while let Some(work_order) = counting.next().filter(|work_order| work_order.row < 5) {
        count(entry, &mut counting, work_order, 1_000_000);
    }
    let agrees = (0..5).map(|row| counting.agrees(row)).collect::<Vec<_>>();
    assert_eq!(agrees, [None, None, Some(true), None, Some(true)]);
    // One manager has nobody to change names with.
    let whole = (0..5).map(|row| counting.is_whole(row)).collect::<Vec<_>>();
    assert_eq!(whole, [None, Some(true), Some(true), Some(true), Some(true)]);
    assert_eq!(counting.setting(entry.params, 4), "5");
    assert_eq!(counting.next(), Some(WorkOrder { row: 5, symmetry: false }));
}

fn what_was_cut_is_no_count_and_another_count_differs() {
    let (entry, mut counting) = counting();
    let work_order = WorkOrder { row: 2, symmetry: false };
    count(entry, &mut counting, work_order, 100);
    assert!(matches!(counting.rows()[2].all, Some(Err(_))), "{:?}", counting.rows()[2]);
    assert_eq!(counting.agrees(2), None);
    let wrong = Count { distinct: 289, generated: 1_146, depth: 11, ..Count::default() };
    let end = End::Complete;
    let (laws, symmetry, grain_us) = (Vec::new(), None, None);
    let found =
        Findings { count: wrong, symmetry, at_rest: 0, laws, end, grain_us, collision: 0.0 };
    counting.note(work_order, &found);
    assert_eq!(counting.agrees(2), Some(false));
}

fn what_is_published_says_who_counted() {
    let (_, counting) = counting();
    let said: Vec<_> = counting.tally.published(2).map(Published::say).collect();
    assert_eq!(said[0], "288 of 1,146, depth 11, TLC");
}
