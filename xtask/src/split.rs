//! What was split off the page's program: labs, what they do for real, and parts of the page.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result};

/// Which chunks each lab, and each part of the page, needs, as the splitter writes it.
const RECORD: &str = ".chunks.json";

/// How the names of those begin that are no labs: parts of the page, and of the worker, ...
const PARTS: [&str; 2] = ["page_", "worker_"];

/// ... and what a lab does for real, its charts, tools and search, which are wanted once the lab itself is here.
const OF_LAB: [&str; 11] = [
    "real_",
    "page_fix_",
    "page_board_",
    "page_judge_",
    "page_below_",
    "page_tools_",
    "page_export_",
    "page_review_",
    "page_size_",
    "worker_review_",
    "worker_search_",
];

/// The page that shows a lab.
pub const LAB_PAGE: &str = "page_lab";

/// The rest of that page, which follows its first picture.
pub const CONTROLS: &str = "page_controls";

/// What stands in for that rest when *Play* opens.
const STEPS: &str = "page_steps";

/// The parts that only that page asks for, once it has its rest.
const OF_PAGE: [&str; 4] = ["page_check", "page_lesson", "page_many", "page_space_time"];

/// Whether what was split off under this name is a lab.
pub fn is_lab(name: &str) -> bool {
    lab_of(name).is_none() && !PARTS.iter().any(|part| name.starts_with(part))
}

/// The lab to which that belongs which was split off under this name.
pub fn lab_of(name: &str) -> Option<&str> {
    OF_LAB.iter().find_map(|start| name.strip_prefix(start))
}

/// What is here already, or comes at the same time, when that is wanted.
pub fn before(name: &str) -> Vec<&str> {
    match lab_of(name) {
        Some(lab) => vec![lab, LAB_PAGE, CONTROLS],
        None if OF_PAGE.contains(&name) => vec![LAB_PAGE, CONTROLS],
        None if name == CONTROLS || name == STEPS => vec![LAB_PAGE],
        None => Vec::new(),
    }
}

/// The chunks that each lab of a built site needs, by the lab's folder, and each part of the page;
/// none where it is whole.
pub fn needs(site: &Path) -> Result<BTreeMap<String, Vec<String>>> {
    let record = site.join(RECORD);
    if !record.exists() {
        return Ok(BTreeMap::new());
    }
    let text = fs::read_to_string(&record)?;
    serde_json::from_str(&text)
        .with_context(|| format!("{} has an unknown format", record.display()))
}
