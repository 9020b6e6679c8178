//! The result of a review. Its texts may hold the user's names, and are plain unless they are called marked.

mod capacity;
mod fix;
mod form;
mod reason;
mod steps;

pub use capacity::{Bottleneck, Capacity, Resource};
pub(crate) use fix::SLOW_CALLS_FAIL;
pub use fix::{Change, Fix, Fixing, Overlap, StallErrors, Withheld, patterns};
pub(crate) use form::capital;
pub use form::{Account, Item, Section};
pub use reason::{Evidence, Reason};

use crate::finding_status::FindingStatus;
use crate::marks::plain;
use capacity::grouped;
use kernel::RecordedInput;
use number_words::{count, things};
use serde::{Deserialize, Serialize};

/// The limit of every review, to be shown beside it.
pub const CAVEAT: &str =
    "A review compares designs in a simulation. It predicts no production system.";

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Report {
    /// Those that fail, the worst first. Until all experiments have run, more may come at any place.
    pub findings: Vec<Finding>,
    /// What can change the verdict, in marked sentences.
    pub assumptions: Vec<String>,
    pub capacity: Option<Capacity>,
    /// The experiments without a finding.
    pub survived: Vec<Survived>,
    /// The number of experiments that have run, and of all. The second is 0 until the first has run.
    pub tried: usize,
    pub experiments: usize,
    /// The experiments that the simulator could not finish, each with the reason.
    pub unfinished: Vec<String>,
    /// A few words each.
    pub not_tried: Vec<String>,
    /// Whether all faults have run, and were compared with an earlier design. Until then, a finding may go again.
    pub is_surveyed: bool,
    /// Whether all experiments, the capacity and all fixes are done.
    pub is_done: bool,
    /// Whether, besides, every experiment was tried and has ended.
    pub is_complete: bool,
    /// The findings that do not fail. No fix is searched for them.
    pub set_aside: Vec<Finding>,
    /// The accepted ids that no finding has.
    pub unmatched: Vec<String>,
    /// The components that no flow reaches.
    pub unreached: Vec<String>,
    /// Warnings about the file, its acceptances and its baseline.
    pub remarks: Vec<String>,
    pub comparison: Option<Comparison>,
}

/// What a report says of an earlier design.
#[derive(Clone, Debug, PartialEq)]
pub struct Comparison {
    pub fixed: Vec<Finding>,
    /// The earlier findings whose experiment cannot run on this design.
    pub not_tried: Vec<Finding>,
    pub capacity: Option<Capacity>,
    /// The dollars a month, before and after.
    pub costs: [u32; 2],
    /// Whether the earlier review was complete.
    pub is_complete: bool,
}

impl Report {
    /// “3 weaknesses”.
    pub fn headline(&self) -> String {
        let noun = match &self.comparison {
            Some(_) => "new or worse weakness",
            None if self.with_status("accepted").is_empty() => "weakness",
            None => "open weakness",
        };
        // A comparison counts the members of a group.
        let found = if self.comparison.is_some() {
            self.each_finding().count()
        } else {
            self.findings.len()
        };
        let found = things(found as u64, noun, &format!("{noun}es"));
        let open =
            things(self.unfinished.len() as u64, "unfinished experiment", "unfinished experiments");
        match (self.findings.len(), self.unfinished.len()) {
            (0, 0) => format!("No {noun} found"),
            (_, 0) => found,
            (0, _) => format!("Incomplete: {open}"),
            _ => format!("Incomplete: {found} and {open}"),
        }
    }

    /// The change since the earlier design, in sentences.
    pub fn changes(&self) -> Vec<String> {
        let Some(Comparison { fixed, capacity, costs, is_complete, .. }) = &self.comparison else {
            return Vec::new();
        };
        let [new, worse, unchanged] =
            ["new", "worse", "unchanged"].map(|key| self.with_status(key).len());
        let change = |[old, new]: [String; 2]| {
            if old == new { new + ", as before" } else { format!("{old} → {new}") }
        };
        let load = |capacity: &Option<Capacity>| {
            capacity.as_ref().map_or("not measured".to_owned(), |own| {
                format!("{}× ({} requests a second)", grouped(own.first.factor), grouped(own.rate))
            })
        };
        let mut lines = vec![
            format!(
                "Findings since the baseline: {new} new, {worse} worse, {} fixed, {unchanged} unchanged.",
                fixed.len()
            ),
            format!("Capacity: {}.", change([capacity, &self.capacity].map(load))),
            format!("Cost a month: {}.", change(costs.map(|cost| format!("${}", count(cost))))),
        ];
        lines.extend(
            (!is_complete).then(|| {
                "The review of the baseline is incomplete, so more may be fixed.".to_owned()
            }),
        );
        lines
    }

