//! The one list from which a player names the cause of any outage.

/// A mechanism that keeps a system down. Files and links hold its key.
#[derive(Debug, PartialEq, Eq)]
pub struct Cause {
    pub key: &'static str,
    pub name: &'static str,
    pub definition: &'static str,
}

const fn cause(key: &'static str, name: &'static str, definition: &'static str) -> Cause {
    Cause { key, name, definition }
}

/// By name, so that the order says nothing.
pub static CAUSES: [Cause; 13] = [
    cause(
        "autoscaling",
        "Autoscaling on the wrong signal",
        "The autoscaler removes instances that are needed.",
    ),
    cause("bad-deploy", "Bad deploy", "A new version is broken, and the old one would work."),
    cause(
        "cold-cache",
        "Cold cache",
        "The cache has lost its entries, and the misses overload the database.",
    ),
    cause("crash-loop", "Crash loop", "Each instance dies soon after its start, and starts again."),
    cause(
        "deep-health-check",
        "Deep health check",
        "The check tests a dependency too, so one slow dependency takes all instances out.",
    ),
    cause("hot-key", "Hot key", "One record gets most calls, and overloads its shard or its lock."),
    cause(
        "missing-idempotency",
        "Missing idempotency",
        "A step is not safe to repeat, and nothing detects a retry of it.",
    ),
    cause(
        "network-partition",
        "Network partition",
        "Healthy components still cannot reach each other at all.",
    ),
    cause(
        "queue-backlog",
        "Queue backlog",
        "Consumers start so many old jobs at once that they overload a healthy dependency.",
    ),
    cause(
        "retry-storm",
        "Retry storm",
        "Retries overload a healthy component that could serve all first attempts.",
    ),
    cause(
        "thread-pool-exhaustion",
        "Thread pool exhaustion",
        "All threads wait for a slow dependency, while no component is short of CPU.",
    ),
    cause(
        "thundering-herd",
        "Thundering herd",
        "Many waiting clients come back at the same moment, and keep coming back.",
    ),
    cause(
        "traffic-spike",
        "Traffic spike",
        "More new requests than usual keep arriving, and exceed the capacity.",
    ),
];
