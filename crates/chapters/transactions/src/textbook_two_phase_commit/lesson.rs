//! The text below the stage.

use lab_kit::{Lesson, Source};

pub(super) const LESSON: Lesson = Lesson {
    what: "A specification of two-phase commit by Gray and Lamport, called TwoPhase. It is written \
           in TLA+, a language that describes which steps a system may take. Resource managers are \
           the servers that take part in a transaction: each prepares or aborts. The transaction \
           manager is their coordinator: it decides for all. It may commit once all are prepared. \
           The network is only a set of all messages that were ever sent. Every kind of step in \
           the specification is called a disjunct. A step that is possible now is enabled. It has \
           a button in the picture if it changes the state. In the specification’s names, TM is the transaction manager, \
           RM a resource manager, and Rcv means “receives”. So TMAbort is “the transaction manager \
           aborts”.",
    why: "It is the shortest exact text that says what two-phase commit is. A model checker is a \
          program that visits every state that a system can reach. The one for TLA+ is called TLC. \
          Authors of model checkers count the states of this specification. If yours finds another \
          number, it checks another protocol or counts differently.",
    when: &[
        "You want to know what a protocol allows, before you ask how fast it is or what a crash \
         does.",
        "You write a model checker. With three resource managers it must find 288 different states and \
    generate 1,146, repeated ones included. Its search must be eleven levels deep.",
    ],
    when_not: &[
        "You want to see logs, locks, time-outs or crashes. The lab “Two-phase commit” has them, \
         and many more states.",
        "You ask whether something will happen. The specification says only what may happen.",
    ],
    wrong: &[
        "The transaction manager commits before all are prepared. Three steps are enough: one \
         manager commits while another has aborted.",
        "The transaction manager never decides. A prepared manager may not decide alone, so it waits \
    for ever. This is blocking, the known weakness of two-phase commit. No law here is broken by \
    it: they say only what must never happen.",
    ],
    trade_offs: &[
        "Messages are a set that never shrinks. A message can be received late, twice or never. So \
         delay, duplicates and loss are all covered, and need no states of their own.",
        "This is cheaper to check than a model of a network: seven managers have 296,448 states. But \
    the hard part is missing. No server forgets anything, so there is no crash, no log and no \
    recovery.",
        "Resource managers differ only in their numbers. So a search can treat two states as one if \
    they differ only in which manager is which. This is symmetry. The search then keeps a small \
    part of the states, and still knows how many there are in all.",
    ],
    try_this: lab_kit::lines!(super::guide::TRIES),
    modelled: &[
        "Every disjunct of the specification, one by one. To receive a message again is a step \
         too, though it changes nothing. That is why the numbers are the published ones.",
        "The law TCConsistent, which is judged in every state: no manager has committed while another \
    has aborted.",
        "The law TCSpec, which is judged at every step. A simpler specification, transaction commit, \
    says how the managers may change, without any messages. TwoPhase may do nothing else: it \
    refines that specification.",
    ],
    not_modelled: &[
        "Messages that ask a manager to prepare, and messages in which a manager says that it has \
         aborted. The specification leaves them out too: managers prepare, and the transaction \
         manager aborts, without being asked.",
        "Time, logs, crashes and locks. The lab “Two-phase commit” has them.",
        "That anything must happen. In TLA+ that is called fairness, and this specification has \
         none.",
    ],
    sources: &[
        Source {
            title: "Jim Gray, Leslie Lamport, Consensus on Transaction Commit, ACM Transactions on \
                    Database Systems 31(1), 2006",
            url: "https://www.microsoft.com/en-us/research/uploads/prod/2004/01/consensus-on-transaction-commit.pdf",
        },
        Source {
            title: "TLA+ Examples, specifications/transaction_commit: TwoPhase.tla and the counts \
                    in manifest.json",
            url: "https://github.com/tlaplus/Examples/tree/master/specifications/transaction_commit",
        },
        Source {
            title: "Stateright, example 2pc: counts for three and five managers",
            url: "https://github.com/stateright/stateright/blob/master/examples/2pc.rs",
        },
        Source {
            title: "C. Norris Ip, David L. Dill, Better Verification Through Symmetry, Formal \
                    Methods in System Design 9, 1996",
            url: "https://doi.org/10.1007/BF00625968",
        },
    ],
};
