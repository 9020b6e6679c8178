//! Something to do in a lab, and how a run is judged against it.

use super::judging::{Judging, Ruling, pause};
use super::repair::Baseline;
use super::{Finding, Goal, text_task};
use crate::Entry;
use kernel::{Recipe, RecordedInput, Run, Time, UserAction};

/// A task that comes with a lab.
#[derive(Clone, Copy, Debug)]
pub struct Challenge {
    /// In links, in kebab-case.
    pub key: &'static str,
    /// Its heading.
    pub title: &'static str,
    /// What is to be done, in a sentence or two.
    pub ask: &'static str,
    /// Start, goals and moves.
    pub task: Task<'static>,
    /// A plain sentence for each goal that is about a figure, in their order.
    pub goal_texts: &'static [&'static str],
    /// A question before the challenge.
    pub guess: Option<Guess>,
    /// A nudge, for a learner who asks.
    pub hint: &'static str,
    /// Why the solution works. It is shown afterwards.
    pub why: &'static str,
}

/// A question that is answered by yes or no, first by the learner and then by the run.
#[derive(Clone, Copy, Debug)]
pub struct Guess {
    /// The question.
    pub ask: &'static str,
    /// The [scene](Entry::begin) that answers it.
    pub scene: &'static str,
    /// The answer is yes if its run meets this goal, within the steps of the task.
    pub yes: Goal<'static>,
    /// Why it comes out as it does, in a sentence or two.
    pub why: &'static str,
}

/// Start, goals and moves.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Task<'a> {
    /// The [scene](Entry::begin) at the start. Its own user actions stay, and moves come after the last of them.
    pub from: &'a str,
    /// All of them must be met.
    pub goals: &'a [Goal<'a>],
    /// The moves that are allowed: `policy=` is a parameter; `crash` is every action whose text form begins so;
    /// `!fire`, `!drop`, `!copy` and `!delay` are done to messages and timers; the empty text is everything but
    /// parameters.
    pub may: &'a [&'a str],
    /// How many moves, at most. A changed parameter is one move.
    pub moves: usize,
    /// How many steps of the run are judged.
    pub steps: u64,
}

/// How a run stands against a task.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The moves that were made, in words.
    pub moves: Vec<String>,
    /// The rule of the task that the run does not keep.
    pub violated_rule: Option<String>,
    /// For each goal: whether it is met, and how the run came out, in words.
    pub goals: Vec<(bool, String)>,
}

impl Outcome {
    /// Whether the run solves the task.
    pub fn is_solved(&self) -> bool {
        self.violated_rule.is_none() && self.goals.iter().all(|(is_met, _)| *is_met)
    }
}

/// A user action that a run took: its recorded input by value, its name as [`Task::may`] has it, and its words.
type Move = (RecordedInput, String, String);

