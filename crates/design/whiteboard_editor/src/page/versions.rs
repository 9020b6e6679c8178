//! The versions of the design: how they arrive, change and go to the page.

use super::saving::Document;
use super::{Editor, Fold, Props, Version, focus};
use crate::board::Board;
use crate::history::History;
use crate::library;
use crate::viewpoint::Viewpoint;
use design::edit::Edit;
use design::{Design, Mistake};
use gloo::timers::callback::Timeout;
use std::rc::Rc;

/// The pause in typing after which the run starts again, in milliseconds.
const PAUSE_MS: u32 = 300;

impl Editor {
    pub(super) fn design(&self) -> Rc<Design> {
        self.history.present().design.clone()
    }

    pub(super) fn board(&self, props: &Props) -> Board {
        Board { design: self.design(), task: props.task.clone() }
    }

    /// Takes a design that the user has not made here: a link, a preset or a file.
    pub(super) fn arrive(&mut self, props: &Props) {
        let version = Version {
            design: props.design.clone(),
            text: props.text.clone(),
            document: Document::new(&props.text, None),
        };
        // Undo must not bring another system into a task.
        let slot = library::slot(&props.design, props.task.as_deref());
        let present = self.history.present();
        // The judge adds the needs of a task. The open menu outlives that.
        let (old, new) = (&present.design, &props.design);
        if old.parts != new.parts || old.endpoints != new.endpoints {
            (self.viewpoint, self.shows_steps) = (Viewpoint::default(), false);
        }
        self.viewpoint = self.viewpoint.after(old, new, None);
        if props.task.is_some() && present.document.is_saved_in(&slot) && differs_in_needs(old, new)
        {
            // It is still the user's design, so its earlier text is not offered in its place.
            self.history.amend(self.next(version.design, version.text));
        } else if present.text != props.text || present.document.is_outside(&slot) {
            let board = Board { design: props.design.clone(), task: props.task.clone() };
            match board.foul(&self.design()) {
                Some(_) if !props.is_sketch => self.history = History::new(version),
                _ => self.history.push(version),
            }
        }
        (self.typed, self.typing) = (None, None);
        self.sent.clear();
        self.recognize(props);
    }

    /// Shows a half-typed text again.
    pub(super) fn restore(&mut self, props: &Props, typed: String) {
        if let Err(mistakes) = self.parse(props, &typed) {
            (self.typed, self.fold) = (Some((typed.into(), mistakes)), Some(Fold::Text));
        }
    }

    /// The version that follows the present one.
    fn next(&self, design: Rc<Design>, text: Rc<str>) -> Version {
        Version { design, text, document: self.history.present().document.clone() }
    }

    fn publish(&mut self, props: &Props) {
        self.send(props);
        self.save(props);
    }

    /// Sends the present version to the page, which runs it.
    pub(super) fn send(&mut self, props: &Props) {
        (self.typed, self.typing) = (None, None);
        let text = self.history.present().text.clone();
        self.sent.push(text.clone());
        props.on_text.emit(text.to_string());
    }

    pub(super) fn apply(&mut self, props: &Props, edit: &Edit) {
        let before = self.design();
        self.viewpoint = self.viewpoint.after(&before, &edit.design, edit.place);
        if edit.design != *before {
            let text = edit.design.rewrite(&self.history.present().text);
            // The text may have a new endpoint at another position.
            let design = Design::read(&text).unwrap_or_else(|_| edit.design.clone());
            if design.endpoints != edit.design.endpoints {
                self.viewpoint =
                    Viewpoint { menu: None, ..self.viewpoint }.after(&edit.design, &design, None);
            }
            self.history.push(self.next(Rc::new(design), text.into()));
            self.publish(props);
        }
    }

    pub(super) fn replace(&mut self, props: &Props, text: Rc<str>) {
        if let Ok(design) = self.parse(props, &text) {
            self.viewpoint = self.viewpoint.after(&self.design(), &design, None);
            self.history.push(self.next(design, text));
            self.publish(props);
        }
    }

    /// Takes a change from the board, and shows the steps that it has made. The focus stays on the board.
    pub(super) fn apply_drawn(&mut self, props: &Props, edit: &Edit) {
        if edit.place.is_some() {
            self.viewpoint.menu = None;
        }
        self.apply(props, edit);
    }

    pub(super) fn travel(&mut self, props: &Props, go: fn(&mut History<Version>), said: &str) {
        let before = self.design();
        let document = self.history.present().document.clone();
        go(&mut self.history);
        self.hub.is_other_design.set(!Rc::ptr_eq(&document, &self.history.present().document));
        self.viewpoint = self.viewpoint.after(&before, &self.design(), None);
        said.clone_into(&mut self.said);
        if let Some(id) = focus::present() {
            self.focus = vec![id, focus::HEADING.to_owned()];
        }
        self.publish(props);
    }

    fn parse(&self, props: &Props, text: &str) -> Result<Rc<Design>, Vec<Mistake>> {
        let design = Design::read_all(text)?;
        // The text of another brief leaves this task.
        let is_same_task = props.is_sketch || design.brief == self.design().brief;
        match self.board(props).foul(&design).filter(|_| is_same_task) {
            Some(message) => Err(vec![Mistake::new(message)]),
            None => Ok(Rc::new(design)),
        }
    }

    /// Takes a keystroke. The last good design runs on while the text has a mistake.
    pub(super) fn read(&mut self, props: &Props, text: Rc<str>) {
        match self.parse(props, &text) {
            Err(mistakes) => self.typed = Some((text, mistakes)),
            Ok(design) => {
                let version = self.next(design, text.clone());
                let add = if self.typing.is_some() { History::amend } else { History::push };
                add(&mut self.history, version);
                (self.viewpoint, self.typed) = (Viewpoint::default(), None);
                self.sent.push(text.clone());
                let on_text = props.on_text.clone();
                self.typing = Some(Timeout::new(PAUSE_MS, move || on_text.emit(text.to_string())));
            }
        }
        self.save(props);
    }
}

/// Whether two designs differ in the needs of their flows, and in nothing else.
fn differs_in_needs(old: &Design, new: &Design) -> bool {
    let mut completed = old.clone();
    for (flow, theirs) in completed.flows.iter_mut().zip(&new.flows) {
        flow.needs.clone_from(&theirs.needs);
    }
    old != new && completed == *new
}
