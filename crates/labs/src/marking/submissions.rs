//! Links and their senders, from a list or a spreadsheet.
//!
//! A link is recognised by its form, so its column needs no particular name or place.

use percent_encoding::{CONTROLS, percent_decode_str, utf8_percent_encode};
use tables::{Row, Rows, Separator};

/// The start of a link's fragment.
const LAB: &str = "#/lab/";
/// Parts of the headers of columns that say who sent a link, the best group first.
const SENDER_HEADERS: [&[&str]; 3] =
    [&["name", "nom"], &["student", "learner", "who"], &["mail", "user"]];
/// Words of the header of a column of links.
const LINK_HEADERS: [&str; 8] =
    ["link", "links", "url", "urls", "solution", "solutions", "answer", "answers"];

/// A link that a learner sent.
#[derive(Debug, Clone)]
pub struct Submission {
    /// The line of the file, from 1.
    pub line: u64,
    /// The sender, or else the line.
    pub who: String,
    /// The link. It is empty where a learner sent none.
    pub link: String,
}

/// A row or a line, as links and other text.
struct Record {
    line: u64,
    who: String,
    links: Vec<String>,
}

/// The submissions of a text, in its order.
pub fn read(text: &str) -> Vec<Submission> {
    let text = encode_moves(&text.replace("&amp;", "&"));
    let mut submissions = Vec::new();
    for Record { line, who, mut links } in table(&text).unwrap_or_else(|| list(&text)) {
        let who = if who.is_empty() { format!("line {line}") } else { who };
        links.resize(links.len().max(1), String::new());
        submissions.extend(links.into_iter().map(|link| Submission {
            line,
            who: who.clone(),
            link,
        }));
    }
    submissions
}

/// Percent-encodes the moves of each shift, as in `do=grow:35,stop:70`. Their commas end neither link nor cell.
fn encode_moves(text: &str) -> String {
    let mut encoded = String::with_capacity(text.len());
    for mut rest in text.split_inclusive(['?', '&']) {
        let mut separator = ("do=", "do=");
        while let Some((first, after)) = rest.strip_prefix(separator.0).and_then(split_move) {
            encoded += separator.1;
            encoded.extend(utf8_percent_encode(first, CONTROLS));
            (rest, separator) = (after, (",", "%2C"));
        }
        encoded += rest;
    }
    encoded
}

/// The move that a text begins with, and the rest. A time of day is none.
fn split_move(text: &str) -> Option<(&str, &str)> {
    let (name, time) = text.split_once(':')?;
    let rest = time.trim_start_matches(|sign: char| sign.is_ascii_digit());
    let is_name = name.starts_with(|sign: char| !sign.is_ascii_digit())
        && name.chars().all(|sign| sign.is_alphanumeric() || "-_%".contains(sign));
    (is_name && rest.len() < time.len()).then(|| text.split_at(text.len() - rest.len()))
}

/// Whether a character can be part of a link that the page wrote.
fn is_of_link(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || "-._~%&=?#/:+@".contains(letter)
}

fn link_start(text: &str) -> Option<usize> {
    let starts =
        |at: &usize| ["https://", "http://", LAB].iter().any(|it| text[*at..].starts_with(it));
    text.match_indices(['h', '#']).map(|(at, _)| at).find(starts)
}

/// The link itself, where a mail service has put it into the query of a redirection.
fn unwrapped(link: &str) -> String {
    let values = link.split(['?', '&']).filter_map(|part| part.split_once('='));
    let inner = values
        .map(|(_, value)| percent_decode_str(value).decode_utf8_lossy())
        .find(|it| it.contains(LAB));
    inner.filter(|_| !link.contains(LAB)).map_or_else(|| link.to_owned(), Into::into)
}

