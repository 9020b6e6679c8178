//! A task as the key `task` of an address has it: a lab's challenge, or a task that a teacher made of a run.
//!
//! A challenge is its key. A teacher's task is `KIND.MOVES.NUMBER.LAW.START`. `KIND` is `cause` (by actions) or
//! `prevent` (by parameters). `LAW` is the law's sentence and `START` a link, both in URL-safe Base64. `NUMBER` is the
//! law's place in the list: it finds a law that was reworded.
//!
//! The keys of the allowed parameters may follow the kind, as in `prevent_mistake_timeout`. Without them, all are
//! allowed.
//!
//! A task on a text is `KEY.START`, with the lab's key for its text, such as `design`. The text names the goals.
//!
//! A task to make one of the choices of *Fix it* is `choose.START`. Its start has the fault.
//!
//! `titled.TITLE.WORDS.` may stand before any of these. Title and words are in Base64 too.

use super::{Challenge, Goal, Judging, Task};
use crate::Entry;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD as BASE64;
use kernel::{Kind, LawInfo, Recipe, link};

/// So many steps after the last action of its start, a teacher's task is judged.
const STEPS_AFTER: u64 = 1_000;
/// That action is at this step at the latest.
const START_MAX: u64 = 20_000;

/// The first part of a code with a title.
const TITLED: &str = "titled";

/// The first part of the code of a task with the choices of *Fix it*.
const CHOOSE: &str = "choose";
/// Its one allowed move. That has the form of a parameter, so no action is allowed.
const CHOICE: &str = "a choice=";

fn text(coded: &str) -> Option<String> {
    String::from_utf8(BASE64.decode(coded).ok()?).ok()
}

/// A task that an address can name.
#[derive(Clone, Debug)]
pub struct Assignment {
    /// As an address has it.
    pub code: String,
    /// What is to be done.
    pub ask: String,
    /// The lab's challenge, if it is one.
    pub challenge: Option<&'static Challenge>,
    preface: [String; 2],
    from: String,
    goals: Vec<Goal<'static>>,
    may: Vec<String>,
    moves: usize,
    steps: u64,
}

impl Assignment {
    /// The most moves that a teacher can allow.
    pub const MOVES_MAX: usize = 9;
    /// The most letters of a teacher's title, and of the words below it.
    pub const PREFACE_MAX: [usize; 2] = [80, 600];

    /// Reads the value of the key `task`.
    ///
    /// # Errors
    /// When it is no task of this lab.
    pub fn read(entry: &Entry, code: &str) -> Result<Assignment, String> {
        let [TITLED, title, words, rest] = code.splitn(4, '.').collect::<Vec<_>>()[..] else {
            return Assignment::read_untitled(entry, code);
        };
        let preface =
            text(title).zip(text(words)).ok_or("the title of the task is damaged")?.into();
        Ok(Assignment { code: code.to_owned(), preface, ..Assignment::read_untitled(entry, rest)? })
    }

    /// The title and the words that a teacher has given to it. Both may be empty.
    pub fn preface(&self) -> [&str; 2] {
        [&self.preface[0], &self.preface[1]]
    }

    /// The same task with a title and words. It must have none yet.
    ///
    /// # Errors
    /// When they are too long.
    pub fn with_preface(
        self,
        entry: &Entry,
        title: &str,
        words: &str,
    ) -> Result<Assignment, String> {
        let (preface, [title_max, words_max]) =
            ([title, words].map(str::trim), Assignment::PREFACE_MAX);
        if preface == ["", ""] {
            return Ok(self);
        }
        if title.chars().count() > title_max || words.chars().count() > words_max {
            return Err(format!(
                "a title has at most {title_max} letters, and the words {words_max}"
            ));
        }
        let [title, words] = preface.map(|text| BASE64.encode(text));
        Assignment::read(entry, &[TITLED, &title, &words, &self.code].join("."))
    }

