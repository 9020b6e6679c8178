//! Judges a real session by the rules of the model: first whether it can have happened at all, then
//! whether it kept every law.
//!
//! The actions of the page's members are replayed by the rules of [`member`](super::member). The
//! servers, the store and everybody else are not visible; in their place stands the stream, as far
//! as any member has received it. A line that no server and no network could cause, whatever goes
//! wrong with them, is *refused*, and the rest is not judged: the journal is wrong, or the page is.
//! A line that only a faulty server causes breaks a law. A journal holds no texts, so a message
//! that is resent with a new number is a different message here.

mod seat;

use super::journal::{Journal, Line};
use super::laws;
use super::member::Delivery;
use super::room::{Position, Resumed};
use ids::written::Id;
use seat::{Gap, Seat};
use std::collections::BTreeMap;

/// What the model says of a journal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// How many lines can have happened: all of them, or those before the refused one.
    pub lines: u64,
    /// The first line that cannot have happened.
    pub refused: Option<Violation>,
    /// Every property by its name, with its verdict, in the order of the model.
    pub laws: Vec<(&'static str, Verdict)>,
}

/// The verdict on one property.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It held at every line.
    Holds,
    /// The journal does not decide it, for this reason.
    Open(&'static str),
    /// It was violated, first at this line.
    Broken(Violation),
}

/// A line, and what is wrong with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// Its number among the lines of the journal, from 1.
    pub line: u64,
    /// Whose it is, by the page's number.
    pub member: u8,
    /// What is wrong, as the end of a sentence that begins with the member's name.
    pub why: String,
}

impl Sentence {
    /// Whether all of it can have happened, and no law is broken.
    pub fn holds(&self) -> bool {
        self.refused.is_none()
            && !self.laws.iter().any(|(_, verdict)| matches!(verdict, Verdict::Broken(_)))
    }
}

/// The state of a member of the page after some line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberState {
    /// Which, by the page's number.
    pub member: u8,
    /// Whether it is in the room.
    pub is_in: bool,
    /// Up to which message it has received everything.
    pub heard: u64,
    /// How many of its own messages are not answered yet.
    pub waits: usize,
}

/// Judges a journal.
pub fn judge(journal: &Journal) -> Sentence {
    let mut court = Checker::default();
    // What follows a line that cannot have happened is not judged.
    let _ = journal.lines().iter().all(|(member, line)| court.hear(*member, *line));
    court.sentence()
}

/// A journal that is judged line by line: what is known of the room, and of the members that the page
/// drives.
#[derive(Default)]
pub struct Checker {
    /// The line that is judged.
    line: u64,
    refused: Option<Violation>,
    /// The messages in the stream, by their numbers.
    stream: BTreeMap<u64, Place>,
    seats: BTreeMap<u8, Seat>,
    broken: BTreeMap<&'static str, Violation>,
    has_rested: bool,
}

/// What is known of a position in the stream.
struct Place {
    id: Id,
    who: Id,
    /// Whether it was acknowledged.
    is_promised: bool,
}

impl Checker {
    /// Judges the next line. `false` when it cannot have happened; there is no use in judging more
    /// then.
    pub fn hear(&mut self, member: u8, line: Line) -> bool {
        self.line += 1;
        if let Err(why) = self.admit(member, line) {
            self.refused = Some(Violation { line: self.line, member, why });
        }
        self.refused.is_none()
    }

    /// The current state of each member.
    pub fn standings(&self) -> impl Iterator<Item = MemberState> {
        self.seats.iter().map(|(member, seat)| MemberState {
            member: *member,
            is_in: seat.is_in,
            heard: seat.member.heard().seq,
            waits: seat.waits(),
        })
    }

