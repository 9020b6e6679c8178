//! What the guide shows at one instant, as plain data.

use super::attempt::{Attempt, Stand};
use super::story::StoryQuestion;
use super::{Damage, Guide, Mode};
use crate::panels::figures::number;
use crate::panels::laws::face;
use crate::session::{BY_EVENTS, Caption, LawRow, Reading, Session};
use crate::shell::progress::Progress;
use crate::ui::words::{capital, sentence};
use kernel::{Figure, Kind, Verdict};
use lab_kit::guide::{Gesture, Goal, Look};
use std::rc::Rc;

/// What the guide shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Shown {
    pub(super) mode: Mode,
    pub(super) caption: Caption,
    pub(super) was_led: bool,
    pub(super) question: StoryQuestion,
    /// Whether the choices of *Fix it* are loaded.
    pub(super) has_choices: bool,
    pub(super) playback: Playback,
    /// The sentence of the stop.
    pub(super) say: &'static str,
    /// What the run itself says: the latest event, a law or a figure; with the class of its tone.
    pub(super) note: (&'static str, String),
    pub(super) damage: Option<Damage>,
    /// The property that the form for a task proposes.
    pub(super) proposed: Option<usize>,
    /// Code and words of the task that was made of a run last.
    pub(super) set: Option<Result<(String, String), String>>,
    /// What to look at, once the run is at the stop.
    pub look: Option<Look>,
    /// The gesture that the run waits for.
    pub gesture: Option<&'static Gesture>,
    /// Whether the picture may still have a caption of the stop before.
    pub(super) has_old_captions: bool,
    /// The task at hand.
    pub task: Option<CurrentTask>,
    /// What the learner has done in this lab.
    pub progress: Progress,
}

/// How the way to a stop stands.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) enum Playback {
    /// The stop has no step to show.
    #[default]
    Nothing,
    Playing,
    Paused,
    Over,
}

