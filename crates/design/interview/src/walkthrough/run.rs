//! The run of one design of a step, and what it shows.

use super::Step;
use crate::deep_dive::fault_words;
use crate::problem::slo_name;
use design::Design;
use design_review::trial::over_time;
use design_review::{Playback, Replay};
use design_sim::case::Incident;
use design_sim::causes;
use design_sim::gauges::bottleneck::Cause;
use design_sim::gauges::cost;
use design_sim::gauges::timeline::Quantity;
use design_sim::goals::{self, Line};
use design_sim::plan::ComponentId;
use design_sim::simulation::Simulation;
use number_words::{amount, count};

/// The seed of every run that a learner sees.
pub const SEED: u64 = 1;
/// The share of the worst value from which on a second shows the harm as well.
const NEAR_WORST: f64 = 0.8;
/// The availability of a design that looks well.
const CALM: f64 = 0.97;

pub struct Run(Incident);

impl Run {
    /// A run that has not begun.
    pub fn new(design: &Design, seed: u64) -> Result<Run, String> {
        let model = Simulation::of_design(&design.write(), design.clone(), false, 1.0, None)?;
        Ok(Run(Incident::new(&model, &[], seed)))
    }

    /// Simulates a little, and more for as long as there is time.
    pub fn advance(&mut self, has_time: &dyn Fn() -> bool) {
        while !self.is_over() {
            self.0.step();
            if !has_time() {
                break;
            }
        }
    }

    pub fn is_over(&self) -> bool {
        self.0.state.is_over()
    }

    pub fn design(&self) -> &Design {
        &self.0.model.design
    }

    pub(super) fn events(&self) -> u64 {
        self.0.state.calendar.as_ref().map_or(0, |calendar| calendar.events)
    }

    pub fn slos(&self) -> Vec<Line> {
        goals::lines(&self.0.model, &self.0.state)
    }

    pub(super) fn slo(&self, name: &str) -> Option<Line> {
        self.slos().into_iter().find(|slo| slo_name(self.design(), slo.goal) == name)
    }

    /// Whether it meets each SLO.
    pub fn holds(&self) -> bool {
        !self.0.is_overrun() && self.slos().iter().all(|slo| slo.is_met)
    }

    /// Whether nearly all requests were answered, and no component was overloaded.
    pub(super) fn is_calm(&self) -> bool {
        let gauges = &self.0.state.gauges.0;
        gauges.peak.is_none()
            && goals::answered(&gauges.so_far()).is_some_and(|(_, share)| share >= CALM)
    }

    /// The component that was overloaded, or else the one at which the first miss has happened.
    pub(super) fn culprit(&self) -> Option<&str> {
        let Incident { model, state, .. } = &self.0;
        let overloaded = state.gauges.0.peak.as_ref().map(|peak| peak.bottleneck.component);
        Some(model.component_name(overloaded.or_else(|| causes::first(model, state)?.component)?))
    }

    /// Whether a guess has come true. One that this run does not measure has no answer.
    pub fn confirms(&self, guess: &str) -> Option<bool> {
        match guess {
            "none" => Some(self.holds()),
            _ if self.design().component(guess).is_some() => Some(self.culprit() == Some(guess)),
            _ => self.slo(guess).map(|slo| !slo.is_met),
        }
    }

    /// Its dollars a month.
    pub fn cost(&self) -> u32 {
        cost::total(self.design())
    }

    /// A sentence with the figures in place of their names. `before` is the run without the change.
    pub fn fill(&self, sentence: &str, before: &Run) -> Result<String, String> {
        let mut pieces = sentence.split('{');
        let mut text = pieces.next().unwrap_or_default().to_owned();
        for piece in pieces {
            let (name, rest) = piece.split_once('}').ok_or("a brace is not closed")?;
            let figure = match name.strip_prefix("before ") {
                Some(name) => before.figure(name),
                None if name == "extra" => self.cost().checked_sub(before.cost()).map(dollars),
                None => self.figure(name),
            };
            text += &figure.ok_or_else(|| format!("the run has no figure “{name}”"))?;
            text += rest;
        }
        Ok(text)
    }

    /// A component's quantity by its name, such as `cpu db`.
    fn quantity(&self, name: &str) -> Option<Quantity> {
        let (quantity, component) = name.split_once(' ')?;
        let component = self.design().components.iter().position(|known| known.name == component)?
            as ComponentId;
        match quantity {
            "cpu" => Some(Quantity::Busy(component)),
            "hits" => Some(Quantity::HitRatio(component)),
            "calls" => Some(Quantity::Calls(component)),
            _ => None,
        }
    }

