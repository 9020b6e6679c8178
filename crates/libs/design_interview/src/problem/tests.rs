//! The shipped problems, and the mistakes of a file.

use super::*;
use std::fs;

const SHORT_LINKS: &str = include_str!("../../../../chapters/whiteboard/problems/short-links.toml");

#[test]
fn each_shipped_problem_has_choices_to_make_and_short_sentences() {
    for file in fs::read_dir("../../chapters/whiteboard/problems").unwrap() {
        let path = file.unwrap().path();
        let Problem { key, questions, entities, calls, .. } =
            Problem::read(&fs::read_to_string(&path).unwrap())
                .unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        let idle = questions.iter().filter(|question| question.reveals.is_empty()).count();
        assert!((7..=9).contains(&questions.len()) && (2..=3).contains(&idle), "{key}");
        assert!(questions.iter().filter(|question| question.is_optional).count() < idle, "{key}");
        assert!(
            entities.iter().any(|entity| entity.data.is_empty() && !entity.is_optional),
            "{key}"
        );
        assert!(calls.iter().flat_map(|call| &call.load).any(|load| load.stores > 0.0), "{key}");
        let texts = questions.iter().map(|question| &question.answer);
        let texts = texts.chain(entities.iter().map(|entity| &entity.why));
        for sentence in texts.flat_map(|text| text.split(". ")) {
            assert!(sentence.split(' ').count() <= 20, "{key}: {sentence}");
        }
    }
}

#[test]
fn an_answer_becomes_notes_with_the_labels_of_the_board() {
    let problem = Problem::read(SHORT_LINKS).unwrap();
    let failures = problem.questions.last().unwrap();
    assert_eq!(failures.reveals, [Reveal::Faults, Reveal::Slo(Goal::Answered)]);
    assert_eq!(
        failures.notes,
        ["One instance of each service dies for 5 s", "Availability ≥ 99 %"]
    );
    let clicks = problem.calls[0].load.as_ref().unwrap();
    assert_eq!(problem.scale.peak_rate(clicks).round(), 2_083.0);
    assert_eq!(problem.scale.retention(), "5 years");
}

#[test]
fn a_mistake_names_its_key_and_its_cause() {
    for (from, to, message) in [
        ("[challenge]", "[task]", "needs the table “challenge”"),
        ("[scale]", "[size]", "“short-links” needs “scale”"),
        ("prompt =", "promt =", "Did you mean “prompt”?"),
        ("peak = 3", "peak = 0", "“peak” must be a number above 0"),
        (
            "code-length = 7",
            "code-length = 70",
            "“code-length” must be a whole number from 1 to 10",
        ),
        ("one-in = 1", "one-in = 10", "208.3 requests a second, but “open” has 2,000"),
        ("load = { noun = \"clicks\"", "# ", "“open” needs “load”"),
        ("[api.open]", "[api.opne]", "There is no flow “opne”"),
        ("data = \"clicks\"", "", "exactly one entity with the data “clicks”"),
        ("p99 = \"250ms\"", "p99 = \"50ms\"", "“answer” must state “50 ms”, for “p99 open”"),
        ("cost = 480", "cost = 48", "must state “$48”"),
        ("users = 10_000_000", "users = 9_900_000", "must state “9.9 million”"),
        ("[\"p99 open\"]", "[\"p99 create\"]", "There is no requirement “p99 create”"),
        ("[\"cost\"]", "[]", "exactly one question that reveals “cost”"),
        ("[\"cost\"]", "[\"cost\", \"lost\"]", "exactly one question that reveals “lost”"),
        ("[questions.budget]", "[questions.budget]\noptional = true", "cannot be optional"),
        ("note = \"One link", "# ", "“skew” needs “note”"),
    ] {
        let mistake = Problem::read(&SHORT_LINKS.replace(from, to)).unwrap_err();
        assert!(mistake.message.contains(message), "{to}: {mistake}");
    }
    let text = SHORT_LINKS.replace("peak = 3", "peak = 0");
    let line = Problem::read(&text).unwrap_err().line.unwrap();
    assert_eq!(text.lines().nth(line as usize - 1), Some("peak = 0"));
}