impl Record {
    fn new(line: u64, mut text: &str) -> Record {
        let (mut words, mut links) = (Vec::new(), Vec::new());
        while let Some(start) = link_start(text) {
            let (before, rest) = text.split_at(start);
            let (link, after) =
                rest.split_at(rest.find(|it| !is_of_link(it)).unwrap_or(rest.len()));
            words.extend(before.split_whitespace());
            links.push(unwrapped(link));
            text = after;
        }
        words.extend(text.split_whitespace());
        if links.iter().any(|link| link.contains(LAB)) {
            links.retain(|link| link.contains(LAB));
        }
        // Markdown and mails repeat a link as its own text.
        links.dedup();
        let is_frame = |letter| " ,;:.|-–—*•\"'`<>()[]".contains(letter);
        let mut who = words.join(" ").trim_matches(is_frame).to_owned();
        for (open, close) in [('(', ')'), ('<', '>')] {
            who.extend((who.rfind(open) > who.rfind(close)).then_some(close));
        }
        Record { line, who, links }
    }
}

/// Whether the text above the first link is a header rather than a learner without a link.
fn is_header(text: &str) -> bool {
    let is_known =
        |word| LINK_HEADERS.contains(&word) || SENDER_HEADERS.iter().any(|it| it.contains(&word));
    text.to_lowercase().split(|it: char| !it.is_alphabetic()).any(is_known)
}

/// The records of a table, if one separator splits every row that has a link.
fn table(text: &str) -> Option<Vec<Record>> {
    let column = |row: &Row| row.cells.iter().position(|cell| link_start(cell).is_some());
    let is_split = |row: &Row| row.cells.len() > 1;
    let is_cell = |row: &Row| row.cells.iter().any(|cell| link_start(cell.trim()) == Some(0));
    let rows = [Separator::Tab, Separator::Semicolon, Separator::Comma, Separator::Bar]
        .into_iter()
        .map(|separator| Rows::verbatim(text, separator).collect::<Vec<_>>())
        .find(|rows| {
            rows.iter().any(is_cell)
                && rows.iter().filter(|row| column(row).is_some()).all(is_split)
        })?;
    let (first, place) = rows.iter().enumerate().find_map(|(at, row)| Some((at, column(row)?)))?;
    let is_titled =
        |row: &Row| row.width() > 1 && row.cells.get(place).is_some_and(|it| !it.trim().is_empty());
    let header = rows[..first].iter().position(is_titled);
    let senders = header.and_then(|at| sender_columns(&rows[at], place));
    let record = |row: &Row| {
        let mut record = Record::new(row.line, &row.cells.join(" "));
        if let Some(senders) = &senders {
            let cells: Vec<_> =
                senders.iter().filter_map(|&at| Some(row.cells.get(at)?.trim())).collect();
            record.who = cells.join(" ").trim().to_owned();
        }
        record
    };
    let has_words = |row: &&Row| row.cells.iter().any(|cell| cell.contains(char::is_alphanumeric));
    Some(rows[header.map_or(0, |at| at + 1)..].iter().filter(has_words).map(record).collect())
}

/// The columns that name the sender, such as “First name” and “Last name”.
fn sender_columns(header: &Row, of_links: usize) -> Option<Vec<usize>> {
    SENDER_HEADERS.iter().find_map(|parts| {
        let fits = |at: &usize| {
            *at != of_links && parts.iter().any(|it| header.cells[*at].to_lowercase().contains(it))
        };
        Some((0..header.cells.len()).filter(fits).collect::<Vec<_>>()).filter(|it| !it.is_empty())
    })
}

/// The records of lines with a name beside each link, above it, or nowhere.
fn list(text: &str) -> Vec<Record> {
    let lines: Vec<_> = tables::text::lines(text).map(str::trim).collect();
    let (mut records, mut at) = (Vec::new(), 0);
    while at < lines.len() {
        let end = at + 1 + continuation(lines[at], &lines[at + 1..]);
        let record = Record::new(at as u64 + 1, &lines[at..end].concat());
        let is_title = records.is_empty() && is_header(&record.who);
        if !record.links.is_empty()
            || !(record.who.is_empty() || record.who.starts_with('#') || is_title)
        {
            records.push(record);
        }
        at = end;
    }
    let is_pair = |name: &Record, link: &Record| name.links.is_empty() && link.who.is_empty();
    let pairs = records.windows(2).filter(|two| is_pair(&two[0], &two[1])).count();
    // One line above many bare links is no name of the first.
    if 2 * pairs > records.iter().filter(|it| it.who.is_empty()).count() {
        records.dedup_by(|link, name| {
            let is_joined = is_pair(name, link);
            if is_joined {
                name.links.append(&mut link.links);
            }
            is_joined
        });
    }
    records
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
