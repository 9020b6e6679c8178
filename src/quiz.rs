//! The quiz: a returning learner gets five of the labs' own questions, each in its place in its lab.
//!
//! The browser keeps a line for each answered question, the oldest first: `wrong one-seat fix`.

use crate::shell::browser;
use crate::shell::progress::{self, Progress};
use crate::shell::route::Route;
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// The guess under “Your turn” in the lesson.
pub const TURN: &str = "turn";
/// The choice of *Fix it*. The guess before a challenge is named as its task is in an address.
pub const FIX: &str = "fix";

const ANSWERS: &str = "faultline.answers";
/// A quiz that is under way: the index of its present question, and a line for each question.
const ROUND: &str = "faultline.quiz";
const LENGTH: usize = 5;

/// Notes the answer to a question of a lab, in the place of an earlier one.
pub fn note(slug: &str, key: &str, is_right: bool) {
    let answers = browser::stored(ANSWERS).unwrap_or_default();
    browser::store(ANSWERS, Some(&with_answer(&answers, &[slug, " ", key].concat(), is_right)));
}

fn with_answer(answers: &str, question: &str, is_right: bool) -> String {
    let answer = [if is_right { "right " } else { "wrong " }, question].concat();
    let others =
        answers.lines().filter(|line| line.split_once(' ').is_some_and(|it| it.1 != question));
    Vec::from_iter(others.chain([&*answer])).join("\n")
}

/// The wrong answers and then the right ones, each the oldest first. The labs that were begun fill up.
fn due(answers: &str, begun: &[&str]) -> Vec<String> {
    let answered = ["wrong ", "right "].into_iter().flat_map(|verdict| {
        answers.lines().filter_map(move |line| Some(line.strip_prefix(verdict)?.to_owned()))
    });
    let others = begun.iter().flat_map(|slug| [FIX, TURN].map(|key| [slug, " ", key].concat()));
    let mut due = Vec::new();
    for question in answered.chain(others) {
        if due.len() < LENGTH && !due.contains(&question) && address(&question).is_some() {
            due.push(question);
        }
    }
    due
}

/// Where a question is asked, if the site has its lab.
fn address(question: &str) -> Option<String> {
    let (slug, key) = question.split_once(' ')?;
    let query = match key {
        TURN => "tab=lesson",
        FIX => "tab=play",
        task => task,
    };
    Some([&Route::lab(labs::listed(slug)?.card.slug).write(), "?", query].concat())
}

/// The link that starts a quiz, if the learner has begun any lab.
pub fn offer() -> Option<Tag> {
    let slugs = labs::LABS.iter().map(|lab| lab.card.slug);
    let begun = slugs.filter(|slug| !progress::is_editor(slug) && Progress::of(slug).is_begun());
    let questions = due(&browser::stored(ANSWERS).unwrap_or_default(), &Vec::from_iter(begun));
    let count = questions.len();
    let link = tag!(a, class: "quiz-offer", href: address(questions.first()?))
        .text(format!("Quiz me: {count} question{}", if count == 1 { "" } else { "s" }));
    Some(link.on_click(move |_| keep(0, &questions)))
}

fn keep(nth: usize, questions: &[String]) {
    browser::store(ROUND, Some(&format!("{nth}\n{}", questions.join("\n"))));
}

/// Ends the quiz that is under way.
pub fn end() {
    browser::store(ROUND, None);
}

/// A quiz that is under way.
pub struct Round {
    nth: usize,
    questions: Vec<String>,
}

impl Round {
    /// The quiz, if its present question is of this lab.
    pub fn in_lab(slug: &str) -> Option<Round> {
        let stored = browser::stored(ROUND)?;
        let mut lines = stored.lines();
        let nth: usize = lines.next()?.parse().ok()?;
        let questions = Vec::from_iter(lines.map(str::to_owned));
        (questions.get(nth)?.split(' ').next() == Some(slug)).then_some(Round { nth, questions })
    }

    /// The key of that question, if the address has just led to it.
    pub fn opened(&self) -> Option<&str> {
        let question = &self.questions[self.nth];
        let (key, fragment) = (question.split_once(' ')?.1, browser::fragment());
        let is_there = fragment.starts_with(&address(question)?)
            && (key == TURN || Some(fragment) == address(question));
        is_there.then_some(key)
    }

    /// Where the quiz stands, and the way on. `on_leave` hears that the learner has left it.
    pub fn bar(self, on_leave: &Callback<()>) -> Tag {
        let Round { nth, questions } = self;
        let place = tag!(span).text(format!("Quiz: {} of {}", nth + 1, questions.len()));
        let next = match questions.get(nth + 1).and_then(|next| address(next)) {
            Some(href) => tag!(a, href: href.clone())
                .on_click(move |event| {
                    // *Back* must not lead to a question that the quiz has left.
                    event.prevent_default();
                    keep(nth + 1, &questions);
                    browser::go_instead(&href);
                })
                .text("Next question →"),
            None => tag!(a, href: Route::Gallery.write()).text("Finish"),
        };
        let leave =
            tag!(button, class: "plain", "aria-label": "Leave the quiz", title: "Leave the quiz");
        tag!(nav, class: "quiz", "aria-label": "Quiz")
            .child(place)
            .child(next)
            .child(leave.clicked(on_leave.reform(|_| end())).text("✕"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn wrong_answers_come_first_and_then_the_oldest() {
        let mut answers = String::new();
        for (question, is_right) in [
            ("chat fix", false),
            ("cdn turn", true),
            ("gone fix", false),
            ("saga task=undo", false),
            ("chat turn", true),
            ("cdn fix", false),
            ("chat fix", true),
            ("saga fix", true),
        ] {
            answers = with_answer(&answers, question, is_right);
        }
        assert_eq!(
            due(&answers, &["threads"]),
            ["saga task=undo", "cdn fix", "cdn turn", "chat turn", "chat fix"]
        );
    }

    #[test]
    fn the_labs_that_were_begun_fill_up_a_short_list() {
        assert_eq!(due("right chat turn\nnonsense", &["chat"]), ["chat turn", "chat fix"]);
        assert!(due("", &[]).is_empty());
    }
}
