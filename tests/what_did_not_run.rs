//! The last words of a plain `cargo test`, which tests the page's package alone. Cargo runs tests by their names, so
//! this one comes last.

fn main() {
    // Test runners ask for a list first.
    if cfg!(target_arch = "wasm32") || std::env::args().any(|argument| argument == "--list") {
        return;
    }
    eprintln!(
        "
NOT ALL TESTS: a plain `cargo test` tests only the page's package.
Kernel, libraries, labs, chat, edge and command line have thousands of tests more:

    cargo xtask test        the tests that need Rust alone
    cargo xtask test all    those, and long searches, lints, real databases, browsers
"
    );
}
