//! Events, actions and facts, with their words.

use super::names::{CLIENTS, ROWS, SERVICES, Side, Step, Value};
use super::params::{Capture, LiveMigration, Plan};
use kernel::{Said, Span, Tone};
use lab_kit::measure::numbers::things;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Event {
    /// The clients' next write arrives.
    Write,
    /// A write, by its number, commits its transaction or reaches its second database.
    Finish(u32),
    /// The next change of this database is applied to the other.
    Apply(Side),
    /// The copier writes its chunk, and reads the next one.
    Copy,
    Begin(Step),
    /// The second client gets the address that this step gives.
    Repoint(Step),
    GoBack,
    Read,
    /// Each service gets a request.
    Round,
    /// The services recover from what a user did to them.
    Repair,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action {
    Begin(Step),
    Write(u8),
    Crash,
    GoBack,
    RemoveOld,
    Rename,
    Outage,
    RestartStream,
}

/// Who brings a value to the other database.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Carrier {
    Copier,
    Stream,
    Client(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fact {
    Began(Step),
    Repointed {
        client: u8,
        step: Step,
    },
    /// The stream has run empty, so long after the copier's last row.
    CaughtUp(Span),
    Switched {
        to: Side,
        missing: u8,
    },
    Returning,
    OldRemoved,
    /// A database commits a client's write.
    Wrote {
        client: u8,
        side: Side,
        value: Value,
    },
    Acknowledged {
        value: Value,
        after: Span,
    },
    Opened {
        client: u8,
        row: u8,
        id: u32,
    },
    Held {
        client: u8,
        row: u8,
    },
    Blocked {
        client: u8,
        row: u8,
    },
    Failed {
        client: u8,
    },
    Crashed {
        client: u8,
        writes: u32,
    },
    /// The stream restarts in the middle of a batch of so many changes. It repeats them, or has lost them.
    Restarted {
        changes: u8,
        are_lost: bool,
    },
    /// A value arrives in the other database, perhaps over a newer version.
    Stored {
        by: Carrier,
        side: Side,
        value: Value,
        over: Option<u32>,
    },
    /// The copier leaves a row as it finds it.
    Kept {
        carried: Value,
        found: u32,
    },
    /// A database refuses a client's second write, because it has found a newer version.
    Outdated {
        side: Side,
        value: Value,
        found: u32,
    },
    Skipped {
        id: u32,
        value: Value,
    },
    Read {
        side: Side,
        version: u32,
        newest: u32,
        newer_before: Option<u32>,
    },
    Visited {
        has_met_both: bool,
        went_back: bool,
    },
    /// The results of one request to each service: whether the shared database serves all of them, and
    /// how many of their own databases are down.
    Served {
        is_shared_up: bool,
        own_down: u8,
    },
    Renamed,
    Outage,
    Repaired,
}

fn client_name(client: u8) -> &'static str {
    CLIENTS[usize::from(client)]
}

fn row_name(row: u8) -> &'static str {
    ROWS[usize::from(row)]
}

impl Event {
    pub fn name(self, plan: Plan) -> String {
        match self {
            Event::Write => "the next write arrives".to_owned(),
            Event::Finish(number) => format!("write {} finishes", number + 1),
            Event::Apply(from) => format!("the {} applies a change", from.other().name(plan)),
            Event::Copy => "the copier writes its chunk".to_owned(),
            Event::Begin(step) => format!("step {} begins", step.number()),
            Event::Repoint(_) => "client B gets its new address".to_owned(),
            Event::GoBack => "the rollback begins".to_owned(),
            Event::Read => "a user reads".to_owned(),
            Event::Round => "each service gets a request".to_owned(),
            Event::Repair => "the services recover".to_owned(),
        }
    }
}

impl Action {
    pub fn name(self) -> String {
        match self {
            Action::Begin(step) => step.command().to_owned(),
            Action::Write(row) => ["Change ", row_name(row)].concat(),
            Action::Crash => "Crash a client".to_owned(),
            Action::GoBack => "Roll back to the old database".to_owned(),
            Action::RemoveOld => "Remove the old database".to_owned(),
            Action::Rename => "Rename a column of Orders".to_owned(),
            Action::Outage => "Stop the database of Orders".to_owned(),
            Action::RestartStream => "Restart the stream".to_owned(),
        }
    }

    /// As a link has it.
    pub fn text(self) -> String {
        match self {
            Action::Begin(step) => format!("step-{}", step.number()),
            Action::Write(row) => ["write-", row_name(row)].concat(),
            Action::Crash => "crash".to_owned(),
            Action::GoBack => "go-back".to_owned(),
            Action::RemoveOld => "remove-old".to_owned(),
            Action::Rename => "rename".to_owned(),
            Action::Outage => "outage".to_owned(),
            Action::RestartStream => "restart-stream".to_owned(),
        }
    }
}

impl Fact {
    pub fn say(self, lab: &LiveMigration) -> Said {
        let tone = self.tone();
        let is_mark = tone != Tone::Plain || matches!(self, Fact::Began(_) | Fact::Returning);
        Said { text: self.sentence(lab), tone, mark: is_mark }
    }

