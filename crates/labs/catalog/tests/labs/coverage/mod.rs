//! No proof is empty: every mistake is caught, every law can be broken, and every situation is seen.

mod exceptions;
pub mod laws;
pub mod mistakes;

use kernel::{Recipe, Run, Time, link};
use lab_kit::check::findings::{Findings, Order};
use lab_kit::check::scope::{Scope, default_limits};
use lab_kit::{Entry, Preset};

/// A search with the limits that the page proposes.
#[derive(Clone, PartialEq)]
struct Search {
    order: Order,
    is_small: bool,
}

impl Search {
    /// The search of these parameter values, or of the small system where they are too large.
    fn new(entry: &Entry, mut params: Vec<i64>, preset: Option<&str>, states: u64) -> Search {
        let small = entry.check.small.filter(|small| small.is_proposed(entry, &params));
        if let Some(small) = small {
            small.turn(entry, &mut params);
        }
        let limits = default_limits(entry, &params, small, preset);
        let law = Scope::of_search(entry, &params, small, &limits, 0).target_law();
        let run = entry.start(Recipe { params, ..Recipe::default() }).unwrap();
        let order = Order::new(entry.card.slug, link::write(entry.params, &run));
        Search { order: Order { limits, law, states, ..order }, is_small: small.is_some() }
    }

    fn of_preset(entry: &Entry, preset: &Preset, states: u64) -> Search {
        Search::new(entry, entry.recipe(preset).params, Some(preset.key), states)
    }

    fn finish(&self, entry: &'static Entry) -> Findings {
        crate::searches::finished(entry, &self.order, self.is_small).unwrap()
    }
}

/// The first steps of a preset's own run.
fn play(entry: &Entry, preset: &Preset) -> Run {
    let mut run = entry.run(preset.key).unwrap();
    run.advance(Time::END, 1_000);
    run
}

/// The failures, each a name and a message, that have no exception, and the exceptions that have no failure.
fn unexcused(
    entry: &Entry,
    failures: &[(&str, String)],
    exceptions: &[(&str, &str, &str)],
) -> Vec<Result<(), String>> {
    let excused = exceptions.iter().filter(|it| it.0 == entry.card.slug && !it.2.is_empty());
    let excused: Vec<_> = excused.map(|it| it.1).collect();
    let failed = failures.iter().filter(|(name, _)| !excused.contains(name));
    let needless = excused.iter().filter(|name| failures.iter().all(|it| it.0 != **name));
    let needless = needless.map(|name| Err(format!("“{name}” needs no exception")));
    failed.map(|(name, why)| Err(format!("“{name}” {why}"))).chain(needless).collect()
}
