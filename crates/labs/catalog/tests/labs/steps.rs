//! The steps of *Play*: each request ends in a sentence, and the fault keeps the run and changes that sentence.

use kernel::{Kind, Run, Time, UserAction, Verdict, link};
use lab_kit::Entry;
use lab_kit::play::{Outcome, Play};
use lab_kit::testing::play::{self, VALUES};

tests! {
    each_lab: every_lab_but_an_editor_has_the_steps;
    lab_with_steps: no_request_comes_by_itself_and_the_script_is_one_press_away;
    lab_with_steps: the_sentence_names_the_value_of_the_user_and_no_invariant_is_violated;
    lab_with_steps: the_fault_keeps_the_run_and_a_link_has_its_sentence;
    lab_with_steps: any_presses_under_any_parameters_end_in_a_true_sentence;
    lab_with_steps: sentence_log_and_picture_have_the_value_of_the_user;
    lab_with_steps: a_limit_names_itself;
    lab_with_steps: a_changed_parameter_replays_each_press;
    lab_with_steps: a_run_by_hand_is_a_whole_run;
}

/// The labs that open on a setting that allows an anomaly, because that is their subject.
const OPEN_TO_ANOMALIES: [&str; 1] = ["isolation"];

/// A user of a lab's steps.
struct User {
    entry: &'static Entry,
    steps: &'static Play,
    run: Run,
}

impl User {
    fn of(entry: &'static Entry, scene: &str) -> Option<User> {
        Some(User { entry, steps: entry.steps()?, run: entry.run(scene).ok()? })
    }

    /// The actions of the first step that are possible now, with this value in each field that takes it.
    fn requests(&self, value: &str) -> Vec<String> {
        let buttons =
            self.entry.ordinary_actions(self.run.machine()).into_iter().flatten().map(|it| it.text);
        let own = self.steps.fields.iter().flat_map(|field| {
            field.buttons.iter().map(|it| it.1(value).or_else(|_| it.1(field.example)).unwrap())
        });
        buttons.chain(own).collect()
    }

    fn finish(&mut self) -> Outcome {
        self.steps.finish(self.entry, &mut self.run);
        let link = link::write(self.entry.params, &self.run);
        let outcome = (self.steps.outcome)(self.run.machine())
            .unwrap_or_else(|| panic!("no sentence: {link}"));
        assert!(outcome.is_final && outcome.text.ends_with('.'), "{outcome:?}: {link}");
        note!("{}: {}", self.entry.card.slug, outcome.text);
        outcome
    }

    fn request(&mut self, action: &str) -> Outcome {
        note!("{} > {action}", self.entry.card.slug);
        self.run.take(UserAction::Say(action.into())).expect(action);
        self.finish()
    }

    fn break_it(&mut self) -> Option<Outcome> {
        let fault = self.entry.fault(self.run.machine())?;
        note!("{} > {}", self.entry.card.slug, fault.label);
        fault.take(&mut self.run).expect(&fault.label);
        Some(self.finish())
    }
}

fn every_lab_but_an_editor_has_the_steps(entry: &'static Entry) {
    assert_eq!(entry.steps().is_some(), entry.input.document.is_none());
}

fn no_request_comes_by_itself_and_the_script_is_one_press_away(entry: &'static Entry) {
    let User { steps, mut run, .. } = User::of(entry, entry.play.preset).unwrap();
    assert!(run.recipe().inputs.is_empty());
    for _ in 0..500 {
        assert!(entry.waits_for_user(run.machine()));
        assert_eq!((steps.outcome)(run.machine()), None);
        run.step();
    }
    if let Some(script) = steps.script {
        let run = entry.run(script).unwrap();
        assert!(!entry.waits_for_user(run.machine()) || !run.recipe().inputs.is_empty());
    }
}

fn the_sentence_names_the_value_of_the_user_and_no_invariant_is_violated(entry: &'static Entry) {
    let mut user = User::of(entry, entry.play.preset).unwrap();
    for field in user.steps.fields {
        for (button, action) in field.buttons {
            assert!(
                action(field.example).is_ok() && action(&"9".repeat(5_000)).is_err(),
                "{button}"
            );
            for value in [field.example].into_iter().chain(VALUES) {
                match action(value) {
                    Ok(action) if user.run.machine().resolve(&action).is_err() => {
                        assert!(
                            (user.steps.refusal)(user.run.machine(), &action).is_some(),
                            "{action}"
                        );
                    }
                    Ok(action) => {
                        let text = user.request(&action).text.to_lowercase();
                        assert!(text.contains(&value.to_lowercase()), "{button} {value}: {text}");
                    }
                    Err(why) => assert!(why.ends_with('.'), "{why}"),
                }
            }
        }
    }
    for (law, verdict) in user.run.laws().iter().zip(user.run.verdicts()) {
        let is_violated = law.kind == Kind::Always && matches!(verdict, Verdict::Broken(_));
        assert!(!is_violated || OPEN_TO_ANOMALIES.contains(&entry.card.slug), "{}", law.name);
    }
}

fn the_fault_keeps_the_run_and_a_link_has_its_sentence(entry: &'static Entry) {
    let start = User::of(entry, entry.play.preset).unwrap();
    assert!(entry.fault(start.run.machine()).is_some());
    for request in start.requests("ä <b>&=%41") {
        let mut user = User::of(entry, entry.play.preset).unwrap();
        let used = user.request(&request);
        let before = user.run.recipe().inputs.clone();
        let broken = user.break_it().expect("the fault is possible after one request");
        assert!(
            user.run.recipe().inputs.starts_with(&before) && broken.text != used.text,
            "{broken:?}"
        );

        let shared =
            link::read(entry.params, entry.version, &link::write(entry.params, &user.run)).unwrap();
        let mut reader = entry.start(shared.recipe).unwrap();
        reader.advance(Time::END, shared.playhead.step);
        assert_eq!((user.steps.outcome)(reader.machine()), Some(broken));
    }
}

fn verdicts(failures: Vec<String>) -> Vec<Result<(), String>> {
    play::examples(failures).into_iter().map(Err).collect()
}

fn any_presses_under_any_parameters_end_in_a_true_sentence(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    let (failures, transcripts) = play::sentences(entry);
    note!("{}", transcripts.join("\n"));
    verdicts(failures)
}

fn sentence_log_and_picture_have_the_value_of_the_user(
    entry: &'static Entry,
) -> Vec<Result<(), String>> {
    verdicts(play::values(entry))
}

fn a_limit_names_itself(entry: &'static Entry) -> Vec<Result<(), String>> {
    verdicts(play::limits(entry))
}

fn a_changed_parameter_replays_each_press(entry: &'static Entry) -> Vec<Result<(), String>> {
    verdicts(play::changed_parameters(entry))
}

fn a_run_by_hand_is_a_whole_run(entry: &'static Entry) -> Vec<Result<(), String>> {
    let mut recipe = entry.begin(entry.play.preset).unwrap();
    if entry.is_by_hand(&recipe.params) {
        entry.leave_by_hand(&mut recipe);
        let run = entry.start(recipe).unwrap();
        assert!(run.machine().next_due().is_some(), "many runs would have nothing to measure");
    }
    verdicts(play::whole_run(entry))
}
