//! A plain `cargo test`: the tests of the kernel, the prototypes, and their full versions. They stand in their
//! own crates, and this runs them. Cargo runs test targets by their names, so this one comes last.

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    start::test_prototypes(std::env::args_os().skip(1).collect())
}

#[cfg(target_arch = "wasm32")]
fn main() {}
