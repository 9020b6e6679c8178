//! The questions of *Check*.

use kernel::Span;
use kernel::sweep::Length;
use lab_kit::question::Measure::{Broken, Metric, Ratio};
use lab_kit::question::{
    CheckQuestion, Curve, Failures, Fix, ManyQuestion, Measure, Quantity, Questions,
};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const NO_DOUBLE: &str = "Nobody sees a message twice";
const ONE_SERVER: &str = "two people, one server and two messages";
const CUT_AND_CRASH: &str = "chat messages=2&broken connections=1&server crashes=1";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "twice",
        "With message ids, can a resend make a message appear twice?",
        NO_DOUBLE,
    )
    .of(ONE_SERVER, "by-hand&storing=1500")
    .with_budgets(CUT_AND_CRASH)
    .with_fixes(&[Fix::new("A resent message keeps its id", "after-a-cut=new-number")
        .between("With the same message id", "With a new message id")]),
    CheckQuestion::new(
        "lost",
        "If the server stores first, can its crash lose an acknowledged message?",
        "No acknowledged message is lost",
    )
    .of(ONE_SERVER, "by-hand")
    .with_budgets(CUT_AND_CRASH)
    .with_fixes(&[Fix::new("The server stores first, then acknowledges", "mistake=early-ack")
        .between("If it stores first", "If it acknowledges first")])
    .with_caveat("The disk survives the crash, and keeps every write that it has confirmed."),
    CheckQuestion::new(
        "order",
        "Can two people in a room see its messages in different orders?",
        "Everyone in a room sees messages in the same order",
    )
    .of("two people, two servers with a shared log, and two messages", "two-by-hand&servers=2")
    .with_budgets("chat messages=2&broken connections=1")
    .with_fixes(&[Fix::new("Servers broadcast in the order of the log", "mistake=no-order")
        .between("With ordered broadcast", "With unordered broadcast")]),
    CheckQuestion::new(
        "resume",
        "Can a client that resumes by time skip a message?",
        "No reconnect skips a message without a warning",
    )
    .of(ONE_SERVER, "by-hand&mistake=by-time&storing=700")
    .with_budgets("chat messages=2&broken connections=1")
    .with_fixes(&[Fix::new("The client resumes by its offset in the log", "mistake=none")
        .between("If it resumes by offset", "If it resumes by time")]),
];

const A_MINUTE: Length = Length::after(Span::ZERO, Span::secs(60), 20_000);
const FAULTS: &str = "mean time between random faults or repairs";
const SLOW: &str = "A message takes over half a second to reach the server, so that you can watch it. \
                    On a faster network a fault hits fewer messages.";
const LOST: Measure = Ratio("lost", &["stored", "lost"]);

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "lost",
        "How many messages are lost if clients do not resend?",
        "With a fault or repair every 10 s, {a at 10} are lost. \
         With resends, {b at 10} are lost.",
    )
    .of("a minute of chat among three people on two servers", "")
    .across(FAULTS, "mishap-every=5,10,20,35,50")
    .showing(
        Quantity::new("Messages that are lost", "%"),
        &[Curve::new("no resend", "after-a-cut=never-again", LOST), Curve::new("resend", "", LOST)],
    )
    .with_length(A_MINUTE)
    .with_caveat(SLOW),
    ManyQuestion::new(
        "twice",
        "How often does a resend show a message twice?",
        "With a fault or repair every 10 s, in {a at 10} of the chats. \
         If messages keep their id, in {b at 10}.",
    )
    .of("a minute of chat among three people on two servers", "")
    .across(FAULTS, "mishap-every=5,10,25,50,100")
    .showing(
        Quantity::new("Chats in which a message appears twice", "%"),
        &[
            Curve::new("new id", "after-a-cut=new-number", Broken(NO_DOUBLE)),
            Curve::new("same id", "", Broken(NO_DOUBLE)),
        ],
    )
    .with_seeds(200)
    .with_length(A_MINUTE)
    .with_caveat(SLOW),
    ManyQuestion::new(
        "storing",
        "How much latency does storing first add?",
        "A message takes {a at 1} with writes of 1 ms, and {a at 100} with writes of 100 ms.",
    )
    .of(
        "three people who send 10 messages a second, 20 ms from one server",
        "servers=1&talk=100&latency=20",
    )
    .across("time of a write to the disk", "storing=1,10,25,50,75,100")
    .showing(
        Quantity::new("Latency, from sending to reading", "s"),
        &[Curve::new("delivery", "", Metric("latency"))],
    )
    .with_seeds(40)
    .with_length(Length::steps(500))
    .with_failures(Failures::Impossible),
];
