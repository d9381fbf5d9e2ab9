//! A small guest of a room, which speaks the protocol and checks what the relay promises.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use conflux::flow::{Flow, Side};
use conflux::host::transport::Message as Frame;
use conflux::raft::Blob;
use conflux::room::{
    Chunk, ConnectionId, Content, Epoch, Fitness, FromRelay, GuestId, Position, Stored, ToGuest,
    ToKeeper, ToRelay,
};
use conflux::wire::{self, FrameWriter, Header};
use futures_util::{SinkExt as _, StreamExt as _};
use serde::Serialize;
use serde::de::DeserializeOwned;
use tokio::time::Instant;
use tokio_tungstenite::tungstenite::Message;

use super::{Relay, Socket, close_reason};

/// What a guest hears besides records.
#[derive(Clone, Debug, PartialEq)]
pub enum Heard {
    /// The relay, after the guest has handled it.
    Relay(FromRelay),
    /// Another guest.
    Guest { from: GuestId, text: String },
    /// The connection ended, with this code (0 if there was none) and reason.
    Closed(u16, String),
}

/// A connected guest.
pub struct Guest {
    pub socket: Socket,
    pub id: GuestId,
    pub connection: ConnectionId,
    /// What the relay has said when the guest entered.
    pub anew: bool,
    pub may_write: bool,
    /// The last durable entry.
    pub end: Position,
    /// The durable entries by index, from the log and from the snapshot.
    pub entries: BTreeMap<u64, String>,
    /// What it has proposed and is not durable yet.
    pub tail: Vec<String>,
    /// Who judges in which epoch.
    pub judge: (Epoch, Option<GuestId>),
    /// The connection that judges.
    pub judging: ConnectionId,
    /// How many chunks of snapshots have arrived.
    pub chunks: usize,
    snapshot: Vec<u8>,
    /// The rest of the relay's last frame.
    unread: VecDeque<Frame>,
    /// Reads the relay's segments. This guest sends its own frames whole.
    flow: Flow,
    /// The frames that have arrived and are not read yet.
    frames: VecDeque<Blob>,
}

/// A secret that begins with this name.
pub fn secret(name: &str) -> String {
    format!("{name:0<16}")
}

/// The first message of a guest.
fn hello(name: &str, token: Option<&str>) -> String {
    serde_json::json!({ "secret": secret(name), "token": token, "flow": true, "epoch": 0 })
        .to_string()
}

impl Guest {
    /// Connects to a room, says hello and enters with nothing.
    pub async fn join(relay: &Relay, room: &str, name: &str) -> Self {
        let mut guest = Self::connect(relay, room, name).await;
        guest.enter(Position::default()).await;
        guest
    }

    /// Joins and says that it can judge.
    pub async fn join_fit(relay: &Relay, room: &str, name: &str) -> Self {
        let mut guest = Self::join(relay, room, name).await;
        guest.say_fit().await;
        guest
    }

    /// Joins, and waits until it judges.
    pub async fn judge(relay: &Relay, room: &str, name: &str) -> Self {
        let mut guest = Self::join_fit(relay, room, name).await;
        guest.until(|it| it.judging == it.connection && it.connection > 0).await;
        guest
    }

    /// Connects and says hello, but does not enter.
    pub async fn connect(relay: &Relay, room: &str, name: &str) -> Self {
        let hello = hello(name, None);
        Self::connect_with(relay, room, &hello).await
    }

    /// Connects and says hello with a token.
    pub async fn connect_token(relay: &Relay, room: &str, name: &str, token: &str) -> Self {
        let hello = hello(name, Some(token));
        Self::connect_with(relay, room, &hello).await
    }

    /// Connects with this first message.
    pub async fn connect_with(relay: &Relay, room: &str, hello: &str) -> Self {
        Self::try_connect_with(relay, room, hello).await.expect("a socket")
    }

    async fn try_connect_with(relay: &Relay, room: &str, hello: &str) -> Option<Self> {
        let mut socket = relay.try_join(&format!("room={room}"), None).await.ok()?;
        socket.send(Message::text(hello)).await.ok()?;
        Some(Self {
            socket,
            id: 0,
            connection: 0,
            anew: false,
            may_write: false,
            end: Position::default(),
            entries: BTreeMap::new(),
            tail: Vec::new(),
            judge: (0, None),
            judging: 0,
            chunks: 0,
            snapshot: Vec::new(),
            unread: VecDeque::new(),
            flow: Flow::new(Side::Guest, usize::MAX),
            frames: VecDeque::new(),
        })
    }

    /// Connects again and again to the relay that `choose` says, until it is up to date there, as a client
    /// does. It has everything that it has now.
    pub async fn come_back(
        self,
        choose: impl FnMut() -> Arc<Relay>,
        room: &str,
        name: &str,
    ) -> Self {
        let Self { end, entries, .. } = self;
        Self::keep_connecting(choose, room, name, end, entries).await
    }

