//! The guests of a room that are connected to this relay. The room's owner may be another relay.

use std::collections::BTreeMap;
use std::mem;

use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::close::CloseReason;
use super::frames::{Frames, Received, count_broadcasts, is_presence};
use super::life::Life;
use super::messages::{ToBranch, ToRoom};
use super::replay::{Replay, Stage};
use super::types::{Config, Effect, SocketId, StopReason};
use super::visitor::{Visitor, connection_id};
use crate::presence::EVERYONE;
use crate::raft::Blob;
use crate::room::protocol::{ConnectionId, Epoch, FromRelay, Index, ToKeeper, ToRelay};

/// How many messages for the keeper may wait until their guest is up to date.
const MAX_EARLY: usize = 1_000;

#[derive(Debug)]
struct Guest {
    visitor: Visitor,
    socket: SocketId,
    /// Higher for a socket that was requested later.
    order: usize,
    phase: Phase,
    /// It has broadcast its presence.
    is_present: bool,
}

#[derive(Debug)]
enum Phase {
    /// It has sent nothing yet.
    Arrived,
    /// It is catching up. A replay would continue at `resume`; `early` waits for the keeper.
    Entering { resume: Stage, early: Vec<ToKeeper> },
    /// It receives every new record.
    Following,
    /// Its token has expired, so its messages are ignored.
    Expired,
}

#[derive(Debug)]
pub(super) struct Branch {
    frames: Frames,
    replay_bytes: usize,
    life: Life,
    rng: Xoshiro256PlusPlus,
    guests: BTreeMap<ConnectionId, Guest>,
    /// The current connection of each socket on which a guest has entered again.
    renumbered: BTreeMap<SocketId, ConnectionId>,
    /// The keeper knows the log up to this index.
    known: Index,
    pub(super) to_owner: Vec<ToRoom>,
    pub(super) effects: Vec<Effect>,
}

impl Branch {
    pub(super) fn new(frames: Frames, config: Config, seed: u64) -> Self {
        Self {
            frames,
            replay_bytes: config.replay_bytes,
            life: config.life,
            rng: Xoshiro256PlusPlus::seed_from_u64(seed),
            guests: BTreeMap::new(),
            renumbered: BTreeMap::new(),
            known: 0,
            to_owner: Vec::new(),
            effects: Vec::new(),
        }
    }

    /// The guest with the highest connection id.
    pub(super) fn last_visitor(&self) -> Option<&Visitor> {
        self.guests.values().next_back().map(|guest| &guest.visitor)
    }

    /// A guest has connected. If it is connected already, the newer socket stays.
    pub(super) fn handle_connect(&mut self, visitor: Visitor, order: usize) {
        let socket = visitor.connection;
        if let Some(reason) = self.life.refusal(0) {
            return self.effects.push(Effect::Close(socket, reason));
        }
        if let Some(other) = self.guests.values().find(|it| it.visitor.guest == visitor.guest) {
            if other.order > order {
                return self.effects.push(Effect::Close(socket, CloseReason::Renewed));
            }
            self.effects.push(Effect::Close(other.socket, CloseReason::Renewed));
            self.handle_disconnect(other.socket);
        }
        self.to_owner.push(ToRoom::Arrived(visitor.clone()));
        let guest = Guest { visitor, socket, order, phase: Phase::Arrived, is_present: false };
        self.guests.insert(socket, guest);
    }

    /// Turns a guest away if this epoch belongs to a room that was deleted.
    pub(super) fn handle_memory(&mut self, socket: SocketId, epoch: Epoch) {
        if self.guests.contains_key(&self.connection(socket))
            && let Some(reason) = self.life.refusal(epoch)
        {
            self.effects.push(Effect::Close(socket, reason));
            self.handle_disconnect(socket);
        }
    }

    pub(super) fn handle_disconnect(&mut self, socket: SocketId) {
        let connection = self.renumbered.remove(&socket).unwrap_or(socket);
        if self.guests.remove(&connection).is_some() {
            self.to_owner.push(ToRoom::Left(connection));
        }
    }

    pub(super) fn handle_progress(&mut self, socket: SocketId) {
        let connection = self.connection(socket);
        if self.guests.get(&connection).is_some_and(|it| matches!(it.phase, Phase::Following)) {
            let message = ToKeeper::Alive { version: 0 };
            self.to_owner.push(ToRoom::Keeper { connection, message });
        }
    }

