//! How uneven a ring of random points is, by theory.

use std::borrow::Cow;

use super::card::{Setup, is_seeded};
use super::model::Weights;
use lab_kit::Source;
use lab_kit::measure::Formula;

pub(super) const FORMULAS: &[Formula] = &[Formula {
    metric: "spread",
    name: "About 1/√v",
    gives: "the standard deviation of the keys a shard, with v virtual nodes each",
    assumptions: &[
        "All N shards have the same weight, and their points are random.",
        "The arcs then have a variance of (N − 1)/(N·v + 1), relative to a fair share.",
        "K random keys add about (N − 1)/K to that variance.",
        "The mean over many rings is a little below the root of the sum. The value allows for that, \
         to about 2 %.",
    ],
    source: Source {
        title: "R. Pyke, “Spacings”, Journal of the Royal Statistical Society B 27(3), 1965",
        url: "https://doi.org/10.1111/j.2517-6161.1965.tb00602.x",
    },
    value: spread,
}];

/// The arcs between random points are uniform spacings, so a shard's share is Beta(v, (N − 1)·v).
fn spread(knobs: &[i64]) -> Result<f64, Cow<'static, str>> {
    let setup = Setup::of(knobs)?;
    if !is_seeded(knobs) {
        return Err("It is a mean over many rings: set “Strategy” to ring and “Ring points from” to “the seed”."
            .into());
    }
    if setup.weights != Weights::Equal || setup.shards < 8 {
        return Err("It assumes at least eight shards of equal weight.".into());
    }
    let [n, v, keys] = [setup.shards, setup.settings.virtual_nodes, setup.keys].map(f64::from);
    let arcs = (n - 1.0) / (n * v + 1.0);
    let variance = arcs + (n - 1.0 - arcs) / keys;
    // The mean of a root is below the root of the mean; this is the term in 1/N.
    let shortfall = (1.0 + arcs) / (4.0 * n);
    Ok(100.0 * variance.sqrt() * (1.0 - shortfall))
}
