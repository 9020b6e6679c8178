//! The rules decide only by data that the state's hash covers. Otherwise a search would merge states whose futures differ.

use super::{file, play, under};
use crate::engine::{Engine, State};
use crate::system::timing::Timing;
use kernel::Fingerprint;

/// Asserts that a run stays the same if all calls lose their `Timing` after each slice.
#[track_caller]
fn assert_independent_of_timing(text: &str) {
    let played = play(text);
    assert!(played.failed() > 0, "the fault does no harm\n{text}");
    let mut state = State::new(&played.model.plan, 1);
    while !state.is_over() {
        Engine::simulate(&played.model.plan, &mut state);
        for call in state.system.calls.select(|_| true) {
            state.system.calls[call].timing.0 = Timing::default();
        }
    }
    let result =
        |state: &State| (Fingerprint::of(state), state.gauges.0.total.all_flows().outcomes);
    assert_eq!(result(&state), result(&played.state), "{text}");
}

fn with_pool(steps: &str) -> String {
    file(
        "api = { kind = 'service', threads = 500, pool = 1 }\ndb.kind = 'store'",
        "row.keys = 1000",
        &format!("api.go = [{steps}]"),
        "rate = 5, arrivals = 'steady', timeout = '40s'",
        "seconds = 60",
    )
}

#[test]
fn a_call_that_is_under_way_hangs_without_its_timing() {
    assert_independent_of_timing(&under(
        &with_pool("'work 0.3s exactly'"),
        "hang api at 5s for 2s",
    ));
}

#[test]
fn a_wait_for_a_connection_times_out_without_its_timing() {
    assert_independent_of_timing(&under(&with_pool("'read row from db'"), "hang db at 10s for 2s"));
}
