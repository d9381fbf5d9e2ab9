//! One guest of a room. The test plays the relay and the other guests.

use std::rc::Rc;

use super::node_rig::{Counter, State, encode};
use conflux::client::{Client, Outcome, Perform, Settled};
use conflux::node::{Durability, Input, Node, Packet};
use conflux::raft::{Blob, Saved, Time};
use conflux::room::{
    Content, Epoch, FromRelay, Position, Record, Stored, ToGuest, ToKeeper, ToRelay,
};
use conflux::store::{self, Command, Performer};

/// The guest's id.
pub const ME: u64 = 7;
/// The number of its connection.
pub const MINE: u64 = 70;

/// A guest with its machine, and what it says.
pub struct Guest {
    pub node: Node<State>,
    pub client: Client,
    pub machine: Counter,
    pub now: Time,
    /// The end of the log that the relay has sent.
    pub end: Position,
    pub requests: Vec<ToRelay>,
    pub sent: Vec<(u64, Packet)>,
    pub settled: Vec<Settled>,
}

impl Guest {
    /// A guest that runs this version of the application and has just been welcomed.
    pub fn new(version: u32) -> Self {
        Self::of_user(version, 2)
    }

    /// The same, with a seed of its own for the client.
    pub fn of_user(version: u32, seed: u64) -> Self {
        let config = store::Config { version, compact_bytes: 100, ..store::Config::default() };
        Self::with(config, seed)
    }

    pub fn with(config: store::Config, seed: u64) -> Self {
        let mut guest = Self {
            node: Node::new(config, Rc::new(0), Durability::Volatile, 1),
            client: Client::new(config, seed),
            machine: Counter::default(),
            now: 0,
            end: Position::default(),
            requests: Vec::new(),
            sent: Vec::new(),
            settled: Vec::new(),
        };
        guest.handle(Input::Join { id: ME, saved: Saved::default() });
        guest.connect();
        guest
    }

    pub fn connect(&mut self) {
        self.handle(Input::Connected(true));
        self.hear(FromRelay::Welcome { guest: ME, connection: MINE, may_write: true, anew: false });
    }

    pub fn handle(&mut self, input: Input<State>) {
        let mut next = Some(input);
        while let Some(input) = next.take() {
            let output = self.node.handle(self.now, input, Some(&mut self.client));
            self.requests.extend(output.requests);
            self.sent.extend(output.send);
            self.settled.extend(self.client.take_settled());
            next = output.call.map(|call| Input::Returned(call.run(&mut self.machine)));
        }
    }

    pub fn hear(&mut self, message: FromRelay) {
        self.handle(Input::Relay(message));
    }

    pub fn record(&mut self, epoch: Epoch, content: Content) {
        let record = Record { id: 1, epoch, content };
        self.end = record.end_behind(self.end);
        self.hear(FromRelay::Records(vec![Stored { end: self.end, record }]));
    }

    /// An epoch begins in which this guest judges, or guest 9.
    pub fn begin(&mut self, epoch: Epoch, me: bool) {
        let (judge, connection) = if me { (ME, MINE) } else { (9, 90) };
        self.record(epoch, Content::Begin { judge, connection });
        self.hear(FromRelay::Judge { epoch, judge: Some(judge) });
    }

    /// Guest 9 judges, and opens this guest's session at index 3.
    pub fn open_session(&mut self) {
        self.begin(1, false);
        let [found, _] = founded();
        self.append([found]);
        self.perform(1);
        let opens = |(_, packet): &(u64, Packet)| match packet {
            Packet::Store(store::Message { body: store::Body::Open { nonce }, .. }) => Some(*nonce),
            _ => None,
        };
        let nonce = self.sent.iter().find_map(opens).expect("it asks for a session");
        let by = Performer { id: ME, name: Blob::default() };
        self.append([encode(&Command::Open { nonce, by })]);
    }

    pub fn perform(&mut self, ticket: u64) {
        let (method, args) = ("add".into(), "x".into());
        self.client
            .perform(self.now, Perform { ticket, method, args, timeout: None, optimistic: false });
        self.handle(Input::Tick);
    }

    pub fn read(&mut self, ticket: u64) {
        self.client.read(ticket);
        self.handle(Input::Tick);
    }

    /// How many messages with performs it has sent.
    pub fn performs(&self) -> usize {
        let is_perform = |(_, packet): &&(u64, Packet)| match packet {
            Packet::Store(store::Message {
                body: store::Body::Perform { requests, .. }, ..
            }) => !requests.is_empty(),
            _ => false,
        };
        self.sent.iter().filter(is_perform).count()
    }

    /// Storage keeps everything that waits, and has this then.
    pub fn keep_all(&mut self) -> Vec<u8> {
        let mut stored = Vec::new();
        while let Some(record) = self.client.take_record() {
            stored.extend(record.bytes);
            self.client.kept(record.journal, record.number);
            self.handle(Input::Tick);
        }
        stored
    }

    /// The relay says that the log ends where the guest knows it.
    pub fn confirm_all(&mut self) {
        for request in std::mem::take(&mut self.requests) {
            if let ToRelay::Keeper(ToKeeper::Confirm { number }) = request {
                self.hear(FromRelay::Keeper(ToGuest::Confirmed { number, end: self.end }));
            }
        }
    }

    /// How the performs and reads ended so far: their numbers and the codes of failures.
    pub fn outcomes(&self) -> Vec<(u64, String)> {
        let code = |it: &Settled| match &it.outcome {
            Outcome::Failed(failure) => failure.code.clone(),
            _ => "settled".into(),
        };
        self.settled.iter().map(|it| (it.ticket, code(it))).collect()
    }

    /// The judge has appended these commands.
    pub fn append(&mut self, commands: impl IntoIterator<Item = Vec<u8>>) {
        let entries = commands.into_iter().map(Blob::from).collect();
        self.record(self.end.epoch, Content::Entries(entries));
    }
}

/// The commands with which a room begins: its first state, and a session at index 3.
pub fn founded() -> [Vec<u8>; 2] {
    let state = 0u64.to_le_bytes().to_vec().into();
    let open = Command::Open { nonce: 5, by: Performer::default() };
    [encode(&Command::Found { version: 1, state }), encode(&open)]
}
