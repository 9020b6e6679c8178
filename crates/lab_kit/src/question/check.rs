//! A question that a search answers with yes or no.

use super::{apply, split_scene};
use crate::Entry;
use crate::check::Budgets;
use crate::check::findings::{Answer, Counterexample, End, Findings, Order};
use crate::check::scope::{budgets, read_limits};
use crate::check::words;
use crate::measure::numbers::list;
use kernel::{Kind, LawInfo, Nature, Recipe, link};

/// The limit on the states of each search of a question.
const STATES: u64 = 1_000_000;

/// A question of the form “Can this go wrong?”. The answer is yes if the search breaks its law, or sees its
/// situation.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct CheckQuestion {
    /// Its name in addresses and on the command line, in kebab-case.
    pub key: &'static str,
    /// The wording.
    pub text: &'static str,
    /// The name of the law or situation that decides it.
    pub law: &'static str,
    /// The scene. The lab's small system overrules its preset, and its values overrule both.
    pub scene: &'static str,
    /// The budgets, as in `crashes=1&orders=2`. All others are zero.
    pub budgets: &'static str,
    /// What is searched, in words that follow “For”. It names the size, and the horizon if the model has one.
    pub system: &'static str,
    /// What the answer may depend on.
    pub cures: &'static [Cure],
    /// What a reader might wrongly conclude from the answer, in a sentence or two. It may be empty.
    pub caveat: &'static str,
}

/// A rule or an assumption that prevents the fault of a question. A second search tests it.
///
/// Where the answer is no, the system has the cure, and the change takes it away. Where the answer is yes, the
/// change adds it.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Cure {
    /// The rule as a short statement: “The coordinator logs its decision first”.
    pub name: &'static str,
    /// The knob values of the second search.
    pub change: &'static str,
    /// The budgets that differ in the second search.
    pub budgets: &'static str,
}

/// One search of a question. Its knobs are final: no small system changes them.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Search {
    /// The order. The model's horizon is one of its bounds.
    pub order: Order,
    /// The values of all knobs.
    pub knobs: Vec<i64>,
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
    /// A question about a law, in the lab's small system and without faults.
    pub const fn new(key: &'static str, text: &'static str, law: &'static str) -> Self {
        CheckQuestion { key, text, law, scene: "", budgets: "", system: "", cures: &[], caveat: "" }
    }

    /// The same for a system: in words, and as a scene.
    pub const fn of(self, system: &'static str, scene: &'static str) -> Self {
        CheckQuestion { system, scene, ..self }
    }

    /// The same with budgets.
    pub const fn with_budgets(self, budgets: &'static str) -> Self {
        CheckQuestion { budgets, ..self }
    }

    /// The same with cures.
    pub const fn with_cures(self, cures: &'static [Cure]) -> Self {
        CheckQuestion { cures, ..self }
    }

    /// The same with a caveat.
    pub const fn with_caveat(self, caveat: &'static str) -> Self {
        CheckQuestion { caveat, ..self }
    }

    /// The search that answers it, or the one that tests a cure.
    ///
    /// # Errors
    /// When the question names a preset, knob, value or budget that the lab does not have.
    pub fn search(&self, entry: &Entry, cure: Option<&Cure>) -> Result<Search, String> {
        let (mut recipe, change) = split_scene(entry, self.scene)?;
        if let Some(small) = entry.small {
            small.turn(entry, &mut recipe.knobs);
        }
        apply(entry, &mut recipe, change)?;
        let mut limits = read_limits(entry, Budgets::default(), self.budgets)?;
        if let Some(cure) = cure {
            apply(entry, &mut recipe, cure.change)?;
            limits = read_limits(entry, limits, cure.budgets)?;
        }
        let knobs = recipe.knobs.clone();
        let run = entry.start(Recipe { cues: Vec::new(), nature: Nature::default(), ..recipe })?;
        // A situation does not end a search, and no broken law may end it before the situation is seen.
        let is_situation =
            run.laws().iter().any(|law| law.name == self.law && law.kind == Kind::Sometimes);
        let order = Order {
            limits,
            states: STATES,
            go_on: is_situation,
            law: (!is_situation).then(|| self.law.to_owned()),
            ..Order::new(entry.card.slug, link::write(entry.knobs, &run))
        };
        Ok(Search { order, knobs })
    }

    /// The reply of one of its searches. `laws` are in the order of the findings.
    pub fn reply(&self, laws: &[LawInfo], findings: &Findings) -> Reply {
        let answer = laws.iter().zip(&findings.laws).find(|(law, _)| law.name == self.law);
        match (answer.map(|(_, answer)| answer), &findings.end) {
            (None, _) => Reply::Open(["there is no law “", self.law, "”"].concat()),
            (Some(Answer::Broken(why, trace)), _) => Reply::Yes(why.clone(), trace.clone()),
            (Some(Answer::Seen(trace)), _) => Reply::Yes(self.law.to_owned(), trace.clone()),
            (Some(Answer::Holds | Answer::NotSeen), End::Complete) => {
                Reply::No(findings.count.distinct)
            }
            (_, End::Cut(why) | End::NotCheckable(why)) => Reply::Open(why.clone()),
            _ => Reply::Open("the search did not come to this law".to_owned()),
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
            Reply::No(states) => text + ": all " + &words::whole(*states) + " states.",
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

impl Cure {
    /// A cure that these knob values take away, or add.
    pub const fn new(name: &'static str, change: &'static str) -> Self {
        Cure { name, change, budgets: "" }
    }

    /// The same with other budgets in the second search.
    pub const fn with_budgets(self, budgets: &'static str) -> Self {
        Cure { budgets, ..self }
    }
}

impl Reply {
    /// The answer in one sentence. It begins with “Yes” or “No” if the search has decided.
    pub fn headline(&self) -> String {
        match self {
            Reply::Yes(_, trace) if trace.steps == 0 => "Yes, from the start.".to_owned(),
            Reply::Yes(_, trace) => ["Yes, in ", &words::steps(trace.steps), "."].concat(),
            Reply::No(_) => "No, in no order of events.".to_owned(),
            Reply::Open(why) => ["Undecided: ", why, "."].concat(),
        }
    }
}
