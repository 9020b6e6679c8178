//! Closed forms of hit ratios, to be compared with what runs measure.

use std::borrow::Cow;

use super::catalogue::{Kind, kilobytes};
use super::eviction::Policy;
use super::globe::{REGIONS, Region, between};
use super::metrics::HIT_RATIO;
use super::model::{self, Cdn, Mistake};
use crate::che;
use lab_kit::Source;
use lab_kit::measure::Formula;

const RANDOM: &str = "Requests come at random, a Poisson process for each object.";
const COLD: &str = "The caches have had time to fill.";

pub(super) const FORMULAS: &[Formula] = &[
    Formula {
        metric: HIT_RATIO,
        name: "Che’s approximation",
        gives: "the hit ratio of LRU and FIFO",
        assumptions: &[
            RANDOM,
            COLD,
            "Every copy stays for the same time: after its last use with LRU, after its arrival \
             with FIFO.",
            "No copy becomes stale before it is removed.",
            "Copies are small compared with a machine’s capacity, so that little of it stays \
             empty.",
            "There is no shield.",
        ],
        source: che::SOURCE,
        value: che,
    },
    Formula {
        metric: HIT_RATIO,
        name: "TTL cache model",
        gives: "the hit ratio where everything fits",
        assumptions: &[RANDOM, "Every cache has room for everything.", "Each fetch begins a TTL."],
        source: Source {
            title: "J. Jung, A. W. Berger, H. Balakrishnan, “Modeling TTL-based Internet caches”, IEEE \
                    INFOCOM 2003",
            url: "https://doi.org/10.1109/INFCOM.2003.1208693",
        },
        value: renewals,
    },
];

/// A response that an edge can cache, with its request rate.
#[derive(Clone, Copy)]
struct Asked {
    /// Requests a second.
    rate: f64,
    /// In kilobytes.
    size: f64,
    /// How long it takes to fetch, in seconds: requests that come meanwhile wait for it.
    fetch: f64,
    /// For how long it is fresh, in seconds.
    lifetime: f64,
}

/// The cacheable responses that users request from an edge.
fn asked(model: &Cdn, edge: Region) -> Vec<Asked> {
    let regions = (0..REGIONS.len() as Region).filter(|region| {
        let nearest = (0..model.edges).min_by_key(|edge| between(*region, *edge));
        nearest == Some(edge)
    });
    let share: u32 = regions.map(|region| REGIONS[usize::from(region)].share).sum();
    let all = f64::from(model.visits_per_s) * f64::from(share) / 100.0;
    let mut asked = Vec::new();
    for object in 0..model.catalogue.count() {
        let (rate, size) = (all * model.catalogue.share(object), kilobytes(object));
        let fetch = model::fetch(edge, size).as_secs_f64();
        let lifetime = model.fresh_s(object).into();
        let one = Asked { rate, size: size.into(), fetch, lifetime };
        match Kind::of(object) {
            Kind::Picture => asked.push(one),
            // There is one variant for each language, and both are equally popular.
            Kind::Page => asked.extend([Asked { rate: rate / 2.0, ..one }; 2]),
            Kind::Account => {}
        }
    }
    asked
}

/// The model, if its parameters meet the assumptions that all formulas share.
fn plain(knobs: &[i64]) -> Result<Cdn, Cow<'static, str>> {
    let model = Cdn::of(knobs)?;
    let hindrance = [
        (model.visits_per_s == 0, "No requests come by themselves. Raise “requests”."),
        (model.edges == 0, "There is no edge."),
        (
            model.has_shield,
            "It does not hold with a shield, which answers sooner than the origin. Switch it off.",
        ),
        (model.mistake != Mistake::None, "It does not hold with a mistake. Set “mistake” to none."),
        (
            model.revalidating_s > 0,
            "It does not hold where stale copies are served. Set “stale-while-revalidate” to 0.",
        ),
        (
            model.change_every_s > 0,
            "It does not hold where objects change. Set “changes every” to 0.",
        ),
    ];
    match hindrance.into_iter().find(|(hinders, _)| *hinders) {
        Some((_, why)) => Err(why.into()),
        None => Ok(model),
    }
}

/// The overall hit ratio in per cent. `hit` gives the hit probability of one response at one edge.
fn percent(model: &Cdn, hit: impl Fn(Region, Asked) -> f64) -> f64 {
    let all = (0..model.edges)
        .flat_map(|edge| asked(model, edge).into_iter().map(move |one| (edge, one)));
    let hits: f64 = all.map(|(edge, one)| one.rate * hit(edge, one)).sum();
    hits * 100.0 / f64::from(model.visits_per_s)
}

fn che(knobs: &[i64]) -> Result<f64, Cow<'static, str>> {
    let model = plain(knobs)?;
    let held: che::Held = match model.room.policy {
        Policy::Lru => che::under_lru,
        Policy::Fifo => che::under_fifo,
        _ => return Err("It holds only for LRU and FIFO. Set “eviction” to one of them.".into()),
    };
    if model.machines > 1 {
        return Err("It holds only where an edge has one machine.".into());
    }
    let room = f64::from(model.room.kilobytes);
    // An object that is larger than the capacity is never stored.
    let held =
        |one: Asked, time| if one.size > room { 0.0 } else { held(one.rate, one.fetch, time) };
    let mut times = Vec::new();
    for edge in 0..model.edges {
        let asked = asked(&model, edge);
        let used = |time| asked.iter().map(|one| one.size * held(*one, time)).sum::<f64>();
        let lifetime = asked.iter().map(|one| one.lifetime).fold(f64::MAX, f64::min);
        times.push(che::characteristic_time(room, lifetime, &used).ok_or(
            "Copies become stale before they are removed. Raise “TTL”, or give the edges \
             less capacity.",
        )?);
    }
    Ok(percent(&model, |edge, one| held(one, times[usize::from(edge)])))
}

fn renewals(knobs: &[i64]) -> Result<f64, Cow<'static, str>> {
    let model = plain(knobs)?;
    let all: f64 = asked(&model, 0).iter().map(|one| one.size).sum();
    if all > f64::from(model.room.kilobytes) {
        return Err("Not all objects fit in an edge. Raise “capacity per machine”.".into());
    }
    // The first request after a TTL has ended revalidates the copy and begins the next TTL. Requests that come before
    // the 304 wait for it, and are not hits.
    let hit = |edge, one: Asked| {
        let confirmed = model::fetch(edge, 0).as_secs_f64();
        one.rate * (one.lifetime - confirmed) / (1.0 + one.rate * one.lifetime)
    };
    Ok(percent(&model, hit))
}
