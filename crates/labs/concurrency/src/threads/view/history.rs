//! The past as the latest facts tell it: what each thread did when, and on which core.

use kernel::Frame;

use super::shown::How;
use crate::threads::Threads;
use crate::threads::model::{Reason, What};
use crate::threads::program::Id;
use crate::threads::setup::STEP;

/// A time in which a thread stayed in one state. It is never empty.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Interval {
    pub thread: Id,
    pub how: How,
    pub core: Option<u8>,
    /// In seconds.
    pub from: f64,
    pub to: f64,
}

/// The stretches of all threads, up to the instant that is shown.
pub fn stretches(frame: &Frame<'_, Threads>) -> Vec<Interval> {
    let mut open: Vec<Option<Interval>> =
        (0..frame.state.threads.len()).map(|id| older(frame, id as Id)).collect();
    let mut all = Vec::new();
    let mut turn = |thread: Id, at: f64, next: Option<(How, Option<u8>)>| {
        let next = next.map(|(how, core)| Interval { thread, how, core, from: at, to: at });
        let last = std::mem::replace(&mut open[usize::from(thread)], next);
        all.extend(last.filter(|last| last.from < at).map(|last| Interval { to: at, ..last }));
    };
    let everyone = 0..frame.state.threads.len() as Id;
    for told in frame.recent {
        let at = told.at.as_secs_f64();
        match told.fact.what {
            What::Began => everyone.clone().for_each(|id| turn(id, at, None)),
            What::Ran(id, core, _) => turn(id, at, Some((How::Runs, Some(core)))),
            What::Yielded(id) | What::Woken(id) => turn(id, at, Some((How::Ready, None))),
            What::Stopped(id, Reason::Answer) => turn(id, at, Some((How::Waits, None))),
            What::Stopped(id, _) => turn(id, at, Some((How::Blocked, None))),
            What::Ended(id) | What::Crashed(id) | What::Died(id, _) => turn(id, at, None),
            _ => {}
        }
    }
    everyone.for_each(|id| turn(id, frame.now.as_secs_f64(), None));
    for nth in 0..all.len() {
        if all[nth].how == How::Runs && all[nth].core.is_none() {
            all[nth].core = forgotten_core(frame, &all, &all[nth]);
        }
    }
    all
}

/// The stretch of a thread that has computed since before the oldest fact that is kept.
fn older(frame: &Frame<'_, Threads>, thread: Id) -> Option<Interval> {
    let first = frame.recent.iter().find_map(|told| match told.fact.what {
        What::Worked(id, _) | What::Ran(id, ..) if id == thread => Some(told.fact.what),
        _ => None,
    });
    let from = frame.recent.front()?.at.as_secs_f64();
    let has_run = matches!(first?, What::Worked(_, STEP));
    has_run.then_some(Interval { thread, how: How::Runs, core: None, from, to: from })
}

/// The core of such a stretch: one that remembers its thread, or else the first that was taken after it.
fn forgotten_core(frame: &Frame<'_, Threads>, all: &[Interval], stretch: &Interval) -> Option<u8> {
    let is_free = |core: &u8| !all.iter().any(|it| it.core == Some(*core) && it.from < stretch.to);
    let cores = (0..).zip(&frame.state.room.cores);
    let remembering =
        cores.filter(|(_, core)| core.last == Some(stretch.thread)).map(|(nth, _)| nth);
    let taken = frame.recent.iter().filter_map(|told| match told.fact.what {
        What::Ran(_, core, _) => Some(core),
        _ => None,
    });
    remembering.chain(taken).find(is_free)
}

#[cfg(test)]
mod tests {
    use super::super::after;
    use super::*;
    use kernel::{Run, UserAction, World};
    use lab_kit::guide::Go::Said;

    /// A user may step threads again and again at one instant, which makes many turns of no length.
    #[test]
    fn no_core_and_no_thread_does_two_things_at_once() {
        let entry = lab_kit::testing::entry::<Threads>();
        for preset in entry.searched_presets() {
            let recipe = entry.recipe(preset);
            let machine = entry.machine(&recipe, None).expect("a preset makes a machine");
            let mut run = Run::new(machine, recipe);
            for step in 0..120_u32 {
                let offers = run.offers().events.len() as u32;
                if step % 12 < 5 && offers > 0 {
                    run.take(UserAction::Fire(step % offers)).expect("it is on offer");
                } else {
                    run.step();
                }
                judge(&run, preset.key);
            }
        }
    }

    fn judge(run: &Run, place: &str) {
        let frame = World::<Threads>::frame(run.machine(), run.playhead().at);
        let all = stretches(&frame.expect("it is a run of this lab"));
        for (nth, one) in all.iter().enumerate() {
            assert!(one.from < one.to, "{place}: {one:?}");
            let shares = |it: &&Interval| {
                it.thread == one.thread || it.core.is_some() && it.core == one.core
            };
            assert!(
                all[..nth].iter().filter(shares).all(|it| it.to <= one.from),
                "{place}: {one:?}"
            );
        }
    }

    #[test]
    fn a_thread_keeps_its_core_when_the_fact_that_gave_it_is_forgotten() {
        let scene = "four-on-four-cores&work=240&scaled=on";
        let all = after(scene, &[Said("t1 ended")], |picture| stretches(picture.frame));
        assert_eq!(all.iter().filter(|stretch| stretch.core.is_some()).count(), 4);
    }
}
