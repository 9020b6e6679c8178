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
                "BM25 only dampens repeats. A text that says “Thai” 100 times still wins a query that scores only that \
                 word. Real engines want repeats to count a little, because they show what a text is about. So BM25 \
                 is the usual choice, but no spam filter.",
            ),
        ),
        Choice::new(
            "Score a matching word by its rarity alone",
            "ranking=bm25&k1=0",
            Costs(
                "This is BM25 with k₁ = 0: repeats and length count for nothing, so stuffing gains nothing. The cost: \
                 an article about soup ties with one that mentions soup once. That suits titles and tags. For \
                 longer texts, real engines keep k₁ near 1.2.",
            ),
        ),
    ],
    lesson_at: "BM25 only dampens repeats",
    judge: Judge::Proof(Proof {
        question: "Can a text win first place by repeating a word?",
        harm: REPEATS_WIN,
        scene: "texts=menu",
        system: "six dishes, one new text, one delete, and a query that joins Thai and soup in any of four ways",
        budgets: "new texts=1&deletes=1&further queries=1&stuffed texts=1",
        ..Proof::NONE
    }),
};
