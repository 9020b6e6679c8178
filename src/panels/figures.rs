//! Numbers read off the state.

use crate::ui::words::{capital, thousands};
use kernel::Figure;
use kernel::decimal::significant;
use widgets::tag;
use yew::prelude::*;

/// The significant digits of a number.
const DIGITS: u32 = 4;

/// A list of numbers, each with its name and unit.
pub fn figures(figures: &[Figure]) -> Html {
    let rows = figures.iter().map(|figure| {
        tag!(div)
            .key(figure.key)
            .child(tag!(dt).text(capital(figure.label)))
            .child(tag!(dd).text(number(figure)))
    });
    tag!(section, class: "panel", "aria-labelledby": "figures-title", hidden: figures.is_empty())
        .child(tag!(h2, id: "figures-title").text("Metrics"))
        .child(tag!(dl, class: "figures").children(rows))
        .into()
}

/// A number in at most four significant digits, whole numbers in full.
pub fn number(figure: &Figure) -> String {
    figure.value.map_or_else(|| "–".to_owned(), |value| amount(value, figure.unit))
}

/// A number with its unit, where it has one. A percentage below 100 is not rounded up to it.
pub fn amount(value: f64, unit: &str) -> String {
    let is_part = unit == "%" && value < 100.0;
    in_digits(if is_part { value.min(99.99) } else { value }, unit, DIGITS)
}

/// An estimate and its 95 % interval, as "3.210 ms" and "(95 %: 3.100 to 3.300)". Both have enough digits to tell
/// the ends apart.
pub fn estimate(value: f64, unit: &str, (low, high): (f64, f64)) -> [String; 2] {
    let differ = |digits: &u32| significant(low, *digits) != significant(high, *digits);
    let digits = (DIGITS..16).find(differ).unwrap_or(DIGITS);
    let [low, high] = [low, high].map(|end| in_digits(end, "", digits));
    [in_digits(value, unit, digits), format!("(95 %: {low} to {high})")]
}

fn in_digits(value: f64, unit: &str, digits: u32) -> String {
    let number = thousands(&significant(value, digits)).replace('-', "−");
    [&number, " ", unit].concat().trim_end().to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_short_and_has_its_unit() {
        let figure = |value, unit| Figure { key: "k", label: "l", value, unit };
        assert_eq!(number(&figure(Some(10_000.0), "")), "10,000");
        assert_eq!(number(&figure(Some(4.9536), "%")), "4.954 %");
        assert_eq!([99.999, 100.0].map(|it| amount(it, "%")), ["99.99 %", "100 %"]);
        assert_eq!(number(&figure(Some(123.456), "ms")), "123.5 ms");
        assert_eq!(number(&figure(Some(-0.5), "")), "−0.5000");
        assert_eq!(number(&figure(None, "%")), "–");
    }

    #[test]
    fn a_narrow_interval_gets_the_digits_that_tell_its_ends_apart() {
        assert_eq!(estimate(3.2, "ms", (3.1, 3.3)), ["3.200 ms", "(95 %: 3.100 to 3.300)"]);
        let narrow = estimate(99.982, "%", (99.981, 99.983));
        assert_eq!(narrow, ["99.982 %", "(95 %: 99.981 to 99.983)"]);
        let large = estimate(12_000.2, "", (12_000.1, 12_000.3));
        assert_eq!(large, ["12,000.2", "(95 %: 12,000.1 to 12,000.3)"]);
    }
}
