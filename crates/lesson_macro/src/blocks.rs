//! Markdown as a list of headings, paragraphs, points and pictures. What the page cannot show is refused.

use std::ops::Range;

use pulldown_cmark::{BrokenLink, Event, LinkType, Options, Parser, Tag, TagEnd};

use crate::Mistake;
use crate::encoding::line_at;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Kind {
    /// With its number of `#`.
    Heading(usize),
    Paragraph,
    /// An item of a list.
    Point,
    /// A stop of the story, counted from 1. The block's text is the caption.
    Picture(usize),
}

pub struct Block {
    pub kind: Kind,
    pub line: usize,
    /// In one line, with code between backticks, and without the titles of links.
    pub text: String,
    pub links: Vec<Link>,
}

pub struct Link {
    /// Its place in the block's text, in bytes.
    pub at: usize,
    pub line: usize,
    pub title: String,
    pub url: String,
    /// The line that has the address: another one for `[Title][name]`.
    pub url_line: usize,
    /// The name of `[Title][name]`, in lower case.
    pub name: Option<String>,
}

/// All blocks of a text whose lines end with `\n`.
pub fn read(text: &str) -> Result<Vec<Block>, Mistake> {
    // By default a link with an unknown name is plain text. That is right only for single brackets: `a[i]`.
    let keep_dead = |link: BrokenLink<'_>| {
        (link.link_type != LinkType::Shortcut).then(|| ("".into(), "".into()))
    };
    let options = Options::ENABLE_TABLES | Options::ENABLE_STRIKETHROUGH;
    let parser = Parser::new_with_broken_link_callback(text, options, Some(keep_dead));
    let mut reader =
        Reader { text, blocks: Vec::new(), paragraph: "", is_in_point: false, is_in_link: false };
    for (event, range) in parser.into_offset_iter() {
        reader.take(event, range)?;
    }
    Ok(reader.blocks)
}

struct Reader<'a> {
    text: &'a str,
    blocks: Vec<Block>,
    /// The latest paragraph outside a list, as it is written.
    paragraph: &'a str,
    is_in_point: bool,
    is_in_link: bool,
}

