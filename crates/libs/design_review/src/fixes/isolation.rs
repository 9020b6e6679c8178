//! Edits that keep a slow or hung dependency away from other flows.

use super::draft::{Draft, names};
use crate::symptom::Cause;
use crate::wiring;
use design::edit::Spot;
use design::{Kind, Part, Setting, Share, Verb};
use kernel::Span;
use number_words::{counted, duration};

/// The timeouts that people choose, in milliseconds.
const TIMEOUTS: [u64; 12] =
    [100, 200, 300, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 20_000, 60_000, 600_000];

impl Draft<'_> {
    /// The steps in which the exhausted service waits for the victim.
    fn blocked(&self) -> Vec<Spot> {
        let (holder, victim) =
            (self.symptom.holder.as_deref(), self.symptom.experiment.part().unwrap_or_default());
        self.spots(&|service, step| {
            Some(service) == holder && wiring::waits_for(self.design(), step, victim)
        })
    }

    /// Gives steps a timeout that hardly any healthy call passes: one in 3,000, or one in 400 if it `is_tight`.
    pub(super) fn set_timeouts(&mut self, spots: &[Spot], is_tight: bool) -> Option<String> {
        let (mut callees, mut chosen) = (Vec::new(), Vec::new());
        for spot in spots {
            let (design, step) = (self.design(), spot.step(self.design()).clone());
            let stalling = design.parts.iter().filter(|part| {
                part.get(Setting::Stalls) > 0 && wiring::waits_for(design, &step, &part.name)
            });
            let stall = stalling.map(|part| 2 * part.get(Setting::Stall)).max().unwrap_or(0);
            let (means, least) = if is_tight { (6, 100_000) } else { (8, 500_000) };
            let mean = self.usual_time(&step).as_micros();
            let tail = step
                .options
                .spread
                .map_or(means * mean, |spread| mean * 5 / 4 + means * spread.as_micros());
            let timeout = Span::millis(
                TIMEOUTS.into_iter().find(|millis| millis * 1_000 >= (tail + stall).max(least))?,
            );
            if step.options.timeout.is_none_or(|own| own > timeout)
                && self.set(&[*spot], &|options| options.timeout = Some(timeout)).is_some()
            {
                callees.extend(wiring::callees(&step).map(str::to_owned));
                chosen.push(timeout);
            }
        }
        let words = |timeout: &Span| duration(timeout.as_micros() as f64 / 1e6);
        let (least, most) = (words(chosen.iter().min()?), words(chosen.iter().max()?));
        let length = if least == most {
            format!("a timeout of {least}")
        } else {
            format!("timeouts of {least} to {most}")
        };
        Some(format!("Calls to {}: {length}", names(&mut callees.iter().map(String::as_str))))
    }
}

pub fn timeout(draft: &mut Draft<'_>) -> Option<String> {
    let symptom = draft.symptom;
    let mut spots = draft.blocked();
    spots.extend(wiring::untimed(draft.design(), symptom.experiment.part()?));
    spots.extend(draft.spots(&|service, step| {
        symptom.cause == Cause::NoTimeout
            && service == symptom.subject
            && wiring::callees(step).next().is_some()
            && !step.is_by_client()
            && draft.target(step) != Some(Kind::Outside)
    }));
    spots.retain(|spot| spot.step(draft.design()).options.timeout.is_none());
    draft.set_timeouts(&spots, false)
}

/// The blocked steps, once all of them have a timeout. Without one, a breaker never sees a failure.
fn timed(draft: &Draft<'_>) -> Option<Vec<Spot>> {
    Some(draft.blocked()).filter(|spots| {
        spots.iter().all(|spot| spot.step(draft.design()).options.timeout.is_some())
    })
}

pub fn shorter_timeout(draft: &mut Draft<'_>) -> Option<String> {
    draft.set_timeouts(&timed(draft)?, true)
}

pub fn breaker(draft: &mut Draft<'_>) -> Option<String> {
    let (mut spots, victim) =
        (timed(draft)?, draft.design().part(draft.symptom.experiment.part()?)?);
    spots.retain(|spot| !spot.step(draft.design()).options.has_breaker);
    // The breaker of a cache-aside read guards only its database.
    spots.retain(|spot| !matches!(&spot.step(draft.design()).verb, Verb::Read { from, or_else: Some(_), .. } if *from == victim.name));
    // Failures in a row would let one dead shard open it for all.
    let rate =
        (victim.kind == Kind::Store && victim.get(Setting::Shards) > 2).then_some(Share(500_000));
    let steps = draft.set(&spots, &|options| {
        (options.has_breaker, options.breaker_rate, options.breaker_time) =
            (true, rate, Some(Span::secs(3)));
    })?;
    Some(steps + ": a circuit breaker that opens for 3 s")
}

/// Moves the endpoints that wait for the victim to instances of their own.
pub fn bulkhead(draft: &mut Draft<'_>) -> Option<String> {
    let mut endpoints = Vec::from_iter(timed(draft)?.iter().map(|spot| spot.endpoint));
    endpoints.dedup();
    let (design, first) = (draft.design(), *endpoints.first()?);
    let service = design.part(draft.symptom.holder.as_ref()?)?;
    let all = (0..design.endpoints.len())
        .filter(|nth| design.endpoints[*nth].address.service == service.name);
    let rate = |endpoints: &mut dyn Iterator<Item = usize>| {
        endpoints.map(|nth| draft.usual_rate(nth)).sum::<f64>()
    };
    let share = rate(&mut endpoints.iter().copied()) / rate(&mut { all });
    if share.is_nan() || share >= 1.0 {
        return None;
    }
    let stem = String::from_iter(
        format!("{}-{}", service.name, design.endpoints[first].address.name).chars().take(20),
    );
    let mut own = Part::clone(service);
    (own.name, own.probe) = (draft.edit.name(&stem), None);
    own.tune(Setting::Autoscale, 0);
    own.tune(Setting::Machines, ((share * service.machines() as f64).ceil() as u64).max(2));
    let moved =
        Vec::from_iter(endpoints.iter().map(|nth| design.endpoints[*nth].address.to_string()));
    let words = format!(
        "{}: on {} apart from the rest",
        number_words::list(&moved),
        counted(own.machines(), "instance")
    );
    endpoints.iter().for_each(|nth| {
        draft.edit.readdress(*nth, &|address| address.service.clone_from(&own.name))
    });
    draft.edit.design.parts.push(own);
    Some(words)
}

pub fn shallow_probe(draft: &mut Draft<'_>) -> Option<String> {
    let probed = draft.subject()?.probe.clone()?.endpoint;
    draft.design().endpoint(&probed).filter(|endpoint| !endpoint.stages.is_empty())?;
    let endpoint = draft.edit.new_endpoint(&probed.service, "alive", Vec::new());
    draft.subject()?.probe.as_mut()?.endpoint = endpoint;
    Some(format!("{}: its health check calls no dependency", probed.service))
}

pub fn no_restarts(draft: &mut Draft<'_>) -> Option<String> {
    draft.subject()?.probe.as_mut()?.restarts = false;
    draft
        .symptom
        .is_lasting
        .then(|| format!("{}: a failed health check restarts no instance", draft.symptom.subject))
}
