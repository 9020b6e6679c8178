//! A reader sees a parameter's value in words.

use kernel::{Budgets, Range};
use lab_kit::Entry;
use lab_kit::check::scope::Scope;
use std::collections::BTreeSet;

tests! {
    each_lab: each_value_of_a_choice_has_its_own_words;
    each_lab: words_for_zero_belong_to_numbers_that_can_be_zero;
    "two-phase-commit": a_verdict_names_its_settings_in_words;
}

/// Terms of the field that are spelled as a key is.
const TERMS: [&str; 14] = [
    "anti-entropy",
    "auto-increment",
    "cache-aside",
    "compare-and-swap",
    "multi-probe",
    "no-wait",
    "port-restricted",
    "read-through",
    "refresh-ahead",
    "wait-die",
    "wound-wait",
    "write-around",
    "write-back",
    "write-through",
];

/// So many letters fit into the control of a parameter.
const LETTERS: usize = 30;

fn each_value_of_a_choice_has_its_own_words(entry: &'static Entry) {
    for param in entry.params {
        let Range::Choice(values) = param.range else {
            assert!(param.labels.is_empty(), "{} is no choice", param.key);
            continue;
        };
        assert!([0, values.len()].contains(&param.labels.len()), "{}", param.key);
        let shown: BTreeSet<_> = (0..values.len() as i64).map(|it| param.in_words(it)).collect();
        assert_eq!(shown.len(), values.len(), "{}: {shown:?}", param.key);
        for words in shown {
            let is_code = words.contains('-')
                && words.chars().all(|it| matches!(it, 'a'..='z' | '0'..='9' | '-'))
                && !TERMS.contains(&words.as_str());
            assert!(!is_code, "{}: “{words}” needs `labels`", param.key);
            assert!((1..=LETTERS).contains(&words.chars().count()), "{}: “{words}”", param.key);
        }
    }
}

fn words_for_zero_belong_to_numbers_that_can_be_zero(entry: &'static Entry) {
    for param in entry.params.iter().filter(|param| !param.zero.is_empty()) {
        let key = param.key;
        assert!(matches!(param.range, Range::Linear(0, _)), "{key}");
        assert_eq!(param.setting(0), param.zero);
        assert!(param.setting(1).starts_with(param.label), "{key}");
    }
}

fn a_verdict_names_its_settings_in_words() {
    let entry = labs::find("two-phase-commit").unwrap();
    let params = entry.begin("mistake=hopeful&conflict=refuse&order-every=0").unwrap().params;
    let scope = Scope::of_search(entry, &params, None, &Budgets::default(), 0);
    let mistake = scope.mistakes[0].describe(entry);
    assert!(mistake.ends_with("(mistake: missing vote counts as yes)"), "{mistake}");
    for words in ["locked rows: refuse the order", "orders only by hand"] {
        assert!(scope.settings.iter().any(|it| it == words), "{scope:?}");
    }
}
