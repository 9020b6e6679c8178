//! The page's state, and what each message does to it.

mod files;
mod navigation;
mod playing;
mod view;

use crate::address::Address;
use crate::charts::Past;
use crate::host::{Host, Props};
use crate::message::{Dialog, FileMsg, Msg, Notice, PlayMsg};
use crate::run::{Run, add_faults};
use design::edit::Edit;
use design_sim::plan::ComponentId;
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use lab_kit::view::workspace::SharedState;
use lab_kit::web::library::dialog;
use navigation::Trail;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, File};
use whiteboard_editor::board::Board;
use whiteboard_editor::hub::{Fold, Hub, Status, Subscription, ToEditor};
use whiteboard_editor::{surface, traces};
use whiteboard_picture::draw::size::Measured;
use whiteboard_player::controls::{Frames, listen_to_space};
use yew::prelude::*;

const STYLES: [&str; 7] = [
    whiteboard_picture::draw::STYLE,
    whiteboard_editor::STYLE,
    surface::STYLE,
    dialog::STYLE,
    traces::STYLE,
    whiteboard_picture::draw::readout::STYLE,
    include_str!("../style.css"),
];
const NOTICE_MS: u32 = 4_000;
/// Where Space has no use of its own.
const PLAYS: &str =
    ":is(body, main):not(:has(.review)), .own-work :is([type=range], h2, .wb-board > svg *)";

/// The page. Its context must have a `WorkerSpawner`.
pub fn draw(props: Props) -> Html {
    STYLES.into_iter().for_each(props.host.adopt_style);
    html!(<Page ..props />)
}

struct Page {
    host: Host,
    run: Run,
    /// The number of designs that were opened, and the first text of this one.
    opened: (u32, Rc<str>),
    address: Address,
    trail: Trail,
    past: Rc<Past>,
    /// The component that was overloaded last. It has a chart while none is selected.
    strained: Option<ComponentId>,
    editor: Status,
    /// The number of times that a review was asked for, and its report. Its code comes with the first.
    reviews: u32,
    exports: u32,
    dialog: Option<Dialog>,
    /// The file that is being imported.
    traces: Option<File>,
    notice: Option<(Notice, Option<Timeout>)>,
    is_still: bool,
    frames: Frames,
    /// When a frame last had a picture.
    drawn_ms: f64,
    size: Measured,
    shared: SharedState,
    callbacks: Callbacks,
    _status: Subscription<Status>,
    _listeners: Vec<EventListener>,
}

/// They are made once, so that a frame draws only the components that have changed.
struct Callbacks {
    send: Callback<Msg>,
    on_text: Callback<String>,
    on_fault: Callback<String>,
    on_seek: Callback<u64>,
    on_address: Callback<(String, bool)>,
}

