//! The words and buttons of each act.

use super::session::{Host, Press, Session};
use crate::SLUG;
use crate::address::Act;
use crate::cases::CASES;
use design::Design;
use design_sim::case::{Case, Ending, Move, clock};
use design_sim::goals::{Goal, Line};
use design_sim::system::events::OVERRUN;
use design_sim::verdict::caveats;
use lab_kit::measure::numbers::count;
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, NodeRef};

pub struct Side<'a> {
    pub session: &'a Session,
    pub host: &'a Host,
    pub send: &'a Callback<Press>,
}

fn paragraph(class: Option<&'static str>, text: &str) -> Option<Tag> {
    (!text.is_empty()).then(|| tag!(p, class: class).text(text.to_owned()))
}

pub fn disclaimer(case: &Case) -> Option<Tag> {
    (!case.after.is_empty()).then(|| {
        tag!(p, class: "empty")
            .text(format!("A model after {}. Its sizes and times are invented.", case.after))
    })
}

/// The real outage, its source, and what the model leaves out.
pub fn account(case: &Case) -> Tag {
    let source =
        tag!(a, href: case.source.clone(), rel: "noreferrer").text("Read the real postmortem");
    tag!(section, hidden: case.account.is_empty() && case.source.is_empty())
        .child(tag!(h2).text("The real outage"))
        .maybe(paragraph(None, &case.account))
        .maybe((!case.source.is_empty()).then(|| tag!(p).child(source)))
        .maybe(paragraph(Some("empty"), &case.leaves_out))
}

fn outcome(ending: &Ending) -> String {
    let recovery = ending.well_at.map_or("Requests still fail at the end".to_owned(), |at| {
        format!("Recovered at {}", clock(at))
    });
    let harms = [
        (ending.failed, "Failed requests"),
        (ending.harm.duplicates, "Requests that took effect twice or more"),
        (ending.unwritten, "Writes left undone"),
    ];
    harms
        .iter()
        .filter(|it| it.0 > 0)
        .fold(recovery, |all, it| format!("{all}. {}:\u{a0}{}", it.1, count(it.0)))
        + "."
}

fn played(case: &Case, moves: &[Move]) -> String {
    Vec::from_iter(
        moves.iter().map(|it| format!("{}\u{a0}{}.", clock(it.at), case.button(it.action))),
    )
    .join(" ")
}

