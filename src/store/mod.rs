//! The replicated state container: methods, sessions, committed and provisional state, snapshots.
//!
//! # The problem
//!
//! A user calls a method on any node (a *perform*). The method must run on the leader, against the
//! newest state, and its action must take effect exactly once and in the order in which that user
//! issued it. But messages get lost and arrive twice, leaders change, and a deposed leader does not
//! know at once that it was deposed.
//!
//! The store runs on top of [`crate::raft`]. Like Raft it takes inputs and returns effects. User
//! code is one of these effects ([`Call`]): nothing of the store is borrowed while user code runs,
//! and what the code returns is the next input.
//!
//! # The way of an entry
//!
//! 1. The client of a node gives the perform the next number of its session and sends it to the
//!    leader, again and again until it knows the outcome.
//! 2. The leader's judge takes the performs of a session in the order of their numbers and calls
//!    each method with the provisional state ([`Call::Judge`]).
//! 3. If the method returns an action, the leader reduces the action ([`Call::Reduce`]) and
//!    *stages* the command together with the new state. What one turn has staged is proposed as one
//!    append. If the method returns no action (nothing, or an error), nothing is appended; the
//!    outcome is called a *verdict* and goes back to the client in a message.
//! 4. The other nodes reduce each entry once they have acknowledged it. The states wait in the
//!    replica's tail, one behind each entry; the last of them is the provisional state. When the
//!    log is truncated, the states behind the removed entries are removed, too.
//! 5. When an entry is committed, the state behind it becomes the committed state without being
//!    reduced again, and the client whose perform it was settles the perform.
//!
//! Each of the states in the tail may be a copy of a large list, so their number is limited. A node
//! that starts with a long uncommitted log reduces the first part of it, and the rest as entries
//! before it are committed.
//!
//! # Why it is safe
//!
//! - *Once*: the session table is part of the replicated state (dissertation §6.3). An entry whose
//!   session is not open, or whose number has an outcome already, changes nothing on any node. A
//!   leader judges nothing before it has followed its log to the end, so it knows what has run.
//! - *In order*: an action's entry carries the verdicts of its session before it that the client
//!   may not know yet, so that a later leader does not judge those performs again behind the
//!   action.
//! - *No verdict of a state that never was*: a verdict is a linearizable read. It is sent when
//!   everything against which it was judged is committed and leadership has been confirmed since.
//! - *No late messages*: each message names its term, and is ignored in any other.
//! - *One first state*: it is the first entry of every log (`Found`), and every node loads it, the
//!   founder too. What a tab's own code would begin with does not count.
//!
//! # Files
//!
//! - `receive`: handles incoming messages
//! - `leader`: what a node has only while it leads
//! - `judge`: the leader's side of sessions; orders performs and holds verdicts back
//! - `openings`: finds the session of a perform that was sent right behind `Open`
//! - `propose`: runs the methods, stages what was judged and proposes it
//! - `follow`: reduces and applies entries, loads snapshots
//! - `trailer`: what follows an action in its entry, such as its author
//! - `check`, `divergence`: find out whether the nodes' states differ, and make snapshots of states
//!   that do not
//! - `idle_snapshot`: stores the state when actions pause
//! - `recovery`, `notice`: reports a replay that may have changed the state
//! - `rerun`: finds out why a page's state differs
//! - `fetch`, `repair`: replace a wrong state by another node's
//! - `release`, `upgrade`: nodes whose code is newer or older than the state
//! - `replay`, `display`: migrates without a node of the old version, for everyone or only for display
//! - `readiness`: whether anything can be settled with the state
//! - `replica`: the state behind each entry
//! - `sessions`: the replicated table of sessions, and the commands in the log
//! - `snapshot`: the bytes of a snapshot
//! - `machine`: user code, and how it is called
//! - `message`: what stores send to each other
//! - `reader`: reads a log without the application's code

mod check;
mod config;
mod display;
mod divergence;
mod fetch;
mod follow;
mod idle_snapshot;
mod judge;
mod leader;
mod machine;
mod message;
mod notice;
mod openings;
mod propose;
mod reader;
mod readiness;
mod receive;
mod recovery;
mod release;
mod repair;
mod replay;
mod replica;
mod rerun;
mod sessions;
mod snapshot;
mod trailer;
mod upgrade;

