//! The progress of long work on a terminal.

use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

use crate::output::note;

/// The time after which a person is told why it takes long.
const PATIENCE: Duration = Duration::from_secs(10);
/// The width of the status line, which must not wrap.
const COLUMNS: usize = 56;

/// A line on standard error that overwrites itself, and is erased at the end.
pub struct StatusLine {
    began: Instant,
    /// The reason why the work takes long, until it is printed.
    hint: Option<&'static str>,
}

impl StatusLine {
    /// A watcher that never stops the work. It shows the progress only on a terminal.
    pub fn watch(is_wanted: bool, hint: Option<&'static str>) -> impl FnMut(&str) -> bool {
        let mut line = (is_wanted && io::stderr().is_terminal())
            .then(|| StatusLine { began: Instant::now(), hint });
        move |words| {
            if let Some(line) = &mut line {
                line.show(words);
            }
            false
        }
    }

    fn show(&mut self, words: &str) {
        if let Some(hint) = self.hint.take_if(|_| self.began.elapsed() >= PATIENCE) {
            note(hint);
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
