//! The shipped problems, for tests.

use crate::problem::Problem;
use std::fs;
use std::rc::Rc;

const CATALOG: &str = "../catalog";

pub fn file(folder: &str, name: &str) -> String {
    fs::read_to_string(format!("{CATALOG}/{folder}/{name}.toml")).unwrap()
}

pub fn keys(folder: &str) -> Vec<String> {
    let files = fs::read_dir(format!("{CATALOG}/{folder}")).unwrap().flatten();
    let mut keys = Vec::from_iter(
        files.filter_map(|file| Some(file.file_name().to_str()?.strip_suffix(".toml")?.to_owned())),
    );
    keys.sort();
    keys
}

pub fn problem(key: &str) -> Rc<Problem> {
    Rc::new(
        Problem::read(key, &file("interviews", key)).unwrap_or_else(|why| panic!("{key}: {why}")),
    )
}

pub fn all() -> impl Iterator<Item = Rc<Problem>> {
    keys("interviews").into_iter().map(|key| problem(&key))
}

pub fn format_2(key: &str) -> Rc<Problem> {
    Rc::new(Problem::read_as(2, key, &file("interviews", key)).unwrap())
}

pub fn format_1(key: &str) -> Problem {
    let differences = file("interviews/format-1", key);
    let solution = differences.lines().find_map(|line| line.strip_prefix("solution = ")).unwrap();
    let texts = [
        &file("problems", key)[..],
        &file("designs/solutions", solution.trim_matches('"')),
        &differences,
    ];
    Problem::read_format_1(key, &file("interviews", key), texts).unwrap()
}