use self::check::{Checks, LONGEST_SAVE, Rerun, Rest, Unsaved};
pub use self::config::Config;
use self::fetch::{Fetch, Giving, Purpose};
use self::judge::Job;
pub(crate) use self::judge::LONGEST_ABSENCE;
use self::leader::{Leader, Staged};
pub use self::machine::{Call, CallName, Committed, Failure, Machine, Performer, Return, User};
pub use self::message::{Body, Hash, Message, Request};
pub use self::notice::{Doubt, Notice};
pub use self::reader::{LastState, Reader};
pub use self::readiness::Readiness;
use self::release::Releases;
use self::replica::{Meta, Replica, TailEntry};
pub use self::sessions::{
    Command, Recorded, Seq, Session, SessionId, SessionRef, Sessions, Verdict, perform_id,
    session_nonce,
};
pub use self::snapshot::{encode_snapshot, snapshot_version};
pub use self::trailer::Trailer;
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::raft::{Blob, Confirmed, Index, NodeId, Position, Snapshot, Time};

/// A leader stops judging performs while it has so many entries that are not applied, each with a
/// state of its own.
pub const MAX_TAIL: usize = 512;
/// So many such entries are always allowed, however large the state is.
const MIN_TAIL: usize = 8;
/// How long a leader judges performs before it proposes what they have led to, in ms. So the first
/// entries of a long burst leave early.
const MAX_STAGING: Time = 5;
/// The same while earlier entries are not committed yet. Each append costs every node a write.
const MAX_STAGING_BEHIND: Time = 50;

/// The version of a node that runs no code of the application. It votes, stores the log, and may
/// lead until a node that can judge takes over.
pub const CARETAKER: u32 = 0;

/// The version of a state that a newer release of Conflux has made: an entry or a snapshot is of a
/// kind that this one does not know. It is newer than that of any node.
const UNKNOWN: u32 = u32::MAX;

/// What the node must do next.
#[derive(Debug)]
#[must_use]
pub enum Step<S> {
    /// Run user code and bring back what it returns.
    Call(Call<S>),
    /// Propose these commands and report the result with [`Store::proposed`].
    Propose(Vec<Blob>),
    /// Ask Raft to confirm that this node leads (ReadIndex), and that an index is committed.
    Confirm {
        /// The store's number for this request.
        id: u64,
        /// The index that must be committed.
        at_least: Index,
    },
    /// Compact the log.
    Compact {
        /// The last entry that the snapshot covers.
        last: Position,
        /// The snapshot: the state and the sessions behind that entry.
        data: Blob,
    },
    /// Keep this snapshot for members that need one.
    Offer {
        /// The last entry that the snapshot covers.
        last: Position,
        /// The snapshot.
        data: Blob,
    },
    /// Hand leadership to this member.
    Transfer(NodeId),
    /// A committed entry with an effect was applied: tell the client of this node, and then
    /// [`Store::handle_applied`].
    Applied(Position, Command),
    /// The state was replaced by a later one, which ends at this index: tell the client.
    Replaced(Index),
    /// Nothing, until the next input.
    Idle,
}

/// A fault of user code or of the data, to report to the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The state here may differ from the other nodes' state.
    Diverged {
        /// The index of the committed entry at fault; or, if none is known, of the check that found
        /// the divergence.
        index: Index,
        /// The action at fault, if one is known.
        action: Option<Blob>,
        /// What is wrong with the action or the entry.
        failure: Failure,
    },
    /// The state was made by this newer version of the application.
    Outdated {
        /// The newer version; [`u32::MAX`] if the cluster runs a newer release of Conflux.
        release: u32,
    },
    /// The state here is wrong or unknown for good. Performs and reads fail with this failure.
    Stopped(Failure),
    /// The state cannot be saved, so the log cannot be compacted.
    CannotSave(Failure),
}

/// The user code that runs now, with what is needed when it returns.
#[derive(Debug)]
enum OngoingCall<S> {
    /// No user code runs.
    Idle,
    /// The reducer, on the action of this entry of the log.
    Reducing(TailEntry<()>),
    /// The method of a perform.
    Judging(Job),
    /// The reducer, on an action that a method returned here and that is not proposed yet. With it
    /// the command and its bytes.
    Staging(Job, Command, Blob),
    /// The serialization of the cluster's first state.
    Founding,
    /// The serialization of the state behind a check.
    Checking,
    /// The deserialization of a snapshot that ends with this entry; the rest of it is read already.
    Loading(Position, Meta),
    /// The serialization of the state behind this entry, for a node that has diverged.
    Giving(Position),
    /// The deserialization of another node's state behind this entry.
    Mending(Position, Meta),
    /// A step of the computation of an older version's state.
    Replaying,
    /// The question which of those actions need the app's code; with the state before them, and its
    /// version.
    Counting(Blob, u32),
    /// The question whether so many applied actions are all changes.
    Classifying(usize),
    /// A step of the second run after a divergence.
    Rerunning(Rerun<S>),
    /// The deserialization of a state of this older version.
    LoadingOld(u32),
    /// The user's `migrate`, on a state of this older version.
    Migrating(u32),
    /// The subscribers.
    Notifying,
}

