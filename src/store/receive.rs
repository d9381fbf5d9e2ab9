//! Handles incoming messages: state transfers on any node, and clients' requests on the leader.

use super::Store;
use super::fetch::{Asked, is_probe};
use super::judge::Chunk;
use super::leader::Leader;
use super::message::{Body, Message};
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::raft::{NodeId, Term};

impl<S: Clone + PartialEq> Store<S> {
    /// A message from another member, or from this node to itself. The sender runs this `version`
    /// of the app.
    pub fn handle_message(
        &mut self,
        order: &dyn Order,
        from: NodeId,
        version: u32,
        message: Message,
    ) {
        // The relay passes such a message only to the judge that it was meant for.
        let is_for_next_judge = message.term == 0 && order.vouches_for_senders();
        if message.term != order.term() && !is_for_next_judge {
            return self.decline(from, message.term, &message.body);
        }
        match message.body {
            Body::State { at, total, offset, data } => {
                // Nobody has applied more than a leader has committed, so it would wait for ever.
                // In a room anybody could send it, and a judge's state is right by definition.
                let is_possible = order.is_leader()
                    && at.index <= order.commit_index()
                    && (!order.vouches_for_senders() || order.predecessor() == Some(from));
                if is_possible || order.leader() == Some(from) && from != order.id() {
                    self.handle_state(order, from, at, (total, offset), &data);
                }
            }
            Body::Fetch { offset, .. } if is_probe(offset) => {
                self.giving.probes.push((from, offset))
            }
            Body::Fetch { at, offset, snapshot } => {
                self.giving.asked.push(Asked { from, at, offset, snapshot });
            }
            Body::Seek => self.handle_seek(order, from),
            body => self.handle_request(order, from, version, body),
        }
    }

    /// Whether a client's message concerns its own session, if it concerns one. Where nobody
    /// vouches for the sender, the nonce must do: every node knows it, but no other one uses it.
    fn is_own_session(&self, order: &dyn Order, from: NodeId, body: &Body) -> bool {
        let (Body::Close { session } | Body::Perform { session, .. } | Body::Chunk { session, .. }) =
            body
        else {
            return true;
        };
        let session = self.replica.tip_meta.sessions.find(*session);
        let is_trusted = !order.vouches_for_senders() || made(Mistake::SenderUnchecked);
        is_trusted || session.is_none_or(|session| session.by().id == from)
    }

    /// This node takes no performs now, or not any more. It says so, or the client might think that their
    /// method hangs it.
    fn decline(&mut self, from: NodeId, term: Term, body: &Body) {
        if let Body::Perform { session, .. } | Body::Chunk { session, .. } = body {
            let body = Body::Received { session: *session, next: 0, offset: 0 };
            self.outbox.push((from, Message { term, body }));
        }
    }

    /// A client's message to the leader.
    fn handle_request(&mut self, order: &dyn Order, from: NodeId, version: u32, mut body: Body) {
        // A leader that does not know yet what is in its log would judge performs again that are in
        // it. The clients send their requests again.
        if self.leader.is_none() || !self.has_followed(order) {
            return self.decline(from, order.term(), &body);
        }
        // A client is ready once its first read is answered. By then it must know not to send early.
        if matches!(body, Body::Read { .. }) && self.needs_successor() {
            self.outbox.push((from, Message { term: order.term(), body: Body::Seek }));
        }
        if let Body::Perform { session, .. } | Body::Chunk { session, .. } = &mut body
            && session.id == 0
        {
            self.resolve_session(order, session);
        }
        if !self.is_own_session(order, from, &body) {
            return;
        }
        let is_compatible = self.is_compatible(version);
        let sessions = &self.replica.tip_meta.sessions;
        let Some(Leader { judge, open_requests, close_requests, left, poll, .. }) =
            &mut self.leader
        else {
            return;
        };
        match body {
            Body::Open { nonce } => open_requests.push((nonce, from)),
            Body::Close { session } => {
                // An outdated page has forgotten its stored performs, and the next page needs their
                // session.
                if sessions.find(session).is_some() && (is_compatible || !session.returns()) {
                    if self.config.serves() { left } else { close_requests }.push(session);
                }
            }
            Body::Perform { session, ack, first, requests } => {
                // It would also acknowledge their numbers, which the next page could then not use.
                let has_forgotten = !is_compatible && session.returns() && requests.is_empty();
                let numbers = (if has_forgotten { 0 } else { ack }, first);
                judge.handle_perform(sessions, (from, is_compatible), session, numbers, requests);
            }
            Body::Chunk { session, .. } if !is_compatible => judge.decline(from, session),
            Body::Chunk { session, ack, seq, method, total, offset, data } => {
                let chunk = Chunk { ack, seq, method, total, offset, data };
                let max = self.config.action_bytes() as u64;
                judge.handle_chunk(sessions, from, session, chunk, max);
            }
            Body::Read { id } => judge.handle_read(from, id),
            // The hashes that have arrived must not make way for one of another check.
            Body::Hash { check, hash } if self.replica.tip_meta.open_check == Some(check) => {
                poll.handle_hash(from, check, hash);
            }
            // This leader's state was replaced by one from behind the check, which does not say that
            // the check is open. The next check takes its place.
            Body::Hash { check, .. } if self.checks.mended.is_some_and(|at| check <= at) => {
                poll.is_wanted = true;
            }
            Body::Check => poll.handle_ask(from, 0, None),
            Body::Ask { applied } => {
                poll.handle_ask(from, applied, self.replica.meta.open_check);
            }
            Body::Offer { version } => self.handle_offer(order, from, version),
            Body::Received { .. }
            | Body::Verdicts { .. }
            | Body::ReadAt { .. }
            | Body::Hash { .. }
            | Body::Fetch { .. }
            | Body::Seek
            | Body::State { .. } => {} // For a client, or handled already.
        }
    }
}
