//! The plan for an interview goes along: a lab or design problem of it says where it stands, and what comes next.

use crate::shell::browser;
use crate::shell::progress::{self, Progress};
use crate::shell::route::{Route, TASK};
use labs::interview::{DAYS, Day, Problem};
use widgets::tag;
use widgets::tag::Tag;
use yew::Callback;

/// The browser keeps something under this key from a press in the plan on, until the learner leaves the plan.
const KEY: &str = "faultline.plan";

/// Whether the learner follows the plan.
pub fn is_followed() -> bool {
    browser::stored(KEY).is_some()
}

/// Notes that the learner follows the plan, or has left it.
pub fn follow(is_followed: bool) {
    browser::store(KEY, is_followed.then_some("interview"));
}

/// A lab or a design problem of the plan.
#[derive(Clone, Copy)]
pub struct Step {
    pub title: &'static str,
    pub lab: &'static str,
    /// The key of the challenge, where it is a design problem.
    pub problem: Option<&'static str>,
}

impl Step {
    /// Those of a day, in their order.
    pub fn all(day: &'static Day) -> impl Iterator<Item = Step> {
        let stories = day.labs.iter().filter_map(|&lab| {
            Some(Step { title: labs::listed(lab)?.card.title, lab, problem: None })
        });
        stories.chain(day.problems.iter().map(Step::of))
    }

    pub fn of(problem: &Problem) -> Step {
        Step { title: problem.title, lab: problem.lab, problem: Some(problem.key) }
    }

    pub fn address(self) -> String {
        if let (labs::on_call::SLUG, Some(case)) = (self.lab, self.problem) {
            return Route::OnCall(["/", case].concat()).write();
        }
        Route::lab(self.lab)
            .guided(self.problem.map(|key| [TASK, key].concat()).unwrap_or_default())
            .write()
    }

    pub fn is_done(self) -> bool {
        let progress = Progress::of(self.lab);
        self.problem
            .map_or(progress.is_complete(), |key| progress.has(&[progress::TASK, key].concat()))
    }
}

/// Where a step stands in the plan.
pub struct Place {
    /// “Day 1, 2 of 3”.
    words: String,
    next: Option<Step>,
}

impl Place {
    /// The place of a lab or of its task, while the learner follows the plan.
    pub fn of(lab: &str, task: Option<&str>) -> Option<Place> {
        is_followed().then(|| Place::find(lab, task))?
    }

    fn find(lab: &str, task: Option<&str>) -> Option<Place> {
        let mut steps = DAYS
            .iter()
            .enumerate()
            .flat_map(|(day, of)| Step::all(of).enumerate().map(move |it| (day, it)));
        let (day, (nth, _)) = steps
            .find(|(_, (_, it))| it.lab == lab && (it.problem.is_none() || it.problem == task))?;
        let words = format!("Day {}, {} of {}", day + 1, nth + 1, Step::all(&DAYS[day]).count());
        Some(Place { words, next: steps.next().map(|(_, (_, step))| step) })
    }

    /// The line above a lab's side. `on_leave` hears that the learner has left the plan.
    pub fn line(&self, on_leave: &Callback<()>) -> Tag {
        let plan = tag!(a, href: Route::Interview.write()).text(self.words.clone());
        let leave =
            tag!(button, class: "plain", "aria-label": "Leave the plan", title: "Leave the plan");
        tag!(nav, class: "plan-place", "aria-label": "Interview plan")
            .child(tag!(span).child(plan).text(". ").child(self.link(None)))
            .child(leave.clicked(on_leave.reform(|_| follow(false))).text("✕"))
    }

    /// The way on from a step that is done.
    pub fn onwards(&self) -> Tag {
        self.link(Some("button next-lab"))
    }

    fn link(&self, class: Option<&'static str>) -> Tag {
        let (href, title) = self
            .next
            .map_or((Route::Cards.write(), "All interview cards"), |it| (it.address(), it.title));
        tag!(a, class: class, href: href).text(["Next: ", title].concat())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_step_leads_to_the_one_after_it() {
        let steps: Vec<_> = DAYS.iter().flat_map(Step::all).collect();
        for (nth, step) in steps.iter().enumerate() {
            let next = Place::find(step.lab, step.problem).unwrap().next;
            assert_eq!(next.map(Step::address), steps.get(nth + 1).map(|it| it.address()));
        }
        assert_eq!(Place::find(steps[1].lab, Some("a-challenge")).unwrap().words, "Day 1, 2 of 3");
        assert!(
            Place::find(steps[2].lab, None).is_none(),
            "the lab of the briefs is no step itself"
        );
    }
}