    fn read_untitled(entry: &Entry, code: &str) -> Result<Assignment, String> {
        if let Some(challenge) = entry.guide.challenges.iter().find(|it| it.key == code) {
            return Ok(Assignment::of(challenge));
        }
        let unknown = || {
            let keys: Vec<_> = entry.guide.challenges.iter().map(|it| it.key).collect();
            format!("the task is damaged, or it is none of this lab's: {}", keys.join(", "))
        };

        let is_kind =
            |kind| Some(kind) == entry.input.document || kind == CHOOSE && entry.steps().is_some();
        if let Some((kind, from)) = code.split_once('.').filter(|it| is_kind(it.0)) {
            let from = text(from).filter(|from| from.contains("&fp=")).ok_or_else(unknown)?;
            let last = entry.run(&from)?.recipe().inputs.last().map_or(0, |input| input.step);
            let (ask, may, steps) = match kind {
                CHOOSE if last > START_MAX => return Err(unknown()),
                CHOOSE => (
                    "Look at the fault, and make one choice.".to_owned(),
                    CHOICE.to_owned(),
                    last + STEPS_AFTER,
                ),
                key => (
                    ["Change the ", key, " so that it meets its goals."].concat(),
                    [key, "="].concat(),
                    u64::MAX,
                ),
            };
            return Ok(Assignment {
                code: code.to_owned(),
                ask,
                challenge: None,
                preface: Default::default(),
                from,
                goals: Vec::new(),
                may: vec![may],
                moves: 1,
                steps,
            });
        }
        let [kind, moves, nth, name, from] = code.splitn(5, '.').collect::<Vec<_>>()[..] else {
            return Err(unknown());
        };
        let (name, from) = text(name).zip(text(from)).ok_or_else(unknown)?;
        let moves = moves.parse().ok().filter(|it| (1..=Assignment::MOVES_MAX).contains(it));
        // A link ends with its fingerprint, so a task that was cut short has none.
        let moves = moves.filter(|_| from.contains("&fp=")).ok_or_else(unknown)?;
        let run = entry.run(&from)?;
        let last = run.recipe().inputs.last().map_or(0, |input| input.step);
        if last > START_MAX {
            return Err(format!("a task must start within the first {START_MAX} steps of its run"));
        }
        let laws = run.laws();
        let law = laws
            .iter()
            .find(|law| law.name == name)
            .or_else(|| laws.get(nth.parse::<usize>().ok()?));
        let &LawInfo { name, kind: of_law, .. } = law.ok_or_else(unknown)?;
        let (kind, keys) = kind.split_once('_').unwrap_or((kind, ""));
        let is_param = |key| entry.params.iter().any(|param| param.key == key);
        if !keys.is_empty() && !keys.split('_').all(is_param) {
            return Err(unknown());
        }
        let allowed = entry
            .params
            .iter()
            .filter(|param| keys.is_empty() || keys.split('_').any(|key| key == param.key));
        let (goal, ask) = match (kind, of_law) {
            ("cause", Kind::Sometimes) => (Goal::See(name), "Make this happen"),
            ("cause", _) => (Goal::Break(name), "Violate this property: "),
            ("prevent", Kind::Sometimes) => {
                (Goal::Keep(name), "Change parameters so that this never happens: ")
            }
            ("prevent", _) => (Goal::Keep(name), "Change parameters so that this property holds: "),
            _ => return Err(unknown()),
        };
        let may = match goal {
            Goal::Keep(_) => allowed.map(|param| [param.key, "="].concat()).collect(),
            _ => vec![String::new()],
        };
        let (code, ask, steps) = (code.to_owned(), format!("{ask}“{name}”."), last + STEPS_AFTER);
        Ok(Assignment {
            code,
            ask,
            challenge: None,
            preface: Default::default(),
            from,
            goals: vec![goal],
            may,
            moves,
            steps,
        })
    }

    fn of(challenge: &'static Challenge) -> Assignment {
        let Task { from, goals, may, moves, steps } = challenge.task;
        Assignment {
            code: challenge.key.to_owned(),
            ask: challenge.ask.to_owned(),
            challenge: Some(challenge),
            preface: Default::default(),
            from: from.to_owned(),
            goals: goals.to_vec(),
            may: may.iter().map(|&may| may.to_owned()).collect(),
            moves,
            steps,
        }
    }

