//! `faultline-companion` as it is installed.

#[cfg(panic = "abort")]
compile_error!("a server needs panic = \"unwind\", or a panic in one connection ends all others");

fn main() -> std::process::ExitCode {
    companion::command::program()
}