/// The replicated state container of one node.
#[derive(Debug)]
pub struct Store<S> {
    config: Config,
    /// The first state of this node, which it shows as long as it has no state of its version.
    initial: S,
    releases: Releases<S>,
    leader: Option<Leader<S>>,
    replica: Replica<S>,
    ongoing: OngoingCall<S>,
    /// A snapshot that is not loaded yet.
    incoming_snapshot: Option<Snapshot>,
    checks: Checks,
    rest: Rest,
    /// The state of the last check, until it is saved.
    unsaved: Option<Unsaved<S>>,
    /// A good state on its way to this node.
    fetch: Option<Fetch>,
    /// The state for nodes that have diverged.
    giving: Giving,
    /// The number of the next [`Step::Confirm`].
    next_confirmation: u64,
    /// The end of the state that has replaced another one, until [`Step::Replaced`].
    replaced: Option<Index>,
    outbox: Vec<(NodeId, Message)>,
    faults: Vec<Fault>,
    notices: Vec<Notice>,
    /// The last entry that subscribers have not been told of, because the state here is not as new
    /// as the cluster's yet. They learn of all such entries as one change.
    untold: Option<Position>,
    /// The time of the last input that had one.
    now: Time,
}

impl<S: Clone + PartialEq> Store<S> {
    /// A store in its first state.
    pub fn new(config: Config, initial: S) -> Self {
        Self {
            config,
            leader: None,
            replica: Replica::new(initial.clone(), config.max_sessions),
            initial,
            releases: Releases::new(),
            ongoing: OngoingCall::Idle,
            incoming_snapshot: None,
            checks: Checks::new(),
            rest: Rest::default(),
            unsaved: None,
            fetch: None,
            giving: Giving::default(),
            next_confirmation: 1,
            replaced: None,
            outbox: Vec::new(),
            faults: Vec::new(),
            notices: Vec::new(),
            untold: None,
            now: 0,
        }
    }

    /// The relay of a room takes frames of so many bytes at most.
    pub fn limit(&mut self, max_frame: usize) {
        self.config.max_frame = max_frame;
    }

    /// The settings.
    pub fn config(&self) -> &Config {
        &self.config
    }

    /// How many entries that are not applied a leader may have before it judges more performs. A
    /// node that follows reduces twice as many, so that there is always room for the leader's.
    fn max_tail(&self) -> usize {
        let fit = self.config.max_tail_bytes / self.checks.state_bytes.max(1);
        fit.clamp(MIN_TAIL, MAX_TAIL)
    }

    /// The committed state.
    pub fn committed(&self) -> &S {
        self.shown(&self.replica.committed, self.replica.meta.release)
    }

    /// The committed state plus the uncommitted actions of this node's log. If a node starts with
    /// very many of them, only the first are included until some are committed.
    pub fn provisional(&self) -> &S {
        // The tip has a new version before that version's state is loaded, which may wait for the
        // next turn.
        if matches!(&self.ongoing, OngoingCall::Reducing(entry) if entry.loads().is_some()) {
            return self.committed();
        }
        self.shown(&self.replica.tip, self.replica.tip_meta.release)
    }

    /// The index of the last entry that the committed state contains.
    pub fn applied(&self) -> Index {
        self.replica.applied
    }

    /// The size of a room's state when it was first saved, in bytes: after the room was founded or
    /// migrated, or left by a release without a limit on states. Snapshots carry it, so a room that was
    /// already above its limit gets space to work in once, and not each time it is opened.
    pub fn first_bytes(&self) -> Option<u64> {
        self.checks.first_bytes
    }

    /// The index of the last check in the committed state.
    pub fn last_check(&self) -> Index {
        self.replica.meta.check
    }

    /// The sessions in the committed state.
    pub fn sessions(&self) -> &Sessions {
        &self.replica.meta.sessions
    }

