//! What the lab claims of itself.

use super::properties;
use lab_kit::check::Trial::{self, AllSeen, Broken, Counted, Grids, Shortest};

const A_CUT: &str = "chat messages=2&broken connections=1";

pub(super) const TRIALS: &[Trial] = &[
    Counted("by-hand", A_CUT, [2_352, 5_577, 17, 5]),
    Counted("by-hand", "chat messages=2&server crashes=1", [1_790, 3_923, 17, 5]),
    Counted(
        "by-hand",
        "chat messages=2&broken connections=1&server crashes=1",
        [10_550, 30_605, 23, 6],
    ),
    Counted("by-hand&held=1", "chat messages=2&broken connections=2", [17_486, 52_549, 22, 5]),
    Counted("by-hand&outbox=1", "chat messages=3&slow readers=1", [5_004, 15_525, 17, 4]),
    Counted("two-by-hand", "chat messages=2", [327, 691, 15, 3]),
    Counted("two-by-hand", A_CUT, [21_380, 62_511, 23, 5]),
    Counted(
        "two-by-hand",
        "chat messages=1&broken connections=1&server crashes=1",
        [13_350, 41_795, 22, 5],
    ),
    Counted(
        "two-by-hand",
        "chat messages=1&server crashes=1&partitions from the log=1",
        [4_542, 13_117, 17, 5],
    ),
    Counted("two-by-hand&held=1", A_CUT, [35_030, 99_791, 23, 5]),
    Counted("by-hand&people=3&rooms=2", "chat messages=2&server crashes=1", [9_307, 27_167, 20, 4]),
    Counted("by-hand&people=3&rooms=2", A_CUT, [3_973, 10_025, 17, 4]),
    Counted("two-by-hand&people=3&rooms=2", "chat messages=2", [551, 1_238, 15, 2]),
    AllSeen,
    Shortest(
        "new-number",
        "chat messages=1&broken connections=1",
        properties::NO_DOUBLE,
        11,
        false,
    ),
    Shortest("early-ack", "chat messages=1&server crashes=1", properties::NO_LOSS, 4, true),
    Shortest("by-time", A_CUT, properties::NO_GAP, 11, false),
    Shortest("no-order", "chat messages=2", properties::SAME_ORDER, 10, true),
    Shortest(
        "early-welcome",
        "chat messages=1&broken connections=1",
        properties::NO_DOUBLE,
        11,
        true,
    ),
    Shortest("every-room", "chat messages=1", properties::WITHIN, 4, true),
    Broken("never-again", A_CUT, properties::NOTHING_LOST, 2),
    Grids(&[762, 13_350, 760, 5_812]),
];
