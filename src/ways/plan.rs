//! Eight days before an interview, with what the learner has done of them.

use super::lead;
use crate::gallery::{card, still};
use crate::place::{Step, follow};
use crate::shell::route::Route;
use labs::interview::{DAYS, Day, Problem};
use labs::roles::{self, Role};
use widgets::tag;
use widgets::tag::Tag;

/// The plan below its heading.
pub fn plan() -> Tag {
    let summary = summary(&DAYS.iter().flat_map(Step::all).collect::<Vec<_>>());
    let days = (1..).zip(DAYS).map(|(number, of)| day(number, of));
    tag!(div, class: "plan")
        .child(lead(
            "In each lab, follow the story, and prove a fix in Play. Then \
             answer its interview question aloud. A day ends with a design problem: you draw a system, and a \
             simulation judges it. On the last day you are on call.",
        ))
        .child(summary)
        .children(days)
        .child(afterwards())
}

/// The way on after the plan.
fn afterwards() -> Tag {
    let lab = roles::lab(Role::DesignBoard).map(|lab| lab.card);
    let link = |card: labs::Card| tag!(a, href: Route::lab(card.slug).write()).text(card.title);
    tag!(p)
        .text("Afterwards, rehearse with designs of your own. The lab ")
        .maybe(lab.map(link))
        .text(" runs what you draw, and has more design problems and worked examples.")
}

fn problem(problem: &Problem) -> Tag {
    let step = Step::of(problem);
    tag!(a, class: "card", href: step.address())
        .key(problem.key)
        .child(tag!(div, class: "thumb brief").children(still(&["brief-", problem.key].concat())))
        .child(
            tag!(b).text(
                [
                    if problem.lab == labs::on_call::SLUG { "Outage: " } else { "Design: " },
                    problem.title,
                ]
                .concat(),
            ),
        )
        .child(tag!(span).text(problem.about))
        .maybe(step.is_done().then(|| tag!(small, class: "tone-ok").text("✓ Solved")))
}

/// The first step that is not done, the link to the cards, and how much is done.
fn summary(steps: &[Step]) -> Tag {
    let (done, all) = (steps.iter().filter(|step| step.is_done()).count(), steps.len());
    let next = steps.iter().find(|step| !step.is_done()).map(|step| {
        let call = if done == 0 { "Start: " } else { "Go on: " };
        tag!(a, class: "button", href: step.address())
            .on_click(|_| follow(true))
            .text([call, step.title].concat())
    });
    let bar = tag!(progress, max: all, value: done);
    tag!(div, class: "row summary")
        .maybe(next)
        .child(tag!(a, class: "button", href: Route::Cards.write()).text("All interview cards"))
        .child(
            tag!(label).text(format!("{done} of {all} labs and design problems done")).child(bar),
        )
}

fn day(number: u32, day: &'static Day) -> Tag {
    let is_done = Step::all(day).all(Step::is_done);
    let stories = day.labs.iter().filter_map(|slug| labs::listed(slug)).map(card);
    let cards = stories.chain(day.problems.iter().map(problem));
    let head = tag!(h2)
        .child(tag!(small).text(format!("Day {number} ")))
        .text(day.title)
        .maybe(is_done.then(|| tag!(small, class: "tone-ok").text(" ✓ Done")));
    tag!(section, class: "beside")
        .child(head)
        .children(cards.map(|card| card.on_click(|_| follow(true))))
}