    fn figure(&self, name: &str) -> Option<String> {
        let gauges = &self.0.state.gauges.0;
        match name {
            "cost" => return Some(dollars(self.cost())),
            "failed" => return Some(count(goals::failed(&gauges.so_far()))),
            _ => {}
        }
        let Some(quantity) = self.quantity(name) else {
            let slo = self.slo(name)?;
            // A count stands without the word that it has in a list of SLOs.
            return Some(if slo.goal.quantity().is_some_and(is_count) {
                count(slo.number? as u64)
            } else {
                slo.value
            });
        };
        let moment = self.telling_second().min(self.design().run.seconds.into());
        let value = quantity.of(gauges.timeline.at((moment * 1e9) as u64)?);
        value.is_finite().then(|| match quantity {
            Quantity::Calls(_) => amount(value.round()),
            _ => quantity.write(value),
        })
    }

    /// What the first missed SLO measures over time.
    fn harm(&self) -> Option<Quantity> {
        self.slos().iter().filter(|slo| !slo.is_met).find_map(|slo| slo.goal.quantity())
    }

    /// The second at which the picture rests, and of which a component's figures are. It shows the overload that the
    /// harm comes from, or else the harm near its worst. A count is worst at its end. A run without harm rests in its
    /// last fault.
    pub fn telling_second(&self) -> f64 {
        let (run, peak) = (&self.design().run, self.0.state.gauges.0.peak.as_ref());
        let last = f64::from(run.seconds - 1);
        let Some(quantity) = self.harm() else {
            let ends = run.faults.iter().map(|fault| Some((fault.at + fault.lasts?).as_micros()));
            let end = ends.collect::<Option<Vec<_>>>().and_then(|ends| ends.into_iter().max());
            return end.map_or(last, |micros| last.min(((micros - 1) / 1_000_000) as f64));
        };
        let (_, series) = self.chart(quantity);
        if is_count(quantity) {
            return series.len() as f64;
        }
        let seconds = || (1..run.seconds).map(f64::from).zip(&series);
        let worst = seconds().map(|(_, value)| *value).fold(0.0, f64::max);
        // A second in which no request ends is no better than the worst.
        let mut bad =
            seconds().filter(|(_, value)| **value >= NEAR_WORST * worst || value.is_nan());
        let harm = bad.next_back().map_or(last, |(second, _)| second);
        // The latency of a brief overload is measured when its requests end, and by then the load has moved on.
        let overload =
            peak.filter(|peak| peak.bottleneck.cause != Cause::Jobs && harm < last - 1.0);
        overload.map_or(harm, |peak| harm.min(peak.at as f64 / 1e9))
    }

    /// The label and the values of a chart. A count goes on after the last request, until it is complete.
    fn chart(&self, quantity: Quantity) -> (String, Vec<f64>) {
        let (label, mut series) = over_time(&self.0.model, &self.0.state, quantity);
        let complete =
            series.iter().position(|count| is_count(quantity) && Some(count) == series.last());
        series.truncate(complete.map_or(0, |nth| nth + 1).max(self.design().run.seconds as usize));
        (label, series)
    }

    /// This run of a step's unchanged design and that of a change, to watch with one chart.
    pub fn replays(&self, step: &Step, changed: Option<&Run>) -> (Replay, Option<Replay>) {
        // A change may end one harm and cause another.
        let harm = changed.and_then(Run::harm).or(self.harm());
        let quantity = |run: &Run| {
            let callee = step.chart.as_ref().filter(|_| harm == self.harm());
            callee
                .and_then(|name| run.quantity(&["calls ", name].concat()))
                .or(harm)
                .unwrap_or(Quantity::Answers)
        };
        let seconds =
            changed.into_iter().chain([self]).map(|run| run.chart(quantity(run)).1.len()).max();
        let replay = |run: &Run| run.replay(quantity(run), seconds.unwrap_or_default());
        (replay(self), changed.map(replay))
    }

    /// The run to watch for at least so many seconds, with the chart of a quantity.
    pub fn replay(&self, quantity: Quantity, seconds: usize) -> Replay {
        let (run, (label, mut series)) = (&self.design().run, self.chart(quantity));
        series.resize(seconds.max(series.len()), series.last().copied().unwrap_or_default());
        let unit = if quantity.is_time() { "ms" } else { "" };
        let whole = |span: kernel::Span| (span.as_micros() / 1_000_000) as u32;
        let fault = run.faults.first().map(|first| {
            let (mut words, mut end) = (fault_words(first), 0);
            let alike =
                Vec::from_iter(run.faults.iter().filter(|fault| fault_words(fault) == words));
            for fault in &alike {
                end = end.max(fault.lasts.map_or(run.seconds, |lasts| whole(fault.at + lasts)));
            }
            if alike.len() > 1 {
                words += &format!(", {} times", alike.len());
            }
            (whole(first.at), end.min(run.seconds), words)
        });
        Replay {
            text: self.0.model.text.to_string(),
            playback: Playback::Run { seed: SEED, fault, label, unit, series },
            is_lasting: true,
        }
    }
}

fn is_count(quantity: Quantity) -> bool {
    matches!(quantity, Quantity::Cases(_))
}

fn dollars(amount: u32) -> String {
    ["$", &count(amount)].concat()
}
