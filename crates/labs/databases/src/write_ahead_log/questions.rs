//! The questions of *Check*.

use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const FOUR: &str = "four transfers between two accounts";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "durable",
        "With a write-ahead log, can a power cut lose a confirmed commit?",
        "No confirmed commit is lost",
    )
    .of(FOUR, "with-log")
    .with_budgets("power cuts=1&early page writes=1")
    .with_fixes(&[
        Fix::new("The log is synced before each confirmation", "fsync=later")
            .between("With fsync before confirming", "With fsync after confirming"),
        Fix::new("The disk has stored the data when fsync returns", "disk=lies")
            .between("If the disk obeys fsync", "If the disk ignores fsync"),
    ])
    .with_caveat("A log does not survive the loss of its disk. That needs a replica or a backup."),
    CheckQuestion::new(
        "atomic",
        "With a write-ahead log, can a power cut leave a transfer half done?",
        "No transfer is half done",
    )
    .of(FOUR, "with-log")
    .with_budgets("power cuts=1&early page writes=1")
    .with_fixes(&[
        Fix::new("Each change goes to the log", "log=off").between("With a log", "Without a log"),
        Fix::new("A record is synced before its page is written", "mistake=page-before-log")
            .between("If the log is synced first", "If the page is written first"),
        Fix::new("Recovery undoes changes that have no commit", "mistake=no-undo")
            .between("With undo", "Without undo"),
    ]),
    CheckQuestion::new(
        "torn-page",
        "If the log holds only changes, can a half-written page corrupt the database?",
        "The database is not corrupt",
    )
    .of(FOUR, "with-log&page-images=off")
    .with_budgets("power cuts=1")
    .with_fixes(&[Fix::new("The log also holds an image of the whole page", "page-images=on")
        .between("With full-page images", "Without full-page images")]),
    CheckQuestion::new(
        "recovery",
        "If the power fails during recovery, can a change be applied twice?",
        "Recovery applies no change twice",
    )
    .of(FOUR, "with-log")
    .with_budgets("power cuts=2")
    .with_fixes(&[Fix::new(
        "Each page keeps its LSN, the number of its last record",
        "mistake=no-page-lsn",
    )
    .between("With an LSN in each page", "Without an LSN in each page")]),
];

const CHECKPOINTS: &str = "transfers between two checkpoints";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "at-risk",
        "If fsync comes later, how many confirmed commits does a power cut lose?",
        "With an fsync every 50 ms, it loses {a at 50} commits. \
         With an fsync before each confirmation, {b at 50}.",
    )
    .of("one commit every 3 ms, and random power cuts", "commits-at-risk")
    .across("time between two fsyncs", "window=10,20,30,40,50")
    .showing(
        Quantity::new("Confirmed commits lost in one power cut", ""),
        &[
            Curve::new("fsync later", "", Metric("lost_per_cut")),
            Curve::new("fsync first", "fsync=each-commit", Metric("lost_per_cut")),
        ],
    )
    .with_length(Length::steps(5_000)),
    ManyQuestion::new(
        "group-commit",
        "How much does throughput rise if commits share an fsync?",
        "Groups of 8 give {a at 8} commits a second, \
         which is {a at 8 / a at 1} times as many as with an fsync for each.",
    )
    .of(
        "an fsync of 10 ms, 3 ms of work for each commit, and random power cuts",
        "group-commit&fsync-time=10&checkpoint-every=32&cut-every=5000",
    )
    .across("commits that share one fsync", "group-size=1,2,4,8,16,32")
    .showing(
        Quantity::new("Throughput, commits a second", ""),
        &[Curve::new("group commit", "", Metric("commit_rate"))],
    )
    .with_seeds(30)
    .with_length(Length::steps(5_000))
    .with_caveat("Each commit waits until its group is full, so its latency rises."),
    ManyQuestion::new(
        "redo",
        "How long does recovery replay the log?",
        "Redo takes {a at 10} with a checkpoint every 10 transfers, \
         and {a at 40} with one every 40.",
    )
    .of(
        "three records for each transfer, 1 ms for each record, and random power cuts",
        "long-recovery",
    )
    .across(CHECKPOINTS, "checkpoint-every=2,10,20,30,40")
    .showing(Quantity::new("Redo time", "s"), &[Curve::new("redo", "", Metric("redo_time"))])
    .with_seeds(60)
    .with_length(Length::steps(10_000))
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "checkpoints",
        "How often should the database make a checkpoint?",
        "About every {where a most} transfers. \
         That gives {there} commits a second, against {a at 1} with one after each.",
    )
    .of("a power cut every 2 s on average", "long-recovery")
    .across(CHECKPOINTS, "checkpoint-every=1,3,10,30,100,300")
    .showing(
        Quantity::new("Throughput with recoveries, commits a second", ""),
        &[Curve::new("commits", "", Metric("commit_rate"))],
    )
    .with_seeds(30)
    .with_length(Length::steps(20_000))
    .with_caveat("Real power cuts are far rarer, so real checkpoints are minutes apart."),
];
