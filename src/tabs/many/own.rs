//! A user's own experiment: what is chosen, what came of it, and what the address says of it.

use super::broken::Found;
use super::chart::{self, At};
use super::engine::{Engine, EngineEvent, Phase};
use super::experiment::Experiment;
use super::figure::{Shown, What, histogram};
use super::layout::{Parts, Viewer};
use super::progress::progress;
use super::results::results;
use super::sheet::Sheet;
use super::{ManyMsg, ManyProps, PageCommand, outcome, watch};
use crate::session::Watch;
use crate::tabs::scope;
use crate::ui::hear;
use crate::ui::words::capital;
use kernel::sweep::Plan;
use lab_kit::Entry;
use lab_kit::answer::Chart;
use lab_kit::check::scope::Scope;
use widgets::plot::Plot;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// What stands in the place of the chart before there are results.
const INTRODUCTION: &str = "This repeats the run many times, each time with another seed. \
    What one run shows may be luck; what a thousand show is not. You can use the page meanwhile.";

/// The experiment and its results.
pub struct Own {
    entry: &'static Entry,
    /// What the form says.
    pub experiment: Experiment,
    /// What carries it out.
    pub engine: Engine,
    shown: Shown,
    /// The key of the metric that the address wants to see.
    wanted: Option<String>,
    /// Whether the user or the address chose what is shown large.
    is_chosen: bool,
}

impl Own {
    /// The lab's usual experiment. `on` hands over to [`Own::engine_event`] what it hears.
    pub fn new(entry: &'static Entry, on: Callback<EngineEvent>) -> Own {
        let (experiment, engine) = (Experiment::of(entry), Engine::new(on));
        Own { entry, experiment, engine, shown: Shown::default(), wanted: None, is_chosen: false }
    }

    /// Reads the experiment in the address, and forgets the results of the one before.
    ///
    /// # Errors
    /// When the text is none; the sentence says why.
    pub fn read(&mut self, props: &ManyProps) -> Result<(), String> {
        let text = &props.text;
        self.engine.forget();
        self.wanted =
            text.split(',').find_map(|part| part.strip_prefix("show:")).map(str::to_owned);
        self.is_chosen = false;
        self.experiment = Experiment::read(self.entry, text)?;
        if !text.contains("nature:") {
            self.experiment.fault_rates = props.fault_rates;
        }
        Ok(())
    }

    /// The experiment as the address says it.
    pub fn write(&self) -> String {
        let text = self.experiment.write(self.entry);
        let metric = match (self.shown.what, self.engine.sheets.first()) {
            (What::Metric(nth), Some(sheet)) => sheet.metrics.get(nth).map(|metric| metric.key),
            _ => self.wanted.as_deref(),
        };
        match metric {
            Some(key) => [&text, ",show:", key].concat(),
            None => text,
        }
    }

    /// Begins the runs.
    ///
    /// # Errors
    /// When they cannot be carried out; the sentence says why.
    pub fn begin(&mut self, links: Vec<String>) -> Result<(), String> {
        // Pieces of the runs before must not be taken for pieces of these.
        if self.engine.is_busy() {
            self.engine.cancel();
        }
        self.engine.begin(self.entry, links, &self.experiment)?;
        let sheet = &self.engine.sheets[0];
        let fits = |what| match what {
            What::Metric(metric) => metric < sheet.metrics.len(),
            What::Law(_) => sheet.plan.judges() && !sheet.plan.axes().is_empty(),
        };
        let wanted = self.wanted.take();
        let wanted = wanted.and_then(|key| sheet.metrics.iter().position(|it| *it.key == *key));
        self.is_chosen |= wanted.is_some();
        let shown = wanted.map_or(self.shown.what, What::Metric);
        let is_kept = self.is_chosen && fits(shown);
        let what = if is_kept { shown } else { What::first(self.entry, sheet) };
        self.shown = Shown { what, point: None };
        Ok(())
    }

    /// Shows something else large.
    pub fn show(&mut self, shown: Shown) {
        (self.shown, self.is_chosen) = (shown, true);
    }

    /// Goes on from what was heard; whether there is something new to see. Unless a metric was chosen, one that
    /// shows nothing gives way to one whose runs differ.
    pub fn engine_event(&mut self, engine_event: EngineEvent) -> bool {
        let is_new = self.engine.engine_event(engine_event);
        if let (Some(sheet), What::Metric(shown)) = (self.engine.sheets.first(), self.shown.what)
            && is_new
            && self.engine.is_done()
            && !self.is_chosen
        {
            let varies = |metric: &usize| {
                let mut digests =
                    (0..sheet.plan.points()).filter_map(|it| sheet.digest(it, *metric));
                digests.any(|digest| digest.distribution.interval.is_some())
            };
            let metric = [shown].into_iter().chain(0..sheet.metrics.len()).find(varies);
            self.shown.what = What::Metric(metric.unwrap_or(shown));
        }
        is_new
    }

    /// The results, as far as they are in.
    pub fn sheet(&self) -> Option<&Sheet> {
        self.engine.sheets.first().filter(|_| self.engine.has_results())
    }

    /// The way to the step at which a run broke a law.
    pub fn breach(&self, found: Found) -> Option<Result<Watch, String>> {
        let sheet = self.sheet()?;
        Some(watch::way(self.entry, &sheet.plan, found, sheet.laws[found.law as usize].name))
    }

