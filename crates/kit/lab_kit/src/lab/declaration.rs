//! A lab's declaration beside its model.

use crate::check::CheckSpec;
use crate::fix::FixSpec;
use crate::guide::{Guide, Practice, TextJudge};
use crate::lab::intake::{Data, Intake};
use crate::lab::preset::Preset;
use crate::lab::source::Source;
use crate::measure::MeasureSpec;
use crate::play::Play;
use crate::question::Questions;
use kernel::{Model, Param};

/// A model with all that a page and a command line need to offer it.
pub trait Lab: Model {
    /// All that the lab declares.
    const SPEC: Spec;

    /// The model that these parameter values (in the order of [`Spec::params`], within their ranges) and
    /// these data make.
    ///
    /// # Errors
    /// When the values do not go together; the sentence says which, and what would.
    fn build(params: &[i64], data: Option<&Data>) -> Result<Self, String>;

    /// Whether a law, by its name, is about anything that exists under these parameters.
    fn concerns(&self, _law: &str) -> bool {
        true
    }

    /// What is wrong in this state though a law, by its name, is not broken: "Blocked: 2 locks are held".
    fn warning(&self, _state: &Self::State, _law: &str) -> Option<String> {
        None
    }

    /// Why a figure, by its key, has missed the goal of a task, in a sentence or two.
    fn explain_miss(&self, _state: &Self::State, _figure: &str) -> Option<String> {
        None
    }

    /// Whether no further step can change anything, though the model would go on taking steps.
    fn is_over(&self, _state: &Self::State) -> bool {
        false
    }

    /// The picture in one or two sentences, for those who do not see it.
    fn summary(&self, state: &Self::State) -> String;

    /// How many seconds of a run pass in one of a person's until they choose a speed. `None` where each
    /// step is to be followed by eye; a picture of many things that flow may go faster than that.
    fn speed(&self) -> Option<f64> {
        None
    }
}

/// All that a lab declares, in groups. Each group has its defaults in a constant `NONE`.
#[derive(Clone, Copy)]
pub struct Spec {
    /// Name, question, chapter.
    pub card: Card,
    /// Every scalar parameter. Slider, link, command line and test ranges come from this list.
    pub params: &'static [Param],
    /// Named recipes; the first is that of an empty link.
    pub presets: &'static [Preset],
    /// What [`include_lesson!`](crate::include_lesson) makes of its `lesson.md`. A split page has it in a chunk instead.
    pub lesson: Lesson,
    /// The tab *Play*.
    pub play: Play,
    /// Its steps *Fix it* and *Prove it*. A split page has them in a chunk instead: see [`Entry::fix`](crate::Entry::fix).
    pub fix: &'static FixSpec,
    /// Story, challenges, and what comes after them.
    pub guide: Guide,
    /// What the tab *Practice* has beside those challenges.
    pub practice: Practice,
    /// What the tab *Check* asks.
    pub questions: Questions,
    /// What model checking covers, and what the lab claims of itself.
    pub check: CheckSpec,
    /// How its runs are measured.
    pub measure: MeasureSpec,
    /// The files and texts that a user may bring.
    pub input: InputSpec,
}

impl Spec {
    /// The defaults.
    pub const NONE: Spec = Spec {
        card: Card::NONE,
        params: &[],
        presets: &[],
        lesson: Lesson { article: "", sources: &[] },
        play: Play::NONE,
        fix: &FixSpec::NONE,
        guide: Guide::NONE,
        practice: Practice::NONE,
        questions: Questions::new(&[], &[]),
        check: CheckSpec::NONE,
        measure: MeasureSpec::NONE,
        input: InputSpec::NONE,
    };
}

/// What the site knows of a lab before its code is loaded.
#[derive(Clone, Copy, Debug)]
pub struct Card {
    /// In links and on the command line, in kebab-case. Tools read it from the text of `card.rs`.
    pub slug: &'static str,
    /// The system's name in the field's words.
    pub title: &'static str,
    /// The question that the page answers, in one sentence.
    pub question: &'static str,
    /// The gallery's chapter.
    pub chapter: &'static str,
    /// What the checker is asked on this lab's Check tab, in one sentence; `None` where the lab
    /// is not searched.
    pub check: Option<&'static str>,
    /// What the site uses it for, beyond its own page.
    pub roles: &'static [Role],
}

impl Card {
    /// The defaults.
    pub const NONE: Card =
        Card { slug: "", title: "", question: "", chapter: "", check: None, roles: &[] };
}

/// A use that the site has for a lab. The page finds such labs by their roles, and names none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Its picture stands at the top of the front page: the caption, and the stop of the story, counted from 1.
    Hero(&'static str, usize),
    /// The front page has a button for it: the label, and the query of the link.
    Shortcut(&'static str, &'static str),
    /// Other pages open their designs in it.
    DesignBoard,
    /// It judges the user's code. That verdict takes many searches, so a single search gives none.
    CodeJudge,
    /// Its card on the front page's first screen has this line. A search for its words leads to the shortcut.
    Tagline(&'static str),
}

/// The files and texts that a user may bring to a lab.
#[derive(Clone, Copy)]
pub struct InputSpec {
    /// Reads a file that a person loads.
    pub intake: Option<&'static Intake>,
    /// The key under which a link carries the [text](crate::document) that a person writes.
    pub document: Option<&'static str>,
    /// The judge of tasks on that text. A split page has it in a chunk instead.
    pub judge: Option<TextJudge>,
}

impl InputSpec {
    /// Neither a file nor a text.
    pub const NONE: InputSpec = InputSpec { intake: None, document: None, judge: None };
}

/// What [`include_lesson!`](crate::include_lesson) makes of a `lesson.md`, beside the texts of the [`Guide`].
#[derive(Clone, Copy, Debug)]
pub struct Lesson {
    /// The sections in free Markdown, in the form that [`crate::article`] reads.
    pub article: &'static str,
    /// Where it is written.
    pub sources: &'static [Source],
}
