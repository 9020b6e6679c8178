//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Metric, Ratio};
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "ids",
        "If each id contains its shard’s number, can two posts get the same id?",
        "No two posts have the same id",
    )
    .of("two shards, two users, two new posts, and a shard that joins or leaves", "first-posts=0")
    .with_budgets("posts=2&changes=1")
    .with_fixes(&[Fix::new("Each id contains the number of its shard", "keys=auto-increment")
        .between("With the shard in the id", "If each shard counts from 1")]),
    CheckQuestion::new(
        "offset",
        "Can a reader see a post twice when pages are fetched by offset?",
        "Pagination shows no post twice",
    )
    .of("two shards, two users, one new post and two pages", "paging=offset&follows=1&rows=2")
    .with_budgets("posts=1&pages=2")
    .with_fixes(&[Fix::new(
        "The next page begins after the id of the last row",
        "paging=cursor",
    )
    .between("With a cursor", "With an offset")]),
    CheckQuestion::new(
        "move",
        "Can a page silently lack posts while a user moves to another shard?",
        "No page lacks a post without saying so",
    )
    .of("two shards, two users, one page, and a shard that joins or leaves", "follows=1&rows=2")
    .with_budgets("pages=1&changes=1")
    .with_fixes(&[Fix::new(
        "Posts are copied before readers are switched",
        "moving=switch-first",
    )
    .between("If posts are copied first", "If readers switch first")]),
    CheckQuestion::new(
        "skew",
        "Can a moved user’s new post sort below their older posts?",
        "Each new post of a user has a greater id",
    )
    .of(
        "two users, clocks 6 ticks apart, two new posts, and a shard that joins or leaves",
        "skew=6",
    )
    .with_budgets("posts=2&changes=1")
    .with_fixes(&[Fix::new("The user’s last id moves along to the new shard", "floor=off")
        .between("If the last id moves along", "If the last id stays behind")])
    .with_caveat("Posts of different users are only in order as far as the clocks agree."),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "offset",
        "How many posts does a reader see twice when others keep writing?",
        "With 10 new posts in 10 s, a page repeats {a at 10} posts if it is fetched by offset, and {b at 10} \
         by cursor.",
    )
    .of("seven users who read three pages in a row, with four posts on each", "reads=8&pages=3&rows=4&follows=6&kept=24")
    .across("new posts in 10 seconds", "writes=0,2,5,10,15,20")
    .showing(
        // "pages" is a rate, so the ratio is divided by the length of a run.
        Quantity::new("Repeated posts on a page", "").times(1.0 / 20.0),
        &[
            Curve::new("offset", "paging=offset", Ratio("repeated", &["pages"])),
            Curve::new("cursor", "paging=cursor", Ratio("repeated", &["pages"])),
        ],
    )
    .with_seeds(60)
    .with_length(Length::after(Span::ZERO, Span::secs(20), 5_000)),
    ManyQuestion::new(
        "slowest",
        "How much longer does a page take when it waits for several shards?",
        "A page takes {a at 5} with 5 shards, and {a at 1} with one.",
    )
    .of(
        "timelines of twelve authors, and messages that take 10 to 110 ms",
        "users=12&follows=11&writes=0&reads=20&pages=1&first-posts=1&delay=10&jitter=100&patience=0",
    )
    .across("shards", "shards=1,2,3,4,5")
    .showing(Quantity::new("Latency of a complete page", "s"), &[Curve::new("mean", "", Metric("latency"))])
    .with_seeds(50)
    .with_length(Length::steps(300))
    .with_failures(Failures::Impossible)
    .with_caveat("A page waits for its slowest shard. Here a shard needs no time to find its posts, however \
                  many it holds."),
    ManyQuestion::new(
        "fan-out",
        "How many shards does one timeline have to ask?",
        "{a at 2} of 4 shards if the reader follows 2 users, and {a at 7} if the reader follows 7.",
    )
    .of("twelve users on 4 shards", "users=12&shards=4&writes=0&reads=20&pages=1&first-posts=1")
    .across("users that the reader follows", "follows=0,1,2,3,5,7,9,11")
    .showing(Quantity::new("Fan-out: shards asked for a page", ""), &[Curve::new("mean", "", Metric("shards_asked"))])
    .with_seeds(50)
    .with_length(Length::steps(300))
    .with_caveat("The formula is a mean over all placements of the users. These runs share one placement."),
];
