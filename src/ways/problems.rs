//! The app's side of the design problems: their list, and the loading of a walkthrough's or an interview's page.

use super::lead;
use crate::shell::design_page::{load, with_workers};
use crate::shell::masthead::titled;
use crate::shell::route::Route;
use crate::shell::{browser, double_tap, styles};
use design_catalog::interviews::{LIST, Listed};
use whiteboard_interview::{Host, PAGE, Props, Status, WALKTHROUGH_PAGE};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const INTERVIEW: &str = "Mock interview";
const WALKTHROUGH: &str = "Step by step";

const INTERVIEW_HOST: Host = Host {
    masthead: |tools| titled(Some((INTERVIEW, Route::Interview)), tools),
    adopt_style: styles::adopt,
    guard_double_taps: double_tap::listen,
    link: |address| link(Route::MockInterview, address),
    go: |address| browser::go_to(&Route::MockInterview(address.to_owned()).write()),
    counterpart: |key| link(Route::Walkthrough, key),
    board: |query| Route::Board(query).write(),
    lab: |slug| {
        let card = labs::listed(slug)?.card;
        Some((card.title, crate::share::address(&Route::lab(card.slug))))
    },
};

const WALKTHROUGH_HOST: Host = Host {
    masthead: |tools| titled(Some(("Design problems", Route::Interview)), tools),
    link: |address| link(Route::Walkthrough, address),
    go: |address| browser::go_to(&Route::Walkthrough(address.to_owned()).write()),
    counterpart: |key| link(Route::MockInterview, key),
    ..INTERVIEW_HOST
};

fn link(route: fn(String) -> Route, address: &str) -> String {
    crate::share::address(&if address.is_empty() {
        Route::Interview
    } else {
        route(address.to_owned())
    })
}

/// All problems, each with its two ways and the result of its interview.
pub fn offer() -> Tag {
    let problems: Vec<_> = LIST.iter().map(|problem| (problem, Status::of(problem.key))).collect();
    let interview = |problem: &Listed| Route::MockInterview(problem.key.to_owned()).write();
    let open = problems.iter().find(|(_, status)| {
        status.as_ref().is_some_and(|status| status.is_latest && !status.is_done)
    });
    let resume = open.map(|(problem, _)| {
        tag!(a, class: "button next", href: interview(problem))
            .text(["Continue the mock interview: ", problem.name].concat())
    });
    let item = |(problem, status): &(&Listed, Option<Status>)| {
        let result = |status: &Status| {
            tag!(small, class: if status.is_done { "tone-ok" } else { "tone-wait" })
                .text(status.summary.clone())
        };
        let way = |label: &'static str, href: String| {
            tag!(a, class: "button", href: href, "aria-label": [label, ": ", problem.name].concat())
                .text(label)
        };
        tag!(li)
            .child(tag!(b).text(problem.name))
            .child(tag!(span).text(problem.prompt))
            .maybe(status.as_ref().map(result))
            .child(
                tag!(div)
                    .child(way(
                        "Learn it step by step",
                        Route::Walkthrough(problem.key.to_owned()).write(),
                    ))
                    .child(way(INTERVIEW, interview(problem))),
            )
    };
    let (slug, section) = labs::interview::WORKED_ESTIMATE;
    let estimate = tag!(a, href: Route::lesson(slug, section).write()).text("this worked example");
    let exam = lead(
        "In a mock interview you clarify, estimate and draw the system yourself, in 45 minutes or without the clock. \
         Never estimated a load? Read ",
    );
    tag!(div, class: "interview-offer")
        .child(tag!(h2).text("Design problems"))
        .child(lead(
            "Step by step, you watch a simple design fail, choose a fix, and see it run again.",
        ))
        .child(exam.child(estimate).text(" first."))
        .maybe(resume)
        .child(tag!(ul, "aria-label": "Problems").children(problems.iter().map(item)))
}

fn set_title(kind: &str, address: &str) {
    let problem = LIST.iter().find(|problem| address.split('?').next() == Some(problem.key));
    let name = problem.map(|problem| [": ", problem.name].concat()).unwrap_or_default();
    gloo::utils::document().set_title(&[kind, &name, " · Faultline"].concat());
}

pub fn interview(address: String) -> Html {
    set_title(INTERVIEW, &address);
    browser::window().scroll_to_with_x_and_y(0.0, 0.0);
    with_workers(load(INTERVIEW, &PAGE, Props { address, host: INTERVIEW_HOST }))
}

pub fn walkthrough(address: String) -> Html {
    set_title(WALKTHROUGH, &address);
    load(WALKTHROUGH, &WALKTHROUGH_PAGE, Props { address, host: WALKTHROUGH_HOST })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_choice_of_a_walkthrough_links_a_lab() {
        for problem in LIST {
            let steps = design_catalog::interviews::walkthrough(problem).steps;
            for choice in steps.iter().flat_map(|step| &step.choices) {
                assert!(
                    labs::listed(&choice.lab).is_some(),
                    "{}: there is no lab {}",
                    problem.key,
                    choice.lab
                );
            }
        }
    }
}
