//! The presets. Each recorded input names the step that is due at its time under the preset's seed, so that no user
//! action delays an event in flight. A test checks this.

lab_kit::presets! { super::card::PARAMS;
    ["Shards join and leave"]
    "eight-on-a-ring", "Eight on a ring", "virtual-nodes=16&seed=7",
        "A ninth shard joins, then the third one leaves. Watch how few keys move.",
        &[(1, 40_000, "lookup:alice"), (10, 1_200_000, "add:1"), (25, 2_600_000, "remove-shard:3")];

    ["Use the ring"]
    "by-hand", "Add and remove shards", "shards=3&virtual-nodes=1&points=seed&lookups=0&seed=4c49",
        "Each key belongs to the next shard clockwise. Add a shard, and watch which keys move to it.";
    "thousand", "1,000 shards, 10,000 keys", "shards=1000&lookups=0&seed=7",
        "Each histogram counts the shards by how many keys they hold. Remove 50 shards, then add 50, and compare the \
         share that moved with that of modulo hashing.";
    "three-and-a-fourth", "Three servers and a fourth", "strategy=modulo&shards=3&seed=7",
        "A fourth server joins under modulo hashing, and three keys in four move.",
        &[(8, 1_200_000, "add:1")];
    "one-zone-dies", "One zone dies",
        "shards=9&virtual-nodes=16&replicas=3&zones=3&lookups=12&seed=7",
        "Every key has a replica in each of three zones. One zone dies, and every lookup is still \
         answered.",
        &[(17, 1_200_000, "kill-zone:2")];

    ["Shards join and leave"]
    "before-and-after", "Before and after s4 joins",
        "shards=3&virtual-nodes=1&points=seed&lookups=0&seed=4c49",
        "Three shards share the keys. Then s4 joins, and takes keys from one neighbour only. Watch \
         amy move, while gus and fred stay.",
        &[(1, 0, "lookup:gus"), (3, 1_000_000, "lookup:fred"), (5, 2_000_000, "lookup:amy"),
          (7, 3_000_000, "add:1"), (8, 4_000_000, "lookup:gus"), (10, 5_000_000, "lookup:fred"),
          (12, 6_000_000, "lookup:amy")];
    "a-fourth-on-the-ring", "A fourth shard joins the ring",
        "shards=3&virtual-nodes=1&points=seed&lookups=1&seed=4c49",
        "Three shards share the keys. Then s4 joins, and takes keys from one neighbour only.",
        &[(1, 0, "lookup:amy"), (7, 2_000_000, "add:1")];
    "the-report", "1,000 shards, 50 leave", "shards=1000&virtual-nodes=160&seed=7",
        "1,000 shards with 160 virtual nodes each hold 10,000 keys. First 50 shards leave, then 50 \
         join the 950, then 50 join the 1,000. An earlier experiment of this size moved 4.95 % of \
         the keys when 50 left, and 4.55 % when 50 joined.",
        &[(8, 1_200_000, "remove:50"), (22, 2_400_000, "add:50"), (30, 3_600_000, "add:50")];
    "jump-hashing", "Jump hashing refuses", "strategy=jump&lookups=0",
        "Under jump hashing, only the last shard can leave. Remove s3, and read why jump hashing refuses.";
    "maglev-hashing", "Maglev moves extra keys", "strategy=maglev&lookups=0",
        "Add a shard under Maglev hashing. A few keys move without need, and the violated invariant names one.";

    ["Even load"]
    // Ten thousand keys a shard: chance in the keys adds only one per cent to the spread.
    "1-virtual-node", "1 virtual node", "shards=100&keys=1000000&virtual-nodes=1&seed=7",
        "Each shard has one point on the ring. The emptiest shard holds almost no keys, and the \
         fullest eight times its share.";
    "10-virtual-nodes", "10 virtual nodes", "shards=100&keys=1000000&virtual-nodes=10&seed=7",
        "Each shard has ten points. The standard deviation is still a third of the mean, and the \
         fullest shard holds twice its share.";
    "100-virtual-nodes", "100 virtual nodes", "shards=100&keys=1000000&virtual-nodes=100&seed=7",
        "Each shard has a hundred points. The standard deviation is about 10 % of the mean, as D. \
         Gryski published in 2018.";
    "1000-virtual-nodes", "1,000 virtual nodes",
        "shards=100&keys=1000000&virtual-nodes=1000&seed=7",
        "Each shard has a thousand points. The standard deviation is about 3.2 % of the mean, as \
         D. Gryski published in 2018. The ring has to store a hundred thousand points.";
    "luck", "Random ring positions", "shards=20&virtual-nodes=1&points=seed&seed=7",
        "Each seed gives these twenty shards other points. On Check, under “How often? How slow?”, press \
         “Measure my run from Play”. “Spread of the \
         load” shows how uneven a thousand such rings are.";
}
