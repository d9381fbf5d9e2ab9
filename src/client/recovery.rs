//! Hands pending performs from one page to the next.
//!
//! A page that leaves [seals](Client::seal) its session into a journal. A later page
//! [resumes](Client::resume) it as an *earlier* session: it sends the performs through the ordinary
//! path under their original numbers, and never adds any. Two pages may therefore hold one journal, or
//! different versions of it, without harm. Earlier sessions are sent one after the other, before the
//! page's own. One that another page is sending is only [followed](Client::follow), and one that is no
//! longer in storage is only [watched](Client::watch).
//!
//! Everything rests on the session still being in the state. So a session whose journal another page
//! may have is never closed on purpose. If it is missing all the same, it is opened only when the log
//! proves that it never was. Otherwise what may have been sent fails with `OUTCOME_UNKNOWN`.

use rand::Rng;

use super::journal::{Journal, JournalId, Limit, next_nonce};
use super::performs::Performs;
use super::queue::{Queue, Record};
use super::session::{Clock, Phase, Recovery, Session, Shared};
use super::{Client, Outcome, Perform, Reader};
use crate::order::Order;
use crate::raft::{Index, Payload, Time};
use crate::store::{Command, Failure, Seq, Sessions, session_nonce};

/// What the page's own session stores.
impl Client {
    /// It is `date` at the time `now`, in ms since 1970. Call this before a perform with a timeout, and
    /// before [`Self::resume`].
    pub fn set_date(&mut self, now: Time, date: Time) {
        self.origin = date.saturating_sub(now);
    }

    pub(super) fn clock(&self, now: Time) -> Clock {
        Clock { now, origin: self.origin }
    }

    /// The performs are stored as they are made, and may be sent days later.
    pub fn keep(&mut self) {
        let own = self.own_mut();
        own.queue = Some(Queue::new(own.performs.first(), own.unsent));
        own.nonce = session_nonce(own.nonce, true);
    }

    /// Like [`Self::keep`], but a perform is sent only once it is stored. A caller needs that if it
    /// would make a perform again that storage lacks.
    pub fn keep_before_sending(&mut self) {
        self.keep();
        self.own_mut().queue.iter_mut().for_each(|queue| queue.stores_first = true);
    }

    /// The caller will [`Self::seal`] the session when its page leaves.
    pub fn expect_sealing(&mut self) {
        self.may_seal = true;
    }

    /// Storage has failed, so nothing waits for it any more. It may still have a part of the journal.
    pub fn stop_keeping(&mut self) {
        self.own_mut().queue = None;
        self.share();
        self.reclaim();
    }

    /// What is to be written now, if anything is. Call this until it returns `None`.
    #[must_use]
    pub fn take_record(&mut self) -> Option<Record> {
        if self.last_record.is_some() {
            return self.last_record.take();
        }
        let is_finished = |it: &Session| it.recovery.is_some() && !it.has_work();
        while let Some(at) = self.sessions.iter().position(is_finished) {
            let session = self.sessions.remove(at);
            if session.queue.is_some() {
                let bytes = session.encode(self.clock(self.now), self.config.version, 0);
                return Some(Record { journal: session.journal, number: 0, begins: true, bytes });
            }
        }
        let (clock, version) = (self.clock(self.now), self.config.version);
        let due = self.sessions.len() - usize::from(self.record_waits_until().is_some());
        let mut held = self.sessions[..due].iter_mut().filter(|session| !session.is_followed());
        held.find_map(|session| session.take_record(clock, version))
    }

    /// Until when the own session's next record waits, if it does. Only a page's record waits, because
    /// a page stores what is missing when it leaves.
    pub(super) fn record_waits_until(&self) -> Option<Time> {
        let own = self.own();
        let until = own.queue.as_ref()?.waits_until(own.first_listed())?;
        (self.may_seal && !self.is_leaving && until > self.now).then_some(until)
    }

    /// Of the performs that fail because the client is outdated, those with a lower ticket stay in its
    /// journal. The others are never applied.
    pub fn stored_before(&self) -> u64 {
        self.stored_before
    }

    /// No page has sent a perform from this ticket on, and none will after it has failed here.
    pub fn sent_before(&self) -> u64 {
        self.sent_before
    }

