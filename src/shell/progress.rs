//! What a learner has done in a lab. The browser keeps it as words between spaces: `story try-2 task-blocked`.

use crate::shell::browser;

/// The story was followed to its end.
pub const STORY: &str = "story";
/// The steps of *Play* were taken.
pub const STEPS: [&str; 4] = ["used", "broken", "fixed", "proved"];
/// Before the key of a challenge that was solved.
pub const TASK: &str = "task-";

/// What a learner has done in one lab.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Progress(String);

fn key(slug: &str) -> String {
    ["faultline.progress.", slug].concat()
}

impl Progress {
    /// What the browser has kept.
    pub fn of(slug: &str) -> Progress {
        Progress(browser::stored(&key(slug)).unwrap_or_default())
    }

    /// Whether this was done.
    pub fn has(&self, what: &str) -> bool {
        self.0.split(' ').any(|done| done == what)
    }

    /// Whether the lab counts on the path: after the last step of *Play*, or after its story.
    pub fn is_complete(&self) -> bool {
        self.has(STORY) || self.has(STEPS[3])
    }

    /// How many challenges were solved.
    pub fn solved(&self) -> usize {
        self.0.split(' ').filter(|done| done.starts_with(TASK)).count()
    }

    /// Notes that this was done. What another tab has noted meanwhile stays.
    pub fn note(&mut self, slug: &str, what: &str) {
        if self.has(what) {
            return;
        }
        for done in Progress::of(slug).0.split(' ').chain([what]) {
            if !self.has(done) {
                self.0 = [&self.0, " ", done].concat();
            }
        }
        browser::store(&key(slug), Some(self.0.trim_ascii()));
    }
}
