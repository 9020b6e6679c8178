//! All that a page can ask of a session.

use super::Watch;
use kernel::link::document::Document;
use kernel::{Time, UserAction};
use lab_kit::{Data, Entry};

/// What a person asks of a session.
#[derive(Clone)]
pub enum Msg {
    /// Plays where it is paused, and pauses where it plays.
    Toggle,
    /// Plays the same run from its start.
    Again,
    /// Takes one step.
    Step,
    /// Goes back one step.
    Back,
    /// Goes to the start.
    ToStart,
    /// Goes to an instant; beyond what has been played it plays there as fast as it can.
    Seek(Time),
    /// Goes to a step that has been played.
    SeekStep(u64),
    /// Goes to the nearest mark before the playhead.
    MarkBefore,
    /// Goes to the nearest mark after the playhead.
    MarkAfter,
    /// Plays at another speed: an index among [`SPEEDS`](super::SPEEDS), or
    /// [`BY_EVENTS`](super::BY_EVENTS).
    Speed(usize),
    /// Plays slower.
    Slower,
    /// Plays faster.
    Faster,
    /// Gives a parameter, by its index, a value.
    Turn(usize, i64),
    /// Starts again from another seed.
    Reseed(u64),
    /// Starts the preset again that was chosen last.
    Reset,
    /// Starts a run with the same parameters, and without the user's actions.
    StartAgain,
    /// Notes the text of the first field.
    Typed(String),
    /// Does an action, in the lab's text form.
    Act(String),
    /// Does an ordinary action, in the same form. A run that waits for the user then plays on.
    Use(String),
    /// Does a user action, by its index among the present offers.
    UserAction(UserAction),
    /// Does something with a scheduled event, by its sequence number.
    Event(u64, Handling),
    /// Injects the lab's fault.
    Break,
    /// Makes a choice of *Fix it*, by its index.
    Choose(usize),
    /// Repairs what is broken.
    Repair,
    /// Makes a ghost the present branch.
    Revive(usize),
    /// Forgets a ghost.
    Dismiss(usize),
    /// Starts a preset.
    Preset(usize),
    /// Uses data that a person loaded.
    Load(Data),
    /// Goes back to the lab's own data.
    Unload,
    /// Replaces the lab's text by the document with this digest.
    Write(u64),
    /// Goes to the end of the run that the lab's text describes, under this seed.
    ShowEnd(u64),
    /// Goes to the run of a link.
    Follow(String),
    /// The same for a lab's own column: a task goes on, and the player pauses at the link's step whenever it gets
    /// there.
    Show(String),
    /// Says at which address the release that made a link still stands.
    Archived(String),
    /// Watches a way that a search has found.
    Watch(Watch),
    /// Takes a notice away, by its number.
    Hush(u64),
    /// Asks something of the guide beside the session.
    Guide(crate::guide::Ask),
}

impl Msg {
    /// The message for a text from a lab's view: `key=value` of a parameter or of its document, or else an action.
    pub fn of_view(entry: &Entry, text: String) -> Msg {
        let turn = text.split_once('=').and_then(|(key, value)| {
            if let Some(key) = entry.input.document.filter(|own| *own == key) {
                return Some(Msg::Write(Document { key, packed: value.to_owned() }.register()));
            }
            let nth = entry.params.iter().position(|param| param.key == key)?;
            Some(Msg::Turn(nth, entry.params[nth].read(value).ok()?))
        });
        turn.unwrap_or(Msg::Act(text))
    }
}

/// What may be done with a scheduled event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Handling {
    /// It happens now.
    Fire,
    /// It is lost.
    Drop,
    /// It comes twice.
    Copy,
    /// It comes later.
    Delay,
}
