//! The page of one case. It gives the session its frames, keys and address.

use super::session::{Host, Press, Session};
use super::side::Side;
use super::stage::Stage;
use crate::address::{Act, Address};
use gloo::events::{EventListener, EventListenerOptions};
use gloo::render::{AnimationFrame, request_animation_frame};
use lab_kit::web::browser::now_ms;
use lab_kit::web::clipboard;
use labs_whiteboard::for_on_call::{Measured, Shared, strips};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use widgets::circle::Place;
use widgets::tag;
use yew::prelude::*;

/// The most milliseconds that a frame stands for. So a shift waits while its tab is hidden.
const FRAME_MAX: f64 = 250.0;
/// The milliseconds between two writes of the address. Browsers refuse many.
const ADDRESS_PAUSE: f64 = 500.0;
const ACTS: [(Act, &str); 3] =
    [(Act::Stop, "1 Mitigate"), (Act::Review, "2 Postmortem"), (Act::Prevent, "3 Prevent it")];

#[derive(PartialEq, Properties)]
pub struct Props {
    pub address: Shared<Address>,
    pub host: Shared<Host>,
}

pub struct Desk {
    session: Session,
    charts: Measured,
    frame: Option<AnimationFrame>,
    /// The time of the latest frame.
    clock: f64,
    /// The address in the bar, and when it was written.
    written: (String, f64),
    /// The heading of the side, and the act and ending that it last had.
    heading: (NodeRef, Option<(Act, bool)>),
    _keys: EventListener,
}

pub enum Msg {
    Press(Press),
    Frame,
    Resized,
    ChartAt(f64),
    Copy,
}

impl Component for Desk {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Desk {
        let (address, link) = (&ctx.props().address.0, ctx.link().clone());
        gloo::utils::document()
            .set_title(&format!("On call: {} · Faultline", address.case.model.design.title));
        let space = move |event: &Event| {
            let control = event
                .target_dyn_into::<Element>()
                .and_then(|it| it.closest("button, summary, [role=button]").ok()?);
            if control.is_none()
                && event.dyn_ref::<KeyboardEvent>().is_some_and(|it| it.key() == " ")
                && link.get_component().is_some_and(|it| it.session.address.act == Act::Stop)
            {
                event.prevent_default();
                link.send_message(Msg::Press(Press::Play));
            }
        };
        Desk {
            session: Session::new((**address).clone()),
            charts: Measured::default(),
            frame: None,
            clock: 0.0,
            written: Default::default(),
            heading: Default::default(),
            _keys: EventListener::new_with_options(
                &gloo::utils::window(),
                "keydown",
                EventListenerOptions::enable_prevent_default(),
                space,
            ),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let (host, now, session) = (&ctx.props().host.0, now_ms(), &mut self.session);
        let elapsed = now - std::mem::replace(&mut self.clock, now);
        match msg {
            Msg::Press(press) => session.press(press),
            Msg::Frame => {
                self.frame = None;
                session.advance(elapsed.min(FRAME_MAX));
            }
            Msg::Resized => self.charts.measure(),
            Msg::ChartAt(x) => {
                let axis = strips::axis(
                    self.charts.area,
                    session.shown().shift.model.design.run.seconds.into(),
                );
                let share = (self.charts.within(Place::new(x, 0.0)).x - axis.start)
                    / (axis.end - axis.start);
                session.press(Press::Seek((share * axis.to).round() as u32));
            }
            Msg::Copy => {
                let link = (host.link)(&session.link_now());
                ctx.link().send_future(async move {
                    let words = if clipboard::copy(&link).await {
                        "The link to this incident is copied."
                    } else {
                        "Copy the address of this page: it holds the incident."
                    };
                    Msg::Press(Press::Notice(words.to_owned()))
                });
            }
        }
        let address = session.link().unwrap_or_else(|| self.written.0.clone());
        if address != self.written.0 && now >= self.written.1 + ADDRESS_PAUSE {
            (host.show_address)(&address);
            self.written = (address.clone(), now);
        }
        if self.frame.is_none()
            && (session.is_playing || session.has_work() || address != self.written.0)
        {
            let link = ctx.link().clone();
            self.frame = Some(request_animation_frame(move |_| link.send_message(Msg::Frame)));
        }
        if let Some(shipped) = session.address.shipped.filter(|_| session.has_won()) {
            (host.note_won)(shipped.key);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (session, host, send) =
            (&self.session, &*ctx.props().host.0, &ctx.link().callback(Msg::Press));
        let acts = ACTS
            .into_iter()
            .filter(|it| it.0 != Act::Prevent || session.case().prevention.is_some())
            .map(|(act, name)| {
                tag!(button, "aria-current": (act == session.address.act).then_some("step"))
                    .text(name)
                    .clicked(send.reform(move |_| Press::Act(act)))
            });
        let copy = tag!(button).text("Copy link").clicked(ctx.link().callback(|_| Msg::Copy));
        let on_chart =
            ctx.link().callback(|event: MouseEvent| Msg::ChartAt(event.client_x().into()));
        let side = Side { session, host, send };
        let main = tag!(main, id: "main", class: "oc",
            "data-act": session.address.act as u32 + 1, "data-working": session.has_work())
        .child(tag!(nav, class: "oc-acts", "aria-label": "Acts").children(acts))
        .child(
            tag!(div,
    class: "oc-side")
            .key(session.address.act as u32)
            .child(side.head(&self.heading.0))
            .child(side.body()),
        )
        .child(Stage { session, send }.draw(&self.charts, on_chart));
        tag!(div).child((host.masthead)(vec![copy])).child(main).into()
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            self.charts.observe(ctx.link().callback(|()| Msg::Resized));
        }
        // The button that led here may be gone, and on a phone the result is out of sight.
        let shown = (self.session.address.act, self.session.playback.ending.is_some());
        if self.heading.1.replace(shown).is_some_and(|old| old != shown)
            && matches!(gloo::utils::document().query_selector("input:focus"), Ok(None))
            && let Some(heading) = self.heading.0.cast::<HtmlElement>()
        {
            _ = heading.focus();
        }
    }
}
