//! Follows the committed log: tracks the sessions, and settles performs and reads whose outcome is known.

use rand::Rng;

use super::hung_method::Suspicion;
use super::performs::Performs;
use super::recovery::taken_over;
use super::session::{Phase, Session};
use super::{Client, Outcome, PendingRead, Reader, Settled};
use crate::raft::{Index, Position, Term};
use crate::store::{Command, Failure, Readiness, Recorded, Seq, Sessions, Verdict, session_nonce};

impl Client {
    /// Whether anything is settled may have changed.
    pub(crate) fn set_readiness(&mut self, readiness: Readiness) {
        if self.readiness == readiness {
            return;
        }
        let before = std::mem::replace(&mut self.readiness, readiness);
        if (before == Readiness::Paused) != (self.readiness == Readiness::Paused) {
            self.retry_at = 0;
        }
        if !matches!(self.readiness, Readiness::Held | Readiness::Paused) {
            self.settled.append(&mut self.held);
        }
        match self.readiness.clone() {
            // What is stored waits for the next page, whose code is newer.
            Readiness::Outdated(failure) if self.own().queue.is_some() => {
                let (clock, version) = (self.clock(self.now), self.config.version);
                self.last_record = self.own_mut().take_record(clock, version);
                let tickets = self.numbered().map(|(_, ticket)| ticket + 1);
                self.stored_before = tickets.max().unwrap_or(0);
                self.fail_all(&failure);
                // Its session must stay as it is, too: not acknowledged, and not closed.
                let (journal, nonce) = (self.own().journal, self.rng.next_u64());
                *self.own_mut() =
                    Session::new(journal, session_nonce(nonce, false), Performs::new());
            }
            Readiness::Outdated(failure) => self.withdraw(&failure),
            Readiness::Refuses(failure) => self.fail_all(&failure),
            Readiness::Settles | Readiness::Held | Readiness::Paused => {}
        }
    }

    /// Pending performs that have been sent settle when it is known whether they have run.
    fn withdraw(&mut self, failure: &Failure) {
        self.leave_earlier(failure);
        self.fail_reads(failure);
        if self.own().address().is_none() {
            self.fail_performs(0, failure);
        }
        let own = self.own_mut();
        own.performs.iter_mut().for_each(|pending| pending.withdrawn = Some(failure.clone()));
        // Ask the leader again, without the methods.
        own.rewind();
        self.retry_at = 0;
    }

    /// Refuses performs from now on, the pending ones included; or, with `None`, no longer.
    pub(crate) fn forbid(&mut self, forbidden: Option<Failure>) {
        if let Some(failure) = &forbidden {
            self.fail_performs(self.sessions.len() - 1, failure);
        }
        self.forbidden = forbidden;
    }

    /// The user was removed from the room, so no verdict can arrive. The pending performs fail.
    pub fn handle_revoked(&mut self) {
        self.fail_performs(self.sessions.len() - 1, &Failure::revoked());
    }

    /// The node stops, so this client has no leader for now. What the node refused, the next one may
    /// accept.
    pub fn leave_node(&mut self) {
        self.set_readiness(Readiness::Settles);
        self.sessions.iter_mut().for_each(|session| session.suspicion = Suspicion::default());
        (self.leader, self.last_leader, self.send_read) = (None, None, 0);
        if std::mem::take(&mut self.is_current) {
            self.insert_read(Reader::Start);
        }
    }

    /// An entry with this command is applied now, and `sessions` are those behind it. If its action was
    /// performed here, returns the caller's number of the perform.
    pub(crate) fn handle_applied(
        &mut self,
        index: Index,
        command: &Command,
        sessions: &Sessions,
    ) -> Option<u64> {
        let mut ticket = None;
        for at in 0..self.sessions.len() {
            let mine = &mut self.sessions[at];
            match command {
                Command::Open { nonce, .. } if *nonce == mine.nonce && mine.id().is_none() => {
                    mine.open(index);
                    self.retry_at = 0;
                }
                Command::Action { session, seq, verdicts, action, .. }
                    if mine.id() == Some(*session) =>
                {
                    let is_own = mine.recovery.is_none_or(|it| it.has_promises || !it.is_followed);
                    let pending = mine.performs.get(*seq).filter(|_| is_own);
                    ticket = ticket.or(pending.map(|pending| pending.perform.ticket));
                    for (seq, verdict) in verdicts {
                        let recorded = Recorded::Verdict(verdict.clone());
                        self.decide(at, *seq, applied_here(index), outcome_of(recorded));
                    }
                    self.decide(at, *seq, applied_here(index), Outcome::Action(action.clone()));
                }
                _ => {}
            }
            // A new node may not have reached the entry that opened the session. Until then a missing
            // session does not mean that it was closed.
            if self.sessions[at].id().is_some_and(|id| id <= index && sessions.get(id).is_none()) {
                self.handle_session_closed(at, index);
            }
        }
        self.settle_applied(index);
        ticket
    }

