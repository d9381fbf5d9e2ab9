//! Talks to the leader: sends performs and reads, retries them, and handles the replies.

use super::outcomes::outcome_of;
use super::session::{Phase, Session};
use super::upload::{Cursor, Limits};
use super::{Client, Outcome};
use crate::order::{NEXT_JUDGE, Order};
use crate::raft::{BULK_BYTES, Index, Log, NodeId, Position, Time};
use crate::store::{
    self, Body, CallName, Failure, Message, Readiness, Recorded, Seq, Sessions, Verdict,
};

/// How many performs may be sent and without an outcome. The leader keeps a result for each.
const MAX_UNDECIDED: u64 = 4096;
/// How many bytes may be unacknowledged. A perform of the default maximum size must leave at once,
/// because its page may close in the same click.
const WINDOW: usize = 2 << 20;

impl Client {
    /// The leader or its term may have changed. A new one is sent everything whose outcome is not known,
    /// and a new connection what was not acknowledged. A leader that was only silent gets a probe, and
    /// so does one for which the relay may have held what was sent.
    pub(crate) fn meet_leader(&mut self, order: &dyn Order) {
        if std::mem::replace(&mut self.term, order.term()) != order.term() {
            self.forget_lost(order.log());
        }
        let leader = order.leader().map(|leader| (leader, order.term()));
        if self.leader != leader {
            let patience = self.patience();
            let was_held = self.last_leader.is_some_and(|(id, _)| id == NEXT_JUDGE);
            let is_new =
                leader.is_some_and(|it| self.last_leader.replace(it) != leader) && !was_held;
            for session in &mut self.sessions {
                if let Some(lost) = self.leader.filter(|(id, _)| *id != NEXT_JUDGE) {
                    let seq = session.performs.first_undecided();
                    let has_answered = session.upload.received.0 > seq;
                    session.suspicion.lose(self.now, lost, seq, has_answered, patience);
                }
                session.suspicion.excuse();
                if is_new {
                    session.rewind();
                } else if order.is_cut_off() {
                    session.upload.lose();
                }
            }
            // The judge for which the relay has held everything answers by itself.
            if self.leader.is_none_or(|(id, _)| id != NEXT_JUDGE) {
                self.retry_at = 0;
            }
            (self.leader, self.send_read) = (leader, 0);
            (self.silent_since, self.answer_took) = (None, 0);
        }
    }

    /// An older copy of a room's log was restored, and a later term has begun before entries that
    /// this client has been told of. What waits for them is asked for again: the entries that are
    /// there now say nothing about it.
    fn forget_lost(&mut self, log: &Log) {
        let last = log.last().index;
        let is_lost = |at: &mut Position| log.term(at.index.min(last)) > Some(at.term);
        for pending in self.sessions.iter_mut().flat_map(|it| it.performs.iter_mut()) {
            pending.outcome.take_if(|(_, at)| is_lost(at));
        }
        self.reads.values_mut().for_each(|read| _ = read.at.take_if(is_lost));
    }

    /// This leader is gone, and has said so: no method has hung it.
    pub(crate) fn excuse_leader(&mut self, leader: NodeId) {
        if self.leader.is_some_and(|(id, _)| id == leader) {
            self.sessions.iter_mut().for_each(|session| session.suspicion.excuse());
        }
    }

    /// How long a leader takes to answer at most, unless it is busy or hung.
    fn patience(&self) -> Time {
        self.config.retry / 2
    }

    /// A perform that seems to hang one leader after the other is given up.
    pub(super) fn give_up_suspect(&mut self, at: usize) {
        let patience = self.patience();
        let Session { performs, suspicion, .. } = &mut self.sessions[at];
        let seq = performs.first_undecided();
        let Some(lost) = suspicion.verdict(self.now, seq, patience) else { return };
        let Some(pending) = performs.get_mut(seq).filter(|it| !it.timed_out) else { return };
        pending.timed_out = true;
        let message = format!(
            "{lost} servers or tabs in a row stopped responding during {}: it may have taken \
             effect",
            CallName(&pending.perform.method)
        );
        let ticket = pending.perform.ticket;
        self.settle(ticket, Outcome::Failed(Failure::new("OUTCOME_UNKNOWN", message)));
    }

