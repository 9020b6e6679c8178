//! What an outside observer records of the work. No rule decides anything by it.

use super::names::{GroupId, Message, Numbers};
use std::collections::VecDeque;

/// For so many of a group's latest results the picture has room.
const RESULTS: usize = 6;

/// What each group has processed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Observer(Vec<Progress>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Progress {
    /// For each partition, the offsets that the group has never processed, in ascending order.
    unprocessed: Vec<VecDeque<u32>>,
    /// The highest number of each key that it has processed.
    highest: Numbers,
}

/// What it means that a group has processed a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Effect {
    First,
    Again,
    /// It is the first time, but the message of its key with this higher number came before.
    Late(u32),
}

impl Observer {
    pub(super) fn add_group(&mut self, logs: &[Vec<Message>]) {
        let unprocessed = logs.iter().map(|log| (0..log.len() as u32).collect()).collect();
        self.0.push(Progress { unprocessed, highest: Numbers::default() });
    }

    pub(super) fn add_partition(&mut self) {
        self.0.iter_mut().for_each(|group| group.unprocessed.push(VecDeque::new()));
    }

    pub(super) fn appended(&mut self, partition: u8, offset: u32) {
        for group in &mut self.0 {
            group.unprocessed[usize::from(partition)].push_back(offset);
        }
    }

    pub(super) fn processed(
        &mut self,
        group: GroupId,
        (partition, offset): (u8, u32),
        message: &Message,
    ) -> Effect {
        let group = &mut self.0[group as usize];
        let unprocessed = &mut group.unprocessed[usize::from(partition)];
        let Ok(at) = unprocessed.binary_search(&offset) else { return Effect::Again };
        unprocessed.remove(at);
        let highest = group.highest.of(&message.key);
        if *highest > message.number {
            return Effect::Late(*highest);
        }
        *highest = message.number;
        Effect::First
    }

    pub(super) fn unprocessed(&self, group: GroupId, partition: u8) -> impl Iterator<Item = u32> {
        self.0[group as usize].unprocessed[usize::from(partition)].iter().copied()
    }
}

/// Counts for the metrics, and the latest results for the picture.
#[derive(Clone, Debug, Default)]
pub(super) struct Totals {
    /// Without repetitions.
    pub processed: u32,
    pub repeated: u32,
    /// The number of messages that the latest replay went back over.
    pub rewound: u32,
    /// The first message that was overtaken since the user's latest action: its group, and the overtaker's number.
    pub overtaken: Option<(GroupId, Message, u32)>,
    /// Those of each group, the oldest first.
    pub results: [Vec<(Message, Effect)>; 2],
    /// The partition and the offset of the newest message.
    pub newest: Option<(u8, u32)>,
    /// The consumers whose latest work was a repetition, as bits.
    pub repeating: u16,
    /// What the latest crash has interrupted.
    pub interrupted: Option<Interrupted>,
    /// The number of steps since the user's latest action.
    pub steps: u32,
}

/// A message whose consumer has crashed between its work and its commit, in either order.
#[derive(Clone, Copy, Debug)]
pub(super) struct Interrupted {
    pub group: GroupId,
    pub partition: u8,
    pub offset: u32,
    /// The committed offset at the crash.
    pub committed: u32,
    /// Whether the group had processed it before that consumer did.
    pub was_repeated: bool,
    /// The consumer that has processed it since.
    pub heir: Option<u8>,
}

impl Totals {
    /// Notes which consumer has processed the message at a group's partition and offset.
    pub(super) fn credit(&mut self, consumer: u8, place: (GroupId, u8, u32), effect: Effect) {
        self.repeating &= !(1 << consumer);
        self.repeating |= u16::from(effect == Effect::Again) << consumer;
        if let Some(it) = &mut self.interrupted
            && (it.group, it.partition, it.offset) == place
        {
            it.heir.get_or_insert(consumer);
        }
    }

    pub(super) fn add(&mut self, group: GroupId, message: Message, effect: Effect) {
        match effect {
            Effect::Again => self.repeated += 1,
            Effect::First | Effect::Late(_) => self.processed += 1,
        }
        if let Effect::Late(by) = effect {
            self.overtaken.get_or_insert_with(|| (group, message.clone(), by));
        }
        let results = &mut self.results[group as usize];
        if results.len() == RESULTS {
            results.remove(0);
        }
        results.push((message, effect));
    }
}
