//! The user's own words on the board: notes, and the title. Both are typed in place.

use super::input::{self, GROUND};
use super::overlays::at;
use super::viewport::Viewport;
use super::{Mode, Msg, Surface};
use design::{NOTE_LETTERS_MAX, NOTES_MAX, Note, PLACE_MAX};
use lab_kit::view::drag::Drag;
use lab_kit::web::browser::command_key;
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use whiteboard_picture::draw::{rect, stickies};
use whiteboard_picture::layout::Area;
use whiteboard_picture::places::UNIT;
use widgets::circle::Place;
use widgets::tag;
use widgets::tag::Tag;
use yew::html::{onblur, onfocus};
use yew::{Callback, InputEvent, KeyboardEvent, MouseEvent, TargetCast};

/// The units by which an arrow key moves a note.
const NUDGE: f64 = 30.0;

/// What is typed. The numbers here and below are those of the design's notes.
#[derive(Clone, Copy, PartialEq)]
pub enum Subject {
    Title,
    Note(usize),
    /// With its middle in the diagram.
    NewNote(Place),
}

#[derive(Default)]
pub enum NoteMode {
    #[default]
    Idle,
    Selected(usize),
    /// With its present middle in the diagram.
    Dragged(usize, Place),
    /// The next press says where the note goes.
    Moving(usize),
    Typing(Subject, String),
}

#[derive(Default)]
pub struct Notes {
    pub mode: NoteMode,
    /// The place of the diagram at which the pointer went down.
    down: Option<Place>,
    /// A new note, which gets the focus once the design has it.
    awaited: Option<usize>,
}

#[derive(Clone)]
pub enum NoteMsg {
    Add,
    Edit(Subject),
    Typed(String),
    Finish {
        is_by_key: bool,
    },
    Discard,
    /// A pointer goes down at a place of the window.
    Down(Place),
    Drag(Drag),
    Focused(usize),
    Move(usize),
    Nudge(usize, f64, f64),
    Delete(usize),
}

impl Subject {
    fn selector(self) -> String {
        match self {
            Subject::Title => ".wb-title".to_owned(),
            Subject::Note(nth) => format!("[data-note='{nth}']"),
            Subject::NewNote(_) => ".wb-add-note".to_owned(),
        }
    }
}

impl Surface {
    pub(super) fn update_notes(&mut self, msg: NoteMsg) {
        match msg {
            NoteMsg::Add if self.map.stickies().len() == NOTES_MAX => {
                self.refusal = Some(format!("A design has at most {NOTES_MAX} notes."));
            }
            NoteMsg::Add => {
                let below = |nth: usize| self.map.hotspots[nth].area.at(0.5, 1.0).moved(0.0, 28.0);
                let free = self.viewport().place(self.room().at(0.25, 0.85));
                self.begin_typing(Subject::NewNote(self.selected.map_or(free, below)));
            }
            NoteMsg::Edit(subject) => self.begin_typing(subject),
            NoteMsg::Typed(typed) => {
                if let NoteMode::Typing(_, text) = &mut self.notes.mode {
                    *text = typed;
                }
            }
            NoteMsg::Finish { is_by_key } => self.finish_typing(is_by_key),
            NoteMsg::Discard => {
                if let NoteMode::Typing(subject, _) = std::mem::take(&mut self.notes.mode) {
                    (self.focus, self.refusal) = (Some(subject.selector()), None);
                }
            }
            NoteMsg::Down(at) => {
                self.notes.down = Some(self.viewport().place(self.size.within(at)));
                // A field loses the focus, which ends it.
                (self.is_by_key, self.selected, self.focus) = (false, None, Some(GROUND.into()));
            }
            NoteMsg::Drag(drag) => self.drag_note(drag),
            NoteMsg::Focused(nth)
                if !self.is_by_key || self.shows(rect(self.map.stickies()[nth].area)) => {}
            NoteMsg::Focused(nth) => {
                self.viewport = Some(Viewport::showing(
                    self.note_middle(nth),
                    self.room().centre(),
                    self.viewport().scale,
                ));
            }
            NoteMsg::Move(nth) => {
                (self.notes.mode, self.focus) =
                    (NoteMode::Moving(nth), Some(Subject::Note(nth).selector()));
            }
            NoteMsg::Nudge(nth, right, down) => {
                // From where it is drawn, a note that has stepped aside could never pass a component.
                let wanted = self.map.spot(self.reading.model.design.notes[nth].place);
                self.move_note(nth, wanted.moved(right * NUDGE, down * NUDGE));
            }
            NoteMsg::Delete(nth) => {
                (self.notes.mode, self.focus) = (NoteMode::Idle, Some(GROUND.into()));
                self.apply(self.board().edit(&|edit| drop(edit.design.notes.remove(nth))));
            }
        }
    }

