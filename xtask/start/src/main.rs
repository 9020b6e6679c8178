//! `cargo xtask`.

fn main() -> std::process::ExitCode {
    start::command(std::env::args_os().skip(1).collect())
}
