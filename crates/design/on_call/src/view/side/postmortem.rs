//! The side of the second act.

use super::{Side, outcome, paragraph};
use crate::address::Act;
use crate::view::session::Press;
use design_sim::case::review::Review;
use design_sim::case::{Case, clock};
use design_sim::verdict::caveats;
use widgets::tag;
use widgets::tag::Tag;

fn section(tone: &'static str, name: &'static str) -> Tag {
    tag!(section).child(tag!(h2, class: tone).text(name))
}

/// Real people get no figures and no verdict from a model's times.
fn operators(case: &Case) -> Option<Tag> {
    let steps = Vec::from_iter(case.operators.iter().map(|step| case.button(step.action)));
    let note = "The times are invented, so their curve does not rate their work.";
    (!steps.is_empty()).then(|| {
        section("tone-lock", "The operators’ steps, in this model")
            .child(tag!(p).text(steps.join(". ") + "."))
            .maybe(paragraph(Some("empty"), note).filter(|_| !case.after.is_empty()))
    })
}

/// The real outage, its source, and what the model leaves out.
pub fn account(case: &Case) -> Option<Tag> {
    let source =
        tag!(a, href: case.source.clone(), rel: "noreferrer").text("Read the real postmortem");
    (!case.account.is_empty() || !case.source.is_empty()).then(|| {
        section("", "The real outage")
            .maybe(paragraph(None, &case.account))
            .maybe((!case.source.is_empty()).then(|| tag!(p).child(source)))
            .maybe(paragraph(Some("empty"), &case.leaves_out))
    })
}

impl Side<'_> {
    pub(super) fn postmortem(&self) -> Tag {
        let (case, review, moves) =
            (self.session.case(), self.session.review.as_ref(), &self.session.address.moves);
        let pending = || "Simulating…".to_owned();
        let run = |nth: usize, tone, name| {
            let words = review.and_then(Review::compared).map(|endings| outcome(&endings[nth]));
            section(tone, name).child(tag!(p).text(words.unwrap_or_else(pending)))
        };
        let effects = moves.iter().enumerate().map(|(nth, made)| {
            tag!(li)
                .child(tag!(b).text(format!(
                    "{}\u{a0}{}.",
                    clock(made.at),
                    case.button(made.action)
                )))
                .text(" ")
                .text(review.and_then(|review| review.effect(nth)).unwrap_or_else(pending))
        });
        let name = if self.session.is_own { "Your response" } else { "This response" };
        let response = (!moves.is_empty())
            .then(|| run(0, "", name).child(tag!(ul, class: "oc-effects").children(effects)));
        let labs = Vec::from_iter(
            case.labs.iter().filter_map(|slug| Some(tag!(li).child((self.host.lab_link)(slug)?))),
        );
        let caveats = tag!(details)
            .child(tag!(summary).text("What the model leaves out"))
            .children(caveats(&case.model.design).into_iter().map(|caveat| tag!(p).text(caveat)));
        let onwards = tag!(div, class: "row oc-onwards")
            .child(match case.prevention {
                Some(_) => self.button("go", "Prevent it", Press::Act(Act::Prevent)),
                None => self.next_case(),
            })
            .maybe((!case.solution.is_empty()).then(|| {
                self.button("", "Watch a mitigation", Press::Watch(case.solution.clone()))
            }));
        let body =
            tag!(div, class: "oc-body")
                .maybe(response)
                .child(run(1, "tone-lost", "With no action"))
                .maybe(operators(case))
                .maybe(account(case))
                .child(caveats)
                .maybe((!labs.is_empty()).then(|| {
                    section("", "The labs on its mechanism").child(tag!(ul).children(labs))
                }))
                .child(onwards);
        self.column("postmortem", self.head("", "Postmortem").maybe(self.pattern()), body)
    }
}
