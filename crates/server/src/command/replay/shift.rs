//! `faultline replay` of a link of *On call*.

use std::fmt::Write;
use std::process::ExitCode;

use command_kit::output::{bad_input, print, print_json, printable};
use kernel::link::Notice;
use labs::on_call::{self, Replayed};
use serde_json::{Value, json};

/// Prints how a shift ends. It fails if that is not the run that the link was made of.
pub fn replay(address: &str, as_json: bool) -> anyhow::Result<ExitCode> {
    let shift = on_call::replay(address).map_err(bad_input)?;
    if as_json {
        print_json(&json(&shift))?;
    } else {
        print(&printable(&text(&shift)?))?;
    }
    let is_same = matches!(shift.notice, None | Some(Notice::Unsealed));
    Ok(if is_same { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn text(shift: &Replayed) -> anyhow::Result<String> {
    let Replayed { title, version, seed, digest, ending, .. } = shift;
    let mut text =
        format!("version {version}\noutage {title}\nseed {seed}\ndigest {digest:016x}\n\n");
    for made in &shift.moves {
        writeln!(text, "{made}")?;
    }
    let result = match (shift.is_overrun, ending.is_won) {
        (true, _) => "is too large, and stopped early",
        (_, true) => "mitigated",
        (_, false) => "not mitigated",
    };
    writeln!(text, "\nthe incident is {result}")?;
    for line in &ending.lines {
        let verdict = if line.is_met { "met" } else { "not met" };
        writeln!(text, "  {verdict:<8} {}: {}", line.label, line.value)?;
    }
    writeln!(text, "recovered: {}\nfailed requests: {}", shift.recovery(), ending.failed)?;
    if let Some(notice) = &shift.notice {
        writeln!(text, "notice: {notice}")?;
    }
    Ok(text)
}

fn json(shift: &Replayed) -> Value {
    let goals = shift.ending.lines.iter();
    let goals =
        goals.map(|line| json!({ "goal": line.text, "value": line.value, "met": line.is_met }));
    json!({
        "lab": on_call::SLUG,
        "title": shift.released_title,
        "version": shift.version,
        "seed": format!("{:x}", shift.seed),
        "digest": format!("{:016x}", shift.digest),
        "moves": shift.moves,
        "won": shift.ending.is_won,
        "goals": goals.collect::<Vec<_>>(),
        "recovered_at_s": shift.ending.well_at,
        "failed_requests": shift.ending.failed,
        "notices": shift.notice.iter().map(ToString::to_string).collect::<Vec<_>>(),
    })
}
