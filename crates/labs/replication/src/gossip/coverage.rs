//! Size, faults and mistakes, for the scope of a verdict.

use super::model::REJOINS;
use lab_kit::check::{BudgetName, Coverage, FaultParam, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["servers"],
    budgets: &[
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("freezes", "freeze"),
        BudgetName::fault("pauses", "pause"),
        BudgetName::fault("network partitions", "partition").with_key("cut"),
    ],
    fault_params: &[
        FaultParam { param: "fault", budget: "" },
        FaultParam { param: "loss", budget: "lost messages" },
    ],
    mistakes: &[Mistake::new(
        "incarnations=off",
        "on",
        "A server cannot overrule a rumour of its death.",
    )
    .with_budgets("crashes=0&freezes=0&pauses=1")
    .needs("detector=gossip")
    .breaks(REJOINS)],
    ..Coverage::NONE
};
