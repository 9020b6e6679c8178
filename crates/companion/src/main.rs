//! `faultline-companion`. The package of that name is this program as it is installed.

fn main() -> std::process::ExitCode {
    companion::command::program()
}
