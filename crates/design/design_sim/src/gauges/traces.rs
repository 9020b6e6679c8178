//! The memory of the traces of all open requests.
//!
//! A full queue keeps 200,000 requests open, and only a few of them become evidence. So at a limit, most lose their bars.

use crate::system::observer::Request;
use crate::system::slab::Slab;
use crate::system::trace::Trace;
use kernel::{order, rng};

/// The most bars for which all open requests have room, and the bytes of one.
pub(crate) const BARS_MAX: usize = 400_000;
pub(crate) const BAR: u64 = 112;

/// The number of bars for which open requests have room.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct OpenBars(pub usize);

impl OpenBars {
    /// Lets `note` add to a trace, and counts the room that this takes.
    #[inline]
    pub fn count(&mut self, trace: &mut Trace, note: impl FnOnce(&mut Trace)) {
        let before = trace.bars.capacity();
        note(trace);
        self.0 += trace.bars.capacity() - before;
    }

    /// A request is settled.
    #[inline]
    pub fn release(&mut self, trace: &Trace) {
        self.0 = self.0.saturating_sub(trace.bars.capacity());
    }

    #[inline]
    pub fn keep_limit(&mut self, requests: &mut Slab<Request>) {
        if self.0 > BARS_MAX {
            self.cut(requests, BARS_MAX / 16);
        }
    }

    /// Cuts all traces but those of four groups, each of which keeps so many bars. The oldest requests show the
    /// consumer lag, the newest will mostly end soon, some have done harm, and a sample stands for the rest.
    #[cold]
    pub fn cut(&mut self, requests: &mut Slab<Request>, bars: usize) {
        let ranks: [fn(&Trace) -> u32; 4] = [
            |trace| trace.number,
            |trace| !trace.number,
            |trace| trace.number | u32::from(!shows_harm(trace)) << 31,
            |trace| rng::mix(trace.number.into()) as u32,
        ];
        let whole =
            requests.select(|request| !request.trace.0.is_cut || shows_harm(&request.trace.0));
        let mut is_kept = vec![false; requests.peak()];
        for rank in ranks {
            let ranked = |id: &u32| u64::from(rank(&requests[*id].trace.0)) << 32 | u64::from(*id);
            let (mut all, mut left) = (Vec::from_iter(whole.iter().map(ranked)), bars);
            order::numbers(&mut all);
            for id in all.into_iter().map(|ranked| ranked as u32) {
                let Some(rest) = left.checked_sub(requests[id].trace.0.bars.capacity()) else {
                    break;
                };
                (left, is_kept[id as usize]) = (rest, true);
            }
        }
        self.0 = 0;
        for id in requests.select(|request| request.trace.0.bars.capacity() > 0) {
            let trace = &mut requests[id].trace.0;
            if !is_kept[id as usize] {
                trace.is_cut |= !std::mem::take(&mut trace.bars).is_empty();
            }
            self.0 += trace.bars.capacity();
        }
    }
}

fn shows_harm(trace: &Trace) -> bool {
    let step = trace.duplicated.or(trace.own_stale).or(trace.lost_update).or(trace.dead_letter);
    step.is_some() || trace.stale.or(trace.throttled).is_some() || trace.late.is_some()
}

/// Whether a trace should be the evidence in place of the `kept` one. A whole trace is better than one that was cut.
/// Between equals, it replaces the other if it `is_due`.
#[inline]
pub(super) fn replaces(trace: &Trace, kept: Option<&Trace>, is_due: bool) -> bool {
    kept.is_none_or(|kept| if kept.is_cut == trace.is_cut { is_due } else { kept.is_cut })
}
