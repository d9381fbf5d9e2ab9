//! A node's inputs, outputs and packets.

use serde::{Deserialize, Serialize};

use crate::raft::{self, Change, Index, NodeId, Persist, PersistSeq, Refused, Saved, Term};
use crate::room::{FromRelay, GuestId, ToRelay};
use crate::store::{self, Call, Fault, Return};

/// What one node sends to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Packet {
    /// A message of Raft.
    #[cfg_attr(not(feature = "clusters"), serde(with = "crate::encode::absent"))]
    Raft(raft::Message),
    /// A message of the store.
    Store(store::Message),
}

/// Where a node's writes go.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Durability {
    /// Nowhere. A node that stops is never started again, so every write counts as durable at once.
    Volatile,
    /// To storage. The caller answers each [`Output::persist`] with [`Input::Persisted`].
    Durable,
}

/// One thing that happened to a node.
#[derive(Debug)]
pub enum Input<S> {
    /// The cluster has formed, or the node restarts in it.
    Start {
        /// Raft's settings, with the members.
        config: raft::Config,
        /// What storage has of the node.
        saved: Saved,
    },
    /// The node is a guest of a room, and has this of the room's log.
    Join {
        /// The guest's id.
        id: GuestId,
        /// What storage has of the log.
        saved: Saved,
    },
    /// From now on a guest writes its log to storage ([`Output::persist`]), as a copy for the next
    /// start.
    Store,
    /// A guest's connection to the relay is there, or has ended.
    Connected(bool),
    /// The relay has sent this to a guest.
    Relay(FromRelay),
    /// A guest's relay takes frames of so many bytes at most.
    Limit(usize),
    /// A guest's relay needs a snapshot for the room's history.
    SnapshotWanted,
    /// Somebody waits for a room's saved state. See [`store::Store::request_save`].
    SaveRequested,
    /// See [`store::Store::handle_revoked`].
    Revoked(NodeId),
    /// Answers [`store::Notice::Replayed`].
    ApproveReplay {
        /// The relay has copied the old snapshot and log.
        has_copy: bool,
    },
    /// Whether the page of a guest is visible.
    Visible(bool),
    /// Time has passed, or the client has something new.
    Tick,
    /// A packet arrived.
    Receive {
        /// The member that sent it.
        from: NodeId,
        /// The app version in its frame's header.
        version: u32,
        /// What it sent.
        packet: Packet,
    },
    /// A client asks for a session, and the next input has its first performs. The node waits for
    /// those, so that both become one append.
    ReceiveOpen {
        /// The member that sent it.
        from: NodeId,
        /// The app version in its frame's header.
        version: u32,
        /// Its [`store::Body::Open`].
        packet: Packet,
    },
    /// This write and all before it are durable.
    Persisted(PersistSeq),
    /// The user code in [`Output::call`] returned.
    Returned(Return<S>),
    /// Change the configuration, if this node leads. Answered in [`Output::changed`].
    Change(Change),
    /// This member's host is known to be dead.
    PeerDown(NodeId),
    /// The same for a host that has said goodbye.
    PeerLeft(NodeId),
    /// Work waits for the other members, so this node is quiesced no longer
    /// ([`raft::Config::quiesce_interval`]).
    Wake,
    /// [`raft::Input::Write`].
    Write,
    /// If this node leads: hand leadership to this member, or, if it is `None`, to the live voter
    /// with the longest log.
    Transfer(Option<NodeId>),
    /// [`Input::Close`] follows: store the state first ([`super::Node::rest_progress`]).
    Rest,
    /// For an adopted node: the snapshot of its host's own node.
    Snapshot(raft::Snapshot),
    /// The node is about to stop, and its client has ended: hand leadership over.
    Close,
}

/// Everything that one call asks of its caller, in the order in which to do it.
#[derive(Debug)]
#[must_use = "an output that is dropped loses messages, writes and settlements"]
pub struct Output<S> {
    /// Writes to start, in order.
    pub persist: Vec<Persist>,
    /// What to send now. Everything that the messages depend on is durable.
    pub send: Vec<(NodeId, Packet)>,
    /// What a guest sends to the relay, before what it sends to other guests.
    pub requests: Vec<ToRelay>,
    /// What the caller may want to know.
    pub events: Vec<Event>,
    /// The answer to [`Input::Change`]: the index of its entry, or why there is none.
    pub changed: Option<Result<Index, Refused>>,
    /// User code to run now. The next input must be [`Input::Returned`] with what it returns.
    pub call: Option<Call<S>>,
}

impl<S> Default for Output<S> {
    fn default() -> Self {
        Self {
            persist: Vec::new(),
            send: Vec::new(),
            requests: Vec::new(),
            events: Vec::new(),
            changed: None,
            call: None,
        }
    }
}

/// Something that the caller may want to know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// The term changed, or the leader that this node knows.
    Leader {
        /// The current term.
        term: Term,
        /// Its leader, as far as this node knows.
        leader: Option<NodeId>,
    },
    /// The configuration in force changed, or it was there already and is committed now.
    Members,
    /// A member sent a message that no correct member sends. It was ignored.
    Invalid {
        /// The sender.
        from: NodeId,
        /// What was wrong.
        error: raft::Invalid,
    },
    /// The user's code or state has a fault.
    Fault(Fault),
    /// The user's code has changed, or may have.
    Store(store::Notice),
}
