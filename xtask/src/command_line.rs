//! What may be typed behind `cargo xtask`.

use std::ffi::OsString;
use std::num::NonZero;

use anyhow::{Result, bail};
use lexopt::prelude::*;

use crate::setup::StdFrom;

/// The answer to `cargo xtask help`.
pub const HELP: &str = "\
cargo xtask serve             build the site and serve it on http://127.0.0.1:3000/
cargo xtask test              run the tests that need Rust alone: no root, browser or server
cargo xtask test all          run all the other checks: lints, real databases, views, browsers
cargo xtask test STAGE…       run only these stages; --list names them
cargo xtask test lab SLUG     run one lab's unit tests, golden traces and the tests of every lab
cargo xtask test quick        run what answers within two minutes, while you change something
cargo xtask fuzz [NAME…]      fuzz all targets or those with NAME, each for --seconds 60; --keep renews the corpus
cargo xtask optimise          swap the release build into the page that `serve` shows; `serve` runs it
cargo xtask dev               serve the page on http://127.0.0.1:8080/ and rebuild it on each change
cargo xtask build             build the site for a web server, into the folder dist
cargo xtask package           make the archives of a release: the program, and the site
cargo xtask trunk ARGUMENT…   run Trunk, and install it if needed: `cargo xtask trunk serve`
cargo xtask wasm-pack ARG…    the same for wasm-pack: `cargo xtask wasm-pack test --headless --chrome`
cargo xtask size              print how much a first visit loads, and what each lab adds
cargo xtask bench             run the benchmarks and compare the results with other programs
cargo xtask bench chat        load-test the chat server, and mosquitto for comparison
cargo xtask bench edge        load-test the HTTP cache, and nginx and Varnish for comparison
cargo xtask bench page        measure the time to each lab's first picture and to play, on a slow line
cargo xtask cache-tests DIR   test the HTTP cache with a checkout of http-tests/cache-tests
cargo xtask new-lab SLUG CH   create a new lab in the chapter CH, a folder of crates/chapters
cargo xtask notices           update the licence notices of third-party packages
cargo xtask pictures          update the pictures in the documentation and in link previews
cargo xtask film SLUG…        lay the frames of each stop of a story on one sheet; --phone for that width
cargo xtask setup [--tests]   only install what is missing (with --tests, for `test all` too)
cargo xtask help              print this help

--std-from rustup|debian      where to get Rust's standard library for wasm32, if it is missing
";

