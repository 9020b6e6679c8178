//! The search by words: for labs, terms, and the rows of a list.
//!
//! Each word of a search must begin a word of an entry. Letter case, hyphens and the ending of a long word do not
//! matter, and neither do the words that make a question. Typing mistakes are forgiven only where nothing else is
//! found, so a correct search gets no strays. A whole word ranks before the start of one, and an acronym before the
//! ordinary word of the same letters. A search for “REST” does not find “the rest” at all.

use crate::path::LEVELS;
use crate::terms::Term;
use crate::{LABS, Listing};
use std::cmp::Reverse;

/// What can be found: a title, keywords, and other text.
pub struct Entry([Field; 3]);

/// The points for a word in each field of an entry: whole, by its start, and mistyped.
const POINTS: [[usize; 3]; 3] = [[12, 6, 4], [5, 2, 2], [3, 1, 1]];

/// The terms for which the search prefers a lab that only touches them, each with the lab that teaches it.
const TAUGHT_BY: &[(&str, &str)] = &[
    ("at least once", "chat"),
    ("atomic", "two-phase-commit"),
    ("availability", "architecture"),
    ("backpressure", "blocking-queue"),
    ("blocking", "two-phase-commit"),
    ("coordinator", "two-phase-commit"),
    ("epoch", "coordination"),
    ("latency", "architecture"),
    ("leaf", "merkle"),
    ("lease", "one-seat"),
    ("lost update", "isolation"),
    ("M/D/1", "id-schemes"),
    ("microservice", "architecture"),
    ("model checking", "textbook-two-phase-commit"),
    ("mutex", "threads"),
    ("offset", "chat"),
    ("outage", "architecture"),
    ("partition", "replicated-store"),
    ("round trip", "transport"),
    ("session", "coordination"),
    ("term", "failover"),
    ("throughput", "architecture"),
    ("TTL", "cdn"),
    ("ZooKeeper watch", "coordination"),
];

/// What a question has around its topic. A search that has no other words needs these.
const FILLERS: &str = "how what why when where which who do does did is are was can could should would will \
    i we you my our me it its this that there a an the to of in on for from with about into between and or \
    vs versus against add use set make get want need work works mean means happens please";

/// One text of an entry.
struct Field {
    words: Vec<String>,
    /// Neighbouring words joined, so that "btree" finds "B-tree".
    pairs: Vec<String>,
    /// The words that it writes as acronyms, in small letters.
    acronyms: Vec<String>,
}

/// The result of a search.
pub struct Ranking {
    /// The places of the entries that were found, best first. Equal ones keep their order.
    pub places: Vec<usize>,
    /// They were found only by forgiving a typing mistake.
    pub is_corrected: bool,
}

/// Searches entries. A search without words finds them all.
pub fn rank(entries: &[Entry], search: &str) -> Ranking {
    let exact = places(entries, search, false);
    let is_corrected = exact.is_empty();
    Ranking {
        places: if is_corrected { places(entries, search, true) } else { exact },
        is_corrected,
    }
}

/// The entries that a search finds, best first, and then the others.
pub fn best_first(entries: &[Entry], search: &str) -> Vec<usize> {
    let mut places = places(entries, search, false);
    let others = Vec::from_iter((0..entries.len()).filter(|place| !places.contains(place)));
    places.extend(others);
    places
}

fn places(entries: &[Entry], search: &str, forgives: bool) -> Vec<usize> {
    let wanted = Wanted::of(search);
    let score =
        |(place, entry): (usize, &Entry)| Some((Reverse(entry.score(&wanted, forgives)?), place));
    let mut found: Vec<_> = entries.iter().enumerate().filter_map(score).collect();
    found.sort_unstable();
    found.into_iter().map(|(_, place)| place).collect()
}

/// The words of a search.
struct Wanted {
    words: Vec<String>,
    /// Those that were typed as acronyms. Several words in capitals alone have none.
    acronyms: Vec<String>,
}

impl Wanted {
    fn of(search: &str) -> Wanted {
        let words = words(search);
        let is_shouted = words.len() > 1 && !search.contains(char::is_lowercase);
        Wanted { words, acronyms: if is_shouted { Vec::new() } else { acronyms(search) } }
    }
}

/// The entries of all labs, in the order of [`LABS`].
pub fn labs() -> Vec<Entry> {
    LABS.iter().map(Entry::of_lab).collect()
}

/// Whether a term belongs to the page around every lab, so that no single lab teaches it.
pub fn is_of_all_labs(term: &Term) -> bool {
    term.is_of_page || ["preset", "seed"].contains(&term.name)
}

