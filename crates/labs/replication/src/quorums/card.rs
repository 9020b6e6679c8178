//! Card, presets and trials.

use super::lesson;
use super::lesson::sources::PBS;
use super::model::{Repair, ReplicatedStore, State};
use super::properties::{
    EQUAL, FRESH, HANDED, KEPT, MONOTONIC, READABLE, REPAIRED, SIBLINGS, WRITABLE,
};
use super::published::{FORMULAS, GRIDS};
use super::story::GUIDE;
use super::version::Conflicts;
use lab_kit::check::{Printed, Small, Trial};
use lab_kit::{Card, CheckSpec, Data, Lab, MeasureSpec, Spec};

lab_kit::presets! { ReplicatedStore::PARAMS;
    ["Quorums"]
    "quorums", "Majority quorums", "seed=1",
        "Each write adds an item, shown as a letter, to a shopping cart and waits for two replicas. Each read asks two, so one of them has that item.";
    "put-get", "Put and get", "repair=none&by-hand=on&seed=1",
        "Each replica keeps a copy of x. Put a value, then get it, and see which replicas take part.";
    "goes-back", "A non-monotonic read", "repair=background&rounds=0&seed=1&cues=Swrite%201_3.s4pSwrite%201_.668D_D_F2_Sread%201_3.p6jSread%202_.bkoF_.3uwF1",
        "A failed write stays on one replica. Without blocking read repair, one read returns it and the next does not.";
    "fast-writes", "Stale reads: fast writes", "r=1&w=1&repair=none&coordinator=client&write-latency=5&long-tail=on&seed=1",
        "Writes travel four times as fast as other messages. Bailis et al. found 94 % of reads fresh.";
    "slow-writes", "Stale reads: slow writes", "r=1&w=1&repair=none&coordinator=client&write-latency=200&long-tail=on&seed=1",
        "Writes take ten times as long as other messages. Bailis et al. found 41 % of reads fresh.";
    "put-get-one", "Put and get: quorums of one", "r=1&w=1&repair=none&by-hand=on&seed=1",
        "Three replicas keep a copy of x. Each put and each get waits only for the first reply. Put a value, then get it.";

    ["Partitions and crashes"]
    "available", "Partition: both sides answer", "r=1&w=1&rounds=5&pause=50&seed=1&cues=Spartition%201",
        "With R = W = 1, every request is answered. Reads miss what the other side wrote.";
    "consistent", "Partition: one side refuses", "rounds=5&pause=50&seed=1&cues=Spartition%201",
        "With R = W = 2, every read is fresh. The partitioned replica refuses all requests.";
    "hints", "Hinted handoff", "sloppy=on&rounds=0&seed=1&cues=Swrite%201_3.s4pScrash%202_Scrash%203_Swrite%201_2.10saSrestart%202_3.3fm9Srestart%203",
        "Two replicas are down. The fallback s4 stores the second copy, and hands it to s2 later.";

    ["Conflicts"]
    "cart", "The cart", "r=3&w=1&repair=background&rounds=0&seed=1&cues=Swrite%201_2.im6Scrash%201_Swrite%202_.668Scrash%202_.4moSwrite%203_1.7psSrestart%201_Srestart%202_Sread%201_4.t73Smerge%201",
        "One write adds item T at s2, and another adds M at s3. A read finds both carts, and the client merges them.";
    "last-wins", "The last write wins", "r=3&w=1&conflicts=last-write-wins&repair=background&rounds=0&seed=1&cues=Swrite%201_2.im6Scrash%201_Swrite%202_.668Scrash%202_.4moSwrite%203_1.7psSrestart%201_Srestart%202",
        "The same writes, with timestamps. The cart with M is later and replaces the other, so T is lost.";
}

