//! What a room and its branches tell each other. Each relay with guests of a room has a branch of it, and
//! one of them also has the room itself. Between relays the messages cross the bus, so new variants come
//! at the end, and relays of two releases can serve one room while they are being replaced.

use serde::{Deserialize, Serialize};

use super::close::CloseReason;
use super::visitor::Visitor;
use crate::raft::Blob;
use crate::room::protocol::{Chunk, ConnectionId, GuestId, Index, Position, ToKeeper};

/// A relay's number, which it draws when it starts.
pub type RelayId = u64;

/// From a branch to the room.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum ToRoom {
    /// A guest has connected, or has new claims.
    Arrived(Visitor),
    /// A guest has everything up to here, and wants every record from now on. Answered with
    /// [`ToBranch::Follow`] or [`ToBranch::Behind`].
    Enter {
        /// Its connection.
        connection: ConnectionId,
        /// The last entry that it has.
        from: Position,
        /// It has just read the log up to there.
        has_read: bool,
    },
    /// A guest that reads the log still needs what comes behind this index.
    Reached {
        /// Its connection.
        connection: ConnectionId,
        /// The index.
        index: Index,
    },
    /// A guest has something for the keeper.
    Keeper {
        /// Its connection.
        connection: ConnectionId,
        /// The message.
        message: ToKeeper,
    },
    /// A chunk of a guest's snapshot.
    Chunk {
        /// Its connection.
        connection: ConnectionId,
        /// The chunk.
        chunk: Chunk,
    },
    /// A guest has sent something to another one, or to all.
    Frame {
        /// Its connection.
        connection: ConnectionId,
        /// The other guest, or [`crate::presence::EVERYONE`].
        to: GuestId,
        /// The frame.
        frame: Blob,
    },
    /// A guest enters once more on the same socket, which counts as another connection.
    Renumbered {
        /// The number of its connection until now.
        old: ConnectionId,
        /// From now on.
        new: ConnectionId,
    },
    /// A guest's token has expired. It can do nothing more.
    Expired(ConnectionId),
    /// A guest's connection has ended.
    Left(ConnectionId),
    /// The token of a guest that has left was revoked.
    Revoked(GuestId),
}

/// From the room to a branch.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum ToBranch {
    /// For one guest.
    Frame {
        /// Its connection.
        to: ConnectionId,
        /// The frame.
        frame: Blob,
    },
    /// For every guest that has entered, but not for the one with this connection.
    Others {
        /// The connection.
        except: ConnectionId,
        /// The frame.
        frame: Blob,
    },
    /// For every guest that gets all records, but not for the one with this connection.
    Followers {
        /// The connection, if there is one.
        except: Option<ConnectionId>,
        /// The frame.
        frame: Blob,
        /// The keeper knows the log up to this index.
        known: Index,
    },
    /// From now on a guest gets all records.
    Follow {
        /// Its connection.
        connection: ConnectionId,
        /// What it lacks.
        frames: Vec<Blob>,
    },
    /// What a guest lacks is not at hand any more: it has to read the log.
    Behind {
        /// Its connection.
        connection: ConnectionId,
        /// The keeper knows the log up to this index.
        known: Index,
    },
    /// A guest's connection ends.
    Close {
        /// The connection.
        connection: ConnectionId,
        /// The reason.
        reason: CloseReason,
    },
    /// The connections of all guests end.
    CloseAll(CloseReason),
}
