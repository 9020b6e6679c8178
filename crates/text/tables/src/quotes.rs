//! What the quotation marks of a row mean.
//!
//! RFC 4180 comes first. But many exports quote nothing, so a cell may begin with a quotation mark that opens nothing.
//! A reader that trusts every mark joins all rows up to the next one, and the libraries for CSV do so without an error.

use memchr::{memchr, memchr2, memchr3, memrchr2};

use super::cells::{Cells, Separator};
use super::text::first_line;

/// A way to read the quotation marks of a row. Only the first two let a cell go on in the next line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Quoting {
    /// RFC 4180: `"12"" single"`.
    Doubled,
    /// As MySQL and Spark write: `"12\" single"`. A backslash also escapes a separator or a line end.
    Backslash,
    /// Cells are enclosed, and nothing is escaped: `"12" single"`.
    Outer,
    /// Marks that enclose a whole cell are removed. Others are text.
    Paired,
    /// The same, but a separator between any two marks is text too.
    Guarding,
    /// All marks are text.
    Text,
}

/// What the rows before have shown.
#[derive(Default)]
pub(super) struct Context {
    /// The cell counts of the first row and of the row before. Either may be the table's. Zero is unknown.
    widths: [usize; 2],
    /// For [`Quoting::Doubled`] and [`Quoting::Backslash`], how many of the next bytes have been read as one row in
    /// vain. A row among them ends with its line, or each could be read to the file's end again.
    tried: [usize; 2],
}

impl Context {
    /// Moves on by so many bytes.
    pub fn advance(&mut self, length: usize) {
        self.tried = self.tried.map(|tried| tried.saturating_sub(length));
    }

    /// Notes a row's count of cells.
    pub fn add_row(&mut self, width: usize) {
        // A row of one cell may be a title.
        self.widths = [if self.widths[0] > 1 { self.widths[0] } else { width }, width];
    }
}

impl Cells {
    /// Splits the first row in the way that gives it the table's width. Returns its length, and that way.
    pub(super) fn split_quoted(&mut self, input: &[u8], context: &mut Context) -> (usize, Quoting) {
        use Quoting::{Backslash, Doubled, Guarding, Outer, Paired, Text};
        let Context { widths, tried } = *context;
        let fits = |cells: &Cells| cells.count() > 1 && widths.contains(&cells.count());
        let line = &input[..first_line(input).1];
        let mut read = |cells: &mut Cells, quoting: Quoting| {
            let is_free = tried.get(quoting as usize) == Some(&0);
            let split = cells.split_as(if is_free { input } else { line }, quoting);
            let (Ok(reach) | Err(reach)) = split;
            if reach <= line.len() {
                return split.ok();
            }
            // The last line may begin a row of several lines.
            let last_line = memrchr2(b'\r', b'\n', input[..reach].trim_ascii_end());
            context.tried[quoting as usize] = last_line.unwrap_or(0);
            let is_row = split.is_ok() && !cells.are_rows(&input[..reach], widths);
            is_row.then(|| cells.split_as(input, quoting).ok())?
        };
        let is_tabbed = self.separator == Separator::Tab;
        let others: &[Quoting] = match read(self, Doubled) {
            Some(length) if fits(self) || widths[0] < 2 || memchr2(b'"', b'\\', line).is_none() => {
                return (length, Doubled);
            }
            // A row may lack its last cells, and `"a,b"` is one cell then. Tabs in a cell are rare.
            Some(_) if is_tabbed => &[Backslash, Text],
            Some(_) => &[Backslash],
            None if is_tabbed => &[Backslash, Paired, Text, Outer],
            None => &[Backslash, Outer, Paired, Text],
        };
        for &quoting in others {
            if let Some(length) = read(self, quoting).filter(|_| fits(self)) {
                return (length, quoting);
            }
        }
        let any = |quoting| Some((read(self, quoting)?, quoting));
        [Doubled, Backslash, Guarding].into_iter().find_map(any).expect("any line can be guarded")
    }

