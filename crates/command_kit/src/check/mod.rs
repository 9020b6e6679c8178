//! Model checking in a terminal: from the options to an order, and from the findings to a report.

mod beyond;
pub mod means;
mod report;
pub mod rests_on;
mod trace;
mod ulimit;

use std::process::ExitCode;

use kernel::link;
use lab_kit::check::Small;
use lab_kit::check::findings::{From, Order, Verdict};
use lab_kit::check::scope::{Scope, default_limits, take_size};
use lab_kit::{Data, Entry};

use crate::faults::with_budget;
use crate::output::bad_input;
pub use means::Means;
pub use report::{Report, ScriptVerdict, Searched};
pub use trace::{Trace, Transcribe, Transcript};

/// The search that a command line asks for.
pub struct Request<'a> {
    /// The own text of the run's link.
    pub link: String,
    pub from: From,
    /// The small system, where that is what is searched.
    pub small: Option<Small>,
    /// The preset whose budgets are the defaults.
    pub preset: Option<&'a str>,
    /// Each as `NAME=N`.
    pub budgets: &'a [String],
}

impl Request<'_> {
    /// The order for this search, and its scope.
    pub fn order(
        self,
        entry: &'static Entry,
        data: Option<&Data>,
        means: &Means,
    ) -> anyhow::Result<(Order, Scope)> {
        let Request { link, from, small, preset, budgets } = self;
        let read = link::read(entry.params, entry.version, &link).map_err(bad_input)?;
        entry.machine(&read.recipe, data).map_err(bad_input)?;
        let mut params = read.recipe.params;
        if let Some(small) = small {
            small.turn(entry, &mut params);
        }
        let mut limits = default_limits(entry, &params, small, preset);
        for given in budgets {
            limits = with_budget(entry, limits, given)?;
        }
        take_size(entry, data, &mut params);
        let step = if from == From::Start { 0 } else { read.playhead.step };
        let scope = Scope::of_search(entry, &params, small, &limits, step);
        let law = scope.target_law().filter(|_| budgets.is_empty());
        let order = Order::new(entry.card.slug, link);
        Ok((Order { law, from, limits, states: means.states(), ..order }, scope))
    }
}

pub fn exit_code(verdict: Verdict) -> ExitCode {
    match verdict {
        Verdict::Holds => ExitCode::SUCCESS,
        Verdict::Broken => ExitCode::from(1),
        Verdict::Unfinished => ExitCode::from(2),
    }
}
