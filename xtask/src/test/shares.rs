//! Each stage's share of a whole run. Seconds depend on the machine, and shares hardly do. So a share that grows
//! shows which stage a change has made slow. That is reported, and fails nothing.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::fs;

use anyhow::{Context, Result};
use serde::Deserialize;

use crate::project::Project;

/// Below the workspace root.
const FILE: &str = "xtask/shares.toml";

/// A smaller share, in percent, is taken for this one: such a stage doubles by chance.
const LEAST: f64 = 0.5;

/// A share that has grown by a third.
const GROWN: f64 = 4.0 / 3.0;

/// Numbers by the names of stages.
type ByStage = BTreeMap<String, f64>;

/// The shares of a run.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Shares {
    /// Of all stages together.
    seconds: f64,
    percent: ByStage,
}

impl Shares {
    /// Those of a fresh clone on two idle cores.
    pub fn committed(project: &Project) -> Result<Self> {
        let read = || anyhow::Ok(toml::from_str(&fs::read_to_string(project.root.join(FILE))?)?);
        read().with_context(|| format!("could not read {FILE}"))
    }

    fn of(seconds: &ByStage) -> Self {
        let whole: f64 = seconds.values().sum();
        let percent = seconds.iter().map(|(name, own)| (name.clone(), 100.0 * own / whole));
        Self { seconds: whole, percent: percent.collect() }
    }

    /// How long these stages take, if each has a share.
    pub fn seconds<'a>(&self, names: impl IntoIterator<Item = &'a str>) -> Option<u64> {
        let percent: Option<f64> = names.into_iter().map(|name| self.percent.get(name)).sum();
        Some((percent? * self.seconds / 100.0).ceil() as u64)
    }

    /// Names the stages whose share has grown. The second command judges its stages together with those of the
    /// first, and writes the shares of both as they could be committed.
    pub fn report(&self, project: &Project, mut run: ByStage, is_second: bool) -> Result<String> {
        let folder = project.target.join("xtask");
        fs::create_dir_all(&folder)?;
        let first = folder.join("first-seconds.json");
        let mut written = String::new();
        if !is_second {
            fs::write(first, serde_json::to_string(&run)?)?;
        } else if let Ok(text) = fs::read_to_string(first) {
            run.extend(serde_json::from_str::<ByStage>(&text).unwrap_or_default());
            let file = folder.join("shares.toml");
            fs::write(&file, Self::of(&run).text())?;
            written = format!("The shares of this run are in {}.\n", file.display());
        }
        let grown = self.grown(&run);
        Ok(match grown.is_empty() {
            true => format!("\nNo stage's share of the time has grown by a third.\n{written}"),
            false => format!(
                "\nThese shares of the time have grown by a third, against a fresh clone's in {FILE}:\n\
                 {}{written}",
                grown.concat()
            ),
        })
    }

    /// A line for each stage that has grown. Both shares are of the stages that ran.
    fn grown(&self, run: &ByStage) -> Vec<String> {
        let committed = |name: &String| self.percent.get(name).copied().unwrap_or(0.0);
        let whole: f64 = run.keys().map(committed).sum();
        let line = |(name, now): (&String, &f64)| {
            let was = 100.0 * committed(name).max(LEAST) / whole;
            (*now >= was * GROWN).then(|| format!("  {name}: from {was:.1} % to {now:.1} %\n"))
        };
        Self::of(run).percent.iter().filter_map(line).collect()
    }

    fn text(&self) -> String {
        let mut text = format!(
            "# The stages of `.ci/run` in a fresh clone on two idle cores. Such a run writes this file below `target`.\n\
             seconds = {:.0}\n\n[percent]\n",
            self.seconds
        );
        for (name, percent) in &self.percent {
            let _ = writeln!(text, "{name} = {percent:.2}");
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn run(seconds: &[(&str, f64)]) -> ByStage {
        seconds.iter().map(|(name, seconds)| ((*name).to_owned(), *seconds)).collect()
    }

    fn committed() -> Shares {
        let shares = Shares::of(&run(&[("fmt", 1.0), ("unit", 199.0), ("e2e", 800.0)]));
        toml::from_str(&shares.text()).unwrap()
    }

    #[test]
    fn a_slower_machine_or_a_part_of_the_stages_changes_no_share() {
        assert_eq!(committed().seconds(["fmt", "unit"]), Some(200));
        for run in [
            run(&[("fmt", 3.0), ("unit", 597.0), ("e2e", 2400.0)]),
            run(&[("fmt", 4.0), ("unit", 199.0)]),
        ] {
            assert_eq!(committed().grown(&run), [""; 0]);
        }
    }

    #[test]
    fn a_share_is_named_once_it_has_grown_by_a_third() {
        let grown = |unit| committed().grown(&run(&[("fmt", 1.0), ("unit", unit), ("e2e", 800.0)]));
        assert_eq!(grown(285.0), [""; 0]);
        assert_eq!(grown(299.0), ["  unit: from 19.9 % to 27.2 %\n"]);
    }
}
