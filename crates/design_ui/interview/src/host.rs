//! What the app gives the page.

use gloo::events::EventListener;
use widgets::tag::Tag;
use yew::Properties;

#[derive(Clone, Copy)]
pub struct Host {
    /// Draws the head of the site, with the page's tools.
    pub masthead: fn(Vec<Tag>) -> Tag,
    pub adopt_style: fn(&'static str),
    /// Ignores the second tap of a double tap, for as long as the listener lives.
    pub guard_double_taps: fn() -> EventListener,
    /// The whole link for an address below the page's path. The empty address leads to the list of problems.
    pub link: fn(&str) -> String,
    /// Goes to such an address.
    pub go: fn(&str),
    /// The link to a problem's walkthrough from its interview, and to its interview from its walkthrough.
    pub counterpart: fn(&str) -> String,
    /// The link for a query of the board.
    pub board: fn(String) -> String,
    /// The title and the whole link of a lab.
    pub lab: fn(&str) -> Option<(&'static str, String)>,
}

/// A page has one host.
impl PartialEq for Host {
    fn eq(&self, _: &Host) -> bool {
        true
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    /// The key of a problem, and perhaps a query: a report that was sent, or a place in the walkthrough.
    pub address: String,
    pub host: Host,
}
