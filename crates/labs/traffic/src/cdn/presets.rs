//! Named recipes. The `cues` of a link are mostly the shortest counterexample that a search finds.

lab_kit::presets! { super::params::PARAMS;
    ["Edges and the origin"]
    "six-edges", "Six edges, all empty", "seed=1",
        "The first requests of each region travel to the origin in Virginia. The edges cache the responses, and \
         the next requests are answered from there.";
    "ask", "Ask for a picture", "edges=2&requests=0&objects=1&seed=1",
        "The first request at an edge is a miss, and goes on to the origin. Ask again, and the edge answers from its \
         copy.";
    "three-visitors", "Three visitors, one picture", "edges=2&requests=0&objects=1&seed=1",
        "Raj, Mei and Ada ask for the same picture. The first request at each edge is a miss, and \
         the next is a hit.",
        &[(1, 0, "ask 4 1"), (6, 400_000, "ask 3 1"), (9, 600_000, "ask 1 1"),
          (14, 900_000, "ask 1 1")];
    "two-edges", "Two edges, one picture", "edges=2&requests=2&objects=1&seed=1",
        "Each edge fetches the picture once, and then answers from its copy. People far from an \
         edge still wait long.";
    "no-edge", "Without a CDN", "edges=0&seed=1",
        "Everybody asks the origin in Virginia, every time. Compare Oceania’s latency with that in “Six edges, all \
         empty”.";
    "shield", "An origin shield", "shield=on&seed=1",
        "One more cache, the shield, stands before the origin. Six edges ask the shield for the \
         same object, and the origin is asked once.";
    "by-hand", "Ada and Raj, by hand",
        "edges=2&shield=on&room=300&requests=0&objects=12&lifetime=2&seed=1",
        "Nothing happens by itself. Let Ada and Raj ask, publish and purge, or let the tab Check \
         try every order.",
        &[(1, 0, "ask 1 1"), (8, 400_000, "ask 4 1"), (13, 800_000, "ask 1 1"),
          (16, 1_200_000, "ask 4 2")];

    ["Crowds and failures"]
    "flash-crowd", "A flash crowd, coalesced", "seed=2",
        "Ninety people want a picture that no edge has. Each edge asks once, and the rest wait for \
         that response.",
        &[(40, 60_000, "crowd")];
    "stampede", "A thundering herd", "collapsing=off&seed=2",
        "Without request coalescing, every request that comes before the first response goes on to the origin. The \
         origin serves four at a time, and the rest queue.",
        &[(40, 60_000, "crowd")];
    "scan", "A scan through LRU", "seed=1",
        "Somebody in Europe reads sixty objects that nobody else wants. For each of them Frankfurt evicts an \
         object that many ask for. Turn “Eviction” to S3-FIFO and compare.",
        &[(700, 1_200_000, "scan")];
    "modulo", "One machine of four, by modulo", "machines=4&placement=modulo&objects=20&seed=1",
        "The machine for an object is its hash modulo the number of machines. One of four machines \
         in Frankfurt stops. Now three quarters of the objects are looked for on machines that do \
         not have them; on a ring only a quarter moves.",
        &[(700, 1_200_000, "stop 1")];
    "origin-down", "The origin is down", "lifetime=1&stale-on-error=60&objects=11&seed=1",
        "The edges still serve their copies, for a minute even the stale ones. A request for \
         anything else gets no response.",
        &[(700, 1_500_000, "down")];

    ["TTLs and purges"]
    "short-lifetime", "A TTL of one second", "lifetime=1&requests=60&seed=1",
        "After a second a copy is stale. The edge revalidates it: it asks the origin whether the object has \
         changed. That is a long round trip for a short response.";
    "stale-while-revalidate", "Stale-while-revalidate",
        "lifetime=1&requests=60&stale=30&changes=1&seed=1",
        "The same TTL, but nobody waits while the edge asks the origin. People get the stale \
         copy, which may have been replaced.";
    "refresh", "The same request, twice at once",
        "edges=1&room=200&objects=1&requests=0&lifetime=1&stale=1&mistake=refresh&seed=1&cues=A_\
         .99cF_.zelF_.1h7pF_.fhsF_.ia8eA_.99cF_A_.99cF",
        "A picture is stale. Everybody who asks still gets it at once, but for each of them the \
         cache asks the origin whether it has changed. With thousands of requests that is a thundering herd.";
    "from-arrival", "The TTL counted twice",
        "edges=2&shield=on&room=200&objects=1&requests=0&lifetime=3&mistake=from-arrival&seed=1&\
         cues=A1_.99cF_.2buyF_.rsF_.ikwF_.2i3eF_.fhsF_.1m8r8A_.99cF_.zelF_.15n1F_.fhsF_.141euA_\
         .99cF_.fhsF",
        "The picture is fresh for three seconds, and spends them at the shield. Frankfurt counts \
         from the moment it arrives, and adds another three.";
    "purge-race", "Purged, and back again",
        "edges=1&room=200&objects=1&requests=0&lifetime=2&purge-delay=15&mistake=purge-race&\
         seed=1&cues=A_.99cF_.zelF_A1_A2_.1az9F_.68gF_.fhsF_.dodF_A_.99cF_.fhsF",
        "The purge overtakes a picture that is on its way. It finds nothing to remove. Then the \
         old version arrives, and stays.";
    "edges-first", "Purged in the wrong order",
        "edges=1&shield=on&room=200&objects=1&requests=0&lifetime=2&purge-delay=15&\
         mistake=edges-first&seed=1&cues=A_.99cF_.zelF_.rsF_.ikwF_.15n1F_.fhsF_A1_A2_.1az9F_A_\
         .99cF_.q59F_.99cF_.334F_.rsF_.11s5F_.fhsF_A_.99cF_.fhsF",
        "The edge removes the old version first. Then it asks the shield, which has not received \
         the purge yet, and gets the old version again.";

    ["Another visitor’s copy"]
    "vary-ignored", "Answered in French",
        "edges=1&room=200&objects=2&requests=0&lifetime=2&mistake=vary&seed=1&cues=A3_.1snkF_\
         .zelF_.1cl1F_A1_.99cF_.av4F_.4abkA1_.99cF_.av4F_.4abkA3",
        "Raj asks for a page in French, and the cache keeps it for everybody. Ada, who speaks \
         English, gets it in French too.";
    "authorization-ignored", "Somebody else’s account",
        "edges=1&room=300&objects=12&requests=0&lifetime=2&mistake=authorization&seed=1&cues=A5_\
         .1snkF_.zelF_.1imtF_A2_.99cF_.gwwF_.4abkA2_.99cF_.gwwF_.4abkA5",
        "The cache ignores who asked, and keeps Raj’s account. Ada asks for her own account and \
         sees his.";
    "waiters", "Two readers wait for one account",
        "edges=1&room=300&objects=12&requests=0&lifetime=2&cookies=on&mistake=waiters&seed=1&\
         cues=A5_.1snkF_.zelF_A2_.99cF_.19dhF_.gwwF_A2",
        "Raj and Ada sign in with cookies, and ask for their accounts at once. The cache asks the \
         origin only for Raj. The response has no TTL, but Ada gets it too.";
    "fallback", "The last reader’s account",
        "edges=1&room=300&objects=12&requests=0&lifetime=2&cookies=on&mistake=fallback&seed=1&\
         cues=A2_.99cF_.zelF_.1imtF_.gwwF_A5_.1snkF_A8_.zelF_.zelF_.20b4F_.4abkA5",
        "The cache stores Ada’s account, which has no TTL. Then the origin goes down. The \
         cache serves its stale copy, and Raj sees Ada’s account.";
}
