//! How recipes are given on the command line: by a preset, a link, parameters, data.

use std::path::Path;
use std::sync::Once;

use kernel::{Recipe, Run, link};
use lab_kit::intake::Intake;
use lab_kit::{Data, Entry};

use crate::output::bad_input;

/// The recipe of a preset, its user actions included.
pub fn of_preset(entry: &Entry, key: &str) -> anyhow::Result<Recipe> {
    let preset = entry.presets.iter().find(|preset| preset.key == key);
    let preset = preset.ok_or_else(|| {
        let keys = entry.presets.iter().map(|preset| preset.key).collect::<Vec<_>>();
        bad_input(format!("no preset “{key}”: name one of {}", keys.join(", ")))
    })?;
    Ok(entry.recipe(preset))
}

/// A recipe with a parameter turned as `KEY=VALUE` says.
pub fn turned(entry: &Entry, mut recipe: Recipe, given: &str) -> anyhow::Result<Recipe> {
    let (key, value) = pair(given, "KEY=VALUE")?;
    let index = param(entry, key)?;
    recipe.params[index] = entry.params[index].read(value).map_err(bad_input)?;
    Ok(recipe)
}

/// The number of a parameter.
pub fn param(entry: &Entry, key: &str) -> anyhow::Result<usize> {
    let index = entry.params.iter().position(|param| param.key == key);
    index.ok_or_else(|| {
        let keys = entry.params.iter().map(|param| param.key).collect::<Vec<_>>();
        bad_input(format!("no parameter “{key}”: name one of {}", keys.join(", ")))
    })
}

/// What stands on either side of the first `=`.
pub fn pair<'a>(given: &'a str, form: &str) -> anyhow::Result<(&'a str, &'a str)> {
    given.split_once('=').ok_or_else(|| bad_input(format!("“{given}” is not {form}")))
}

/// A file of a lab's data, not yet parsed: unlike [`Data`] it can go to another thread.
pub struct DataFile {
    name: String,
    bytes: Vec<u8>,
    intake: &'static Intake,
    digest: Option<u64>,
    /// Each thread parses the file, and one warns.
    warning: Once,
}

impl DataFile {
    /// Reads the file. A link's own text decides among its columns.
    pub fn open(entry: &Entry, path: &Path, link: Option<&str>) -> anyhow::Result<DataFile> {
        let Some(intake) = entry.input.intake else {
            return Err(bad_input(format!(
                "the lab {} reads no data of your own",
                entry.card.slug
            )));
        };
        let bytes = std::fs::read(path);
        let bytes = bytes.map_err(|error| bad_input(format!("{}: {error}", path.display())))?;
        let name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let digest =
            link.and_then(|text| link::read(entry.params, entry.version, text).ok()?.recipe.data);
        Ok(DataFile { name, bytes, intake, digest, warning: Once::new() })
    }

    /// What the lab makes of it.
    pub fn parse(&self) -> anyhow::Result<Data> {
        let data = self.intake.read(&self.name, &self.bytes, self.digest).map_err(bad_input)?;
        if data.summary.contains("left out") {
            self.warning.call_once(|| eprintln!("{}: {}", data.name, data.summary));
        }
        Ok(data)
    }
}

/// The link of a recipe at its start.
pub fn link_of(entry: &Entry, recipe: Recipe) -> anyhow::Result<String> {
    let machine = entry.machine(&recipe, None).map_err(bad_input)?;
    Ok(link::write(entry.params, &Run::new(machine, recipe)))
}

/// The address of a run, from its `#` on.
pub fn fragment(entry: &Entry, link: &str) -> String {
    format!("#/lab/{}?{link}", entry.card.slug)
}
