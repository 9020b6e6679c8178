//! What differs between two runs: their parameters, their laws, their figures.

use crate::panels::figures::number;
use crate::panels::laws::{face, signed};
use crate::session::{LawRow, Reading};
use crate::ui::words::capital;
use kernel::{Figure, Param, decimal};
use lab_kit::Entry;
use lab_kit::measure::sheet::cell;
use widgets::tag;
use widgets::tag::{Tag, Value};

/// What a run has and another has not, in a few words: in its text, where it has one, and in its parameters.
pub fn differences(entry: &Entry, of_text: &str, values: &[i64], others: &[i64]) -> String {
    // The parameters that choose a text say nothing beyond that text.
    let params = if entry.input.document.is_some() { entry.listed_params } else { entry.params };
    let differs =
        params.iter().zip(values.iter().zip(others)).filter(|(_, (own, other))| own != other);
    let settings = differs.map(|(param, (value, _))| param.setting(*value));
    let of_text = (!of_text.is_empty()).then(|| of_text.to_owned());
    let words: Vec<String> = of_text.into_iter().chain(settings).collect();
    match (words.is_empty(), entry.input.document) {
        (true, Some(key)) => ["the same ", key, " and parameters"].concat(),
        (true, None) => "the same parameters".to_owned(),
        (false, _) => words.join(" · "),
    }
}

/// How every law stands on both sides.
pub fn laws(left: &Reading, right: &Reading) -> Tag {
    let verdict = |law: &LawRow| {
        let (tone, sign, word) = face(law);
        tag!(td).child(signed(tone, sign)).text(word)
    };
    let rows = both_laws(left, right)
        .map(|(one, other)| row(one.name, one.name).child(verdict(one)).child(verdict(other)));
    table("Properties", &["A", "B"], rows.collect())
}

/// Every figure on both sides, and what B has more than A.
pub fn figures(left: &Reading, right: &Reading) -> Tag {
    let rows = both_figures(left, right).map(|(one, other)| {
        let cells = [number(one), number(other), difference(one, other)];
        let cells = cells.map(|cell| tag!(td).text(cell));
        row(one.key, capital(one.label)).children(cells)
    });
    table("Metrics", &["A", "B", "B − A"], rows.collect())
}

/// Parameters, figures and laws of both sides as CSV.
pub fn csv(params: &[Param], left: &Reading, right: &Reading) -> String {
    let mut csv = "kind,name,unit,a,b\n".to_owned();
    let mut row = |cells: [&str; 5]| {
        for (text, end) in cells.into_iter().zip(",,,,\n".chars()) {
            cell(&mut csv, "", text);
            csv.push(end);
        }
    };
    for (param, (one, other)) in params.iter().zip(left.params.iter().zip(right.params.iter())) {
        row(["knob", param.key, param.unit, &param.write(*one), &param.write(*other)]);
    }
    let plain = |figure: &Figure| figure.value.map(decimal::plain).unwrap_or_default();
    for (one, other) in both_figures(left, right) {
        row(["figure", one.key, one.unit, &plain(one), &plain(other)]);
    }
    // Programs read this file, so its words are the released ones.
    let verdict = |law| match face(law).2 {
        "violated" => "broken",
        word => word,
    };
    for (one, other) in both_laws(left, right) {
        row(["law", one.name, "", verdict(one), verdict(other)]);
    }
    csv
}

/// The figures that both sides have.
fn both_figures<'a>(
    left: &'a Reading,
    right: &'a Reading,
) -> impl Iterator<Item = (&'a Figure, &'a Figure)> {
    left.figures
        .iter()
        .filter_map(|one| Some((one, right.figures.iter().find(|it| it.key == one.key)?)))
}

/// The laws that both sides have.
fn both_laws<'a>(
    left: &'a Reading,
    right: &'a Reading,
) -> impl Iterator<Item = (&'a LawRow, &'a LawRow)> {
    left.laws
        .iter()
        .filter_map(|one| Some((one, right.laws.iter().find(|it| it.name == one.name)?)))
        .filter(|(one, other)| one.is_listed || other.is_listed)
}

/// A row that begins with its name.
fn row(key: &'static str, name: impl Value) -> Tag {
    tag!(tr).key(key).child(tag!(th, scope: "row").text(name))
}

fn table(title: &'static str, columns: &[&'static str], rows: Vec<Tag>) -> Tag {
    let corner = tag!(th, scope: "col").child(tag!(span, class: "unseen").text(title));
    let columns = columns.iter().map(|column| tag!(th, scope: "col").key(*column).text(*column));
    let head = tag!(tr).child(corner).children(columns);
    tag!(table, class: "compared")
        .child(tag!(caption).text(title))
        .child(tag!(thead).child(head))
        .child(tag!(tbody).children(rows))
}

fn difference(one: &Figure, other: &Figure) -> String {
    let value = other.value.zip(one.value).map(|(other, one)| other - one);
    let text = number(&Figure { value, ..one.clone() });
    match value {
        Some(0.0) => "=".to_owned(),
        Some(value) if value > 0.0 => format!("+{text}"),
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_has_its_sign() {
        let figure = |value| Figure { key: "k", label: "l", value, unit: "%" };
        let words = |one, other| difference(&figure(one), &figure(other));
        assert_eq!(words(Some(2.0), Some(5.0)), "+3 %");
        assert_eq!(words(Some(5.0), Some(2.0)), "−3 %");
        assert_eq!(words(Some(5.0), Some(5.0)), "=");
        assert_eq!(words(None, Some(2.0)), "–");
    }
}
