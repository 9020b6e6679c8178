//! The marks at single entries: the consistency check, its failure, and what was deleted or lost.

use super::entries::Writes;
use super::layout::Layout;
use super::{WRITE_WIDTH, colour_of};
use crate::raft_log::log::Command;
use crate::raft_log::messages::{Event, Fact, Message};
use crate::raft_log::model::{Mistake, RaftLog};
use crate::raft_log::outcome::effects;
use crate::raft_log::state::State;
use kernel::Frame;
use widgets::diagram::{Colour, Size, label, spotlight};
use widgets::{tag, tag::Tag};

/// A command in the room that a mark has for it.
type Name<'a> = dyn Fn(&Command) -> String + 'a;

/// A ring around one place of a log, with a few words below it.
struct Mark {
    index: u32,
    text: String,
    colour: Colour,
}

/// The mark in a server's log.
pub(super) fn draw(
    frame: &Frame<'_, RaftLog>,
    layout: &Layout,
    server: u8,
    writes: &Writes,
) -> Option<Tag> {
    let name = |command: &Command| writes.line(&command.to_string(), WRITE_WIDTH);
    let harm = effects(frame).find_map(|fact| harm(frame.state, fact, server, &name));
    let Mark { index, text, colour } =
        harm.or_else(|| check(frame, server)).or_else(|| result(frame, server, &name))?;
    let cell = layout.cell(server, index)?;
    let words =
        layout.below(cell).map(|at| label(at, text).size(Size::Small).bold().colour(colour));
    Some(tag!(g).child(spotlight(cell.inset(1.5, 1.5), colour)).maybe(words))
}

fn harm(state: &State, fact: &Fact, id: u8, name: &Name) -> Option<Mark> {
    // Of two logs that differ, one that agrees with the leader's is not at fault.
    let entry = |server: u8, index: u32| state.server(server).log.get(index);
    let agrees =
        |index| state.leader().is_some_and(|leader| entry(leader, index) == entry(id, index));
    let (index, text) = match fact {
        Fact::Diverged { server, other, index }
            if [*server, *other].contains(&id) && !agrees(index - 1) =>
        {
            (index - 1, "differs".to_owned())
        }
        Fact::Missing { server, index, command } if *server == id => {
            (*index, format!("should be {}", name(command)))
        }
        Fact::Changed { server, index, old, .. } if *server == id => {
            (*index, format!("should be {}", name(old)))
        }
        _ => return None,
    };
    Some(Mark { index, text, colour: Colour::Lost })
}

/// The preceding entry of the next append that will reach a server.
fn check(frame: &Frame<'_, RaftLog>, server: u8) -> Option<Mark> {
    if frame.model.mistake == Mistake::NoCheck {
        return None;
    }
    frame.event_queue.in_order().find_map(|scheduled| {
        let Event::Arrive { to, message: Message::Append(append), .. } = &scheduled.event else {
            return None;
        };
        let (index, term) = (append.entries.after, append.preceding_term);
        let is_meant = *to == server && frame.state.server(server).is_reachable();
        (is_meant && !append.entries.all.is_empty()).then(|| Mark {
            index,
            text: format!("term {term}?"),
            colour: colour_of(term),
        })
    })
}

/// What the latest appends have done to a server's log, if they were rejected or have deleted entries.
fn result(frame: &Frame<'_, RaftLog>, id: u8, name: &Name) -> Option<Mark> {
    let mut has_accepted = false;
    effects(frame).find_map(|fact| {
        let (index, text, colour) = match fact {
            Fact::Stored { server, .. } if *server == id => {
                has_accepted = true;
                return None;
            }
            Fact::Lacked { server, index, .. } if *server == id && !has_accepted => {
                (*index, "✕ no entry".to_owned(), Colour::Lost)
            }
            Fact::Differed { server, index, wanted, .. } if *server == id && !has_accepted => {
                (*index, format!("✕ not term {wanted}"), Colour::Lost)
            }
            Fact::Replaced { server, entries } if *server == id => {
                (entries.after + 1, format!("was {}", name(&entries.all[0].command)), Colour::Wait)
            }
            Fact::Truncated { server, entries } if *server == id && !has_accepted => {
                (entries.after + 1, format!("was {}", name(&entries.all[0].command)), Colour::Lost)
            }
            _ => return None,
        };
        Some(Mark { index, text, colour })
    })
}
