//! The settings of one node and their defaults.

use super::membership::Members;
use super::types::{NodeId, Time};

/// How many bytes of a large transfer go into one message, unless the connection is known to be fast.
/// Heartbeats and their replies wait behind such a message.
pub(crate) const BULK_BYTES: usize = 64 << 10;

/// What a node writes, of all that it must remember after a crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Keeps {
    /// Everything.
    Everything,
    /// Everything as long as others rely on it. A learner follows in memory.
    Relied,
    /// Nothing: the node is never started again once it has stopped. So whatever it would write counts as
    /// durable at once, and no output asks for a write.
    Nothing,
}

/// The settings of one node.
#[derive(Clone, Debug)]
pub struct Config {
    /// The node's own id, never 0.
    pub id: NodeId,
    /// The configuration with which a log without a snapshot begins. A node that has yet to join a
    /// cluster starts with an empty one and waits until a leader sends to it.
    pub members: Members,
    /// The shortest and the longest election timeout, in ms. Every election timeout is drawn at
    /// random from this range.
    pub election_timeout: (Time, Time),
    /// The first election timeout of the node, in ms; `None` for one that is drawn like all others.
    /// A cluster that has just formed has no leader yet, so one node need not wait.
    pub first_election: Option<Time>,
    /// The longest time between two messages of a leader to a follower, in ms.
    pub heartbeat_interval: Time,
    /// The longest time between two messages of a leader to a quiesced follower, in ms; `None` when
    /// followers are never quiesced. Set it only where something other than heartbeats tells who is
    /// dead ([`super::Input::PeerDown`]), or where it is enough to notice a dead leader once there
    /// is work.
    pub quiesce_interval: Option<Time>,
    /// The longest time between two messages of a leader to a follower that has everything, in ms, where
    /// followers are never quiesced. It should be well below the election timeout, so that a dead leader is
    /// noticed as soon as ever.
    pub idle_interval: Time,
    /// How long a follower that waits for nothing may go without hearing of a new commit index, in
    /// ms. The next entries mostly bring it within this time, which saves a message.
    pub commit_delay: Time,
    /// A leader sends at once to as many voters as a commit needs, and to whoever waits. All the others are
    /// sent what came meanwhile together, and then nothing for so many ms for each of them.
    pub share_delay: Time,
    /// The node runs in a tab, so its timeouts follow its own delays ([`super::Raft::slack`]).
    pub is_tab: bool,
    /// What the node writes.
    pub keeps: Keeps,
    /// Snapshots end with hashes of their last entries, for [`super::Raft::contradicts_committed`].
    pub has_trails: bool,
    /// How many bytes of entries, or of a chunk, go into one message. A larger entry is sent in
    /// chunks.
    pub max_message_bytes: usize,
    /// How many messages with entries may be in flight to one follower.
    pub max_inflight: usize,
    /// How many bytes of entries may be in flight to one follower, however late it replies. A larger
    /// entry is sent in chunks, unless the follower has shown that it is fast.
    pub min_window: usize,
    /// How many bytes of entries may be uncommitted before proposals are refused with
    /// [`super::Refused::Busy`].
    pub max_uncommitted_bytes: usize,
    /// The largest entry or snapshot that is accepted from a peer in chunks, in bytes.
    pub max_transfer_bytes: u64,
}

impl Config {
    /// The defaults for a node in a cluster of `members`.
    pub fn new(id: NodeId, members: Members) -> Self {
        Self {
            id,
            members,
            election_timeout: (300, 500),
            first_election: None,
            heartbeat_interval: 50,
            quiesce_interval: None,
            idle_interval: 0,
            commit_delay: 0,
            share_delay: 0,
            is_tab: false,
            keeps: Keeps::Everything,
            has_trails: false,
            max_message_bytes: 256 << 10,
            max_inflight: 64,
            min_window: 32 << 10,
            max_uncommitted_bytes: 16 << 20,
            max_transfer_bytes: 1 << 30,
        }
    }
}
