//! A hash of everything that decides a node's future, by which a model checker tells states apart.
//!
//! Absolute times, numbers of writes and the random generator are left out, because two nodes that
//! differ only in them behave alike. The time since an event is included, up to the quorum
//! timeout; beyond that it makes no difference. Of the recent terms, only their present effect on
//! that timeout is included: the age of a term would make nearly every state distinct. The
//! delays of a tab are left out too, because no model sets `is_tab`.

use std::hash::{Hash, Hasher};

use super::Raft;
use super::progress::{Progress, ProgressState};
use super::role::{Leader, Role, Shared, Votes};
use super::types::Time;

impl Raft {
    /// Feeds the hasher with everything that decides what this node does when it gets the same
    /// inputs at the same intervals, provided that all election timeouts are equally long.
    pub fn fingerprint(&self, hasher: &mut impl Hasher) {
        let seq = self.persist_seq;
        (self.config.id, self.hard, self.leader, self.commit, self.durable, self.round_seen)
            .hash(hasher);
        (self.commit_when_durable.max(self.commit), self.is_stored, self.was_counted).hash(hasher);
        self.log.hash(hasher);
        for (write, end) in &self.writes {
            (seq - write, end).hash(hasher);
        }
        let cap = self.quorum_timeout() + 1;
        let age = |at: Time| (self.now - at.min(self.now)).min(cap);
        (&self.incoming, self.elections, cap).hash(hasher);
        (self.quiesced, self.heard.map(age), self.election_deadline.saturating_sub(self.now))
            .hash(hasher);
        std::mem::discriminant(&self.role).hash(hasher);
        match &self.role {
            Role::Follower => {}
            Role::PreCandidate(votes) | Role::Candidate(votes) => {
                let Votes { granted, rejected, own_vote } = votes;
                (granted, rejected, own_vote.map(|write| seq - write.min(seq))).hash(hasher);
            }
            Role::Leader(leader) => hash_leader(leader, self.now, age, hasher),
        }
    }
}

fn hash_leader(leader: &Leader, now: Time, age: impl Fn(Time) -> Time, hasher: &mut impl Hasher) {
    let Leader { peers, term_start, round, round_own, reads, transfer, uncommitted_bytes, .. } =
        leader;
    (term_start, round, round_own, uncommitted_bytes).hash(hasher);
    (leader.lacks_one, leader.commit_told).hash(hasher);
    let Shared { last, commit, next, due } = leader.shared;
    let wait = |until: Time| until.saturating_sub(now);
    (last, commit, wait(next), due.map(wait)).hash(hasher);
    for read in reads {
        (read.id, read.index, read.round).hash(hasher);
    }
    if let Some(transfer) = transfer {
        (transfer.to, age(transfer.deadline), transfer.sent).hash(hasher);
    }
    for (id, peer) in peers.iter() {
        let Progress { next, matched, state, sent, heard, woken, activity, .. } = peer;
        (id, next, matched, peer.round_sent, peer.round_heard, peer.commit_sent).hash(hasher);
        (sent.map(&age), age(*heard), age(*woken), activity).hash(hasher);
        (peer.commit_due.map(&age), peer.is_waiting, peer.is_spare).hash(hasher);
        std::mem::discriminant(state).hash(hasher);
        match state {
            ProgressState::Probe { waiting } => waiting.hash(hasher),
            ProgressState::Replicate { inflight } => {
                // No model has enough bytes to fill the smallest window.
                inflight.iter().map(|message| message.end).collect::<Vec<_>>().hash(hasher);
            }
            ProgressState::Chunks(out) => {
                (out.of, out.offset, out.next, out.sent.map(&age)).hash(hasher);
                let timed = out.timed.map(|(end, timed)| (end, age(timed.sent)));
                (out.window, timed, out.took, out.fastest, out.probe).hash(hasher);
            }
        }
    }
}