    /// The reads that nobody was asked for yet.
    pub(crate) fn take_reads(&mut self) -> Vec<u64> {
        let unread = self.reads.iter_from(&self.send_read).filter(|(_, read)| read.at.is_none());
        let unread = unread.map(|(id, _)| *id).collect();
        self.send_read = self.next_read;
        unread
    }

    /// All reads without an answer are to be asked for again.
    pub(crate) fn repeat_reads(&mut self) {
        self.send_read = 0;
    }

    /// The first perform of the session `at` whose outcome somebody may still ask for: this client, or
    /// the next page.
    pub(super) fn ack(&self, at: usize) -> Seq {
        let session = &self.sessions[at];
        let stored = match &session.queue {
            Some(queue) => queue.settled(),
            None if self.may_seal => session.first_listed(),
            None => Seq::MAX,
        };
        session.performs.first_undecided().min(stored)
    }

    /// The messages to send to the leader now. `sessions` are those of the committed state.
    /// `can_judge`: see [`crate::store::Store::leader_can_judge`].
    pub(crate) fn take_messages(
        &mut self,
        now: Time,
        order: &dyn Order,
        sessions: &Sessions,
        applied: Index,
        can_judge: bool,
    ) -> Vec<(NodeId, Message)> {
        (0..self.sessions.len()).for_each(|at| self.review(at, order, sessions, applied));
        let closed = self.closed.take();
        let Some(leader) = order.leader() else { return Vec::new() };
        let sender = self.sender();
        let journal = sender.map(|at| self.sessions[at].journal);
        if std::mem::replace(&mut self.last_sender, journal) != journal {
            self.retry_at = 0;
        }
        let mut bodies = Vec::from_iter(closed.map(|session| Body::Close { session }));
        if let Some(at) = sender {
            // The token has another subject now, and the judge takes nothing for that user's session.
            let mine = self.sessions[at].reference().and_then(|it| sessions.find(it));
            if order.vouches_for_senders() && mine.is_some_and(|it| it.by().id != order.id()) {
                self.handle_session_lost(at);
            }
        }
        if self.has_work() {
            sender.inspect(|at| self.review_opening(*at, order, applied, can_judge));
            let again = now >= self.retry_at;
            if again {
                let silence = now.saturating_sub(*self.silent_since.get_or_insert(now));
                self.retry_at = now + self.retry_after(silence, order);
            }
            if order.leader_answers_reads() {
                self.send_read = if again { 0 } else { self.send_read };
                bodies.extend(self.take_reads().into_iter().map(|id| Body::Read { id }));
            }
            sender.inspect(|at| self.take_bodies(*at, now, again, &mut bodies));
        } else {
            self.end_backoff(now, order);
            // The next perform starts the timer, because a service may send no receipt that does.
            if order.vouches_for_senders() && self.config.sends_early {
                self.retry_at = 0;
            }
        }
        let term = if leader == NEXT_JUDGE { 0 } else { order.term() };
        let message = |body| (leader, Message { term, body });
        bodies.into_iter().map(message).collect()
    }

    /// Lets the leader drop the outcomes of a session that has been idle since the last `check`, or whose
    /// page may leave its room before the next one. It is sent once for each check and leader, and not
    /// retried, because a lost one only leaves the outcomes there for longer.
    pub(crate) fn take_acknowledgement(
        &mut self,
        order: &dyn Order,
        sessions: &Sessions,
        check: Index,
    ) -> Option<(NodeId, Message)> {
        // A client that has stopped has failed its performs, whose outcomes the next page may need.
        let is_working = self.readiness == Readiness::Settles && self.ended.is_none();
        if !is_working {
            return None;
        }
        let (leader, at) = (order.leader().filter(|it| *it != NEXT_JUDGE)?, self.sender()?);
        let mine = &self.sessions[at];
        let session = mine.reference().filter(|_| mine.recovery.is_none() && !mine.has_work())?;
        let is_leaving = self.is_leaving && order.vouches_for_senders();
        let is_due = |it: &&store::Session| {
            (is_leaving || it.is_idle_since(check)) && it.keeps_known_outcomes(self.ack(at))
        };
        let ack = sessions.find(session).filter(is_due)?.next();
        let acknowledged = (order.term(), check, ack);
        if std::mem::replace(&mut self.acknowledged, acknowledged) == acknowledged {
            return None;
        }
        let body = Body::Perform { session, ack, first: ack, requests: Vec::new() };
        Some((leader, Message { term: order.term(), body }))
    }

