//! Plays and judges every choice of a lab as a learner would, and pins what the learner reads.

use crate::examination::Examination;
use crate::fix::{FixSpec, Form, Report, Standing};
use crate::guide::told;
use crate::play::Incident;
use crate::play::history::{self, Press};
use crate::{Entry, golden};
use kernel::{Recipe, Run, UserAction};
use std::path::Path;

/// A search of more states is too slow for a tab.
const STATES_MAX: u64 = 150_000;
/// The most letters of a choice, and of its explanation.
const LETTERS_MAX: [usize; 2] = [64, 260];
/// Words that give a verdict away.
const TELLTALE: [&str; 8] =
    ["mistake", "wrong", "correct", "proper", "safely", "naive", "blindly", "simply"];

struct Learner {
    entry: &'static Entry,
    spec: &'static FixSpec,
    /// One request, and the fault.
    presses: Vec<Press>,
    transcript: String,
    failures: Vec<String>,
}

impl Learner {
    fn new(entry: &'static Entry) -> Learner {
        let mut run = entry.run(entry.play.preset).expect("Play opens on a preset");
        let of_field = entry.play.fields.first().and_then(|it| it.buttons[0].1(it.example).ok());
        let of_button =
            entry.ordinary_actions(run.machine()).into_iter().flatten().next().map(|it| it.text);
        let request =
            if entry.play.fields_first { of_field.or(of_button) } else { of_button.or(of_field) };
        run.take(UserAction::Say(request.expect("the first step has a request").into()))
            .expect("it is possible");
        entry.play.finish(entry, &mut run);
        let mut presses = history::presses(entry, &*run.machine_at(0), &run.recipe().inputs);
        let transcript = format!("> Use it: {}\n    {}\n", presses[0].label, sentence(entry, &run));
        presses.push(Press::fault(None));
        let spec = entry.fix().expect("the code of a test is all there");
        Learner { entry, spec, presses, transcript, failures: Vec::new() }
    }

    fn demand(&mut self, is_so: bool, what: &str, demand: &str) {
        self.failures.extend((!is_so).then(|| format!("{what}: {demand}")));
    }

    fn say(&mut self, line: &str) {
        self.transcript.extend((!line.is_empty()).then(|| format!("    {}\n", line.trim_end())));
    }

    /// The run of some presses under these values, if it has them all.
    fn replay(&self, params: &[i64], presses: &[Press]) -> Option<(Run, Incident)> {
        let opening = self.entry.begin(self.entry.play.preset).ok()?;
        let mut run = self.entry.start(Recipe { params: params.to_vec(), ..opening }).ok()?;
        self.entry.waits_for_user(run.machine()).then_some(())?;
        history::replay(self.entry, &mut run, presses).left_out.is_empty().then_some(())?;
        self.entry.play.finish(self.entry, &mut run);
        self.entry.incident(&run).map(|incident| (run, incident))
    }

    /// Whether the fault does harm under a choice, and the verdict.
    fn try_out(&mut self, choice: Option<usize>) -> (bool, Standing) {
        let (entry, spec) = (self.entry, self.spec);
        let params = spec.with_choice(entry, &entry.opening_params(), choice);
        let what = choice.map_or("Without a choice", |nth| spec.choices[nth].text);
        self.demand(spec.chosen(entry, &params) == choice, what, "another has the same values");
        let (run, incident) = self
            .replay(&params, &self.presses)
            .unwrap_or_else(|| panic!("{what}: a request and the fault must be possible"));
        self.transcript += &match choice {
            Some(nth) => format!("\n> Choose: {what} ({})\n", spec.choices[nth].change),
            None => format!("\n> Break it: {}\n", incident.fault),
        };
        self.say(entry.play.naive.filter(|_| choice.is_none()).map_or("", |naive| naive.note));
        self.say(&format!(
            "{}: {}",
            if incident.is_harmful { "HARM" } else { "SURVIVED" },
            sentence(entry, &run)
        ));
        let alone = self.replay(&params, &[Press::fault(None)]).map(|it| it.1.is_harmful);
        self.demand(
            alone == Some(incident.is_harmful),
            what,
            "the fault must do the same as the first press",
        );

        let mut examination = Examination::new(entry, spec, &params, None).expect(what);
        while examination.advance() {}
        let report = examination.report();
        self.write(&report, choice.is_none());
        let is_played =
            report.counterexample.as_ref().is_none_or(|it| it.link.is_some() && it.steps > 0);
        for (is_so, demand) in [
            (
                report.standing != Standing::Unfinished && report.states <= STATES_MAX,
                "the search must be smaller",
            ),
            (
                choice.is_none() || !report.explanation.is_empty(),
                "the explanation must fit the verdict",
            ),
            (is_played, "the counterexample must replay"),
            (
                !incident.is_harmful
                    || !matches!(report.standing, Standing::Proved | Standing::Meets),
                "the judge must find the harm of the replay",
            ),
        ] {
            self.demand(is_so, what, demand);
        }
        if choice.is_none() {
            self.transcript += &format!("\n> Fix it: {}\n", spec.form.question());
        }
        (incident.is_harmful, report.standing)
    }

