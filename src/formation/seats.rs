//! Which members vote. A cluster has as many *seats* as its size; further members are learners.
//!
//! The leader frees a seat only for a node that waits for one, and only if a majority of the other
//! voters is live. A voter that closes while a learner waits keeps running until the learner has its
//! seat ([`Formation::must_stay`]). So all voters may close at once, as in a blue/green deployment.
//!
//! A silent voter soon gives its seat to a learner that is ready, so that the cluster survives the next
//! crash. It becomes a learner, and is only removed after `replace_after`: it may just be slow.

use super::set::Set;
use super::{Formation, Goodbyes, PRESENT_FOR};
use crate::raft::{Change, NodeId, Raft, Time};

/// After how many of the longest election timeout a member counts as silent.
const SILENT_TIMEOUTS: Time = 3;

impl Formation {
    /// Whether this node must keep running after it was closed, because the cluster needs its vote
    /// to promote a learner or to add a newcomer.
    pub fn must_stay(&self, raft: &Raft) -> bool {
        let (_, committed) = raft.committed_members();
        let waits = |id| !committed.is_voter(id) && !self.left.contains_key(&id);
        let has_learner = raft.members().iter().any(|(id, _)| id != raft.id() && waits(id));
        let can_add = !self.is_leaderless_for(2 * raft.config().election_timeout.1);
        self.takes_new_ids()
            && (raft.is_voter() || committed.is_voter(raft.id()))
            && (has_learner || can_add && self.has_new_ids())
    }

    /// Whether a newcomer asks to be added whose id is not that of a member.
    fn has_new_ids(&self) -> bool {
        self.newcomers.iter().any(|(id, newcomer)| {
            !self.roster.contains_key(id) && self.now < newcomer.heard + PRESENT_FOR
        })
    }

    /// Records that this member runs a newer version of the application than this node.
    pub fn note_newer_version(&mut self, member: NodeId) {
        self.newer.insert(member);
    }

    /// Records whether a newer version of the application has migrated the state.
    pub fn set_outdated(&mut self, is_outdated: bool) {
        self.is_outdated = is_outdated;
    }

    /// Records a goodbye. A member that stays to hand its seat over repeats it.
    pub(super) fn note_goodbye(&mut self, member: NodeId) {
        let earlier = self.left.get(&member).filter(|it| self.now < it.last + PRESENT_FOR);
        let first = earlier.map_or(self.now, |it| it.first);
        self.left.insert(member, Goodbyes { first, last: self.now });
    }

    /// The learners that may get a seat.
    pub(super) fn learners(&self, set: &Set, raft: &Raft) -> Vec<NodeId> {
        let learners = raft.members().iter().filter(|(id, member)| {
            let has_rejoined = set.member(*id).is_none() && set.with_id(&member.name).is_some();
            !member.voter && (has_rejoined || self.takes_new_ids())
        });
        learners.map(|(id, _)| id).collect()
    }

    /// The next change that drops a learner that is gone, fills a seat or frees one.
    pub(super) fn next_seat_change(&self, learners: &[NodeId], raft: &Raft) -> Option<Change> {
        let timeout = raft.config().election_timeout.1;
        let is_silent = |id| self.is_silent_for(id, SILENT_TIMEOUTS * timeout, raft);
        // A closing voter stays as long as there is a learner that might take its seat.
        let is_awaited = voters(raft).any(|id| self.closing_since(id, raft).is_some());
        let is_useless = |id: &&NodeId| self.is_gone(**id, raft) || is_awaited && is_silent(**id);
        if let Some(id) = learners.iter().find(is_useless) {
            return Some(Change::Remove(*id));
        }
        // A newer version is waited for, or the voter that made room for it would get the seat back.
        let rank = |id: &NodeId| (self.newer.contains(id) && raft.is_live(*id), raft.is_ready(*id));
        let successor = learners.iter().copied().max_by_key(rank).filter(|id| raft.is_ready(*id));
        let taken = raft.members().count_voters();
        if taken < self.size() || !self.takes_new_ids() {
            return successor.map(Change::Promote);
        }
        let has_no_spare = learners.iter().copied().all(is_silent);
        let is_wanted = successor.is_some() || has_no_spare && self.has_new_ids();
        // A stored log may have too many voters: early releases promoted every learner.
        if !is_wanted && taken == self.size() {
            return None;
        }
        if let Some(id) = self.vacant(raft) {
            return Some(Change::Remove(id));
        }
        // Only a leader can migrate the state, and until then a newer version does not get ready.
        // An outdated node leads only if no newer voter can, so another newer one is needed then.
        let is_older = |id| !self.newer.contains(&id);
        let needs_seat = !is_older(successor?) && (self.is_outdated || voters(raft).all(is_older));
        let makes_room = |id| needs_seat && id != raft.id() && is_older(id);
        // The successor may have crashed together with the voter.
        let has_successor = !self.is_silent_for(successor?, timeout, raft);
        let id = longest_silent(raft, &|id| has_successor && is_silent(id) || makes_room(id))?;
        raft.can_spare(id).then_some(Change::Demote(id))
    }

