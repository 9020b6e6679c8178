//! Named recipes. The `cues` of a mistake are the shortest counterexample that a search finds.

/// One order, and nothing that happens by itself: few enough states for a proof.
macro_rules! one_order {
    ($more:literal) => {
        concat!("dishes=1&stock=1&riders=1&at-once=1&order-every=0&patience=0&back-after=0&", $more)
    };
}

lab_kit::presets! { super::rules::PARAMS;
    ["Orders"]
    "no-protocol", "Without a protocol",
        "protocol=none&time-out=200&services=3&order-every=900&refusals=0&repair=1500&seed=4",
        "Each participant does its part as soon as it receives an order. The DeliveryService crashes during the \
         first one. The dish is gone and the customer has paid, but no rider comes.",
        &[(4, 170_000, "crash 2")];
    "by-hand", "Place an order",
        "dishes=3&stock=1&riders=2&at-once=1&order-every=0&patience=0&back-after=0&refusals=0&seed=1",
        "An order needs a dish and a rider. There is one portion of each dish, and there are two riders. Order a \
         dish twice, or all three: a participant votes no at once, so “prepare” is skipped.";
    "no-rider", "No rider is free",
        "dishes=1&stock=2&riders=1&at-once=1&order-every=0&patience=0&back-after=0&refusals=0&seed=1",
        "The first order takes the only rider. So the DeliveryService votes no to the second order, and the \
         InventoryService rolls back: it releases its dish.",
        &[(1, 0, "order ramen"), (20, 1_000_000, "order ramen")];
    "order-after-order", "Order after order", "dishes=1&at-once=1&refusals=0&seed=4",
        "Both participants vote on each order, and then the coordinator decides. Crash a server at any moment: no \
         order is half done.";
    "blocked", "Blocked",
        one_order!("refusals=100&seed=1&cues=A_.n5cF_.n5cF_F_.n5cF1_F_.n5cFX_F1X_F_F_A"),
        "Both participants have voted yes, then the coordinator crashes. Neither participant may decide alone, so \
         both wait and keep their locks. Click the Coordinator and restart it to see how the order ends.";

    ["Many orders"]
    "two-phase", "Two-phase commit",
        "time-out=200&services=3&order-every=250&refusals=0&repair=1500&seed=4",
        "All participants prepare the first order, vote yes and commit. The DeliveryService crashes before it \
         votes on the second. So no participant does that order.",
        &[(38, 755_000, "crash 2")];
    "busy", "A busy evening", "services=3&at-once=4&order-every=250&seed=2",
        "Up to four orders at once need two dishes and three riders. An order waits while another \
         order has locked what it needs.";
    "bad-network", "A bad network", "order-every=1200&jitter=200&loss=100&copies=50&seed=6",
        "One message in ten is lost, one in twenty arrives twice, and messages overtake each \
         other. The servers resend inquiries and decisions until they get a response.";
    "crashes", "Crashes and recovery", "order-every=700&repair=2000&seed=5",
        "The coordinator crashes while an order is open, and restarts about two seconds later. Until then the \
         participants are in doubt and keep their locks.",
        &[(14, 1_420_000, "crash 0")];

    ["One order"]
    "one-order", "One order, by hand", one_order!("refusals=100&seed=1"),
        "One order, and no others follow. Click a message to deliver, lose or duplicate it. Click \
         a server to crash it. The tab Check tries all of these.",
        &[(1, 0, "order ramen")];
    "lost-prepare", "A lost prepare", one_order!("refusals=0&seed=1&cues=Sorder%20ramen_5.3bugD"),
        "One participant never receives “prepare”. The coordinator waits for its vote, then aborts the order, and \
         both participants release their locks.";
    "lost-vote", "A lost vote", one_order!("refusals=0&seed=1&cues=Sorder%20ramen_8.4opqD1"),
        "One participant votes yes, but the vote is lost. The participant is in doubt until the coordinator has \
         waited long enough and aborts the order.";
    "lost-decision", "A lost decision",
        one_order!("refusals=0&seed=1&cues=Sorder%20ramen_c.64h5D1"),
        "The order is committed, but one participant does not receive the decision. It is in doubt, asks the \
         coordinator, and commits too.";
    "lost-ack", "A lost acknowledgement",
        one_order!("refusals=0&seed=1&cues=Sorder%20ramen_g.77axD1"),
        "Both participants have committed, but one acknowledgement is lost. The coordinator sends the decision \
         again, and the participant acknowledges it again.";

    ["Mistakes"]
    "impatient", "Aborts while in doubt",
        one_order!("mistake=impatient&refusals=100&seed=1&cues=A_.n5cF_.n5cF_F_.n5cF1_F_.n5cFX\
                    _F1X_F_F_.n5cF1_.5sc0F2_F_F1_.n5cF3_F1"),
        "A mistake: a participant votes yes, gets no response in time and aborts alone. But the coordinator has \
         decided to commit.";
    "hasty", "Commits before logging",
        one_order!("mistake=hasty&refusals=100&seed=1&cues=A_.n5cF_.n5cF_F_.n5cF1_F_.n5cFX_F1X_F\
                    _F_.n5cF1_.5sc0F2_F_.n5cF3_F1_A_A_F1_.n5cF1"),
        "A mistake: the coordinator sends “commit” before the record is on its disk. It \
         crashes, and after the restart it knows nothing of that decision.";
    "forgetful", "Votes before logging",
        one_order!("mistake=forgetful&refusals=100&seed=1&cues=A_.n5cF_.n5cF_F_.n5cF1_F_.n5cFX_FX\
                    _.n5cF1_F_F_A1"),
        "A mistake: a participant votes yes before the record is on its disk. A crash makes it forget the vote, \
         but the order is committed.";
    "hopeful", "A missing vote counts as yes",
        one_order!("mistake=hopeful&refusals=100&seed=1&cues=A_.n5cF_.n5cF_F_.n5cF1_F_.8kn4F2_F2"),
        "A mistake: the coordinator counts a missing vote as yes. It commits before any participant has agreed, \
         and one participant refuses the order.";
    "repeating", "Commits twice",
        one_order!("mistake=repeating&refusals=100&seed=1&cues=A_.n5cF_.n5cF_F_.n5cF1_F_.n5cFX\
                    _F1X_F_F_.n5cF1_F_F_.n5cF2_.5sc0F4_F1_.n5cF3_F3"),
        "A mistake: a participant receives “commit” twice and takes a second dish for the same order.";
}
