//! How far a session's requests have been sent to one leader, and what must be sent again.
//!
//! Silence does not tell a slow connection from a lost message, so a timer only sends a *probe*: a
//! read, which the leader answers with its number. It travels behind the requests, and
//! its answer behind their acknowledgements. What is unacknowledged by then was lost or declined.

use super::performs::Performs;
use super::types::Perform;
use crate::mistakes::{Mistake, made};
use crate::raft::Blob;
use crate::store::{Body, Request, Seq, SessionRef};

/// What a request adds to a message besides its method name and arguments, at most.
const OVERHEAD: usize = 16;

/// A request's number, and a byte offset in its arguments.
pub(super) type Cursor = (Seq, u64);

/// What may be sent now.
#[derive(Clone, Copy, Debug)]
pub(super) struct Limits {
    /// The first request that must wait.
    pub(super) end: Seq,
    /// Sending stops when this many bytes are unacknowledged.
    pub(super) window: usize,
    /// How many bytes go into one message.
    pub(super) message: usize,
}

/// See the [module](self).
#[derive(Debug)]
pub(super) struct Upload {
    /// Everything before this was sent.
    pub(super) sent: Cursor,
    /// The leader has acknowledged everything before this.
    pub(super) received: Cursor,
    /// The number of the unanswered probe, and what was sent ahead of it.
    probe: Option<(u64, Cursor)>,
}

impl Upload {
    /// An upload that begins with the request `first`.
    pub(super) fn new(first: Seq) -> Self {
        Self { sent: (first, 0), received: (first, 0), probe: None }
    }

    /// The leader needs nothing before `cursor`.
    pub(super) fn acknowledge(&mut self, cursor: Cursor) {
        self.received = self.received.max(cursor);
        self.sent = self.sent.max(cursor);
        self.probe.take_if(|(_, ahead)| *ahead <= cursor);
    }

    /// A probe, if anything is unacknowledged. A repeated probe keeps its number, so that an answer
    /// counts however late it is.
    pub(super) fn take_probe(&mut self, next_read: &mut u64) -> Option<Body> {
        if made(Mistake::ResentOnTimer) {
            self.sent = self.received;
        }
        if self.probe.is_none() && self.received < self.sent {
            self.probe = Some((*next_read, self.sent));
            *next_read += 1;
        }
        self.probe.map(|(id, _)| Body::Read { id })
    }

    /// The leader has answered a read.
    pub(super) fn handle_read_at(&mut self, id: u64) {
        if self.probe.is_some_and(|(probe, _)| probe == id) {
            self.lose();
        }
    }

    /// Something was lost. The leader ignores requests behind a gap, so all unacknowledged ones are
    /// sent again.
    pub(super) fn lose(&mut self) {
        (self.sent, self.probe) = (self.received, None);
    }

    /// How many bytes are unacknowledged.
    fn in_flight(&self, performs: &Performs) -> usize {
        let sent = (self.received.0..self.sent.0).filter_map(|seq| performs.get(seq));
        let undecided = sent.filter(|pending| pending.outcome.is_none());
        let whole: usize = undecided.map(|pending| pending.perform.size() + OVERHEAD).sum();
        let is_undecided = performs.get(self.sent.0).is_some_and(|it| it.outcome.is_none());
        let partial = if is_undecided { self.sent.1 as usize } else { 0 };
        whole.saturating_add(partial).saturating_sub(self.received.1 as usize)
    }

    /// Adds the requests that the limits allow, in as few messages as their size allows.
    pub(super) fn take_requests(
        &mut self,
        performs: &Performs,
        (session, ack): (SessionRef, Seq),
        limits: Limits,
        out: &mut Vec<Body>,
    ) {
        if self.sent.0 >= limits.end {
            return;
        }
        let mut in_flight = self.in_flight(performs);
        while self.sent.0 < limits.end && in_flight < limits.window {
            let first = self.sent.0;
            match to_run(performs, first).filter(|it| it.size() + OVERHEAD > limits.message) {
                Some(Perform { method, args, .. }) => {
                    let (method, total) = (method.clone(), args.len() as u64);
                    let offset = self.sent.1.min(total);
                    let end = total.min(offset + limits.message as u64);
                    let data = Blob::from(&args.as_slice()[offset as usize..end as usize]);
                    in_flight += data.len();
                    self.sent = if end < total { (first, end) } else { (first + 1, 0) };
                    out.push(Body::Chunk { session, ack, seq: first, method, total, offset, data });
                }
                None => {
                    let (requests, bytes) = batch(performs, first, limits);
                    in_flight += bytes;
                    self.sent = (first + requests.len() as Seq, 0);
                    out.push(Body::Perform { session, ack, first, requests });
                }
            }
        }
    }
}

fn to_run(performs: &Performs, seq: Seq) -> Option<&Perform> {
    performs.get(seq)?.to_run()
}

/// The requests from `first` on that fit into one message, and their size.
fn batch(performs: &Performs, first: Seq, limits: Limits) -> (Vec<Request>, usize) {
    let (mut requests, mut bytes) = (Vec::new(), 0);
    for seq in first..limits.end {
        let perform = to_run(performs, seq);
        let size = perform.map_or(0, Perform::size) + OVERHEAD;
        if bytes + size > limits.message && !requests.is_empty() {
            break;
        }
        bytes += size;
        // A request without a method takes the number of a perform that must not run any more,
        // because numbers in a message are consecutive.
        requests.push(Request {
            method: perform.map(|perform| perform.method.clone()),
            args: perform.map(|perform| perform.args.clone()).unwrap_or_default(),
        });
    }
    (requests, bytes)
}
