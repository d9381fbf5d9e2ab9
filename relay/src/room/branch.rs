//! The guests of a room that are connected to this relay. The room itself may be at another one.

use std::collections::HashMap;
use std::mem;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use axum::body::Bytes;
use conflux::room::{ConnectionId, GuestId, Index, Position, ToKeeper, ToRelay};
use conflux_relay::log::Log;
use tokio::sync::{mpsc, oneshot};

use super::events::{Event, Said};
use super::frames::Frames;
use super::guest::{Entering, Guest, Phase, Reading};
use super::messages::{ToBranch, ToRoom};
use super::sync::Sync;
use super::visitor::{Visitor, new_connection};
use crate::queue::{CloseReason, Outbox};

/// How many messages for the keeper may wait until their guest is up to date.
const MAX_EARLY: usize = 1_000;

/// The guests of a room that are connected to this relay.
pub(super) struct Branch {
    room: Arc<str>,
    log: Arc<dyn Log>,
    /// Leads to the task that has this branch.
    events: mpsc::UnboundedSender<Event>,
    frames: Frames,
    guests: HashMap<ConnectionId, Guest>,
    /// The connection of each guest.
    connections: HashMap<GuestId, ConnectionId>,
    /// Sockets on which a guest has entered again, and the numbers of their new connections.
    renumbered: HashMap<ConnectionId, ConnectionId>,
    /// The keeper knows the log up to this index.
    known: Arc<AtomicU64>,
    out: Vec<ToRoom>,
}

impl Branch {
    pub(super) fn new(
        room: Arc<str>,
        log: Arc<dyn Log>,
        events: mpsc::UnboundedSender<Event>,
    ) -> Self {
        Self {
            frames: Frames::new(&room),
            room,
            log,
            events,
            guests: HashMap::new(),
            connections: HashMap::new(),
            renumbered: HashMap::new(),
            known: Arc::default(),
            out: Vec::new(),
        }
    }

    pub(super) fn is_empty(&self) -> bool {
        self.guests.is_empty()
    }

    pub(super) fn visitors(&self) -> impl Iterator<Item = &Visitor> {
        self.guests.values().map(|guest| &guest.visitor)
    }

    /// What to tell the room, in this order.
    pub(super) fn take(&mut self) -> Vec<ToRoom> {
        mem::take(&mut self.out)
    }

    /// Handles what guests do, and the tasks that read the log for them. Returns what concerns somebody
    /// else.
    pub(super) fn handle(&mut self, event: Event) -> Option<Event> {
        match event {
            Event::Arrived(visitor, outbox) => self.arrive(visitor, outbox),
            Event::Said { connection: socket, what, permit: _permit } => {
                let connection = self.present(socket);
                match what {
                    Said::Messages(messages) => {
                        for message in messages {
                            // The guest may have entered again.
                            self.handle_message(self.present(socket), message);
                        }
                    }
                    Said::Frame { to, frame } => self.pass_on(connection, to, frame),
                }
            }
            Event::Left(socket) => {
                self.leave(self.present(socket));
                self.renumbered.remove(&socket);
            }
            Event::Expired(socket) => {
                let connection = self.present(socket);
                if let Some(guest) = self.guests.get_mut(&connection) {
                    guest.phase = Phase::Expired;
                    self.out.push(ToRoom::Expired(connection));
                }
            }
            Event::Reached { connection, index } => {
                self.out.push(ToRoom::Reached { connection, index });
            }
            Event::CaughtUp { connection, at, answer } => {
                if let Some(entering) = self.entering(connection)
                    && let Some(reading) = &mut entering.reading
                {
                    reading.answer = Some(answer);
                    self.out.push(ToRoom::Enter { connection, from: at, has_read: true });
                }
            }
            other => return Some(other),
        }
        None
    }

