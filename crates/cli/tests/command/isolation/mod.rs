//! `faultline isolation`: on the bundled SQLite here, and on real servers in `on_servers`.

#[cfg(unix)]
mod harm;
#[cfg(unix)]
mod login;
#[cfg(unix)]
mod on_servers;
#[cfg(unix)]
mod random_programs;
#[cfg(unix)]
mod servers;

use std::net::TcpListener;
use std::process::Command;

use serde_json::{Value, json};

use super::{Done, is_recorded};

/// Two withdrawals that each test the balance first.
const OWN: &str = "#/lab/isolation?program=own&a1=read-x&a2=if-at-least&a2n=40&a3=add-x&a3n=-40\
                   &b1=read-x&b2=if-at-least&b2n=40&b3=add-x&b3n=-40";

/// The command with these words, and without any server or login that the environment names.
fn command(words: &str) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_faultline"));
    command.arg("isolation").args(words.split_whitespace());
    let starts = ["FAULTLINE_POSTGRES", "FAULTLINE_MYSQL", "PG", "MYSQL", "HOME", "APPDATA"];
    for (name, _) in std::env::vars_os() {
        if starts.iter().any(|start| name.to_string_lossy().starts_with(start)) {
            command.env_remove(name);
        }
    }
    command
}

fn isolation(words: &str) -> Done {
    command(words).output().unwrap().into()
}

/// The cells of the first database.
fn cells(words: &str) -> Vec<Value> {
    let done = isolation(&format!("{words} --json"));
    assert_eq!(done.code, Some(0), "{}{}", done.out, done.err);
    done.json()["databases"][0]["cells"].as_array().unwrap().clone()
}

fn cell<'a>(cells: &'a [Value], program: &str, level: &str) -> &'a Value {
    let found = cells.iter().find(|cell| cell["program"] == program && cell["level"] == level);
    found.unwrap_or_else(|| panic!("no cell for {program} at {level}"))
}

/// Asserts that the lab's *For real* shows what a database does at each level. The words lead to the database.
fn does_as_recorded(database: &str, words: &str) {
    let recording = include_str!("../../../../labs/databases/src/isolation/recorded.txt");
    let programs: Vec<&str> = recording.lines().nth(2).unwrap().split(" | ").skip(2).collect();
    let cells = cells(&format!("{words} --programs {}", programs.join(",")));
    for first in cells.iter().filter(|cell| cell["program"] == programs[0]) {
        let level = first["level"].as_str().unwrap();
        let written = |program: &&str| {
            let cell = cell(&cells, program, level);
            let means = cell["means"].as_array().unwrap().iter();
            let counts = format!("{}/{}", cell["real"]["wrong"], cell["orders"]);
            means.fold(counts, |text, it| text + " " + it.as_str().unwrap())
        };
        let names = [database, level].map(str::to_owned).into_iter();
        is_recorded(recording, &Vec::from_iter(names.chain(programs.iter().map(written))));
    }
}

/// Asserts that the command has failed for this reason, and has not printed the password.
fn failed(done: &Done, code: i32, why: &str) {
    assert_eq!((done.code, done.out.as_str()), (Some(code), ""), "{}", done.err);
    assert!(done.err.contains(why) && !done.err.contains("s3cret"), "{why}: {}", done.err);
}

#[test]
fn sqlite_is_serializable_unless_it_reads_uncommitted_rows() {
    let cells = cells("--orders 100");
    let shared = "shared cache, read_uncommitted";
    assert!(cells.len() >= 3 * 19);
    for cell in cells.iter().filter(|cell| cell["level"] != shared) {
        assert_eq!(cell["real"]["wrong"], 0, "{cell}");
    }
    assert_eq!(cell(&cells, "dirty-read", shared)["real"]["wrong"], 2);
    assert_eq!(cell(&cells, "lost-update", "write-ahead log")["real"]["refused"], 18);
    // A reader is in a writer's way only with a rollback journal.
    assert_eq!(cell(&cells, "phantom", "rollback journal")["means"], json!(["refuses"]));
    assert_eq!(cell(&cells, "phantom", "write-ahead log")["means"], json!([]));
}

