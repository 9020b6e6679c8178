//! Every choice of *Fix it* is played and judged. Each lab's `fix.txt` pins what the learner reads.

use crate::runner::folder_of;
use lab_kit::Entry;
use lab_kit::examination::Examination;
use lab_kit::fix::{Explanation, Form};
use lab_kit::guide::Assignment;
use std::fs;
use std::task::{Context, Poll, Waker};

tests! {
    lab_with_steps: golden_every_choice_has_its_verdict_and_an_explanation_that_fits;
    lab_with_steps: code_notes_challenges_and_labs_that_a_choice_names_exist;
    lab_with_steps: the_lesson_has_the_place_that_follows_the_proof;
    all_labs: neither_place_nor_length_tells_the_right_choice;
    "one-seat": a_task_is_solved_by_a_choice_and_by_nothing_else;
    "transport": only_the_rule_that_saved_the_run_solves_a_task;
    lab_with_steps: a_right_choice_is_right_on_the_run_that_the_front_page_opens;
    "hash-ring": a_search_keeps_a_value_that_was_changed_by_hand;
}

fn golden_every_choice_has_its_verdict_and_an_explanation_that_fits(entry: &'static Entry) {
    lab_kit::testing::fix::assert_choices(entry, &folder_of(entry).join("fix.txt"));
}

fn code_notes_challenges_and_labs_that_a_choice_names_exist(entry: &'static Entry) {
    let code = fs::read_to_string(folder_of(entry).join("code.md")).unwrap_or_default();
    for note in entry.fix.choices.iter().filter_map(|choice| choice.code_note) {
        assert!((1..=code.matches("\n## ").count()).contains(&note.into()), "note {note}");
    }
    let listed = entry.listed_challenges(0).count();
    assert_eq!(listed + entry.practice.unlisted.len(), entry.guide.challenges.len());
    assert!(listed >= 2);
    if let lab_kit::fix::Judge::Proof(proof) = entry.fix.judge {
        assert!(proof.unavoidable.iter().all(|slug| labs::listed(slug).is_some()));
    }
}

fn the_lesson_has_the_place_that_follows_the_proof(entry: &'static Entry) {
    let (place, sections) = (entry.fix.lesson_at, lab_kit::article::sections(entry));
    let blocks = sections
        .iter()
        .flat_map(|it| ["h3", "p", "li"].map(|name| it.all(name)).into_iter().flatten());
    let count = blocks.filter(|it| it.all("p").is_empty() && it.text().contains(place)).count();
    assert!(!place.is_empty() && count == 1, "“{place}” stands {count} times in the lesson");
}

/// A learner who always guesses in one way does little better than by chance.
fn neither_place_nor_length_tells_the_right_choice() {
    let labs = Vec::from_iter(
        labs::entries().filter(|it| it.steps().is_some() && it.fix.form != Form::Rule),
    );
    let is_right =
        |choice: &lab_kit::fix::Choice| matches!(choice.explanation, Explanation::Costs(_));
    let (mut chance, mut hits) = (0.0, [0.0; 5]);
    for choices in labs.iter().map(|entry| entry.fix.choices) {
        chance += choices.iter().filter(|it| is_right(it)).count() as f64 / choices.len() as f64;
        let (longest, shortest) = (
            choices.iter().max_by_key(|it| it.text.len()),
            choices.iter().min_by_key(|it| it.text.len()),
        );
        for (hits, guess) in hits.iter_mut().zip([
            choices.first(),
            choices.get(1),
            choices.last(),
            longest,
            shortest,
        ]) {
            *hits += f64::from(u8::from(guess.is_some_and(is_right)));
        }
    }
    note!(
        "first, second, last, longest, shortest: {hits:?} of {}; by chance {chance:.1}",
        labs.len()
    );
    assert!(hits.iter().all(|hits| *hits < chance * 1.4), "{hits:?}, by chance {chance:.1}");
}

fn a_task_is_solved_by_a_choice_and_by_nothing_else() {
    let entry = labs::find("one-seat").unwrap();
    let task = Assignment::read(entry, &Assignment::set_choices(entry).unwrap().code).unwrap();
    let judge = |scene: &str| task.judge(entry, &entry.begin(scene).unwrap()).unwrap();
    assert!(judge("buy&guard=only-if-free").is_solved());
    let tempting = judge("buy&guard=token-on-write");
    assert!(!tempting.is_solved() && tempting.violated_rule.is_none(), "{tempting:?}");
    for scene in ["buy", "buy&lock=row", "buy&guard=only-if-free&pause=1"] {
        assert!(judge(scene).violated_rule.is_some(), "{scene}");
    }
    assert!(Assignment::read(entry, &task.code[..task.code.len() - 30]).is_err());
}

fn only_the_rule_that_saved_the_run_solves_a_task() {
    let entry = labs::find("transport").unwrap();
    let task = Assignment::set_choices(entry).unwrap();
    let solves = |scene: &str| task.judge(entry, &entry.begin(scene).unwrap()).unwrap().is_solved();
    assert!(solves("send&mistake=no-resend") && !solves("send&mistake=no-data-timeout"));
}

fn a_right_choice_is_right_on_the_run_that_the_front_page_opens(entry: &'static Entry) {
    for role in entry.card.roles {
        let lab_kit::Role::Shortcut(_, query) = role else { continue };
        if query.contains("tab=") || query.contains("real=") {
            continue;
        }
        let right =
            entry.fix.choices.iter().position(|it| matches!(it.explanation, Explanation::Costs(_)));
        let params = entry.fix.with_choice(entry, &entry.begin(&query[1..]).unwrap().params, right);
        let mut examination = examine(entry, &params);
        while examination.advance() {}
        let report = examination.report();
        assert!(report.standing.is_sound(), "{}", report.headline);
    }
}

fn examine(entry: &'static Entry, params: &[i64]) -> Examination {
    let begin = std::pin::pin!(Examination::begin(entry, params, None));
    let Poll::Ready(Ok(examination)) = begin.poll(&mut Context::from_waker(Waker::noop())) else {
        panic!("all code is here");
    };
    examination
}

fn a_search_keeps_a_value_that_was_changed_by_hand() {
    let entry = labs::find("hash-ring").unwrap();
    let params = entry.begin("by-hand&shards=5&replicas=2").unwrap().params;
    let report = examine(entry, &params).report();
    assert!(report.headline.starts_with("No bug found"), "{}", report.headline);
    assert!(
        report.order.unwrap().link.contains("shards=5") && report.scope.contains("shards: 5"),
        "{}",
        report.scope
    );
}
