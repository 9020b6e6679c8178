//! The lab's questions: one is measured at a time, and each answer is kept.

use super::chart::{At, Drawing};
use super::engine::{Engine, EngineEvent, Phase};
use super::figure::{Shown, What};
use super::layout::{Parts, Viewer};
use super::metrics::mean_cell;
use super::results::scrolling;
use super::sheet::Sheet;
use super::theory::theory;
use super::{ManyMsg, figure, watch};
use crate::session::Watch;
use crate::tabs::question::folded;
use crate::ui::words::{capital, sentence};
use lab_kit::Entry;
use lab_kit::answer::{Chart, Sentence};
use lab_kit::measure::numbers::percentage;
use lab_kit::question::Measure;
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// The questions of one lab.
pub struct Answers {
    entry: &'static Entry,
    engine: Engine,
    /// How each question stands.
    states: Vec<State>,
}

enum State {
    Unasked,
    /// Its sheets are with the engine.
    Running(Chart),
    Answered(Chart, Vec<Sheet>, Sentence),
    Failed(String),
}

impl Answers {
    /// No question is asked yet. `on` hands over to [`Answers::engine_event`] what it hears.
    pub fn new(entry: &'static Entry, on: Callback<EngineEvent>) -> Answers {
        let states = entry.questions.many.iter().map(|_| State::Unasked).collect();
        Answers { entry, engine: Engine::new(on), states }
    }

    /// Measures a question, unless it is answered or under way. Another that is under way is cancelled.
    pub fn ask(&mut self, nth: usize) {
        let is_answered = matches!(self.states[nth], State::Answered(..));
        if is_answered || self.running().is_some_and(|running| running != nth) {
            self.rest();
        }
        if matches!(self.states[nth], State::Unasked | State::Failed(_)) {
            let asked = self.engine.ask(self.entry, nth).and_then(|()| self.read(nth));
            self.note(nth, asked);
        }
    }

    /// Ends the workers, and forgets the question that is under way.
    pub fn rest(&mut self) {
        self.engine.rest();
        if let Some(nth) = self.running() {
            self.states[nth] = State::Unasked;
        }
    }

    /// Goes on from what was heard; whether there is something new to see.
    pub fn engine_event(&mut self, engine_event: EngineEvent) -> bool {
        let is_new = self.engine.engine_event(engine_event);
        let Some(nth) = self.running().filter(|_| is_new) else { return false };
        let state = self.read(nth);
        self.note(nth, state);
        true
    }

    fn running(&self) -> Option<usize> {
        self.states.iter().position(|state| matches!(state, State::Running(_)))
    }

    /// How the engine's question stands.
    fn read(&mut self, nth: usize) -> Result<State, String> {
        if let Phase::Failed(why) = &self.engine.phase {
            return Err(why.clone());
        }
        let sheets: Vec<_> = self.engine.sheets.iter().map(|it| it.of_lab(self.entry)).collect();
        let chart = Chart::new(&self.entry.questions.many[nth], &sheets)?;
        if !self.engine.is_done() {
            return Ok(State::Running(chart));
        }
        let sentence = chart.sentence()?;
        Ok(State::Answered(chart, std::mem::take(&mut self.engine.sheets), sentence))
    }

    fn note(&mut self, nth: usize, state: Result<State, String>) {
        self.states[nth] = state.unwrap_or_else(|why| {
            self.engine.rest();
            State::Failed(why)
        });
    }

    /// The chart and the sheets of a question, as far as its runs are in.
    pub fn results(&self, nth: usize) -> Option<(&Chart, &[Sheet])> {
        match &self.states[nth] {
            State::Running(chart) => Some((chart, &self.engine.sheets)),
            State::Answered(chart, sheets, _) => Some((chart, sheets)),
            State::Unasked | State::Failed(_) => None,
        }
    }

    /// The way through the example run of a dot.
    pub fn example(&self, nth: usize, at: At) -> Option<Result<Watch, String>> {
        let (chart, sheets) = self.results(nth)?;
        let series = chart.series.get(at.0)?;
        let dot = series.dots.get(at.1)?.as_ref()?;
        let name = Drawing::of(self.entry, chart, &[]).describe(at);
        let run = (at.1 as u32, dot.example);
        Some(watch::example(self.entry, &sheets[series.plan], run, dot.broken_at, &name))
    }

