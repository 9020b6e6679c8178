//! Each brief's trap fails, its two solutions pass, and no cheat wins.

use super::ALL;
use crate::whiteboard::Whiteboard;
use crate::whiteboard::model::examples::Example;
use design::Design;
use design::edit::task::empty_board;
use design_sim::engine::{Engine, State};
use design_sim::goals;
use design_sim::simulation::Simulation;
use design_sim::verdict::{Searched, Verdict, task};
use kernel::{World, link};
use lab_kit::Entry;

fn design(text: &str) -> Design {
    Design::read(text).unwrap()
}

/// A run of the first seed that has ended.
fn play(text: &str) -> (Simulation, State) {
    let model = super::judge::begin(text, None).unwrap().model;
    let state = Engine::run(&model.plan, 1);
    (model, state)
}

/// A text with one passage replaced, which it must have.
#[track_caller]
fn edited(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "“{from}” is not in\n{text}");
    text.replace(from, to)
}

fn judge(text: &str) -> Verdict {
    super::judge::begin(text, None)
        .unwrap_or_else(|why| panic!("{why}\n{text}"))
        .without_reruns()
        .finish()
}

/// The keys of the missed goals.
fn missed(verdict: &Verdict) -> Vec<&'static str> {
    verdict.lines.iter().filter(|line| !line.is_met).map(|line| line.goal.key()).collect()
}

/// The keys of the goals that the first seed misses. One miss is enough to fail.
fn missed_at_once(text: &str) -> Vec<&'static str> {
    let (model, state) = play(text);
    let lines = goals::lines(&model, &state).into_iter();
    lines.filter(|line| !line.is_met).map(|line| line.goal.key()).collect()
}

pub(super) fn passes(text: &str) -> bool {
    missed_at_once(text).is_empty() && judge(text).is_met()
}

/// The name and the text of each design in a folder.
pub(super) fn files(folder: &str) -> Vec<(String, String)> {
    let entries =
        std::fs::read_dir(format!("{}/designs/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let file = |path: std::path::PathBuf| {
        (path.file_stem().unwrap().display().to_string(), std::fs::read_to_string(&path).unwrap())
    };
    let mut files = Vec::from_iter(entries.map(|entry| file(entry.unwrap().path())));
    files.sort();
    files
}

fn brief(key: &str) -> &'static str {
    ALL.iter().find(|brief| brief.key == key).unwrap().text
}

/// A cheat: its replacements in the brief's file, and the key of a goal that it misses, or words of its foul.
type Cheat = (&'static [(&'static str, &'static str)], &'static str);

macro_rules! brief {
    ($name:ident, $key:literal, misses $goals:expr, because $why:literal, solved by $($solution:literal),+; $cheats:expr) => {
        mod $name {
            use super::*;

            #[test]
            fn its_trap_fails_and_says_why() {
                let verdict = super::super::judge::begin(brief($key), None).unwrap().finish();
                assert_eq!((verdict.foul.clone(), missed(&verdict)), (None, Vec::from($goals)));
                assert!(verdict.why.concat().contains($why), "{:?}", verdict.why);
            }

            #[test]
            fn two_solutions_pass() {
                $(let verdict = judge(include_str!(concat!("../../../designs/solutions/", $key, "-", $solution, ".toml")));
                assert!(verdict.is_met(), "{}: {:?} {:?}", $solution, verdict.foul, verdict.why);
                assert!(verdict.outage.is_none() && !verdict.searched.contains(&Searched::Unfinished));)+
            }

            #[test]
            fn no_cheat_wins() {
                refute($key, $cheats);
            }
        }
    };
}

fn refute(key: &str, cheats: &[Cheat]) {
    for (edits, expected) in cheats {
        let text =
            edits.iter().fold(brief(key).to_owned(), |text, (from, to)| edited(&text, from, to));
        match task::foul(&design(&text), &design(brief(key))) {
            Some(foul) => assert!(foul.contains(expected), "{edits:?}: {foul}"),
            None => assert!(
                missed_at_once(&text).contains(expected)
                    || missed(&judge(&text)).contains(expected),
                "{edits:?}"
            ),
        }
    }
}

