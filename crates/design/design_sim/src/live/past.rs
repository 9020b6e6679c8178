//! The past of an endless run in bounded memory: samples for its charts, and checkpoints to replay from.

use super::Moment;
use crate::gauges::WINDOW;
use crate::gauges::timeline::Sample;
use crate::plan::{Plan, nanos};
use kernel::Span;
use std::rc::Rc;

/// The samples of the last five minutes stay as they are. The older ones are merged to at most about as many.
const FINE_SAMPLES: usize = 600;
pub const SAMPLES_MAX: usize = 1_300;

const CHECKPOINT_PERIOD: u64 = nanos(Span::secs(5));
pub const CHECKPOINTS_MAX: usize = 32;
/// The estimated bytes that are copied within a few milliseconds. A larger state is copied once a minute.
const QUICK_BYTES: u64 = 12_000_000;
const MINUTE: u64 = nanos(Span::secs(60));
/// The most bytes of one checkpoint, whose copy then takes about a frame, and of all.
const BYTES_EACH_MAX: u64 = 32_000_000;
const BYTES_MAX: u64 = 128_000_000;

#[derive(Default)]
pub struct Past {
    pub samples: Vec<Rc<Sample>>,
    /// The oldest first, each with its bytes.
    pub checkpoints: Vec<(Moment, u64)>,
}

impl Past {
    pub fn forget_after(&mut self, at: u64) {
        while self.samples.pop_if(|last| last.end > at).is_some() {}
        while self.checkpoints.pop_if(|last| last.0.now > at).is_some() {}
    }

    pub fn add_sample(&mut self, sample: Rc<Sample>) {
        self.samples.push(sample);
        if self.samples.len() <= SAMPLES_MAX {
            return;
        }
        let fine = self.samples.split_off(self.samples.len() - FINE_SAMPLES);
        let windows = (fine[0].end / nanos(WINDOW)).div_ceil(FINE_SAMPLES as u64);
        let interval = windows.next_power_of_two() * nanos(WINDOW);
        for mut sample in std::mem::take(&mut self.samples) {
            let nth = sample.end.div_ceil(interval);
            if let Some(earlier) = self.samples.pop_if(|last| last.end.div_ceil(interval) == nth) {
                Rc::make_mut(&mut sample)
                    .absorb(&earlier, self.samples.last().map_or(0, |it| it.end));
            }
            self.samples.push(sample);
        }
        self.samples.extend(fine);
    }

    /// The last checkpoint that is not after an instant.
    pub fn checkpoint(&self, at: u64) -> Option<&Moment> {
        self.checkpoints.iter().map(|it| &it.0).rfind(|moment| moment.now <= at)
    }

    /// Keeps a copy of a moment, if one is due. Checkpoints thin out with their distance from it.
    pub fn offer(&mut self, moment: &Moment, plan: &Plan) {
        let now = moment.now;
        if !now.is_multiple_of(CHECKPOINT_PERIOD)
            || self.checkpoint(now).is_some_and(|it| it.now == now)
        {
            return;
        }
        let (bytes, all) = (moment.state.bytes(plan), &mut self.checkpoints);
        if bytes > BYTES_EACH_MAX || bytes > QUICK_BYTES && !now.is_multiple_of(MINUTE) {
            return;
        }
        all.insert(all.partition_point(|it| it.0.now < now), (moment.clone(), bytes));
        while all.len() > CHECKPOINTS_MAX || all.iter().map(|it| it.1).sum::<u64>() > BYTES_MAX {
            let at = |nth: usize| all.get(nth).map_or(0, |it| it.0.now);
            let gap_without = |&nth: &usize| {
                (at(nth + 1) - at(nth.wrapping_sub(1))) * 1_000
                    / (at(nth).abs_diff(now) + CHECKPOINT_PERIOD)
            };
            all.remove((0..all.len() - 1).min_by_key(gap_without).unwrap_or(0));
        }
    }
}
