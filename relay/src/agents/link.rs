//! The connection to a room of a guest inside the relay, which serves HTTP requests.

use std::sync::Arc;

use conflux::flow::Lane;
use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::presence::EVERYONE;
use conflux::room::service::{Input, Received, Visitor};
use conflux::room::{ConnectionId, GuestId, Note, Position, ToRelay};
use conflux::wire::{self, FrameWriter, Header, hash64};

use crate::queue::{CloseReason, OutQueue, Outbox, Protocol, Wakeups};
use crate::random;
use crate::room::{Entrance, Registry};
use crate::tokens::Access;

/// How many bytes may wait for a visitor.
const VISITOR_QUEUE: usize = 64 << 20;

/// The guest leaves its room when this is dropped.
pub(crate) struct Link {
    header: Header,
    connection: ConnectionId,
    entrance: Entrance,
    queue: Arc<OutQueue>,
    wakeups: Wakeups,
}

impl Link {
    /// Connects a guest, in place of its earlier connection. `max_queue` bytes may wait for it.
    pub(super) fn open(
        registry: &Arc<Registry>,
        room: &str,
        (access, guest): (&Access, GuestId),
        max_queue: usize,
    ) -> Result<Self, CloseReason> {
        let visitor = Visitor { may_judge: false, ..access.visitor(guest, true) };
        Self::open_as(registry, room, visitor, max_queue)
    }

    /// Sends a note to all guests of a room.
    pub(crate) fn broadcast(
        registry: &Arc<Registry>,
        room: &str,
        note: Note,
    ) -> Result<(), CloseReason> {
        Self::visit(registry, room, Position::default())?.send_note(EVERYONE, note);
        Ok(())
    }

    /// Enters a room for a moment, with its log up to `from`.
    pub(super) fn visit(
        registry: &Arc<Registry>,
        room: &str,
        from: Position,
    ) -> Result<Self, CloseReason> {
        // As a service, so that this visit does not ask for one.
        let visitor = Visitor { may_judge: true, ..Access::open().visitor(random(), true) };
        let link = Self::open_as(registry, room, visitor, VISITOR_QUEUE)?;
        link.send_to_relay(vec![ToRelay::Enter { from }]);
        Ok(link)
    }

    /// Sends a note in the name of the relay.
    pub(super) fn send_note(&self, to: GuestId, note: Note) {
        let mut writer = FrameWriter::new(Header { from: 0, ..self.header });
        writer.push(&Message::Relay(note.into()));
        writer.finish().into_iter().for_each(|it| self.send(Received::Frame(to, it.into())));
    }

    fn open_as(
        registry: &Arc<Registry>,
        room: &str,
        visitor: Visitor,
        max_queue: usize,
    ) -> Result<Self, CloseReason> {
        let (outbox, wakeups) = Outbox::new(max_queue, 0, Protocol::Frames);
        let (guest, connection, queue) =
            (visitor.guest, visitor.connection, outbox.queue().clone());
        let entrance = registry.enter(room, visitor, outbox)?;
        let cluster = hash64(&[room.as_bytes()]);
        let header = Header { cluster, set: 0, from: guest, to: 0, version: 0 };
        Ok(Self { header, connection, entrance, queue, wakeups })
    }

    pub(super) fn send_to_relay(&self, messages: Vec<ToRelay>) {
        if !messages.is_empty() {
            self.send(Received::Messages(messages));
        }
    }

    pub(super) fn send_to_guest(&self, to: GuestId, packet: Packet) {
        let mut writer = FrameWriter::new(Header { to, ..self.header });
        writer.push(&Message::Node(packet));
        for frame in writer.finish() {
            self.send(Received::Frame(to, frame.into()));
        }
    }

    fn send(&self, what: Received) {
        // Fails if the room has stopped.
        let _ = self.entrance.events.send(Input::Received(self.connection, what).into());
    }

    /// The sender and the messages of the next frame, or why the connection was closed.
    pub(super) async fn receive(&mut self) -> Result<(GuestId, Vec<Message>), CloseReason> {
        loop {
            let next = async {
                // A full queue must not keep other tasks from running.
                tokio::task::consume_budget().await;
                loop {
                    match self.queue.pop(Lane::Ordered) {
                        None => self.wakeups.recv().await?,
                        frame => return frame,
                    }
                }
            };
            let frame = tokio::select! {
                biased;
                reason = self.queue.closed() => return Err(reason),
                frame = next => frame.ok_or(CloseReason::Reopened)?,
            };
            let bytes = frame.bytes().as_slice();
            if let Ok((header, mut messages)) = wire::read_within(bytes, usize::MAX) {
                // A guest must not speak for the relay.
                messages.retain(|it| header.from == 0 || !matches!(it, Message::Relay(_)));
                return Ok((header.from, messages));
            }
        }
    }
}

impl Drop for Link {
    fn drop(&mut self) {
        let _ = self.entrance.events.send(Input::Disconnected(self.connection).into());
    }
}
