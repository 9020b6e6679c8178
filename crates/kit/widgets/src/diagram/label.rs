//! Words in a picture.

use super::text::{abbreviate, em};
use super::{Colour, drawable};
use crate::circle::Place;
use crate::tag;
use crate::tag::Tag;

/// The size of a text.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Size {
    /// 11 units: a note. Nothing is smaller.
    Small,
    /// 13 units.
    #[default]
    Normal,
    /// 17 units: the name of a main thing.
    Large,
    /// 36 units: the one number that a picture is about.
    Huge,
}

impl Size {
    /// Its height in units.
    pub fn units(self) -> f64 {
        [11.0, 13.0, 17.0, 36.0][self as usize]
    }

    /// The distance between two lines.
    pub fn line(self) -> f64 {
        self.units() * 1.3
    }

    /// The first of some wordings that has room within a width, in bold letters of this size.
    pub fn fitting<'a>(self, texts: &[&'a str], width: f64) -> Option<&'a str> {
        let wide = |text: &str| label(Place::new(0.0, 0.0), text).size(self).bold().width();
        texts.iter().copied().find(|text| wide(text) <= width)
    }
}

/// A text at a place. It goes into a [`Tag`] as it is.
#[derive(Clone, Debug, PartialEq)]
#[must_use]
pub struct Label {
    at: Place,
    text: String,
    size: Size,
    colour: Colour,
    anchor: &'static str,
    is_bold: bool,
    is_mono: bool,
    has_halo: bool,
    is_caption: bool,
    /// The width of a line, and the number of lines.
    room: Option<(f64, usize)>,
}

drawable!(Label);

/// A text whose first line has its middle at a place.
pub fn label(at: Place, text: impl Into<String>) -> Label {
    Label {
        at,
        text: text.into(),
        size: Size::Normal,
        colour: Colour::Ink,
        anchor: " middle",
        is_bold: false,
        is_mono: false,
        has_halo: false,
        is_caption: false,
        room: None,
    }
}

/// A large number with a few words below it: “3 of 12”, “keys move”.
pub fn figure(at: Place, number: String, words: impl Into<String>, colour: Colour) -> Tag {
    tag!(g, class: "figure")
        .child(label(at, number).size(Size::Huge).bold().colour(colour))
        .child(label(at.moved(0.0, 32.0), words))
}

impl Label {
    /// The same in a size.
    pub fn size(self, size: Size) -> Label {
        Label { size, ..self }
    }

    /// The same, small and grey: a note.
    pub fn note(self) -> Label {
        self.size(Size::Small).colour(Colour::Soft)
    }

    /// The same in a colour.
    pub fn colour(self, colour: Colour) -> Label {
        Label { colour, ..self }
    }

    /// The same, beginning at its place.
    pub fn start(self) -> Label {
        Label { anchor: "", ..self }
    }

    /// The same, ending at its place.
    pub fn end(self) -> Label {
        Label { anchor: " end", ..self }
    }

    /// The same in bold letters.
    pub fn bold(self) -> Label {
        Label { is_bold: true, ..self }
    }

    /// The same in letters of one width.
    pub fn mono(self) -> Label {
        Label { is_mono: true, ..self }
    }

    /// The same with a rim of the background, so that it can be read on a line.
    pub fn halo(self) -> Label {
        Label { has_halo: true, ..self }
    }

    /// The same as the sentence that says what has just happened. A story hides it when its next stop begins.
    pub fn caption(self) -> Label {
        Label { is_caption: true, ..self }
    }

    /// The same in at most so many lines of a width. What has no room is cut off with “…”.
    pub fn within(self, width: f64, lines: usize) -> Label {
        Label { room: Some((width, lines.max(1))), ..self }
    }

    /// A user's text as this label could show it within a width, and unlike any of the `others`: see [`abbreviate`].
    pub fn abbreviated(&self, others: &[&str], width: f64) -> String {
        abbreviate(&self.text, others, |short| self.measure(short) <= width)
    }

    /// Its width in one line. A picture cannot measure its letters, so this is that of a wide font.
    pub fn width(&self) -> f64 {
        self.measure(&self.text)
    }

    fn measure(&self, text: &str) -> f64 {
        let weight = if self.is_bold && !self.is_mono { 1.13 } else { 1.0 };
        text.chars().map(|letter| em(letter, self.is_mono)).sum::<f64>()
            * weight
            * self.size.units()
    }

    /// Its lines.
    pub fn lines(&self) -> Vec<String> {
        let Some((width, most)) = self.room else { return vec![self.text.clone()] };
        let mut lines: Vec<String> = Vec::new();
        for word in self.text.split(' ') {
            let is_last = lines.len() == most;
            match lines.last_mut() {
                Some(line) if is_last || self.measure(&[line, " ", word].concat()) <= width => {
                    line.push(' ');
                    line.push_str(word);
                }
                _ => lines.push(word.to_owned()),
            }
        }
        lines.into_iter().map(|line| self.cut(line, width)).collect()
    }

    fn cut(&self, line: String, width: f64) -> String {
        if self.measure(&line) <= width {
            return line;
        }
        let mut left = width - self.measure("…");
        let fits = |letter: &char| {
            left -= self.measure(letter.encode_utf8(&mut [0; 4]));
            left >= 0.0
        };
        line.chars().take_while(fits).chain(['…']).collect()
    }

    /// Draws it.
    pub fn draw(self) -> Tag {
        let size = ["label small ", "label ", "label large ", "label huge "][self.size as usize];
        let when = |is_so: bool, class| if is_so { class } else { "" };
        let (bold, mono) = (when(self.is_bold, " bold"), when(self.is_mono, " mono"));
        let halo = when(self.has_halo, " halo");
        let caption = when(self.is_caption, " story-caption");
        let class = [size, self.colour.class(), self.anchor, bold, mono, halo, caption].concat();
        let Place { x, y } = self.at;
        let mut lines = self.lines();
        // A space keeps the lines apart for a screen reader. It stands where it moves no edge of the text.
        for nth in 1..lines.len() {
            if self.anchor.is_empty() {
                lines[nth - 1].push(' ');
            } else {
                lines[nth].insert(0, ' ');
            }
        }
        let mut lines = lines.into_iter();
        let next = |line: String| tag!(tspan, x: x, dy: self.size.line()).text(line);
        tag!(text, class: class, x: x, y: y + 0.35 * self.size.units())
            .text(lines.next())
            .children(lines.map(next))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str, like: &str, most: usize) -> Vec<String> {
        let at = Place::new(0.0, 0.0);
        label(at, text).within(label(at, like).width() + 0.1, most).lines()
    }

    #[test]
    fn a_text_breaks_between_words() {
        assert_eq!(lines("only s1 has write C", "only s1 has", 2), ["only s1 has", "write C"]);
    }

    #[test]
    fn what_has_no_room_is_cut_off() {
        assert_eq!(lines("only s1 has write C", "only s1…", 1), ["only s1…"]);
        assert_eq!(lines("Zürich", "Zü…", 2), ["Zü…"]);
    }
}
