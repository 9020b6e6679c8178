//! The questions of *Check*.

use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "overlooked",
        "Can repairs by Merkle tree leave a key different on the two replicas?",
        "A repair leaves the replicas equal",
    )
    .of("eight keys and up to two missed writes", "small")
    .with_budgets("writes=1&flipped bits=1")
    .with_fixes(&[
        Fix::new("Each hash covers the key as well as its value", "mistake=xor")
            .between("With keys in the hashes", "With an XOR of the values"),
        Fix::new("Each repair builds its tree from the disk", "mistake=cached")
            .between("With a fresh tree", "With a cached tree"),
    ])
    .with_caveat(
        "A change during a repair is found by the next repair. No attacker forges a hash.",
    ),
    CheckQuestion::new(
        "overstreaming",
        "Can a repair send keys that were already equal?",
        "Only keys that differ are sent",
    )
    .of("eight keys and one missed write", "small&depth=2")
    .with_fixes(&[Fix::new("Each leaf covers one key, not two", "depth=3")
        .between("With one key per leaf", "With two keys per leaf")]),
    CheckQuestion::new(
        "cached",
        "If the tree is cached, can equal hashes hide a damaged key?",
        "Equal hashes mean equal data",
    )
    .of("eight keys and one missed write", "small&mistake=cached")
    .with_budgets("flipped bits=1")
    .with_fixes(&[Fix::new("Each repair builds its tree from the disk", "mistake=none")
        .between("With a fresh tree", "With a cached tree")]),
];

const HASHES: Quantity = Quantity::new("Hashes compared", "");
const READS_ALL: &str =
    "The tree saves traffic, not reading. To build it, each replica reads all its keys.";

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "differences",
        "How many hashes find the keys that differ among a million?",
        "One key takes {a at 1} hashes. \
         A hundred take {a at 100} if they are scattered, and {b at 100} as neighbours.",
    )
    .of("two replicas of 1,048,576 keys", "million")
    .across("keys that differ", "missed=1,3,10,30,100,300")
    .showing(
        HASHES.logarithmic(),
        &[
            Curve::new("scattered", "", Metric("hashes")),
            Curve::new("neighbours", "neighbours=on", Metric("hashes")),
        ],
    )
    .with_seeds(30)
    .with_caveat(READS_ALL),
    ManyQuestion::new(
        "growth",
        "How many more hashes does a thousand times the data need?",
        "{a at 1048576 / a at 1024} times as many: {a at 1024} hashes for a thousand keys, \
         and {a at 1048576} for a million.",
    )
    .of("two replicas that differ in 10 random keys", "missed=10")
    .across("keys of each replica", "keys=1024,4096,16384,65536,262144,1048576")
    .showing(HASHES, &[Curve::new("Merkle tree", "", Metric("hashes"))])
    .with_caveat(READS_ALL),
    ManyQuestion::new(
        "depth",
        "How many keys does a smaller tree send to repair 100?",
        "A tree of depth 20 sends {a at 20} keys. \
         At depth 15 it sends {a at 15}, and at depth 10 it sends {a at 10}.",
    )
    .of("two replicas of 1,048,576 keys, of which 100 differ", "missed=100")
    .across("depth of the tree", "depth=6,8,10,12,15,18,20")
    .showing(
        Quantity::new("Keys sent", "").logarithmic(),
        &[Curve::new("sent", "", Metric("sent"))],
    )
    .with_seeds(30)
    .with_caveat("Each further level doubles the memory that the tree needs."),
];
