//! The words and choices of a scenario. Nothing here sees an outcome, so nothing here can give one away.

use super::progress::Stake;
use super::subject::Subject;
use crate::problem::{self, OwnQuestion, Reveal};
use design::{Design, Effect, Fault, Kind, Victim};
use design_review::Weakness;
use design_review::experiments::{Demand, Experiment};
use design_sim::engine::State;
use design_sim::goals::{self, Goal};
use design_sim::simulation::{Simulation, kind_label, machine_label};
use kernel::Fingerprint;
use number_words::{amount, count, percentage, seconds};
use std::rc::Rc;

/// The keys of choices.
pub const NONE: &str = "none";
pub const BRIEF: &str = "brief";
pub const THROUGHOUT: &str = "throughout";
pub const LASTING: &str = "lasting";
pub const HARM: &str = "harm";
pub const LIMIT: &str = "limit";
pub const SLOW: &str = "slow";
pub const COSTLY: &str = "costly";

/// The choice that refers to the others, and so stands last.
const ALL_MET: &str = "None: it meets all of these";

#[derive(Clone, Debug, PartialEq)]
pub enum Scenario {
    Own(Rc<OwnQuestion>),
    /// The problem's SLOs under its own faults. After an overload that was left, those on speed are no question.
    Slos {
        asks_speed: bool,
    },
    Load,
    Data,
    Fault {
        experiment: Experiment,
        watches_data: bool,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub key: String,
    pub label: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    pub scenario: Scenario,
    /// The share of the design's load under which it runs.
    pub load: f64,
    pub title: String,
    pub situation: String,
    pub ask: &'static str,
    pub choices: Vec<Choice>,
    /// The keys of the choices that the candidate has seen to be false, or to be true.
    pub shown: &'static [&'static str],
    pub stake: Stake,
    /// The design that runs, and how its size differs from the whole system's.
    pub text: Rc<str>,
    pub share: String,
}

impl Scenario {
    pub fn own(&self) -> Option<&OwnQuestion> {
        if let Scenario::Own(question) = self { Some(question) } else { None }
    }

    pub fn is_full_size(&self) -> bool {
        self.own().is_some_and(OwnQuestion::is_load)
    }

    pub fn key(&self) -> String {
        let experiment = match self {
            Scenario::Slos { .. } => return "slos".to_owned(),
            Scenario::Own(question) => return format!("own {}", question.key),
            Scenario::Load => return "load".to_owned(),
            Scenario::Data => return "data".to_owned(),
            Scenario::Fault { experiment, .. } => experiment,
        };
        let verb = match (experiment.effect(), experiment.demand) {
            (Some(Effect::Kill), Demand::Nothing) => "restart",
            (Some(Effect::Hang), Demand::Nothing) => "outage",
            (effect, _) => effect.map_or("", Effect::verb),
        };
        match experiment.region() {
            Some(region) => format!("region {verb} {region}"),
            None => format!("{verb} {}", experiment.component().unwrap_or("all")),
        }
    }

    /// Whether a requirement that was not asked comes back here.
    pub fn brings_up(&self, question: &problem::Question) -> bool {
        match self {
            Scenario::Own(_) | Scenario::Slos { .. } => true,
            Scenario::Load => question.reveals.contains(&Reveal::Skew),
            _ => false,
        }
    }
}

fn choice(key: &str, label: &str) -> Choice {
    Choice { key: key.to_owned(), label: label.to_owned() }
}

impl Question {
    pub(super) fn new(scenario: Scenario, subject: &Subject, load: f64) -> Question {
        let design = &subject.judged();
        let rate = amount(design.flows.iter().map(|flow| flow.rate).sum());
        let (title, mut situation, ask, choices) = match &scenario {
            Scenario::Own(own) => (&own.title[..], own.situation.clone(), "What happens in your design?", own_choices(own)),
            Scenario::Slos { asks_speed } => {
                let faults = design.run.faults.iter().map(|fault| {
                    let length = fault.lasts.map(|lasts| format!(" for {}", seconds(lasts)));
                    format!(" After {}, {}{}.", seconds(fault.at), fault_words(fault), length.unwrap_or_default())
                });
                (
                    "Launch day",
                    format!("In this run, clients send {rate} requests a second.{}", String::from_iter(faults)),
                    "Which of these SLOs does your design miss?",
                    slo_choices(design, *asks_speed),
                )
            }
            Scenario::Load => (
                "Traffic grows",
                format!("Today’s load on this board is {rate} requests a second. Traffic climbs from zero to ten times that, and beyond."),
                "Which component saturates first?",
                design.components.iter().map(|component| choice(&component.name, &component.name)).collect(),
            ),
            Scenario::Data => (
                "A crash at the worst moment",
                "Two requests race for one key. At any step, a machine may crash or a reply may come too late.".to_owned(),
                "What can happen to your data?",
                vec![
                    choice(Weakness::DataLoss.key(), "An acknowledged write is lost"),
                    choice(Weakness::Duplicate.key(), "A record is written or counted twice"),
                    choice(Weakness::Partial.key(), "A request is left half done"),
                    choice(Weakness::LostUpdate.key(), "One update overwrites another"),
                    choice(NONE, "The data stays correct"),
                ],
            ),
            Scenario::Fault { experiment, watches_data } => (
                &fault_title(design, experiment)[..],
                fault_situation(experiment) + " A client’s timeout counts as an error.",
                "What will users see?",
                fault_choices(experiment, *watches_data),
            ),
        };
        if load < 1.0 && matches!(scenario, Scenario::Fault { .. }) {
            situation += &format!(
                " Your design is still overloaded, so this runs at {} of today’s load.",
                percentage(load)
            );
        }
        let (title, salt) = (title.to_owned(), scenario.key() + &rate);
        let choices = kernel::order::sorted(choices, |choice| {
            ((choice.label == ALL_MET).into(), Fingerprint::of(&(&salt, &choice.key)))
        });
        let share = match subject.problem.scale.one_in {
            _ if !subject.is_structure() || scenario.is_full_size() => String::new(),
            1 => "This runs on machines that are sized for twice the load.".to_owned(),
            one_in => format!(
                "This runs on 1 in {} requests, with machines for twice that share.",
                count(one_in)
            ),
        };
        let text = Design { places: subject.design.places.clone(), ..design.clone() }.text().into();
        Question {
            scenario,
            load,
            title,
            situation,
            ask,
            choices,
            shown: &[],
            stake: Stake::Flat,
            text,
            share,
        }
    }

