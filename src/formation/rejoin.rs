//! Nodes that join a fixed cluster after it has formed: members that have lost their memory, and new
//! nodes.
//!
//! A node with a known id and a new nonce may have voted and does not know for whom. To Raft it
//! must not be the same member (dissertation §3.8). So the leader removes its *former self*, the
//! start that was a member, and adds the *newcomer* under a new number, which is its nonce: first
//! as a learner (dissertation §4.2.1), then as a voter. Each step is a configuration change, for
//! which a majority must be there.
//!
//! A newcomer with an id of its own is added as a learner, if the members were not named.
//! `seats` decides when it votes. A member that was removed and comes back starts over as a newcomer,
//! unless another start has taken its id (`REPLACED`).
//!
//! - Only the leader acts on it, because only the leader knows which members answer. If the former
//!   self does, two nodes have one id: the newcomer is told (`DUPLICATE_ID`) and waits.
//! - The newcomer repeats its hello until it is a member in a committed configuration.
//! - Members that have had no leader for ten seconds report that to their own users and to any
//!   newcomer: without a majority no node can add it. It keeps waiting.

use super::set::{Member, Set};
use super::types::{Body, Event, Output, Refusal, To};
use super::{Formation, HELLO_PAUSE, NO_LEADER_TIMEOUT, Newcomer, PRESENT_FOR, State};
use crate::raft::{Change, NodeId, Raft, Time};
use crate::sorted::SortedSet;

/// How many learners a cluster takes: enough to replace the largest cluster at once.
const MAX_LEARNERS: usize = 63;
/// A member that still answers this long after the newcomer's first hello counts as alive, in ms.
/// What answers earlier may be a late message of a start that is dead.
const ALIVE_AFTER: Time = 2_000;
/// How long a leader waits before it checks again which change is next, in ms.
const REVIEW_PAUSE: Time = 60;

impl Formation {
    /// This node's number in Raft; `None` while it belongs to no cluster.
    pub fn number(&self) -> Option<NodeId> {
        self.set().map(|set| number(set, self.me.nonce))
    }

    /// Whether this node waits for its cluster to add it.
    pub fn is_joining(&self) -> bool {
        self.joining
    }

    /// The member with this number in Raft: a member of the set, or one that was added later under
    /// its nonce.
    pub fn member(&self, number: NodeId, raft: Option<&Raft>) -> Option<Member> {
        if let Some(member) = self.set()?.member(number) {
            return Some(member.clone());
        }
        let member = raft?.members().get(number)?;
        Some(Member { id: member.name.clone(), nonce: number })
    }

    /// Whether [`Formation::handle_raft`] is due.
    pub fn is_review_due(&self, now: Time) -> bool {
        let is_due = |at: Option<Time>| at.is_some_and(|at| now >= at);
        is_due(self.next_review) || is_due(self.next_announcement)
    }

    /// From now on the node neither is nor becomes a member of a cluster.
    pub fn stop(&mut self) {
        self.state = State::Refused;
    }

