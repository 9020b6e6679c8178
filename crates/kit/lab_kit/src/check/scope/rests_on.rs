//! The settings that a proof rests on. Each search turns one switch or choice to another value.

use super::mistakes;
use crate::Entry;
use crate::check::findings::{Answer, Counterexample, End, Findings, From, Order, Verdict};
use crate::check::small::Small;
use crate::check::words;
use kernel::{Kind, LawInfo, Param, Range, Recipe, link};

/// The limit on states in the first round. Most counterexamples are short, so that round finds them before any
/// large search begins.
const FIRST_ROUND_STATES: u64 = 3_000;

/// The searches with one setting changed, as far as they are done. The caller runs them, like those of
/// [`Beyond`](super::beyond::Beyond).
#[derive(Clone, Debug)]
pub struct RestsOn {
    changes: Vec<Change>,
    /// The laws of the proof, by their index: those that hold and apply to its settings.
    proved: Vec<usize>,
    /// The limit on states in the last round.
    states: u64,
}

/// The proof's system with one parameter at another value.
#[derive(Clone, Debug)]
pub struct Change {
    /// The parameter.
    pub param: &'static Param,
    /// Its value in the proof.
    pub from: i64,
    /// Its value in this search.
    pub to: i64,
    /// The values of all parameters in this search.
    pub params: Vec<i64>,
    /// The wrong behaviour, where the lab declares this value as a mistake.
    pub mistake: Option<&'static str>,
    /// The proof's setting, this search's setting, and its value alone, in words.
    proved: String,
    changed: String,
    value: String,
    order: Order,
    outcome: Option<Outcome>,
}

#[derive(Clone, Debug)]
enum Outcome {
    Holds,
    Broken(Breach),
    Unfinished,
}

/// A proved law that a change breaks.
#[derive(Clone, Debug)]
pub struct Breach {
    /// The law's name.
    pub law: &'static str,
    /// The shortest counterexample.
    pub trace: Counterexample,
}

impl RestsOn {
    /// The searches that follow a proof, each within so many states and with the proof's budgets. The parameters that
    /// the small system fixes stay. `None` unless the findings are a proof from the start of a run: user actions
    /// mean something else under other parameters.
    pub fn after(
        entry: &Entry,
        order: &Order,
        small: Option<Small>,
        laws: &[LawInfo],
        findings: &Findings,
        states: u64,
    ) -> Option<RestsOn> {
        if findings.verdict() != Verdict::Holds || order.from != From::Start {
            return None;
        }
        let Recipe { mut params, seed, data, .. } =
            link::read(entry.params, entry.version, &order.link).ok()?.recipe;
        if let Some(small) = small {
            small.turn(entry, &mut params);
        }
        let unrelated = entry.unrelated(&params, data);
        let is_proved = |law: &usize| {
            laws[*law].kind != Kind::Sometimes && !unrelated.contains(&laws[*law].name)
        };
        let order = Order {
            states: states.min(FIRST_ROUND_STATES),
            depth: u32::MAX,
            go_on: false,
            law: None,
            ..order.clone()
        };
        let recipe = Recipe { params, seed, data: entry.only_document(data), ..Recipe::default() };
        let mut changes = Vec::new();
        for (index, param) in entry.listed_params.iter().enumerate() {
            let is_fixed = small.is_some_and(|small| small.value(entry, param.key).is_some());
            if matches!(param.range, Range::Switch | Range::Choice(_)) && !is_fixed {
                let others = (0..=param.range.bounds().1).filter(|to| *to != recipe.params[index]);
                changes
                    .extend(others.filter_map(|to| Change::new(entry, &recipe, &order, index, to)));
            }
        }
        Some(RestsOn { changes, proved: (0..laws.len()).filter(is_proved).collect(), states })
    }

    /// The change that is searched next, by its index. Those of the first round come first.
    fn next(&self) -> Option<usize> {
        let open = (0..self.changes.len()).filter(|index| self.changes[*index].outcome.is_none());
        open.min_by_key(|index| self.changes[*index].order.states)
    }

