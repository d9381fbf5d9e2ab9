//! What outlives a page: the performs that wait. The next page goes on as the same client.
//!
//! Storage has a log of changes. **Before a perform is sent for the first time, storage has the perform,
//! and that it may have been sent.** So a page that begins with the log knows which performs can have run:
//! the session in the room's state says of those whether they have. If the session is gone, nobody can
//! tell (`OUTCOME_UNKNOWN`). All others have not run, and are performed in another session.

use std::collections::VecDeque;

use serde::{Deserialize, Serialize};

use super::performs::Performs;
use super::types::Perform;
use crate::encode::encode;
use crate::raft::Blob;
use crate::store::Seq;

/// So many changes may be stored besides those that are needed.
const MOST_OLD: usize = 64;

/// One change of what waits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
enum Change {
    /// A session has this nonce, and its first perform that is not settled this number.
    Session(u64, Seq),
    /// The next perform; none if its number is used and it must not run any more.
    Perform(Option<Queued>),
    /// The performs before this number may have been sent.
    Sent(Seq),
    /// The performs before this number are settled.
    Settled(Seq),
}

/// A perform as it is stored.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Queued {
    /// The method's name.
    pub method: String,
    /// Its arguments.
    pub args: Blob,
    /// The version of the application that has performed it.
    pub version: u32,
    /// See [`Perform::optimistic`].
    pub optimistic: bool,
}

/// Something to write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// Its number. [`super::Client::kept`] wants it when the record is durable, and all before it are.
    pub number: u64,
    /// Whether everything before it can be deleted.
    pub begins: bool,
    /// The bytes.
    pub bytes: Vec<u8>,
}

/// What the log of a page says: the session's nonce, the number of the first perform that is not settled,
/// those performs, and up to which number they may have been sent.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Stored {
    pub(super) nonce: u64,
    pub(super) first: Seq,
    pub(super) performs: Vec<Option<Queued>>,
    pub(super) sent: Seq,
}

impl Stored {
    /// Reads a log. `None` if there is none, or if it cannot be read.
    pub(super) fn read(mut bytes: &[u8]) -> Option<Self> {
        let mut stored = Self::default();
        while !bytes.is_empty() {
            let (change, rest) = postcard::take_from_bytes(bytes).ok()?;
            bytes = rest;
            match change {
                Change::Session(nonce, first) => {
                    stored = Self { nonce, first, sent: first, ..Self::default() };
                }
                Change::Perform(perform) => stored.performs.push(perform),
                Change::Sent(seq) => stored.sent = seq,
                Change::Settled(seq) => {
                    let settled = usize::try_from(seq.checked_sub(stored.first)?).ok()?;
                    stored.performs.drain(..settled.min(stored.performs.len()));
                    stored.first = seq;
                }
            }
        }
        (stored.first > 0).then_some(stored)
    }
}

/// The performs that wait, as storage knows them.
#[derive(Debug, Default)]
pub(super) struct Queue {
    /// Storage has said what it has. Until then nothing is sent.
    pub(super) is_open: bool,
    /// The changes that storage does not have yet, as bytes.
    bytes: Vec<u8>,
    /// How many changes storage has then.
    changes: usize,
    /// Everything is to be written anew, because performs have other numbers.
    begins: bool,
    /// The number of the last record.
    number: u64,
    /// The records that are not durable, each with what `may_send` and `settled` are then.
    under_way: VecDeque<(u64, Seq, Seq)>,
    /// The performs before this number are marked as sent.
    pub(super) sent: Seq,
    /// The same, and that is durable: they may be sent.
    may_send: Seq,
    /// The performs before this number are marked as settled.
    marked: Seq,
    /// The same, and that is durable: the outcomes need not be kept for the next page.
    pub(super) settled: Seq,
}

impl Queue {
    /// Storage has this, or nothing.
    pub(super) fn open(&mut self, sent: Seq) {
        *self = Self { is_open: true, begins: true, sent, number: self.number, ..Self::default() };
    }

    /// The performs are numbered anew, in another session. Nothing of it was sent.
    pub(super) fn begin_anew(&mut self) {
        if self.is_open {
            self.open(1);
        }
    }

    fn add(&mut self, change: &Change) {
        self.bytes.extend(encode(change));
        self.changes += 1;
    }

    /// The user performs something.
    pub(super) fn push(&mut self, perform: &Perform, version: u32) {
        self.add(&Change::Perform(Some(queued(perform, version))));
    }

    /// A perform was replaced. The next record rewrites the log: a new kind of [`Change`] would make
    /// older pages delete the queue as unreadable.
    pub(super) fn rewrite(&mut self) {
        self.begins = true;
    }

    /// The performs before `end` are to be sent. Returns up to where that is possible already.
    pub(super) fn send(&mut self, end: Seq) -> Seq {
        if self.is_open && end > self.sent {
            self.sent = end;
            self.add(&Change::Sent(end));
        }
        end.min(self.may_send)
    }

    /// What is to be written now.
    pub(super) fn take_record(
        &mut self,
        nonce: u64,
        performs: &Performs,
        version: u32,
    ) -> Option<Record> {
        if !self.is_open {
            return None;
        }
        let first = performs.first();
        if first > self.marked {
            self.add(&Change::Settled(first));
            self.marked = first;
        }
        let too_old = self.changes > 2 * performs.len() + MOST_OLD;
        let begins = std::mem::take(&mut self.begins) || too_old;
        if begins {
            (self.bytes, self.changes) = (Vec::new(), 0);
            self.add(&Change::Session(nonce, first));
            for slot in performs.slots() {
                self.add(&Change::Perform(slot.map(|perform| queued(perform, version))));
            }
            self.add(&Change::Sent(self.sent));
        }
        if self.bytes.is_empty() {
            return None;
        }
        self.number += 1;
        self.under_way.push_back((self.number, self.sent, self.marked));
        Some(Record { number: self.number, begins, bytes: std::mem::take(&mut self.bytes) })
    }

    /// The records up to this one are durable.
    pub(super) fn kept(&mut self, number: u64) {
        let done = self.under_way.partition_point(|(it, ..)| *it <= number);
        if let Some((_, sent, settled)) = self.under_way.drain(..done).next_back() {
            (self.may_send, self.settled) = (sent, settled);
        }
    }
}

fn queued(perform: &Perform, version: u32) -> Queued {
    let Perform { method, args, optimistic, .. } = perform.clone();
    Queued { method, args, version, optimistic }
}
