//! The minutes on the front page are what the stories take.
//!
//! A stop takes as long as it plays, or as long as its sentence takes to read if that is longer. A reader also
//! looks at each stop's last picture, and reads the ending. The sum is rounded to whole minutes.

use lab_kit::Entry;
use lab_kit::guide::{Schedule, Stop};

tests! {
    all_labs: minutes_match_their_golden_file;
}

const TABLE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/src/minutes/table.rs");

/// The allowance for a look at a stop's last picture.
const LOOKING_MS: f64 = 10_000.0;
/// The allowance for the ending.
const ENDING_MS: f64 = 15_000.0;

/// How long the last of these stops takes.
fn stop_ms(entry: &Entry, stops: &[Stop]) -> f64 {
    let (mut run, directions) = Stop::reach(entry, stops).expect("the stop is reached");
    let last = run.playhead().step;
    run.seek(directions.first).expect("the run is deterministic");
    let playing_ms = Schedule::new(&mut run, last, &directions).length_ms();
    playing_ms.max(directions.reading_ms) + LOOKING_MS
}

fn minutes(entry: &Entry) -> u32 {
    let story = entry.guide.story;
    let stops_ms: f64 = (1..=story.len()).map(|count| stop_ms(entry, &story[..count])).sum();
    let seconds = (stops_ms + ENDING_MS) / 1e3;
    note!("{}: {seconds:.0} s", entry.card.slug);
    (seconds / 60.0).round() as u32
}

fn minutes_match_their_golden_file() {
    let row = |entry: &Entry| format!("    ({:?}, {}),\n", entry.card.slug, minutes(entry));
    let rows = labs::entries().map(row).collect::<Vec<_>>().concat();
    lab_kit::golden::compare(TABLE, &format!("// Written by `cargo xtask update`.\n&[\n{rows}]\n"));
}
