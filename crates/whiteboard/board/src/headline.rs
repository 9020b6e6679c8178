//! The line above the diagram. An overload and its recovery look alike for a long time, so it says which this is.

use design_sim::case::SECOND;
use design_sim::gauges::timeline::Quantity;
use design_sim::live::Live;
use design_sim::plan::PartId;
use kernel::Tone;
use whiteboard_picture::headline::Headline;

/// A queue drains if it has shrunk in each of so many seconds.
const TREND_SECONDS: u64 = 3;

pub fn headline(live: &Live) -> Headline {
    let (model, gauges) = (live.model(), &live.state().gauges.0);
    let mut headline = Headline::of_present(model, live.state());
    let overloaded = gauges.bottleneck.filter(|_| headline.tone == Tone::Lost);
    let Some(part) = overloaded.map(|bottleneck| bottleneck.part) else { return headline };
    let calls = gauges.reading.of_ops(|op| model.plan.op(op).part == part);
    if is_draining(live, part) {
        headline.text = format!("The queue of {} is draining", model.part_name(part));
        headline.tone = Tone::Wait;
    } else if 3 * calls.in_retries > calls.sent {
        headline.text += ", and retries add to its load";
    }
    headline
}

fn is_draining(live: &Live, part: PartId) -> bool {
    let depth = |seconds_ago: u64| {
        let at = live.now().saturating_sub(seconds_ago * SECOND);
        let sample = live.samples().iter().rfind(|sample| sample.end <= at);
        sample.map_or(0.0, |sample| Quantity::Waiting(Some(part)).of(sample))
    };
    (0..TREND_SECONDS).all(|ago| depth(ago) < depth(ago + 1))
}

#[cfg(test)]
mod tests {
    use super::*;
    use labs_whiteboard::internal::TEMPLATES;

    fn after(live: &mut Live, seconds: u64) -> String {
        live.seek(live.now() + seconds * SECOND);
        while live.has_work() {
            live.step();
        }
        headline(live).text
    }

    #[test]
    fn the_retry_storm_names_its_retries_and_then_its_recovery() {
        let live = &mut Live::new(TEMPLATES[2], 1).unwrap();
        assert_eq!(after(live, 5), "");
        live.set_load(500);
        after(live, 2);
        live.set_load(100);
        after(live, 10);
        for _ in 0..30 {
            assert_eq!(after(live, 1), "db cannot keep up, and retries add to its load");
        }
        live.edit(&TEMPLATES[2].replace(" retries 2", "")).unwrap();
        assert_eq!(after(live, 6), "The queue of db is draining");
        assert_eq!(after(live, 60), "");
    }
}
