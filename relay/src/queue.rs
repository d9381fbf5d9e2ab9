//! The frames that wait for a socket.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use axum::body::Bytes;
pub(crate) use conflux::room::service::CloseReason;
use tokio::sync::{Notify, mpsc};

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
    pub(crate) serial: usize,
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
