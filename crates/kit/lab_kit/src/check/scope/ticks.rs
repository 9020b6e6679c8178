//! The limits of a tick. A search has a small system and budgets, and a run with the same settings has neither.
//! So a few such runs follow each search, and a law that one of them breaks names the difference.

use super::budgets;
use crate::check::findings::{Answer, End, Findings, From, Order};
use crate::check::small::Small;
use crate::check::words::Words;
use crate::{Data, Entry};
use kernel::{Kind, LawInfo, Recipe, Run, Span, Stop, Time, Tone, UserAction, Verdict, link};

/// The number of runs: under the settings' own seed, and the next ones.
const SEEDS: u64 = 3;
/// The most steps that a run takes after its last user action.
const STEPS: u64 = 2_000;
/// The most user actions that a difference names.
const NAMED_ACTIONS: usize = 4;

/// A run that breaks a law which a search with the same settings has ticked.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct BrokenInRun {
    /// The law, by its index.
    pub law: usize,
    /// The run at the step that breaks the law.
    pub link: String,
    /// That step.
    pub step: u64,
    /// What the run needs for that and the search lacks, in words.
    pub differences: Vec<String>,
}

/// The laws that a search has ticked, by their index.
pub fn ticked(laws: &[LawInfo], findings: &Findings) -> Vec<usize> {
    let is_ticked = |law: &usize| {
        findings.end == End::Complete
            && findings.laws[*law] == Answer::Holds
            && laws[*law].kind != Kind::Sometimes
    };
    (0..laws.len()).filter(is_ticked).collect()
}

/// Plays the settings of an order at their full size, and returns the ticked laws that break.
pub fn broken_in_runs(
    entry: &Entry,
    order: &Order,
    small: Option<Small>,
    ticked: &[usize],
    data: Option<&Data>,
) -> Vec<BrokenInRun> {
    let read = link::read(entry.params, entry.version, &order.link).ok();
    let Some(read) = read.filter(|_| !ticked.is_empty()) else { return Vec::new() };
    let digest = data.and(read.recipe.data).or(entry.only_document(read.recipe.data));
    let chosen = Recipe { data: digest, stop: Stop::default(), ..read.recipe };
    let mut searched = chosen.clone();
    let first = if order.from == From::Start { 0 } else { read.playhead.step };
    searched.inputs.retain(|input| input.step <= first);
    if let Some(small) = small {
        small.turn(entry, &mut searched.params);
    }
    let runs = Runs { entry, order, data, small, searched };
    let mut found: Vec<BrokenInRun> = Vec::new();
    for mut run in runs.of(&chosen) {
        let verdicts = run.verdicts();
        for law in ticked.iter().copied() {
            if let Verdict::Broken(breach) = &verdicts[law]
                && found.iter().all(|it| it.law != law)
                && run.seek(breach.step).is_ok()
            {
                let (link, step) = (link::write(entry.params, &run), breach.step);
                let differences = if step < first {
                    vec!["steps before those that were checked".to_owned()]
                } else {
                    runs.differences(&chosen, law, run.recipe().seed)
                };
                found.push(BrokenInRun { law, link, step, differences });
            }
        }
    }
    found
}

/// A verdict that speaks of the small system, where that was searched in place of the settings.
pub fn of_system(verdict: String, is_small: bool) -> String {
    if !is_small {
        return verdict;
    }
    let verdict = verdict.replace("for these settings", "for the small system");
    verdict.replace("that these settings allow", "of the small system")
}

/// The line of a law, with the limits of its tick.
pub fn qualify(mut words: Words, is_small: bool, broken: Option<&BrokenInRun>) -> Words {
    words.text = of_system(words.text, is_small);
    let Some(broken) = broken else { return words };
    let text = format!(
        "{}. But a run with your settings violates it. That run has {}.",
        words.text,
        broken.differences.join(" · ")
    );
    Words { tone: Tone::Wait, sign: "!", text }
}

/// The sentence that qualifies a verdict, where a run breaks a ticked law.
pub fn warning(laws: &[LawInfo], broken: &[BrokenInRun]) -> Option<String> {
    let names: Vec<_> = broken.iter().map(|it| ["“", laws[it.law].name, "”"].concat()).collect();
    (!names.is_empty()).then(|| {
        format!(
            "A run with your settings goes beyond these bounds, and violates {}.",
            names.join(", ")
        )
    })
}

