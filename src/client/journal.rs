//! The stored form of a session: its nonce and its pending performs, under their numbers.
//!
//! A journal is a list of changes. In a room, a page appends them to IndexedDB as they happen
//! ([`super::queue`]). Every page writes what is not stored yet to localStorage when it leaves
//! ([`super::Client::seal`]). A later page reads both and resends the performs under the same numbers
//! ([`super::recovery`]).

use serde::{Deserialize, Serialize};

use crate::raft::{Blob, Index, Time};
use crate::store::{Seq, perform_id, session_nonce};

/// The caller's number for a journal, and for the session that it stores.
pub type JournalId = u32;

/// The nonce of the session that continues a closed one. Every holder of a journal computes the same,
/// so the log still removes their duplicates.
pub(super) fn next_nonce(nonce: u64) -> u64 {
    session_nonce(perform_id(nonce, 0), nonce & 1 == 1)
}

/// One change of a journal. `Expires` and `Logged` are only written to localStorage.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Change {
    /// Starts a journal: the session's nonce, and the number of the first perform.
    Session(u64, Seq),
    /// The next perform; none if its number is used and it must not run any more.
    Perform(Option<Queued>),
    /// The performs before this number may have been sent. It is 1 until the session has sent any.
    Sent(Seq),
    /// The performs before this number are settled.
    Settled(Seq),
    /// The session was not open at this index of the log, and has not been seen since.
    Unopened(Index),
    /// The last perform must not be sent later than so many ms after this was written.
    Expires(Time),
    /// The next perform is in IndexedDB.
    Logged,
    /// The last perform must not be sent after this date, in ms since 1970.
    Deadline(Time),
}

/// Until when a stored perform may be sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Limit {
    /// See [`Change::Expires`].
    After(Time),
    /// See [`Change::Deadline`].
    At(Time),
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
    /// See [`super::Perform::optimistic`].
    pub optimistic: bool,
}

/// The contents of a journal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Journal {
    pub(super) nonce: u64,
    /// The number of the first slot.
    pub(super) first: Seq,
    pub(super) slots: Vec<Option<(Queued, Option<Limit>)>>,
    /// The performs before this number may have been sent.
    pub(super) sent: Seq,
    /// See [`Change::Unopened`].
    pub(super) unopened: Option<Index>,
}

impl Journal {
    /// Reads a journal from its `log` in IndexedDB and its `tail` in localStorage. Either may be
    /// empty. `None` if neither can be read.
    pub fn read(log: &[u8], tail: &[u8]) -> Option<Self> {
        let log = Self::parse(log, None);
        let Some(mut tail) = Self::parse(tail, log.as_ref()) else { return log };
        let Some(log) = log else { return Some(tail) };
        // The log is the newer one if its page came back, or another page has worked on it.
        if log.end() > tail.end() || log.nonce == next_nonce(tail.nonce) {
            return Some(log);
        }
        tail.settle(log.first);
        if log.nonce == tail.nonce {
            tail.sent = tail.sent.max(log.sent);
        }
        Some(tail)
    }

    fn parse(mut bytes: &[u8], log: Option<&Self>) -> Option<Self> {
        let mut journal = Self::default();
        while !bytes.is_empty() {
            let (change, rest) = postcard::take_from_bytes(bytes).ok()?;
            bytes = rest;
            match change {
                Change::Session(nonce, first) => {
                    journal = Self { nonce, first, sent: first, ..Self::default() };
                }
                Change::Perform(perform) => journal.slots.push(perform.map(|it| (it, None))),
                Change::Sent(seq) => journal.sent = seq,
                Change::Settled(seq) => journal.settle(seq),
                Change::Unopened(index) => journal.unopened = Some(index),
                Change::Expires(left) => journal.limit(Limit::After(left))?,
                Change::Deadline(date) => journal.limit(Limit::At(date))?,
                Change::Logged => journal.slots.push(log.and_then(|it| it.get(journal.end()))),
            }
        }
        (journal.first > 0).then_some(journal)
    }

    fn limit(&mut self, limit: Limit) -> Option<()> {
        self.slots.last_mut()?.as_mut().map(|slot| slot.1 = Some(limit))
    }

    fn get(&self, seq: Seq) -> Option<(Queued, Option<Limit>)> {
        self.slots.get(usize::try_from(seq.checked_sub(self.first)?).ok()?)?.clone()
    }

    /// The number after the last slot.
    fn end(&self) -> Seq {
        self.first.saturating_add(self.slots.len() as Seq)
    }

    /// The number of the first pending perform, or else the end.
    pub(super) fn first_pending(&self) -> Seq {
        let settled = self.slots.iter().take_while(|slot| slot.is_none()).count();
        self.first.saturating_add(settled as Seq)
    }

    /// Removes the performs before this number.
    fn settle(&mut self, seq: Seq) {
        let count = usize::try_from(seq.saturating_sub(self.first)).unwrap_or(usize::MAX);
        self.slots.drain(..count.min(self.slots.len()));
        self.first = self.first.max(seq);
    }

    /// Another page may have sent these performs and closed their session, without a trace here.
    #[must_use]
    pub fn in_doubt(self) -> Self {
        Self { sent: self.end(), unopened: None, ..self }
    }

    /// The pending performs, in order.
    pub fn performs(&self) -> impl Iterator<Item = &Queued> {
        self.numbered().map(|(_, queued)| queued)
    }

    /// The same, each with its number.
    pub fn numbered(&self) -> impl Iterator<Item = (Seq, &Queued)> {
        (self.first..).zip(&self.slots).filter_map(|(seq, slot)| Some((seq, &slot.as_ref()?.0)))
    }
}

#[cfg(test)]
mod tests {
    use super::Change::*;
    use super::*;
    use crate::encode::encode;

    fn perform(method: &str) -> Change {
        let (method, args) = (method.into(), "[]".into());
        Perform(Some(Queued { method, args, version: 1, optimistic: false }))
    }

    /// The first number, the methods, and the first number that was not sent.
    fn read(log: &[Change], tail: &[Change]) -> (Seq, String, Seq) {
        let bytes = |changes: &[Change]| changes.iter().flat_map(encode).collect::<Vec<_>>();
        let journal = Journal::read(&bytes(log), &bytes(tail)).expect("a journal");
        (journal.first, journal.performs().map(|it| it.method.as_str()).collect(), journal.sent)
    }

    #[test]
    fn a_tail_replaces_and_extends_its_log() {
        let log = [Session(1, 1), perform("a"), perform("b"), Sent(2)];
        let tail = [Session(1, 1), Logged, perform("B"), perform("c"), Sent(2)];
        assert_eq!(read(&log, &tail), (1, "aBc".into(), 2));
        assert_eq!(read(&[], &tail), (1, "Bc".into(), 2));
    }

    #[test]
    fn a_tail_does_not_undo_what_a_later_page_has_written() {
        let tail = [Session(1, 1), Logged, perform("b"), Sent(1)];
        let progress = [Session(1, 1), perform("a"), perform("b"), Sent(3), Settled(2)];
        assert_eq!(read(&progress, &tail), (2, "b".into(), 3));
        let longer = [Session(1, 1), perform("a"), perform("x"), perform("y")];
        assert_eq!(read(&longer, &tail), (1, "axy".into(), 1));
        let next_session = [Session(next_nonce(1), 2), perform("b"), Sent(3)];
        assert_eq!(read(&next_session, &tail), (2, "b".into(), 3));
    }
}
