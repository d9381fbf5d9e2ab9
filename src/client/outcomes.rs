//! Follows the committed log: tracks the session, and settles performs and reads whose outcome is known.

use rand::Rng;

use super::suspicion::Suspicion;
use super::{Client, Outcome, PendingRead, Settled};
use crate::raft::{Index, Position, Term};
use crate::store::{
    Command, Failure, Recorded, Seq, SessionId, SessionRef, Sessions, Standing, Verdict,
    session_nonce,
};

impl Client {
    /// Whether anything is settled may have changed.
    pub(crate) fn stand(&mut self, standing: Standing) {
        if self.standing == standing {
            return;
        }
        let before = std::mem::replace(&mut self.standing, standing);
        if (before == Standing::Paused) != (self.standing == Standing::Paused) {
            self.retry_at = 0;
        }
        if !matches!(self.standing, Standing::Held | Standing::Paused) {
            self.settled.append(&mut self.held);
        }
        match self.standing.clone() {
            // What is stored waits for the next page, whose code is newer.
            Standing::Outdated(failure) if self.queue.take().is_some() => self.fail_all(&failure),
            Standing::Outdated(failure) => self.withdraw(&failure),
            Standing::Refuses(failure) => self.fail_all(&failure),
            Standing::Settles | Standing::Held | Standing::Paused => {}
        }
    }

    /// Pending performs that have been sent settle when it is known whether they have run.
    fn withdraw(&mut self, failure: &Failure) {
        self.fail_reads(failure);
        if self.address().is_none() {
            self.fail_performs(failure);
        }
        self.performs.iter_mut().for_each(|pending| pending.withdrawn = true);
        // Ask the leader again, without the methods.
        self.send_next = self.performs.first_undecided();
        self.received = (self.send_next, 0);
        self.retry_at = 0;
    }

    /// Refuses performs from now on, the pending ones included; or, with `None`, no longer.
    pub(crate) fn forbid(&mut self, forbidden: Option<Failure>) {
        if let Some(failure) = &forbidden {
            self.fail_performs(failure);
        }
        self.forbidden = forbidden;
    }