    /// The first perform of a session that the provisional state does not have.
    pub fn first_unjudged(&self, session: Option<SessionRef>) -> Seq {
        let Some(mut session) = session else { return 0 };
        if session.id == 0 {
            let Some(id) = self.replica.tip_meta.sessions.with_nonce(session.nonce) else {
                return 0;
            };
            session.id = id;
        }
        // The sessions count an entry before it is reduced, which may wait for the next turn.
        if let OngoingCall::Reducing(TailEntry { command, .. }) = &self.ongoing
            && let Some(Command::Action { session: id, seq, .. }) = command
            && *id == session.id
        {
            return *seq;
        }
        match self.replica.tip_meta.sessions.find(session) {
            Some(session) => session.next(),
            None if session.id > self.replica.followed() => 0,
            // It was closed, and what it had done is not known any more.
            None => Seq::MAX,
        }
    }

    /// The version of the application whose code made the committed state. `None` until the first
    /// state of the cluster is known here.
    pub fn release(&self) -> Option<u32> {
        self.replica.meta.release
    }

    /// The version of the application that this node runs.
    pub fn version(&self) -> u32 {
        self.config.version
    }

    /// The same for the provisional state.
    pub fn provisional_release(&self) -> Option<u32> {
        self.replica.tip_meta.release
    }

    /// When to call [`Store::handle_tick`] and [`Store::take_messages`] at the latest.
    pub fn deadline(&self, order: &dyn Order) -> Option<Time> {
        let has_leader = order.leader().is_some();
        // One that has passed waits for something else.
        let pause = self.leader.as_ref().and_then(|leader| leader.judge.deadline());
        let rest = [self.rest_due(order), self.request_due(order), pause];
        let rest = rest.into_iter().flatten().filter(|due| *due > self.now);
        let others = [self.check_deadline(order), self.release_deadline()].into_iter().flatten();
        // In a room perhaps nobody judges because all have diverged.
        let fetch = self.fetch_deadline().filter(|_| has_leader || self.is_diverged());
        others.filter(|_| has_leader).chain(fetch).chain(rest).min()
    }

    /// Messages to other members, and to this node itself when it leads.
    #[must_use]
    pub fn take_messages(&mut self, now: Time, order: &dyn Order) -> Vec<(NodeId, Message)> {
        self.take_check_messages(now, order);
        self.take_release_messages(now, order);
        self.take_fetch_messages(now, order);
        self.answer_probes(order);
        self.take_answers();
        std::mem::take(&mut self.outbox)
    }

    /// The messages of new rejections. They must be sent before user code is called again.
    #[must_use]
    pub fn take_reasons(&mut self) -> Vec<(NodeId, Message)> {
        let Some(Leader { term, judge, .. }) = &mut self.leader else { return Vec::new() };
        let message = |(to, body)| (to, Message { term: *term, body });
        judge.take_reasons().into_iter().map(message).collect()
    }

    /// What this node answers as the leader.
    fn take_answers(&mut self) {
        let Some(Leader { term, judge, .. }) = &mut self.leader else { return };
        let message = |(to, body)| (to, Message { term: *term, body });
        self.outbox.extend(judge.take_messages().into_iter().map(message));
    }

    /// The faults since the last call.
    #[must_use]
    pub fn take_faults(&mut self) -> Vec<Fault> {
        std::mem::take(&mut self.faults)
    }

    /// In a room, where this node judges: only these guests are connected. The sessions of those that
    /// have been gone for long are closed, because every snapshot has them.
    pub fn handle_present(&mut self, present: &[NodeId]) {
        if let Some(leader) = &mut self.leader {
            let sessions = &self.replica.tip_meta.sessions;
            let gone = leader.judge.note_present(sessions, present, self.now);
            leader.close_requests.extend(gone);
        }
    }

    /// In a room, where this node judges: this guest has lost its access. Its waiting performs fail.
    pub fn handle_revoked(&mut self, guest: NodeId) {
        if let Some(leader) = &mut self.leader {
            leader.judge.refuse_queued(guest, &Failure::revoked());
        }
    }

    /// Time has passed.
    pub fn handle_tick(&mut self, now: Time) {
        self.now = now;
    }