    /// The way through the example run of a dot.
    pub fn example(&self, at: At) -> Option<Result<Watch, String>> {
        let (sheet, what) = (self.sheet()?, self.shown.what);
        let (run, broken_at) = outcome::example(self.entry, sheet, what, at)?;
        let name = outcome::drawing(self.entry, sheet, what).describe(at);
        Some(watch::example(self.entry, sheet, (at.1 as u32, run), broken_at, &name))
    }

    /// What the view shows of the experiment.
    pub fn parts(&self, props: &ManyProps, viewer: &Viewer) -> Parts {
        let (entry, shown, link) = (self.entry, self.shown, viewer.link);
        let progress = progress(&self.engine, INTRODUCTION);
        let Some(sheet) = self.sheet().filter(|sheet| !sheet.metrics.is_empty()) else {
            let answer = match self.sheet() {
                Some(_) => "This lab measures nothing yet.",
                None => "Choose what to measure, then press “Run”.",
            };
            let mut parts = Parts::new("What do you want to know?".to_owned(), answer.to_owned());
            parts.figure = tag!(div, class: "many-blank").child(progress);
            return parts;
        };
        let mut parts = Parts::new(outcome::question(entry, sheet, shown), "Measuring…".to_owned());
        parts.is_done = self.engine.is_done();
        let has_ended = parts.is_done || self.engine.phase == Phase::Cancelled;
        let choice = self.choice(sheet, &link.callback(ManyMsg::Show));
        let (answer, left_out) = match (shown.what, shown.only_point(sheet)) {
            (What::Metric(metric), Some(point)) => {
                let plot = histogram(entry, sheet, point, metric);
                let title = tag!(p).child(tag!(b).text(capital(sheet.metrics[metric].label)));
                let (width, height) = (viewer.room.width.max(240), viewer.room.height.max(240));
                let plot = Plot { width, height, ..plot };
                let caption = tag!(figcaption).child(title).maybe(choice);
                let on_resize = link.callback(ManyMsg::Resize);
                parts.figure = chart::figure(caption, plot.draw().into(), 240.0, &on_resize);
                parts.table = Some(plot.table());
                outcome::of_point(entry, sheet, point, metric)
            }
            _ => {
                let mut drawing = outcome::drawing(entry, sheet, shown.what);
                let (answer, marked) = outcome::of_curve(&drawing, entry, sheet, shown.what);
                drawing.marked = if has_ended { marked } else { Vec::new() };
                parts.draw(&drawing, choice, viewer);
                (answer, drawing.dots().map(|dot| dot.left_out).fold(0.0, f64::max))
            }
        };
        if has_ended {
            parts.answer = answer + &outcome::failures(left_out);
        }
        let why = match shown.what {
            What::Metric(metric) => sheet.why_flat(shown.points(sheet), metric),
            What::Law(_) => None,
        };
        let refused = shown.points(sheet).find_map(|point| sheet.table.refused(point));
        let refused = refused.map(|why| ["Not every value can be run: ", why, "."].concat());
        parts.notes = vec![
            progress,
            tag!(p, class: "many-why", hidden: why.is_none()).text(why),
            tag!(p, class: "error", hidden: refused.is_none()).text(refused),
            tag!(p, class: "answer-scope", hidden: !props.is_own_data)
                .text("These runs use generated data, and not yours."),
        ];
        // A mistake changes what the answer means, so it stands beside it.
        let scope = Scope::of_runs(entry, &sheet.plan, None);
        let (has_mistakes, mut scope) =
            (!scope.mistakes.is_empty(), Some(self.scope(props, &sheet.plan, &scope)));
        parts.notes.extend(scope.take_if(|_| has_mistakes));
        let (on_show, on_watch) = (link.callback(ManyMsg::Show), link.callback(ManyMsg::Watch));
        let figures = || results(entry, sheet, shown, scope, &on_show, &on_watch);
        parts.figures = viewer.wants_figures.then(figures);
        parts
    }

    /// The choice between the curve over all points and the runs of one.
    fn choice(&self, sheet: &Sheet, on_show: &Callback<Shown>) -> Option<Tag> {
        let (turned, shown) = (sheet.plan.axes().first()?, self.shown);
        let name = turned.dial.label(self.entry.params);
        let hear = on_show.reform(move |event: Event| {
            let point = hear::chosen(&event).checked_sub(1).map(|nth| nth as u32);
            // Of a law there is a curve alone.
            let what = match (shown.what, point) {
                (What::Law(_), Some(_)) => What::default(),
                (what, _) => what,
            };
            Shown { what, point }
        });
        let curve = tag!(option, selected: shown.point.is_none()).text(["Over ", name].concat());
        let options = (0..).zip(Chart::places(self.entry, turned)).map(|(point, place)| {
            tag!(option, selected: shown.point == Some(point)).text(["At ", &place].concat())
        });
        let select = tag!(select, "aria-label": ["All of ", name, ", or one value"].concat());
        Some(select.changed(hear).child(curve).children(options))
    }

    fn scope(&self, props: &ManyProps, plan: &Plan, scope: &Scope) -> Tag {
        // A parameter that is swept takes its values whatever the stage has.
        let is_swept = |key| plan.axes().iter().any(|axis| axis.dial.key(self.entry.params) == key);
        let mut mistakes = scope.mistakes.clone();
        mistakes.retain(|mistake| !is_swept(mistake.param().0));
        let again = props.on_command.reform(|()| PageCommand::Run);
        let repair = (!self.engine.is_busy() && !mistakes.is_empty()).then(|| {
            scope::repair(self.entry, &mistakes, "Run without the mistake", &props.on, &again)
        });
        scope::scope(self.entry, scope, repair)
    }
}
