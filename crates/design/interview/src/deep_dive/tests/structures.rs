//! The grade of a structure, and its deep dive.

use super::*;

use std::env;

fn points(problem: &Rc<Problem>, design: &Design) -> (u32, Vec<Mark>) {
    let marks = grade_now(problem, design).unwrap_or_else(|why| panic!("{}: {why}", problem.key));
    (total(&marks).0, marks)
}

#[test]
fn each_textbook_design_gets_full_marks() {
    for problem in shipped::all() {
        let (points, marks) = points(&problem, &problem.answer);
        assert_eq!((points, total(&marks).1), (20, 20), "{}: {marks:?}", problem.key);
    }
}

#[test]
fn each_naive_design_gets_less_than_half() {
    for problem in shipped::all() {
        let (points, marks) = points(&problem, &problem.first);
        assert!(points < 10, "{}: {marks:?}", problem.key);
    }
}

#[test]
fn a_flaw_in_a_textbook_design_loses_its_own_points() {
    for (key, edit, label, words) in [
        (
            "feed",
            ("to = \"api.star\"", "to = \"api.publish\""),
            "The celebrity posts",
            "No stale reads",
        ),
        ("search", ("results else ", ""), "450 million queries a day", "× the model answer"),
        ("tickets", ("once if-free", "once"), "Two buyers, one seat", "twice"),
        ("checkout", ("replicas = 1", "replicas = 0"), "Any one machine dies", "Without db"),
    ] {
        let problem = shipped::problem(key);
        let (_, marks) =
            points(&problem, &Design::read(&edited(&problem.answer.write(), &[edit])).unwrap());
        let mark = marks.iter().find(|mark| mark.label == label).unwrap();
        assert!(mark.points < mark.most && mark.finding.contains(words), "{marks:?}");
    }
}

/// The points that each line of a grade lacks, if the model answer has this edit.
fn losses(problem: &Rc<Problem>, edits: &[(&str, &str)]) -> Vec<(String, u8)> {
    let (_, marks) =
        points(problem, &Design::read(&edited(&problem.answer.text(), edits)).unwrap());
    let short = marks.into_iter().filter(|mark| mark.points < mark.most);
    short.map(|mark| (mark.label, mark.most - mark.points)).collect()
}

#[test]
fn one_cause_costs_points_in_one_line_and_two_causes_in_two() {
    let (no_key, no_sync) = (("bank once", "bank"), (", sync = true", ""));
    for (key, edits, lost) in [
        ("payments", &[no_key][..], &[10][..]),
        ("payments", &[(" timeout 1s retries 2", "")], &[4]),
        ("payments", &[no_key, no_sync], &[10, 2]),
        ("checkout", &[(" outbox", "")], &[10]),
        ("short-links", &[("link to db once", "link to db")], &[2]),
        ("short-links", &[("send counter.count via jobs", "add clicks to db once")], &[12]),
    ] {
        let losses = losses(&shipped::problem(key), edits);
        assert!(losses.iter().map(|loss| &loss.1).eq(lost), "{key}, {edits:?}: {losses:?}");
    }
}

#[test]
fn a_fleet_needs_a_load_balancer_and_format_2_keeps_its_rules() {
    let (old, new) = (shipped::format_2("payments"), shipped::problem("payments"));
    assert_eq!(
        grade_now(&new, &old.first),
        Err("api will have several instances, so pay needs a load balancer.".to_owned())
    );
    assert_eq!(points(&old, &old.first).0, 1);
    assert_eq!(
        losses(&old, &[("bank once", "bank")]),
        [("A retried charge".to_owned(), 8), ("Launch day".to_owned(), 4)]
    );
}

fn naive(key: &str) -> Session {
    let problem = shipped::problem(key);
    resume(&(problem.clone(), problem.first.write()), Progress::default())
}

#[test]
fn help_costs_points_and_a_repair_leaves_the_grade_of_the_first_drawing() {
    let mut session = naive("payments");
    let fixed = shipped::problem("payments").answer.write();
    play(&mut session, &[Command::Guess("duplicates".into()), Command::Reveal, Command::BeginFix]);
    let left = [Command::Hint, Command::Hint, Command::Check, Command::Edit(fixed), Command::Check]
        .map(|command| {
            play(&mut session, &[command]);
            session.round().unwrap().fix_points()
        });
    assert_eq!((left, session.progress().score()), ([2, 2, 1, 1, 1], (2, 4)));
    while session.question().is_some() {
        guess_first(&mut session);
        play(&mut session, &[Command::Next]);
    }
    let Progress { first, last, .. } = session.progress();
    assert_eq!((total(first).0, total(last).0), (4, 20));
}

