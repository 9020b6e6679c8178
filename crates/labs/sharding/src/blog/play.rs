//! The first steps of *Play*: write a post, and write one between two pages. The choices that follow are in `fix.rs`.

use super::action::Action;
use super::fact::{Fact, Page};
use super::model::Blog;
use super::state::{Power, Scope, ShardNo, State, User};
use super::words::{self, shard};
use kernel::{Machine, Tone};
use lab_kit::measure::numbers::{counted, list};
use lab_kit::play::{Outcome, Play, Script, facts, frame};

/// The user whose timeline the first step shows.
const READER: User = 0;

pub const PLAY: Play = Play {
    preset: "write-and-page",
    param: "keys",
    buttons: &["post 0", "post 1", "home 0"],
    outcome,
    refusal,
    fault,
    repair: "restart ",
    tested: super::story::TESTED,
    ..Play::NONE
};

fn fault(script: &mut Script) -> Option<String> {
    if script.plays_by_itself() {
        return script.inject(plain_fault);
    }
    script.settle()?;
    let frame = script.frame::<Blog>()?;
    let author = frame.state.account(READER).follows.iter().next().unwrap_or(READER);
    let label = match [author, READER].map(|user| frame.model.user_name(user)) {
        [_, reader] if author == READER => format!("Let {reader} post between two pages"),
        [author, reader] => format!("Let {author} post while {reader} turns the page"),
    };
    for action in [Action::Home(READER), Action::Post(author)] {
        script.act(&action.to_string())?;
        script.settle()?;
    }
    script.act(&Action::Next(READER).to_string())?;
    Some(label)
}

fn plain_fault(_: &Blog, state: &State) -> Option<Action> {
    let is_up = |number: &ShardNo| state.shard(*number).power == Power::Up;
    let posts = |number: ShardNo| state.shard(number).posts().count();
    let up = state.shard_numbers().filter(is_up);
    let fullest = up.max_by_key(|number| (posts(*number), std::cmp::Reverse(*number)));
    fullest.map(Action::Crash)
}

fn refusal(machine: &dyn Machine, action: &str) -> Option<String> {
    let frame = frame::<Blog>(machine)?;
    let (user, what) = match Action::read(action)? {
        Action::Post(user) => (user, "write"),
        Action::Home(user) => (user, "read"),
        _ => return None,
    };
    if user >= frame.model.users {
        let users = counted(frame.model.users, "user");
        return Some(format!("The blog has only {users}. Raise the parameter “users”."));
    }
    let is_down = |number| frame.state.shard(number).power == Power::Down;
    let advice = match frame.state.shard_numbers().find(|number| is_down(*number)) {
        Some(number) => format!("Restart {}, or start again.", shard(number)),
        None => "Wait for it, or start again.".to_owned(),
    };
    let name = frame.model.user_name(user);
    Some(format!(
        "{name} can send one {what} at a time, and the last one has no answer yet. {advice}"
    ))
}

fn outcome(machine: &dyn Machine) -> Option<Outcome> {
    let frame = frame::<Blog>(machine)?;
    let (blog, state) = (frame.model, frame.state);
    let home = |user| shard(state.account(user).home);
    facts(&frame).find_map(|fact| {
        Some(match *fact {
            Fact::Wrote(user, _) | Fact::HeldBack(user) | Fact::NoIdYet(_, user) | Fact::SentElsewhere(_, user) => {
                let name = blog.user_name(user);
                Outcome::pending(&format!("{name}’s post is on its way to {}.", home(user)))
                    .marking(format!("{name} writes"))
            }
            Fact::Deletes(user, id) => Outcome::pending(&format!("The deletion of post {id} is on its way to {}.", home(user))),
            Fact::Joined { .. } | Fact::Leaves { .. } | Fact::Moved { .. } if let Some(down) = blocks_move(state) => {
                let advice = format!("A move waits for {}, which is down. Restart it.", shard(down));
                Outcome { tone: Tone::Wait, ..Outcome::of_change(&words::say(blog, fact), &advice) }
            }
            Fact::Acknowledged(user, Some(id)) => {
                let (name, home) = (blog.user_name(user), home(user));
                let text = format!(
                    "{name}’s post is stored on {home}, which holds all of {name}’s posts. That shard made its id, \
                     {id}, and asked no other."
                );
                Outcome::new(Tone::Ok, &text).marking(id.to_string())
            }
            Fact::WriteLate(user) => {
                let (name, home) = (blog.user_name(user), home(user));
                let text = format!("{name}’s write timed out: {home} did not answer, and no other shard may take it.");
                Outcome::new(Tone::Lost, &text).marking(format!("{name} writes"))
            }
            Fact::Asked { reader, shards, .. } => {
                let (name, shards) = (blog.user_name(reader), counted(shards.len(), "shard"));
                Outcome::pending(&format!("The application asks {shards} for {name}’s page."))
                    .marking(format!("{name}’s timeline"))
            }
            Fact::Read(ref page) => read(blog, state, page),
            Fact::Stored { .. } | Fact::Archived(..) | Fact::Acknowledged(_, None) => return None,
            _ => Outcome::of_change(&words::say(blog, fact), "Read a timeline."),
        })
    })
}

