//! What a lesson's live figure plays: for each step of the text, a part of a run.
//!
//! The block `figure` of a lesson names the moves. `crates/kit/README.md` describes its lines.

use crate::Entry;
use crate::guide::{Directions, Go, STEPS, Stop, has, told};
use kernel::{Playhead, Run, Span, UserAction};

/// A step is shown within so many milliseconds, unless it names its own time.
const SHOWN_MS: f64 = 5_000.0;
/// `Wait` takes at most so many steps of the run.
const WAIT_STEPS: u64 = 20 * STEPS;

/// A line of a block: `Key: value`, or a key alone.
type Line = (&'static str, &'static str);

/// The lines of a block.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    /// Those before the first step, and then those of each step.
    parts: Vec<Vec<Line>>,
    /// Whether its one step checks the reader's guess.
    pub is_guess: bool,
}

/// The end of a step, and the way there.
pub struct Moment {
    /// The run at the end of the step.
    pub run: Run,
    /// Where the step begins to be shown.
    pub from: Playhead,
    /// How it is shown.
    pub directions: Directions,
    /// The topic whose picture it has.
    pub topic: Option<&'static str>,
}

impl Figure {
    /// Cuts a block into its steps.
    pub fn read(block: &'static str) -> Figure {
        let mut figure = Figure { parts: vec![Vec::new()], is_guess: false };
        for line in block.lines().map(str::trim).filter(|line| !line.is_empty()) {
            let (steps, is_guess) = (figure.parts.len(), line == "Guess");
            if is_guess || line.strip_prefix("Step ").is_some_and(|it| it.parse() == Ok(steps)) {
                figure.is_guess |= is_guess;
                figure.parts.push(Vec::new());
            } else {
                figure.parts[steps - 1].push(line.split_once(": ").unwrap_or((line, "")));
            }
        }
        figure
    }

    /// How many steps it has.
    pub fn steps(&self) -> usize {
        self.parts.len() - 1
    }

    /// The step that stands for the figure where nothing can move. A guess does not give its answer away.
    pub fn still(&self) -> usize {
        if self.is_guess { 0 } else { self.steps() }
    }

    /// The values of a step's lines with this key. Step 0 is the start.
    pub fn values(&self, step: usize, key: &'static str) -> impl Iterator<Item = &'static str> {
        self.parts[step].iter().filter(move |line| line.0 == key).map(|line| line.1)
    }

    /// Plays to the end of a step. Step 0 is the start.
    ///
    /// # Errors
    /// When a line is unknown, or the run does not do what it says.
    pub fn reach(&self, lab: &'static Entry, step: usize) -> Result<Moment, String> {
        let starts_run = |part: &Vec<Line>| part.first().is_some_and(|it| is_start(it.0));
        let first = self.parts[..=step].iter().rposition(starts_run);
        let first = first.ok_or("a figure begins with a line `Run: …` or `Story: …`")?;
        let mut moment = Moment::start(lab, self.parts[first][0])?;
        for (nth, part) in self.parts.iter().enumerate().take(step + 1).skip(first) {
            let is_first = nth == first;
            if !is_first {
                moment.show_from_here();
            }
            for &(key, value) in &part[usize::from(is_first)..] {
                let mistake = |why| format!("step {nth} of the figure, `{key}: {value}`: {why}");
                moment.take(lab, key, value).map_err(mistake)?;
            }
        }
        if let Some(seconds) = self.values(step, "Seconds").next() {
            moment.show_by_clock(number(seconds)?);
        }
        Ok(moment)
    }

    /// The options of a guess that the run has made true, counted from 0. There should be exactly one.
    pub fn right_options(&self, lab: &Entry, moment: &mut Moment) -> Vec<usize> {
        let words = moment.words(lab);
        let is_true = |pattern: &str| words.iter().any(|line| has(line, pattern));
        let options = self.values(self.steps(), "Option").enumerate();
        options.filter(|(_, pattern)| is_true(pattern)).map(|(nth, _)| nth).collect()
    }
}

fn is_start(key: &str) -> bool {
    matches!(key, "Run" | "Story")
}

fn number(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("“{text}” is no whole number"))
}

fn directions(from: Playhead) -> Directions {
    let mut directions = Directions::even_from(from.step);
    directions.beats_ms_max = SHOWN_MS;
    directions
}

