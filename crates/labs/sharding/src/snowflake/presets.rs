//! The presets. The `cues` of a link are mostly the shortest counterexample that a search finds. A recorded input after
//! a note names the step that is due at its time, so it delays no event.

lab_kit::presets! { super::params::PARAMS;
    ["Ids"]
    "stepped-back", "A clock is stepped back", "seed=3",
        "The clock of worker B runs fast until NTP steps it: it sets the clock right at once. The \
         worker now refuses requests until its clock has caught up with its last id.",
        &[(8, 300_000, "drift:1:400"), (29, 2_700_000, "sync:1")];
    "by-hand", "Make ids by hand", "layout=prototype&workers=2&clients=off&seed=3",
        "An id has 41 bits of time, 5 of worker id and 12 of sequence. So a worker can make 4,096 ids in one \
         millisecond. Then it waits for the next.";
    "same-number", "Two workers, one worker id", "seed=3",
        "Worker B gets the worker id of worker A. Both make the same ids whenever they begin the same \
         tick.",
        &[(21, 1_500_000, "number:1:0")];
    "exhausted", "Sequence exhaustion", "load=6&seed=3",
        "Clients request 80 ids a second, but three workers can make only 48. When a tick has no \
         ids left, requests wait for the next tick. Many find the queue full.",
        &[(21, 2_000_000, "load:80"), (275, 5_000_000, "load:6")];
    "twitter", "Twitter at 10,000 ids a second",
        "layout=twitter&workers=4&load=10000&clock-bound=100&seed=3",
        "Four workers are far below their limit of 4,096 ids a millisecond each. One clock goes \
         back by 5 ms, and its worker refuses requests. Another clock jumps ahead by 10 ms. From \
         then on, most ids of the other workers are out of order.",
        &[(51, 4_000, "jump:0:-5"), (156, 15_000, "jump:1:10")];

    ["Clocks"]
    "wait", "The worker waits instead", "policy=wait&seed=3",
        "The clock and the requests are the same. The requests now wait for more than a second, \
         and then all get their ids at once.",
        &[(8, 300_000, "drift:1:400"), (29, 2_700_000, "sync:1")];
    "borrow", "The worker borrows instead", "policy=borrow&seed=3",
        "The clock and the requests are the same again. The worker continues from its last id as \
         if no time had passed. So its ids are ahead of its clock for a while.",
        &[(8, 300_000, "drift:1:400"), (29, 2_700_000, "sync:1")];
    "slewed", "NTP slews the clock instead", "seed=3",
        "NTP does not set the clock back. It slows the clock down until it is right. So the clock \
         never goes back, and no request is refused.",
        &[(8, 300_000, "drift:1:400"), (29, 2_700_000, "slew:1")];
    "two-clocks", "Two clocks, request by request", "workers=2&seed=3",
        "Two workers get only a few requests. The clock of worker B is set ahead, so ids are out \
         of order. Then NTP sets it back, and worker B refuses requests.",
        &[
            (1, 0, "load:0"),
            (2, 60_000, "ask:0"),
            (3, 130_000, "ask:1"),
            (4, 140_000, "jump:1:3"),
            (5, 340_000, "ask:1"),
            (6, 420_000, "ask:0"),
            (7, 430_000, "sync:1"),
            (8, 620_000, "ask:1"),
            (9, 870_000, "ask:1"),
            (10, 1_370_000, "ask:1"),
            (11, 1_500_000, "load:9"),
        ];
    "k-sorted", "Roughly time-ordered", "workers=4&skew=300&load=12&seed=3",
        "Each worker’s clock is 300 ms ahead of the clock before it. Two ids in three are smaller \
         than one made earlier. But their times differ by no more than the clocks do, plus one \
         tick.";

    ["Duplicates"]
    "reset", "The sequence is reset",
        "workers=2&worker-bits=1&sequence-bits=2&tick=1000&clock-bound=1000&load=8&room=1&\
         restart=remembers&policy=reset&seed=1&cues=FWX_FWX_A_FWlflsX_.lflsFWX",
        "A worker resets its sequence when its clock goes back. When the clock reaches the old \
         tick again, the worker repeats an id. This is the shortest counterexample.";
    "forgotten", "A worker forgets its last id",
        "workers=2&worker-bits=1&sequence-bits=2&tick=1000&clock-bound=1000&load=8&room=1&\
         restart=forgets&seed=1&cues=FWX_A3_A3_FWX",
        "The worker crashes, comes back within the same tick, and makes its first id again. This \
         is the shortest counterexample.";
    "waited-a-tick", "Waiting a tick is not enough",
        "workers=2&worker-bits=1&sequence-bits=2&tick=1000&clock-bound=1000&load=8&room=1&\
         restart=waits-a-tick&seed=1&cues=FWX_A3_A3_FWlflsX_.lflsA",
        "After a crash the worker waits one tick. Then its clock is set back by one tick. So it \
         uses the old tick again and repeats an id.";

    ["Limits and layouts"]
    "runs-out", "The timestamp runs out", "time-bits=5&seed=3",
        "Five bits of time are 32 ticks. After seven seconds no more ids can be made.";
    "field", "Small enough to prove",
        "workers=2&worker-bits=1&sequence-bits=2&tick=1000&clock-bound=1000&load=8&room=1&\
         restart=remembers&moves=freely&seed=3",
        "Two workers make up to four ids a tick, and their clocks may be moved any number of \
         times. This is small enough for the tab Check to visit every state.";
    "prototype", "41 + 5 + 12 bits, from 1970", "layout=prototype&load=2000&clock-bound=100&seed=3",
        "An id has 41 bits of milliseconds since 1970, 5 bits of worker id and 12 bits of sequence. \
         The ids run out in September 2039, and six bits are never used.",
        &[(51, 20_000, "set:1:-15")];
    "sonyflake", "Sonyflake at its limit",
        "layout=sonyflake&workers=2&load=60000&clock-bound=100&room=64&seed=3",
        "A tick lasts ten milliseconds and has 256 ids. So two workers can make 51,200 ids a \
         second, but clients request 60,000.";
}
