//! The row of folds below the button that judges: advice, another start, *Compare*, and exports.

use super::component::Written;
use whiteboard_editor::files;
use whiteboard_editor::focus;
use whiteboard_editor::hub::{Hub, Subscription};
use whiteboard_editor::templates::TEMPLATES;
use whiteboard_editor::traces::{self, Import, Next};

use design::edit::task::empty_board;
use design::{Design, export};

use gloo::events::EventListener;
use lab_kit::document;
use lab_kit::view::side::Request;
use lab_kit::web::download;
use std::rc::Rc;
use web_sys::{File, HtmlElement};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ToolsProps {
    pub design: Rc<Design>,
    pub text: Rc<str>,
    /// Whether each goal is met, and its words. There are none before a verdict on this text.
    pub goals: Rc<[(export::Mark, String)]>,
    /// The start of the task.
    pub start: Option<Written>,
    /// The text before the latest change.
    pub before: Option<Rc<str>>,
    /// The brief's hint and estimate.
    pub advice: Option<(&'static str, Html)>,
    pub on_text: Callback<String>,
    pub request: Callback<Request>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum Fold {
    Hint,
    Estimate,
    New,
    Compare,
    Export,
}

const FIRST_TEMPLATE: &str = "board-template";

const FOLDS: [(Fold, &str); 5] = [
    (Fold::Hint, "Hint"),
    (Fold::Estimate, "Estimate"),
    (Fold::New, "New"),
    (Fold::Compare, "Compare"),
    (Fold::Export, "Export"),
];

#[derive(Default)]
pub struct Tools {
    open: Option<Fold>,
    /// The button of the open fold. It gets the focus when a choice closes the fold.
    button: NodeRef,
    /// Why the latest file was not opened.
    complaint: Option<String>,
    /// The file that is being imported.
    traces: Option<File>,
    _listeners: Vec<EventListener>,
    /// Whether the first template gets the focus after the next drawing.
    leads_to_templates: bool,
    _offers: Subscription<()>,
}

#[derive(Clone)]
pub enum Msg {
    Toggle(Fold),
    /// The templates lie over the board, and give way to it.
    BoardPressed,
    ShowTemplates,
    Close,
    /// The board is to have the start of the task, or to be empty.
    Start {
        is_empty: bool,
    },
    OpenDesign(File),
    Read(Result<String, String>),
    OpenTraces(File),
    Imported(Option<(String, Next)>),
    Compare(Rc<str>),
    Save(Format),
}

#[derive(Clone, Copy)]
pub enum Format {
    Toml,
    /// With the ending of its file.
    Picture(&'static str),
    Mermaid,
    Markdown,
}

impl Component for Tools {
    type Message = Msg;
    type Properties = ToolsProps;

    fn create(ctx: &Context<Self>) -> Tools {
        let on_file = ctx.link().callback(|file: File| {
            let is_design = file.name().to_ascii_lowercase().ends_with(".toml");
            if is_design { Msg::OpenDesign(file) } else { Msg::OpenTraces(file) }
        });
        let mut listeners = traces::listen_for_drops(&on_file);
        listeners.push(listen_to_board(ctx.link().callback(|()| Msg::BoardPressed)));
        Tools {
            _listeners: listeners,
            _offers: Hub::of(ctx).templates.listen(ctx.link().callback(|()| Msg::ShowTemplates)),
            ..Tools::default()
        }
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        let props = ctx.props();
        (self.complaint, self.traces) = (None, None);
        let opens_design = matches!(msg, Msg::Read(Ok(_)));
        match msg {
            Msg::Toggle(fold) => {
                self.open = Some(fold).filter(|fold| self.open != Some(*fold));
                return true;
            }
            Msg::BoardPressed => return self.open.take_if(|fold| *fold == Fold::New).is_some(),
            Msg::ShowTemplates => {
                (self.open, self.leads_to_templates) = (Some(Fold::New), true);
                return true;
            }
            Msg::Read(Err(why)) => {
                (self.open, self.complaint) = (Some(Fold::New), Some(why));
                return true;
            }
            Msg::OpenTraces(file) if props.start.is_none() => {
                self.traces = Some(file);
                return true;
            }
            Msg::OpenTraces(file) => {
                let why =
                    "a task takes only a design file. Import traces on an empty board of Play";
                return Component::update(self, ctx, refusal(&file, why));
            }
            Msg::OpenDesign(file) => {
                ctx.link().send_future(async move {
                    files::read(&file)
                        .await
                        .map_or_else(|why| refusal(&file, &why), |it| Msg::Read(Ok(it)))
                });
                return true;
            }
            Msg::Imported(Some((text, next))) => {
                props.on_text.emit(text);
                if next == Next::Review
                    && let Some(column) = Hub::of(ctx).review.listener()
                {
                    column.emit(());
                }
            }
            Msg::Imported(None) | Msg::Close => {}
            Msg::Start { is_empty } => props.on_text.emit(match (&props.start, is_empty) {
                (Some((_, text)), false) => text.to_string(),
                (Some((design, _)), true) => empty_board(design).write(),
                (None, _) => Design::default().write(),
            }),
            Msg::Read(Ok(text)) => props.on_text.emit(text),
            Msg::Compare(text) => props.request.emit(Request::Compare(document::pack(&text))),
            Msg::Save(format) => save(props, format),
        }
        if let Some(button) = self.open.take().and(self.button.cast::<HtmlElement>()) {
            _ = button.focus();
        }
        if opens_design {
            focus::reveal(".board-side > h2");
        }
        true
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if std::mem::take(&mut self.leads_to_templates) {
            focus::give(&[FIRST_TEMPLATE.to_owned()]);
        }
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let has_advice = ctx.props().advice.is_some();
        let is_there =
            |it: &(Fold, &str)| has_advice || !matches!(it.0, Fold::Hint | Fold::Estimate);
        let folds = FOLDS.into_iter().filter(is_there).map(|(fold, name)| {
            let is_open = self.open == Some(fold);
            let button = tag!(button, "aria-expanded": if is_open { "true" } else { "false" })
                .node_ref(if is_open { self.button.clone() } else { NodeRef::default() })
                .clicked(ctx.link().callback(move |_| Msg::Toggle(fold)))
                .text(name);
            // It follows its button, so that the next Tab leads into it.
            let contents = is_open.then(|| {
                tag!(div, class: "board-fold", role: "group", "aria-label": name, tabindex: "0")
                    .children(self.contents(ctx, fold))
            });
            tag!(div).key(name).child(button).maybe(contents)
        });
        let escape = |event: KeyboardEvent| (event.key() == "Escape").then_some(Msg::Close);
        let folds = tag!(div, class: "board-folds")
            .pressed(ctx.link().batch_callback(escape))
            .children(folds);
        let import = self
            .traces
            .clone()
            .map(|file| html! { <Import {file} on_end={ctx.link().callback(Msg::Imported)} /> });
        [Html::from(folds), import.unwrap_or_default()].into_iter().collect::<Html>()
    }
}

impl Tools {
    fn contents(&self, ctx: &Context<Self>, fold: Fold) -> Vec<Tag> {
        let props = ctx.props();
        let button = |name: &'static str, msg: Msg| {
            tag!(button).clicked(ctx.link().callback(move |_| msg.clone())).text(name)
        };
        let start = props.start.as_ref().map(|it| &it.1).filter(|start| **start != props.text);
        let (hint, estimate) = props.advice.clone().unwrap_or_default();
        let parts = match fold {
            Fold::Hint => vec![Some(tag!(p).text(hint))],
            Fold::Estimate => vec![Some(tag!(div).child(estimate))],
            Fold::New => vec![
                Some(button("Start from an empty board", Msg::Start { is_empty: true })),
                start
                    .map(|_| button("Go back to the first design", Msg::Start { is_empty: false })),
                props.start.is_none().then(|| templates(ctx)),
                Some(files::button("Open a design file", ctx.link().callback(Msg::OpenDesign))),
                props.start.is_none().then(|| {
                    files::button("Make a design from traces", ctx.link().callback(Msg::OpenTraces))
                }),
                match self.complaint.clone() {
                    Some(why) => Some(tag!(p, class: "error", role: "alert").text(why)),
                    None => props
                        .start
                        .is_none()
                        .then(|| tag!(p, class: "board-aside").text(traces::OFFER)),
                },
            ],
            Fold::Compare => {
                let compare = |name, text: &Rc<str>| button(name, Msg::Compare(text.clone()));
                vec![
                    start.map(|text| compare("Compare with the first design", text)),
                    props.before.as_ref().map(|it| compare("Compare with the version before", it)),
                    Some(compare("Compare with a link or a preset", &props.text)),
                ]
            }
            Fold::Export => vec![
                Some(button("Save the design as TOML", Msg::Save(Format::Toml))),
                Some(button("Save the picture as PNG", Msg::Save(Format::Picture("png")))),
                Some(button("Save the picture as SVG", Msg::Save(Format::Picture("svg")))),
                Some(button("Save the diagram as Mermaid", Msg::Save(Format::Mermaid))),
                Some(button("Save a write-up as Markdown", Msg::Save(Format::Markdown))),
            ],
        };
        parts.into_iter().flatten().collect()
    }
}

/// A button for each template, with the first sentence of its `about`. It opens as a file does, as a new design.
fn templates(ctx: &Context<Tools>) -> Tag {
    let buttons = TEMPLATES.into_iter().enumerate().filter_map(|(nth, text)| {
        let Design { title, about, .. } = Design::read(text).ok()?;
        let line = tag!(small).text(about.split_inclusive(". ").next()?.to_owned());
        let button = tag!(button, id: (nth == 0).then_some(FIRST_TEMPLATE)).text(title).child(line);
        Some(button.clicked(ctx.link().callback(move |_| Msg::Read(Ok(text.to_owned())))))
    });
    tag!(div, class: "board-templates", role: "group", "aria-label": "Templates")
        .child(tag!(small).text("Or from a template. Your edits stay in My designs."))
        .children(buttons)
}

fn listen_to_board(on_press: Callback<()>) -> EventListener {
    EventListener::new(&gloo::utils::document(), "pointerdown", move |event| {
        let target = event.target_dyn_into::<web_sys::Element>();
        if target.and_then(|target| target.closest(".wb-board").ok()?).is_some() {
            on_press.emit(());
        }
    })
}

fn refusal(file: &File, why: &str) -> Msg {
    Msg::Read(Err(format!("{}: {why}", file.name())))
}

fn save(props: &ToolsProps, format: Format) {
    let ToolsProps { design, text, .. } = props;
    match format {
        Format::Toml => files::save(&design.title, text),
        Format::Picture(ending) => {
            _ = gloo::utils::body()
                .set_attribute(files::PICTURE_FILE, &files::name(&design.title, ending));
            props.request.emit(Request::SavePicture);
        }
        Format::Mermaid => download::save(
            &files::name(&design.title, "mmd"),
            "text/plain",
            &export::mermaid(design),
        ),
        Format::Markdown => {
            let address = files::address(&["design=", &document::pack(text)].concat());
            let markdown = export::markdown(design, &props.goals, &address);
            download::save(&files::name(&design.title, "md"), "text/markdown", &markdown);
        }
    }
}
