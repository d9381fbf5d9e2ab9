//! Finding a cluster that already runs on the channel, so that a deployment does not found a second.
//!
//! A member answers each newcomer with [`Body::Formed`], and a node that has heard this founds no
//! cluster. A proposer waits briefly for that answer. If the answer is lost, two clusters exist.
//! They find each other because leaders broadcast the same message, to which members of another
//! cluster reply with [`Body::Rival`].
//!
//! **Why yielding loses nothing.** A node leaves its cluster only if its own log has no action,
//! committed or not, and it leaves under a new nonce, which to Raft is a crash. An acknowledged
//! action is in the logs of a majority, and that majority stays.

use super::set::{Member, Set};
use super::types::{Body, Event, Refusal, To};
use super::{ANNOUNCE_PAUSE, Formation, NO_LEADER_TIMEOUT, PRESENT_FOR, State};
use crate::raft::{Raft, Time};

impl Formation {
    /// Whether this node could join the cluster of this set, and had no part in it so far.
    pub(super) fn is_other_cluster(&self, set: &Set) -> bool {
        set.members().len() == self.size()
            && self.set() != Some(set)
            && !set.members().iter().any(|member| self.nonces.contains(&member.nonce))
    }

    /// Records that the node with this id is a member of a running cluster.
    pub(super) fn note_cluster(&mut self, member: String) {
        self.answers.insert(member, self.now);
        if let State::Forming(Some(_)) = self.state {
            self.withdraw();
        }
    }

    /// A node with this id looks for a cluster. If the member of that id has stopped answering, it
    /// was restarted empty. When that is true of all members, there is no state left to wait for.
    pub(super) fn note_empty_start(&mut self, id: &String) {
        if self.answers.get(id).is_some_and(|at| self.now >= at + PRESENT_FOR) {
            self.answers.remove(id);
        }
    }

    /// Reports that the cluster that this node waits for has gone silent.
    pub(super) fn check_answers(&mut self) {
        if self.answers.values().max().is_some_and(|at| self.now >= at + NO_LEADER_TIMEOUT) {
            let members = self.answers.keys().cloned().collect();
            self.out.events.push(Event::Refused { why: Refusal::Amnesia, members });
        }
    }

    /// Whether this node tells others about its cluster. A set that never had a leader may never
    /// get one.
    pub(super) fn represents_cluster(&self, raft: &Raft) -> bool {
        self.discovers && raft.log().last().index > 0 && (!self.closing || self.must_stay(raft))
    }

    /// Broadcasts the set when that is due. The leader does so, and so does a node without a leader,
    /// which learns from the replies whether it was removed or its cluster has yielded.
    pub(super) fn announce(&mut self, set: &Set, raft: &Raft) {
        if is_following(raft) || !self.represents_cluster(raft) {
            self.next_announcement = None;
            return;
        }
        let first = if raft.is_leader() { self.now } else { self.now + ANNOUNCE_PAUSE };
        if self.now < *self.next_announcement.get_or_insert(first) {
            return;
        }
        self.next_announcement = Some(self.now + ANNOUNCE_PAUSE);
        self.send(To::Everyone, Body::Formed { set: set.clone() });
    }

    /// A member of another cluster of this size has announced it.
    pub(super) fn handle_other_cluster(&mut self, from: Member, raft: &Raft, has_actions: bool) {
        if raft.log().last().index == 0 {
            return self.start_over(from.id);
        }
        // Only leaders compare ages, or each cluster could yield to the other's oldest member.
        let age = if raft.is_leader() { self.now - self.formed_at } else { 0 };
        self.send(To::Member(from), Body::Rival { age, has_actions });
    }

    /// A member of another cluster has replied to this node's announcement.
    pub(super) fn handle_rival(
        &mut self,
        from: Member,
        (rival_age, rival_has_actions): (Time, bool),
        raft: &Raft,
        has_actions: bool,
    ) {
        if has_actions {
            if rival_has_actions {
                self.refuse(To::Member(from), Refusal::OtherSet);
            }
        } else if !is_following(raft)
            && (rival_has_actions || rival_age > self.now - self.formed_at)
        {
            if raft.is_leader() {
                self.send_to_members(&Body::Yield { to: from.id.clone() });
            }
            self.start_over(from.id);
        }
    }

    /// Leaves the cluster and becomes a newcomer, which waits for the cluster of `member`.
    pub(super) fn start_over(&mut self, member: String) {
        if self.closing {
            return self.stop();
        }
        let fresh = Self::new(self.me.id.clone(), self.plan.clone(), self.now, 0);
        let old = std::mem::replace(self, fresh);
        (self.rng, self.nonces, self.out) = (old.rng, old.nonces, old.out);
        (self.replace_after, self.discovers) = (old.replace_after, old.discovers);
        self.learners = old.learners;
        self.out.events.push(Event::StartedOver);
        self.withdraw();
        self.note_cluster(member);
    }
}

fn is_following(raft: &Raft) -> bool {
    raft.leader().is_some() && !raft.is_leader()
}
