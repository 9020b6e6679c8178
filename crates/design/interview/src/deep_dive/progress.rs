//! What a candidate has done in the deep dive. It is stored, and a report shows it without any simulation.

use design_review::trial::JudgedSlo;
use number_words::{counted, list};
use serde::{Deserialize, Serialize};

pub const QUESTIONS_MAX: usize = 5;
/// The points for a design that holds, or that is fixed without a hint at the first check.
pub const FIX_POINTS: u32 = 3;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Progress {
    /// The questions so far. All but the last are done.
    pub rounds: Vec<Round>,
    /// The design with the repairs of the earlier questions. It is empty before the first repair.
    pub design: String,
    /// The repair of the last question, as far as it is drawn. It may be empty.
    pub draft: String,
    /// What is typed over that repair and is not yet part of it, such as a text with a mistake.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub unfinished: String,
    /// What the latest check of that repair has found wrong, in lines.
    pub rejection: Option<String>,
    /// The grades of the first drawing and of the final design. They are empty until the deep dive is over.
    pub first: Vec<Mark>,
    pub last: Vec<Mark>,
    /// What format 1 has in their place: the verdict on the final design.
    pub slos: Vec<Slo>,
}

/// One line of a design's grade.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Mark {
    pub label: String,
    /// What happened, without a full stop.
    pub finding: String,
    pub points: u8,
    pub most: u8,
}

/// The points of a grade, and the most.
pub fn total(marks: &[Mark]) -> (u32, u32) {
    marks
        .iter()
        .fold((0, 0), |sum, mark| (sum.0 + u32::from(mark.points), sum.1 + u32::from(mark.most)))
}

/// What a question scores beyond its prediction.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stake {
    /// Format 1: one point for the design, whatever help it took.
    #[default]
    Flat,
    /// `FIX_POINTS`, less one for the hint and for each failed check.
    Fix,
    /// No requirement of the problem demands a fix.
    Nothing,
}

/// One question.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Round {
    /// The key of its scenario: `own celebrity`, `slos`, `load`, `data`, or a fault such as `kill db`.
    pub scenario: String,
    /// “The primary of db dies”.
    pub title: String,
    pub phase: Phase,
    /// The key of the chosen answer.
    pub guess: String,
    pub is_right: bool,
    /// What happened, without a full stop. It is empty until the guess is judged.
    pub finding: String,
    /// The keys of the causes of that finding.
    pub causes: Vec<String>,
    pub repair: Repair,
    pub stake: Stake,
    pub has_hint: bool,
    pub failed_checks: u8,
    /// The dollars a month that its repair has added to the problem's budget.
    pub granted: u32,
    /// The slugs of the labs that teach it.
    pub labs: Vec<String>,
    /// Whether *Size it* has shown its outcome. It has no prediction then.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_known: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    #[default]
    Predict,
    Watch,
    Answer,
    Fix,
    Done,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Repair {
    /// The design held.
    #[default]
    NotNeeded,
    /// It is not done yet, or was skipped.
    Open,
    /// It was skipped, and no fix is known.
    NoneKnown,
    /// The model answer was shown, and the design stays as it was.
    Explained,
    Shown,
    Fixed,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct Slo {
    pub label: String,
    pub value: String,
    pub is_met: bool,
}

impl From<&JudgedSlo> for Slo {
    fn from(slo: &JudgedSlo) -> Slo {
        Slo { label: slo.label.clone(), value: slo.value.clone(), is_met: slo.is_met }
    }
}

impl Repair {
    pub fn label(self) -> &'static str {
        match self {
            Repair::NotNeeded => "No fix needed",
            Repair::Open => "Not fixed",
            Repair::NoneKnown => "Not fixed, and no fix is known",
            Repair::Shown => "A fix was shown",
            Repair::Fixed => "Fixed",
            Repair::Explained => "Not fixed. The model answer was shown",
        }
    }

    pub fn is_applied(self) -> bool {
        matches!(self, Repair::Shown | Repair::Fixed)
    }
}

impl Round {
    /// What the candidate's own fix earns.
    pub fn fix_points(&self) -> u32 {
        match self.stake {
            Stake::Flat => 1,
            Stake::Fix => FIX_POINTS
                .saturating_sub(u32::from(self.has_hint) + u32::from(self.failed_checks))
                .max(1),
            Stake::Nothing => 0,
        }
    }

    /// Its points, and the most. One is for the prediction, and the others for a design that holds or was fixed.
    pub fn score(&self) -> (u32, u32) {
        let holds = matches!(self.repair, Repair::NotNeeded | Repair::Fixed);
        let most = match (self.repair, self.stake) {
            (Repair::NoneKnown, _) => 0,
            (_, Stake::Fix) => FIX_POINTS,
            _ => self.fix_points(),
        };
        (
            u32::from(self.is_right) + if holds { self.fix_points() } else { 0 },
            u32::from(!self.is_known) + most,
        )
    }

    /// “, after a hint and 2 failed checks”, or nothing.
    pub fn help(&self) -> String {
        let checks = (self.failed_checks > 0).then(|| counted(self.failed_checks, "failed check"));
        let all =
            Vec::from_iter(self.has_hint.then(|| "a hint".to_owned()).into_iter().chain(checks));
        if all.is_empty() { String::new() } else { format!(", after {}", list(&all)) }
    }
}

impl Progress {
    pub fn is_done(&self) -> bool {
        !self.slos.is_empty() || !self.first.is_empty()
    }

    /// The questions whose answer the candidate has seen.
    pub fn answered(&self) -> impl Iterator<Item = &Round> {
        self.rounds.iter().filter(|round| !round.finding.is_empty())
    }

    pub fn score(&self) -> (u32, u32) {
        self.answered().map(Round::score).fold((0, 0), |sum, own| (sum.0 + own.0, sum.1 + own.1))
    }

    /// The design that was `drawn`, with all repairs that have passed their check.
    pub fn final_design<'a>(&'a self, drawn: &'a str) -> &'a str {
        let is_applied = self.rounds.last().is_some_and(|round| round.repair.is_applied());
        let texts = [if is_applied { &self.draft[..] } else { "" }, &self.design];
        texts.into_iter().find(|text| !text.is_empty()).unwrap_or(drawn)
    }

    /// The slugs of the labs for the questions that have lost a point, each once.
    pub fn labs(&self) -> Vec<&str> {
        let mut slugs = Vec::new();
        for slug in self
            .answered()
            .filter(|round| round.score().0 < round.score().1 || round.repair == Repair::NoneKnown)
            .flat_map(|round| &round.labs)
        {
            if !slugs.contains(&slug.as_str()) {
                slugs.push(slug.as_str());
            }
        }
        slugs
    }
}
