//! Fixed clusters: how n nodes agree which of them are the cluster, before Raft starts.
//!
//! **The problem.** Raft takes its first configuration as given. Here there is none: the nodes find
//! each other on a channel and know only how many they will be, or their ids ([`Plan`]). If each
//! node just started with the nodes that it sees, two halves of the same tabs could become two
//! clusters, each with a leader of its own.
//!
//! **The rule.** A node draws a random nonce when it starts. Its id and this nonce name one *start*
//! of the node ([`Member`]). A node proposes a [`Set`] of n starts, and Raft starts on that set
//! only after **all n** have accepted it. From then on a majority is enough for everything.
//!
//! - Every node says hello to every other one. The hello says which set the sender has accepted.
//! - A node that has accepted no set proposes one when it has the smallest id of all such nodes
//!   that it has heard of. It proposes the n smallest ids. With just n nodes there is only one
//!   possible set. With more nodes, two sets can be proposed at the same time. Then the set with
//!   the smaller hash wins: a node withdraws from its set when a member of that set has accepted
//!   one with a smaller hash.
//! - A node also withdraws from a set that is not complete in time.
//! - A node that sees that all members have accepted starts Raft and informs the others.
//! - A node that has heard of a running cluster neither proposes nor accepts a set (see `discover`).
//! - A cluster that has formed keeps its number of voters. A further node follows as a learner until
//!   a seat is free. A node with a known id and another nonce is a member that has lost its memory.
//!   It becomes a member again.
//!
//! **Why it is safe.**
//!
//! - One start accepts at most one set, ever. To withdraw, a node draws a new nonce, and so becomes
//!   another start.
//! - No start runs Raft before all members of its set have accepted the set. So a start that
//!   withdrew has never voted. To the other members it is a node that crashed before it did
//!   anything.
//! - Therefore no start ever votes in two sets, and within one set Raft's own rules hold.
//!
//! The model checker visits every order of messages, timers and restarts within small bounds
//! (`sim/src/model/forming.rs`).
//!
//! Files, lower ones first:
//!
//! - `set`: starts of nodes, sets of them, and the plan that says which nodes may become members
//! - `types`: messages, events and the output of a call
//! - this file: the state of one node, and the dispatch of ticks and messages
//! - `agree`: proposing, accepting, withdrawing and starting
//! - `discover`: finding a running cluster, and what two clusters on one channel do
//! - `seats`: which members vote, and handing a seat over
//! - `rollback`: storage that was restored from an old copy
//! - `rejoin`: adding nodes to a running cluster (dissertation §3.8, §4.2.1)

mod agree;
mod discover;
mod rejoin;
mod rollback;
mod seats;
mod set;
mod types;

use std::hash::{Hash, Hasher};

use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

pub use self::set::{Member, Plan, Set};
pub use self::types::{Body, Event, Message, Output, Refusal, To};
use crate::raft::{self, Index, NodeId, Raft, Time};
use crate::sorted::{SortedMap, SortedSet};

/// How long a node counts as present after its last hello, in ms. Several times the longest pause
/// between hellos, because the timers of a hidden tab fire only once a second.
const PRESENT_FOR: Time = 4_000;
/// How long a proposer waits until all have accepted its set, in ms; up to half as much again is
/// added at random. The other members wait twice as long, so that the proposer is the first to
/// withdraw.
const ACCEPT_TIMEOUT: Time = 4_000;
/// The first and the longest pause between two hellos, in ms.
const HELLO_PAUSE: (Time, Time) = (100, 1_000);
/// How long a node waits for a cluster without a leader before that is reported, in ms.
const NO_LEADER_TIMEOUT: Time = 10_000;
/// The pause between two announcements of a cluster, in ms.
const ANNOUNCE_PAUSE: Time = 1_000;
/// How long a proposer waits for the answer of a running cluster, in ms. Every founding takes that
/// much longer.
pub const DISCOVERY_WAIT: Time = 75;

