//! Serves a socket, of a node or of a guest: reads, writes, pings, and closes it with a reason.
//!
//! **Notices.** Clients and the relay also exchange text in JSON.
//! With `{"max": N}` the relay says how many bytes a message may
//! have. `{"pieces": N}` precedes a message that comes in N pieces: proxies have limits of their own, and
//! a browser hands out whole messages only, so a large one on a slow line looks like a dead line. With `{}`
//! a client asks whether the relay is still there, which answers with the first notice. In a room that notice
//! also has the relay's clock as `now`, the guest's role as `access`, and `"snapshot": true` when the
//! room's history needs a state from its judge.
//! If it has `"mayJudge": true`, the guest can send `{"copy": true}`. The relay then copies the room,
//! and its next notice has `"copy": {"number": N}` or `"copy": {"failure": TEXT}`.
//! With `{"renew": true}` the relay asks for a new `{"token": JWT}`.
//! A guest finds `"flow": true` in the first notice. Both sides then use
//! segments ([`conflux::flow`]) instead of pieces.
//!
//! **The limit comes first.** A guest is told it before it enters, so it makes nothing larger
//! (`Config::max_frame`), and whoever performs too much learns it before anything is sent.

use std::convert::Infallible;
use std::pin::pin;
use std::sync::Mutex;
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::ws::{CloseFrame, Message};
use futures_util::future::OptionFuture;
use futures_util::stream::{FuturesUnordered, SplitSink, SplitStream, unfold};
use futures_util::{Sink, SinkExt as _, Stream, StreamExt as _};
use prometheus_client::metrics::counter::Counter;
use serde::Deserialize;
use tokio::sync::{Notify, watch};
use tokio::time::{
    Instant, Interval, MissedTickBehavior, interval, sleep, sleep_until, timeout_at,
};

use crate::Relay;
use crate::framing::{Framing, PIECE};
use crate::queue::{CloseReason, OutQueue, Protocol, Wakeups, lock};

/// How long to wait for the client's close frame after sending ours.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(3);
/// A connection is not silent while it reads a large frame at this speed, in bytes per second: its
/// answer to a ping comes behind the frame.
const SLOWEST: f64 = 16_384.0;
/// A socket counts as silent when a ping has had no answer for this long.
const PONG_TIMEOUT: Duration = Duration::from_secs(3);
/// Compression takes time. After this long a writer lets its reader and other sockets run.
const LONGEST_TURN: Duration = Duration::from_millis(1);
/// How often the progress of a transfer is reported.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(1);

/// A WebSocket, or one of the streams that share one.
pub(crate) trait Socket:
    Stream<Item = Result<Message, axum::Error>> + Sink<Message, Error = axum::Error> + Unpin + Send
{
}

impl<S> Socket for S where
    S: Stream<Item = Result<Message, axum::Error>>
        + Sink<Message, Error = axum::Error>
        + Unpin
        + Send
{
}

/// What the messages of a socket are for.
pub(crate) trait Visit: Sync {
    /// How many bytes a message may have.
    fn max(&self) -> usize;

    /// Handles a message. Nothing more is read until that is done.
    fn handle(&self, message: Bytes) -> impl Future<Output = Result<(), CloseReason>> + Send;

    /// The first notice, which also answers the client's `{}`.
    fn greeting(&self) -> serde_json::Value {
        serde_json::json!({ "max": self.max() })
    }

    /// The client has sent or acknowledged a part of a frame.
    fn note_progress(&self) {}

    /// The socket has become silent, or was heard again.
    fn set_silent(&self, _is_silent: bool) {}

    /// Resolves when the client should renew its token.
    fn renewal_due(&self) -> impl Future<Output = ()> + Send {
        std::future::pending()
    }

    /// The client asks for a copy of its room. The next greeting has the answer.
    fn keep_copy(&self) -> impl Future<Output = ()> + Send {
        async {}
    }

    /// The client has sent a new token.
    fn renew(&self, _token: &str) -> impl Future<Output = Result<(), CloseReason>> + Send {
        async { Ok(()) }
    }
}

/// Why serving ended: the relay's reason to close the socket, or none if the client closed it.
pub(crate) type End = Option<CloseReason>;

