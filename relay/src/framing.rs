//! Converts between frames and WebSocket messages, in the [`Protocol`] of a socket.

use std::time::Duration;

use axum::body::Bytes;
use axum::extract::ws::Message;
use conflux::flow::{Flow, Frame, Lane, Side};
use conflux::raft::Time;
use conflux::wire::WireError;
use tokio::time::Instant;

use crate::queue::{CloseReason, OutQueue, Protocol};

/// The largest piece of a cluster's frame, in bytes.
pub(crate) const PIECE: usize = 64 << 10;

/// The reason for closing a socket that sends something unreadable.
pub(crate) const UNREADABLE: CloseReason = CloseReason::BadFrame(
    "this is not a frame of this version of Conflux: update the page or the relay",
);

/// A frame that comes in pieces.
struct Pieces {
    left: usize,
    bytes: Vec<u8>,
}

pub(crate) struct Framing {
    /// The largest frame that the client may send, in bytes.
    max: usize,
    pieces: Option<Pieces>,
    flow: Option<Flow>,
    /// The record that did not fit into the last message.
    left_over: Option<Frame>,
    started: Instant,
}

impl Framing {
    pub(crate) fn new(protocol: Protocol, max: usize) -> Self {
        let flow = match protocol {
            Protocol::Flow { is_compact: true } => Some(Flow::new(Side::Relay, max)),
            Protocol::Flow { .. } => Some(Flow::new(Side::Relay, max).without_compact_form()),
            _ => None,
        };
        Self { max, pieces: None, flow, left_over: None, started: Instant::now() }
    }

    fn now(&self) -> Time {
        self.started.elapsed().as_millis() as Time
    }

    /// The next frame comes in this many pieces.
    pub(crate) fn expect_pieces(&mut self, count: usize) {
        self.pieces = Some(Pieces { left: count, bytes: Vec::new() });
    }

    /// Handles a binary message, and returns the frame that it completes.
    pub(crate) fn receive(&mut self, message: Bytes) -> Result<Option<Bytes>, CloseReason> {
        let now = self.now();
        if let Some(flow) = &mut self.flow {
            return match flow.receive(now, &message) {
                // Guests send no batches.
                Ok(mut frames) => Ok(frames.pop().map(Bytes::from_owner)),
                Err(WireError::TooLarge) => Err(CloseReason::TooLarge(self.max)),
                Err(_) => Err(UNREADABLE),
            };
        }
        let Some(pieces) = &mut self.pieces else { return Ok(Some(message)) };
        if pieces.bytes.len() + message.len() > self.max {
            return Err(CloseReason::TooLarge(self.max));
        }
        pieces.bytes.extend_from_slice(&message);
        pieces.left = pieces.left.saturating_sub(1);
        Ok(self.pieces.take_if(|pieces| pieces.left == 0).map(|pieces| pieces.bytes.into()))
    }

    /// The next messages to write now, if there are any.
    pub(crate) fn poll(&mut self, queue: &OutQueue) -> Option<Vec<Message>> {
        let now = self.now();
        if let Some(flow) = &mut self.flow {
            let message = flow.poll(now, &mut |lane| queue.pop(lane))?;
            return Some(vec![Message::Binary(Bytes::from_owner(message))]);
        }
        if queue.protocol == Protocol::Records {
            return self.join_records(queue).map(|message| vec![Message::binary(message)]);
        }
        let frame = Bytes::from_owner(queue.pop(Lane::Ordered)?.bytes().clone());
        if frame.len() <= PIECE {
            return Some(vec![Message::Binary(frame)]);
        }
        let pieces = frame.chunks(PIECE).map(|piece| Message::Binary(frame.slice_ref(piece)));
        let notice = Message::text(format!("{{\"pieces\":{}}}", pieces.len()));
        Some([notice].into_iter().chain(pieces).collect())
    }

    /// As many frames as fit into a piece.
    fn join_records(&mut self, queue: &OutQueue) -> Option<Vec<u8>> {
        let first = self.left_over.take().or_else(|| queue.pop(Lane::Ordered))?;
        let mut message = first.bytes().as_slice().to_vec();
        while let Some(next) = queue.pop(Lane::Ordered) {
            if message.len() + next.bytes().len() > PIECE {
                self.left_over = Some(next);
                break;
            }
            message.extend_from_slice(next.bytes().as_slice());
        }
        Some(message)
    }

    /// See [`Flow::is_ack_due`].
    pub(crate) fn is_ack_due(&self) -> bool {
        self.flow.as_ref().is_some_and(Flow::is_ack_due)
    }

    /// Whether a large frame is on its way, so that a ping would wait.
    pub(crate) fn is_transferring(&self) -> bool {
        self.pieces.is_some() || self.flow.as_ref().is_some_and(Flow::is_transferring)
    }

    /// When to poll even if nothing happens.
    pub(crate) fn deadline(&self) -> Option<Instant> {
        Some(self.started + Duration::from_millis(self.flow.as_ref()?.deadline()?))
    }
}
