//! A person's own data: chosen, dropped or pasted. They are read here and stay in this tab.

use crate::session::Msg;
use crate::shell::browser;
use crate::ui::hear;
use crate::ui::lab_ref::LabRef;
use crate::ui::words::capital;
use lab_kit::Missing;
use lab_kit::intake::{Offer, Read};
use lab_kit::web::table::{Change, Chosen, Shown};
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlTextAreaElement};
use widgets::tag;
use yew::prelude::*;

/// A larger file is refused before it is read.
const BYTES_MAX: u64 = 64 * 1024 * 1024;
/// What pasted text is called.
const PASTED: &str = "pasted text";

/// Properties of [`OwnData`].
#[derive(Properties, PartialEq)]
pub struct OwnDataProps {
    /// The lab.
    pub lab: LabRef,
    /// Name and summary of the data on the stage, where they are the person's own.
    pub data: Option<(String, String)>,
    /// The digest of the data that a link waits for.
    pub awaited: Option<u64>,
    /// Hears what is asked.
    pub on: Callback<Msg>,
}

/// Loads data; on an error the former stay.
#[derive(Default)]
pub struct OwnData {
    file: Option<Opened>,
    error: Option<String>,
    is_hovered: bool,
    /// The file that is being read. An earlier one is dropped when it comes.
    reading: Option<File>,
    paste: NodeRef,
}

/// The last file. It is kept, so that it can be read in another way.
#[derive(Default)]
struct Opened {
    name: String,
    bytes: Vec<u8>,
    chosen: Chosen,
    said: String,
    preview: Option<Shown>,
}

/// What happens to the control.
pub enum DataMsg {
    /// A file was chosen or dropped.
    File(Option<File>),
    /// A file was read, or could not be.
    Read(File, Result<Vec<u8>, String>),
    /// The lab's reader has come, or could not be loaded.
    Ready(Result<Read, Missing>),
    /// The file is to be read in another way.
    Change(Change),
    /// The file is put away.
    Unload,
    /// The pasted text is to be used.
    Paste,
    /// Something is held over the control, or no longer.
    Hover(bool),
}

impl Component for OwnData {
    type Message = DataMsg;
    type Properties = OwnDataProps;

    fn create(_ctx: &Context<Self>) -> OwnData {
        OwnData::default()
    }

