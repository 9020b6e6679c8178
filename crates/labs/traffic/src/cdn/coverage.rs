//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["edges", "machines", "objects"],
    budgets: &[
        BudgetName::work("requests", "request"),
        BudgetName::work("new versions", "new version"),
        BudgetName::work("purges", "purge"),
        BudgetName::work("crowds and crawlers", "crowd or crawler"),
        BudgetName::fault("edges and machines that stop", "edge or machine that stops"),
        BudgetName::fault("slow links, origin failures", "slow link or origin failure"),
    ],
    mistakes: &[
        Mistake::new("mistake=vary", "none", "A cache ignores that a page varies by language."),
        Mistake::new(
            "mistake=authorization",
            "none",
            "A cache stores one user’s account for all users.",
        ),
        Mistake::new(
            "mistake=purge-race",
            "none",
            "A cache stores a response that a purge has overtaken.",
        ),
        Mistake::new("mistake=edges-first", "none", "The edges are purged before the shield.")
            .with_budgets("requests=3")
            .needs("shield=on&objects=1&lifetime=2"),
        Mistake::new(
            "mistake=from-arrival",
            "none",
            "A cache counts a TTL from the response’s arrival.",
        )
        .with_budgets("requests=3&new=0&purges=0")
        .needs("edges=2&shield=on&objects=1&lifetime=3"),
        Mistake::new(
            "mistake=refresh",
            "none",
            "A cache asks the origin again for each reader of a stale copy.",
        )
        .with_budgets("requests=3")
        .needs("stale=1"),
        Mistake::new(
            "mistake=waiters",
            "none",
            "A cache gives one user’s account to all users who waited for it.",
        ),
        Mistake::new(
            "mistake=fallback",
            "none",
            "A cache serves the last user’s account while the origin is down.",
        )
        .with_budgets("requests=2&slow=1&new=0&purges=0"),
    ],
    ..Coverage::NONE
};
