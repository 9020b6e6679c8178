//! The choices of *Fix it*, and the search that judges them.

use super::properties::REPEATS_WIN;
use lab_kit::fix::Explanation::{Costs, Violates};
use lab_kit::fix::{Choice, FixSpec, Form, Judge, Proof};

pub(super) const FIX: FixSpec = FixSpec {
    form: Form::Repair,
    choices: &[
        Choice::new(
            "Let each repeat add less than the one before",
            "ranking=bm25&b=0",
            Violates(
                REPEATS_WIN,
                "Text 7 says “soup” 100 times. Each repeat adds less, but still adds something, and length costs \
                 nothing. So text 7 beats the texts that say the word once.",
            ),
        ),
        Choice::new(
            "Weigh repeats against length, as BM25 does",
            "ranking=bm25",
            Violates(
                REPEATS_WIN,
                "The model checker tries another query, which scores only “Thai”, and a text that says that word 100 times. \
                 Those repeats still win. BM25 keeps the lead small, and is the usual choice, but it is no spam filter.",
            ),
        ),
        Choice::new(
            "Score a matching word by its rarity alone",
            "ranking=bm25&k1=0",
            Costs(
                "This is BM25 with k₁ = 0. Repeats add nothing, so a stuffed text only ties with the texts that have \
                 the same words. The cost: a text about soup also ties with one that only mentions soup. That suits \
                 titles, but not articles.",
            ),
        ),
    ],
    judge: Judge::Proof(Proof {
        question: "Can a text win first place by repeating a word?",
        harm: REPEATS_WIN,
        scene: "texts=menu",
        system: "six dishes, one new text, one delete, and a query that joins Thai and soup in any of four ways",
        budgets: "new texts=1&deletes=1&further queries=1&stuffed texts=1",
        ..Proof::NONE
    }),
};
