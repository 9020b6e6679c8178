//! The laws of a lab, each with a verdict and the reason for a no.

use crate::session::{LawRow, Msg};
use crate::terms::Explainer;
use crate::ui::hear::on_click;
use kernel::{Kind, Verdict};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The list of laws; what must be seen at least once, so that they are not empty, folded under it.
pub fn laws(laws: &[LawRow], on: &Callback<Msg>) -> Html {
    let title = title(laws);
    let listed = laws.iter().filter(|law| law.is_listed);
    let (hopes, laws): (Vec<_>, Vec<_>) = listed.partition(|law| law.kind == Kind::Sometimes);
    let seen = hopes.iter().filter(|law| matches!(law.verdict, Verdict::Seen(_))).count();
    let terms = Explainer::of_lab();
    let list = |laws: Vec<&LawRow>| {
        tag!(ul, class: "laws").children(laws.into_iter().map(|law| row(law, on, &terms)))
    };
    let summary =
        tag!(summary, title: "A property is only tested where something could violate it")
            .text(format!("Coverage: {seen} of {} situations", hopes.len()));
    let folded = tag!(details, class: "more", hidden: hopes.is_empty()).child(summary);
    tag!(section, class: "panel", "aria-labelledby": "laws-title")
        .child(Explainer::of_page().text(tag!(h2, id: "laws-title"), title))
        .child(list(laws))
        .child(legend())
        .child(folded.child(list(hopes)))
        .into()
}

/// The listed laws that are no mere situations.
fn properties(laws: &[LawRow]) -> impl Iterator<Item = &LawRow> {
    laws.iter().filter(|law| law.is_listed && law.kind != Kind::Sometimes)
}

/// What the properties are called.
pub fn title(laws: &[LawRow]) -> &'static str {
    match properties(laws).filter(|law| law.kind == Kind::Always).count() {
        0 => "Liveness properties",
        invariants if invariants == properties(laws).count() => "Invariants",
        _ => "Invariants and liveness",
    }
}

/// How they stand, in a few words, and whether one is violated.
pub fn overall_verdict(laws: &[LawRow]) -> (Tag, bool) {
    let count = |wanted: Face| properties(laws).filter(|law| face(law) == wanted).count();
    let (tone, words) =
        match (count(BROKEN), count(WARNING), count(HOLDS), properties(laws).count()) {
            (broken @ 1.., ..) => (BROKEN.0, format!("✕ {broken} violated")),
            (_, 1.., ..) => (WARNING.0, "! warning".to_owned()),
            (_, _, 0, _) => (UNTESTED.0, UNTESTED.2.to_owned()),
            // The others are not tested yet, which “3 of 7” would make look like failures.
            (_, _, held, all) if held < all => (HOLDS.0, "✓ none violated".to_owned()),
            _ => (HOLDS.0, "✓ all hold".to_owned()),
        };
    (tag!(small, class: tone).text(words), count(BROKEN) > 0)
}

fn row(law: &LawRow, on: &Callback<Msg>, terms: &Explainer) -> Tag {
    let (tone, sign, word) = face(law);
    let said = terms
        .text(tag!(span), &law.text)
        .child(match face(law) == UNTESTED {
            true => tag!(span).text(" ").child(tag!(span, class: "untested").text(word)),
            false => tag!(span, class: "unseen").text([": ", word].concat()),
        })
        .child(match &law.warning {
            Some(warning) => tag!(small).child(tag!(b, class: "tone-wait").text(warning.clone())),
            None => reason(&law.verdict, on, terms),
        });
    tag!(li).key(law.name).child(signed(tone, sign)).child(said)
}

/// The sign of a verdict, in its colour.
pub fn signed(tone: &str, sign: &'static str) -> Tag {
    tag!(span, class: ["sign ", tone].concat(), "aria-hidden": "true").text(sign)
}

/// Class, sign and word of a verdict.
type Face = (&'static str, &'static str, &'static str);

const UNTESTED: Face = ("tone-soft", "○", "not tested yet");
const HOLDS: Face = ("tone-ok", "✓", "holds so far");
const WAITING: Face = ("tone-wait", "◷", "cannot be judged now");
const WARNING: Face = ("tone-wait", "!", "warning");
const BROKEN: Face = ("tone-lost", "✕", "violated");

/// Class, sign and word of a law's verdict.
pub fn face(law: &LawRow) -> Face {
    match (&law.verdict, law.kind) {
        _ if law.warning.is_some() => WARNING,
        (Verdict::Holds, _) if !law.is_tested => UNTESTED,
        (Verdict::Holds, _) => HOLDS,
        (Verdict::Seen(_), _) => ("tone-ok", "✓", "seen"),
        (Verdict::NotYet, Kind::Sometimes) => ("tone-soft", "○", "not seen yet"),
        (Verdict::NotYet, _) => ("tone-soft", "○", "not judged yet"),
        (Verdict::Waiting(_), _) => WAITING,
        (Verdict::Broken(_), _) => BROKEN,
    }
}

/// What the signs beside the laws mean. Those of untested laws and of situations have their words beside them.
fn legend() -> Tag {
    let entry = |(tone, sign, word): Face| tag!(li).key(word).child(signed(tone, sign)).text(word);
    tag!(ul, class: "legend").children([HOLDS, WAITING, BROKEN].map(entry))
}

/// Why a law does not hold, or where it was seen.
fn reason(verdict: &Verdict, on: &Callback<Msg>, terms: &Explainer) -> Tag {
    let place = |step: u64| {
        tag!(button, class: "place", title: "Go to this step")
            .clicked(on_click(on, Msg::SeekStep(step)))
            .text(format!("step {step}"))
    };
    let reason = tag!(small, hidden: *verdict == Verdict::Holds);
    match verdict {
        Verdict::Holds => reason,
        Verdict::NotYet => reason.text("not seen yet"),
        Verdict::Seen(step) => reason.text("seen at ").child(place(*step)),
        Verdict::Waiting(why) => terms.text(reason, why),
        Verdict::Broken(breach) => {
            terms.text(reason.child(place(breach.step)).text(": "), &breach.why)
        }
    }
}
