//! Named tests, made from the list of labs.

use lab_kit::Entry;
use lab_kit::check::findings::Order;
use lab_kit::check::job::Job;
use libtest_mimic::{Arguments, Trial};
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::LazyLock;
use std::{env, fs};
use walkdir::WalkDir;

pub static ARGUMENTS: LazyLock<Arguments> = LazyLock::new(Arguments::from_args);

/// Lists a module's tests, each behind the labs that it is about:
///
/// - `each_lab`, `searched_lab` and `lab_with_steps` call the function with each lab's entry.
/// - A slug runs it once, as a test of that lab.
/// - `all_labs` runs it once, as a test of no single lab.
macro_rules! tests {
    (@ each_lab $test:ident) => { crate::runner::each(tests!(@name $test), |_| true, $test) };
    (@ searched_lab $test:ident) => {
        crate::runner::each(tests!(@name $test), |entry| entry.card.check.is_some(), $test)
    };
    (@ lab_with_steps $test:ident) => {
        crate::runner::each(tests!(@name $test), |entry| entry.steps().is_some(), $test)
    };
    (@ all_labs $test:ident) => { vec![crate::runner::named("all", tests!(@name $test), $test)] };
    (@ $slug:literal $test:ident) => {
        crate::runner::each(tests!(@name $test), |entry| entry.card.slug == $slug, |_| $test())
    };
    (@name $test:ident) => { concat!(module_path!(), "::", stringify!($test)) };
    ($($labs:tt: $(#[$condition:meta])* $test:ident;)+) => {
        pub fn tests() -> Vec<libtest_mimic::Trial> {
            let mut all = Vec::new();
            $($(#[$condition])* all.extend(tests!(@ $labs $test));)+
            all
        }
    };
}

/// Prints a line, but only with `--nocapture`: this runner captures no output.
macro_rules! note {
    ($($part:tt)+) => {
        if crate::runner::ARGUMENTS.nocapture {
            println!($($part)+);
        }
    };
}

/// The tests that `cargo xtask test` names in a file, or else all. Their names are too many for a command line.
#[allow(clippy::disallowed_methods, reason = "a test runner is no model")]
pub fn chosen(tests: impl Iterator<Item = Trial>) -> Vec<Trial> {
    let Some(file) = env::var_os("FAULTLINE_CHOSEN_TESTS") else { return tests.collect() };
    let names = fs::read_to_string(file).expect("the list of tests can be read");
    let names = BTreeSet::from_iter(names.lines());
    tests.filter(|test| names.contains(test.name())).collect()
}

/// The labs of the list, and the template.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    labs::entries().chain(lab_template::LABS[0].here())
}

/// Begins the search of one of these labs, or of its small system.
pub fn begin(order: &Order, is_small: bool) -> Result<Job, String> {
    let entry = entries().find(|entry| entry.card.slug == order.slug).ok_or("no such lab")?;
    labs::search::of(entry, order, None, is_small)
}

/// The result of a test that may also panic.
pub trait Outcome {
    /// The messages of its failures.
    fn failures(self) -> Vec<String>;
}

impl Outcome for () {
    fn failures(self) -> Vec<String> {
        Vec::new()
    }
}

impl Outcome for Result<(), String> {
    fn failures(self) -> Vec<String> {
        self.err().into_iter().collect()
    }
}

impl Outcome for Vec<Result<(), String>> {
    fn failures(self) -> Vec<String> {
        self.into_iter().filter_map(Result::err).collect()
    }
}

/// One test for each of the wanted labs. There must be one, or a mistyped slug would hide its test.
pub fn each<O: Outcome + 'static>(
    path: &str,
    is_wanted: fn(&Entry) -> bool,
    test: fn(&'static Entry) -> O,
) -> Vec<Trial> {
    let of_lab = |entry: &'static Entry| {
        named(&format!("lab::{}", entry.card.slug), path, move || test(entry))
    };
    let tests: Vec<_> = entries().filter(|entry| is_wanted(entry)).map(of_lab).collect();
    assert!(!tests.is_empty(), "{path} is about no lab of the list");
    tests
}

/// A test whose name has `prefix` in place of this crate's name.
pub fn named<O: Outcome>(
    prefix: &str,
    path: &str,
    test: impl FnOnce() -> O + Send + 'static,
) -> Trial {
    Trial::test(path.replacen(env!("CARGO_CRATE_NAME"), prefix, 1), move || {
        let failures = test().failures();
        if failures.is_empty() { Ok(()) } else { Err(failures.join("\n").into()) }
    })
}

/// The folder with a lab's source.
pub fn folder_of(entry: &Entry) -> PathBuf {
    let slug = format!("slug: {:?}", entry.card.slug);
    let files =
        ["..", "../../kit/template"].into_iter().flat_map(|it| WalkDir::new(it).max_depth(4));
    let mut cards = files.map(|it| it.unwrap().into_path()).filter(|it| it.ends_with("card.rs"));
    cards.find(|it| fs::read_to_string(it).unwrap().contains(&slug)).unwrap().with_file_name("")
}
