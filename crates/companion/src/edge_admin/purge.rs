//! Parses the query of a purge. It has the path as a browser shows it, or encoded once more as a form's value.

use percent_encoding::percent_decode_str;

use crate::edge::{Edge, Purge};

/// The paths of a purge. In doubt a path is among them: one purge too many costs only a fetch.
pub struct Target {
    is_prefix: bool,
    /// The value decoded as a form's, and undecoded.
    readings: [String; 2],
}

impl Target {
    pub fn read(query: &str) -> Option<Target> {
        let (_, raw) = query.split_once('=')?;
        let mut pairs = form_urlencoded::parse(query.as_bytes());
        let (name, value) = pairs.next()?;
        let value = match pairs.next() {
            None => &*value,
            // The other pairs belong to the path: they are its query, or it has an ampersand.
            Some(_) if raw.contains('?') || !raw.contains('=') => raw,
            Some(_) => return None,
        };
        let is_valid = value.starts_with('/') && ["path", "prefix"].contains(&&*name);
        let readings = [value, raw].map(str::to_owned);
        is_valid.then_some(Target { is_prefix: name == "prefix", readings })
    }

    /// Clients differ in which characters they encode, and in the letter case of the digits.
    fn covers(&self, stored: &str) -> bool {
        self.readings.iter().any(|wanted| {
            let mut rest = percent_decode_str(stored);
            let begins = percent_decode_str(wanted).all(|byte| rest.next() == Some(byte));
            if self.is_prefix {
                begins || stored.starts_with(wanted)
            } else {
                begins && rest.next().is_none()
            }
        })
    }

    /// A value with both a slash and an escape may be a browser's path, as `/@scope%2Fname` is.
    fn has_one_reading(&self) -> bool {
        let [value, raw] = &self.readings;
        value == raw || !raw.starts_with('/')
    }

    /// Purges, and returns the number of entries that went. The variants of a whole path count as one.
    pub fn purge(&self, edge: &Edge) -> usize {
        let [path, _] = &self.readings;
        let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/-_.".contains(&byte);
        // No client encodes these, so the store need not be searched.
        if !self.is_prefix && path.bytes().all(is_plain) && self.has_one_reading() {
            return edge.purge(Purge::Address(path));
        }
        let entries = edge.purge_matching(|stored| self.covers(stored));
        if self.is_prefix { entries } else { entries.min(1) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_purge_covers_each_spelling_of_its_path_and_no_other_path() {
        for (query, covered, other) in [
            ("path=/price%20list.pdf", "/price%20list.pdf", "/price%20list.pdf2"),
            ("path=/price%2520list.pdf", "/price%20list.pdf", "/pricelist.pdf"),
            ("path=%2Fprice+list.pdf", "/price%20list.pdf", "/price"),
            ("path=/c++/R&D", "/c%2B%2B/R&D", "/c++/R"),
            ("path=/caf%C3%A9", "/caf%c3%a9", "/cafe"),
            ("path=/100%25", "/100%25", "/100"),
            ("path=/find?q=a+b&path=2", "/find?q=a+b&path=2", "/find?q=a+b"),
            ("prefix=/über/", "/%C3%BCber/uns", "/%C3%BCberall"),
        ] {
            let target = Target::read(query).unwrap();
            assert!(target.covers(covered) && !target.covers(other), "{query}");
        }
        for query in ["", "path=news", "file=/news", "path=/a&path=/b", "path=/a&token=1"] {
            assert!(Target::read(query).is_none(), "{query}");
        }
    }
}
