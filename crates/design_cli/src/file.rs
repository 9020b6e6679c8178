//! The file of a design.

use std::path::Path;

use command_kit::text_file::TextFile;
use lab_kit::document::TEXT_MAX;
use labs_whiteboard::command::has_flows;

/// An empty file must not pass in CI.
pub const NO_FLOWS: &str = "the design has no [flows], so no request would be sent";

pub fn open(path: &Path) -> anyhow::Result<TextFile> {
    TextFile::open(path, "design", TEXT_MAX)
}

pub fn require_flows(file: &TextFile) -> anyhow::Result<()> {
    let has_flows = has_flows(&file.text).map_err(|why| file.refuse(why))?;
    if has_flows { Ok(()) } else { Err(file.refuse(NO_FLOWS)) }
}
