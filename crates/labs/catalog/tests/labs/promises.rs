//! What presets, lessons and *Break it* promise is what the stage shows.

use kernel::{FaultRates, Kind, Recipe, Run, Span, Time, UserAction, Verdict};

use lab_kit::Entry;

tests! {
    each_lab: break_it_can_be_pressed_throughout_every_opening_and_again;
    "two-phase-commit": a_search_reports_blocking_and_breaks_no_law;
    "textbook-two-phase-commit": the_textbook_run_is_over_with_its_last_change;
    "threads": threads_list_the_laws_of_their_program_and_hide_none_that_breaks;
    all_labs: presets_show_their_point_soon;
    all_labs: what_is_stuck_has_a_warning_until_it_ends;
    all_labs: a_law_that_is_not_listed_neither_breaks_nor_occurs;
}

fn run(entry: &Entry, recipe: Recipe) -> Run {
    Run::new(entry.machine(&recipe, None).expect("a preset builds"), recipe)
}

fn preset(slug: &str, key: &str) -> (&'static Entry, Run) {
    let entry = labs::find(slug).expect(slug);
    let preset = entry.presets.iter().find(|preset| preset.key == key).expect(key);
    (entry, run(entry, entry.recipe(preset)))
}

/// The laws that were broken, and the situations that were seen.
fn happened(run: &Run) -> Vec<&'static str> {
    let laws = run.laws().into_iter().zip(run.verdicts());
    let laws = laws.filter(|(_, it)| matches!(it, Verdict::Broken(_) | Verdict::Seen(_)));
    laws.map(|(law, _)| law.name).collect()
}

fn presets_show_their_point_soon() {
    for (slug, key, ms, law) in [
        ("blocking-queue", "full-queue", 7_000, "A buffer is full"),
        ("blocking-queue", "full-queue", 7_000, "A producer waits"),
        ("threads", "two-locks-crossed", 5_000, "No deadlock occurs"),
        ("threads", "five-philosophers", 5_000, "No deadlock occurs"),
        ("two-phase-commit", "no-protocol", 600, "No order is both committed and aborted"),
        ("saga", "refused-for-nothing", 400, "A dish or rider is gone, then back"),
        ("two-phase-commit", "two-phase", 400, "An order is committed everywhere"),
        ("two-phase-commit", "two-phase", 1_000, "An order is aborted by a timeout"),
        ("commit-race", "cut-off", 1_000, "Three-phase commit: no order ends half done"),
    ] {
        let (_, mut run) = preset(slug, key);
        run.advance(Time::ZERO + Span::millis(ms), 1_000);
        assert!(happened(&run).contains(&law), "{slug}, {key}: {law}: {:?}", happened(&run));
    }
}

fn break_it_can_be_pressed_throughout_every_opening_and_again(entry: &'static Entry) {
    let slug = entry.card.slug;
    let mut run = run(entry, entry.recipe(&entry.presets[0]));
    for step in 0..100 {
        let action = entry.fault_action(run.machine());
        let is_taken = action.is_some_and(|action| run.machine().resolve(&action).is_ok());
        assert!(is_taken, "{slug} at step {step}");
        run.step();
    }
    // After one press no thread of the queue can ever run again.
    for press in 0..if slug == "blocking-queue" { 1 } else { 2 } {
        let action = entry.fault_action(run.machine()).unwrap_or_else(|| panic!("{slug}: {press}"));
        run.take(UserAction::Say(action.into())).unwrap_or_else(|why| panic!("{slug}: {why}"));
    }
}

