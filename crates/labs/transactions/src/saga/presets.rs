//! Named recipes. The `cues` of a mistake are the shortest counterexample that a search finds.

/// One order, and nothing that happens by itself: small enough for a proof.
macro_rules! one_order {
    ($more:literal) => {
        concat!("dishes=1&stock=2&riders=2&at-once=1&order-every=0&patience=0&back-after=0&", $more)
    };
}

lab_kit::presets! { super::rules::PARAMS;
    ["Steps and compensations"]
    "orchestrated", "Orchestrated",
        "services=3&riders=1&order-every=900&back-after=2500&refusals=0&seed=4",
        "An order takes a dish, a rider and money, one after the other. There is only one rider. \
         An order that finds no rider gives its dish back, but meanwhile the dish was gone for \
         everybody.";
    "by-hand", "Place an order",
        "dishes=2&stock=3&riders=1&at-once=1&order-every=0&patience=0&back-after=0&refusals=0&seed=1",
        "Order a dish. Step 1 takes the dish, and step 2 sends a rider. There is only one rider.";
    "choreographed", "Choreographed",
        "style=choreographed&services=3&riders=1&order-every=900&back-after=2500&refusals=0\
         &seed=4",
        "The same orders with no orchestrator. Each participant tells the next, and compensations travel back the same \
         way.";
    "refused-for-nothing", "No isolation",
        "dishes=1&stock=1&riders=2&order-every=0&patience=0&back-after=0&refusals=100&seed=20",
        "Order 1 takes the last dish, but the DeliveryService refuses it. Meanwhile order 2 is \
         refused because the dish is gone. Then the dish is back.",
        &[(1, 0, "order ramen"), (2, 0, "order ramen")];
    "one-order", "One order", one_order!("refusals=100&seed=2"),
        "A single order, and nothing fails by itself. Deliver, drop or duplicate its messages, and \
         crash any server. Or let Check try every possibility.",
        &[(1, 0, "order ramen")];
    "fire-and-forget", "Place an order: fire and forget",
        "mistake=one-try&dishes=2&stock=3&riders=1&at-once=1&order-every=0&patience=0&back-after=0&refusals=0&seed=1",
        "Order a dish. Step 1 takes the dish, and step 2 sends the only rider. If step 2 fails, this saga sends one \
         message to put the dish back: a compensation.";

    ["Faults"]
    "bad-network", "A bad network", "order-every=1200&jitter=200&loss=100&copies=50&seed=6",
        "One message in ten is lost, one in twenty arrives twice, and late ones are overtaken. \
         Servers resend a message until it is answered, and do each step only once.";
    "gives-up", "Giving up", "retry=200&give-up=350&order-every=1200&jitter=400&loss=150&seed=6",
        "If a step is not answered in time, the coordinator undoes the order. Sometimes the compensation overtakes \
         the step. Then the participant must not do that step any more.";
    "crashes", "Crashes and repairs", "order-every=700&repair=2000&seed=5",
        "Crash any server, and it restarts after a while. Until then, orders that need it stay \
         half done, but no order waits for a lock.";

    ["Mistakes"]
    "keyless", "No idempotency key",
        one_order!("mistake=keyless&refusals=100&seed=1&cues=A_.n5cF_F_.n5cFX_.5sc0F1_F_.n5cFX_F"),
        "A response is late, so the coordinator resends its request. The participant does not look at the order’s \
         number, and takes a second dish.";
    "one-try", "One attempt",
        one_order!("mistake=one-try&refusals=100&seed=1&cues=A_.n5cF_F_.n5cFX_F_.n5cF_F_.n5cFX1_F\
                    _.n5cF_F_D"),
        "The rider is refused. The message that should bring the dish back is lost, and the \
         coordinator does not resend it. The order stays half done for ever.";
    "hasty", "Responds before writing",
        one_order!("mistake=hasty&refusals=100&seed=1&cues=A_.n5cF_F_.n5cFX_.n5cF1_F1_.n5cF1X\
                    _.n5cF2_F2_A1"),
        "The InventoryService answers that its step is done while its disk is still writing. Then \
         it crashes. The order counts as done, but no dish is taken.";
    "no-tombstone", "No tombstone",
        one_order!("give-up=900&mistake=no-tombstone&refusals=100&seed=1&cues=A_.n5cF_F_.jag0F2\
                    _F1_.n5cF1_FX_.n5cF1_F1"),
        "The coordinator gives up on a step, and its compensation overtakes that step. The participant finds \
         nothing to undo and keeps no tombstone. Then the step arrives and is done.";
    "forgetful", "Sends before logging",
        "mistake=forgetful&dishes=1&stock=2&riders=2&at-once=1&order-every=0&back-after=0\
         &refusals=100&seed=1&cues=A_.n5cF_.n5cFX_F_A",
        "The coordinator asks for a step before it has written that the order began. Then it \
         crashes, and forgets the order. A dish stays taken. Restart the coordinator and see what \
         it answers.";
}
