//! The three steps of *Play*: each request ends in a sentence, and the fault keeps the run and changes that sentence.

use kernel::{Deed, Run, link};
use lab_kit::Entry;
use lab_kit::steps::{Outcome, Steps};

tests! {
    lab_with_steps: the_fault_keeps_the_run_and_a_link_has_its_sentence;
    lab_with_steps: any_presses_under_any_parameters_end_in_a_sentence;
}

/// A user of a lab's three steps.
struct User {
    entry: &'static Entry,
    steps: &'static Steps,
    run: Run,
}

impl User {
    fn of(entry: &'static Entry, scene: &str) -> Option<User> {
        Some(User { entry, steps: Steps::of(entry)?, run: entry.run(scene).ok()? })
    }

    /// The actions of the first step that are possible now, with this value in its field.
    fn requests(&self, value: &str) -> Vec<String> {
        let buttons =
            self.entry.ordinary_actions(self.run.machine()).into_iter().flatten().map(|it| it.text);
        buttons.chain(self.steps.field.map(|field| (field.action)(value).unwrap())).collect()
    }

    fn finish(&mut self) -> Outcome {
        self.steps.finish(self.entry, &mut self.run);
        let link = link::write(self.entry.knobs, &self.run);
        let outcome = (self.steps.outcome)(self.run.machine())
            .unwrap_or_else(|| panic!("no sentence: {link}"));
        assert!(outcome.is_final && outcome.text.ends_with('.'), "{outcome:?}: {link}");
        note!("{}: {}", self.entry.card.slug, outcome.text);
        outcome
    }

    fn request(&mut self, action: &str) -> Outcome {
        note!("{} > {action}", self.entry.card.slug);
        self.run.take(Deed::Say(action.into())).expect(action);
        self.finish()
    }

    fn break_it(&mut self) -> Option<Outcome> {
        let fault = self.steps.fault_at(self.entry, self.run.machine())?;
        note!("{} > {}", self.entry.card.slug, fault.label);
        fault.take(&mut self.run).expect(&fault.label);
        Some(self.finish())
    }
}

fn the_fault_keeps_the_run_and_a_link_has_its_sentence(entry: &'static Entry) {
    let start = User::of(entry, entry.play.preset).unwrap();
    assert!(entry.waits_for_user(start.run.machine()) && start.steps.question_in(entry).is_some());
    assert_eq!((start.steps.outcome)(start.run.machine()), None);
    assert!(start.steps.fault_at(entry, start.run.machine()).is_some());
    for request in start.requests("ä <b>&=%41") {
        let mut user = User::of(entry, entry.play.preset).unwrap();
        let used = user.request(&request);
        let before = user.run.recipe().cues.clone();
        let broken = user.break_it().expect("the fault is possible after one request");
        assert!(
            user.run.recipe().cues.starts_with(&before) && broken.text != used.text,
            "{broken:?}"
        );

        let shared =
            link::read(entry.knobs, entry.version, &link::write(entry.knobs, &user.run)).unwrap();
        let mut reader = entry.start(shared.recipe).unwrap();
        reader.advance(kernel::Time::END, shared.playhead.step);
        assert_eq!((user.steps.outcome)(reader.machine()), Some(broken));
    }
}

fn any_presses_under_any_parameters_end_in_a_sentence(entry: &'static Entry) {
    let mut chance = 0x2545_f491_4f6c_dd1d_u64;
    let mut below = move |bound: usize| {
        chance = chance.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (chance >> 33) as usize % bound
    };
    for seed in 0..60 {
        let knob = entry.listed_knobs[below(entry.listed_knobs.len())];
        let (low, high) = knob.range.bounds();
        let value = low + below((high - low).min(2_000) as usize + 1) as i64;
        let turned =
            if seed < 4 { String::new() } else { format!("&{}={}", knob.key, knob.write(value)) };
        let scene = format!("{}&seed={seed:x}{turned}", entry.play.preset);
        let Some(mut user) =
            User::of(entry, &scene).filter(|it| entry.waits_for_user(it.run.machine()))
        else {
            continue;
        };
        note!("{} from {scene}", entry.card.slug);
        for _ in 0..7 {
            let requests = user.requests("my value");
            match requests.get(below(requests.len() + 1)) {
                Some(request) => drop(user.request(request)),
                None => drop(user.break_it()),
            }
        }
    }
}
