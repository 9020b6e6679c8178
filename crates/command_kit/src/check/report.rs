//! What `faultline check` prints of a search.

use std::fmt::Write;

use kernel::{Budgets, Kind, LawInfo};
use lab_kit::check::findings::{Answer, End, Findings, Verdict};
use lab_kit::check::scope::beyond::Beyond;
use lab_kit::check::scope::rests_on::RestsOn;
use lab_kit::check::scope::ticks::{self, BrokenInRun};
use lab_kit::check::scope::{Scope, budgets};
use lab_kit::check::{Small, job, words};
use lab_kit::{Data, Entry};
use serde_json::{Value, json};

use super::trace::{Trace, Transcribe};
use super::{beyond, rests_on};
use crate::recipe::fragment;
use crate::scope;

/// The circumstances of a search.
pub struct Searched {
    /// What the search alone has shown.
    pub headline: String,
    /// The small system, where it was searched.
    pub small: Option<Small>,
    /// The limit of each budget.
    pub limits: Budgets,
    /// The scope of the verdict.
    pub scope: Scope,
    /// Whether a link gave the parameters, so that no option can change them.
    pub is_from_link: bool,
    /// The most memory that the program used, before any search with one more fault.
    pub peak_bytes: u64,
    /// The searches with one more fault.
    pub beyond: Option<Beyond>,
    /// What a script's verdict has beyond the search.
    pub scripted: Option<Box<dyn ScriptVerdict>>,
    pub transcribe: Transcribe,
    /// The ticked laws that a run with the same settings breaks.
    pub broken_in_runs: Vec<BrokenInRun>,
}

/// What the exercise of a script adds to a search. Only the full program runs scripts.
pub trait ScriptVerdict {
    /// Whether a law is of another exercise.
    fn is_foreign(&self, law: &str) -> bool;
    /// The law that a random run breaks, and that run's link.
    fn violation(&self) -> Option<(&str, &str)>;
    /// Whether the random runs leave the script unproved.
    fn is_in_doubt(&self) -> bool;
    /// The verdict in sentences, from that of the search.
    fn headline(&self, searched: String) -> String;
    /// The line that names the exercise, as those of the scope.
    fn exercise_line(&self) -> String;
    /// A law's verdict for JSON and its words, where the search's own would mislead.
    fn overrule(&self, law: &str, answer: &Answer) -> Option<(&'static str, words::Words)>;
    /// Adds the exercise and the random runs to a report.
    fn extend(&self, report: &mut Value);
}

/// The findings of a search, with every counterexample written out.
pub struct Report<'a> {
    entry: &'static Entry,
    searched: Searched,
    findings: &'a Findings,
    headline: String,
    run_warning: Option<String>,
    laws: Vec<Law<'a>>,
}

/// How one law came out.
struct Law<'a> {
    info: LawInfo,
    answer: &'a Answer,
    trace: Option<Trace<'a>>,
    broken_in_run: Option<BrokenInRun>,
}