fn what_is_stuck_has_a_warning_until_it_ends() {
    for (slug, key, steps, words, fix) in [
        ("two-phase-commit", "blocked", 30, "Blocked: 2 locks", "restart 0"),
        ("three-phase-commit", "known-to-be-up", 30, "Blocked: 1 lock", "rejoin 2"),
        ("commit-race", "cut-off", 50, "Blocked: 1 lock", "rejoin 2"),
        ("two-phase-commit", "no-protocol", 10, "Order 1 is half done", "restart 2"),
        ("saga", "forgetful", 10, "Order 1 is half done", "restart 0"),
        ("threads", "starvation", 20, "t2 starves", "crash:0"),
    ] {
        let (entry, mut run) = preset(slug, key);
        let warning =
            |run: &Run| run.laws().iter().find_map(|law| entry.warning(run.machine(), law.name));
        run.advance(Time::END, steps);
        assert!(warning(&run).is_some_and(|it| it.contains(words)), "{slug}: {:?}", warning(&run));
        run.take(UserAction::Say(fix.into())).expect(fix);
        assert_eq!(warning(&run), None, "{slug}");
    }
}

fn a_search_reports_blocking_and_breaks_no_law() {
    use lab_kit::check::findings::{From, Order};
    use labs::search::headline;
    let (entry, mut run) = preset("two-phase-commit", "blocked");
    // The coordinator crashes at step 11, and the search may crash no server.
    for (step, is_blocked) in [(10, false), (11, true)] {
        run.advance(Time::END, step - run.playhead().step);
        let order = Order::new(entry.card.slug, kernel::link::write(entry.params, &run));
        let mut job =
            labs::search::begin(&Order { from: From::Playhead, ..order }, None).expect("a run");
        while job.advance(1_000) {}
        let said = headline(entry, &job.laws(), &job.findings(0));
        assert!(said.contains("No property can be violated."), "{said}");
        assert_eq!(said.contains("can be blocked"), is_blocked, "{said}");
    }
}

fn a_law_that_is_not_listed_neither_breaks_nor_occurs() {
    for (slug, scene) in [
        ("hash-ring", "three-and-a-fourth"),
        ("blog", "shard-down&patience=0"),
        ("index-pages", "always-in-the-middle"),
        ("websocket", "cut-without-cursor&way=long-polling"),
        ("websocket", "cut-with-cursor&way=events"),
        ("chat", "new-number"),
        ("cdn", "stampede&objects=1&mistake=vary"),
        ("cdn", "no-edge"),
    ] {
        let entry = labs::find(slug).expect(slug);
        let mut run = entry.run(scene).expect(scene);
        run.advance(Time::END, 500);
        let is_listed = |law| entry.concerns(run.machine(), law);
        assert!(run.laws().iter().any(|law| !is_listed(law.name)), "{scene} lists every law");
        assert!(happened(&run).into_iter().all(is_listed), "{scene}: {:?}", happened(&run));
    }
}

fn the_textbook_run_is_over_with_its_last_change() {
    let (entry, mut run) = preset("textbook-two-phase-commit", "the-seed-draws");
    for _ in 0..20 {
        assert_eq!(entry.is_over(&run), happened(&run).contains(&"All managers commit"));
        run.step();
    }
    assert!(entry.is_over(&run));
}

fn threads_list_the_laws_of_their_program_and_hide_none_that_breaks() {
    let (entry, table) = preset("threads", "five-philosophers");
    let laws = table.laws().into_iter().filter(|law| law.kind != Kind::Sometimes);
    let listed = laws.map(|law| law.name).filter(|law| entry.concerns(table.machine(), law));
    let expected = ["No deadlock occurs", "No two threads hold the same lock at once"];
    assert_eq!(listed.collect::<Vec<_>>(), expected);
    for (preset, every) in entry.presets.iter().flat_map(|preset| [(preset, 0), (preset, 1)]) {
        let fault_rates =
            FaultRates { random_fault_every: Span::secs(every), ..FaultRates::default() };
        let mut run = run(entry, Recipe { fault_rates, ..entry.recipe(preset) });
        run.advance(Time::END, 500);
        for (law, verdict) in run.laws().into_iter().zip(run.verdicts()) {
            let is_broken = matches!(verdict, Verdict::Broken(_));
            assert!(!is_broken || entry.concerns(run.machine(), law.name), "{}", preset.key);
        }
    }
}
