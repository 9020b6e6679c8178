//! The rules of producer, broker and consumers.
//!
//! A rebalance follows Kafka's classic protocol with its default assignor: the whole group stops, and then all
//! partitions are assigned again.

use super::assignment::Assignment;
use super::messages::{Action, Event, Fact};
use super::names::{CUSTOMERS, GroupId, Key, Message};
use super::observer::{Effect, Interrupted};
use super::params::{COMMIT_TIMER, ConsumerGroups, Mistake, Traffic};
use super::state::{Activity, Batch, Consumer, Group, State};
use kernel::{Cx, Draw};

const GAPS: Draw = Draw::next(0);
const KEYS: Draw = Draw::next(1);
const HOT: Draw = Draw::next(2);
const WORK: Draw = Draw::next(3);
const PARTITIONS: Draw = Draw::next(4);

/// One step of the system.
pub(super) struct Step<'a, 'b> {
    pub lab: &'a ConsumerGroups,
    pub state: &'a mut State,
    pub cx: &'a mut Cx<'b, ConsumerGroups>,
}

impl Step<'_, '_> {
    pub(super) fn on_event(&mut self, event: Event) {
        let lag = self.state.lag(GroupId::Billing);
        self.state.totals.0.steps += 1;
        match event {
            Event::Produce => self.produce(),
            Event::Fetch { consumer } => self.receive_batch(consumer),
            Event::Process { consumer } => self.process(consumer),
            Event::Commit { consumer } => self.commit(consumer),
            Event::Expire { consumer } => self.expire(consumer),
            Event::Assign { group } => self.assign(group),
        }
        self.finish(lag);
    }

    pub(super) fn on_action(&mut self, action: Action) {
        let lag = self.state.lag(GroupId::Billing);
        self.state.totals.0.steps = 0;
        if action != Action::Continue {
            self.state.request.0 = Some(action.clone());
            self.state.totals.0.overtaken = None;
        }
        match action {
            Action::Publish { key } => self.append(key),
            Action::Join { group } => self.add_consumer(group),
            Action::Subscribe => self.add_group(),
            Action::Replay { group, offset } => self.stop_for_replay(group, offset),
            Action::Crash { consumer } => self.crash(consumer),
            Action::Restart { consumer } => self.join(consumer),
            Action::Grow => self.add_partition(),
            Action::Continue => {}
        }
        self.finish(lag);
    }

    /// Begins whatever the step has made possible.
    fn finish(&mut self, lag_before: u32) {
        for group in self.state.group_ids() {
            if self.state.group(group).is_rebalancing && self.have_all_stopped(group) {
                self.cx.after_once(self.lab.wire + self.lab.wire, Event::Assign { group });
            }
        }
        for consumer in 1..=self.state.consumers.len() as u8 {
            self.poll(consumer);
        }
        let lag = self.state.lag(GroupId::Billing);
        if lag != lag_before {
            self.cx.tell(Fact::Lag { lag });
        }
    }

    // The producer.

    fn produce(&mut self) {
        let lab = self.lab;
        let customer = match lab.traffic {
            _ if lab.hot > 0 && self.cx.chance(HOT, lab.hot, 100) => 0,
            Traffic::Steady => self.state.produced % lab.keys,
            Traffic::Random => self.cx.choose(KEYS, lab.keys),
        };
        self.append(Key(CUSTOMERS[customer as usize].into()));
        self.state.produced += 1;
        self.state.request.0 = None;
        if self.state.produced < lab.messages {
            let gap = self.cx.delay(GAPS, lab.delay(lab.interval));
            self.cx.after(gap, Event::Produce);
        }
    }

    fn append(&mut self, key: Key) {
        let partition = key.partition(self.state.partitions());
        let offset = self.state.end(partition);
        let number = self.state.numbers.of(&key);
        *number += 1;
        let message = Message { number: *number, key };
        self.state.logs[usize::from(partition)].push(message.clone());
        self.state.observer.appended(partition, offset);
        self.state.totals.0.newest = Some((partition, offset));
        self.cx.tell(Fact::Appended { message, partition, offset });
    }

