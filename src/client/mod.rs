//! The client: what the user of a page or a process asks for, and the session in which it is done.
//!
//! It numbers performs, sends them to the leader until their outcome is known, and settles them in
//! order. It stands beside the nodes of a host and outlives them: whichever node is the host's own is
//! given to it ([`crate::node::Node::handle`]), and while there is none, it waits.
//!
//! Besides its own session, a client may have those that earlier pages have left ([`recovery`]).
//!
//! **Old news.** A node that starts, or comes back, goes through entries that its user has seen or
//! does not care about one by one. So the client begins with a read of its own
//! ([`Client::is_current`]). Subscribers are called once it is answered, once for everything so
//! far. An own action that is committed earlier ends the silence as well, because its subscribers
//! are called before its perform resolves.

mod dependent;
mod hung_method;
mod journal;
mod latest;
mod opening;
mod outcomes;
mod performs;
mod preview;
mod queue;
mod recovery;
mod requests;
mod session;
mod types;
mod upload;

use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

pub use self::journal::{Journal, JournalId, Queued};
use self::performs::Performs;
use self::preview::Part;
pub use self::preview::{Preview, Unjudged};
pub use self::queue::Record;
use self::session::{Phase, Session};
pub use self::types::{DEPENDENT, Key, Outcome, Perform, Settled};
use crate::raft::{Index, NodeId, Position, Term, Time};
use crate::sorted::SortedMap;
use crate::store::{
    CallName, Config, Failure, Readiness, Seq, SessionId, SessionRef, session_nonce,
};

/// The longest name of a method, in bytes. It is limited because every chunk of large arguments
/// carries the name.
const MAX_NAME: usize = 1024;

/// Who waits for a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reader {
    /// The user, with this ticket.
    User(u64),
    /// The client itself, when its node starts ([`Client::is_current`]).
    Start,
    /// An earlier session.
    Recovery,
}

#[derive(Debug)]
struct PendingRead {
    reader: Reader,
    /// What this node must have applied, once the leader or the relay has told it.
    at: Option<Position>,
}

/// See the [module](self).
#[derive(Debug)]
pub struct Client {
    rng: Xoshiro256PlusPlus,
    /// The sessions of earlier pages, oldest first, and then the client's own.
    sessions: Vec<Session>,
    /// The journal of the session that has sent last.
    last_sender: Option<JournalId>,
    /// The last acknowledgement of an idle session: the term, the check before it, and its `ack`.
    acknowledged: (Term, Index, Seq),
    /// See [`Client::connect_as`]. `None` if any session may use the connection.
    guest: Option<JournalId>,
    /// A session that the leader is to be asked to close.
    closed: Option<SessionRef>,
    /// What the own journal lacked when the client became outdated, and stopped writing it.
    last_record: Option<Record>,
    /// See [`Client::stored_before`].
    stored_before: u64,
    reads: SortedMap<u64, PendingRead>,
    /// The number of the next read.
    next_read: u64,
    /// The first read that was not sent to this leader, or is to be sent again.
    send_read: u64,
    term: Term,
    /// The leader, if there is one, and its term.
    leader: Option<(NodeId, Term)>,
    /// The same, but it remains while there is none.
    last_leader: Option<(NodeId, Term)>,
    /// When to ask again, if nothing arrives before.
    retry_at: Time,
    /// Since when the leader has been asked without answering.
    silent_since: Option<Time>,
    /// How long a room's judge took for its last answer, in ms.
    answer_took: Time,
    /// See [`Client::expect_sealing`].
    may_seal: bool,
    /// See [`Client::hold`].
    is_held: bool,
    /// See [`Client::hide`].
    is_hidden: bool,
    /// See [`Client::must_restart`].
    has_left_earlier: bool,
    /// See [`Client::set_leaving`].
    is_leaving: bool,
    settled: Vec<Settled>,
    /// Outcomes from a session that was closed while the readiness did not allow settling.
    held: Vec<Settled>,
    config: Config,
    readiness: Readiness,
    /// Why new performs and reads are refused for good: the host has ended.
    ended: Option<Failure>,
    /// Why new performs are refused, if they are and reads are not.
    forbidden: Option<Failure>,
    /// See [`Client::is_current`].
    is_current: bool,
    /// The time of the last [`Client::expire`].
    now: Time,
    /// See [`Client::set_date`].
    origin: Time,
    /// See [`Client::sent_before`].
    sent_before: u64,
}

