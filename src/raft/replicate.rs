//! Sending every peer what it lacks: the one place where a leader sends entries (paper §5.3;
//! dissertation §10.2).

use std::cmp::Reverse;

use super::Raft;
use super::config::BULK_BYTES;
use super::entry::Payload;
use super::message::{Body, Chunked, Wants};
use super::progress::{Activity, Progress, ProgressState};
use super::role::{Role, Shared};
use super::types::{Index, NodeId, Position, Time};
use super::window::{Inflight, Sample};

impl Raft {
    /// Sends every peer what it lacks. It runs at the end of every call.
    pub(super) fn replicate(&mut self) {
        if !self.role.is_leader() {
            return;
        }
        self.share();
        for id in self.peers_to_send_to() {
            self.replicate_to(id);
        }
        self.advance_transfer();
        self.step_down_if_removed();
    }

    /// The peers that may lack something: a quick look, because after most inputs there are none.
    /// [`Self::replicate_to`] decides.
    fn peers_to_send_to(&self) -> Vec<NodeId> {
        let Role::Leader(leader) = &self.role else { return Vec::new() };
        let has_all = |(id, peer): &(&NodeId, &Progress)| {
            let replicates = matches!(peer.state, ProgressState::Replicate { .. });
            let due = |sent| self.now >= sent + self.send_interval(**id, peer.activity);
            let commit = self.commit.max(leader.lacks_one).min(peer.next - 1);
            replicates
                && peer.next > self.reach(**id)
                && !self.lacks_round(**id)
                && peer.commit_sent >= commit
                && peer.commit_due.is_none()
                && !peer.sent.is_none_or(due)
        };
        let peers = leader.peers.iter().filter(|peer| !has_all(peer));
        peers.map(|(id, _)| *id).collect()
    }

    /// Sends to those whom nobody waits for, if it is their turn: once everything is committed, or after a
    /// while, but never in quick succession. Then it chooses anew who they are: of the voters all but a
    /// majority, which has those who keep up, and who wait for commits themselves.
    fn share(&mut self) {
        let (now, commit, last) = (self.now, self.commit, self.log.last().index);
        let (own, members) = (self.config.id, self.log.members().1);
        let Role::Leader(leader) = &mut self.role else { return };
        let shared = &mut leader.shared;
        if (shared.last, shared.commit) == (last, commit) {
            return;
        }
        let delay = if members.lacks_voters() { 0 } else { self.config.share_delay };
        let pause = delay * leader.peers.len() as Time;
        let due = shared.due.get_or_insert(now + pause);
        if commit == last {
            *due = shared.next.min(*due);
        }
        if now < *due {
            return;
        }
        let before =
            std::mem::replace(shared, Shared { last, commit, next: now + pause, due: None });
        if pause == 0 {
            return;
        }
        let worth = |(id, peer): (&NodeId, &Progress)| {
            (peer.matched >= before.last, peer.is_waiting, peer.matched, Reverse(*id))
        };
        let voters = leader.peers.iter().filter(|(_, peer)| peer.is_voter);
        let voters: Vec<_> = voters.map(worth).collect();
        let needed = members.quorum() - usize::from(members.is_voter(own));
        for (id, peer) in leader.peers.iter_mut() {
            let own = worth((id, peer));
            peer.is_spare = voters.iter().filter(|other| **other > own).count() >= needed;
        }
    }

    /// Up to where a peer is sent the log. Learners need no more than what is committed: it reaches them in
    /// one message instead of two.
    pub(super) fn reach(&self, id: NodeId) -> Index {
        let Role::Leader(leader) = &self.role else { return 0 };
        let Some(peer) = leader.peers.get(&id) else { return 0 };
        match (peer.is_voter, peer.is_waiting) {
            (true, false) if peer.is_spare => leader.shared.last,
            (true, _) => self.log.last().index,
            (false, true) => self.commit,
            (false, false) => leader.shared.commit,
        }
    }

