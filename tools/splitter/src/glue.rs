//! The glue: what wasm-bindgen writes, told where the chunks are.

use anyhow::{Context, Result, bail};
use serde_json::{Map, Value, json};

use crate::chunks::{Chunk, Needs};

/// Under which name the main part imports what loads the chunks.
pub const LINK: &str = "./chunks.js";

/// How a line begins and ends by which wasm-bindgen imports it; between the two stands the name
/// that the glue has for it. There is a line for each function that is imported.
const IMPORT: (&str, &str) = ("import * as ", " from \"./chunks.js\"");

/// What loads the chunks, as a value `chunks`.
const LOADER: &str = include_str!("loader.js");

/// Where the loader says what each root needs.
const NEEDS: &str = "NEEDS";

/// The glue with the loader in the place of what it imports. The loader needs what the glue keeps
/// to itself, and a file of its own would need the name of the glue, which Trunk gives it later.
pub fn with_loader(glue: &str, needs: &Needs) -> Result<String> {
    let mut told = LOADER.replace(NEEDS, &list(needs)?.to_string());
    let mut is_wanted = false;
    for line in glue.lines() {
        let name = line
            .strip_prefix(IMPORT.0)
            .and_then(|rest| rest.trim_end_matches(';').strip_suffix(IMPORT.1));
        is_wanted |= name.is_some();
        match name {
            Some(name) => told.extend(["const ", name, " = chunks;\n"]),
            None => told.extend([line, "\n"]),
        }
    }
    if !is_wanted {
        bail!("the glue does not import `{LINK}`: wasm-bindgen writes imports in another way now");
    }
    Ok(told)
}

/// The digest of every chunk, and for each root the places in that list of the others' chunks that it needs.
/// The roots' own chunks come first, in the order of the roots. So the loader can tell the name of each file, and
/// a first visit pays for no digest twice.
fn list(needs: &Needs) -> Result<Value> {
    let own = needs.values().map(|chunks| chunks.last().context("a root has a chunk of its own"));
    let mut files: Vec<&Chunk> = own.collect::<Result<_>>()?;
    let mut roots = Map::new();
    for (root, chunks) in needs {
        let place = |chunk| {
            files.iter().position(|file| *file == chunk).unwrap_or_else(|| {
                files.push(chunk);
                files.len() - 1
            })
        };
        roots.insert(root.clone(), chunks[..chunks.len() - 1].iter().map(place).collect());
    }
    Ok(json!([files.iter().map(|chunk| &chunk.digest).collect::<Vec<_>>(), roots]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn needs() -> Needs {
        let chunk = |name: &str| Chunk { file: String::new(), digest: name.to_uppercase() };
        let (cdn, shared) = (chunk("cdn"), chunk("shared"));
        Needs::from([
            ("cdn".to_owned(), vec![shared.clone(), cdn.clone()]),
            ("real_cdn".to_owned(), vec![cdn, shared, chunk("real")]),
        ])
    }

    #[test]
    fn the_loader_takes_the_place_of_every_import() {
        let glue = "import * as import1 from \"./chunks.js\"\nimport * as import2 from \
                    \"./chunks.js\";\nlet wasm;\n";
        let glue = with_loader(glue, &needs()).unwrap();
        let needs = r#"[["CDN","REAL","SHARED"],{"cdn":[2],"real_cdn":[0,2]}]"#;
        assert!(glue.contains(&["const [digests, roots] = ", needs, ";"].concat()), "{glue}");
        assert!(glue.ends_with("const import1 = chunks;\nconst import2 = chunks;\nlet wasm;\n"));
    }

    #[test]
    fn a_glue_without_an_import_is_an_error() {
        let error = with_loader("let wasm;\n", &needs()).unwrap_err().to_string();
        assert!(error.starts_with("the glue does not import `./chunks.js`"), "{error}");
    }
}