impl Client {
    /// A client whose session is not open, and has the journal 0. `seed` determines every random choice.
    pub fn new(config: Config, seed: u64) -> Self {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let nonce = session_nonce(rng.next_u64(), false);
        // Reads are not numbered from 1: if this node was restarted, an answer to a read from
        // before may still arrive in the same term, and must not be taken for the answer to a later
        // read.
        let first_read = rng.next_u64() >> 16;
        let mut client = Self {
            rng,
            sessions: vec![Session::new(0, nonce, Performs::new())],
            last_sender: Some(0),
            acknowledged: (0, 0, 0),
            guest: None,
            closed: None,
            last_record: None,
            stored_before: 0,
            reads: SortedMap::new(),
            next_read: first_read,
            send_read: first_read,
            term: 0,
            leader: None,
            last_leader: None,
            retry_at: Time::MAX,
            silent_since: None,
            answer_took: 0,
            may_seal: false,
            is_held: false,
            is_hidden: false,
            has_left_earlier: false,
            is_leaving: false,
            settled: Vec::new(),
            held: Vec::new(),
            config,
            readiness: Readiness::Settles,
            ended: None,
            forbidden: None,
            is_current: false,
            now: 0,
            origin: 0,
            sent_before: 0,
        };
        client.insert_read(Reader::Start);
        client
    }

    /// The session in which this client's performs are numbered.
    fn own(&self) -> &Session {
        &self.sessions[self.sessions.len() - 1]
    }

    fn own_mut(&mut self) -> &mut Session {
        let own = self.sessions.len() - 1;
        &mut self.sessions[own]
    }

    /// The relay of a room takes frames of so many bytes at most.
    pub fn limit(&mut self, max_frame: usize) {
        self.config.max_frame = max_frame;
    }

    /// The cluster begins with this client's node: nothing is newer than its state.
    pub fn found_cluster(&mut self) {
        self.is_current = true;
    }

    /// Whether the state here has been as new as the cluster's since the node started. The client
    /// finds out by a read of its own. Until then subscribers are not called.
    pub fn is_current(&self) -> bool {
        self.is_current
    }

    /// Whether the state here has been as new as the cluster's, even if it may be wrong.
    pub(crate) fn has_reached(&self, applied: Index) -> bool {
        let is_own = |read: &&PendingRead| read.reader == Reader::Start;
        let own = self.reads.values().find(is_own).and_then(|read| read.at);
        self.is_current || own.is_some_and(|at| at.index <= applied)
    }

    /// The session, once it is open.
    pub fn session(&self) -> Option<SessionId> {
        self.own().id()
    }

    /// The session as messages name it.
    pub fn session_ref(&self) -> Option<SessionRef> {
        self.own().reference()
    }

    /// What has ended since the last call.
    #[must_use]
    pub fn take_settled(&mut self) -> Vec<Settled> {
        std::mem::take(&mut self.settled)
    }

    /// How many performs and reads are not settled yet. Performs that timed out count until their
    /// outcome is known.
    pub fn waiting(&self) -> usize {
        let reads = self.reads.values().filter(|read| matches!(read.reader, Reader::User(_)));
        let performs: usize = self.sessions.iter().map(|session| session.performs.len()).sum();
        performs + reads.count() + self.held.len()
    }

    /// The bytes of the pending performs' method names and arguments.
    fn pending_bytes(&self) -> usize {
        self.sessions.iter().map(|session| session.performs.bytes()).sum()
    }

