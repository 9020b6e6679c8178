//! The requirements that a problem's questions must reveal, with the figures of its design and scale.

use super::{Problem, Reveal};
use design::{Design, Keys};
use design_sim::goals::{self, Goal};
use kernel::Span;
use number_words::{amount, large, seconds};

pub(super) struct Requirement {
    pub reveal: Reveal,
    /// Its word in the file: “lost”, “p99 open”.
    pub name: String,
    /// The board's label, if it is an SLO.
    pub label: Option<String>,
    figures: Vec<String>,
}

impl Requirement {
    /// The first of its figures that an answer does not state. “15 s” does not state “5 s”.
    pub fn missing_figure(&self, answer: &str) -> Option<&String> {
        let is_stated = |figure: &str| {
            answer.match_indices(figure).any(|(at, _)| {
                let after = answer[at + figure.len()..].trim_start_matches(['.', ',']);
                (at == 0 || answer[..at].ends_with(' '))
                    && (after.is_empty() || after.starts_with(' '))
            })
        };
        self.figures.iter().find(|figure| !is_stated(figure))
    }
}

pub(super) fn requirements(Problem { design, scale, calls, .. }: &Problem) -> Vec<Requirement> {
    let fact = |reveal, name: &str, figures| Requirement {
        reveal,
        name: name.to_owned(),
        label: None,
        figures,
    };
    let mut inputs = vec![large(scale.users), amount(scale.peak) + " times"];
    inputs.extend(calls.iter().filter_map(|call| Some(amount(call.load.as_ref()?.daily))));
    let is_skewed = design.data.iter().any(
        |data| matches!(data.keys, Keys::Counted { zipf, celebrity, .. } if zipf > 0.0 || celebrity > 0),
    );
    let mut all =
        vec![fact(Reveal::Scale, "scale", inputs), fact(Reveal::Fact, "fact", Vec::new())];
    all.extend(is_skewed.then(|| fact(Reveal::Skew, "skew", Vec::new())));
    all.extend((!design.run.faults.is_empty()).then(|| fact(Reveal::Faults, "faults", Vec::new())));
    all.extend(
        bounds(design).into_iter().filter_map(|(goal, bound)| Some(slo(design, goal, bound?))),
    );
    all
}

/// The word for an SLO in a problem's file: “lost”, “p99 open”.
pub(crate) fn slo_name(design: &Design, goal: Goal) -> String {
    match goal {
        Goal::P99(flow) | Goal::FlowAnswered(flow) | Goal::FlowLag(flow) => {
            [goal.key(), " ", &design.flows[usize::from(flow)].name].concat()
        }
        _ => goal.key().to_owned(),
    }
}

fn slo(design: &Design, goal: Goal, bound: f64) -> Requirement {
    let name = slo_name(design, goal);
    let mut figures = Vec::from_iter((bound > 0.0).then(|| goals::figure(goal, bound, bound)));
    if matches!(goal, Goal::Stale | Goal::Late) {
        let times = design.data.iter().map(|data| data.fresh);
        figures.extend(times.filter(|fresh| *fresh > Span::ZERO).map(seconds));
    }
    let label = Some(goals::label(design, goal, bound));
    Requirement { reveal: Reveal::Slo(goal), name, label, figures }
}

/// Each possible SLO, with its bound if the design sets one. A run lists fewer: without jobs, it has no consumer lag.
pub(super) fn bounds(design: &Design) -> Vec<(Goal, Option<f64>)> {
    let set = design.run.goals;
    let millis = |time: Span| time.as_micros() as f64 / 1e3;
    let counts = [
        (Goal::Failed, set.failed),
        (Goal::Lost, set.lost),
        (Goal::Duplicates, set.duplicates),
        (Goal::Partial, set.partial),
        (Goal::LostUpdates, set.lost_updates),
        (Goal::DeadLetters, set.dead_letters),
        (Goal::Stale, set.stale),
        (Goal::OwnStale, set.own_stale),
        (Goal::Late, set.late),
        (Goal::Throttled, set.throttled),
        (Goal::Cost, set.cost),
        (Goal::Traffic, set.traffic),
    ];
    let mut all = vec![
        (Goal::Answered, set.answered.map(|share| share.fraction())),
        (Goal::OverQuota, set.over_quota.map(|share| share.fraction())),
        (Goal::Lag, set.lag.map(millis)),
        (Goal::Recovers, set.recovers.map(millis)),
    ];
    all.extend(counts.map(|(goal, bound)| (goal, bound.map(f64::from))));
    for (id, flow) in (0..).zip(&design.flows) {
        all.push((Goal::P99(id), flow.p99.map(millis)));
        all.push((Goal::FlowAnswered(id), flow.answered.map(|share| share.fraction())));
    }
    all
}
