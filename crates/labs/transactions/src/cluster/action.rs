//! User actions on a cluster, and their text form in a link.

use super::protocol::{Node, Protocol};
use super::remedy::Remedy;

/// A user action.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Action<P: Protocol> {
    /// A server loses its memory.
    Crash(Node),
    /// A server that is down starts from its disk.
    Restart(Node),
    /// A server is paused: it does nothing and forgets nothing.
    Pause(Node),
    /// A paused server resumes.
    Resume(Node),
    /// A link loses every message, both ways or only from the first node to the second.
    Cut(Node, Node, Direction),
    /// A link is stalled: messages wait in it until it is healed.
    Clog(Node, Node, Direction),
    /// The link delivers messages again.
    Heal(Node, Node, Direction),
    /// All links of a server are cut, except those to clients.
    Isolate(Node),
    /// All links of a server are healed.
    Rejoin(Node),
    /// The user sends a request to a node.
    Command(Node, P::Command),
    /// The user ends a wait.
    Remedy(Remedy),
}

/// Which directions of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Direction {
    /// From the first to the second.
    One,
    /// From either to the other.
    Both,
}

impl Direction {
    /// The directions, as (from, to).
    pub fn of(self, a: Node, b: Node) -> impl Iterator<Item = (Node, Node)> {
        let back = match self {
            Direction::One => None,
            Direction::Both => Some((b, a)),
        };
        std::iter::once((a, b)).chain(back)
    }
}

/// The text form: `crash 1`, `cut 0-2` (both ways), `cut 0>2` (one way) or `isolate 1`. The protocol writes its own
/// user requests.
pub(super) fn write<P: Protocol>(protocol: &P, action: &Action<P>) -> String {
    let link = |verb: &str, a: &Node, b: &Node, direction: &Direction| {
        let sign = if *direction == Direction::Both { '-' } else { '>' };
        format!("{verb} {a}{sign}{b}")
    };
    match action {
        Action::Crash(node) => format!("crash {node}"),
        Action::Restart(node) => format!("restart {node}"),
        Action::Pause(node) => format!("pause {node}"),
        Action::Resume(node) => format!("resume {node}"),
        Action::Cut(a, b, direction) => link("cut", a, b, direction),
        Action::Clog(a, b, direction) => link("clog", a, b, direction),
        Action::Heal(a, b, direction) => link("heal", a, b, direction),
        Action::Isolate(node) => format!("isolate {node}"),
        Action::Rejoin(node) => format!("rejoin {node}"),
        Action::Command(node, command) => protocol.write_work_order(*node, command),
        Action::Remedy(Remedy::Recover(node)) => format!("recover {node}"),
        Action::Remedy(Remedy::Retry) => "retry".to_owned(),
        Action::Remedy(Remedy::Restock) => "restock".to_owned(),
    }
}

/// Parses the text form of [`write`]. Does not check whether the action is enabled.
pub(super) fn read<P: Protocol>(protocol: &P, text: &str) -> Option<Action<P>> {
    read_fault(protocol.nodes(), text).or_else(|| {
        let (node, command) = protocol.read_work_order(text)?;
        Some(Action::Command(node, command))
    })
}

fn read_fault<P: Protocol>(nodes: u8, text: &str) -> Option<Action<P>> {
    let (verb, rest) = match text {
        "retry" => return Some(Action::Remedy(Remedy::Retry)),
        "restock" => return Some(Action::Remedy(Remedy::Restock)),
        _ => text.split_once(' ')?,
    };
    let node = |text: &str| text.parse().ok().filter(|node: &Node| *node < nodes);
    let node_action: Option<fn(Node) -> Action<P>> = match verb {
        "crash" => Some(Action::Crash),
        "restart" => Some(Action::Restart),
        "recover" => Some(|node| Action::Remedy(Remedy::Recover(node))),
        "pause" => Some(Action::Pause),
        "resume" => Some(Action::Resume),
        "isolate" => Some(Action::Isolate),
        "rejoin" => Some(Action::Rejoin),
        _ => None,
    };
    if let Some(node_action) = node_action {
        return Some(node_action(node(rest)?));
    }
    let link_action: fn(Node, Node, Direction) -> Action<P> = match verb {
        "cut" => Action::Cut,
        "clog" => Action::Clog,
        "heal" => Action::Heal,
        _ => return None,
    };
    let (a, b, direction) = match rest.split_once('-') {
        Some((a, b)) => (a, b, Direction::Both),
        None => rest.split_once('>').map(|(a, b)| (a, b, Direction::One))?,
    };
    let (a, b) = (node(a)?, node(b)?);
    (a != b).then(|| link_action(a, b, direction))
}

/// The label of the action's button.
pub(super) fn name<P: Protocol>(protocol: &P, action: &Action<P>) -> String {
    let of = |verb: &str, node: &Node| format!("{verb} {}", protocol.name(*node));
    let link = |verb: &str, a: &Node, b: &Node, direction: &Direction| {
        let (a, b) = (protocol.name(*a), protocol.name(*b));
        match direction {
            Direction::Both => format!("{verb} {a} – {b}"),
            Direction::One => format!("{verb} {a} → {b}"),
        }
    };
    match action {
        Action::Crash(node) => of("Crash", node),
        Action::Restart(node) | Action::Remedy(Remedy::Recover(node)) => of("Restart", node),
        Action::Pause(node) => of("Pause", node),
        Action::Resume(node) => of("Resume", node),
        Action::Cut(a, b, direction) => link("Partition", a, b, direction),
        Action::Clog(a, b, direction) => link("Stall", a, b, direction),
        Action::Heal(a, b, direction) => link("Heal", a, b, direction),
        Action::Isolate(node) => of("Isolate", node),
        Action::Rejoin(node) => of("Rejoin", node),
        Action::Command(node, command) => protocol.name_work_order(*node, command),
        Action::Remedy(Remedy::Retry) => "Ask again".to_owned(),
        Action::Remedy(Remedy::Restock) => "Restock the shop".to_owned(),
    }
}
