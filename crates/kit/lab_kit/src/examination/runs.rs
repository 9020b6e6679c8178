//! Many runs as the judge of a choice. All choices get the same seeds.

use super::Work;
use super::system::System;
use crate::Entry;
use crate::fix::{FixSpec, Form, Measurement, Report, Row, Standing};
use crate::measure::numbers::counted;
use crate::measure::sheet::Sheet;
use crate::question::{Measure, Quantity};
use kernel::Machine;
use kernel::sweep::{self, Chunk, Plan, Table};

/// The runs of one system.
struct Candidate {
    label: &'static str,
    is_own: bool,
    plan: Plan,
    table: Table,
    machine: Box<dyn Machine>,
}

/// A measurement under way.
pub(super) struct Measuring {
    entry: &'static Entry,
    measurement: Measurement,
    system: String,
    candidates: Vec<Candidate>,
    /// How many runs are done.
    done: u32,
}

impl Measuring {
    /// The other choices are measured only once the learner has changed something.
    pub fn new(
        entry: &'static Entry,
        spec: &FixSpec,
        measurement: Measurement,
        params: &[i64],
    ) -> Result<Measuring, String> {
        let unchanged = if spec.form == Form::Rule { "With all rules" } else { "No change" };
        let mut systems = vec![(unchanged, spec.with_choice(entry, params, None))];
        if systems[0].1 != params {
            let of_choice =
                |nth: usize| (spec.choices[nth].text, spec.with_choice(entry, params, Some(nth)));
            systems.extend((0..spec.choices.len()).map(of_choice));
        }
        if systems.iter().all(|(_, other)| other != params) {
            systems.push(("Your parameters", params.to_vec()));
        }
        let Measurement { scene, system: words, seeds, length, measure, price, .. } = measurement;
        let mut measures = [measure].into_iter().chain(price.map(|price| price.measure));
        let judges = measures.any(|measure| matches!(measure, Measure::Broken(_)));
        let candidate = |(label, own): (&'static str, Vec<i64>)| {
            let recipe = System::new(entry, spec, (scene, words), &own)?.recipe;
            let length = length.unwrap_or(entry.measure.length);
            let plan = Plan::new(recipe, length, Vec::new(), seeds, judges)
                .map_err(|why| why.to_string())?;
            let machine = entry.machine(&plan.recipe(0, 0), None).map_err(|why| why.to_string())?;
            let table = Table::new(&plan, machine.metrics().len());
            Ok(Candidate { label, is_own: own == params, plan, table, machine })
        };
        let candidates = systems.into_iter().map(candidate).collect::<Result<_, String>>()?;
        let system = System::new(entry, spec, (scene, words), params)?.words;
        Ok(Measuring { entry, measurement, system, candidates, done: 0 })
    }
}

impl Work for Measuring {
    /// Plays one run, of each system in turn.
    fn advance(&mut self) -> bool {
        let count = self.candidates.len() as u32;
        if self.done < count * self.measurement.seeds {
            let Candidate { plan, table, machine, .. } =
                &mut self.candidates[(self.done % count) as usize];
            let chunk = Chunk { point: 0, first: self.done / count, runs: 1 };
            let mut work = sweep::Work::new(plan, chunk, &**machine);
            while !work.advance(u64::MAX) {}
            table.put(chunk, &work.finish());
            self.done += 1;
        }
        self.done < count * self.measurement.seeds
    }

    fn report(self: Box<Self>) -> Report {
        let Measurement { quantity, measure, target, price, .. } = self.measurement;
        let mean = |it: &Candidate, measure: Measure, quantity: Quantity| {
            let sheet = Sheet::new(self.entry, &it.plan, &it.table, &*it.machine);
            measure.mean(&sheet, 0).map(|mean| mean * quantity.factor)
        };
        let write = |quantity: Quantity, value: Option<f64>| {
            value.map_or("–".to_owned(), |it| quantity.write(it))
        };
        let greatest = self
            .candidates
            .iter()
            .filter_map(|it| mean(it, measure, quantity))
            .fold(f64::MIN_POSITIVE, f64::max);
        let rows = Vec::from_iter(self.candidates.iter().map(|it| {
            let value = mean(it, measure, quantity);
            let paid = price.map(|price| (price, mean(it, price.measure, price.quantity)));
            let is_affordable =
                paid.is_none_or(|(price, paid)| price.limit.is_none_or(|limit| limit.is_met(paid)));
            Row {
                label: it.label.to_owned(),
                value: write(quantity, value),
                share: value.unwrap_or(0.0) / greatest,
                price: paid.map_or_else(String::new, |(price, paid)| {
                    format!("{}: {}", price.quantity.title, write(price.quantity, paid))
                }),
                meets_target: target.is_met(value) && is_affordable,
                is_own: it.is_own,
            }
        }));
        let own = rows.iter().find(|row| row.is_own);
        let standing = if own.is_some_and(|row| row.meets_target) {
            Standing::Meets
        } else {
            Standing::Misses
        };
        let limit = price.and_then(|price| Some(price.limit?.write(price.quantity)));
        let targets = Vec::from_iter([target.write(quantity)].into_iter().chain(limit)).join(" · ");
        let figures = own
            .into_iter()
            .flat_map(|row| [format!("{}: {}", quantity.title, row.value), row.price.clone()]);
        let figures = Vec::from_iter(figures.filter(|figure| !figure.is_empty()));
        let runs = counted(u64::from(self.done) / rows.len() as u64, "run");
        Report {
            standing,
            headline: format!("It {} ({}).", standing.label(), figures.join(" · ")),
            scope: format!(
                "The target is “{targets}”. For {}: the mean of {runs}, on the same seeds.",
                self.system
            ),
            rows,
            ..Report::default()
        }
    }
}
