//! The text below the stage.

use lab_kit::{Lesson, Source};

pub(super) const LESSON: Lesson = Lesson {
    what: "Every row of a table needs an id. Here six common schemes make ids for the same \
           requests, which come to application servers, the writers. A central counter gives one \
           number after the other. A coordinator leases ranges of numbers to the writers. Each \
           shard, a database with a part of the rows, counts by itself with a stride: of two \
           shards, one gives 1, 3, 5 and the other 2, 4, 6. UUIDs of version 4 are random. UUIDs \
           of version 7 begin with the time, and the rest is random. Snowflake ids hold the time, \
           the worker’s number and a sequence.",
    why: "The choice is made once and stays for years. It decides which servers must be up before \
          a row can be written, and how long that takes. It decides whether rows lie in the order \
          in which they were made, and how large every index is. And it decides what an id reveals \
          to a stranger who reads it in an address.",
    when: &[
        "A central counter, or one database’s auto-increment: you have only one database anyway.",
        "Leased ranges: numbers should be short and come from one server, but its crash must not \
         be felt at once. Leaf and Hi/Lo work like this.",
        "Stride by shard: you have a small and fixed number of databases, like Flickr’s two ticket \
         servers.",
        "UUIDv4: many programs that do not know each other make ids, and an id must reveal \
         nothing.",
        "UUIDv7: many programs make ids, and these are the keys of a large index.",
        "Snowflake: you need many ids a second in 8 bytes, sorted by time, and can give each \
         worker its own number.",
    ],
    when_not: &[
        "A counter, where its crash must not stop all writes.",
        "Stride by shard, where shards come and go. Each one changes the stride of all.",
        "UUIDv4, as the clustered key of a table that does not fit in memory. Rows are stored by \
         this key, so each insert falls on another page. The lab “B+ tree indexes” shows it.",
        "Numbers that count, in an address that strangers see. From a few serial numbers the \
         Allies estimated how many tanks Germany built, better than their spies did.",
        "Snowflake, where you do not monitor the clocks.",
    ],
    wrong: &[
        "All writers depend on one server. When it is down, no row can be written.",
        "A counter keeps its number only in memory. After a crash it gives old numbers again. \
         InnoDB kept auto-increment in this way before MySQL 8.0, and gave the ids of deleted rows \
         again.",
        "You add a shard in a hurry, without telling the others to skip ahead. It gives numbers \
         that other shards have given. No database sees the others’ rows, so none refuses them.",
        "The random bits of a UUID are not random enough. There are too few of them, or two \
         generators started from the same seed.",
        "A worker’s clock goes back, and the worker forgets its last id in a crash. Then it gives \
         a Snowflake id twice. Either fault alone does no harm.",
    ],
    trade_offs: &[
        "Larger ranges need fewer round trips to the coordinator. But a writer that crashes loses \
         more numbers, which leaves a larger gap.",
        "Only a single counter gives ids in the order of the requests. Ids with a time keep that \
         order as far as the clocks agree. Strides and ranges keep it as far as all are used \
         equally fast.",
        "An id of 16 bytes costs more than one of 8, and not only once. In InnoDB each entry of a \
         secondary index also holds the primary key. So you pay the difference again for each \
         index.",
        "Ranges, offsets and workers’ numbers make ids unique for certain, but they have to be \
         assigned. Random ids are only very likely to be unique, but nothing has to be assigned. \
         They need 122 good random bits.",
        "Ids that sort by time reveal the time. A UUIDv7 or a Snowflake id says to the millisecond \
         when its row was made.",
    ],
    try_this: lab_kit::lines!(super::guide::TRIES),
    modelled: &[
        "All six schemes answer the same request at the same instant, with the same seed, network \
         and faults.",
        "The counter, the coordinator and each database serve one request after the other. Writers \
         have a connection to each of them, and repeat their open requests when a lost connection \
         is back.",
        "Snowflake ids follow the same rule as those of this program’s real generator. UUIDs are \
         laid out as in RFC 9562.",
        "A search tries actions at every multiple of 200 ms. It tries every shard, and every \
         random bit where there are few.",
    ],
    not_modelled: &[
        "What it costs to insert a row, apart from its id. It is the same in every scheme.",
        "Clients that repeat a failed request. It would count as a new one.",
        "UUIDs with all their random bits that collide. A search assumes that they differ, and the \
         table below the stage says how likely that is.",
        "UUIDs of version 7 with a counter within the millisecond (RFC 9562, section 6.2). It \
         would sort the ids of one writer strictly.",
        "Old ids of version 7 and Snowflake. A new one is compared only with the latest 64 of its \
         kind.",
    ],
    sources: &[
        Source {
            title: "K. Davis, B. Peabody, P. Leach, Universally Unique IDentifiers (UUIDs), \
                    RFC 9562, 2024",
            url: "https://www.rfc-editor.org/rfc/rfc9562",
        },
        Source {
            title: "K. Wong, Ticket Servers: Distributed Unique Primary Keys on the Cheap, Flickr \
                    2010",
            url: "https://code.flickr.net/2010/02/08/ticket-servers-distributed-unique-primary-keys-on-the-cheap/",
        },
        Source {
            title: "Sharding & IDs at Instagram, Instagram Engineering 2012",
            url: "https://instagram-engineering.com/sharding-ids-at-instagram-1cf5a71e5a5c",
        },
        Source {
            title: "MySQL 8.4 Reference Manual: auto_increment_increment and auto_increment_offset",
            url: "https://dev.mysql.com/doc/refman/8.4/en/replication-options-source.html",
        },
        Source {
            title: "MySQL 8.4 Reference Manual: AUTO_INCREMENT handling in InnoDB",
            url: "https://dev.mysql.com/doc/refman/8.4/en/innodb-auto-increment-handling.html",
        },
        Source {
            title: "MySQL 8.4 Reference Manual: Clustered and secondary indexes",
            url: "https://dev.mysql.com/doc/refman/8.4/en/innodb-index-types.html",
        },
        Source {
            title: "Meituan, Leaf: a distributed id service, segments and Snowflake, 2017",
            url: "https://tech.meituan.com/2017/04/21/mt-leaf.html",
        },
        Source {
            title: "Hibernate ORM User Guide: optimisers of identifier generators (hi/lo, pooled)",
            url: "https://docs.jboss.org/hibernate/orm/6.6/userguide/html_single/Hibernate_User_Guide.html",
        },
        Source {
            title: "Y. Trudeau, UUIDs are Popular, but Bad for Performance, Percona 2019",
            url: "https://www.percona.com/blog/uuids-are-popular-but-bad-for-performance-lets-discuss/",
        },
        Source {
            title: "R. Ruggles, H. Brodie, An Empirical Approach to Economic Intelligence in World \
                    War II, JASA 42(237), 1947",
            url: "https://doi.org/10.1080/01621459.1947.10501915",
        },
    ],
};
