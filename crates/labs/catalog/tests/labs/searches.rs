//! Finished searches, which the tests of one process share.

use kernel::link;
use lab_kit::Entry;
use lab_kit::check::findings::{Findings, From, Order};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The latest findings of a search, and its limit of states.
type Slot = Arc<Mutex<Option<(u64, Findings)>>>;

/// The findings of a search from the start, of the lab or of its small system.
pub fn finished(entry: &'static Entry, order: &Order, is_small: bool) -> Result<Findings, String> {
    static SLOTS: Mutex<BTreeMap<String, Slot>> = Mutex::new(BTreeMap::new());
    let key = key(entry, order, is_small)?;
    let slot = SLOTS.lock().unwrap().entry(key).or_default().clone();
    let mut slot = slot.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some((states, findings)) = &*slot {
        // A limit that a search has not reached makes no difference.
        if *states == order.states || findings.count.distinct < order.states.min(*states) {
            return Ok(findings.clone());
        }
    }
    let mut job = labs::search::of(entry, order, None, is_small)?;
    while job.advance(1 << 12) {}
    Ok(slot.insert((order.states, job.findings(0))).1.clone())
}

/// All that a search from the start depends on, but its limit of states.
fn key(entry: &Entry, order: &Order, is_small: bool) -> Result<String, String> {
    assert_eq!(order.from, From::Start);
    let link = link::read(entry.params, entry.version, &order.link);
    let mut recipe = link.map_err(|why| why.to_string())?.recipe;
    if let Some(small) = entry.check.small.filter(|_| is_small) {
        small.turn(entry, &mut recipe.params);
    }
    let rest = Order { link: String::new(), states: 0, ..order.clone() };
    Ok(format!("{:?}", (recipe.params, recipe.seed, is_small, rest)))
}
