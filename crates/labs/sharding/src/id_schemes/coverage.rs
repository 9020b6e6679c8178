//! Size, faults and mistakes, for the scope of a verdict.

use lab_kit::check::{BudgetName, Coverage, Mistake, PresetBudgets};

pub(super) const COVERAGE: Coverage = Coverage {
    size: &["writers", "shards"],
    budgets: &[
        BudgetName::work("requests", "request"),
        BudgetName::work("careful shards", "careful shard"),
        BudgetName::fault("crashes", "crash"),
        BudgetName::fault("writers disconnected", "writer disconnected"),
        BudgetName::fault("clocks set back", "clock set back"),
        BudgetName::fault("hurried shards", "hurried shard"),
    ],
    mistakes: &[
        Mistake::new(
            "keeps=in-memory",
            "on-disk",
            "The central server keeps its numbers in memory only.",
        ),
        Mistake::new("random-bits=eight", "as-it-should-be", "A UUID has only eight random bits."),
        Mistake::new("random-bits=four", "as-it-should-be", "A UUID has only four random bits."),
        Mistake::new("random-bits=two", "as-it-should-be", "A UUID has only two random bits."),
    ],
    preset_budgets: &[
        PresetBudgets { preset: "shard-in-a-hurry", budgets: "requests=3&crashes=0&hurried=1" },
        PresetBudgets { preset: "hurried-shard", budgets: "requests=3&crashes=0&hurried=1" },
        PresetBudgets { preset: "forgetful-worker", budgets: "clocks=1" },
    ],
    ..Coverage::NONE
};
