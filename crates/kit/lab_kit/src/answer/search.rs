//! The searches that answer a question with yes or no.

use super::scene::{apply, split_scene};
use crate::Entry;
use crate::check::findings::{Answer, Counterexample, End, Findings, Order};
use crate::check::scope::{budgets, read_limits};
use crate::check::words;
use crate::measure::numbers::list;
use crate::question::{CheckQuestion, Fix};
use kernel::{Budgets, FaultRates, Kind, LawInfo, Recipe, link};

/// The limit on the states of each search of a question.
const STATES: u64 = 1_000_000;

/// One search of a question. Its parameters are final: no small system changes them.
#[derive(Clone, Debug)]
pub struct Search {
    /// The order. The model's horizon is one of its bounds.
    pub order: Order,
    /// The values of all parameters.
    pub params: Vec<i64>,
}

/// What a search replies to a question.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// It can happen: what is wrong then, and the shortest trace.
    Yes(String, Counterexample),
    /// It happens in none of so many states, and there are no others.
    No(u64),
    /// The search has not decided it, and why.
    Open(String),
}

impl CheckQuestion {
    /// The search that answers it, or the one that tests a fix.
    ///
    /// # Errors
    /// When the question names a preset, parameter, value or budget that the lab does not have.
    pub fn search(&self, entry: &Entry, fix: Option<&Fix>) -> Result<Search, String> {
        let (mut recipe, change) = split_scene(entry, self.scene)?;
        if let Some(small) = entry.check.small {
            small.turn(entry, &mut recipe.params);
        }
        apply(entry, &mut recipe, change)?;
        let mut limits = read_limits(entry, Budgets::default(), self.budgets)?;
        if let Some(fix) = fix {
            apply(entry, &mut recipe, fix.change)?;
            limits = read_limits(entry, limits, fix.budgets)?;
        }
        let params = recipe.params.clone();
        let run = entry.start(Recipe {
            inputs: Vec::new(),
            fault_rates: FaultRates::default(),
            ..recipe
        })?;
        // A situation does not end a search, and no broken law may end it before the situation is seen.
        let is_situation =
            run.laws().iter().any(|law| law.name == self.law && law.kind == Kind::Sometimes);
        let order = Order {
            limits,
            states: STATES,
            go_on: is_situation,
            law: (!is_situation).then(|| self.law.to_owned()),
            ..Order::new(entry.card.slug, link::write(entry.params, &run))
        };
        Ok(Search { order, params })
    }

    /// The reply of one of its searches. `laws` are in the order of the findings.
    pub fn reply(&self, laws: &[LawInfo], findings: &Findings) -> Reply {
        let answer = laws.iter().zip(&findings.laws).find(|(law, _)| law.name == self.law);
        match (answer.map(|(_, answer)| answer), &findings.end) {
            (None, _) => Reply::Open(["there is no property “", self.law, "”"].concat()),
            (Some(Answer::Broken(why, trace)), _) => Reply::Yes(why.clone(), trace.clone()),
            (Some(Answer::Seen(trace)), _) => Reply::Yes(self.law.to_owned(), trace.clone()),
            (Some(Answer::Holds | Answer::NotSeen), End::Complete) => {
                Reply::No(findings.count.distinct)
            }
            (_, End::Cut(why) | End::NotCheckable(why)) => Reply::Open(why.clone()),
            _ => Reply::Open("the model checker did not reach this property".to_owned()),
        }
    }

    /// The scope of a reply, as a sentence: the system, the faults, and the states of a proof.
    pub fn scope(&self, entry: &Entry, search: &Search, reply: &Reply) -> String {
        let faults: Vec<_> = (budgets(entry).iter())
            .filter(|budget| budget.is_fault && budget.limit(&search.order.limits) > 0)
            .map(|budget| budget.count(budget.limit(&search.order.limits)))
            .collect();
        let mut text = ["For ", self.system].concat();
        if !faults.is_empty() {
            text.extend([", with up to ", &list(&faults)]);
        }
        match reply {
            Reply::No(states) => {
                text + ": model checking covered all " + &words::whole(*states) + " states."
            }
            Reply::Yes(_, trace) if !trace.is_possible => text + ". It needs unusual delays.",
            Reply::Yes(..) | Reply::Open(_) => text + ".",
        }
    }
}

impl Search {
    /// The kinds of faults that it leaves out, as a sentence; `None` where it allows all of them.
    pub fn not_tried(&self, entry: &Entry) -> Option<String> {
        let left_out: Vec<_> = (budgets(entry).iter())
            .filter(|budget| budget.is_fault && budget.limit(&self.order.limits) == 0)
            .map(|budget| budget.label)
            .collect();
        // Some labels contain commas.
        (!left_out.is_empty()).then(|| ["Not tried: ", &left_out.join(" · "), "."].concat())
    }
}

impl Reply {
    /// The answer in one sentence. It begins with “Yes” or “No” if the search has decided.
    pub fn headline(&self) -> String {
        match self {
            Reply::Yes(_, trace) if trace.steps == 0 => "Yes, from the start.".to_owned(),
            Reply::Yes(_, trace) => ["Yes, in ", &words::steps(trace.steps), "."].concat(),
            Reply::No(_) => "No, in no possible run.".to_owned(),
            Reply::Open(why) => ["Undecided: ", why, "."].concat(),
        }
    }
}
