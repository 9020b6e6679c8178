//! A deep dive under way. Only its [`Progress`] is stored: all else is computed from that, and so survives a reload.

use super::agenda;
use super::answer::{self, Answer, Exhibit};
use super::check::{Check, Comparison, dollars};
use super::grade::grade;
use super::progress::{Mark, Phase, Progress, QUESTIONS_MAX, Repair, Round, Slo};
use super::question::Question;
use super::solution::{self, Solution};
use super::subject::Subject;
use crate::problem::Problem;
use crate::task;
use design::Design;
use design_review::schedule::{Job, Task, join};
use design_review::{Observation, Runner, Trial};
use std::rc::Rc;

/// What a candidate does. A command that does not fit the phase changes nothing.
#[derive(Clone, Debug)]
pub enum Command {
    Guess(String),
    Reveal,
    BeginFix,
    WatchAgain,
    Edit(String),
    /// Sets [`Progress::unfinished`].
    Type(String),
    Check,
    Hint,
    ShowFix,
    /// It also skips a repair.
    Next,
}

/// A question, or the final verdict.
enum Turn {
    Ask(Rc<Question>),
    End(Vec<Slo>),
    /// Of the first drawing, and of the final design.
    Grades(Vec<Vec<Mark>>),
}

/// The work on one question.
#[derive(Default)]
struct Work {
    turn: Job<Turn>,
    answer: Job<Answer>,
    solution: Job<Solution>,
    check: Job<Result<Comparison, String>>,
    /// The next turn, whose trials run while the candidate reads.
    prefetch: Job<Turn>,
    /// What the draft counts as if it passes the check that was asked for.
    attempt: Option<Repair>,
}

pub struct Session {
    progress: Progress,
    /// The design before the present question.
    text: Rc<str>,
    subject: Rc<Subject>,
    work: Work,
    runs: u32,
}

fn read(text: &str) -> Result<Design, String> {
    Design::read(text).map(|design| task::bare(&design)).map_err(|mistake| mistake.to_string())
}

async fn turn(subject: Rc<Subject>, stored: String) -> Turn {
    if let Some(question) = agenda::next(&subject, &stored).await {
        return Turn::Ask(Rc::new(question));
    }
    if let Some(rubric) = &subject.problem.rubric {
        let first = subject.with(&subject.first);
        return Turn::Grades(
            join(vec![Box::pin(grade(&first, rubric)), Box::pin(grade(&subject, rubric))]).await,
        );
    }
    let verdict = subject.verdict().await;
    let granted = subject.granted();
    let slos = verdict.slos.iter().map(|slo| match subject.allowance() {
        Some(allowance) if slo.key == "cost" && granted > 0 => Slo {
            label: format!("{}, plus {} granted for fixes", slo.label, dollars(granted)),
            value: slo.value.clone(),
            is_met: task::price(&subject.design) <= allowance,
        },
        _ => slo.into(),
    });
    let violated_rule = verdict
        .violated_rule
        .clone()
        .or(verdict.slos.is_empty().then(|| "No SLO could be judged.".to_owned()));
    Turn::End(slos.chain(violated_rule.map(|label| Slo { label, ..Slo::default() })).collect())
}

/// The grade of a structure, with all trials on this thread.
pub fn grade_now(problem: &Rc<Problem>, design: &Design) -> Result<Vec<Mark>, String> {
    let gap = || problem.gaps(design).into_iter().next().map(|gap| gap.sentence);
    task::violated_rule(design, &problem.design).or_else(gap).map_or(Ok(()), Err)?;
    let rubric = problem.rubric.clone().ok_or("Format 1 has no grade.")?;
    let (subject, mut job, mut runner) =
        (Subject::new(problem.clone(), design), Job::Idle, Runner::default());
    loop {
        let (own, rubric) = (subject.clone(), rubric.clone());
        if let Some(marks) = job.poll(|| Box::pin(async move { grade(&own, &rubric).await })) {
            return Ok(marks.to_vec());
        }
        let trial = subject.trials.start_next("").expect("a grade that waits has a trial");
        subject.trials.record(&trial, runner.run(&trial));
    }
}

