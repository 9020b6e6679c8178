//! Findings that a reader takes as one: they are one entry, with one fix.

use crate::report::{Finding, Fixing, Weakness};
use crate::symptom::{Cause, Symptom};
use crate::wiring;
use design::Design;
use number_words::{counted, list};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Group {
    /// Components without a spare.
    Singles,
    /// What fails with this region.
    Region(String),
    /// Calls that wait too long only for a silent host.
    Silent,
    /// The dependencies for which this service waits.
    Waits(String),
    /// Flows without a limit of their own.
    Neighbours,
}

impl Group {
    pub fn of(design: &Design, symptom: &Symptom) -> Option<Group> {
        match symptom.cause {
            Cause::NoSpare | Cause::OneRegion if symptom.experiment.region().is_some() => {
                symptom.experiment.region().map(|region| Group::Region(region.to_owned()))
            }
            Cause::NoSpare => {
                (!wiring::has_spare(design, design.part(symptom.experiment.part()?)?))
                    .then_some(Group::Singles)
            }
            Cause::SharedThreads if !symptom.is_confirmed => None,
            Cause::NoTimeout | Cause::SharedThreads if symptom.experiment.is_silence() => {
                Some(Group::Silent)
            }
            Cause::NoTimeout | Cause::SharedThreads if symptom.kind == Weakness::Cascade => {
                symptom.holder.clone().map(Group::Waits)
            }
            Cause::NoisyNeighbour => Some(Group::Neighbours),
            _ => None,
        }
    }

    pub fn id(&self) -> String {
        match self {
            Group::Waits(service) => format!("Waits {service}"),
            Group::Region(region) => format!("Region {region}"),
            other => format!("{other:?}"),
        }
    }

    /// The entry for at least two members, the worst first. It plays the first that has a fix.
    /// Its own fix ends those with the ids `ended`.
    pub fn entry(&self, members: Vec<Finding>, mut fix: Fixing, ended: &[String]) -> Finding {
        if let Fixing::Found(fix) = &mut fix {
            fix.leaves = members
                .iter()
                .filter(|member| !ended.contains(&member.id))
                .map(|member| member.title.clone())
                .collect();
        }
        let first =
            members.iter().find(|member| member.fix.found().is_some()).unwrap_or(&members[0]);
        let mut parts = Vec::new();
        for member in &members {
            if !parts.contains(&member.part) {
                parts.push(member.part.clone());
            }
        }
        let names =
            if parts.len() > 3 { counted(parts.len() as u64, "component") } else { list(&parts) };
        let title = match self {
            Group::Singles => format!("{names} have no spare"),
            Group::Region(region) => format!("The loss of region {region} stops {names}"),
            Group::Silent => format!("Calls to {names} outlast a silent host"),
            Group::Waits(service) => format!("{service} waits too long for {names}"),
            Group::Neighbours => format!("One flow can use up {names} for all"),
        };
        let why = format!("For example: {}", first.why);
        Finding {
            id: self.id(),
            key: String::new(),
            title,
            why,
            also: Vec::new(),
            fix,
            members: members.clone(),
            ..first.clone()
        }
    }
}
