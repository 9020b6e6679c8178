//! The questions of *Check*.

use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const SMALL: &str = "shards=4&keys=100&virtual-nodes=4&lookups=0";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "join",
        "When a shard joins the ring, can a key move between two old shards?",
        "When shards join, keys move only to them",
    )
    .of("4 shards, 100 keys and up to three membership changes", SMALL)
    .with_budgets("changes=3")
    .with_fixes(&[Fix::new("Keys are placed on a ring, not by modulo", "strategy=modulo")
        .between("On a ring", "With modulo hashing")]),
    CheckQuestion::new(
        "crash",
        "Can a crash make a lookup fail if each key is on one shard?",
        "Every lookup is answered",
    )
    .of(
        "4 shards in two zones, 100 keys and one lookup",
        "shards=4&zones=2&keys=100&virtual-nodes=4&lookups=1",
    )
    .with_budgets("crashes=1&lookups=1")
    .with_fixes(&[Fix::new("Each key has a replica in the other zone", "replicas=2")
        .between("With a replica", "Without a replica")]),
    CheckQuestion::new(
        "leave",
        "When a shard leaves the ring, can the keys of other shards move?",
        "When shards leave, only their keys move",
    )
    .of("4 shards, 100 keys and up to three membership changes", SMALL)
    .with_budgets("changes=3")
    .with_fixes(&[Fix::new("Keys are placed on a ring, not by modulo", "strategy=modulo")
        .between("On a ring", "With modulo hashing")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "points",
        "How many virtual nodes does a shard need for an even ring?",
        "About {where a below 1.13}. The fullest of 8 shards then holds {there} of a fair share.",
    )
    .of("random rings of 8 shards with 10,000 keys", "points=seed&keys=10000&lookups=0")
    .across("virtual nodes per shard", "virtual-nodes=1,2,5,10,20,50,100,200,500")
    .showing(
        Quantity::new("Keys of the fullest shard, compared with a fair share", "%"),
        &[Curve::new("fullest shard", "", Metric("peak_to_mean"))],
    )
    .with_seeds(400)
    .with_length(Length::steps(1)),
    ManyQuestion::new(
        "moved",
        "How many keys move when a shard joins?",
        "When a tenth shard joins, {a at 9} move on a ring, and {b at 9} with modulo hashing.",
    )
    .of("2,000 keys, and 20 virtual nodes for each shard", "points=seed&keys=2000&virtual-nodes=20&lookups=0&cues=Sadd%3A1")
    .across("shards before one joins", "shards=1,2,3,4,6,9,14,19")
    .showing(
        Quantity::new("Keys that move to another shard", "%").times(1.0 / 2_000.0),
        &[
            Curve::new("ring", "", Metric("moved_keys")),
            Curve::new("modulo", "strategy=modulo", Metric("moved_keys")),
        ],
    )
    .with_length(Length::steps(1))
    .with_caveat("Keys move in an instant here. A real cluster has to copy each of them."),
    ManyQuestion::new(
        "replicas",
        "How many lookups fail when a whole zone goes down?",
        "With 2 replicas, {a at 2} of lookups fail if replicas ignore zones, and {b at 2} if they are in \
         different zones.",
    )
    .of(
        "9 shards, of which the 3 in one zone crash",
        "shards=9&points=seed&keys=100&virtual-nodes=16&cues=Skill%3A1_Skill%3A4_Skill%3A7",
    )
    .across("replication factor", "replicas=1,2,3,4")
    .showing(
        Quantity::new("Error rate of lookups", "%").times(0.01),
        &[
            Curve::new("replicas ignore zones", "", Metric("unanswered_percent")),
            Curve::new("replicas in different zones", "zones=3", Metric("unanswered_percent")),
        ],
    )
    .with_length(Length::steps(300)),
];
