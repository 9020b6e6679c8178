//! Grids are searched cell by cell, as the page searches them.

use crate::numbers::computed;
use lab_kit::check::grid::Judged;
use labs::comparisons::{Found, Task};

tests! {
    "blocking-queue": a_cell_of_the_blocking_queue_is_judged;
    "replicated-store": no_quorums_are_fresh_and_available_under_a_partition;
}

/// The cells of the lab's own grid are searched as its tests search them.
fn a_cell_of_the_blocking_queue_is_judged() {
    let entry = labs::find("blocking-queue").expect("the lab is in the list");
    let grid = &entry.check.grids[0];
    let judge = |cell: usize| {
        let order = grid.order(entry, cell, 1_000).expect("the cell makes a machine");
        let mut job = labs::search::begin(&order, None).expect("it can be searched");
        while job.advance(1_000) {}
        grid.judged(&job.laws(), &job.findings(0))
    };
    assert!(matches!(judge(grid.cell(0, 0, 0)), Judged::Holds(_)));
    match judge(grid.cell(0, 1, 1)) {
        Judged::Broken(_, way) => assert!(way.steps == 16 && way.link.is_some(), "{way:?}"),
        judged => panic!("{judged:?}"),
    }
}

/// Each grid, table by table and row by row: `+` where its law holds.
fn no_quorums_are_fresh_and_available_under_a_partition() {
    let lab = labs::find("replicated-store").expect("the lab is in the list");
    let expected =
        ["--+ -++ +++", "+++ --- ---  +++ +++ ---", "+-- +-- +--  ++- ++- ++-", "--- --+ -++"];
    assert_eq!(lab.check.grids.len(), expected.len());
    for (grid, expected) in lab.check.grids.iter().zip(expected) {
        let Ok(Found::Cells(cells, _)) = computed(lab, Task::Grid(grid.key)) else { panic!() };
        let signs = cells.iter().map(|judged| match judged {
            Judged::Holds(_) => '+',
            Judged::Broken(..) => '-',
            Judged::Open(_) => '?',
        });
        assert_eq!(signs.collect::<String>(), expected.replace(' ', ""), "{}", grid.key);
        for (cell, judged) in cells.into_iter().enumerate() {
            let said = grid.say(lab.params, cell, Some(&judged));
            let is_published = grid.key != "sloppy";
            assert_eq!(said.ends_with("published: no claim"), !is_published, "{said}");
            assert_eq!(
                grid.agrees(lab.params, cell, &judged),
                is_published.then_some(true),
                "{said}"
            );
        }
    }
}