    /// Whether a confirmation waits for this peer, a voter, which has not been asked yet.
    fn lacks_round(&self, id: NodeId) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        leader.peers.get(&id).is_some_and(|peer| peer.is_voter && peer.round_sent < leader.round)
    }

    fn replicate_to(&mut self, id: NodeId) {
        let now = self.now;
        let last = self.reach(id);
        let max_inflight = self.config.max_inflight;
        let Some(activity) = self.peer(id).map(|(peer, _)| peer.activity) else { return };
        let interval = self.send_interval(id, activity);
        let new_round = self.lacks_round(id);
        let Some((peer, _)) = self.peer(id) else { return };
        let due = peer.sent.is_none_or(|sent| now >= sent + interval);
        if due
            && peer.activity == Activity::Quiesced
            && peer.sent.is_some_and(|sent| peer.heard < sent)
        {
            peer.wake(now); // The peer has not replied to the last heartbeat.
        }
        match &peer.state {
            // The first probe brings entries, the next ones none until the peer replies: a peer
            // that is down must not be sent the same entries again and again.
            ProgressState::Probe { waiting: false } => self.send_append(id, Some(last)),
            ProgressState::Probe { waiting: true } => {
                if due || new_round {
                    self.send_append(id, None);
                }
            }
            ProgressState::Replicate { .. } => {
                let mut sent_none = true;
                while self.has_room_for_next(id)
                    && let Some((peer, _)) = self.peer(id)
                    && let ProgressState::Replicate { inflight } = &peer.state
                    && inflight.len() < max_inflight
                    && peer.next <= last
                {
                    self.send_append(id, Some(last));
                    sent_none = false;
                }
                let Some(sent) = self.peer(id).map(|(peer, _)| peer.next - 1) else { return };
                let commit = self.committed_with(id, sent).min(sent);
                let delay = self.config.commit_delay;
                let Some((peer, _)) = self.peer(id) else { return };
                let lacks_commit = peer.commit_sent < commit;
                peer.commit_due = lacks_commit.then(|| peer.commit_due.unwrap_or(now + delay));
                let tell = peer.commit_due.is_some_and(|by| peer.is_waiting || now >= by);
                if sent_none && (due || new_round || tell) {
                    self.send_append(id, None);
                }
            }
            ProgressState::Chunks(chunks) if chunks.next().is_some() => self.send_chunks(id),
            ProgressState::Chunks(_) => {
                if due || new_round {
                    self.send_append(id, None);
                }
            }
        }
    }

    /// Whether the peer's window admits its next entry. An entry that is larger than a message need
    /// not wait, because chunks have their own window.
    fn has_room_for_next(&self, id: NodeId) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let Some(peer) = leader.peers.get(&id) else { return false };
        let size = self.log.get(peer.next).map_or(0, |entry| entry.payload.size());
        size > self.config.max_message_bytes
            || peer.window.admits(peer.inflight_bytes(), size, &self.config)
    }

    /// How many bytes of entries the next message to a peer may have.
    pub(super) fn room(&self, id: NodeId) -> usize {
        let Role::Leader(leader) = &self.role else { return 0 };
        let Some(peer) = leader.peers.get(&id) else { return 0 };
        let free = peer.window.size(&self.config).saturating_sub(peer.inflight_bytes());
        free.min(peer.window.largest_entry(&self.config))
    }

    /// What this leader knows of a peer, and the newest round of confirmations. `None` when this
    /// node does not lead, or there is no such peer.
    pub(super) fn peer(&mut self, id: NodeId) -> Option<(&mut Progress, u64)> {
        let Role::Leader(leader) = &mut self.role else { return None };
        let round = leader.round;
        leader.peers.get_mut(&id).map(|peer| (peer, round))
    }

    /// Sends one AppendEntries from the peer's `next` on, with or without entries. If the next
    /// entry is compacted, sends the snapshot in chunks instead; if it is too large, the entry in
    /// chunks.
    fn send_append(&mut self, id: NodeId, last: Option<Index>) {
        let (now, max) = (self.now, self.room(id));
        let may_quiesce = self.may_quiesce(id);
        let Some((activity, window)) = self.peer(id).map(|(peer, _)| (peer.activity, peer.window))
        else {
            return;
        };
        let interval = self.send_interval(id, activity);
        let Some((peer, round)) = self.peer(id) else { return };
        let next = peer.next;
        let in_chunks = matches!(peer.state, ProgressState::Chunks(_));
        let prev = match self.log.term(next - 1) {
            // It has nothing, and with the snapshot it need not apply what came before.
            Some(_) if next == 1 && !in_chunks && self.offered().is_some() => {
                return self.send_snapshot(id);
            }
            Some(term) => Position::new(next - 1, term),
            None if in_chunks => self.log.base(),
            None => return self.send_snapshot(id),
        };
        let mut entries =
            if last.is_some() { self.log.slice(next, max.min(BULK_BYTES)) } else { Vec::new() };
        entries.retain(|entry| Some(entry.at.index) <= last);
        if let [entry] = entries.as_slice()
            && entry.payload.size() > window.largest_entry(&self.config)
            && let Payload::Command(data) = entry.payload.clone()
        {
            let of = Chunked::Entry { prev, at: entry.at };
            let Some((peer, _)) = self.peer(id) else { return };
            if matches!(peer.state, ProgressState::Replicate { .. }) {
                return self.begin_chunks(id, of, data);
            }
            entries.clear(); // Chunks are sent only once it is known where the logs agree.
        }
        let Some((peer, _)) = self.peer(id) else { return };
        // A message that is no heartbeat due and brings neither entries nor a new round needs no
        // reply.
        let due = peer.sent.is_none_or(|sent| now >= sent + interval);
        let replicates = matches!(peer.state, ProgressState::Replicate { .. });
        let no_reply = replicates && entries.is_empty() && !due && peer.round_sent == round;
        // A peer that was woken must reply before it is asked to quiesce again.
        let quiesce = may_quiesce && peer.sent.is_some() && peer.heard >= peer.woken;
        let wants = match (no_reply, quiesce) {
            (true, _) => Wants::NoReply,
            (false, true) => Wants::Quiesce,
            (false, false) => Wants::Reply,
        };
        if !no_reply {
            peer.sent = Some(now);
        }
        match wants {
            Wants::Quiesce if peer.activity == Activity::Active => {
                peer.activity = Activity::Quiescing
            }
            Wants::Quiesce => {}
            Wants::Reply | Wants::NoReply => peer.wake(now),
        }
        peer.round_sent = round;
        let end = prev.index + entries.len() as Index;
        let ahead = peer.inflight_bytes();
        match &mut peer.state {
            ProgressState::Probe { waiting } => *waiting = true,
            ProgressState::Replicate { inflight } if !entries.is_empty() => {
                let bytes = entries.iter().map(|entry| entry.payload.size()).sum();
                let sample = Sample { bytes, queued: ahead + bytes, sent: now };
                inflight.push_back(Inflight { end, sample });
                peer.next = end + 1;
            }
            ProgressState::Replicate { .. } | ProgressState::Chunks(_) => {}
        }
        let commit = self.committed_with(id, end);
        if let Role::Leader(leader) = &mut self.role {
            leader.commit_told = leader.commit_told.max(commit);
            if let Some(peer) = leader.peers.get_mut(&id) {
                peer.commit_sent = peer.commit_sent.max(commit.min(end));
                peer.commit_due = None;
                peer.is_waiting &= peer.commit_sent < self.log.last().index;
            }
        }
        self.send(id, Body::Append { prev, commit, round, entries, wants });
    }

    /// Up to where the log is committed once the peer has everything up to `end` and has made it
    /// durable. So the peer need not wait until its reply has come here and the commit index has
    /// gone back to it.
    ///
    /// Where the message ends before this leader's own entries, the peer completes no majority:
    /// entries of older terms are only committed with one of this term (paper §5.4.2). Neither does it
    /// before the newest configuration, which may have made the peer a voter: only with that the peer knows
    /// that it must write.
    fn committed_with(&self, id: NodeId, end: Index) -> Index {
        let lacks_one = match &self.role {
            Role::Leader(leader)
                if end >= leader.term_start.max(self.log.members().0)
                    && self.quorum_members().is_voter(id) =>
            {
                let is_missing = |peer: &&Progress| peer.matched < leader.lacks_one;
                leader.peers.get(&id).filter(is_missing).map_or(0, |_| leader.lacks_one)
            }
            _ => 0,
        };
        self.commit.max(lacks_one.min(end))
    }
}
