//! The sections of a lesson, and what each one holds.

use crate::Mistake;
use crate::blocks::{Block, Kind, Link};
use crate::pictures::Picture;

/// Each stands once in a lesson, in any order. This is the order of a lab's static page.
const HEADINGS: [&str; 13] = [
    "What it is",
    "Why",
    "When to use it",
    "When not to",
    "What can go wrong",
    "Trade-offs",
    "Remember",
    "In an interview",
    "In real systems",
    "Modelled here",
    "Not modelled",
    "Sources",
    "What to do next",
];

/// How the second and the third paragraph about a real system begin.
const SYMPTOM: &str = "When it goes wrong:";
const SOURCE: &str = "Source:";

/// The parts of the kit's `Lesson` and `Guide` that a file holds.
#[derive(Debug, PartialEq)]
pub struct Lesson {
    pub title: String,
    pub what: String,
    pub why: String,
    pub when: Vec<String>,
    pub when_not: Vec<String>,
    pub wrong: Vec<String>,
    pub trade_offs: Vec<String>,
    pub remember: Vec<String>,
    pub interview: Interview,
    pub systems: Vec<System>,
    pub modelled: Vec<String>,
    pub not_modelled: Vec<String>,
    pub sources: Vec<Source>,
    /// A lab's slug, and why to go there.
    pub next: Vec<(String, String)>,
    pub pictures: Vec<Picture>,
}

#[derive(Debug, PartialEq)]
pub struct Interview {
    pub question: String,
    pub answer: Vec<String>,
    pub follow_ups: Vec<(String, String)>,
}

#[derive(Debug, PartialEq)]
pub struct System {
    pub name: String,
    pub setting: String,
    pub symptom: String,
    pub source: Source,
}

#[derive(Debug, PartialEq)]
pub struct Source {
    pub title: String,
    pub url: String,
    /// The name of `[Title][name]`.
    pub name: Option<String>,
}

/// The lesson that these blocks and pictures make. `exists` says whether a relative link leads to a file.
pub fn read(
    blocks: &[Block],
    pictures: Vec<Picture>,
    exists: &dyn Fn(&str) -> bool,
) -> Result<Lesson, Mistake> {
    let (title, rest) = match blocks {
        [title, rest @ ..] if title.kind == Kind::Heading(1) => (title, rest),
        _ => return Err(Mistake::at(1, "a lesson begins with the lab's title: `# Title`.")),
    };
    let [
        what,
        why,
        when,
        when_not,
        wrong,
        trade_offs,
        remember,
        interview,
        systems,
        modelled,
        not_modelled,
        sources,
        next,
    ] = sections(rest)?;
    one_title_for_each_name(blocks)?;
    Ok(Lesson {
        title: prose(title)?,
        what: what.paragraph()?,
        why: why.paragraph()?,
        when: when.points(prose)?,
        when_not: when_not.points(prose)?,
        wrong: wrong.points(prose)?,
        trade_offs: trade_offs.points(prose)?,
        remember: remember.points(prose)?,
        interview: interview.interview()?,
        systems: systems
            .parts("### Name")?
            .iter()
            .map(Section::system)
            .collect::<Result<_, _>>()?,
        modelled: modelled.points(prose)?,
        not_modelled: not_modelled.points(prose)?,
        sources: sources.points(listed_source)?,
        next: next.points(|point| next_lab(point, exists))?,
        pictures,
    })
}

/// A heading and what stands below it.
#[derive(Clone, Copy)]
struct Section<'a> {
    heading: &'a Block,
    body: &'a [Block],
}

/// Cuts the blocks before each heading. The first block counts as one.
fn split(blocks: &[Block], is_heading: impl Fn(&Block) -> bool) -> Vec<Section<'_>> {
    let chunks = blocks.chunk_by(|_, next| !is_heading(next));
    chunks.map(|chunk| Section { heading: &chunk[0], body: &chunk[1..] }).collect()
}

/// A heading's place in [`HEADINGS`], in any letter case and with any spaces.
fn place(block: &Block) -> Option<usize> {
    let words = block.text.split_whitespace().collect::<Vec<_>>().join(" ");
    let place = HEADINGS.iter().position(|heading| heading.eq_ignore_ascii_case(&words));
    place.filter(|_| matches!(block.kind, Kind::Heading(_)))
}

