//! `faultline-design` as it is installed.

fn main() -> std::process::ExitCode {
    design_cli::program()
}