/// Passes messages on in both directions until the socket ends or must be closed.
pub(crate) async fn serve<S: Socket>(
    relay: &Relay,
    socket: S,
    visit: &impl Visit,
    wakeups: Wakeups,
    queue: &OutQueue,
) -> (S, End) {
    let (mut sink, mut stream) = socket.split();
    let timeout = relay.options.idle_timeout;
    let line = Line {
        relay,
        queue,
        max: visit.max(),
        framing: Mutex::new(Framing::new(queue.protocol, visit.max())),
        received: Notify::new(),
        asked: Notify::new(),
        life: Life { timeout, until: Mutex::new(Instant::now() + timeout) },
    };
    line.asked.notify_one();
    let mut stopping = relay.stopping.clone();
    let closed = async {
        tokio::select! {
            biased;
            reason = queue.closed() => reason,
            () = stopped(&mut stopping) => CloseReason::GoingAway,
        }
    };
    let end = tokio::select! {
        biased;
        reason = on_wake(closed) => Some(reason),
        end = line.receive(&mut stream, visit) => end.err().flatten(),
        _ = line.write(&mut sink, wakeups, visit) => None,
        () = line.life.ended() => Some(CloseReason::Idle),
    };
    // The queue may have been closed after the first line above has looked.
    let end = end.or_else(|| queue.reason());
    let socket = sink.reunite(stream).expect("these are the two halves of one socket");
    (socket, end)
}

/// The next message of a socket, if it is one that a client may send.
pub(crate) async fn next<S>(stream: &mut S, max: usize) -> Result<Message, End>
where
    S: Stream<Item = Result<Message, axum::Error>> + Unpin,
{
    match stream.next().await {
        Some(Ok(Message::Close(_))) | None => Err(None),
        Some(Ok(message)) => Ok(message),
        Some(Err(error)) if error.to_string().contains("too long") => {
            Err(Some(CloseReason::TooLarge(max)))
        }
        Some(Err(_)) => Err(None),
    }
}

/// Ends a socket, and tells the client why, if the relay has a reason.
pub(crate) async fn close(relay: &Relay, mut socket: impl Socket, reason: End) {
    let deadline = Instant::now() + CLOSE_TIMEOUT;
    // A message that is too large stays where it is. All others are read to their end.
    let is_stuck = matches!(reason, Some(CloseReason::TooLarge(_)));
    let end = async {
        if let Some(reason) = reason {
            let (code, text) = reason.code_and_reason();
            relay.metrics.closed(code);
            let close = Message::Close(Some(CloseFrame { code, reason: (*text).into() }));
            if socket.send(close).await.is_err() {
                return;
            }
        }
        // This also answers the client's close frame.
        while let Some(Ok(_)) = socket.next().await {}
    };
    // Whoever closes a socket from which something can still be read resets the connection, and the
    // client may never see the reason.
    let _ = timeout_at(deadline, end).await;
    if is_stuck {
        sleep_until(deadline).await;
    }
}

/// Polls a future only when it has been woken itself. A `select!` polls all its branches each time, and
/// a socket has many that seldom happen.
pub(crate) async fn on_wake<F: Future>(future: F) -> F::Output {
    FuturesUnordered::from_iter([future]).select_next_some().await
}

/// Returns when the relay shuts down.
pub(crate) async fn stopped(stopping: &mut watch::Receiver<bool>) {
    drop(stopping.wait_for(|stopping| *stopping).await);
}

/// What a client and the relay tell each other in text.
#[derive(Deserialize)]
struct Notice {
    /// In how many pieces the next message comes.
    pieces: Option<usize>,
    token: Option<String>,
    /// See [`Visit::keep_copy`].
    #[serde(default)]
    copy: bool,
}

/// What reading from a socket and writing to it have in common.
struct Line<'a> {
    relay: &'a Relay,
    queue: &'a OutQueue,
    /// How many bytes a message may have.
    max: usize,
    framing: Mutex<Framing>,
    /// An acknowledgement is due, or one has arrived and may have opened the window.
    received: Notify,
    /// The client wants to hear something.
    asked: Notify,
    life: Life,
}

