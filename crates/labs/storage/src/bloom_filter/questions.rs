//! The questions of *Check*.

use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Measure, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const NEVER_FREE: &str = "A taken name is never called free";
const FIVE: &str = "10 bits, two writers, and five names that sign up and leave";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "false-negative",
        "Can a Bloom filter say “free” about a name that is taken?",
        NEVER_FREE,
    )
    .of(FIVE, "eight-names")
    .with_fixes(&[
        Fix::new("No bit is ever cleared", "mistake=clear-bits")
            .between("While bits stay set", "If bits are cleared"),
        Fix::new("Writers set their bits with an atomic OR", "mistake=no-atomic-or")
            .between("With an atomic OR", "Without an atomic OR"),
    ])
    .with_caveat(
        "The opposite error does happen: the filter can say “perhaps taken” to a free name.",
    ),
    CheckQuestion::new(
        "false-positive",
        "Can a Bloom filter say “perhaps taken” to a free name?",
        "The filter says “perhaps” to a free name",
    )
    .of("10 bits, and five names that sign up and leave", "eight-names&writers=1")
    .with_caveat("This is a false positive. More bits make it rarer, but never impossible."),
    CheckQuestion::new(
        "refused",
        "If the database settles each “perhaps”, can a free name be refused?",
        "A free name is never called taken",
    )
    .of(FIVE, "eight-names")
    .with_fixes(&[Fix::new(
        "The server asks the database after a “perhaps”",
        "mistake=trust-filter",
    )
    .between("With a database lookup", "With the filter alone")])
    .with_caveat("The filter still has false positives. Each one costs a lookup in the database."),
    CheckQuestion::new(
        "counting",
        "When a counting filter removes names, can it call a taken name free?",
        NEVER_FREE,
    )
    .of(
        "10 counters of 2 bits, two writers, and five names that sign up and leave",
        "eight-names&kind=counting",
    )
    .with_fixes(&[Fix::new("A full counter stays full", "mistake=wrap")
        .between("If a full counter stays full", "If a full counter wraps")]),
];

pub(super) const RATE: Measure = Metric("false-positives");
pub(super) const FALSE_POSITIVES: Quantity = Quantity::new("False positive rate", "%").times(0.01);
/// Each step tries 100 free names.
pub(super) const TRIES: Length = Length::steps(10);

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "bits",
        "How many bits per name keep the false positive rate below 1 %?",
        "{where b below 0.01} bits are enough with 7 hashes: they give {there}. \
         With one hash they give {a there}.",
    )
    .of("filters of 1,000 names", "names=1000")
    .across("bits per name", "bits=2,4,6,8,10,12,14")
    .showing(
        FALSE_POSITIVES.logarithmic(),
        &[Curve::new("1 hash", "hashes=1", RATE), Curve::new("7 hashes", "hashes=7", RATE)],
    )
    .with_seeds(200)
    .with_length(TRIES),
    ManyQuestion::new(
        "hashes",
        "How many hashes give the fewest false positives?",
        "With 6 bits per name, {where a least} hashes are best: they give {there}. \
         One gives {a at 1}, and 12 give {a at 12}.",
    )
    .of("filters of 500 names with 6 bits per name", "names=500&bits=6")
    .across("hashes", "hashes=1,2,3,4,6,8,10,12")
    .showing(FALSE_POSITIVES, &[Curve::new("6 bits per name", "", RATE)])
    .with_seeds(200)
    .with_length(TRIES),
    ManyQuestion::new(
        "blocked",
        "What does it cost to keep a name’s bits in one cache line?",
        "With 12 bits per name, such a blocked filter has {b at 12} false positives, \
         and a plain one {a at 12}.",
    )
    .of("filters of 1,024 names with 8 hashes", "names=1024&hashes=8")
    .across("bits per name", "bits=6,8,10,12,14")
    .showing(
        FALSE_POSITIVES.logarithmic(),
        &[Curve::new("plain", "", RATE), Curve::new("blocked", "kind=blocked", RATE)],
    )
    .with_seeds(50)
    .with_length(Length::steps(50)),
];
