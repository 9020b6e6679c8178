//! The progress of a review in words.

use std::time::{Duration, Instant};

use command_kit::status_line::StatusLine;
use design_review::{Fixing, Report, Review};

/// The least time between two reports of progress.
const INTERVAL: Duration = Duration::from_millis(200);

/// A watcher that shows the progress on a terminal.
pub fn on_terminal(is_wanted: bool) -> impl FnMut(&str) -> bool {
    let hint = "A very heavy design takes minutes: it is simulated whole, request by request.";
    StatusLine::watch(is_wanted, Some(hint))
}

/// A watcher of a review and its number of applied fixes, which asks `watch` a few times a second.
pub fn in_words(mut watch: impl FnMut(&str) -> bool) -> impl FnMut(&Review, usize) -> bool {
    let mut due = Instant::now();
    move |review, applied| {
        if Instant::now() < due {
            return false;
        }
        due = Instant::now() + INTERVAL;
        let applied = if applied == 0 { String::new() } else { format!(", {applied} applied") };
        watch(&(stage(&review.report()) + &applied))
    }
}

fn stage(report: &Report) -> String {
    let (Report { tried, experiments, findings, .. }, found) = (report, report.findings.len());
    let searched = findings.iter().filter(|finding| finding.fix != Fixing::Searching).count();
    if *experiments == 0 {
        "Running the design under its own load".to_owned()
    } else if tried < experiments {
        format!("Experiments: {tried} of {experiments}, findings: {found}")
    } else if searched < found {
        format!("Searching for fixes: {searched} of {found}")
    } else {
        "Measuring the capacity".to_owned()
    }
}
