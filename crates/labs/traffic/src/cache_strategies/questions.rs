//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const AGREES: &str = "At rest, the cache agrees with the database";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "stale",
        "Can cache-aside leave a stale value in the cache for ever?",
        AGREES,
    )
    .of("one key without a TTL, one read and one write", "")
    .with_budgets("reads=1&writes=1")
    .with_fixes(&[Fix::new(
        "A lease: a write cancels the reader’s right to store",
        "protection=lease",
    )
    .between("With a lease", "Without a lease")])
    .with_caveat("The next write, an eviction or a TTL would also remove the stale value."),
    CheckQuestion::new(
        "lease",
        "With leases, can a stale value stay in the cache for ever?",
        AGREES,
    )
    .of("one key without a TTL, two reads and two writes", "protection=lease")
    .with_budgets("reads=2&writes=2&crashes=1")
    .with_fixes(&[
        Fix::new(
            "The writer writes the database before it deletes the key",
            "mistake=delete-first",
        )
        .between("If the write comes first", "If the delete comes first"),
        Fix::new("The writer deletes the key instead of setting it", "mistake=set-after-write")
            .between("If the writer deletes the key", "If the writer sets the key"),
        Fix::new("A write cancels the reader’s right to store", "protection=none")
            .between("With a lease", "Without a lease"),
    ])
    .with_caveat(
        "Only the cache crashes here. A lost delete still leaves a stale value, so keep a TTL.",
    ),
    CheckQuestion::new(
        "write-back",
        "Can a write-back cache lose an acknowledged write?",
        "No acknowledged write is lost",
    )
    .of("one cache and two writes", "strategy=write-back&protection=lease")
    .with_budgets("writes=2&crashes=1")
    .with_fixes(&[Fix::new(
        "Write-through: the database has the write first",
        "strategy=write-through",
    )
    .between("With write-through", "With write-back")]),
    CheckQuestion::new(
        "stampede",
        "Can several readers fetch the same key from the database at once?",
        "A key has one fetch at a time",
    )
    .of("one empty cache and three reads", "")
    .with_budgets("reads=3")
    .with_fixes(&[Fix::new(
        "Single flight: one reader fetches, and the others wait",
        "protection=single-flight",
    )
    .between("With single flight", "Without single flight")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "stampede",
        "How many reads reach the database when a popular key expires?",
        "On average {a at 3000} if a fetch takes 3 s. With single flight, {b at 3000}.",
    )
    .of("one key with 10 reads a second and a TTL of 10 s", "stampede")
    .across("time of one fetch", "fetch=100,500,1000,2000,3000,4000,5000")
    .showing(
        Quantity::new("Fetches for one expiry", ""),
        &[
            Curve::new("every miss fetches", "", Metric("stampede")),
            Curve::new("single flight", "protection=single-flight", Metric("stampede")),
        ],
    )
    .with_seeds(40)
    .with_length(Length::after(Span::ZERO, Span::secs(40), 100_000))
    .with_caveat(
        "The database never slows down here. A real one does, and the stampede grows further.",
    ),
    ManyQuestion::new(
        "stale",
        "How many reads get a stale value?",
        "If a tenth of the requests write: {a at 10} with cache-aside, {b at 10} with leases, {c \
         at 10} with only a TTL.",
    )
    .of("one key, 10 requests a second and a fetch of 200 ms", "workload=traffic&fetch=200")
    .across("share of requests that write", "writes=1,2,5,10,20,30")
    .showing(
        Quantity::new("Stale reads", "%").times(0.01),
        &[
            Curve::new("cache-aside", "", Metric("stale_reads")),
            Curve::new("with leases", "protection=lease", Metric("stale_reads")),
            Curve::new("only a TTL of 2 s", "strategy=write-around&ttl=2", Metric("stale_reads")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::ZERO, Span::secs(60), 100_000))
    .with_caveat(
        "A read is stale if it lacks a write that was acknowledged before the read began.",
    ),
    ManyQuestion::new(
        "write-back",
        "How many writes does the crash of a write-back cache lose?",
        "On average {a at 1} with a flush every second, and {a at 10} with a flush every 10 s.",
    )
    .of("five writes a second, and a crash at a random instant", "write-back-load")
    .across("time between two flushes", "flush=1,2,3,4,5,10")
    .showing(
        Quantity::new("Acknowledged writes that are lost", ""),
        &[Curve::new("write-back", "", Metric("unsaved"))],
    )
    .with_seeds(40)
    .with_length(Length::after(Span::ZERO, Span::secs(60), 100_000)),
    ManyQuestion::new(
        "slots",
        "How large must a cache be to answer most reads?",
        "With {where a above 0.5} slots for 100 keys, LRU answers {there} of the reads. \
         FIFO answers {b there}.",
    )
    .of("100 keys, of which a few are popular", "hit-ratio&fetch=20")
    .across("slots in the cache", "slots=5,10,20,30,50,70")
    .showing(
        Quantity::new("Hit ratio", "%").times(0.01),
        &[
            Curve::new("LRU", "", Metric("hit_ratio")),
            Curve::new("FIFO", "eviction=fifo", Metric("hit_ratio")),
        ],
    )
    .with_seeds(30)
    .with_length(Length::after(Span::secs(30), Span::secs(40), 100_000)),
];
