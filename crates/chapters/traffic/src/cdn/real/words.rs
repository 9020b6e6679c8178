//! Predictions in words.

use super::cache_status::Outcome;
use super::prediction::Prediction;
use http_cache::policy::Refusal;

/// What the rules predict for the next response.
pub fn describe(predicted: Prediction) -> String {
    match predicted {
        Prediction::Hit(left) => ["a hit, fresh for another ", &left.to_string(), " s"].concat(),
        Prediction::Miss => "a miss, unless another client has asked before".to_owned(),
        Prediction::NotKept(Refusal::Useless) => {
            "a miss, since the last response was not fresh, and was not kept".to_owned()
        }
        Prediction::NotKept(why) => {
            ["a miss, since the last response was not kept (", why.word(), ")"].concat()
        }
        Prediction::Revalidating => {
            "a stale response at once, while the origin is asked".to_owned()
        }
        Prediction::Validate => {
            "a revalidation: the origin is asked whether the copy still holds".to_owned()
        }
    }
}

/// Says whether the outcome was as predicted, and if not, what the prediction was.
pub fn compare(predicted: Prediction, outcome: Outcome) -> &'static str {
    match (predicted, outcome) {
        (Prediction::Hit(_), Outcome::Hit)
        | (Prediction::Miss | Prediction::NotKept(_), Outcome::Miss)
        | (Prediction::Revalidating, Outcome::Stale)
        | (Prediction::Validate, Outcome::Revalidated | Outcome::Miss) => "as the rules said",
        (Prediction::Miss, _) => "somebody had asked before",
        (Prediction::Hit(_), _) => "the rules said: a hit",
        (Prediction::NotKept(_), _) => "the rules said: a miss",
        (Prediction::Revalidating, _) => "the rules said: stale",
        (Prediction::Validate, _) => "the rules said: ask the origin",
    }
}
