//! `faultline design judge`: the verdict on one design, or on each of several.

mod case;
mod report;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use command_kit::links::with_base;
use command_kit::misplaced::{Input, with_hint};
use command_kit::output::bad_input;
use command_kit::text_file::TextFile;
use design_sim::engine::Interrupt;
use labs_on_call::{CASES, Prevented, Prevention};
use labs_whiteboard::command::Report;
use labs_whiteboard::internal::judge_watched;
use serde_json::Value;

use crate::batch::{self, Format, Outcome, Unusable};
use crate::file::{NO_FLOWS, open, require_flows, warnings};
use crate::link::link;
use crate::progress::percentage;

const JUDGING: &str = "Judging the design";

/// Simulate a design under five seeds, model-check it, and print each SLO with its result.
///
/// For the SLOs on data, the model checker tries two requests and one of the design's faults. A
/// missed SLO comes with its cause and a chart, and the link opens its worst moment. A file that
/// names a design problem must also keep that problem's rules. Harm that no SLO forbids is a
/// warning, and leaves the exit code alone.
///
/// A file with a table `case` is an outage to play. Its SLOs are judged with nobody on call. The
/// command also prints which strategies mitigate it, and its link.
///
/// With `--prevent`, each file is a solution to the third act of an outage. It gets the faults and
/// SLOs of that act, and must keep its rules.
///
/// Exit codes: 0 when all SLOs are met, 1 when an SLO is missed or a rule is violated, 64 when a
/// file cannot be used. Several files end with the highest of their codes.
#[derive(Debug, Args)]
pub struct Judge {
    /// The designs, or `-` for standard input.
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,

    /// Print JSON. Several files give an array.
    #[arg(long)]
    json: bool,

    /// Of an outage, also play all orders of up to three of its actions, and random actions.
    #[arg(long)]
    orders: bool,

    /// Judge under the third act of an outage: a key such as `square-2017`, or the file of a case.
    #[arg(long, value_name = "CASE", conflicts_with = "orders")]
    prevent: Option<PathBuf>,
}

pub struct Verdict {
    is_met: bool,
    pub text: String,
    json: Value,
}

impl Judge {
    pub fn run(self) -> anyhow::Result<ExitCode> {
        let task = self.prevent.as_deref().map(prevention).transpose()?;
        let format = if self.json { Format::Json } else { Format::Text };
        batch::run(&self.files, format, &Unusable { word: "not judged", key: "met" }, |path| {
            let Verdict { is_met, text, json } = self.judge(path, task.as_ref())?;
            let (code, word) = if is_met { (0, "met") } else { (1, "NOT MET") };
            Ok(Outcome { code, word, text: if self.json { text } else { with_base(&text) }, json })
        })
    }

    fn judge(&self, path: &Path, task: Option<&Prevention>) -> anyhow::Result<Verdict> {
        open(path)
            .and_then(|file| match task {
                Some(task) => verdict_under(task, &file, !self.json),
                None => watched_verdict(&file, self.orders, !self.json),
            })
            .map_err(|why| with_hint(why, path, &[Input::Design]))
    }
}

#[cfg(feature = "mcp")]
pub fn verdict(file: &TextFile, with_orders: bool) -> anyhow::Result<Verdict> {
    watched_verdict(file, with_orders, false)
}

fn watched_verdict(
    file: &TextFile,
    with_orders: bool,
    shows_progress: bool,
) -> anyhow::Result<Verdict> {
    let watcher = Box::new(percentage(JUDGING, shows_progress));
    let report = judge_watched(&file.text, watcher).map_err(|why| file.refuse(why))?;
    let case = labs_on_call::judge(
        &file.text,
        with_orders,
        &mut percentage("Playing the outage", shows_progress),
    )
    .map_err(|why| file.refuse(why))?;
    if report.flows.is_empty() && report.violated_rule.is_none() {
        return Err(file.refuse(NO_FLOWS));
    }
    let mut verdict = Verdict::new(&report, &file.text, file)?;
    if let Some(case) = case.as_ref().filter(|_| !Interrupt::is_raised()) {
        verdict.text += &case::text(case, report.seeds);
        verdict.json["case"] = case::json(case);
    }
    Ok(verdict)
}

impl Verdict {
    /// `design` is the text that was judged, which may have more than the file.
    fn new(report: &Report, design: &str, file: &TextFile) -> anyhow::Result<Verdict> {
        let is_missed_in_run = report.goals.iter().any(|goal| !goal.is_met && goal.link.is_none());
        let found = report.goals.iter().find_map(report::link_of).filter(|_| !is_missed_in_run);
        let worst = report.series.miss.as_ref().map(|miss| miss.worst);
        let link = found.map_or_else(|| link(design, report.seed, worst), Ok)?;
        let slips = warnings(file, &file.text);
        let (text, json) =
            (report::text(report, &slips, &link)?, report::json(report, &slips, &link));
        Ok(Verdict { is_met: report.is_met, text, json })
    }
}

/// The third act of a shipped case, or else of a file.
fn prevention(case: &Path) -> anyhow::Result<Prevention> {
    if let Some(shipped) = CASES.iter().find(|shipped| case == Path::new(shipped.key)) {
        return Prevention::read(shipped.text).map_err(bad_input);
    }
    if case != Path::new("-") && !case.exists() {
        let keys = Vec::from_iter(CASES.iter().map(|shipped| shipped.key)).join(", ");
        return Err(bad_input(format!(
            "--prevent: “{}” is neither a file nor a case. The cases are {keys}.",
            case.display()
        )));
    }
    let file = open(case)?;
    Prevention::read(&file.text).map_err(|why| file.refuse(why))
}

fn verdict_under(
    task: &Prevention,
    file: &TextFile,
    shows_progress: bool,
) -> anyhow::Result<Verdict> {
    require_flows(file)?;
    let watcher = Box::new(percentage(JUDGING, shows_progress));
    let Prevented { report, text, taken } =
        task.judge(&file.text, watcher).map_err(|why| file.refuse(why))?;
    let mut verdict = Verdict::new(&report, &text, file)?;
    if !taken.is_empty() {
        verdict.text.insert_str(0, &format!("Taken from the task: {}.\n\n", taken.join(", ")));
    }
    verdict.json["taken"] = taken.into();
    Ok(verdict)
}
