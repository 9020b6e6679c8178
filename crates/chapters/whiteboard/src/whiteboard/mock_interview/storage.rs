//! The attempts that the browser keeps, one for each problem.
//!
//! A short status stands beside each, so that the list of problems needs no code of the interview.

use design_interview::attempt::{Attempt, Step};
use design_interview::report::summary;
use lab_kit::web::browser::local_storage;

const ATTEMPT: &str = "faultline.interview.";
const STATUS: &str = "faultline.interview-status.";
const LATEST: &str = "faultline.interview-latest";

fn stored(prefix: &str, problem: &str) -> Option<String> {
    local_storage()?.get_item(&[prefix, problem].concat()).ok()?
}

/// How the attempt at a problem stands.
pub struct Status {
    pub is_done: bool,
    /// Whether the candidate has worked on it last.
    pub is_latest: bool,
    pub summary: String,
}

impl Status {
    pub fn of(problem: &str) -> Option<Status> {
        let text = stored(STATUS, problem)?;
        let (state, summary) = text.split_once(' ')?;
        let is_latest = stored(LATEST, "").as_deref() == Some(problem);
        Some(Status { is_done: state == "done", is_latest, summary: summary.to_owned() })
    }
}

/// The stored attempt at one problem.
#[derive(Default)]
pub struct Store {
    /// The text that this tab has last read or written.
    known: Option<String>,
    pub has_failed: bool,
}

impl Store {
    /// The stored attempt, if this tab has not seen it yet. Another tab may have gone on with it.
    pub fn load_if_changed(&mut self, problem: &str) -> Option<Result<Attempt, &'static str>> {
        let text = stored(ATTEMPT, problem).filter(|text| self.known.as_ref() != Some(text))?;
        Some(Attempt::read(self.known.insert(text)))
    }

    pub fn save(&mut self, problem: &str, attempt: &Attempt) {
        let set = |prefix: &str, name: &str, text: &str| {
            local_storage()
                .is_some_and(|storage| storage.set_item(&[prefix, name].concat(), text).is_ok())
        };
        let text = attempt.write();
        self.has_failed = !set(ATTEMPT, problem, &text);
        if !self.has_failed {
            self.known = Some(text);
            let state = if attempt.step == Step::Report { "done " } else { "open " };
            set(STATUS, problem, &[state, &summary(attempt)].concat());
            set(LATEST, "", problem);
        }
    }
}
