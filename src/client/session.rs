//! One session of a client: its numbered performs, and how far they have been sent.
//!
//! The nonce and a perform's number are that perform's identity. The log runs each identity once,
//! whoever sends it and however often. **Only the client that created a session assigns numbers in
//! it, and a number never changes.**

use super::hung_method::Suspicion;
use super::journal::{Change, JournalId, Queued, next_nonce};
use super::performs::Performs;
use super::queue::{Queue, Record};
use super::types::Perform;
use super::upload::Upload;
use crate::encode::encode;
use crate::raft::{Index, Term, Time};
use crate::store::{Seq, SessionId, SessionRef, session_nonce};

/// How long a later page may send a journal that is only in localStorage, in ms.
const LONGEST_WAIT: Time = 60_000;

/// A client's time, and what the calendar shows meanwhile. Only a date means something to a later page.
#[derive(Clone, Copy, Debug)]
pub(super) struct Clock {
    pub(super) now: Time,
    /// The date at the time 0, in ms since 1970.
    pub(super) origin: Time,
}

/// Performs were sent early, and the client has not seen its session yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Early {
    pub(super) term: Term,
    /// They were sent to [`crate::order::NEXT_JUDGE`], so they may run in the next term.
    pub(super) is_held: bool,
    /// The session cannot have been closed up to this index.
    pub(super) open_until: Index,
    /// A snapshot has replaced entries that may have opened and closed the session.
    pub(super) is_in_doubt: bool,
    /// Up to this index and time, neither a full table nor an absence has closed the session.
    pub(super) likely_until: (Index, Time),
    /// The snapshot came later than that, so the performs are not shown: it may contain them.
    pub(super) is_hidden: bool,
}

impl Early {
    /// A snapshot without the session has replaced the entries up to `applied`.
    pub(super) fn note_snapshot(&mut self, now: Time, applied: Index) {
        let (index, time) = self.likely_until;
        self.is_in_doubt |= applied > self.open_until;
        self.is_hidden |= self.is_in_doubt && (applied > index || now >= time);
    }
}

/// What a client knows of its session in the log.
#[derive(Clone, Copy, Debug)]
pub(super) enum Phase {
    /// It is not open. The next perform opens it: a client that only reads needs none.
    Idle,
    /// This leader was asked to open it.
    Opening,
    /// Its first performs were sent right behind `Open`, and it has not been seen yet.
    Early(Early),
    /// It comes from a journal, and has not been found in the state yet. Opening it now could run its
    /// performs again. `was_seen`: it has been open, so it is closed if a current state lacks it.
    Sought { was_seen: bool },
    /// It is open under this id.
    Open(SessionId),
}

/// Another page may have a copy of the session's journal.
#[derive(Clone, Copy, Debug)]
pub(super) struct Shared {
    /// The copy has the performs before this number, so they must not be replaced.
    pub(super) end: Seq,
    /// The copy's holder may ask for the outcomes from this number on. It follows the log: a verdict
    /// that is not in the log would be gone for good once it is acknowledged.
    pub(super) first: Seq,
}

/// How a session of an earlier page is finished.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Recovery {
    /// The read after which the state is newer than the journal.
    pub(super) read: u64,
    /// Until then the answers to what the earlier page has sent may still arrive.
    pub(super) due: Time,
    /// Its journal is in localStorage, and expires.
    pub(super) expires: bool,
    /// See [`super::Client::follow`].
    pub(super) is_followed: bool,
    /// This page has made its performs, and the user waits for their promises.
    pub(super) has_promises: bool,
    /// It is sent after the own session's performs before this number ([`super::Client::postpone`]).
    pub(super) after: Option<Seq>,
}

/// See the [module](self).
#[derive(Debug)]
pub(super) struct Session {
    pub(super) journal: JournalId,
    /// The random number that tells which of the sessions in the log is this one.
    pub(super) nonce: u64,
    pub(super) phase: Phase,
    /// The session was not open yet at this index of the log.
    pub(super) unopened: Index,
    pub(super) performs: Performs,
    pub(super) upload: Upload,
    /// The first request that no leader was sent. If the session is lost, those before it may have run.
    pub(super) unsent: Seq,
    /// The performs before this number are not replaced any more ([`super::Client::set_leaving`]).
    pub(super) fixed: Seq,
    /// The first perform that had no outcome at the leader's last acknowledgement.
    pub(super) oldest: Seq,
    /// The results of this session take so much space that they should be acknowledged.
    pub(super) must_acknowledge: bool,
    pub(super) suspicion: Suspicion,
    /// Set if the journal is written ahead of sending. An earlier session without one belongs to
    /// another page, and is only watched.
    pub(super) queue: Option<Queue>,
    pub(super) shared: Option<Shared>,
    /// Set for all sessions but the client's own.
    pub(super) recovery: Option<Recovery>,
}

impl Session {
    pub(super) fn new(journal: JournalId, nonce: u64, performs: Performs) -> Self {
        let first = performs.first();
        Self {
            journal,
            nonce,
            phase: Phase::Idle,
            unopened: 0,
            performs,
            upload: Upload::new(first),
            unsent: first,
            fixed: first,
            oldest: first,
            must_acknowledge: false,
            suspicion: Suspicion::default(),
            queue: None,
            shared: None,
            recovery: None,
        }
    }