    // A consumer's loop: fetch, process, commit.

    /// A waiting consumer fetches from one of its partitions that have lag. Kafka promises no order between them.
    fn poll(&mut self, consumer: u8) {
        let (state, Consumer { group, activity }) = (&*self.state, self.state.consumer(consumer));
        if activity != Activity::Waiting || state.group(group).is_rebalancing {
            return;
        }
        let own = state.group(group).assignment.range(consumer);
        let mut ready = own.filter(|partition| state.lag_in(group, *partition) > 0);
        let nth = match ready.clone().count() as u32 {
            0 | 1 => 0,
            count => self.cx.choose(PARTITIONS, count),
        };
        let Some(partition) = ready.nth(nth as usize) else { return };
        let next = state.committed(group, partition);
        let end = state.end(partition).min(next + self.lab.batch);
        self.set(consumer, Activity::Fetching(Batch { partition, next, end }));
        self.cx.after(self.lab.wire, Event::Fetch { consumer });
    }

    fn receive_batch(&mut self, consumer: u8) {
        let batch @ Batch { partition, next, end } = self.batch(consumer);
        for offset in next..end {
            let message = self.state.message(partition, offset).clone();
            self.cx.tell(Fact::Fetched { consumer, message, partition, offset });
        }
        if self.lab.mistake == Mistake::TimedCommit {
            self.cx.after(COMMIT_TIMER, Event::Commit { consumer });
        }
        if self.lab.commits_first() {
            self.start_commit(consumer, batch);
        } else {
            self.start_work(consumer, batch);
        }
    }

    fn start_work(&mut self, consumer: u8, batch: Batch) {
        self.set(consumer, Activity::Processing(batch));
        let work = self.cx.delay(WORK, self.lab.delay(self.lab.work));
        self.cx.after(work, Event::Process { consumer });
    }

    fn process(&mut self, consumer: u8) {
        let (mut batch, group) = (self.batch(consumer), self.state.consumer(consumer).group);
        let message = self.state.message(batch.partition, batch.next).clone();
        let effect = self.state.observer.processed(group, (batch.partition, batch.next), &message);
        self.state.totals.0.add(group, message.clone(), effect);
        self.state.totals.0.credit(consumer, (group, batch.partition, batch.next), effect);
        self.cx.tell(match effect {
            Effect::First => Fact::Processed { consumer, message },
            Effect::Again => Fact::Repeated { consumer, message },
            Effect::Late(number) => {
                Fact::Overtaken { consumer, by: Message { number, ..message.clone() }, message }
            }
        });
        batch.next += 1;
        if batch.next < batch.end {
            self.start_work(consumer, batch);
        } else if self.state.committed(group, batch.partition) == batch.end {
            self.set(consumer, Activity::Waiting);
        } else if self.lab.mistake == Mistake::TimedCommit {
            self.set(consumer, Activity::Committing(batch));
        } else {
            self.start_commit(consumer, batch);
        }
    }

    fn start_commit(&mut self, consumer: u8, batch: Batch) {
        self.set(consumer, Activity::Committing(batch));
        self.cx.after(self.lab.wire, Event::Commit { consumer });
    }

    fn commit(&mut self, consumer: u8) {
        let batch @ Batch { partition, end, .. } = self.batch(consumer);
        self.group(self.state.consumer(consumer).group).committed[usize::from(partition)] = end;
        self.cx.tell(Fact::Committed { consumer, partition, offset: end });
        if self.lab.commits_first() {
            self.start_work(consumer, batch);
        } else if batch.next == end {
            self.set(consumer, Activity::Waiting);
        }
    }

    // Membership.

    fn add_group(&mut self) {
        self.state.groups.push(Group::new(self.state.partitions(), Vec::new()));
        self.state.observer.add_group(&self.state.logs);
        self.add_consumer(GroupId::Audit);
    }

    fn add_consumer(&mut self, group: GroupId) {
        self.state.consumers.push(Consumer { group, activity: Activity::Removed });
        self.join(self.state.consumers.len() as u8);
    }

