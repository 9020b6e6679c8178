//! The progress of a review, in words and on a terminal.

use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

use design_review::{Fixing, Report, Review};

use crate::command::output::note;

/// The least time between two reports of progress.
const INTERVAL: Duration = Duration::from_millis(200);
/// The time after which a person is told why it takes long.
const PATIENCE: Duration = Duration::from_secs(10);
/// The width of the status line, which must not wrap.
const COLUMNS: usize = 56;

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

/// A line on standard error that overwrites itself, and is erased at the end.
pub struct StatusLine {
    hint_at: Option<Instant>,
}

impl StatusLine {
    /// A watcher that never stops the work. It shows the progress only on a terminal.
    pub fn watch(is_wanted: bool) -> impl FnMut(&str) -> bool {
        let mut line = (is_wanted && io::stderr().is_terminal())
            .then(|| StatusLine { hint_at: Some(Instant::now() + PATIENCE) });
        move |words| {
            if let Some(line) = &mut line {
                line.show(words);
            }
            false
        }
    }

    fn show(&mut self, words: &str) {
        if self.hint_at.take_if(|at| Instant::now() >= *at).is_some() {
            note("A very heavy design takes minutes: it is simulated whole, request by request.");
        }
        overwrite(words);
    }
}

impl Drop for StatusLine {
    fn drop(&mut self) {
        overwrite("");
    }
}

fn overwrite(words: &str) {
    // The terminal may be gone.
    let _ = io::stderr().write_all(format!("{words:COLUMNS$}\r").as_bytes());
}
