//! The socket `/ws/judges?streams`, which carries the room sockets of all judges of a server.
//! `docs/internals/server.md` has the format.
//!
//! Each stream is served like a guest's own socket, with its own token, rates and queue. Only
//! [`WINDOW`] bytes of a stream may be on their way, so neither side ever has to stop reading the
//! connection, and a large transfer leaves space for the other streams.

use std::collections::HashMap;
use std::pin::Pin;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::task::{Context, Poll, ready};

use axum::body::Bytes;
use axum::extract::ws::{CloseFrame, Message, WebSocket};
use bytes::{Buf as _, BufMut as _};
use conflux::flow::Frame;
use futures_util::Sink;
use futures_util::task::AtomicWaker;
use tokio::sync::mpsc;

use super::socket::authenticate;
use crate::clusters::Permit;
use crate::framing::{PIECE, UNREADABLE};
use crate::guests::Admission;
use crate::queue::{CloseReason, Outbox, Protocol, lock};
use crate::socket::{self, Visit};
use crate::{Relay, guests};

/// A stream sends while fewer bytes than these lack their credit.
const WINDOW: usize = 256 << 10;
/// A record's kind, its stream and the length of its content.
const HEADER: usize = 9;

/// The kinds of record.
const OPEN: u8 = 0;
const BINARY: u8 = 1;
const TEXT: u8 = 2;
const CLOSE: u8 = 3;
const CREDIT: u8 = 4;

/// How many bytes of a stream lack their credit, in each direction.
#[derive(Default)]
struct Windows {
    sent: AtomicUsize,
    received: AtomicUsize,
    /// Wakes the stream when it gets credit.
    writer: AtomicWaker,
}

/// Where the connection puts what arrives for a stream.
type Inlet = (mpsc::UnboundedSender<Message>, Arc<Windows>);

/// What the connection and its streams share.
struct Shared {
    outbox: Outbox,
    open: Mutex<HashMap<u32, Inlet>>,
}

impl Shared {
    fn send(&self, kind: u8, id: u32, content: &[u8]) {
        let mut record = Vec::with_capacity(HEADER + content.len());
        record.put_u8(kind);
        record.put_u32(id);
        record.put_u32(content.len() as u32);
        record.put_slice(content);
        self.outbox.send(Frame::opaque(record.into()));
    }

    /// Ends a stream and tells the server, unless it has ended already.
    fn close(&self, id: u32, code: u16, reason: &str) {
        if lock(&self.open).remove(&id).is_some() {
            self.send(CLOSE, id, &[&code.to_be_bytes(), reason.as_bytes()].concat());
        }
    }
}

/// One judge's socket.
struct Stream {
    id: u32,
    shared: Arc<Shared>,
    incoming: mpsc::UnboundedReceiver<Message>,
    /// Leads to `incoming`.
    pongs: mpsc::WeakUnboundedSender<Message>,
    windows: Arc<Windows>,
    /// The bytes that were read since the last credit.
    read: usize,
}

impl futures_util::Stream for Stream {
    type Item = Result<Message, axum::Error>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context) -> Poll<Option<Self::Item>> {
        let message = ready!(self.incoming.poll_recv(context));
        self.read += message.as_ref().map_or(0, size);
        if self.read >= WINDOW / 2 {
            let credit = std::mem::take(&mut self.read);
            self.windows.received.fetch_sub(credit, Ordering::Relaxed);
            self.shared.send(CREDIT, self.id, &(credit as u32).to_be_bytes());
        }
        Poll::Ready(message.map(Ok))
    }
}

impl Sink<Message> for Stream {
    type Error = axum::Error;

    fn poll_ready(self: Pin<&mut Self>, context: &mut Context) -> Poll<Result<(), Self::Error>> {
        self.windows.writer.register(context.waker());
        let has_space = self.windows.sent.load(Ordering::Acquire) < WINDOW;
        if has_space { Poll::Ready(Ok(())) } else { Poll::Pending }
    }

    fn start_send(self: Pin<&mut Self>, message: Message) -> Result<(), Self::Error> {
        self.windows.sent.fetch_add(size(&message), Ordering::Relaxed);
        match message {
            Message::Binary(bytes) => self.shared.send(BINARY, self.id, &bytes),
            Message::Text(text) => self.shared.send(TEXT, self.id, text.as_bytes()),
            Message::Close(Some(CloseFrame { code, reason })) => {
                self.shared.close(self.id, code, &reason);
            }
            // A stream is alive for as long as its connection, which gets pings of its own.
            _ => drop(self.pongs.upgrade().map(|it| it.send(Message::Pong(Bytes::new())))),
        }
        Ok(())
    }

