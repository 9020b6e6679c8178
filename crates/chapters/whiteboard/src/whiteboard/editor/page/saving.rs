//! Each edit is saved in My designs. A link, preset or file gets an entry of its own with its first edit.

use super::{Editor, Props, Version, focus};
use crate::whiteboard::editor::library::browser::{LIBRARY, open_id, set_open_id};
use crate::whiteboard::editor::library::{self, Content, Failure, Saved};
use crate::whiteboard::editor::viewpoint::Viewpoint;
use design::Design;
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

#[derive(PartialEq)]
pub enum Warning {
    Unsaved(Failure),
    /// Another tab has changed the design, so this one's version has got this name.
    Copied(String),
}

impl Editor {
    /// Finds the entry of the design that has arrived, or else offers the latest of its task.
    pub(super) fn recognize(&mut self, props: &Props) {
        if props.is_sketch {
            return;
        }
        let (slot, open) = (library::slot(&props.design, props.task.as_deref()), open_id());
        let mut all = LIBRARY.all();
        all.retain(|saved| saved.slot == slot);
        let same = all.iter().filter(|saved| *saved.content.text == *props.text);
        let document = &self.history.present().document;
        let saved = document
            .saved
            .take()
            .or_else(|| same.min_by_key(|saved| Some(saved.id) != open).cloned());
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
        let outcome = match &*known {
            None if *text == document.first_text && content.typed.is_none() => None,
            Some(known) if known.content == content => None,
            None => Some(LIBRARY.add(&design.title, &slot, content)),
            Some(known) => Some(LIBRARY.update(known, &slot, content)),
        };
        // After an edit, the design at hand is the last one.
        self.draft.take_if(|_| outcome.is_some());
        let before = self.warning.take_if(|warning| matches!(warning, Warning::Unsaved(_)));
        let warning = match outcome {
            None => None,
            Some(Err(why)) => Some(Warning::Unsaved(why)),
            Some(Ok(saved)) => {
                let is_copy = known.replace(saved.clone()).is_some_and(|old| old.id != saved.id);
                is_copy.then_some(Warning::Copied(saved.name))
            }
        };
        if warning.is_some() {
            self.reveal = (warning != before).then_some(".editor-warning").or(self.reveal);
            self.warning = warning;
        }
        set_open_id(known.as_ref().map(|saved| saved.id));
    }

    pub(super) fn load(&mut self, props: &Props, listed: Saved) {
        let saved = LIBRARY.get(listed.id).unwrap_or(listed);
        let Content { text, typed } = saved.content.clone();
        (self.viewpoint, self.draft, self.warning) = (Viewpoint::default(), None, None);
        self.focus.push(focus::HEADING.to_owned());
        let Ok(design) = Design::read(&text) else {
            return self.restore(props, typed.unwrap_or(text));
        };
        set_open_id(Some(saved.id));
        let text = text.into();
        let document = Document::new(&text, Some(saved));
        self.history.push(Version { design: Rc::new(design), text, document });
        self.send(props);
        typed.into_iter().for_each(|typed| self.restore(props, typed));
    }
}
