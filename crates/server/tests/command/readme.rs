//! The README's commands run as pasted, and print what it shows.
//!
//! Those of cargo, Trunk and wasm-pack are stages of `.ci/run`, or steps of `cargo xtask package`.

use std::process::Command;

use super::Done;

const README: &str = include_str!("../../../../README.md");

/// The code blocks in a language.
fn blocks(language: &str) -> impl Iterator<Item = &'static str> {
    let blocks = README.split("```").skip(1).step_by(2);
    blocks.filter_map(move |block| block.strip_prefix(language)?.strip_prefix('\n'))
}

/// Runs a line in the root of the repository. Its comment says whether it ends with exit code 1.
fn run(line: &str) -> String {
    let (command, comment) = line.split_once(" # ").unwrap_or((line, ""));
    assert!(!command.contains(['>', '|', '"', '\'', '$', '*']), "this needs a shell: {line}");
    let mut program = Command::new(env!("CARGO_BIN_EXE_faultline"));
    program.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    let done = Done::from(program.args(command.split_whitespace().skip(1)).output().unwrap());
    let code = i32::from(comment.contains("exit code 1"));
    assert_eq!(done.code, Some(code), "{line}\n{}{}", done.out, done.err);
    done.out
}

/// The output of the commands with a script, or of the others.
fn outputs(with_script: bool) -> Vec<String> {
    let commands = blocks("sh").flat_map(str::lines).filter(|line| line.starts_with("faultline "));
    commands.filter(|line| line.contains("--script") == with_script).map(run).collect()
}

#[test]
fn each_command_runs_and_the_design_has_the_review_beside_it() {
    assert_eq!(
        blocks("toml").collect::<Vec<_>>(),
        [include_str!("../../../../examples/shop.toml")]
    );
    let (outputs, review) = (outputs(false), blocks("text").next().unwrap());
    let words = |text: &str| text.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(words(&outputs[0]).starts_with(&words(review)), "{}", outputs[0]);
}

#[test]
fn each_address_names_a_lab() {
    let slugs = README.split("#/lab/").skip(1).filter_map(|rest| rest.split(['`', ')']).next());
    let slugs: Vec<_> = slugs.collect();
    let is_page = |slug: &&str| *slug == labs::on_call::SLUG || labs::find(slug).is_some();
    assert!(slugs.len() >= 6 && slugs.iter().all(is_page), "{slugs:?}");
}

/// This needs the engine.
mod scripts {
    #[test]
    fn the_example_script_has_its_bug() {
        assert!(super::outputs(true)[0].contains("lost message"));
    }
}