    fn poll_flush(self: Pin<&mut Self>, _: &mut Context) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }

    fn poll_close(self: Pin<&mut Self>, _: &mut Context) -> Poll<Result<(), Self::Error>> {
        Poll::Ready(Ok(()))
    }
}

impl Drop for Stream {
    fn drop(&mut self) {
        self.shared.close(self.id, 1006, "");
    }
}

/// How much of the window a message takes.
fn size(message: &Message) -> usize {
    match message {
        Message::Binary(bytes) => HEADER + bytes.len(),
        Message::Text(text) => HEADER + text.len(),
        _ => 0,
    }
}

struct Connection {
    relay: Arc<Relay>,
    shared: Arc<Shared>,
}

impl Connection {
    fn open(&self, id: u32, room: String) {
        let ((sender, incoming), windows) = (mpsc::unbounded_channel(), Arc::<Windows>::default());
        let (shared, pongs) = (self.shared.clone(), sender.downgrade());
        lock(&shared.open).insert(id, (sender, windows.clone()));
        let stream = Stream { id, shared, incoming, pongs, windows, read: 0 };
        let Some(permit) = self.relay.clusters.reserve() else {
            return self.refuse(id, &CloseReason::Full("the relay is full".into()));
        };
        let admission = Admission::of_service(&self.relay.options, &room);
        tokio::spawn(guests::serve(self.relay.clone(), permit, stream, room, admission));
    }

    fn refuse(&self, id: u32, reason: &CloseReason) {
        let (code, reason) = reason.code_and_reason();
        self.shared.close(id, code, &reason);
    }

    fn deliver(&self, id: u32, message: Message) {
        let open = lock(&self.shared.open);
        let Some((stream, windows)) = open.get(&id) else { return };
        if windows.received.fetch_add(size(&message), Ordering::Relaxed) < WINDOW {
            // Fails if the stream is ending.
            return drop(stream.send(message));
        }
        drop(open);
        self.refuse(id, &CloseReason::TooFast);
    }

    fn credit(&self, id: u32, bytes: usize) {
        if let Some((_, windows)) = lock(&self.shared.open).get(&id) {
            windows
                .sent
                .update(Ordering::Release, Ordering::Relaxed, |it| it.saturating_sub(bytes));
            windows.writer.wake();
        }
    }

    /// Handles the first record of a message, and removes it. Returns `None` if it is malformed.
    fn take_record(&self, message: &mut Bytes) -> Option<()> {
        let (kind, id) = (message.try_get_u8().ok()?, message.try_get_u32().ok()?);
        let length = message.try_get_u32().ok()? as usize;
        let mut content = (length <= message.len()).then(|| message.split_to(length))?;
        match kind {
            OPEN => self.open(id, String::from_utf8(content.into()).ok()?),
            BINARY => self.deliver(id, Message::Binary(content)),
            TEXT => self.deliver(id, Message::Text(content.try_into().ok()?)),
            CLOSE => drop(lock(&self.shared.open).remove(&id)),
            CREDIT => self.credit(id, content.try_get_u32().ok()? as usize),
            _ => return None,
        }
        Some(())
    }
}

impl Visit for Connection {
    fn max(&self) -> usize {
        super::MAX_MESSAGE
    }

    async fn handle(&self, mut message: Bytes) -> Result<(), CloseReason> {
        while !message.is_empty() {
            self.take_record(&mut message).ok_or(UNREADABLE)?;
        }
        Ok(())
    }
}

/// Serves the connection until the server closes it, or it is silent.
pub(crate) async fn serve(relay: Arc<Relay>, permit: Permit, mut socket: WebSocket) {
    let end = match authenticate(&relay, &mut socket).await {
        Ok(()) => {
            // The windows keep the queue below this.
            let max_queue = relay.options.max_connections.saturating_mul(8 * (WINDOW + PIECE));
            let (outbox, wakeups) = Outbox::new(max_queue, permit.serial(), Protocol::Records);
            let queue = outbox.queue().clone();
            let shared = Arc::new(Shared { outbox, open: Mutex::default() });
            let connection = Connection { relay: relay.clone(), shared };
            let end;
            (socket, end) = socket::serve(&relay, socket, &connection, wakeups, &queue).await;
            lock(&connection.shared.open).clear();
            end
        }
        Err(end) => end,
    };
    socket::close(&relay, socket, end).await;
}
