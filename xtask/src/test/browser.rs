//! Tests in real browsers: the page's own, and that of `trunk serve`.

use std::net::TcpListener;

use anyhow::Result;

use super::{Context, Outcome, cases, count, native};
use crate::{companion, site};

/// The tests that start Trunk and open its pages.
const TRUNK_TESTS: [&str; 2] = ["tests/trunk/serve.test.mjs", "tests/trunk/build.test.mjs"];

pub fn chromium(context: &Context<'_>) -> Result<Outcome> {
    wasm_pack(context, "chrome", context.tools.chromium().is_some())
}

pub fn firefox(context: &Context<'_>) -> Result<Outcome> {
    wasm_pack(context, "firefox", context.tools.firefox().is_some())
}

/// The README's command, without any variable that could hide a fault of it.
fn wasm_pack(context: &Context<'_>, browser: &str, is_installed: bool) -> Result<Outcome> {
    if !is_installed || context.tools.find("wasm-pack").is_none() {
        return Ok(Outcome::Skipped(format!("it needs wasm-pack, and {browser} with its driver")));
    }
    let mut command = context.tools.web_command("wasm-pack");
    command.args(["test", "--headless", &format!("--{browser}")]);
    for variable in ["CHROMEDRIVER", "GECKODRIVER", "SAFARIDRIVER", "WASM_BINDGEN_TEST_TIMEOUT"] {
        command.env_remove(variable);
    }
    Ok(Outcome::Counted(cases(&mut command, count::in_cargo_output)?))
}

/// The page as `trunk serve` and `trunk build --release` make it. Trunk replaces the site in `dist`.
pub fn trunk(context: &Context<'_>) -> Result<Outcome> {
    let tools = context.tools;
    let has_tools = tools.has_node_packages() && tools.find("trunk").is_some();
    let Some(chromium) = tools.headless_chromium().filter(|_| has_tools) else {
        return Ok(Outcome::Skipped("it needs Trunk, Node and Chromium".to_owned()));
    };
    if TcpListener::bind(companion::TRUNK.trim_start_matches("http://")).is_err() {
        return Ok(Outcome::Skipped(format!("another program serves {}", companion::TRUNK)));
    }
    let mut node = tools.web_command("node");
    node.args(["--test", "--test-reporter=spec", "--test-concurrency=1"])
        .args(TRUNK_TESTS)
        .envs(tools.nginx().map(|nginx| ("NGINX_PROGRAM", nginx)))
        .env("FAULTLINE_URL", format!("{}/", companion::TRUNK))
        .env("CHROMIUM", chromium)
        // Trunk would read the usual value of this as a malformed flag.
        .env_remove("NO_COLOR");
    Ok(Outcome::Counted(cases(&mut node, count::in_node_output)?))
}

/// Builds the site that is released, unless it stands already.
pub fn released_site(context: &Context<'_>) -> Result<()> {
    site::release_with(context.project, context.tools, |name| {
        native::program(native::with_views(context, "build"), name)
    })
}