impl Component for Page {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Page {
        let (host, send, shared) =
            (ctx.props().host, ctx.link().callback(|msg| msg), SharedState::default());
        let run = Run::open(&Address::default()).expect("the empty board is a design");
        let mut listeners = traces::listen_for_drops(&send.reform(|file: File| {
            let is_design = file.name().to_ascii_lowercase().ends_with(".toml");
            Msg::File(if is_design { FileMsg::Read(file) } else { FileMsg::Import(file) })
        }));
        listeners.push(listen_to_space(PLAYS, send.reform(|()| Msg::Play(PlayMsg::Toggle))));
        listeners.push(listen_for_help(send.clone()));
        let mut page = Page {
            host,
            opened: (0, run.live.text()),
            past: Rc::new(Past::of(&run.live, None, None)),
            run,
            address: Address::default(),
            trail: Trail::default(),
            strained: None,
            editor: Status::default(),
            reviews: 0,
            exports: 0,
            dialog: None,
            traces: None,
            notice: None,
            is_still: (host.prefers_stillness)(),
            frames: Frames::new(true),
            drawn_ms: 0.0,
            size: Measured::default(),
            _status: shared.get::<Hub>().status.listen(send.reform(Msg::EditorShows)),
            shared,
            callbacks: Callbacks {
                on_text: send.reform(Msg::Edited),
                on_fault: send.reform(|name| Msg::Play(PlayMsg::Fault(name))),
                on_seek: send.reform(|at| Msg::Play(PlayMsg::Seek(at))),
                on_address: send.reform(|(keys, is_step)| Msg::ReviewMoved(keys, is_step)),
                send,
            },
            _listeners: listeners,
        };
        page.follow(&ctx.props().query);
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.follow(&ctx.props().query);
        true
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Frame => return self.play_frame(),
            Msg::Resized => self.size.measure(),
            Msg::Play(msg) => self.play(msg),
            Msg::File(msg) => self.handle_file(msg),
            Msg::Share(msg) => self.share(msg),
            Msg::Edited(text) if self.hub().is_other_design.take() => self.open(&text),
            Msg::Edited(text) => self.take_edit(&text),
            Msg::EditorShows(status) if status == self.editor => return false,
            Msg::EditorShows(status) => self.editor = status,
            Msg::Editor(msg) => self.tell_editor(msg),
            Msg::TypedTitle(title) => {
                let edit = self.board().edit(&|edit| retitle(edit, &title));
                self.tell_editor(ToEditor::Entering(edit.ok().map(Rc::new)));
                return false;
            }
            Msg::Title(title) => self.edit(&|edit| retitle(edit, &title)),
            Msg::ApplySizes(sized) => {
                self.dialog = None;
                self.edit(&|edit| edit.design.components.clone_from(&sized.components));
                whiteboard_editor::focus::give(&["own-size".to_owned()]);
            }
            Msg::KeepFaults => {
                let faults = self.run.live.hand_faults();
                self.edit(&|edit| add_faults(&mut edit.design, &faults));
                self.tell_editor(ToEditor::Fold(Fold::Run));
            }
            Msg::ToggleReview => self.show_review(!self.is_reviewing()),
            Msg::ReviewMoved(keys, is_step) => {
                self.address.review.0 = keys;
                self.write_address(is_step);
            }
            Msg::WriteAddress => {
                self.write_address(false);
                return false;
            }
            Msg::Dialog(dialog) => self.dialog = dialog,
            Msg::Notify(Some(notice)) => self.notify(notice),
            Msg::Notify(None) => self.notice = None,
        }
        self.update_charts();
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let page = Html::from(self.draw());
        html!(<ContextProvider<SharedState> context={self.shared.clone()}>{page}</ContextProvider<SharedState>>)
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first {
            self.size.observe(ctx.link().callback(|()| Msg::Resized));
        }
        self.request_frame();
    }
}

impl Page {
    fn hub(&self) -> Rc<Hub> {
        self.shared.get()
    }

    fn is_reviewing(&self) -> bool {
        self.address.review.view().is_some()
    }

    fn tell_editor(&mut self, msg: ToEditor) {
        if matches!(msg, ToEditor::Fold(_)) {
            self.show_review(false);
        }
        self.hub().editor.listener().expect("the page draws the editor").emit(msg);
    }

    fn board(&self) -> Board {
        Board { design: self.run.design.clone(), task: None }
    }

    fn edit(&mut self, change: &dyn Fn(&mut Edit)) {
        match self.board().edit(change) {
            Ok(edit) => self.tell_editor(ToEditor::Apply(Rc::new(edit))),
            Err(why) => self.notify(Notice::Failure(why)),
        }
    }

    fn notify(&mut self, notice: Notice) {
        let timer =
            matches!(notice, Notice::Brief(_)).then(|| self.later(NOTICE_MS, Msg::Notify(None)));
        self.notice = Some((notice, timer));
    }

    fn later(&self, ms: u32, msg: Msg) -> Timeout {
        let send = self.callbacks.send.clone();
        Timeout::new(ms, move || send.emit(msg))
    }
}

fn retitle(edit: &mut Edit, title: &str) {
    title.trim().clone_into(&mut edit.design.title);
}

fn listen_for_help(send: Callback<Msg>) -> EventListener {
    EventListener::new(&gloo::utils::document(), "keydown", move |event| {
        let field = || {
            event
                .target_dyn_into::<Element>()?
                .closest("input:not([type=range]), textarea, dialog")
                .ok()?
        };
        if event.dyn_ref::<KeyboardEvent>().is_some_and(|event| event.key() == "?")
            && field().is_none()
        {
            send.emit(Msg::Dialog(Some(Dialog::Keys)));
        }
    })
}
