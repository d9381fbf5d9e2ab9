//! Consensus: Raft, without a clock, a network or a disk.
//!
//! The members of a cluster elect a leader for a *term*. The leader appends commands to its log and
//! replicates the log to the other members. An entry that a majority of the voters has stored is
//! *committed*: every later leader has it, and every node applies the committed entries in order.
//!
//! [`Raft`] is one node. One [`Input`] goes into [`Raft::handle`], with the current time; one
//! [`Output`] comes out; nothing else happens. The same seed and the same inputs give the same
//! outputs, in a browser tab, in a test and under a model checker.
//!
//! The protocol is that of Ongaro and Ousterhout's paper ("In Search of an Understandable Consensus
//! Algorithm", extended version) with these parts of Ongaro's dissertation ("Consensus: Bridging
//! Theory and Practice"): PreVote (§9.6), leader stickiness and CheckQuorum (§4.2.3, §6.2),
//! membership changes of one member at a time, and learners (§4.1, §4.2.1), leadership transfer
//! (§3.10), ReadIndex (§6.4), pipelining and parallel writes to the leader's disk (§10.2).
//! Quiescing comes from CockroachDB.
//!
//! What a reader must know before changing it:
//!
//! - **Durability is explicit.** [`Outgoing::after`] names the write that must be durable before a
//!   message leaves. A node must remember after a crash every vote, term and acknowledgement that a
//!   peer has seen. Writes become durable in the order of their numbers. A leader sends entries
//!   before its own write of them is durable, and counts itself for a majority only afterwards.
//! - **One place sends entries.** `Raft::replicate` runs at the end of every call and decides, from
//!   what the leader knows of each peer (`Progress`), what to send. Handlers only update that
//!   knowledge.
//! - **A heartbeat is an append without entries.** It passes the same log check. Therefore a
//!   follower never commits entries that the leader has not verified, and the leader notices a lost
//!   message by the reply to the next heartbeat.
//! - **A leader commits by counting only entries of its own term** (paper §5.4.2). It opens its
//!   term with a no-op, so that the entries of earlier terms get committed without a new proposal.
//! - **A new configuration counts as soon as its entry is in the log**, committed or not, and no
//!   longer when the entry is truncated (dissertation §4.1). Majorities are those of the newest
//!   configuration.
//! - **A read needs a round of confirmations**, numbered in the append messages. A node that counts
//!   for a round, the leader included, has made a write durable after it learned of the round; the
//!   write may be empty. Storage refuses it when another process has taken the node over, so that a
//!   frozen process confirms nothing in the name of a node that is no longer its own.
//! - **The log has a base.** Entries up to the base are compacted, and only the snapshot covers
//!   them. Index 1 is not special.
//! - **Time can jump.** [`Raft::handle`] checks the leader's quorum before it reads the input, so
//!   that a leader that was frozen does nothing in its old role. It checks the election timeout
//!   after the input, so that a leader's message that waited during the freeze counts. In a tab,
//!   the jump counts for neither timeout.
//! - **Peers are input.** A message that no correct peer sends is an [`Invalid`], which is reported
//!   and ignored. Assertions guard only what this code alone decides.
//! - **Silence can be agreed on.** Where something other than heartbeats tells who is dead, an idle
//!   leader and a follower that has everything are *quiesced*: the leader sends a heartbeat only
//!   once in a long while, and neither counts the other's silence. A node that has work waiting
//!   wakes the others, and silence counts from then on.
//! - **Deliberate bugs.** `made` is a constant `false` in everything that ships. The simulator
//!   switches on one [`Mistake`] at a time, to show that its checks find it.
//!
//! Where this departs from the paper:
//!
//! - **A commit does not wait for a heartbeat.** When the commit index moves, followers that wait
//!   for it are sent it at once, in a message that wants no reply. The others get it with the next
//!   entries, or a millisecond later.
//! - **Not everybody is sent an entry at once** where [`Config::share_delay`] is set: only as many voters as
//!   the commit needs, and who waits for it. Learners are sent only what is committed.
//! - **The commit index of an append counts on the receiver.** It says what is committed once the
//!   receiver has written everything up to the end of the message. The leader knows that when the
//!   receiver is the only voter that a majority lacks (`Leader::lacks_one`). The rule for
//!   committing is the paper's (§5.4.2), only the follower applies it first. So a message that
//!   ends before the leader's own entries announces nothing. A leader's read waits for everything
//!   that it has announced in this way (`commit_told`), because a follower's user may have seen
//!   it.
//! - **Rejections carry the term and index** of the newest entry that could still agree, so that a
//!   leader skips a whole term in one exchange (the end of §5.3 sketches it).
//! - **What is larger than a message travels in chunks**: snapshots, and also single entries. A
//!   few bytes are on their way at first, and more as long as they arrive quickly, or heartbeats to the
//!   others would wait behind them. A peer that does not reply is sent heartbeats, and not the same
//!   bytes again.
//! - **The first member of a cluster that has just formed campaigns at once**, not after a
//!   timeout.
//! - **A reply to an older term's message carries no round** and confirms nothing: its sender may
//!   lead again by now.
//! - **A snapshot is written together with the entries behind it**, so that storage can begin
//!   anew.
//! - **Each batch of reads asks for a new round** (§6.4). There are no leases, and no clocks to
//!   trust.
//!
//! Files, lower ones first:
//!
//! - `types`: terms, indexes, positions, bytes
//! - `quorum`: majorities and the count of an election
//! - `membership`: the configuration and its changes
//! - `entry`: what a node keeps: entries, snapshot, term and vote
//! - `message`: what nodes send to each other
//! - `output`: input and output of a node
//! - `config`: the settings of a node
//! - `log`: the entries behind a snapshot
//! - `chunks`: how far an item in chunks has come
//! - `window`: how many bytes of entries may be in flight
//! - `slack`: how much longer a slow tab waits
//! - `progress`: what a leader knows of a peer
//! - `role`: what only a follower, candidate or leader knows
//! - this file: the node and its dispatch
//! - `election`: terms, votes, timeouts
//! - `follower`: AppendEntries at the receiver
//! - `leader`: proposals, replies, commits, reads, membership changes, transfer
//! - `replicate`: sending to each peer what it lacks
//! - `snapshot`: compaction, and the chunks of snapshots and large entries
//! - `write`: what a node writes, and when it counts
//! - `quiesce`: agreeing on silence
//! - `completeness`: noticing a leader that lacks committed entries; `trail`: also in a snapshot
//! - `display`: messages and entries as text
//! - `fingerprint`: a node's state as a hash, for a model checker

