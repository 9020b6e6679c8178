//! Events, user actions and facts. Servers and clients are numbered from 1.

use super::by_hand::SERIES;
use kernel::Tone::{Lost, Ok, Wait};
use kernel::{About, Aim, Allowance, Budget, Sense, Span};
use std::fmt;

pub const CLIENTS: u8 = 0;
pub const BALANCER: u8 = 1;

/// A server's node.
pub const fn node(server: &u8) -> u8 {
    BALANCER + *server
}

/// A server's or a client's place in its list.
pub const fn at(number: u8) -> usize {
    number as usize - 1
}

const REQUESTS: Budget = Budget(Budget::FIRST);
const CRASHES: Budget = Budget(Budget::FIRST + 1);
const BUGS: Budget = Budget(Budget::FIRST + 2);

pub const BUDGETS: &[Allowance] = &[
    Allowance { budget: REQUESTS, label: "requests", limit: 2 },
    Allowance { budget: CRASHES, label: "crashes", limit: 1 },
    Allowance { budget: BUGS, label: "failing servers", limit: 0 },
];

/// A request's name: “GET 7”.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Id {
    pub number: u32,
    pub is_post: bool,
}

impl fmt::Display for Id {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{} {}", if self.is_post { "POST" } else { "GET" }, self.number)
    }
}

kernel::choices! {
    /// How a try ends.
    pub enum End {
        Answer = "OK",
        Error = "error",
        /// No connection was made.
        Refused = "refused",
        /// The connection ended after the request had arrived.
        Reset = "reset",
    }
}

impl fmt::Display for End {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.name())
    }
}

kernel::worded! {
    /// What happens by itself.
    pub enum Event: About {
        Next = About::timer(CLIENTS), "next request";
        Arrive { id: Id } = About::connection(CLIENTS, BALANCER), "{id}";
        Reach { server: u8, id: Id } = About::connection(BALANCER, node(server)), "{id}";
        Done { server: u8 } = About::step(node(server)), "server {server} finishes";
        Reply { server: u8, number: u32, end: End } = About::connection(node(server), BALANCER), "{end} {number}";
        Deliver { number: u32, end: End } = About::connection(BALANCER, CLIENTS), "{end} {number}";
        Check = About::timer(BALANCER), "health check";
        Refresh = About::timer(BALANCER), "new counts";
    }
}

kernel::worded! {
    /// What a user does.
    pub enum Action: Aim {
        Get = Aim::at(CLIENTS).for_one(REQUESTS), "Send a GET";
        Post = Aim::at(CLIENTS).for_one(REQUESTS), "Send a POST";
        Crash { server: u8 } = Aim::at(node(server)).for_one(CRASHES).or_by_chance(), "Crash server {server}";
        Fail { server: u8 } = Aim::at(node(server)).for_one(BUGS), "Make server {server} fail fast";
        Restart { server: u8 } = Aim::at(node(server)).or_by_chance(), "Restart server {server}";
        Series = Aim::default(), "Send {SERIES} GETs";
    }
}

kernel::worded! {
    /// What there is to tell.
    pub enum Fact: Sense {
        From { id: Id, client: u8 } = Sense::PLAIN, "{id} comes from client {client}";
        Sent { id: Id, server: u8 } = Sense::PLAIN, "the balancer sends {id} to server {server}";
        Resent { id: Id, server: u8, end: End } = Sense::note(Wait, BALANCER),
            "the connection was {end}: the balancer retries {id} at server {server}";
        Queued { id: Id, server: u8, ahead: u32 } =
            if *server == 1 && ahead.is_power_of_two() { Sense::mark(Wait) } else { Sense::PLAIN },
            "{id} waits at server {server}, behind {ahead} more";
        Applied { id: Id, server: u8, is_again: bool } =
            Sense::note(if *is_again { Lost } else { Ok }, node(server)), "server {server} carries out {id}";
        Answered { id: Id, server: u8, took: Span, was_resent: bool } = Sense::PLAIN,
            "server {server} has answered {id} after {took}";
        Failed { id: Id, server: u8, end: End } = Sense::mark(Lost),
            "{id} fails at server {server} ({end}), and the client gets an error";
        Crashed { server: u8 } = Sense::mark(Lost), "server {server} crashes";
        Failing { server: u8 } = Sense::note(Lost, node(server)), "server {server} answers only errors, very fast";
        Restarted { server: u8 } = Sense::mark(Ok), "server {server} restarts";
        Missed { server: u8 } = Sense::PLAIN, "server {server} fails a health check";
        Out { server: u8 } = Sense::decision(Wait, BALANCER), "the balancer takes server {server} out";
        Back { server: u8 } = Sense::decision(Ok, BALANCER), "the balancer takes server {server} back";
        Refreshed = Sense::PLAIN, "the balancer receives new counts";
    }
}