/// When a member's goodbyes arrived.
#[derive(Clone, Debug)]
struct Goodbyes {
    first: Time,
    last: Time,
}

/// Another node, as long as no cluster has formed.
#[derive(Clone, Debug)]
struct Peer {
    nonce: u64,
    /// When its last hello or proposal came.
    heard: Time,
    /// The hash of the set that it has accepted.
    accepted: Option<u64>,
}

/// A start that asks to be added in the place of a member: see `rejoin`.
#[derive(Clone, Debug)]
struct Newcomer {
    member: Member,
    /// When its first hello came.
    since: Time,
    /// When its last hello came.
    heard: Time,
}

/// The set that this start of the node has accepted.
#[derive(Clone, Debug)]
struct AcceptedSet {
    set: Set,
    hash: u64,
    /// The nonces of the members that are known to have accepted it.
    accepted_by: SortedSet<u64>,
    /// This node proposed the set, and repeats the proposal with its hellos.
    is_proposer: bool,
    /// When this node withdraws from the set if it has not become complete.
    give_up_at: Time,
}

#[derive(Clone, Debug)]
enum State {
    /// No cluster yet; with the set that this node has accepted, if it has accepted one.
    Forming(Option<AcceptedSet>),
    /// This node belongs to the cluster that began with this set.
    Formed(Set),
    /// This node cannot join or was stopped: it sends and answers nothing.
    Refused,
}

/// One node's part in the formation of its cluster.
#[derive(Clone, Debug)]
pub struct Formation {
    me: Member,
    /// Every nonce that this node has had, so that it recognizes its own messages.
    nonces: SortedSet<u64>,
    plan: Plan,
    rng: Xoshiro256PlusPlus,
    now: Time,
    state: State,
    /// The hash of the set that has formed; 0 before.
    set_hash: u64,
    /// The other nodes that were heard of lately, by id.
    peers: SortedMap<String, Peer>,
    next_hello: Time,
    /// The pause after the next hello. It doubles with every hello.
    hello_pause: Time,
    /// A node that has withdrawn does not propose before this time.
    propose_after: Time,
    /// The ids of the nodes whose size or id was reported as wrong, so that each is reported once.
    reported: SortedSet<String>,
    /// Another node with this node's id was reported.
    duplicate_reported: bool,
    /// The members' numbers in Raft by their ids, once the cluster has formed.
    roster: SortedMap<String, NodeId>,
    /// Every number that a member has or had in Raft, as far as this node knows.
    past_numbers: SortedSet<NodeId>,
    /// The starts that ask to be added, by id.
    newcomers: SortedMap<String, Newcomer>,
    /// For how long a member must have been silent before a node with another id may take its
    /// place, in ms. `Time::MAX`: no other node ever may.
    replace_after: Time,
    /// See [`Formation::with_learners`].
    learners: bool,
    /// The members that have announced that they close, by their numbers in Raft, and when.
    left: SortedMap<NodeId, Goodbyes>,
    /// See [`Formation::with_discovery`].
    discovers: bool,
    /// This node has begun its one wait of [`DISCOVERY_WAIT`].
    has_listened: bool,
    /// The members of a running cluster that have answered this newcomer, by id, and when.
    answers: SortedMap<String, Time>,
    /// When this node began to run in its cluster.
    formed_at: Time,
    /// When this node next broadcasts its set.
    next_announcement: Option<Time>,
    /// The members that run a newer version of the application.
    newer: SortedSet<NodeId>,
    /// A newer version has already migrated the state.
    is_outdated: bool,
    /// The last leader that closed, and a committed index that its storage has.
    closed_leader: Option<(NodeId, Index)>,
    /// A member that has lost entries, and when it said so.
    behind: Option<(NodeId, Time)>,
    /// The member that this leader is removing. It is told once that is committed.
    removing: Option<NodeId>,
    /// This node was closed.
    closing: bool,
    /// This node waits to be added itself.
    joining: bool,
    /// Since when Raft has had no leader; `None` while there is one.
    leaderless_since: Option<Time>,
    /// The last `leaderless_since` that was reported, so that each outage is reported once.
    reported_outage: Option<Time>,
    /// When [`Formation::handle_raft`] is due though nothing has changed in Raft.
    next_review: Option<Time>,
    out: Output,
}