impl Session {
    /// Begins or resumes the deep dive on the design that was `drawn`. `first` is its first drawing, if it has one.
    pub fn new(
        problem: Rc<Problem>,
        first: &str,
        drawn: &str,
        mut progress: Progress,
    ) -> Result<Session, String> {
        let text = Rc::from(if progress.design.is_empty() { drawn } else { &progress.design });
        let design = read(&text)?;
        if let Some(flow) = design.flows.iter().find(|flow| flow.to.is_none()) {
            return Err(format!(
                "The flow “{}” leads nowhere. Connect it to a service first.",
                flow.name
            ));
        }
        task::violated_rule(&design, &problem.design).map_or(Ok(()), Err)?;
        progress.rounds.truncate(QUESTIONS_MAX + 1);
        if progress.rounds.is_empty() && !progress.is_done() {
            progress.rounds.push(Round::default());
        }
        let earlier = progress.rounds[..progress.rounds.len().saturating_sub(1)].into();
        let first = Rc::new(read(if first.is_empty() { drawn } else { first })?);
        let subject = Rc::new(Subject {
            first,
            sized: Rc::new(read(drawn)?),
            earlier,
            ..Subject::new(problem, &design)
        });
        let mut session = Session { progress, text, subject, work: Work::default(), runs: 0 };
        session.poll();
        Ok(session)
    }

    pub fn progress(&self) -> &Progress {
        &self.progress
    }

    /// The design that the question is about.
    pub fn text(&self) -> &Rc<str> {
        &self.text
    }

    pub fn draft(&self) -> &str {
        if self.progress.draft.is_empty() { &self.text } else { &self.progress.draft }
    }

    pub fn round(&self) -> Option<&Round> {
        self.progress.rounds.last().filter(|_| !self.progress.is_done())
    }

    /// The phase of the question, once all that it shows is computed.
    pub fn phase(&self) -> Option<Phase> {
        Some(self.round()?.phase).filter(|phase| match phase {
            Phase::Predict => self.question().is_some(),
            Phase::Done => self.comparison().is_some(),
            _ => self.answer().is_some(),
        })
    }

    pub fn question(&self) -> Option<&Question> {
        if let Turn::Ask(question) = self.work.turn.result()? { Some(question) } else { None }
    }

    /// There is none before the guess.
    pub fn answer(&self) -> Option<&Answer> {
        self.round().filter(|round| round.phase != Phase::Predict).and(self.work.answer.result())
    }

    pub fn solution(&self) -> Option<&Solution> {
        self.answer().and(self.work.solution.result())
    }

    pub fn budget(&self) -> Option<u32> {
        let check = Check {
            subject: &self.subject,
            question: self.question()?,
            defect: self.answer()?.defect.as_ref()?,
        };
        solution::given_budget(check).or_else(|| self.solution()?.budget)
    }

    pub fn is_checking(&self) -> bool {
        self.work.attempt.is_some()
    }

    /// What the latest check has found wrong, in lines.
    pub fn rejection(&self) -> Option<&str> {
        self.progress.rejection.as_deref()
    }

    pub fn comparison(&self) -> Option<&Comparison> {
        self.work.check.result()?.as_ref().ok()
    }

    /// The number of trials that have ended since the last command.
    pub fn runs(&self) -> u32 {
        self.runs
    }

    pub fn next_trial(&mut self) -> Option<Trial> {
        self.subject.trials.start_next("")
    }

    pub fn record(&mut self, trial: &Trial, observation: Observation) {
        self.subject.trials.record(trial, observation);
        self.runs += 1;
        self.poll();
    }

