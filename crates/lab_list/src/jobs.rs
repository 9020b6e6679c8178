//! The kit's search for a lab of the list. [`crate::search::Job`] is its released form.

use lab_kit::check::findings::Order;
use lab_kit::check::job::Job;
use lab_kit::{Data, Entry};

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
    #[cfg(feature = "all-labs")]
    if crate::roles::has(entry.card.slug, lab_kit::Role::CodeJudge) {
        return Ok(
            job.of_script(|recipe| labs_own_protocol::verdict::is_uncontested(&recipe.knobs))
        );
    }
    Ok(job)
}

fn listed(order: &Order) -> Result<&'static Entry, String> {
    crate::find(&order.slug).ok_or_else(|| format!("there is no lab “{}”", order.slug))
}
