//! The words and buttons of each phase.

use super::{Msg, Props};
use crate::parts::{change, figure, verdict};
use design::Design;
use design_interview::deep_dive::{
    Answer, Command, Comparison, Exhibit, Phase, QUESTIONS_MAX, Question, Repair, Round, Session,
    Slo, Stake, total,
};
use lab_kit::measure::numbers::{count, counted};
use whiteboard_editor::hub::Unfinished;
use whiteboard_review::page::sizing;
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

pub const HEADING: &str = "dive-heading";

pub struct Sidebar<'a> {
    pub props: &'a Props,
    pub session: &'a Session,
    pub picked: &'a str,
    pub send: &'a Callback<Msg>,
}

fn paragraph(class: &'static str, words: &str) -> Tag {
    tag!(p, class: class, hidden: words.is_empty()).text(words.to_owned())
}

fn fold(summary: &'static str, is_open: bool, content: Tag) -> Tag {
    tag!(details, open: is_open).child(tag!(summary).text(summary)).child(content)
}

fn slos(all: &[Slo]) -> Tag {
    tag!(ul, class: "dive-figures", "aria-label": "SLOs", hidden: all.is_empty())
        .children(all.iter().map(|slo| figure(Some(slo.is_met), &slo.label, slo.value.clone())))
}

pub fn failure(why: &str, send: &Callback<Msg>, on_done: &Callback<()>) -> Tag {
    tag!(section, class: "dive-failure dive-text")
        .child(tag!(h2).text("The deep dive cannot go on"))
        .child(tag!(p, role: "alert").text(why.to_owned()))
        .child(
            tag!(div, class: "dive-actions")
                .child(
                    tag!(button, class: "go")
                        .text("Try again")
                        .clicked(send.reform(|_| Msg::Retry)),
                )
                .child(tag!(button).text("See the report").clicked(on_done.reform(drop))),
        )
}

