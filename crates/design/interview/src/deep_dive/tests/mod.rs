mod format_1;
mod structures;

use super::*;
use crate::problem::{Problem, shipped};
use design::Design;
use design_review::Runner;
use std::rc::Rc;

fn edited(text: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(text.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "{from} is not in {text}");
        text.replace(from, to)
    })
}

/// Runs trials until the candidate can act.
fn settle(session: &mut Session) {
    let mut runner = Runner::default();
    while !session.progress().is_done() && (session.phase().is_none() || session.is_checking()) {
        let trial = session.next_trial().expect("a session that waits has a trial");
        session.record(&trial, runner.run(&trial));
    }
}

fn play(session: &mut Session, commands: &[Command]) {
    for command in commands {
        session.apply(command.clone());
        settle(session);
    }
}

fn resume((problem, text): &(Rc<Problem>, String), progress: Progress) -> Session {
    let mut session = Session::new(problem.clone(), "", text, progress).unwrap();
    settle(&mut session);
    session
}

fn guess_first(session: &mut Session) {
    let guess = session
        .question()
        .unwrap()
        .offered()
        .next()
        .map(|choice| Command::Guess(choice.key.clone()));
    play(session, &Vec::from_iter(guess.into_iter().chain([Command::Reveal, Command::BeginFix])));
}
