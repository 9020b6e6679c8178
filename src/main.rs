//! The page, and the workers that it starts: one program, loaded once.

fn main() {
    if cfg!(not(target_arch = "wasm32")) {
        refuse_native_start();
    } else if app::is_worker() {
        app::serve();
    } else {
        app::start();
    }
}

fn refuse_native_start() {
    eprintln!(
        "This program is the page, and runs only in a browser. Use one of these:

    cargo xtask serve                the playground at http://127.0.0.1:3000/
    cargo run -p server -- --help    the command line, `faultline`"
    );
    std::process::exit(1);
}
