use super::*;
use crate::api::{Access, Use};
use crate::problem::shipped;
use crate::report::Report;
use serde_json::Value;

/// An attempt as it was released. Never change it.
const SAMPLE: &str = include_str!("format-1.json");

fn shortener() -> Problem {
    shipped::format_1("short-links")
}

fn assert_kept(old: &Value, new: &Value) {
    match old {
        Value::Object(fields) => {
            fields.iter().for_each(|(name, value)| assert_kept(value, &new[name]))
        }
        Value::Array(items) => {
            items.iter().enumerate().for_each(|(nth, item)| assert_kept(item, &new[nth]))
        }
        _ => assert_eq!(old, new),
    }
}

#[test]
fn format_1_keeps_every_field() {
    assert_kept(&SAMPLE.parse().unwrap(), &Attempt::read(SAMPLE).unwrap().write().parse().unwrap());
}

#[test]
fn an_attempt_keeps_its_format_and_a_new_one_has_the_latest() {
    let stored = |attempt: Attempt| Attempt::read(&attempt.for_link().write()).unwrap().format();
    assert_eq!([Attempt::read(r#"{"format":2}"#).unwrap(), Attempt::default()].map(stored), [2, 4]);
}

#[test]
fn a_damaged_or_newer_text_is_refused() {
    for text in ["", "{}", "null", &SAMPLE[..200], &"[".repeat(60_000), r#"{"format":1,"step":7}"#]
    {
        assert_eq!(Attempt::read(text), Err("its text is damaged"));
    }
    assert!(Attempt::read(r#"{"format":5}"#).unwrap_err().contains("newer"));
}

#[test]
fn the_results_do_not_depend_on_the_order_of_the_problem() {
    let (mut problem, attempt) = (shortener(), Attempt::read(SAMPLE).unwrap());
    for _ in 0..2 {
        let results = Report::new(&problem, &attempt).sections.map(|section| section.result);
        assert_eq!(
            results,
            [
                "2 of 6 found",
                "2 of 3 right",
                "2 of 3 right",
                "1 of 1 launch-day SLOs, with help",
                "1 of 2 points"
            ]
        );
        problem.questions.reverse();
        problem.entities.reverse();
    }
}

#[test]
fn a_weakness_that_was_left_stands_beside_the_slos() {
    for (repair, is_left) in [("shown", false), ("open", true), ("none-known", true)] {
        let text = SAMPLE.replace(r#""repair": "shown""#, &format!(r#""repair": "{repair}""#));
        let report = Report::new(&shortener(), &Attempt::read(&text).unwrap());
        assert_eq!(report.sections[3].note.contains("left 1 weakness unfixed"), is_left);
    }
}

#[test]
fn only_what_was_asked_is_known() {
    let (problem, attempt) = (shortener(), Attempt::read(SAMPLE).unwrap());
    let known = attempt.requirements(&problem);
    assert_eq!((known.questions_left(), known.missed().count(), known.budget()), (4, 4, Some(480)));
    assert!(!known.notes().concat().contains("p99"));
    assert_eq!(Attempt::default().requirements(&problem).budget(), None);
}

#[test]
fn a_good_question_that_reveals_nothing_is_free() {
    let problem = shortener();
    let left =
        |key: &str| Requirements { problem: &problem, keys: &[key.to_owned()] }.questions_left();
    assert_eq!(["aliases", "database", "scale"].map(left), [6, 5, 5]);
}

#[test]
fn a_link_gives_the_same_report_which_names_help_and_overtime() {
    let markdown = |attempt| {
        Report::new(&shortener(), attempt).markdown(None, |slug| Some(("Lab", slug.to_owned())))
    };
    let attempt = Attempt::read(SAMPLE).unwrap();
    let (text, sent) = (markdown(&attempt), attempt.for_link());
    assert_eq!(markdown(&sent), text);
    for component in [
        "1:40 over",
        "- ½ The primary",
        "Not asked: “How fast must a redirect be?”",
        "repaired",
        "given first design",
        "supplied 1 fix",
        "\\<db\\>",
        "revisit\n\n- [Lab](<failover>)",
    ] {
        assert!(text.contains(component), "{component} in {text}");
    }
}

#[test]
fn the_quiz_of_format_1_accepts_a_defensible_call() {
    let feed = shipped::format_1("feed");
    let fits = |problem: &Problem, reads: &str, writes: &str| {
        let call = &problem.calls[0];
        let uses = Access::ALL.into_iter().zip([reads, writes]).flat_map(|(access, keys)| {
            keys.split(' ').map(move |key| Use(call.flow.clone(), access, key.to_owned()))
        });
        Choices { uses: uses.collect(), ..Choices::default() }.fits(
            problem,
            call,
            &problem.design.flows[0],
        )
    };
    assert!(fits(&shortener(), "link clicks", "clicks"));
    assert!(!fits(&shortener(), "link", "") && !fits(&shortener(), "link", "link clicks"));
    assert_eq!(["feed", "post", ""].map(|reads| fits(&feed, reads, "")), [true, true, false]);
}