impl<'a> Report<'a> {
    /// Replays every counterexample, so that its steps are those of a run.
    pub fn new(
        entry: &'static Entry,
        searched: Searched,
        laws: &[LawInfo],
        findings: &'a Findings,
        data: Option<&Data>,
    ) -> anyhow::Result<Report<'a>> {
        let headline = ticks::of_system(searched.headline.clone(), searched.small.is_some());
        let headline = searched.scripted.iter().fold(headline, |said, it| it.headline(said));
        let run_warning = ticks::warning(laws, &searched.broken_in_runs);
        let laws = laws.iter().zip(&findings.laws).enumerate().map(|(index, (info, answer))| {
            let trace = answer
                .counterexample()
                .map(|counterexample| Trace::new(entry, counterexample, data, searched.transcribe))
                .transpose()?;
            let broken_in_run = searched.broken_in_runs.iter().find(|it| it.law == index).cloned();
            Ok(Law { info: *info, answer, trace: trace.flatten(), broken_in_run })
        });
        let mut laws: Vec<Law<'_>> = laws.collect::<anyhow::Result<_>>()?;
        laws.retain(|law| {
            !searched.scripted.as_ref().is_some_and(|it| it.is_foreign(law.info.name))
        });
        Ok(Report { entry, searched, findings, headline, run_warning, laws })
    }

    /// What the search and a script's random runs come to.
    pub fn verdict(&self) -> Verdict {
        match &self.searched.scripted {
            Some(scripted) if scripted.violation().is_some() => Verdict::Broken,
            Some(scripted) if scripted.is_in_doubt() => Verdict::Unfinished,
            _ => self.findings.verdict(),
        }
    }

    /// As a person reads it, without the laws that have nothing to do with what was searched.
    pub fn text(&self, unrelated: &[&str]) -> anyhow::Result<String> {
        let Findings { count, at_rest, symmetry, .. } = self.findings;
        // A user action or a fault may still follow such a state, and in some labs every step is one. So the
        // count is no count of final states, and matters only for a law that is judged there.
        let quiescent = match self.laws.iter().any(|law| law.info.kind == Kind::AtRest) {
            true => {
                format!(", {} quiescent (no event pending, no node down)", words::whole(*at_rest))
            }
            false => String::new(),
        };
        let mut text = format!(
            "{}{} distinct states{}, {} generated, depth {}, {} still to search{quiescent}\n\
             {} states per second, {}\n{}\nproperties:\n",
            self.head(),
            words::whole(count.distinct),
            if symmetry.is_some() { " up to renaming" } else { "" },
            words::whole(count.generated),
            count.depth,
            words::whole(count.frontier),
            words::pace(count),
            words::memory(self.searched.peak_bytes.max(count.bytes)),
            words::small_print(self.findings),
        );
        let is_listed = |law: &&Law<'_>| {
            matches!(law.answer, Answer::Broken(..))
                || law.broken_in_run.is_some()
                || !unrelated.contains(&law.info.name)
        };
        for law in self.laws.iter().filter(is_listed) {
            let said = self.words(law);
            writeln!(text, "  {} {}: {}", said.sign, law.info.name, said.text)?;
            if let Some(broken) = &law.broken_in_run {
                writeln!(text, "    {}", fragment(self.entry, &broken.link))?;
            }
        }
        let mut printed = None;
        for law in &self.laws {
            let (Some(trace), Answer::Broken(why, counterexample)) = (&law.trace, law.answer)
            else {
                continue;
            };
            let (name, timing) = (law.info.name, words::timing(counterexample));
            if printed.replace(&trace.link) == Some(&trace.link) {
                writeln!(text, "\nthe same steps violate “{name}”:\n  {why}")?;
                continue;
            }
            writeln!(text, "\nthe shortest counterexample to “{name}” ({timing}):")?;
            text += &trace.text();
            writeln!(text, "  {why}\n  {}", trace.link)?;
        }
        if let Some((law, link)) =
            self.searched.scripted.as_ref().and_then(|scripted| scripted.violation())
        {
            let link = fragment(self.entry, link);
            writeln!(text, "\nthe run that violates “{law}”:\n  {link}")?;
        }
        if self.verdict() != Verdict::Broken {
            self.samples(&mut text, unrelated)?;
        }
        Ok(text)
    }

    /// How a law came out, with the limits of its tick.
    fn words(&self, law: &Law<'_>) -> words::Words {
        if let Some((_, words)) = self.overruled(law) {
            return words;
        }
        let words = job::judged(self.entry, &law.info, law.answer, self.findings);
        ticks::qualify(words, self.searched.small.is_some(), law.broken_in_run.as_ref())
    }

    fn overruled(&self, law: &Law<'_>) -> Option<(&'static str, words::Words)> {
        self.searched.scripted.as_ref()?.overrule(law.info.name, law.answer)
    }

    /// The first lines: the verdict, its scope, and the result of one more fault.
    fn head(&self) -> String {
        let Searched { scope, limits, beyond, is_from_link, .. } = &self.searched;
        let is_proof = self.verdict() == Verdict::Holds;
        let unexposed = scope.unexposed(self.entry).filter(|_| is_proof);
        let warning = beyond.as_ref().and_then(Beyond::warning).or(unexposed);
        let mut text = format!("{}\n", self.headline);
        text.extend(warning.iter().chain(&self.run_warning).map(|warning| format!("{warning}\n")));
        text += &self.size();
        text.extend(self.searched.scripted.as_ref().map(|scripted| scripted.exercise_line()));
        text += &scope::text(self.entry, scope);
        if !is_from_link {
            text += &scope::advice(scope);
        }
        match beyond {
            Some(beyond) => text += &beyond::text(self.entry, beyond),
            None if is_proof && budgets(self.entry).iter().any(|it| it.limit(limits) == 0) => {
                text += "To allow more, use --budget NAME=N. --beyond tries one more fault of each kind, and other settings.\n";
            }
            None => {}
        }
        text
    }

    /// A line on the small system, where it was searched or would help.
    fn size(&self) -> String {
        match (self.searched.small, self.entry.check.small) {
            // An exercise is small already.
            (None, _) if self.searched.scripted.is_some() => String::new(),
            (Some(small), _) if self.searched.is_from_link => format!("{}\n", small.say()),
            (Some(small), _) => format!("{} To search that, use --full.\n", small.say()),
            (None, Some(small)) if self.verdict() == Verdict::Unfinished => {
                format!("--small searches a small system instead: {}.\n", small.parts)
            }
            _ => String::new(),
        }
    }

    /// The shortest example of each situation that must occur.
    fn samples(&self, text: &mut String, unrelated: &[&str]) -> anyhow::Result<()> {
        let samples = self.laws.iter().filter_map(|law| Some((law.info.name, law.trace.as_ref()?)));
        for (nth, (name, trace)) in
            samples.filter(|(name, _)| !unrelated.contains(name)).enumerate()
        {
            if nth == 0 {
                writeln!(text, "examples:")?;
            }
            writeln!(
                text,
                "  “{name}”: {}\n    {}",
                words::counterexample(trace.counterexample),
                trace.link
            )?;
        }
        Ok(())
    }

    /// As a program reads it.
    pub fn json(&self, rests_on: Option<&RestsOn>) -> Value {
        let Findings { count, at_rest, collision, .. } = self.findings;
        let (end, why) = match &self.findings.end {
            End::Complete => ("complete", None),
            End::Breached => ("breached", None),
            End::Cut(why) => ("cut", Some(why)),
            End::NotCheckable(why) => ("not-checkable", Some(why)),
        };
        let verdict = match self.verdict() {
            Verdict::Holds => "holds",
            Verdict::Broken => "broken",
            Verdict::Unfinished => "unfinished",
        };
        let mut report = json!({
            "lab": self.entry.card.slug,
            "verdict": verdict,
            "end": end,
            "end_why": why,
            "said": self.headline,
            "budgets": scope::budgets_json(self.entry, &self.searched.limits),
            "scope": scope::json(&self.searched.scope),
            "beyond": self.searched.beyond.as_ref().map(|rows| beyond::json(self.entry, rows)),
            "rests_on": rests_on.map(|rests_on| rests_on::json(self.entry, rests_on)),
            "other_changes": rests_on.map(rests_on::others_json),
            "distinct": count.distinct,
            "symmetry": self.findings.symmetry.is_some(),
            "distinct_in_all": count.in_all,
            "generated": count.generated,
            "depth": count.depth,
            "waiting": count.frontier,
            "at_rest": at_rest,
            "estimate": count.estimate.map(|(least, most)| json!({ "least": least, "most": most })),
            "elapsed_ms": count.elapsed_ms,
            "bytes": count.bytes,
            "peak_bytes": self.searched.peak_bytes,
            "small": self.searched.small.map(|small| small.parts),
            "grain_us": self.findings.grain_us,
            "collision": collision,
            "laws": self.laws.iter().map(|law| self.law_json(law)).collect::<Vec<_>>(),
        });
        if let Some(scripted) = &self.searched.scripted {
            scripted.extend(&mut report);
        }
        report
    }

    fn law_json(&self, law: &Law<'_>) -> Value {
        let (verdict, why) = match law.answer {
            Answer::Holds => ("holds", None),
            Answer::Seen(_) => ("seen", None),
            Answer::NotSeen => ("not-seen", None),
            Answer::Open => ("open", None),
            Answer::Broken(why, _) => ("broken", Some(why)),
        };
        let counterexample = law.trace.as_ref().map(|trace| {
            let timing = words::timing(trace.counterexample);
            let mut counterexample =
                json!({ "steps": trace.steps, "timing": timing, "link": trace.link });
            if let Some(steps) = &trace.of_script {
                counterexample["changes"] = json!(steps.changes);
            }
            counterexample
        });
        let broken_in_run = law.broken_in_run.as_ref().map(|broken| {
            json!({ "differences": broken.differences, "link": fragment(self.entry, &broken.link) })
        });
        json!({
            "law": law.info.name,
            "verdict": self.overruled(law).map_or(verdict, |(verdict, _)| verdict),
            "why": why,
            "said": self.words(law).text,
            "way": counterexample,
            "broken_in_run": broken_in_run,
        })
    }
}