    /// Adds the messages of the session `at`. `again`: it is time to ask about what is unanswered.
    fn take_bodies(&mut self, at: usize, now: Time, again: bool, out: &mut Vec<Body>) {
        let is_held = self.leader.is_some_and(|(id, _)| id == NEXT_JUDGE);
        let session = &mut self.sessions[at];
        let open = Body::Open { nonce: session.nonce };
        match session.phase {
            Phase::Open(_) => {}
            _ if session.performs.is_empty() => return,
            // While a session is sought, another one would make its performs run again.
            Phase::Sought { .. } => return,
            Phase::Early(early) if (early.term, early.is_held) != (self.term, is_held) => return,
            Phase::Early(_) | Phase::Opening => out.extend(again.then_some(open)),
            Phase::Idle => {
                session.phase = Phase::Opening;
                out.push(open);
            }
        }
        let Some(address) = session.address() else { return };
        if again {
            session.upload.acknowledge((session.first_needed(), 0));
        }
        let (oldest, before) = (session.performs.first_undecided(), session.upload.sent);
        let probe = again.then(|| session.upload.take_probe(&mut self.next_read)).flatten();
        let (ack, limits) = (self.ack(at), self.take_limits(at));
        let session = &mut self.sessions[at];
        session.upload.take_requests(&session.performs, (address, ack), limits, out);
        let first = session.upload.sent.0;
        if first > oldest {
            session.suspicion.note_asked(now, oldest, before.0 <= oldest);
        }
        let has_just_begun = before <= (oldest, 0) && session.upload.sent > before;
        if again && !has_just_begun && session.has_work() {
            // The leader repeats its acknowledgement and its verdicts, which may be all that is lost.
            out.push(Body::Perform { session: address, ack, first, requests: Vec::new() });
        }
        out.extend(probe);
    }

    /// What the session `at` may send now. For its journal, those performs count as sent.
    fn take_limits(&mut self, at: usize) -> Limits {
        let mine = &mut self.sessions[at];
        let (oldest, first) = (mine.performs.first_undecided(), mine.upload.sent.0);
        // One that must not run any more hangs nobody.
        let runs = mine.performs.get(oldest).is_some_and(|pending| pending.to_run().is_some());
        let count = mine.suspicion.window(oldest).filter(|_| runs).unwrap_or(MAX_UNDECIDED);
        let end = oldest.saturating_add(count).min(mine.sendable(self.is_leaving));
        let end = mine.first_dependent(first, end);
        let end = mine.queue.as_mut().map_or(end, |queue| queue.send(end)).max(first);
        mine.unsent = mine.unsent.max(end);
        let message = self.config.message_bytes().min(BULK_BYTES);
        let window = if runs && mine.suspicion.has_lost_leader(oldest) { message } else { WINDOW };
        self.note_sent(at, end);
        Limits { end, window, message }
    }

    /// The leader has answered, or nothing waits for it.
    fn end_backoff(&mut self, now: Time, order: &dyn Order) {
        // A room's connection loses nothing, so a late answer means a busy judge or a slow link.
        if let Some(since) = self.silent_since.take().filter(|_| order.vouches_for_senders()) {
            self.answer_took = now.saturating_sub(since);
        }
        self.retry_at = self.retry_at.min(now + self.retry_after(0, order));
    }

    /// How long to wait before asking a leader again that has been silent for `silence` ms. It is at
    /// least twice the time of its last answer, and at least a slow tab's slack, or asking would add to
    /// the load that delays it.
    fn retry_after(&self, silence: Time, order: &dyn Order) -> Time {
        self.config.retry_after(silence.max(4 * self.answer_took).max(2 * order.slack()))
    }