    pub(super) fn id(&self) -> Option<SessionId> {
        if let Phase::Open(id) = self.phase { Some(id) } else { None }
    }

    /// The session is open under this id.
    pub(super) fn open(&mut self, id: SessionId) {
        if std::mem::take(&mut self.unopened) > 0 {
            self.queue.iter_mut().for_each(Queue::restate);
        }
        self.phase = Phase::Open(id);
    }

    /// The open session as messages name it.
    pub(super) fn reference(&self) -> Option<SessionRef> {
        self.id().map(|id| SessionRef { id, nonce: self.nonce })
    }

    /// Where performs are sent. The id is 0 while they are sent early.
    pub(super) fn address(&self) -> Option<SessionRef> {
        let is_early = matches!(self.phase, Phase::Early(_));
        self.reference().or(is_early.then_some(SessionRef { id: 0, nonce: self.nonce }))
    }

    /// Whether the leader has something to do for this session.
    pub(super) fn has_work(&self) -> bool {
        !self.performs.is_empty() || self.must_acknowledge
    }

    /// Whether another page sends it.
    pub(super) fn is_followed(&self) -> bool {
        self.recovery.is_some_and(|recovery| recovery.is_followed)
    }

    /// See [`super::Client::watch`].
    pub(super) fn is_watched(&self) -> bool {
        self.recovery.is_some() && self.queue.is_none()
    }

    /// Whether a pending perform may have been sent.
    pub(super) fn has_sent(&self) -> bool {
        self.unsent > self.performs.first()
    }

    /// The first perform that a journal must list, although it may be settled here.
    pub(super) fn first_listed(&self) -> Seq {
        self.performs.first().min(self.shared.map_or(Seq::MAX, |shared| shared.first))
    }

    /// The first request that a new leader needs.
    pub(super) fn first_needed(&self) -> Seq {
        if self.shared.is_some() { self.first_listed() } else { self.performs.first_undecided() }
    }

    /// Sends everything again whose outcome is not known.
    pub(super) fn rewind(&mut self) {
        self.upload = Upload::new(self.first_needed());
        if matches!(self.phase, Phase::Opening) {
            self.phase = Phase::Idle;
        }
    }

    /// The session is closed. Its pending performs keep their numbers in one with the nonce `random`,
    /// or with the [`next_nonce`] if another page may do the same.
    pub(super) fn reopen(&mut self, random: u64) {
        self.performs.forget_outcomes();
        let first = self.performs.first();
        self.nonce = match self.shared {
            Some(_) => next_nonce(self.nonce),
            None => session_nonce(random, self.queue.is_some()),
        };
        (self.phase, self.unsent, self.must_acknowledge) = (Phase::Idle, first, false);
        self.suspicion = Suspicion::default();
        self.shared.iter_mut().for_each(|shared| shared.first = first);
        self.queue.iter_mut().for_each(|queue| queue.reopen(first));
        self.rewind();
    }

    /// Encodes the journal. The performs before `logged` are only referred to.
    pub(super) fn encode(&self, clock: Clock, version: u32, logged: Seq) -> Vec<u8> {
        let expires = self.recovery.map_or(self.queue.is_none(), |recovery| recovery.expires);
        let first = self.first_listed();
        let mut bytes = encode(&Change::Session(self.nonce, first));
        let mut add = |change| bytes.extend(encode(&change));
        for seq in first..self.performs.next() {
            match self.performs.get(seq).filter(|pending| !pending.timed_out) {
                None => add(Change::Perform(None)),
                Some(_) if seq < logged => add(Change::Logged),
                Some(pending) => {
                    add(stored(&pending.perform, version));
                    let left = pending.deadline.map(|at| at.saturating_sub(clock.now));
                    if expires {
                        add(Change::Expires(left.unwrap_or(Time::MAX).min(LONGEST_WAIT)));
                    } else if let Some(at) = pending.deadline {
                        add(Change::Deadline(clock.origin.saturating_add(at)));
                    }
                }
            }
        }
        add(Change::Sent(self.queue.as_ref().map_or(self.unsent, Queue::sent)));
        let is_seen = matches!(self.phase, Phase::Open(_) | Phase::Sought { was_seen: true });
        if !is_seen && (expires || self.unopened > 0) {
            add(Change::Unopened(self.unopened));
        }
        bytes
    }

    /// What the queue has to write now.
    pub(super) fn take_record(&mut self, clock: Clock, version: u32) -> Option<Record> {
        let first = self.first_listed();
        let (number, changes) = self.queue.as_mut()?.take(first, &self.performs)?;
        // localStorage cannot append.
        let changes = changes.filter(|_| self.recovery.is_none_or(|recovery| !recovery.expires));
        let begins = changes.is_none();
        let bytes = changes.unwrap_or_else(|| self.encode(clock, version, 0));
        Some(Record { journal: self.journal, number, begins, bytes })
    }
}

/// The change that stores a perform.
pub(super) fn stored(perform: &Perform, version: u32) -> Change {
    let Perform { method, args, optimistic, .. } = perform.clone();
    Change::Perform(Some(Queued { method, args, version, optimistic }))
}
