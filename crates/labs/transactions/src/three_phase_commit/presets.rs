//! Named recipes. The `cues` of a mistake are the shortest counterexample that a search finds.

/// One order, and nothing that happens by itself: small enough for a proof. A message is lost only
/// when its sender crashes, so nothing has to be resent.
macro_rules! one_order {
    ($more:literal) => {
        concat!("dishes=1&stock=1&riders=1&at-once=1&order-every=0&patience=0&back-after=0&", $more)
    };
}

/// The first pre-commit has arrived, the second is lost, and the coordinator crashes.
const BETWEEN: &[(u64, u64, &str)] =
    &[(1, 0, "order ramen"), (16, 305_000, "cut 0>2"), (17, 306_000, "crash 0")];

lab_kit::presets! { super::rules::PARAMS;
    ["Crashes"]
    "three-phase", "Three-phase commit", "repair=3000&seed=2",
        "The coordinator asks for votes, sends a pre-commit, and then commits. Crash it in any phase: the running \
         participants decide without it.";
    "by-hand", "Place an order",
        "ask-every=600&dishes=2&stock=2&riders=2&at-once=1&order-every=0&patience=0&back-after=0&refusals=0&seed=1",
        "Order a dish. It needs a rider too, and goes through three phases: vote, pre-commit and commit.";
    "one-order", "One order", one_order!("ask-every=0&refusals=100&seed=2"),
        "A single order, and nothing fails by itself. Crash any server at any step. Then let Check \
         prove that no running server has to wait for a crashed one.",
        &[(1, 0, "order ramen")];
    "all-uncertain", "Crash after the votes", one_order!("ask-every=0&refusals=100&seed=2"),
        "All participants have voted yes, but none of them knows how the others voted: they are uncertain. A \
         server commits only when all running participants are pre-committed. None is, so they can safely abort \
         without the coordinator.",
        &[(1, 0, "order ramen"), (13, 250_000, "crash 0")];
    "one-is-ahead", "Crash between two pre-commits", one_order!("ask-every=0&refusals=100&seed=2"),
        "The link to the DeliveryService is partitioned, so its pre-commit is lost. Then the coordinator \
         crashes. The InventoryService is pre-committed and the DeliveryService is uncertain. The \
         first brings the second to pre-committed, and both commit.",
        BETWEEN;

    ["Partitions and delays"]
    "taken-for-crashed", "Wrongly declared crashed",
        one_order!("detector=time-outs&ask-every=0&refusals=100&seed=2"),
        "The servers use timeouts, and the DeliveryService is partitioned in the second phase. No server crashes. \
         But each side declares the other crashed, and half of the order is done. The customer is told \
         “confirmed”, but no rider comes.",
        &[(1, 0, "order ramen"), (16, 305_000, "isolate 2")];
    "known-to-be-up", "Partition, but no crash", one_order!("refusals=100&seed=2"),
        "The same partition, with a perfect failure detector. It reports no crash, so the servers \
         wait until the partition heals. They wait for servers that run, not for crashed ones, so \
         no property is violated. In the end they all agree.",
        &[(1, 0, "order ramen"), (16, 305_000, "isolate 2"), (42, 2_150_000, "rejoin 2")];
    "silence", "Timeouts, but no fault",
        one_order!("detector=time-outs&ask-every=0&refusals=100&seed=2&cues=A_.n5cF_.n5cF1_F\
                    _.n5cF1_F_.n5cFX_F1X_F_F_.n5cF_.7xhsF3_F_.8kn4F3_F1_F2_.8kn4F6_F6"),
        "The shortest run in which servers disagree. No server crashes and no message is lost. The coordinator and \
         a participant each mistake the other’s silence for a crash. The coordinator commits, and both \
         participants abort.";
    "slow-network", "Slow network and timeouts",
        "detector=time-outs&time-out=500&refusals=0&jitter=300&seed=2",
        "No message is lost and no server crashes. But some messages take longer than the timeout. The first two \
         orders are refused. Order 3 is committed at one participant and aborted at the other.";

    ["Mistakes"]
    "alone", "Each decides alone", one_order!("ask-every=0&mistake=alone&refusals=100&seed=2"),
        "The same partition and the same crash, but each participant decides alone: one commits, the other aborts. \
         A third phase is not enough. The participants also need rules for deciding together, the termination \
         protocol.",
        BETWEEN;
    "hasty", "Backup commits too early",
        one_order!("ask-every=0&mistake=hasty&refusals=100&seed=2&cues=A_.n5cF_.n5cF1_F_.n5cF1_F\
                    _.n5cFX_F1X_F_F_.n5cF_F_F_.n5cF_F_A_.8kn4F2_F2_.n5cF2_F1_A1_.8kn4F4_F2"),
        "A backup coordinator is pre-committed, and commits before the other participant is pre-committed too. \
         Then it crashes. The other participant is uncertain, and aborts.";
}