    /// The performs of the session `at` before the number `end` may be sent, by any page.
    pub(super) fn note_sent(&mut self, at: usize, end: Seq) {
        let performs = &self.sessions[at].performs;
        let last =
            (performs.first()..end.min(performs.next())).rev().find_map(|it| performs.get(it));
        self.sent_before =
            self.sent_before.max(last.map_or(0, |it| it.perform.ticket.saturating_add(1)));
    }

    /// A journal's records up to this one are durable: more may be sent.
    pub fn kept(&mut self, journal: JournalId, number: u64) {
        let session = self.sessions.iter_mut().find(|session| session.journal == journal);
        if let Some(queue) = session.and_then(|session| session.queue.as_mut()) {
            queue.kept(number);
        }
    }

    /// The page may be gone after this call. Returns what storage lacks of its journal, if anything.
    #[must_use]
    pub fn seal(&mut self, now: Time) -> Option<Vec<u8>> {
        let own = self.own();
        let (first, next) = (own.performs.first(), own.performs.next());
        let logged = own.queue.as_ref().map_or(0, Queue::stored);
        let is_stored = match &own.queue {
            Some(queue) => logged >= next && queue.settled() >= first,
            None => (first..next).all(|seq| own.performs.get(seq).is_none_or(|it| it.timed_out)),
        };
        let sealed = (!is_stored).then(|| own.encode(self.clock(now), self.config.version, logged));
        if first < next {
            self.share();
        } else if own.queue.is_some() && own.shared.is_none() && own.id().is_some() {
            // The judge would keep the session for a week, and no page needs it.
            self.closed = own.reference();
            self.reopen(self.sessions.len() - 1);
        }
        sealed
    }

    fn share(&mut self) {
        let own = self.own_mut();
        let end = own.performs.next();
        own.shared = Some(Shared { end, first: own.first_listed() });
        own.queue.iter_mut().for_each(|queue| queue.note_stored(end));
        self.note_sent(self.sessions.len() - 1, end);
    }

    /// The page is back, has its journal's lock, and no other page has taken the journal.
    pub fn reclaim(&mut self) {
        self.own_mut().shared.iter_mut().for_each(|shared| shared.first = Seq::MAX);
    }

    /// The stored performs become an earlier session, which is [watched](Self::watch) until this page
    /// [resumes](Self::resume) it. Later performs move to a new session, which is stored as `journal`.
    /// `kept` is the number of the last durable record.
    pub fn start_next_journal(&mut self, journal: JournalId, kept: u64) {
        self.kept(self.own().journal, kept);
        let nonce = session_nonce(self.rng.next_u64(), false);
        let read = self.insert_read(Reader::Recovery);
        let own = self.own_mut();
        let sealed = own.shared.map_or(0, |shared| shared.end);
        let logged = own.queue.as_ref().map_or(0, Queue::end);
        let later = own.performs.split_off(own.unsent.max(sealed).max(logged));
        own.recovery = Some(Recovery { read, has_promises: true, ..Recovery::default() });
        own.shared.get_or_insert(Shared { end: own.performs.next(), first: own.performs.first() });
        own.must_acknowledge = false;
        let queue = own.queue.take();
        // Another page may send the version that storage has, and the log would take it for this one.
        let changed =
            queue.as_ref().map(Queue::stored).filter(|seq| (sealed..logged).contains(seq));
        if let Some(pending) = changed.and_then(|seq| own.performs.get_mut(seq)) {
            let ticket = std::mem::take(&mut pending.perform.ticket);
            self.settle(ticket, Outcome::Failed(taken_over()));
        }
        self.note_sent(self.sessions.len() - 1, Seq::MAX);
        self.recoveries().for_each(|recovery| recovery.after = None);
        self.sessions.push(Session::new(journal, nonce, later));
        if queue.is_some() {
            self.keep();
        }
    }
}