    /// The node stops, so this client has no leader for now. What the node refused, the next one may
    /// accept.
    pub fn leave_node(&mut self) {
        self.stand(Standing::Settles);
        self.suspicion = Suspicion::default();
        (self.leader, self.send_read) = (None, 0);
        if std::mem::take(&mut self.is_current) {
            self.insert_read(None);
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
        match command {
            Command::Open { nonce, .. } => self.handle_session_opened(index, *nonce),
            Command::Action { session, seq, verdicts, action, .. }
                if self.session == Some(*session) =>
            {
                for (seq, verdict) in verdicts {
                    let recorded = Recorded::Verdict(verdict.clone());
                    self.decide(*seq, applied_here(index), outcome_of(recorded));
                }
                ticket = self.performs.get(*seq).map(|pending| pending.perform.ticket);
                self.decide(*seq, applied_here(index), Outcome::Action(action.clone()));
            }
            _ => {}
        }
        // A new node may not have reached the entry that opened the session. Until then a missing
        // session does not mean that it was closed.
        let is_closed = |mine: SessionId| mine <= index && sessions.get(mine).is_none();
        if self.session.is_some_and(is_closed) {
            self.handle_session_closed(index);
        }
        self.settle_applied(index);
        ticket
    }

    /// A session was opened at `index`. It belongs to this client if its nonce does.
    fn handle_session_opened(&mut self, index: SessionId, nonce: u64) {
        if nonce == self.nonce && self.session.is_none() {
            (self.session, self.early) = (Some(index), None);
            self.seeks_session = false;
            self.retry_at = 0;
        }
    }

    /// This node has applied the entry that closed its session, up to `applied`, and every entry
    /// before that one. A perform that has no outcome by now had no effect and will have none: it
    /// is performed again in the next session, and so is every later one, to keep their order. A
    /// later one may have a verdict, which the user does not know yet; it cannot have an action,
    /// whose entry would tell the outcome of all performs before it.
    fn handle_session_closed(&mut self, applied: Index) {
        if matches!(self.standing, Standing::Held | Standing::Paused) {
            // They have run, so they must not be performed again.
            let settled = self.settled.len();
            self.settle_due(applied);
            self.held.extend(self.settled.drain(settled..));
        } else {
            self.settle_applied(applied);
        }
        if let Some(failure) = self.refusal().cloned() {
            self.fail_performs(&failure);
        }
        self.new_session();
    }

    /// The session is closed, and this node has not applied the entries before that, because a
    /// snapshot replaced them. The results are deleted with the session, so it is unknown which
    /// performs ran.
    ///
    /// What was never sent has not run: it is performed in the next session.
    pub(super) fn handle_session_lost(&mut self) {
        self.lose_session(
            "this node was away for so long that its session was closed: it may have taken effect",
        );
    }

    /// The log of the session is over, and another one has begun. It may have given the same number to the
    /// session of another client.
    ///
    /// `is_restored`: it begins with an older copy of a room, and what was never sent is performed there. In a
    /// cluster that was founded anew, nothing of the earlier one takes effect.
    pub fn forget_session(&mut self, is_restored: bool) {
        // An index of the earlier log means nothing in the new one: the new leader is asked.
        self.reads.values_mut().for_each(|read| read.at = None);
        if !is_restored {
            self.unsent = self.performs.next();
        }
        self.lose_session(
            "this cluster or room has begun anew: it may have taken effect before that",
        );
    }

    /// It is unknown what has become of the performs that may have been sent.
    fn lose_session(&mut self, why: &str) {
        self.fail_before(self.unsent, &Failure::new("OUTCOME_UNKNOWN", why));
        self.new_session();
    }

    /// Forgets the session. What is pending is performed in another one, which the next perform opens.
    fn new_session(&mut self) {
        self.performs.begin_anew();
        if let Some(queue) = &mut self.queue {
            queue.begin_anew();
        }
        self.suspicion = Suspicion::default();
        self.nonce = session_nonce(self.rng.next_u64(), self.queue.is_some());
        (self.session, self.early) = (None, None);
        self.seeks_session = false;
        (self.send_next, self.unsent) = (1, 1);
        self.received = (1, 0);
        self.retry_at = 0;
        self.is_opening = false;
    }

    /// The state was replaced by a later one, which ends at `applied`.
    pub(crate) fn handle_replaced(&mut self, sessions: &Sessions, applied: Index) {
        if self.session.is_none()
            && let Some(session) = sessions.with_nonce(self.nonce)
        {
            self.handle_session_opened(session, self.nonce);
        }
        match self.session {
            None => {
                if let Some(early) = &mut self.early {
                    let (index, time) = early.likely_until;
                    early.is_in_doubt |= applied > early.open_until;
                    early.is_hidden |= early.is_in_doubt && (applied > index || self.now >= time);
                }
            }
            // Another client's session may have the number: where a backup of a room was restored.
            Some(session) => match sessions.find(SessionRef { id: session, nonce: self.nonce }) {
                // The snapshot is older than the session.
                None if session > applied => {}
                None => {
                    // What happened before this node was away is known.
                    self.settle_applied(applied);
                    self.handle_session_lost();
                }
                Some(session) => {
                    for (seq, result) in session.results().iter() {
                        self.decide(*seq, applied_here(applied), outcome_of(result.clone()));
                    }
                    // An earlier page has acknowledged the outcomes of the others that have run.
                    for seq in self.performs.first()..session.next().min(self.performs.next()) {
                        self.decide(seq, applied_here(applied), Outcome::Nothing);
                    }
                }
            },
        }
        self.settle_applied(applied);
    }

    /// Takes note of an outcome. The first one counts: later ones are repetitions.
    pub(super) fn decide(&mut self, seq: Seq, at: Position, outcome: Outcome) {
        let is_withdrawn = self.performs.get(seq).is_some_and(|pending| pending.withdrawn);
        let never_ran = is_withdrawn && outcome == outcome_of(Recorded::Verdict(Verdict::Skipped));
        let refusal = self.refusal().filter(|_| never_ran).cloned();
        if let Some(pending) = self.performs.get_mut(seq) {
            let outcome = refusal.map_or(outcome, Outcome::Failed);
            pending.outcome.get_or_insert((outcome, at));
        }
    }

    /// Settles the performs and reads whose outcome is known and applied here, unless everything waits.
    pub(crate) fn settle_applied(&mut self, applied: Index) {
        if !matches!(self.standing, Standing::Held | Standing::Paused) {
            self.settle_due(applied);
            // The state is as new as the room's, and an earlier page's session is not in it.
            if self.seeks_session && self.is_current {
                self.handle_session_lost();
            }
        }
    }

    fn settle_due(&mut self, applied: Index) {
        let settled = self.performs.take_settled(applied);
        // Subscribers learn of an action before its perform is settled.
        self.is_current |= !settled.is_empty();
        self.settled.extend(settled);
        let ready = |read: &PendingRead| read.at.is_some_and(|at| at.index <= applied);
        let (settled, is_current) = (&mut self.settled, &mut self.is_current);
        self.reads.retain(|_, read| {
            let ready = ready(read);
            if ready {
                *is_current = true;
                let outcome = Outcome::Nothing;
                settled.extend(read.ticket.map(|ticket| Settled { ticket, outcome }));
            }
            !ready && (read.ticket.is_some() || !*is_current)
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
            Outcome::Failed(Failure::new("TIMEOUT", "the perform was given up before it ran"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Config;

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
