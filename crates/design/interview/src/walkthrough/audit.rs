//! What must hold of a walkthrough. The tests and the example `walk` run each choice to see it.

use super::{Run, SEED, Step, Walkthrough};
use crate::task::structure;
use design::{Component, Design, Kind, Setting};
use design_review::Playback;
use design_review::marks::pieces;
use std::ops::RangeInclusive;

const STEPS: RangeInclusive<usize> = 4..=7;
const CHOICES: RangeInclusive<usize> = 2..=3;
const GUESSES: RangeInclusive<usize> = 2..=4;
/// The page simulates a run before it plays. So many events take a phone about a second.
const EVENTS_MAX: u64 = 400_000;

/// Runs each design under some seeds. Returns a transcript, and the mistakes of the file.
pub fn audit(walkthrough: &Walkthrough, seeds: u64) -> (Vec<String>, Vec<String>) {
    let mut audit = Audit::default();
    audit.require(STEPS.contains(&walkthrough.steps.len()), "it needs four to seven steps");
    for step in &walkthrough.steps {
        for seed in SEED..SEED + seeds {
            audit.subject = format!("{}, seed {seed}", step.key);
            if let Err(why) = audit.step(step, seed) {
                audit.require(false, &why);
            }
        }
    }
    audit.subject = "the last design".to_owned();
    let [last, answer] = [&walkthrough.last(), &walkthrough.answer].map(outline);
    for (own, other, words) in
        [(&last, &answer, "only it has"), (&answer, &last, "only the model answer has")]
    {
        for line in own.iter().filter(|line| !other.contains(line)) {
            audit.require(false, &format!("{words} {line}"));
        }
    }
    (audit.transcript, audit.mistakes)
}

#[derive(Default)]
struct Audit {
    subject: String,
    transcript: Vec<String>,
    mistakes: Vec<String>,
}

impl Audit {
    fn require(&mut self, is_so: bool, mistake: &str) {
        if !is_so {
            self.mistakes.push(format!("{}: {mistake}", self.subject));
        }
    }

    fn run(&mut self, name: &str, design: &Design, seed: u64) -> Result<Run, String> {
        let mut run = Run::new(design, seed)?;
        run.advance(&|| true);
        self.require(
            run.events() <= EVENTS_MAX,
            &format!("{name} has {} events, of at most {EVENTS_MAX}", run.events()),
        );
        if seed == SEED {
            let slos = run.slos().into_iter().map(|slo| {
                format!("{} {}: {}", if slo.is_met { "✓" } else { "✕" }, slo.label, slo.value)
            });
            let culprit = run.culprit().map(|name| format!("culprit {name}"));
            let facts = Vec::from_iter(slos.chain(culprit).chain([
                format!("${}", run.cost()),
                format!("rests at {} s", run.telling_second()),
            ]));
            self.transcript.push(format!("  {name}: {}", facts.join(" · ")));
        }
        Ok(run)
    }

    fn sentence(
        &mut self,
        sentence: &str,
        run: &Run,
        before: &Run,
        seed: u64,
    ) -> Result<(), String> {
        if seed == SEED {
            self.require(
                sentence.contains('{'),
                &format!("“{sentence}” needs a figure of its run"),
            );
            self.transcript.push(format!("    {}", run.fill(sentence, before)?));
        }
        Ok(())
    }

    fn names(&mut self, step: &Step) {
        let guesses = step.guesses.iter().map(|guess| &guess.label);
        let choices =
            step.choices.iter().flat_map(|choice| [&choice.label, &choice.detail, &choice.result]);
        let texts = [&step.title, &step.situation, &step.ask, &step.finding]
            .into_iter()
            .chain(guesses)
            .chain(choices);
        for (_, name) in texts.flat_map(|text| pieces(text)).filter(|(is_name, _)| *is_name) {
            let is_known = step.designs().any(|design| design.component(name).is_some())
                || step.calm.flows.iter().any(|flow| flow.name == name);
            self.require(is_known, &format!("“{name}” is no component and no flow"));
        }
    }

    fn step(&mut self, step: &Step, seed: u64) -> Result<(), String> {
        self.require(CHOICES.contains(&step.choices.len()), "it needs two or three choices");
        self.require(GUESSES.contains(&step.guesses.len()), "it needs two to four guesses");
        if seed == SEED {
            self.transcript.push(format!("{}: {}", step.key, step.title));
            self.names(step);
            let calm = self.run("calm", &step.calm, seed)?;
            self.require(
                calm.is_calm(),
                "the design is overloaded, or fails requests, before the event",
            );
        }
        let failing = self.run("unchanged", &step.failing, seed)?;
        self.sentence(&step.finding, &failing, &failing, seed)?;
        self.require(!failing.holds(), "the unchanged design meets each SLO");
        let mut right = 0;
        for guess in &step.guesses {
            let is_right = failing.confirms(&guess.key);
            right += usize::from(is_right.ok_or_else(|| {
                format!("the guess “{}” is no component and no SLO of the step", guess.key)
            })?);
        }
        self.require(right == 1, &format!("{right} guesses are right, and not one"));
        for (nth, choice) in step.choices.iter().enumerate() {
            let run = self.run(&choice.key, &choice.design, seed)?;
            self.sentence(&choice.result, &run, &failing, seed)?;
            let is_kept = nth == step.kept;
            let verdict = if is_kept {
                "is kept, but misses an SLO"
            } else {
                "meets each SLO, but is not kept"
            };
            self.require(run.holds() == is_kept, &format!("{} {verdict}", choice.key));
            if seed == SEED {
                let (before, after) = failing.replays(step, Some(&run));
                for (name, replay) in
                    ["before", "after"].into_iter().zip([before].into_iter().chain(after))
                {
                    let Playback::Run { label, series, .. } = replay.playback else { continue };
                    self.transcript.push(format!("    {label}, {name}: {series:.0?}"));
                }
            }
        }
        Ok(())
    }
}

/// The lines of a design's structure, in which a number of shards or replicas only says that there are some.
fn outline(design: &Design) -> Vec<String> {
    let mut design = design.clone();
    for component in &mut design.components {
        let plain = Component::new(&component.name, component.kind);
        for &(setting, _) in component.kind.settings() {
            let value = match setting {
                _ if structure::is_size(component.kind, setting) => plain.get(setting),
                Setting::Shards | Setting::Machines => component.get(setting).min(2),
                Setting::Replicas if component.kind != Kind::Service => {
                    component.get(setting).min(1)
                }
                _ => component.get(setting),
            };
            component.set(setting, value);
        }
    }
    let text =
        Design { components: design.components, endpoints: design.endpoints, ..Design::default() }
            .text();
    let entries = design
        .flows
        .iter()
        .map(|flow| format!("flow {} to {:?} via {:?}", flow.name, flow.to, flow.via));
    // A long endpoint has a line for each step.
    text.replace("\n  ", " ")
        .replace("\n]", "]")
        .lines()
        .map(str::to_owned)
        .chain(entries)
        .collect()
}