impl Formation {
    /// A node that has just started. `seed` decides its nonce and every other random choice.
    pub fn new(id: String, plan: Plan, now: Time, seed: u64) -> Self {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let nonce = rng.next_u64().max(1);
        Self {
            me: Member { id, nonce },
            nonces: [nonce].into_iter().collect(),
            plan,
            rng,
            now,
            state: State::Forming(None),
            set_hash: 0,
            peers: SortedMap::new(),
            next_hello: now,
            hello_pause: HELLO_PAUSE.0,
            propose_after: now,
            reported: SortedSet::new(),
            duplicate_reported: false,
            roster: SortedMap::new(),
            past_numbers: SortedSet::new(),
            newcomers: SortedMap::new(),
            replace_after: Time::MAX,
            learners: true,
            left: SortedMap::new(),
            discovers: false,
            has_listened: false,
            answers: SortedMap::new(),
            formed_at: now,
            next_announcement: None,
            newer: SortedSet::new(),
            is_outdated: false,
            closed_leader: None,
            behind: None,
            removing: None,
            closing: false,
            joining: false,
            leaderless_since: Some(now),
            reported_outage: None,
            next_review: None,
            out: Output::default(),
        }
    }

    /// A node that restarts with its storage: with the nonce that it had and the set of its
    /// cluster. Because Raft's term, vote and log were stored as well, it is the same member as
    /// before (dissertation §3.8).
    ///
    pub fn resume(id: String, nonce: u64, set: Set, plan: Plan, now: Time, seed: u64) -> Self {
        let me = Member { id, nonce };
        let mut node = Self::new(me.id.clone(), plan, now, seed);
        node.nonces.insert(nonce);
        // A nonce that is not in the set is that of a start that was added later, or is yet to be.
        // Raft says which.
        node.joining = !set.has(&me);
        node.roster = set.roster();
        (node.me, node.set_hash, node.state) = (me, set.hash(), State::Formed(set));
        node
    }

    /// Lets nodes with other ids take the place of members that the leader has not heard of for so
    /// many ms, or that have closed. A plan that names the members excludes that.
    pub fn replace_after(mut self, ms: Time) -> Self {
        self.replace_after = ms;
        self
    }

    /// Without `learners`, a node beyond the cluster's size is refused for good.
    pub fn with_learners(self, learners: bool) -> Self {
        Self { learners, ..self }
    }

    /// Whether this node stops when it is refused for this reason.
    pub fn is_final(&self, why: Refusal) -> bool {
        why.is_final() || why == Refusal::Full && !self.learners
    }

    /// Makes this node look for a running cluster before it founds one, and announce its own.
    pub fn with_discovery(mut self) -> Self {
        // Clusters of one node share a channel without affecting each other.
        self.discovers = self.size() > 1;
        self.next_announcement = self.set().map(|_| self.now + ANNOUNCE_PAUSE);
        self
    }

    /// This start of the node: its id and its present nonce.
    pub fn me(&self) -> &Member {
        &self.me
    }

    /// The set, once it has formed.
    pub fn set(&self) -> Option<&Set> {
        match &self.state {
            State::Formed(set) => Some(set),
            _ => None,
        }
    }

    /// The hash of the set, which frames carry; 0 until it has formed.
    pub fn set_hash(&self) -> u64 {
        self.set_hash
    }

    /// How many members the cluster has or will have.
    pub fn size(&self) -> usize {
        self.plan.size()
    }

    /// How many nodes are present, this one included. Not kept up to date once a cluster has
    /// formed.
    pub fn present(&self) -> usize {
        self.peers.len() + 1
    }