impl Side<'_> {
    fn button(&self, class: &'static str, name: &'static str, press: Press) -> Tag {
        tag!(button, class: class).text(name).clicked(self.send.reform(move |_| press.clone()))
    }

    pub fn head(&self, heading: &NodeRef) -> Tag {
        let (session, case) = (self.session, self.session.case());
        let (tone, title, about) = match (session.address.act, &session.playback.ending) {
            (Act::Stop, Some(_)) if session.playback.shift.is_overrun() => {
                ("tone-lost", "The run stopped early", format!("It is too large: {OVERRUN}."))
            }
            (Act::Stop, Some(it)) if it.is_won => {
                ("tone-ok", "✓ The incident is mitigated", outcome(it))
            }
            (Act::Stop, Some(it)) => ("tone-lost", "✕ The incident missed its SLOs", outcome(it)),
            (Act::Review, _) => ("", "Postmortem", String::new()),
            _ => {
                let design = &session.shown().shift.model.design;
                (
                    "",
                    if design.title.is_empty() { "An outage" } else { &design.title },
                    design.about.clone(),
                )
            }
        };
        let place = session.address.shipped.and_then(|it| {
            (self.host.place)(it.key, &self.send.reform(|()| Press::Notice(String::new())))
        });
        let onwards =
            (session.address.act == Act::Stop && session.playback.ending.is_some()).then(|| {
                tag!(div, class: "row")
                    .child(self.button("go", "See the postmortem", Press::Act(Act::Review)))
                    .child(self.button("", "Try again", Press::Again))
            });
        // On a phone, board, charts and actions fill the second screen.
        let to_actions = (session.address.act == Act::Stop).then(|| {
            tag!(button, class: "go oc-down").text("Take the call").on_click(|_| {
                if let Ok(Some(board)) = gloo::utils::document().query_selector(".oc-board") {
                    board.scroll_into_view();
                }
            })
        });
        tag!(div, class: "oc-head")
            .maybe(place)
            .child(
                tag!(h1, class: tone, tabindex: "-1")
                    .node_ref(heading.clone())
                    .text(title.to_owned()),
            )
            .maybe(paragraph(None, &about))
            .child(
                tag!(p, class: "error", role: "alert", hidden: session.warning.is_empty())
                    .text(session.warning.clone()),
            )
            .maybe(onwards.or(to_actions))
            .maybe(disclaimer(case))
            .child(tag!(p, class: "oc-notice", role: "status").text(session.notice.clone()))
    }

    pub fn body(&self) -> Tag {
        let body = tag!(div, class: "oc-body");
        match self.session.address.act {
            Act::Stop => self.stop(body),
            Act::Review => self.review(body),
            Act::Prevent => self.prevent(body),
        }
    }

    fn goals(&self) -> Tag {
        let shown = self.session.shown();
        let (is_over, ending) =
            (shown.ending.is_some(), shown.ending.clone().unwrap_or_else(|| shown.shift.ending()));
        let deadline =
            self.session.case().deadline().filter(|_| self.session.address.act == Act::Stop);
        let row = |line: &Line| {
            let (text, value) = match deadline.filter(|_| line.goal == Goal::Recovers) {
                // A job that waits is not lost yet, so that count comes at the end.
                None if line.goal == Goal::Lost && line.bound == 0.0 => (
                    "Every write is done in the end".to_owned(),
                    if is_over || !line.is_met {
                        format!("{} undone", line.value)
                    } else {
                        String::new()
                    },
                ),
                None if line.goal == Goal::Duplicates && line.bound > 0.0 => (
                    format!("At most {} requests take effect twice", count(line.bound as u64)),
                    line.value.clone(),
                ),
                None => (line.label.clone(), line.value.clone()),
                Some(deadline) => (
                    format!("Availability ≥ 99 % by {}", clock(deadline)),
                    match (ending.well_at, deadline.checked_sub(shown.second())) {
                        (Some(at @ 1..), _) => format!("since {}", clock(at)),
                        (_, Some(left)) => format!("{} left", clock(left)),
                        (Some(_), None) => "never down".to_owned(),
                        (None, None) if is_over => "never".to_owned(),
                        (None, None) => "not yet".to_owned(),
                    },
                ),
            };
            let (tone, sign, state) = match (line.is_met, is_over) {
                (false, _) => ("tone-lost", "✕", ", missed"),
                (true, true) => ("tone-ok", "✓", ", met"),
                (true, false) => ("", "○", ", open"),
            };
            tag!(li, class: tone)
                .child(tag!(span, "aria-hidden": "true").text(sign))
                .child(tag!(span).text(text))
                .child(tag!(b).text(value))
                .child(tag!(span, class: "unseen").text(state))
        };
        tag!(ul, class: "oc-goals", "aria-label": "SLOs")
            .children(ending.lines.iter().rev().map(row))
    }

    fn action(&self, action: u8) -> Tag {
        let (session, case) = (self.session, self.session.case());
        let (duration, now) = (case.duration(action), session.address.at);
        let left = session.under_way().filter(|it| it.0.action == action).map(|it| it.1);
        let mut own = session.address.moves.iter().filter(|it| it.action == action);
        let note = match (left, own.clone().rfind(|it| it.at < now).or(own.next())) {
            (Some(left), _) => format!("{left} s to go"),
            (_, Some(done)) if done.at < now => format!("done at {}", clock(done.at + duration)),
            (_, Some(later)) => format!("comes at {}", clock(later.at)),
            _ => format!("takes {duration} s"),
        };
        tag!(button, "aria-disabled": (!session.can_act()).then_some("true"),
            style: left.map(|it| format!("--done:{}%", 100 - 100 * it / duration)))
        .child(tag!(b).text(case.button(action).to_owned()))
        .text(" ")
        .child(tag!(span).text(note))
        .clicked(self.send.reform(move |_| Press::Do(action)))
    }

    fn stop(&self, body: Tag) -> Tag {
        let (session, case) = (self.session, self.session.case());
        let advice = match session.address.at {
            _ if session.playback.is_at_end() => "Drag the time back to act differently.",
            at if at < case.alert => "The alert has not come yet.",
            _ if session.is_playing || session.under_way().is_some() => {
                "You do one thing at a time."
            }
            _ => "You do one thing at a time. The clock stands until you act or press Play.",
        };
        let hint = paragraph(None, &case.hint)
            .map(|it| tag!(details).child(tag!(summary).text("Hint")).child(it));
        body.child(self.goals())
            .child(
                tag!(section, class: "oc-actions")
                    .child(tag!(h2).text("What do you do?"))
                    .children((0..case.buttons.len() as u8).map(|it| self.action(it)))
                    .child(tag!(p, class: "empty").text(advice)),
            )
            .maybe(hint)
            .child(
                tag!(p, class: "empty", hidden: session.address.moves.is_empty())
                    .child(self.button("plain", "Start again", Press::Again)),
            )
    }

    fn review(&self, body: Tag) -> Tag {
        let (case, review) = (self.session.case(), self.session.review.as_ref());
        let pending = || "Simulating…".to_owned();
        let run = |nth: usize, tone: &'static str, name: &'static str| {
            tag!(section).child(tag!(h2, class: tone).text(name)).child(tag!(p).text(
                review.and_then(|it| it.compared()).map_or_else(pending, |it| outcome(&it[nth])),
            ))
        };
        let moves = self.session.address.moves.iter().enumerate().map(|(nth, it)| {
            tag!(li)
                .child(tag!(b).text(played(case, &[*it])))
                .text(" ")
                .text(review.and_then(|it| it.effect(nth)).unwrap_or_else(pending))
        });
        let operators = (!case.operators.is_empty()).then(|| {
            run(2, "tone-lock", "The operators’ steps, in this model")
                .child(tag!(p, class: "empty").text(played(case, &case.operators)))
        });
        let labs = Vec::from_iter(case.labs.iter().filter_map(|it| (self.host.lab_link)(it)));
        let onwards = tag!(div, class: "row oc-onwards")
            .maybe(
                case.prevention
                    .is_some()
                    .then(|| self.button("go", "Prevent it", Press::Act(Act::Prevent))),
            )
            .maybe((!case.solution.is_empty()).then(|| {
                self.button("", "Watch a mitigation", Press::Watch(case.solution.clone()))
            }));
        let own = (!self.session.address.moves.is_empty()).then(|| {
            run(0, "", "Your response").child(tag!(ul, class: "oc-effects").children(moves))
        });
        body.maybe(own)
            .child(run(1, "tone-lost", "With no action"))
            .maybe(operators)
            .child(account(case))
            .child(
                tag!(details)
                    .child(tag!(summary).text("What the model leaves out"))
                    .children(caveats(&case.model.design).into_iter().map(|it| tag!(p).text(it))),
            )
            .child(
                tag!(section, hidden: labs.is_empty())
                    .child(tag!(h2).text("The labs on its mechanism"))
                    .child(tag!(ul).children(labs.into_iter().map(|it| tag!(li).child(it)))),
            )
            .child(onwards)
    }

    fn prevent(&self, body: Tag) -> Tag {
        let shipped = self.session.address.shipped;
        let open = |class: &'static str, name: String, solution: Option<&'static str>| {
            let address = self
                .session
                .address
                .write(self.session.playback.fingerprint(self.session.address.at));
            let (task, open, on_failure) = (
                self.session.shown().shift.model.text.clone(),
                self.host.open_task,
                self.send.reform(Press::Notice),
            );
            tag!(button, class: class).text(name).on_click(move |_| {
                on_failure.emit("Opening the whiteboard…".to_owned());
                open(&address, &task, solution, on_failure.clone());
            })
        };
        let solution = |text| {
            let Design { title, about, .. } = Design::read(text).unwrap_or_default();
            tag!(div)
                .child(tag!(p).child(open("plain", title, Some(text))))
                .maybe(paragraph(Some("empty"), &about))
        };
        let next = shipped.and_then(|own| CASES.iter().skip_while(|it| it.key != own.key).nth(1));
        body.child(tag!(section).child(tag!(h2).text("The design as it is")).child(self.goals()))
            .child(open("go", "Fix it on the whiteboard".to_owned(), None))
            .maybe(shipped.map(|it| {
                tag!(details)
                    .child(tag!(summary).text("Two solutions"))
                    .children(it.solutions.map(solution))
            }))
            .child(tag!(p).child(match next {
                Some(next) => {
                    tag!(a, href: format!("#/lab/{SLUG}/{}", next.key)).text("The next outage")
                }
                None => tag!(a, href: format!("#/lab/{SLUG}")).text("All outages"),
            }))
    }
}