/// The sessions of earlier pages.
impl Client {
    /// Takes over a journal that was written `age` ms ago. Each perform gets the next of the `tickets`.
    /// A perform that this page has made keeps its first ticket, and the new one settles at once.
    pub fn resume(
        &mut self,
        now: Time,
        (id, journal): (JournalId, Journal),
        age: Time,
        tickets: impl IntoIterator<Item = u64>,
    ) {
        let Journal { nonce, first, slots, sent, unopened } = journal;
        let expires = slots.iter().flatten().any(|it| matches!(it.1, Some(Limit::After(_))));
        let mut tickets = tickets.into_iter();
        let slots = slots.into_iter().map(|slot| {
            let (queued, limit) = slot?;
            let (method, args, optimistic) = (queued.method, queued.args, queued.optimistic);
            let timeout = limit.map(|limit| match limit {
                Limit::After(left) => left.saturating_sub(age),
                Limit::At(date) => date.saturating_sub(self.origin + now),
            });
            Some(Perform { ticket: tickets.next()?, method, args, timeout, optimistic })
        });
        let mut session = Session::new(id, nonce, Performs::beginning_with(now, first, slots));
        let has_promises = self.return_promises(&mut session);
        if !has_promises {
            session.performs.withdraw_expired(now);
        }
        session.unsent = sent.max(first);
        session.unopened = unopened.unwrap_or(0);
        session.phase = Phase::Sought { was_seen: unopened.is_none() && sent > 1 };
        session.queue.insert(Queue::new(first, sent)).note_stored(session.performs.next());
        session.shared = Some(Shared { end: session.performs.next(), first });
        let in_flight = session.unsent >= session.performs.next();
        let due = now + if in_flight { self.config.retry.saturating_sub(age) } else { 0 };
        let read = self.insert_read(Reader::Recovery);
        session.recovery =
            Some(Recovery { read, due, expires, has_promises, ..Recovery::default() });
        session.rewind();
        let at = self.sessions.len() - 1;
        self.sessions.insert(at, session);
        self.note_sent(at, sent);
        if let Some(failure) = self.refusal().cloned() {
            self.leave_earlier(&failure);
        }
    }

    /// If this page has given up the journal of a `resumed` session, moves the promises there, and
    /// returns `true`.
    fn return_promises(&mut self, resumed: &mut Session) -> bool {
        let is_same = |nonce| {
            [nonce, next_nonce(nonce)].contains(&resumed.nonce)
                || nonce == next_nonce(resumed.nonce)
        };
        let has_promises = |session: &Session| session.recovery.is_some_and(|it| it.has_promises);
        let found = self.sessions.iter_mut().find(|it| has_promises(it) && is_same(it.nonce));
        let Some(given_up) = found else { return false };
        // What the journal no longer lists stays there, and is watched.
        given_up.recovery.iter_mut().for_each(|recovery| recovery.has_promises = false);
        self.settled.extend(resumed.performs.inherit(&mut given_up.performs, &taken_over()));
        true
    }

    fn recoveries(&mut self) -> impl Iterator<Item = &mut Recovery> {
        self.sessions.iter_mut().filter_map(|session| session.recovery.as_mut())
    }

    fn earlier(&self, journal: JournalId) -> Option<usize> {
        self.sessions.iter().position(|it| it.journal == journal && it.recovery.is_some())
    }

    /// The journal of the session with this nonce. A journal that was resumed comes after the watched
    /// session that it continues.
    pub fn journal_of(&self, nonce: u64) -> Option<JournalId> {
        self.sessions.iter().rfind(|it| it.nonce == nonce).map(|it| it.journal)
    }

    /// Another page sends this earlier session. Its performs are shown and keep their place before
    /// newer ones. Nothing of it is sent or written.
    pub fn follow(&mut self, journal: JournalId) {
        let Some(at) = self.earlier(journal) else { return };
        self.sessions[at].recovery.iter_mut().for_each(|recovery| recovery.is_followed = true);
    }

    /// Whether the page that sends a followed session has settled all that is known of it here.
    /// `stored` is what its journal has now.
    pub fn has_passed(&self, journal: JournalId, stored: &Journal) -> bool {
        let end = self.earlier(journal).map_or(0, |at| self.sessions[at].performs.next());
        stored.first_pending() >= end
    }