#[test]
fn what_sizing_has_shown_is_no_prediction_and_has_a_run_to_watch() {
    let mut session = naive("tickets");
    guess_first(&mut session);
    play(&mut session, &[Command::Next]);
    assert!(session.question().unwrap().scenario.is_full_size());
    assert_eq!(session.phase(), Some(Phase::Watch));
    assert!(matches!(session.answer().unwrap().exhibit, Exhibit::Run(_)));
    play(&mut session, &[Command::Guess("limit".into()), Command::Reveal]);
    let round = session.round().unwrap();
    assert_eq!((round.is_known, &*round.guess, round.score()), (true, "", (0, 3)));

    let earlier =
        Rc::new(Problem { format: 3, ..Problem::clone(&shipped::problem("short-links")) });
    let session = resume(&(earlier.clone(), earlier.first.write()), Progress::default());
    assert_eq!(
        (session.phase(), session.question().unwrap().offered().count()),
        (Some(Phase::Predict), 4)
    );

    // Of a design that holds, only the cost beside the model answer's is open.
    let problem = shipped::problem("short-links");
    let session = resume(&(problem.clone(), problem.answer.write()), Progress::default());
    let open = session.question().unwrap().offered().map(|choice| &*choice.key);
    assert_eq!(std::collections::BTreeSet::from_iter(open), ["costly", "none"].into());
}

#[test]
fn the_model_answer_is_shown_and_replaces_nothing() {
    let mut session = naive("two-regions");
    let drawn = session.text().clone();
    guess_first(&mut session);
    play(&mut session, &[Command::ShowFix, Command::Next]);
    assert_eq!((session.progress().rounds[0].repair, session.text()), (Repair::Explained, &drawn));
}

#[test]
fn a_shown_fix_can_borrow_the_options_of_the_model_answer() {
    let mut session = naive("payments");
    for _ in 0..2 {
        guess_first(&mut session);
        play(&mut session, &[Command::ShowFix, Command::Next]);
    }
    assert!(session.text().contains("write charge to bank once timeout 1s retries 2"));
}

/// The keys that blind strategies choose: the first, the last, the longest, the worst, and that the design holds.
fn blind_guesses(choices: &[Choice]) -> [&str; 5] {
    let longest = choices.iter().max_by_key(|choice| choice.label.len()).unwrap();
    let key = |is_wanted: fn(&str) -> bool| {
        &choices.iter().find(|choice| is_wanted(&choice.key)).unwrap_or(&choices[0]).key
    };
    let worst =
        key(|key| ["lasting", "data-loss"].contains(&key) || key.starts_with("Availability"));
    [
        &choices[0].key,
        &choices[choices.len() - 1].key,
        &longest.key,
        worst,
        key(|key| key == "none"),
    ]
}

/// It plays four light problems, or with `DIVES=all` every one.
#[test]
fn the_central_question_comes_first_and_blind_guesses_do_not_win() {
    let wants_all = env::var("DIVES").is_ok_and(|dives| dives == "all");
    let is_light = |key: &str| ["payments", "checkout", "webhooks", "two-regions"].contains(&key);
    let (mut hits, mut questions) = ([0; 5], 0);
    for problem in shipped::all().filter(|problem| wants_all || is_light(&problem.key)) {
        for design in [&problem.first, &problem.answer] {
            let mut session = resume(&(problem.clone(), design.write()), Progress::default());
            while let Some(Question { choices, .. }) = session.question().cloned() {
                guess_first(&mut session);
                let truths = &session.answer().unwrap().truths;
                assert!(
                    !truths.is_empty()
                        && truths.iter().all(|key| choices.iter().any(|choice| choice.key == *key))
                );
                for (hits, guess) in hits.iter_mut().zip(blind_guesses(&choices)) {
                    *hits += usize::from(truths.iter().any(|key| key == guess));
                }
                play(&mut session, &[Command::ShowFix]);

                assert_eq!(session.rejection(), None);
                play(&mut session, &[Command::Next]);
            }
            let Progress { rounds, first, last, .. } = session.progress();

            assert_eq!(rounds[0].title, problem.rubric.as_ref().unwrap().questions[0].title);
            assert!(rounds.iter().any(|round| round.scenario.starts_with("kill ")), "{rounds:?}");
            let needs_fix =
                |round: &Round| round.stake == Stake::Fix && round.repair != Repair::NotNeeded;
            assert_eq!(rounds.iter().any(needs_fix), *design == problem.first, "{rounds:?}");
            assert!(total(last) >= total(first), "{last:?}");
            questions += rounds.len();
        }
    }
    assert!(hits.iter().all(|hits| 5 * hits < 3 * questions), "{hits:?} of {questions}");
}
