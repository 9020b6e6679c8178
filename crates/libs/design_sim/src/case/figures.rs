//! The figures that sum up an incident.

use super::{Case, Ending, SECOND};
use crate::gauges::recovery;
use crate::gauges::timeline::Quantity;

/// The seconds over which a figure is averaged.
const STRETCH: u32 = 6;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    pub label: &'static str,
    pub before: String,
    pub after: String,
}

impl Ending {
    /// The mean of a chart just before a second. It is NaN where the chart has a gap.
    pub(super) fn mean(&self, quantity: Quantity, second: u32) -> f64 {
        let end = u64::from(second) * SECOND;
        let samples = self.timeline.samples.iter().rev().filter(|sample| sample.end <= end);
        let count = (u64::from(STRETCH) * SECOND).div_ceil(self.timeline.interval) as usize;
        let values =
            samples.take(count).map(|sample| quantity.of(sample)).filter(|value| !value.is_nan());
        let (sum, count) =
            values.fold((0.0, 0.0), |(sum, count), value| (sum + value, count + 1.0));
        sum / count
    }
}

impl Case {
    /// The seconds from the trigger until the system stayed well, as the SLO counts them.
    pub fn time_to_recover(&self, ending: &Ending) -> Option<u32> {
        Some(ending.well_at?.saturating_sub((recovery::origin(&self.model.plan) / SECOND) as u32))
    }

    /// The system at the alert and at the end. A figure is left out if it is the same, or missing once.
    pub fn before_and_after(&self, ending: &Ending) -> Vec<Figure> {
        let quantities = [
            ("Availability", Quantity::Answered),
            ("Throughput", Quantity::Answers),
            ("p99 latency", Quantity::P99(None)),
            ("Consumer lag", Quantity::OldestJob),
        ];
        let figure = |(label, quantity): (_, Quantity)| {
            let means = [self.alert, self.seconds()].map(|second| ending.mean(quantity, second));
            let [before, after] = means.map(|mean| quantity.write(mean));
            // Only answers have a latency, so the few quick ones of an outage can look better than all.
            let misleads = quantity == Quantity::P99(None) && means[0] < means[1];
            (before != after && !misleads && !means.iter().any(|mean| mean.is_nan()))
                .then_some(Figure { label, before, after })
        };
        quantities.into_iter().filter_map(figure).collect()
    }
}