    pub fn apply(&mut self, command: Command) {
        let mut choices = self.question().into_iter().flat_map(Question::offered);
        let is_choice = match &command {
            Command::Guess(key) => choices.any(|choice| choice.key == *key),
            _ => false,
        };
        drop(choices);
        let is_weak = self.answer().map(|answer| answer.defect.is_some());
        let (work, Some(round)) = (&mut self.work, self.progress.rounds.last_mut()) else { return };
        match (command, round.phase, is_weak) {
            (Command::Guess(key), Phase::Predict, _) if is_choice => {
                (round.guess, round.phase) = (key, Phase::Watch)
            }
            (Command::Reveal, Phase::Watch, Some(_)) => round.phase = Phase::Answer,
            (Command::BeginFix, Phase::Answer, Some(true)) => round.phase = Phase::Fix,
            (Command::WatchAgain, Phase::Fix, _) => {
                (round.phase, work.attempt) = (Phase::Answer, None)
            }
            (Command::Edit(text), Phase::Fix, _) => {
                (self.progress.draft, work.attempt) = (text, None)
            }
            (Command::Type(text), Phase::Fix, _) if text != self.progress.unfinished => {
                (self.progress.unfinished, work.attempt) = (text, None)
            }
            (Command::Check, Phase::Fix, _) => {
                (work.attempt, work.check) = (Some(Repair::Fixed), Job::Idle)
            }
            (Command::Hint, Phase::Fix, _) => round.has_hint = true,
            (Command::ShowFix, Phase::Fix, _) => {
                (work.attempt, work.check) = (Some(Repair::Shown), Job::Idle)
            }
            (Command::Next, Phase::Answer | Phase::Fix | Phase::Done, Some(_)) => {
                if round.repair.is_applied() {
                    self.progress.design = self.draft().to_owned();
                }
                (self.subject, self.work) = (self.next_subject(), Work::default());
                self.text = self.progress.final_design(&self.text).into();
                (self.progress.draft, self.progress.unfinished) = Default::default();
                self.progress.rejection = None;
                self.progress.rounds.push(Round::default());
            }
            _ => return,
        }
        self.runs = 0;
        self.subject.trials.forget_wanted();
        self.poll();
    }

    fn next_subject(&self) -> Rc<Subject> {
        let design = read(self.progress.final_design(&self.text)).ok();
        let design = design
            .filter(|design| task::violated_rule(design, &self.subject.problem.design).is_none());
        let subject = self.subject.with(design.as_ref().unwrap_or(&self.subject.design));
        Rc::new(Subject { earlier: self.progress.rounds[..].into(), ..subject })
    }

    /// Does all that needs no further trial. What is polled first gets the workers first.
    fn poll(&mut self) -> Option<()> {
        let (subject, stored) = (self.subject.clone(), self.round()?.scenario.clone());
        let question =
            match &*self.work.turn.poll(|| Box::pin(turn(subject.clone(), stored.clone())))? {
                Turn::Ask(question) => question.clone(),
                Turn::Grades(grades) => {
                    self.progress.rounds.pop();
                    (self.progress.first, self.progress.last) =
                        (grades[0].clone(), grades[1].clone());
                    return None;
                }
                Turn::End(slos) => {
                    self.progress.rounds.pop();
                    self.progress.slos.clone_from(slos);
                    return None;
                }
            };
        let round = self.progress.rounds.last_mut()?;
        if stored != question.scenario.key() {
            *round = Round {
                scenario: question.scenario.key(),
                title: question.title.clone(),
                stake: question.stake,
                ..Round::default()
            };
        }
        if round.phase == Phase::Predict && question.offered().next().is_none() {
            (round.phase, round.is_known) = (Phase::Watch, true);
        }
        let asked = question.clone();
        let answer = self
            .work
            .answer
            .poll(|| Box::pin(async move { answer::find(&subject, &asked).await }))?;
        if round.phase == Phase::Watch && matches!(answer.exhibit, Exhibit::Sheet(_)) {
            round.phase = Phase::Answer;
        }
        if round.phase != Phase::Predict && round.finding.is_empty() {
            round.is_right = answer.truths.contains(&round.guess);
            (round.finding, round.labs) = (answer.title.clone(), answer.labs.clone());
            if let Some(defect) = &answer.defect {
                (round.causes, round.repair) = (defect.causes.clone(), Repair::Open);
            }
        }
        if answer.defect.is_some() {
            self.poll_repair(Case { subject: self.subject.clone(), question, answer })?;
        }
        let next = self.next_subject();
        self.work.prefetch.poll(|| Box::pin(turn(next, String::new()))).map(drop)
    }

