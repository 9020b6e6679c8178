//! The report: a page to print, to send as a link, or to save as Markdown.

use super::diagram;
use super::form::{mark, note};
use super::host::Host;
use design::Design;
use design_interview::attempt::{Attempt, clock_time};
use design_interview::problem::Problem;
use design_interview::report::{Comparison, Report, SCOPE, Section};
use design_interview::{loads, task};
use lab_kit::document;
use lab_kit::web::library::persistence;
use lab_kit::web::{clipboard, download};
use std::rc::Rc;
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

/// The key under which a link carries an attempt.
pub const LINK_KEY: &str = "report=";

const AS_RECORDED: &str = "This report came by a link. Steps 4 and 5 and the time are as the sender recorded them. \
                           Nothing was simulated again, and a link can be edited.";

#[derive(PartialEq, Properties)]
pub struct Props {
    pub problem: Rc<Problem>,
    pub attempt: Attempt,
    /// Whether the attempt came by a link.
    pub is_sent: bool,
    pub host: Host,
}

impl Props {
    /// The address of a design as launch day runs it. Format 1 has the budget that the deep dive has granted.
    fn board_address(&self, design: &Design) -> String {
        if self.problem.rubric.is_some() {
            return format!(
                "#/board?design={}",
                document::pack(&loads::share(&self.problem, design).text())
            );
        }
        let mut judged = task::judged(design, &self.problem.design);
        task::raise_budget(&mut judged, self.attempt.extra_budget());
        task::raise_budget(&mut judged, task::balancer_price(design));
        format!("#/lab/{}?design={}&seed=1", design_catalog::LAB, document::pack(&judged.text()))
    }

    /// The link to the report, unless the attempt is too long for one.
    fn link(&self) -> Option<String> {
        let text = Some(self.attempt.for_link().write())
            .filter(|text| text.len() <= document::TEXT_MAX)?;
        Some((self.host.link)(&[&self.problem.key, "?", LINK_KEY, &document::pack(&text)].concat()))
    }
}

#[derive(Default)]
pub struct ReportPage {
    status: &'static str,
    /// The link, once the user has asked for it.
    link: Option<String>,
}

pub enum Msg {
    Copy,
    Copied(bool),
    Save,
}

