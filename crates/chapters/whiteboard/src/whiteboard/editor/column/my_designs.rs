//! The button “My designs”, and its dialog.

use super::component::Written;
use crate::whiteboard::editor::files;
use crate::whiteboard::editor::hub::{Hub, ToEditor};
use crate::whiteboard::editor::library::browser::{LIBRARY, open_id};
use crate::whiteboard::editor::library::{self, Content, Failure, NAME_MAX, Saved};
use crate::whiteboard::editor::page::focus;
use design::Design;
use gloo::events::EventListener;
use std::rc::Rc;
use web_sys::{File, HtmlDialogElement, HtmlInputElement};
use widgets::tag;
use widgets::tag::Tag;
use yew::prelude::*;

const TITLE: &str = "designs-title";
const NAME_FIELD: &str = "designs-name";
const UNDO: &str = "designs-undo";

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The text on the board.
    pub text: Rc<str>,
    /// The start of the page's task. With one, the list has only the designs for that task.
    pub task: Option<Written>,
}

#[derive(Default)]
pub struct MyDesigns {
    /// While the dialog is open, this hears of changes by other tabs.
    watch: Option<EventListener>,
    dialog: NodeRef,
    renaming: Option<u64>,
    name_field: NodeRef,
    /// What can be restored, the latest last.
    deleted: Vec<Saved>,
    error: Option<String>,
    /// The element that gets the focus after the next drawing.
    focus: Option<String>,
}

#[derive(Clone)]
pub enum Msg {
    Show,
    Close,
    Refresh,
    /// Adds a design with this text, and opens it. The name counts if the text has no title.
    Add(String, Result<String, String>),
    ReadFile(File),
    Open(Saved),
    Duplicate(Saved),
    Download(Saved),
    BeginRename(u64),
    Rename(u64),
    Delete(u64),
    Undo,
}

impl Component for MyDesigns {
    type Message = Msg;
    type Properties = Props;

    fn create(_: &Context<Self>) -> MyDesigns {
        MyDesigns::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        if !matches!(msg, Msg::Refresh) {
            (self.error, self.renaming) = (None, None);
        }
        if let Err(why) = self.handle(ctx, msg) {
            self.error = Some(format!("Not saved: {why}."));
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let show =
            tag!(button, "aria-haspopup": "dialog").clicked(ctx.link().callback(|_| Msg::Show));
        tag!(div)
            .child(show.text("My designs"))
            .maybe(self.watch.is_some().then(|| self.dialog(ctx)))
            .into()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(dialog) =
            self.dialog.cast::<HtmlDialogElement>().filter(|dialog| !dialog.open())
        {
            _ = dialog.show_modal();
        }
        if let Some(id) = self.focus.take() {
            focus::give(&[id, TITLE.to_owned()]);
            self.name_field.cast().iter().for_each(HtmlInputElement::select);
        }
    }
}

fn row_id(id: u64) -> String {
    format!("design-{id}")
}

fn button(ctx: &Context<MyDesigns>, into: Tag, label: &'static str, msg: Msg) -> Tag {
    into.clicked(ctx.link().callback(move |_| msg.clone())).text(label)
}

impl MyDesigns {
    fn handle(&mut self, ctx: &Context<Self>, msg: Msg) -> Result<(), Failure> {
        match msg {
            Msg::Show => {
                let link = ctx.link().clone();
                let refresh = move |_: &Event| link.send_message(Msg::Refresh);
                self.watch = Some(EventListener::new(&gloo::utils::window(), "storage", refresh));
            }
            Msg::Close => {
                // This gives the focus back to the button.
                self.dialog.cast().iter().for_each(HtmlDialogElement::close);
                self.watch = None;
            }
            Msg::Refresh => {}
            Msg::ReadFile(file) => ctx
                .link()
                .send_future(async move { Msg::Add(file.name(), files::read(&file).await) }),
            Msg::Add(name, Err(why)) => self.error = Some(format!("{name}: {why}")),
            Msg::Add(name, Ok(text)) => {
                let design = Design::read(&text).unwrap_or_default();
                let name = if design.title.is_empty() {
                    name.trim_end_matches(".toml")
                } else {
                    &design.title
                };
                let slot = library::slot(&design, ctx.props().task.as_ref().map(|task| &*task.0));
                let content = Content { text, typed: None };
                let saved = match LIBRARY.add(name, &slot, content.clone()) {
                    // It opens all the same. Its first edit brings the warning.
                    Err(_) if *content.text != *ctx.props().text => {
                        Saved { id: 0, changed_ms: 0, slot, name: name.to_owned(), content }
                    }
                    saved => saved?,
                };
                ctx.link().send_message(Msg::Open(saved));
            }
            Msg::Open(saved) => {
                self.handle(ctx, Msg::Close)?;
                let editor = Hub::of(ctx).editor.listener().expect("the column draws the editor");
                editor.emit(ToEditor::Load(saved));
            }
            Msg::Duplicate(Saved { name, slot, content, .. }) => {
                self.focus = Some(row_id(LIBRARY.add(&name, &slot, content)?.id));
            }
            Msg::Download(saved) => files::save(&saved.name, &saved.content.text),
            Msg::BeginRename(id) => {
                (self.renaming, self.focus) = (Some(id), Some(NAME_FIELD.into()))
            }
            Msg::Rename(id) => {
                self.focus = Some(row_id(id));
                if let Some(field) = self.name_field.cast::<HtmlInputElement>() {
                    LIBRARY.rename(id, &field.value())?;
                }
            }
            Msg::Delete(id) => {
                self.deleted.extend(LIBRARY.delete(id));
                self.focus = Some(UNDO.into());
            }
            Msg::Undo => {
                if let Some(saved) = self.deleted.last() {
                    self.focus = Some(row_id(LIBRARY.insert(saved.clone())?.id));
                    self.deleted.pop();
                }
            }
        }
        Ok(())
    }

