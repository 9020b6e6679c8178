//! What a run must do, and how it came out in words.

use super::stop::verdict;
use crate::Entry;
use kernel::decimal::{significant, thousands};
use kernel::sweep::{Length, Measuring};
use kernel::{Breach, Figure, Kind, LawInfo, Machine, Recipe, Run, Verdict};

/// What a run must do.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Goal<'a> {
    /// It breaks this law.
    Break(&'a str),
    /// It shows this situation, a `Sometimes` law.
    See(&'a str),
    /// It does not break this law, or does not show this situation.
    Keep(&'a str),
    /// A figure at its end, or else a metric as *Check* measures one seed, is at most this.
    AtMost(&'a str, f64),
    /// The same is at least this.
    AtLeast(&'a str, f64),
    /// None of its steps leads into this hazard.
    Avoid(&'a Hazard),
}

/// A state in which only luck keeps a law from breaking.
#[derive(Clone, Copy, Debug)]
pub struct Hazard {
    /// The state, as it goes on after “At step 5,”.
    pub words: &'static str,
    /// Whether a machine is in that state.
    pub is_there: fn(&dyn Machine) -> bool,
}

impl PartialEq for Hazard {
    fn eq(&self, other: &Hazard) -> bool {
        self.words == other.words
    }
}

/// How a goal came out.
#[derive(Clone, Debug, PartialEq)]
pub struct Finding {
    /// Whether it is met.
    pub is_met: bool,
    /// Its value in the solution's own run, in a word or two: “26.1 ms”, “not violated”.
    pub value: String,
    /// What the value does not say: other seeds, a step, the cause of a miss. It may be empty.
    pub note: String,
    /// All of it in sentences that need no list around them.
    pub(super) sentences: String,
}

impl Finding {
    /// The finding on a goal that a lab has judged itself.
    pub fn new(goal: &str, is_met: bool, value: String, note: String) -> Finding {
        let sentences = [goal, ": ", &value, ". ", &note].concat().trim_end().to_owned();
        Finding { is_met, value, note, sentences }
    }

    /// The miss of a goal whose figure these settings do not have.
    pub(super) fn unmeasured() -> Finding {
        let note = "This setting does not measure the metric of the goal.".to_owned();
        Finding { is_met: false, value: NO_VALUE.to_owned(), sentences: note.clone(), note }
    }

    /// The same as [`Outcome::goals`](super::Outcome::goals) has it.
    pub(super) fn outcome(&self) -> (bool, String) {
        (self.is_met, self.sentences.clone())
    }
}

/// What stands for a value that is not known.
const NO_VALUE: &str = "–";

/// A figure as a list of goals has it. A picture that shows the same figure writes it in the same way.
pub fn figure_text(value: Option<f64>, unit: &str) -> String {
    value.map_or_else(|| NO_VALUE.to_owned(), |value| with_unit(digits(value, 3), unit))
}

/// A number with so many significant digits, and no zeros at the end of its fraction.
fn digits(number: f64, count: u32) -> String {
    let text = significant(number, count);
    thousands(if text.contains('.') {
        text.trim_end_matches('0').trim_end_matches('.')
    } else {
        &text
    })
}

fn with_unit(number: String, unit: &str) -> String {
    if unit.is_empty() { number } else { [&number, " ", unit].concat() }
}

fn law_value(kind: Kind, verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Broken(_) => "violated",
        Verdict::Seen(_) => "seen",
        _ if kind == Kind::Sometimes => "not seen",
        _ => "not violated",
    }
}

fn kind_of(laws: &[LawInfo], law: &str) -> Kind {
    laws.iter().find(|it| it.name == law).map_or(Kind::Always, |it| it.kind)
}

impl Goal<'_> {
    /// Whether a run that was played to its end meets the goal, and how it came out.
    ///
    /// # Errors
    /// When the lab has no such law, figure or metric.
    pub fn judge(&self, entry: &Entry, run: &Run) -> Result<(bool, String), String> {
        Ok(self.finding(entry, run)?.outcome())
    }

    pub(super) fn finding(&self, entry: &Entry, run: &Run) -> Result<Finding, String> {
        let at = |step: u64| format!("It happens at step {step}.");
        match *self {
            Goal::Break(law) | Goal::See(law) | Goal::Keep(law) => {
                let verdict = verdict(run, law)?;
                let is_wanted = !matches!(self, Goal::Keep(_));
                let (has_happened, note, sentences) = match &verdict {
                    Verdict::Broken(Breach { step, why, .. }) => (
                        true,
                        format!("At step {step}: {why}."),
                        format!("Step {step} violates the property “{law}”: {why}."),
                    ),
                    Verdict::Seen(step) => (
                        true,
                        if is_wanted { String::new() } else { at(*step) },
                        format!("Step {step} shows the situation “{law}”."),
                    ),
                    Verdict::NotYet => (
                        false,
                        String::new(),
                        format!("No step of this run shows the situation “{law}”."),
                    ),
                    Verdict::Holds | Verdict::Waiting(_) => (
                        false,
                        String::new(),
                        format!("No step of this run violates the property “{law}”."),
                    ),
                };
                let value = law_value(kind_of(&run.laws(), law), &verdict).to_owned();
                Ok(Finding { is_met: has_happened == is_wanted, value, note, sentences })
            }
            Goal::Avoid(Hazard { words, .. }) => {
                let step = self.decided_at(entry, run)?;
                let (value, sentences) = match step {
                    Some(step) => ("seen", format!("At step {step}, {words}.")),
                    None => ("not seen", format!("There is no step at which {words}.")),
                };
                let note = step.map(at).unwrap_or_default();
                Ok(Finding { is_met: step.is_none(), value: value.to_owned(), note, sentences })
            }
            Goal::AtMost(key, bound) | Goal::AtLeast(key, bound) => {
                let mut spread = Spread::new(key, bound, matches!(self, Goal::AtMost(..)));
                spread.add(entry, run)?;
                Ok(spread.finding())
            }
        }
    }

    /// The goal as a line of a list. A goal about a figure takes the next of the lab's own sentences.
    pub(super) fn words(&self, laws: &[LawInfo], own: &mut std::slice::Iter<'_, &str>) -> String {
        let mut of_figure = |key: &str, side, bound| match own.next() {
            Some(words) => (*words).to_owned(),
            None => format!("“{key}” is at {side} {}", digits(bound, 3)),
        };
        match *self {
            Goal::Break(law) => ["Violate the property “", law, "”"].concat(),
            Goal::Keep(law) if kind_of(laws, law) == Kind::Sometimes => {
                format!("Avoid this: “{law}”")
            }
            Goal::See(law) | Goal::Keep(law) => law.to_owned(),
            Goal::Avoid(hazard) => format!("There is no step at which {}", hazard.words),
            Goal::AtMost(key, bound) => of_figure(key, "most", bound),
            Goal::AtLeast(key, bound) => of_figure(key, "least", bound),
        }
    }

    /// Its value in a run that is under way, given that run's figures and how each law stands.
    pub fn value(
        &self,
        figures: &[Figure],
        law: &dyn Fn(&str) -> Option<(Kind, Verdict)>,
    ) -> String {
        let value = match *self {
            Goal::Break(name) | Goal::See(name) | Goal::Keep(name) => {
                law(name).map(|(kind, verdict)| law_value(kind, &verdict).to_owned())
            }
            Goal::AtMost(key, _) | Goal::AtLeast(key, _) => {
                figures.iter().find(|it| it.key == key).map(|it| figure_text(it.value, it.unit))
            }
            Goal::Avoid(_) => None,
        };
        value.unwrap_or_else(|| NO_VALUE.to_owned())
    }

    /// The step that decides the goal, if a run decides it before its end.
    ///
    /// # Errors
    /// When the lab has no such law.
    pub fn decided_at(&self, entry: &Entry, run: &Run) -> Result<Option<u64>, String> {
        Ok(match *self {
            Goal::Break(law) | Goal::See(law) | Goal::Keep(law) => match verdict(run, law)? {
                Verdict::Seen(step) | Verdict::Broken(Breach { step, .. }) => Some(step),
                _ => None,
            },
            Goal::Avoid(hazard) => {
                let mut again = entry.start(run.recipe().clone())?;
                while !(hazard.is_there)(again.machine()) {
                    if again.playhead().step >= run.playhead().step || !again.step() {
                        return Ok(None);
                    }
                }
                Some(again.playhead().step)
            }
            Goal::AtMost(..) | Goal::AtLeast(..) => None,
        })
    }
}

/// The values that a figure has at the ends of several runs, against its bound.
pub(super) struct Spread<'a> {
    key: &'a str,
    bound: f64,
    is_upper: bool,
    label: &'static str,
    unit: &'static str,
    runs: usize,
    misses: usize,
    /// The value of the first run, which is the solution's own.
    own: Option<f64>,
    /// The lowest and the highest value.
    range: Option<(f64, f64)>,
    worst: Option<Miss>,
}

/// A run whose figure misses its bound.
struct Miss {
    /// The distance from the bound. It is infinite if the figure has no value.
    by: f64,
    seed: u64,
    link: String,
    /// The lab's explanation.
    why: Option<String>,
}

impl<'a> Spread<'a> {
    fn new(key: &'a str, bound: f64, is_upper: bool) -> Self {
        let (label, unit, own, range) = ("", "", None, None);
        Spread { key, bound, is_upper, label, unit, runs: 0, misses: 0, own, range, worst: None }
    }

    /// A spread without runs, if the goal is about a figure.
    pub fn of(goal: &Goal<'a>) -> Option<Self> {
        match *goal {
            Goal::AtMost(key, bound) => Some(Spread::new(key, bound, true)),
            Goal::AtLeast(key, bound) => Some(Spread::new(key, bound, false)),
            _ => None,
        }
    }

    /// Adds a run that was played to its end.
    pub fn add(&mut self, entry: &Entry, run: &Run) -> Result<(), String> {
        let (key, machine) = (self.key, run.machine());
        let figure = machine.figures().into_iter().find(|it| it.key == key);
        let metric = machine.metrics().into_iter().find(|it| it.key == key);
        let value;
        (self.label, self.unit, value) = match (figure, metric) {
            (Some(it), _) => (it.label, it.unit, it.value),
            (_, Some(it)) => (it.label, it.unit, measure(entry, run.recipe(), key)?),
            _ => return Err(format!("there is no figure “{key}”")),
        };
        let value = value.filter(|is| !is.is_nan());
        if self.runs == 0 {
            self.own = value;
        }
        self.runs += 1;
        let mut by = f64::INFINITY;
        if let Some(is) = value {
            let (low, high) = self.range.unwrap_or((is, is));
            self.range = Some((low.min(is), high.max(is)));
            by = if self.is_upper { is - self.bound } else { self.bound - is };
        }
        self.misses += usize::from(by > 0.0);
        if by > self.worst.as_ref().map_or(0.0, |worst| worst.by) {
            let (seed, link) = (run.recipe().seed, kernel::link::write(entry.params, run));
            self.worst = Some(Miss { by, seed, link, why: (entry.explain_miss)(machine, key) });
        }
        Ok(())
    }

    /// The link of the run that misses the bound by most.
    pub fn missed(self) -> Option<String> {
        self.worst.map(|worst| worst.link)
    }

    /// Whether all runs meet the bound, and how they came out.
    pub fn finding(&self) -> Finding {
        let Spread { label, unit, runs, misses, .. } = *self;
        let value =
            self.own.map_or("no value".to_owned(), |own| with_unit(self.written(own), unit));
        let mut notes = Vec::new();
        if let Some((low, high)) = self.range.map(|it| (self.written(it.0), self.written(it.1)))
            && low != high
        {
            notes.push(format!("Under {runs} seeds: {low} to {}.", with_unit(high, unit)));
        }
        if let Some(Miss { seed, why, .. }) = &self.worst {
            if runs > 1 {
                notes.push(format!("Missed under {misses} of {runs}. The worst is seed {seed:x}."));
            }
            notes.extend(why.clone());
        }
        let note = notes.join(" ");
        let side = if self.is_upper { "most" } else { "least" };
        let bound = figure_text(Some(self.bound), unit);
        let sentences = format!("“{label}”: {value}. The goal is at {side} {bound}. {note}");
        Finding { is_met: misses == 0, value, note, sentences: sentences.trim_end().to_owned() }
    }

    /// A value with enough digits to tell it from the bound.
    fn written(&self, value: f64) -> String {
        // Reading the number back would bring the parser of floats to the page.
        let is_clear = |count: &u32| digits(value, *count) != digits(self.bound, *count);
        digits(value, (3..7).find(is_clear).unwrap_or(3))
    }
}

/// A metric of a recipe, by its key, as *Check* measures one seed.
///
/// # Errors
/// When the recipe makes no machine, or the lab has no such metric.
pub fn measure(entry: &Entry, recipe: &Recipe, key: &str) -> Result<Option<f64>, String> {
    Ok(measure_for(entry, recipe, key, entry.length(recipe))?.1)
}

/// The label of a metric, and its value over so much of a run.
pub(super) fn measure_for(
    entry: &Entry,
    recipe: &Recipe,
    key: &str,
    length: Length,
) -> Result<(&'static str, Option<f64>), String> {
    let machine = entry.machine(recipe, None).map_err(|why| why.to_string())?;
    let at = machine.metrics().iter().position(|metric| metric.key == key);
    let at = at.ok_or_else(|| format!("there is no metric “{key}”"))?;
    let inputs = recipe.clone().in_order().inputs.into();
    let mut run = Measuring::new(&*machine, recipe.seed, length, inputs, false);
    while !run.advance(1 << 16) {}
    Ok((machine.metrics()[at].label, run.finish().values[at]))
}
