//! A search of a lab, from an order to findings in which every counterexample is a link that was replayed. The
//! page's worker, both command-line programs and the grids run the same.

use super::findings::{Answer, Count, Counterexample, End, Findings, From, Order};
use super::words;
use crate::{Data, Entry};
use kernel::check::{self, Cut, Finding, Memory, Timing};
use kernel::link::{self, Carrier, Limits};
use kernel::{
    Caps, Checker, FaultRates, Kind, LawInfo, Outcome, Playhead, Recipe, Report, Run, Search, Stop,
    Time,
};

/// The reason why a script's search is no proof, though it has seen every state.
const TOO_EASY: &str = "no run of this search carries out enough requests to test each property";

/// A search under way.
pub struct Job {
    entry: &'static Entry,
    data: Option<Data>,
    checker: Checker,
    /// The recipe of the run up to where the search starts.
    recipe: Recipe,
    /// The step at which the search starts.
    first: u64,
    /// The run at whose playhead the search starts.
    link: link::Link,
    /// The limit of memory, in bytes.
    memory: u64,
    /// Whether the verdict names the model's horizon among its bounds, as a small system and a question do.
    is_bounded: bool,
    /// Of a script: whether its parameters leave the requests no conflict.
    is_uncontested: Option<bool>,
}

impl Job {
    /// Begins what was ordered; `data` are what a person loaded, where the run was made with them.
    pub fn of(
        entry: &'static Entry,
        order: &Order,
        data: Option<&Data>,
        is_small: bool,
    ) -> Result<Job, String> {
        let mut link =
            link::read(entry.params, entry.version, &order.link).map_err(|why| why.to_string())?;
        let is_by_hand = entry.is_by_hand(&link.recipe.params);
        entry.leave_by_hand(&mut link.recipe);
        let small = entry.check.small.filter(|_| is_small);
        if let Some(small) = small {
            small.turn(entry, &mut link.recipe.params);
        }
        let is_small = small.is_some();
        if order.from == From::Start || is_small || is_by_hand {
            link.recipe.data = entry.only_document(link.recipe.data);
            link.recipe.fault_rates = FaultRates::default();
            link.recipe.inputs.clear();
            link.playhead = Playhead::default();
            link.fingerprint = None;
        }
        // Where a run ends by itself is no matter of what can happen.
        link.recipe.stop = Stop::default();
        let machine = entry.machine(&link.recipe, data).map_err(|why| why.to_string())?;
        let law = law_of(&machine.laws(), order.law.as_deref())?;
        let symmetry = order.symmetry;
        if symmetry && machine.interchangeable().is_none() {
            return Err("no two components are interchangeable under these parameters".to_owned());
        }
        let opened = link::open(link.clone(), machine, Limits::default());
        if let Some(notice) = opened.notices.first() {
            return Err(notice.to_string());
        }
        let first = opened.run.playhead().step;
        let mut recipe = opened.run.recipe().clone();
        recipe.inputs.retain(|input| input.step <= first);
        let Order { states, depth, go_on, .. } = *order;
        let caps = Caps { states, depth, go_on, law, symmetry };
        let checker = Checker::new(opened.run.machine(), order.limits, caps);
        Ok(Job {
            entry,
            data: data.cloned(),
            checker,
            recipe,
            first,
            link,
            memory: u64::MAX,
            is_bounded: is_small,
            is_uncontested: None,
        })
    }

    /// The same search of a user's script, which proves nothing unless it has tested each property.
    #[must_use]
    pub fn of_script(self, is_uncontested: impl FnOnce(&Recipe) -> bool) -> Job {
        Job { is_uncontested: Some(is_uncontested(&self.recipe)), ..self }
    }

    /// The same search, complete once it has seen all up to the model's horizon. A question is searched so.
    #[must_use]
    pub fn up_to_horizon(self) -> Job {
        Job { is_bounded: true, ..self }
    }

    /// The same search within a limit of memory.
    #[must_use]
    pub fn within(self, memory: Memory) -> Job {
        Job { checker: self.checker.within(memory), memory: memory.limit, ..self }
    }

    /// The same search on so many threads, with the same findings. Data cannot be sent to a thread,
    /// so each calls `data` to read those that the search began with.
    ///
    /// # Panics
    /// The search panics where `data` gives other data.
    #[must_use]
    pub fn on_threads(
        self,
        threads: usize,
        data: impl Fn() -> Option<Data> + Send + Sync + 'static,
    ) -> Job {
        let (entry, link) = (self.entry, self.link.clone());
        let start = move || {
            let machine = entry.machine(&link.recipe, data().as_ref()).expect("it was made before");
            link::open(link.clone(), machine, Limits::default()).run.machine().fork()
        };
        Job { checker: self.checker.on_threads(threads, start), ..self }
    }

    /// The model's laws, in the order of the findings.
    pub fn laws(&self) -> Vec<LawInfo> {
        self.checker.laws()
    }

