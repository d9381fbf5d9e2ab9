//! Flow control on the connection between a guest and its relay. Both sides run the same code.
//!
//! A WebSocket is one queue, and most of it is hidden in kernels and proxies. Whatever is written to
//! it delays the next perform. Frames therefore wait in three [`Lane`]s before they are written:
//!
//! - **Ordered** frames, such as performs and the log, are written at once. Holding them back would
//!   gain nothing, and would lose them when a page closes.
//! - **Presence** and **bulk** frames are written only as fast as the other side acknowledges them.
//!   While presence waits, newer values replace older ones.
//!
//! Ordered frames travel in a compact form, which omits what the connection has carried before. A small
//! one is written as one message. Every other frame is cut into segments, so that the
//! lanes can interleave, and so that both sides see a slow transfer make progress. Nothing is resent:
//! a connection loses nothing, and the next one starts with a new [`Flow`].
//!
//! Files, lower ones first:
//!
//! - `segment`: the format
//! - `codec`: compression, and its limits
//! - `compact`: the compact form
//! - `frame`: which lane a frame belongs to
//! - `queue`: the frames that wait
//! - `window`: how much presence and bulk may be in flight
//! - `sender`, `receiver`: cutting frames into segments, and reassembling them

mod codec;
mod compact;
mod frame;
mod queue;
mod receiver;
mod segment;
mod sender;
mod window;

use self::compact::{Packer, Unpacker, Uploads, is_compact};
pub use self::frame::Frame;
pub use self::queue::Queue;
use self::receiver::Receiver;
use self::segment::{Ack, READS_COMPACT, Segment};
pub use self::segment::{Lane, Side};
use self::sender::Sender;
use crate::encode::encode;
use crate::raft::{Blob, Time};
use crate::wire::{MAGIC, WireError};

/// One side of a connection.
#[derive(Debug)]
pub struct Flow {
    sender: Sender,
    receiver: Receiver,
    /// The acknowledgement that is due.
    ack: Option<Ack>,
    /// Set once the other side has said that it reads the compact form.
    packer: Option<Packer>,
    unpacker: Unpacker,
    uploads: Uploads,
}

impl Flow {
    /// `max_frame` limits the size of a reassembled frame, in bytes.
    pub fn new(side: Side, max_frame: usize) -> Self {
        let receiver = Receiver::new(side, max_frame);
        let (unpacker, uploads) = Default::default();
        Self { sender: Sender::new(side), receiver, ack: None, packer: None, unpacker, uploads }
    }

    /// Neither side then sends the compact form.
    #[must_use]
    pub fn without_compact_form(mut self) -> Self {
        self.sender.offers_compact = false;
        self
    }

    /// Handles a WebSocket message, and returns the frames that it completes. Call [`Flow::poll`]
    /// afterwards if there are none, or if [`Flow::is_ack_due`].
    ///
    /// # Errors
    /// When the message is malformed or a frame is too large. The connection must be closed then.
    pub fn receive(&mut self, now: Time, message: &[u8]) -> Result<Vec<Blob>, WireError> {
        if message.starts_with(&MAGIC) {
            return Ok(vec![message.into()]);
        }
        if is_compact(message) {
            return self.unpack(message);
        }
        let (segment, rest) =
            postcard::take_from_bytes(message).map_err(|_| WireError::Malformed)?;
        if rest == READS_COMPACT && self.sender.offers_compact {
            self.packer.get_or_insert_default();
        }
        match segment {
            Segment::Ack(ack) => {
                self.sender.window.acknowledge(now, ack);
                Ok(Vec::new())
            }
            Segment::Data { number, lane, end, bytes } => {
                self.ack = number.map(|number| Ack { number, time: now }).or(self.ack);
                let frames = self.receiver.add(lane, bytes, end)?;
                match frames.first().map(Blob::as_slice) {
                    Some(frame) if lane == Lane::Ordered && is_compact(frame) => self.unpack(frame),
                    _ => Ok(frames),
                }
            }
        }
    }

    fn unpack(&mut self, message: &[u8]) -> Result<Vec<Blob>, WireError> {
        let frame = self.unpacker.unpack(message, self.sender.side, &mut self.uploads);
        Ok(vec![frame.ok_or(WireError::Malformed)?.into()])
    }

    /// The next WebSocket message to write now. `pop` is [`Queue::pop`]: the relay shares the queue
    /// with another thread, which must not wait for compression.
    #[must_use]
    pub fn poll(&mut self, now: Time, pop: &mut dyn FnMut(Lane) -> Option<Frame>) -> Option<Blob> {
        if let Some(ack) = self.ack.take() {
            return Some(encode(&Segment::Ack(ack)).into());
        }
        let side = self.sender.side;
        self.sender.poll(now, &mut |lane| {
            let frame = pop(lane)?;
            let packer = self.packer.as_mut().filter(|_| lane == Lane::Ordered);
            match packer.and_then(|it| it.pack(frame.bytes().as_slice(), side, &mut self.uploads)) {
                Some(message) => Some(Frame::opaque(message.into())),
                None => Some(frame),
            }
        })
    }

    /// Whether the other side waits for an acknowledgement.
    pub fn is_ack_due(&self) -> bool {
        self.ack.is_some()
    }

    /// Whether a large frame is arriving, or a large ordered one is leaving. Both delay a ping.
    pub fn is_transferring(&self) -> bool {
        self.sender.window.last_ordered.is_some()
            || [Lane::Ordered, Lane::Bulk].into_iter().any(|lane| self.receiver.has_partial(lane))
    }

    /// When to poll even if nothing happens. A guest never has a deadline.
    pub fn deadline(&self) -> Option<Time> {
        self.sender.next_batch
    }
}
