//! Each edit is saved in My designs. A link, preset or file gets an entry of its own with its first edit.

use super::{Editor, Props, Version, focus};
use crate::library::{self, LIBRARY};
use crate::viewpoint::Viewpoint;
use design::Design;
use lab_kit::web::library::{Content, Saved, Warning};
use std::cell::RefCell;
use std::rc::Rc;

/// What the versions of one design share.
pub struct Document {
    first_text: Rc<str>,
    /// Its entry, as this tab has last read or written it.
    saved: RefCell<Option<Saved>>,
}

impl Document {
    pub fn new(first_text: &Rc<str>, saved: Option<Saved>) -> Rc<Document> {
        Rc::new(Document { first_text: first_text.clone(), saved: RefCell::new(saved) })
    }

    pub fn is_saved_in(&self, slot: &str) -> bool {
        self.saved.borrow().as_ref().is_some_and(|saved| saved.slot == slot)
    }

    /// Whether it is saved for another task. A teacher's task may begin with the very text of the teacher's design.
    pub fn is_outside(&self, slot: &str) -> bool {
        self.saved.borrow().as_ref().is_some_and(|saved| saved.slot != slot)
    }
}

impl Editor {
    /// Finds the entry of the design that has arrived, or else offers the latest of its task.
    pub(super) fn recognize(&mut self, props: &Props) {
        if props.is_sketch {
            return;
        }
        let slot = library::slot(&props.design, props.task.as_deref());
        let mut all = LIBRARY.all();
        all.retain(|saved| saved.slot == slot);
        let document = &self.history.present().document;
        let saved = document.saved.take().or_else(|| LIBRARY.recognize(&all, &props.text));
        document.saved.replace(saved.clone());
        (self.draft, self.warning) = (all.into_iter().next().filter(|_| saved.is_none()), None);
        if let Some(typed) = saved.and_then(|saved| saved.content.typed) {
            self.restore(props, typed);
        }
        self.save(props);
    }

    pub(super) fn save(&mut self, props: &Props) {
        if props.is_sketch {
            return;
        }
        let Version { design, text, document } = self.history.present();
        let typed = self.typed.as_ref().map(|(typed, _)| typed.to_string());
        let content = Content { text: text.to_string(), typed };
        let slot = library::slot(design, props.task.as_deref());
        let mut known = document.saved.borrow_mut();
        let is_edited = match &*known {
            None => *text != document.first_text || content.typed.is_some(),
            Some(known) => known.content != content,
        };
        // After an edit, the design at hand is the last one.
        self.draft.take_if(|_| is_edited);
        let before = self.warning.take_if(|warning| matches!(warning, Warning::Unsaved(_)));
        let warning =
            is_edited.then(|| LIBRARY.save(&mut known, &design.title, &slot, content)).flatten();
        if warning.is_some() {
            self.reveal = (warning != before).then_some(".editor-warning").or(self.reveal);
            self.warning = warning;
        }
        LIBRARY.set_open_id(known.as_ref().map(|saved| saved.id));
    }

    pub(super) fn load(&mut self, props: &Props, listed: Saved) {
        let saved = LIBRARY.get(listed.id).unwrap_or(listed);
        let Content { text, typed } = saved.content.clone();
        (self.viewpoint, self.draft, self.warning) = (Viewpoint::default(), None, None);
        self.focus.push(focus::HEADING.to_owned());
        let Ok(design) = Design::read(&text) else {
            // Its repaired text must not replace the design that is still on the board.
            let shown = self.history.present().clone();
            self.history.push(Version { document: Document::new(&shown.text, None), ..shown });
            LIBRARY.set_open_id(None);
            return self.restore(props, typed.unwrap_or(text));
        };
        LIBRARY.set_open_id(Some(saved.id));
        let text = text.into();
        let document = Document::new(&text, Some(saved));
        self.history.push(Version { design: Rc::new(design), text, document });
        self.shows_steps = false;
        self.hub.is_other_design.set(true);
        self.send(props);
        typed.into_iter().for_each(|typed| self.restore(props, typed));
    }
}
