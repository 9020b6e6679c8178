//! The page on which an interview ends. It needs no simulation.

use crate::attempt::{Attempt, Clock, MINUTES, Step, clock_time};
use crate::deep_dive::{Mark, Repair, Round, Stake, TradeOff, total, trade_offs};
use crate::estimate::Sheet;
use crate::loads;
use crate::problem::{FollowUp, Problem, Rubric};
use design::Design;
use design::export::{destination, escape, mermaid};
use number_words::{count, list, things};

const TRADE_OFFS_MAX: usize = 6;
const LABS_MAX: usize = 6;

pub const SCOPE: &str = "Only what was computed is scored. Prose is not, and neither is the time. \
                         A simulation compares designs. It predicts no production system.";

pub struct Report {
    pub title: String,
    pub prompt: String,
    /// What the clock has counted, in a sentence.
    pub time: String,
    /// The final design, unless its text is damaged.
    pub design: Option<Design>,
    /// Format 1 has none.
    pub comparison: Option<Comparison>,
    pub follow_ups: Vec<FollowUp>,
    pub sections: [Section; 5],
    pub trade_offs: Vec<TradeOff>,
    /// The slugs of the labs to revisit: those for the lost points, or else those of the problem.
    pub labs: Vec<String>,
}

/// The final design and the model answer, both sized for the whole load.
pub struct Comparison {
    pub own: Option<design_size::Sheet>,
    pub model: design_size::Sheet,
    /// Each component of the model answer: its name, its size, and why it is there.
    pub reasons: Vec<[String; 3]>,
}

impl Comparison {
    fn new(problem: &Problem, rubric: &Rubric, design: Option<&Design>) -> Comparison {
        let model = loads::sheet(problem, &problem.answer);
        let reason = |(name, why): &(String, String)| {
            Some([
                name.clone(),
                model.rows.iter().find(|row| row.component == *name)?.size.clone(),
                why.clone(),
            ])
        };
        // A link can carry any design.
        let own =
            design.filter(|design| crate::task::violated_rule(design, &problem.design).is_none());
        Comparison {
            own: own.map(|design| loads::sheet(problem, design)),
            reasons: rubric.reasons.iter().filter_map(reason).collect(),
            model,
        }
    }
}

/// The result of one step.
pub struct Section {
    pub step: Step,
    /// “2 of 3 right”.
    pub result: String,
    pub findings: Vec<(Grade, String)>,
    /// The help that the result rests on. It may be empty.
    pub note: String,
}

#[derive(Clone, Copy)]
pub enum Grade {
    Right,
    Half,
    Wrong,
}

impl Grade {
    pub fn sign(self) -> &'static str {
        match self {
            Grade::Right => "✓",
            Grade::Half => "½",
            Grade::Wrong => "✕",
        }
    }
}

/// Of points, and the most.
impl From<(u32, u32)> for Grade {
    fn from((points, most): (u32, u32)) -> Grade {
        if (1..most).contains(&points) { Grade::Half } else { (points > 0).into() }
    }
}

impl From<bool> for Grade {
    fn from(is_right: bool) -> Grade {
        if is_right { Grade::Right } else { Grade::Wrong }
    }
}

impl Section {
    /// A section whose result is the number of its right findings.
    fn counted(step: Step, words: &str, findings: Vec<(bool, String)>) -> Section {
        let right = findings.iter().filter(|(is_right, _)| *is_right).count();
        let result = match findings.len() {
            0 => "not judged".to_owned(),
            all => format!("{right} of {all} {words}"),
        };
        let findings =
            findings.into_iter().map(|(is_right, text)| (is_right.into(), text)).collect();
        Section { step, result, findings, note: String::new() }
    }
}

impl Report {
    pub fn new(problem: &Problem, attempt: &Attempt) -> Report {
        let design = Design::read(attempt.final_design()).ok();
        let mut labs = attempt.deep_dive.labs();
        if labs.is_empty() {
            for slug in &problem.labs {
                labs.extend((!labs.contains(&slug.as_str())).then_some(slug.as_str()));
            }
        }
        let rubric = problem.rubric.as_ref();
        let comparison = rubric.map(|rubric| Comparison::new(problem, rubric, design.as_ref()));
        let design =
            comparison.as_ref().and_then(|both| Some(both.own.as_ref()?.design.clone())).or(design);
        Report {
            title: format!("Mock interview: {}", problem.name),
            prompt: problem.prompt.clone(),
            time: time(&attempt.clock),
            sections: [
                requirements(problem, attempt),
                estimate(problem, attempt),
                api(problem, attempt),
                rubric.map_or_else(
                    || slos(problem, attempt),
                    |rubric| first_drawing(rubric, attempt),
                ),
                deep_dive(attempt),
            ],
            trade_offs: design.iter().flat_map(trade_offs).take(TRADE_OFFS_MAX).collect(),
            design,
            comparison,
            follow_ups: rubric.map(|rubric| rubric.follow_ups.clone()).unwrap_or_default(),
            labs: labs.into_iter().take(LABS_MAX).map(str::to_owned).collect(),
        }
    }

