//! The tags of `index.html` that say what the site is made of: `<link data-trunk rel="css" href="…">`.

use std::ops::Range;

use anyhow::{Context, Result};

/// How each of them begins.
const START: &str = "<link data-trunk ";

/// One such tag.
#[derive(Debug)]
pub struct Tag<'a> {
    /// Where it stands in the page, with the white space before it.
    pub place: Range<usize>,
    attributes: &'a str,
}

impl<'a> Tag<'a> {
    /// All tags of a page, in their order.
    pub fn all(html: &'a str) -> Result<Vec<Self>> {
        let mut tags = Vec::new();
        for (start, _) in html.match_indices(START) {
            let length = html[start..].find('>').context("a tag in index.html has no end")?;
            tags.push(Self {
                place: html[..start].trim_end().len()..start + length + 1,
                attributes: &html[start + START.len()..start + length],
            });
        }
        Ok(tags)
    }

    /// The value of an attribute.
    pub fn value(&self, name: &str) -> Result<&'a str> {
        let value = || {
            let (_, rest) = self.attributes.split_once(&format!("{name}=\""))?;
            Some(rest.split_once('"')?.0)
        };
        value().with_context(|| format!("a tag in index.html has no {name}: {}", self.attributes))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tags_are_found_with_the_space_before_them() {
        let html = "<a>\n  <link data-trunk rel=\"css\" href=\"a.css\">\n  <link rel=\"icon\">";
        let [tag] = &Tag::all(html).unwrap()[..] else { panic!("there is one tag") };
        assert_eq!(&html[tag.place.clone()], "\n  <link data-trunk rel=\"css\" href=\"a.css\">");
        assert_eq!((tag.value("rel").unwrap(), tag.value("href").unwrap()), ("css", "a.css"));
        assert!(tag.value("type").is_err());
    }
}
