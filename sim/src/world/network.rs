//! The network: it delivers, loses, repeats, delays, reorders and corrupts messages.

use super::*;
use crate::pipe::Pipe;
use crate::watch::words;

/// What a frame adds to its messages, in bytes.
const FRAME_OVERHEAD: usize = 50;
/// The buffer of the WebSocket channel, in bytes.
const MAX_BUFFERED: u64 = 8 << 20;

/// A process's connection to the server through which all messages pass.
#[derive(Debug)]
pub(super) struct Link {
    pub(super) up: Pipe,
    down: Pipe,
    /// A pipe that holds this many bytes drops further messages.
    buffer: u64,
}

impl Link {
    /// A buffer that is smaller than the product's is a fault, and ends with the others.
    pub(super) fn heal(&mut self) {
        self.buffer = MAX_BUFFERED;
    }
}

/// When a message has passed the pipe; `None` if the buffer is full.
fn pass(pipe: &mut Pipe, buffer: u64, now: Micros, message: &Message) -> Option<Micros> {
    let size = postcard::serialized_size(message);
    let size = size.expect("a node's message can be encoded");
    (pipe.backlog(now) < buffer).then(|| pipe.send(now, size + FRAME_OVERHEAD))
}

impl World {
    /// The slowest link carries one and a half of Raft's smallest windows to every process within an
    /// election timeout. A much slower one needs a longer timeout.
    pub(super) fn draw_link(&mut self, processes: usize) -> Link {
        let window = self.conditions.max_message_bytes.clamp(4_000, 32 << 10);
        let slowest = (processes * window) as u64 * 1_500 / self.conditions.election.0;
        // In every second run of transfers, links are fast enough for the windows to open.
        let slowest =
            if self.plan.seed % 8 == 4 { slowest << (self.plan.seed / 8 % 6) } else { slowest };
        let up = self.rng.random_range(slowest..3 * slowest);
        let down = self.rng.random_range(slowest..8 * slowest);
        let drops = self.conditions.faults.has(Fault::Loss);
        let buffer = if drops { self.rng.random_range(up / 200..up / 5) } else { MAX_BUFFERED };
        Link { up: Pipe::new(up), down: Pipe::new(down), buffer }
    }

    /// A message enters its sender's uplink.
    fn transmit(&mut self, in_flight: InFlight) {
        let InFlight { from, to, .. } = in_flight;
        let Some(Link { up, buffer, .. }) = self.links.get_mut(from) else {
            let at = self.arrival(from, to, self.now);
            return self.schedule(at, Event::Deliver(in_flight));
        };
        let Some(left) = pass(up, *buffer, self.now, &in_flight.message) else {
            return self.overflow(&in_flight);
        };
        let at = self.arrival(from, to, left);
        self.schedule(at, Event::Download(in_flight));
    }

    /// A message enters its receiver's downlink.
    pub(super) fn download(&mut self, in_flight: InFlight) {
        let Link { down, buffer, .. } = &mut self.links[in_flight.to];
        match pass(down, *buffer, self.now, &in_flight.message) {
            Some(at) => self.schedule(at, Event::Deliver(in_flight)),
            None => self.overflow(&in_flight),
        }
    }

    fn overflow(&mut self, InFlight { from, to, message, .. }: &InFlight) {
        self.stats.overflows += 1;
        note!(self, "{} ─✗ {} buffer full: {}", name(*from), name(*to), Line(message));
    }

    pub(super) fn post(&mut self, from: usize, to: usize, header: Header, message: Message) {
        if self.cut[from] & (1 << to) != 0 {
            note!(self, "{} ─╳ {} {}", name(from), name(to), Line(&message));
            return;
        }
        if self.healed.is_none() {
            if self.chance(self.conditions.loss) {
                note!(self, "{} ─✗ {} lost: {}", name(from), name(to), Line(&message));
                return;
            }
            if self.chance(self.conditions.corruption) {
                return self.corrupt(from, to, header, &message);
            }
            if self.chance(self.conditions.duplication) {
                let again = InFlight { from, to, sent: self.now, header, message: message.clone() };
                self.transmit(again);
            }
        }
        self.transmit(InFlight { from, to, sent: self.now, header, message });
    }

    pub(super) fn chance(&mut self, per_mille: u32) -> bool {
        per_mille > 0 && self.rng.random_range(0..1000) < per_mille
    }

    fn arrival(&mut self, from: usize, to: usize, left: Micros) -> Micros {
        let (min, max) = self.conditions.latency;
        let slow = self.processes[from].slow + self.processes[to].slow;
        let mut at = left + slow + self.rng.random_range(min..=max);
        let mut overtakes = false;
        if self.healed.is_none() {
            if self.chance(self.conditions.delay.0) {
                at += self.rng.random_range(0..self.conditions.delay.1);
                overtakes = true;
            }
            overtakes |= self.chance(self.conditions.reordering);
        }
        if overtakes {
            return at;
        }
        let last = &mut self.arrivals[from][to];
        *last = (*last).max(at);
        *last
    }

