//! A frame to send, and its lane. The lane follows from the content, so a relay needs no
//! further field to forward it.

use std::sync::{Arc, OnceLock};

use super::codec::{self, BLOCK};
use super::segment::Side;
use crate::presence;
use crate::raft::{Blob, NodeId};
use crate::wire;

// Variant indexes, which are part of the wire format. Decoding a whole frame would copy it.
/// `transport::Message::Node`, and `Packet::Store`.
const NODE: u8 = 1;
const STORE: u8 = 1;
/// `store::Body::State`.
const STATE: u8 = 11;
/// `ToRelay::Chunk`.
const CHUNK: u8 = 2;
/// `transport::Message::Relay`, and `FromRelay::Left`.
const RELAY: u8 = 3;
const LEFT: u8 = 8;
/// `transport::Message::Presence`.
const PRESENCE: u8 = 4;

/// What a frame contains.
#[derive(Clone, Copy, Debug)]
pub(super) enum Kind {
    Ordered,
    Bulk,
    /// With the guest that it is about; on the way to the relay, with its receiver.
    Presence(NodeId, Update),
}

/// A change of presence. It replaces the pending ones that are not greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Update {
    Value,
    /// A value that also asks for the receiver's.
    Join,
    Leave,
}

/// A frame to send. Clones share their compressed blocks, so a broadcast is compressed once.
#[derive(Clone, Debug)]
pub struct Frame(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    bytes: Blob,
    kind: Kind,
    compressed: Vec<OnceLock<Option<Blob>>>,
}

impl Frame {
    /// A frame of a room.
    pub fn new(bytes: Blob, sender: Side) -> Self {
        let kind = classify(bytes.as_slice(), sender).unwrap_or(Kind::Ordered);
        Self::of_kind(bytes, kind)
    }

    /// Bytes that keep their order, whatever they contain.
    pub fn opaque(bytes: Blob) -> Self {
        Self::of_kind(bytes, Kind::Ordered)
    }

    fn of_kind(bytes: Blob, kind: Kind) -> Self {
        let compressed = bytes.as_slice().chunks(BLOCK).map(|_| OnceLock::new()).collect();
        Self(Arc::new(Shared { bytes, kind, compressed }))
    }

    /// The uncompressed frame.
    pub fn bytes(&self) -> &Blob {
        &self.0.bytes
    }

    /// Whether it goes from one guest's store or client to another's. They probe for what is lost.
    pub fn is_resent_if_lost(&self) -> bool {
        matches!(wire::peek(self.bytes().as_slice()), Some((_, [NODE, STORE, ..])))
    }

    pub(super) fn kind(&self) -> Kind {
        self.0.kind
    }

    pub(super) fn block_count(&self) -> usize {
        self.0.compressed.len()
    }

    pub(super) fn block(&self, index: usize) -> &[u8] {
        self.0.bytes.as_slice().chunks(BLOCK).nth(index).unwrap_or_default()
    }

    pub(super) fn compressed_block(&self, index: usize, sender: Side) -> Option<Blob> {
        self.0.compressed[index].get_or_init(|| codec::compress(self.block(index), sender)).clone()
    }
}

/// `None` for an ordered frame.
fn classify(frame: &[u8], sender: Side) -> Option<Kind> {
    let (header, messages) = wire::peek(frame)?;
    match messages {
        _ if sender.is_guest() && header.to == 0 => {
            messages.starts_with(&[CHUNK]).then_some(Kind::Bulk)
        }
        [NODE, STORE, message @ ..] => {
            let (_term, body) = postcard::take_from_bytes::<u64>(message).ok()?;
            body.starts_with(&[STATE]).then_some(Kind::Bulk)
        }
        [RELAY, LEFT, guest @ ..] if !sender.is_guest() && header.from == 0 => {
            Some(Kind::Presence(postcard::from_bytes(guest).ok()?, Update::Leave))
        }
        [PRESENCE, ..] => {
            let peer = if sender.is_guest() { header.to } else { header.from };
            Some(Kind::Presence(peer, read_presence(messages)?))
        }
        _ => None,
    }
}

/// `None` unless all messages are presence. A frame with anything else must not be replaced.
fn read_presence(mut messages: &[u8]) -> Option<Update> {
    let mut update = Update::Value;
    while let [PRESENCE, rest @ ..] = messages {
        let (message, rest) = postcard::take_from_bytes::<presence::Message>(rest).ok()?;
        if message.asks {
            update = Update::Join;
        }
        messages = rest;
    }
    messages.is_empty().then_some(update)
}
