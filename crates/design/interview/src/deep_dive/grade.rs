//! The grade of a structure. Every structure gets the same runs, whatever the deep dive has asked.

use super::charges::{self, Flaw, Line, Topic};
use super::progress::Mark;
use super::question::{LIMIT, SLOW};
use super::subject::Subject;
use crate::loads::{self, COST_BAND};
use crate::problem::{OwnQuestion, Rubric};
use design_review::schedule::{Task, join};
use design_review::trial::JudgedSlo;
use design_review::wording;
use design_size::{Confirmation, confirm};
use number_words::count;
use std::rc::Rc;

/// The points for the central question, the second one, the whole load, its cost, the deaths, and launch day.
const POINTS: [u8; 6] = [5, 2, 4, 3, 3, 3];
/// The same where the load is no problem.
const LIGHT_POINTS: [u8; 6] = [10, 4, 1, 0, 3, 2];
/// The same in format 2, where launch day charges a failed question again.
const LIGHT_POINTS_2: [u8; 6] = [8, 4, 1, 0, 3, 4];

const UNRUN: &str = "The design could not be run";

/// A structure under the whole load.
pub struct FullSize {
    pub run: Confirmation,
    /// Its cost as a multiple of the model answer's, where cost counts.
    pub ratio: Option<f64>,
}

impl FullSize {
    pub async fn of(subject: &Subject) -> FullSize {
        let problem = &subject.problem;
        let run = confirm(&subject.trials, &loads::whole(problem, &subject.design)).await;
        let counts = run.holds() && problem.rubric.as_ref().is_some_and(|rubric| !rubric.is_light);
        FullSize { ratio: loads::cost_ratio(problem, &run.sheet).filter(|_| counts), run }
    }

    /// The key of the choice that says why it does not hold.
    pub fn failure(&self) -> Option<&'static str> {
        (!self.run.holds()).then_some(if self.run.sheet.limits.is_empty() { SLOW } else { LIMIT })
    }

    pub fn is_good(&self) -> bool {
        self.run.holds() && self.ratio.is_none_or(|ratio| ratio <= COST_BAND)
    }

    /// Up to twice the band earns half the points.
    fn mark(&self, label: &str, finding: String, most: u8) -> Mark {
        let all = mark(label, finding, self.is_good(), most);
        let is_near = self.ratio.is_some_and(|ratio| ratio <= 2.0 * COST_BAND);
        Mark { points: all.points.max(if is_near { most / 2 } else { 0 }), ..all }
    }

    pub fn finding(&self) -> String {
        self.run.headline()
            + &self
                .ratio
                .map(|ratio| format!(", at {}", loads::cost_words(ratio)))
                .unwrap_or_default()
    }
}

fn mark(label: &str, finding: String, is_good: bool, most: u8) -> Mark {
    Mark { label: label.to_owned(), finding, points: if is_good { most } else { 0 }, most }
}

pub async fn grade(subject: &Subject, rubric: &Rubric) -> Vec<Mark> {
    let subject = &Subject { earlier: Rc::default(), ..subject.clone() };
    let light = if subject.problem.format < 3 { LIGHT_POINTS_2 } else { LIGHT_POINTS };
    let points = if rubric.is_light { light } else { POINTS };
    let tasks: [Task<'_, Line>; 6] = [
        Box::pin(slos(subject, Some(&rubric.questions[0]), points[0])),
        Box::pin(slos(subject, Some(&rubric.questions[1]), points[1])),
        Box::pin(async {
            let run = FullSize::of(subject).await.run;
            Line::of_load(mark("The whole load", run.headline(), run.holds(), points[2]))
        }),
        Box::pin(async { Line::of_load(cost(subject, points[3]).await) }),
        Box::pin(deaths(subject, points[4])),
        Box::pin(slos(subject, None, points[5])),
    ];
    let mut lines =
        Vec::from_iter(join(tasks.into()).await.into_iter().filter(|line| line.mark.most > 0));
    if subject.problem.format < 3 {
        return lines.iter().map(|line| line.charged(&Vec::from_iter(&line.flaws))).collect();
    }
    charges::merge_load(&mut lines, &FullSize::of(subject).await);
    charges::once(&lines)
}

/// One of the problem's questions, or else launch day.
async fn slos(subject: &Subject, question: Option<&OwnQuestion>, most: u8) -> Line {
    let label = question.map_or("Launch day", |question| &question.title);
    if question.is_some_and(OwnQuestion::is_load) {
        let full = FullSize::of(subject).await;
        return Line::of_load(full.mark(label, full.finding(), most));
    }
    let asked = subject.under(question);
    let (verdict, mut flaws) = (asked.verdict().await, Vec::new());
    let is_judged = |slo: &JudgedSlo| question.is_none_or(|question| question.judges(&slo.key));
    for slo in verdict.slos.iter().filter(|slo| !slo.is_met && is_judged(slo)) {
        let words = match slo.witness {
            Some(_) => {
                format!("Model checking finds an order of events that breaks “{}”", slo.label)
            }
            None => format!("It misses “{}” (result: {})", slo.label, slo.value),
        };
        flaws.push(Flaw::of_miss(words, slo, subject, &asked.rules.run.faults).await);
    }
    let violated_rule =
        verdict.violated_rule.map(|violated_rule| violated_rule.trim_end_matches('.').to_owned());
    flaws.extend(
        violated_rule.or(verdict.slos.is_empty().then(|| UNRUN.to_owned())).map(Flaw::unexplained),
    );
    let launch = if subject.problem.scale.one_in > 1 {
        "It meets all SLOs, on a share of the load"
    } else {
        "It meets all SLOs"
    };
    let success = question.map_or(launch, OwnQuestion::success).to_owned();
    Line { mark: mark(label, success, true, most), flaws, topic: Topic::Slos }
}

async fn cost(subject: &Subject, most: u8) -> Mark {
    let full = FullSize::of(subject).await;
    let Some((ratio, price)) = full.ratio.zip(full.run.sheet.price()) else {
        return mark(
            "Cost",
            "Only a design that passes at full size has a price".to_owned(),
            false,
            most,
        );
    };
    full.mark("Cost", format!("${} a month, {}", count(price), loads::cost_words(ratio)), most)
}

async fn deaths(subject: &Subject, most: u8) -> Line {
    let baseline = subject.baseline(subject.bearable_load().await).await;
    let mark =
        mark("Any one machine dies", "Another machine takes over each time".to_owned(), true, most);
    if baseline.run.length() == 0 {
        return Line { mark, flaws: vec![Flaw::unexplained(UNRUN.to_owned())], topic: Topic::Slos };
    }
    // Format 2 would charge harm that needs no fault once more.
    let watches_data = subject.problem.format >= 3 || subject.watches_data(&baseline);
    let all = subject.deaths_with(&baseline, watches_data).await;
    let flaws = all.iter().filter_map(|(_, outcome)| {
        Some(Flaw::of_death(wording::title(&baseline.design, subject.news(outcome)?), outcome))
    });
    Line { mark, flaws: flaws.collect(), topic: Topic::Deaths }
}
