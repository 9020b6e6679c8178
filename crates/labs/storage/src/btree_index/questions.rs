//! The questions of *Check*.

use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const SEVEN: &str = "seven rows that arrive in any order, two to a page";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "fits",
        "While the index fits in memory, can an insert have to read from the disk?",
        "A page is read from disk",
    )
    .of(SEVEN, "every-order&rows=7&pool=16")
    .with_fixes(&[Fix::new("The buffer pool has room for every page", "pool=4")
        .between("While all pages fit", "If only 4 pages fit")])
    .with_caveat(
        "Changed pages must still be written. \
         After a restart the pool is empty, and pages are read.",
    ),
    CheckQuestion::new(
        "evict",
        "Once the index outgrows memory, can an insert force a write to the disk?",
        "A changed page is written to make room",
    )
    .of(SEVEN, "every-order&rows=7")
    .with_fixes(&[Fix::new("The buffer pool has room for every page", "pool=16")
        .between("While all pages fit", "With a smaller buffer pool")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "reads",
        "How often does an insert with a random key wait for the disk?",
        "With 40 pages of memory, 100 inserts read {a at 40} pages from disk. \
         With ids by time they read {b at 40}.",
    )
    .of("1,000 rows, which fill about 165 pages under random keys", "rows=1000&batch=50")
    .across("pages in the buffer pool", "pool=20,40,60,90,120,180")
    .showing(
        Quantity::new("Pages read from disk for 100 inserts", "").times(0.1),
        &[
            Curve::new("random: UUIDv4", "", Metric("uuid4_reads")),
            Curve::new("by time: UUIDv7", "", Metric("uuid7_reads")),
        ],
    )
    .with_seeds(30)
    .with_caveat(
        "The table starts empty. Its last inserts read from disk more often than this mean.",
    ),
    ManyQuestion::new(
        "written",
        "How many bytes does the disk write for a row of 48 bytes?",
        "In a table of 2,000 rows, {a at 2000} with random keys, \
         and {b at 2000} with ids by time.",
    )
    .of("pages of 512 bytes, of which 40 fit in memory", "batch=50")
    .across("rows in the table", "rows=100,200,300,500,1000,2000")
    .showing(
        Quantity::new("Written to disk for each row", "bytes"),
        &[
            Curve::new("random: UUIDv4", "", Metric("uuid4_written")),
            Curve::new("by time: UUIDv7", "", Metric("uuid7_written")),
        ],
    )
    .with_seeds(30)
    .with_caveat(
        "The write-ahead log and checkpoints are left out. \
         They add writes for every kind of key.",
    ),
    ManyQuestion::new(
        "fill",
        "How full do the pages of an index get?",
        "Random keys fill them to {a}. \
         Ascending keys fill them to {c}, or to {d} if pages split in the middle.",
    )
    .of("2,000 rows on pages of 1,024 bytes", "page=1024&pool=2048&batch=50")
    .showing(
        Quantity::new("How full the leaves are", "%").times(0.001),
        &[
            Curve::new("random", "", Metric("uuid4_fill")),
            Curve::new("random, neighbours share", "split=shared", Metric("uuid4_fill")),
            Curve::new("ascending", "", Metric("auto_fill")),
            Curve::new("ascending, middle split", "split=middle", Metric("auto_fill")),
        ],
    )
    .with_seeds(30),
];