    /// The choices that are still open. Without any, there is nothing to predict.
    pub fn offered(&self) -> impl Iterator<Item = &Choice> {
        self.choices.iter().filter(|choice| !self.shown.contains(&&*choice.key))
    }
}

fn own_choices(question: &OwnQuestion) -> Vec<Choice> {
    match question.is_load() {
        true => vec![
            choice(LIMIT, "It hits a limit that no size solves"),
            choice(SLOW, "It can be sized, but is too slow or fails requests"),
            choice(COSTLY, "It works, but costs over 1.5× a good design"),
            choice(NONE, "It works, at about the cost of a good design"),
        ],
        false => question.outcomes.iter().map(|(key, words)| choice(key, words)).collect(),
    }
}

/// “one instance of each service dies”.
pub fn fault_words(fault: &Fault) -> String {
    let strikes_one = fault.reach == design::Reach::Usual
        && matches!(fault.effect, Effect::Kill | Effect::Slow(_));
    let victim = match &fault.victim {
        Victim::Each(Kind::Store) if strikes_one => "a primary of each database".to_owned(),
        Victim::Each(kind) if strikes_one && !kind.is_managed() => {
            format!("one {} of each {}", machine_label(*kind), kind_label(*kind))
        }
        Victim::Each(kind) => format!("each {}", kind_label(*kind)),
        Victim::Region(name) => format!("region {name}"),
        Victim::Table(name) => format!("the table {name}"),
        Victim::Component(name) | Victim::Flow(name) | Victim::Action(name) => name.clone(),
    };
    let verb = match fault.effect {
        Effect::Kill => "dies",
        Effect::Slow(factor) => &format!("is {factor}× slower"),
        Effect::Surge(factor) => &format!("surges {factor}×"),
        Effect::Pause => "stalls",
        Effect::Lock => "is locked",
        Effect::Partition => "is partitioned",
        Effect::Do => "begins",
        Effect::Hang => "goes silent",
        Effect::Deploy => "is deployed",
    };
    match fault.reach {
        design::Reach::One => format!("one machine of {victim} freezes"),
        design::Reach::Replica => format!("a replica of {victim} dies"),
        _ => format!("{victim} {verb}"),
    }
}

fn slo_choices(design: &Design, asks_speed: bool) -> Vec<Choice> {
    // The labels do not depend on the load, and a state without users is cheap.
    let model = Simulation::of_design("", design.clone(), false, 0.01, None);
    let mut lines =
        model.map(|model| goals::lines(&model, &State::new(&model.plan, 0))).unwrap_or_default();
    let is_speed = |goal: Goal| {
        goal.is_availability()
            || matches!(goal, Goal::P99(_) | Goal::Lag | Goal::Failed | Goal::Recovers)
    };
    if !asks_speed && lines.iter().filter(|line| !is_speed(line.goal)).count() > 1 {
        lines.retain(|line| !is_speed(line.goal));
    }
    let slos = lines.iter().map(|line| choice(&line.label, &format!("“{}”", line.label)));
    slos.chain([choice(NONE, ALL_MET)]).collect()
}

/// A queue is often named after what it holds, and “jobs dies” is hard to read.
fn fault_title(design: &Design, experiment: &Experiment) -> String {
    match experiment.component().and_then(|name| design.component(name)) {
        Some(component)
            if component.kind == Kind::Queue
                && experiment.words.split(' ').next() == Some(&component.name) =>
        {
            format!("The queue {}", experiment.words)
        }
        _ => experiment.words.clone(),
    }
}

/// The review lengthens a fault whose outcome is open, so the words leave its length out.
fn fault_situation(experiment: &Experiment) -> String {
    match (experiment.effect(), experiment.demand) {
        (Some(Effect::Surge(_)), _) => return format!("The surge lasts for {} s.", experiment.lasts),
        (Some(Effect::Kill), Demand::Nothing) => "The cache is back after a second, without its entries.",
        (Some(Effect::Kill), _) => "It stays down for longer than any failover takes. Then it comes back.",
        (Some(Effect::Hang), _) => "For a while it accepts calls, and never answers those. Then it answers new calls again.",
        (Some(Effect::Partition), _) => "For a while no call enters or leaves that region.",
        _ => "It stays slow for a while. Then it is as fast as before.",
    }
    .to_owned()
}

fn fault_choices(experiment: &Experiment, watches_data: bool) -> Vec<Choice> {
    let mut all = vec![
        choice(NONE, "Nothing worse than delays"),
        choice(LASTING, "Errors that go on long after it is over"),
    ];
    match experiment.demand {
        Demand::Nothing => all.push(choice(THROUGHOUT, "Errors for a while, then a recovery")),
        _ => all.extend([
            choice(BRIEF, "Errors at first, which stop before it is over"),
            choice(THROUGHOUT, "Errors until it is over, then a recovery"),
        ]),
    }
    all.extend(watches_data.then(|| choice(HARM, "Lost, duplicate or half-done writes")));
    all
}
