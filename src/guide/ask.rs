//! All that a page can ask of the guide.

use super::task_form;
use crate::ui::tab_row::Tab;

/// What a user asks of the guide.
#[derive(Clone, Debug, PartialEq)]
pub enum Ask {
    /// Goes to a stop of the story; after the last one comes the end.
    Stop(usize),
    /// Makes the gesture that the stop waits for.
    Touch,
    /// Pauses the way to a stop, or goes on with it.
    Pause,
    /// Shows the way to the stop again.
    Again,
    /// Leaves the story, and lets the task wait. The run stays.
    Leave,
    /// Ends the task. The run stays.
    EndTask,
    /// Shows the run without the safeguard of this number.
    Unshield(usize),
    /// Opens a tab. The page does that.
    Tab(Tab),
    /// Starts a task, by its code.
    Task(String),
    /// Answers the question before a challenge.
    Guess(bool),
    /// Copies the link to the run. The page does that.
    CopyLink,
    /// Shows the hint.
    Hint,
    /// Judges the run against the task.
    Judge,
    /// The form for a task opens.
    OpenForm,
    /// A field of that form has changed.
    EditForm,
    /// Makes a task of the run, or of its text.
    Set(Box<task_form::Form>),
    /// The lab has judged that the run's text solves a challenge, by its key.
    Solved(&'static str),
}
