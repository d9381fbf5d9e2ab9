//! Encodes the relay's frames and decodes those of guests.

use crate::broadcast;
use crate::presence::{self, EVERYONE};
use crate::raft::Blob;
use crate::room::protocol::{FromRelay, GuestId, ToRelay};
use crate::wire::{self, FrameWriter, Header, WireError, hash64};

/// Variant indexes of `host::transport::Message`, which this layer cannot import.
const RELAY_MESSAGE: u32 = 3;
const PRESENCE_MESSAGE: u32 = 4;

/// Writes the frames of one room.
#[derive(Clone, Copy, Debug)]
pub(super) struct Frames {
    cluster: u64,
}

impl Frames {
    pub(super) fn new(room: &str) -> Self {
        Self { cluster: hash64(&[room.as_bytes()]) }
    }

    /// A frame with one message for a guest; for everyone if `to` is 0.
    pub(super) fn one(self, to: GuestId, message: FromRelay) -> Blob {
        self.write(0, to, &(RELAY_MESSAGE, message))
    }

    /// Makes a guest broadcast its presence again: it answers the sender, which here is everyone.
    pub(super) fn ask_presence(self, to: GuestId, count: u32) -> Blob {
        let ask =
            presence::Message { id: String::new(), count, asks: true, value: Blob::default() };
        self.write(EVERYONE, to, &(PRESENCE_MESSAGE, ask))
    }

    /// Merges frames for everyone into a few large ones, which compress well.
    pub(super) fn merge(self, frames: &[Blob]) -> Vec<Blob> {
        let header = Header { cluster: self.cluster, set: 0, from: 0, to: 0, version: 0 };
        let mut writer = FrameWriter::new(header);
        for (_, messages) in frames.iter().filter_map(|frame| wire::peek(frame.as_slice())) {
            writer.push_encoded(messages);
        }
        writer.finish().into_iter().map(Blob::from).collect()
    }

    fn write(self, from: GuestId, to: GuestId, message: &impl serde::Serialize) -> Blob {
        let header = Header { cluster: self.cluster, set: 0, from, to, version: 0 };
        let mut writer = FrameWriter::new(header);
        writer.push(message);
        // One message is never divided.
        writer.finish().swap_remove(0).into()
    }
}

/// Whether a frame consists entirely of presence, and is no larger than a client makes it.
pub(super) fn is_presence(frame: &Blob) -> bool {
    let messages =
        wire::read_within::<(u32, presence::Message)>(frame.as_slice(), 2 * wire::TARGET_FRAME);
    messages.is_ok_and(|(_, all)| all.iter().all(|(kind, _)| *kind == PRESENCE_MESSAGE))
}

/// How many broadcasts a frame has; 0 unless it consists entirely of such as a client makes.
pub fn count_broadcasts(frame: &Blob) -> u32 {
    let Some((Header { to: EVERYONE, .. }, mut messages)) = wire::peek(frame.as_slice()) else {
        return 0;
    };
    let mut count = 0;
    while let Ok((broadcast::KIND, rest)) = postcard::take_from_bytes(messages)
        && let Ok((message, rest)) = postcard::take_from_bytes::<broadcast::Message>(rest)
        && message.id.len() + message.value.len() <= broadcast::MAX_BYTES
    {
        (count, messages) = (count + 1, rest);
    }
    if messages.is_empty() && frame.len() <= 2 * wire::TARGET_FRAME { count } else { 0 }
}

/// What a guest has sent.
#[derive(Clone, Debug)]
pub enum Received {
    /// Messages for the relay.
    Messages(Vec<ToRelay>),
    /// A frame for another guest, or for `presence::EVERYONE`.
    Frame(GuestId, Blob),
}

impl Received {
    /// Reads a guest's frame. A frame for another guest is stamped with its real sender.
    ///
    /// # Errors
    /// When the frame is malformed, or longer than `max` bytes.
    pub fn read(bytes: &[u8], guest: GuestId, max: usize) -> Result<Self, WireError> {
        let (header, messages) = wire::open(bytes, max)?;
        Ok(match header.to {
            0 => Self::Messages(wire::decode(messages)?),
            to => Self::Frame(to, wire::repack(Header { from: guest, ..header }, messages).into()),
        })
    }
}