/// The lab that teaches a term, among the entries of [`labs`].
pub fn lab_of(term: &Term, labs: &[Entry]) -> Option<&'static Listing> {
    if is_of_all_labs(term) {
        return None;
    }
    match TAUGHT_BY.iter().find(|(name, _)| *name == term.name) {
        Some((_, slug)) => crate::listed(slug),
        None => LABS.get(*rank(labs, term.name).places.first()?),
    }
}

impl Entry {
    /// An entry of these texts.
    pub fn new(title: &str, keywords: &[&str], text: &[&str]) -> Entry {
        Entry([title, &keywords.join(" "), &text.join(" ")].map(Field::new))
    }

    pub(crate) fn of_lab(Listing { card, .. }: &Listing) -> Entry {
        let mut listed = LEVELS.iter().flat_map(|level| level.labs);
        let keywords = listed.find(|(slug, _)| *slug == card.slug).map_or("", |it| it.1);
        Entry::new(card.title, &[card.slug, keywords], &[card.question, card.chapter])
    }

    /// Whether a search finds it without forgiving a typing mistake.
    pub fn matches(&self, search: &str) -> bool {
        self.score(&Wanted::of(search), false).is_some()
    }

    /// Whether it has an acronym. A title may be half typed, and keywords have no capitals.
    fn has_acronym(&self, acronym: &String) -> bool {
        let [title, keywords, text] = &self.0;
        title.grade(acronym, false).is_some()
            || keywords.grade(acronym, false) == Some(0)
            || text.acronyms.contains(acronym)
    }

    fn score(&self, Wanted { words: wanted, acronyms }: &Wanted, forgives: bool) -> Option<usize> {
        if !acronyms.iter().all(|acronym| self.has_acronym(acronym)) {
            return None;
        }
        if wanted.is_empty() {
            return Some(0);
        }
        let is_topic = |word: &&String| FILLERS.split(' ').all(|filler| filler != *word);
        let topic = Vec::from_iter(wanted.iter().filter(is_topic).cloned());
        let fields = || self.0.iter().zip(POINTS);
        let best = |word: &String| {
            fields().filter_map(|(field, points)| Some(points[field.grade(word, forgives)?])).max()
        };
        // "fail over" is "failover".
        let joined = || best(&wanted.concat()).filter(|_| wanted.len() > 1);
        let topic = if topic.is_empty() { wanted } else { &topic };
        let of_words = topic.iter().map(best).sum::<Option<usize>>().or_else(joined)?;
        // The very words in their order count twice, and a title that has no others wins a tie.
        let of_phrase = |phrase: &[String]| {
            let points =
                fields().find(|(field, _)| field.has_phrase(phrase)).map_or(0, |it| it.1[0]);
            points * phrase.len() + usize::from(self.0[0].words == phrase)
        };
        let of_acronyms = topic.iter().filter(|word| self.0[2].acronyms.contains(word)).count();
        Some(of_words + of_phrase(wanted).max(of_phrase(topic)) + of_acronyms)
    }
}

impl Field {
    fn new(text: &str) -> Field {
        let words = words(text);
        Field {
            pairs: words.windows(2).map(<[String]>::concat).collect(),
            words,
            acronyms: acronyms(text),
        }
    }

    /// Whether it has these words in this order, or their plurals.
    fn has_phrase(&self, phrase: &[String]) -> bool {
        let is_same = |(known, word): (&String, &String)| {
            matches!(known.strip_prefix(word.as_str()), Some("" | "s"))
        };
        self.words.windows(phrase.len()).any(|words| words.iter().zip(phrase).all(is_same))
    }

    /// How well it has a word, as a column of [`POINTS`].
    fn grade(&self, word: &str, forgives: bool) -> Option<usize> {
        let root = stem(word);
        let grade = |known: &String| match known.starts_with(root) {
            true => Some(usize::from(known != word && stem(known) != root)),
            false => (forgives && is_mistyped(word, known)).then_some(2),
        };
        self.words.iter().chain(&self.pairs).filter_map(grade).min()
    }
}

/// Whether a word is a known one with a letter wrong, missing, added or swapped. A long word may have two such
/// mistakes, or one and be unfinished.
fn is_mistyped(word: &str, known: &str) -> bool {
    let is_near = |known: &str, most| {
        word.len().abs_diff(known.len()) <= most && strsim::osa_distance(word, known) <= most
    };
    let is_start = || known.get(..word.len()).is_some_and(|start| is_near(start, 1));
    match word.len() {
        ..4 => false,
        4..7 => is_near(known, 1),
        7..10 => is_near(known, 1) || is_start(),
        _ => is_near(known, 2) || is_start(),
    }
}

/// The words of a text, in small letters.
fn words(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| match letter {
        '‘' | '’' | '“' | '”' => true,
        _ => letter.is_ascii() && !letter.is_ascii_alphanumeric(),
    });
    words.filter(|word| !word.is_empty()).map(str::to_ascii_lowercase).collect()
}

