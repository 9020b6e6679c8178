//! The figures of a win, before and after.

use super::session::Session;
use widgets::tag;
use widgets::tag::Tag;

const FIGURES_MAX: usize = 4;

fn figure(label: &str, before: Option<&str>, after: &str) -> Tag {
    let before = before.map(|before| tag!(span).text(format!("{before} → ")));
    tag!(div)
        .child(tag!(dt).text(label.to_owned()))
        .child(tag!(dd).maybe(before).child(tag!(b).text(after.to_owned())))
}

/// At the alert, and at the end.
fn of_incident(session: &Session) -> Option<Vec<Tag>> {
    let (case, ending) = (session.case(), session.ending().filter(|ending| ending.is_won)?);
    let time = case
        .time_to_recover(ending)
        .map(|time| figure("Time to recover", None, &format!("{time} s")));
    let changes = case.before_and_after(ending);
    let changes = changes.iter().map(|each| figure(each.label, Some(&each.before), &each.after));
    Some(time.into_iter().chain(changes).collect())
}

/// Each SLO that the task misses, and the solution's figure under the same seed.
fn of_prevention(session: &Session) -> Option<Vec<Tag>> {
    let (before, after) =
        (session.unfixed.as_ref()?.ending.as_ref()?, session.shown().ending.as_ref()?);
    let missed = before.lines.iter().rev().filter(|line| !line.is_met);
    let figures = missed.filter_map(|line| {
        let own = after.lines.iter().find(|own| own.text == line.text)?;
        Some(figure(&line.label, Some(&line.value), &own.value))
    });
    Some(figures.collect())
}

pub fn draw(session: &Session) -> Tag {
    let figures = of_incident(session).or_else(|| of_prevention(session)).unwrap_or_default();
    tag!(dl, class: "oc-score", hidden: figures.is_empty())
        .children(figures.into_iter().take(FIGURES_MAX))
}