mod chunks;
mod completeness;
mod config;
mod display;
mod election;
mod entry;
mod fingerprint;
mod follower;
mod leader;
mod log;
mod membership;
mod message;
mod output;
mod progress;
mod quiesce;
mod quorum;
mod replicate;
mod role;
mod slack;
mod snapshot;
mod trail;
mod types;
mod window;
mod write;

use std::collections::VecDeque;

use rand::SeedableRng;
use rand_xoshiro::Xoshiro256PlusPlus;

use self::chunks::IncomingChunks;
pub(crate) use self::config::BULK_BYTES;
pub use self::config::{Config, Keeps};
pub use self::entry::{Entry, HardState, Payload, Saved, Snapshot};
pub use self::log::Log;
pub use self::membership::{Change, Member, Members, Refused};
pub use self::message::{AppendResult, Body, Chunked, Message, Wants};
use self::output::Unsaved;
pub use self::output::{
    Backlog, Committed, Confirmed, Event, Input, Invalid, Outgoing, Output, Persist,
};
use self::progress::{Progress, ProgressState};
use self::role::Role;
pub use self::role::RoleName;
use self::slack::Delays;
pub use self::types::{Blob, Index, MAX_INDEX, MAX_TERM, NodeId, PersistSeq, Position, Term, Time};
use crate::mistakes::{Mistake, made};

/// One node of a cluster.
#[derive(Clone, Debug)]
pub struct Raft {
    config: Config,
    /// Draws the election timeouts.
    rng: Xoshiro256PlusPlus,
    /// The latest time that the caller has passed, in ms.
    now: Time,
    role: Role,
    /// Term and vote.
    hard: HardState,
    /// The leader of the current term, as far as this node knows.
    leader: Option<NodeId>,
    log: Log,
    /// The commit index.
    commit: Index,
    /// As a follower: what is committed up to here once it is durable on this node, as the leader
    /// has said ([`Body::Append`]).
    commit_when_durable: Index,
    /// The commit index that was last reported in an output.
    reported: Index,
    /// The indexes of the newest configuration and of the newest committed one that an event has
    /// reported.
    reported_members: (Index, Index),
    /// When this node last received a message from a leader, in ms. A voter grants no other
    /// candidate its vote for a while after that.
    heard: Option<Time>,
    /// This follower has everything, and its leader announced that it falls silent.
    quiesced: bool,
    /// When this node becomes a candidate unless it leads or is slow, in ms.
    election_deadline: Time,
    /// The election timeout that was drawn for that, in ms.
    drawn_timeout: Time,
    /// For how long this tab has been blocked since then, in ms.
    blocked: Time,
    delays: Delays,
    /// How many elections this node has voted in, or asked for as a learner, since it last knew a
    /// leader.
    elections: u8,
    /// How many terms this node has entered since the last stable one.
    recent_terms: u8,
    /// When this node entered its current term or started, in ms.
    term_entered: Time,

