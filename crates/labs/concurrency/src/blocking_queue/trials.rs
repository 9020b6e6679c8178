//! What the lab claims of itself.

use super::properties::{
    MEMORY_LASTS, NO_DEADLOCK, NOTHING_DROPPED, NOTHING_TWICE, WITHIN_CAPACITY,
};
use lab_kit::check::Trial::{self, Breaks, Broken, Proved};

pub(super) const TRIALS: &[Trial] = &[
    // With one producer and one consumer, `if` holds until a thread wakes without a signal.
    Proved("if-instead-of-while&consumers=1", "", 20),
    Broken("if-instead-of-while&consumers=1", "spurious wake-ups=1", NOTHING_TWICE, 5),
    Proved("if-instead-of-while&consumers=1&guard=while", "spurious wake-ups=2", 30),
    // An overwritten item stays in the ledger, and its producer's next item overtakes it.
    Broken(
        "if-instead-of-while&producers=2&items=2",
        "",
        "Each producer’s items stay in order",
        14,
    ),
    // The counterexample is longer with one step per line than with one per critical section.
    Broken("one-condition&grain=lines", "", NO_DEADLOCK, 30),
    // A full queue that blocks or rejects loses no item unnoticed. One that drops items does.
    Proved("one-condition&conditions=two&items=2&when-full=block", "", 160),
    Proved("one-condition&conditions=two&items=2&when-full=reject", "", 98),
    Broken("one-condition&conditions=two&items=2&when-full=drop-newest", "", NOTHING_DROPPED, 3),
    Broken("one-condition&conditions=two&items=2&when-full=drop-oldest", "", NOTHING_DROPPED, 4),
    Proved("one-condition&conditions=two&items=2", "manual puts, gets and interrupts=1", 1_529),
    Broken("if-instead-of-while&producers=2&items=2", "", WITHIN_CAPACITY, 10),
    // A thread that dies with the lock keeps the others from ending.
    Broken(
        "one-condition&conditions=two&items=1&grain=lines",
        "threads killed=1",
        "After the queue is closed, all threads end",
        18,
    ),
    Breaks("no-bound", MEMORY_LASTS),
    Trial::Formulas("m-m-1", "sojourn", 10),
    Trial::Formulas("m-m-1-k", "loss", 10),
];
