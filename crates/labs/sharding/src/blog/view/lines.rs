//! What a reader has read, as lines: pages with what was asked for them, their rows, and what should
//! have been among them.

use super::read::{is_out_of_order, post};
use super::shown::{Line, Mark, Reading};
use crate::blog::Blog;
use crate::blog::small_set::SmallSet;
use crate::blog::state::{self, Account, PageRequest, Scope, State, User};
use crate::blog::timeline::{self, Start};
use kernel::{Tone, order};
use lab_kit::measure::numbers::counted;

/// A page of so many rows is short.
const SHORT: u8 = 3;

/// A line that is yet to be written.
enum Draft {
    /// Which page begins, from 0, and where.
    Page(usize, Start),
    /// A post, and what is remarkable about it.
    Post(state::Post, Mark),
}

/// What a user reads.
pub fn reading(blog: &Blog, state: &State, reader: User, same: &[u32]) -> Reading {
    let account = state.account(reader);
    let read = account.reading.as_ref();
    let scope = account.ask.as_ref().map(|ask| ask.scope).or(read.map(|read| read.scope));
    let name = blog.user_name(reader);
    let title = match scope {
        None | Some(Scope::Home) => format!("{name}’s timeline"),
        Some(Scope::User(author)) => format!("{}’s posts, read by {name}", blog.user_name(author)),
    };
    let (tone, status) = status(account);
    let mut drafts = Vec::new();
    // A reader who begins again has nothing yet.
    let is_new = account.ask.as_ref().is_some_and(|ask| ask.nth == 0);
    if let Some(read) = read.filter(|_| !is_new) {
        drafts.extend(newer(state, account, read).map(|post| Draft::Post(post, Mark::Newer)));
        pages(state, read, same, &mut drafts);
    }
    if let Some(ask) = &account.ask {
        coming(blog, ask, &mut drafts);
    }
    let lines = drafts.iter().map(|draft| line(blog, state, draft)).collect();
    Reading { title, status, tone, is_short: blog.rows <= SHORT, lines }
}

/// The newest post that was written between the first page and a later one.
fn newer(state: &State, account: &Account, read: &state::Reading) -> Option<state::Post> {
    let top = read.rows.first().filter(|_| read.pages.len() > 1 || account.ask.is_some())?;
    let is_new = |post: &&state::Post| {
        read.users.has(post.author) && post.id > top.id && !read.stood.contains(&post.number)
    };
    state.live_posts().filter(is_new).max_by_key(|post| post.id).copied()
}

/// How far it is: its role, and in words.
fn status(account: &Account) -> (Tone, String) {
    if let Some(ask) = &account.ask {
        let shards: SmallSet = ask.waiting.iter().map(|(shard, _)| *shard).collect();
        return (Tone::Wait, format!("◷ page {}: waits for {}", ask.nth + 1, named(shards)));
    }
    let Some(read) = &account.reading else {
        return (Tone::Plain, "nothing read yet".to_owned());
    };
    let rows = |count: usize, one: &str, many: &str| match count {
        1 => format!("1 {one}"),
        _ => format!("{count} {many}"),
    };
    if !read.silent.is_empty() {
        return (Tone::Lost, format!("✕ incomplete: no answer from {}", named(read.silent)));
    }
    if !read.missing.is_empty() {
        let missing = rows(read.missing.len(), "post is missing", "posts are missing");
        return (Tone::Lost, format!("✕ called complete, but {missing}"));
    }
    let mut wrong = Vec::new();
    if !read.repeated.is_empty() {
        wrong.push(rows(read.repeated.len(), "row twice", "rows twice"));
    }
    if !read.skipped.is_empty() {
        wrong.push(rows(read.skipped.len(), "post skipped", "posts skipped"));
    }
    if !wrong.is_empty() {
        return (Tone::Lost, ["✕ ", &wrong.join(", ")].concat());
    }
    let what = if read.is_over { ", to the end" } else { " so far" };
    let pages = rows(read.pages.len(), "page", "pages");
    (Tone::Ok, format!("✓ complete{what}: {} on {pages}", rows(read.rows.len(), "post", "posts")))
}