    /// Looks at the leader and the members in this node's Raft, and says which configuration change
    /// is next if this node leads. To be called when the leader or the members have changed, and
    /// when [`Formation::is_review_due`].
    pub fn handle_raft(&mut self, now: Time, raft: &Raft) -> Output {
        self.now = self.now.max(now);
        let Some(set) = self.set().cloned() else { return Output::default() };
        self.leaderless_since = match raft.leader() {
            Some(_) => None,
            None => self.leaderless_since.or(Some(self.now)),
        };
        let members = raft.members();
        if !members.is_empty() {
            let name = |id: NodeId, name: &str| match set.member(id) {
                Some(member) => (member.id.clone(), id),
                None => (name.to_string(), id),
            };
            self.roster = members.iter().map(|(id, member)| name(id, &member.name)).collect();
            let numbers: SortedSet<_> = members.iter().map(|(id, _)| id).collect();
            self.past_numbers.extend(numbers.iter().copied());
        }
        // Only the committed configuration counts: the entry that adds this node may still be
        // truncated.
        let (_, committed) = raft.committed_members();
        self.joining &= !committed.contains(number(&set, self.me.nonce));
        self.next_review = None;
        let now = self.now;
        self.newcomers.retain(|_, newcomer| {
            now < newcomer.heard + PRESENT_FOR
                && !members.contains(number(&set, newcomer.member.nonce))
        });
        self.announce(&set, raft);
        self.report_outage();
        if let Some(removed) = self.removing.take_if(|id| !committed.contains(*id)) {
            self.refuse_former(removed, raft);
        }
        let hands_over = self.closing && self.must_stay(raft);
        if hands_over {
            self.note_goodbye(raft.id());
            self.send_to_members(&Body::Goodbye);
        } else if self.closing {
            return std::mem::take(&mut self.out);
        }
        if raft.takes_proposals() {
            self.out.change = self.next_change(&set, raft);
        } else if raft.is_leader() {
            // A leadership transfer is under way. If it fails, this node leads on and has to act
            // then.
            self.next_review = Some(self.now + raft.config().election_timeout.0);
        }
        if hands_over {
            self.next_review = Some(now + REVIEW_PAUSE);
        }
        std::mem::take(&mut self.out)
    }

    /// Tells the user once that this node has had no leader for a long time.
    fn report_outage(&mut self) {
        let is_new = |since: &Time| self.reported_outage != Some(*since) && !self.closing;
        let Some(since) = self.leaderless_since.filter(is_new) else { return };
        if self.now < since + NO_LEADER_TIMEOUT {
            self.next_review = Some(since + NO_LEADER_TIMEOUT);
        } else {
            self.reported_outage = Some(since);
            self.out.events.push(Event::NoMajority);
        }
    }

    /// The next configuration change of this leader.
    fn next_change(&mut self, set: &Set, raft: &Raft) -> Option<Change> {
        let learners = self.learners(set, raft);
        if !self.newcomers.is_empty() || !learners.is_empty() || self.behind.is_some() {
            self.next_review = Some(self.now + REVIEW_PAUSE);
        }
        // A newcomer overwrites its storage when it is admitted, so the removal of its former self
        // must be committed by then.
        if !raft.can_change() {
            return None;
        }
        let change = self.next_rollback_change(raft).or(self.next_seat_change(&learners, raft));
        if let Some(Change::Remove(id)) = change {
            self.removing = Some(id);
        }
        change.or_else(|| self.next_admission(set, raft))
    }

    /// The change that adds a newcomer, or first removes its former self.
    fn next_admission(&mut self, set: &Set, raft: &Raft) -> Option<Change> {
        for (id, Newcomer { member, since, heard: asked }) in self.newcomers.clone() {
            let why = if let Some(former) = self.roster.get(&id).copied() {
                let heard = raft.last_heard(former).unwrap_or_default();
                let is_alive = heard >= since + ALIVE_AFTER;
                // A short pause must not cost a live member its seat.
                let patience =
                    if is_alive { self.replace_after } else { raft.config().election_timeout.0 };
                let is_silent = self.now >= heard.max(since).saturating_add(patience);
                if is_silent || self.has_left(former, raft) {
                    return Some(Change::Remove(former));
                }
                is_alive.then_some(Refusal::DuplicateId)
            } else if !self.may_admit(since, raft) {
                None
            } else if !self.learners && raft.members().len() >= self.size() {
                // The refusal is final, so a member that is closing or has just died must not cause it.
                self.may_admit(since + ALIVE_AFTER, raft).then_some(Refusal::Full)
            } else if raft.members().len() < self.size() + MAX_LEARNERS {
                let change = Change::Add { id: number(set, member.nonce), name: id };
                self.send(To::Member(member), Body::Readmit { set: set.clone() });
                return Some(change);
            } else {
                Some(Refusal::Full)
            };
            // One answer for each hello.
            if let Some(why) = why.filter(|_| self.now < asked + REVIEW_PAUSE) {
                self.refuse(To::Member(member), why);
            }
        }
        None
    }

