//! The state of the tab: the review under way, and what each press does to it.

use super::diagram::Marks;
use super::findings::{self, Rows};
use super::pool::Pool;
use super::stage::Stage;
use crate::listing::{Listing, Phase};
use design::Design;
use design_review::{Playback, Review, Scope};
use kernel::Tone;
use lab_kit::document;
use lab_kit::web::download;
use lab_kit::web::real::Hire;
use std::cell::RefCell;
use std::rc::Rc;
use whiteboard_editor::files;
use whiteboard_editor::focus;
use whiteboard_editor::hub::{Hub, ToEditor};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const HEADLINE: &str = "review-headline";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub design: Rc<Design>,
    pub text: Rc<str>,
    /// A graded task gets no fixes.
    pub is_graded: bool,
    pub is_shown: bool,
    /// The number of times that the user has asked for a review.
    pub requests: u32,
    /// The number of times that the user has asked for the report as a file.
    pub exports: u32,
    pub rules: Rules,
    /// The parts of the page's query that belong to the review, joined by `&`.
    pub address: String,
    /// Takes the new parts, and whether they make an entry in the history.
    pub on_address: Callback<(String, bool)>,
}

/// Finds the design problem that a design names. A page has one such function.
#[derive(Clone, Copy)]
pub struct Rules(pub fn(&Design) -> Option<Design>);

impl PartialEq for Rules {
    fn eq(&self, _: &Rules) -> bool {
        true
    }
}

#[derive(Default)]
pub struct Panel {
    pool: Option<Rc<RefCell<Pool<Review>>>>,
    /// The text that the listing is about.
    reviewed: Rc<str>,
    listing: Listing,
    /// The name of the latest fix, and the text that it has made.
    applied: Option<(String, Rc<str>)>,
    /// The id of what gets the focus after the next drawing.
    focus: Option<String>,
}

pub enum Msg {
    News(Result<(), String>),
    Begin,
    Cancel,
    Toggle(String),
    Apply,
    Undo,
    Export,
}

impl Component for Panel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Panel {
        let mut panel = Panel::default();
        panel.begin(ctx);
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        self.listing.is_stale = props.text != self.reviewed;
        let has_stopped = !matches!(self.listing.phase, Phase::Running | Phase::Done);
        // In this tab, only a fix, an undo or a link changes the design.
        let is_wanted = props.requests != old.requests || props.is_shown && props.text != old.text;
        if props.is_graded != old.is_graded {
            *self = Component::create(ctx);
        } else if is_wanted && (self.listing.is_stale || has_stopped) {
            self.begin(ctx);
        } else if is_wanted {
            self.focus = Some(HEADLINE.to_owned());
        } else if self.listing.is_stale {
            self.stop(Phase::Cancelled);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let to_editor = |message| {
            Hub::of(ctx).editor.listener().expect("the column draws the editor").emit(message)
        };
        match msg {
            Msg::News(Ok(())) => return self.read(),
            Msg::News(Err(why)) => self.stop(Phase::Failed(worker_failure(&why))),
            Msg::Begin => self.begin(ctx),
            Msg::Cancel => self.stop(Phase::Cancelled),
            Msg::Toggle(id) => {
                self.listing.toggle(&id);
                self.pool.iter().for_each(|pool| pool.borrow_mut().workload.prefer(&id));
                self.focus = Some(findings::button_id(&id));
            }
            Msg::Apply => {
                if let Some(fix) = self.listing.open().and_then(|finding| finding.fix.found()) {
                    let text = Rc::<str>::from(&*fix.design);
                    self.applied = Some((fix.name.clone(), text.clone()));
                    to_editor(ToEditor::Replace(text));
                }
            }
            Msg::Undo => to_editor(ToEditor::Undo),
            Msg::Export => self.export(&ctx.props().design),
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (props, listing, link) = (ctx.props(), &self.listing, ctx.link());
        if !props.is_shown {
            return tag!(div, hidden: true).into();
        }
        let on_toggle = link.callback(Msg::Toggle);
        let pinned = listing.rows().into_iter().filter(|_| !listing.is_stale);
        let (findings, open) = (Rc::<[_]>::from_iter(pinned.cloned()), listing.open());
        let caption = if open.is_none() && !findings.is_empty() {
            "Press a finding to watch it happen."
        } else {
            ""
        };
        let (replay, fixed) = open.map(|finding| finding.replays()).unzip();
        let marks = Marks::Findings {
            findings,
            open: open.map(|finding| finding.id.clone()),
            on_toggle: on_toggle.clone(),
        };
        let stage = html! {
            <Stage text={props.text.clone()} replay={replay.map(Rc::new)} fixed={fixed.flatten().map(Rc::new)}
                has_switch={!props.is_graded} {marks} {caption} />
        };
        let rows =
            Rows { listing, stage: &stage, on_toggle, on_apply: link.callback(|_| Msg::Apply) };
        let (headline, tone) = listing.headline();
        let tone = match tone {
            Tone::Ok => Some("tone-ok"),
            Tone::Lost => Some("tone-lost"),
            _ => None,
        };
        let applied =
            self.applied.as_ref().filter(|(_, text)| *text == props.text).map(|(name, _)| {
                tag!(p, class: "review-applied")
                    .child(tag!(span).text(format!("✓ Applied: {name}")))
                    .child(
                        tag!(button, class: "small")
                            .text("Undo")
                            .clicked(link.callback(|_| Msg::Undo)),
                    )
            });
        tag!(section, class: "review", "aria-label": "Review", "data-own-player": true, "data-done": listing.status().is_none())
            .child(tag!(div).maybe(applied).child(
                tag!(h3, id: HEADLINE, class: tone, tabindex: "-1", "aria-live": "polite").text(headline),
            ))
            .child(findings::capacity(listing, &props.design))
            .child(rows.draw())
            .child(tag!(div).maybe(listing.open().is_none().then(|| stage.clone())))
            .child(findings::scope(listing))
            .child(self.foot(ctx))
            .into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(id) = self.focus.take() {
            focus::reveal(".review-finding[data-open]");
            // Of a finding that is higher than its room, the top counts.
            focus::reveal(".review-finding[data-open] > button");
            focus::give(&[id]);
        }
    }
}

impl Panel {
    fn begin(&mut self, ctx: &Context<Self>) {
        let Props { text, is_graded, .. } = ctx.props();
        (self.reviewed, self.listing) = (text.clone(), Listing::default());
        self.focus = Some(HEADLINE.to_owned());
        let review = match self.pool.take().and_then(Rc::into_inner) {
            Some(pool) => pool.into_inner().workload.again(text),
            None => Review::new(
                text,
                if *is_graded { Scope::Findings } else { Scope::FindingsAndFixes },
                ctx.props().rules.0,
            ),
        };
        let (hire, _) = ctx.link().context::<Hire>(Callback::noop()).expect("a column has workers");
        let on_news = ctx.link().callback(Msg::News);
        match review.and_then(|review| {
            Pool::start(review, hire, &on_news).map_err(|why| worker_failure(&why))
        }) {
            Ok(pool) => self.pool = Some(pool),
            Err(why) => self.stop(Phase::Failed(why)),
        }
        self.read();
    }