/// The words of three to five capitals in a text, in small letters and without the “s” of a plural.
fn acronyms(text: &str) -> Vec<String> {
    let words = text
        .split(|letter: char| !letter.is_alphanumeric())
        .map(|word| word.strip_suffix('s').unwrap_or(word));
    let is_acronym = |word: &&str| {
        (3..=5).contains(&word.len()) && word.bytes().all(|it| it.is_ascii_uppercase())
    };
    words.filter(is_acronym).map(str::to_ascii_lowercase).collect()
}

/// A word without an English ending, so that "idempotency" finds "idempotent".
fn stem(word: &str) -> &str {
    let endings = ["ation", "ing", "ce", "cy", "ed", "er", "es", "s"];
    let mut stems = endings.iter().filter_map(|ending| word.strip_suffix(ending));
    stems.find(|stem| stem.len() >= 4).unwrap_or(word)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(search: &str) -> Vec<&'static str> {
        rank(&labs(), search).places.into_iter().map(|place| LABS[place].card.slug).collect()
    }

    #[test]
    fn a_title_ranks_before_a_keyword_and_a_word_before_its_start() {
        let searches = [
            ("CAP", "replicated-store"),
            ("connection pool", "whiteboard"),
            ("consumer group", "consumer-groups"),
            ("deadlock", "threads"),
            ("idempotency", "saga"),
            ("JWT", "login"),
            ("load balancer", "load-balancing"),
            ("log", "write-ahead-log"),
            ("message queue", "message-queue"),
            ("saga", "saga"),
        ];
        for (search, slug) in searches {
            assert_eq!(found(search)[0], slug, "{search} finds {:?}", found(search));
        }
        assert!(found("deadlock").contains(&"blocking-queue"));
        assert_eq!(
            found("Kafka"),
            ["consumer-groups", "message-queue", "coordination", "whiteboard"]
        );
    }

    #[test]
    fn a_question_finds_its_topic() {
        for (question, topic) in [
            ("What is a Bloom filter?", "bloom filter"),
            ("how does consistent hashing work", "consistent hashing"),
            ("when should I use a saga", "saga"),
            ("threads vs processes", "threads"),
            ("processes versus threads", "threads"),
            ("threads or processes", "threads"),
            ("polling against WebSockets", "websocket"),
        ] {
            assert_eq!(found(question)[0], found(topic)[0], "{question}");
        }
        let sections = [("Steps", "How do I add a step? A timeout is an option."), ("Timeout", "")];
        let entries = sections.map(|(title, text)| Entry::new(title, &[], &[text]));
        assert_eq!(rank(&entries, "how do I add a timeout").places, [1, 0]);
        assert_eq!(rank(&entries, "add").places, [0]);
    }

    #[test]
    fn an_acronym_is_no_ordinary_word() {
        let texts = ["It restarts.", "The rest waits.", "A REST call.", "Two ACLs and a cap."];
        let entries = texts.map(|text| Entry::new("", &[], &[text]));
        let places = |search| rank(&entries, search).places;
        assert_eq!((places("REST"), places("rest")), (vec![2], vec![2, 1, 0]));
        assert_eq!(
            (places("ACL"), places("CAP"), places("THE REST WAITS")),
            (vec![3], vec![], vec![1])
        );
        assert_eq!(found("RAFT"), found("raft"));
    }

    #[test]
    fn each_lab_is_first_for_its_title() {
        for lab in LABS {
            assert_eq!(found(lab.card.title)[0], lab.card.slug);
        }
    }

    #[test]
    fn a_typing_mistake_is_forgiven_where_nothing_else_is_found() {
        let searches = [
            ("consistant hashing", "hash-ring"),
            ("consistan", "hash-ring"),
            ("merkel", "merkle"),
            ("blom filter", "bloom-filter"),
            ("zookeper", "coordination"),
        ];
        for (search, slug) in searches {
            assert_eq!(found(search)[0], slug, "{search} finds {:?}", found(search));
            assert!(rank(&labs(), search).is_corrected, "{search}");
        }
        assert_eq!(found("raft"), ["failover", "raft-log"], "“fast” and “race” are no strays");
        for nothing in ["weather", "jwx", "мир"] {
            assert!(found(nothing).is_empty(), "{nothing} finds {:?}", found(nothing));
        }
    }

    #[test]
    fn a_search_without_words_keeps_the_order() {
        assert_eq!(rank(&labs(), " ?").places, Vec::from_iter(0..LABS.len()));
    }

    #[test]
    fn each_exception_names_a_term() {
        for (name, _) in TAUGHT_BY {
            assert_eq!(crate::terms::find(name).map(|term| term.name), Some(*name));
        }
    }
}
