//! Golden scripts of the room service, in `tests/golden/room`. Relay 1 owns the room, and relay 2 has
//! a branch of it. A connection's first letter is its guest: `a` and `a2` are the same guest.
//!
//! Each command runs until nothing is pending, and prints what every connection and relay received.
//! Messages between relays show a hash of their bytes, which must not change between releases.

mod relays;

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::{Debug, Write as _};

use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::presence::EVERYONE;
use conflux::room::service::Visitor;
use conflux::room::{Chunk, Content, Fitness, FromRelay, Position, Stored, ToKeeper, ToRelay};
use conflux::{presence, store, wire};

use self::relays::Relays;
use crate::common::golden::run_scripts;

#[derive(goldenscript::Command)]
enum Command {
    /// Opens a connection. `role` is `judge` (default), `write`, `read` or `http`.
    Connect {
        name: String,
        #[arg(key)]
        relay: Option<u64>,
        #[arg(key)]
        role: Option<String>,
        #[arg(key)]
        order: Option<usize>,
    },
    /// The guest enters with the log up to this index.
    Enter(String, u64),
    /// The guest offers to judge with this app version.
    Offer(String, u32),
    /// The guest proposes an entry after this index.
    Propose(String, u64, String),
    Confirm(String),
    /// The guest uploads part of a snapshot: index, chunk number and chunk count.
    Chunk(String, u64, u32, u32),
    /// The guest sends a frame to another guest, or to `all`.
    Send(String, String),
    /// The same with real messages: a list of `presence` and `perform`.
    Frame(String, String, String),
    Expire(String),
    Disconnect(String),
    /// The guest stops reading, which stalls its replay.
    Pause(String),
    Resume(String),
    /// Time passes, in ms.
    Tick(u64),
    /// This relay loses contact with the other one.
    Lose(u64),
    /// Both relays restart with the same log.
    Restart,
    /// A third relay appends to the log.
    Intrude,
}

/// Something that left the service.
enum Seen {
    Frame(u64, Vec<u8>),
    Closed(u64, u16),
    Bus(u64, String),
}

impl Seen {
    fn bus(to: u64, message: &(impl Debug + serde::Serialize)) -> Self {
        let name: String =
            format!("{message:?}").chars().take_while(|c| c.is_alphabetic()).collect();
        let hash = wire::hash64(&[&postcard::to_vec(message).expect("bytes")]);
        Self::Bus(to, format!("{name} #{:08x}", hash as u32))
    }
}

#[derive(Default)]
struct Runner {
    relays: Relays,
    sockets: BTreeMap<String, u64>,
    /// The epoch of every index that a guest has seen.
    epochs: BTreeMap<u64, u64>,
}

fn guest(name: &str) -> u64 {
    if name == "all" { EVERYONE } else { name.as_bytes()[0].into() }
}

fn letter(guest: u64) -> char {
    guest as u8 as char
}

fn frame_of(kinds: &str) -> Vec<u8> {
    let presence =
        presence::Message { id: String::new(), count: 1, asks: false, value: "1".into() };
    let requests = vec![store::Request { method: Some("add".into()), args: "[]".into() }];
    let session = store::SessionRef { id: 1, nonce: 1 };
    let body = store::Body::Perform { session, ack: 1, first: 1, requests };
    let perform = Message::Node(Packet::Store(store::Message { term: 1, body }));
    let presence = Message::Presence(presence);
    let mut writer =
        wire::FrameWriter::new(wire::Header { cluster: 0, set: 0, from: 0, to: 0, version: 1 });
    kinds.split(' ').for_each(|it| writer.push(if it == "perform" { &perform } else { &presence }));
    writer.finish().remove(0)
}

impl Runner {
    fn position(&self, index: u64) -> Position {
        Position::new(index, self.epochs.range(..=index).next_back().map_or(0, |(_, it)| *it))
    }

    fn request(&mut self, name: &str, message: ToRelay) {
        self.relays.request(self.sockets[name], message);
    }

    fn record(&mut self, Stored { end, record }: Stored) -> String {
        self.epochs.insert(end.index, end.epoch);
        match record.content {
            Content::Begin { judge, .. } => format!("{}={} judges", end.index, letter(judge)),
            Content::Entries(entries) => format!("{}={entries:?}", end.index),
        }
    }