    /// The next search.
    pub fn next_order(&self) -> Option<Order> {
        Some(self.changes[self.next()?].order.clone())
    }

    /// Records the findings of [`RestsOn::next_order`].
    pub fn record(&mut self, laws: &[LawInfo], findings: &Findings) {
        let Some(index) = self.next() else { return };
        let change = &mut self.changes[index];
        let breach = self.proved.iter().find_map(|law| match &findings.laws[*law] {
            Answer::Broken(_, trace) => Some(Breach { law: laws[*law].name, trace: trace.clone() }),
            _ => None,
        });
        match (breach, &findings.end) {
            (Some(breach), _) => change.outcome = Some(Outcome::Broken(breach)),
            (None, End::Complete) => change.outcome = Some(Outcome::Holds),
            // A law that the proof is not about has ended the search.
            (None, End::Breached) if !change.order.go_on => change.order.go_on = true,
            (None, End::Cut(_)) if change.order.states < self.states => {
                change.order.states = self.states;
            }
            (None, _) => change.outcome = Some(Outcome::Unfinished),
        }
    }

    /// The changes that break a proved law, in the order of the parameters.
    pub fn broken(&self) -> impl Iterator<Item = (&Change, &Breach)> {
        self.changes.iter().filter_map(|change| match &change.outcome {
            Some(Outcome::Broken(breach)) => Some((change, breach)),
            _ => None,
        })
    }

    /// The changes under which every proved law holds.
    pub fn harmless(&self) -> impl Iterator<Item = &Change> {
        self.changes.iter().filter(|change| matches!(change.outcome, Some(Outcome::Holds)))
    }

    /// The changes whose search has no verdict, or none yet.
    pub fn undecided(&self) -> impl Iterator<Item = &Change> {
        self.changes
            .iter()
            .filter(|change| matches!(change.outcome, None | Some(Outcome::Unfinished)))
    }

    /// The sentences on the changes that are not known to break a law.
    pub fn remainder(&self) -> String {
        let mut sentences = Vec::new();
        if self.changes.is_empty() {
            sentences.push("This system has no switch or choice to change.".to_owned());
        }
        let other = if self.broken().next().is_some() { "other " } else { "" };
        match self.harmless().count() {
            0 => {}
            1 => sentences
                .push(format!("1 {other}change violates no proved property within this scope.")),
            count => sentences.push(format!(
                "{count} {other}changes violate no proved property within this scope."
            )),
        }
        let undecided: Vec<_> = self.undecided().map(|it| it.changed.as_str()).collect();
        if !undecided.is_empty() {
            sentences.push(format!("No verdict for {}.", undecided.join(" · ")));
        }
        sentences.join(" ")
    }
}

impl Change {
    /// The change of the parameter at this index; `None` where the lab refuses that value beside the others.
    fn new(entry: &Entry, proof: &Recipe, order: &Order, index: usize, to: i64) -> Option<Change> {
        let mut recipe = proof.clone();
        recipe.params[index] = to;
        let params = recipe.params.clone();
        let run = entry.start(recipe).ok()?;
        let order = Order {
            link: link::write(entry.params, &run),
            symmetry: order.symmetry && run.machine().interchangeable().is_some(),
            ..order.clone()
        };
        let param = &entry.params[index];
        let mistake = mistakes(entry, &params).into_iter().find(|it| it.param().0 == param.key);
        let mistake = mistake.map(|mistake| mistake.text);
        let from = proof.params[index];
        let (proved, changed) = (param.setting(from), param.setting(to));
        let value = param.in_words(to);
        Some(Change {
            param,
            from,
            to,
            params,
            mistake,
            proved,
            changed,
            value,
            order,
            outcome: None,
        })
    }

    /// The proof's setting in words: "phishing: off".
    pub fn proved(&self) -> String {
        self.proved.clone()
    }

    /// The change and its effect, as a sentence.
    pub fn effect(&self, breach: &Breach) -> String {
        let (value, steps) = (&self.value, words::steps(breach.trace.steps));
        format!("With “{value}”, “{}” is violated in {steps}.", breach.law)
    }
}
