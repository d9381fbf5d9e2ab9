//! What relays ask of the log. A relay may die, or be told that nobody knows the outcome, before or
//! after an append.

use conflux::room::service::{Replay, Request, Snapshot};

use super::*;

/// What the log is to do.
#[derive(Clone, Debug)]
pub(super) enum Work {
    Request(Request),
    Replay(Replay),
}

impl World {
    pub(super) fn ask_log(&mut self, relay: usize, work: Work) {
        let (start, incarnation) = (self.relays[relay].start, self.incarnation());
        let (least, more) = self.conditions.log;
        let at = self.now + least + self.delay(more);
        let mut lost = false;
        if let Work::Request(Request::Append(prev, record)) = &work {
            self.relays[relay].appending = Some((*prev, record.clone()));
            lost = self.conditions.unknown && self.healed.is_none();
        }
        if !lost || !self.rng.random_ratio(1, 10) {
            self.schedule(at, Event::Log { relay, start, incarnation, work, answers: true });
            return;
        }
        self.stats.unknown += 1;
        // It happens before the relay gives up, or later, or never.
        let happens = match self.rng.random_range(0..3) {
            0 => Some(at - 50),
            1 => Some(at + self.delay(2_000_000)),
            _ => None,
        };
        if let Some(at) = happens {
            self.schedule(at, Event::Log { relay, start, incarnation, work, answers: false });
        }
        let answer = Input::Log(Response::Appended(Outcome::Unknown));
        self.schedule(at, Event::Answer { relay, start, answer });
    }

    /// The log does what a relay has asked for.
    pub(super) fn work(
        &mut self,
        relay: usize,
        start: u32,
        incarnation: usize,
        work: Work,
        answers: bool,
    ) -> Check {
        // A log that is restored has no open transactions, but a relay that still runs may repeat
        // them. A file belongs to one process: see `Event::Finish`.
        let is_up = self.is_up(relay, start);
        let happens = match incarnation == self.incarnation() {
            true => is_up || self.conditions.shared,
            false => is_up && answers,
        };
        if !happens {
            return Ok(());
        }
        let answer = match work {
            Work::Replay(replay) => {
                // The relay takes several steps at once. Other seeds keep their recorded runs.
                let take = if self.plan.has_rest() { Replay::steps } else { Replay::step };
                let Ok(replay) = take(replay, &self.log);
                Input::Replayed(replay)
            }
            Work::Request(Request::Append(prev, record)) => {
                Input::Log(Response::Appended(self.append(prev, &record)?))
            }
            Work::Request(mut request) => {
                if let Request::StoreSnapshot(snapshot, last, _) = &mut request {
                    self.split(snapshot, last);
                }
                let response = self.log.execute(request);
                note!(self, "the log answers {response:?}");
                self.stats.snapshots +=
                    u64::from(matches!(response, Response::SnapshotStored(Some(_), _)));
                Input::Log(response)
            }
        };
        if answers {
            let at = self.now + 1 + self.delay(self.conditions.log.1 / 2);
            self.schedule(at, Event::Answer { relay, start, answer });
        }
        Ok(())
    }

    /// Splits a snapshot into several chunks, because the judge's are larger than any state here.
    fn split(&mut self, snapshot: &mut Snapshot, last: &mut Blob) {
        if snapshot.chunks > 1 {
            return;
        }
        let bytes = last.clone();
        let size = self.rng.random_range(bytes.len() / 4 + 1..=bytes.len() + 1);
        for (number, chunk) in (0..).zip(bytes.as_slice().chunks(size)) {
            self.log.chunks.insert((snapshot.id, number), chunk.into());
            (snapshot.chunks, *last) = (number + 1, chunk.into());
        }
    }

