//! The questions of *Check*.

use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const COMPLETE: &str = "No acknowledged write is missing";
const SMALL: &str = "two rows, two clients and three writes";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "seven-steps",
        "With change data capture, can the move lose an acknowledged write?",
        COMPLETE,
    )
    .of(SMALL, "")
    .with_budgets("crashes=1")
    .with_fixes(&[
        Fix::new("The capture starts before the backfill", "mistake=copy-first")
            .between("If the capture starts first", "If the backfill starts first"),
        Fix::new("The copier overwrites no row", "mistake=copy-overwrites")
            .between("If the copier only inserts", "If the copier overwrites"),
        Fix::new("The stream is empty before the cutover", "mistake=early-switch")
            .between("If the stream is drained first", "With an early cutover"),
    ])
    .with_caveat("No row is deleted, and neither the copier nor the proxy crashes."),
    CheckQuestion::new(
        "dual-writes",
        "If clients write to both databases, can the move lose an acknowledged write?",
        COMPLETE,
    )
    .of("one row, two clients and two writes", "capture=dual-writes&rows=1&writes=2")
    .with_fixes(&[Fix::new("The new database follows the old one’s log", "capture=log")
        .between("With change data capture", "With dual writes")]),
    CheckQuestion::new(
        "restart",
        "Can a restart of the stream lose an acknowledged write?",
        COMPLETE,
    )
    .of(SMALL, "")
    .with_budgets("restarts=1")
    .with_fixes(&[Fix::new(
        "The stream applies first, then saves its position",
        "mistake=position-first",
    )
    .between("If changes are applied first", "If the position is saved first")]),
    CheckQuestion::new(
        "canary",
        "If some requests go to the new database, can a user’s reads go back in time?",
        "No user reads an older version than before",
    )
    .of("two rows, two writes and two reads of a user", "plan=strangler&routing=request&writes=2")
    .with_fixes(&[Fix::new("The proxy routes by user, not by request", "routing=user")
        .between("With routing by user", "With routing by request")]),
];

const WRITES: &str = "writes a second";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "catch-up",
        "How long does the new database need to catch up?",
        "It needs {a at 1} at 1 write a second, and {a at 8} at 8 writes a second.",
    )
    .of(
        "a backlog of 40 changes, of which 10 are applied each second",
        "catch-up&backlog=40&apply-rate=10&writes=600",
    )
    .across(WRITES, "change-rate=1,3,5,6,7,8")
    .showing(
        Quantity::new("Time until the stream is empty", "s"),
        &[Curve::new("catch-up", "", Metric("catch_up"))],
    )
    .with_seeds(200)
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "dual-writes",
        "How often does a move with dual writes lose a write?",
        "At 4 writes a second, in {a at 4} of the moves. \
         With change data capture, in {b at 4}.",
    )
    .of("a table of 8 rows, two clients and 40 writes", "rows=8&writes=40&apply-rate=20")
    .across(WRITES, "change-rate=1,2,3,4,6")
    .showing(
        Quantity::new("Moves that lose an acknowledged write", "%"),
        &[
            Curve::new("dual writes", "capture=dual-writes", Broken(COMPLETE)),
            Curve::new("change data capture", "", Broken(COMPLETE)),
        ],
    )
    .with_seeds(500)
    .with_caveat(
        "The second write takes up to 1.4 s here, and the table is tiny. \
         Real writes cross less often.",
    ),
    ManyQuestion::new(
        "canary",
        "If 10 % of the reads go to the new database, how many users meet both?",
        "After 10 reads, {a at 10} of the users have met both. \
         If the proxy routes by user, {b at 10} have.",
    )
    .of("a proxy that sends 10 % to the new database", "plan=strangler&rows=3&writes=100")
    .across("reads of each user", "reads=2,5,10,15,20")
    .showing(
        Quantity::new("Users whom both databases answer", "%").times(0.01),
        &[
            Curve::new("by request", "routing=request", Metric("met_both")),
            Curve::new("by user", "routing=user", Metric("met_both")),
        ],
    )
    .with_seeds(200),
    ManyQuestion::new(
        "chain",
        "How available is a call through services that each have their own database?",
        "Through three services, {a at 3} of the calls succeed. \
         On one shared database, {b at 3} do.",
    )
    .of("databases that are each up 90 % of the time", "services&writes=100")
    .across("services in the call", "services=2,3,4,5,6")
    .showing(
        Quantity::new("Availability", "%").times(0.01),
        &[
            Curve::new("own databases", "", Metric("chain_up")),
            Curve::new("shared database", "", Metric("shared_up")),
        ],
    )
    .with_caveat(
        "Each call needs all services. \
         An outage of a shared database also stops every other call.",
    ),
];
