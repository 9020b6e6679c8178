//! From the linked programs to what a browser loads: the glue, and small modules where Node is here.

use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

use crate::{Build, Programs, edge_worker};

/// The glue, in the site.
pub const GLUE: &str = "app.js";
/// The program, or the main part of it.
pub const PROGRAM: &str = "app_bg.wasm";

/// Puts both programs and the glue into the site.
pub fn bind(programs: &Programs, build: Build, site: &Path) -> Result<()> {
    let edge_worker = site.join(edge_worker::NAME);
    fs::copy(&programs.edge_worker, &edge_worker)
        .with_context(|| format!("could not read {}", programs.edge_worker.display()))?;
    match build {
        Build::Whole | Build::Quick | Build::First => bindgen(&programs.page, site, false),
        Build::Split => split(&programs.page, site, &edge_worker),
    }
}

#[cfg(feature = "split")]
fn split(page: &Path, site: &Path, edge_worker: &Path) -> Result<()> {
    let split = splitter::split(page, &page.with_extension("parts"))?;
    bindgen(&split.main, site, true)?;
    let glue = site.join(GLUE);
    split.finish(&site.join(PROGRAM), &glue)?;
    splitter::optimise(&[edge_worker, &glue, &site.join(crate::page::STYLE)])
}

#[cfg(not(feature = "split"))]
fn split(_: &Path, _: &Path, _: &Path) -> Result<()> {
    anyhow::bail!("this bundler was compiled without the feature `split`")
}

#[cfg(not(feature = "bind"))]
fn bindgen(_: &Path, _: &Path, _: bool) -> Result<()> {
    anyhow::bail!("this bundler was compiled without the feature `bind`")
}

#[cfg(feature = "bind")]
fn bindgen(program: &Path, site: &Path, is_split: bool) -> Result<()> {
    wasm_bindgen_cli_support::Bindgen::new()
        .web(true)?
        .typescript(false)
        .remove_name_section(true)
        // That would take seconds, for names that are removed.
        .demangle(false)
        .keep_lld_exports(is_split)
        .out_name(GLUE.trim_end_matches(".js"))
        .input_path(program)
        .generate(site)
        .with_context(|| format!("wasm-bindgen cannot use {}", program.display()))
}
