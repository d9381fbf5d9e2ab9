//! Writes a session's [journal](super::journal) as the session goes on.
//!
//! **Storage never has a perform that may have been sent, without saying so.** A later page therefore
//! knows which performs can have run: the session in the replicated state says whether they have. All
//! others have not run.
//!
//! A page's new perform is sent at once, because the record that stores it also marks it as sent. Only one
//! that was stored unsent, as during an outage, waits until its mark is durable.
//!
//! That a perform is settled may be stored late: the next page would only ask for its outcome again. So
//! during a *series* of performs, such as a drag, that waits for the next perform's record.

use std::collections::VecDeque;

use super::journal::{Change, JournalId};
use super::performs::Performs;
use crate::encode::encode;
use crate::raft::Time;
use crate::store::Seq;

/// So many changes may be stored besides those that are needed.
const MOST_OLD: usize = 64;

/// Performs that follow each other within so many ms are a series.
const SERIES_GAP: Time = 100;

/// Something to write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The journal to which it belongs.
    pub journal: JournalId,
    /// Its number. Call [`super::Client::kept`] when the record and all before it are durable. With
    /// 0, the journal is finished, and may be deleted instead.
    pub number: u64,
    /// Whether it replaces all earlier records.
    pub begins: bool,
    /// The bytes.
    pub bytes: Vec<u8>,
}

/// What a record says.
#[derive(Clone, Copy, Debug)]
struct Marks {
    /// The performs before this number may have been sent.
    sent: Seq,
    /// The performs before this number are settled.
    settled: Seq,
    /// The first perform that the record adds or replaces.
    changed: Seq,
    /// The number after the journal's last perform.
    end: Seq,
}

/// See the [module](self).
#[derive(Debug)]
pub(super) struct Queue {
    /// The changes that no record has yet, encoded.
    bytes: Vec<u8>,
    /// How many changes storage has with those.
    changes: usize,
    /// The next record replaces all others.
    begins: bool,
    /// The number of the last record.
    number: u64,
    /// What the next record will say.
    next: Marks,
    /// The records that are not durable yet.
    writing: VecDeque<(u64, Marks)>,
    /// What the last durable record says.
    durable: Marks,
    /// Storage may have the performs before this number.
    known: Seq,
    /// The performs before this number may be sent.
    cleared: Seq,
    /// Until this time the next perform would continue a series.
    next_by: Time,
    /// The same, but 0 unless the newest perform has done so.
    series_ends: Time,
    /// See [`super::Client::keep_before_sending`].
    pub(super) stores_first: bool,
}

impl Queue {
    /// For a session whose first pending perform is `first`, and whose first unsent one is `sent`.
    pub(super) fn new(first: Seq, sent: Seq) -> Self {
        let next = Marks { sent, settled: first, changed: first, end: first };
        let (bytes, writing, durable) = (Vec::new(), VecDeque::new(), Marks { sent: 0, ..next });
        let (known, cleared) = (first, first);
        Self {
            bytes,
            changes: 0,
            begins: true,
            number: 0,
            next,
            writing,
            durable,
            known,
            cleared,
            next_by: 0,
            series_ends: 0,
            stores_first: false,
        }
    }

    /// Storage may have the performs before this number.
    pub(super) fn note_stored(&mut self, end: Seq) {
        self.known = self.known.max(end);
    }

    /// The performs from `first` on move to another session, in which nothing has been sent.
    pub(super) fn reopen(&mut self, first: Seq) {
        self.writing.iter_mut().for_each(|(_, marks)| marks.sent = 0);
        (self.begins, self.next.sent, self.durable.sent, self.cleared) = (true, 1, 0, first);
    }

    fn add(&mut self, change: &Change) {
        self.bytes.extend(encode(change));
        self.changes += 1;
    }

    /// Adds the perform with this number, or its deadline.
    pub(super) fn push(&mut self, seq: Seq, change: &Change) {
        self.next.changed = self.next.changed.min(seq);
        self.add(change);
    }

    /// The user has performed something at this time.
    pub(super) fn note_perform(&mut self, now: Time) {
        let is_series = now < std::mem::replace(&mut self.next_by, now + SERIES_GAP);
        self.series_ends = if is_series { self.next_by } else { 0 };
    }

    /// If the next record would only say that the performs before `first` are settled: until when it
    /// may wait for another perform.
    pub(super) fn waits_until(&self, first: Seq) -> Option<Time> {
        let only_settles = first > self.next.settled && !self.begins && self.bytes.is_empty();
        only_settles.then_some(self.series_ends)
    }

    /// The perform with this number was replaced. The next record rewrites the journal, because
    /// no kind of [`Change`] stands for that.
    pub(super) fn rewrite(&mut self, seq: Seq) {
        (self.begins, self.next.changed) = (true, self.next.changed.min(seq));
    }

    /// The next record rewrites the journal, because what is known of its session has changed.
    pub(super) fn restate(&mut self) {
        self.begins = true;
    }

    /// Whether new performs need not wait for storage, which has none that it calls unsent.
    pub(super) fn is_clear(&self) -> bool {
        !self.stores_first && self.cleared.max(self.durable.sent) >= self.known
    }

    /// The performs before `end` are to be sent. Returns up to where that is possible already.
    pub(super) fn send(&mut self, end: Seq) -> Seq {
        if end > self.next.sent {
            self.next.sent = end;
            self.add(&Change::Sent(end));
        }
        self.cleared = self.cleared.max(if self.is_clear() { end } else { self.durable.sent });
        end.min(self.cleared)
    }

    /// The performs before this number are marked as sent, or will be by the next record.
    pub(super) fn sent(&self) -> Seq {
        self.next.sent
    }

    /// Storage has the performs before this number as settled.
    pub(super) fn settled(&self) -> Seq {
        self.durable.settled
    }

    /// Storage has the performs before this number as they are now.
    pub(super) fn stored(&self) -> Seq {
        self.writing.iter().fold(self.next.changed, |first, (_, marks)| first.min(marks.changed))
    }

    /// Storage has some version of the performs before this number.
    pub(super) fn end(&self) -> Seq {
        self.durable.end
    }

    /// The performs before `first` are settled. Returns the number of the next record, if there is
    /// something to write, and its bytes unless it must replace all others.
    pub(super) fn take(&mut self, first: Seq, all: &Performs) -> Option<(u64, Option<Vec<u8>>)> {
        let pending = all.len();
        self.next.end = all.next();
        self.note_stored(all.next());
        if first > self.next.settled {
            self.next.settled = first;
            self.add(&Change::Settled(first));
        }
        let begins = std::mem::take(&mut self.begins) || self.changes > 3 * pending + MOST_OLD;
        if !begins && self.bytes.is_empty() {
            return None;
        }
        if begins {
            self.changes = pending + 2;
        }
        self.number += 1;
        self.writing.push_back((self.number, self.next));
        self.next.changed = Seq::MAX;
        Some((self.number, (!begins).then_some(std::mem::take(&mut self.bytes))))
    }

    /// The records up to this one are durable.
    pub(super) fn kept(&mut self, number: u64) {
        let done = self.writing.partition_point(|(it, _)| *it <= number);
        if let Some((_, marks)) = self.writing.drain(..done).next_back() {
            self.durable = marks;
        }
    }
}
