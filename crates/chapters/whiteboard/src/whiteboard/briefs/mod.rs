//! The briefs: designs that are tasks. Each starts from a naive design that fails.
//!
//! Links and progress name a brief by its key, so its runs never change. Its solutions are in `designs/solutions`.

pub mod estimates;
pub mod judge;
#[cfg(test)]
mod mutants;
#[cfg(test)]
mod tests;

use super::model::examples::Example;
use design::Design;
use estimates::Measure::*;
use estimates::{Figure, figure};

#[derive(Clone, Copy, Debug)]
#[cfg_attr(
    not(feature = "view"),
    expect(dead_code, reason = "only the page shows estimates and labs")
)]
pub struct Brief {
    pub key: &'static str,
    /// The file of its naive design, with its title and its few lines.
    pub text: &'static str,
    pub hint: &'static str,
    /// Why its solutions work. It is shown afterwards.
    pub why: &'static str,
    /// The estimate on paper, a sentence for each step.
    pub estimate: &'static [&'static str],
    /// The numbers of that estimate which a run of the naive design measures.
    pub figures: &'static [Figure],
    /// The labs that explain its parts: each slug, and what it explains.
    pub labs: &'static [(&'static str, &'static str)],
}

pub const ALL: &[Brief] = &[
    Brief {
        key: "short-links",
        text: Example::ShortLinks.text(),
        hint: "One link gets a fifth of all clicks, and the writes of one key take turns. \
               Make fewer writes of that key, or give it more keys.",
        why: "A queue merges many clicks of one link into one write. Another solution: a sharded counter has \
              several locks. \
              Both need an idempotency key, because a dead instance makes work repeat.",
        estimate: &[
            "The most popular link gets 20 % of 2,000 clicks a second: 400.",
            "A write holds the lock of its key for 4 ms, so one key takes at most 250 writes a second.",
            "All clicks together need 2,000 × 4 ms = 8 cores of the database.",
        ],
        figures: &[figure(
            "Busy cores of db, at 250 writes of the hot link a second",
            5.0,
            BusyCores("db"),
        )],
        labs: &[
            ("locks", "Why writes of one key take turns"),
            ("message-queue", "Queues"),
            ("id-schemes", "Unique ids"),
        ],
    },
    Brief {
        key: "feed",
        text: Example::Feed.text(),
        hint: "A post of the celebrity needs five million copies. Must each post be copied? \
               A reader can also fetch posts, with “each followee” or “each celebrity”.",
        why: "Fan-out on write is cheap for 20 followers, and impossible for five million. \
              So readers fetch the celebrity’s post themselves, or all posts, from a cache.",
        estimate: &[
            "A usual post needs 20 copies. 50 posts a second make 1,000 writes of 1 ms: one core.",
            "The celebrity’s post needs 5,000,000 × 1 ms: 1,000 cores for 5 s.",
            "Fan-out on read makes 21 reads for each of 300 views a second: 6,300.",
        ],
        figures: &[
            figure("Busy cores of api", 1.05, BusyCores("api")),
            figure("Throughput, in requests a second", 350.0, AnswersASecond),
        ],
        labs: &[
            ("blog", "Feeds over shards"),
            ("message-queue", "Queues"),
            ("cache-strategies", "Caches"),
        ],
    },
    Brief {
        key: "tickets",
        text: Example::Tickets.text(),
        hint: "Two buyers can both read “free” before either writes. \
               Let the database check and write in one step, or let one consumer handle each seat.",
        why: "A conditional write checks and writes under one lock. Another solution: a partition of a queue gives each seat one \
              consumer. Either way, no second buyer comes between the check and the write.",
        estimate: &[
            "2,000 buyers a second need 2,000 × 4 ms = 8 cores of the shop.",
            "The best seat gets about 90 of them a second.",
            "A read and a write take 2 ms each, so a second buyer often comes in between.",
        ],
        figures: &[
            figure("Busy cores of shop", 8.0, BusyCores("shop")),
            figure("Throughput, in requests a second", 2_000.0, AnswersASecond),
        ],
        labs: &[("one-seat", "One seat for one buyer"), ("isolation", "Isolation levels")],
    },
    Brief {
        key: "search",
        text: Example::Search.text(),
        hint: "A query waits for its slowest shard. Ask a second time when a shard is slow, \
               or answer without that shard.",
        why: "A hedged request cuts tail latency: it asks again after a short wait, and takes the first response. \
              Another solution: a deadline gives up on the \
              slowest shards. Neither needs the stall to end.",
        estimate: &[
            "One call in 500 stalls for 300 ms.",
            "A query makes 50 calls, so 1 − 0.998⁵⁰ = 9.5 % of all queries meet a stall.",
            "100 queries a second need 100 × 50 × 2 ms = 10 cores, and the stalls 3 more.",
        ],
        figures: &[
            figure("Calls of shards a second", 5_000.0, CallsASecond("shards")),
            figure("Busy cores of shards", 13.0, BusyCores("shards")),
        ],
        labs: &[("search", "The index of a search"), ("load-balancing", "Slow servers")],
    },
    Brief {
        key: "payments",
        text: Example::Payments.text(),
        hint: "After a timeout the shop cannot know whether the bank has charged. \
               Let the bank recognise the retry. Asking first is not enough: a late charge can follow the response.",
        why: "With an idempotency key the bank ignores the second attempt. Another solution: a queue keeps the \
              payment through a crash, and its worker charges with the same key.",
        estimate: &[
            "The bank drops 2 % of 100 calls a second, and has charged half of these.",
            "So a blind retry charges one customer twice each second.",
            "A call takes 100 ms, so 10 threads wait for the bank on average.",
        ],
        figures: &[
            figure("Double charges in 30 s", 30.0, Duplicates),
            figure("Calls that wait for the bank, with timeouts", 12.0, OpenCalls("bank")),
        ],
        labs: &[
            ("saga", "Sagas"),
            ("retry-storm", "Retries"),
            ("message-queue", "Delivery at least once"),
        ],
    },
    Brief {
        key: "chat",
        text: Example::Chat.text(),
        hint: "A push to a user who is not connected goes nowhere. Let users read their inbox when they come back, \
               and do not let them all come back at once.",
        why: "The inbox keeps each message, and a read after the connect fetches what the pushes missed. Jitter spreads \
              the logins. Another solution: users poll a cached inbox, and wait seconds for each message.",
        estimate: &[
            "10 users come each second and stay for 300 s. By Little’s law, 3,000 are connected.",
            "A dead gateway sends 1,000 users to log in again: 1,000 × 10 ms = 10 s of one core.",
            "A poll every 3 s makes 1,000 reads a second: two cores of the database.",
        ],
        figures: &[
            figure("Connections", 3_000.0, Connections),
            figure("Busy cores of api, with the logins", 1.2, BusyCores("api")),
        ],
        labs: &[
            ("chat", "Cursors and resends"),
            ("websocket", "WebSockets and polling"),
            ("retry-storm", "Jitter"),
        ],
    },
    Brief {
        key: "video",
        text: Example::Video.text(),
        hint: "An upload holds a thread and a share of the link for 4 s. Keep its bytes away from the instances \
               that serve \
               pages. Let viewers fetch clips directly from a cache in their region.",
        why: "With a presigned URL, the client sends its bytes straight to object storage. A CDN brings clips closer, \
              and its bytes cost half as much. Another solution: uploads get instances of their own.",
        estimate: &[
            "An upload needs 4 s to api and 1.2 s to object storage. Two a second hold about 10 threads.",
            "They bring 200 MB a second, and one instance’s link carries 125.",
            "Pages and clips send 32 MB a second. At $0.10 a GB, that is $8,290 a month.",
        ],
        figures: &[
            figure("MB a second through api", 232.0, MegabytesASecond("api")),
            figure("Dollars a month for traffic", 8_290.0, Traffic),
        ],
        labs: &[
            ("cdn", "Content delivery networks"),
            ("threads", "Threads that wait"),
            ("transport", "Bandwidth and round trips"),
        ],
    },
    Brief {
        key: "rides",
        text: Example::Rides.text(),
        hint: "The next report replaces a position after 4 s. Must each one reach a disk? \
               Or can one write carry many positions of a cell?",
        why: "A cache holds the cells in memory, and only rides go to the database. Another solution: a queue \
              merges the reports of \
              each cell into one write.",
        estimate: &[
            "8,000 drivers / 4 s = 2,000 positions a second.",
            "As durable writes they need 2,000 × 5 ms = 10 cores. Four cores do 800 a second.",
            "One write a second for each of 50 cells would need a quarter of a core.",
        ],
        figures: &[
            figure("Busy cores of db", 4.0, BusyCores("db")),
            figure("Calls of db a second, of 2,100 needed", 800.0, CallsASecond("db")),
        ],
        labs: &[("write-ahead-log", "What a durable write costs"), ("cache-strategies", "Caches")],
    },
    Brief {
        key: "crawler",
        text: Example::Crawler.text(),
        hint: "A job that waits for the busy host blocks the jobs behind it. \
               Give each host a partition of its own, or let the job go back to the queue.",
        why: "With a partition for each host, only the busy host’s own pages wait. Another solution: a job over the limit is \
              requeued, and its worker takes the next one.",
        estimate: &[
            "Each page has 0.5 new links, so each of 35 seeds a second becomes 1 / (1 − 0.5) = 2 pages.",
            "The busy host has 62 % of them: 43 a second, and it allows 25.",
            "Its 650 pages of 15 s need 26 s, so the crawl ends 11 s after its last seed.",
        ],
        figures: &[figure("Pages for each second of seeds", 70.0, CallsASecond("web"))],
        labs: &[
            ("rate-limiter", "Rate limits"),
            ("message-queue", "Partitions"),
            ("bloom-filter", "Links that were seen before"),
        ],
    },
    Brief {
        key: "two-regions",
        text: Example::TwoRegions.text(),
        hint: "The near replica lags, and the primary is far. \
               Move the primary to its users. Those who only visit may read stale data.",
        why: "With a home region, each user’s primary is near, also during a partition. Another solution: all writers are \
              in Europe, so the database moves there, and a job copies each write to a cache for the visitors.",
        estimate: &[
            "A save crosses the Atlantic and comes back: 80 ms, and 2 ms of work.",
            "The near replica has it 100 ms after the user was told “done”.",
            "A user reads once a second, so one save in ten is followed by a stale read: 18 of 180.",
        ],
        figures: &[
            figure("Reads without the user’s own write", 18.0, OwnStale),
            figure("Milliseconds of a near read", 3.0, Latency(1)),
        ],
        labs: &[
            ("database-scaling", "Replicas and their lag"),
            ("replicated-store", "Partitions and CAP"),
        ],
    },
];

/// The naive design of a brief.
pub fn design(key: &str) -> Result<Design, String> {
    match ALL.iter().find(|brief| brief.key.eq_ignore_ascii_case(key)) {
        Some(brief) => Design::read(brief.text).map_err(|mistake| mistake.to_string()),
        None => {
            let keys: Vec<&str> = ALL.iter().map(|brief| brief.key).collect();
            Err(format!("there is no brief “{key}”: the design problems are {}", keys.join(", ")))
        }
    }
}