    /// Whether a newcomer that has asked since this time may be added: there is a seat for it, or all
    /// seats have live voters. A rollout stops the next voter as soon as the newcomer is ready, which must
    /// not happen while one that has crashed still holds a seat.
    pub(super) fn may_admit(&self, since: Time, raft: &Raft) -> bool {
        raft.members().len() < self.size() || live_voters(since, raft) >= self.size()
    }

    /// A voter whose seat may be freed now.
    fn vacant(&self, raft: &Raft) -> Option<NodeId> {
        let closing_since = voters(raft).filter_map(|id| self.closing_since(id, raft)).max();
        // A closing voter cannot wait for `replace_after`, and without it the others might have no
        // majority to replace one that has crashed.
        let has_crashed = |id| {
            closing_since.is_some()
                && self.is_silent_for(id, raft.config().election_timeout.1, raft)
        };
        let id = longest_silent(raft, &|id| self.is_gone(id, raft) || has_crashed(id))?;
        let others = raft.members().count_voters() - 1;
        let are_live =
            closing_since.is_none_or(|at| live_voters_without(id, at, raft) > others / 2);
        (are_live && raft.can_spare(id)).then_some(id)
    }

    fn is_gone(&self, member: NodeId, raft: &Raft) -> bool {
        self.closing_since(member, raft).is_some()
            || self.has_left(member, raft)
            || self.is_silent_for(member, self.replace_after, raft)
    }

    fn is_silent_for(&self, member: NodeId, ms: Time, raft: &Raft) -> bool {
        raft.silent_since(member).is_some_and(|since| self.now >= since.saturating_add(ms))
    }

    /// When a member began to close, if its last goodbye is recent.
    fn closing_since(&self, member: NodeId, raft: &Raft) -> Option<Time> {
        let goodbyes = self.left.get(&member)?;
        (self.now < goodbyes.last + raft.config().election_timeout.0).then_some(goodbyes.first)
    }

    /// Whether a member has closed and has not come back with its memory since.
    pub(super) fn has_left(&self, member: NodeId, raft: &Raft) -> bool {
        let Some(left) = self.left.get(&member) else { return false };
        // Its last replies may arrive after its goodbye. If it is back, a new leader soon hears it.
        let timeout = raft.config().election_timeout.0;
        let is_back = raft.last_heard(member).is_some_and(|heard| heard > left.last + timeout);
        !is_back && self.is_silent_for(member, timeout, raft)
    }
}

/// How many voters have replied after `since`. The leader counts itself.
fn live_voters(since: Time, raft: &Raft) -> usize {
    live_voters_without(0, since, raft)
}

/// The same without `member`. No member has the number 0.
pub(super) fn live_voters_without(member: NodeId, since: Time, raft: &Raft) -> usize {
    let is_live = |id| id == raft.id() || raft.last_heard(id) > Some(since);
    voters(raft).filter(|id| *id != member && is_live(*id)).count()
}

/// The eligible voter whose last reply is the oldest. The leader comes last.
fn longest_silent(raft: &Raft, is_eligible: &dyn Fn(NodeId) -> bool) -> Option<NodeId> {
    let eligible = voters(raft).filter(|id| is_eligible(*id));
    eligible.min_by_key(|id| raft.silent_since(*id).unwrap_or(Time::MAX))
}

fn voters(raft: &Raft) -> impl Iterator<Item = NodeId> {
    raft.members().iter().filter(|(_, member)| member.voter).map(|(id, _)| id)
}
