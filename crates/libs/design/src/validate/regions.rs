//! The rules of regions.

use super::names;
use crate::mistake::{Flaw, Place, quoted, unknown};
use crate::schema::{Design, Location, REGIONS_MAX, Setting};

/// The machines of all parts in all regions.
const MACHINES_MAX: u64 = 20_000;

impl Design {
    pub(super) fn known_region(&self, name: &str) -> Result<(), String> {
        let known: Vec<&str> = self.run.regions.iter().map(String::as_str).collect();
        match known[..] {
            [] => Err("The table “run” must name the regions: regions = [\"us\", \"eu\"].".into()),
            _ if known.contains(&name) => Ok(()),
            _ => Err(unknown("region", name, &known)),
        }
    }

    pub(super) fn check_regions(&self) -> Result<(), Flaw> {
        let (regions, flaw) = (&self.run.regions, |why| Place::Run.flaw("regions", why));
        if regions.len() > REGIONS_MAX {
            return Err(flaw(format!("A design has at most {REGIONS_MAX} regions.")));
        }
        let mut taken = vec!["each".to_owned()];
        for name in regions {
            names::check(name).map_err(flaw)?;
            if taken.contains(&name.to_lowercase()) {
                return Err(flaw(format!("The name {} is taken.", quoted(name))));
            }
            taken.push(name.to_lowercase());
        }
        Place::Run.wait("distance", Some(self.run.distance))?;
        let mut machines = 0;
        for (at, part) in self.parts.iter().enumerate() {
            let (place, is_spread) = (Place::Part(at), part.location == Location::Each);
            if let Some(name) = part.location.word().filter(|_| !is_spread || regions.is_empty()) {
                self.known_region(name).map_err(|why| place.flaw("region", why))?;
            }
            let rule = "Only a service, a store, a cache, a gateway or a load balancer can be in each region.";
            place.demand("region", !is_spread || part.kind.can_spread(), rule)?;
            let rule = "“homes” needs region = \"each\".";
            place.demand("homes", is_spread || part.get(Setting::Homes) == 0, rule)?;
            machines += self.machines(part);
            place.demand("", machines <= MACHINES_MAX, "A design has at most 20,000 machines.")?;
        }
        for (at, flow) in self.flows.iter().enumerate() {
            if self.is_anycast(flow) && !regions.is_empty() {
                let rule =
                    "The users of a flow with “own” or “receives” live in one region. Name it.";
                Place::Flow(at).demand("region", !flow.is_own && flow.receives.is_none(), rule)?;
                continue;
            }
            let known = flow.region.as_deref().map_or(Ok(()), |name| self.known_region(name));
            known.map_err(|why| Place::Flow(at).flaw("region", why))?;
        }
        Ok(())
    }
}
