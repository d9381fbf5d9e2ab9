//! Detecting storage that was restored from an old copy, which Raft assumes never happens.
//!
//! - If the leader knows that the member once had more, it asks ([`Body::Acknowledged`]): a delayed
//!   rejection looks the same, and only the member can tell. A member that is behind may also have
//!   forgotten a vote, so the leader removes it, and it rejoins empty under a new number. Without a
//!   live majority of other voters the removal would stall the cluster, so then the member keeps its
//!   seat and catches up.
//! - If the restored member has helped to elect a leader that lacks committed entries, a member that
//!   has them notices ([`Raft::contradicts_committed`]) before Raft overwrites them.

use super::Formation;
use super::seats::live_voters_without;
use super::types::{Body, To};
use crate::raft::{AppendResult, Change, NodeId, Raft};

impl Formation {
    /// Asks a member whether it has lost entries, if its reply to this leader suggests so.
    pub(super) fn check_reply(&mut self, from: NodeId, result: AppendResult, raft: &Raft) {
        let AppendResult::Rejected { hint, .. } = result else { return };
        let Some(peers) = raft.matched() else { return };
        let Some((_, matched)) = peers.iter().find(|(id, _)| *id == from) else { return };
        let as_leader = self.closed_leader.filter(|(id, _)| *id == from).map_or(0, |(_, at)| at);
        // A later leader may rightly truncate what is not committed.
        let index = as_leader.max(raft.commit_index().min(*matched));
        if hint.index < index
            && let Some(member) = self.member(from, Some(raft))
        {
            self.send(To::Member(member), Body::Acknowledged { index });
        }
    }

    /// Removes the member that is behind, once a majority of other voters has proved to be live.
    pub(super) fn next_rollback_change(&mut self, raft: &Raft) -> Option<Change> {
        let (id, since) = self.behind?;
        let members = raft.members();
        if !members.contains(id) || self.now > since + 2 * raft.config().election_timeout.1 {
            self.behind = None;
            return None;
        }
        (live_voters_without(id, since, raft) >= members.quorum()).then_some(Change::Remove(id))
    }
}