    fn tone(self) -> Tone {
        match self {
            Fact::Switched { missing: 1.., .. }
            | Fact::Failed { .. }
            | Fact::Crashed { .. }
            | Fact::Restarted { are_lost: true, .. }
            | Fact::Stored { over: Some(_), by: Carrier::Copier | Carrier::Client(_), .. }
            | Fact::Skipped { .. }
            | Fact::Read { newer_before: Some(_), .. }
            | Fact::Renamed
            | Fact::Outage => Tone::Lost,
            Fact::Held { .. } | Fact::Blocked { .. } | Fact::Restarted { .. } => Tone::Wait,
            Fact::Read { version, newest, .. } if version < newest => Tone::Wait,
            Fact::CaughtUp(_)
            | Fact::Switched { .. }
            | Fact::Kept { .. }
            | Fact::Outdated { .. }
            | Fact::Repaired => Tone::Ok,
            _ => Tone::Plain,
        }
    }

    fn sentence(self, lab: &LiveMigration) -> String {
        let name = |side: Side| side.name(lab.plan);
        match self {
            Fact::Began(step) => format!("step {}: {}", step.number(), began(step, lab.capture)),
            Fact::Repointed { client, step } => {
                let to = if step == Step::UseProxy { "proxy" } else { name(Side::New) };
                format!("{} points at the {to}", client_name(client))
            }
            Fact::CaughtUp(_) => format!("the {} has caught up", name(Side::New)),
            Fact::Switched { to, missing: 0 } => format!("the proxy switches to the {}", name(to)),
            Fact::Switched { to, .. } => {
                format!("the proxy switches to the {}, which lacks a write", name(to))
            }
            Fact::Returning => "the team decides to roll back to the old database".to_owned(),
            Fact::OldRemoved => {
                "the old database is removed, so no rollback is possible".to_owned()
            }
            Fact::Wrote { client, side, value } => {
                format!("{} writes {value} to the {}", client_name(client), name(side))
            }
            Fact::Acknowledged { value, .. } => format!("{value} is acknowledged"),
            Fact::Opened { client, row, id } => {
                let (client, row) = (client_name(client), row_name(row));
                format!("{client} changes {row}, and its trigger inserts change #{id}")
            }
            Fact::Held { client, row } => {
                format!("the proxy holds {}’s write of {}", client_name(client), row_name(row))
            }
            Fact::Blocked { client, row } => {
                format!("{} waits for the lock on {}", client_name(client), row_name(row))
            }
            Fact::Failed { client } => {
                format!("{}’s write fails: there is no proxy", client_name(client))
            }
            Fact::Crashed { client, writes } => {
                let when = if writes > 0 { "in the middle of a write" } else { "while it is idle" };
                format!("{} crashes {when}, and restarts", client_name(client))
            }
            Fact::Restarted { changes, are_lost } => {
                let result = if are_lost { "skips" } else { "will repeat" };
                let changes = things(changes, "change", "changes");
                format!("the stream restarts at its saved position, and {result} {changes}")
            }
            Fact::Stored { by, side, value, over } => stored(by, name(side), value, over),
            Fact::Kept { carried, found } => {
                format!("the copier drops {carried}: the new database already has v{found}")
            }
            Fact::Outdated { side, value, found } => {
                format!("the {} refuses {value}: it already has v{found}", name(side))
            }
            Fact::Skipped { id, value } => {
                format!("change #{id} commits after a higher id was read, so {value} is skipped")
            }
            Fact::Read { side, version, newest, newer_before } => {
                let remark = match newer_before {
                    Some(before) => format!(" after v{before}: back in time"),
                    None if version < newest => format!(", though v{newest} is acknowledged"),
                    None => String::new(),
                };
                format!("the {} gives the user {} v{version}{remark}", name(side), ROWS[0])
            }
            Fact::Visited { has_met_both, .. } => {
                let met = if has_met_both { "both databases" } else { "one database" };
                format!("the user leaves, and has met {met}")
            }
            Fact::Served { is_shared_up, own_down } => {
                let shared = if is_shared_up { "all services answer" } else { "requests fail" };
                format!("shared database: {shared}; own databases: {own_down} down")
            }
            Fact::Renamed => format!("the team of {} renames a column of its table", SERVICES[0]),
            Fact::Outage => format!("the database of {} stops", SERVICES[0]),
            Fact::Repaired => "the teams have repaired the fault".to_owned(),
        }
    }
}

fn began(step: Step, capture: Capture) -> &'static str {
    match (step, capture) {
        (Step::Capture, Capture::Log) => "the stream begins to follow the log",
        (Step::Capture, Capture::Trigger) => "a trigger begins to record each write",
        (Step::Capture, Capture::DualWrites) => "the clients begin to write to both databases",
        (Step::Copy, _) => "the copier reads its first chunk",
        (Step::AddProxy, _) => "a proxy is added, and no client has to change yet",
        (Step::UseProxy, _) => "the clients move to the proxy, one by one",
        (Step::Switch, _) => "the cutover begins",
        (Step::GoDirect, _) => "the clients move to the new database, one by one",
        (Step::RemoveProxy, _) => "the proxy is removed",
    }
}

fn stored(by: Carrier, place: &str, value: Value, over: Option<u32>) -> String {
    let who = match by {
        Carrier::Copier => "the copier".to_owned(),
        Carrier::Stream => "the stream".to_owned(),
        Carrier::Client(client) => client_name(client).to_owned(),
    };
    match over {
        Some(newer) => format!("{who} overwrites v{newer} in the {place} with the older {value}"),
        None => format!("{who} brings {value} to the {place}"),
    }
}
