//! Named recipes. In each that plays by itself a crashed server restarts, or *Break it* would end the race.

lab_kit::presets! { super::params::PARAMS;
    "fair-weather", "No faults", "repair=3000&seed=3",
        "Nothing fails: compare what each protocol spends on the same orders. Then press “Break \
         it”. A crashed server restarts after some seconds.";
    "coordinator-crashes", "The coordinator crashes", "repair=4000&seed=3",
        "All three coordinators crash at the same time, and restart after some seconds. In two-phase commit, the \
         decision is already sent, so no participant is blocked. In three-phase commit, a backup coordinator \
         decides. In the saga, order 2 stays half done until the restart.",
        &[(60, 1_500_000, "crash 0")];
    "cut-off", "A participant is partitioned", "detector=time-outs&time-out=200&repair=4000&seed=4",
        "The DeliveryService is partitioned after its vote. In two-phase commit it waits and keeps its \
         lock. In three-phase commit it times out and aborts, while the others commit. That is the \
         price of not waiting: the order is half done.",
        &[(39, 560_000, "isolate 2")];
    "scarce", "One rider", "stock=2&riders=1&at-once=3&order-every=400&repair=3000&seed=2",
        "There is only one rider. In the saga, an order without a rider takes a dish and puts it \
         back. The other protocols lock the dish instead.";
    "bad-network", "A bad network",
        "order-every=1200&jitter=200&loss=100&copies=50&repair=3000&seed=6",
        "One message in ten is lost, one in twenty arrives twice, and late ones are overtaken.";
    "one-order", "One order", "order-every=0&refusals=0&back-after=0&patience=0&repair=3000&seed=3",
        "Three shops get the same order. Compare how long each one holds the dish and the rider.",
        &[(1, 0, "order ramen")];
    "by-hand", "Place an order",
        "services=3&at-once=1&order-every=0&refusals=0&back-after=0&patience=1000&seed=3",
        "Order a dish. Three shops get that order, each with another protocol. It needs a dish, a rider and a payment.";
    "your-shop", "Place an order in your shop",
        "yours=two-phase&services=3&at-once=1&order-every=0&refusals=0&back-after=0&patience=1000&seed=3",
        "Order a dish. It needs a rider and a payment too. Three shops get that order, each with another protocol. \
         Yours is the one with two-phase commit.";
}
