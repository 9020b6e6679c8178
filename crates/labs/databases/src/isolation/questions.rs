//! The questions of *Check*.

use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Measure, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const SERIAL: &str = "Some serial order gives the same results";
const COOKS: &str = "two cooks who each leave if the other is on duty";
const PAYMENTS: &str = "two payments that each read a balance, and then write it";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "serializable",
        "At serializable, can transactions give a result that no serial order gives?",
        SERIAL,
    )
    .of(COOKS, "serializable")
    .with_fixes(&[Fix::new("The level is serializable, not snapshot", "level=snapshot")
        .between("At serializable", "Under snapshot isolation")])
    .with_caveat("The database aborts some transactions, and the application must run them again."),
    CheckQuestion::new(
        "lost-update",
        "At read committed, can one payment erase another?",
        "No update is lost",
    )
    .of(PAYMENTS, "lost-update")
    .with_fixes(&[
        Fix::new("The read locks its row: SELECT … FOR UPDATE", "reads=for-update")
            .between("With SELECT … FOR UPDATE", "With a plain SELECT"),
        Fix::new("Snapshot isolation aborts the second writer", "level=snapshot")
            .between("Under snapshot isolation", "At read committed"),
    ]),
    CheckQuestion::new(
        "double-booking",
        "Under snapshot isolation, can a slot be booked twice?",
        SERIAL,
    )
    .of(
        "two transactions that each book a slot if it is free",
        "program=double-booking&level=snapshot&order=worst",
    )
    .with_fixes(&[Fix::new("The level is serializable", "level=serializable")
        .between("At serializable", "Under snapshot isolation")])
    .with_caveat("The table has no unique constraint, which would prevent it at every level."),
    CheckQuestion::new(
        "deadlock",
        "With read locks, can serializable transactions deadlock?",
        "The database ends a deadlock",
    )
    .of(PAYMENTS, "lost-update&level=serializable&engine=locks")
    .with_fixes(&[Fix::new("The read takes the write lock at once", "reads=for-update")
        .between("With the write lock first", "With a read lock first")]),
];

const WRONG: Measure = Metric("wrong_rounds");
const REFUSED: Measure = Metric("refused_rounds");
const ROUNDS: Length = Length::steps(200);
const TOGETHER: &str = "Both transactions start together, and a coin picks each statement. \
                        Real transactions on the same rows usually overlap far less often.";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "lost-update",
        "How often do two simultaneous payments lose an update?",
        "At PostgreSQL’s default level, {a} of the time. With SELECT … FOR UPDATE, {d}.",
    )
    .of(PAYMENTS, "random")
    .showing(
        Quantity::new("Rounds that lose an update", "%").times(0.01),
        &[
            Curve::new("PostgreSQL’s default", "", WRONG),
            Curve::new("MySQL’s default", "engine=innodb&level=repeatable-read", WRONG),
            Curve::new("SQL Server’s default", "engine=locks", WRONG),
            Curve::new("FOR UPDATE", "reads=for-update", WRONG),
            Curve::new("serializable", "level=serializable", WRONG),
        ],
    )
    .with_length(ROUNDS)
    .with_caveat(
        "No default level makes a read and a later write safe. Both transactions start together here, \
         and real ones overlap far less often.",
    ),
    ManyQuestion::new(
        "write-skew",
        "How often do both cooks leave, at each level?",
        "Under snapshot isolation, both leave in {b} of the rounds. At serializable, in {c}.",
    )
    .of(COOKS, "order=random")
    .showing(
        Quantity::new("Rounds that end with no cook on duty", "%").times(0.01),
        &[
            Curve::new("read committed", "level=read-committed", WRONG),
            Curve::new("snapshot", "level=snapshot", WRONG),
            Curve::new("serializable", "level=serializable", WRONG),
        ],
    )
    .with_length(ROUNDS)
    .with_caveat(TOGETHER),
    ManyQuestion::new(
        "retries",
        "How often must a payment run again, once no update is lost?",
        "At PostgreSQL’s serializable, in {a} of the rounds. \
         At read committed with FOR UPDATE, in {c}.",
    )
    .of(PAYMENTS, "random")
    .showing(
        Quantity::new("Rounds in which the database aborts a payment", "%").times(0.01),
        &[
            Curve::new("serializable by versions", "level=serializable", REFUSED),
            Curve::new("serializable by locks", "level=serializable&engine=locks", REFUSED),
            Curve::new("FOR UPDATE", "reads=for-update", REFUSED),
        ],
    )
    .with_length(ROUNDS)
    .with_caveat(
        "With FOR UPDATE the second payment waits instead. \
         Both payments always start together.",
    ),
];