#[test]
fn the_page_shows_what_sqlite_does() {
    does_as_recorded("SQLite", "");
}

#[test]
fn a_link_plays_its_own_program() {
    let done = isolation(&format!("{OWN} --orders 10"));
    assert_eq!(done.code, Some(0), "{}", done.err);
    assert!(done.out.starts_with("Ann: read x") && done.out.contains("x - 40"), "{}", done.out);
    let row = done.out.lines().find(|line| line.starts_with("  own ")).unwrap();
    assert!(row.contains("10 of 70") && row.contains("refuses"), "{}", done.out);
    let wrong = |link: &str| cells(link)[2]["real"]["wrong"].as_u64().unwrap();
    assert!(wrong(OWN) > 0);
    assert_eq!(wrong(&format!("{OWN}&reads=for-update")), 0);
}

#[test]
fn what_cannot_be_played_is_refused_without_the_password() {
    for (words, why) in [
        ("--orders 9", "from 10 to 100000"),
        ("--wait-after 0", "from 10 to 10000"),
        ("--programs paper", "dirty-read"),
        ("--no-sqlite", "add --postgres or --mysql"),
        ("#/lab/cdn", "no link of this lab"),
        ("#/lab/isolation?level=high", "level"),
        ("#/lab/isolation?program=own&b1=x-from-y", "Bob uses :y without reading it"),
        ("postgres://ann:s3cret@localhost/shop", "belongs after --postgres"),
        ("#/lab/isolation mysql://ann:s3cret@localhost/shop", "unexpected argument"),
        ("--programs postgres://ann:a,s3cret@localhost/shop", "invalid value"),
        ("--programs mysql+pymysql://ann:s3cret@localhost/shop", "invalid value"),
        ("#/lab/isolation ann:s3cret@tcp(localhost)/shop", "unexpected argument"),
        ("--postgres host=localhost user=ann password=s3cret", "unexpected argument"),
        ("--postgres Host=localhost;Password=s3cret", "wrong scheme"),
        ("--postgres ann:s3cret@localhost/shop", "wrong scheme"),
        ("--postgres mysql://ann:s3cret@localhost/shop", "write postgres://USER"),
        ("--postgres postgres://ann:s3cret/shop", "invalid port"),
        ("--postgres postgres://ann:12/s3cret@localhost/shop", "misplaced @"),
        ("--mysql mysql://ann:s3cret@localhost", "names no database"),
        ("--mysql mysql://ann@localhost/shop?password=a&s3cret", "unknown parameter"),
        ("--mysql mysql://ann@localhost/shop?sslmode=s3cret", "sslmode must be disable, allow"),
        ("--mysql mysql://ann:s3cret@localhost/shop?sslrootcert=no/such.pem", "sslrootcert"),
    ] {
        failed(&isolation(words), 64, why);
    }
    let url = "postgres://ann:s3cret@localhost/shop";
    let help = Done::from(command("--help").env("FAULTLINE_POSTGRES_URL", url).output().unwrap());
    assert!(help.out.contains("FAULTLINE_POSTGRES_URL") && !help.out.contains("s3cret"));
}

#[test]
fn a_server_that_is_silent_or_absent_is_an_error_without_the_password() {
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let (silent, empty) = (silent.local_addr().unwrap(), tempfile::tempdir().unwrap());
    for scheme in ["postgres", "mysql"] {
        let flag = format!("--no-sqlite --json --{scheme} {scheme}://ann");
        let done = isolation(&format!("{flag}:s3cret%21@{silent}/shop?connect_timeout=1"));
        failed(&done, 70, "no answer within 1 s");
        if cfg!(unix) {
            let absent = empty.path().join("socket");
            let done = isolation(&format!(
                "{flag}@localhost/shop?password=s3cret&host={}",
                absent.display()
            ));
            failed(&done, 70, &format!("--{scheme}: cannot connect to {}", absent.display()));
        }
    }
}