impl Component for ReportPage {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> ReportPage {
        ReportPage::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        match msg {
            Msg::Copy => {
                self.link = props.link();
                match self.link.clone() {
                    Some(link) => ctx
                        .link()
                        .send_future(async move { Msg::Copied(clipboard::copy(&link).await) }),
                    None => {
                        self.status =
                            "This design is too long for a link. Save the report as Markdown."
                    }
                }
            }
            Msg::Copied(true) => {
                self.status = "The link is copied. It opens this report for reading."
            }
            Msg::Copied(false) => {
                self.status = "This page may not use the clipboard. Copy the link from the field."
            }
            Msg::Save => {
                let mut text = Report::new(&props.problem, &props.attempt)
                    .markdown(props.link().as_deref(), props.host.lab);
                if props.is_sent {
                    text.extend(["\n", AS_RECORDED, "\n"]);
                }
                download::save(
                    &format!("interview-{}.md", props.problem.key),
                    "text/markdown",
                    &text,
                );
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { problem, attempt, is_sent, host } = ctx.props();
        let report = Report::new(problem, attempt);
        let trade_offs = report.trade_offs.iter().map(|choice| {
            tag!(li).child(tag!(b).text([choice.pattern, ": "].concat())).text(choice.words.clone())
        });
        let labs = report.labs.iter().filter_map(|slug| (host.lab)(slug));
        let labs = labs.map(|(title, address)| tag!(li).child(tag!(a, href: address).text(title)));
        let follow_ups = report.follow_ups.iter().map(|follow_up| {
            let lab = (host.lab)(&follow_up.lab)
                .map(|(title, address)| tag!(a, href: address).text(title));
            tag!(li)
                .child(tag!(b).text(follow_up.ask.clone()))
                .child(tag!(span).text([" ", &follow_up.answer, " "].concat()))
                .maybe(lab)
        });
        let titled =
            |title: &'static str, list: Tag| tag!(section).child(tag!(h2).text(title)).child(list);
        tag!(article, class: "mock-report")
            .child(tag!(h1, tabindex: "-1").text(report.title.clone()))
            .child(tag!(p, class: "tone-soft").text(format!("“{}” {}", report.prompt, report.time)))
            .maybe(is_sent.then(|| tag!(p, class: "tone-wait").text(AS_RECORDED)))
            .child(tag!(ul, class: "mock-scores").children(report.sections.iter().map(score)))
            .child(self.tools(ctx, &report))
            .child(
                report
                    .comparison
                    .as_ref()
                    .map_or_else(|| diagram::draw(attempt.final_design(), false), comparison),
            )
            .child(
                tag!(div, class: "mock-columns")
                    .children(report.sections.iter().map(|section| result(section, attempt))),
            )
            .maybe((!report.follow_ups.is_empty()).then(|| {
                titled(
                    "Usual follow-ups, not scored",
                    tag!(ul, class: "mock-columns").children(follow_ups),
                )
            }))
            .maybe((!report.trade_offs.is_empty()).then(|| {
                titled(
                    "Trade-offs to say aloud",
                    tag!(ul, class: "mock-columns").children(trade_offs),
                )
            }))
            .child(titled(
                "Labs to revisit",
                tag!(ul, class: "mock-labs").children(labs).child(
                    tag!(li).child(
                        tag!(a, href: (ctx.props().host.counterpart)(&ctx.props().problem.key))
                            .text("This problem, step by step"),
                    ),
                ),
            ))
            .child(note(SCOPE))
            .into()
    }
}

impl ReportPage {
    fn tools(&self, ctx: &Context<Self>, report: &Report) -> Tag {
        let Props { problem, is_sent, host, .. } = ctx.props();
        let (address, onward) = if *is_sent {
            (problem.key.as_str(), "Try this problem yourself")
        } else {
            ("", "Choose another problem")
        };
        let is_sound = report.comparison.as_ref().is_none_or(|both| both.own.is_some());
        let board = Design::read(ctx.props().attempt.final_design()).ok().filter(|_| is_sound).map(
            |design| {
                let address = ctx.props().board_address(&design);
                tag!(a, class: "button", href: address).text("Open on the whiteboard")
            },
        );
        let buttons = tag!(div, class: "row")
            .child(
                tag!(button, class: "go")
                    .clicked(ctx.link().callback(|_| Msg::Copy))
                    .text("Copy link"),
            )
            .child(tag!(button).on_click(|_| drop(gloo::utils::window().print())).text("Print"))
            .child(
                tag!(button).clicked(ctx.link().callback(|_| Msg::Save)).text("Save as Markdown"),
            )
            .maybe(board)
            .child(tag!(a, class: "button", href: (host.link)(address)).text(onward));
        let field = |link: String| {
            tag!(input, "type": "text", readonly: true, "aria-label": "Link to this report")
                .value(link.into())
        };
        tag!(div, class: "mock-tools")
            .child(buttons)
            .maybe((!is_sent).then(|| html!(<persistence::Warning what="this interview" />)))
            .maybe(self.link.clone().map(field))
            .child(tag!(p, class: "mock-note", role: "status").text(self.status))
    }
}

fn comparison(both: &Comparison) -> Tag {
    let side = |title: &'static str, sheet: &design_size::Sheet| {
        tag!(section)
            .child(tag!(h2).text(title))
            .child(note(["At full size: ", &sheet.price_words()].concat()))
            .child(diagram::of_sheet(sheet))
    };
    let reasons = both.reasons.iter().map(|[name, size, why]| {
        tag!(li)
            .child(tag!(b).text(name.clone()))
            .child(tag!(span, class: "tone-soft").text([" (", size, ") "].concat()))
            .text(why.clone())
    });
    tag!(div, class: "mock-pair")
        .maybe(both.own.as_ref().map(|own| side("Your final design", own)))
        .child(side("The model answer", &both.model))
        .child(
            tag!(section)
                .child(tag!(h2).text("Why the model answer has each component"))
                .child(tag!(ul, class: "mock-columns").children(reasons)),
        )
}

fn score(section: &Section) -> Tag {
    tag!(li).child(note(section.step.name())).child(tag!(b).text(section.result.clone()))
}

fn result(section: &Section, attempt: &Attempt) -> Tag {
    let step = section.step;
    let time = || {
        tag!(small).text(format!(
            " {} of {} min",
            clock_time(attempt.clock.of(step)),
            step.minutes()
        ))
    };
    let findings = section
        .findings
        .iter()
        .map(|(grade, text)| tag!(li).child(mark(*grade)).text(text.clone()));
    tag!(section)
        .child(
            tag!(h2)
                .text(format!("{}. {}: {}", step.number(), step.name(), section.result))
                .maybe((!attempt.clock.was_off).then(time)),
        )
        .child(tag!(ul, class: "mock-findings").children(findings))
        .maybe((!section.note.is_empty()).then(|| note(section.note.clone())))
}
