//! What was foreseen, in words.

use super::foresight::Foreseen;
use super::told::Outcome;
use http_cache::policy::Refusal;

/// What the rules say of the next answer.
pub fn foretold(foreseen: Foreseen) -> String {
    match foreseen {
        Foreseen::Hit(left) => ["a hit, fresh for another ", &left.to_string(), " s"].concat(),
        Foreseen::Miss => "a miss, unless another client has asked before".to_owned(),
        Foreseen::NotKept(Refusal::Useless) => {
            "a miss, since the last response was not fresh, and was not kept".to_owned()
        }
        Foreseen::NotKept(why) => {
            ["a miss, since the last response was not kept (", why.word(), ")"].concat()
        }
        Foreseen::Revalidating => "a stale response at once, while the origin is asked".to_owned(),
        Foreseen::Validate => {
            "a revalidation: the origin is asked whether the copy still holds".to_owned()
        }
    }
}

/// Whether it came as foreseen; where it did not, what the rules had said.
pub fn judged(foreseen: Foreseen, outcome: Outcome) -> &'static str {
    match (foreseen, outcome) {
        (Foreseen::Hit(_), Outcome::Hit)
        | (Foreseen::Miss | Foreseen::NotKept(_), Outcome::Miss)
        | (Foreseen::Revalidating, Outcome::Stale)
        | (Foreseen::Validate, Outcome::Revalidated | Outcome::Miss) => "as the rules said",
        (Foreseen::Miss, _) => "somebody had asked before",
        (Foreseen::Hit(_), _) => "the rules said: a hit",
        (Foreseen::NotKept(_), _) => "the rules said: a miss",
        (Foreseen::Revalidating, _) => "the rules said: stale",
        (Foreseen::Validate, _) => "the rules said: ask the origin",
    }
}