    fn write(&mut self, report: &Report, is_first: bool) {
        if is_first {
            self.transcript += &format!("> Prove it: {}\n", self.spec.question());
            [&report.scope].into_iter().chain(&report.limits).for_each(|line| self.say(line));
        }
        self.say(&format!(
            "{}: {}",
            format!("{:?}", report.standing).to_uppercase(),
            report.headline
        ));
        for row in report.rows.iter().filter(|row| row.is_own) {
            self.say(&row.price);
        }
        if let Some((link, steps)) =
            report.counterexample.as_ref().and_then(|it| Some((it.link.as_ref()?, it.steps)))
        {
            let mut run = self.entry.run(link).expect(link);
            while run.playhead().step < steps && run.step() {
                told(&run).iter().for_each(|line| self.say(&format!("| {}", line.text)));
            }
            self.say(&format!("“{}”: {}", report.law, report.ending));
        }
        self.say(&report.explanation);
        self.demand(
            report.explanation.chars().count() <= LETTERS_MAX[1],
            &report.explanation,
            "it is too long",
        );
    }
}

fn sentence(entry: &Entry, run: &Run) -> String {
    (entry.play.outcome)(run.machine()).map(|outcome| outcome.text).unwrap_or_default()
}

/// Compares the transcript of all choices with a file.
///
/// # Panics
/// When it has changed, or the lab's choices do not keep a promise of *Fix it*.
pub fn assert_choices(entry: &'static Entry, path: &Path) {
    let mut learner = Learner::new(entry);
    let (spec, slug) = (learner.spec, entry.card.slug);
    assert!((2..=4).contains(&spec.choices.len()), "{slug} needs two to four choices");
    let (is_harmful, standing) = learner.try_out(None);
    let is_whole = spec.form == Form::Rule;
    learner.demand(
        is_harmful != is_whole,
        slug,
        "the fault must do harm, unless a rule is asked for",
    );
    let is_as_shown = standing.is_sound() == is_whole || standing == Standing::Tolerated;
    learner.demand(is_as_shown, slug, "without a choice, the verdict must agree with the run");
    let verdicts = Vec::from_iter((0..spec.choices.len()).map(|nth| learner.try_out(Some(nth))));
    let right = verdicts.iter().filter(|it| spec.is_right(it.1, it.0)).count();
    learner.demand(
        (1..verdicts.len()).contains(&right),
        slug,
        "one choice must be right, and one wrong",
    );
    for choice in spec.choices {
        let is_neutral = TELLTALE.iter().all(|word| !choice.text.to_lowercase().contains(word));
        let is_short = choice.text.chars().count() <= LETTERS_MAX[0];
        learner.demand(is_neutral && is_short, choice.text, "a choice is short and neutral");
    }
    golden::compare(path, &learner.transcript);
    assert!(learner.failures.is_empty(), "{slug}:\n{}", learner.failures.join("\n"));
}
