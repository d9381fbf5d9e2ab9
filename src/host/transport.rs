//! The frames that a host sends and receives, and their counters and errors.

use serde::{Deserialize, Serialize};

use super::types::{Counters, Notice};
use crate::flow::Lane;
use crate::node::Packet;
use crate::sorted::{SortedMap, SortedSet};
use crate::store::{Body, Failure};
use crate::wire::{self, FrameWriter, Header, WireError, hash64};
use crate::{elastic, formation, presence, room};

/// A message in a frame.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Message {
    /// Between nodes that form a fixed cluster.
    #[cfg_attr(not(feature = "clusters"), serde(with = "crate::encode::absent"))]
    Formation(formation::Message),
    /// Between nodes of a cluster.
    Node(Packet),
    /// Between hosts of an elastic cluster.
    #[cfg_attr(not(feature = "clusters"), serde(with = "crate::encode::absent"))]
    Elastic(elastic::Message),
    /// From the relay of a room.
    // The room service has its own encoder, so browsers need not download this one.
    #[cfg_attr(target_family = "wasm", serde(skip_serializing))]
    Relay(room::FromRelay),
    /// What a node says about itself, to every other one.
    Presence(presence::Message),
}

impl Message {
    /// The lane in which it travels in a room.
    pub(super) fn lane(&self) -> Lane {
        match self {
            Self::Presence(_) => Lane::Presence,
            Self::Node(Packet::Store(it)) if matches!(it.body, Body::State { .. }) => Lane::Bulk,
            _ => Lane::Ordered,
        }
    }
}

/// The receiver and the sender of a frame.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Address {
    /// The id to which the channel delivers the frame; `None` for everyone.
    pub(super) id: Option<String>,
    /// The header's `to`.
    pub(super) to: u64,
    /// The header's `from`.
    pub(super) from: u64,
    /// The header's `set`.
    pub(super) set: u64,
}

/// The frames of one host.
#[derive(Debug)]
pub(super) struct Transport {
    name: String,
    cluster: u64,
    version: u32,
    /// The largest frame that is read, in bytes.
    max_frame: usize,
    /// The largest one that the relay of a room takes.
    max_sent: usize,
    pub(super) counters: Counters,
    /// The codes of the errors that were reported. Each is reported once.
    reported: SortedSet<&'static str>,
    /// The frames that are being filled, by receiver. Messages of different lanes share no frame.
    outbox: SortedMap<(Lane, Address), FrameWriter>,
}

impl Transport {
    /// The transport of a host of the cluster with this name. `version` is the version of the
    /// application, which frames carry. Frames of more than `max_frame` bytes are refused.
    pub(super) fn new(name: &str, version: u32, max_frame: usize) -> Self {
        Self {
            cluster: hash64(&[name.as_bytes()]),
            name: name.into(),
            version,
            max_frame,
            max_sent: usize::MAX,
            counters: Counters::default(),
            reported: SortedSet::new(),
            outbox: SortedMap::new(),
        }
    }

    /// The relay of a room takes frames of so many bytes at most.
    pub(super) fn limit(&mut self, max_frame: usize) {
        self.max_sent = max_frame;
    }

    /// Reads a frame of this cluster. Any other frame is counted, and reported the first time.
    pub(super) fn open(
        &mut self,
        frame: &[u8],
        notices: &mut Vec<Notice>,
    ) -> Option<(Header, Vec<Message>)> {
        self.counters.received += 1;
        let (header, messages) = match wire::read_within::<Message>(frame, self.max_frame) {
            Ok(read) => read,
            Err(error) => {
                self.bad_frame(error, notices);
                return None;
            }
        };
        if header.cluster != self.cluster {
            self.counters.foreign_frames += 1;
            let message = format!(
                "ignoring frames from another cluster on this channel; this cluster is `{}`",
                self.name
            );
            self.report_once("OTHER_CLUSTER", message, notices);
            return None;
        }
        Some((header, messages))
    }

    fn bad_frame(&mut self, error: WireError, notices: &mut Vec<Notice>) {
        self.counters.bad_frames += 1;
        match error {
            WireError::Version(_) => {
                let message =
                    format!("{error}: reload all tabs, so that they run the same release");
                self.report_once("VERSION", message, notices);
            }
            _ => {
                let message = format!(
                    "{error}; this and later ones are ignored, and counted in `status().counters`"
                );
                self.report_once("BAD_FRAME", message, notices);
            }
        }
    }

    /// Reports an error, unless its code was reported before.
    pub(super) fn report_once(
        &mut self,
        code: &'static str,
        message: String,
        notices: &mut Vec<Notice>,
    ) {
        if self.reported.insert(code) {
            notices.push(Notice::Error(Failure::new(code, message)));
        }
    }

    /// A member sent an impossible message.
    pub(super) fn invalid(&mut self, who: &str, error: &str, notices: &mut Vec<Notice>) {
        self.counters.invalid_messages += 1;
        let message = format!("{who} sent an invalid message: {error}");
        self.report_once("BAD_MESSAGE", message, notices);
    }

    /// Adds a message to the next frame for an address: a [`Message`], or a
    /// [`room::ToRelay`] for the relay of a room.
    pub(super) fn send(&mut self, address: Address, lane: Lane, message: &impl Serialize) {
        let header = Header {
            cluster: self.cluster,
            set: address.set,
            from: address.from,
            to: address.to,
            version: self.version,
        };
        let writer = || FrameWriter::new(header).within(self.max_sent);
        self.outbox.get_or_insert_with((lane, address), writer).push(message);
    }

    /// The frames to send, each to the node with this id, or to everyone. All get theirs in turns: on a slow
    /// line the last one would otherwise hear nothing for so long that it takes this node for dead.
    pub(super) fn take_frames(&mut self) -> Vec<(Option<String>, Vec<u8>)> {
        // The host asks before each call of user code.
        if self.outbox.is_empty() {
            return Vec::new();
        }
        let outbox = std::mem::take(&mut self.outbox).into_iter();
        let finish = |((_, address), writer): ((Lane, Address), FrameWriter)| {
            (address.id, writer.finish().into_iter())
        };
        let mut all: Vec<_> = outbox.map(finish).collect();
        let mut frames = Vec::new();
        while !all.is_empty() {
            all.retain_mut(|(id, rest)| {
                let next = rest.next().map(|frame| (id.clone(), frame));
                frames.extend(next);
                !rest.as_slice().is_empty()
            });
        }
        self.counters.sent += frames.len() as u64;
        frames
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::wire::TARGET_FRAME;

    #[test]
    fn nodes_get_their_frames_in_turns() {
        let mut transport = Transport::new("test", 1, usize::MAX);
        for (to, frames) in [(1, 3), (2, 1), (3, 2)] {
            let address = Address { id: Some(to.to_string()), to, from: 9, set: 0 };
            for _ in 0..frames {
                transport.send(address.clone(), Lane::Ordered, &"x".repeat(TARGET_FRAME));
            }
        }
        let frames = transport.take_frames();
        let to: Vec<_> = frames.iter().filter_map(|(to, _)| to.as_deref()).collect();
        assert_eq!(to, ["1", "2", "3", "1", "3", "1"]);
        assert_eq!((transport.counters.sent, transport.take_frames().len()), (6, 0));
    }
}