/// A crashed shard that a user has to move from or to.
fn blocks_move(state: &State) -> Option<ShardNo> {
    let moves = state.accounts.iter().filter_map(|account| account.moving.as_ref());
    moves.flat_map(|it| [it.from, it.to]).find(|number| state.shard(*number).power == Power::Down)
}

/// Whether a post that belongs on these pages was written after the first of them was requested.
fn has_new_post(state: &State, page: &Page) -> bool {
    let reading = state.account(page.reader).reading.as_ref();
    reading.is_some_and(|reading| reading.new_posts(state) > 0)
}

fn read(blog: &Blog, state: &State, page: &Page) -> Outcome {
    let reader = blog.user_name(page.reader);
    let title = match page.scope {
        Scope::Home => format!("{reader}’s timeline"),
        Scope::User(author) => format!("The page with {}’s posts", blog.user_name(author)),
    };
    let posts = |count: usize| counted(count as u64, "post");
    let (tone, text) = if !page.silent.is_empty() {
        let silent = list(&Vec::from_iter(page.silent.iter().map(shard)));
        let is_wanted = |user: &u8| match page.scope {
            Scope::Home => *user == page.reader || state.account(page.reader).follows.has(*user),
            Scope::User(author) => *user == author,
        };
        let authors = state
            .users()
            .filter(is_wanted)
            .filter(|user| page.silent.has(state.account(*user).home));
        let authors = list(&Vec::from_iter(authors.map(|user| blog.user_name(user).to_owned())));
        let whose = if authors.is_empty() {
            "some posts".to_owned()
        } else {
            format!("the posts of {authors}")
        };
        let rest = match page.rows.len() {
            0 => String::new(),
            count => format!(" The other shards still deliver {}.", posts(count)),
        };
        (Tone::Lost, format!("lacks {whose}: {silent} did not answer.{rest}"))
    } else if !page.missing.is_empty() {
        (Tone::Lost, format!("lacks {}, though every shard answered.", posts(page.missing.len())))
    } else if !page.repeated.is_empty() {
        let why = match has_new_post(state, page) {
            true => " A new post arrived between two pages, and pushed every row down.",
            false => "",
        };
        (Tone::Lost, format!("repeats {} of an earlier page.{why}", posts(page.repeated.len())))
    } else if !page.skipped.is_empty() {
        (Tone::Lost, format!("skips {} between two pages.", posts(page.skipped.len())))
    } else if page.nth > 0 && has_new_post(state, page) {
        let (rows, nth) = (posts(page.rows.len()), page.nth + 1);
        let text = format!(
            "shows {rows} on page {nth}. A new post arrived between two pages, and no row came twice."
        );
        (Tone::Ok, text)
    } else {
        let shards = counted(page.shards, "shard");
        (
            Tone::Ok,
            format!(
                "shows {}. The application asked {shards}, and merged the answers by id.",
                posts(page.rows.len())
            ),
        )
    };
    Outcome::new(tone, &[&title, " ", &text].concat()).marking(title)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lab_kit::guide::Go::{Do, Said};
    use lab_kit::testing::Driver;

    #[test]
    fn a_move_that_waits_for_a_crashed_shard_asks_for_its_restart() {
        let entry = lab_kit::testing::entry::<Blog>();
        let presses = ["crash 2", "crash 3", "remove 1"];
        let (run, text) = lab_kit::presses::pressed(entry, "write", &presses);
        assert!(text.ends_with("which is down. Restart it."), "{text}");
        assert_eq!(entry.repair(run.machine()).unwrap().text, "restart 2");
    }

    #[test]
    fn a_page_that_skips_a_post_says_so() {
        let script = [
            Do("home 0"),
            Said("gets page 1"),
            Do("delete 6"),
            Said("acknowledged"),
            Do("next 0"),
            Said("gets page 2"),
        ];
        let run = Driver::<Blog>::NEW.play("write&first-posts=2&rows=2&paging=offset", &script);
        let text = outcome(run.machine()).expect("a page was read").text;
        assert_eq!(text, "Ada’s timeline skips 1 post between two pages.");
    }

    #[test]
    fn a_post_between_two_pages_repeats_a_row_only_under_a_plain_offset() {
        for (paging, words) in [
            ("offset", "repeats 1 post of an earlier page. A new post"),
            ("cursor", "shows 2 posts on page 2"),
            ("adjusted-offset", "shows 2 posts on page 2"),
            ("filtered-offset", "shows 1 post on page 2"),
        ] {
            for before in ["post 0", "post 1", "home 0", "break"] {
                let scene = format!("write-and-page&paging={paging}");
                let text = lab_kit::presses::sentence::<Blog>(&scene, &[before, "break"]);
                assert!(text.contains(words), "{paging}, {before}: {text}");
            }
        }
    }

    #[test]
    fn a_page_that_the_filter_has_shortened_is_not_the_last() {
        let scene = "write-and-page&paging=filtered-offset";
        let text = lab_kit::presses::sentence::<Blog>(scene, &["break", "next 0"]);
        assert!(text.contains("shows 1 post on page 3"), "{text}");
    }
}
