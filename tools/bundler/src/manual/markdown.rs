//! One file of Markdown: as HTML, and as the plain text of its sections.

use anyhow::{Context, Result, ensure};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd, html};

use super::links::{self, Links, Target};
use crate::lab_page::escaped;

pub struct Page {
    pub name: String,
    pub html: String,
    /// The first is that of the title.
    pub sections: Vec<Section>,
}

pub struct Section {
    pub level: HeadingLevel,
    pub heading: String,
    pub anchor: String,
    /// A line for each paragraph, point and row, with code between backticks.
    text: String,
}

impl Section {
    /// Its heading, and then its text. No line is empty.
    pub fn lines(&self) -> impl Iterator<Item = &str> {
        let text = self.text.lines().map(|line| line.trim_matches([' ', '·']));
        self.heading.lines().chain(text.filter(|line| !line.is_empty()))
    }
}

impl Page {
    pub fn read(name: &str, markdown: &str, links: &mut Links<'_>) -> Result<Self> {
        let markdown = markdown.replace("\r\n", "\n");
        let events = || Parser::new_ext(&markdown, Options::ENABLE_TABLES);
        let sections = sections(events());
        ensure!(sections.first().is_some_and(|it| it.level == HeadingLevel::H1), "it has no title");
        Ok(Self { name: name.to_owned(), html: body(events(), &sections, links)?, sections })
    }

    pub fn file(&self) -> String {
        format!("{}.html", self.name)
    }

    pub fn title(&self) -> &str {
        &self.sections[0].heading
    }
}

/// Takes the events up to the end of an element, and returns their text.
fn text_until(end: TagEnd, events: &mut Parser<'_>) -> String {
    let within = events.take_while(|event| *event != Event::End(end));
    let texts = within.filter_map(|event| match event {
        Event::Text(text) | Event::Code(text) => Some(text.into_string()),
        _ => None,
    });
    texts.collect()
}

fn sections(mut events: Parser<'_>) -> Vec<Section> {
    let mut sections: Vec<Section> = Vec::new();
    while let Some(event) = events.next() {
        let text = match event {
            Event::Start(Tag::Heading { level, .. }) => {
                let heading = text_until(TagEnd::Heading(level), &mut events);
                let anchor = anchor(&heading, &sections);
                sections.push(Section { level, heading, anchor, text: String::new() });
                continue;
            }
            // Every example has the common keys, and would hide the section that explains them.
            Event::Start(tag @ (Tag::CodeBlock(_) | Tag::Image { .. } | Tag::TableHead)) => {
                text_until(tag.to_end(), &mut events);
                continue;
            }
            Event::Text(text) => text.into_string(),
            Event::Code(code) => format!("`{code}`"),
            Event::SoftBreak | Event::HardBreak => " ".to_owned(),
            Event::End(TagEnd::TableCell)
                if sections.last().is_some_and(|it| !it.text.ends_with("· ")) =>
            {
                " · ".to_owned()
            }
            Event::Start(Tag::Paragraph | Tag::Item | Tag::TableRow) => "\n".to_owned(),
            _ => continue,
        };
        if let Some(section) = sections.last_mut() {
            section.text += &text;
        }
    }
    sections
}

/// The anchor that GitHub gives a heading, so that one link works in both places.
fn anchor(heading: &str, earlier: &[Section]) -> String {
    let mut plain = heading.to_lowercase().replace(' ', "-");
    plain.retain(|it| it.is_alphanumeric() || matches!(it, '-' | '_'));
    let (mut anchor, mut repeats) = (plain.clone(), 0);
    while earlier.iter().any(|it| it.anchor == anchor) {
        repeats += 1;
        anchor = format!("{plain}-{repeats}");
    }
    anchor
}