    /// Feeds the hasher with everything that decides what this node will do when it gets the same
    /// inputs after the same times. A model checker tells states apart by it.
    pub fn fingerprint(&self, hasher: &mut impl Hasher) {
        let until = |at: Time| at.saturating_sub(self.now);
        (&self.me, self.nonces.len(), &self.reported, self.duplicate_reported).hash(hasher);
        (until(self.next_hello), self.hello_pause, until(self.propose_after)).hash(hasher);
        self.rng.clone().next_u64().hash(hasher);
        for (id, peer) in self.peers.iter() {
            (id, peer.nonce, peer.accepted, (self.now - peer.heard).min(PRESENT_FOR)).hash(hasher);
        }
        self.has_listened.hash(hasher);
        for (id, at) in self.answers.iter() {
            (id, (self.now - at).min(PRESENT_FOR)).hash(hasher);
        }
        std::mem::discriminant(&self.state).hash(hasher);
        match &self.state {
            State::Forming(None) | State::Refused => {}
            State::Forming(Some(own)) => {
                (own.hash, &own.accepted_by, own.is_proposer, until(own.give_up_at)).hash(hasher);
            }
            State::Formed(_) => {
                (self.set_hash, &self.roster, &self.past_numbers, self.joining).hash(hasher);
                self.left.keys().for_each(|member| member.hash(hasher));
                self.leaderless_since.map(|at| (self.now - at).min(PRESENT_FOR)).hash(hasher);
                for (id, newcomer) in self.newcomers.iter() {
                    let waited = (self.now - newcomer.since).min(PRESENT_FOR);
                    (id, newcomer.member.nonce, waited).hash(hasher);
                }
            }
        }
    }

    /// When this node withdraws from the set that it has accepted; `None` if it has accepted none
    /// or the cluster has formed.
    pub fn gives_up_at(&self) -> Option<Time> {
        match &self.state {
            State::Forming(own) => own.as_ref().map(|own| own.give_up_at),
            State::Formed(_) | State::Refused => None,
        }
    }

    /// When to call [`Formation::handle_tick`], if nothing happens before.
    pub fn deadline(&self) -> Option<Time> {
        match &self.state {
            State::Forming(own) => {
                let give_up_at = own.as_ref().map(|own| own.give_up_at);
                Some(give_up_at.map_or(self.next_hello, |at| at.min(self.next_hello)))
            }
            State::Formed(_) => {
                let hello = self.joining.then_some(self.next_hello);
                let review = self.next_review.into_iter().chain(self.next_announcement).min();
                hello.into_iter().chain(review).min()
            }
            State::Refused => None,
        }
    }

    /// Time has passed.
    pub fn handle_tick(&mut self, now: Time) -> Output {
        self.now = self.now.max(now);
        if let State::Forming(own) = &self.state {
            let is_late = own.as_ref().is_some_and(|own| self.now >= own.give_up_at);
            let now = self.now;
            self.peers.retain(|_, peer| now < peer.heard + PRESENT_FOR);
            if is_late {
                self.withdraw();
            }
            if self.now >= self.next_hello {
                self.send_hello();
                self.check_answers();
            }
            self.try_propose();
        } else if self.joining && self.now >= self.next_hello {
            self.send_hello();
        }
        std::mem::take(&mut self.out)
    }

