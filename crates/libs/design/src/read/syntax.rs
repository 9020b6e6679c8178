//! The TOML of a file: its tables in the order of the text, and values that know their line.

use crate::mistake::{Mistake, choose, is_control, quoted};
use crate::schema::BYTES_MAX;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

const DEPTH_MAX: usize = 8;

/// A value of the file, with the key under which it stands.
#[derive(Clone, Copy)]
pub struct Entry<'a> {
    source: &'a str,
    pub key: &'a str,
    /// The byte at which it begins.
    pub offset: usize,
    value: &'a DeValue<'a>,
    /// A table of the same file, whose entries replace or join those of this table.
    overlay: Option<&'a DeValue<'a>>,
}

/// The table that a text is.
pub fn parse(text: &str) -> Result<DeValue<'_>, Mistake> {
    if text.len() > BYTES_MAX {
        return Err(Mistake { line: None, message: "A design has at most 64 KiB.".to_owned() });
    }
    screen(text)?;
    DeTable::parse(text).map(|table| DeValue::Table(table.into_inner())).map_err(|error| {
        let cause = error.message().replace(is_control, " ");
        let offset = error.span().map_or(0, |span| span.start);
        Mistake::at(text, offset, format!("This is not valid TOML: {cause}."))
    })
}

/// Refuses deep nesting before the parser recurses, and names what word processors put in.
fn screen(text: &str) -> Result<(), Mistake> {
    let (mut rest, mut depth) = (text, 0_usize);
    while let Some(letter) = rest.chars().next() {
        let refuse = |why: &str| Err(Mistake::at(text, text.len() - rest.len(), why.to_owned()));
        let mut length = letter.len_utf8();
        match letter {
            '#' => length = rest.find('\n').unwrap_or(rest.len()),
            '"' | '\'' => length = string_length(rest.as_bytes()),
            '[' | '{' if depth == DEPTH_MAX => {
                return refuse("The brackets are nested too deeply.");
            }
            '[' | '{' => depth += 1,
            ']' | '}' => depth = depth.saturating_sub(1),
            '`' => {
                return refuse("This line has a backtick, as Markdown has around code. Delete it.");
            }
            '“' | '”' | '„' | '‘' | '’' | '«' | '»' => {
                return refuse("This line has curly quotes. Type straight ones: \".");
            }
            '\u{a0}' | '\u{2000}'..='\u{200b}' | '\u{202f}' | '\u{3000}' => {
                return refuse(
                    "This line has a special space, such as a no-break space. Retype it.",
                );
            }
            _ => {}
        }
        rest = &rest[length..];
    }
    Ok(())
}

/// The comments of a file, each with the byte at which it begins.
pub fn comments(text: &str) -> Vec<(usize, &str)> {
    let (mut found, mut rest) = (Vec::new(), text);
    while let Some(start) = rest.find(['#', '"', '\'']) {
        rest = &rest[start..];
        let comment = rest.starts_with('#').then(|| rest.lines().next().unwrap_or(rest));
        found.extend(comment.map(|comment| (text.len() - rest.len(), comment)));
        rest = &rest[comment.map_or_else(|| string_length(rest.as_bytes()), str::len)..];
    }
    found
}

/// The bytes of the string with which a text begins, quotes included.
fn string_length(text: &[u8]) -> usize {
    let quote = text[0];
    let is_long = text.starts_with(&[quote; 3]);
    let mut at = if is_long { 3 } else { 1 };
    while let Some(&byte) = text.get(at) {
        if !is_long && (byte == quote || byte == b'\n') {
            return at + 1;
        }
        if text[at..].starts_with(&[quote; 3]) {
            return at + text[at..].iter().take(5).take_while(|it| **it == quote).count();
        }
        at += if byte == b'\\' && quote == b'"' { 2 } else { 1 };
    }
    text.len()
}