    /// The log takes a record, or does not. What it takes is committed.
    pub(super) fn append(&mut self, prev: Position, record: &Record) -> Result<Outcome, String> {
        let before = self.log.end();
        let outcome = self.log.append(prev, record);
        let is_new = self.log.end() != before;
        note!(self, "append behind {prev:?}: {outcome:?}, new: {is_new}; {record:?}");
        if !is_new {
            return Ok(outcome);
        }
        self.check_append()?;
        if self.epochs.last() != Some(&record.epoch) {
            self.epochs.push(record.epoch);
        }
        let incarnation = self.incarnation();
        let commands = match &record.content {
            Content::Begin { .. } => {
                self.stats.epochs += 1;
                vec![Payload::Noop]
            }
            Content::Entries(entries) => entries.iter().cloned().map(Payload::Command).collect(),
        };
        let mut appended = Vec::new();
        for (index, payload) in (before.index + 1..).zip(commands) {
            if let Payload::Command(data) = &payload {
                self.committed(index, data)?;
            }
            let at = conflux::raft::Position::new(index, record.epoch);
            appended.push(Entry { at, payload });
            self.stats.committed += 1;
        }
        self.invariants.append(before.epoch, &appended)?;
        self.entries[incarnation].extend(appended);
        Ok(outcome)
    }

    fn committed(&mut self, index: Index, data: &Blob) -> Check {
        if let Some(action) = action(data.as_slice()) {
            self.histories.last_mut().expect("there is one").committed(&action, index)?;
        }
        let command = postcard::from_bytes(data.as_slice());
        let replaced = self.replaced.take();
        match command {
            Ok(Command::Close { session }) if !self.closed.contains(&session) => {
                self.replaced = self.owners.get(&session).copied();
            }
            Ok(Command::Open { by, .. }) => {
                self.owners.insert(index, by.id);
                if replaced == Some(by.id) {
                    return Ok(());
                }
            }
            _ => {}
        }
        match replaced.filter(|_| self.replaced != replaced) {
            None => Ok(()),
            Some(guest) => Err(format!("the session of guest {guest:x} is closed unasked")),
        }
    }

    /// The log is replaced by an older copy of it. If relays share it, one may still run, and must
    /// notice that what it knows is lost.
    pub(super) fn restore(&mut self) -> Check {
        // Another server may take over that lacks the last records.
        let count = self.rng.random_range(1..4);
        let copy = match without_last(&self.log, count).filter(|_| self.rng.random()) {
            Some(copy) => copy,
            None => self.copies[self.rng.random_range(0..self.copies.len())].clone(),
        };
        self.put_log(copy, 0)
    }

    /// Another log takes the place of this one. It is a part of it, with `shift` added to the epochs.
    pub(super) fn put_log(&mut self, copy: MemoryLog, shift: u64) -> Check {
        let (lost, last) = (self.log.end(), copy.end().index);
        for relay in 0..self.relays.len() {
            // Otherwise it could append again what was lost, and the log would be the same.
            let it = &self.relays[relay];
            let may_run = self.conditions.shared && it.known() > last;
            let may_run = may_run && it.appending.is_none();
            if !may_run || self.rng.random() {
                self.die(relay, "ends, because an older log is restored");
            }
        }
        note!(self, "the log is restored: it ends at {:?} instead of {lost:?}", copy.end());
        self.stats.restored += 1;
        self.log = copy;
        let history = self.histories[self.incarnation()].restored(last);
        let mut entries = self.entries[self.incarnation()][..last as usize].to_vec();
        entries.iter_mut().for_each(|entry| entry.at.term += shift);
        self.invariants.append(0, &entries)?;
        self.histories.push(history);
        self.entries.push(entries);
        Ok(())
    }
}

/// A copy of the log without its last records, if it still has all of them.
fn without_last(log: &MemoryLog, count: usize) -> Option<MemoryLog> {
    let mut copy = log.clone();
    copy.records.truncate(log.records.len().checked_sub(count)?);
    let begins = |it: &Stored| matches!(it.record.content, Content::Begin { .. });
    let snapshot = log.snapshots.last().map_or(0, |snapshot| snapshot.at.index);
    (copy.end().index >= snapshot && copy.records.iter().any(begins)).then_some(copy)
}
