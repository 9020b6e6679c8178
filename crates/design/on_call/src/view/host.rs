//! What the app does for the page.

use widgets::tag::Tag;
use yew::Callback;

/// An address is what follows `#/lab/on-call`. A task and a solution are the texts of designs.
pub struct Host {
    /// The head of the page, with these tools.
    pub masthead: fn(Vec<Tag>) -> Tag,
    pub show_address: fn(&str),
    /// The same, so that *Back* leads to the present address.
    pub push_address: fn(&str),
    /// The whole link of an address.
    pub link: fn(&str) -> String,
    pub lab_link: fn(&str) -> Option<Tag>,
    /// The line of the interview plan for a case.
    pub place: fn(&str, &Callback<()>) -> Option<Tag>,
    pub is_won: fn(&str) -> bool,
    pub note_won: fn(&str),
    /// Leaves an address for a task on the whiteboard, or for a solution of it. The callback hears of a failure.
    pub open_task: fn(&str, &str, Option<&str>, Callback<String>),
    /// The design with which this browser has last solved the task of a digest.
    pub solution: fn(u64) -> Option<String>,
    /// Makes the whole link to a task with its solution.
    pub solution_link: fn(&str, &str, Callback<Result<String, String>>),
}
