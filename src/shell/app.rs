//! The app: which page is shown.

use crate::board::BOARD_PAGE;
use crate::compare::{COMPARE, CompareProps};
use crate::gallery::Gallery;
use crate::lab_page::{LAB_PAGE, LabPageProps};
use crate::numbers::NUMBERS_PAGE;
use crate::on_call::ON_CALL_PAGE;
use crate::quiz::Round;
use crate::shell::arrival::{Arrival, Needs};
use crate::shell::browser;
use crate::shell::head;
use crate::shell::masthead::message;
use crate::shell::route::Route;
use crate::terms::TERMS_PAGE;
use crate::ui::lab_ref::LabRef;
use crate::ways::WAYS_PAGE;
use gloo::events::EventListener;
use lab_kit::view::lazy::{Draw, LazyProp};
use lab_kit::{Chunk, Listing, Missing};
use std::cell::Cell;
use wasm_bindgen_futures::spawn_local;
use widgets::tag;
use yew::prelude::*;

/// The root of the page.
pub struct App {
    route: Route,
    /// The route's fragment, until it is drawn. A busy page may run a lab's update between reading and drawing.
    /// That lab must not write its old link over the new one.
    unshown: Cell<Option<String>>,
    visit: u32,
    /// Why a page that shows no lab is not here, where it was wanted in vain.
    missing: Option<Missing>,
    _listeners: [EventListener; 2],
}

/// What happens to the page as a whole.
pub enum AppMsg {
    /// The address has changed, by a person or a link.
    Moved,
    /// A page that shows no lab is here, or cannot be loaded.
    List(Option<Missing>),
}

impl Component for App {
    type Message = AppMsg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> App {
        let listen = |kind: &'static str| {
            let link = ctx.link().clone();
            EventListener::new(&browser::window(), kind, move |_| link.send_message(AppMsg::Moved))
        };
        let fragment = browser::fragment();
        let route = Route::read(&fragment);
        head::set(lab_of(&route).map(|lab| &lab.0.card));
        let listeners = [listen("popstate"), listen("hashchange")];
        let unshown = Cell::new(Some(fragment));
        let app = App { route, unshown, visit: 0, missing: None, _listeners: listeners };
        app.fetch_list(ctx);
        app
    }

    fn update(&mut self, ctx: &Context<Self>, msg: AppMsg) -> bool {
        if let AppMsg::List(missing) = msg {
            self.missing = missing;
            return true;
        }
        let fragment = browser::fragment();
        let route = Route::read(&fragment);
        self.unshown.set(Some(fragment));
        let is_other_page = std::mem::discriminant(&route) != std::mem::discriminant(&self.route)
            || lab_of(&route) != lab_of(&self.route);
        self.route = route;
        self.visit += 1;
        self.missing = None;
        head::set(lab_of(&self.route).map(|lab| &lab.0.card));
        if is_other_page {
            browser::window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        self.fetch_list(ctx);
        true
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.unshown.take().into_iter().for_each(browser::note_followed);
        let page = match (&self.route, lab_of(&self.route)) {
            (Route::Gallery, _) => html! { <Gallery visit={self.visit} /> },
            (Route::Board(_), _) => self.list("Board", &BOARD_PAGE),
            (Route::Terms, _) => self.list("Terms", &TERMS_PAGE),
            (Route::Numbers, _) => self.list("Numbers", &NUMBERS_PAGE),
            (
                Route::Interview | Route::MockInterview(_) | Route::Walkthrough(_) | Route::Cards,
                _,
            ) => self.list("Interview", &WAYS_PAGE),
            (Route::OnCall(_), _) => self.list("On call", &ON_CALL_PAGE),
            (Route::Teach, _) => self.list("Teach", &WAYS_PAGE),
            (Route::Lab { link, embed, many, real, guide, tab, .. }, Some(lab)) => {
                let (link, many, real) = (link.clone(), many.clone(), real.clone());
                let (is_embed, embed, visit) = (embed.is_some(), embed.clone(), self.visit);
                let (guide, tab) = (guide.clone(), tab.clone());
                let page = move |lab| {
                    let (link, many, real) = (link.clone(), many.clone(), real.clone());
                    drawn(
                        &LAB_PAGE,
                        LabPageProps {
                            lab,
                            link,
                            embed: embed.clone(),
                            many,
                            real,
                            guide: guide.clone(),
                            tab: tab.clone(),
                            visit,
                        },
                    )
                };
                let needs = match &self.route {
                    _ if crate::place::is_followed() || Round::in_lab(lab.card.slug).is_some() => {
                        Needs::Controls
                    }
                    route if route.is_stop() => Needs::Nothing,
                    route if route.opens_play() => Needs::FirstSteps,
                    _ => Needs::Controls,
                };
                let part = LazyProp(&LAB_PAGE);
                html! { <Arrival key={lab.card.slug} {lab} {is_embed} {part} {needs} {page} /> }
            }
            (Route::Compare { left, right, many, .. }, Some(lab)) => {
                let (left, right, many) = (left.clone(), right.clone(), many.clone());
                let page = move |lab| {
                    let (left, right, many) = (left.clone(), right.clone(), many.clone());
                    drawn(&COMPARE, CompareProps { lab, left, right, many })
                };
                let part = LazyProp(&COMPARE);
                let key = ["compare ", lab.card.slug].concat();
                html! { <Arrival {key} {lab} is_embed={false} {part} needs={Needs::Nothing} {page} /> }
            }
            #[cfg(not(feature = "all-labs"))]
            (Route::Lab { slug, .. } | Route::Compare { slug, .. }, None)
                if crate::first_labs::is_coming(slug) =>
            {
                crate::first_labs::waiting(())
            }
            (Route::Lab { slug, .. } | Route::Compare { slug, .. }, None) => {
                self.not_found("lab", slug)
            }
            (Route::Unknown(path), _) => self.not_found("page", path),
        };
        tag!(div, class: "app").child(page).into()
    }
}