    /// Nothing waits for this earlier session any more, because another page has finished it. After a
    /// read, its performs settle from the log, or else fail with `OUTCOME_UNKNOWN`.
    pub fn watch(&mut self, journal: JournalId) {
        let Some(at) = self.earlier(journal) else { return };
        let read = self.insert_read(Reader::Recovery);
        let session = &mut self.sessions[at];
        (session.queue, session.must_acknowledge) = (None, false);
        session.recovery.iter_mut().for_each(|recovery| recovery.read = read);
    }

    /// Leaves an earlier session to other pages. It is [watched](Self::watch) if it has this page's
    /// promises, and else [discarded](Self::discard).
    pub fn release(&mut self, journal: JournalId) {
        let recovery = self.earlier(journal).and_then(|at| self.sessions[at].recovery);
        if recovery.is_some_and(|it| it.has_promises) {
            self.watch(journal);
        } else {
            self.discard(journal);
        }
    }

    /// Moves an earlier session behind the other earlier ones. Pages that follow each other's journals
    /// must have them in the same order, or each would wait for the other.
    ///
    /// `is_younger`: its page began after this one, and may have shown this page's pending performs. It
    /// is sent after those.
    pub fn postpone(&mut self, journal: JournalId, is_younger: bool) {
        let Some(at) = self.earlier(journal) else { return };
        let (mut session, next) = (self.sessions.remove(at), self.own().performs.next());
        if let Some(recovery) = session.recovery.as_mut().filter(|_| is_younger) {
            recovery.after.get_or_insert(next);
        }
        self.sessions.insert(self.sessions.len() - 1, session);
    }

    /// Drops an earlier session without settling its performs. Its journal stays in storage.
    pub fn discard(&mut self, journal: JournalId) {
        self.sessions.retain(|session| session.journal != journal || session.recovery.is_none());
    }

    /// This node cannot finish earlier sessions. Their journals stay in storage for the next page.
    pub(super) fn leave_earlier(&mut self, failure: &Failure) {
        // Any other code would be reported as a rejection, and the user might repeat the perform.
        let failure = &Failure::new("CLOSED", failure.message.clone());
        while self.sessions.len() > 1 {
            self.note_sent(0, Seq::MAX);
            self.fail_performs(0, failure);
            self.sessions.remove(0);
            self.has_left_earlier = true;
        }
    }

    /// Whether the node works again after it has left earlier sessions. It sends nothing until the
    /// caller has [held](Self::hold) it and [resumed](Self::resume) them again.
    pub fn must_restart(&self) -> bool {
        self.has_left_earlier && self.refusal().is_none()
    }

    /// Sets whether no perform may be sent, because storage may have older ones. Watched sessions wait
    /// too, because storage may have their journals.
    pub fn hold(&mut self, is_held: bool) {
        self.is_held = is_held;
        self.has_left_earlier &= !is_held;
    }

    /// Sets whether the pending performs are left out of the provisional state, because their user may
    /// not be the one who sees the page.
    pub fn hide(&mut self, is_hidden: bool) {
        self.is_hidden = is_hidden;
    }

    /// The journal whose performs are next. A room's judge takes a session's performs only from the
    /// guest that opened it, so the caller connects with that journal's secret.
    pub fn next_journal(&self) -> JournalId {
        self.next_sender().map_or(self.own(), |at| &self.sessions[at]).journal
    }

    /// From now on, the connection belongs to this journal's guest. Returns whether it is the page's own.
    pub fn connect_as(&mut self, journal: JournalId) -> bool {
        self.guest = Some(journal);
        self.own().journal == journal
    }

    /// The session that sends now.
    pub(super) fn sender(&self) -> Option<usize> {
        let is_connected =
            |at: &usize| self.guest.is_none_or(|it| it == self.sessions[*at].journal);
        self.next_sender().filter(|at| !self.is_held && !self.has_left_earlier && is_connected(at))
    }