    /// Handles what the room says.
    pub(super) fn receive(&mut self, message: ToBranch) {
        match message {
            ToBranch::Frame { to, frame } => {
                if let Some(guest) = self.guests.get(&to) {
                    guest.outbox.send(frame);
                }
            }
            ToBranch::Others { except, frame } => {
                let has_entered = |guest: &&Guest| !matches!(guest.phase, Phase::Arrived);
                self.send_to_all(Some(except), &frame, has_entered);
            }
            ToBranch::Followers { except, frame, known } => {
                self.known.store(known, Ordering::Release);
                let follows = |guest: &&Guest| matches!(guest.phase, Phase::Following);
                self.send_to_all(except, &frame, follows);
            }
            ToBranch::Follow { connection, frames } => self.follow(connection, frames),
            ToBranch::Behind { connection, known } => self.read_log(connection, known),
            ToBranch::Close { connection, reason } => {
                if let Some(guest) = self.guests.get(&connection) {
                    guest.outbox.queue().close(reason);
                }
            }
            ToBranch::CloseAll(reason) => self.close_all(&reason),
        }
    }

    /// Closes the connections of all guests.
    pub(super) fn close_all(&self, reason: &CloseReason) {
        self.guests.values().for_each(|guest| guest.outbox.queue().close(reason.clone()));
    }

    /// All guests leave. Returns what to tell the room.
    pub(super) fn leave_all(&mut self) -> Vec<ToRoom> {
        let guests: Vec<_> = self.guests.keys().copied().collect();
        guests.into_iter().for_each(|connection| self.leave(connection));
        self.take()
    }

    fn send_to_all(
        &self,
        except: Option<ConnectionId>,
        frame: &Bytes,
        is_meant: impl Fn(&&Guest) -> bool,
    ) {
        let guests = self.guests.values().filter(is_meant);
        let others = guests.filter(|guest| Some(guest.visitor.connection) != except);
        others.for_each(|guest| guest.outbox.send(frame.clone()));
    }

    /// The present number of a socket's connection.
    fn present(&self, socket: ConnectionId) -> ConnectionId {
        self.renumbered.get(&socket).copied().unwrap_or(socket)
    }

    fn entering(&mut self, connection: ConnectionId) -> Option<&mut Entering> {
        match &mut self.guests.get_mut(&connection)?.phase {
            Phase::Entering(entering) => Some(entering),
            _ => None,
        }
    }

    /// A guest has connected. If it is connected already, the newer connection stays.
    fn arrive(&mut self, visitor: Visitor, outbox: Outbox) {
        let connection = visitor.connection;
        if let Some(other) = self.connections.get(&visitor.guest).copied() {
            let other_guest = self.guests.get(&other);
            if other_guest.is_some_and(|other| other.outbox.is_newer(&outbox)) {
                outbox.queue().close(CloseReason::Renewed);
                return;
            }
            other_guest.inspect(|it| it.outbox.queue().close(CloseReason::Renewed));
            self.leave(other);
        }
        self.connections.insert(visitor.guest, connection);
        self.out.push(ToRoom::Arrived(visitor.clone()));
        let guest = Guest { socket: connection, visitor, outbox, phase: Phase::Arrived };
        self.guests.insert(connection, guest);
    }

    fn leave(&mut self, connection: ConnectionId) {
        if let Some(guest) = self.guests.remove(&connection) {
            self.connections.remove(&guest.visitor.guest);
            self.out.push(ToRoom::Left(connection));
        }
    }