    /// Lets go of a note, unless it is being typed.
    pub(super) fn leave_note(&mut self) {
        if !matches!(self.notes.mode, NoteMode::Typing(..)) {
            (self.notes.mode, self.notes.down) = (NoteMode::Idle, None);
        }
    }

    /// Follows a change of the design, which had so many notes before.
    pub(super) fn follow_notes(&mut self, before: usize) {
        let all = self.map.stickies();
        if all.iter().skip(before).any(|new| !self.shows(rect(new.area))) {
            self.viewport = None;
        }
        if all.len() < before
            && !matches!(self.notes.mode, NoteMode::Typing(Subject::Title | Subject::NewNote(_), _))
        {
            self.notes = Notes::default();
        }
        if let (Some(nth), NoteMode::Idle) = (self.notes.awaited.take(), &self.notes.mode) {
            self.focus = Some(Subject::Note(nth).selector());
        }
    }

    fn begin_typing(&mut self, subject: Subject) {
        let design = &self.reading.model.design;
        let text = match subject {
            Subject::Title => design.title.clone(),
            Subject::Note(nth) => design.notes[nth].text.clone(),
            Subject::NewNote(_) => String::new(),
        };
        (self.mode, self.selected, self.refusal) = (Mode::Idle, None, None);
        (self.notes.mode, self.focus) = (NoteMode::Typing(subject, text), Some(".wb-words".into()));
    }

    /// A note without text is deleted. A text that is refused stays in its field.
    fn finish_typing(&mut self, is_by_key: bool) {
        let NoteMode::Typing(subject, typed) = &self.notes.mode else { return };
        let (subject, text) = (*subject, typed.trim());
        let edit = self.board().edit(&|edit| match (subject, text) {
            (Subject::Title, _) => edit.design.title = text.replace('\n', " "),
            (Subject::Note(nth), "") => drop(edit.design.notes.remove(nth)),
            (Subject::Note(nth), _) => text.clone_into(&mut edit.design.notes[nth].text),
            (Subject::NewNote(_), "") => {}
            (Subject::NewNote(middle), _) => {
                edit.design
                    .notes
                    .push(Note { text: text.to_owned(), place: self.note_place(middle) });
            }
        });
        if let Ok(edit) = &edit {
            self.notes.mode = NoteMode::Idle;
            let (before, after) = (self.map.stickies().len(), edit.design.notes.len());
            if after > before {
                (self.viewport, self.notes.awaited) =
                    (Some(self.viewport()), is_by_key.then_some(before));
            }
            if is_by_key {
                self.focus = Some(if after < before { GROUND.into() } else { subject.selector() });
            }
        }
        self.apply(edit);
    }

    fn drag_note(&mut self, drag: Drag) {
        let Some(down) = self.notes.down else { return };
        let held =
            self.map.stickies().iter().position(|sticky| sticky.area.contains([down.x, down.y]));
        self.mode = Mode::Idle;
        match (drag, &self.notes.mode, held) {
            (Drag::Press, &NoteMode::Moving(nth), _) => self.move_note(nth, down),
            (Drag::Press, &NoteMode::Selected(nth), _) if held == Some(nth) => {
                self.begin_typing(Subject::Note(nth))
            }
            (Drag::Press, _, Some(nth)) => self.select_note(nth),
            (Drag::Move(_, to), _, Some(nth)) => {
                let to = self.viewport().place(self.size.within(to));
                self.notes.mode = NoteMode::Dragged(
                    nth,
                    self.note_middle(nth).moved(to.x - down.x, to.y - down.y),
                );
            }
            (Drag::Drop(_), &NoteMode::Dragged(nth, to), _) => self.move_note(nth, to),
            _ => self.leave_note(),
        }
    }

    fn select_note(&mut self, nth: usize) {
        (self.notes.mode, self.focus) =
            (NoteMode::Selected(nth), Some(Subject::Note(nth).selector()));
    }

    fn move_note(&mut self, nth: usize, to: Place) {
        self.select_note(nth);
        self.viewport = Some(self.viewport());
        self.apply(self.board().edit(&|edit| edit.design.notes[nth].place = self.note_place(to)));
    }

    fn note_middle(&self, nth: usize) -> Place {
        rect(self.map.stickies()[nth].area).centre()
    }

    fn note_place(&self, middle: Place) -> [i16; 2] {
        self.map
            .cell(middle, None)
            .map(|cells| ((cells * UNIT).round() as i16).clamp(-PLACE_MAX, PLACE_MAX))
    }