impl Task<'_> {
    /// Whether a move, by its [name](name_of), is allowed.
    pub fn allows(&self, name: &str) -> bool {
        self.may.iter().any(|may| !may.ends_with('=') && name.starts_with(may))
    }

    /// Whether a parameter, by its key, may be changed.
    pub fn allows_param(&self, key: &str) -> bool {
        self.may.iter().any(|may| may.strip_suffix('=') == Some(key))
    }

    /// The recipe at the start, with its actions by value.
    ///
    /// # Errors
    /// When the task starts nowhere in this lab.
    pub fn start(&self, entry: &Entry) -> Result<Recipe, String> {
        let recipe = entry.begin(self.from)?;
        let (_, moves) = self.play(entry, recipe.clone())?;
        Ok(Recipe { inputs: moves.into_iter().map(|(input, ..)| input).collect(), ..recipe })
    }

    /// Judges the run of a recipe, wherever its playhead was.
    ///
    /// A solution by parameters must be a repair: the system keeps working, under the task's own
    /// [scenario](super::Scenario), and under each of [`SEEDS`](super::SEEDS) seeds. Actions fit the timing of one
    /// run, and one run is enough to break a law: there the task's own seed decides.
    ///
    /// # Errors
    /// When the task or the recipe does not fit this lab.
    pub fn judge(&self, entry: &Entry, recipe: &Recipe) -> Result<Outcome, String> {
        Ok(Judging::new(self.rule(entry, recipe)).finish()?.outcome)
    }

    /// Judges a recipe, with a pause between runs.
    pub(super) async fn rule(&self, entry: &Entry, recipe: &Recipe) -> Result<Ruling, String> {
        let start = self.start(entry)?;
        if self.is_on_text(entry) {
            return text_task::rule(entry, &start, recipe).await;
        }
        let (mut moves, mut violated_rules) = (Vec::new(), Vec::new());
        if let Some(key) = entry.input.document.filter(|_| recipe.data != start.data) {
            violated_rules.push(["The ", key, " must stay as it is."].concat());
        }
        if (recipe.seed, recipe.fault_rates, recipe.stop)
            != (start.seed, start.fault_rates, start.stop)
        {
            violated_rules
                .push("The seed, the random faults or the run's limit were changed.".to_owned());
        }
        for (param, (was, is)) in entry.params.iter().zip(start.params.iter().zip(&recipe.params)) {
            if was != is {
                moves.push(format!("{}: {}", param.label, param.in_words(*is)));
                if !self.allows_param(param.key) {
                    violated_rules
                        .push(format!("The parameter “{}” must stay as it is.", param.label));
                }
            }
        }
        // Under other parameters some of the task's own actions may be impossible.
        let (_, given) =
            self.play(entry, Recipe { params: recipe.params.clone(), ..start.clone() })?;
        let (mut run, made) = self.play(entry, recipe.clone())?;
        if !made.starts_with(&given) {
            violated_rules.push("The task's own actions must come first, unchanged.".to_owned());
        }
        let is_by_params = !moves.is_empty() && made.len() == given.len();
        for (input, name, words) in made.into_iter().skip(given.len()) {
            if !self.allows(&name) || !input.picks.is_empty() {
                violated_rules.push(format!("“{words}” is not an allowed move."));
            }
            moves.push(words);
        }
        if moves.len() > self.moves {
            violated_rules.push(format!(
                "Too many moves: {} instead of {}.",
                moves.len(),
                self.moves
            ));
        }
        if recipe.inputs.iter().any(|input| input.step > self.steps) {
            violated_rules
                .push(format!("A move came too late: only {} steps are judged.", self.steps));
        }
        run.advance(Time::END, self.steps.saturating_sub(run.playhead().step));
        let judge = |goal: &Goal<'_>| {
            goal.finding(entry, &run).or_else(|_| {
                // Some settings hide a figure. That is a miss, unless the task's own start lacks the figure too.
                goal.judge(entry, &entry.start(start.clone())?)?;
                Ok(Finding::unmeasured())
            })
        };
        let findings = self.goals.iter().map(judge).collect::<Result<_, String>>()?;
        let mut ruling = Ruling::of(moves, violated_rules.into_iter().next(), findings);
        let is_repair =
            is_by_params && !self.goals.iter().any(|goal| matches!(goal, Goal::Break(_)));
        if is_repair && ruling.outcome.is_solved() {
            pause().await;
            let baseline = Baseline::new(entry, self, &start)?;
            ruling.outcome.violated_rule = baseline.objection(&recipe.params).await?;
            if ruling.outcome.is_solved() {
                baseline.try_luck(&run, &mut ruling).await?;
            }
        }
        Ok(ruling)
    }

    /// Plays a recipe to its last user action.
    fn play(&self, entry: &Entry, recipe: Recipe) -> Result<(Run, Vec<Move>), String> {
        let (mut run, mut moves) = (entry.start(recipe)?, Vec::new());
        for mut input in
            run.recipe().inputs.clone().into_iter().filter(|input| input.step <= self.steps)
        {
            run.advance(Time::END, (input.step - 1).saturating_sub(run.playhead().step));
            let (name, words) =
                (name_of(&run, &input.user_action), run.machine().describe(&input.user_action));
            run.step();
            if run.take_dropped().is_empty() && run.playhead().step == input.step {
                if matches!(input.user_action, UserAction::Act(_)) {
                    input.user_action = UserAction::Say(name.as_str().into());
                }
                moves.push((input, name, words.unwrap_or_default()));
            }
        }
        Ok((run, moves))
    }
}

/// A user action at the playhead, as [`Task::may`] names it.
pub fn name_of(run: &Run, user_action: &UserAction) -> String {
    match user_action {
        UserAction::Act(at) => {
            let action = run.offers().actions.into_iter().nth(*at as usize);
            return action.map(|action| action.text).unwrap_or_default();
        }
        UserAction::Say(text) => &**text,
        UserAction::Fire(_) => "!fire",
        UserAction::Drop(_) => "!drop",
        UserAction::Copy(_) => "!copy",
        UserAction::Delay(..) => "!delay",
    }
    .to_owned()
}