    /// If the node with this number was a member and the
    /// committed configuration no longer has it, it is refused (`REPLACED`): the leader sends
    /// nothing to a node that was removed, so it would never learn of its removal otherwise.
    pub(super) fn refuse_former(&mut self, from: NodeId, raft: &Raft) {
        let (_, committed) = raft.committed_members();
        let is_member = raft.members().contains(from) || committed.contains(from);
        let was_member = self.past_numbers.contains(&from)
            || self.set().is_some_and(|s| s.member(from).is_some());
        if was_member && !is_member && !committed.is_empty() && raft.leader().is_some() {
            let nonce = self.set().and_then(|set| set.member(from)).map_or(from, |m| m.nonce);
            self.refuse(To::Nonce(nonce), Refusal::Replaced);
        }
    }

    /// Answers the hello of a node that does not know that the cluster has formed.
    pub(super) fn answer_latecomer(&mut self, from: Member) {
        let Some(set) = self.set().cloned() else { return };
        let member = self.roster.get(&from.id).copied();
        if self.joining {
            // This node is not a member yet and may know nothing of the present ones.
        } else if member == Some(number(&set, from.nonce)) {
            // A member that has not learned yet that the cluster has formed, or that it was added.
            self.left.remove(&number(&set, from.nonce));
            let body = match set.has(&from) {
                true => Body::Formed { set },
                false => Body::Readmit { set },
            };
            self.send(To::Member(from), body);
        } else if from.id == self.me.id {
            self.refuse(To::Member(from), Refusal::DuplicateId);
        } else if set.has(&from) {
            self.refuse(To::Member(from), Refusal::Replaced);
        } else if !self.plan.admits(&from.id) {
            self.refuse(To::Member(from), Refusal::NotAMember);
        } else if set.with_id(&from.id).is_some() || self.takes_new_ids() {
            self.note_newcomer(from);
        } else {
            self.refuse(To::Member(from), Refusal::Full);
        }
    }

    /// Records that a node asks to be added: a member that has lost its memory, or a new node.
    fn note_newcomer(&mut self, member: Member) {
        let (now, id) = (self.now, member.id.clone());
        let known = self.newcomers.get(&id).filter(|newcomer| newcomer.member == member);
        let since = known.map_or(now, |newcomer| newcomer.since);
        let no_leader =
            self.leaderless_since.is_some_and(|from| now >= from.max(since) + NO_LEADER_TIMEOUT);
        if no_leader {
            self.newcomers.remove(&id);
            return self.refuse(To::Member(member), Refusal::Amnesia);
        }
        self.newcomers.insert(id, Newcomer { member, since, heard: now });
        self.next_review = Some(now);
    }

    /// The leader of a cluster adds this node.
    pub(super) fn handle_readmit(&mut self, set: Set) {
        let Some(set) = set.checked() else { return };
        let fits = set.members().len() == self.plan.size();
        let State::Forming(own) = &self.state else { return };
        if !fits || set.has(&self.me) {
            return;
        }
        if own.is_some() {
            // This start has accepted another set, so only a later start may join this cluster. Its
            // hello is answered by another `Readmit`.
            return self.withdraw();
        }
        (self.set_hash, self.formed_at) = (set.hash(), self.now);
        self.leaderless_since = Some(self.now);
        self.state = State::Formed(set.clone());
        self.joining = true;
        self.next_hello = self.now + HELLO_PAUSE.0;
        self.out.events.push(Event::Readmitted(set));
    }
}

/// The number in Raft of the start with this nonce: its place in the set, or else the nonce itself.
fn number(set: &Set, nonce: u64) -> NodeId {
    set.number(nonce).unwrap_or(nonce)
}
