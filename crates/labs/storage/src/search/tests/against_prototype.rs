//! The program of one file against the library `text_index`.

#[allow(
    dead_code,
    clippy::disallowed_types,
    clippy::disallowed_methods,
    reason = "it is a program of its own"
)]
#[path = "../../../../../../prototypes/inverted_index.rs"]
mod prototype;

use kernel::rng::{below, keyed};
use prototype::Index;
use std::collections::{BTreeMap, BTreeSet};
use text_index::{
    Analyzer, Buffer, Form, Formula, Query, Ranking, Search, Segment, Simple, Unicode,
};

const WORDS: [&str; 7] = ["soup", "Soup", "THAI", "noodle", "rice", "42", "curry"];

/// Documents are replaced, removed twice, and empty. Queries repeat their words.
#[test]
fn both_find_the_same_documents_with_the_same_scores() {
    let mut hits = 0;
    for seed in 0..20 {
        let (mut plain, mut segments) = (Index::default(), Vec::<Segment>::new());
        for step in 0..40 {
            let draw = |stream, nth, bound| below(keyed(seed, stream, nth, step), bound);
            let words = |stream, count| -> Vec<&str> {
                (0..count)
                    .map(|nth| WORDS[draw(stream, nth, WORDS.len() as u64) as usize])
                    .collect()
            };
            let doc = draw(0, 0, 10) as u32;
            for segment in &mut segments {
                segment.delete(doc);
            }
            if draw(1, 0, 4) == 0 {
                plain.remove(doc);
            } else {
                let (text, mut buffer) = (words(2, draw(3, 0, 9)).join(", "), Buffer::default());
                plain.add(doc, &text);
                buffer.add(doc, &text, &Simple(Form::LowerCase));
                segments.push(buffer.flush());
            }

            let asked = words(4, 1 + draw(5, 0, 3));
            let terms: BTreeSet<_> = asked.iter().map(|word| word.to_lowercase()).collect();
            let query =
                Query::And(terms.into_iter().map(|term| Query::Phrase(vec![term])).collect());
            let full = Search::new(&segments, &query, Ranking::new(Formula::Bm25)).top(10).hits;
            let found = plain.search(&asked.join(" "));
            assert!(found.is_sorted_by(|a, b| a.1 >= b.1), "seed {seed}: {found:?}");
            assert_eq!(found.len(), full.len(), "seed {seed}, step {step}");
            // Rounding may order two equal scores differently.
            let scores = BTreeMap::from_iter(found);
            for hit in &full {
                assert!((scores[&hit.doc] - hit.score).abs() < 1e-9, "seed {seed}, step {step}");
            }
            hits += full.len();
        }
        assert!(plain.search(" ,").is_empty() && plain.search("soup pizza").is_empty());
    }
    assert!(hits > 500, "only {hits} hits were compared");
}

#[test]
fn both_keep_a_word_with_combining_marks_whole() {
    for text in [
        "हिन्दी भाषा। क़िला, नमस्ते॥",
        "தமிழ் நாடு",
        "বাংলা বিদ্যালয়",
        "ಕನ್ನಡ తెలుగు മലയാളം",
        "ශ්\u{200d}රී ලංකා",
        "می\u{200c}خواهم، کتاب؟",
        "בְּרֵאשִׁ֖ית בָּרָ֣א",
        "моло\u{301}ко—хлеб",
        "ẹ\u{301}kọ\u{301} soup🍜rice ❤\u{fe0f}tea",
    ] {
        let mut words = Vec::new();
        Unicode(Form::AsWritten).analyze(text, &mut |_, at| words.push(&text[at]));
        assert_eq!(prototype::analyze(text), words, "{text}");
    }
    let mut index = Index::default();
    index.add(1, "हिन्दी");
    assert_eq!([index.search("हिन्दी").len(), index.search("दी").len()], [1, 0]);
}
