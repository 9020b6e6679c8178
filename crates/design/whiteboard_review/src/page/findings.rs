//! The report in the column: capacity, findings with their fixes, and scope.

use crate::listing::{Listing, Phase};
use design::Design;
use design_review::{CAVEAT, Change, Finding, Fix, Fixing, Survived};
use whiteboard_editor::manual::{EXPERIMENTS, FINDINGS, Section};
use widgets::tag;
use widgets::tag::Tag;
use yew::{Callback, Html, MouseEvent};

pub fn button_id(finding: &str) -> String {
    format!("review-finding-{}", finding.replace(' ', "-"))
}

fn fold(class: &'static str, summary: String, lines: Vec<String>) -> Tag {
    tag!(details, class: class, hidden: lines.is_empty())
        .child(tag!(summary).text(summary))
        .child(tag!(ul).children(lines.into_iter().map(|line| tag!(li).text(line))))
}

/// The lines below the headline: why the review is incomplete, and the capacity.
pub fn capacity(listing: &Listing, design: &Design) -> Tag {
    let has_guess = design.parts.iter().any(|part| part.is_guess);
    let is_running = listing.phase == Phase::Running;
    let capacity = match listing.report.capacity.as_ref().filter(|_| !listing.is_stale) {
        Some(capacity) => fold("", capacity.summary(), vec![capacity.details()]),
        None => tag!(p, hidden: !is_running).text("Capacity: not measured yet."),
    };
    tag!(div, class: "review-capacity", "data-guesses": has_guess)
        .child(tag!(p, role: "status").maybe(listing.status().filter(|_| !is_running)))
        .children(listing.report.unfinished.iter().filter(|_| !listing.is_stale).map(
            |experiment| {
                tag!(p, class: "review-warning").text(format!("Not finished: {experiment}."))
            },
        ))
        .child(capacity)
}

pub fn scope(listing: &Listing, accepted: Tag) -> Tag {
    let report = &listing.report;
    let so_far = if report.is_done { "" } else { " so far" };
    let rows = report.survived.iter().map(|survived| {
        let [experiment, result] = survived.cells();
        let result = match survived.missed.is_empty() {
            true => tag!(td).text(unbroken(&result)),
            false => tag!(td)
                .text(unbroken(&survived.figure))
                .child(tag!(b).text(unbroken(&survived.misses()))),
        };
        tag!(tr).child(tag!(th, scope: "row").text(unbroken(&experiment))).child(result)
    });
    let heads = tag!(tr).children(Survived::COLUMNS.map(|head| tag!(th, scope: "col").text(head)));
    let is_green = report.is_done
        && report.unfinished.is_empty()
        && report.survived.iter().all(|row| row.missed.is_empty());
    let survived = tag!(details, class: if is_green { "review-survived" } else { "" }, hidden: report.survived.is_empty())
.child(tag!(summary).text(report.survival() + so_far))
.child(tag!(table).child(tag!(thead).child(heads)).child(tag!(tbody).children(rows)));
    tag!(div, class: "review-scope", hidden: listing.is_stale)
        .child(accepted)
        .children(
            report
                .warnings()
                .into_iter()
                .map(|warning| tag!(p, class: "review-warning").text(warning)),
        )
        .child(survived)
        .child(fold(
            "review-untried",
            format!("Not tried: {}", report.not_tried.join(", ")),
            report.not_tried.clone(),
        ))
        .child(tag!(small).text(CAVEAT).text(" ").child(EXPERIMENTS.link()))
}

/// A text in which no line ends between a number and the word after it.
fn unbroken(text: &str) -> String {
    let before = [' '].into_iter().chain(text.chars());
    text.chars()
        .zip(before)
        .map(|(sign, before)| if sign == ' ' && before.is_ascii_digit() { '\u{a0}' } else { sign })
        .collect()
}

/// A real setting, whose code stands between backticks.
fn setting(words: &str) -> Tag {
    let pieces = words.split('`').enumerate().filter(|(_, piece)| !piece.is_empty());
    tag!(p, class: "review-setting").children(pieces.map(|(nth, piece)| {
        if nth % 2 == 1 { tag!(code) } else { tag!(span) }.text(piece.to_owned())
    }))
}

pub struct Rows<'a> {
    pub listing: &'a Listing,
    /// It stands in the open finding, where a phone shows it and the keyboard finds it.
    pub stage: &'a Html,
    pub tools: Option<Html>,
    pub on_toggle: Callback<String>,
    pub on_apply: Callback<MouseEvent>,
}

