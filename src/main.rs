//! The page, and the workers that it starts: one program, loaded once.

#[cfg(target_arch = "wasm32")]
fn main() {
    if app::is_worker() {
        app::serve();
    } else {
        app::start();
    }
}

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    eprintln!(
        "This program is the page, and runs only in a browser. Use one of these:

    cargo xtask serve                the playground at http://127.0.0.1:3000/
    cargo run -p server -- --help    the command line, `faultline`"
    );
    std::process::ExitCode::FAILURE
}