    /// Whether the leader has something to do for this client.
    pub(crate) fn needs_leader(&self) -> bool {
        self.waiting() > 0 && self.readiness != Readiness::Paused
    }

    /// The optimistic performs that nobody has judged yet. `first` returns a session's first perform
    /// that the log lacks ([`crate::store::Store::first_unjudged`]), or `None` if no node can tell.
    pub fn unjudged<'a>(
        &'a self,
        first: &dyn Fn(Option<SessionRef>) -> Option<Seq>,
    ) -> Unjudged<'a> {
        let part = |session: &'a Session| {
            let is_hidden = match session.phase {
                // What was sent may have run in a session that is closed by now. That takes longer
                // than a journal in localStorage lasts.
                Phase::Sought { was_seen } => {
                    was_seen && session.recovery.is_none_or(|it| !it.expires)
                }
                Phase::Early(early) => early.is_hidden,
                Phase::Idle | Phase::Opening | Phase::Open(_) => false,
            };
            // Another holder of its journal may have opened it.
            let by_nonce = session.shared.map(|_| SessionRef { id: 0, nonce: session.nonce });
            let unknown = if session.recovery.is_some() { Seq::MAX } else { 0 };
            let first = first(session.address().or(by_nonce)).unwrap_or(unknown);
            let first = if is_hidden { first.max(session.unsent) } else { first };
            let first = if self.is_hidden { Seq::MAX } else { first };
            Part { performs: &session.performs, nonce: session.nonce, first }
        };
        Unjudged(self.sessions.iter().map(part).collect())
    }

    /// The performs that the leader still has to run: each one's number in the session, and its ticket.
    pub fn numbered(&self) -> impl Iterator<Item = (Seq, u64)> {
        self.own().performs.to_run(0).map(|(seq, perform)| (seq, perform.ticket))
    }

    /// When to call [`Self::expire`], or to send something again.
    pub fn deadline(&self) -> Option<Time> {
        let timers = self.sessions.iter().flat_map(|session| {
            let due = session.recovery.map(|recovery| recovery.due).filter(|due| *due > self.now);
            [session.performs.deadline(), due]
        });
        let retry = self.has_work().then_some(self.retry_at);
        timers.chain([retry, self.record_waits_until()]).flatten().min()
    }

    fn has_work(&self) -> bool {
        let sends = self.sender().is_some_and(|at| self.sessions[at].has_work());
        self.leader.is_some()
            && self.readiness != Readiness::Paused
            && (sends || !self.reads.is_empty())
    }
}

/// What the user asks for.
impl Client {
    /// Takes a perform. Performs run in the order in which this is called.
    pub fn perform(&mut self, now: Time, perform: Perform) {
        self.perform_latest(now, perform, 0);
    }

    /// Gives a perform up without settling it. If it has been sent, it may still take effect.
    pub fn cancel(&mut self, ticket: u64) {
        self.own_mut().performs.amend(ticket, None);
    }

    /// Why new performs and reads are refused, if they are.
    fn refusal(&self) -> Option<&Failure> {
        self.ended.as_ref().or(match &self.readiness {
            Readiness::Outdated(failure) | Readiness::Refuses(failure) => Some(failure),
            Readiness::Settles | Readiness::Held | Readiness::Paused => None,
        })
    }

    /// Whether a perform is accepted, if it replaces `freed` pending bytes.
    fn check(&self, perform: &Perform, freed: usize) -> Result<(), Failure> {
        if let Some(failure) = self.refusal().or(self.forbidden.as_ref()) {
            return Err(failure.clone());
        }
        let (name, size) = (perform.method.len(), perform.size());
        if name > MAX_NAME {
            let message = format!("a method name must be at most {MAX_NAME} bytes, got {name}");
            return Err(Failure::new("TOO_LARGE", message));
        }
        self.config.check_size(format_args!("{} sends", CallName(&perform.method)), size)?;
        let bytes = self.pending_bytes() - freed;
        if bytes > 0 && bytes + size > self.config.max_pending_bytes {
            let message =
                format!("{bytes} bytes of performs are already pending: await some of them first");
            return Err(Failure::new("BUSY", message));
        }
        Ok(())
    }