    /// The term or its leader changed.
    pub fn handle_leader(&mut self, order: &dyn Order) {
        self.unstage();
        // A leader that was busy for so long that it is replaced still shows that no method hangs it.
        self.take_answers();
        self.leader = order.is_leader().then(|| Leader::new(order.term(), &self.config));
        if order.is_leader() && made(Mistake::SessionsLostWithJudge) {
            let sessions = Sessions::with_limit(self.config.max_sessions);
            (self.replica.meta.sessions, self.replica.tip_meta.sessions) =
                (sessions.clone(), sessions);
        }
        self.checks.send_at = 0; // The new leader needs the hash again.
        self.releases.new_leader();
        self.fetch = self.fetch.take().filter(|fetch| fetch.purpose != Purpose::Upgrade);
        self.fetch.iter_mut().for_each(|fetch| fetch.sent = Default::default());
        self.forget_given();
    }

    /// The log changed at `from` and behind it: the states behind entries that were removed are
    /// removed.
    pub fn handle_appended(&mut self, from: Index) {
        if self.replica.truncate(from) {
            self.replica.rewind();
        }
        if let OngoingCall::Reducing(entry) = &self.ongoing {
            debug_assert!(entry.at.index < from, "user code returns before the log changes");
        }
    }

    /// A snapshot replaces the state. [`Store::step`] loads it.
    pub fn handle_snapshot(&mut self, snapshot: Snapshot) {
        self.replica.clear_tail();
        self.incoming_snapshot = Some(snapshot);
    }

    /// Raft has answered a [`Step::Confirm`]. No index means that leadership was lost.
    pub fn handle_confirmed(&mut self, confirmed: Confirmed) {
        if let (Some(leader), Some(index)) = (&mut self.leader, confirmed.index) {
            leader.judge.confirmed(confirmed.id, index);
        }
    }

    /// The next step of a node that follows its log. When there is none, subscribers are told
    /// ([`Store::tell`]), and then the node does what others need of it ([`Store::serve`]).
    ///
    /// While the node `is_writing` entries that it has yet to acknowledge, it reduces only committed
    /// ones. Otherwise its reducer would delay the acknowledgement, and so the commit.
    pub fn follow(&mut self, order: &dyn Order, is_writing: bool) -> Option<Step<S>> {
        debug_assert!(matches!(self.ongoing, OngoingCall::Idle), "user code has not returned");
        self.checks.has_resumed = order.has_resumed();
        if let Some(call) = self.begin_rerun(order) {
            return Some(Step::Call(call));
        }
        loop {
            if let Some(last) = self.replaced.take() {
                return Some(Step::Replaced(last));
            }
            if let Some(step) = self.take_fetched(order) {
                return Some(step);
            }
            if let Some(call) = self.load(order) {
                return Some(Step::Call(call));
            }
            if self.replaced.is_some() {
                continue;
            }
            if let Some(step) = self.apply(order.commit_index()) {
                return Some(step);
            }
            if self.incoming_snapshot.is_none() && self.is_stopped() {
                self.releases.has_replayed |= self.releases.has_loaded;
                return Some(Step::Idle);
            }
            let from = self.replica.followed();
            let last = if is_writing { order.commit_index() } else { Index::MAX };
            if let Some(call) = self.follow_log(order, last) {
                return Some(Step::Call(call));
            }
            // Entries that need no user code have been followed just now, and may be committed.
            if let Some(step) = self.apply(order.commit_index()) {
                return Some(step);
            }
            if self.replica.followed() == from {
                self.releases.has_replayed |= self.releases.has_loaded && !order.is_catching_up();
                return self.save_checked(order).map(Step::Call);
            }
        }
    }

    /// Tells subscribers, as one change, what they have not been told because the state was not as new
    /// as the cluster's.
    pub fn tell(&mut self) -> Option<Call<S>> {
        let at = self.untold.take()?;
        Some(self.notify(at, None))
    }

    /// What the node does for others: a snapshot, a state for a node whose own is wrong, and what a
    /// leader does.
    pub fn serve(&mut self, order: &dyn Order) -> Step<S> {
        if let Some(call) = self.classify_actions() {
            return Step::Call(call);
        }
        if let Some(compact) = self.take_confirmed(order).or_else(|| self.take_rest(order)) {
            return compact;
        }
        if let Some((last, data)) = self.checks.offered.take() {
            return Step::Offer { last, data };
        }
        match self.give_state(order) {
            Some(call) => Step::Call(call),
            None => self.lead(order),
        }
    }