    /// Takes a message if it is the leader's answer to this client, or returns it. This node has applied
    /// everything up to `applied`.
    pub(crate) fn take_answer(
        &mut self,
        now: Time,
        order: &dyn Order,
        from: NodeId,
        message: Message,
        applied: Index,
    ) -> Option<Message> {
        let is_current = message.term == order.term() && order.leader() == Some(from);
        let named = match message.body {
            Body::ReadAt { id, index } if is_current => {
                if self.reads.contains_key(&id) {
                    self.end_backoff(now, order);
                }
                self.sessions.iter_mut().for_each(|session| session.upload.handle_read_at(id));
                self.handle_read_at(id, Position::new(index, message.term), applied);
                return None;
            }
            Body::Received { session, .. }
            | Body::Verdicts { session, .. }
            | Body::Close { session } => session,
            _ => return Some(message),
        };
        // A watched session may have the same nonce as the one that sends.
        let is_named = |it: &Session| it.nonce == named.nonce && !it.is_watched();
        let Some(at) = self.sessions.iter().position(is_named) else {
            return Some(message);
        };
        let mine = &mut self.sessions[at];
        if let Body::Received { next, .. } = message.body {
            mine.suspicion.note_answer((from, message.term));
            let is_done = next == 0 || next > mine.performs.first_undecided();
            if is_done && self.leader == Some((from, message.term)) {
                mine.suspicion.note_done();
            }
        }
        if is_current
            && named.id == 0
            && let Body::Verdicts { verdicts, .. } = message.body
        {
            for (seq, _, verdict) in verdicts {
                if let (Some(it), Verdict::Failed(failure)) = (mine.performs.get_mut(seq), verdict)
                {
                    it.reason = Some(failure);
                }
            }
            return None;
        }
        // The answer to an early perform arrives before the entry that opens the session.
        if !is_current || mine.id().is_some_and(|id| id != named.id) {
            return Some(message);
        }
        // Without doubt, the log will tell what has run.
        let is_in_doubt = match mine.phase {
            Phase::Early(early) => early.is_in_doubt,
            Phase::Opening => mine.recovery.is_some() && named.id == 0,
            Phase::Idle | Phase::Sought { .. } | Phase::Open(_) => false,
        };
        match message.body {
            Body::Received { next, offset, .. } => {
                self.end_backoff(now, order);
                self.handle_received(at, now + self.retry_after(0, order), (next, offset));
            }
            Body::Verdicts { verdicts, .. } if mine.id().is_some() => {
                for (seq, index, verdict) in verdicts {
                    let position = Position::new(index, message.term);
                    self.decide(at, seq, position, outcome_of(Recorded::Verdict(verdict)));
                }
                self.settle_applied(applied);
            }
            Body::Close { .. } if is_in_doubt => self.handle_session_lost(at),
            _ => return Some(message),
        }
        None
    }

    /// The leader has received everything of the session `at` before `cursor`. If that is progress,
    /// the next retry is at `retry_at`.
    fn handle_received(&mut self, at: usize, retry_at: Time, cursor: Cursor) {
        let Session { performs, upload, suspicion, oldest, unsent, .. } = &mut self.sessions[at];
        suspicion.is_ready |= cursor.0 > 0;
        // A leader cannot have received what was never sent: such a message is ignored.
        if cursor <= upload.received || cursor.0 > *unsent {
            return;
        }
        // Only the oldest perform's progress restarts the timer, or a steady stream of later ones
        // would hide that its verdict is lost.
        let before = std::mem::replace(oldest, performs.first_undecided());
        if before != *oldest || upload.received.0 <= *oldest {
            self.retry_at = retry_at;
        }
        upload.acknowledge(cursor);
    }

    /// The same as [`Self::handle_read_at`], and also for the unanswered reads before `last`.
    pub(crate) fn handle_reads_at(&mut self, last: u64, at: Position, applied: Index) {
        let reads = self.reads.iter_mut().take_while(|(id, _)| **id <= last);
        reads.for_each(|(_, read)| _ = read.at.get_or_insert(at));
        self.settle_applied(applied);
    }

    /// The read with this number is settled when this node has applied everything up to `at`.
    pub(super) fn handle_read_at(&mut self, id: u64, at: Position, applied: Index) {
        if let Some(read) = self.reads.get_mut(&id) {
            read.at = Some(at);
            self.settle_applied(applied);
        }
    }
}