    /// The notes with their buttons, in a group that has the diagram's units.
    pub(super) fn note_layer(&self, group: Tag, send: &Callback<Msg>) -> Tag {
        let mut all = self.map.stickies().to_vec();
        if let NoteMode::Dragged(nth, to) = self.notes.mode {
            let size = rect(all[nth].area);
            all[nth].area = Area::around([to.x, to.y], [size.width, size.height]);
        }
        let buttons = all.iter().zip(&self.reading.model.design.notes).enumerate().map(|(nth, (sticky, note))| {
            let area = rect(sticky.area);
            let is_selected = matches!(self.notes.mode, NoteMode::Selected(own) | NoteMode::Moving(own) if own == nth);
            let edit = move || Msg::Note(NoteMsg::Edit(Subject::Note(nth)));
            tag!(rect, class: "press", role: "button", tabindex: "0", "data-note": nth,
                "data-selected": is_selected, "aria-label": format!("Note: {}", note.text),
                x: area.x, y: area.y, width: area.width, height: area.height, rx: 3.0)
            .pressed(input::some(send, move |event| on_key(&event, nth).map(Msg::Note)))
            .clicked(input::some(send, move |event: MouseEvent| (event.detail() == 0).then(edit)))
            .on(Rc::new(onfocus::Wrapper::new(send.reform(move |_| Msg::Note(NoteMsg::Focused(nth))))))
        });
        let is_moving = matches!(self.notes.mode, NoteMode::Moving(_));
        tag!(g, class: "wb-notes")
            .child(group.child(stickies::draw(&all)).child(tag!(g).children(buttons)))
            .maybe(is_moving.then(|| self.size.area.draw("wb-anywhere", 0.0)))
    }

    /// What the row of buttons offers for a note.
    pub(super) fn note_actions(&self) -> Vec<(&'static str, Msg)> {
        match self.notes.mode {
            NoteMode::Selected(nth) => vec![
                ("Edit", Msg::Note(NoteMsg::Edit(Subject::Note(nth)))),
                ("Move", Msg::Note(NoteMsg::Move(nth))),
                ("Delete", Msg::Note(NoteMsg::Delete(nth))),
            ],
            NoteMode::Moving(_) => vec![("Cancel", Msg::Cancel)],
            _ => Vec::new(),
        }
    }

    pub(super) fn note_hint(&self) -> Option<String> {
        matches!(self.notes.mode, NoteMode::Moving(_))
            .then(|| "Press where the note should go".to_owned())
    }

    pub(super) fn words_field(&self, send: &Callback<Msg>) -> Option<Tag> {
        let NoteMode::Typing(subject, text) = &self.notes.mode else { return None };
        let (name, pixel) = match *subject {
            Subject::Title => ("Title", Place::new(0.0, 0.0)),
            Subject::Note(nth) => ("Note", self.viewport().pixel(self.note_middle(nth))),
            Subject::NewNote(middle) => ("Note", self.viewport().pixel(middle)),
        };
        let by_key = |event: KeyboardEvent| {
            event.stop_propagation();
            let msg = match command_key(&event).as_str() {
                "Enter" if !event.shift_key() => NoteMsg::Finish { is_by_key: true },
                "Escape" => NoteMsg::Discard,
                _ => return None,
            };
            event.prevent_default();
            Some(Msg::Note(msg))
        };
        let typed = |event: InputEvent| {
            Msg::Note(NoteMsg::Typed(event.target_unchecked_into::<HtmlTextAreaElement>().value()))
        };
        let left = send.reform(|_| Msg::Note(NoteMsg::Finish { is_by_key: false }));
        let field = tag!(textarea, class: "wb-words", "aria-label": name, placeholder: name,
            maxlength: NOTE_LETTERS_MAX, enterkeyhint: "done", style: at(pixel));
        Some(
            field
                .value(text.clone().into())
                .typed(send.reform(typed))
                .pressed(input::some(send, by_key))
                .on(Rc::new(onblur::Wrapper::new(left))),
        )
    }
}

fn on_key(event: &KeyboardEvent, nth: usize) -> Option<NoteMsg> {
    let msg = match event.key().as_str() {
        "Enter" | "F2" => NoteMsg::Edit(Subject::Note(nth)),
        "Delete" | "Backspace" => NoteMsg::Delete(nth),
        "ArrowLeft" => NoteMsg::Nudge(nth, -1.0, 0.0),
        "ArrowRight" => NoteMsg::Nudge(nth, 1.0, 0.0),
        "ArrowUp" => NoteMsg::Nudge(nth, 0.0, -1.0),
        "ArrowDown" => NoteMsg::Nudge(nth, 0.0, 1.0),
        _ => return None,
    };
    event.prevent_default();
    Some(msg)
}