/// Shards by their names.
fn named(shards: SmallSet) -> String {
    let names: Vec<String> = shards.iter().map(|shard| shard.to_string()).collect();
    match names.as_slice() {
        [] => "no shard".to_owned(),
        [one] => format!("shard {one}"),
        [first @ .., last] => format!("shards {} and {last}", first.join(", ")),
    }
}

/// The pages that were read, and what is not on them.
fn pages(state: &State, read: &state::Reading, same: &[u32], drafts: &mut Vec<Draft>) {
    let mut absent = absent(state, read);
    let mut rows = (0_usize..).zip(&read.rows).peekable();
    let mut begin = 0_usize;
    for (nth, (count, start)) in read.pages.iter().zip(&read.starts.0).enumerate() {
        drafts.push(Draft::Page(nth, *start));
        begin += usize::from(*count);
        while let Some((place, row)) = rows.next_if(|(place, _)| *place < begin) {
            absent.retain(|(ghost, mark)| {
                let is_here = ghost.id > row.id;
                if is_here {
                    drafts.push(Draft::Post(*ghost, *mark));
                }
                !is_here
            });
            drafts.push(Draft::Post(*row, mark(state, read, place, same)));
        }
    }
    drafts.extend(absent.into_iter().map(|(ghost, mark)| Draft::Post(ghost, mark)));
}

/// What should have been on the pages and still stands, the highest id first.
fn absent(state: &State, read: &state::Reading) -> Vec<(state::Post, Mark)> {
    let of = |numbers: &[u32], mark: Mark| -> Vec<(state::Post, Mark)> {
        numbers.iter().filter_map(|number| Some((*state.post(*number)?, mark))).collect()
    };
    let mut absent = of(&read.missing, Mark::Missing);
    let skipped = read.skipped.iter().copied().filter(|number| !read.missing.contains(number));
    absent.extend(of(&skipped.collect::<Vec<u32>>(), Mark::Skipped));
    order::sorted(absent, |(post, _): &(state::Post, Mark)| {
        (u64::MAX - post.id, post.number.into())
    })
}

/// What is remarkable about a row.
fn mark(state: &State, read: &state::Reading, place: usize, same: &[u32]) -> Mark {
    let row = &read.rows[place];
    if read.repeated.iter().any(|repeated| usize::from(*repeated) == place) {
        return Mark::Again;
    }
    if same.contains(&row.number) {
        return Mark::SameId;
    }
    match is_out_of_order(row, &read.rows[..place]) {
        true => Mark::OutOfOrder,
        false if state.post(row.number).is_none() => Mark::Gone,
        false => Mark::None,
    }
}

/// What has come so far for the page that is asked for.
fn coming(blog: &Blog, ask: &PageRequest, drafts: &mut Vec<Draft>) {
    drafts.push(Draft::Page(ask.nth.into(), ask.start));
    let lists: Vec<&[state::Post]> = ask.found.iter().map(Vec::as_slice).collect();
    let (rows, _) = timeline::page(&lists, ask.start, blog.rows.into());
    drafts.extend(rows.into_iter().map(|row| Draft::Post(row, Mark::Coming)));
}

/// Where a page begins.
fn head(nth: usize, start: Start) -> String {
    let page = nth + 1;
    match start {
        Start::Cursor(None) | Start::Offset(0) => format!("page {page}: the newest"),
        Start::Cursor(Some(before)) => format!("page {page}: ids below {before}"),
        Start::Offset(skipped) => format!("page {page}: skip {}", counted(skipped, "row")),
    }
}

fn line(blog: &Blog, state: &State, draft: &Draft) -> Line {
    match draft {
        Draft::Page(nth, start) => Line::Page(head(*nth, *start)),
        Draft::Post(of, mark) => {
            Line::Post(post(blog, of, *mark), state.account(of.author).home.into())
        }
    }
}
