//! A learner's attempt at a task: its moves are counted, and other moves are refused.

use super::Ask;
use crate::session::{BY_EVENTS, Handling, Msg, Session};
use kernel::{Machine, Recipe, Run, Time, link};
use lab_kit::Entry;
use lab_kit::guide::{Assignment, Directions, Goal, Judging, Practice, Ruling, name_of};
use std::rc::Rc;

/// An attempt at a task.
pub struct Attempt {
    pub task: Assignment,
    /// Its goals, with their words.
    pub goals: Rc<[(Goal<'static>, String)]>,
    pub start: Recipe,
    /// The machine at the start, where the task is to change its text.
    pub text_at_start: Option<Box<dyn Machine>>,
    pub stand: Stand,
    /// The solution as it was on the stage last, and its link.
    solution: Recipe,
    pub link: String,
    /// The judgement that was begun last. It goes on only while the stand is [`Stand::Judging`].
    judging: Option<Judging<'static>>,
}

/// How an attempt stands.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Stand {
    /// The question before the challenge is open.
    Guessing(&'static str),
    /// The question, the learner's answer, the run's answer, and the reason for it.
    Guessed(&'static str, bool, bool, String),
    /// The learner makes moves.
    #[default]
    Moving,
    /// The same, and the guide says this.
    Told(&'static str),
    /// The solution is being judged.
    Judging,
    /// The solution was judged.
    Judged(Ruling),
}

impl Attempt {
    /// Starts a task, at the run of a link where there is one. The session says what is wrong with a task.
    pub fn open(code: &str, link: &str, session: &mut Session) -> Option<Attempt> {
        let entry = session.entry();
        let read = Assignment::read(entry, code)
            .and_then(|task| Ok((task.with(|it| it.start(entry))?, task.checklist(entry)?, task)));
        session.follow(link);
        let refuse = |why| session.complain(format!("this task cannot be opened: {why}"));
        let (start, goals, task) = read.map_err(refuse).ok()?;
        let is_on_text = task.with(|it| it.is_on_text(entry));
        let text_at_start = is_on_text.then(|| entry.machine(&start, None).ok()).flatten();
        let (goals, stand) = (goals.into(), Stand::Moving);
        let solution = entry.begin(link).ok().filter(|_| !link.is_empty());
        let mut attempt = Attempt {
            solution: solution.clone().unwrap_or_else(|| start.clone()),
            link: link.to_owned(),
            judging: None,
            task,
            goals,
            start,
            text_at_start,
            stand,
        };
        if link.is_empty() {
            attempt.begin(attempt.start.clone(), session);
            if let Some(guess) = attempt.task.challenge.and_then(|it| it.guess) {
                attempt.stand = Stand::Guessing(guess.ask);
                // A run that plays would give the answer away.
                session.pause();
            } else {
                attempt.show_break(session);
            }
            attempt.keep(session);
        } else if let Some(recipe) = solution
            && attempt.task.challenge.is_none()
            && !is_on_text
            && attempt.moves(&recipe) > 0
        {
            // A teacher opens a learner's link to see its verdict.
            (attempt.stand, attempt.judging) =
                (Stand::Judging, Some(attempt.task.judging(entry, &recipe)));
        }
        Some(attempt)
    }

    /// Takes the run on the stage as the solution.
    pub fn keep(&mut self, session: &Session) {
        self.solution = session.run().recipe().clone();
        self.link = link::write(session.entry().params, session.run());
    }

    /// Whether a recipe is that solution. Of a task on a text, only the text counts.
    pub fn is_solution(&self, recipe: &Recipe) -> bool {
        let has_text = self.text_at_start.is_some() && recipe.data.is_some();
        *recipe == self.solution || has_text && recipe.data == self.solution.data
    }

    /// Takes a change of the solution that was made on another tab, if the task allows such a change.
    pub fn adopt(&mut self, session: &Session) {
        let (start, recipe) = (&self.start, session.run().recipe());
        let mut params = session.entry().params.iter().zip(start.params.iter().zip(&recipe.params));
        let own = recipe.inputs.iter().filter(|input| input.step > self.given()).count();
        let is_allowed = params.all(|(param, (was, is))| was == is || self.allows_param(param.key))
            && (recipe.seed, recipe.data) == (start.seed, start.data)
            && recipe.inputs.len() - own == start.inputs.len()
            && (own == 0 || self.has_user_actions());
        if is_allowed || self.text_at_start.is_some() {
            self.stand = Stand::Moving;
            self.keep(session);
        }
    }

    /// Shows what a repair is to prevent: the step at which it happens, or else the figures of the whole run.
    fn show_break(&self, session: &mut Session) {
        let mut goals = self.goals.iter().map(|(goal, _)| goal);
        let is_to_cause = goals.clone().any(|goal| matches!(goal, Goal::Break(_) | Goal::See(_)));
        if is_to_cause || self.has_user_actions() || self.goals.is_empty() {
            return;
        }
        let Ok(mut run) = self.played(self.start.clone(), session) else { return };
        let entry = session.entry();
        let broken = goals.find_map(|goal| match *goal {
            Goal::AtMost(key, 0.0) => first_count(entry, &run, key),
            _ => goal.decided_at(entry, &run).ok()?,
        });
        if broken
            .filter(|_| entry.practice.task_topic.is_none())
            .is_none_or(|step| run.seek(step).is_ok())
        {
            session.show(run, None);
        }
    }

    /// The key of the lab's challenge, if the run was judged to solve it.
    pub fn solved(&self) -> Option<&'static str> {
        let is_solved = matches!(&self.stand, Stand::Judged(it) if it.outcome.is_solved());
        self.task.challenge.filter(|_| is_solved).map(|it| it.key)
    }

    /// The topic of the picture, where the lab has one for tasks, or for the answer to this guess.
    pub fn topic(&self, practice: &Practice) -> Option<&'static str> {
        let is_guessed = matches!(self.stand, Stand::Guessed(..));
        let of_guess =
            practice.guess_topics.iter().find(|it| is_guessed && it.challenge == self.task.code);
        of_guess.map(|it| it.topic).or(practice.task_topic)
    }

    /// Whether moves other than parameters are allowed.
    pub fn has_user_actions(&self) -> bool {
        self.task.with(|task| task.may.iter().any(|may| !may.ends_with('=')))
    }

    /// How many moves a recipe has.
    pub fn moves(&self, recipe: &Recipe) -> usize {
        if self.task.is_choice() {
            return usize::from(self.start.params != recipe.params);
        }
        let turned = self.start.params.iter().zip(&recipe.params).filter(|(was, is)| was != is);
        turned.count() + recipe.inputs.iter().filter(|input| input.step > self.given()).count()
    }

    fn allows_param(&self, key: &str) -> bool {
        self.task.with(|task| task.allows_param(key))
    }

    /// The step of the task's own last action.
    fn given(&self) -> u64 {
        self.start.inputs.last().map_or(0, |input| input.step)
    }

    /// Puts a run on the stage, paused where the first move can be made. A text plays at once.
    fn begin(&mut self, recipe: Recipe, session: &mut Session) {
        self.stand = Stand::Moving;
        match session.entry().start(recipe) {
            Ok(mut run) => {
                run.advance(Time::END, if self.has_user_actions() { self.given() } else { 0 });
                if self.task.is_choice() {
                    run.advance(Time::END, self.given());
                    session.entry().play.finish(session.entry(), &mut run);
                }
                session.show(run, None);
                if self.has_user_actions() {
                    session.apply(Msg::Speed(BY_EVENTS));
                }
                if self.text_at_start.is_some() {
                    session.resume();
                }
            }
            Err(why) => session.complain(why),
        }
    }

    /// Lets the session do what the task allows.
    pub fn apply(&mut self, msg: Msg, session: &mut Session) {
        let run = session.run();
        let name = match &msg {
            Msg::Reset => {
                self.begin(self.start.clone(), session);
                return self.show_break(session);
            }
            // Only the text is judged, so its run is free.
            _ if self.text_at_start.is_some() => return session.apply(msg),
            Msg::Choose(_) if self.task.is_choice() => {
                self.stand = Stand::Moving;
                return session.apply(msg);
            }
            Msg::Turn(nth, _) if !self.allows_param(session.entry().params[*nth].key) => None,
            Msg::Turn(nth, value) => {
                // The task's own actions come back, even if another value had made them impossible.
                let is_guess = matches!(self.stand, Stand::Guessed(..));
                let mut params = if is_guess { &self.start } else { run.recipe() }.params.clone();
                params[*nth] = *value;
                return self.begin(Recipe { params, ..self.start.clone() }, session);
            }
            Msg::Choose(_) | Msg::Reseed(_) | Msg::Load(_) | Msg::Write(_) => None,
            Msg::Act(text) => Some(text.clone()),
            Msg::Break => session.entry().fault_action(run.machine()),
            Msg::UserAction(user_action) => Some(name_of(run, user_action)),
            Msg::Event(_, Handling::Fire) => Some("!fire".to_owned()),
            Msg::Event(_, Handling::Drop) => Some("!drop".to_owned()),
            Msg::Event(_, Handling::Copy) => Some("!copy".to_owned()),
            Msg::Event(_, Handling::Delay) => Some("!delay".to_owned()),
            _ => return session.apply(msg),
        };
        if matches!(self.stand, Stand::Guessed(..)) {
            self.begin(self.start.clone(), session);
        } else if !name.is_some_and(|name| self.task.with(|task| task.allows(&name))) {
            self.stand = Stand::Told("This task does not allow that move.");
        } else if run.playhead().step < self.given() {
            self.stand =
                Stand::Told("The task's own actions come first. Step on, then make your move.");
        } else {
            self.stand = Stand::Moving;
            session.apply(msg);
        }
    }

    /// Does what is asked of the task.
    pub fn answer(&mut self, ask: &Ask, session: &mut Session) {
        let next = self.next(ask, session);
        self.take(next, session);
    }

    /// Judges on for a few runs.
    pub fn judge_on(&mut self, session: &mut Session) {
        let next = self.judged(session);
        self.take(next, session);
    }

    fn take(&mut self, next: Result<Stand, String>, session: &mut Session) {
        self.stand = next.unwrap_or_else(|why| {
            session.complain(why);
            Stand::Moving
        });
    }

    fn next(&mut self, ask: &Ask, session: &mut Session) -> Result<Stand, String> {
        let (entry, challenge) = (session.entry(), self.task.challenge);
        match (ask, challenge.and_then(|it| it.guess)) {
            (Ask::Guess(mine), Some(guess)) => {
                let run = self.played(entry.begin(guess.scene)?, session)?;
                let (truth, _) = guess.yes.judge(entry, &run)?;
                replay(run, 0, guess.yes, session)?;
                Ok(Stand::Guessed(guess.ask, *mine, truth, guess.why.to_owned()))
            }
            (Ask::Judge, _) => {
                session.skip_to_outcome();
                session.pause();
                self.judging = Some(self.task.judging(entry, session.run().recipe()));
                self.judged(session)
            }
            _ => Ok(Stand::Told(challenge.map_or("", |it| it.hint))),
        }
    }

    /// The stand after a few more runs. With the verdict, the picture replays the solution.
    fn judged(&mut self, session: &mut Session) -> Result<Stand, String> {
        let Some(ruling) = self.judging.as_mut().and_then(Judging::advance).transpose()? else {
            return Ok(Stand::Judging);
        };
        if self.task.is_choice() {
            return Ok(Stand::Judged(ruling));
        }
        let recipe = session.run().recipe().clone();
        let first = recipe.inputs.last().map_or(0, |input| input.step);
        let first = if first > self.given() { first } else { 0 };
        let missed = ruling.outcome.goals.iter().position(|(is_met, _)| !is_met).unwrap_or(0);
        let run = self.played(recipe, session)?;
        self.task.with(|task| replay(run, first, task.goals[missed], session))?;
        Ok(Stand::Judged(ruling))
    }

    /// The run of a recipe, at the last step that is judged.
    fn played(&self, recipe: Recipe, session: &Session) -> Result<Run, String> {
        let mut run = session.entry().start(recipe)?;
        run.advance(Time::END, self.task.with(|task| task.steps));
        Ok(run)
    }
}

/// The first step at which a figure is above zero, if it is so at the end of a run.
fn first_count(entry: &Entry, run: &Run, key: &str) -> Option<u64> {
    let counts =
        |run: &Run| run.machine().figures().iter().any(|it| it.key == key && it.value > Some(0.0));
    let mut again = entry.start(run.recipe().clone()).ok().filter(|_| counts(run))?;
    while !counts(&again) && again.playhead().step < run.playhead().step && again.step() {}
    Some(again.playhead().step)
}

/// Shows a run from a step to where a goal is decided. A picture of the whole run is shown at its end.
fn replay(mut run: Run, first: u64, goal: Goal<'_>, session: &mut Session) -> Result<(), String> {
    let is_whole = session.entry().practice.task_topic.is_some();
    if let Some(step) = goal.decided_at(session.entry(), &run)?.filter(|_| !is_whole) {
        run.seek(step.max(first)).map_err(|drift| drift.to_string())?;
    }
    run.take_dropped();
    session.show(run, (!is_whole).then(|| Directions::even_from(first)).as_ref());
    Ok(())
}
