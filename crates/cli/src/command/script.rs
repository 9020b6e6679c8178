//! Scripts of the lab *Your own protocol*, in the commands that all labs share.

use std::path::Path;

use command_kit::misplaced::{Input, with_hint};
use command_kit::output::bad_input;
use command_kit::recipe::param;
use command_kit::text_file::TextFile;
use kernel::Recipe;
use lab_kit::Entry;
use labs_own_protocol::command::SOURCE_MAX;

/// The key of a link that carries a script.
const KEY: &str = "script";

/// Whether a lab runs scripts.
pub fn is_run_by(entry: &Entry) -> bool {
    entry.input.document == Some(KEY)
}

/// Reads the file of `--script`, and returns the digest by which a recipe names it.
pub fn read(entry: &Entry, path: Option<&Path>) -> anyhow::Result<Option<u64>> {
    let Some(path) = path else { return Ok(None) };
    if !is_run_by(entry) {
        let slug = entry.card.slug;
        return Err(bad_input(format!(
            "the lab {slug} runs no script: --script is for own-protocol"
        )));
    }
    if Input::of(path) == Some(Input::Design) {
        return Err(with_hint(bad_input("--script takes JavaScript, not TOML"), path, &[]));
    }
    Ok(Some(TextFile::open(path, KEY, SOURCE_MAX)?.register()))
}

/// A recipe with a script, if there is one. User actions would mean something else in another script's run.
pub fn put(recipe: Recipe, script: Option<u64>) -> Recipe {
    if script.is_some() { Recipe { data: script, inputs: Vec::new(), ..recipe } } else { recipe }
}

/// The laws of the other exercises. Nothing tests them, so not even JSON lists them.
pub fn foreign_laws(entry: &Entry, recipe: &Recipe) -> Vec<&'static str> {
    if is_run_by(entry) { entry.unrelated(&recipe.params, recipe.data) } else { Vec::new() }
}

/// The key of a recipe's exercise.
pub fn exercise(entry: &Entry, recipe: &Recipe) -> anyhow::Result<String> {
    let at = param(entry, "exercise")?;
    Ok(entry.params[at].write(recipe.params[at]))
}