    /// This node has applied the entry that closed the session `at`, up to `applied`, and every entry
    /// before that one. A perform that has no outcome by now had no effect and will have none: it
    /// is performed again in the next session, and so is every later one, to keep their order. A
    /// later one may have a verdict, which the user does not know yet; it cannot have an action,
    /// whose entry would tell the outcome of all performs before it.
    fn handle_session_closed(&mut self, at: usize, applied: Index) {
        let settled = self.settled.len();
        self.settle_due(applied);
        if matches!(self.readiness, Readiness::Held | Readiness::Paused) {
            // They have run, so they must not be performed again.
            self.held.extend(self.settled.drain(settled..));
        }
        if let Some(failure) = self.refusal().cloned() {
            self.fail_performs(at, &failure);
        }
        self.reopen(at);
    }

    /// The session `at` is closed, and this node has not applied the entries before that, because a
    /// snapshot replaced them. The results are deleted with the session, so it is unknown which
    /// performs ran.
    ///
    /// What was never sent has not run: it is performed in the next session.
    pub(super) fn handle_session_lost(&mut self, at: usize) {
        let why = "its session was closed before the outcome was known: it may have taken effect";
        self.lose_session(at, why);
    }

    /// The log of the sessions is over, and another one has begun. It may have given the same number to the
    /// session of another client.
    ///
    /// `is_restored`: it begins with an older copy of a room, and what was never sent is performed there. In a
    /// cluster that was founded anew, nothing of the earlier one takes effect.
    pub fn forget_session(&mut self, is_restored: bool) {
        // An index of the earlier log means nothing in the new one: the new leader is asked.
        self.reads.values_mut().for_each(|read| read.at = None);
        for at in 0..self.sessions.len() {
            if !is_restored {
                self.sessions[at].unsent = Seq::MAX;
            }
            let why = "the shared data was reset while this perform was pending: it may have taken effect before that";
            self.lose_session(at, why);
        }
    }

    /// It is unknown what has become of the performs that may have been sent.
    fn lose_session(&mut self, at: usize, why: &str) {
        self.fail_before(at, self.sessions[at].unsent, &Failure::new("OUTCOME_UNKNOWN", why));
        self.reopen(at);
    }

    /// What is pending in the session `at` is performed in another one, which the next perform opens.
    pub(super) fn reopen(&mut self, at: usize) {
        self.sessions[at].reopen(self.rng.next_u64());
        self.retry_at = 0;
    }

    /// The state was replaced by a later one, which ends at `applied`.
    pub(crate) fn handle_replaced(&mut self, sessions: &Sessions, applied: Index) {
        for at in 0..self.sessions.len() {
            let session = &mut self.sessions[at];
            // The earlier page's requests may have run in a session that the snapshot has replaced.
            let is_in_doubt = session.recovery.is_some()
                && session.has_sent()
                && matches!(session.phase, Phase::Idle | Phase::Opening);
            if !is_in_doubt && self.find(at, sessions, applied) {
                continue;
            }
            match &mut self.sessions[at].phase {
                Phase::Early(early) => early.note_snapshot(self.now, applied),
                // The snapshot is older than the session.
                Phase::Open(id) if *id > applied => {}
                Phase::Idle | Phase::Opening | Phase::Sought { .. } if !is_in_doubt => {}
                _ => {
                    // What happened before this node was away is known.
                    self.settle_applied(applied);
                    self.handle_session_lost(at);
                }
            }
        }
        self.settle_applied(applied);
    }