    /// Returns something once the repair is done.
    fn poll_repair(&mut self, case: Case) -> Option<()> {
        let own = case.clone();
        let search =
            || -> Task<'static, _> { Box::pin(async move { solution::find(own.check()).await }) };
        // The candidate's own check goes before the search, unless it needs the budget from that.
        let is_own = self.work.attempt == Some(Repair::Fixed)
            && (self.subject.is_structure() || self.budget().is_some())
            || self.round()?.repair == Repair::Fixed;
        if !is_own {
            let (solution, round) =
                (self.work.solution.poll(search)?, self.progress.rounds.last_mut()?);
            if solution.design.is_none() && round.repair == Repair::Open {
                round.repair = Repair::NoneKnown;
            }
            if self.work.attempt.take_if(|attempt| *attempt == Repair::Shown).is_some() {
                let fixed = solution.design.as_ref()?;
                self.progress.draft =
                    if solution.is_model { String::new() } else { fixed.rewrite(&self.text) };
                self.accept(
                    if solution.is_model { Repair::Explained } else { Repair::Shown },
                    &case,
                );
            }
        }
        let is_done = self.round()?.phase == Phase::Done;
        if !is_done && !self.is_checking() {
            return None;
        }
        let (own, draft, budget) = (case.clone(), self.draft().to_owned(), self.budget());
        let is_explained = self.round()?.repair == Repair::Explained;
        let result = self.work.check.poll(|| {
            Box::pin(async move {
                if is_explained {
                    return Ok(own.check().compare(&own.subject.problem.answer).await);
                }
                let design = read(&draft)?;
                own.check().run(&design, budget).await.map_err(|rejection| rejection.words)?;
                Ok(own.check().compare(&design).await)
            })
        })?;
        match (&*result, self.work.attempt.take()) {
            (Ok(_), Some(repair)) => self.accept(repair, &case),
            (Ok(_), None) => Some(()),
            (Err(words), attempt) => {
                let round = self.progress.rounds.last_mut()?;
                round.failed_checks = round.failed_checks.saturating_add(attempt.is_some().into());
                (round.phase, round.repair, round.granted) = (Phase::Fix, Repair::Open, 0);
                self.progress.rejection = Some(words.clone());
                self.poll_repair(case)
            }
        }
    }

    fn accept(&mut self, repair: Repair, case: &Case) -> Option<()> {
        let covered = task::price(&self.subject.design).max(self.subject.allowance().unwrap_or(0));
        let added = task::price(&read(self.draft()).ok()?).saturating_sub(covered);
        let round = self.progress.rounds.last_mut()?;
        (round.phase, round.repair) = (Phase::Done, repair);
        round.granted =
            if case.check().defect.is_required || self.subject.is_structure() { 0 } else { added };
        Some(())
    }
}

/// A question whose answer has a defect, in a form that a job can own.
#[derive(Clone)]
struct Case {
    subject: Rc<Subject>,
    question: Rc<Question>,
    answer: Rc<Answer>,
}

impl Case {
    fn check(&self) -> Check<'_> {
        let defect = self.answer.defect.as_ref().expect("only a defect is repaired");
        Check { subject: &self.subject, question: &self.question, defect }
    }
}