impl Line<'_> {
    /// Hands on everything that the client sends. Only an error ends this.
    async fn receive(
        &self,
        stream: &mut SplitStream<impl Socket>,
        visit: &impl Visit,
    ) -> Result<Infallible, End> {
        let mut next_progress = Instant::now();
        let patience = self.relay.options.ping_interval + PONG_TIMEOUT;
        // It is moved only when it fires, which costs less than a timer for each message.
        let mut timer = pin!(sleep(patience));
        loop {
            let silent_at = Instant::now() + patience;
            let message = loop {
                tokio::select! {
                    biased;
                    message = next(stream, self.max) => break message?,
                    () = &mut timer => {}
                }
                if timer.deadline() >= silent_at {
                    visit.set_silent(true);
                    break next(stream, self.max).await.inspect(|_| visit.set_silent(false))?;
                }
                timer.as_mut().reset(silent_at);
            };
            self.life.extend(Duration::ZERO);
            let bytes = match message {
                Message::Binary(bytes) => bytes,
                Message::Text(text) => {
                    let why = "a text frame must be a notice in JSON: send binary frames";
                    let notice = serde_json::from_str::<Notice>(&text);
                    let notice = notice.map_err(|_| Some(CloseReason::BadFrame(why)))?;
                    if notice.copy {
                        visit.keep_copy().await;
                    }
                    match (notice.pieces, notice.token) {
                        (Some(count), _) => lock(&self.framing).expect_pieces(count),
                        (_, Some(token)) => visit.renew(&token).await?,
                        _ => self.asked.notify_one(),
                    }
                    continue;
                }
                _ => continue,
            };
            self.count(&self.relay.metrics.received, &bytes);
            let frame = lock(&self.framing).receive(bytes)?;
            if frame.is_none() || lock(&self.framing).is_ack_due() {
                self.received.notify_one();
            }
            if let Some(frame) = frame {
                visit.handle(frame).await?;
            } else if lock(&self.framing).is_transferring() && Instant::now() >= next_progress {
                next_progress = Instant::now() + PROGRESS_INTERVAL;
                visit.note_progress();
            }
        }
    }

    /// Writes what waits for the client, and pings. Ends when that is not possible any more.
    async fn write(
        &self,
        sink: &mut SplitSink<impl Socket, Message>,
        mut wakeups: Wakeups,
        visit: &impl Visit,
    ) -> Result<(), axum::Error> {
        let mut pings = interval(self.relay.options.ping_interval);
        pings.set_missed_tick_behavior(MissedTickBehavior::Delay);
        pings.reset();
        let mut notices = pin!(unfold(pings, |mut pings| {
            on_wake(async move { Some((self.next_notice(visit, &mut pings).await, pings)) })
        }));
        loop {
            let deadline = lock(&self.framing).deadline();
            tokio::select! {
                biased;
                Some(notice) = notices.next() => sink.feed(notice).await?,
                wakeup = wakeups.recv() => if wakeup.is_none() {
                    return Ok(());
                },
                () = self.received.notified() => {}
                Some(()) = OptionFuture::from(deadline.map(sleep_until)) => {}
            }
            if self.queue.protocol == Protocol::Records {
                // The other rooms that are ready add theirs.
                tokio::task::yield_now().await;
            }
            // What waits already is written together.
            let mut flushed_at = Instant::now();
            while let Some(messages) = self.poll() {
                for message in messages {
                    self.feed(sink, message).await?;
                }
                if flushed_at.elapsed() >= LONGEST_TURN {
                    sink.flush().await?;
                    tokio::task::yield_now().await;
                    flushed_at = Instant::now();
                }
            }
            sink.flush().await?;
        }
    }

    /// Waits until a notice or a ping is due.
    async fn next_notice(&self, visit: &impl Visit, pings: &mut Interval) -> Message {
        tokio::select! {
            biased;
            () = self.asked.notified() => {
                let mut greeting = visit.greeting();
                if matches!(self.queue.protocol, Protocol::Flow { .. }) {
                    greeting["flow"] = true.into();
                }
                Message::text(greeting.to_string())
            }
            () = visit.renewal_due() => Message::text(r#"{"renew":true}"#),
            _ = pings.tick() => Message::Ping(Bytes::new()),
        }
    }

    fn poll(&self) -> Option<Vec<Message>> {
        lock(&self.framing).poll(self.queue)
    }

    async fn feed(
        &self,
        sink: &mut SplitSink<impl Socket, Message>,
        message: Message,
    ) -> Result<(), axum::Error> {
        if let Message::Binary(bytes) = &message {
            if bytes.len() >= PIECE {
                self.life.extend(Duration::from_secs_f64(bytes.len() as f64 / SLOWEST));
            }
            self.count(&self.relay.metrics.sent, bytes);
        }
        sink.feed(message).await
    }

    /// Counts a message, unless its streams count their parts of it.
    fn count(&self, (messages, bytes): &(Counter, Counter), message: &[u8]) {
        if self.queue.protocol != Protocol::Records {
            messages.inc();
            bytes.inc_by(message.len() as u64);
        }
    }
}

/// Until when a connection may be silent.
struct Life {
    timeout: Duration,
    until: Mutex<Instant>,
}

impl Life {
    /// Something was heard, or a message that takes so long was begun.
    fn extend(&self, by: Duration) {
        let mut until = lock(&self.until);
        *until = (Instant::now() + self.timeout + by).max(*until);
    }

    /// Returns when the connection has been silent for too long.
    async fn ended(&self) {
        loop {
            let until = *lock(&self.until);
            if until <= Instant::now() {
                return;
            }
            sleep_until(until).await;
        }
    }
}