/// The runs that are compared with one search.
struct Runs<'a> {
    entry: &'a Entry,
    order: &'a Order,
    data: Option<&'a Data>,
    small: Option<Small>,
    /// The run from which the search began.
    searched: Recipe,
}

impl Runs<'_> {
    /// The runs of a recipe under each seed, each at its end.
    fn of<'a>(&'a self, recipe: &'a Recipe) -> impl Iterator<Item = Run> + 'a {
        let Stop { at, steps } = self.entry.measure.length.stop;
        let (first, began) =
            recipe.inputs.last().map_or((0, 0), |input| (input.step, input.at.as_micros()));
        let until = if at == Time::END { at } else { at + Span::micros(began) };
        // Another seed would not lead to the state at which a search began.
        let seeds = if self.order.from == From::Start { SEEDS } else { 1 };
        (0..seeds).filter_map(move |nth| {
            let recipe = Recipe { seed: recipe.seed.wrapping_add(nth), ..recipe.clone() };
            let mut run = Run::new(self.entry.machine(&recipe, self.data).ok()?, recipe);
            run.advance(until, first + steps.min(STEPS));
            Some(run)
        })
    }

    /// The differences from the search without which the law stays unbroken. Each is taken away in turn.
    fn differences(&self, chosen: &Recipe, law: usize, seed: u64) -> Vec<String> {
        let (entry, searched) = (self.entry, &self.searched);
        let mut needed = Vec::new();
        let mut recipe = chosen.clone();
        let mut try_without = |name: String, remove: &dyn Fn(&mut Recipe)| {
            let mut without = recipe.clone();
            remove(&mut without);
            let breaks = |run: Run| matches!(run.verdicts()[law], Verdict::Broken(_));
            if without == recipe || self.of(&without).any(breaks) {
                recipe = without;
            } else {
                needed.push(name);
            }
        };
        try_without(self.user_actions(chosen), &|it| it.inputs.clone_from(&searched.inputs));
        try_without("lost messages at random".to_owned(), &|it| it.fault_rates.loss_ppm = 0);
        try_without("duplicated messages at random".to_owned(), &|it| it.fault_rates.copy_ppm = 0);
        try_without("random faults".to_owned(), &|it| {
            it.fault_rates.random_fault_every = Span::ZERO
        });
        for (index, param) in entry.params.iter().enumerate() {
            let (own, theirs) = (param.setting(chosen.params[index]), searched.params[index]);
            if chosen.params[index] != theirs {
                let name = format!("{own} (the model checker has {})", param.in_words(theirs));
                try_without(name, &|it| it.params[index] = theirs);
            } else if entry.check.coverage.fault_params.iter().any(|it| it.param == param.key) {
                let name = format!("{own} (the model checker has its budgets instead)");
                try_without(name, &|it| it.params[index] = 0);
            }
        }
        if needed.is_empty() { self.bounds(seed) } else { needed }
    }

    /// The user actions of a recipe that the search did not begin with, in words.
    fn user_actions(&self, recipe: &Recipe) -> String {
        let mut names = Vec::new();
        if let Ok(machine) = self.entry.machine(recipe, self.data) {
            let mut run = Run::new(machine, recipe.clone());
            for input in recipe.inputs.iter().skip(self.searched.inputs.len()) {
                run.advance(Time::END, input.step.saturating_sub(run.playhead().step + 1));
                let name = run
                    .machine()
                    .describe(&input.user_action)
                    .map(|name| ["“", &name, "”"].concat());
                let is_new = |name: &String| {
                    !matches!(input.user_action, UserAction::Fire(_)) && !names.contains(name)
                };
                names.extend(name.ok().filter(is_new));
            }
        }
        if names.len() > NAMED_ACTIONS {
            names.splice(NAMED_ACTIONS.., ["…".to_owned()]);
        }
        match names.is_empty() {
            true => "your user actions".to_owned(),
            false => format!("your user actions ({})", names.join(", ")),
        }
    }

    /// The bounds of the search that a run with the very same parameters can pass.
    fn bounds(&self, seed: u64) -> Vec<String> {
        let limits = budgets(self.entry);
        let limits = limits.iter().map(|it| it.count(it.limit(&self.order.limits)));
        let limits: Vec<_> =
            self.small.map(|it| it.parts.to_owned()).into_iter().chain(limits).collect();
        let more = (!limits.is_empty())
            .then(|| format!("more than the model checker allows ({})", limits.join(", ")));
        more.into_iter()
            .chain((seed != self.searched.seed).then(|| "another seed".to_owned()))
            .collect()
    }
}
