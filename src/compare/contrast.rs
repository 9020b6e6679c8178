//! The parameter that is most worth turning: a comparison opens with it. It is found by trying, so no lab has to
//! name one, and it fits the user's own runs too.

use kernel::{Figure, Range, Rank, Recipe, Run, Time, Verdict};
use lab_kit::Entry;

/// Each setting is tried for so many steps.
const STEPS: u64 = 400;
/// The key of the parameter that puts a mistake into a system, in labs that have one.
const MISTAKE: &str = "mistake";
/// The key of the parameter that chooses the task. Two different tasks have nothing to compare.
const PROGRAM: &str = "program";

/// How a run came out.
struct Outcome {
    is_broken: bool,
    figures: Vec<Figure>,
    end: Time,
}

/// A parameter and another value for it: no mistake, where the run has one. Else one that mends a broken law or
/// breaks one, or else the first that changes the figures.
/// Once `has_time` says no, the best so far is taken.
pub fn turn(entry: &Entry, recipe: &Recipe, has_time: &dyn Fn() -> bool) -> Option<(usize, i64)> {
    if let Some(param) = entry.params.iter().position(|param| param.key == MISTAKE)
        && recipe.params[param] != entry.params[param].default
    {
        return Some((param, entry.params[param].default));
    }
    let steps = STEPS + recipe.inputs.last().map_or(0, |input| input.step.min(10 * STEPS));
    let recipe = Run::by_value(entry.machine(recipe, None).ok()?, recipe.clone(), steps).ok()?;
    let own = outcome(entry, recipe.clone(), steps)?;
    let (mut best, mut any) = (None, None);
    for (param, value) in candidates(entry, &recipe.params) {
        if any.is_some() && !has_time() {
            break;
        }
        let mut recipe = recipe.clone();
        recipe.params[param] = value;
        let Some(other) = outcome(entry, recipe, steps) else { continue };
        if other.is_broken != own.is_broken {
            return Some((param, value));
        }
        any = any.or(Some((param, value)));
        if other.figures != own.figures && other.end > Time::ZERO {
            best = best.or(Some((param, value)));
        }
    }
    best.or(any)
}

/// The first main number, doubled. In a lab whose system is a text, parameters only set what that system is put under.
pub fn doubled(entry: &Entry, values: &[i64]) -> Option<(usize, i64)> {
    let is_number =
        |nth: usize| matches!(entry.params[nth].range, Range::Linear(..) | Range::Log(..));
    candidates(entry, values).find(|(nth, value)| is_number(*nth) && *value != values[*nth])
}

/// What may be tried, the most telling first: a choice back at its default; the other values of choices;
/// a number doubled.
fn candidates(entry: &Entry, values: &[i64]) -> impl Iterator<Item = (usize, i64)> {
    let [mut defaults, mut choices, mut numbers] = [const { Vec::new() }; 3];
    for (nth, (param, own)) in entry.listed_params.iter().zip(values).enumerate() {
        if param.key == PROGRAM {
            continue;
        }
        let (low, high) = param.range.bounds();
        if matches!(param.range, Range::Choice(_) | Range::Switch) {
            for value in (low..=high).filter(|value| value != own) {
                if value == param.default { &mut defaults } else { &mut choices }
                    .push((nth, value));
            }
        } else if param.rank == Rank::Major {
            numbers.push((nth, (own * 2).clamp(low, high)));
        }
    }
    // Details stand late among the parameters, behind what chooses another system altogether.
    defaults.into_iter().rev().chain(choices).chain(numbers)
}

fn outcome(entry: &Entry, recipe: Recipe, steps: u64) -> Option<Outcome> {
    let mut run = Run::new(entry.machine(&recipe, None).ok()?, recipe);
    run.advance(Time::END, steps);
    let is_broken = run.verdicts().iter().any(|verdict| matches!(verdict, Verdict::Broken(_)));
    Some(Outcome { is_broken, figures: run.machine().figures(), end: run.machine().now() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_opening_has_a_contrast() {
        for entry in labs::entries() {
            let recipe = entry.recipe(&entry.presets[0]);
            let (param, value) = turn(entry, &recipe, &|| false).expect(entry.card.slug);
            assert_ne!(recipe.params[param], value);
        }
    }

    #[test]
    fn a_run_that_breaks_a_law_is_compared_with_one_that_does_not() {
        let mut broken = 0;
        for entry in labs::entries() {
            let mut recipe = entry.recipe(&entry.presets[0]);
            let is_broken =
                |recipe: &Recipe| outcome(entry, recipe.clone(), STEPS).unwrap().is_broken;
            if is_broken(&recipe) {
                broken += 1;
                let (param, value) = turn(entry, &recipe, &|| true).unwrap();
                recipe.params[param] = value;
                assert!(!is_broken(&recipe), "{}", entry.card.slug);
            }
        }
        assert!(broken > 0);
    }
}