    /// The number of the last write that was asked for.
    persist_seq: PersistSeq,
    /// For each write under way that changes the log: the position at which the log then ended.
    writes: VecDeque<(PersistSeq, Position)>,
    /// The log is durable on this node up to this index.
    durable: Index,
    /// Storage has this node's log, or will have it when the writes under way are done.
    is_stored: bool,
    /// This node may have been a voter, so what it has written once is not deleted.
    was_counted: bool,

    /// What is arriving in chunks from the leader of this term. It stays while this node stands for
    /// election: on a slow line, a chunk may take longer than the election timeout.
    incoming: Option<IncomingChunks>,

    /// When to call next, in ms. It and `quorum_expiry` are computed once at the end of each call.
    deadline: Time,
    /// When this node steps down if it leads and hears from no majority until then, in ms.
    quorum_expiry: Time,

    /// What the current call has collected so far.
    out: Output,
    /// What the current call has changed and must be written.
    unsaved: Unsaved,
    /// The newest round of the current leader that this node has answered.
    round_seen: u64,
}

impl Raft {
    /// A node that starts, from what its storage has. `now` is in ms; `seed` decides every random
    /// choice.
    ///
    /// # Panics
    /// When the configuration is impossible (an id of 0, a heartbeat interval of 0 or not below the
    /// election timeout, an empty range of timeouts) or the saved log has gaps. Callers validate
    /// what users give them.
    pub fn new(config: Config, saved: Saved, now: Time, seed: u64) -> Self {
        assert!(config.id != 0 && !config.members.contains(0), "0 is no node's number");
        assert!(0 < config.heartbeat_interval, "a heartbeat takes time");
        assert!(config.heartbeat_interval < config.election_timeout.0, "heartbeats keep a leader");
        assert!(config.election_timeout.0 <= config.election_timeout.1, "a timeout range");
        let log = Log::new(config.members.clone(), saved.snapshot, saved.entries);
        let is_stored = config.keeps != Keeps::Relied || log.last().index > 0;
        let mut raft = Self {
            config,
            rng: Xoshiro256PlusPlus::seed_from_u64(seed),
            now,
            role: Role::Follower,
            hard: saved.hard,
            leader: None,
            commit: log.base().index,
            commit_when_durable: 0,
            reported: log.base().index,
            reported_members: (log.members().0, log.members_at(log.base().index).0),
            heard: None,
            quiesced: false,
            election_deadline: 0,
            drawn_timeout: 0,
            blocked: 0,
            delays: Delays::default(),
            elections: 0,
            recent_terms: 0,
            term_entered: now,
            persist_seq: 0,
            writes: VecDeque::new(),
            durable: log.last().index,
            is_stored,
            was_counted: log.last().index > 0,
            log,
            incoming: None,
            deadline: 0,
            quorum_expiry: Time::MAX,
            out: Output::default(),
            unsaved: Unsaved::default(),
            round_seen: 0,
        };
        raft.reset_election_timeout();
        if let Some(soon) = raft.config.first_election {
            raft.election_deadline = now + soon;
        }
        raft.deadline = raft.next_deadline();
        raft
    }

    /// Handles one input at the time `now`, in ms, and returns what the caller must do. If `now` is
    /// earlier than before, time stands still.
    pub fn handle(&mut self, now: Time, input: Input) -> Output {
        self.now = self.now.max(now);
        if self.config.is_tab {
            self.measure_delay();
        }
        // First: the leadership may have lapsed since the last call, and then the input must not be
        // handled as a leader.
        self.check_quorum();
        match input {
            Input::Tick => {}
            Input::Receive { from, message } => {
                if let Err(error) = self.receive(from, message) {
                    self.out.events.push(Event::Invalid { from, error });
                }
            }
            Input::Propose(commands) => {
                let result = self.propose(commands);
                self.out.proposed = Some(result);
            }
            Input::Change(change) => {
                let result = self.change(&change);
                self.out.proposed = Some(result);
            }
            Input::PeerDown(id) => self.peer_down(id),
            Input::Write => self.unsaved.round = true,
            Input::Wake => self.wake(),
            Input::Confirm { id, at_least } => self.confirm(id, at_least),
            Input::Persisted(seq) => self.persisted(seq),
            Input::Transfer(to) => self.transfer(to),
            Input::Committed(at) => self.learn_commit(at),
            Input::Compact { last, data } => self.compact(last, data),
            Input::Offer { last, data } => self.offer(last, data),
        }
        // Last: a leader's message that waited while this node was frozen puts the deadline off.
        if !self.role.is_leader() && self.now >= self.election_time() {
            self.campaign();
        }
        self.save_at_once();
        self.replicate();
        self.finish()
    }

