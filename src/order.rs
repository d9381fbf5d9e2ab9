//! What the store needs of the layer below it: a log whose order is decided there. In a cluster
//! [`Raft`] decides, in a room the relay does ([`crate::room`]).

use crate::raft::{Blob, Entry, Index, Log, Members, NodeId, Raft, Term, Time};

/// Stands for the judge of a room at rest, which joins when a message is sent to this address. Such
/// a message has the term 0, because that judge's term is not known yet.
pub const NEXT_JUDGE: NodeId = NodeId::MAX - 1;

/// A log whose order somebody decides, as a node sees it.
pub trait Order {
    /// The node's number.
    fn id(&self) -> NodeId;
    /// The current term.
    fn term(&self) -> Term;
    /// The leader of the current term, as far as the node knows.
    fn leader(&self) -> Option<NodeId>;
    /// Whether the node itself leads.
    fn is_leader(&self) -> bool;
    /// Whether the node leads and can propose entries now.
    fn takes_proposals(&self) -> bool;
    /// Whether the node can propose so many bytes now.
    fn has_room(&self, bytes: usize) -> bool;
    /// The log.
    fn log(&self) -> &Log;
    /// The last entry that is committed.
    fn commit_index(&self) -> Index;
    /// The members, of which some vote on the state.
    fn members(&self) -> &Members;
    /// Whether a live follower lacks entries up to `index`, so that a snapshot there would have to
    /// be sent to it.
    fn is_missed(&self, index: Index) -> bool;
    /// The name of another node; empty if it has none.
    fn name(&self, id: NodeId) -> Blob;
    /// What else is known of the user of another node, as JSON.
    fn claims(&self, _id: NodeId) -> Option<Blob> {
        None
    }
    /// Whether messages come from the node that they name as their sender, whoever else would like
    /// to be taken for it.
    fn vouches_for_senders(&self) -> bool {
        false
    }
    /// Whether what the node sends to the leader arrives, however long that takes.
    fn reaches_leader(&self) -> bool {
        false
    }
    /// Whether the node is without anybody who could tell it what is new. Then its user sees the state
    /// that it has.
    fn is_cut_off(&self) -> bool {
        false
    }
    /// Whether a room's relay is still sending what this node has missed.
    fn is_catching_up(&self) -> bool {
        false
    }
    /// Whether a guest continues a log that it already had, and so has not seen the relay's snapshot.
    fn has_resumed(&self) -> bool {
        false
    }
    /// The guest from which this one has taken over as a room's judge.
    fn predecessor(&self) -> Option<NodeId> {
        None
    }
    /// Whether the leader is asked for linearizable reads. In a room the relay is.
    fn leader_answers_reads(&self) -> bool {
        true
    }
    /// See [`Raft::slack`].
    fn slack(&self) -> Time {
        0
    }

    /// The entry at `index`, unless it is compacted or not there yet.
    fn entry(&self, index: Index) -> Option<&Entry> {
        self.log().get(index)
    }
}

impl Order for Raft {
    fn id(&self) -> NodeId {
        self.id()
    }

    fn term(&self) -> Term {
        self.term()
    }

    fn leader(&self) -> Option<NodeId> {
        self.leader()
    }

    fn is_leader(&self) -> bool {
        self.is_leader()
    }

    fn takes_proposals(&self) -> bool {
        self.takes_proposals()
    }

    fn has_room(&self, bytes: usize) -> bool {
        self.has_room(bytes)
    }

    fn log(&self) -> &Log {
        self.log()
    }

    fn commit_index(&self) -> Index {
        self.commit_index()
    }

    fn members(&self) -> &Members {
        self.members()
    }

    fn is_missed(&self, index: Index) -> bool {
        self.is_missed(index)
    }

    fn slack(&self) -> Time {
        self.slack()
    }

    fn name(&self, id: NodeId) -> Blob {
        self.members().get(id).map_or_else(Blob::default, |member| member.name.as_str().into())
    }
}