    /// A task about a law, by its number. If the run keeps the law, actions must break it. If the run breaks
    /// the law, parameters must prevent that.
    ///
    /// # Errors
    /// When no link can carry the task.
    pub fn set(
        entry: &Entry,
        recipe: &Recipe,
        law: usize,
        moves: usize,
    ) -> Result<Assignment, String> {
        let run = entry.start(recipe.clone())?;
        let name = BASE64.encode(run.laws().get(law).ok_or("there is no such property")?.name);
        let from = BASE64.encode(link::write(entry.params, &run));
        if from.len() > link::ADDRESS_MAX / 2 {
            return Err("this run has too many actions for the link of a task".to_owned());
        }
        let of = |kind| Assignment::read(entry, &format!("{kind}.{moves}.{law}.{name}.{from}"));
        let cause = of("cause")?;
        let is_violated = cause.with(|task| task.judge(entry, recipe))?.is_solved();
        if is_violated { of("prevent") } else { Ok(cause) }
    }

    /// The task to make one of the choices of *Fix it*. It starts at the outcome of the lab's fault.
    ///
    /// # Errors
    /// When the lab has no such step.
    pub fn set_choices(entry: &Entry) -> Result<Assignment, String> {
        let opening = entry.opening_params();
        let start = entry.broken_opening(entry.naive_params(&opening).unwrap_or(opening))?;
        let from = BASE64.encode(link::write(entry.params, &start));
        Assignment::read(entry, &[CHOOSE, ".", &from].concat())
    }

    /// Whether its solution is one of those choices.
    pub fn is_choice(&self) -> bool {
        self.may == [CHOICE]
    }

    /// The task to change the text of a recipe so that it meets its own goals.
    ///
    /// # Errors
    /// When the lab has no text, or no link can carry the task.
    pub fn set_on_text(entry: &Entry, recipe: &Recipe) -> Result<Assignment, String> {
        let key = entry.input.document.ok_or("this lab has no text to change")?;
        let from = link::write(entry.params, &entry.start(entry.as_written(recipe, recipe.seed))?);
        if from.len() > link::ADDRESS_MAX {
            return Err(["this ", key, " is too long for a link: hand out its file"].concat());
        }
        Assignment::read(entry, &[key, ".", &BASE64.encode(from)].concat())
    }

    /// The same task with only these parameters allowed, by their keys. Challenges and tasks by actions stay as they
    /// are.
    ///
    /// # Errors
    /// When there is no key, or one is no parameter of this lab.
    pub fn allowing(self, entry: &Entry, keys: &[&str]) -> Result<Assignment, String> {
        match self.code.split_once('.').filter(|(kind, _)| kind.starts_with("prevent")) {
            None => Ok(self),
            Some(_) if keys.is_empty() => {
                Err("this run needs a fix: allow at least one parameter".to_owned())
            }
            Some((_, rest)) => {
                Assignment::read(entry, &["prevent_", &keys.join("_"), ".", rest].concat())
            }
        }
    }

    /// Its goals, each with its words as a line of a list.
    ///
    /// # Errors
    /// When the task starts nowhere in this lab.
    pub fn checklist(&self, entry: &Entry) -> Result<Vec<(Goal<'static>, String)>, String> {
        let laws = entry.run(&self.from)?.laws();
        let challenge = entry.guide.challenges.iter().find(|challenge| challenge.key == self.code);
        let mut own = challenge.map_or(&[][..], |challenge| challenge.goal_texts).iter();
        Ok(self.goals.iter().map(|goal| (*goal, goal.words(&laws, &mut own))).collect())
    }

    /// Reads its start, goals and moves.
    pub fn with<T>(&self, read: impl FnOnce(Task<'_>) -> T) -> T {
        read(self.task(&self.allowed()))
    }

    fn allowed(&self) -> Vec<&str> {
        self.may.iter().map(String::as_str).collect()
    }

    fn task<'a>(&'a self, may: &'a [&'a str]) -> Task<'a> {
        Task { from: &self.from, goals: &self.goals, may, moves: self.moves, steps: self.steps }
    }

    /// Begins to [judge](Task::judge) a recipe by its runs.
    pub(crate) fn judging_runs<'a>(&self, entry: &'a Entry, recipe: &Recipe) -> Judging<'a> {
        let (it, recipe) = (self.clone(), recipe.clone());
        Judging::new(async move {
            let may = it.allowed();
            it.task(&may).rule(entry, &recipe).await
        })
    }
}
