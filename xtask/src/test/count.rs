//! Counting test cases in what the runners print, and naming those that failed or were slow.

use std::cmp::Reverse;
use std::fmt;
use std::ops::AddAssign;
use std::time::Duration;

/// How many cases passed, failed and were skipped.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Counts {
    /// Cases that ran and held.
    pub passed: u64,
    /// Cases that ran and did not hold.
    pub failed: u64,
    /// Cases that did not run.
    pub skipped: u64,
    /// The names of those that failed, where the runner tells them.
    pub failures: Vec<String>,
    /// What else the summary says, such as which cases were skipped.
    pub notes: Vec<String>,
    /// How long each case that passed took, with its name. Where the runner does not tell that, the whole program's time.
    pub times: Vec<(Duration, String)>,
}

impl Counts {
    /// One case that held.
    pub const PASSED: Self = Self::of(1, 0, 0);

    /// One case that did not hold.
    pub const FAILED: Self = Self::of(0, 1, 0);

    /// One case that did not run.
    pub const SKIPPED: Self = Self::of(0, 0, 1);

    const fn of(passed: u64, failed: u64, skipped: u64) -> Self {
        Self { passed, failed, skipped, failures: Vec::new(), notes: Vec::new(), times: Vec::new() }
    }

    /// One case that did not hold, by its name.
    pub fn failed(name: &str) -> Self {
        Self { failures: vec![name.to_owned()], ..Self::FAILED }
    }

    /// One case that did not run, by its name and the reason.
    pub fn skipped(what: &str) -> Self {
        Self { notes: vec![format!("skipped: {what}")], ..Self::SKIPPED }
    }

    /// A line for each of the slowest cases.
    pub fn slowest(&self, count: usize) -> String {
        let mut times: Vec<_> = self.times.iter().collect();
        times.sort_by_key(|(took, _)| Reverse(*took));
        let line =
            |(took, name): &(Duration, String)| format!("{:>7.1} s  {name}\n", took.as_secs_f64());
        times.into_iter().take(count).map(line).collect()
    }

    fn note_time(&mut self, seconds: Option<f64>, name: &str) {
        let took = seconds.and_then(|seconds| Duration::try_from_secs_f64(seconds).ok());
        self.times.extend(took.map(|took| (took, name.to_owned())));
    }
}

impl AddAssign for Counts {
    fn add_assign(&mut self, other: Self) {
        self.passed += other.passed;
        self.failed += other.failed;
        self.skipped += other.skipped;
        self.failures.extend(other.failures);
        self.notes.extend(other.notes);
        self.times.extend(other.times);
    }
}

impl fmt::Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { passed, failed, skipped, .. } = self;
        write!(f, "{passed} passed, {failed} failed, {skipped} skipped")
    }
}

/// Sums the lines `test result: …` that cargo's runner and wasm-bindgen's print, and takes the
/// names from the lines `test … ... FAILED`.
pub fn in_cargo_output(text: &str) -> Counts {
    let mut counts = Counts::default();
    for line in text.lines() {
        if let Some((_, result)) = line.split_once("test result: ") {
            counts.passed += number_before(result, " passed");
            counts.failed += number_before(result, " failed");
            counts.skipped += number_before(result, " ignored");
        } else if let Some((name, verdict)) =
            line.strip_prefix("test ").and_then(|case| case.split_once(" ... "))
            && verdict.starts_with("FAIL")
        {
            counts.failures.push(name.trim_end().to_owned());
        }
    }
    counts
}

/// Sums the lines that Node's runner ends with, such as `# pass 3` or `ℹ pass 3`, and takes the
/// names from the list of failures below them: `test at FILE:LINE:COLUMN`, then `✖ NAME (TIME)`.
pub fn in_node_output(text: &str) -> Counts {
    let mut counts = Counts::default();
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        if let Some(place) = line.strip_prefix("test at ") {
            let case = lines.next().unwrap_or_default().trim_start_matches("✖ ");
            let name = case.rsplit_once(" (").map_or(case, |(name, _)| name);
            counts.failures.push(format!("{place} {name}"));
            continue;
        }
        if let Some((name, time)) =
            line.trim_start().strip_prefix("✔ ").and_then(|case| case.rsplit_once(" ("))
        {
            let ms = time.trim_end_matches("ms)").parse::<f64>().ok();
            counts.note_time(ms.map(|ms| ms / 1000.0), name);
        }
        let words: Vec<&str> = line.split_whitespace().collect();
        let ["#" | "ℹ", kind, number] = words[..] else {
            continue;
        };
        let Ok(number) = number.parse::<u64>() else {
            continue;
        };
        match kind {
            "pass" => counts.passed += number,
            "fail" | "cancelled" => counts.failed += number,
            "skipped" | "todo" => counts.skipped += number,
            _ => {}
        }
    }
    counts
}

/// The number that stands right before a word.
fn number_before(text: &str, word: &str) -> u64 {
    text.split_once(word)
        .and_then(|(before, _)| before.rsplit([' ', ';']).next())
        .and_then(|number| number.parse().ok())
        .unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_of_several_runners_are_summed_and_failures_named() {
        let text = "\
            test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 3 filtered out; finished in 0.02s\n\
            test room::keeps_order ... ok\n\
            test room::loses_nothing ... FAILED\n\
            test page::opens ... FAIL\n\
            test result: FAILED. 3 passed; 2 failed; 0 ignored; 0 filtered out; finished in 0.10s\n";
        let failures = vec!["room::loses_nothing".to_owned(), "page::opens".to_owned()];
        let expected = Counts { passed: 15, failed: 2, skipped: 1, failures, ..Counts::default() };
        assert_eq!(in_cargo_output(text), expected);
    }

    #[test]
    fn both_reporters_of_node_are_read() {
        for sign in ["#", "ℹ"] {
            let text = format!("{sign} tests 6\n{sign} pass 4\n{sign} fail 1\n{sign} skipped 1\n");
            let expected = Counts { passed: 4, failed: 1, skipped: 1, ..Counts::default() };
            assert_eq!(in_node_output(&text), expected);
        }
    }

    #[test]
    fn failures_of_node_are_named_with_their_places() {
        let text = "\
            ✖ opens (a lab) (1.5ms)\n\
            ℹ pass 4\n\
            ℹ fail 1\n\
            \n\
            ✖ failing tests:\n\
            \n\
            test at tests/e2e/lab.test.mjs:12:3\n\
            ✖ opens (a lab) (1.5ms)\n\
              'test failed'\n";
        let failures = vec!["tests/e2e/lab.test.mjs:12:3 opens (a lab)".to_owned()];
        let expected = Counts { passed: 4, failed: 1, skipped: 0, failures, ..Counts::default() };
        assert_eq!(in_node_output(text), expected);
    }

    #[test]
    fn the_slowest_cases_are_named() {
        let mut counts = in_node_output("  ✔ quick (100ms)\n  ✔ server slow (12300ms)\n");
        counts += in_node_output("  ✔ opens (a lab) (2500.5ms)\n");
        assert_eq!(counts.slowest(2), "   12.3 s  server slow\n    2.5 s  opens (a lab)\n");
    }

    #[test]
    fn the_last_line_is_a_plain_count() {
        let mut counts = Counts::PASSED;
        counts += Counts::FAILED;
        counts += Counts::SKIPPED;
        assert_eq!(counts.to_string(), "1 passed, 1 failed, 1 skipped");
    }
}
