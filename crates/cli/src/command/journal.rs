//! `faultline journal`: judges the journal that a page wrote of a real chat.

use std::fmt::Write;
use std::fs;
use std::path::PathBuf;
use std::process::ExitCode;

use clap::Args;
use command_kit::links::print_linked;
use command_kit::output::bad_input;
use labs_network::chat::journal::Journal as Lines;
use labs_network::chat::judge::{Checker, MemberState, Report, Verdict, Violation, judge};
use labs_network::chat::replay;

/// Check the journal of a real chat against the model and its properties.
///
/// The journal lists every message that a page sent and received. The button “Save the journal”
/// writes it, in the chat lab, under For real in Play.
///
/// Exit codes: 0 when the journal is consistent and all properties hold, 1 when not, 64 when the file
/// is not a journal.
#[derive(Debug, Args)]
pub struct Journal {
    /// The journal.
    file: PathBuf,

    /// Also print every line of the journal, and how each member stands after it. “Unanswered”
    /// counts its own messages that the server has neither acknowledged nor refused.
    #[arg(long)]
    steps: bool,
}

impl Journal {
    /// Reads the journal, and prints what the model says of it.
    pub fn run(self) -> anyhow::Result<ExitCode> {
        let text = fs::read_to_string(&self.file).map_err(|error| {
            bad_input(format!("{} cannot be read: {error}", self.file.display()))
        })?;
        let journal = Lines::read(&text).map_err(bad_input)?;
        let report = judge(&journal);
        let steps = if self.steps { steps(&journal) } else { String::new() };
        let played =
            replay::address(&journal).map(|address| format!("replay it in the lab: {address}\n"));
        print_linked(&(steps + &verdict(&report)? + &played.unwrap_or_default()))?;
        Ok(if report.holds() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
    }
}

/// Every line up to the first inconsistent one, and how the members stand after it.
fn steps(journal: &Lines) -> String {
    let mut checker = Checker::default();
    let mut text = String::new();
    for (number, (member, line)) in (1..).zip(journal.lines()) {
        let goes_on = checker.hear(*member, *line);
        let member_states: Vec<String> = checker.member_states().map(member_state).collect();
        let said = format!("{member} {}", line.text());
        text += &format!("{number:>6}  {said:<48}  {}\n", member_states.join("; "));
        if !goes_on {
            break;
        }
    }
    text
}

fn member_state(member_state: MemberState) -> String {
    let MemberState { member, is_in, heard, waits } = member_state;
    let away = if is_in { "" } else { ", is not in the room" };
    let waits = if waits > 0 { format!(", unanswered: {waits}") } else { String::new() };
    format!("{member} has received all up to {heard}{waits}{away}")
}

fn verdict(report: &Report) -> Result<String, std::fmt::Error> {
    let mut text = format!("consistent lines: {}\n", report.lines);
    let at = |Violation { line, member, why }: &Violation| {
        format!("at line {line} member {member} {why}")
    };
    if let Some(wrong) = &report.refused {
        writeln!(text, "not consistent: {}", at(wrong))?;
    }
    writeln!(text, "properties:")?;
    for (law, verdict) in &report.laws {
        match verdict {
            Verdict::Holds => writeln!(text, "  holds     {law}")?,
            Verdict::Open(why) => writeln!(text, "  open      {law}: {why}")?,
            Verdict::Broken(wrong) => writeln!(text, "  VIOLATED  {law}: {}", at(wrong))?,
        }
    }
    Ok(text)
}