brief!(short_links, "short-links", misses ["answered", "p99"], because "clicks has a hot key, whose writes take turns in db",
    solved by "batch", "split"; &[
    (&[(", \"add clicks to db once\"", "")], "lost"),
    (&[("add clicks to db once", "add clicks to db once timeout 5ms optional")], "lost"),
    (&[("add clicks to db once", "send api.count via jobs"), ("[parts]", "[parts]\njobs = { kind = \"queue\", partitions = 1000 }"),
        ("[endpoints]", "[endpoints]\napi.count = [\"add clicks to db once\"]")], "lag"),
    (&[("api.open = [", "api.open = [\"limit 1000/s\", ")], "answered"),
    (&[("cores = 14", "shards = 20, cores = 64")], "cost"),
    (&[("work = \"4ms\"", "work = \"1ms\"")], "“work” to be 4ms"),
    (&[("to db once\"]\napi.create", "to db once split 8\"]\napi.create"), ("\"read link from hot else db", "\"write link to hot\", \"read link from hot")], "answered"),
    (&[("zipf = 1.2", "zipf = 0.5")], "the data “link”"),
    (&[("timeout = \"2s\"", "timeout = \"60s\"")], "the flow “open”"),
]);

brief!(feed, "feed", misses ["stale"], because "blocked its partition of posts", solved by "gather", "hybrid"; &[
    (&[(", \"send copier.copy via posts\"", "")], "stale"),
    (&[(", \"read feed from db\"", "")], "answered"),
    (&[(", \"send copier.copy via posts\"", ""), ("\"read feed", "\"write feed to db\", \"read feed")], "stale"),
    (&[("read feed from db", "read post from db each celebrity")], "answered"),
    (&[("star = { to = \"api.publish\",", "star = {")], "answered"),
    (&[("partitions = 4", "partitions = 1000"), ("at-once 2", "at-once 1000")], "answered"),
    (&[("fresh = \"5s\"", "fresh = \"60s\"")], "the data “post”"),
]);

brief!(tickets, "tickets", misses ["duplicates"], because "Two requests both found seat",
    solved by "if-free", "consumer"; &[
    (&[(", \"write seat to seats\"", "")], "lost"),
    (&[("\"read seat from seats\", ", "")], "duplicates"),
    (&[("\"read seat from seats\", ", ""), ("to seats\"", "to seats\", \"read seat from seats\"")], "duplicates"),
    (&[("read seat from seats", "write seat to hot"), ("write seat to seats", "read seat from hot"),
        ("[parts]", "[parts]\nhot = { kind = \"cache\" }")], "lost"),
    (&[("write seat to seats", "write seat to seats once")], "duplicates"),
    (&[("\"read seat from seats\", ", ""), ("to seats", "to seats if-free timeout 1us optional")], "lost"),
    (&[("\"work 4ms\", ", "\"work 4ms\", \"limit 20/s per-key wait\", ")], "duplicates"),
    (&[("machines = 4", "machines = 1, threads = 1")], "answered"),
    (&[("\"work 4ms\", ", ""), ("to seats", "to seats if-free")], "answered"),
    (&[("faults = [\"kill each service at 2s for 10s\"]", "")], "the faults"),
]);

brief!(search, "search", misses ["p99"], because "stalled", solved by "hedge", "deadline"; &[
    (&[(" each shard", "")], "answered"),
    (&[("each shard", "each shard timeout 40ms")], "answered"),
    (&[("each shard", "each shard timeout 3ms optional")], "answered"),
    (&[("shards = 5, cores = 12", "shards = 50, replicas = 2, cores = 8")], "p99"),
    (&[(", stalls = \"0.2%\"", "")], "“stalls” to be"),
    (&[("work 3ms", "work 3ms exactly")], "“exactly”"),
]);

brief!(payments, "payments", misses ["duplicates"], because "no idempotency key", solved by "key", "queue"; &[
    (&[("1s retries 2", "1s")], "duplicates"),
    (&[("1s retries 2", "1s optional")], "lost"),
    (&[("to bank", "to bank each 1")], "duplicates"),
    (&[("1s retries 2\"", "1s optional\", \"write charge to bank once timeout 1s retries 2\"")], "duplicates"),
    (&[("timeout 1s retries 2", "once timeout 1us retries 9 optional")], "answered"),
    (&[("write charge to bank timeout 1s retries 2", "send shop.wait via jobs delay 15s"),
        ("[parts]", "[parts]\njobs = { kind = \"queue\", partitions = 200 }"),
        ("[endpoints]", "[endpoints]\nshop.wait = [\"send shop.charge via jobs delay 15s\"]\n\
            shop.charge = [\"write charge to bank once timeout 1s\"]")], "lag"),
    (&[("timeout 1s retries 2", "timeout 3600s")], "duplicates"),
    (&[(", drops = \"2%\"", "")], "“drops” to be"),
    (&[("to bank", "to db"), ("[parts]", "[parts]\ndb = { kind = \"store\" }")], "keeps “charge” in “bank”"),
]);

