//! The parameters.

use kernel::Range::{Linear, Log, Switch};

kernel::choices! {
    /// What the run does.
    pub enum Plan {
        /// The seven steps run by themselves.
        SevenSteps = "seven-steps",
        /// A user starts each step.
        ByHand = "by-hand",
        /// Five steps, and then the proxy switches back.
        WayBack = "way-back",
        /// The proxy sends a share of the reads to the new database.
        Strangler = "strangler",
        /// All writes go to one store, and all reads to the other.
        Cqrs = "cqrs",
        /// One shared database, and a database for each service.
        Services = "services",
    }
}

kernel::choices! {
    /// How a write reaches the other database.
    pub enum Capture {
        Log = "log",
        Trigger = "trigger",
        DualWrites = "dual-writes",
    }
}

kernel::choices! {
    /// The rule that is left out.
    pub enum Mistake {
        None = "none",
        CopyFirst = "copy-first",
        CopyOverwrites = "copy-overwrites",
        ReadById = "read-by-id",
        EarlySwitch = "early-switch",
        EarlyRemoval = "early-removal",
        NoReverseCapture = "no-reverse-capture",
        PositionFirst = "position-first",
    }
}

kernel::choices! {
    /// What the strangler’s proxy draws lots for.
    pub enum Routing {
        User = "user",
        Request = "request",
    }
}

kernel::params! {
    /// A shop that moves its table to another database.
    #[derive(Clone, Debug, PartialEq)]
    pub struct LiveMigration {
        /// What the run does: a migration in seven steps, or one of the designs that use the same parts.
        major plan: Plan = 0, Plan::RANGE, "Plan",
            labels: &["seven steps", "steps by hand", "cutover and rollback", "strangler fig", "CQRS",
                "a database per service"];
        /// How a write reaches the other database: from the log, from a table that a trigger fills, or from the client.
        major capture: Capture = 0, Capture::RANGE, "Capture",
            labels: &["log", "trigger", "dual writes"];
        /// The rule that is left out. Reading by id needs a trigger. The plan “seven steps” can show each mistake.
        major mistake: Mistake = 0, Mistake::RANGE, "Mistake",
            labels: &["none", "backfill before capture", "copier overwrites rows", "changes read by id",
                "cutover too early", "proxy removed too early", "no reverse capture", "position saved first"];
        /// How many writes the clients send each second, on average. At 0, only you write, and a migration by hand
        /// begins with its capture running.
        major change_rate: u32 = 1, Linear(0, 20), "Change rate", "/s",
            zero: "writes only by hand";
        /// How many changes of the stream the other database applies each second.
        major apply_rate: u32 = 2, Linear(1, 20), "Apply rate", "/s";
        /// How many writes the clients send in all. Under the plan “a database per service”, how many requests each
        /// service gets.
        minor writes: u32 = 12, Log(1, 1_000), "Writes";
        /// How many rows the table has.
        minor rows: u8 = 6, Linear(1, 8), "Rows";
        /// How many rows the copier reads at once.
        minor chunk: u8 = 2, Linear(1, 4), "Chunk size";
        /// How many changes wait in the stream at the start. Above 0, the rows are already copied.
        minor backlog: u32 = 0, Linear(0, 200), "Backlog";
        /// The share of the users, or of the requests, that the strangler’s proxy sends to the new database.
        minor share: u32 = 10, Linear(0, 100), "Share for the new database", "%";
        /// Whether the strangler’s proxy chooses a database once for each user, or for each request.
        minor routing: Routing = 0, Routing::RANGE, "Route by";
        /// How often each user reads the first row, under the plans “strangler fig” and “CQRS”.
        minor reads: u8 = 10, Linear(2, 20), "Reads of a user";
        /// How many services there are, under the plan “a database per service”.
        minor services: u8 = 3, Linear(2, 6), "Services";
        /// The chance that a database is up, under the plan “a database per service”.
        minor availability: u32 = 90, Linear(50, 100), "Availability of a database", "%";
        /// Whether the other database refuses a client’s second write if its row has a newer version. Only dual writes
        /// have such a write.
        minor compare_versions: bool = 0, Switch, "Compare versions";
    }
}

impl LiveMigration {
    /// Whether the clients write only at a user's press.
    pub(super) fn is_quiet(&self) -> bool {
        self.change_rate == 0
    }

    /// Whether step 1 is done at the start, so that the user's first write is captured.
    pub(super) fn captures_at_once(&self) -> bool {
        self.is_quiet() && self.plan == Plan::ByHand && self.mistake != Mistake::CopyFirst
    }
}

impl Plan {
    /// Whether the writes move to the new database.
    pub fn moves(self) -> bool {
        matches!(self, Plan::SevenSteps | Plan::ByHand | Plan::WayBack)
    }

    /// Whether users read while the clients write.
    pub fn has_users(self) -> bool {
        matches!(self, Plan::Strangler | Plan::Cqrs)
    }
}