    /// Settles the own performs that a newer version's snapshot contains, before the others fail.
    /// Reads fail too, because this node cannot load that snapshot's state.
    pub(crate) fn settle_migrated(&mut self, sessions: &Sessions, applied: Index) {
        self.find(self.sessions.len() - 1, sessions, applied);
        self.reads.values_mut().for_each(|read| read.at = None);
        self.settle_applied(applied);
    }

    /// Takes the outcomes that the state has of the session `at`. Returns whether it has the session.
    pub(super) fn find(&mut self, at: usize, sessions: &Sessions, applied: Index) -> bool {
        let mine = &mut self.sessions[at];
        if mine.id().is_none()
            && let Some(id) = sessions.with_nonce(mine.nonce)
        {
            mine.open(id);
            self.retry_at = 0;
        }
        // Another client's session may have the number: where a backup of a room was restored.
        let Some(found) = mine.reference().and_then(|it| sessions.find(it)) else { return false };
        let acknowledged = mine.performs.first()..found.next().min(mine.performs.next());
        for (seq, result) in found.results().iter() {
            self.decide(at, *seq, applied_here(applied), outcome_of(result.clone()));
        }
        // Another page has acknowledged the outcomes of the others that have run.
        for seq in acknowledged {
            self.decide(at, seq, applied_here(applied), Outcome::Nothing);
        }
        true
    }

    /// Takes note of an outcome in the session `at`. The first one counts: later ones are repetitions.
    pub(super) fn decide(&mut self, at: usize, seq: Seq, position: Position, mut outcome: Outcome) {
        // Another page has sent this number, perhaps as a perform that this page has replaced since.
        if self.sessions[at].is_only_here(seq) {
            outcome = Outcome::Failed(taken_over());
        }
        let Some(pending) = self.sessions[at].performs.get_mut(seq) else { return };
        if let Some(failure) = &pending.withdrawn
            && outcome == outcome_of(Recorded::Verdict(Verdict::Skipped))
        {
            outcome = Outcome::Failed(failure.clone());
        }
        if let (Outcome::Failed(failure), Some(reason)) = (&mut outcome, pending.reason.take())
            && failure.code == reason.code
        {
            *failure = reason;
        }
        pending.outcome.get_or_insert((outcome, position));
    }

    /// Settles the performs and reads whose outcome is known and applied here, unless everything waits.
    pub(crate) fn settle_applied(&mut self, applied: Index) {
        if !matches!(self.readiness, Readiness::Held | Readiness::Paused) {
            self.settle_due(applied);
        }
    }

    fn settle_due(&mut self, applied: Index) {
        for Session { performs, recovery, .. } in &mut self.sessions {
            let settled = performs.take_settled(applied);
            // Subscribers learn of an action before its perform is settled.
            self.is_current |= !settled.is_empty() && recovery.is_none();
            self.settled.extend(settled);
        }
        let ready = |read: &PendingRead| read.at.is_some_and(|at| at.index <= applied);
        let (settled, is_current) = (&mut self.settled, &mut self.is_current);
        self.reads.retain(|_, read| {
            let ready = ready(read);
            *is_current |= ready;
            if ready && let Reader::User(ticket) = read.reader {
                settled.push(Settled { ticket, outcome: Outcome::Nothing });
            }
            !ready && (read.reader != Reader::Start || !*is_current)
        });
    }
}

/// The place of an outcome that the log itself has told: no later term makes it invalid.
fn applied_here(index: Index) -> Position {
    Position::new(index, Term::MAX)
}

