//! In a browser: the page, and the workers that it starts. On this machine, as `cargo run`: the server of that page.

// Only its features matter: see `as-tested` in Cargo.toml.
#[cfg(all(target_arch = "wasm32", feature = "as-tested"))]
use libm as _;

#[cfg(target_arch = "wasm32")]
fn main() {
    if app::is_worker() { app::serve() } else { app::start() }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    start::command(["serve".into()].into_iter().chain(std::env::args_os().skip(1)).collect())
}
