//! The servers of the latest write and of the read after it, as two rows that overlap or do not.

use super::{Layout, READ, WRITE, went_back};
use crate::quorums::messages::{CLIENT, Fact, Node};
use crate::quorums::model::{Phase, ReplicatedStore};
use crate::quorums::version::Siblings;
use kernel::Frame;
use kernel::order::sorted;
use widgets::diagram::{Colour, Fill, Rect, Size, label, spotlight};
use widgets::{tag, tag::Tag};

/// How a request stands.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Outcome {
    Open,
    Answered,
    Stale,
    /// Its coordinator reaches only so many servers.
    Refused(Node, u8),
    Failed,
}

/// The servers that count for a request.
#[derive(Debug, PartialEq)]
struct Quorum {
    servers: Vec<Node>,
    outcome: Outcome,
}

/// The quorums of the latest write, and of the latest read after it.
fn latest(frame: &Frame<'_, ReplicatedStore>) -> [Option<Quorum>; 2] {
    let facts: Vec<&Fact> = frame.recent.iter().map(|told| &told.fact).collect();
    let write = facts
        .iter()
        .rposition(|it| matches!(it, Fact::Wrote { .. } | Fact::Refused { what: "write", .. }));
    let read = facts
        .iter()
        .rposition(|it| matches!(it, Fact::Asked { .. } | Fact::Refused { what: "read", .. }));
    [write, read.filter(|_| read > write)].map(|first| quorum(frame, &facts[first?..]))
}

/// The quorum of the request that these facts begin with. The state forgets the replies of a request that has
/// ended. Its quorum is then the first servers that stored the write, or that replied with the result.
fn quorum(frame: &Frame<'_, ReplicatedStore>, facts: &[&Fact]) -> Option<Quorum> {
    let (store, nothing) = (frame.model, Siblings::default());
    let (coordinator, written) = match facts[0] {
        Fact::Refused { at, reached, .. } => {
            return Some(Quorum { servers: vec![*at], outcome: Outcome::Refused(*at, *reached) });
        }
        Fact::Wrote { at, versions } => (*at, Some(versions)),
        Fact::Asked { at } => (*at, None),
        _ => return None,
    };
    let mut replies = Vec::new();
    let mut end = None;
    for fact in facts {
        match (fact, written) {
            (Fact::Stored { at, versions }, Some(written)) if !versions.lacks(written) => {
                replies.push((*at, written));
            }
            (Fact::Replied { at, versions }, None) => replies.push((*at, versions)),
            (Fact::Acknowledged { versions, .. }, _) => end = Some((Outcome::Answered, versions)),
            (Fact::Returned { versions, is_fresh, .. }, _) => {
                end = Some((if *is_fresh { Outcome::Answered } else { Outcome::Stale }, versions));
            }
            (Fact::Failed, _) => end = Some((Outcome::Failed, &nothing)),
            _ => {}
        }
        if end.is_some() {
            break;
        }
    }
    let (outcome, result) = match (end, &frame.state.request) {
        (Some(end), _) => end,
        (None, Some(request)) if request.phase == Phase::WriteBack => {
            (Outcome::Open, &request.versions)
        }
        (None, request) => {
            let replied = request.as_ref()?.replied;
            let servers = (1..8).filter(|at| replied >> at & 1 == 1).map(Node).collect();
            return Some(Quorum { servers, outcome: Outcome::Open });
        }
    };
    replies.retain(|(_, reply)| !result.lacks(reply));
    let replies = sorted(replies, |(_, reply)| (u64::from(reply.lacks(result)), 0));
    let mut servers = Vec::from_iter(Some(coordinator).filter(|at| at.0 != CLIENT));
    servers.extend(replies.iter().map(|(at, _)| *at).filter(|at| *at != coordinator));
    servers.truncate(if written.is_some() { store.w } else { store.r }.into());
    Some(Quorum { servers, outcome })
}

/// The servers that are in both quorums.
fn shared([write, read]: &[Option<Quorum>; 2]) -> Option<Vec<Node>> {
    let has_ended = |it: &&Quorum| matches!(it.outcome, Outcome::Answered | Outcome::Stale);
    let (write, read) = (write.as_ref().filter(has_ended)?, read.as_ref().filter(has_ended)?);
    Some(write.servers.iter().copied().filter(|at| read.servers.contains(at)).collect())
}

/// The two rows, and what follows from them.
pub fn draw(frame: &Frame<'_, ReplicatedStore>, layout: &Layout, area: Rect) -> Tag {
    let (store, quorums) = (frame.model, latest(frame));
    let rows = Rect { y: area.y + 4.0, height: area.height * 0.6 - 4.0, ..area };
    let size =
        if area.height > 150.0 && layout.canvas.is_wide { Size::Large } else { Size::Normal };
    let kinds = [("write", "W", store.w, WRITE, "stored"), ("read", "R", store.r, READ, "replied")];
    let row = |nth: usize| {
        let (band, (name, letter, needed, colour, verb)) = (rows.row(nth, 2, 6.0), kinds[nth]);
        let middle = layout.column(band, Node(CLIENT)).centre();
        let name = if layout.canvas.is_wide { format!("{name} quorum") } else { name.to_owned() };
        let count = label(middle.moved(0.0, -7.0), format!("{letter} = {needed}")).size(size);
        tag!(g)
            .child(count.bold().colour(colour))
            .child(label(middle.moved(0.0, size.line() / 2.0), name).note().colour(colour))
            .child(set(layout, band, quorums[nth].as_ref(), colour, verb))
    };
    let both = shared(&quorums);
    let ring = |at: &Node| spotlight(layout.column(rows, *at), Colour::Ink);
    let shade = |at: &Node| {
        let column = layout.column(layout.nodes, *at);
        let column = Rect { height: rows.bottom() - column.y, ..column };
        column.inset(-4.0, -4.0).draw(Fill::Wash.class(Colour::Soft), 9.0)
    };
    let (verdict, colour) = verdict(frame, &quorums, both.as_deref());
    let verdict = label(area.at(0.5, 0.75), verdict).caption().size(size).bold().colour(colour);
    let verdict = if verdict.width() > area.width { verdict.size(Size::Small) } else { verdict };
    tag!(g, class: "quorums")
        .children(both.iter().flatten().map(shade))
        .children([0, 1].map(row))
        .children(both.iter().flatten().map(ring))
        .child(verdict)
        .child(label(area.at(0.5, 0.91), format!("N = {} replicas", store.n)))
}

