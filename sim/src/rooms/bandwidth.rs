//! From the seed [`Plan::BANDWIDTH`] on, a connection carries real bytes through the shipped [`Flow`]
//! and a [`Pipe`] in each direction.

use conflux::flow::{self, Flow, Lane};
use conflux::host::transport;
use conflux::wire::{self, FrameWriter, Header};

use super::*;
use crate::pipe::Pipe;

/// The relay's default `--max-queue`. It would close a connection with a longer backlog.
const MAX_BACKLOG: u64 = 8 << 20;
/// What WebSocket, TLS and TCP add to a message, in bytes.
const MESSAGE_OVERHEAD: usize = 70;

/// The sending half of one side of a connection.
#[derive(Debug)]
pub(super) struct Endpoint {
    pub(super) pipe: Pipe,
    queue: flow::Queue,
    /// `None` in a run that shows what happens without flow control.
    flow: Option<Flow>,
    timer: Option<Time>,
}

impl World {
    /// Both sides of a new connection.
    pub(super) fn new_endpoints(&mut self) -> Vec<Endpoint> {
        if !self.plan.has_bandwidth() {
            return Vec::new();
        }
        // 0.5 to 8 Mbit/s up, and up to five times as much down.
        let up = 62_500 << self.rng.random_range(0..5);
        let down = up * self.rng.random_range(1..=5);
        let has_flow = !self.rng.random_ratio(self.conditions.without_flow, 100);
        let endpoint = |side, rate| Endpoint {
            pipe: Pipe::new(rate),
            queue: flow::Queue::new(side),
            flow: has_flow.then(|| Flow::new(side, usize::MAX)),
            timer: None,
        };
        vec![endpoint(Side::Guest, up), endpoint(Side::Relay, down)]
    }

    /// One side queues a frame.
    pub(super) fn enqueue(&mut self, link: usize, from: Side, bytes: Blob) {
        let Endpoint { queue, flow, .. } = &mut self.links[link].endpoints[from as usize];
        let frame = flow::Frame::new(bytes, from);
        let was_empty = if flow.is_some() { queue.push(frame) } else { queue.push_ordered(frame) };
        if was_empty {
            self.flush(link, from);
        }
    }

    /// One side writes all that it may.
    pub(super) fn flush(&mut self, link: usize, from: Side) {
        while let Some(message) = self.links[link].endpoints[from as usize].poll(self.now / 1000) {
            self.transmit(link, from, Frame::Bytes(message));
        }
        let endpoint = &mut self.links[link].endpoints[from as usize];
        let deadline = endpoint.flow.as_ref().and_then(Flow::deadline);
        if std::mem::replace(&mut endpoint.timer, deadline) != deadline
            && let Some(at) = deadline
        {
            self.schedule(at * 1000, Event::Flush { link, side: from });
        }
    }

    /// When a message has left the sender's buffer.
    pub(super) fn departure(&mut self, link: usize, from: Side, frame: &Frame) -> Micros {
        let Some(Endpoint { pipe, .. }) = self.links[link].endpoints.get_mut(from as usize) else {
            return self.now;
        };
        assert!(pipe.backlog(self.now) <= MAX_BACKLOG, "a connection's buffer overflows");
        let length = if let Frame::Bytes(bytes) = frame { bytes.len() } else { 0 };
        pipe.send(self.now, length + MESSAGE_OVERHEAD)
    }

    /// A binary message has arrived at one side.
    pub(super) fn receive_bytes(&mut self, link: usize, side: Side, message: Blob) -> Check {
        let (frames, is_transferring) = match &mut self.links[link].endpoints[side as usize].flow {
            Some(flow) => {
                (flow.receive(self.now / 1000, message.as_slice()), flow.is_transferring())
            }
            None => (Ok(vec![message]), false),
        };
        self.flush(link, side);
        let Link { page: (page, _), relay: (relay, _), .. } = self.links[link];
        if side == Side::Guest {
            self.heard(page)?;
        } else if is_transferring {
            self.serve(relay, Input::Progress(FIRST_SOCKET + link as u64))?;
        }
        let frames = frames.map_err(|error| error.to_string())?;
        for frame in frames.iter().flat_map(|bytes| Frame::decode(bytes, side)) {
            if self.links[link].open[side as usize] {
                self.receive(link, side, frame)?;
            }
        }
        Ok(())
    }
}

impl Endpoint {
    fn poll(&mut self, now: Time) -> Option<Blob> {
        match &mut self.flow {
            Some(flow) => flow.poll(now, &mut |lane| self.queue.pop(lane)),
            None => self.queue.pop(Lane::Ordered).map(|frame| frame.bytes().clone()),
        }
    }
}

impl Frame {
    /// The frame on the wire; `None` for a text message.
    pub(super) fn encode(&self) -> Option<Blob> {
        fn write(
            (from, to, version): (GuestId, GuestId, u32),
            message: &impl serde::Serialize,
        ) -> Option<Blob> {
            let mut writer = FrameWriter::new(Header { cluster: 0, set: 0, from, to, version });
            writer.push(message);
            writer.finish().pop().map(Blob::from)
        }
        match self.clone() {
            Self::ToRelay(message) => write((0, 0, 0), &message),
            Self::FromRelay(message) => write((0, 0, 0), &transport::Message::Relay(message)),
            Self::Packet { from, to, version, packet } => {
                write((from, to, version), &transport::Message::Node(packet))
            }
            Self::Presence(from, it) => {
                write((from, EVERYONE, 0), &transport::Message::Presence(it))
            }
            Self::Bytes(bytes) => Some(bytes),
            Self::Ask | Self::Answer => None,
        }
    }

    /// The messages of a frame for this side.
    pub(super) fn decode(bytes: &Blob, receiver: Side) -> Vec<Self> {
        let (Header { from, to, version, .. }, messages) =
            wire::open(bytes.as_slice(), usize::MAX).expect("a frame");
        if receiver == Side::Relay && to == 0 {
            return wire::decode(messages)
                .expect("messages")
                .into_iter()
                .map(Self::ToRelay)
                .collect();
        }
        let convert = |message| match message {
            transport::Message::Relay(message) => Self::FromRelay(message),
            transport::Message::Node(packet) => Self::Packet { from, to, version, packet },
            transport::Message::Presence(message) => Self::Presence(from, message),
            other => panic!("nobody has sent {other:?}"),
        };
        wire::decode(messages).expect("messages").into_iter().map(convert).collect()
    }
}
