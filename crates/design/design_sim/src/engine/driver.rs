//! The source of time and chance.

use super::calendar::Calendar;
use crate::system::events::{Event, FAULTS};
use kernel::{Cx, Draw, Model, Span};

/// The kernel's stream of chance.
const LUCK: u8 = 0;

pub enum Driver<'a> {
    Calendar(&'a mut Calendar),
    Kernel(&'a mut dyn Kernel),
}

/// A [`Cx`] without the type of its model, so that the engine is compiled once for all labs.
pub trait Kernel {
    fn after(&mut self, wait: Span, event: Event);
    fn cancel(&mut self, event: &Event);
    fn cancel_where(&mut self, which: &dyn Fn(&Event) -> bool);
    fn choose(&mut self, count: u32) -> u32;
    fn suppose(&mut self, is_fault: bool) -> bool;
}

impl<M: Model<Event = Event>> Kernel for Cx<'_, M> {
    fn after(&mut self, wait: Span, event: Event) {
        Cx::after(self, wait, event);
    }

    fn cancel(&mut self, event: &Event) {
        Cx::cancel(self, event);
    }

    fn cancel_where(&mut self, which: &dyn Fn(&Event) -> bool) {
        Cx::cancel_where(self, which);
    }

    fn choose(&mut self, count: u32) -> u32 {
        Cx::choose(self, Draw::next(LUCK), count)
    }

    fn suppose(&mut self, is_fault: bool) -> bool {
        match is_fault {
            true => self.fault(FAULTS, Draw::next(LUCK), 1, u32::MAX),
            false => self.chance(Draw::next(LUCK), 1, u32::MAX),
        }
    }
}
