//! The state of the panel: the review under way, and what a press or an address does to it.

use super::cache::Cache;
use super::decisions;
use super::diagram::Marks;
use super::findings::{self, Rows};
use super::pool::Pool;
use super::stage::Stage;
use super::tools::{self, Tools};
use crate::acceptance;
use crate::listing::{Listing, Phase};
use crate::original::{Changes, Original};
use design::Design;
use design_review::schedule::essence;
use design_review::{Address, Finding, Review, Scope};
use kernel::Tone;
use lab_kit::web::download;
use lab_kit::web::real::WorkerSpawner;
use std::cell::RefCell;
use std::rc::Rc;
use whiteboard_editor::files;
use whiteboard_editor::focus;
use whiteboard_editor::hub::{Hub, ToEditor, Unfinished};
use whiteboard_editor::library::{self, LIBRARY};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const HEADLINE: &str = "review-headline";
const REVIEWED: &str = "This review is of";
const RESTORED: &str = "Restored the original. My designs has the changed design too.";

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub design: Rc<Design>,
    pub text: Rc<str>,
    pub unfinished: Option<Unfinished>,
    /// A graded task gets no fixes, accepts nothing, and has no address.
    pub is_graded: bool,
    pub is_shown: bool,
    /// The number of times that the user has asked for a review.
    pub requests: u32,
    /// The number of times that the user has asked for the report as a file.
    pub exports: u32,
    /// The parts of the page's query that belong to the review, joined by `&`.
    pub address: String,
    /// Takes the new components, and whether they make an entry in the history.
    pub on_address: Callback<(String, bool)>,
}