    /// The report as a file. `lab` gives the title and the address of a slug.
    pub fn markdown(
        &self,
        link: Option<&str>,
        lab: impl Fn(&str) -> Option<(&'static str, String)>,
    ) -> String {
        let mut blocks = vec![
            format!("# {}", escape(&self.title)),
            format!("> {}", escape(&self.prompt)),
            self.time.clone(),
        ];
        blocks.extend(
            link.map(|link| format!("[Open this report in Faultline](<{}>)", destination(link))),
        );
        blocks
            .extend(self.design.iter().map(|design| format!("```mermaid\n{}```", mermaid(design))));
        for Section { step, result, findings, note } in &self.sections {
            blocks.push(format!("## {}. {}: {result}", step.number(), step.name()));
            blocks.push(
                findings
                    .iter()
                    .map(|(grade, text)| format!("- {} {}\n", grade.sign(), escape(text)))
                    .collect(),
            );
            blocks.push(note.clone());
        }
        if let Some(Comparison { model, reasons, .. }) = &self.comparison {
            blocks.push(format!(
                "## The model answer: {}\n\n```mermaid\n{}```",
                model.price_words(),
                mermaid(&model.design)
            ));
            blocks.push(
                reasons
                    .iter()
                    .map(|[name, size, why]| format!("- **{name}** ({size}): {}\n", escape(why)))
                    .collect(),
            );
            blocks.push("## Usual follow-ups, not scored".to_owned());
        }
        blocks.extend(self.follow_ups.iter().map(|FollowUp { ask, answer, lab: slug }| {
            let link = lab(slug)
                .map(|(title, address)| format!(" [{title}](<{}>)", destination(&address)));
            format!("**{}** {}{}", escape(ask), escape(answer), link.unwrap_or_default())
        }));
        if !self.trade_offs.is_empty() {
            blocks.push("## Trade-offs to say aloud".to_owned());
        }
        blocks.push(
            self.trade_offs
                .iter()
                .map(|choice| format!("- **{}:** {}\n", choice.pattern, escape(&choice.words)))
                .collect(),
        );
        blocks.push("## Labs to revisit".to_owned());
        let labs = self.labs.iter().filter_map(|slug| lab(slug));
        blocks.push(
            labs.map(|(title, address)| format!("- [{title}](<{}>)\n", destination(&address)))
                .collect(),
        );
        blocks.push(SCOPE.to_owned());
        let blocks: Vec<_> =
            blocks.iter().map(|block| block.trim_end()).filter(|block| !block.is_empty()).collect();
        blocks.join("\n\n") + "\n"
    }
}

/// How an attempt stands, in a few words for the list of problems.
pub fn summary(attempt: &Attempt) -> String {
    match attempt.step {
        Step::Report if !attempt.deep_dive.first.is_empty() => {
            let ((points, most), dive) =
                (total(&attempt.deep_dive.first), attempt.deep_dive.score());
            format!("Design: {points} of {most} · Deep dive: {} of {}", dive.0, dive.1)
        }
        Step::Report => format!("Deep dive: {}", deep_dive(attempt).result),
        step => format!("At step {}: {}", step.number(), step.name()),
    }
}

fn time(clock: &Clock) -> String {
    let counted = match (clock_time(clock.total()), clock.total().saturating_sub(MINUTES * 60)) {
        (total, 0) => format!("{total} of {MINUTES} minutes"),
        (total, over) => {
            format!("{total}, which is {} over the {MINUTES} minutes", clock_time(over))
        }
    };
    match clock.was_off {
        true if clock.total() < 60 => "The clock was switched off.".to_owned(),
        true => format!("The clock was off for some of the time. It counted {counted}."),
        false => format!("The interview took {counted}."),
    }
}

fn requirements(problem: &Problem, attempt: &Attempt) -> Section {
    let questions = problem.questions.iter().filter(|question| !question.reveals.is_empty());
    let findings = questions.map(|question| match attempt.asked.contains(&question.key) {
        true => (true, question.notes.join(" · ")),
        false => (false, format!("Not asked: “{}”", question.ask)),
    });
    Section::counted(Step::Requirements, "found", findings.collect())
}

fn estimate(problem: &Problem, attempt: &Attempt) -> Section {
    let findings = Sheet::of(problem).lines().into_iter().map(|line| {
        let answer = attempt.text_of(line.key).filter(|_| attempt.is_checked(line.key));
        let (is_right, words) = line.judge(answer.unwrap_or_default());
        (
            is_right,
            format!("{}: {words}. Exact: {}.", line.label, line.quantity.write(line.exact.value)),
        )
    });
    Section::counted(Step::Estimate, "right", findings.collect())
}

fn api(problem: &Problem, attempt: &Attempt) -> Section {
    let chosen =
        problem.entities.iter().filter(|entity| attempt.api.entities.contains(&entity.key));
    let chosen = Vec::from_iter(chosen.map(|entity| entity.name.clone()));
    let wrong = problem.entities.iter().filter(|entity| !attempt.api.is_right(entity));
    let wrong: String = wrong
        .map(|entity| {
            format!(
                " {} {}.",
                entity.name,
                if entity.data.is_empty() { "is not needed" } else { "was missing" }
            )
        })
        .collect();
    let mut findings = vec![(
        wrong.is_empty(),
        format!(
            "You chose {}.{wrong}",
            if chosen.is_empty() { "none".to_owned() } else { list(&chosen) }
        ),
    )];
    for (call, flow) in
        problem.calls.iter().zip(&problem.design.flows).filter(|_| attempt.api.are_calls_checked)
    {
        let is_right = attempt.api.fits(problem, call, flow);
        let corrected = if is_right { "" } else { "Corrected: " };
        findings.push((
            is_right,
            format!("{corrected}{} {}.", call.signature, crate::api::promise(flow)),
        ));
    }
    Section::counted(Step::Api, "right", findings)
}

fn first_drawing(rubric: &Rubric, attempt: &Attempt) -> Section {
    let (first, last) = (&attempt.deep_dive.first, &attempt.deep_dive.last);
    if first.is_empty() {
        return Section::counted(Step::Design, "", Vec::new());
    }
    let finding = |Mark { label, finding, points, most }: &Mark| {
        (
            (u32::from(*points), u32::from(*most)).into(),
            format!("{label} ({points} of {most}). {finding}."),
        )
    };
    let ((points, most), mut note) =
        (total(first), "These points are for your first drawing.".to_owned());
    if first != last {
        note += &format!(" With all repairs it would earn {}.", total(last).0);
    }
    if attempt.took_first_design {
        note += " You took the given first design.";
    }
    if rubric.is_light {
        note += " A few machines carry this load, so the points are for correctness, and cost is not scored.";
    }
    Section {
        step: Step::Design,
        result: format!("{points} of {most} points"),
        findings: first.iter().map(finding).collect(),
        note,
    }
}

/// Step 4 in format 1.
fn slos(problem: &Problem, attempt: &Attempt) -> Section {
    let progress = &attempt.deep_dive;
    let findings = progress.slos.iter().map(|slo| match slo.value.as_str() {
        "" => (slo.is_met, slo.label.clone()),
        value => (slo.is_met, format!("{} (result: {value})", slo.label)),
    });
    let mut note =
        "These results are for the final design, and only under launch day’s faults.".to_owned();
    let is_left = |round: &&Round| {
        matches!(round.repair, Repair::Open | Repair::NoneKnown | Repair::Explained)
    };
    let left = progress.answered().filter(is_left).count() as u64;
    if left > 0 {
        note += &format!(" The deep dive left {} unfixed.", things(left, "weakness", "weaknesses"));
    }
    if attempt.took_first_design {
        note += " It began as the given first design.";
    }
    let shown = progress.rounds.iter().filter(|round| round.repair == Repair::Shown).count();
    if shown > 0 {
        note += &format!(" The interviewer supplied {}.", things(shown as u64, "fix", "fixes"));
    }
    if problem.scale.one_in > 1 {
        note += &format!(
            " Only 1 in {} requests was simulated and priced.",
            count(problem.scale.one_in)
        );
    }
    let had_help = attempt.took_first_design || shown > 0;
    let words = if had_help { "launch-day SLOs, with help" } else { "launch-day SLOs" };
    Section { note, ..Section::counted(Step::Design, words, findings.collect()) }
}

fn deep_dive(attempt: &Attempt) -> Section {
    let finding = |round: &Round| {
        let Round { title, finding, repair, .. } = round;
        let guess = match (round.is_known, round.is_right) {
            (true, _) => "No",
            (_, true) => "Right",
            _ => "Wrong",
        };
        let event = if finding.contains(title) { String::new() } else { format!("{title}. ") };
        let (points, most) = round.score();
        let rest = match round.stake {
            Stake::Flat => repair.label().to_owned(),
            Stake::Fix => format!("{}{} ({points} of {most})", repair.label(), round.help()),
            Stake::Nothing => format!("Only that is scored ({points} of {most})"),
        };
        (round.score().into(), format!("{event}{finding}. {guess} prediction. {rest}."))
    };
    let (points, most) = attempt.deep_dive.score();
    Section {
        step: Step::DeepDive,
        result: format!("{points} of {most} points"),
        findings: attempt.deep_dive.answered().map(finding).collect(),
        note: match attempt.is_format_1() {
            true => "A right prediction is one point. Needing no fix, or making your own, is another.",
            false => "A right prediction is one point. Needing no fix, or making your own, is three. A hint or a failed check costs one of those.",
        }
            .to_owned(),
    }
}