pub(super) fn outcome_of(recorded: Recorded) -> Outcome {
    match recorded {
        Recorded::Action(action) => Outcome::Action(action),
        Recorded::Verdict(Verdict::Nothing) => Outcome::Nothing,
        Recorded::Verdict(Verdict::Failed(failure)) => Outcome::Failed(failure),
        Recorded::Verdict(Verdict::Skipped) => {
            Outcome::Failed(Failure::new("TIMEOUT", "the perform was cancelled before it ran"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::client::{Journal, Perform};
    use crate::store::Config;

    #[test]
    fn a_withdrawn_perform_keeps_its_reason_when_the_node_is_replaced() {
        let mut client = Client::new(Config::default(), 1);
        client.own_mut().phase = Phase::Open(1);
        let (method, args) = ("add".into(), "[]".into());
        client.perform(0, Perform { ticket: 7, method, args, timeout: None, optimistic: false });
        let outdated = Failure::new("OUTDATED", "reload");
        client.set_readiness(Readiness::Outdated(outdated.clone()));
        client.leave_node();
        client.decide(0, 1, applied_here(1), outcome_of(Recorded::Verdict(Verdict::Skipped)));
        client.settle_applied(1);
        assert_eq!(client.take_settled()[0].outcome, Outcome::Failed(outdated));
    }

    #[test]
    fn a_perform_is_stored_if_the_client_becomes_outdated_in_the_same_turn() {
        let mut client = Client::new(Config::default(), 1);
        client.keep();
        let (method, args) = ("add".into(), "[]".into());
        client.perform(0, Perform { ticket: 7, method, args, timeout: None, optimistic: false });
        client.set_readiness(Readiness::Outdated(Failure::new("OUTDATED", "reload")));
        let record = client.take_record().expect("a record");
        let journal = Journal::read(&record.bytes, &[]).expect("a journal");
        assert_eq!((journal.performs().count(), client.take_record()), (1, None));
        assert_eq!(client.stored_before(), 8);
    }

    #[test]
    fn a_page_stores_the_settlements_of_a_series_with_its_next_perform() {
        let mut client = Client::new(Config::default(), 1);
        client.expect_sealing();
        client.keep();
        let mut log = Vec::new();
        // Writes what is due. Returns the number of records, and of the performs that storage has.
        let mut store = |client: &mut Client, now| {
            client.expire(now, 0);
            let records: Vec<_> = std::iter::from_fn(|| client.take_record()).collect();
            log.extend(records.iter().flat_map(|record| &record.bytes));
            (records.len(), Journal::read(&log, &[]).expect("a journal").performs().count())
        };
        let mut edit = |client: &mut Client, seq, now| {
            let (method, args) = ("add".into(), "[]".into());
            client.perform(
                now,
                Perform { ticket: seq, method, args, timeout: None, optimistic: true },
            );
            assert_eq!(store(client, now), (1, 1), "a perform is always stored at once");
            client.decide(0, seq, applied_here(seq), Outcome::Nothing);
            client.settle_applied(seq);
            [store(client, now + 5), store(client, now + 15)]
        };
        assert_eq!(edit(&mut client, 1, 1_000), [(1, 0), (0, 0)], "a single perform");
        assert_eq!(edit(&mut client, 2, 1_016), [(0, 1), (0, 1)]);
        assert_eq!(edit(&mut client, 3, 1_032), [(0, 1), (0, 1)]);
        assert_eq!(client.deadline(), Some(1_132));
        client.set_leaving(true);
        assert_eq!(client.deadline(), None, "a page that is hidden does not wait");
        client.set_leaving(false);
        assert_eq!([store(&mut client, 1_131), store(&mut client, 1_132)], [(0, 1), (1, 0)]);
        assert_eq!(client.deadline(), None);
    }

    #[test]
    fn a_perform_does_not_get_the_outcome_of_the_stored_one_that_it_has_replaced() {
        let outcome = |is_replaced| {
            let mut client = Client::new(Config::default(), 1);
            client.keep();
            let set = |ticket| {
                let (method, args) = ("set".into(), "[]".into());
                Perform { ticket, method, args, timeout: None, optimistic: false }
            };
            client.perform_latest(0, set(7), 1);
            let record = client.take_record().expect("a record");
            client.kept(record.journal, record.number);
            if is_replaced {
                assert_eq!(client.perform_latest(0, set(8), 1), Some(7));
            }
            client.decide(0, 1, applied_here(1), Outcome::Nothing);
            client.settle_applied(1);
            client.take_settled().remove(0).outcome
        };
        assert_eq!(outcome(false), Outcome::Nothing);
        assert_eq!(outcome(true), Outcome::Failed(taken_over()));
    }

    #[test]
    fn a_read_that_waited_for_an_index_of_an_earlier_cluster_is_asked_again_in_the_next_one() {
        let mut client = Client::new(Config::default(), 1);
        let id = client.next_read;
        client.read(7);
        client.handle_read_at(id, Position::new(5, 1), 4);
        client.forget_session(false);
        client.settle_applied(5);
        assert_eq!((client.waiting(), client.take_settled().len()), (1, 0), "5 is not that 5");
        client.handle_read_at(id, Position::new(2, 1), 2);
        assert_eq!((client.waiting(), client.take_settled().len()), (0, 1));
    }
}