/// The sections below the title, in the order of [`HEADINGS`].
fn sections(blocks: &[Block]) -> Result<[Section<'_>; HEADINGS.len()], Mistake> {
    let all = split(blocks, |it| matches!(it.kind, Kind::Heading(1 | 2)) || place(it).is_some());
    let find = |wanted| all.iter().find(|section| place(section.heading) == Some(wanted));
    let missing: Vec<usize> = (0..HEADINGS.len()).filter(|&it| find(it).is_none()).collect();
    for Section { heading, .. } in &all {
        let Block { line, text, kind, .. } = heading;
        let first = place(heading).and_then(find).map(|first| first.heading.line);
        let what = match (kind, first) {
            (Kind::Paragraph | Kind::Point, _) => {
                "this text is in no section. Put `## What it is` above it.".to_owned()
            }
            (_, None) if missing.is_empty() => {
                format!("a lesson has no section “{text}”. It has: {}.", HEADINGS.join(", "))
            }
            (_, None) => {
                let right: Vec<_> =
                    missing.iter().map(|&it| format!("`## {}`", HEADINGS[it])).collect();
                format!("a lesson has no section “{text}”. Write {}.", right.join(" or "))
            }
            (_, Some(first)) if first != *line => {
                format!("“{text}” stands in line {first} already. Join the two sections.")
            }
            (Kind::Heading(2), _) => continue,
            _ => format!("the heading of a section has two `#`. Write `## {text}`."),
        };
        return Err(Mistake::at(*line, what));
    }
    if let Some(&absent) = missing.first() {
        let following = (absent..HEADINGS.len()).find_map(find).map(|section| section.heading);
        let line = following.or(blocks.last()).map_or(1, |block| block.line);
        let what = format!("the section `## {}` is missing. Add it.", HEADINGS[absent]);
        return Err(Mistake::at(line, what));
    }
    Ok(std::array::from_fn(|it| *find(it).expect("no section is missing")))
}

impl<'a> Section<'a> {
    /// The blocks below the heading: at least one, and all of this kind.
    fn all(&self, kind: Kind, form: &str) -> Result<&'a [Block], Mistake> {
        let name = &self.heading.text;
        if self.body.is_empty() {
            return Err(Mistake::at(
                self.heading.line,
                format!("“{name}” is empty. Write {form}."),
            ));
        }
        match self.body.iter().find(|block| block.kind != kind) {
            Some(other) => Err(Mistake::at(other.line, format!("below “{name}”, write {form}."))),
            None => Ok(self.body),
        }
    }

    fn paragraph(&self) -> Result<String, Mistake> {
        let paragraphs = self.all(Kind::Paragraph, "one paragraph, without `- ` or `#`")?;
        if let Some(second) = paragraphs.get(1) {
            let what = format!("“{}” has one paragraph. Join the two.", self.heading.text);
            return Err(Mistake::at(second.line, what));
        }
        prose(&paragraphs[0])
    }

    fn points<T>(&self, read: impl Fn(&Block) -> Result<T, Mistake>) -> Result<Vec<T>, Mistake> {
        let points = self.all(Kind::Point, "a list whose points begin with `- `")?;
        let values = points.iter().map(read).collect::<Result<_, _>>()?;
        // The page tells points apart by their texts, and sources by their addresses.
        let key = |point: &'a Block| point.links.first().map_or(&point.text, |link| &link.url);
        for (at, point) in points.iter().enumerate() {
            if let Some(first) = points[..at].iter().find(|first| key(first) == key(point)) {
                let what = format!("line {} has this point already. Keep one.", first.line);
                return Err(Mistake::at(point.line, what));
            }
        }
        Ok(values)
    }

    /// The parts below headings of this form: at least one.
    fn parts(&self, form: &str) -> Result<Vec<Section<'a>>, Mistake> {
        let parts = split(self.body, |block| matches!(block.kind, Kind::Heading(_)));
        let line = match parts.iter().find(|part| part.heading.kind != Kind::Heading(3)) {
            Some(other) => other.heading.line,
            None if parts.is_empty() => self.heading.line,
            None => return Ok(parts),
        };
        let what = format!("each part of “{}” begins with `{form}`.", self.heading.text);
        Err(Mistake::at(line, what))
    }

    fn interview(&self) -> Result<Interview, Mistake> {
        let parts = self.parts("### Question")?;
        let answer = parts[0].all(Kind::Paragraph, "the answer in paragraphs, without `- `")?;
        let follow_up = |part: &Section<'_>| Ok((prose(part.heading)?, part.paragraph()?));
        Ok(Interview {
            question: prose(parts[0].heading)?,
            answer: answer.iter().map(prose).collect::<Result<_, _>>()?,
            follow_ups: parts[1..].iter().map(follow_up).collect::<Result<_, _>>()?,
        })
    }

    fn system(&self) -> Result<System, Mistake> {
        let form = format!(
            "three paragraphs with empty lines between them: \
             the settings, `{SYMPTOM} …` and `{SOURCE} [Title](https://…)`"
        );
        let mistake = |block: &Block| {
            Mistake::at(block.line, format!("below “{}”, write {form}.", self.heading.text))
        };
        let [setting, symptom, source] = self.all(Kind::Paragraph, &form)? else {
            return Err(mistake(self.heading));
        };
        let signs = prose(symptom)?;
        let signs = behind(SYMPTOM, &signs).filter(|signs| !signs.is_empty());
        let link = match &source.links[..] {
            [link] if behind(SOURCE, &source.text) == Some("") => link,
            _ => return Err(mistake(source)),
        };
        Ok(System {
            name: prose(self.heading)?,
            setting: prose(setting)?,
            symptom: signs.ok_or_else(|| mistake(symptom))?.to_owned(),
            source: Source::of(link)?,
        })
    }
}