impl Sidebar<'_> {
    fn button(&self, class: &'static str, words: &'static str, command: Command) -> Tag {
        tag!(button, class: class)
            .text(words)
            .clicked(self.send.reform(move |_| Msg::Do(command.clone())))
    }

    /// The name of what is shown, for the style sheet.
    pub fn state(&self) -> &'static str {
        match self.session.phase() {
            None if self.session.progress().is_done() => "over",
            None => "waiting",
            Some(Phase::Predict) => "predict",
            Some(Phase::Watch) => "watch",
            Some(Phase::Answer) => "answer",
            Some(Phase::Fix) => "fix",
            Some(Phase::Done) => "done",
        }
    }

    fn heading(&self) -> Tag {
        let (session, number) = (self.session, self.session.progress().rounds.len());
        let present = session.round().map(|round| match round.phase {
            Phase::Predict => "Predict",
            Phase::Watch | Phase::Answer => "Watch",
            Phase::Fix | Phase::Done => "Fix",
        });
        let phases = ["Predict", "Watch", "Fix"].map(|name| {
            tag!(li, "aria-current": (present == Some(name)).then_some("step")).text(name)
        });
        let title = match session.question() {
            Some(question) => &question.title,
            None if session.progress().is_done() => "That was the last question",
            None => "Reviewing your design",
        };
        let place = tag!(div, class: "dive-place", hidden: session.question().is_none())
            .child(tag!(span).text(format!("Question {number} of up to {QUESTIONS_MAX}")))
            .child(tag!(ol).children(phases));
        tag!(div, class: "dive-text")
            .child(place)
            .child(tag!(h2, id: HEADING, tabindex: "-1").text(title.to_owned()))
    }

    pub fn head(&self) -> Tag {
        let Some(question) = self.session.question() else { return self.heading() };
        // A fix has met its goal, which may be less than the question's situation.
        let defect = self.session.answer().and_then(|answer| answer.defect.as_ref());
        if let (Some(Phase::Done), Some(defect)) = (self.session.phase(), defect) {
            return self.heading().child(paragraph("", &format!("The goal: {}", defect.goal)));
        }
        self.heading().child(paragraph("", &question.situation)).maybe(self.unasked(question))
    }

    /// The requirements that were not asked, as far as they bear on this question.
    fn unasked(&self, question: &Question) -> Option<Tag> {
        let all =
            self.props.unasked.iter().filter_map(|nth| self.props.problem.questions.get(*nth));
        let missed = Vec::from_iter(all.filter(|missed| question.scenario.brings_up(missed)));
        let items = missed.iter().map(|missed| {
            tag!(li)
                .child(tag!(b).text(format!("{}: ", missed.topic)))
                .child(tag!(span).text(missed.notes.join(" · ")))
        });
        let is_known = self.session.round().is_some_and(|round| round.is_known);
        let is_open =
            self.session.phase() == Some(if is_known { Phase::Watch } else { Phase::Predict });
        (!missed.is_empty()).then(|| {
            tag!(div, class: "dive-unasked").child(fold(
                "You did not ask about…",
                is_open,
                tag!(ul).children(items),
            ))
        })
    }

    fn waiting(&self, words: &'static str) -> Tag {
        let runs = self.session.runs();
        tag!(div, class: "dive-waiting")
            .child(tag!(span, role: "status").text(words))
            .child(tag!(small).text((runs > 0).then(|| counted(runs, "run") + " done")))
    }

    /// What stands below the question, and its buttons.
    pub fn body(&self) -> (Tag, Tag) {
        let (session, actions) = (self.session, tag!(div, class: "dive-actions"));
        let body = tag!(div, class: "dive-text", "aria-live": if session.phase().is_some() { "polite" } else { "off" });
        let Some(round) = session.round() else {
            let report = tag!(button, class: "go")
                .text("See the report")
                .clicked(self.props.on_done.reform(drop));
            return (self.ending(body), actions.child(report));
        };
        let next = self.button("go", "Continue", Command::Next);
        let (content, buttons) =
            match (session.phase().zip(session.question()), session.answer(), session.comparison())
            {
                (Some((Phase::Predict, question)), ..) => {
                    let guess = Command::Guess(self.picked.to_owned());
                    let go = tag!(button, class: "go", disabled: self.picked.is_empty())
                        .text("Lock in and watch");
                    (
                        self.choices(question),
                        vec![go.clicked(self.send.reform(move |_| Msg::Do(guess.clone())))],
                    )
                }
                (Some((Phase::Watch, question)), ..) => (
                    prediction(question, round),
                    vec![self.button("", "Show the answer", Command::Reveal)],
                ),
                (Some((Phase::Answer, question)), Some(answer), _) => {
                    let onward = if answer.defect.is_some() {
                        self.button("go", "Fix it", Command::BeginFix)
                    } else {
                        next
                    };
                    let is_optional = answer.defect.is_some() && round.stake == Stake::Nothing;
                    let skip = is_optional.then(|| self.button("", "Skip", Command::Next));
                    (result(question, round, answer), [onward].into_iter().chain(skip).collect())
                }
                (Some((Phase::Done, _)), _, Some(comparison)) => {
                    (self.comparison(round, comparison), vec![next])
                }
                _ if session.question().is_some() => {
                    (self.waiting("Running the experiment…"), Vec::new())
                }
                _ => (self.waiting("Trying load and faults…"), Vec::new()),
            };
        (body.child(content), actions.children(buttons))
    }

    fn ending(&self, body: Tag) -> Tag {
        let progress = self.session.progress();
        let ((points, most), design) = (progress.score(), total(&progress.first));
        let lead = match progress.first.is_empty() {
            true => "This is your final design on launch day:".to_owned(),
            false => format!("Your first drawing has {} of {}:", design.0, design.1),
        };
        let marks = progress.first.iter().map(|mark| Slo {
            label: mark.label.clone(),
            value: format!("{} of {}", mark.points, mark.most),
            is_met: mark.points == mark.most,
        });
        body.child(paragraph(
            "",
            &format!("The deep dive has earned {points} of {most} points. {lead}"),
        ))
        .child(slos(&Vec::from_iter(marks.chain(progress.slos.clone()))))
    }

    fn choices(&self, question: &Question) -> Tag {
        let choices = question.offered().map(|choice| {
            let key = choice.key.clone();
            let radio =
                tag!(input, "type": "radio", name: "dive-choice").checked(key == self.picked);
            tag!(label)
                .child(radio.changed(self.send.reform(move |_| Msg::Pick(key.clone()))))
                .child(tag!(span).text(choice.label.clone()))
        });
        let file = Design::read(self.session.text())
            .map(|design| Design { places: Default::default(), ..design }.text());
        tag!(div, class: "dive-text")
            .child(
                tag!(fieldset, class: "dive-choices")
                    .child(tag!(legend).text(question.ask))
                    .children(choices),
            )
            .child(tag!(small).text("If several are true, any of them counts."))
            .child(fold("Your design as text", false, tag!(pre).text(file.unwrap_or_default())))
    }

    fn comparison(&self, round: &Round, comparison: &Comparison) -> Tag {
        let is_model = round.repair == Repair::Explained;
        let shown = self.session.solution().filter(|_| round.repair != Repair::Fixed);
        let figures = comparison
            .figures
            .iter()
            .map(|[label, before, after]| figure(None, label, change(before, after)));
        tag!(div, class: "dive-result dive-text")
            .child(if shown.is_some() {
                tag!(h3).text(if is_model { "How the model answer does it" } else { "One fix that passes" })
            } else {
                verdict(true, "Your fix passes")
            })
            .children(
                shown
                    .iter()
                    .flat_map(|solution| &solution.changes)
                    .map(|edit| paragraph("", edit)),
            )
            .child(
                tag!(ul, class: "dive-figures", "aria-label": "Before and after").children(figures),
            )
            .child(tag!(small).text(if is_model { "No small edit was found, so the picture shows the model answer. Your design stays as it was." } else { "The interview goes on with this design." }))
    }

    /// The top of the workbench: what to repair, for how much, and what is still wrong.
    pub fn task(&self) -> Tag {
        let session = self.session;
        let Some((answer, defect)) =
            session.answer().and_then(|answer| Some((answer, answer.defect.as_ref()?)))
        else {
            return self.heading();
        };
        let budget = match (session.budget(), session.solution()) {
            _ if self.props.problem.rubric.is_some() => String::new(),
            (Some(budget), _) => {
                format!("Budget: ${} a month, for the whole design.", count(budget))
            }
            (None, Some(_)) => {
                "No fix is known, so there is no budget. Skipping costs no point.".to_owned()
            }
            (None, None) => "Budget: a fix is being tested to set it…".to_owned(),
        };
        let hint = session.round().is_some_and(|round| round.has_hint).then(|| {
            paragraph(
                "dive-hint",
                session.solution().map_or("Looking for a fix…", |solution| &solution.hint),
            )
        });
        let rejection = session.rejection().filter(|_| !session.is_checking()).map(|words| {
            tag!(div, class: "dive-rejection dive-text")
                .child(verdict(false, "The last check failed"))
                .children(words.lines().map(|line| paragraph("", line)))
        });
        let finding = tag!(div, class: "dive-text")
            .child(paragraph("", &answer.why))
            .child(slos(&answer.slos))
            .child(self.button("small", "Watch it again", Command::WatchAgain));
        self.heading()
            .child(tag!(details).child(tag!(summary).text(answer.title.clone())).child(finding))
            .child(tag!(p).child(tag!(b).text(["The goal: ", &defect.goal].concat())))
            .child(paragraph("dive-budget", &budget))
            .child(
                tag!(div, class: "dive-notes dive-text", "aria-live": "polite")
                    .maybe(hint)
                    .maybe(rejection),
            )
    }

    pub fn task_actions(&self, unfinished: Option<Unfinished>) -> Tag {
        let has_no_fix = self.session.solution().is_some_and(|solution| solution.design.is_none());
        let show = tag!(button, disabled: has_no_fix, title: "It drops your edits for this question, and earns no point.").text("Show a fix");
        let round = self.session.round().cloned().unwrap_or_default();
        let hint = tag!(button, "aria-pressed": round.has_hint.to_string()).text("Hint");
        let check = tag!(button, class: "go", disabled: unfinished.is_some()).text("Check");
        let actions = tag!(div, class: "dive-actions")
            .child(check.clicked(self.send.reform(|_| Msg::Do(Command::Check))))
            .child(hint.clicked(self.send.reform(|_| Msg::Do(Command::Hint))))
            .child(show.clicked(self.send.reform(|_| Msg::Do(Command::ShowFix))))
            .child(self.button("", "Skip", Command::Next));
        let status = match self.session.is_checking() {
            true => self.waiting("Running the same experiment…"),
            false if let Some(text) = unfinished => {
                tag!(small, role: "status").text(text.refusal())
            }
            false if has_no_fix => {
                tag!(small, role: "status").text("The search has found no fix to show.")
            }
            false => tag!(small).text(match (round.stake, round.fix_points()) {
                (Stake::Nothing, _) => {
                    "No requirement demands this fix, so it is not scored.".to_owned()
                }
                (_, 1) => "Your own fix earns 1 point.".to_owned(),
                (_, points) => format!(
                    "Your own fix earns {points} points. The hint and each failed check cost one."
                ),
            }),
        };
        tag!(div, class: "dive-text").child(status).child(actions)
    }
}