    /// The findings that do not fail, as lists with a heading.
    pub fn other_lists(&self) -> Vec<(&'static str, Vec<&Finding>)> {
        let of = |list: fn(&Comparison) -> &Vec<Finding>| {
            self.comparison.iter().flat_map(list).collect()
        };
        let lists = [
            ("Fixed", of(|it| &it.fixed)),
            ("Earlier findings that were not tried", of(|it| &it.not_tried)),
            ("Unchanged", self.with_status("unchanged")),
            ("Accepted", self.with_status("accepted")),
        ];
        lists.into_iter().filter(|(_, findings)| !findings.is_empty()).collect()
    }

    /// The findings whose [`FindingStatus`] has this key.
    pub fn with_status(&self, key: &str) -> Vec<&Finding> {
        self.each_finding()
            .chain(&self.set_aside)
            .filter(|finding| finding.finding_status.key() == key)
            .collect()
    }

    /// What does not fail, but may not be what the file's author meant. Each is a sentence or two.
    pub fn warnings(&self) -> Vec<String> {
        let mut all = self.remarks.clone();
        all.extend(
            self.unmatched
                .iter()
                .map(|id| format!("The file accepts “{id}”, but no finding has that id.")),
        );
        all.extend((!self.unreached.is_empty()).then(|| format!("No flow reaches {}, so no fault there can do harm. Is a step, a “via” or a queue’s “subscribers” missing?", number_words::list(&self.unreached))));
        all.extend(
            self.with_status("intended")
                .iter()
                .map(|finding| format!("{} {}.", finding.title, finding.harm)),
        );
        all
    }

    /// The findings with each group taken apart.
    pub fn each_finding(&self) -> impl Iterator<Item = &Finding> {
        self.findings.iter().flat_map(Finding::each)
    }

    /// “Survived 12 of 17 experiments, and recovered from 2”.
    pub fn survival(&self) -> String {
        let tried = things(self.tried as u64, "experiment", "experiments");
        let missing =
            match self.survived.iter().filter(|survived| !survived.missed.is_empty()).count() {
                0 => String::new(),
                some => format!(", {some} with a missed SLO"),
            };
        let with = |ending| self.survived.iter().filter(|row| row.ending == ending).count();
        let recovered = match with(Ending::Recovered) {
            0 => String::new(),
            some => format!(", and recovered from {some}"),
        };
        let missing = if recovered.is_empty() { missing } else { missing.replace(',', ";") };
        format!("Survived {} of {tried}{recovered}{missing}", with(Ending::Survived))
    }
}

/// How a design has come through an experiment without a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Survived,
    /// Most requests failed during the fault, and none after it.
    Recovered,
    /// Most requests failed, and the run ended with the fault or before it.
    Degraded,
}

/// An experiment without a finding.
#[derive(Clone, Debug, PartialEq)]
pub struct Survived {
    /// “The primary of db dies for 17 s”.
    pub experiment: String,
    /// What it has cost: failed requests, latency, lag and dead letters. It may be empty.
    pub figure: String,
    pub ending: Ending,
    /// The labels of the design’s own SLOs that its run misses.
    pub missed: Vec<String>,
}

impl Survived {
    /// The heads of a table's columns.
    pub const COLUMNS: [&str; 2] = ["Experiment", "Result"];

    /// “misses “Availability ≥ 99 %””, or nothing.
    pub fn misses(&self) -> String {
        let labels = Vec::from_iter(self.missed.iter().map(|label| format!("“{label}”")));
        if labels.is_empty() {
            String::new()
        } else {
            format!("misses {}", number_words::list(&labels))
        }
    }

    /// Its figure, with what that means if most requests have failed.
    pub fn toll(&self) -> String {
        match self.ending {
            Ending::Survived => self.figure.clone(),
            Ending::Recovered => format!("recovered after an outage: {}", self.figure),
            Ending::Degraded => format!("most requests failed: {}", self.figure),
        }
    }

    fn result(&self) -> String {
        Vec::from_iter([self.toll(), self.misses()].into_iter().filter(|words| !words.is_empty()))
            .join("; ")
    }

    /// Its row in a table.
    pub fn cells(&self) -> [String; 2] {
        [
            self.experiment.clone(),
            Some(self.result())
                .filter(|words| !words.is_empty())
                .unwrap_or_else(|| "no errors".to_owned()),
        ]
    }

    /// The experiment, and its blip in brackets.
    pub fn words(&self) -> String {
        let (experiment, figure) = (&self.experiment, self.result());
        if figure.is_empty() { experiment.clone() } else { format!("{experiment} ({figure})") }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Weakness {
    DataLoss,
    Duplicate,
    Partial,
    LostUpdate,
    Overload,
    NoRecovery,
    Cascade,
    SinglePoint,
    MissedSlo,
}

impl Weakness {
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Weakness::DataLoss => ("data-loss", "Data loss"),
            Weakness::Duplicate => ("duplicate", "Duplicate write"),
            Weakness::Partial => ("partial", "Partial write"),
            Weakness::LostUpdate => ("lost-update", "Lost update"),
            Weakness::Overload => ("overload", "Overload"),
            Weakness::NoRecovery => ("no-recovery", "No recovery"),
            Weakness::MissedSlo => ("slo", "Missed SLO"),
            Weakness::Cascade => ("cascade", "Cascading failure"),
            Weakness::SinglePoint => ("single-point", "Single point of failure"),
        }
    }