/// The task at hand.
#[derive(Clone, Debug, PartialEq)]
pub struct CurrentTask {
    pub(super) ask: String,
    /// The title and the words of its teacher.
    pub(super) preface: [String; 2],
    /// Its number among the lab's challenges.
    pub(super) nth: Option<usize>,
    pub(super) stand: Stand,
    /// Its goals with their words, and the figures and laws of the run that give their values.
    pub(super) goals: Rc<[(Goal<'static>, String)]>,
    pub(super) figures: Rc<[Figure]>,
    pub(super) laws: Rc<[LawRow]>,
    /// So many moves were made, of so many.
    pub(super) moves: (usize, usize),
    /// The parameters that it allows.
    pub params: Vec<usize>,
    /// Whether it allows actions.
    pub has_user_actions: bool,
    /// Whether it allows moves on messages and timers.
    pub has_events: bool,
    /// Whether its solution is one of the choices of *Fix it*.
    pub is_choice: bool,
    /// Whether its solution is a text.
    is_on_text: bool,
    /// The digest of the text at its start.
    pub digest: Option<u64>,
}

impl CurrentTask {
    /// Whether the question before the challenge is shown, and no move can be made yet.
    pub fn is_guess(&self) -> bool {
        matches!(self.stand, Stand::Guessing(_) | Stand::Guessed(..))
    }

    /// Whether the learner is changing a text, in the lab's own column.
    pub fn is_writing(&self) -> bool {
        self.is_on_text && !self.is_guess()
    }
}

impl Guide {
    /// What there is to show. A task takes the actions that it does not allow out of the reading.
    pub fn read(&self, session: &Session, reading: &mut Reading) -> Shown {
        let stop = self.stops().last();
        let is_end = matches!(self.mode, Mode::Story(_)) && !self.is_in_story();
        let look =
            stop.filter(|_| reading.playhead.step == self.last && !is_end).map(|stop| stop.look);
        let touch = self.coming_touch(session);
        let words = |task: lab_kit::guide::Assignment| (task.code, task.ask);
        Shown {
            mode: self.mode,
            was_led: self.was_led,
            question: self.question,
            has_choices: self.entry.fix().is_some(),
            playback: match (session.is_walking(), session.is_playing()) {
                (true, true) => Playback::Playing,
                (true, false) => Playback::Paused,
                _ if self.directions.first < self.last => Playback::Over,
                _ => Playback::Nothing,
            },
            caption: reading.caption.clone(),
            say: touch.map(|it| it.gesture.say).or(stop.map(|stop| stop.say)).unwrap_or_default(),
            gesture: touch.filter(|it| session.waits_for(*it)).map(|it| it.gesture),
            has_old_captions: self.is_in_story()
                && look.is_none()
                && self.directions.has_old_captions(),
            note: self.note(look, session, reading).unwrap_or_default(),
            damage: self.damage,
            proposed: self.proposed,
            set: self.set.clone().map(|set| set.map(words)),
            look,
            task: self.attempt.as_ref().map(|attempt| current_task(attempt, session, reading)),
            progress: self.progress.clone(),
        }
    }

    fn note(
        &self,
        look: Option<Look>,
        session: &Session,
        reading: &Reading,
    ) -> Option<(&'static str, String)> {
        let mut laws =
            reading.laws.iter().filter(|law| law.is_listed && law.kind != Kind::Sometimes);
        let broken = laws.clone().find(|law| matches!(law.verdict, Verdict::Broken(_)));
        let broken = broken.or_else(|| laws.clone().find(|law| law.warning.is_some()));
        let is_over = session.has_ended() && (broken.is_some() || !session.is_by_hand())
            || session.is_cut_off();
        let has_asked =
            self.is_in_story() && self.stops().last().is_some_and(|it| it.ask().is_some());
        match look {
            _ if let Some((nth, spec)) =
                self.picked().zip(self.entry.fix()).filter(|_| has_asked) =>
            {
                Some((
                    "picked",
                    ["You chose “", spec.choices[nth].text, "”. Test it later in Play."].concat(),
                ))
            }
            Some(Look::Law(name)) => reading.laws.iter().find(|law| law.name == name).map(of_law),
            Some(Look::Figure(key)) => {
                let figure = reading.figures.iter().find(|figure| figure.key == key)?;
                Some(("figure", [&capital(figure.label), ": ", &number(figure)].concat()))
            }
            // A story says what happens in its own words.
            _ if matches!(self.mode, Mode::Story(_)) => None,
            // The verdict on a task is for *Judge* to give.
            _ if self.mode == Mode::Free && !self.is_in_task() && is_over => {
                // Only a search judges whether there is always a way out.
                let is_open =
                    |law: &&LawRow| law.verdict != Verdict::Holds && law.kind == Kind::AtRest;
                let worst = broken.or_else(|| laws.find(is_open).filter(|_| session.has_ended()));
                let held =
                    || ("tone-ok", ["✓ No property was violated. ", &reading.summary].concat());
                Some(worst.map_or_else(held, of_law))
            }
            _ if session.speed() != BY_EVENTS && session.is_playing() && !session.is_waiting() => {
                broken.map(of_law)
            }
            _ => {
                let step = reading.lines.last()?.step;
                let told = reading.lines.iter().filter(|line| line.step == step);
                // There is room for one line: the first of the gravest. Of a step that fills the log, the first is
                // lost.
                let told = match reading.lines.first().filter(|_| reading.is_log_full()) {
                    Some(oldest) if oldest.step == step => told.max_by_key(|line| line.tone)?,
                    _ => told.rev().max_by_key(|line| line.tone)?,
                };
                let later = session.skipped().map(|span| format!("{span} later: "));
                Some(("", later.unwrap_or_default() + &told.text))
            }
        }
    }
}

fn of_law(law: &LawRow) -> (&'static str, String) {
    let (tone, sign, word) = face(law);
    if let Some(warning) = &law.warning {
        return (tone, [sign, " ", &sentence(warning)].concat());
    }
    let why = match &law.verdict {
        Verdict::Broken(kernel::Breach { why, .. }) | Verdict::Waiting(why) => sentence(why),
        _ => String::new(),
    };
    (tone, format!("{sign} “{}”: {word}. {why}", law.name))
}

fn current_task(attempt: &Attempt, session: &Session, reading: &mut Reading) -> CurrentTask {
    let entry = session.entry();
    attempt.task.with(|task| {
        reading.actions =
            reading.actions.iter().filter(|it| task.allows(&it.text)).cloned().collect();
        CurrentTask {
            ask: attempt.task.ask.clone(),
            preface: attempt.task.preface().map(str::to_owned),
            nth: entry.guide.challenges.iter().position(|it| it.key == attempt.task.code),
            stand: attempt.stand.clone(),
            goals: attempt.goals.clone(),
            figures: reading.figures.clone(),
            laws: reading.laws.clone(),
            moves: (attempt.moves(session.run().recipe()), task.moves),
            params: (0..entry.params.len())
                .filter(|&nth| task.allows_param(entry.params[nth].key))
                .collect(),
            has_user_actions: task
                .may
                .iter()
                .any(|may| !may.ends_with('=') && !may.starts_with('!')),
            has_events: task.may.iter().any(|may| may.is_empty() || may.starts_with('!')),
            is_choice: attempt.task.is_choice(),
            is_on_text: attempt.text_at_start.is_some(),
            digest: attempt.start.data,
        }
    })
}
