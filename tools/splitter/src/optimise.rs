//! Making wasm modules, scripts and styles small, by Binaryen and esbuild among the project's Node packages.

use std::cmp::Reverse;
use std::num::NonZero;
use std::path::Path;
use std::process::Command;
use std::thread;

use anyhow::{Context, Result, bail};

/// Where Node finds the optimiser among the project's packages, from the workspace root.
const OPTIMISE: &str = "tools/splitter/src/optimise.mjs";

/// Makes each of these files small, in place. Every core has its share of them. The current folder must be the
/// workspace root.
///
/// # Errors
/// When Node or one of its packages is missing, or a file is malformed.
pub fn optimise(modules: &[&Path]) -> Result<()> {
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    thread::scope(|scope| {
        let jobs: Vec<_> = shares(modules, cores)?
            .into_iter()
            .map(|share| scope.spawn(move || run(Command::new("node").arg(OPTIMISE).args(share))))
            .collect();
        jobs.into_iter().try_for_each(|job| job.join().expect("no optimiser panics"))
    })
}

/// The modules, shared out so that all shares take about as long: each goes to whoever has least.
fn shares<'a>(modules: &[&'a Path], count: usize) -> Result<Vec<Vec<&'a Path>>> {
    let mut sized = Vec::new();
    for module in modules {
        let size = module.metadata().with_context(|| format!("no {}", module.display()))?.len();
        sized.push((size, *module));
    }
    sized.sort_by_key(|(size, _)| Reverse(*size));
    let mut shares = vec![(0, Vec::new()); count];
    for (size, module) in sized {
        let least = shares.iter_mut().min_by_key(|(bytes, _)| *bytes).context("there is a core")?;
        least.0 += size;
        least.1.push(module);
    }
    Ok(shares.into_iter().map(|(_, share)| share).filter(|share| !share.is_empty()).collect())
}

fn run(command: &mut Command) -> Result<()> {
    let status = command.status().context("could not start node")?;
    if !status.success() {
        bail!("the optimiser ended with {status}");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn the_largest_module_leaves_the_others_to_the_other_core() {
        let folder = tempfile::tempdir().unwrap();
        let files = [10, 70, 20, 30].map(|size| {
            let file = folder.path().join(size.to_string());
            fs::write(&file, vec![0; size]).unwrap();
            file
        });
        let files: Vec<&Path> = files.iter().map(AsRef::as_ref).collect();
        let shares = shares(&files, 2).unwrap();
        assert_eq!(shares, [vec![files[1]], vec![files[3], files[2], files[0]]]);
    }
}