    /// A message arrived while this node runs Raft. `has_actions` says whether its log may contain
    /// an action, committed or not.
    pub fn handle_as_member(
        &mut self,
        now: Time,
        message: Message,
        raft: &Raft,
        has_actions: bool,
    ) -> Output {
        self.now = self.now.max(now);
        let from = message.from.clone();
        let (Some(own), false) = (self.set(), self.ignores(&from)) else {
            return Output::default();
        };
        let number = own.number(from.nonce).unwrap_or(from.nonce);
        let is_member = raft.members().contains(number);
        match &message.body {
            Body::Hello { ask: true, .. } if !is_member && self.represents_cluster(raft) => {
                self.send(To::Member(from), Body::Formed { set: own.clone() });
            }
            Body::Formed { set } if self.is_other_cluster(set) && !self.closing => {
                self.handle_other_cluster(from, raft, has_actions);
            }
            Body::Formed { set } if set == own && !is_member && raft.can_change() => {
                self.refuse(To::Member(from), Refusal::Replaced);
            }
            Body::Rival { age, has_actions: theirs } => {
                self.handle_rival(from, (*age, *theirs), raft, has_actions);
            }
            Body::Yield { to } if is_member && !has_actions => self.start_over(to.clone()),
            Body::Acknowledged { index } if raft.log().last().index < *index => {
                self.out.events.push(Event::Behind);
                self.send(To::Member(from), Body::Behind);
            }
            Body::Behind => (self.behind, self.next_review) = (Some((number, now)), Some(now)),
            // A node finishes its writes when it closes. If it is killed first, it rejoins needlessly.
            Body::Goodbye if raft.leader() == Some(number) => {
                self.closed_leader = Some((number, raft.commit_index()));
            }
            _ => {}
        }
        self.handle_message(now, message)
    }

    /// A message for Raft arrived from the node with this number. Call this before Raft gets it.
    pub fn handle_raft_message(&mut self, from: NodeId, body: &raft::Body, raft: &Raft) -> Output {
        match body {
            raft::Body::PreVote { .. } | raft::Body::Vote { .. } => self.refuse_former(from, raft),
            raft::Body::AppendReply { result, .. } => {
                self.check_reply(from, *result, raft);
                // A learner that has caught up takes a free seat at once.
                if self.next_review.is_some() && raft.members().count_voters() < self.size() {
                    self.next_review = Some(self.now);
                }
            }
            _ => {}
        }
        std::mem::take(&mut self.out)
    }

    /// Some channels return a node's own messages to it, also those of an earlier nonce.
    fn ignores(&self, from: &Member) -> bool {
        from.id == self.me.id && self.nonces.contains(&from.nonce) || !from.is_valid()
    }

    /// A message arrived. Once Raft runs, call [`Formation::handle_as_member`] instead.
    pub fn handle_message(&mut self, now: Time, message: Message) -> Output {
        self.now = self.now.max(now);
        let Message { from, body } = message;
        if self.ignores(&from) {
            return Output::default();
        }
        // A hello cannot complete a set whose time is over, even if the hello arrived in time while
        // this node was frozen: the other members have given the set up. `Formed` counts however
        // late it is read, because then all members had accepted.
        if let State::Forming(Some(own)) = &self.state
            && self.now >= own.give_up_at
            && !matches!(body, Body::Formed { .. })
        {
            self.withdraw();
        }
        if from.id == self.me.id && from.nonce != self.me.nonce && self.set().is_none() {
            if !std::mem::replace(&mut self.duplicate_reported, true) {
                self.out.events.push(Event::DuplicateId);
            }
            return std::mem::take(&mut self.out);
        }
        match (&self.state, body) {
            (State::Refused, _) => {}
            (State::Formed(_), Body::Hello { size, .. }) if size != self.plan.size() as u64 => {
                // From this hello the sender learns that the sizes differ, and reports it to its
                // user.
                let body = Body::Hello { size: self.plan.size() as u64, bound: None, ask: false };
                self.send(To::Member(from), body);
            }
            (State::Formed(_), Body::Hello { .. }) => self.answer_latecomer(from),
            (State::Forming(_), Body::Hello { size, bound, ask }) => {
                self.handle_hello(from, size, bound, ask);
            }
            (State::Forming(_), Body::Propose { set }) => self.handle_propose(from, set),
            (State::Forming(_), Body::Formed { set }) => self.handle_formed(from, &set),
            (State::Forming(_), Body::Readmit { set }) => self.handle_readmit(set),
            (_, Body::Refuse { why, members }) => self.handle_refusal(from, why, members),
            (State::Formed(set), Body::Goodbye) => {
                let number = set.number(from.nonce).unwrap_or(from.nonce);
                if self.roster.get(&from.id) == Some(&number) {
                    self.note_goodbye(number);
                }
            }
            (State::Forming(_), Body::Goodbye) => {
                self.peers.remove(&from.id);
            }
            _ => {}
        }
        std::mem::take(&mut self.out)
    }

