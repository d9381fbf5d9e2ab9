//! The frames that wait for a socket.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use conflux::flow::{Frame, Lane, Queue, Side};
pub(crate) use conflux::room::service::CloseReason;
use tokio::sync::{Notify, mpsc};

/// How frames reach a client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Protocol {
    /// Whole and in order, to a guest inside the relay.
    Frames,
    /// In order and large ones in pieces, to a node of a cluster: see [`crate::socket`].
    Pieces,
    /// In lanes, to a guest's socket: see [`conflux::flow`]. For a server, the compact form costs more
    /// time than its bytes are worth.
    Flow { is_compact: bool },
    /// In order and many in a message, to a server's judges: see `services::streams`.
    Records,
}

/// What an entry and the task of its socket share.
pub(crate) struct OutQueue {
    pub(crate) protocol: Protocol,
    waiting: Mutex<Waiting>,
    /// Why the socket is to be closed, once it is.
    reason: Mutex<Option<CloseReason>>,
    /// Wakes the socket's task when `reason` is set.
    closed: Notify,
    /// Wakes whoever waits in [`Outbox::drained`].
    popped: Notify,
}

struct Waiting {
    frames: Queue,
    /// The size of the largest frame so far, in bytes.
    largest: usize,
}

/// Receives a message when an empty lane gets a frame. Closes when the last [`Outbox`] is dropped.
pub(crate) type Wakeups = mpsc::Receiver<()>;

impl OutQueue {
    /// Removes the next frame of a lane.
    pub(crate) fn pop(&self, lane: Lane) -> Option<Frame> {
        let frame = lock(&self.waiting).frames.pop(lane)?;
        self.popped.notify_one();
        Some(frame)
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
    wake: mpsc::Sender<()>,
    queue: Arc<OutQueue>,
    /// How many bytes may wait besides the largest frame.
    max: usize,
    /// Higher for each later request to connect.
    pub(crate) serial: usize,
}

impl Outbox {
    /// An empty queue for the socket of the request with this number.
    pub(crate) fn new(max: usize, serial: usize, protocol: Protocol) -> (Self, Wakeups) {
        let (wake, wakeups) = mpsc::channel(1);
        let waiting = Mutex::new(Waiting { frames: Queue::new(Side::Relay), largest: 0 });
        let (reason, closed, popped) = Default::default();
        let queue = Arc::new(OutQueue { protocol, waiting, reason, closed, popped });
        (Self { wake, queue, max, serial }, wakeups)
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
    ///
    /// Several guests can upload faster than their judge reads. If that closed its socket, they would
    /// all start again with the next judge, and none would finish. So their frames are dropped first.
    pub(crate) fn send(&self, frame: Frame) {
        if self.wake.is_closed() {
            return;
        }
        let mut waiting = lock(&self.queue.waiting);
        waiting.largest = waiting.largest.max(frame.bytes().len());
        let limit = self.max.saturating_add(waiting.largest);
        let is_crowded = waiting.frames.bytes() + frame.bytes().len() > limit - self.max / 8;
        let is_guest = matches!(self.queue.protocol, Protocol::Flow { .. });
        if is_guest && is_crowded && frame.is_resent_if_lost() {
            return;
        }
        let was_empty = match self.queue.protocol {
            Protocol::Flow { .. } => waiting.frames.push(frame),
            _ => waiting.frames.push_ordered(frame),
        };
        if waiting.frames.bytes() > limit {
            self.queue.close(CloseReason::TooSlow);
        }
        drop(waiting);
        if was_empty {
            // Fails if a wake-up is pending already.
            let _ = self.wake.try_send(());
        }
    }

    /// Waits until less than half of the allowed bytes wait. Only one task may do so at a time.
    pub(crate) async fn drained(&self) {
        while lock(&self.queue.waiting).frames.bytes() > self.max / 2 {
            self.queue.popped.notified().await;
        }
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