impl Reader<'_> {
    fn take(&mut self, event: Event<'_>, range: Range<usize>) -> Result<(), Mistake> {
        let line = line_at(self.text, range.start);
        let written = self.text[range.clone()].trim();
        let refuse = |what: &str| Err(Mistake::at(line, what));
        match event {
            Event::Start(Tag::List(_) | Tag::Heading { .. }) if self.is_in_point => {
                return refuse("this line is part of the point above it. Remove its indentation.");
            }
            Event::Start(Tag::Paragraph) if self.is_in_point => {
                if !self.last().text.is_empty() || !self.last().links.is_empty() {
                    return refuse("a point has one paragraph. Begin a new point with `- `.");
                }
            }
            Event::Start(Tag::Paragraph) => {
                self.begin(Kind::Paragraph, line);
                self.paragraph = written;
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                self.begin_picture(&dest_url, written, line)?;
            }
            Event::Start(Tag::Heading { level, .. }) => {
                self.begin(Kind::Heading(level as usize), line);
            }
            Event::Start(Tag::Item) => {
                self.begin(Kind::Point, line);
                self.is_in_point = true;
            }
            Event::End(TagEnd::Item) => self.is_in_point = false,
            Event::Start(Tag::Link { link_type, dest_url, id, .. }) => {
                self.begin_link(link_type, &dest_url, &id, line)?;
            }
            Event::End(TagEnd::Link) => self.is_in_link = false,
            Event::Text(text) => {
                if text.contains('`') {
                    return refuse("a backtick has no partner. Code stands between two backticks.");
                }
                if self.is_failed_mark(range.start) {
                    return refuse(
                        "this line begins like a heading or a point, but is none. \
                         Write `## ` or `- `, with an ordinary space.",
                    );
                }
                self.push(&text);
            }
            Event::Code(code) if code.contains('`') => {
                return refuse("the page cannot show a backtick within code. Remove it.");
            }
            Event::Code(code) => self.push(&format!("`{code}`")),
            Event::SoftBreak | Event::HardBreak => self.push(" "),
            Event::Start(Tag::HtmlBlock) if is_comment(written) => {}
            Event::Start(Tag::List(_)) | Event::End(_) | Event::Html(_) => {}
            other => return refuse(not_shown(&other)),
        }
        Ok(())
    }

    fn begin(&mut self, kind: Kind, line: usize) {
        self.blocks.push(Block { kind, line, text: String::new(), links: Vec::new() });
    }

    fn last(&mut self) -> &mut Block {
        self.blocks.last_mut().expect("all text stands in a block")
    }

    fn push(&mut self, text: &str) {
        let is_in_link = self.is_in_link;
        let block = self.last();
        match block.links.last_mut() {
            Some(link) if is_in_link => link.title += text,
            _ => block.text += text,
        }
    }

    /// Makes the paragraph that has just begun a picture.
    fn begin_picture(&mut self, url: &str, written: &str, line: usize) -> Result<(), Mistake> {
        let stop = url.strip_prefix("story:").and_then(|stop| stop.parse().ok());
        let Some(stop @ 1..) = stop else {
            let what = "the page shows no picture but those of the story. Write `![Caption](story:3)` for stop 3.";
            return Err(Mistake::at(line, what));
        };
        if self.last().kind != Kind::Paragraph || self.paragraph != written {
            let what = "a picture stands alone. Put it between empty lines, without indentation.";
            return Err(Mistake::at(line, what));
        }
        self.last().kind = Kind::Picture(stop);
        Ok(())
    }

    fn begin_link(
        &mut self,
        kind: LinkType,
        url: &str,
        name: &str,
        line: usize,
    ) -> Result<(), Mistake> {
        if matches!(kind, LinkType::ReferenceUnknown | LinkType::CollapsedUnknown) {
            let what = format!(
                "the link `[{name}]` has no address. Correct its name, or add `[{name}]: https://…` \
                 at the end of the file, after an empty line."
            );
            return Err(Mistake::at(line, what));
        }
        let name = (!name.is_empty()).then(|| name.to_lowercase());
        let url_line = match &name {
            Some(name) => self.definition(name)?.unwrap_or(line),
            None => line,
        };
        let (at, url) = (self.last().text.len(), url.to_owned());
        self.last().links.push(Link { at, line, title: String::new(), url, url_line, name });
        self.is_in_link = true;
        Ok(())
    }

    /// The line `[name]: address`. Markdown would ignore a second one without a word.
    fn definition(&self, name: &str) -> Result<Option<usize>, Mistake> {
        let start = format!("[{name}]:");
        let mut lines = (1..).zip(self.text.lines()).filter_map(|(line, text)| {
            text.trim_start().to_lowercase().starts_with(&start).then_some(line)
        });
        match (lines.next(), lines.next()) {
            (Some(first), Some(second)) => {
                let what = format!("`[{name}]` has an address in line {first} already. Keep one.");
                Err(Mistake::at(second, what))
            }
            (first, _) => Ok(first),
        }
    }

    /// Whether a line begins here with `##Why`, `-Point` or `•`. Markdown joins it to the line above.
    fn is_failed_mark(&self, byte: usize) -> bool {
        let (before, rest) = self.text.split_at(byte);
        let is_point = |rest: &str| rest.starts_with(|c: char| c.is_uppercase() || c == '\u{a0}');
        before.trim_end_matches([' ', '\t']).chars().next_back().is_none_or(|c| c == '\n')
            && (rest.starts_with(['#', '•']) || rest.strip_prefix(['-', '*']).is_some_and(is_point))
    }
}

/// Whether this HTML is one comment and nothing else.
fn is_comment(html: &str) -> bool {
    html.starts_with("<!--") && html.split_once("-->").is_some_and(|(_, rest)| rest.is_empty())
}

fn not_shown(event: &Event<'_>) -> &'static str {
    match event {
        Event::Start(Tag::Emphasis | Tag::Strong | Tag::Strikethrough) => {
            "the page shows no bold, italic or struck text. Remove the marks, or write `\\*`, `\\_` or `\\~`."
        }
        Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_) => {
            "the page shows no HTML. Put it between backticks, or write `\\<`."
        }
        Event::Start(Tag::CodeBlock(_)) => {
            "the page shows no block of code. Remove the indentation, and put code between single backticks."
        }
        _ => "the page shows no table, quotation or rule. Write a paragraph or a point.",
    }
}