    /// Takes a read. It is settled when the node's state is at least as new as the cluster's is now
    /// (ReadIndex, dissertation §6.4).
    pub fn read(&mut self, ticket: u64) {
        match self.refusal().cloned() {
            Some(failure) => self.settle(ticket, Outcome::Failed(failure)),
            None => _ = self.insert_read(Reader::User(ticket)),
        }
    }

    /// Returns the number of the read.
    fn insert_read(&mut self, reader: Reader) -> u64 {
        self.reads.insert(self.next_read, PendingRead { reader, at: None });
        self.next_read += 1;
        self.next_read - 1
    }

    /// Ends the client: settles what is pending with one failure, and all that the user asks for later
    /// with another one. The leader is asked to close the session. Nothing waits for the answer: if the
    /// message is lost, the session stays until newer ones need its place.
    pub fn end(&mut self, pending: &Failure, later: Failure) {
        let own = self.own();
        // What is stored waits for the next page, with its session.
        let is_stored = own.queue.is_some() && !own.performs.is_empty();
        let closed = own.reference().filter(|_| !is_stored && own.shared.is_none());
        self.fail_all(pending);
        self.own_mut().queue = None;
        (self.ended, self.closed) = (Some(later), closed.or(self.closed));
    }

    fn fail_all(&mut self, failure: &Failure) {
        for Settled { ticket, .. } in std::mem::take(&mut self.held) {
            self.settle(ticket, Outcome::Failed(failure.clone()));
        }
        self.leave_earlier(failure);
        if self.own().queue.is_some() {
            self.note_sent(0, Seq::MAX);
        }
        self.fail_performs(0, failure);
        self.fail_reads(failure);
    }

    fn fail_reads(&mut self, failure: &Failure) {
        for (_, read) in std::mem::take(&mut self.reads) {
            match read.reader {
                Reader::User(ticket) => self.settle(ticket, Outcome::Failed(failure.clone())),
                // The state stands still, and a later one is told in any case.
                Reader::Start => self.is_current = true,
                Reader::Recovery => {}
            }
        }
    }

    /// Fails the performs of the session `at`.
    fn fail_performs(&mut self, at: usize, failure: &Failure) {
        self.fail_before(at, Seq::MAX, failure);
    }

    fn fail_before(&mut self, at: usize, seq: Seq, failure: &Failure) {
        for perform in self.sessions[at].performs.take_before(seq) {
            self.settle(perform.ticket, Outcome::Failed(failure.clone()));
        }
    }

    fn settle(&mut self, ticket: u64, outcome: Outcome) {
        self.settled.push(Settled { ticket, outcome });
    }

    /// Settles the performs whose time is over with `TIMEOUT`, and what is due behind them.
    pub fn expire(&mut self, now: Time, applied: Index) {
        self.now = now;
        for at in 0..self.sessions.len() {
            self.give_up_suspect(at);
            let session = &mut self.sessions[at];
            // Nobody waits for a promise, so the report can wait until the outcome is certain.
            if session.recovery.is_some_and(|it| !it.has_promises) {
                session.performs.withdraw_expired(now);
            }
            while let Some((seq, pending)) = session.performs.take_expired(now) {
                pending.timed_out = true;
                session.queue.iter_mut().for_each(|queue| queue.rewrite(seq));
                let Perform { ticket, ref method, timeout, .. } = pending.perform;
                let message = format!(
                    "{} was not settled within {} ms; it may still take effect",
                    CallName(method),
                    timeout.unwrap_or_default()
                );
                let outcome = Outcome::Failed(Failure::new("TIMEOUT", message));
                self.settled.push(Settled { ticket, outcome });
            }
        }
        self.settle_applied(applied);
    }
}