impl<'a> Entry<'a> {
    pub fn root(source: &'a str, value: &'a DeValue<'a>) -> Entry<'a> {
        Entry { source, key: "", offset: 0, value, overlay: None }
    }

    /// This entry with another laid over it. Two tables are merged key by key, and any other value is replaced.
    pub(super) fn overlaid(self, other: Entry<'a>) -> Entry<'a> {
        match self.is_table() && other.is_table() {
            true => Entry { overlay: Some(other.value), offset: other.offset, ..self },
            false => other,
        }
    }

    pub(crate) fn value(self) -> &'a DeValue<'a> {
        self.value
    }

    pub fn mistake(self, message: String) -> Mistake {
        Mistake::at(self.source, self.offset, message)
    }

    pub fn is_table(self) -> bool {
        matches!(self.value, DeValue::Table(_))
    }

    /// The entries of a table under their keys, or the items of a list under their texts.
    pub fn children(self) -> Vec<Entry<'a>> {
        let named = |item: Entry<'a>| Entry { key: item.text().unwrap_or_default(), ..item };
        match self.value {
            DeValue::Array(_) => self.items().into_iter().map(named).collect(),
            _ => self.entries().unwrap_or_default(),
        }
    }

    /// The entries of a table, in the order of the file.
    pub fn entries(self) -> Result<Vec<Entry<'a>>, Mistake> {
        let DeValue::Table(table) = self.value else {
            let key = quoted(self.key);
            return Err(self.mistake(format!("{key} must be a table: {{ key = value }}.")));
        };
        let entries = table.iter().map(|(key, value)| Entry {
            source: self.source,
            key: key.get_ref(),
            offset: key.span().start,
            value: value.get_ref(),
            overlay: None,
        });
        let mut entries =
            kernel::order::sorted(entries.collect(), |entry| (entry.offset as u64, 0));
        let Some(overlay) = self.overlay else { return Ok(entries) };
        for other in Entry::root(self.source, overlay).entries()? {
            match entries.iter_mut().find(|own| own.key.eq_ignore_ascii_case(other.key)) {
                Some(own) if own.overlay.is_none() => *own = own.overlaid(other),
                _ => entries.push(other),
            }
        }
        Ok(entries)
    }

    /// The entries of a table with fixed keys. Each has its key in the spelling of the format.
    pub fn fields(self, what: &str, known: &[&'static str]) -> Result<Vec<Entry<'a>>, Mistake> {
        let mut fields: Vec<Entry<'a>> = Vec::new();
        for entry in self.entries()? {
            let key = known[choose(what, entry.key, known).map_err(|why| entry.mistake(why))?];
            if fields.iter().any(|field| field.key == key) {
                return Err(entry.mistake(format!("“{key}” is given twice.")));
            }
            fields.push(Entry { key, ..entry });
        }
        Ok(fields)
    }

    /// The items of a list. Any other value is a list of one.
    pub fn items(self) -> Vec<Entry<'a>> {
        let DeValue::Array(items) = self.value else { return vec![self] };
        let entry = |item: &'a Spanned<DeValue<'a>>| Entry {
            offset: item.span().start,
            value: item.get_ref(),
            ..self
        };
        items.iter().map(entry).collect()
    }

    /// A single value as text, so that `3` and `"3"` are the same.
    pub fn text(self) -> Result<&'a str, Mistake> {
        match self.value {
            DeValue::String(text) => Ok(text),
            DeValue::Integer(number) if number.radix() == 10 => Ok(number.as_str()),
            DeValue::Float(number) => Ok(number.as_str()),
            DeValue::Boolean(is_set) => Ok(if *is_set { "true" } else { "false" }),
            _ => {
                let key = quoted(self.key);
                Err(self.mistake(format!("{key} needs a text or a decimal number here.")))
            }
        }
    }

    /// What a reader of words makes of the value.
    pub fn read<T>(self, reader: fn(&str) -> Result<T, String>) -> Result<T, Mistake> {
        reader(self.text()?).map_err(|why| self.mistake(why))
    }
}