/// One command, with what it was given.
#[derive(Debug, PartialEq, Eq)]
pub enum Task {
    /// Shows what there is.
    Help,
    /// Gets the tools.
    Setup {
        /// Whether those of all tests are wanted too.
        with_tests: bool,
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Builds the release site.
    Build {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Makes the archives of a release.
    Package {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Runs a tool of others that builds or tests the page.
    Tool {
        /// Its program.
        name: &'static str,
        /// What it is given, as it was typed.
        arguments: Vec<OsString>,
    },
    /// Builds the release site and serves it.
    Serve {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Serves a development build.
    Dev {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Prints what a first visit loads.
    Size {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Takes the pictures of the page.
    Pictures {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Films the stories of labs.
    Film {
        /// The labs, and the options of the script.
        arguments: Vec<String>,
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Runs the benchmarks.
    Bench {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Puts the chat under load.
    BenchChat,
    /// Judges the edge by the public suite for caches.
    CacheTests {
        /// The suite's folder.
        suite: String,
    },
    /// Puts the edge under load.
    BenchEdge,
    /// Measures the time to the first picture.
    BenchPage {
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
    /// Makes a lab.
    NewLab {
        /// Its name in kebab-case.
        slug: String,
        /// The folder of its chapter.
        chapter: Option<String>,
    },
    /// Fuzzes parsers.
    Fuzz {
        /// Parts of the targets' names; none means all.
        names: Vec<String>,
        /// How long each target runs.
        seconds: u32,
        /// Whether the committed corpus is written again.
        keep: bool,
    },
    /// Runs the tests of one lab that need no companion.
    TestLab {
        /// Its name in kebab-case.
        slug: String,
    },
    /// Swaps the release build into the served site.
    Optimise,
    /// Writes the third-party notices.
    Notices,
    /// Names the stages of the tests.
    ListStages,
    /// Runs tests.
    Test {
        /// The stages to run; none means those that need Rust alone.
        stages: Vec<String>,
        /// Where the standard library comes from.
        std_from: StdFrom,
    },
}

/// The tools of others; whatever is typed behind their names is theirs.
const TOOLS: [&str; 2] = ["trunk", "wasm-pack"];

/// Reads the arguments behind the program's name.
pub fn parse(args: impl Iterator<Item = OsString>) -> Result<Task> {
    let mut args = args.peekable();
    if let Some(name) = args.peek().and_then(|first| TOOLS.into_iter().find(|name| first == name)) {
        return Ok(Task::Tool { name, arguments: args.skip(1).collect() });
    }
    let mut parser = lexopt::Parser::from_args(args);
    let mut words = Vec::new();
    let mut std_from = StdFrom::default();
    let mut flags = Vec::new();
    let mut seconds = None;
    while let Some(arg) = parser.next()? {
        match arg {
            Long("std-from") => std_from = parser.value()?.string()?.parse()?,
            Long("seconds") if words.first().is_some_and(|word| word == "fuzz") => {
                seconds = Some(parser.value()?.parse::<NonZero<u32>>()?.get());
            }
            Long(flag @ ("keep" | "tests" | "list" | "labs" | "phone")) => {
                flags.push(flag.to_owned())
            }
            Long("help") | Short('h') => return Ok(Task::Help),
            Value(word) => words.push(word.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    match (&words[..], &flags[..]) {
        ([] | ["help"], []) => Ok(Task::Help),
        (["setup"], []) => Ok(Task::Setup { with_tests: false, std_from }),
        (["setup"], ["tests"]) => Ok(Task::Setup { with_tests: true, std_from }),
        (["build"], []) => Ok(Task::Build { std_from }),
        (["package"], []) => Ok(Task::Package { std_from }),
        (["serve"], []) => Ok(Task::Serve { std_from }),
        (["dev"], []) => Ok(Task::Dev { std_from }),
        (["size"], [] | ["labs"]) => Ok(Task::Size { std_from }),
        (["optimise"], []) => Ok(Task::Optimise),
        (["pictures"], []) => Ok(Task::Pictures { std_from }),
        (["film", slugs @ ..], [] | ["phone"]) if !slugs.is_empty() => {
            let options = flags.iter().map(|flag| format!("--{flag}"));
            let arguments = slugs.iter().map(|slug| (*slug).to_owned()).chain(options).collect();
            Ok(Task::Film { arguments, std_from })
        }
        (["bench"], []) => Ok(Task::Bench { std_from }),
        (["bench", "chat"], []) => Ok(Task::BenchChat),
        (["cache-tests", suite], []) => Ok(Task::CacheTests { suite: (*suite).to_owned() }),
        (["bench", "edge"], []) => Ok(Task::BenchEdge),
        (["bench", "page"], []) => Ok(Task::BenchPage { std_from }),
        (["new-lab", slug, chapter @ ..], []) if chapter.len() < 2 => Ok(Task::NewLab {
            slug: (*slug).to_owned(),
            chapter: chapter.first().map(|chapter| (*chapter).to_owned()),
        }),
        (["test", "lab", slug], []) => Ok(Task::TestLab { slug: (*slug).to_owned() }),
        (["fuzz", names @ ..], [] | ["keep"]) => Ok(Task::Fuzz {
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            seconds: seconds.unwrap_or(60),
            keep: !flags.is_empty(),
        }),
        (["notices"], []) => Ok(Task::Notices),
        (["test"], ["list"]) => Ok(Task::ListStages),
        (["test", stages @ ..], []) => Ok(Task::Test {
            stages: stages.iter().map(|stage| (*stage).to_owned()).collect(),
            std_from,
        }),
        (words, flags) => {
            let flags = flags.iter().map(|flag| format!(" --{flag}"));
            bail!(
                "`{}{}` is not a command; `cargo xtask help` lists them all",
                words.join(" "),
                flags.collect::<String>()
            )
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Result<Task> {
        parse(line.split_whitespace().map(OsString::from))
    }

    #[test]
    fn stages_are_kept_in_the_order_typed() {
        let expected = Task::Test {
            stages: vec!["fmt".to_owned(), "unit".to_owned()],
            std_from: StdFrom::Debian,
        };
        assert_eq!(parsed("test fmt --std-from debian unit").unwrap(), expected);
    }

    #[test]
    fn what_is_typed_behind_a_tool_is_its_own() {
        let arguments = ["serve", "--release", "--list"].map(OsString::from).to_vec();
        let expected = Task::Tool { name: "trunk", arguments };
        assert_eq!(parsed("trunk serve --release --list").unwrap(), expected);
    }

    #[test]
    fn a_film_gets_its_labs_and_its_width() {
        let arguments = ["cdn:2", "chat", "--phone"].map(str::to_owned).to_vec();
        let expected = Task::Film { arguments, std_from: StdFrom::default() };
        assert_eq!(parsed("film cdn:2 --phone chat").unwrap(), expected);
    }

    #[test]
    fn what_is_no_command_is_an_error() {
        for line in [
            "serv",
            "serve twice",
            "film",
            "build --phone",
            "serve --list",
            "serve --seconds 3",
            "fuzz --seconds 0",
            "test --quick",
            "build --labs",
            "setup --std-from x",
        ] {
            assert!(parsed(line).is_err(), "{line}");
        }
    }
}