    fn handle_message(&mut self, connection: ConnectionId, message: ToRelay) {
        let Some(guest) = self.guests.get_mut(&connection) else { return };
        match (message, &mut guest.phase) {
            (_, Phase::Expired) => {}
            (ToRelay::Enter { from }, Phase::Arrived) => self.enter(connection, from),
            (ToRelay::Enter { from }, _) => self.enter_again(connection, from),
            (_, Phase::Arrived) => {
                let why = "a guest enters with the first message to the relay";
                guest.outbox.queue().close(CloseReason::BadFrame(why));
            }
            (ToRelay::Keeper(message), Phase::Entering(Entering { early, .. })) => {
                if matches!(message, ToKeeper::Fitness(_)) {
                    early.retain(|it| !matches!(it, ToKeeper::Fitness(_)));
                }
                early.push(message);
                if early.len() > MAX_EARLY {
                    guest.outbox.queue().close(CloseReason::TooFast);
                }
            }
            (ToRelay::Keeper(message), Phase::Following) => {
                self.out.push(ToRoom::Keeper { connection, message });
            }
            (ToRelay::Chunk(chunk), _) => self.out.push(ToRoom::Chunk { connection, chunk }),
        }
    }

    /// A guest has sent something to another one, or to all.
    fn pass_on(&mut self, connection: ConnectionId, to: GuestId, frame: Bytes) {
        let Some(guest) = self.guests.get(&connection) else { return };
        let may_send = !matches!(guest.phase, Phase::Arrived | Phase::Expired);
        if guest.visitor.may_write && may_send {
            self.out.push(ToRoom::Frame { connection, to, frame });
        }
    }

    /// A guest enters, and has everything up to here.
    fn enter(&mut self, connection: ConnectionId, from: Position) {
        if let Some(guest) = self.guests.get_mut(&connection) {
            guest.phase = Phase::Entering(Entering { from, ..Entering::default() });
            self.out.push(ToRoom::Enter { connection, from, has_read: false });
        }
    }

    /// A guest has missed something, and enters again. That counts as a new connection: if the guest
    /// judges, it has to be appointed again.
    fn enter_again(&mut self, old: ConnectionId, from: Position) {
        let Some(mut guest) = self.guests.remove(&old) else { return };
        let new = new_connection(guest.visitor.is_for_requests());
        self.renumbered.insert(guest.socket, new);
        self.connections.insert(guest.visitor.guest, new);
        guest.visitor.connection = new;
        self.guests.insert(new, guest);
        self.out.push(ToRoom::Renumbered { old, new });
        self.enter(new, from);
    }

    /// A guest lacks more than what the room has at hand.
    fn read_log(&mut self, connection: ConnectionId, known: Index) {
        self.known.fetch_max(known, Ordering::AcqRel);
        let Some(guest) = self.guests.get_mut(&connection) else { return };
        let Phase::Entering(entering) = &mut guest.phase else { return };
        if let Some(reading) = &mut entering.reading {
            // Without an answer the task has ended, and the guest is leaving.
            let _ = reading.answer.take().map(|answer| answer.send(false));
            return;
        }
        let sync = Sync {
            room: self.room.clone(),
            log: self.log.clone(),
            frames: self.frames,
            visitor: guest.visitor.clone(),
            outbox: guest.outbox.clone(),
            known: self.known.clone(),
            events: self.events.clone(),
        };
        let task = tokio::spawn(sync.run(entering.from)).abort_handle();
        entering.reading = Some(Reading { task, answer: None });
    }

    /// From now on a guest gets every record, and these first.
    fn follow(&mut self, connection: ConnectionId, frames: Vec<Bytes>) {
        let Some(guest) = self.guests.get_mut(&connection) else { return };
        let Phase::Entering(entering) = &mut guest.phase else { return };
        let Entering { reading, early, .. } = mem::take(entering);
        guest.phase = Phase::Following;
        match reading {
            Some(mut reading) => {
                let _ = reading.answer.take().map(|answer: oneshot::Sender<_>| answer.send(true));
            }
            None => {
                for message in [guest.visitor.welcome(false), guest.visitor.introduction()] {
                    guest.outbox.send(self.frames.one(guest.visitor.guest, message));
                }
            }
        }
        frames.into_iter().for_each(|frame| guest.outbox.send(frame));
        let early = early.into_iter().map(|message| ToRoom::Keeper { connection, message });
        self.out.extend(early);
    }
}