#[derive(Default)]
pub struct Panel {
    pool: Option<Rc<RefCell<Pool<Review>>>>,
    /// The text that the listing is about.
    reviewed: Rc<str>,
    /// Its design, without what no finding depends on.
    essence: Design,
    listing: Listing,
    original: Original,
    changes: Option<Changes>,
    /// The address as the page has it, or is about to.
    address: Address,
    /// The words for the panel's latest edit, and the text that it has made.
    applied: Option<(String, Rc<str>)>,
    /// The text that My designs must keep after that edit, and the end of its name.
    replaced: Option<(Rc<str>, &'static str)>,
    /// Whether the report is saved when the review is done.
    is_export_due: bool,
    /// The id of what gets the focus after the next drawing.
    focus: Option<String>,
}

pub enum Msg {
    News(Result<(), String>),
    Begin,
    Cancel,
    Toggle(String),
    Switch(bool),
    Apply,
    Edit((String, Rc<str>)),
    Reopen(Box<Finding>),
    Restore,
    Undo,
    Export,
}

impl Component for Panel {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Panel {
        let mut panel = Panel { is_export_due: ctx.props().exports > 0, ..Panel::default() };
        panel.follow(ctx.props());
        if ctx.props().is_shown || panel.is_export_due {
            panel.begin(ctx);
        }
        panel.focus_on_target();
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Props) -> bool {
        let props = ctx.props();
        if props.is_graded != old.is_graded {
            *self = Component::create(ctx);
            return true;
        }
        self.listing.is_stale = essence(&props.design) != self.essence;
        if (&props.text, &props.address) != (&old.text, &old.address) {
            self.follow(props);
        }
        self.is_export_due |= props.exports > old.exports;
        let is_opened =
            props.requests != old.requests || props.is_shown && !old.is_shown && !props.is_graded;
        // A fix is an edit of the present text. So a moved box needs a new report too, though no new run.
        let is_wanted =
            is_opened || props.exports > old.exports || props.is_shown && props.text != old.text;
        let has_stopped = !matches!(self.listing.phase, Phase::Running | Phase::Done);
        if is_wanted && (props.text != self.reviewed || has_stopped) {
            self.begin(ctx);
        } else if self.listing.is_stale {
            self.stop(Phase::Cancelled);
        }
        if is_opened {
            self.focus_on_target();
        }
        self.export_if_due(props);
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        match msg {
            Msg::News(Ok(())) => return self.read(props),
            Msg::News(Err(why)) => self.stop(Phase::Failed(worker_failure(&why))),
            Msg::Begin => {
                self.begin(ctx);
                self.focus_on_target();
            }
            Msg::Cancel => self.stop(Phase::Cancelled),
            Msg::Toggle(id) => {
                self.listing.toggle(&id);
                self.publish(props, self.listing.open().is_some());
                self.focus = Some(findings::button_id(&id));
            }
            Msg::Switch(with_fix) => {
                self.listing.target.iter_mut().for_each(|target| target.with_fix = with_fix);
                self.publish(props, false);
            }
            Msg::Apply => {
                if let Some(fix) = self.listing.open().and_then(|finding| finding.fix.found()) {
                    self.original.expect(&props.text, &fix.design);
                    let original = self.original.text.as_ref().unwrap_or(&props.text);
                    self.replaced = Some((original.clone(), "original"));
                    self.edit(ctx, format!("Applied: {}", fix.name), fix.design.as_str().into());
                }
            }
            Msg::Edit((words, text)) => self.edit(ctx, words, text),
            Msg::Reopen(finding) => {
                if let Ok(text) = acceptance::reopen(&props.text, &finding) {
                    self.edit(ctx, format!("Reopened: {}", finding.key), text.into());
                }
            }
            Msg::Restore => {
                if let Some(original) = self.original.restored(&props.design) {
                    self.replaced = Some((props.text.clone(), "with fixes"));
                    self.edit(ctx, RESTORED.to_owned(), original.into());
                }
            }
            Msg::Undo => self.send(ctx, ToEditor::Undo),
            Msg::Export => self.export(props),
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
        let absence = listing.absence();
        let caption = if absence.is_some() && listing.phase == Phase::Running {
            "Running the experiments…"
        } else if open.is_none() && !findings.is_empty() {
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
        let with_fix = listing.target.as_ref().map(|target| target.with_fix);
        let stage = html! {
            <Stage text={props.text.clone()} replay={replay.map(Rc::new)} fixed={fixed.flatten().map(Rc::new)}
                has_switch={!props.is_graded} {with_fix} on_switch={link.callback(Msg::Switch)} {marks} {caption} />
        };
        let tools = open.filter(|_| !props.is_graded).map(|finding| {
            let ids = Vec::from_iter(finding.each().iter().map(|member| member.key.clone()));
            html!(<Tools text={props.text.clone()} address={self.address.clone()} is_older={props.unfinished.is_some()} {ids} on_edit={link.callback(Msg::Edit)} />)
        });
        let changes = self
            .changes
            .as_ref()
            .map(|changes| decisions::changes(changes, link.callback(|_| Msg::Restore)));
        let accepted =
            decisions::accepted(listing, (!props.is_graded).then(|| link.callback(Msg::Reopen)));
        let rows = Rows {
            listing,
            stage: &stage,
            tools,
            on_toggle,
            on_apply: link.callback(|_| Msg::Apply),
        };
        let (headline, tone) = listing.headline();
        let tone = match tone {
            Tone::Ok if props.unfinished.is_none() => Some("tone-ok"),
            Tone::Lost => Some("tone-lost"),
            _ => None,
        };
        let older = props
            .unfinished
            .map(|text| tag!(p, class: "review-older", role: "alert").text(text.note(REVIEWED)));
        let applied =
            self.applied.as_ref().filter(|(_, text)| *text == props.text).map(|(words, _)| {
                tag!(p, class: "review-applied").child(tag!(span).text(format!("✓ {words}"))).child(
                    tag!(button, class: "small").text("Undo").clicked(link.callback(|_| Msg::Undo)),
                )
            });
        tag!(section, class: "review", "aria-label": "Review", "data-own-player": true, "data-done": listing.status().is_none())
            .child(tag!(h2, class: "unseen", hidden: props.is_graded).text("Review"))
            .child(tag!(div).child(tag!(div).maybe(older)).maybe(applied).child(
                tag!(h3, id: HEADLINE, class: tone, tabindex: "-1", "aria-live": "polite").text(headline),
            ))
            .child(tag!(p, class: "review-absence", "aria-live": "polite").maybe(absence))
            .child(findings::capacity(listing, &props.design))
            .child(rows.draw())
            .child(tag!(div).maybe(changes))
            .child(tag!(div).maybe(listing.open().is_none().then(|| stage.clone())))
            .child(findings::scope(listing, accepted))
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
    /// Takes a new address or text.
    fn follow(&mut self, props: &Props) {
        if props.is_graded {
            return self.listing.seek(None);
        }
        // Only now has the editor overwritten the entry.
        if self.applied.as_ref().is_some_and(|(_, text)| *text == props.text)
            && let Some((text, version)) = self.replaced.take()
        {
            let title = Some(&*props.design.title).filter(|title| !title.is_empty());
            let name = format!("{} ({version})", title.unwrap_or("Untitled design"));
            // The editor warns of a storage that fails.
            _ = LIBRARY.rescue(&name, &library::slot(&props.design, None), (*text).into());
        }
        let given = Address::read(&props.address);
        let saved = || LIBRARY.all().into_iter().map(|saved| saved.content.text.into()).collect();
        let original = self.original.follow(&props.text, given.original.as_deref(), &saved);
        self.changes = self.original.changes(&props.design);
        self.address = Address { original, ..given.clone() };
        if self.address != given {
            props.on_address.emit((self.address.write(), false));
        }
        if given.target != self.listing.target {
            self.listing.seek(given.target);
            self.publish(props, false);
            self.focus_on_target();
        }
    }

    /// Passes the target on to the review and to the address.
    fn publish(&mut self, props: &Props, is_entry: bool) {
        if let Some(pool) = &self.pool {
            pool.borrow_mut().workload.prefer(self.listing.preferred());
        }
        if self.address.is_shown && self.address.target != self.listing.target {
            self.address.target.clone_from(&self.listing.target);
            props.on_address.emit((self.address.write(), is_entry));
        }
    }

    fn focus_on_target(&mut self) {
        let open = self.listing.open().map(|finding| findings::button_id(&finding.id));
        self.focus = Some(open.unwrap_or_else(|| HEADLINE.to_owned()));
    }

    fn edit(&mut self, ctx: &Context<Self>, words: String, text: Rc<str>) {
        self.applied = Some((words, text.clone()));
        self.send(ctx, ToEditor::Replace(text));
    }

    /// Closes the open finding, and lets the editor change the design.
    fn send(&mut self, ctx: &Context<Self>, message: ToEditor) {
        self.listing.seek(None);
        self.publish(ctx.props(), false);
        self.focus_on_target();
        Hub::of(ctx).editor.listener().expect("the page draws the editor").emit(message);
    }

    fn begin(&mut self, ctx: &Context<Self>) {
        let Props { design, text, is_graded, .. } = ctx.props();
        (self.reviewed, self.essence) = (text.clone(), essence(design));
        let (target, cache) = (std::mem::take(&mut self.listing).target, Cache::of_tab());
        self.listing.seek(target);
        cache.trim();
        let review = match self.pool.take().and_then(Rc::into_inner) {
            Some(pool) => pool.into_inner().workload.again(text),
            None => Review::recalling(
                Rc::new(move |trial| cache.get(trial)),
                text,
                if *is_graded { Scope::Findings } else { Scope::FindingsAndFixes },
                design_catalog::problems::rules,
            ),
        };
        let (spawner, _) =
            ctx.link().context::<WorkerSpawner>(Callback::noop()).expect("a column has workers");
        let on_news = ctx.link().callback(Msg::News);
        match review.and_then(|mut review| {
            review.prefer(self.listing.preferred());
            Pool::start(review, spawner, &on_news).map_err(|why| worker_failure(&why))
        }) {
            Ok(pool) => self.pool = Some(pool),
            Err(why) => self.stop(Phase::Failed(why)),
        }
        self.read(ctx.props());
    }

    /// Takes the latest report, and says whether it has news.
    fn read(&mut self, props: &Props) -> bool {
        let report = self.pool.as_ref().map(|pool| pool.borrow().workload.report());
        let Some(report) = report.filter(|report| *report != self.listing.report) else {
            return false;
        };
        if report.is_done {
            self.stop(Phase::Done);
            // “Cancel” is about to go.
            if is_on_page(".review-foot :focus") {
                self.focus = Some(HEADLINE.to_owned());
            }
        }
        let place = |listing: &Listing| {
            let id = listing.open()?.id.clone();
            Some((listing.rows().iter().position(|row| row.id == id), id))
        };
        let before = place(&self.listing);
        self.listing.update(report);
        // A user who has gone on to another control keeps the focus.
        if place(&self.listing) != before
            && is_on_page(
                "body:not(:focus-within), :is(main, #review-headline, [data-open] > button):focus",
            )
        {
            self.focus_on_target();
        }
        self.publish(props, false);
        self.export_if_due(props);
        true
    }

    fn stop(&mut self, phase: Phase) {
        self.pool.iter().for_each(|pool| pool.borrow_mut().stop());
        self.is_export_due &= phase == Phase::Done;
        self.listing.stop(phase);
    }

    fn export_if_due(&mut self, props: &Props) {
        if self.listing.phase == Phase::Done && std::mem::take(&mut self.is_export_due) {
            self.export(props);
        }
    }

    fn export(&self, Props { design, text, is_graded, unfinished, .. }: &Props) {
        let link = |target| {
            if *is_graded { String::new() } else { tools::url(text, &Address::of(Some(target))) }
        };
        let older = unfinished.map(|text| format!("> {}\n\n", text.note(REVIEWED)));
        let report = self.listing.report.markdown(design, "", &link, design_review::COMMENT_MAX);
        let name = files::name(&design.title, "review.md");
        download::save(&name, "text/markdown", &(older.unwrap_or_default() + &report));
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

fn is_on_page(selector: &str) -> bool {
    matches!(gloo::utils::document().query_selector(selector), Ok(Some(_)))
}

fn worker_failure(why: &str) -> String {
    format!("A worker has failed: {why}.")
}
