//! The WebSocket messages of a flow, in postcard's encoding. None starts like a frame.

use serde::{Deserialize, Serialize};

use crate::raft::Time;

/// Follows the first segment of a side that reads the compact form. The other side sends frames as they
/// are until then.
pub(super) const READS_COMPACT: &[u8] = &[1];

/// A side of the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    /// A page or a process.
    Guest,
    /// The relay.
    Relay,
}

impl Side {
    /// The package's module is always a guest, so the compiler leaves the relay's side out of it.
    #[inline]
    pub(super) fn is_guest(self) -> bool {
        cfg!(all(target_family = "wasm", feature = "js")) || self == Self::Guest
    }
}

/// Frames keep their order within a lane. No frame overtakes an ordered one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Lane {
    /// Performs, the log, and everything else that a user waits for.
    Ordered,
    /// Cursors and the like. The relay sends batches: frames, each preceded by its length.
    Presence,
    /// The judge's snapshots, and states for other guests.
    Bulk,
}

/// A frame consists of blocks, which are compressed separately, and a block consists of segments.
#[derive(Debug, Serialize, Deserialize)]
pub(super) enum Segment<'a> {
    Ack(Ack),
    /// The next bytes of a lane.
    Data {
        /// Set if the sender wants an acknowledgement.
        number: Option<u64>,
        lane: Lane,
        /// Set on the last segment of a block.
        end: Option<BlockEnd>,
        #[serde(with = "serde_bytes")]
        bytes: &'a [u8],
    },
}

/// All segments up to the one with this number have arrived, by this time on the receiver's clock.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct Ack {
    pub(super) number: u64,
    pub(super) time: Time,
}

/// How to read a complete block.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub(super) struct BlockEnd {
    pub(super) is_compressed: bool,
    pub(super) ends_frame: bool,
}
