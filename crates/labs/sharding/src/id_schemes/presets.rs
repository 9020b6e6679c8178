//! Named recipes. The `cues` of a link are mostly the shortest counterexample that a search finds.

lab_kit::presets! { super::params::PARAMS;
    ["Latency and outages"]
    "fair-weather", "Everything works", "seed=3",
        "Six schemes answer the same requests. The longer a bar, the longer a request waited for \
         its id. Then press “Break it”: the central server crashes, and is back after four \
         seconds.";
    "by-hand", "One request, by hand", "writers=2&request-every=0&skew=0&repair=0&seed=1",
        "A writer is a server that needs an id for each new row. Ask one for an id, and six schemes \
         answer the same request.";
    "overload", "The counter is overloaded", "request-every=150&range=20&seed=4",
        "Twenty requests a second reach a counter that can serve only sixteen. Its queue grows \
         until requests fail. In the column “Stride by shard”, two shards share the same load.";
    "centre-crashes", "The central server crashes", "seed=3",
        "The counter gives no more ids. The leased ranges last until they are used up. The other \
         four schemes do not need the server.",
        &[(45, 1_000_000, "crash centre")];
    "cut-off", "A writer is disconnected", "range=8&request-every=700&seed=36",
        "One writer loses its network. It goes on with the ids that it makes itself, and with the \
         numbers that it has leased. The other writers do not notice.",
        &[(41, 1_000_000, "cut 2")];
    "gaps", "A writer loses its range", "range=50&repair=1500&seed=3",
        "A writer crashes with most of a range of fifty numbers unused. No row will ever get these \
         numbers. Such gaps do no harm if the ids do not count anything.",
        &[(45, 1_000_000, "crash writer 1")];

    ["Clocks and chance"]
    "clock-back", "A clock is set back", "request-every=500&set-back=1800&seed=49",
        "The clock of writer 2 goes back by 1.8 seconds. Its Snowflake worker waits until the \
         clock has caught up. Its UUIDv7s are smaller than those that were made before.",
        &[(49, 1_000_000, "set-back 2")];
    "eight-random-bits", "Eight random bits", "random-bits=eight&request-every=600&seed=81",
        "With eight random bits instead of 122, a UUIDv4 is given twice within seconds. After \
         nineteen of them this is as likely as not. A UUIDv7 must also have the same millisecond.";
    // An answer of 0 is written out, since three such letters in a row mark what is unfinished.
    "two-random-bits", "Two random bits",
        "request-every=0&network=200&service=0&range=2&skew=0&set-back=200&time-out=5000&\
         repair=0&shards=1&writers=2&random-bits=two&seed=1&cues=AaXX0X_AaXX0X",
        "The model checker tries every random value. With two random bits, two requests are enough to give \
         an id twice. With 122 bits this is very unlikely, but possible.";

    ["Duplicates"]
    "shard-in-a-hurry", "A third shard, in a hurry", "seed=3",
        "Two shards count by twos. Then a third one is added, and it begins at 3. Look at the column \
         “Stride by shard”: numbers are given twice.",
        &[(72, 2_000_000, "add-shard in-a-hurry")];
    "hurried-shard", "The shortest collision of shards",
        "request-every=0&network=200&service=0&range=2&skew=0&set-back=200&time-out=5000&\
         repair=0&shards=1&writers=1&seed=1&cues=A7X_A7X_.4abkF_F_F_F_F_F_F_F_F_F_A5_A8X1_.4abkF_\
         F_F_F_F_F_F_F_F_.4abkF2",
        "One database has given 1 and 2. A second one is added in a hurry. Both now count by twos, \
         and the new one begins at 2.";
    "forgetful-counter", "The counter forgets",
        "request-every=0&network=200&service=0&range=2&skew=0&set-back=200&time-out=5000&\
         repair=0&shards=1&writers=1&keeps=in-memory&seed=1&cues=A7X_.4abkF_F2_F1_F1_A_.4abkF_F_\
         A_A7X_.4abkF_F_F_F_F_F_.4abkF1",
        "The counter and the coordinator keep their numbers in memory. This is the shortest counterexample: a \
         request, a crash, a restart, a request.";
    "forgetful-worker", "Clock back, id forgotten",
        "request-every=0&network=200&service=0&range=2&skew=0&set-back=200&time-out=5000&\
         repair=0&shards=1&writers=1&seed=1&cues=A7X_A1_A2_A1_.4abkA7X",
        "A writer’s clock goes back, and the writer crashes. It has forgotten its last id and \
         makes it again. Either fault alone does no harm.";
}