    /// Joins, and connects again for as long as a recovering relay closes the connection.
    pub async fn join_after_fault(relay: &Arc<Relay>, room: &str, name: &str) -> Self {
        Self::keep_connecting(|| relay.clone(), room, name, Position::default(), BTreeMap::new())
            .await
    }

    async fn keep_connecting(
        mut choose: impl FnMut() -> Arc<Relay>,
        room: &str,
        name: &str,
        end: Position,
        entries: BTreeMap<u64, String>,
    ) -> Self {
        let hello = hello(name, None);
        let too_late = Instant::now() + Duration::from_secs(60);
        loop {
            assert!(Instant::now() < too_late, "{name} cannot enter room {room}");
            let relay = choose();
            let new = Self::try_connect_with(&relay, room, &hello);
            if let Ok(Some(mut guest)) = tokio::time::timeout(Duration::from_secs(2), new).await {
                guest.entries = entries.clone();
                guest.end = end;
                guest.say(ToRelay::Enter { from: end }).await;
                let entered = tokio::time::timeout(Duration::from_secs(5), async {
                    loop {
                        match guest.next().await {
                            Heard::Closed(..) => return false,
                            Heard::Relay(FromRelay::Judge { .. }) => return true,
                            _ => {}
                        }
                    }
                });
                if entered.await == Ok(true) {
                    return guest;
                }
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Connects again, with everything that it has.
    pub async fn reconnect(self, relay: &Relay, room: &str, name: &str) -> Self {
        let Self { end, entries, .. } = self;
        let mut guest = Self::connect(relay, room, name).await;
        guest.entries = entries;
        guest.enter(end).await;
        guest
    }

    /// Enters with everything up to here, and waits until it is up to date.
    pub async fn enter(&mut self, from: Position) {
        self.say(ToRelay::Enter { from }).await;
        self.end = from;
        self.hear(|heard| matches!(heard, Heard::Relay(FromRelay::Judge { .. }))).await;
    }

    pub async fn say_fit(&mut self) {
        self.say_fit_with(1).await;
    }

    /// Says that it can judge, with this version of the application.
    pub async fn say_fit_with(&mut self, version: u32) {
        let fitness = Fitness { sound: true, version, visible: true };
        self.say(ToRelay::Keeper(ToKeeper::Fitness(Some(fitness)))).await;
    }

    /// Sends a message to the relay.
    pub async fn say(&mut self, message: ToRelay) {
        self.send(0, 0, &message).await;
    }

    /// Sends a message in a frame with these addresses.
    pub async fn send(&mut self, from: GuestId, to: GuestId, message: &impl Serialize) {
        let mut writer = FrameWriter::new(Header { cluster: 1, set: 2, from, to, version: 3 });
        writer.push(message);
        for frame in writer.finish() {
            // Fails if the relay has closed the connection, which is seen when reading.
            let _ = self.socket.send(Message::binary(frame)).await;
        }
    }

    /// Proposes entries behind everything that it has proposed before.
    pub async fn propose(&mut self, texts: &[&str]) {
        let prev = Position::new(self.end.index + self.tail.len() as u64, self.end.epoch);
        let entries = texts.iter().map(|text| Blob::from(*text)).collect();
        self.tail.extend(texts.iter().map(ToString::to_string));
        self.say(ToRelay::Keeper(ToKeeper::Propose { prev, entries })).await;
    }

    /// Proposes entries and waits until they are durable.
    pub async fn append(&mut self, texts: &[&str]) {
        self.propose(texts).await;
        self.until(|guest| guest.tail.is_empty()).await;
    }

    /// Sends a snapshot of everything that it has, in chunks of so many bytes.
    pub async fn send_snapshot(&mut self, size: usize) {
        let bytes = postcard::to_vec(&self.entries).expect("it can be encoded");
        let chunks: Vec<&[u8]> = bytes.chunks(size).collect();
        let (at, count) = (self.end, chunks.len() as u32);
        for (number, data) in chunks.into_iter().enumerate() {
            let data = Blob::from(data.to_vec());
            self.say(ToRelay::Chunk(Chunk { at, number: number as u32, count, data })).await;
            self.hear(|heard| *heard == Heard::Relay(FromRelay::ChunkStored)).await;
        }
    }

    /// All entries, in order.
    pub fn texts(&self) -> Vec<&str> {
        self.entries.values().map(String::as_str).collect()
    }

    /// Listens until this is so.
    pub async fn until(&mut self, is_so: impl Fn(&Self) -> bool) {
        while !is_so(self) {
            let heard = self.next().await;
            assert!(!matches!(heard, Heard::Closed(..)), "{heard:?}");
        }
    }

    /// Listens until it hears this.
    pub async fn hear(&mut self, is_it: impl Fn(&Heard) -> bool) -> Heard {
        loop {
            let heard = self.next().await;
            if is_it(&heard) {
                return heard;
            }
            assert!(!matches!(heard, Heard::Closed(..)), "{heard:?}");
        }
    }

    /// Listens until the relay closes the connection; returns the code and the reason.
    pub async fn closed(&mut self) -> (u16, String) {
        loop {
            if let Heard::Closed(code, reason) = self.next().await {
                return (code, reason);
            }
        }
    }

    /// The next thing that it hears.
    pub async fn next(&mut self) -> Heard {
        let too_late = Instant::now() + Duration::from_secs(30);
        loop {
            if let Some(message) = self.unread.pop_front() {
                let Frame::Relay(message) = message else { panic!("the relay says only this") };
                self.handle(&message).await;
                return Heard::Relay(message);
            }
            let Some(frame) = self.frames.pop_front() else {
                let message = tokio::time::timeout_at(too_late, self.socket.next()).await;
                match message.expect("the relay says something") {
                    Some(Ok(Message::Binary(bytes))) => self.receive(&bytes).await,
                    Some(Ok(Message::Text(_) | Message::Ping(_) | Message::Pong(_))) => {}
                    end => {
                        let (code, reason) = close_reason(end);
                        return Heard::Closed(code, reason);
                    }
                }
                continue;
            };
            let (header, messages) = wire::open(frame.as_slice(), usize::MAX).expect("a frame");
            if header.from != 0 {
                return Heard::Guest { from: header.from, text: read(frame.as_slice()) };
            }
            self.unread = wire::decode(messages).expect("messages").into();
        }
    }

    async fn receive(&mut self, message: &[u8]) {
        self.frames.extend(self.flow.receive(0, message).expect("a frame or a segment"));
        if self.flow.is_ack_due() {
            let ack = self.flow.poll(0, &mut |_| None).expect("an acknowledgement");
            // Fails if the relay has closed the connection, which is seen when reading.
            let _ = self.socket.send(Message::binary(ack.as_slice().to_vec())).await;
        }
    }

    async fn handle(&mut self, message: &FromRelay) {
        match message {
            FromRelay::Welcome { guest, connection, may_write, anew } => {
                (self.id, self.connection) = (*guest, *connection);
                (self.may_write, self.anew) = (*may_write, *anew);
                if *anew {
                    self.end = Position::default();
                }
            }
            FromRelay::Chunk(chunk) => {
                self.chunks += 1;
                if chunk.number == 0 {
                    self.snapshot.clear();
                }
                self.snapshot.extend_from_slice(chunk.data.as_slice());
                if chunk.number + 1 == chunk.count {
                    self.entries = postcard::from_bytes(&self.snapshot).expect("a snapshot");
                    self.end = chunk.at;
                }
            }
            FromRelay::Records(records) => records.iter().for_each(|record| self.apply(record)),
            FromRelay::Durable(end) => {
                assert_eq!((end.epoch, self.judging), (self.end.epoch, self.connection));
                let count = (end.index - self.end.index) as usize;
                for (index, text) in (self.end.index + 1..).zip(self.tail.drain(..count)) {
                    self.entries.insert(index, text);
                }
                self.end = *end;
            }
            FromRelay::Judge { epoch, judge } => {
                assert_eq!(*epoch, self.end.epoch, "it has every record up to now");
                self.judge = (*epoch, *judge);
            }
            FromRelay::Keeper(ToGuest::Ping) => self.say(ToRelay::Keeper(ToKeeper::Pong)).await,
            FromRelay::Present(_)
            | FromRelay::Keeper(_)
            | FromRelay::ChunkStored
            | FromRelay::Guest { .. }
            | FromRelay::Left { .. } => {}
        }
    }

    fn apply(&mut self, stored: &Stored) {
        let first = stored.end.index + 1 - stored.record.indexes();
        assert!(first <= self.end.index + 1, "nothing is missing");
        match &stored.record.content {
            Content::Begin { judge, connection } if stored.end.index > self.end.index => {
                self.tail.clear();
                self.judge = (stored.record.epoch, Some(*judge));
                self.judging = *connection;
            }
            Content::Begin { .. } => {}
            Content::Entries(entries) => {
                for (index, entry) in (first..).zip(entries) {
                    let text = String::from_utf8_lossy(entry.as_slice()).into_owned();
                    let before = self.entries.insert(index, text.clone());
                    assert!(before.is_none_or(|before| before == text), "no entry changes");
                }
            }
        }
        if stored.end.index > self.end.index {
            self.end = stored.end;
        }
    }
}

/// The message of a frame that has one.
fn read<M: DeserializeOwned>(bytes: &[u8]) -> M {
    let (_, mut messages) = wire::read_within(bytes, usize::MAX).expect("a frame");
    messages.pop().expect("a message")
}
