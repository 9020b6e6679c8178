//! The kit's search for a lab of the list. [`crate::search::Job`] is its released form.

use lab_kit::check::findings::Order;
use lab_kit::check::job::Job;
use lab_kit::{Data, Entry};
use labs_own_protocol::verdict::is_uncontested;

use crate::roles::{self, Role};

pub fn begin(order: &Order, data: Option<&Data>) -> Result<Job, String> {
    of(listed(order)?, order, data, false)
}

pub fn begin_small(order: &Order) -> Result<Job, String> {
    of(listed(order)?, order, None, true)
}

pub(crate) fn of(
    entry: &'static Entry,
    order: &Order,
    data: Option<&Data>,
    is_small: bool,
) -> Result<Job, String> {
    let job = Job::of(entry, order, data, is_small)?;
    let runs_scripts = roles::has(entry.card.slug, Role::CodeJudge);
    Ok(if runs_scripts { job.of_script(|recipe| is_uncontested(&recipe.knobs)) } else { job })
}

fn listed(order: &Order) -> Result<&'static Entry, String> {
    crate::find(&order.slug).ok_or_else(|| format!("there is no lab “{}”", order.slug))
}
