//! The network link of a machine, which its transfers share: processor sharing, with a top speed for each.
//!
//! All transfers get the same rate. One whose top speed is lower leaves the rest to the others: max-min fairness.

use super::call::CallId;
use std::collections::VecDeque;

/// Bytes are counted in billionths, so that bytes a second times nanoseconds is exact.
const BYTE: u128 = 1_000_000_000;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Link {
    /// The instant up to which bytes have moved.
    now: u64,
    /// The instant at which the next transfer ends.
    pub due: Option<u64>,
    /// The slowest first.
    classes: Vec<Class>,
}

/// The transfers of one top speed. All have the same rate, so one counter moves them all.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Class {
    speed: u64,
    rate: u64,
    counter: u128,
    /// Each transfer, behind the count at which it ends. The next to end is the first.
    ends: VecDeque<(u128, CallId)>,
}

impl Link {
    pub fn transfers(&self) -> usize {
        self.classes.iter().map(|class| class.ends.len()).sum()
    }

    /// Moves bytes up to an instant, and returns their number. That must come before each change.
    pub fn advance(&mut self, now: u64) -> u64 {
        let time = u128::from(now - std::mem::replace(&mut self.now, now));
        let moved = self.classes.iter_mut().map(|class| {
            class.counter += time * u128::from(class.rate);
            time * u128::from(class.rate) * class.ends.len() as u128
        });
        (moved.sum::<u128>() / BYTE) as u64
    }

    pub fn start(&mut self, call: CallId, bytes: u64, speed: u64) {
        let at = self.classes.partition_point(|class| class.speed < speed);
        if self.classes.get(at).is_none_or(|class| class.speed != speed) {
            self.classes.insert(at, Class { speed, ..Class::default() });
        }
        let class = &mut self.classes[at];
        let end = class.counter + u128::from(bytes) * BYTE;
        class.ends.insert(class.ends.partition_point(|other| other.0 <= end), (end, call));
    }

    /// Lets a transfer end at once.
    pub fn abort(&mut self, call: CallId) {
        for class in &mut self.classes {
            if let Some(at) = class.ends.iter().position(|it| it.1 == call) {
                class.ends.remove(at);
                class.ends.push_front((0, call));
            }
        }
    }

    /// Removes a transfer that has ended.
    pub fn take_ended(&mut self) -> Option<CallId> {
        let ended = |class: &mut Class| class.ends.pop_front_if(|it| it.0 <= class.counter);
        self.classes.iter_mut().find_map(ended).map(|(_, call)| call)
    }

    /// Divides the bandwidth among the transfers. That must follow each change.
    pub fn share(&mut self, bandwidth: u64) {
        let (mut left, mut transfers) = (bandwidth, self.transfers() as u64);
        let times = self.classes.iter_mut().filter_map(|class| {
            let (end, count) = (class.ends.front()?.0, class.ends.len() as u64);
            class.rate = class.speed.min(left / transfers).max(1);
            (left, transfers) = (left.saturating_sub(class.rate * count), transfers - count);
            Some(end.saturating_sub(class.counter).div_ceil(class.rate.into()))
        });
        self.due = times.min().map(|time| self.now + time.min((u64::MAX / 2).into()) as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The second at which each transfer ends, on a link of 100 bytes a second.
    fn ends(transfers: &[(u64, u64)]) -> Vec<(CallId, f64)> {
        let mut link = Link::default();
        (0..).zip(transfers).for_each(|(call, (bytes, speed))| link.start(call, *bytes, *speed));
        let next = || {
            link.share(100);
            link.advance(link.due?);
            Some((link.take_ended()?, link.now as f64 / 1e9))
        };
        std::iter::from_fn(next).collect()
    }

    #[test]
    fn transfers_share_equally_and_a_slow_one_leaves_the_rest_to_the_others() {
        assert_eq!(ends(&[(300, 100), (100, 100)]), [(1, 2.0), (0, 4.0)]);
        assert_eq!(ends(&[(100, 10), (90, 100), (180, 100)]), [(1, 2.0), (2, 3.0), (0, 10.0)]);
    }
}
