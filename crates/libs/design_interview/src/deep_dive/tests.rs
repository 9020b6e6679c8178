use super::*;
use crate::problem::Problem;
use design::Design;
use design_review::Runner;
use std::rc::Rc;
use std::{env, fs};

const CHAPTER: &str = "../../chapters/whiteboard";

fn shipped(folder: &str, name: &str) -> String {
    fs::read_to_string(format!("{CHAPTER}/{folder}/{name}.toml")).unwrap()
}

/// A light problem, and its first design after some edits.
fn tickets(edits: &[(&str, &str)]) -> (Rc<Problem>, String) {
    let mut problem = Problem::read(&shipped("problems", "tickets")).unwrap();
    problem.design.flows[0].rate = 100.0;
    let text = edited(&problem.design.write(), edits);
    (Rc::new(problem), text)
}

fn edited(text: &str, edits: &[(&str, &str)]) -> String {
    edits.iter().fold(text.to_owned(), |text, (from, to)| {
        assert!(text.contains(from), "{from} is not in {text}");
        text.replace(from, to)
    })
}

const SAFE: (&str, &str) =
    (r#""read seat from seats", "write seat to seats"#, r#""write seat to seats once if-free"#);
const REPLICA: (&str, &str) = ("cores = 8", "cores = 8, replicas = 1, sync = true");
const ASYNC: (&str, &str) = ("cores = 8", "cores = 8, replicas = 1");
const TIMEOUT: (&str, &str) = ("if-free", "if-free timeout 500ms");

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

fn resume((problem, text): &(Rc<Problem>, String), reference: &str, progress: Progress) -> Session {
    let mut session = Session::new(problem.clone(), reference, text, progress).unwrap();
    settle(&mut session);
    session
}

fn guess_first(session: &mut Session) {
    let key = session.question().unwrap().choices[0].key.clone();
    play(session, &[Command::Guess(key), Command::Reveal, Command::BeginFix]);
}

/// A session that has answered one scenario.
fn asked(scenario: &str, edits: &[(&str, &str)]) -> Session {
    let earlier = ["slos", "surge all", "load"].into_iter().take_while(|key| *key != scenario);
    let rounds =
        earlier.chain([scenario]).map(|key| Round { scenario: key.to_owned(), ..Round::default() });
    let mut session =
        resume(&tickets(edits), "", Progress { rounds: rounds.collect(), ..Progress::default() });
    assert_eq!(session.round().unwrap().scenario, scenario);
    guess_first(&mut session);
    session
}

#[test]
fn a_question_reads_the_same_whatever_its_answer() {
    for (scenario, one, other) in [
        ("slos", &[][..], &[SAFE][..]),
        ("data", &[SAFE, ASYNC], &[SAFE, REPLICA]),
        ("kill seats", &[SAFE, ASYNC], &[SAFE, REPLICA]),
        ("hang seats", &[SAFE], &[SAFE, TIMEOUT]),
        ("load", &[SAFE, ("cores = 8", "cores = 1")], &[SAFE, ("machines = 4", "cores = 1")]),
    ] {
        let [one, other] = [one, other].map(|edits| {
            let session = asked(scenario, edits);
            let Question { title, situation, ask, choices, .. } =
                session.question().unwrap().clone();
            ((title, situation, ask, choices), session.answer().unwrap().truths.clone())
        });
        assert_eq!(one.0, other.0);
        assert_ne!(one.1, other.1, "{scenario}");
    }
}

#[test]
fn a_design_that_holds_still_shows_its_errors() {
    for (scenario, truth) in [("kill seats", "brief"), ("hang seats", "throughout")] {
        let session = asked(scenario, &[SAFE, REPLICA, TIMEOUT]);
        let answer = session.answer().unwrap();
        assert_eq!(answer.truths, [truth]);
        assert!(answer.defect.is_none());
    }
}

#[test]
fn a_load_balancer_does_not_count_against_the_budget() {
    let balancer = ("[parts]", "[parts]\nlb = { kind = 'nginx', cores = 16 }");
    for (size, truth) in [("cores = 8", "none"), ("cores = 32", "At most $480 a month")] {
        let session =
            asked("slos", &[SAFE, balancer, ("rate =", "via = 'lb', rate ="), ("cores = 8", size)]);
        assert_eq!(session.answer().unwrap().truths, [truth]);
    }
}

#[test]
fn both_components_of_a_tie_count() {
    let session = asked("load", &[SAFE, ("cores = 8", "cores = 1"), ("machines = 4", "cores = 2")]);
    assert_eq!(session.answer().unwrap().truths.len(), 2);
}

#[test]
fn only_a_real_repair_within_the_budget_passes() {
    let mut session = asked("kill seats", &[SAFE]);
    let text = session.text().clone();
    for (edits, words) in [
        (&[("seats", "db")][..], "Without db"),
        (
            &[
                ("seats", "db"),
                ("[parts]", "[parts]\nseats = { kind = 'store', cores = 1, replicas = 1 }"),
            ],
            "Without db",
        ),
        (&[(r#", "write seat to seats once if-free""#, "")], "seat"),
        (&[("rate = 100", "rate = 1")], "The task fixes"),
        (&[ASYNC], "loses acknowledged writes"),
        (&[REPLICA, ("replicas = 1", "replicas = 3")], "over the budget"),
        (&[REPLICA, ("machines = 4", "machines = 1")], "harms launch day"),
    ] {
        play(&mut session, &[Command::Edit(edited(&text, edits)), Command::Check]);
        assert_eq!(session.phase(), Some(Phase::Fix), "{edits:?}");
        assert!(session.rejection().unwrap().contains(words), "{:?}", session.rejection());
    }
    play(
        &mut session,
        &[
            Command::Edit(edited(&text, &[REPLICA, ("cores = 8", "cores = 9"), ("seats", "db")])),
            Command::Check,
        ],
    );
    let round = session.round().unwrap();
    assert_eq!((round.repair, round.granted), (Repair::Fixed, 510 - 480));
}

#[test]
fn a_cheap_fix_keeps_the_budget_and_a_failed_check_names_the_missing_timeout() {
    let mut session = asked("hang seats", &[SAFE]);
    play(&mut session, &[Command::Check]);
    assert_eq!(session.budget(), Some(480));
    assert!(session.rejection().unwrap().ends_with("no timeout in shop.buy."));
}

#[test]
fn idle_cores_pay_for_a_fix_and_each_mended_slo_is_compared() {
    let mut session = asked("slos", &[("machines = 4", "cores = 24")]);
    let missed = session.answer().unwrap().truths.len();
    play(&mut session, &[Command::ShowFix]);
    assert!(session.solution().unwrap().changes[0].starts_with("shop: 2 instances of 1 core"));
    assert!(missed > 1 && session.comparison().unwrap().figures.len() == missed + 1);
}

#[test]
fn a_reload_keeps_question_phase_and_guess() {
    let start = tickets(&[]);
    let mut session = resume(&start, "", Progress::default());
    for command in [
        Command::Guess("none".into()),
        Command::Reveal,
        Command::BeginFix,
        Command::Check,
        Command::ShowFix,
    ] {
        play(&mut session, &[command]);
        let mut reloaded = resume(&start, "", session.progress().clone());
        play(&mut reloaded, &[Command::Guess(session.answer().unwrap().truths[0].clone())]);
        assert_eq!(
            (reloaded.progress(), reloaded.question(), reloaded.rejection()),
            (session.progress(), session.question(), session.rejection())
        );
    }
    assert_eq!((session.phase(), session.progress().score()), (Some(Phase::Done), (0, 2)));
}

#[test]
fn an_overload_that_is_left_does_not_answer_the_later_questions() {
    let start = tickets(&[("machines = 4", "threads = 1"), ("\"work 4ms\"", "\"work 20ms\"")]);
    let (mut session, mut loads) = (resume(&start, "", Progress::default()), Vec::new());
    while let Some(question) = session.question() {
        loads.push(question.load < 1.0);
        guess_first(&mut session);
        play(&mut session, &[Command::Next]);
    }
    assert_eq!(loads, [false, false, true, true, true]);
    let causes = Vec::from_iter(
        session.progress().rounds[2..].iter().filter_map(|round| round.causes.first()),
    );
    assert!(
        causes.len() >= 2 && (1..causes.len()).all(|nth| !causes[..nth].contains(&causes[nth]))
    );
    assert!(session.progress().slos.iter().any(|slo| !slo.is_met));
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

/// Three light problems with their model solutions, or with `DIVES=all` every one.
fn problems() -> impl Iterator<Item = (Rc<Problem>, String)> {
    let wants_all = env::var("DIVES").is_ok_and(|dives| dives == "all");
    let all = fs::read_dir(format!("{CHAPTER}/problems")).unwrap().map(|file| {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        let solution = text.lines().find_map(|line| line.strip_prefix("solution = ")).unwrap();
        (
            Rc::new(Problem::read(&text).unwrap()),
            shipped("designs/solutions", solution.trim_matches('"')),
        )
    });
    all.filter(move |(problem, _)| {
        wants_all || ["payments", "crawler", "video"].contains(&&*problem.key)
    })
}

#[test]
fn the_shown_fixes_solve_a_problem_and_blind_guesses_do_not() {
    let (mut hits, mut questions) = ([0; 5], 0);
    for (problem, solution) in problems() {
        for (text, is_sound) in [(problem.design.write(), false), (solution.clone(), true)] {
            let mut session = resume(&(problem.clone(), text), &solution, Progress::default());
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
                play(&mut session, &[Command::ShowFix, Command::Next]);
            }
            let Progress { rounds, slos, .. } = session.progress();
            assert!((3..=QUESTIONS_MAX).contains(&rounds.len()), "{rounds:?}");
            assert_eq!(rounds[0].repair, if is_sound { Repair::NotNeeded } else { Repair::Shown });
            assert!(slos.iter().all(|slo| slo.is_met), "{slos:?}");
            questions += rounds.len();
        }
    }
    assert!(hits.iter().all(|hits| 5 * hits < 3 * questions), "{hits:?} of {questions}");
}

#[test]
fn trade_offs_name_only_what_a_flow_reaches() {
    let patterns = |edits| {
        let all = trade_offs(&Design::read(&tickets(edits).1).unwrap());
        assert!(all.iter().all(|said| said.words.starts_with("I ") && said.words.ends_with('.')));
        Vec::from_iter(all.iter().map(|said| said.pattern))
    };
    assert_eq!(
        patterns(&[("[parts]", "[parts]\nidle = { kind = 'queue', batch = 9 }")]),
        ["redundancy", "single point of failure"]
    );
    assert_eq!(
        patterns(&[SAFE, REPLICA, TIMEOUT]),
        [
            "conditional write",
            "idempotency key",
            "redundancy",
            "synchronous replication",
            "timeout"
        ]
    );
}
