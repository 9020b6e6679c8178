//! The set-up of a test run. It works while the first stages run, and each stage waits for its own tools only.

use std::sync::mpsc::{self, Receiver};
use std::thread::Scope;

use anyhow::Result;

use super::{Need, announcement, apt};
use crate::parts::timed;
use crate::project::Project;
use crate::run;

/// A need whose steps have ended. With it stands why no stage can do without it, if a step has failed.
type Ended = (Need, Option<String>);

/// The steps that are under way.
pub struct Background {
    ends: Receiver<Ended>,
    ended: Vec<Ended>,
}

impl Background {
    /// Lists what is missing, and begins to get it in the order of the needs.
    pub fn start<'scope, 'env>(
        scope: &'scope Scope<'scope, 'env>,
        project: &'env Project,
        needs: &[Need],
    ) -> Result<Self> {
        let (mut ended, mut left) = (Vec::new(), Vec::new());
        for &need in needs {
            match need.missing(project)? {
                steps if steps.is_empty() => ended.push((need, None)),
                steps => left.push((need, steps)),
            }
        }
        print!("{}", announcement(left.iter().flat_map(|(_, steps)| steps), apt::is_root()));
        let (end, ends) = mpsc::channel();
        scope.spawn(move || {
            for (need, steps) in left {
                let mut lack = None;
                for step in steps {
                    let name = step.name();
                    match timed(name, || run::quietly(&step.install)) {
                        Ok(()) => println!("Set-up: got {name}."),
                        Err(error) => {
                            println!("Set-up: did not get {name}: {error:#}");
                            lack = lack.or((!step.optional).then(|| format!("it needs {name}")));
                        }
                    }
                }
                if end.send((need, lack)).is_err() {
                    return;
                }
            }
        });
        Ok(Self { ends, ended })
    }

    /// Whether the steps for these needs have ended.
    pub fn has_ended(&mut self, needs: &[Need]) -> bool {
        self.ended.extend(self.ends.try_iter());
        needs.iter().all(|need| self.ended.iter().any(|(ended, _)| ended == need))
    }

    /// Waits for the steps of these needs, and returns the reason if the work cannot go on.
    pub fn wait_for(&mut self, needs: &[Need]) -> Option<String> {
        if !self.has_ended(needs) {
            println!("   Waiting for the set-up.");
        }
        while !self.has_ended(needs) {
            let Ok(ended) = self.ends.recv() else {
                return Some("the set-up broke off".to_owned());
            };
            self.ended.push(ended);
        }
        let wanted = self.ended.iter().filter(|(need, _)| needs.contains(need));
        wanted.filter_map(|(_, lack)| lack.clone()).next()
    }
}