    /// The laws that have nothing to do with what is searched.
    pub fn unrelated(&self) -> Vec<&'static str> {
        self.entry.unrelated(&self.recipe.params, self.recipe.data)
    }

    /// Expands about so many states; false when the search is done.
    pub fn advance(&mut self, nodes: u32) -> bool {
        self.checker.advance(nodes)
    }

    /// How far the search is.
    pub fn count(&self, elapsed_ms: u32) -> Count {
        count(&self.checker.report(), elapsed_ms)
    }

    /// What the search has found.
    pub fn findings(&mut self, elapsed_ms: u32) -> Findings {
        let report = self.checker.report();
        let laws = (report.laws.iter().enumerate()).map(|(law, finding)| self.answer(law, finding));
        let laws = laws.collect();
        Findings {
            count: count(&report, elapsed_ms),
            symmetry: report.symmetry.map(|alike| alike.parts.to_owned()),
            at_rest: report.at_rest,
            laws,
            end: self.end(&report),
            grain_us: match report.search {
                Search::Timed { grain, .. } => Some(grain.as_micros()),
                Search::Untimed => None,
            },
            collision: report.collision,
        }
    }

    fn end(&self, report: &Report) -> End {
        match &report.outcome {
            Outcome::Complete if self.is_too_easy(report) => End::Cut(TOO_EASY.to_owned()),
            Outcome::Complete => End::Complete,
            Outcome::Breached if report.frontier == 0 && !self.is_too_easy(report) => End::Complete,
            Outcome::Breached => End::Breached,
            Outcome::Cut(_) if self.checker.is_out_of_memory() => End::Cut(
                ["the memory limit of ", &words::memory(self.memory), " was reached"].concat(),
            ),
            Outcome::Cut(Cut::Horizon) if self.is_bounded && report.frontier == 0 => End::Complete,
            Outcome::Cut(cut) => End::Cut(words::cut(cut)),
            Outcome::NotCheckable(why) => End::NotCheckable((*why).to_owned()),
            Outcome::Running => End::Cut("it was ended early".to_owned()),
        }
    }

    /// Whether a script's search has missed a situation that tests its properties. Then it proves none of them.
    fn is_too_easy(&self, report: &Report) -> bool {
        let Some(is_uncontested) = self.is_uncontested else { return false };
        let (laws, unrelated) = (self.laws(), self.unrelated());
        let mut found = laws.iter().zip(&report.laws);
        is_uncontested
            || found.any(|(law, finding)| {
                finding.answer == check::Answer::NotSeen && !unrelated.contains(&law.name)
            })
    }

    fn answer(&mut self, law: usize, finding: &Finding) -> Answer {
        match &finding.answer {
            check::Answer::Holds => Answer::Holds,
            check::Answer::Seen => Answer::Seen(self.counterexample(law, finding.kind)),
            check::Answer::NotSeen => Answer::NotSeen,
            check::Answer::Open => Answer::Open,
            check::Answer::Broken(why) => {
                Answer::Broken(why.clone(), self.counterexample(law, finding.kind))
            }
        }
    }

    fn counterexample(&mut self, law: usize, kind: Kind) -> Counterexample {
        let mut counterexample =
            Counterexample { link: None, first: self.first, steps: 0, is_possible: false };
        if let Some(witness) = self.checker.witness(law) {
            counterexample.steps = witness.inputs.len() as u64;
            counterexample.is_possible = witness.timing == Timing::Possible;
            let mut recipe = self.recipe.clone();
            recipe.inputs.extend(witness.inputs);
            counterexample.link = self.replay(recipe, self.first + counterexample.steps, law, kind);
        }
        counterexample
    }

    /// The link of a trace, once it was replayed and the law came out at its last step as the search
    /// has it.
    fn replay(&self, recipe: Recipe, last: u64, law: usize, kind: Kind) -> Option<String> {
        let machine = self.entry.machine(&recipe, self.data.as_ref()).ok()?;
        let mut run = Run::new(machine, recipe);
        while run.playhead().step < last && run.step() {}
        let is_so = match &run.verdicts()[law] {
            kernel::Verdict::Broken(breach) => breach.step == last,
            // It may have been seen on the way to where the search began.
            kernel::Verdict::Seen(step) => *step <= last,
            // No single run shows that there is no way back.
            _ => kind == Kind::Recoverable,
        };
        let is_whole = run.take_dropped().is_empty() && run.playhead().step == last;
        let text = link::write(self.entry.params, &run);
        (is_so && is_whole && Carrier::of(&text) != Carrier::Nothing).then_some(text)
    }
}

/// What a search has shown as a whole. Where it broke no law, the [prices](super::Price) that it saw follow,
/// each with the lab's warning in the state that shows it.
pub fn headline(entry: &Entry, laws: &[LawInfo], findings: &Findings) -> String {
    let mut text = words::headline(findings);
    for (law, answer) in laws.iter().zip(&findings.laws) {
        if let (Some(price), Answer::Seen(example), 0) =
            (entry.price(law.name), answer, findings.broken())
        {
            text.extend([" ", price]);
            text.extend(warning(entry, law.name, example).iter().flat_map(|it| [" ", it]));
        }
    }
    text
}

/// How one law came out. A price that was seen gets no tick.
pub fn judged(entry: &Entry, law: &LawInfo, answer: &Answer, findings: &Findings) -> words::Words {
    let said = words::of_law(law.kind, answer, findings);
    match (answer, entry.price(law.name)) {
        (Answer::Seen(_), Some(_)) => words::Words { tone: kernel::Tone::Wait, sign: "!", ..said },
        _ => said,
    }
}

/// The lab's warning on a law at the end of an example.
fn warning(entry: &Entry, law: &str, example: &Counterexample) -> Option<String> {
    let mut run = entry.run(example.link.as_ref()?).ok()?;
    run.advance(Time::END, example.first + example.steps);
    entry.warning(run.machine(), law)
}

/// The place of a law, where one is named.
fn law_of(laws: &[LawInfo], name: Option<&str>) -> Result<Option<usize>, String> {
    let Some(name) = name else { return Ok(None) };
    let at = laws.iter().position(|law| law.name == name);
    at.map(Some).ok_or_else(|| format!("no property says “{name}”"))
}

fn count(report: &Report, elapsed_ms: u32) -> Count {
    Count {
        distinct: report.distinct,
        in_all: report.in_all,
        generated: report.generated,
        depth: report.depth,
        frontier: report.frontier,
        bytes: report.bytes,
        elapsed_ms,
        estimate: report.estimate.map(|estimate| (estimate.least, estimate.most)),
    }
}
