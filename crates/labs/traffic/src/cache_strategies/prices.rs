//! Prices of tea. The rules know only versions, and a price is the name under which a version is shown.

use super::messages::Key;
use super::state::Log;

pub(super) const TEA: Key = Key(0);
/// The price that the database has at first.
pub(super) const FIRST_PRICE: u16 = 3;
/// The price of a write whose user has not chosen one.
pub(super) const EXAMPLE: u16 = 5;
pub(super) const PRICE_MAX: u16 = 99;

impl Log {
    /// A version of a key as its price, if it has one: “$5”, or else “v2”.
    pub(super) fn value(&self, key: Key, version: u32) -> String {
        match self.prices.binary_search_by_key(&version, |it| it.0) {
            Ok(at) if key == TEA => format!("${}", self.prices[at].1),
            _ => format!("v{version}"),
        }
    }

    /// A text of the log with prices in the place of versions. Its first version follows the name of its key.
    pub(super) fn priced(&self, text: String) -> String {
        if self.prices.is_empty() || !text.contains("tea v") {
            return text;
        }
        let word = |word: &str| {
            let name = word.trim_end_matches([' ', ',']);
            match name.strip_prefix('v').and_then(|digits| digits.parse().ok()) {
                Some(version) => self.value(TEA, version) + &word[name.len()..],
                None => word.to_owned(),
            }
        };
        text.split_inclusive(' ').map(word).collect::<String>().replace("tea $", "tea = $")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_versions_with_a_price_are_renamed() {
        let log = Log { prices: vec![(1, 3)], ..Log::default() };
        assert_eq!(log.priced("tea v1, after v12".into()), "tea = $3, after v12");
        assert_eq!(log.priced("jam v1".into()), "jam v1");
    }
}
