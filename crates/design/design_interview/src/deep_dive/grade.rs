//! The grade of a structure. Every structure gets the same runs, whatever the deep dive has asked.

use super::progress::Mark;
use super::subject::Subject;
use crate::loads::{self, COST_BAND};
use crate::problem::{OwnQuestion, Rubric};
use design_review::schedule::{Task, join};
use design_review::wording;
use design_size::{Confirmation, confirm};
use number_words::count;
use std::rc::Rc;

/// The points for the central question, the second one, the whole load, its cost, the deaths, and launch day.
const POINTS: [u8; 6] = [5, 2, 4, 3, 3, 3];
/// The same where the load is no problem.
const LIGHT_POINTS: [u8; 6] = [8, 4, 1, 0, 3, 4];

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
    let points = if rubric.is_light { LIGHT_POINTS } else { POINTS };
    let tasks: [Task<'_, Mark>; 6] = [
        Box::pin(slos(subject, Some(&rubric.questions[0]), points[0])),
        Box::pin(slos(subject, Some(&rubric.questions[1]), points[1])),
        Box::pin(async {
            let run = FullSize::of(subject).await.run;
            mark("The whole load", run.headline(), run.holds(), points[2])
        }),
        Box::pin(cost(subject, points[3])),
        Box::pin(deaths(subject, points[4])),
        Box::pin(slos(subject, None, points[5])),
    ];
    join(tasks.into()).await.into_iter().filter(|mark| mark.most > 0).collect()
}

/// One of the problem's questions, or else launch day.
async fn slos(subject: &Subject, question: Option<&OwnQuestion>, most: u8) -> Mark {
    let label = question.map_or("Launch day", |question| &question.title);
    if question.is_some_and(OwnQuestion::is_load) {
        let full = FullSize::of(subject).await;
        return full.mark(label, full.finding(), most);
    }
    let verdict = subject.under(question).verdict().await;
    let mut judged =
        verdict.slos.iter().filter(|slo| question.is_none_or(|question| question.judges(&slo.key)));
    let miss = judged.find(|slo| !slo.is_met).map(|slo| match slo.witness {
        Some(_) => format!("Model checking finds an order of events that breaks “{}”", slo.label),
        None => format!("It misses “{}” (result: {})", slo.label, slo.value),
    });
    let miss = miss
        .or(verdict.foul.map(|foul| foul.trim_end_matches('.').to_owned()))
        .or(verdict.slos.is_empty().then(|| "The design could not be run".to_owned()));
    let is_good = miss.is_none();
    let launch = if subject.problem.scale.one_in > 1 {
        "It meets all SLOs, on a share of the load"
    } else {
        "It meets all SLOs"
    };
    mark(
        label,
        miss.unwrap_or_else(|| question.map_or(launch, OwnQuestion::success).to_owned()),
        is_good,
        most,
    )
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

/// A single weak component still earns a point.
async fn deaths(subject: &Subject, most: u8) -> Mark {
    let (label, baseline) =
        ("Any one machine dies", subject.baseline(subject.bearable_load().await).await);
    if baseline.run.length() == 0 {
        return mark(label, "The design could not be run".to_owned(), false, most);
    }
    let all = subject.deaths(&baseline).await;

    let mut weak =
        Vec::from_iter(all.iter().filter_map(|(_, outcome)| {
            Some(wording::title(&baseline.design, subject.news(outcome)?))
        }));
    weak.dedup();
    match weak.len() {
        0 => mark(label, "Another machine takes over each time".to_owned(), true, most),
        many => Mark { points: (many == 1).into(), ..mark(label, weak.join(". "), false, most) },
    }
}