/// What follows a label, which may have any letter case.
fn behind<'a>(label: &str, text: &'a str) -> Option<&'a str> {
    let (start, rest) = text.split_at_checked(label.len())?;
    start.eq_ignore_ascii_case(label).then(|| rest.trim())
}

fn prose(block: &Block) -> Result<String, Mistake> {
    if let Some(link) = block.links.first() {
        return Err(Mistake::at(
            link.line,
            "the page shows no link here. Move it to `## Sources`.",
        ));
    }
    if block.text.trim().is_empty() {
        return Err(Mistake::at(block.line, "this line has no text. Write some, or remove it."));
    }
    Ok(block.text.trim().to_owned())
}

fn listed_source(point: &Block) -> Result<Source, Mistake> {
    match &point.links[..] {
        [link] if point.text.trim().is_empty() => Source::of(link),
        _ => Err(Mistake::at(
            point.line,
            "a source is one link and nothing else: `- [Title](https://…)`, with no space in the address.",
        )),
    }
}

impl Source {
    fn of(link: &Link) -> Result<Self, Mistake> {
        let Link { title, url, name, .. } = link;
        if title.trim().is_empty() || title == url {
            return Err(Mistake::at(link.line, "a source has a title: `[Title](https://…)`."));
        }
        if url.strip_prefix("https://").is_none_or(str::is_empty) {
            let what = format!("`{url}` is no address of a source. Write `https://…`.");
            return Err(Mistake::at(link.url_line, what));
        }
        Ok(Self { title: title.trim().to_owned(), url: url.clone(), name: name.clone() })
    }
}

/// Formulas cite a source by its name, so a name has one title.
fn one_title_for_each_name(blocks: &[Block]) -> Result<(), Mistake> {
    let named = || blocks.iter().flat_map(|block| &block.links).filter(|link| link.name.is_some());
    for link in named() {
        if let Some(other) = named().find(|it| it.name == link.name && it.title != link.title) {
            let what = format!(
                "line {} calls this source “{}”. Write the same title in both lines.",
                link.line, link.title
            );
            return Err(Mistake::at(other.line, what));
        }
    }
    Ok(())
}

/// The slug of the lab that a point links to, and the reason behind the link.
fn next_lab(point: &Block, exists: &dyn Fn(&str) -> bool) -> Result<(String, String), Mistake> {
    let reason = behind(":", &point.text).filter(|reason| !reason.is_empty());
    let ([link @ Link { at: 0, url, .. }], Some(reason)) = (&point.links[..], reason) else {
        let what = "write a link, a colon and a reason: `- [Title](../other_lab/lesson.md): Why.`";
        return Err(Mistake::at(point.line, what));
    };
    let is_of_folder = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
    match url.strip_suffix("/lesson.md").and_then(|path| path.rsplit_once('/')) {
        Some((_, folder))
            if url.starts_with("../") && folder.chars().all(is_of_folder) && exists(url) =>
        {
            Ok((folder.replace('_', "-"), reason.to_owned()))
        }
        _ => {
            let what = format!(
                "`{url}` leads to no lab's lesson. Write `../LAB/lesson.md` within this chapter, \
                 or `../../../CHAPTER/src/LAB/lesson.md`, with the names of the folders."
            );
            Err(Mistake::at(link.url_line, what))
        }
    }
}