    fn update(&mut self, ctx: &Context<Self>, msg: DataMsg) -> bool {
        match msg {
            DataMsg::Hover(is_hovered) => self.is_hovered = is_hovered,
            DataMsg::File(file) => {
                self.is_hovered = false;
                self.error = self.open(ctx, file).err();
            }
            DataMsg::Read(file, _) if self.reading.as_ref() != Some(&file) => return false,
            DataMsg::Read(file, Ok(bytes)) => self.keep(ctx, file.name(), bytes),
            DataMsg::Read(file, Err(why)) => {
                (self.reading, self.error) = (None, Some(format!("{}: {why}.", file.name())));
            }
            DataMsg::Ready(read) => {
                self.reading = None;
                let read = read.map_err(|why| format!("The file could not be read: {why}."));
                let is_new = |file: &Opened| file.name == PASTED && file.preview.is_none();
                let is_pasted = self.file.as_ref().is_some_and(is_new);
                self.error = read.and_then(|read| self.parse(ctx, read)).err();
                if is_pasted && self.error.is_none() {
                    // What came of the text is in the picture.
                    browser::scroll_to("main");
                }
            }
            DataMsg::Change(change) => {
                if let Some(Opened { chosen, preview: Some(preview), .. }) = &mut self.file {
                    chosen.change(change, preview);
                    fetch_reader(ctx);
                }
                return false;
            }
            DataMsg::Unload => {
                (self.file, self.error) = (None, None);
                ctx.props().on.emit(Msg::Unload);
            }
            DataMsg::Paste => {
                let area = self.paste.cast::<HtmlTextAreaElement>();
                let text = area.map(|area| area.value()).unwrap_or_default();
                self.keep(ctx, PASTED.to_owned(), text.into_bytes());
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let props = ctx.props();
        let onchange = link.callback(|event: Event| {
            let input = hear::input(&event);
            let file = input.files().and_then(|files| files.get(0));
            // Otherwise the browser ignores the same file when it is chosen again.
            input.set_value("");
            DataMsg::File(file)
        });
        let hover = |is_hovered: bool| {
            link.callback(move |event: DragEvent| {
                event.prevent_default();
                DataMsg::Hover(is_hovered)
            })
        };
        let ondrop = link.callback(|event: DragEvent| {
            event.prevent_default();
            DataMsg::File(event.data_transfer().and_then(|transfer| transfer.files()?.get(0)))
        });
        let (name, summary) = props.data.clone().unwrap_or_default();
        let held = tag!(p, class: "held", hidden: props.data.is_none())
            .child(tag!(b).text(name))
            .text([" ", &summary, " "].concat())
            .child(
                tag!(button, class: "plain")
                    .clicked(link.callback(|_| DataMsg::Unload))
                    .text("Use the lab’s data again"),
            );
        let file = tag!(label, class: "button")
            .child(tag!(input, "type": "file", class: "unseen").changed(onchange))
            .text(if self.reading.is_some() { "Reading…" } else { "Choose a file" });
        let text = tag!(textarea, rows: "5", "aria-label": "Pasted data", spellcheck: "false",
            autocorrect: "off", autocapitalize: "off")
        .node_ref(self.paste.clone());
        let paste = tag!(details, class: "more")
            .child(tag!(summary).text("Paste text"))
            .child(text)
            .child(tag!(button).clicked(link.callback(|_| DataMsg::Paste)).text("Use this text"));
        let class = if self.is_hovered { "drop-zone hovered" } else { "drop-zone" };
        let zone = tag!(div, class: class)
            .on(Rc::new(html::ondrop::Wrapper::new(ondrop)))
            .on(Rc::new(html::ondragover::Wrapper::new(hover(true))))
            .on(Rc::new(html::ondragleave::Wrapper::new(hover(false))))
            .child(held)
            .child(file)
            .child(
                tag!(p).text("or drop one here. It stays in this tab; nothing is sent anywhere."),
            )
            .child(paste);
        let error = tag!(p, class: "error", role: "alert", hidden: self.error.is_none())
            .text(self.error.clone());
        let in_use = self.file.as_ref().filter(|_| self.error.is_none() && props.data.is_some());
        let said = in_use
            .filter(|file| !file.said.is_empty())
            .map(|file| capital(file.said.trim_end_matches('.')) + ".");
        let preview = self.file.as_ref().and_then(|file| file.preview.as_ref());
        let preview = preview.map(|one| one.draw("the file", &link.callback(DataMsg::Change)));
        tag!(section, class: "panel own-data", "aria-labelledby": "data-title")
            .child(tag!(h2, id: "data-title").text("Your data"))
            .child(zone)
            .child(tag!(div).maybe(preview))
            .child(tag!(p, "aria-live": "polite").text(said))
            .child(error)
            .into()
    }
}

impl OwnData {
    fn keep(&mut self, ctx: &Context<Self>, name: String, bytes: Vec<u8>) {
        self.file = Some(Opened { name, bytes, ..Opened::default() });
        fetch_reader(ctx);
    }

    /// Parses the file and puts its data on the stage.
    fn parse(&mut self, ctx: &Context<Self>, read: Read) -> Result<(), String> {
        let Some(Opened { name, bytes, chosen, said, preview }) = &mut self.file else {
            return Ok(());
        };
        let digest = ctx.props().awaited.filter(|_| preview.is_none());
        let outcome = read(&Offer { name, bytes, choice: chosen.choice(), digest });
        (*said, *preview) = (outcome.said, outcome.preview.map(Shown::from));
        ctx.props().on.emit(Msg::Load(outcome.data.map_err(|why| format!("{name}: {why}."))?));
        Ok(())
    }

    /// Begins to read a file.
    fn open(&mut self, ctx: &Context<Self>, file: Option<File>) -> Result<(), String> {
        let Some(file) = file else {
            return Err("That was not a file. Choose a file, or paste its text.".to_owned());
        };
        if file.size() > BYTES_MAX as f64 {
            let mebibytes = (file.size() as u64).div_ceil(1024 * 1024);
            return Err(format!(
                "{} has {mebibytes} MiB; at most 64 MiB can be read.",
                file.name()
            ));
        }
        let link = ctx.link().clone();
        self.reading = Some(file.clone());
        spawn_local(async move {
            let bytes = lab_kit::web::file::read(&file, BYTES_MAX).await;
            link.send_message(DataMsg::Read(file, bytes));
        });
        Ok(())
    }
}

/// Asks for the code of the lab's reader.
fn fetch_reader(ctx: &Context<OwnData>) {
    let (Some(intake), link) = (ctx.props().lab.input.intake, ctx.link().clone()) else { return };
    spawn_local(async move { link.send_message(DataMsg::Ready(intake.reader.load(|_| ()).await)) });
}
