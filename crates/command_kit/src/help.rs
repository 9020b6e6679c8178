//! The layout of a command's `--help`: examples first.

use clap::Command;

/// Help is wrapped at this column, also in a pipe. A narrower terminal wraps it earlier.
pub const WIDTH: usize = 100;

pub const USAGE: &str = "{usage-heading} {usage}";

pub fn heading(command: &Command, title: &str) -> String {
    let style = command.get_styles().get_header();
    format!("{style}{title}:{style:#}\n")
}

/// Gives a command and its subcommands those of the `examples` that begin with their names. `parent` is what stands
/// before this command's name. The examples are a part of the template, which is not wrapped. So each can be pasted.
pub fn with_examples(command: Command, parent: &str, examples: &[String]) -> Command {
    let path = format!("{parent}{} ", command.get_name());
    let own = examples.iter().filter(|line| line.starts_with(&path) || *line == path.trim_end());
    let own: String = own.map(|line| format!("  {line}\n")).collect();
    if own.is_empty() {
        return command;
    }
    let heading = heading(&command, "Examples");
    command
        .help_template(format!(
            "{heading}{own}\n{{about-with-newline}}\n{USAGE}\n\n{{all-args}}{{after-help}}"
        ))
        .mut_subcommands(|command| with_examples(command, &path, examples))
}
