//! A state from another node, in chunks, for a node that has diverged.
//!
//! The node asks the leader for one chunk after the other; if it leads itself, it asks the other
//! members, and goes on with the first that answers. A member whose state is sound saves its
//! committed state for the first chunk and keeps it while it is asked for. The state replaces that
//! of the node once the node has committed the entry behind which it is the state.
//!
//! A chunk is asked for once. While it is overdue the node sends *probes*, which are answered with
//! an empty chunk behind the real one. If that arrives alone, the chunk is asked for again. A probe
//! asks for bytes far beyond the end.
//!
//! Perhaps nobody has a good state any more: all nodes have started anew, with a reducer that makes other
//! states of the same log. Then each goes on with its own, and the next check finds right what most have.

use super::message::Body;
use crate::raft::{Blob, NodeId, Position, Time};
use crate::sorted::{SortedMap, SortedSet};

/// A member that sends no chunk for this many retry intervals is asked no more.
pub(super) const MAX_SILENT: usize = 4;

/// A probe's offset counts down from here. Every real offset is below half of it.
const MAX_OFFSET: u64 = u32::MAX as u64;

/// Whether a request with this offset is a probe.
pub(super) fn is_probe(offset: u64) -> bool {
    offset > MAX_OFFSET / 2
}

/// What a member was last sent to get the next chunk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Sent {
    /// The request.
    Request,
    /// A probe behind the request.
    Probe,
}

/// What a state is fetched for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Purpose {
    /// It replaces the wrong state of this node.
    Mend,
    /// This node, which leads, makes it a state of its own, newer version of the application.
    Upgrade,
    /// It is a snapshot behind which this node compacts its log. The node has no state of this
    /// version.
    Compact,
}

/// A state that is on its way to this node.
#[derive(Debug)]
pub(super) struct Fetch {
    pub(super) purpose: Purpose,
    /// The entry behind which it is the state, once the leader has said so.
    pub(super) at: Option<Position>,
    pub(super) data: Vec<u8>,
    /// All of it has arrived.
    pub(super) complete: bool,
    /// When to ask for the next chunk.
    pub(super) ask_at: Time,
    /// The members whose answer may be on its way.
    pub(super) sent: SortedMap<NodeId, Sent>,
    /// For how many retry intervals it has been asked for.
    pub(super) asked: usize,
    /// The member that sent the last chunk.
    pub(super) giver: Option<NodeId>,
    /// The members that have said that they have no good state either.
    pub(super) refused: SortedSet<NodeId>,
    /// A guest has tried the relay's snapshot instead.
    pub(super) has_reloaded: bool,
}

impl Fetch {
    pub(super) fn new(purpose: Purpose) -> Self {
        Self {
            purpose,
            at: None,
            data: Vec::new(),
            complete: false,
            ask_at: 0,
            sent: SortedMap::new(),
            asked: 0,
            giver: None,
            refused: SortedSet::default(),
            has_reloaded: false,
        }
    }

    /// The request for the next chunk, or a probe if this member has had the request.
    pub(super) fn ask(&mut self, member: NodeId) -> Body {
        let (offset, sent) = match self.sent.contains_key(&member) {
            true => (self.probe_offset(), Sent::Probe),
            false => (self.data.len() as u64, Sent::Request),
        };
        self.sent.insert(member, sent);
        Body::Fetch { at: self.at, offset, snapshot: self.purpose == Purpose::Compact }
    }

    /// The offset of a probe behind the request for the next chunk.
    pub(super) fn probe_offset(&self) -> u64 {
        MAX_OFFSET.saturating_sub(self.data.len() as u64)
    }

    /// Whether this member has answered neither the request nor a probe.
    pub(super) fn is_probing(&self, member: NodeId) -> bool {
        self.sent.get(&member) == Some(&Sent::Probe)
    }

    /// The member that is asked for the next chunk, as long as it answers.
    pub(super) fn asks(&self) -> Option<NodeId> {
        self.giver.filter(|_| self.asked < MAX_SILENT)
    }
}

/// A request for a chunk of the state.
#[derive(Debug)]
pub(super) struct Asked {
    pub(super) from: NodeId,
    pub(super) at: Option<Position>,
    pub(super) offset: u64,
    /// The newest snapshot is asked for, not the state.
    pub(super) snapshot: bool,
}

/// What a node gives to others that ask for its state.
#[derive(Debug, Default)]
pub(super) struct Giving {
    pub(super) asked: Vec<Asked>,
    /// The senders and offsets of probes, which are answered after the requests.
    pub(super) probes: Vec<(NodeId, u64)>,
    /// The state, as a snapshot.
    pub(super) state: Option<(Position, Blob)>,
}

impl Giving {
    /// The requests for a snapshot.
    pub(super) fn take_snapshot_requests(&mut self) -> Vec<Asked> {
        let all = std::mem::take(&mut self.asked);
        let (snapshots, states) = all.into_iter().partition(|asked| asked.snapshot);
        self.asked = states;
        snapshots
    }
}
