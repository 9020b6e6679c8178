//! The questions of *Check*.

use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric};
use lab_kit::question::{CheckQuestion, Curve, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CONSISTENT: &str = "TCConsistent: no manager commits if another aborts";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "disagree",
        "Can one resource manager commit while another has aborted?",
        CONSISTENT,
    )
    .of("three resource managers", "managers=3")
    .with_fixes(&[Fix::new("A commit waits until all managers are prepared", "guard=off")
        .between("If a commit waits for all", "Without waiting")])
    .with_caveat(
        "The specification has no crashes, and does not promise that the managers ever decide.",
    ),
    CheckQuestion::new(
        "abort",
        "Can all managers abort, though no server has failed?",
        "All managers abort",
    )
    .of("three resource managers", "managers=3")
    .with_caveat("The specification allows a commit, but never requires one."),
    CheckQuestion::new(
        "early",
        "Can a manager commit before all the others are prepared?",
        "TCSpec: transaction commit allows every step",
    )
    .of("five resource managers", "managers=5")
    .with_fixes(&[Fix::new("The transaction manager waits for every “prepared”", "guard=off")
        .between("If a commit waits for all", "Without waiting")]),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "commit",
        "How often does a test with random steps get as far as a commit?",
        "In {a at 1} of the runs with one manager, and in {a at 3} with three.",
    )
    .of("runs in which every possible step is equally likely", "steps=seed")
    .across("resource managers", "managers=1,2,3,4,5")
    .showing(Quantity::new("Runs in which all managers commit", "%"), &[Curve::new("all commit", "", Metric("all_committed"))])
    .with_seeds(4_000)
    .with_length(Length::steps(60))
    .with_caveat("Real servers seldom abort. A model checker reaches every state, also those that random tests miss."),
    ManyQuestion::new(
        "bug",
        "How often does a random test catch a commit that does not wait?",
        "In {a at 2} of the runs with two managers, and in {a at 7} with seven.",
    )
    .of("runs in which every possible step is equally likely", "steps=seed")
    .across("resource managers", "managers=2,3,4,5,6,7")
    .showing(
        Quantity::new("Runs in which one manager commits and another aborts", "%"),
        &[
            Curve::new("commit does not wait", "guard=off", Broken(CONSISTENT)),
            Curve::new("commit waits for all", "", Broken(CONSISTENT)),
        ],
    )
    .with_seeds(500)
    .with_length(Length::steps(60)),
];
