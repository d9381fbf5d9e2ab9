//! The frames that wait for a socket, and why the relay closes one.

use std::borrow::Cow;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::body::Bytes;
use serde::{Deserialize, Deserializer, Serialize};
use tokio::sync::{Notify, mpsc};

/// How long the reason in a close frame can be, in bytes (RFC 6455, 5.5).
const MAX_REASON: usize = 123;

/// Why the relay closes a socket.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(into = "(u16, String)")]
pub(crate) enum CloseReason {
    /// The socket sent something that the relay does not understand.
    BadFrame(&'static str),
    /// The socket reads too slowly.
    TooSlow,
    /// Another client is connected with the same id.
    Replaced,
    /// The same client has a newer connection.
    Renewed,
    /// The socket was silent for longer than the idle timeout.
    Idle,
    /// The socket sent a message that is larger than this, in bytes.
    TooLarge(usize),
    /// The judge proposes entries faster than the log can take them.
    TooFast,
    /// The guest's token is missing, or no good.
    Unauthorized(&'static str),
    /// The guest's token is for another room, or its page's origin may not connect.
    Forbidden(Cow<'static, str>),
    /// The guest's token has expired.
    Expired,
    /// There is no place for another connection. The text says which limit is reached.
    Full(String),
    /// The socket's room has stopped, because its log does not work. The text names the room and
    /// what to do.
    Stopped(String),
    /// Another relay has kept the socket's room, which is opened anew.
    Reopened,
    /// The other nodes of the cluster are connected to another relay.
    Misdirected,
    /// The relay shuts down.
    GoingAway,
    /// Another relay has a reason, with this code.
    Other(u16, String),
}

impl From<CloseReason> for (u16, String) {
    fn from(reason: CloseReason) -> Self {
        let (code, why) = reason.code_and_reason();
        (code, why.into())
    }
}

impl<'de> Deserialize<'de> for CloseReason {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (code, why) = Deserialize::deserialize(deserializer)?;
        Ok(Self::Other(code, why))
    }
}

impl CloseReason {
    /// All close codes.
    pub(crate) const CODES: [u16; 14] =
        [1001, 1009, 1012, 4400, 4401, 4403, 4408, 4409, 4410, 4419, 4421, 4429, 4500, 4503];

    /// The WebSocket close code and reason.
    pub(crate) fn code_and_reason(&self) -> (u16, Cow<'static, str>) {
        let (code, why) = match self {
            Self::BadFrame(why) => (4400, *why),
            Self::TooSlow => (4408, "this connection reads too slowly"),
            Self::Replaced => (4409, "another client has taken this id"),
            Self::Renewed => (1001, "this client has a newer connection"),
            Self::Idle => (4410, "nothing was heard of this connection"),
            Self::TooLarge(max) => {
                return (1009, format!("a message may have {max} bytes at most").into());
            }
            Self::TooFast => (4429, "this connection sends faster than the relay can store"),
            Self::Unauthorized(why) => (4401, *why),
            Self::Forbidden(why) => return (4403, shortened(why).to_string().into()),
            Self::Expired => (4419, "the token has expired: connect with a new one"),
            Self::Full(why) => return (4503, shortened(why).to_string().into()),
            Self::Stopped(why) => return (4500, shortened(why).to_string().into()),
            Self::Other(code, why) => return (*code, shortened(why).to_string().into()),
            Self::Reopened => (1012, "the room is opened anew: connect again"),
            Self::Misdirected => (4421, "another relay has this cluster: send all its nodes there"),
            Self::GoingAway => (1001, "the relay shuts down"),
        };
        (code, why.into())
    }
}

/// As much of a text as fits into a close frame.
fn shortened(text: &str) -> &str {
    let fits = |end: &usize| text.is_char_boundary(*end);
    let end = (0..=text.len().min(MAX_REASON)).rev().find(fits);
    &text[..end.unwrap_or_default()]
}

/// Roughly how much memory a waiting frame takes besides its content, in bytes.
const OVERHEAD: usize = 128;

/// What an entry and the task of its socket share.
#[derive(Default)]
pub(crate) struct OutQueue {
    /// The size of the frames in the queue, in bytes, each with [`OVERHEAD`].
    waiting: AtomicUsize,
    /// Why the socket is to be closed, once it is.
    reason: Mutex<Option<CloseReason>>,
    /// Wakes the socket's task when `reason` is set.
    closed: Notify,
    /// Wakes whoever waits in [`OutQueue::drained`].
    written: Notify,
}

impl OutQueue {
    /// Call before a frame of this size, in bytes, is put into the queue. Returns how many bytes
    /// wait then.
    pub(crate) fn add(&self, bytes: usize) -> usize {
        let size = bytes + OVERHEAD;
        self.waiting.fetch_add(size, Ordering::Relaxed) + size
    }

    /// Call when a frame of this size, in bytes, was written to the socket.
    pub(crate) fn written(&self, bytes: usize) {
        self.waiting.fetch_sub(bytes + OVERHEAD, Ordering::Relaxed);
        self.written.notify_one();
    }

    /// Waits until at most so many bytes wait for the socket. Only one task may do so at a time.
    pub(crate) async fn drained(&self, bytes: usize) {
        while self.waiting.load(Ordering::Relaxed) > bytes {
            self.written.notified().await;
        }
    }

    /// Waits until the socket is to be closed; returns the reason.
    pub(crate) async fn closed(&self) -> CloseReason {
        loop {
            if let Some(reason) = self.reason() {
                return reason;
            }
            self.closed.notified().await;
        }
    }

    /// Why the socket is to be closed, if it is.
    pub(crate) fn reason(&self) -> Option<CloseReason> {
        lock(&self.reason).clone()
    }

    /// Has the socket closed. The first reason counts.
    pub(crate) fn close(&self, reason: CloseReason) {
        lock(&self.reason).get_or_insert(reason);
        self.closed.notify_one();
    }
}

/// The end of a socket's queue into which frames are put.
#[derive(Clone)]
pub(crate) struct Outbox {
    frames: mpsc::UnboundedSender<Bytes>,
    queue: Arc<OutQueue>,
    /// How many bytes may wait besides the largest frame.
    max: usize,
    /// The size of the largest frame so far, in bytes.
    largest: Arc<AtomicUsize>,
    /// Higher for each later request to connect.
    serial: usize,
}

impl Outbox {
    /// An empty queue for the socket of the request with this number, and the queue's other end.
    pub(crate) fn new(max: usize, serial: usize) -> (Self, mpsc::UnboundedReceiver<Bytes>) {
        let (frames, receiver) = mpsc::unbounded_channel();
        (Self { frames, queue: Arc::default(), max, largest: Arc::default(), serial }, receiver)
    }

    /// Whether this connection was requested later. Of two of one client that one stays: usually the
    /// other one is dead, and nobody has noticed yet. They may come in in another order.
    pub(crate) fn is_newer(&self, other: &Self) -> bool {
        self.serial > other.serial
    }

    /// Whether both are of one connection.
    pub(crate) fn is_same(&self, other: &Self) -> bool {
        self.serial == other.serial
    }

    /// Sends a frame, or closes the socket if too much waits for it. A single frame can be larger
    /// than the limit. So the largest one does not count.
    pub(crate) fn send(&self, frame: Bytes) {
        let length = frame.len();
        let largest = self.largest.fetch_max(length, Ordering::Relaxed).max(length);
        if self.queue.add(length) > self.max.saturating_add(largest) {
            self.queue.close(CloseReason::TooSlow);
        }
        // Fails if the socket has just closed: the frame is lost.
        let _ = self.frames.send(frame);
    }

    /// Waits until less than half of the allowed bytes wait.
    pub(crate) async fn drained(&self) {
        self.queue.drained(self.max / 2).await;
    }

    /// What this shares with the socket's task.
    pub(crate) fn queue(&self) -> &Arc<OutQueue> {
        &self.queue
    }
}

/// Locks a mutex. A poisoned one is usable: no code here leaves the data half changed.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reason_fits_into_a_close_frame() {
        let (code, text) = CloseReason::Stopped("ü".repeat(100)).code_and_reason();
        assert_eq!((code, &*text), (4500, "ü".repeat(61).as_str()));
    }
}
