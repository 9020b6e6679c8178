//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const SERIAL: &str = "The commits have a serial order";
const ANY_TWO: &str = "two transactions that each read or write two rows";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "two-phase",
        "With two-phase locking, can commits give a result that no serial order gives?",
        SERIAL,
    )
    .of(ANY_TWO, "any-two")
    .with_budgets("aborts=1")
    .with_fixes(&[Fix::new("No lock is taken after the first release", "release=after-use")
        .between("With two-phase locking", "With a release after each use")]),
    CheckQuestion::new(
        "deadlock",
        "With two-phase locking, can transactions deadlock?",
        "A deadlock is found",
    )
    .of("two transactions that each write the same two rows", "workload=crossed")
    .with_fixes(&[Fix::new("Both lock the rows in the same order", "workload=same-order")
        .between("With one lock order", "With opposite lock orders")])
    .with_caveat("The database ends the deadlock: it aborts one transaction, which starts over."),
    CheckQuestion::new(
        "optimistic",
        "Can optimistic control give a result that no serial order gives?",
        SERIAL,
    )
    .of(ANY_TWO, "any-two&control=optimistic")
    .with_fixes(&[Fix::new("Validation and write are one step", "mistake=late-write")
        .between("With atomic validate-and-write", "With a gap before the write")]),
];

const AT_ONCE: &str = "concurrent transactions";
const COMMITS: Quantity = Quantity::new("Throughput, commits a second", "");
const CONTROLS: &[Curve] = &[
    Curve::new("locks", "", Metric("throughput")),
    Curve::new("optimistic", "control=optimistic", Metric("throughput")),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "contention",
        "With CPUs to spare, which commits more: locks or optimistic control?",
        "Locks peak at {where a most} transactions at once. \
         At 30 they give {a at 30} commits a second, and optimistic control {b at 30}.",
    )
    .of(
        "transactions that write 4 of 100 rows, on unlimited CPUs",
        "workload=updates&size=4&rows=100",
    )
    .across(AT_ONCE, "transactions=2,8,15,22,30")
    .showing(COMMITS, CONTROLS)
    .with_seeds(30)
    .with_length(Length::after(Span::secs(3), Span::secs(4), 60_000))
    .with_caveat(
        "With unlimited CPUs and disks, an attempt that is thrown away slows no \
         other transaction.",
    ),
    ManyQuestion::new(
        "one-cpu",
        "With one busy CPU, is it better to wait or to start over?",
        "With 10 transactions at once, locks give {a at 10} commits a second, \
         and optimistic control {b at 10}.",
    )
    .of(
        "transactions that write 4 of 100 rows, on one CPU and two disks",
        "workload=updates&size=4&rows=100&cpus=1",
    )
    .across(AT_ONCE, "transactions=2,5,10,15,22")
    .showing(COMMITS, CONTROLS)
    .with_seeds(30)
    .with_length(Length::after(Span::secs(10), Span::secs(20), 60_000)),
    ManyQuestion::new(
        "waits",
        "How does a transaction’s size change its chance to wait?",
        "Of transactions that write 3 rows, {a at 3} wait for a lock. \
         With 6 rows, {a at 6} do.",
    )
    .of("12 transactions at once on a table of 1,000 rows", "gray")
    .across("rows that each transaction writes", "size=1,2,3,4,5,6")
    .showing(
        Quantity::new("Transactions that wait for a lock", "%").times(0.01),
        &[Curve::new("locks", "", Metric("waited"))],
    )
    .with_seeds(30)
    .with_length(Length::steps(2_000)),
];
