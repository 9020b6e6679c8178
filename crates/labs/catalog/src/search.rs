//! Model checking of a lab of the list. The kit does the work; this adds what depends on a lab's role.

use crate::roles::{self, Role};
use kernel::LawInfo;
use lab_kit::check::findings::{Findings, Order, Verdict};
use lab_kit::check::job::{self, Job};
use lab_kit::{Data, Entry};

/// Begins a search. `data` is the file that the run was made with.
///
/// # Errors
/// When the order names no lab, property or run, or a file that is not given.
pub fn begin(order: &Order, data: Option<&Data>) -> Result<Job, String> {
    of(listed(order)?, order, data, false)
}

/// Begins a search from the start of the lab's small system, where it has one.
///
/// # Errors
/// As [`begin`].
pub fn begin_small(order: &Order) -> Result<Job, String> {
    of(listed(order)?, order, None, true)
}

/// Begins the search of a lab that need not be in the list.
///
/// # Errors
/// As [`begin`].
pub fn of(
    entry: &'static Entry,
    order: &Order,
    data: Option<&Data>,
    is_small: bool,
) -> Result<Job, String> {
    let job = Job::of(entry, order, data, is_small)?;
    #[cfg(feature = "all-labs")]
    if roles::has(entry.card.slug, Role::CodeJudge) {
        return Ok(
            job.of_script(|recipe| labs_own_protocol::verdict::is_uncontested(&recipe.params))
        );
    }
    Ok(job)
}

fn listed(order: &Order) -> Result<&'static Entry, String> {
    crate::find(&order.slug).ok_or_else(|| format!("there is no lab “{}”", order.slug))
}

/// What a search has shown as a whole. Where it broke no law, the [prices](lab_kit::check::Price) that it saw follow,
/// each with the lab's warning in the state that shows it.
pub fn headline(entry: &Entry, laws: &[LawInfo], findings: &Findings) -> String {
    let is_open_script =
        findings.verdict() == Verdict::Unfinished && roles::has(entry.card.slug, Role::CodeJudge);
    [if is_open_script { "No bug found. " } else { "" }, &job::headline(entry, laws, findings)]
        .concat()
}