    /// The verdict.
    pub fn sentence(mut self) -> Sentence {
        self.settle();
        let Checker { line, refused, mut broken, has_rested, .. } = self;
        let verdict = |law: &'static str| {
            let verdict = match broken.remove(law) {
                Some(wrong) => Verdict::Broken(wrong),
                None if law == laws::ALL_HEARD && !has_rested => {
                    Verdict::Open("the room never came to rest while it was recorded")
                }
                None => Verdict::Holds,
            };
            (law, verdict)
        };
        let lines = line - u64::from(refused.is_some());
        Sentence { lines, refused, laws: laws::PROMISES.into_iter().map(verdict).collect() }
    }

    /// Takes a line as the next step.
    fn admit(&mut self, member: u8, line: Line) -> Result<(), String> {
        if line == Line::Rested {
            self.rest();
            return Ok(());
        }
        let seat = self.seats.entry(member).or_default();
        let who = seat.who.filter(|_| seat.is_in);
        match (line, who) {
            (Line::Joined { who, resumed, from, past }, _) => {
                let heard = seat.enter(who, from, past)?;
                self.settle();
                self.resume(member, heard, resumed, from);
            }
            // An attempt to connect may fail, too.
            (Line::Lost, _) => seat.is_in = false,
            (_, None) => {
                return Err("is not in the room, so it cannot send or receive there".into());
            }
            (Line::Said { mine }, _) => seat.say(mine),
            (Line::Stored { mine, at }, Some(who)) => {
                let before = seat.store(mine, at)?;
                if let Some(before) = before.filter(|before| *before != at) {
                    let (before, now) = (before.seq, at.seq);
                    let why = format!("has its message {mine} stored twice, at {before} and {now}");
                    self.breaks(laws::NO_DOUBLE, member, why);
                }
                self.stand(member, at, who, true);
            }
            (Line::Heard { at, who }, _) => {
                seat.recognise(at, who)?;
                self.come(member, at);
                self.stand(member, at, who, false);
            }
            (Line::Refused { mine }, _) => seat.refuse(mine)?,
            (Line::Rested, _) => {}
        }
        let seat = self.seats.entry(member).or_default();
        if seat.unclaimed.len() > seat.open {
            let why = "receives more messages of its own than it has sent".into();
            self.breaks(laws::NO_DOUBLE, member, why);
        }
        Ok(())
    }

    /// A member resumes in the room where the server says. It had received everything up to
    /// `heard`, or nothing if this is the first time.
    fn resume(&mut self, member: u8, heard: Option<Position>, resumed: Resumed, from: Position) {
        self.seats.entry(member).or_default().member.joined(resumed, from);
        let Some(heard) = heard else { return };
        match resumed {
            Resumed::Whole if from != heard => {
                let (from, heard) = (from.seq, heard.seq);
                let why =
                    format!("resumes after message {from}, but had received all up to {heard}");
                self.breaks(laws::NO_GAP, member, why);
            }
            Resumed::Anew => {
                let seq = heard.seq;
                let why = format!("returns to a room that has lost message {seq} since");
                self.breaks(laws::NO_LOSS, member, why);
                // The positions of the other stream have to be learnt again.
                self.stream.clear();
            }
            Resumed::Whole | Resumed::Missed => {}
        }
    }

    /// A message has reached a member that is in the room.
    fn come(&mut self, member: u8, at: Position) {
        let line = self.line;
        let seat = self.seats.entry(member).or_default();
        let heard = seat.member.heard().seq;
        let seq = at.seq;
        match seat.member.hear(at) {
            Delivery::Next => {}
            Delivery::Gap => {
                let gap = Gap { after: heard, before: seq, missing: seq - heard - 1, line };
                // A client would join again; this one is judged from here on.
                seat.member.joined(Resumed::Missed, at);
                let earlier = seat.gap.replace(gap);
                self.miss(member, earlier);
            }
            Delivery::Again => {
                let is_late = |gap: &&mut Gap| (gap.after + 1..gap.before).contains(&seq);
                if let Some(gap) = seat.gap.as_mut().filter(is_late) {
                    gap.missing -= 1;
                    seat.gap.take_if(|gap| gap.missing == 0);
                    let why = format!("receives message {seq} after message {heard}");
                    self.breaks(laws::SAME_ORDER, member, why);
                } else {
                    let why =
                        format!("receives message {seq} again, though it has all up to {heard}");
                    self.breaks(laws::NO_DOUBLE, member, why);
                }
            }
        }
    }

    /// Messages that have not arrived by now will not arrive.
    fn settle(&mut self) {
        let gaps: Vec<_> =
            self.seats.iter_mut().map(|(member, seat)| (*member, seat.gap.take())).collect();
        gaps.into_iter().for_each(|(member, gap)| self.miss(member, gap));
    }

    fn miss(&mut self, member: u8, gap: Option<Gap>) {
        let Some(Gap { after, before, line, .. }) = gap else { return };
        let why =
            format!("receives message {before} right after {after}: a message between is missing");
        self.breaks_at(line, laws::NO_GAP, member, why);
    }

    /// Records which message a member found at a position, and checks it against what is known of that position.
    fn stand(&mut self, member: u8, at: Position, who: Id, is_promised: bool) {
        let place = self.stream.entry(at.seq).or_insert(Place { id: at.id, who, is_promised });
        let is_same = (place.id, place.who) == (at.id, who);
        place.is_promised |= is_promised;
        if is_same {
            return;
        }
        let seq = at.seq;
        if place.is_promised {
            let why = format!("finds another message at {seq} than the one acknowledged there");
            self.breaks(laws::NO_LOSS, member, why);
        } else {
            let why = format!("receives another message at {seq} than another member");
            self.breaks(laws::SAME_ORDER, member, why);
        }
    }

    /// Everything that was on its way to those who are in the room has arrived.
    fn rest(&mut self) {
        self.settle();
        let mut inside = self.seats.iter().filter(|(_, seat)| seat.is_in).peekable();
        if inside.peek().is_none() || inside.clone().any(|(_, seat)| seat.waits() > 0) {
            return;
        }
        self.has_rested = true;
        let Some(&last) = self.stream.keys().next_back() else { return };
        let behind = inside.find(|(_, seat)| seat.member.heard().seq < last);
        if let Some((&member, seat)) = behind {
            let heard = seat.member.heard().seq;
            let why = format!("has received messages only up to {heard}, but {last} is stored");
            self.breaks(laws::ALL_HEARD, member, why);
        }
    }

    fn breaks(&mut self, law: &'static str, member: u8, why: String) {
        self.breaks_at(self.line, law, member, why);
    }

    fn breaks_at(&mut self, line: u64, law: &'static str, member: u8, why: String) {
        let wrong = self.broken.entry(law).or_insert(Violation { line, member, why: why.clone() });
        if line < wrong.line {
            *wrong = Violation { line, member, why };
        }
    }
}

// The released names.
#[doc(hidden)]
pub use self::{Checker as Court, MemberState as Standing, Violation as Wrong};

#[cfg(test)]
mod tests;