    /// What the view shows of a question.
    pub fn parts(&self, nth: usize, viewer: &Viewer) -> Parts {
        let question = &self.entry.questions.many[nth];
        let mut parts = Parts::new(question.text.to_owned(), "Measuring…".to_owned());
        if let State::Failed(why) = &self.states[nth] {
            parts.answer = "The runs failed.".to_owned();
            let again = viewer.link.callback(move |_| ManyMsg::Again(nth));
            parts.notes = vec![
                tag!(p, class: "error", role: "alert").text(sentence(why)),
                tag!(p).child(tag!(button, class: "go").clicked(again).text("Try again")),
            ];
        }
        let Some((chart, sheets)) = self.results(nth) else { return parts };
        let note = |text: String| tag!(p, class: "answer-scope").text(text);
        let mut marked: &[At] = &[];
        if let State::Answered(.., sentence) = &self.states[nth] {
            (parts.answer, parts.is_done, marked) = (sentence.text.clone(), true, &sentence.dots);
            let press = "Press a dot to see one of its runs.".to_owned();
            let scope = [Some(chart.scope()), chart.agreement(), chart.failures(), Some(press)];
            parts.notes.push(note(scope.into_iter().flatten().collect::<Vec<_>>().join(" ")));
            let mut names: Vec<_> = chart.dots().filter_map(|dot| Some(dot.formula?.0)).collect();
            names.dedup();
            parts.notes.extend((!names.is_empty()).then(|| {
                folded("Which formula is “expected”?", false).child(tag!(p).text(names.join(" · ")))
            }));
        } else {
            let sum = |of: fn(&Sheet) -> u64| sheets.iter().map(of).sum::<u64>();
            let bar = tag!(progress, max: sum(|sheet| sheet.plan.runs()), value: sum(Sheet::runs),
                "aria-label": "Runs that are finished");
            parts.notes.extend([note(chart.scope()), bar]);
        }
        if !question.caveat.is_empty() {
            parts.notes.push(note(question.caveat.to_owned()));
        }
        let drawing = Drawing::of(self.entry, chart, marked);
        parts.draw(&drawing, None, viewer);
        parts.figures = viewer.wants_figures.then(|| self.figures(chart, sheets));
        parts
    }

    /// All metrics of a question's runs, and its formula.
    fn figures(&self, chart: &Chart, sheets: &[Sheet]) -> Tag {
        // Each plan is named by its curves.
        let name = |plan: usize| {
            let series = chart.series.iter().filter(|series| series.plan == plan);
            series.map(|series| series.label).collect::<Vec<_>>().join(", ")
        };
        let column = |head: String, plan: usize, point: usize| {
            let series = chart.series.iter().filter(|series| series.plan == plan);
            let dots = series.filter_map(|series| series.dots[point].as_ref());
            let left_out = dots.map(|dot| dot.left_out).fold(0.0, f64::max);
            Column { head, sheet: &sheets[plan], point: point as u32, left_out }
        };
        let mut figures = tag!(div, class: "many-column");
        if chart.axis.is_none() {
            let head = |plan| if sheets.len() > 1 { name(plan) } else { "Mean".to_owned() };
            let columns: Vec<_> = (0..sheets.len()).map(|it| column(head(it), it, 0)).collect();
            figures = figures.child(means("Means of all metrics".to_owned(), "Metric", &columns));
        }
        for plan in (0..sheets.len()).filter(|_| chart.axis.is_some()) {
            let places = chart.places.iter().cloned().enumerate();
            let columns: Vec<_> = places.map(|(point, head)| column(head, plan, point)).collect();
            let whose = if sheets.len() > 1 { [": ", &name(plan)].concat() } else { String::new() };
            let caption = ["Means of all metrics", &whose].concat();
            figures = figures.child(means(caption, chart.question.across_title, &columns));
        }
        let mut curves = chart.series.iter().zip(chart.question.curves);
        let formula = curves.find_map(|(series, curve)| {
            series.dots.iter().flatten().find_map(|dot| dot.formula)?;
            let (Measure::Metric(key), sheet) = (curve.measure, &sheets[series.plan]) else {
                return None;
            };
            let what = What::Metric(sheet.metrics.iter().position(|metric| metric.key == key)?);
            Some(theory(self.entry, sheet, Shown { what, point: None }))
        });
        figures.maybe(formula)
    }
}

/// The runs of one plan at one point.
struct Column<'a> {
    head: String,
    sheet: &'a Sheet,
    point: u32,
    left_out: f64,
}

/// A table with a row for each metric. Where times leave out failed requests, their share comes first.
fn means(caption: String, corner: &str, columns: &[Column]) -> Tag {
    let heads = [capital(corner)].into_iter().chain(columns.iter().map(|it| it.head.clone()));
    let failed = columns.iter().any(|column| column.left_out > 0.0).then(|| {
        tag!(tr, class: "failed")
            .child(tag!(th, scope: "row").text("Failed, and left out of the times"))
            .children(columns.iter().map(|column| tag!(td).text(percentage(column.left_out))))
    });
    let rows = columns[0].sheet.metrics.iter().enumerate().map(|(metric, info)| {
        let cell = |it: &Column| mean_cell(it.sheet.digest(it.point, metric).map(|it| &**it));
        let name = tag!(th, scope: "row").text(figure::title(info));
        tag!(tr).child(name).children(columns.iter().map(cell))
    });
    let heads = tag!(tr).children(heads.map(|head| tag!(th, scope: "col").text(head)));
    let table = tag!(table, class: "many-metrics")
        .child(tag!(caption).text(caption))
        .child(tag!(thead).child(heads))
        .child(tag!(tbody).maybe(failed).children(rows));
    scrolling("Metrics", table)
}
