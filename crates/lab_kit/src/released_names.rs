//! Names that programs pass or match, and the labels that people read in their place.
//!
//! Flags, JSON, CSV and task codes have the released name for ever. A new name needs no row here.

/// The names of properties.
pub const PROPERTIES: &[(&str, &str)] = &[
    ("A cache answers by itself", "A request is a cache hit"),
    ("A coordinator crash blocks every service", "A coordinator crash blocks every participant"),
    ("A key’s owner answers a look-up", "A key’s owner answers a lookup"),
    ("A part is overloaded", "A component is overloaded"),
    ("A partition cuts a region off", "A region is partitioned"),
    ("A read never returns less than the one before", "Reads are monotonic"),
    ("A removed right ends at once", "A revoked permission ends at once"),
    ("A second try gets an answer", "A retry gets a response"),
    (
        "A service is in doubt, and the coordinator is down",
        "A participant is in doubt, the coordinator down",
    ),
    ("A service recognises a resent request", "A participant recognises a resent request"),
    ("A stale copy is confirmed", "A stale copy is revalidated"),
    ("A try is dropped, refused or held back", "An attempt is dropped, refused or held back"),
    ("An answer contains nothing new", "A response contains nothing new"),
    (
        "An open circuit breaker lets no try through",
        "An open circuit breaker lets no attempt through",
    ),
    ("An order is aborted by a time-out", "An order is aborted by a timeout"),
    ("Data is resent after a time-out", "Data is resent after a timeout"),
    ("Every look-up is answered", "Every lookup is answered"),
    (
        "In the end no service is in doubt or holds a lock",
        "No participant stays in doubt or keeps a lock",
    ),
    (
        "No answer contradicts what a service has done",
        "No response contradicts what a participant did",
    ),
    ("No answer has stale data", "No read returns stale data"),
    ("No answer is older than its policy allows", "No response is older than its policy allows"),
    ("No pool holds more pages than it has room for", "No buffer pool exceeds its capacity"),
    ("One answer serves two requests", "Two requests are coalesced"),
    ("Only a pause makes an accepted try late", "Only a pause makes an accepted attempt late"),
    ("Paging shows no post twice", "Pagination shows no post twice"),
    ("Paging skips no post", "Pagination skips no post"),
    ("Services abort without the coordinator", "Participants abort without the coordinator"),
    ("Services commit without the coordinator", "Participants commit without the coordinator"),
    ("The database refuses a conflict", "A conflict aborts a transaction"),
    (
        "The old database is a way back until it is removed",
        "Rollback works until the old database is removed",
    ),
    ("The run meets the goals of the design", "The run meets the SLOs of the design"),
    (
        "The server starts no try that nobody waits for",
        "The server starts no attempt that nobody waits for",
    ),
    ("The servers act as one log", "The log is linearizable"),
    ("The servers act as one variable", "The register is linearizable"),
    ("Two-phase commit: a service is in doubt", "Two-phase commit: a participant is in doubt"),
];

/// The names of budgets.
pub const BUDGETS: &[(&str, &str)] = &[
    ("changes of the members", "membership changes"),
    ("closings by you", "manual closes"),
    ("cut links", "network partitions"),
    ("cuts", "partitions"),
    ("early time-outs", "early timeouts"),
    ("look-ups", "lookups"),
    ("messages in the search", "chat messages"),
    ("movements of clocks", "clock faults"),
    ("poison pills by you", "manual poison pills"),
    ("puts, gets and interrupts by you", "manual puts, gets and interrupts"),
];

/// The names of formulas.
pub const FORMULAS: &[(&str, &str)] = &[
    ("Back-off with full jitter", "Backoff with full jitter"),
    ("Share behind a circuit breaker", "Availability behind a circuit breaker"),
    ("Share behind a throttle", "Availability under load shedding"),
    ("Share during a restart", "Availability during a restart"),
    ("Share until a probe acts", "Availability with a health check"),
    ("Time-out less half a period", "Timeout less half a period"),
    ("Work that outlasts the time-out", "Work that outlasts the timeout"),
];

/// The words of a task and its result, up to a quoted name.
const TASKS: &[(&str, &str)] = &[
    ("Break the law ", "Violate the property "),
    ("Break this law: ", "Violate this property: "),
    ("Change knobs so that this law holds: ", "Change parameters so that this property holds: "),
    ("Change knobs so that this never happens: ", "Change parameters so that this never happens: "),
    ("Stop the outage ", "Mitigate the outage "),
    ("broken", "violated"),
    ("not broken", "not violated"),
];

/// The label of a name. Most names are their own label.
pub fn label(name: &str) -> &str {
    let mut rows = [PROPERTIES, BUDGETS, FORMULAS, TASKS].into_iter().flatten();
    rows.find(|(released, _)| *released == name).map_or(name, |(_, label)| label)
}

/// A name, or a sentence that quotes names, with labels.
pub fn reworded(text: &str) -> String {
    const QUOTES: [char; 2] = ['“', '”'];
    let mut reworded = String::new();
    for piece in text.split_inclusive(QUOTES) {
        let name = piece.trim_end_matches(QUOTES);
        reworded.extend([label(name), &piece[name.len()..]]);
    }
    reworded
}

#[cfg(test)]
mod tests {
    use super::reworded;

    #[test]
    fn only_whole_names_get_their_labels() {
        assert_eq!(
            reworded("Break this law: “The servers act as one log”."),
            "Violate this property: “The log is linearizable”."
        );
        assert_eq!(reworded("cuts"), "partitions");
        assert_eq!(reworded("Two “power cuts”"), "Two “power cuts”");
    }
}