impl Rows<'_> {
    pub fn draw(&self) -> Tag {
        let rows =
            (1..).zip(self.listing.rows()).map(|(number, finding)| self.row(number, finding));
        tag!(ol, class: "review-findings", "aria-label": "Findings").children(rows)
    }

    fn row(&self, number: u32, finding: &Finding) -> Tag {
        let id = finding.id.clone();
        let is_open = self.listing.open().is_some_and(|open| open.id == id);
        let button = tag!(button, id: button_id(&id), "aria-expanded": is_open.to_string(), disabled: self.listing.is_stale)
            .child(tag!(span, class: "review-number").text(number))
            .child(tag!(b).text(unbroken(&finding.title)))
            .child(tag!(small).text(format!("{} · {}", finding.label, unbroken(&finding.harm))))
            .clicked(self.on_toggle.reform(move |_| id.clone()));
        let body = is_open.then(|| {
            tag!(div, class: "review-body")
                .child(
                    tag!(ul, class: "review-members", hidden: finding.members.is_empty()).children(
                        finding.member_lines().into_iter().map(|line| tag!(li).text(line)),
                    ),
                )
                .child(tag!(p).text(unbroken(&finding.why) + " ").child(FINDINGS.link()))
                .child(fold("", "Other faults that show it".to_owned(), finding.also.clone()))
                .child(self.stage.clone())
                .child(self.fixing(&finding.fix))
                .maybe(self.tools.clone())
        });
        tag!(li, class: "review-finding", "data-open": is_open)
            .key(finding.id.clone())
            .child(button)
            .maybe(body)
    }

    fn fixing(&self, fixing: &Fixing) -> Tag {
        let is_searching = *fixing == Fixing::Searching && self.listing.phase == Phase::Running;
        let section =
            tag!(div, class: "review-fix", "aria-live": "polite", "data-searching": is_searching);
        let words = match fixing {
            Fixing::Found(fix) => return section.children(self.fix(fix)),
            Fixing::NotAsked => "In a task, the fix is yours to find.",
            Fixing::Searching if is_searching => "Looking for a fix…",
            Fixing::Searching => "The review ended before it had a fix.",
            Fixing::NotFound(why) => why,
        };
        section.child(tag!(p, class: "tone-soft").text(words.to_owned()))
    }

    fn fix(&self, fix: &Fix) -> [Tag; 5] {
        let figure = |name: &str, value: String| {
            tag!(div).child(tag!(dt).text(name.to_owned())).child(tag!(dd).text(value))
        };
        let is_first = |nth: usize, key: fn(&Change) -> &'static str| {
            let own = key(&fix.changes[nth]);
            !own.is_empty() && fix.changes[..nth].iter().all(|earlier| key(earlier) != own)
        };
        let changes = fix.changes.iter().enumerate().map(|(nth, change)| {
            let trade_off = is_first(nth, |change| change.trade_off)
                .then(|| tag!(small).text(change.trade_off));
            tag!(li)
                .text(change.edit.clone())
                .children(change.settings.iter().map(|words| setting(words)))
                .maybe(trade_off)
        });
        // In another tab, so that the review stays.
        let labs = fix
            .changes
            .iter()
            .enumerate()
            .filter(|(nth, _)| is_first(*nth, |change| change.lab))
            .map(|(_, change)| {
                tag!(a, href: format!("#/lab/{}", change.lab), target: "_blank", rel: "noopener")
                    .text(format!("Lab: {}", change.pattern))
            });
        let recipes = (0..fix.changes.len())
            .filter(|&nth| is_first(nth, |it| Section::recipe(it.pattern).map_or("", |it| it.0)))
            .filter_map(|nth| Section::recipe(fix.changes[nth].pattern).map(Section::link));
        let (cost, p99) = fix.price();
        [
            tag!(h4).text(format!("Fix: {}", fix.name)),
            tag!(ul).children(changes),
            tag!(dl)
                .child(figure(&fix.measure, format!("{} → {}", fix.before, fix.after)))
                .child(figure("cost a month", cost))
                .child(figure("p99 without a fault", p99))
                .child(figure("errors without a fault", fix.added_errors()))
                .maybe(fix.stall.as_ref().map(|errors| {
                    let (label, value) = errors.figure();
                    tag!(div, class: "tone-wait")
                        .child(tag!(dt).text(format!("It adds {label}")))
                        .child(tag!(dd).text(value))
                })),
            tag!(p, class: "review-warning", hidden: fix.warnings().is_empty())
                .text(fix.warnings().join(" ")),
            tag!(div, class: "review-actions")
                .child(tag!(button, class: "go").text("Apply fix").clicked(self.on_apply.clone()))
                .child(tag!(div).children(labs).children(recipes)),
        ]
    }
}