    fn join(&mut self, consumer: u8) {
        let group = self.state.consumer(consumer).group;
        self.set(consumer, Activity::Waiting);
        self.group(group).is_rebalancing = true;
        self.cx.tell(Fact::Joined { consumer, group });
    }

    /// The consumer's heartbeats end. A commit that the broker has not stored is lost with it.
    fn crash(&mut self, consumer: u8) {
        let crashed = self.state.consumer(consumer);
        for event in
            [Event::Fetch { consumer }, Event::Process { consumer }, Event::Commit { consumer }]
        {
            self.cx.cancel(&event);
        }
        self.set(consumer, Activity::Crashed);
        self.cx.after(self.lab.session, Event::Expire { consumer });
        self.cx.tell(Fact::Crashed { consumer });
        self.state.totals.0.interrupted = None;
        let Some(Batch { partition, next, .. }) = crashed.batch() else { return };
        let committed = self.state.committed(crashed.group, partition);
        let totals = &mut self.state.totals.0;
        totals.interrupted = (next != committed).then(|| Interrupted {
            group: crashed.group,
            partition,
            offset: if next < committed { next } else { next - 1 },
            committed,
            was_repeated: totals.repeating >> consumer & 1 == 1,
            heir: None,
        });
        for offset in self.state.lost(crashed.group, partition).filter(|offset| *offset >= next) {
            let message = self.state.message(partition, offset).clone();
            self.cx.tell(Fact::Skipped { message, offset, committed });
        }
    }

    fn expire(&mut self, consumer: u8) {
        self.set(consumer, Activity::Removed);
        self.group(self.state.consumer(consumer).group).is_rebalancing = true;
        self.cx.tell(Fact::Expired { consumer });
    }

    /// A rebalance waits until each member has finished its batch, or until its session has expired.
    fn have_all_stopped(&self, group: GroupId) -> bool {
        let mut consumers = self.state.consumers_of(group);
        consumers
            .all(|(_, consumer)| matches!(consumer.activity, Activity::Waiting | Activity::Removed))
    }

    fn assign(&mut self, group: GroupId) {
        // A member may have crashed since the others stopped.
        if !self.have_all_stopped(group) {
            return;
        }
        let running = self.state.consumers_of(group).filter(|(_, consumer)| consumer.is_running());
        let members = running.map(|(number, _)| number).collect();
        let assignment = Assignment { members, partitions: self.state.partitions() };
        self.group(group).assignment = assignment.clone();
        self.group(group).is_rebalancing = false;
        self.cx.tell(Fact::Rebalanced { group, assignment });
        if let Some(offset) = self.group(group).rewind.take() {
            self.rewind(group, offset);
        }
    }

    // The operator.

    /// Kafka resets the offsets of a group only while its consumers are stopped. Their return is a rebalance.
    fn stop_for_replay(&mut self, group: GroupId, offset: u32) {
        self.group(group).rewind = Some(offset);
        self.group(group).is_rebalancing = true;
        self.cx.tell(Fact::Stopping { group, offset });
    }

    fn rewind(&mut self, group: GroupId, offset: u32) {
        let lag = self.state.lag(group);
        for committed in &mut self.group(group).committed {
            *committed = offset.min(*committed);
        }
        self.state.totals.0.rewound = self.state.lag(group) - lag;
        if self.state.totals.0.rewound > 0 {
            self.cx.tell(Fact::Rewound { group, offset });
        }
    }

    /// No stored message moves, but the next message of a key may go elsewhere.
    fn add_partition(&mut self) {
        self.cx.tell(Fact::Grown { partition: self.state.partitions() });
        self.state.logs.push(Vec::new());
        self.state.observer.add_partition();
        for group in &mut self.state.groups {
            group.committed.push(0);
            group.is_rebalancing = true;
        }
    }

    fn group(&mut self, group: GroupId) -> &mut Group {
        &mut self.state.groups[group as usize]
    }

    fn batch(&self, consumer: u8) -> Batch {
        self.state.consumer(consumer).batch().expect("a crash cancels the consumer's events")
    }

    fn set(&mut self, consumer: u8, activity: Activity) {
        self.state.consumers[usize::from(consumer) - 1].activity = activity;
    }
}
