//! Tests in real browsers: the page's own, and that of `trunk serve`.

use std::net::TcpListener;
use std::process::Command;
use std::thread;

use anyhow::Result;

use super::count::Counts;
use super::{Context, Outcome, cases, count, native};
use crate::{companion, site};

/// The test that starts `trunk serve` and opens its page.
const TRUNK_TEST: &str = "tests/trunk/serve.test.mjs";

/// The page's tests in Chromium and in Firefox at the same time: each keeps one core busy.
pub fn page(context: &Context<'_>) -> Result<Outcome> {
    if context.tools.find("wasm-pack").is_none() {
        return Ok(Outcome::Skipped("no wasm-pack".to_owned()));
    }
    let chromium = context.tools.chromium().map(|_| "--chrome");
    let firefox = context.tools.firefox().map(|_| "--firefox");
    if chromium.is_none() && firefox.is_none() {
        return Ok(Outcome::Skipped("no Chromium and no Firefox with their drivers".to_owned()));
    }
    let mut counts = Counts::default();
    for (name, flag) in [("Chromium", &chromium), ("Firefox", &firefox)] {
        if flag.is_none() {
            counts +=
                Counts::skipped(&format!("the tests in {name}: it is not here with its driver"));
        }
    }
    let results = thread::scope(|scope| {
        let flags = [chromium, firefox].into_iter().flatten();
        let runs: Vec<_> = flags
            .map(|flag| {
                let mut tests = wasm_pack(context, flag);
                scope.spawn(move || cases(&mut tests, count::in_cargo_output))
            })
            .collect();
        runs.into_iter().map(|run| run.join().expect("a run does not panic")).collect::<Vec<_>>()
    });
    for result in results {
        counts += result?;
    }
    Ok(Outcome::Counted(counts))
}

/// The README's command, without any variable that could hide a fault of it.
fn wasm_pack(context: &Context<'_>, browser: &str) -> Command {
    let mut command = context.tools.web_command("wasm-pack");
    command.args(["test", "--headless", browser]);
    for variable in ["CHROMEDRIVER", "GECKODRIVER", "SAFARIDRIVER", "WASM_BINDGEN_TEST_TIMEOUT"] {
        command.env_remove(variable);
    }
    command
}

/// The page as `trunk serve` builds and serves it. Trunk replaces the site in `dist`.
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
    node.args(["--test", "--test-reporter=spec", TRUNK_TEST])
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
