//! A learner leaves a lab with the words of the field.

use crate::terms::has;
use lab_kit::Entry;
use lab_kit::fix::Explanation::{Costs, Misses, Violates};
use labs::finder;

tests! {
    each_lab: story_or_choices_say_the_key_terms_and_terms_and_search_know_them;
    each_lab: each_variant_is_named_by_its_condition;
}

fn story_or_choices_say_the_key_terms_and_terms_and_search_know_them(entry: &'static Entry) {
    let (guide, mut wrong) = (entry.guide, Vec::new());
    let listed =
        labs::entries().zip(finder::labs()).find(|(lab, _)| lab.card.slug == entry.card.slug);
    assert_eq!(guide.key_terms.split(", ").count(), 5);
    for term in guide.key_terms.split(", ") {
        let choices = entry.fix.choices.iter().flat_map(|choice| {
            let (Violates(_, reason) | Misses(reason) | Costs(reason)) = choice.explanation;
            [choice.text, reason]
        });
        let mut story =
            guide.story.iter().map(|stop| stop.say).chain([guide.ending]).chain(choices);
        let is_found = match &listed {
            Some((_, searched)) => searched.matches(term),
            None => lab_template::SEARCH_WORDS[0].1.contains(term),
        };
        let places = [
            (
                "story, and Fix it too,",
                story.any(|text| has(text, term) || has(text, &format!("{term}s"))),
            ),
            ("list of terms", labs::terms::find(term).is_some()),
            ("search", is_found),
        ];
        let lacking = places.into_iter().filter(|(_, is_there)| !is_there);
        wrong.extend(lacking.map(|(place, _)| format!("the {place} lacks “{term}”")));
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

/// The headline of *Check* is “Not with a replica. Without a replica, it can happen.”
fn each_variant_is_named_by_its_condition(entry: &'static Entry) {
    const FIRST_WORDS: &str =
        "After As At Before By From If In On Over Under When While With Without";
    let fixes = entry.questions.check.iter().flat_map(|question| question.fixes);
    for name in fixes.flat_map(|fix| fix.variants) {
        let is_condition = FIRST_WORDS.split(' ').any(|word| name.split(' ').next() == Some(word));
        assert!(is_condition && !name.ends_with("the rule"), "“{name}” names no condition");
    }
}
