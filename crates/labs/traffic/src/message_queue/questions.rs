//! The questions of *Check*.

use kernel::sweep::Length;
use lab_kit::question::Measure::Metric;
use lab_kit::question::{CheckQuestion, Curve, Failures, Fix, ManyQuestion, Quantity, Questions};

pub(super) const QUESTIONS: Questions = Questions::new(CHECK, MANY);

const TWO_MESSAGES: &str = "two workers and two messages, each received at most three times";

const CHECK: &[CheckQuestion] = &[
    CheckQuestion::new(
        "lost",
        "Can a worker’s crash lose a message?",
        "No accepted message is lost",
    )
    .of(TWO_MESSAGES, "messages=2")
    .with_budgets("crashes=1")
    .with_fixes(&[Fix::new(
        "The worker deletes a message only after the work",
        "mistake=delete-first",
    )
    .between("With a delete after the work", "With a delete before the work")])
    .with_caveat(
        "The queue itself never fails here. A message in the dead-letter queue counts as kept.",
    ),
    CheckQuestion::new(
        "again",
        "Can the queue deliver a message twice, even without a crash?",
        "A message is delivered again",
    )
    .of(
        "two workers, one message, and work that may outlast the timeout",
        "messages=1&work=6000&timeout=4000",
    )
    .with_caveat(
        "The queue cannot tell a slow worker from a dead one. So it delivers at least once.",
    ),
    CheckQuestion::new(
        "twice",
        "With idempotent workers, can a payment be charged twice?",
        "No message is charged twice",
    )
    .of(TWO_MESSAGES, "messages=2")
    .with_budgets("crashes=1")
    .with_fixes(&[Fix::new(
        "The database stores each message’s id with its charge",
        "mistake=not-idempotent",
    )
    .between("With idempotent workers", "Without stored ids")])
    .with_caveat(
        "Id and charge are in one transaction. \
         A third-party payment API needs the id as an idempotency key.",
    ),
    CheckQuestion::new(
        "order",
        "Can a customer’s second payment overtake the first?",
        "Each key keeps its order, dead letters aside",
    )
    .of("two workers, and two messages of one customer", "messages=2&keys=1&order=none")
    .with_fixes(&[Fix::new("The queue delivers one message of a key at a time", "order=key")
        .between("With order by key", "Without order by key")])
    .with_caveat("Even then, later messages go ahead of a message that has become a dead letter."),
];

const MANY: &[ManyQuestion] = &[
    ManyQuestion::new(
        "time-out",
        "How long must the visibility timeout be, so that redeliveries are rare?",
        "For work of 2 s on average, about {where a below 0.02}: then {there} are redelivered. With 2 s, {a at 2000} are.",
    )
    .of("work that takes a random time, 2 s on average", "random-work")
    .across("visibility timeout", "timeout=1000,2000,3000,4000,6000,8000,10000")
    .showing(
        Quantity::new("Redelivered messages", "%").times(0.01),
        &[Curve::new("redelivered", "", Metric("redelivered"))],
    )
    .with_seeds(40)
    .with_length(Length::steps(2_000))
    .with_caveat(
        "No worker crashes here. After a crash, the message waits for the whole timeout.",
    ),
    ManyQuestion::new(
        "wait",
        "How does tail latency grow with the worker’s utilisation?",
        "One message in 100 takes over {a at 25} at half load, and over {a at 40} at 80 % load.",
    )
    .of("one worker, random work times, and a message every 50 ms on average", "deadline")
    .across("mean work for a message; 50 ms would be full load", "work=10,25,30,35,40")
    .showing(
        Quantity::new("p99 latency, from sending to charging", "s").times(0.001),
        &[Curve::new("p99", "", Metric("p99"))],
    )
    .with_seeds(30)
    .with_length(Length::steps(8_000))
    .with_failures(Failures::Impossible),
    ManyQuestion::new(
        "dead-letters",
        "How many healthy messages end in the dead-letter queue?",
        "With three receives: {a at 3} if half of the deliveries fail, and {b at 3} if 30 % do.",
    )
    .of("workers whose deliveries fail by chance", "flaky&backoff=0&interval=8000")
    .across("receives before a message becomes a dead letter", "max-receives=1,2,3,4,5,6")
    .showing(
        Quantity::new("Healthy messages that become dead letters", "%").times(0.01),
        &[
            Curve::new("50 % fail", "", Metric("dead")),
            Curve::new("30 % fail", "failures=30", Metric("dead")),
        ],
    )
    .with_seeds(40)
    .with_length(Length::steps(2_000))
    .with_caveat(
        "Failures are independent here. In a real outage, all receives of a message can fail \
         together.",
    ),
];
