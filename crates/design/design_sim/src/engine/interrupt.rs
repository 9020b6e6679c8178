//! The way to stop a thread's runs and searches from outside, at a deadline or for a cancelled request.
//!
//! They end within a few thousand events, as if they were out of memory. What ends after the signal is void.

use std::cell::RefCell;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

thread_local! {
    static OBEYED: RefCell<Interrupt> = RefCell::default();
}

#[derive(Clone, Default)]
pub struct Interrupt(Arc<AtomicBool>);

impl Interrupt {
    /// The one that this thread obeys.
    pub fn current() -> Interrupt {
        OBEYED.with_borrow(Interrupt::clone)
    }

    /// From now on this thread obeys it.
    pub fn obey(self) {
        OBEYED.set(self);
    }

    pub fn raise(&self) {
        self.0.store(true, Ordering::Relaxed);
    }

    /// Whether the one that this thread obeys was raised.
    pub fn is_raised() -> bool {
        OBEYED.with_borrow(|interrupt| interrupt.0.load(Ordering::Relaxed))
    }
}