fn body(mut events: Parser<'_>, sections: &[Section], links: &mut Links<'_>) -> Result<String> {
    let raw = |html: &str| Event::Html(html.to_owned().into());
    let (mut sections, mut heading) = (sections.iter(), "");
    let mut out = Vec::new();
    // The last whole design of this section, which a `diff` changes.
    let mut design = None;
    while let Some(event) = events.next() {
        match event {
            Event::Start(Tag::Heading { level, .. }) => {
                design = None;
                let anchor;
                (anchor, heading) =
                    sections.next().map_or(("", ""), |it| (&it.anchor, &it.heading));
                out.push(raw(&format!("<{level} id=\"{anchor}\"><a href=\"#{anchor}\">")));
            }
            Event::End(TagEnd::Heading(_)) => out.extend([raw("</a>"), event]),
            // What scrolls sideways must be in reach of the keyboard.
            Event::Start(Tag::Table(_)) => {
                out.extend([raw("<div class=\"table\" tabindex=\"0\">"), event]);
            }
            Event::End(TagEnd::Table) => out.extend([event, raw("</div>")]),
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) => {
                let text = text_until(TagEnd::CodeBlock, &mut events);
                let block = code(&language, &text);
                design = whole_design(&language, &text, design)?;
                out.push(raw(&match &design {
                    Some(design) => example(&block, design, &introduction(heading, &out))?,
                    None => block,
                }));
            }
            Event::Start(Tag::Image { dest_url, .. }) => {
                let file = escaped(&links.bring(&dest_url, ""));
                let alt = escaped(&text_until(TagEnd::Image, &mut events));
                out.push(raw(&format!(
                    "<a href=\"{file}\"><img src=\"{file}\" alt=\"{alt}\"></a>"
                )));
            }
            Event::Start(Tag::Link { link_type, dest_url, title, id }) => {
                match links.target(&dest_url) {
                    Target::Address(address) => {
                        let dest_url = address.into();
                        out.push(Event::Start(Tag::Link { link_type, dest_url, title, id }));
                    }
                    Target::Source(path) => {
                        out.push(raw(&source(&text_until(TagEnd::Link, &mut events), &path)));
                    }
                }
            }
            _ => out.push(event),
        }
    }
    let mut body = String::new();
    html::push_html(&mut body, out.into_iter());
    // The empty corner of a table heads nothing, and a screen reader must not announce it.
    Ok(body.replace("<th></th>", "<td></td>"))
}

/// What stands for a link into the repository: its words, and its path.
fn source(words: &str, path: &str) -> String {
    let code = format!("<code title=\"In Faultline’s source code\">{}</code>", escaped(path));
    let is_path = words.contains(['.', '/']) && path.ends_with(words);
    if is_path { code } else { format!("{} <small>({code})</small>", escaped(words)) }
}

/// The `title` and `about` of a design that follows these events. A paragraph right before it that begins in bold
/// describes it.
fn introduction(heading: &str, earlier: &[Event<'_>]) -> String {
    let start = earlier.iter().rposition(|event| *event == Event::Start(Tag::Paragraph));
    let (title, about) = match &earlier[start.unwrap_or(0)..] {
        [
            _,
            Event::Start(Tag::Strong),
            Event::Text(lead),
            rest @ ..,
            Event::End(TagEnd::Paragraph),
        ] => {
            let texts = rest.iter().filter_map(|event| match event {
                Event::Text(text) | Event::Code(text) => Some(&**text),
                _ => None,
            });
            (
                format!("{heading}: {}", lead.trim_end_matches('.').to_lowercase()),
                String::from_iter(texts),
            )
        }
        _ => (heading.to_owned(), String::new()),
    };
    let pairs =
        [("title", &*title), ("about", about.trim())].into_iter().filter(|it| !it.1.is_empty());
    pairs.map(|(key, text)| format!("{key} = {text:?}\n")).collect()
}

/// The whole design that a block of code is, or that a `diff` of one line makes of the design in the block before.
fn whole_design(language: &str, text: &str, before: Option<String>) -> Result<Option<String>> {
    match (language, before) {
        ("toml", _) if text.starts_with("format = 1") => Ok(Some(text.to_owned())),
        ("diff", Some(before)) => {
            let lines = text.strip_prefix('-').and_then(|it| it.trim_end().split_once("\n+"));
            let fitting = lines.filter(|(old, _)| before.matches(old).count() == 1);
            let (old, new) = fitting.context("a diff must replace one line of the design above")?;
            Ok(Some(before.replace(old, new)))
        }
        _ => Ok(None),
    }
}

/// A block of code, with its colours.
fn code(language: &str, text: &str) -> String {
    let lines = text.split_inclusive('\n').map(|line| {
        let tone = match (language, line.chars().next()) {
            ("diff", Some('+')) => "ok",
            ("diff", Some('-')) => "lost",
            ("toml", Some('[')) => "lock",
            ("toml", Some('#')) => "soft",
            _ => return escaped(line),
        };
        format!("<span class=\"tone-{tone}\">{}</span>", escaped(line))
    });
    format!("<pre tabindex=\"0\"><code>{}</code></pre>\n", String::from_iter(lines))
}

/// A block with the button that opens its design. There the design has the `introduction`, unless it has a title.
fn example(block: &str, text: &str, introduction: &str) -> Result<String> {
    let is_named = text.contains("\ntitle = ") || text.contains("\nabout = ");
    let design = text.replacen('\n', &["\n", if is_named { "" } else { introduction }].concat(), 1);
    let open =
        format!("<a class=\"button\" href=\"{}\">Open on the board</a>", links::board(&design)?);
    Ok(format!("<div class=\"example\">{open}{block}</div>\n"))
}