    /// User code returns at this time. Call this before [`Store::handle_return`].
    pub fn note_duration(&mut self, now: Time) {
        let took = now.saturating_sub(self.now);
        self.now = now;
        match self.ongoing {
            OngoingCall::Reducing(_) | OngoingCall::Staging(..) => self.note_reducing(took),
            // Loading takes about as long, which is all that a new node knows.
            OngoingCall::Checking | OngoingCall::Loading(..) => {
                self.checks.saving_takes = took.min(LONGEST_SAVE);
            }
            _ => {}
        }
    }

    /// User code returned.
    ///
    /// # Panics
    /// When the result is not of the kind that the last [`Step::Call`] asked for: a bug of the
    /// driver.
    pub fn handle_return(&mut self, order: &dyn Order, returned: Return<S>) -> Step<S> {
        match (std::mem::replace(&mut self.ongoing, OngoingCall::Idle), returned) {
            (OngoingCall::Reducing(entry), Return::State(result)) => {
                self.replica.push(entry, result)
            }
            (OngoingCall::Judging(job), Return::Judged(result)) => {
                return self.judged(order, job, result);
            }
            (OngoingCall::Staging(job, ..), Return::State(Err(failure))) => {
                self.add_verdict(order, &job, Verdict::Failed(failure));
            }
            (OngoingCall::Staging(job, command, encoded), Return::State(Ok(state))) => {
                self.stage_action(order, &job, Staged { command, encoded, state }, false);
            }
            (OngoingCall::Staging(job, command, encoded), Return::Exact(state)) => {
                self.stage_action(order, &job, Staged { command, encoded, state }, true);
            }
            (OngoingCall::Founding, Return::Saved(result)) => {
                return self.first_state_saved(order, result);
            }
            (OngoingCall::Checking, Return::Saved(result)) => {
                return self.state_saved(order, result);
            }
            (OngoingCall::Replaying, Return::State(result)) => return self.replayed(result),
            (OngoingCall::Counting(state, from), Return::Count(changes)) => {
                return self.load_for_replay(state, from, changes);
            }
            (OngoingCall::Classifying(actions), Return::Count(changes)) => {
                if changes < actions {
                    self.note_app_action();
                }
            }
            (OngoingCall::Rerunning(rerun), returned) => {
                return self.continue_rerun(rerun, returned);
            }
            (OngoingCall::LoadingOld(from), Return::State(result)) => {
                return self.old_state_loaded(result, from);
            }
            (OngoingCall::Migrating(from), Return::Saved(result)) => {
                return self.migrated(order, from, result);
            }
            (OngoingCall::Giving(at), Return::Saved(result)) => {
                self.given(order, at, result.ok().as_deref());
            }
            (OngoingCall::Loading(at, meta), Return::State(Ok(state))) => {
                self.loaded(at, meta, state);
                self.untold = Some(at);
            }
            (OngoingCall::Mending(at, meta), Return::State(Ok(state))) => {
                self.fetched(at, state, meta);
                self.untold = Some(at);
            }
            (OngoingCall::Loading(..) | OngoingCall::Mending(..), Return::State(Err(failure))) => {
                self.cannot_load(&failure)
            }
            (OngoingCall::Notifying, Return::Done) => {}
            (ongoing, _) => panic!("{} got another call's result", ongoing.name()),
        }
        Step::Idle
    }
}

impl<S: Clone + PartialEq> Store<S> {
    /// Calls the subscribers: because of an action, or because a state was loaded or is as new as
    /// the cluster's now.
    fn notify(&mut self, at: Position, action: Option<(Performer, Blob)>) -> Call<S> {
        self.ongoing = OngoingCall::Notifying;
        Call::Committed(Committed { at, action, ticket: None })
    }
}

impl<S> OngoingCall<S> {
    fn name(&self) -> &'static str {
        match self {
            Self::Idle => "nobody",
            Self::Reducing(_) => "an entry",
            Self::Judging(_) => "a perform",
            Self::Staging(..) | Self::Classifying(_) => "an action",
            Self::Founding | Self::Checking | Self::Giving(_) => "a state to save",
            Self::Loading(..) | Self::Mending(..) | Self::LoadingOld(_) => "a state to load",
            Self::Replaying | Self::Counting(..) | Self::Migrating(_) => "an old state",
            Self::Rerunning(_) => "a second run",
            Self::Notifying => "a notice",
        }
    }
}

fn encode(command: &Command) -> Blob {
    crate::encode::encode(command).into()
}