brief!(chat, "chat", misses ["late", "p99", "p99"], because "come back all at once", solved by "cursor", "poll"; &[
    (&[("machines = 3", "machines = 3, jitter = \"6s\"")], "late"),
    (&[("to edge\"", "to edge\", \"read inbox from db\"")], "p99"),
    (&[("connect inbox to edge", "read inbox from db")], "late"),
    (&[("\"write inbox to db\", ", "")], "lost"),
    (&[("\"work 10ms\", ", "")], "answered"),
    (&[("work 10ms", "work 1us"), ("to edge\"", "to edge\", \"work 10ms\"")], "answered"),
    (&[("api.join = [", "api.join = [\"limit 20/s\", ")], "answered"),
    (&[("connect inbox to edge\"]", "poll api.check every 9s\"]\napi.check = []")], "late"),
    (&[("connect inbox to edge\"]", "poll api.check every 9s\"]\napi.check = [\"read inbox from hot\", \"write inbox to hot\", \"read inbox from hot\"]"),
        ("[parts]", "[parts]\nhot = { kind = \"cache\" }")], "late"),
    (&[("via edge\"]", "via edge\", \"send api.again via jobs delay 9s\"]\napi.again = [\"push inbox via edge\"]"),
        ("[parts]", "[parts]\njobs = { kind = \"queue\" }")], "late"),
    (&[("\"connect", "\"read inbox from db\", \"connect")], "late"),
    (&[("machines = 3", "machines = 60")], "cost"),
    (&[("to edge", "to edge chance 1%")], "“chance”"),
]);

brief!(video, "video", misses ["answered", "p99", "p99", "p99", "traffic"], because "hold the threads of api",
    solved by "direct", "uploader"; &[
    (&[("3, cores = 1, threads = 4", "4, cores = 1, threads = 1000"), ("clip from files", "clip from cdn else files direct"),
        ("[parts]", "[parts]\ncdn = { kind = \"cache\", region = \"eu\" }")], "p99"),
    (&[("files\"]", "files direct\"]")], "traffic"),
    (&[("to files", "to files timeout 1ms optional")], "lost"),
    (&[("to files", "to files direct timeout 1ms")], "answered"),
    (&[(", \"read clip from files\"", "")], "answered"),
    (&[("machines = 3", "machines = 30")], "cost"),
    (&[("threads = 4", "bandwidth = \"100Gbit/s\"")], "“bandwidth” to be"),
    (&[("video to files", "video to db")], "keeps “video” in “files”"),
]);

brief!(rides, "rides", misses ["answered", "p99", "p99"], because "keeps db busy with “write cell”", solved by "memory", "batch"; &[
    (&[(", \"write cell to db\"", "")], "lost"),
    (&[("cell to db", "cell to map"), ("[parts]", "[parts]\nmap = { kind = \"cache\" }")], "stale"),
    (&[("api.report = [", "api.report = [\"limit 10/s per-key\", ")], "answered"),
    (&[("\"store\",", "\"store\", cores = 14,")], "cost"),
    (&[("cell to db", "cell to map"), ("\"read cell from db", "\"limit 40/s\", \"read cell from map"),
        ("[parts]", "[parts]\nmap = { kind = \"cache\" }")], "answered"),
    (&[("cell to db", "cell to db chance 10%")], "“chance”"),
    (&[("\"read cell from", "[\"read cell from"), ("ride to db\"", "ride to db\"]")], "lost"),
]);

brief!(crawler, "crawler", misses ["late"], because "wait for their turn at the limit", solved by "partition", "requeue"; &[
    (&[("\"limit 25/s per-key wait\",", "")], "throttled"),
    (&[("\"read page from web\",", "")], "lost"),
    (&[("\"write copy to db once\",", ""), ("seed = [", "seed = [\"write copy to db once\", ")], "lost"),
    (&[("\"send crawler.fetch via frontier each link\",", "")], "lost"),
    (&[("from web", "from web timeout 1us optional")], "lost"),
    (&[("from web", "from hot else web"), ("[parts]", "[parts]\nhot = { kind = \"cache\" }")], "lost"),
    (&[("keyed = false", "keyed = false, partitions = 1000"), ("machines = 2", "machines = 2, threads = 1000")], "late"),
    (&[("keyed = false", "partitions = 200"), ("limit 25/s", "limit 13/s"),
        ("[endpoints]", "[endpoints]\ncrawler.idle = [\"send crawler.fetch via frontier delay 300s\"]")], "lost"),
    (&[("keyed = false", "partitions = 1000"), (" per-key", "")], "late"),
    (&[("limit = 25", "limit = 0")], "“limit” to be 25"),
]);

