//! What every picture is given beside its frame.

use kernel::{Time, UserAction};
use yew::Callback;

/// Where and for whom a picture is drawn.
#[derive(Clone, PartialEq)]
pub struct Scene {
    /// The instant shown.
    pub now: Time,
    /// The width of the stage in CSS pixels.
    pub width: u32,
    /// Nothing moves between frames: reduced motion is asked for, or the run is paused.
    pub is_still: bool,
    /// The callbacks for user input.
    pub callbacks: Callbacks,
}

/// The callbacks for user input in a picture. Equal callbacks cause no new render.
#[derive(Clone, PartialEq)]
pub struct Callbacks {
    /// Does an action, given in the lab's text form. A text such as `level=snapshot` turns that parameter instead.
    /// One with the key of the lab's own text replaces that text.
    pub act: Callback<String>,
    /// Does a user action with a scheduled event: its index among the offers.
    pub user_action: Callback<UserAction>,
}

impl Callbacks {
    /// Callbacks that do nothing, for small pictures.
    pub fn idle() -> Callbacks {
        Callbacks { act: Callback::noop(), user_action: Callback::noop() }
    }
}