    fn handle_refusal(&mut self, from: Member, mut why: Refusal, members: Vec<String>) {
        let is_member = self.set().is_some() && !self.joining;
        match why {
            // Only another start with this id keeps the node from joining again.
            Refusal::Replaced if self.closing || !members.contains(&self.me.id) => {
                return self.start_over(from.id);
            }
            Refusal::Replaced | Refusal::OtherSet => {}
            // Another cluster's answer to a hello may arrive after this node has founded its own.
            Refusal::Full
                if is_member && self.size() > 1 && !self.roster.contains_key(&from.id) =>
            {
                why = Refusal::OtherSet;
            }
            _ if is_member => return,
            Refusal::Full => self.note_cluster(from.id),
            Refusal::DuplicateId => self.note_cluster(self.me.id.clone()),
            Refusal::Amnesia | Refusal::NotAMember => {}
        }
        if self.is_final(why) {
            self.stop();
        }
        self.out.events.push(Event::Refused { why, members });
    }

    /// This node is closing.
    pub fn handle_close(&mut self) -> Output {
        self.closing = true;
        self.send_to_members(&Body::Goodbye);
        std::mem::take(&mut self.out)
    }

    fn send_to_members(&mut self, body: &Body) {
        let Some(set) = self.set().cloned() else { return };
        for (id, number) in self.roster.clone() {
            let nonce = set.member(number).map_or(number, |member| member.nonce);
            if nonce != self.me.nonce {
                self.send(To::Member(Member { id, nonce }), body.clone());
            }
        }
    }

    /// Whether nodes may join whose ids are not in the set. Those of size 1 found their own cluster.
    fn takes_new_ids(&self) -> bool {
        self.replace_after < Time::MAX && self.size() > 1
    }

    fn is_leaderless_for(&self, ms: Time) -> bool {
        self.leaderless_since.is_some_and(|since| self.now >= since + ms)
    }

    /// Whether every other member has announced that it closes.
    pub fn is_last(&self) -> bool {
        let others = self.roster.iter().filter(|(id, _)| **id != self.me.id);
        others.map(|(_, number)| number).all(|number| self.left.contains_key(number))
    }

    /// A frame of another set arrived from the node with this nonce. That node is sent a
    /// refusal, because this is not its cluster.
    pub fn handle_other_set(&mut self, nonce: u64) -> Output {
        self.refuse(To::Nonce(nonce), Refusal::OtherSet);
        std::mem::take(&mut self.out)
    }

    fn send(&mut self, to: To, body: Body) {
        let from = self.me.clone();
        self.out.messages.push((to, Message { from, body }));
    }

    fn hello(&self, ask: bool) -> Body {
        let bound = match &self.state {
            State::Forming(own) => own.as_ref().map(|own| own.hash),
            _ => None,
        };
        Body::Hello { size: self.plan.size() as u64, bound, ask }
    }

    /// Sends a hello to everyone. A proposer also repeats its proposal to the members that have not
    /// accepted, because messages can get lost.
    fn send_hello(&mut self) {
        self.send(To::Everyone, self.hello(true));
        if let State::Forming(Some(own)) = &self.state
            && own.is_proposer
        {
            let set = own.set.clone();
            let missing = |m: &&Member| !own.accepted_by.contains(&m.nonce);
            let missing: Vec<_> = set.members().iter().filter(missing).cloned().collect();
            for member in missing {
                self.send(To::Member(member), Body::Propose { set: set.clone() });
            }
        }
        self.next_hello = self.now + self.hello_pause;
        self.hello_pause = (self.hello_pause * 2).min(HELLO_PAUSE.1);
    }

    fn refuse(&mut self, to: To, why: Refusal) {
        if self.set().is_some() {
            let members = self.roster.keys().cloned().collect();
            self.send(to, Body::Refuse { why, members });
        }
    }
}
