//! Whether a structure carries the whole load, and at what price.

use super::{Answer, Defect, Exhibit};
use crate::deep_dive::grade::FullSize;
use crate::deep_dive::question::{COSTLY, NONE};
use crate::deep_dive::replay::{Metric, Setup};
use crate::deep_dive::subject::Subject;
use crate::problem::OwnQuestion;
use design::{Design, Goals, Run};
use design_review::{Playback, Replay};
use design_size::Sheet;
use std::rc::Rc;

/// The run that plays has about so many events, within these seconds. That of a design at a limit is the shortest,
/// because the retries of its clients soon overload other components too.
const EVENTS: f64 = 1_000_000.0;
const SECONDS: (u32, u32) = (2, 8);

/// The sized design at work, if it can be simulated.
async fn replay(subject: &Subject, sheet: &Sheet) -> Option<Replay> {
    let run = Run { goals: Goals::default(), ..sheet.design.run.clone() };
    let mut design = Design { run, places: subject.design.places.clone(), ..sheet.design.clone() };
    design.flows.retain(|flow| !flow.is_celebrity);
    let most = if sheet.limits.is_empty() { SECONDS.1 } else { SECONDS.0 };
    design.run.seconds = ((EVENTS / design.events_a_second()) as u32).clamp(SECONDS.0, most);
    design.validate().ok()?;
    let setup = Setup::new(Metric::Throughput(0), design.run.seconds);
    let replay = setup.record(subject, &design, None).await.replay;
    matches!(&replay.playback, Playback::Run { series, .. } if series.len() >= SECONDS.0 as usize)
        .then_some(replay)
}

pub async fn answer(subject: &Subject, question: &OwnQuestion) -> Answer {
    let full = FullSize::of(subject).await;
    let truth = full.failure().unwrap_or(if full.is_good() { NONE } else { COSTLY });
    let is_light = subject.problem.rubric.as_ref().is_some_and(|rubric| rubric.is_light);
    let defect = (truth != NONE).then(|| Defect {
        goal: format!(
            "Carry the whole load{}.",
            if is_light { "" } else { ", for at most 1.5× the model answer’s cost" }
        ),
        causes: vec![truth.to_owned()],
        load: 1.0,
        is_required: true,
        symptom: None,
        tolerated: Vec::new(),
        run: None,
    });
    let (replay, sheet) = (replay(subject, &full.run.sheet).await, Rc::new(full.run.clone()));
    Answer {
        truths: vec![truth.to_owned()],
        title: full.finding(),
        why: full.run.sheet.limits.first().map(|limit| limit.why.clone()).unwrap_or_default(),
        scope: format!("{} {}", full.run.scope, design_size::CAVEAT),
        slos: Vec::new(),
        exhibit: replay
            .map_or_else(|| Exhibit::Sheet(sheet.clone()), |replay| Exhibit::Run(Rc::new(replay))),
        sheet: Some(sheet),
        caption: "Your structure at full size, without faults".to_owned(),
        labs: vec![question.lab.clone()],
        defect,
    }
}