/// A link to the same run in the lab that a name probably means. It needs the search, which a first visit does not
/// load.
fn suggestion((name, mut route): (String, Route)) -> Html {
    let Some(card) = labs::names::suggestions(&name).first().copied() else {
        return tag!(p, hidden: true).into();
    };
    match &mut route {
        Route::Lab { slug, .. } | Route::Compare { slug, .. } => *slug = card.slug.to_owned(),
        other => *other = Route::lab(card.slug),
    }
    let link = tag!(a, href: route.write()).text(card.title);
    tag!(p).text("Did you mean ").child(link).text("?").into()
}

impl App {
    /// Loads a page that shows no lab, where it is wanted and not here.
    fn fetch_list(&self, ctx: &Context<Self>) {
        let page = match self.route {
            Route::Board(_) => &BOARD_PAGE,
            Route::Terms => &TERMS_PAGE,
            Route::Numbers => &NUMBERS_PAGE,
            Route::OnCall(_) => &ON_CALL_PAGE,
            Route::Interview
            | Route::MockInterview(_)
            | Route::Walkthrough(_)
            | Route::Cards
            | Route::Teach => &WAYS_PAGE,
            _ => return,
        };
        if page.here().is_none() {
            let link = ctx.link().clone();
            spawn_local(async move {
                link.send_message(AppMsg::List(page.load(|_| ()).await.err()));
            });
        }
    }

    /// Says what does not exist, and leads to the same run in the lab that was probably meant.
    fn not_found(&self, kind: &str, name: &str) -> Html {
        let asked = (name.rsplit('/').next().unwrap_or(name).to_owned(), self.route.clone());
        let meant =
            lab_kit::apart!(page_suggestion, asked, |asked: (String, Route)| suggestion(asked));
        message(
            None,
            "Nothing is here",
            format!("There is no {kind} “{name}”."),
            Some(tag!(div).child(meant)),
        )
    }

    fn list(&self, title: &'static str, page: &Chunk<Draw<()>>) -> Html {
        match (page.here(), self.missing) {
            (Some(draw), _) => draw(()),
            (None, None) => tag!(div, class: "page-loading")
                .child(message(None, title, "Loading…".to_owned(), None))
                .into(),
            (None, Some(why)) => {
                let what = ["This page could not be loaded: ", &why.to_string(), "."].concat();
                message(None, title, what, None)
            }
        }
    }
}

/// What a page draws, once its code is here.
fn drawn<P>(page: &'static Chunk<Draw<P>>, props: P) -> Html {
    page.here().map(|draw| draw(props)).unwrap_or_default()
}

/// The lab of a route, where there is one.
fn lab_of(route: &Route) -> Option<LabRef<Listing>> {
    match route {
        Route::Lab { slug, .. } | Route::Compare { slug, .. } => labs::listed(slug).map(LabRef),
        _ => None,
    }
}
