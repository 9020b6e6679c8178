//! Readers find every term explained: the labs' texts use each term of the list, and each word of the
//! field that they use is in it.

use kernel::Recipe;
use lab_kit::{Entry, Listing};
use labs::finder;
use labs::terms::{TERMS, Term, Told, find, pieces};

tests! {
    each_lab: every_word_of_the_field_is_explained;
    all_labs: every_term_is_used;
    all_labs: every_term_links_to_a_lab_that_uses_it;
}

/// Words that somebody who knows HTTP and SQL may not know. A text that uses one needs the term.
const OF_THE_FIELD: [&str; 62] = [
    "acknowledgement",
    "at least once",
    "at most once",
    "backpressure",
    "barging lock",
    "Byzantine",
    "buffer pool",
    "choreography",
    "clock skew",
    "compare-and-swap",
    "compensation",
    "condition variable",
    "consensus",
    "consistent hashing",
    "counterexample",
    "deadlock",
    "disjunct",
    "dirty read",
    "eventual consistency",
    "exactly once",
    "failure detector",
    "fencing token",
    "forced write",
    "fsync",
    "gossip",
    "head-of-line blocking",
    "heartbeat",
    "hinted handoff",
    "hit ratio",
    "idempotency key",
    "idempotent",
    "in doubt",
    "interpreter lock",
    "jitter",
    "linearizability",
    "livelock",
    "LRU",
    "model checker",
    "mutex",
    "orchestration",
    "percentile",
    "phantom read",
    "poison pill",
    "priority inversion",
    "quorum",
    "refinement",
    "replica",
    "saga",
    "secondary index",
    "semaphore",
    "serializable",
    "shard",
    "split brain",
    "spurious wake-up",
    "starvation",
    "tombstone",
    "two-phase commit",
    "UUIDv7",
    "vector clock",
    "virtual node",
    "write amplification",
    "write-ahead log",
];

/// What a person reads of a lab: card, lesson, presets, parameters, laws, formulas.
fn texts(entry: &Entry) -> Vec<&'static str> {
    let card = entry.card;
    let mut texts = vec![card.title, card.question];
    texts.extend(card.check);
    texts.extend(lab_kit::article::sections(entry).iter().flat_map(crate::lessons::texts));
    texts.extend(labs::stories::of(card.slug));
    texts.extend(entry.presets.iter().flat_map(|preset| [preset.label, preset.note]));
    texts.extend(entry.params.iter().flat_map(|param| [param.label, param.help]));
    for formula in entry.measure.formulas {
        texts.extend([formula.name, formula.gives]);
        texts.extend(formula.assumptions);
    }
    let recipe: Recipe = entry.recipe(&entry.presets[0]);
    let machine = entry.machine(&recipe, None).expect("the opening preset makes a machine");
    texts.extend(machine.laws().iter().map(|law| law.name));
    texts
}

/// Whether a text has these words, whole and in this order.
pub(crate) fn has(text: &str, words: &str) -> bool {
    let (text, words) = (text.to_lowercase(), words.to_lowercase());
    let is_apart = |letter: Option<char>| !letter.is_some_and(char::is_alphanumeric);
    text.match_indices(&words).any(|(at, found)| {
        let after = text[at + found.len()..].chars().next();
        is_apart(text[..at].chars().next_back()) && is_apart(after)
    })
}

fn every_term_is_used() {
    let texts: Vec<_> = labs::entries().flat_map(texts).map(str::to_lowercase).collect();
    let is_explained = |term: &Term| {
        [term.name].iter().chain(term.forms).map(|form| form.to_lowercase()).any(|form| {
            let candidates = texts.iter().filter(|text| text.contains(&form));
            candidates
                .flat_map(|text| pieces(text, Told::in_a_lab()).0)
                .any(|piece| piece.term == Some(term))
        })
    };
    let unused = TERMS.iter().filter(|term| !term.is_of_page && !is_explained(term));
    let unused: Vec<_> = unused.map(|term| term.name).collect();
    assert!(unused.is_empty(), "no lab speaks of {unused:?}: drop these terms");
}

fn every_term_links_to_a_lab_that_uses_it() {
    let entries = finder::labs();
    let mut wrong = Vec::new();
    for term in TERMS.iter().filter(|term| !finder::is_of_all_labs(term)) {
        let lab = finder::lab_of(term, &entries).and_then(Listing::here);
        let is_in = |text: &&str| has(text, term.name) || term.forms.iter().any(|it| has(text, it));
        if !lab.is_some_and(|lab| texts(lab).iter().any(is_in)) {
            wrong.push((term.name, lab.map(|lab| lab.card.slug)));
        }
    }
    assert!(wrong.is_empty(), "add search words, or a line to `finder::TAUGHT_BY`: {wrong:?}");
}

fn every_word_of_the_field_is_explained(entry: &'static Entry) {
    for text in texts(entry) {
        for word in OF_THE_FIELD.iter().filter(|word| has(text, word)) {
            let slug = entry.card.slug;
            assert!(find(word).is_some(), "{slug}: add the term “{word}”, used in: {text}");
        }
    }
}