    fn next_sender(&self) -> Option<usize> {
        let own = self.sessions.len() - 1;
        let waits = |session: &Session| session.queue.is_some() && session.has_work();
        let Some(at) = self.sessions[..own].iter().position(waits) else { return Some(own) };
        let session = &self.sessions[at];
        let is_sought = matches!(session.phase, Phase::Sought { .. });
        let is_due = session.recovery.is_some_and(|it| self.has_read(it) && self.now >= it.due);
        let after = session.recovery.and_then(|it| it.after);
        let is_next = after.is_none_or(|seq| self.own().performs.first_undecided() >= seq);
        if is_due && is_next && !is_sought && !session.is_followed() {
            return Some(at);
        }
        // A page that is at work does not stop for a journal that may turn out to be finished, and no
        // page waits for a younger one.
        (self.own().address().is_some() || after.is_some()).then_some(own)
    }

    fn has_read(&self, recovery: Recovery) -> bool {
        !self.reads.contains_key(&recovery.read)
    }

    /// Compares the session `at` with the `sessions` of the state, which ends at `applied`.
    pub(super) fn review(
        &mut self,
        at: usize,
        order: &dyn Order,
        sessions: &Sessions,
        applied: Index,
    ) {
        let session = &self.sessions[at];
        // Another holder of the journal may have opened it, or have acknowledged some outcomes.
        let is_behind = match session.reference().and_then(|it| sessions.find(it)) {
            Some(found) => {
                session.recovery.is_some()
                    && session.queue.is_some()
                    && found.next() > session.performs.first_undecided()
            }
            None => session.shared.is_some() && session.id().is_none(),
        };
        if is_behind && self.find(at, sessions, applied) {
            self.settle_applied(applied);
        }
        if let Some(recovery) = self.sessions[at].recovery {
            self.review_earlier(at, recovery, order, applied);
        }
        let session = &mut self.sessions[at];
        let mine = session.reference().and_then(|it| sessions.find(it));
        if let Some((shared, mine)) = session.shared.as_mut().zip(mine) {
            shared.first = shared.first.max(mine.next());
        }
        let ack = if session.recovery.is_some() { session.first_listed() } else { self.ack(at) };
        let session = &mut self.sessions[at];
        let may_send =
            session.recovery.is_none() || session.queue.is_some() && self.forbidden.is_none();
        session.must_acknowledge =
            may_send && mine.is_some_and(|it| it.is_worth_acknowledging(ack));
    }

    fn review_earlier(&mut self, at: usize, recovery: Recovery, order: &dyn Order, applied: Index) {
        if !self.has_read(recovery) {
            return;
        }
        let session = &self.sessions[at];
        if session.is_watched() {
            if !self.is_held {
                self.fail_performs(at, &taken_over());
            }
        } else if let Some(failure) = self.forbidden.clone() {
            self.fail_performs(at, &failure);
        } else if let Phase::Sought { was_seen } = session.phase {
            if was_seen || session.has_sent() && self.may_have_closed(session, order, applied) {
                self.handle_session_lost(at);
            } else {
                self.sessions[at].phase = Phase::Idle;
            }
        }
    }

    /// Whether a session that is not in the state may have been opened and closed since its journal
    /// was written.
    fn may_have_closed(&self, session: &Session, order: &dyn Order, applied: Index) -> bool {
        let Some(entries) = applied.checked_sub(session.unopened) else { return true };
        // A cluster closes a session only to make room. A room also closes those of absent guests.
        if !order.vouches_for_senders() && entries <= self.config.max_sessions as Index {
            return false;
        }
        let opens = |payload: &Payload| {
            let Payload::Command(bytes) = payload else { return false };
            let command = postcard::from_bytes(bytes.as_slice());
            matches!(command, Ok(Command::Open { nonce, .. }) if nonce == session.nonce)
        };
        let mut since = order.log().iter_from(session.unopened + 1).take(entries as usize);
        order.log().base().index > session.unopened || since.any(|entry| opens(&entry.payload))
    }
}

impl Session {
    /// Whether this page has neither sent nor stored a perform as it is now.
    pub(super) fn is_only_here(&self, seq: Seq) -> bool {
        let sealed = self.shared.map_or(0, |shared| shared.end);
        let stored = self.queue.as_ref().map_or(Seq::MAX, Queue::stored);
        self.recovery.is_none() && seq >= self.unsent.max(sealed).max(stored)
    }
}

pub(super) fn taken_over() -> Failure {
    let message = "another page took this perform over while this one was suspended: it may have \
                   taken effect";
    Failure::new("OUTCOME_UNKNOWN", message)
}
