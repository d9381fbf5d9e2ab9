//! Talks to the leader: sends performs and reads, retries them, and handles the replies.

use super::outcomes::outcome_of;
use super::{Client, Outcome, Perform};
use crate::order::Order;
use crate::raft::{Blob, Index, Log, NodeId, Position, Time};
use crate::store::{Body, Failure, Message, Recorded, Request, Seq, Session, SessionRef};

/// How many performs may be in flight at once.
const WINDOW: u64 = 4096;

impl Client {
    /// The leader or its term may have changed. A new one is sent everything whose outcome is not known.
    pub(crate) fn meet_leader(&mut self, order: &dyn Order) {
        if std::mem::replace(&mut self.term, order.term()) != order.term() {
            self.forget_lost(order.log());
        }
        let leader = order.leader().map(|leader| (leader, order.term()));
        if self.leader != leader {
            self.lose_leader();
            self.leader = leader;
            self.suspicion.excuse();
            self.send_next = self.performs.first_undecided();
            self.send_read = 0;
            self.received = (self.send_next, 0);
            self.retry_at = 0;
            self.is_opening = false;
        }
    }

    /// An older copy of a room's log was restored, and a later term has begun before entries that
    /// this client has been told of. What waits for them is asked for again: the entries that are
    /// there now say nothing about it.
    fn forget_lost(&mut self, log: &Log) {
        let last = log.last().index;
        let is_lost = |at: &mut Position| log.term(at.index.min(last)) > Some(at.term);
        for pending in self.performs.iter_mut() {
            pending.outcome.take_if(|(_, at)| is_lost(at));
        }
        self.reads.values_mut().for_each(|read| _ = read.at.take_if(is_lost));
    }

    /// This leader is gone, and has said so: no method has hung it.
    pub(crate) fn excuse_leader(&mut self, leader: NodeId) {
        if self.leader.is_some_and(|(id, _)| id == leader) {
            self.suspicion.excuse();
        }
    }

    /// How long a leader takes to answer at most, unless it is busy or hung.
    fn patience(&self) -> Time {
        self.config.retry / 2
    }

    fn lose_leader(&mut self) {
        let Some(leader) = self.leader else { return };
        let seq = self.performs.first_undecided();
        let (has_answered, patience) = (self.received.0 > seq, self.patience());
        self.suspicion.lose(self.now, leader, seq, has_answered, patience);
    }