    /// A silent guest leaves presence long before its connection times out, which must tolerate slow
    /// networks. It reappears when it is heard again.
    pub(super) fn handle_silence(&mut self, socket: SocketId, is_silent: bool) {
        let connection = self.connection(socket);
        let present = self.guests.get(&connection).filter(|guest| guest.is_present);
        let Some(guest) = present.map(|it| it.visitor.guest) else { return };
        if is_silent {
            let frame = self.frames.one(0, FromRelay::Left { guest });
            self.to_owner.push(ToRoom::Frame { connection, to: EVERYONE, frame });
        } else {
            let frame = self.frames.ask_presence(guest, self.rng.next_u32());
            self.send(connection, frame);
        }
    }

    pub(super) fn handle_renewal(&mut self, socket: SocketId, name: Blob, claims: Blob) {
        let Some(Guest { visitor, .. }) = self.guests.get_mut(&self.connection(socket)) else {
            return;
        };
        if (&name, &claims) != (&visitor.name, &visitor.claims) {
            (visitor.name, visitor.claims) = (name, claims);
            self.to_owner.push(ToRoom::Arrived(visitor.clone()));
        }
    }

    pub(super) fn handle_expiry(&mut self, socket: SocketId) {
        let connection = self.connection(socket);
        if let Some(guest) = self.guests.get_mut(&connection) {
            guest.phase = Phase::Expired;
            self.to_owner.push(ToRoom::Expired(connection));
        }
    }

    pub(super) fn handle_received(&mut self, socket: SocketId, received: Received) {
        match received {
            Received::Messages(all) => {
                all.into_iter().for_each(|it| self.handle_message(socket, it))
            }
            Received::Frame(to, frame) => {
                let connection = self.connection(socket);
                let Some(guest) = self.guests.get_mut(&connection) else { return };
                // Dropping a reader's other frames is what keeps it from performing.
                let is_allowed =
                    guest.visitor.may_write || is_presence(&frame) || count_broadcasts(&frame) > 0;
                if is_allowed && !matches!(guest.phase, Phase::Arrived | Phase::Expired) {
                    guest.is_present |= to == EVERYONE;
                    self.to_owner.push(ToRoom::Frame { connection, to, frame });
                }
            }
        }
    }

    fn handle_message(&mut self, socket: SocketId, message: ToRelay) {
        let connection = self.connection(socket);
        let Some(guest) = self.guests.get_mut(&connection) else { return };
        match (message, &mut guest.phase) {
            (_, Phase::Expired) => {}
            (ToRelay::Enter { from }, _) if self.life.refusal(from.epoch).is_some() => {
                self.handle_memory(socket, from.epoch);
            }
            (ToRelay::Enter { from }, phase) => {
                let is_first = matches!(phase, Phase::Arrived);
                *phase = Phase::Entering { resume: Stage::Welcome(from), early: Vec::new() };
                let connection = if is_first { connection } else { self.renumber(connection) };
                self.to_owner.push(ToRoom::Enter { connection, from, has_read: false });
            }
            (_, Phase::Arrived) => {
                let why = "a guest enters with the first message to the relay";
                self.effects.push(Effect::Close(socket, CloseReason::BadFrame(why)));
            }
            (ToRelay::Keeper(message), Phase::Entering { early, .. }) => {
                if matches!(message, ToKeeper::Fitness(_)) {
                    early.retain(|it| !matches!(it, ToKeeper::Fitness(_)));
                }
                early.push(message);
                if early.len() > MAX_EARLY {
                    self.effects.push(Effect::Close(socket, CloseReason::TooFast));
                }
            }
            (ToRelay::Keeper(message), Phase::Following) => {
                self.to_owner.push(ToRoom::Keeper { connection, message });
            }
            (ToRelay::Chunk(chunk), _) => self.to_owner.push(ToRoom::Chunk { connection, chunk }),
        }
    }

    /// A guest that enters again gets a new connection, so a judge has to be appointed again.
    fn renumber(&mut self, old: ConnectionId) -> ConnectionId {
        let mut guest = self.guests.remove(&old).expect("the guest is connected");
        let new = connection_id(self.rng.next_u64(), guest.visitor.is_for_requests());
        guest.visitor.connection = new;
        self.renumbered.insert(guest.socket, new);
        self.guests.insert(new, guest);
        self.to_owner.push(ToRoom::Renumbered { old, new });
        new
    }

