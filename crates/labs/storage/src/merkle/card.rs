//! Card, presets, formulas and trials.

use super::lesson;
use super::lesson::sources::{CASSANDRA, DYNAMO};
use super::model::{FOUND, Merkle, Mistake, Params, REPAIRED, SOUND, State, THRIFTY};
use super::story::GUIDE;
use lab_kit::check::Trial::{self, Breaks, Broken, Proved, Shows};
use lab_kit::check::{Mean, Small};
use lab_kit::measure::Formula;
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};
use std::borrow::Cow;

lab_kit::presets! { Params::PARAMS;
    ["Finding differences"]
    "million", "One key in a million", "seed=1", "Each level halves the range. After 41 hashes, one key is left.";
    "by-hand", "Change a key, then compare", "keys=8&by-hand=on&seed=1", "Two replicas have the same eight keys, so all their hashes are equal. Change key 5 at A, and watch which hashes change.";
    "small", "Sixteen keys", "keys=16&seed=1", "The whole tree is in view. Press a value to change it.";
    "anywhere", "Ten anywhere", "keys=32768&missed=10&seed=1", "The paths part near the root, so each key needs its own descent.";
    "neighbours", "Ten neighbours", "keys=32768&missed=10&neighbours=on&seed=1", "Neighbouring keys share nearly their whole path.";
    "cached-by-hand", "Your changes, with cached trees", "keys=8&mistake=cached&by-hand=on&seed=1", "Two replicas have the same eight keys. Each caches its tree, and updates it with every write. Change key 5 at A, and watch which hashes change.";

    ["Costs and mistakes"]
    "everything", "Everything differs", "keys=16&missed=16&seed=1", "No range is ruled out. A plain copy would be cheaper.";
    "big-leaves", "Big leaves", "depth=15&seed=1", "The tree is 32 times smaller. One missed write costs 32 keys.";
    "xor", "Hashes without keys", "keys=16&missed=3&mistake=xor&seed=1", "The hashes leave out the keys. Two equal changes get the same hash, and cancel under XOR.";
}

const RANDOM: &str = "It needs missed writes at random keys, and trees without a mistake.";

const FORMULAS: &[Formula] = &[
    Formula {
        metric: "hashes",
        name: "Children of the nodes that differ",
        gives: "the mean number of hashes; 2d + 1 for one key in a binary tree of depth d",
        assumptions: &[RANDOM],
        source: DYNAMO,
        value: |params| {
            let lab = Merkle::new(params);
            let below = |level| expected(&lab, level - 1, |_| lab.shape.siblings(level));
            (1..lab.shape.levels()).map(below).chain([Ok(1.0)]).sum()
        },
    },
    Formula {
        metric: "sent",
        name: "Keys of the leaves that differ",
        gives: "the mean number of keys sent",
        assumptions: &[RANDOM],
        source: CASSANDRA,
        value: |params| {
            let lab = Merkle::new(params);
            expected(&lab, lab.shape.levels() - 1, |size| size)
        },
    },
];

/// The mean cost of a level's nodes that differ. With d of n keys missed, a node of s keys is equal with
/// probability C(n − s, d) / C(n, d).
fn expected(
    lab: &Merkle,
    level: usize,
    cost: impl Fn(u32) -> u32,
) -> Result<f64, Cow<'static, str>> {
    let (Params { keys, missed, .. }, nodes) = (lab.params.clone(), lab.shape.nodes(level));
    if lab.params.neighbours || lab.params.mistake != Mistake::None {
        return Err(RANDOM.into());
    }
    let of = |size: u32, count: u32| {
        let spares = |nth: u32| f64::from(keys.saturating_sub(size + nth)) / f64::from(keys - nth);
        f64::from(count * cost(size)) * (1.0 - (0..missed).map(spares).product::<f64>())
    };
    Ok(of(keys / nodes, nodes - keys % nodes) + of(keys / nodes + 1, keys % nodes))
}

const TRIALS: &[Trial] = &[
    Proved("small&keys=8", "writes=1&flipped bits=1", 7_208),
    Proved("small&keys=5&children=4", "writes=2", 1_368),
    Broken("small&keys=8&mistake=xor", "writes=1", SOUND, 5),
    Broken("small&keys=8&mistake=xor", "writes=1", FOUND, 6),
    Broken("small&keys=8&mistake=cached", "flipped bits=1", SOUND, 7),
    Broken("small&keys=8&depth=2", "", THRIFTY, 9),
    Shows("keys=1000000&missed=100&children=8", REPAIRED),
    Breaks("xor", FOUND),
    Trial::mean(Mean {
        scene: "keys=1024",
        metric: "hashes",
        seeds: 5,
        value: 21.0,
        tolerance: 0.0,
    }),
    Trial::mean(Mean {
        scene: "keys=32768",
        metric: "hashes",
        seeds: 5,
        value: 31.0,
        tolerance: 0.0,
    }),
    Trial::mean(Mean { scene: "million", metric: "hashes", seeds: 5, value: 41.0, tolerance: 0.0 }),
    Trial::mean(Mean {
        scene: "anywhere",
        metric: "hashes",
        seeds: 100,
        value: 236.0,
        tolerance: 0.01,
    }),
    Trial::mean(Mean {
        scene: "anywhere&missed=100",
        metric: "hashes",
        seeds: 30,
        value: 1_696.0,
        tolerance: 0.01,
    }),
    Trial::mean(Mean {
        scene: "big-leaves&keys=30000000",
        metric: "sent",
        seeds: 20,
        value: 915.5,
        tolerance: 0.001,
    }),
];

impl Lab for Merkle {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "merkle",
            title: lesson::TITLE,
            question: "How do two replicas find what differs without sending everything?",
            chapter: crate::TITLE,
            check: Some("Does a repair find every key that changes, whenever it changes?"),
            ..Card::NONE
        },
        params: Params::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::play::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "eight keys, with one missed write at the start",
                preset: None,
                params: &[("keys", 8), ("missed", 1)],
                budgets: &[],
                measure: "keys",
            }),
            coverage: super::coverage::COVERAGE,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec { formulas: FORMULAS, ..MeasureSpec::NONE },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        Ok(Merkle::new(params))
    }

    fn speed(&self) -> Option<f64> {
        Some(if self.shape.levels() > 8 { 1.0 } else { 0.5 })
    }

    fn summary(&self, state: &State) -> String {
        let (left, keys, hashes) =
            (state.differing().count(), self.params.keys, state.descent.compared);
        format!(
            "The replicas differ in {left} of {keys} keys. Hashes compared: {hashes}. Keys sent: {}.",
            state.sent
        )
    }
}
