//! The story's pictures in a lesson. They are taken out of the blocks, so that the lesson's texts stay plain.

use crate::Mistake;
use crate::blocks::{Block, Kind};

/// The sections that can have pictures.
const SECTIONS: [&str; 6] =
    ["What it is", "Why", "When to use it", "When not to", "What can go wrong", "Trade-offs"];

/// The kit's `Illustration`, and its line.
#[derive(Debug, PartialEq)]
pub struct Picture {
    pub section: &'static str,
    /// Bytes of a paragraph, or points of a list.
    pub after: usize,
    pub stop: usize,
    pub caption: String,
    pub line: usize,
}

/// The blocks without their pictures, and the pictures. A paragraph that a picture interrupts is joined again.
pub fn extract(blocks: Vec<Block>) -> Result<(Vec<Block>, Vec<Picture>), Mistake> {
    let (mut texts, mut pictures) = (Vec::<Block>::new(), Vec::new());
    let mut follows_picture = false;
    for block in blocks {
        let kind = block.kind;
        match (kind, texts.last_mut()) {
            (Kind::Picture(stop), _) => pictures.push(place(&block, stop, &texts)?),
            (Kind::Paragraph, Some(last)) if follows_picture && last.kind == Kind::Paragraph => {
                last.text = [last.text.trim(), block.text.trim()].join(" ");
                last.links.extend(block.links);
            }
            _ => texts.push(block),
        }
        follows_picture = matches!(kind, Kind::Picture(_));
    }
    Ok((texts, pictures))
}

/// The picture that follows these blocks.
fn place(block: &Block, stop: usize, before: &[Block]) -> Result<Picture, Mistake> {
    let refuse = |what: &str| Err(Mistake::at(block.line, what));
    let heading = before.iter().rposition(|it| matches!(it.kind, Kind::Heading(_)));
    let found = heading.and_then(|at| {
        let words = before[at].text.split_whitespace().collect::<Vec<_>>().join(" ");
        let section = SECTIONS.into_iter().find(|it| it.eq_ignore_ascii_case(&words))?;
        Some((section, &before[at + 1..]))
    });
    let (section, after) = match found {
        None => return refuse(&format!("only these have pictures: {}.", SECTIONS.join(", "))),
        Some((_, [])) => return refuse("a picture follows the text that it shows. Move it down."),
        Some((section, [only])) if only.kind == Kind::Paragraph => {
            (section, only.text.trim().len())
        }
        Some((section, points)) => (section, points.len()),
    };
    let caption = block.text.trim().to_owned();
    if caption.is_empty() || !block.links.is_empty() {
        return refuse("a caption says what to see, without links: `![Caption](story:3)`.");
    }
    Ok(Picture { section, after, stop, caption, line: block.line })
}