    /// Whether the lines that were just read as one row are rows of their own. An inch mark may close by chance
    /// what a stray mark has opened.
    fn are_rows(&mut self, joined: &[u8], widths: [usize; 2]) -> bool {
        let (joined_width, separator) = (self.count(), self.separator);
        let mut rest = joined;
        let mut lines = std::iter::from_fn(|| {
            let line = loop {
                let (line, length) = Some(first_line(rest)).filter(|it| it.1 > 0)?;
                rest = &rest[length..];
                if !line.is_empty() {
                    break line;
                }
            };
            self.split_as(line, Quoting::Paired).ok()?;
            Some((self.count(), self.get(0)?.iter().any(u8::is_ascii_digit)))
        });
        let Some((width, has_digit)) = lines.next() else { return false };
        if width < 2 || widths[0] > 1 && !widths.contains(&width) {
            return false;
        }
        let (mut count, mut uneven, mut are_alike) = (1, 0, true);
        for line in lines {
            count += 1;
            uneven += usize::from(line.0 != width);
            are_alike &= line.1 == has_digit;
        }
        // The lines of an address or of JSON may have as many commas as a row.
        let is_text =
            joined.windows(2).any(|two| two == [separator.byte(), b' '] || two == b"\"\"");
        let is_likely = count > 4 || are_alike && (count > 2 || width > 2 || has_digit);
        let is_rare_in_text = matches!(separator, Separator::Tab | Separator::Bar);
        let is_misfit = joined_width != width && !widths.contains(&joined_width);
        uneven * 5 <= count && (is_rare_in_text || is_misfit || is_likely && !is_text)
    }

    /// Splits the first row in one way. Returns its length with its line end, or else where a malformed cell begins.
    fn split_as(&mut self, input: &[u8], quoting: Quoting) -> Result<usize, usize> {
        self.clear();
        let (separator, mut at) = (self.separator.byte(), 0);
        loop {
            let spaces = input[at..].iter().take_while(|&&byte| self.is_spaced && byte == b' ');
            let body = at + spaces.count() + 1;
            let is_opened = input.get(body - 1) == Some(&b'"') && quoting != Quoting::Text;
            let closing = is_opened
                .then(|| Some(body + quoting.closing(&input[body..], separator)?))
                .flatten();
            let after = closing.and_then(|it| Some(it + 1 + padding(&input[it + 1..], separator)?));
            if let Some((closing, after)) = closing.zip(after) {
                let cell = &input[body..closing];
                self.push(cell, true, |first, second| quoting.escapes(first, second, separator));
                at = after;
            } else if is_opened && !matches!(quoting, Quoting::Paired | Quoting::Guarding) {
                return Err(at);
            } else {
                let from = closing.filter(|_| quoting == Quoting::Guarding).unwrap_or(at);
                let end = from + quoting.plain_length(&input[from..], separator);
                self.push(&input[at..end], false, |first, second| {
                    first == b'\\' && quoting.escapes(first, second, separator)
                });
                at = end;
            }
            if input.get(at) != Some(&separator) {
                return Ok(at + first_line(&input[at..]).1);
            }
            at += 1;
        }
    }
}

impl Quoting {
    /// Where the mark stands that closes a cell, in what follows the opening mark.
    fn closing(self, body: &[u8], separator: u8) -> Option<usize> {
        let mut at = 0;
        loop {
            let rest = body.get(at..)?;
            at += match self {
                Quoting::Doubled => memchr(b'"', rest),
                Quoting::Backslash => memchr2(b'"', b'\\', rest),
                _ => memchr3(b'"', b'\r', b'\n', rest),
            }?;
            at += match &body[at..] {
                [b'"', rest @ ..] if self == Quoting::Outer => match padding(rest, separator) {
                    Some(_) => return Some(at),
                    None => 1,
                },
                [b'\\', ..] | [b'"', b'"', ..] => 2,
                [b'"', ..] => return Some(at),
                _ => return None,
            };
        }
    }

    /// The length of a cell that is not enclosed.
    fn plain_length(self, input: &[u8], separator: u8) -> usize {
        let mut at = 0;
        while let Some(length) = memchr3(separator, b'\r', b'\n', &input[at..]) {
            let end = at + length;
            let backslashes = input[at..end].iter().rev().take_while(|&&byte| byte == b'\\');
            // MySQL does not escape CR.
            let is_end = input[end] == b'\r' || input[end..] == *b"\n";
            if self != Quoting::Backslash || is_end || backslashes.count() % 2 == 0 {
                return end;
            }
            at = end + 1;
        }
        input.len()
    }

    /// Whether the first of two bytes only escapes the second.
    fn escapes(self, first: u8, second: u8, separator: u8) -> bool {
        match (self, first) {
            (Quoting::Outer, _) => false,
            (Quoting::Backslash, b'\\') => [b'"', b'\\', b'\n', separator].contains(&second),
            _ => first == b'"' && second == b'"',
        }
    }
}

/// The length of the padding after a closing mark, if the cell ends there.
fn padding(rest: &[u8], separator: u8) -> Option<usize> {
    let length = rest.iter().take_while(|&&it| it != separator && b" \t".contains(&it)).count();
    rest.get(length).is_none_or(|next| [separator, b'\r', b'\n'].contains(next)).then_some(length)
}
