//! Links of the toy that ask for as much work as a link can.

use kernel::link;

/// Texts of the greatest length, each with its name. Some are no links.
pub fn longest() -> impl Iterator<Item = (String, String)> {
    let filled = |(head, filler): (&str, &str)| {
        let fillers = filler.repeat((link::LENGTH_MAX - head.len()) / filler.len());
        (format!("{head}{filler}…"), format!("{head}{fillers}"))
    };
    [
        ("", "&"),
        ("", "x=1&"),
        ("v=1&", "x=1&"),
        ("wire=", "%41"),
        ("cues=S", "%41"),
        ("cues=A", "X1"),
        ("cues=A", "_A"),
        ("cues=", "AX1W1_"),
        ("cues=", "9"),
        ("seed=", "f"),
    ]
    .into_iter()
    .map(filled)
}

/// A valid link: tokens without end, then events fired among very many, with answers that have to be
/// tried on a copy.
pub fn busiest() -> String {
    let mints = vec!["Smint%205%20"; 500].join("_");
    let fires = vec!["FX1"; 500].join("_");
    format!("cues={mints}_{fires}&at=99999999999.99999999999999999")
}