    /// A perform that seems to hang one leader after the other is given up.
    pub(super) fn give_up_suspect(&mut self) {
        let (seq, patience) = (self.performs.first_undecided(), self.patience());
        let Some(lost) = self.suspicion.verdict(self.now, seq, patience) else { return };
        let Some(pending) = self.performs.get_mut(seq).filter(|it| !it.timed_out) else { return };
        pending.timed_out = true;
        let message = format!(
            "{lost} leaders in a row fell silent over `{}`: it may have taken effect",
            pending.perform.method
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

    /// The first perform whose outcome somebody may still ask for: this client, or the next page.
    fn acknowledged(&self) -> Seq {
        let undecided = self.performs.first_undecided();
        self.queue.as_ref().map_or(undecided, |queue| undecided.min(queue.settled))
    }

    /// The messages to send to the leader now. `mine` is this client's session in the committed state.
    /// `can_judge`: see [`crate::store::Store::leader_can_judge`].
    pub(crate) fn take_messages(
        &mut self,
        now: Time,
        order: &dyn Order,
        mine: Option<&Session>,
        applied: Index,
        can_judge: bool,
    ) -> Vec<(NodeId, Message)> {
        let ack = self.acknowledged();
        self.must_acknowledge = mine.is_some_and(|session| session.is_worth_acknowledging(ack));
        let is_closing = std::mem::take(&mut self.is_closing);
        let Some(leader) = order.leader() else { return Vec::new() };
        // An earlier page had the token of somebody else: the judge takes nothing for its session from here.
        if order.vouches_for_senders() && mine.is_some_and(|it| it.by().id != order.id()) {
            self.handle_session_lost();
        }
        let closed = self.session_ref().filter(|_| is_closing);
        let mut bodies: Vec<_> =
            closed.map(|session| Body::Close { session }).into_iter().collect();
        if self.has_work() {
            self.review_opening(order, applied, can_judge);
            self.take_bodies(now, order.leader_answers_reads(), &mut bodies);
        }
        let message = |body| (leader, Message { term: order.term(), body });
        bodies.into_iter().map(message).collect()
    }

    /// Adds the messages to the leader, with `reads` or without.
    fn take_bodies(&mut self, now: Time, reads: bool, out: &mut Vec<Body>) {
        let again = now >= self.retry_at;
        if again {
            self.send_next = self.received.0.max(self.performs.first_undecided());
            self.send_read = if reads { 0 } else { self.send_read };
            self.retry_at = now + self.config.retry;
        }
        if reads {
            out.extend(self.take_reads().into_iter().map(|id| Body::Read { id }));
        }
        // While an earlier page's or an earlier term's session is sought, another one would make its
        // performs run again.
        let is_sought = self.seeks_session || self.early.is_some_and(|it| it.term != self.term);
        if self.session.is_none() {
            // A session is opened by its first perform: whoever only reads or watches needs none.
            if is_sought || !self.is_kept() || self.performs.is_empty() {
                return;
            }
            if !std::mem::replace(&mut self.is_opening, true) || again {
                out.push(Body::Open { nonce: self.nonce });
            }
        }
        if let Some(session) = self.address() {
            self.has_begun = true;
            self.take_requests(session, again, out);
            let seq = self.performs.first_undecided();
            if self.send_next > seq {
                self.suspicion.note_asked(now, seq);
            }
        }
    }

    /// Adds the requests that the window allows, in as few messages as their size allows.
    fn take_requests(&mut self, session: SessionRef, again: bool, out: &mut Vec<Body>) {
        let (ack, next) = (self.acknowledged(), self.performs.first_undecided());
        // One that must not run any more hangs nobody.
        let runs = self.performs.get(next).is_some_and(|pending| pending.to_run().is_some());
        let suspect = self.suspicion.window(next).filter(|_| runs);
        let window = suspect.unwrap_or(WINDOW);
        let (max, end) = (self.config.message_bytes(), next.saturating_add(window));
        let mut first = self.send_next;
        let mut requests = Vec::new();
        let mut bytes = 0;
        let end = self.first_dependent(first, end.min(self.sendable()));
        let end = self.queue.as_mut().map_or(end, |queue| queue.send(end)).max(self.send_next);
        self.unsent = self.unsent.max(end);
        for seq in self.send_next..end {
            // A request without a method takes the number of a perform that must not run any more,
            // because numbers in a message are consecutive.
            let perform = self.performs.get(seq).and_then(|pending| pending.to_run());
            let size = perform.map_or(0, Perform::size) + 16;
            if bytes + size > max && !requests.is_empty() {
                let requests = std::mem::take(&mut requests);
                out.push(Body::Perform { session, ack, first, requests });
                bytes = 0;
            }
            if let Some(perform) = perform.filter(|_| size > max) {
                let from = if self.received.0 == seq { self.received.1 } else { 0 };
                push_chunks(session, ack, seq, perform, (from, max), out);
                continue;
            }
            if requests.is_empty() {
                first = seq;
            }
            bytes += size;
            requests.push(match perform {
                None => Request { method: None, args: Blob::from("") },
                Some(perform) => {
                    Request { method: Some(perform.method.clone()), args: perform.args.clone() }
                }
            });
        }
        self.send_next = end;
        let nothing = out.iter().all(|body| matches!(body, Body::Read { .. }));
        let is_owed = !self.performs.is_empty() || self.must_acknowledge;
        if !requests.is_empty() || (again && nothing && is_owed) {
            out.push(Body::Perform { session, ack, first, requests });
        }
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
        let mine = self.session_ref();
        // The answer to an early perform arrives before the entry that opens the session.
        let is_mine = |session: SessionRef| {
            session.nonce == self.nonce && self.session.is_none_or(|id| id == session.id)
        };
        if matches!(message.body, Body::Received { session, .. } if session.nonce == self.nonce) {
            self.suspicion.note_answer((from, message.term));
        }
        if message.term != order.term() || order.leader() != Some(from) {
            return Some(message);
        }
        match message.body {
            Body::Received { session, next, offset } if is_mine(session) => {
                self.handle_received(now, next, offset);
            }
            Body::Verdicts { session, verdicts } if mine == Some(session) => {
                for (seq, index, verdict) in verdicts {
                    let at = Position::new(index, message.term);
                    self.decide(seq, at, outcome_of(Recorded::Verdict(verdict)));
                }
                self.settle_applied(applied);
            }
            // Without doubt, the log will tell what has run.
            Body::Close { session } if is_mine(session) && self.is_in_doubt() => {
                self.handle_session_lost()
            }
            Body::ReadAt { id, index } => {
                self.handle_read_at(id, Position::new(index, message.term), applied);
            }
            _ => return Some(message),
        }
        None
    }

    /// The leader has received every request before `next`, and `offset` bytes of the arguments of
    /// `next` itself.
    fn handle_received(&mut self, now: Time, next: Seq, offset: u64) {
        self.suspicion.is_ready |= next > 0;
        // A leader cannot have received what was not sent: such a message is ignored.
        if (next, offset) > self.received && next <= self.send_next {
            self.received = (next, offset);
            self.retry_at = now + self.config.retry;
        }
    }

    /// The read with this number is settled when this node has applied everything up to `at`.
    pub(crate) fn handle_read_at(&mut self, id: u64, at: Position, applied: Index) {
        if let Some(read) = self.reads.get_mut(&id) {
            read.at = Some(at);
            self.settle_applied(applied);
        }
    }
}

/// Cuts a request that is larger than a message into chunks of at most `max` bytes, beginning at
/// byte `from` of its arguments.
fn push_chunks(
    session: SessionRef,
    ack: Seq,
    seq: Seq,
    perform: &Perform,
    (from, max): (u64, usize),
    out: &mut Vec<Body>,
) {
    let bytes = perform.args.as_slice();
    let mut offset = usize::try_from(from).unwrap_or(0).min(bytes.len());
    while offset < bytes.len() {
        let end = (offset + max).min(bytes.len());
        out.push(Body::Chunk {
            session,
            ack,
            seq,
            method: perform.method.clone(),
            total: bytes.len() as u64,
            offset: offset as u64,
            data: Blob::from(&bytes[offset..end]),
        });
        offset = end;
    }
}