    /// When to call [`Self::handle`] next, in ms, if no other input comes before.
    pub fn deadline(&self) -> Time {
        self.deadline
    }

    fn next_deadline(&self) -> Time {
        let action = self.next_action();
        // A leader's heartbeats are frequent enough to show its delays.
        let is_waiting = !self.is_leader() && !self.quiesced && action < Time::MAX;
        action.min(self.delays.deadline(self.now, self.config.is_tab && is_waiting))
    }

    /// How much longer than usual this node waits for its peers because its tab is slow, in ms.
    pub fn slack(&self) -> Time {
        self.delays.slack()
    }

    /// What the slack would be if this tab's longest recent delay occurred again, in ms.
    pub fn max_slack(&self) -> Time {
        self.delays.max_slack()
    }

    /// When this node next sends something or changes its role by itself, in ms.
    pub fn next_action(&self) -> Time {
        match &self.role {
            Role::Leader(_) => self.leader_deadline(),
            // A node that cannot be a candidate needs no election timer once it knows that there is
            // no leader, unless it must wake the others.
            _ if self.leader.is_none() && !self.can_campaign() && !self.must_wake_others() => {
                Time::MAX
            }
            _ => self.election_time(),
        }
    }

    /// This node's number.
    pub fn id(&self) -> NodeId {
        self.config.id
    }

    /// The configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The current term.
    pub fn term(&self) -> Term {
        self.hard.term
    }

    /// Term and vote.
    pub fn hard_state(&self) -> HardState {
        self.hard
    }

    /// The role.
    pub fn role(&self) -> RoleName {
        self.role.name()
    }

    /// The leader of the current term, as far as this node knows.
    pub fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Whether this node leads.
    pub fn is_leader(&self) -> bool {
        self.role.is_leader()
    }

    /// The commit index.
    pub fn commit_index(&self) -> Index {
        self.commit
    }

    /// The configuration in force: the newest one in the log, committed or not.
    pub fn members(&self) -> &Members {
        self.log.members().1
    }

    /// The newest configuration that is known to be committed, and its index.
    pub fn committed_members(&self) -> (Index, &Members) {
        self.log.members_at(self.commit)
    }

    /// Whether this node is a voter in the configuration in force.
    pub fn is_voter(&self) -> bool {
        self.members().is_voter(self.config.id)
    }

    /// The log.
    pub fn log(&self) -> &Log {
        &self.log
    }

    /// The entry at `index`, unless it is compacted or not there yet.
    pub fn entry(&self, index: Index) -> Option<&Entry> {
        self.log.get(index)
    }

    /// For each other member, the index up to which its log is known to equal this leader's; `None`
    /// when this node does not lead.
    pub fn matched(&self) -> Option<Vec<(NodeId, Index)>> {
        match &self.role {
            Role::Leader(leader) => {
                Some(leader.peers.iter().map(|(id, peer)| (*id, peer.matched)).collect())
            }
            _ => None,
        }
    }

    /// How much work is waiting in this node.
    pub fn backlog(&self) -> Backlog {
        let (mut reads, mut inflight, mut uncommitted_bytes) = (0, 0, 0);
        if let Role::Leader(leader) = &self.role {
            let window = |peer: &Progress| match &peer.state {
                ProgressState::Replicate { inflight } => inflight.len(),
                ProgressState::Probe { .. } | ProgressState::Chunks(_) => 0,
            };
            reads = leader.reads.len();
            inflight = leader.peers.values().map(window).max().unwrap_or(0);
            uncommitted_bytes = leader.uncommitted_bytes;
        }
        Backlog { writes: self.writes.len(), reads, inflight, uncommitted_bytes }
    }