/// A quorum: one band over its servers, which narrows to a line where it passes others.
fn set(layout: &Layout, band: Rect, quorum: Option<&Quorum>, colour: Colour, verb: &str) -> Tag {
    let cell = |at: u8| layout.column(band, Node(at));
    let stretch = |from: u8, to: u8| Rect { width: cell(to).right() - cell(from).x, ..cell(from) };
    let line = |rect: Rect, height: f64| Rect::around(rect.centre(), rect.width, height);
    let track = tag!(g).child(line(stretch(1, layout.count as u8 - 1), 4.0).draw("vacant", 2.0));
    let Some(Quorum { servers, outcome }) = quorum else { return track };
    let (verb, colour, fill) = match outcome {
        Outcome::Refused(..) => ("refuses", Colour::Lost, Fill::Dashed),
        Outcome::Open | Outcome::Failed => (verb, colour, Fill::Tint),
        Outcome::Answered | Outcome::Stale => (verb, colour, Fill::Solid),
    };
    let has = |at: &u8| servers.contains(&Node(*at));
    let members: Vec<u8> = (1..layout.count as u8).filter(has).collect();
    let bridge =
        |pair: &[u8]| line(stretch(pair[0], pair[1]), 4.0).draw(Fill::Solid.class(colour), 2.0);
    let run = |run: &[u8]| {
        stretch(run[0], run[run.len() - 1]).draw(fill.class(colour), (band.height / 2.0).min(18.0))
    };
    let word = |at: &u8| {
        let word = label(cell(*at).centre(), verb).bold().colour(colour);
        if word.width() > cell(*at).width { word.size(Size::Small) } else { word }
    };
    let words = tag!(g, class: (fill == Fill::Solid).then_some("on-solid"));
    track
        .child(tag!(g).children(members.windows(2).map(bridge)))
        .child(tag!(g).children(members.chunk_by(|a, b| a + 1 == *b).map(run)))
        .child(words.children(members.iter().map(word)))
}

fn verdict(
    frame: &Frame<'_, ReplicatedStore>,
    quorums: &[Option<Quorum>; 2],
    both: Option<&[Node]>,
) -> (String, Colour) {
    let (store, [write, read]) = (frame.model, quorums);
    let needed = if read.is_some() { store.r } else { store.w };
    let Some(last) = read.as_ref().or(write.as_ref()) else { return (String::new(), Colour::Soft) };
    if let (Outcome::Answered, Some(missing)) = (last.outcome, went_back(frame)) {
        return (format!("The read went back: the one before had {missing}"), Colour::Lost);
    }
    match (last.outcome, both) {
        (Outcome::Refused(at, 1), _) if at.0 != CLIENT => {
            (format!("{at} needs {needed} servers, and reaches only itself"), Colour::Lost)
        }
        (Outcome::Refused(at, reached), _) => {
            (format!("{at} needs {needed} servers, and reaches only {reached}"), Colour::Lost)
        }
        (Outcome::Failed, _) => ("The request ended without a quorum".to_owned(), Colour::Lost),
        (Outcome::Open, _) => (String::new(), Colour::Soft),
        (Outcome::Stale, Some([])) => ("No overlap: the read is stale".to_owned(), Colour::Lost),
        (Outcome::Stale, _) => ("The read misses an acknowledged write".to_owned(), Colour::Lost),
        (_, Some([])) => ("No overlap, but the write arrived in time".to_owned(), Colour::Wait),
        (_, Some([at, ..])) => (format!("Overlap at {at}: the read finds the write"), Colour::Ok),
        _ if read.is_some() => ("The read is fresh".to_owned(), Colour::Ok),
        _ => ("The write has its quorum: acknowledged".to_owned(), WRITE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kernel::World;
    use lab_kit::guide::Go::{Do, Hold, Lose, Rest, Said};
    use lab_kit::{guide::Go, testing::Driver};

    const LAB: Driver<ReplicatedStore> = Driver::NEW;
    const WRITTEN: [Go; 4] = [Do("write 1"), Lose("s1 to s3"), Rest, Do("read 3")];

    fn overlap(scene: &'static str, read: &[Go]) -> Option<Vec<Node>> {
        let run = LAB.play(scene, &[&WRITTEN, read].concat());
        shared(&latest(&World::frame(run.machine(), run.playhead().at)?))
    }

    #[test]
    fn majorities_share_the_server_that_replied() {
        let read = [Hold("s3 to s1", 500), Said("read returned")];
        assert_eq!(overlap("rounds=0&repair=none", &read), Some(vec![Node(2)]));
    }

    #[test]
    fn a_stale_read_shares_no_server_with_the_write() {
        assert_eq!(overlap("rounds=0&repair=none&r=1", &[]), Some(vec![]));
    }

    #[test]
    fn an_open_read_has_no_overlap_yet() {
        assert_eq!(overlap("rounds=0", &[]), None);
    }
}