    fn frame(&mut self, frame: &[u8]) -> String {
        let Ok((_, mut messages)) = wire::read(frame) else {
            return String::from_utf8_lossy(frame).into();
        };
        let Message::Relay(message) = messages.remove(0) else {
            return format!("{} messages", messages.len() + 1);
        };
        match message {
            FromRelay::Welcome { may_write, anew, .. } => {
                format!("Welcome write={may_write} reset={anew}")
            }
            FromRelay::Guest { name, claims, .. } => format!("Guest {name:?} {claims:?}"),
            FromRelay::Judge { judge, .. } => format!("Judge {}", judge.map_or('-', letter)),
            FromRelay::Durable(at) => format!("Durable {}", at.index),
            FromRelay::Left { guest } => format!("Left {}", letter(guest)),
            FromRelay::Chunk(it) => {
                format!("Chunk {} of {} at {}", it.number, it.count, it.at.index)
            }
            FromRelay::Records(records) => {
                let records: Vec<_> = records.into_iter().map(|it| self.record(it)).collect();
                format!("Records {}", records.join(", "))
            }
            FromRelay::Present(mut guests) => {
                guests.sort_unstable();
                format!("Present {}", guests.into_iter().map(letter).collect::<String>())
            }
            other => format!("{other:?}"),
        }
    }

    fn connect(&mut self, name: &str, relay: u64, role: &str, order: Option<usize>) {
        let number = self.sockets.len() + 1;
        let connection = number as u64 + if role == "http" { 0 } else { 1 << 48 };
        self.sockets.insert(name.into(), connection);
        let (may_write, may_judge) = (role != "read", role == "judge");
        let (guest, name, claims) = (guest(name), name.into(), role.into());
        let visitor = Visitor { guest, connection, may_write, may_judge, name, claims };
        self.relays.connect(relay, visitor, order.unwrap_or(number));
    }

    fn output(&mut self) -> String {
        let names: BTreeMap<_, _> =
            self.sockets.iter().map(|(name, id)| (*id, name.clone())).collect();
        let mut received = BTreeMap::<String, Vec<String>>::new();
        for seen in self.relays.settle() {
            let (receiver, text) = match seen {
                Seen::Frame(socket, frame) => (names[&socket].clone(), self.frame(&frame)),
                Seen::Closed(socket, code) => (names[&socket].clone(), format!("closed {code}")),
                Seen::Bus(relay, text) => (format!("relay {relay}"), text),
            };
            received.entry(receiver).or_default().push(text);
        }
        let mut output = String::new();
        for (receiver, texts) in received {
            writeln!(output, "{receiver} ← {}", texts.join("; ")).expect("a string");
        }
        output
    }
}

impl goldenscript::Runner for Runner {
    type Command = Command;

    fn run(
        &mut self,
        command: &Command,
        _: &goldenscript::Context,
    ) -> Result<String, Box<dyn Error>> {
        match command {
            Command::Connect { name, relay, role, order } => {
                self.connect(name, relay.unwrap_or(1), role.as_deref().unwrap_or("judge"), *order);
            }
            Command::Enter(name, index) => {
                self.request(name, ToRelay::Enter { from: self.position(*index) });
            }
            Command::Offer(name, version) => {
                let fitness = Fitness { sound: true, version: *version, visible: true };
                self.request(name, ToRelay::Keeper(ToKeeper::Fitness(Some(fitness))));
            }
            Command::Propose(name, index, entry) => {
                let (prev, entries) = (self.position(*index), vec![entry.as_str().into()]);
                self.request(name, ToRelay::Keeper(ToKeeper::Propose { prev, entries }));
            }
            Command::Confirm(name) => {
                self.request(name, ToRelay::Keeper(ToKeeper::Confirm { number: 1 }));
            }
            &Command::Chunk(ref name, index, number, count) => {
                let chunk = Chunk { at: self.position(index), number, count, data: "state".into() };
                self.request(name, ToRelay::Chunk(chunk));
            }
            Command::Send(name, to) => {
                self.relays.forward(
                    self.sockets[name],
                    guest(to),
                    format!("frame from {name}").into(),
                );
            }
            Command::Frame(name, to, kinds) => {
                self.relays.forward(self.sockets[name], guest(to), frame_of(kinds))
            }
            Command::Expire(name) => self.relays.expire(self.sockets[name]),
            Command::Disconnect(name) => self.relays.disconnect(self.sockets[name]),
            Command::Pause(name) => self.relays.pause(self.sockets[name], true),
            Command::Resume(name) => self.relays.pause(self.sockets[name], false),
            Command::Tick(ms) => self.relays.tick(*ms),
            Command::Lose(relay) => self.relays.lose(*relay),
            Command::Restart => self.relays.restart(),
            Command::Intrude => self.relays.intrude(),
        }
        Ok(self.output())
    }
}

#[test]
fn golden_room_scripts() {
    run_scripts("../golden/room", 13, Runner::default);
}
