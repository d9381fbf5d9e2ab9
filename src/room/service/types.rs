//! The configuration, inputs and effects of a room service.

use super::close::CloseReason;
use super::frames::Received;
use super::life::Life;
use super::log::{Request, Response};
use super::messages::{RelayId, ToBranch, ToRoom};
use super::replay::Replay;
use super::visitor::Visitor;
use crate::raft::Blob;
use crate::room::protocol::{Epoch, GuestId, Position};

/// Identifies a socket: the id of its first connection. A guest that enters again gets a new
/// connection on the same socket.
pub type SocketId = u64;

/// A room's limits.
#[derive(Clone, Copy, Debug)]
pub struct Config {
    /// The maximum number of users, and separately of guests that serve HTTP requests.
    pub max_guests: usize,
    /// How many bytes of proposals may wait for the log before the judge is disconnected.
    pub max_ahead: usize,
    /// The newest app version that may judge.
    pub max_version: u32,
    /// How many bytes of recent records are kept in memory.
    pub recent_bytes: usize,
    /// About how many bytes of records one step of a replay reads.
    pub replay_bytes: usize,
    /// Judges are servers that can join on demand. See [`Demand`].
    pub on_demand: bool,
    /// Such a server supplies the room's first state.
    pub is_seeded: bool,
    /// A judge with a long round trip gives way to a clearly faster guest.
    pub replaces_slow_judge: bool,
    /// What remains of the room's earlier logs. When that changes, the service must be replaced.
    pub life: Life,
}

impl Default for Config {
    fn default() -> Self {
        let (max_guests, max_ahead, max_version) = (usize::MAX, usize::MAX, u32::MAX);
        Self {
            max_guests,
            max_ahead,
            max_version,
            recent_bytes: 1 << 20,
            replay_bytes: 256 << 10,
            on_demand: false,
            is_seeded: false,
            replaces_slow_judge: false,
            life: Life::default(),
        }
    }
}

/// A room that is stored as a state, without actions after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Saved {
    /// The end of its log.
    pub end: Position,
    /// The version of the app that has saved it.
    pub version: u32,
    /// A server has reported that it has mirrored this state.
    pub is_mirrored: bool,
}

/// What a room needs from the servers that judge on demand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Demand {
    /// It has users or HTTP requests, but no working judge.
    Judge {
        /// Its log is empty.
        is_new: bool,
    },
    /// It has users, who need no judge yet. A server may have work of its own there.
    Optional(Saved),
    /// Only servers are left in it.
    Release,
}

/// Something that happens to a room.
#[derive(Clone, Debug)]
pub enum Input {
    /// An empty room may rest. This precedes the arrival of its first guest.
    Saved(Saved),
    /// A guest has connected. Of a guest's two sockets, the one with the higher number stays.
    Connected(Visitor, usize),
    /// A guest brings pending work from this epoch; 0 if it does not know.
    Remembers(SocketId, Epoch),
    /// A guest has sent a frame.
    Received(SocketId, Received),
    /// A transfer from or to a guest is making progress. A ping or its answer may wait behind it.
    Progress(SocketId),
    /// A socket has become silent (`true`), or was heard again.
    Silent(SocketId, bool),
    /// A guest has renewed its token, and has this name and these claims now.
    Renewed(SocketId, Blob, Blob),
    /// A guest's token has expired.
    Expired(SocketId),
    /// A socket has closed, whichever side closed it.
    Disconnected(SocketId),
    /// The token of a guest that has disconnected was revoked.
    Revoked(GuestId),
    /// The result of [`Effect::Replay`].
    Replayed(Replay),
    /// The result of [`Effect::Log`].
    Log(Response),
    /// A message from another relay's branch.
    FromBranch(RelayId, ToRoom),
    /// A message from the relay that owns the room.
    FromOwner(RelayId, ToBranch),
    /// Another relay has exited, or its messages may have been lost.
    RelayLost(RelayId),
    /// The deadline has passed.
    Tick,
    /// Closes every connection. This is the last input.
    Close(CloseReason),
}

/// Something that the caller must do. Effects run in order.
#[derive(Clone, Debug)]
pub enum Effect {
    /// Send a frame on these sockets.
    Send(Vec<SocketId>, Blob),
    /// Close a socket. The first reason counts.
    Close(SocketId, CloseReason),
    /// Once the socket can take more data, call [`Replay::step`], on any thread. This supersedes the
    /// socket's earlier replay.
    Replay(SocketId, Replay),
    /// Run a request on the room's log.
    Log(Request),
    /// Send a message to another relay's branch.
    ToBranch(RelayId, ToBranch),
    /// Send a message to the relay that owns the room.
    ToOwner(RelayId, ToRoom),
    /// The service cannot continue: answer with [`Input::Close`].
    Stop(StopReason),
}

/// Why a service cannot continue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// The room's owner has changed, or a backup was restored. Guests can reconnect at once.
    Superseded,
    /// The start of the log is missing, and no snapshot replaces it.
    Damaged,
}
