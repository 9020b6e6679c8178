//! The story of the cart, and the share of fresh reads.

mod against_prototype;
mod lesson_claims;
mod scenarios;

use super::ReplicatedStore;
use kernel::{Recipe, Time};
use lab_kit::Entry;
use lab_kit::guide::measure;

const LAB: Entry = Entry::of::<ReplicatedStore>();

#[test]
fn the_cart_forks_and_is_merged() {
    let mut run = LAB.run("cart").unwrap();
    run.advance(Time::END, 100);
    let mut log = run.log(100).into_iter();
    for expected in [
        "s1 took the write CAR [s1:1]",
        "s1 crashed",
        "s2 took the write CART [s1:1, s2:1]",
        "s2 crashed",
        "s3 took the write CARM [s1:1, s3:1]",
        "s3 stored CART [s1:1, s2:1] and CARM [s1:1, s3:1]",
        "the read returned CART [s1:1, s2:1] and CARM [s1:1, s3:1]",
        "s1 took the write CARTM [s1:2, s2:1, s3:1]",
    ] {
        assert!(log.any(|line| line.text == expected), "{expected}");
    }
    assert!(LAB.summary(run.machine()).contains("s1 has CARTM, s2 has CARTM, s3 has CARTM"));
}

#[test]
fn fresh_reads_are_as_published_and_as_measured() {
    let formula = |scene| LAB.measure.formulas[0].of(&LAB.begin(scene).unwrap()).unwrap();
    assert!((formula("fast-writes") - 94.0).abs() < 1.0);
    assert!((formula("slow-writes") - 41.0).abs() < 1.0);
    for scene in ["slow-writes&pause=200", "slow-writes&r=2", "slow-writes&n=5&r=2&w=2"] {
        let recipe = LAB.begin(scene).unwrap();
        let fresh = |seed| measure(&LAB, &Recipe { seed, ..recipe.clone() }, "fresh").unwrap();
        let mean = (0..150).filter_map(fresh).sum::<f64>() / 150.0;
        assert!((mean - formula(scene)).abs() < 2.5, "{scene}: {mean}, not {}", formula(scene));
    }
}
