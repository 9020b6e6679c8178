//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, FaultParam, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["brokers", "partitions"],
    budgets: &[BudgetName::fault("faults", "crash, pause or lost response")],
    fault_params: &[FaultParam { param: "crash-after", budget: "faults" }],
    mistakes: &[
        Mistake::new("epochs=off", "on", "Brokers obey an old controller."),
        Mistake::new(
            "durable=off&epochs=on",
            "on",
            "A broker forgets the newest epoch when it crashes.",
        )
        .with_budgets("faults=2")
        .needs("brokers=2"),
        Mistake::new("watch=first", "previous", "All brokers watch the first znode."),
        Mistake::new("ephemeral=off", "on", "A broker’s znodes outlive its session."),
        Mistake::new("named=off", "on", "A broker cannot find its znode after a lost response."),
    ],
    corrections: &[("durable", 1)],
    ..Coverage::NONE
};