    pub(super) fn handle_owner(&mut self, message: ToBranch) {
        match message {
            ToBranch::Frame { to, frame } => self.send(to, frame),
            ToBranch::Others { except, frame } => {
                self.broadcast(Some(except), frame, |phase| !matches!(phase, Phase::Arrived));
            }
            ToBranch::Followers { except, frame, known } => {
                self.known = known;
                self.broadcast(except, frame, |phase| matches!(phase, Phase::Following));
            }
            ToBranch::Follow { connection, frames } => self.follow(connection, frames),
            ToBranch::Behind { connection, known } => {
                self.known = self.known.max(known);
                self.replay(connection);
            }
            ToBranch::Close { connection, reason } => {
                let guest = self.guests.get(&connection);
                self.effects.extend(guest.map(|guest| Effect::Close(guest.socket, reason)));
            }
            ToBranch::CloseAll(reason) => {
                for (connection, guest) in mem::take(&mut self.guests) {
                    self.effects.push(Effect::Close(guest.socket, reason.clone()));
                    self.to_owner.push(ToRoom::Left(connection));
                }
            }
        }
    }

    /// Requests the next step of a guest's replay.
    fn replay(&mut self, connection: ConnectionId) {
        let Some(guest) = self.guests.get(&connection) else { return };
        let Phase::Entering { resume: stage, .. } = guest.phase else { return };
        // The owner delays a new snapshot that would delete what this guest still needs.
        let index = match stage {
            Stage::Records(at) => Some(at.index),
            Stage::Chunk(snapshot, 0) => Some(snapshot.at.index),
            _ => None,
        };
        self.to_owner.extend(index.map(|index| ToRoom::Reached { connection, index }));
        let Self { frames, known, replay_bytes: max_bytes, .. } = *self;
        let visitor = guest.visitor.clone();
        let replay = Replay { visitor, frames, max_bytes, known, stage, output: Vec::new() };
        self.effects.push(Effect::Replay(guest.socket, replay));
    }

    pub(super) fn handle_replayed(&mut self, Replay { visitor, stage, output, .. }: Replay) {
        let connection = visitor.connection;
        let Some(guest) = self.guests.get_mut(&connection) else { return };
        let Phase::Entering { resume, .. } = &mut guest.phase else { return };
        self.effects.extend(output.into_iter().map(|it| Effect::Send(vec![guest.socket], it)));
        match stage {
            Stage::Restored => self.effects.push(Effect::Stop(StopReason::Superseded)),
            Stage::Damaged => self.effects.push(Effect::Stop(StopReason::Damaged)),
            Stage::CaughtUp(from) => {
                *resume = Stage::Records(from);
                self.to_owner.push(ToRoom::Enter { connection, from, has_read: true });
            }
            next => {
                *resume = next;
                self.replay(connection);
            }
        }
    }

    /// From now on a guest receives every record, starting with these.
    fn follow(&mut self, connection: ConnectionId, frames: Vec<Blob>) {
        let Some(Guest { visitor, phase, .. }) = self.guests.get_mut(&connection) else { return };
        let Phase::Entering { resume, early } = phase else { return };
        self.to_owner.extend(early.drain(..).map(|message| ToRoom::Keeper { connection, message }));
        let greeting = matches!(resume, Stage::Welcome(_)).then(|| {
            [visitor.welcome(false), visitor.introduction()]
                .map(|it| self.frames.one(visitor.guest, it))
        });
        *phase = Phase::Following;
        greeting.into_iter().flatten().chain(frames).for_each(|frame| self.send(connection, frame));
    }

    fn connection(&self, socket: SocketId) -> ConnectionId {
        self.renumbered.get(&socket).copied().unwrap_or(socket)
    }

    fn send(&mut self, to: ConnectionId, frame: Blob) {
        self.effects.extend(self.guests.get(&to).map(|it| Effect::Send(vec![it.socket], frame)));
    }

    fn broadcast(&mut self, except: Option<ConnectionId>, frame: Blob, wants: fn(&Phase) -> bool) {
        let guests = self.guests.iter().filter(|(id, it)| Some(**id) != except && wants(&it.phase));
        self.effects.push(Effect::Send(guests.map(|(_, guest)| guest.socket).collect(), frame));
    }
}