    fn dialog(&self, ctx: &Context<Self>) -> Tag {
        let (Props { text, task }, mut all, open) = (ctx.props(), LIBRARY.all(), open_id());
        if let Some(slot) = task.as_ref().map(|(task, _)| library::slot(task, Some(task))) {
            all.retain(|saved| saved.slot == slot);
        }
        let add = |label, text: String| {
            button(ctx, tag!(button), label, Msg::Add(String::new(), Ok(text)))
        };
        let start =
            task.as_ref().map_or_else(|| Design::default().write(), |task| task.1.to_string());
        let is_listed = all.iter().any(|saved| Some(saved.id) == open);
        let buttons = tag!(div, class: "row")
            .child(add("New design", start))
            .child(files::button("Open a file", ctx.link().callback(Msg::ReadFile)))
            .maybe((!is_listed).then(|| add("Save this board", text.to_string())))
            .child(button(ctx, tag!(button), "Close", Msg::Close));
        let undo = self.deleted.last().map(|saved| {
            tag!(p, class: "designs-deleted")
                .child(tag!(span).text(format!("Deleted “{}”.", saved.name)))
                .child(button(ctx, tag!(button, id: UNDO, class: "small"), "Undo", Msg::Undo))
        });
        let lead = match all.is_empty() {
            true => "None yet. A design is saved here with your first edit, in this browser only.",
            false => "Each edit is saved, in this browser only. Download what you must not lose.",
        };
        let title = if task.is_some() { "My designs for this task" } else { "My designs" };
        tag!(dialog, class: "designs", "aria-labelledby": TITLE)
            .node_ref(self.dialog.clone())
            .on(Rc::new(html::oncancel::Wrapper::new(ctx.link().callback(|_| Msg::Close))))
            .child(tag!(h2, id: TITLE, tabindex: "-1").text(title))
            .child(tag!(p, class: "board-aside").text(lead))
            .child(
                tag!(ul)
                    .children(all.iter().map(|saved| self.row(ctx, saved, Some(saved.id) == open))),
            )
            .child(
                tag!(div, role: "status")
                    .maybe(undo)
                    .maybe(self.error.clone().map(|why| tag!(p, class: "error").text(why))),
            )
            .child(buttons)
    }

    fn row(&self, ctx: &Context<Self>, saved: &Saved, is_open: bool) -> Tag {
        let (id, link) = (saved.id, ctx.link().clone());
        let row = tag!(li, "aria-current": is_open.then_some("true")).key(id);
        if self.renaming == Some(id) {
            let field = tag!(input, id: NAME_FIELD, "type": "text", "aria-label": "Name",
                value: saved.name.clone(), maxlength: NAME_MAX.to_string(), autocomplete: "off");
            let form = tag!(form)
                .child(field.node_ref(self.name_field.clone()))
                .child(tag!(button).text("Rename"));
            return row.child(form.on_submit(move |event| {
                event.prevent_default();
                link.send_message(Msg::Rename(id));
            }));
        }
        let note = if is_open { "on the board".to_owned() } else { age(saved.changed_ms) };
        let name = tag!(button, id: row_id(id), class: "designs-open")
            .child(tag!(b).text(saved.name.clone()))
            .child(tag!(small).text(note));
        let actions = [
            ("Rename", Msg::BeginRename(id)),
            ("Duplicate", Msg::Duplicate(saved.clone())),
            ("Download", Msg::Download(saved.clone())),
            ("Delete", Msg::Delete(id)),
        ];
        let actions =
            actions.map(|(label, msg)| button(ctx, tag!(button, class: "small"), label, msg));
        row.child(button(ctx, name, "", Msg::Open(saved.clone())))
            .child(tag!(div, role: "group", "aria-label": saved.name.clone()).children(actions))
    }
}

fn age(changed_ms: u64) -> String {
    match (js_sys::Date::now() as u64).saturating_sub(changed_ms) / 60_000 {
        _ if changed_ms == 0 => "an earlier draft".to_owned(),
        0 => "saved just now".to_owned(),
        minutes @ ..60 => format!("saved {minutes} min ago"),
        minutes @ ..2_880 => format!("saved {} h ago", minutes / 60),
        minutes => format!("saved {} days ago", minutes / 1_440),
    }
}