const TRIALS: &[Trial] = &[
    Trial::Proved("rounds=0", "writes=1&reads=2&crashes=1", 15_222),
    Trial::Broken("rounds=0&r=1&w=1", "writes=1&reads=1", FRESH, 2),
    Trial::Broken("hints", "writes=1&reads=1&partitions=1", FRESH, 7),
    Trial::Broken("hints&r=1&w=3&cues=", "writes=1&reads=1&partitions=1", FRESH, 7),
    Trial::Broken("rounds=0&conflicts=last-write-wins", "writes=2", KEPT, 6),
    Trial::Broken("goes-back", "writes=1&reads=2", MONOTONIC, 8),
    Trial::Broken("last-wins", "writes=2", KEPT, 3),
    Trial::Broken("rounds=0", "reads=1&partitions=1", READABLE, 2),
    Trial::Broken("rounds=0", "writes=1&partitions=1", WRITABLE, 2),
    Trial::Broken("rounds=0&repair=on-read", "writes=1&crashes=1", EQUAL, 5),
    Trial::Shows("cart", SIBLINGS),
    Trial::Shows("hints", HANDED),
    Trial::Shows("quorums&long-tail=on&nature=200000.200000.0", REPAIRED),
    Trial::Breaks("last-wins", KEPT),
    Trial::Breaks("available", FRESH),
    Trial::Breaks("available&sloppy=on&w=3&cues=Spartition%201%20alone", FRESH),
    Trial::Breaks("consistent", WRITABLE),
    Trial::Breaks("goes-back", MONOTONIC),
    fresh_reads("fast-writes", 100, 94.0),
    fresh_reads("slow-writes", 200, 41.0),
];

const fn fresh_reads(scene: &'static str, seeds: u64, value: f64) -> Trial {
    Trial::Published(Printed {
        what: "Fresh reads just after a write",
        scene,
        metric: "fresh",
        seeds,
        value,
        assumptions: &[
            "There are three replicas. A read and a write each wait for one, and nothing is repaired.",
            "All latencies are exponential and independent.",
            "Fast writes take a quarter of the time of other messages. Slow writes take ten times as long.",
        ],
        source: PBS,
    })
}

impl Lab for ReplicatedStore {
    const SPEC: Spec = Spec {
        card: Card {
            slug: "replicated-store",
            title: lesson::TITLE,
            question: "What does a read return when one replica has missed a write?",
            chapter: crate::TITLE,
            check: Some(
                "In any order of messages, is every read fresh and every acknowledged write kept?",
            ),
            ..Card::NONE
        },
        params: ReplicatedStore::PARAMS,
        presets: PRESETS,
        lesson: lesson::LESSON,
        play: super::register::PLAY,
        fix: &super::fix::FIX,
        guide: GUIDE,
        practice: super::story::PRACTICE,
        questions: super::questions::QUESTIONS,
        check: CheckSpec {
            small: Some(Small {
                parts: "a few requests, each at any coordinator",
                preset: None,
                params: &[("rounds", 0)],
                budgets: &[],
                measure: "rounds",
            }),
            coverage: super::coverage::COVERAGE,
            grids: GRIDS,
            trials: TRIALS,
            ..CheckSpec::NONE
        },
        measure: MeasureSpec {
            families: &[&["read_time", "write_time"]],
            formulas: FORMULAS,
            ..MeasureSpec::NONE
        },
        ..Spec::NONE
    };

    fn build(params: &[i64], _: Option<&Data>) -> Result<Self, String> {
        let store = ReplicatedStore::read(params);
        let (quorum, n) = (store.r.max(store.w), store.n);
        if quorum > n {
            return Err(format!(
                "a quorum of {quorum} needs more than {n} replicas: lower it, or raise “replicas N”"
            ));
        }
        Ok(store)
    }

    fn concerns(&self, law: &str) -> bool {
        match law {
            HANDED => self.sloppy,
            REPAIRED => self.repair != Repair::None,
            SIBLINGS => self.conflicts == Conflicts::VectorClocks,
            _ => true,
        }
    }

    fn summary(&self, state: &State) -> String {
        let copies: Vec<_> =
            self.replicas().map(|at| format!("{at} has {}", state.copy(at))).collect();
        format!(
            "Each letter is an item in a cart. Replica {}. The client has read {}.",
            copies.join(", "),
            state.read
        )
    }
}
