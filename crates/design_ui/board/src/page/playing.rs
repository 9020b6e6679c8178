//! Frames, and the changes to the running system.

use super::Page;
use crate::charts::Past;
use crate::message::{Msg, Notice, PlayMsg};
use design::edit::Thing;
use design_sim::case::SECOND;
use design_sim::live::{Applied, Fault};
use design_sim::plan::{ComponentId, FlowId};
use lab_kit::web::browser::now_ms;
use std::rc::Rc;
use whiteboard_editor::viewpoint::Menu;

/// The run has new figures so often.
const TICK: u64 = SECOND / 10;
/// A picture costs as much as thousands of requests. So a run on its way to a distant moment has few.
const SEEK_PICTURE_MS: f64 = 250.0;

impl Page {
    /// The run waits during a review, which needs the cores.
    pub(super) fn request_frame(&mut self) {
        if self.run.needs_frames() && !self.is_reviewing() && self.traces.is_none() {
            self.frames.request(self.callbacks.send.reform(|()| Msg::Frame));
        }
    }

    /// Says whether there is a new picture.
    pub(super) fn play_frame(&mut self) -> bool {
        let before = self.run.live.now();
        let seconds = self.frames.take(self.run.live.has_work());
        seconds.into_iter().for_each(|seconds| self.run.advance(seconds));
        self.request_frame();
        let is_early = seconds.is_none()
            || self.run.is_seeking() && now_ms() < self.drawn_ms + SEEK_PICTURE_MS;
        if is_early && self.run.needs_frames() {
            return false;
        }
        self.drawn_ms = now_ms();
        let has_news = self.run.live.now() / TICK != before / TICK || !self.run.needs_frames();
        if has_news {
            self.update_charts();
            self.write_address_soon();
        }
        if let Some(why) = self.run.live.limit() {
            self.run.is_playing = false;
            self.notify(Notice::Failure(why));
        }
        has_news || !self.is_still
    }

    pub(super) fn update_charts(&mut self) {
        let overloaded =
            self.run.live.state().gauges.0.bottleneck.filter(|component| component.is_overloaded());
        self.strained = overloaded.map(|bottleneck| bottleneck.component).or(self.strained);
        let (flow, component) = match self.editor.menu {
            Some(Menu::Panel(Thing::Flow(flow))) => (Some(flow as FlowId), None),
            Some(Menu::Panel(Thing::Component(component))) => {
                (None, Some(component as ComponentId))
            }
            _ => (None, self.strained),
        };
        self.past = Rc::new(Past::of(&self.run.live, flow, component));
    }

    /// The selected component, and what can be done to it.
    pub(super) fn faults(&self) -> Option<(String, Vec<Fault>)> {
        let Some(Menu::Panel(Thing::Component(component))) = self.editor.menu else { return None };
        let name =
            &self.run.design.components.get(component).filter(|_| self.run.has_traffic())?.name;
        Some((name.clone(), self.run.live.faults(name)))
    }

    /// A change plays on, because its effect shows only over time.
    pub(super) fn play(&mut self, msg: PlayMsg) {
        let (faults, was_playing) =
            (self.faults(), std::mem::replace(&mut self.run.is_playing, true));
        let live = &mut self.run.live;
        match msg {
            PlayMsg::Toggle => self.run.is_playing = !was_playing,
            PlayMsg::Restart => {
                live.set_load(100);
                live.restart();
                (self.strained, self.notice) = (None, None);
            }
            PlayMsg::Seek(at) if at < live.head() => {
                live.seek(at);
                self.run.is_playing = false;
            }
            PlayMsg::Seek(_) | PlayMsg::Resume => live.seek(live.head()),
            PlayMsg::Load(percent) => live.set_load(percent),
            PlayMsg::Fault(name) => {
                let (component, faults) = faults.unwrap_or_default();
                faults
                    .into_iter()
                    .filter(|fault| fault.name() == name)
                    .for_each(|fault| live.inject(&component, fault));
            }
        }
        // A slider sends many messages.
        if was_playing && !self.run.is_playing {
            self.write_address(false)
        } else {
            self.write_address_soon()
        }
    }

    pub(super) fn take_edit(&mut self, text: &str) {
        let has_run = self.run.live.head() > 0;
        match self.run.edit(text) {
            // The run behind a review is that of the design before its fix.
            Ok(Applied::Restarted | Applied::Tuned) if self.is_reviewing() => {
                self.play(PlayMsg::Restart)
            }
            Ok(Applied::Restarted) => {
                self.strained = None;
                if has_run && self.run.has_traffic() {
                    self.notify(Notice::Brief(
                        "The structure has changed, so the run starts again.",
                    ));
                }
            }
            Ok(Applied::Tuned) => self.run.is_playing = true,
            Ok(Applied::Relabelled) => {}
            Err(why) => return self.notify(Notice::Failure(why)),
        }
        self.address.set_text(text);
        self.write_address(false);
    }
}