fn prediction(question: &Question, round: &Round) -> Tag {
    if round.is_known {
        return tag!(p)
            .text("“Size it” has shown how this comes out, so there is nothing to predict.");
    }
    let guess = question.choices.iter().find(|choice| choice.key == round.guess);
    tag!(dl, class: "dive-guess")
        .child(tag!(dt).text(format!("{} You said:", question.ask)))
        .child(tag!(dd).text(guess.map(|choice| choice.label.clone())))
}

fn result(question: &Question, round: &Round, answer: &Answer) -> Tag {
    // The list of SLOs shows what else was right.
    let is_listed = round.is_right && !answer.slos.is_empty();
    let others = question
        .choices
        .iter()
        .filter(|_| !is_listed && !round.is_known)
        .filter(|choice| choice.key != round.guess && answer.truths.contains(&choice.key));
    let others = Vec::from_iter(others.map(|choice| tag!(dd).text(choice.label.clone())));
    let term = (!others.is_empty())
        .then(|| tag!(dt).text(if round.is_right { "Also right:" } else { "The answer:" }));
    let sheet = answer.sheet.as_ref().filter(|_| matches!(answer.exhibit, Exhibit::Run(_)));
    tag!(div, class: "dive-result dive-text")
        .maybe((!round.is_known).then(|| {
            verdict(
                round.is_right,
                if round.is_right { "You predicted it" } else { "Not what you predicted" },
            )
        }))
        .child(prediction(question, round).maybe(term).children(others))
        .child(tag!(h4).text(answer.title.clone()))
        .child(paragraph("", &answer.why))
        .child(slos(&answer.slos))
        .maybe(sheet.map(|sized| fold("The arithmetic", false, sizing::arithmetic(&sized.sheet))))
        .child(fold("What was tried", false, tag!(small).text(answer.scope.clone())))
}
