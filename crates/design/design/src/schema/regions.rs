//! Regions: where parts and clients are.

use super::{Design, Flow, Kind, Part, Setting};

/// The `region` of clients who go to one that answers.
pub const ANY_REGION: &str = "any";

/// The regions of a part.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Location {
    #[default]
    First,
    Region(String),
    /// `region = "each"`: each region has the part's machines, and a caller uses those of its own.
    Each,
}

impl Location {
    pub(crate) fn read(text: &str) -> Location {
        match text.trim() {
            word if word.eq_ignore_ascii_case("each") => Location::Each,
            name => Location::Region(name.to_owned()),
        }
    }

    /// Its word in the file.
    pub fn word(&self) -> Option<&str> {
        match self {
            Location::First => None,
            Location::Region(name) => Some(name),
            Location::Each => Some("each"),
        }
    }
}

impl Design {
    /// Whether a flow's clients go to any region that answers. A region that is named “any” keeps its clients.
    pub fn is_anycast(&self, flow: &Flow) -> bool {
        flow.region.as_ref().is_some_and(|name| {
            name.eq_ignore_ascii_case(ANY_REGION) && !self.run.regions.contains(name)
        })
    }

    /// The position of a region. Without a region's name, it is the first.
    pub fn region(&self, name: Option<&str>) -> u8 {
        self.run.regions.iter().position(|it| Some(it.as_str()) == name).unwrap_or(0) as u8
    }

    /// The number of regions in which a part has machines.
    pub fn spread(&self, part: &Part) -> u64 {
        if part.location == Location::Each { self.run.regions.len() as u64 } else { 1 }
    }

    /// The number of regions that have primaries of a store. Each of them has its own shards.
    pub fn homes(&self, part: &Part) -> u64 {
        if part.get(Setting::Homes) == 1 { self.spread(part) } else { 1 }
    }

    /// The number of machines that have each key of a database, or of a cache in one region.
    pub fn copies(&self, part: &Part) -> u64 {
        (1 + part.get(Setting::Replicas))
            * if part.kind == Kind::Store { self.spread(part) } else { 1 }
    }

    /// The number of a part's machines in all regions.
    pub fn machines(&self, part: &Part) -> u64 {
        part.machines() * self.spread(part) * self.homes(part)
    }
}
