//! The program of the edge in the browser: a package of its own, compiled beside the page. Its name has
//! its digest, and the service worker's script names it: so a browser that has the old one sees another
//! script and takes the new one.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result, ensure};

use crate::site::short_digest;

/// The name by which the script in the repository calls the program.
pub const NAME: &str = "edge-worker.wasm";
/// The script, in the site.
const SCRIPT: &str = "edge.js";

/// Names the program, which stands in the site, by its contents, and tells the script.
pub fn name(site: &Path) -> Result<()> {
    let program = site.join(NAME);
    let contents =
        fs::read(&program).with_context(|| format!("could not read {}", program.display()))?;
    let name = format!("edge-worker-{}.wasm", short_digest(&contents));
    let script = site.join(SCRIPT);
    let text = fs::read_to_string(&script)
        .with_context(|| format!("could not read {}", script.display()))?;
    ensure!(text.contains(NAME), "static/{SCRIPT} does not name {NAME}");
    fs::write(&script, text.replace(NAME, &name))?;
    fs::rename(program, site.join(name))?;
    Ok(())
}
