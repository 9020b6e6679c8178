//! Following a link: it is replayed in slices, so that the page stays responsive, and the last
//! good run stays until the new one stands.

use super::{Autoplay, Notice, Session};
use crate::ui::words::sentence;
use kernel::Recipe;
use kernel::link::{self, Limits, LinkError, Opening, Progress};
use lab_kit::{Data, Entry, Unbuildable};
use std::fmt;

/// A link on its way.
pub(super) struct Journey {
    link: String,
    opening: Opening,
    /// Steps replayed, of so many.
    progress: (u64, u64),
}

/// A link that names data which are not loaded. It is followed once they are.
pub(super) struct Parked {
    pub digest: u64,
    pub link: String,
}

/// A link that an older version of the model made, and that does not come out the same.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outdated {
    /// The link.
    pub link: String,
    /// The version that made it.
    pub version: u32,
}

/// Why a link was not followed.
#[derive(Debug)]
enum Unopened {
    /// It could not be read.
    Unreadable(LinkError),
    /// It was read, and makes no run.
    Unbuildable(Unbuildable),
}

impl fmt::Display for Unopened {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("this link cannot be opened: ")?;
        match self {
            Unopened::Unreadable(why) => why.fmt(f),
            Unopened::Unbuildable(why) => why.fmt(f),
        }
    }
}

impl Journey {
    fn begin(entry: &Entry, text: &str, data: Option<&Data>) -> Result<Journey, Unopened> {
        let link = link::read(entry.params, entry.version, text).map_err(Unopened::Unreadable)?;
        let machine = entry.machine(&link.recipe, data).map_err(Unopened::Unbuildable)?;
        let progress = (0, link.playhead.step);
        let text = text.to_owned();
        Ok(Journey {
            link: text,
            opening: Opening::new(link, machine, Limits::default()),
            progress,
        })
    }
}

impl Session {
    /// Goes to the run of a link; an empty one is the opening preset. Where the link is no good
    /// the present run stays, and a notice says why.
    pub fn follow(&mut self, text: &str) {
        self.journey = None;
        self.watched = None;
        if text.is_empty() {
            return self.preset(0);
        }
        match Journey::begin(self.entry, text, self.data.as_ref()) {
            Ok(journey) => {
                self.pause();
                self.notices.clear();
                self.journey = Some(journey);
            }
            Err(why) => {
                if let Unopened::Unbuildable(Unbuildable::DataMissing(digest)) = why {
                    self.parked = Some(Parked { digest, link: text.to_owned() });
                }
                let instead = match self.is_home {
                    true => format!("the preset “{}”", self.entry.presets[self.home].label),
                    false => "your previous run".to_owned(),
                };
                let why = sentence(&why.to_string());
                self.notices.push(Notice::error(format!("{why} The page shows {instead} instead")));
            }
        }
    }

    /// How far the link on its way is: steps replayed, of so many.
    pub fn journey(&self) -> Option<(u64, u64)> {
        self.journey.as_ref().map(|journey| journey.progress)
    }

    /// The link that was followed, where an older version of the model made it; once.
    pub fn take_outdated(&mut self) -> Option<Outdated> {
        self.outdated.take()
    }

    /// Replays a link on its way while `has_time` allows; whether it arrived.
    pub(super) fn travel(&mut self, has_time: &dyn Fn() -> bool) -> bool {
        let Some(mut journey) = self.journey.take() else { return false };
        loop {
            match journey.opening.advance(self.steps_per_look()) {
                Progress::Done => break,
                Progress::Working { step, of } => journey.progress = (step, of),
            }
            if !has_time() {
                self.journey = Some(journey);
                return false;
            }
        }
        self.arrive(journey);
        true
    }

    /// Puts a run on the stage.
    pub(super) fn put(&mut self, run: kernel::Run) {
        let recipe = self.undated(run.recipe().clone());
        let preset = |wanted: &Recipe| {
            self.entry.presets.iter().position(|preset| self.entry.recipe(preset) == *wanted)
        };
        let home = preset(&recipe);
        self.starts_idle = self.starts_idle(&run);
        // What a user has done by hand still belongs to the preset in which it was done.
        let used = preset(&Recipe { inputs: Vec::new(), ..recipe }).filter(|_| self.starts_idle);
        self.run = run;
        (self.is_home, self.original, self.refusal) = (home.is_some(), None, None);
        self.home = home.or(used).unwrap_or(self.home);
        self.done = None;
        self.branch += 1;
        self.choose_pace();
    }

    /// Puts the run of a link on the stage.
    fn arrive(&mut self, journey: Journey) {
        let opened = journey.opening.finish();
        self.put(opened.run);
        for notice in opened.notices {
            if let link::Notice::OtherVersion { made_by, opened_by, .. } = notice
                && made_by < opened_by
            {
                self.outdated = Some(Outdated { link: journey.link.clone(), version: made_by });
            }
            self.notices.push(Notice::note(notice));
        }
        self.is_playing = match self.autoplay {
            Autoplay::Never => false,
            Autoplay::Starts => self.run.playhead().step == 0,
            Autoplay::Always => true,
        };
        if let Some(first) = self.watched.take() {
            self.set_out(first);
        }
    }
}
