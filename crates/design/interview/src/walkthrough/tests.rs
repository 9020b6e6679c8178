use super::*;
use crate::problem::shipped;

fn edited(from: &str, to: &str) -> Result<Walkthrough, String> {
    let text = shipped::file("interviews", "payments");
    assert!(text.contains(from), "{from}");
    Walkthrough::read("payments", &text.replacen(from, to, 1)).map_err(|why| why.to_string())
}

fn read(key: &str) -> Walkthrough {
    Walkthrough::read(key, &shipped::file("interviews", key))
        .unwrap_or_else(|why| panic!("{key}: {why}"))
}

#[test]
fn each_choice_comes_out_as_its_file_says_and_the_last_design_is_the_model_answer() {
    for key in shipped::keys("interviews") {
        assert_eq!(audit(&read(&key), 1).1, [""; 0], "{key}");
    }
}

#[test]
fn neither_a_position_nor_the_longest_text_finds_half_of_the_right_choices() {
    let steps = Vec::from_iter(shipped::keys("interviews").iter().flat_map(|key| read(key).steps));
    let longest = |step: &Step, text: fn(&Choice) -> &String| {
        (0..step.choices.len()).max_by_key(|nth| text(&step.choices[*nth]).len()).unwrap()
    };
    let strategies: [&dyn Fn(&Step) -> usize; 5] = [
        &|_| 0,
        &|_| 1,
        &|step| step.choices.len() - 1,
        &|step| longest(step, |choice| &choice.label),
        &|step| longest(step, |choice| &choice.detail),
    ];
    let hits =
        strategies.map(|choose| steps.iter().filter(|step| choose(step) == step.kept).count());
    assert!(hits.iter().all(|hits| 2 * hits < steps.len()), "{hits:?} of {}", steps.len());
}

#[test]
fn the_audit_finds_a_wrong_verdict_a_missing_figure_and_another_last_design() {
    let mut walkthrough = read("payments");
    walkthrough.steps.truncate(2);
    let step = &mut walkthrough.steps[0];
    step.kept = (step.kept + 1) % step.choices.len();
    walkthrough.steps[1].finding = "`cdn` has {hits cdn}.".to_owned();
    let mistakes = audit(&walkthrough, 1).1.join("\n");
    for words in [
        "four to seven",
        "but is not kept",
        "no figure “hits cdn”",
        "“cdn” is no component",
        "only the model answer has lb",
    ] {
        assert!(mistakes.contains(words), "{words} is not in {mistakes}");
    }
}

#[test]
fn a_mistake_in_a_change_is_named_with_its_line() {
    let mistake = edited("components.db.sync = true", "components.db.snyc = true").unwrap_err();
    assert!(mistake.contains("snyc") && mistake.to_lowercase().contains("line"), "{mistake}");
    assert!(edited("\nkeep = \"", "\nkeep = \"no-").unwrap_err().contains("must name a choice"));
}

#[test]
fn a_change_stays_and_the_faults_and_slos_of_a_step_do_not() {
    let Walkthrough { steps, .. } = read("short-links");
    let (first, second) = (&steps[0], &steps[1]);
    assert_eq!(first.changed_by(&first.choices[first.kept]), ["api", "hot"]);
    assert!(first.calm.component("hot").is_none() && second.calm.component("hot").is_some());
    assert!(design_sim::goals::has_any(&first.failing) && !first.failing.run.faults.is_empty());
    assert!(!design_sim::goals::has_any(&second.calm) && second.calm.run.faults.is_empty());
}

#[test]
fn each_place_has_an_address_and_unknown_names_lead_to_the_nearest_place() {
    for walkthrough in shipped::keys("interviews").iter().map(|key| read(key)) {
        let mut places = vec![Place::start_of(walkthrough.steps.len())];
        for (nth, step) in walkthrough.steps.iter().enumerate() {
            let start = Place::start_of(nth);
            places.extend(
                (0..step.guesses.len()).map(|guess| Place { guess: Some(Some(guess)), ..start }),
            );
            places.extend((0..step.choices.len()).map(|choice| Place {
                guess: Some(None),
                choice: Some(choice),
                ..start
            }));
            places.push(start);
        }
        for place in places {
            assert_eq!(Place::read(&place.write(&walkthrough), &walkthrough), place);
        }
    }
    let walkthrough = read("short-links");
    let place = |query| Place::read(query, &walkthrough);
    assert_eq!([place(""), place("step=x&guess=db&choice=cache")], [Place::default(); 2]);
    assert_eq!(
        place("step=viral&guess=x&choice=x"),
        Place { step: 1, guess: Some(None), choice: None }
    );
    assert_eq!(
        place("choice=cache&step=reads"),
        Place { step: 0, guess: Some(None), choice: Some(1) }
    );
}