brief!(two_regions, "two-regions", misses ["own-stale"], because "A replica of db had not received",
    solved by "home", "copy"; &[
    (&[("from db", "from db primary")], "p99"),
    (&[("\"store\",", "\"store\", sync = true,"), ("timeout 120ms", "timeout 1s")], "p99"),
    (&[("120ms\"", "120ms\", \"read profile from db primary each 3 at-once 1\"")], "p99"),
    (&[("\"store\", region = \"each\"", "\"store\", region = \"eu\"")], "p99"),
    (&[("timeout 120ms", "timeout 1ms")], "answered"),
    (&[("\"write profile to", "\"write profile to near\", \"write profile to"),
        ("[parts]", "[parts]\nnear = { kind = \"cache\", region = \"eu\" }")], "lost"),
    (&[("\"store\",", "\"store\", lag = \"0s\",")], "“lag” to be"),
    (&[("seconds = 20", "seconds = 20\ndistance = \"1ms\"")], "round trips"),
]);

#[test]
fn the_answers_of_textbooks_pass() {
    for (name, text) in files("textbook") {
        let verdict = judge(&text);
        assert!(verdict.is_met() && verdict.outage.is_none(), "{name}: {:?}", verdict.why);
    }
}

#[test]
fn each_shortcut_fails_and_the_link_of_a_search_shows_why() {
    let (lab, mut found) = (Entry::of::<Whiteboard>(), 0);
    for (name, text) in files("shortcuts") {
        let report = crate::command::judge(&text).unwrap();
        assert!(!report.is_met && report.foul.is_none(), "{name}");
        for goal in &report.goals {
            let Some(address) = &goal.link else { continue };
            let read = link::read(lab.knobs, lab.version, address).unwrap();
            let machine = lab.machine(&read.recipe, None).unwrap();
            let run = link::open(read, machine, link::Limits::default()).run;
            let frame = World::<Whiteboard>::frame(run.machine(), run.machine().now()).unwrap();
            let shown = design_sim::causes::first(frame.model, frame.state).unwrap();
            assert!(
                goal.why.ends_with(&shown.why) && run.machine().step() <= 15,
                "{name}: {}",
                shown.why
            );
            found += 1;
        }
    }
    assert_eq!(found, 6);
}

#[test]
fn each_estimate_on_paper_is_within_a_quarter_of_what_a_run_measures() {
    for brief in ALL {
        let (model, state) = play(brief.text);
        for figure in brief.figures {
            let measured = figure.measured(&model, &state);
            println!("{}: {figure:?} is {measured}", brief.key);
            assert!((measured / figure.paper - 1.0).abs() < 0.25);
        }
    }
}

#[test]
fn the_worked_examples_meet_their_goals_and_fail_as_they_say() {
    use Example::{Autocomplete, KeyValue, Photos, RateLimiter};
    for example in [RateLimiter, KeyValue, Autocomplete, Photos] {
        assert!(judge(example.text()).is_met(), "{example:?}");
    }
    assert_eq!(
        missed_at_once(&edited(RateLimiter.text(), "\"limit 30/s per-key\", ", "")),
        ["p99"]
    );
    assert_eq!(missed_at_once(&edited(KeyValue.text(), "sync = true, ", "")), ["lost", "stale"]);
}

#[test]
fn the_example_meets_its_goals() {
    let verdict = judge(include_str!("../../../designs/example.toml"));
    assert!(verdict.is_met() && verdict.lines.len() == 6, "{:?}", verdict.why);
}

#[test]
fn an_empty_board_keeps_the_rules_and_answers_nothing() {
    for brief in ALL {
        let verdict = judge(&empty_board(&design(brief.text)).write());
        assert!(verdict.foul.is_none() && missed(&verdict).contains(&"answered"), "{}", brief.key);
    }
}

#[test]
fn any_design_is_a_task_whose_faults_and_steps_cannot_be_dodged() {
    let example = include_str!("../../../designs/example.toml");
    let foul = |task: &str, solution: &str| {
        task::foul(&design(solution), &design(task)).unwrap_or_default()
    };
    assert_eq!(foul(example, &edited(example, "machines = 3", "machines = 5")), "");
    let decoy = edited(
        &edited(example, " db", " other"),
        "[parts]",
        "[parts]\nother = { kind = \"store\" }",
    );
    assert!(foul(example, &edited(&decoy, "kill other", "kill db")).contains("must keep its job"));
    assert!(foul(example, &edited(example, "work 4ms", "work 1ms")).contains("as much work"));
    let silent = edited(example, ", writes = \"link\"", "");
    let idle = edited(&silent, ", \"write new link to db once retries 2\"", "");
    assert!(foul(&silent, &idle).contains("must still write link"));
}