    /// Takes the latest report, and says whether it has news.
    fn read(&mut self) -> bool {
        let report = self.pool.as_ref().map(|pool| pool.borrow().workload.report());
        let Some(report) = report.filter(|report| *report != self.listing.report) else {
            return false;
        };
        if report.is_done {
            self.stop(Phase::Done);
            // “Cancel” is about to go.
            if matches!(gloo::utils::document().query_selector(".review-foot :focus"), Ok(Some(_)))
            {
                self.focus = Some(HEADLINE.to_owned());
            }
        }
        self.listing.update(report);
        true
    }

    fn stop(&mut self, phase: Phase) {
        self.pool.iter().for_each(|pool| pool.borrow_mut().stop());
        self.listing.stop(phase);
    }

    fn export(&self, design: &Design) {
        download::save(
            &files::name(&design.title, "review.md"),
            "text/markdown",
            &self.listing.report.markdown(design, &address, design_review::COMMENT_MAX),
        );
    }

    /// The progress and the buttons. They stand below the findings, which so keep their places when it ends.
    fn foot(&self, ctx: &Context<Self>) -> Tag {
        let (listing, link) = (&self.listing, ctx.link());
        let is_running = listing.phase == Phase::Running;
        let status = listing.status();
        let button = match is_running {
            true => tag!(button).text("Cancel").clicked(link.callback(|_| Msg::Cancel)),
            false => tag!(button, class: "go", hidden: status.is_none())
                .text("Review again")
                .clicked(link.callback(|_| Msg::Begin)),
        };
        let export =
            tag!(button, hidden: is_running || listing.is_stale || listing.report.tried == 0);
        let progress = tag!(div, class: "review-progress", hidden: !is_running)
            .text(status.filter(|_| is_running))
            .child(tag!(progress, max: "100", value: (listing.progress() * 100.0) as u32, "aria-label": "Progress of the review"));
        tag!(div, class: "review-foot")
            .child(progress)
            .child(button)
            .child(export.text("Export report").clicked(link.callback(|_| Msg::Export)))
    }
}

/// The address that plays the file of a finding or a fix. It is empty where that would be too long.
fn address(text: &str, playback: &Playback) -> String {
    let link = match playback {
        Playback::Run { seed, .. } => Some(format!("design={}&seed={seed}", document::pack(text))),
        Playback::Counterexample { .. } => None,
    };
    link.filter(|link| link.len() <= kernel::link::ADDRESS_MAX)
        .map(|link| files::address(&link))
        .unwrap_or_default()
}

fn worker_failure(why: &str) -> String {
    format!("A worker has failed: {why}.")
}
