//! Appends, snapshots and errors.

pub use conflux::room::service::Snapshot;
use conflux::room::{Position, Record};

/// A record to append, and where it is meant to stand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Append {
    /// The room's name.
    pub room: String,
    /// The position behind which the record is to stand.
    pub prev: Position,
    /// The record.
    pub record: Record,
}

/// A compare-and-swap of the text under an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Swap {
    /// The key.
    pub id: String,
    /// The text that may be replaced, if any.
    pub from: Option<String>,
    /// The new text.
    pub to: String,
}

/// Why a room's log cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// What is stored is not what was written.
    #[error("the log of the room {room:?} is damaged: {what}")]
    Damaged {
        /// The room's name.
        room: String,
        /// What is damaged.
        what: String,
    },
    /// There is no space for what was to be written.
    #[error("the storage has no space left for the room {room:?}")]
    Full {
        /// The room's name.
        room: String,
    },
    /// The room has more bytes than it may have.
    #[error("the room {room:?} has more than {max} bytes")]
    TooLarge {
        /// The room's name.
        room: String,
        /// How many it may have.
        max: u64,
    },
    /// The storage cannot be used at the moment.
    #[error("the storage is unavailable for the room {room:?}: {what}")]
    Unavailable {
        /// The room's name.
        room: String,
        /// The reason.
        what: String,
    },
    /// The storage does not work.
    #[error("the storage failed for the room {room:?}: {what}")]
    Failed {
        /// The room's name.
        room: String,
        /// The reason.
        what: String,
    },
}