impl Moment {
    pub(crate) fn start(lab: &Entry, (key, value): Line) -> Result<Moment, String> {
        if key == "Run" {
            let from = Playhead::default();
            let run = lab.run(value)?;
            return Ok(Moment { run, from, directions: directions(from), topic: None });
        }
        let stops = lab.guide.story.get(..number(value)? as usize);
        let stops = stops.ok_or_else(|| format!("the story has no stop {value}"))?;
        let (run, mut directions) = Stop::reach(lab, stops)?;
        directions.touch = None;
        let from = Playhead { step: directions.first, ..Playhead::default() };
        Ok(Moment { run, from, directions, topic: stops.last().and_then(Stop::topic) })
    }

    fn show_from_here(&mut self) {
        self.from = self.run.playhead();
        self.directions = directions(self.from);
    }

    fn show_by_clock(&mut self, seconds: u64) {
        let virtual_s = self.run.playhead().at.since(self.from.at).as_secs_f64();
        let speed = (virtual_s > 0.0).then(|| virtual_s / seconds.max(1) as f64);
        self.directions.speeds = vec![(self.from.step, speed)];
    }

    pub(crate) fn take(
        &mut self,
        lab: &'static Entry,
        key: &str,
        value: &'static str,
    ) -> Result<(), String> {
        let run = &mut self.run;
        let steps = || lab.steps().ok_or("this lab has not the steps of Play");
        match key {
            "Do" => Go::Do(value).take(lab, run)?,
            "Press" => {
                Go::Do(value).take(lab, run)?;
                steps()?.finish(lab, run);
            }
            "Break" => {
                let fault = lab.fault(run.machine());
                fault.ok_or("the fault is not possible here")?.take(run)?;
            }
            "Finish" => steps()?.finish(lab, run),
            "Until" => Go::Said(value).take(lab, run)?,
            "Fire" => Go::Fire(value).take(lab, run)?,
            "Lose" => Go::Lose(value).take(lab, run)?,
            "Copy" => {
                let events = run.offers().events;
                let nth = events.iter().position(|event| has(&event.label, value));
                let nth = nth.ok_or("no such message is on its way")?;
                run.take(UserAction::Copy(nth as u32)).map_err(|why| why.to_string())?;
            }
            "Hold" => {
                let (pattern, ms) = value.rsplit_once(" = ").ok_or("write `pattern = 500`")?;
                Go::Hold(pattern, number(ms)?).take(lab, run)?;
            }
            "Wait" => {
                let until = run.playhead().at + Span::millis(number(value)?);
                run.advance(until, WAIT_STEPS);
                run.idle_until(until);
            }
            "Skip" => self.show_from_here(),
            "Topic" => self.topic = Some(value).filter(|topic| !topic.is_empty()),
            "Seconds" | "Mark" | "Option" | "Shows" | "Given" => {}
            _ if is_start(key) => return Err("this line must be the first of its step".to_owned()),
            _ => return Err("no such line. Steps are counted from `Step 1`".to_owned()),
        }
        Ok(())
    }

    /// What the step wrote to the log, then the picture in words, and the sentence on the latest request.
    pub fn words(&mut self, lab: &Entry) -> Vec<String> {
        let (run, mut words) = (&mut self.run, Vec::new());
        let end = run.playhead();
        if run.seek(self.from.step).is_ok() {
            while run.playhead().step < end.step && run.step() {
                words.extend(told(run).into_iter().map(|line| line.text));
            }
            _ = run.seek_playhead(end);
        }
        words.push(lab.summary(run.machine()));
        words.extend(lab.steps().and_then(|it| (it.outcome)(run.machine())).map(|it| it.text));
        words
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_block_is_cut_at_its_steps() {
        let figure = Figure::read("Run: a\n\nStep 1\n Do: put: 3\nSkip\nStep 2\nMark: x\nMark: y");
        assert_eq!((figure.steps(), figure.still(), figure.is_guess), (2, 2, false));
        assert_eq!(figure.parts[1], [("Do", "put: 3"), ("Skip", "")]);
        assert_eq!(Vec::from_iter(figure.values(2, "Mark")), ["x", "y"]);
    }

    #[test]
    fn a_step_with_a_wrong_number_begins_none() {
        assert_eq!(Figure::read("Run: a\nStep 1\nStep 3").steps(), 1);
    }

    #[test]
    fn the_still_of_a_guess_is_its_start() {
        let figure = Figure::read("Run: a\nGuess\nPress: b\nOption: c");
        assert_eq!((figure.steps(), figure.still(), figure.is_guess), (1, 0, true));
    }
}
