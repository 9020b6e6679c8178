//! What the pages of the design tool need of the app: the workers of the lab with the board, and their own code.

use crate::shell::arrival::failure;
use crate::shell::masthead::titled;
use crate::worker;
use lab_kit::view::lazy::{Draw, LazyProp};
use lab_kit::web::real::WorkerSpawner;
use lab_kit::{Chunk, Missing};
use labs::roles::{self, Role};
use widgets::tag;
use yew::prelude::*;

/// The slug of the lab with the board.
pub fn lab() -> &'static str {
    roles::lab(Role::DesignBoard).expect("the list has a lab with a board").card.slug
}

/// A page with that lab's workers in its context. Only a worker loads the lab.
pub fn with_workers(page: Html) -> Html {
    let context = WorkerSpawner { slug: lab(), start: worker::spawn };
    html!(<ContextProvider<WorkerSpawner> {context}>{page}</ContextProvider<WorkerSpawner>>)
}

/// Loads a page, and then draws it.
pub fn load<P: Clone>(title: &'static str, page: &'static Chunk<Draw<P>>, props: P) -> Html {
    let draw = move |()| page.here().map(|draw| draw(props.clone())).unwrap_or_default();
    html!(<Loader key={title} {title} code={LazyProp(page)} {draw} />)
}

#[derive(PartialEq, Properties)]
struct Props {
    title: &'static str,
    code: LazyProp,
    draw: Callback<(), Html>,
}

enum Loader {
    Loading,
    Loaded,
    Failed(Missing),
}

impl Component for Loader {
    type Message = Loader;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Loader {
        let load = ctx.props().code.0.come();
        ctx.link()
            .send_future(async { load.await.map_or_else(Loader::Failed, |()| Loader::Loaded) });
        Loader::Loading
    }

    fn update(&mut self, ctx: &Context<Self>, state: Loader) -> bool {
        *self = if matches!(state, Loader::Loading) { Component::create(ctx) } else { state };
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let Props { title, draw, .. } = ctx.props();
        let status = match self {
            Loader::Loaded => return draw.emit(()),
            Loader::Failed(why) => {
                failure("This page", *why, ctx.link().callback(|_| Loader::Loading))
            }
            Loader::Loading => tag!(p, role: "status").text("Loading…"),
        };
        let main =
            tag!(main, class: "message", id: "main").child(tag!(h1).text(*title)).child(status);
        tag!(div).child(titled(None, Vec::new())).child(main).into()
    }
}