    fn receive(&mut self, from: NodeId, message: Message) -> Result<(), Invalid> {
        let Message { term, body } = message;
        // A sender that is not a member is accepted: the configuration that contains the sender, or
        // this node, may not have arrived here yet (dissertation §4.1).
        if from == self.config.id || from == 0 {
            return Err(Invalid::NotMember);
        }
        if term == 0 || term > MAX_TERM {
            return Err(Invalid::Term);
        }
        if term > self.hard.term {
            match &body {
                // A PreVote and its grant carry the term of a possible election, which nobody need
                // have entered yet.
                Body::PreVote { .. } | Body::PreVoteReply { granted: true } => {}
                Body::PreVoteReply { .. } if made(Mistake::PreVoteTermIgnored) => return Ok(()),
                // A node that hears from a leader ignores other candidates, so that a removed
                // member cannot depose the leader (dissertation §4.2.3).
                Body::Vote { transfer: false, .. }
                    if self.is_sticky() && !made(Mistake::RemovedDisrupts) =>
                {
                    return Ok(());
                }
                _ => self.become_follower(term),
            }
        } else if term < self.hard.term {
            self.reject_stale(from, &body);
            return Ok(());
        }
        match body {
            Body::PreVote { last } => self.handle_pre_vote(from, term, last),
            Body::PreVoteReply { granted } => self.handle_pre_vote_reply(from, term, granted),
            Body::Vote { last, transfer: _ } => self.handle_vote(from, last),
            Body::VoteReply { granted } => self.handle_vote_reply(from, granted),
            Body::Append { prev, commit, round, entries, wants } => {
                self.accept_leader(from)?;
                return self.handle_append(from, prev, commit, round, entries, wants);
            }
            Body::Chunk { of, total, offset, round, data } => {
                self.accept_leader(from)?;
                return self.handle_chunk(from, of, total, offset, round, &data);
            }
            Body::AppendReply { round, result } => {
                return self.handle_append_reply(from, round, result);
            }
            Body::ChunkReply { of, offset, round } => {
                return self.handle_chunk_reply(from, of, offset, round);
            }
            Body::TimeoutNow => return self.handle_timeout_now(from),
        }
        Ok(())
    }

    /// Refuses a request of an older term, so that its sender learns the newer term. A reply of an
    /// older term is only late, and is dropped.
    ///
    /// The round is not echoed: it belongs to the older leadership. If the same node led again, it
    /// would take the echo for a reply to a round that it has only just begun, and serve a stale
    /// read.
    fn reject_stale(&mut self, from: NodeId, body: &Body) {
        let reply = match body {
            Body::PreVote { .. } => Body::PreVoteReply { granted: false },
            Body::Vote { .. } => Body::VoteReply { granted: false },
            Body::Append { prev, round, .. } => Body::AppendReply {
                round: if made(Mistake::StaleRoundEchoed) { *round } else { 0 },
                result: AppendResult::Rejected { prev: prev.index, hint: self.log.base() },
            },
            Body::Chunk { of, .. } => Body::ChunkReply { of: *of, offset: 0, round: 0 },
            _ => return,
        };
        self.send_durable(from, reply);
    }

    /// Sends a message that may leave at once.
    fn send(&mut self, to: NodeId, body: Body) {
        let message = Message { term: self.hard.term, body };
        self.out.messages.push(Outgoing { to, message, after: 0 });
    }

    /// Sends a message that may leave only when everything up to and including the changes of this
    /// call is durable: votes, and replies that acknowledge entries or show a term.
    fn send_durable(&mut self, to: NodeId, body: Body) {
        let message = Message { term: self.hard.term, body };
        let is_ack = matches!(message.body, Body::AppendReply { .. });
        // `finish` replaces this by the number of the write.
        let after = if is_ack && made(Mistake::AcknowledgedEarly) { 0 } else { PersistSeq::MAX };
        self.out.messages.push(Outgoing { to, message, after });
    }

    fn set_commit(&mut self, index: Index) {
        debug_assert!(index >= self.commit, "the commit index never goes back");
        debug_assert!(index <= self.log.last().index, "what is committed is in the log");
        self.commit = index;
    }

    /// Completes the output of the call.
    fn finish(&mut self) -> Output {
        let after = self.save();
        for message in &mut self.out.messages {
            if message.after == PersistSeq::MAX {
                message.after = after;
            }
        }
        if self.commit > self.reported {
            self.reported = self.commit;
            self.out.committed.push(Committed::UpTo(self.commit));
        }
        let members = (self.log.members().0, self.log.members_at(self.commit).0);
        if members != self.reported_members {
            self.reported_members = members;
            self.out.events.push(Event::Members);
        }
        self.quorum_expiry = self.quorum_expires();
        self.deadline = self.next_deadline();
        self.out.deadline = Some(self.deadline);
        std::mem::take(&mut self.out)
    }
}
