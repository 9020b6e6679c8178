//! A verdict's scope names what a lab declares.

use kernel::Budgets;
use kernel::sweep::{Axis, Dial, Plan};
use lab_kit::Entry;
use lab_kit::check::findings::Order;
use lab_kit::check::scope::{Scope, budgets, default_limits, read_limits};
use lab_kit::check::{FaultParam, PresetBudgets, Unsearched};

tests! {
    each_lab: every_lab_declares_its_size_and_each_of_its_budgets;
    searched_lab: an_ignored_choice_changes_no_search_and_is_not_listed;
    "websocket": budgets_with_the_same_first_word_have_different_names;
    "two-phase-commit": many_runs_name_swept_mistakes_and_faults_from_params_and_rates;
}

fn every_lab_declares_its_size_and_each_of_its_budgets(entry: &'static Entry) {
    let (slug, coverage) = (entry.card.slug, entry.check.coverage);
    let mut declared: Vec<_> = coverage.budgets.iter().map(|it| it.label).collect();
    let mut labels: Vec<_> = entry.allowances.iter().map(|it| it.label).collect();
    declared.sort_unstable();
    labels.sort_unstable();
    assert_eq!(declared, labels, "{slug}");
    assert!(!coverage.size.is_empty(), "{slug}");
    for key in coverage.size.iter().chain(coverage.fault_params.iter().map(|it| &it.param)) {
        assert!(entry.params.iter().any(|param| param.key == *key), "{slug}: {key}");
    }
    for FaultParam { budget: label, .. } in
        coverage.fault_params.iter().filter(|it| !it.budget.is_empty())
    {
        assert!(budgets(entry).iter().any(|it| it.label == *label), "{slug}: {label}");
    }
    for PresetBudgets { preset: key, budgets: text } in coverage.preset_budgets {
        assert!(entry.presets.iter().any(|preset| preset.key == *key), "{slug}: {key}");
        assert_eq!(read_limits(entry, Budgets::default(), text).err(), None, "{slug}");
    }
}

fn an_ignored_choice_changes_no_search_and_is_not_listed(entry: &'static Entry) {
    for Unsearched { param: key, under: setting } in entry.check.unsearched {
        let param = entry.params.iter().find(|param| param.key == *key).expect("the lab has it");
        let searches = (0..=param.range.bounds().1).map(|value| {
            let scene = format!("{key}={}&{setting}", param.write(value));
            let run = entry.run(scene.trim_end_matches('&')).unwrap();
            let (params, link) = (&run.recipe().params, kernel::link::write(entry.params, &run));
            let limits = default_limits(entry, params, entry.check.small, None);
            let settings = Scope::of_search(entry, params, entry.check.small, &limits, 0).settings;
            let order = Order { limits, go_on: true, ..Order::new(entry.card.slug, link) };
            let count = crate::searches::finished(entry, &order, true).unwrap().count;
            (count.distinct, count.generated, settings)
        });
        let searches: Vec<_> = searches.collect();
        assert!(searches.iter().all(|search| *search == searches[0]), "{key}: {searches:?}");
    }
}

fn budgets_with_the_same_first_word_have_different_names() {
    let all = budgets(labs::find("websocket").unwrap());
    let names: Vec<_> = all.iter().map(|it| &it.name).collect();
    assert_eq!(names, ["texts", "texts-from-the-page", "disconnects"]);
}

fn many_runs_name_swept_mistakes_and_faults_from_params_and_rates() {
    let entry = labs::find("two-phase-commit").unwrap();
    let axis = |key, values| Axis { dial: Dial::find(entry.params, key).unwrap(), values };
    let axes = vec![axis("protocol", vec![1, 0]), axis("mishap-every", vec![0, 2_000_000])];
    let plan =
        Plan::new(entry.begin("loss=100").unwrap(), entry.measure.length, axes, 1, true).unwrap();
    let scope = Scope::of_runs(entry, &plan, None);
    assert_eq!(scope.mistakes.iter().map(|it| it.setting).collect::<Vec<_>>(), ["protocol=none"]);
    assert!(scope.settings.contains(&"protocol: two-phase commit, none".to_owned()), "{scope:?}");
    assert!(!scope.settings.contains(&"mistake: none".to_owned()), "{scope:?}");
    assert!(scope.faults[0].contains(": 100"), "{scope:?}");
    assert_eq!(scope.faults[1..], ["mean time between faults: 0 to 2 s"]);
    assert_eq!(scope.not_tried, ["duplicated messages at random"]);
}