    /// Flips some bits of the message's frame and may cut off its end. The codec must refuse the
    /// result.
    pub(super) fn corrupt(&mut self, from: usize, to: usize, header: Header, message: &Message) {
        let mut writer = FrameWriter::new(header);
        writer.push(message);
        for sent in writer.finish() {
            let mut frame = sent.clone();
            for _ in 0..self.rng.random_range(1..4) {
                let bit = self.rng.random_range(0..frame.len() * 8);
                frame[bit / 8] ^= 1 << (bit % 8);
            }
            if self.rng.random_ratio(1, 4) {
                frame.truncate(self.rng.random_range(0..frame.len()));
            }
            // The same bit may have been flipped twice.
            let read = wire::read::<Message>(&frame);
            assert!(read.is_err() || frame == sent, "a corrupted frame was read as {read:?}");
        }
        note!(self, "{} ─✗ {} corrupted: {}", name(from), name(to), Line(message));
    }

    pub(super) fn deliver(&mut self, in_flight: InFlight) -> Check {
        let InFlight { from, to, header, message, .. } = in_flight;
        let p = &mut self.processes[to];
        let own =
            p.membership.as_ref().map_or(p.formation.me().nonce, |membership| membership.nonce);
        if !p.up || header.to != 0 && header.to != own {
            return Ok(());
        }
        note!(self, "{} → {} {}", name(from), name(to), Line(&message));
        self.tell(to, |world| {
            format!("← {}: {}", world.label(from), words::message(&message, &Self::named).1)
        });
        let now = self.local(to);
        let p = &mut self.processes[to];
        match message {
            Message::Elastic(_) | Message::Relay(_) | Message::Presence(_) => Ok(()),
            Message::Formation(_) if joiner(own).is_some() => Ok(()),
            Message::Formation(message) => {
                let output = match p.node.raft().filter(|_| self.assigns_seats) {
                    Some(raft) => p.formation.handle_as_member(now, message, raft, true),
                    None => p.formation.handle_message(now, message),
                };
                self.take_forming(to, output)?;
                self.look_after_members(to)
            }
            Message::Node(packet) => {
                let Some(membership) = &p.membership else { return Ok(()) };
                if membership.hash != header.set {
                    let output = p.formation.handle_other_set(header.from);
                    return self.take_forming(to, output);
                }
                let set = &self.sets[&header.set];
                let number = joiner(header.from).or_else(|| set.number(header.from));
                let number = number.unwrap_or(header.from);
                let to_adopt = term_to_adopt(&packet);
                let start = self.processes[to].start;
                if self.versions[from] > self.versions[to] {
                    self.processes[to].formation.note_newer_version(number);
                }
                self.inspect(to, number, &packet)?;
                if !self.is_current(to, start) {
                    return Ok(());
                }
                let settled = self.settled_term(to, number, &packet);
                self.feed(
                    to,
                    node::Input::Receive { from: number, version: header.version, packet },
                )?;
                let raft = self.processes[to].node.raft().filter(|_| self.is_current(to, start));
                match raft {
                    Some(raft) if settled.is_some_and(|term| raft.term() > term) => {
                        Err(format!("{} has a leader, but n{number} raises its term", name(to)))
                    }
                    Some(raft) if raft.term() < to_adopt => {
                        Err(format!("{} received term {to_adopt} but did not adopt it", name(to)))
                    }
                    _ => Ok(()),
                }
            }
        }
    }
}

impl World {
    /// Shows a packet to the formation before the node gets it, as a host does. No disk here is
    /// restored from a copy, so every report of that is false.
    fn inspect(&mut self, process: usize, from: u64, packet: &Packet) -> Check {
        let p = &mut self.processes[process];
        let (Some(raft), Packet::Raft(message)) = (p.node.raft(), packet) else { return Ok(()) };
        if raft.contradicts_committed(0, message) {
            return Err(format!(
                "n{from} leads without an entry that {} has committed",
                name(process)
            ));
        }
        if !self.assigns_seats {
            return Ok(());
        }
        let output = p.formation.handle_raft_message(from, &message.body, raft);
        self.take_forming(process, output)
    }

    /// The term of a node that has just heard from its leader and is asked for a vote by a removed
    /// node. It must stay in this term (dissertation §4.2.3).
    fn settled_term(&self, process: usize, from: u64, packet: &Packet) -> Option<u64> {
        let p = &self.processes[process];
        let out = self.clusters[p.membership.as_ref()?.cluster].1.is_out(from);
        let Packet::Raft(raft::Message { body: raft::Body::Vote { transfer: false, .. }, .. }) =
            packet
        else {
            return None;
        };
        let raft = p.node.raft().filter(|raft| out && raft.is_sticky_at(self.local(process)))?;
        Some(raft.term())
    }
}

/// The term that the receiver of a message must adopt if its own is older (paper §5.1), or 0.
/// PreVote requests and granted PreVotes are about a term that does not exist yet. A vote request
/// may be ignored by a node that hears from its leader.
fn term_to_adopt(packet: &Packet) -> u64 {
    let Packet::Raft(message) = packet else { return 0 };
    match message.body {
        raft::Body::PreVote { .. }
        | raft::Body::PreVoteReply { granted: true }
        | raft::Body::Vote { .. } => 0,
        _ => message.term,
    }
}
