//! Lines with a name beside each link, above it, below it, or nowhere.

use super::chat::{self, Line};
use super::links::{Record, link_start};
use super::{Reading, columns};

/// Words of a heading above links.
const HEADINGS: [&str; 8] =
    ["link", "links", "url", "urls", "solution", "solutions", "answer", "answers"];

fn is_heading(text: &str) -> bool {
    let names_links = text
        .to_lowercase()
        .split(|sign: char| !sign.is_alphabetic())
        .any(|word| HEADINGS.contains(&word));
    names_links || columns::sender_rank(text).is_some()
}

pub fn read(text: &str) -> Reading {
    let raw: Vec<_> = tables::text::lines(text).collect();
    let lines: Vec<_> = raw.iter().map(|line| line.trim()).collect();
    let (mut kept, mut skipped, mut at) = (Vec::new(), Vec::new(), 0);
    while at < lines.len() {
        let end = at + 1 + continuation(lines[at], &lines[at + 1..]);
        let record = Record::new(at as u64 + 1, &lines[at..end].concat());
        let line = Line::new(record, &raw);
        let Record { who, links, .. } = &line.record;
        let is_title = line.text.starts_with('#') || kept.is_empty() && is_heading(who);
        if links.is_empty() && is_title {
            skipped.push((line.record.line, line.text));
        } else if !links.is_empty() || !line.text.is_empty() {
            kept.push(line);
        }
        at = end;
    }
    let (mut records, is_chat) = chat::records(kept);
    if is_chat {
        let layout = "Read as a chat, with each name next to the time of its message.";
        return Reading::new(records, layout.to_owned(), &skipped);
    }
    let is_indented = |record: &Record| raw[record.line as usize - 1].starts_with([' ', '\t']);
    let place =
        if join_messages(&mut records, &is_indented) { "above" } else { join_pairs(&mut records) };
    Reading::new(records, format!("Read as a list, with each name {place} its link."), &skipped)
}

/// Joins the messages of a saved chat, which are indented below their senders. Says whether this is such a chat.
fn join_messages(records: &mut Vec<Record>, is_indented: &dyn Fn(&Record) -> bool) -> bool {
    // Below the heading of a group, several lines have a name and a link.
    let is_message = |lines: &[Record]| {
        let named = lines.iter().filter(|line| !line.links.is_empty() && !line.who.is_empty());
        !is_indented(&lines[0]) && lines[0].links.is_empty() && named.count() < 2
    };
    let messages = || records.chunk_by(|_, next| is_indented(next));
    let is_chat = messages().count() > 1 && messages().all(is_message);
    if is_chat {
        join(records, &|_, next| is_indented(next));
    }
    is_chat
}

/// Joins each bare link with the name on the line next to it, and says where the names stand.
fn join_pairs(records: &mut Vec<Record>) -> &'static str {
    let is_pair = |name: &Record, link: &Record| name.links.is_empty() && link.who.is_empty();
    let count =
        |name, link| records.windows(2).filter(|two| is_pair(&two[name], &two[link])).count();
    let (above, below): (usize, usize) = (count(0_usize, 1_usize), count(1, 0));
    // One line above many bare links is no name of the first.
    if 2 * above.max(below) <= records.iter().filter(|record| record.who.is_empty()).count() {
        "beside"
    } else if above >= below {
        join(records, &is_pair);
        "above"
    } else {
        records.reverse();
        join(records, &is_pair);
        records.reverse();
        "below"
    }
}

/// Gives each record the links of those that follow it and belong to it.
fn join(records: &mut Vec<Record>, owns: &dyn Fn(&Record, &Record) -> bool) {
    records.dedup_by(|next, owner| {
        let is_joined = owns(owner, next);
        if is_joined {
            owner.links.append(&mut next.links);
        }
        is_joined
    });
}

/// The number of following lines that complete a link which a mail has wrapped.
fn continuation(line: &str, following: &[&str]) -> usize {
    let is_whole =
        |text: &str| text.rsplit_once("&fp=").is_some_and(|(_, digits)| digits.len() >= 4);
    if link_start(line).is_none() || is_whole(line) {
        return 0;
    }
    let mut joined = line.to_owned();
    let parts = following
        .iter()
        .take_while(|it| !it.is_empty() && !it.contains(' ') && link_start(it).is_none());
    for (count, part) in (1..).zip(parts) {
        joined += part;
        if is_whole(&joined) {
            return count;
        }
        if joined.len() > kernel::link::ADDRESS_MAX {
            break;
        }
    }
    0
}