    /// Its `kind` for programs.
    pub fn key(self) -> &'static str {
        self.words().0
    }

    pub fn label(self) -> &'static str {
        self.words().1
    }

    pub fn harms_data(self) -> bool {
        self <= Weakness::LostUpdate
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// The key of its cause. It stays while the review goes on, though a worse run may replace all else.
    pub id: String,
    /// The id by which a file accepts it. A group has none.
    pub key: String,
    pub finding_status: FindingStatus,
    /// The ids that earlier releases may have given it.
    pub former_keys: Vec<String>,
    /// Of a missed SLO: its figure as a number, of which the greater is the worse, and in words.
    pub slo: Option<(f64, String)>,
    pub kind: Weakness,
    /// The usual name of the weakness.
    pub label: &'static str,
    /// The name of its component.
    pub component: String,
    /// “Without Kafka, checkout is down”.
    pub title: String,
    /// “down for 12 s”.
    pub harm: String,
    pub account: Account,
    /// Whether only a host that goes silent has shown it, and no stall or other fault.
    pub needs_silent_host: bool,
    /// A design file with the fault and one goal, which it misses.
    pub failing: String,
    pub playback: Playback,
    pub fix: Fixing,
    pub withheld: Option<Withheld>,
    /// The findings that it stands for, if it is a group.
    pub members: Vec<Finding>,
}

/// Whether a user has written a key.
pub(crate) fn is_id(key: &str, id: &str) -> bool {
    id.to_lowercase().split_whitespace().eq(key.to_lowercase().split(' '))
}

/// A design file, and the way to watch it.
#[derive(Clone, Debug, PartialEq)]
pub struct Replay {
    pub text: String,
    pub playback: Playback,
    /// Whether its end shows most. Otherwise the end of its fault does.
    pub is_lasting: bool,
}

impl Finding {
    /// Its members, or else itself.
    pub fn each(&self) -> &[Finding] {
        if self.members.is_empty() { std::slice::from_ref(self) } else { &self.members }
    }

    /// Whether an id that a user wrote is its own, or was in an earlier release.
    pub fn has_key(&self, id: &str) -> bool {
        [&self.key].into_iter().chain(&self.former_keys).any(|key| is_id(key, id))
    }

    /// “New”, “Worse: …”, the reason of its acceptance, or nothing.
    pub fn status(&self) -> Option<String> {
        match &self.finding_status {
            FindingStatus::Open | FindingStatus::Unchanged | FindingStatus::Intended => None,
            FindingStatus::New => Some("New.".to_owned()),
            FindingStatus::Worse(how) => Some(format!("Worse: {how}.")),
            FindingStatus::Accepted(reason) => Some(format!("Reason: {reason}")),
        }
    }

    /// The cause and the further figures, in sentences.
    pub fn why(&self) -> String {
        let all = [&self.account.cause].into_iter().chain(self.quoted_rerun());
        plain(&Vec::from_iter(all.chain(&self.account.details).cloned()).join(" "))
    }

    /// Its run as designed, and that with its fix.
    pub fn replays(&self) -> (Replay, Option<Replay>) {
        let is_lasting = self.kind.harms_data() || self.kind == Weakness::NoRecovery;
        let replay = |text: &str, playback: &Playback| Replay {
            text: text.to_owned(),
            playback: playback.clone(),
            is_lasting,
        };
        (
            replay(&self.failing, &self.playback),
            self.fix.found().map(|fix| replay(&fix.fixed, &fix.playback)),
        )
    }
}

/// The way to watch the file of a finding or a fix.
#[derive(Clone, Debug)]
pub enum Playback {
    Run {
        seed: u64,
        /// The seconds at which the fault begins and ends, and a few words for it.
        fault: Option<(u32, u32, String)>,
        /// The label and the unit of a chart, and its value for each second. A second without one has NaN.
        label: String,
        unit: &'static str,
        series: Vec<f64>,
    },
    /// Manual traffic with these recorded inputs. The harm shows at this step. The recorded inputs do not fit the fixed
    /// design.
    Counterexample { inputs: Vec<RecordedInput>, steps: u64 },
}

/// NaN equals NaN here, so that a page sees when a report has not changed.
impl PartialEq for Playback {
    fn eq(&self, other: &Playback) -> bool {
        match (self, other) {
            (
                Playback::Run { seed, fault, label, unit, series },
                Playback::Run { seed: a, fault: b, label: c, unit: d, series: e },
            ) => {
                (seed, fault, label, unit) == (a, b, c, d)
                    && series.iter().map(|it| it.to_bits()).eq(e.iter().map(|it| it.to_bits()))
            }
            (
                Playback::Counterexample { inputs, steps },
                Playback::Counterexample { inputs: a, steps: b },
            ) => (inputs, steps) == (a, b),
            _ => false,
        }
    }
}
