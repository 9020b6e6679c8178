//! The presets.

lab_kit::presets! { super::params::PARAMS;
    ["Under load"]
    "full-queue", "A full queue", "arrival=300&services=constant&service=5000&seed=7",
        "Two producers are faster than two consumers. The queue fills up, and the producers sleep \
         until a consumer makes room. Their code is under the picture. Press “Break it” to kill \
         the thread that holds the lock.";

    ["How it works"]
    "by-hand", "Put and get, by hand",
        "producers=1&consumers=1&arrivals=by-hand&services=at-once&grain=sections&seed=7",
        "The queue has room for three items. A fourth put blocks until you get one, and a get from the \
         empty queue blocks until you put one.";
    "filling-up", "The queue fills up",
        "consumers=1&arrival=1000&arrivals=constant&service=5000&services=constant&grain=sections\
         &seed=7",
        "Two producers are faster than one consumer. When the queue is full, the producers sleep \
         until the consumer makes room.";
    "two-and-two", "2 producers, 2 consumers", "seed=7",
        "Two producers and two consumers share a queue with a capacity of three items. The consumers \
         keep up, so they often sleep until an item comes.";
    "pipeline", "A pipeline",
        "producers=1&consumers=1&stages=3&arrival=600&service=400&slowness=4&step=20&seed=7",
        "Three stages, and the last one is slow. The buffers fill up from the last to the first, \
         until the producer has to wait.";

    ["Mistakes"]
    "one-condition", "One condition variable",
        "capacity=1&consumers=1&conditions=one&arrivals=at-once&services=at-once&step=300\
         &grain=sections&seed=5",
        "A mistake: producers and consumers share one condition variable. A signal wakes the wrong \
         kind of thread, and all of them end up asleep. On Check, \
         “Check my run from Play” finds the shortest run to \
         this deadlock.";
    "if-instead-of-while", "If, not while",
        "capacity=1&producers=1&guard=if&arrivals=at-once&services=at-once&step=300\
         &grain=sections&seed=9",
        "A mistake: a thread that wakes does not test again, though another thread was faster. \
         On Check, “Check my run from Play” finds a get from an empty buffer.";
    "no-bound", "Unbounded queue",
        "consumers=1&when-full=unbounded&arrival=20&service=30&step=0&grain=sections&memory=200\
         &seed=7",
        "The same load without a bound: no producer waits, and the queue grows until memory is \
         used up and the process dies.";

    ["Under load"]
    "offer-and-poll", "Offer and poll",
        "capacity=2&consumers=1&put-patience=900&get-patience=900&arrivals=bursts&service=1400\
         &seed=7",
        "Puts and gets give up after a timeout, like Java's offer and poll. No thread waits for \
         ever, but the producers have to handle items that were not put.";
    "slow-consumer", "A slow consumer",
        "capacity=8&consumers=1&arrival=20&service=30&step=0&grain=sections&seed=7",
        "Items arrive faster than the consumer can work. The queue fills up, and then the \
         producers have to wait for the consumer. This is backpressure.";
    "m-m-1", "M/M/1",
        "producers=1&consumers=1&when-full=unbounded&arrival=20&service=16&step=0&grain=sections\
         &memory=2000&seed=7",
        "A queue without a bound, and a consumer that is a little faster than the arrivals. \
         Textbooks call it M/M/1: random arrivals, random service times, one server. On Check, under \
         “How often? How slow?”, “Measure my run from Play” compares it with their formulas.";
    "m-m-1-k", "M/M/1/K",
        "capacity=4&producers=1&consumers=1&when-full=reject&arrival=20&service=18&step=0\
         &grain=sections&seed=7",
        "A full queue rejects new items. Textbooks call it M/M/1/K: one server, and K places in \
         all. On Check, under “How often? How slow?”, “Measure my run from Play” compares losses, \
         queue depth and latency with their formulas.";

    ["Shutting down"]
    "close", "Close", "arrival=400&service=900&items=6&seed=7",
        "Each producer puts six items, then the last one closes the queue. The consumers work on \
         what is left, and then all threads end.";
    "poison-pill", "Poison pill", "arrival=400&service=900&items=6&ending=poisons&seed=7",
        "The last item is a poison pill, which tells consumers to stop. Each consumer that finds \
         it leaves it for the next one and ends.";
}
