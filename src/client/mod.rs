//! The client: what the user of a page or a process asks for, and the session in which it is done.
//!
//! It numbers performs, sends them to the leader until their outcome is known, and settles them in
//! order. It stands beside the nodes of a host and outlives them: whichever node is the host's own is
//! given to it ([`crate::node::Node::handle`]), and while there is none, it waits.
//!
//! **Old news.** A node that starts, or comes back, goes through entries that its user has seen or
//! does not care about one by one. So the client begins with a read of its own
//! ([`Client::is_current`]). Subscribers are called once it is answered, once for everything so
//! far. An own action that is committed earlier ends the silence as well, because its subscribers
//! are called before its perform resolves.

mod dependent;
mod latest;
mod opening;
mod outcomes;
mod performs;
mod preview;
mod queue;
mod requests;
mod suspicion;
pub mod takeover;
mod types;

use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use self::performs::Performs;
pub use self::preview::{Preview, Unjudged};
use self::queue::{Queue, Stored};
pub use self::queue::{Queued, Record};
use self::suspicion::Suspicion;
use self::types::Early;
pub use self::types::{DEPENDENT, Key, Outcome, Perform, Settled};
use crate::raft::{Index, NodeId, Position, Term, Time};
use crate::sorted::SortedMap;
use crate::store::{Config, Failure, Seq, SessionId, SessionRef, Standing, session_nonce};

/// The longest name of a method, in bytes. It is limited because every chunk of large arguments
/// carries the name.
const MAX_NAME: usize = 1024;

#[derive(Debug)]
struct PendingRead {
    /// The caller's number; `None` for the client's own read ([`Client::is_current`]).
    ticket: Option<u64>,
    /// What this node must have applied, once the leader or the relay has told it.
    at: Option<Position>,
}

/// See the [module](self).
#[derive(Debug)]
pub struct Client {
    rng: Xoshiro256PlusPlus,
    /// The random number under which the session is opened. It tells the client which of the
    /// sessions in the log is its own.
    nonce: u64,
    session: Option<SessionId>,
    performs: Performs,
    reads: SortedMap<u64, PendingRead>,
    /// The number of the next read.
    next_read: u64,
    /// The first read that was not sent to this leader, or is to be sent again.
    send_read: u64,
    term: Term,
    /// The leader, if there is one, and its term.
    leader: Option<(NodeId, Term)>,
    /// The first request that was not sent to this leader, or is to be sent again.
    send_next: Seq,
    /// The first request that no leader was sent in this session. If the session is lost, those before it
    /// may have run.
    unsent: Seq,
    /// The first request that this leader has not received completely, and how many bytes of the
    /// request's arguments it has.
    received: (Seq, u64),
    /// When to send again, if nothing arrives before.
    retry_at: Time,
    /// This leader was asked to open a session.
    is_opening: bool,
    early: Option<Early>,
    /// See [`Client::has_begun`].
    has_begun: bool,
    /// The leader is to be asked to close the session.
    is_closing: bool,
    /// See [`Client::set_leaving`].
    is_leaving: bool,
    /// The results of this session take so much space that they should be acknowledged.
    must_acknowledge: bool,
    suspicion: Suspicion,
    settled: Vec<Settled>,
    config: Config,
    standing: Standing,
    /// Why new performs and reads are refused for good: the host has ended.
    ended: Option<Failure>,
    /// Why new performs are refused, if they are and reads are not.
    forbidden: Option<Failure>,
    /// What outlives the page, if anything does.
    queue: Option<Queue>,
    scan: takeover::Scan,
    /// An earlier page had a session, which is still to be found in the state.
    seeks_session: bool,
    /// See [`Client::has_gone_on`].
    has_gone_on: bool,
    /// What would be settled if nothing was held, of a session that was closed meanwhile.
    held: Vec<Settled>,
    /// See [`Client::is_current`].
    is_current: bool,
    /// The time of the last [`Client::expire`].
    now: Time,
}

impl Client {
    /// A client without a session. `seed` determines every random choice.
    pub fn new(config: Config, seed: u64) -> Self {
        let mut rng = Xoshiro256PlusPlus::seed_from_u64(seed);
        let nonce = session_nonce(rng.next_u64(), false);
        // Reads are not numbered from 1: if this node was restarted, an answer to a read from
        // before may still arrive in the same term, and must not be taken for the answer to a later
        // read.
        let first_read = rng.next_u64() >> 16;
        let mut client = Self {
            nonce,
            rng,
            session: None,
            performs: Performs::new(),
            reads: SortedMap::new(),
            next_read: first_read,
            send_read: first_read,
            term: 0,
            leader: None,
            send_next: 1,
            unsent: 1,
            received: (1, 0),
            retry_at: Time::MAX,
            is_opening: false,
            early: None,
            has_begun: false,
            is_closing: false,
            is_leaving: false,
            must_acknowledge: false,
            suspicion: Suspicion::default(),
            settled: Vec::new(),
            config,
            standing: Standing::Settles,
            ended: None,
            forbidden: None,
            queue: None,
            scan: takeover::Scan::default(),
            seeks_session: false,
            has_gone_on: false,
            held: Vec::new(),
            is_current: false,
            now: 0,
        };
        client.insert_read(None);
        client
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
        let is_own = |read: &&PendingRead| read.ticket.is_none();
        let own = self.reads.values().find(is_own).and_then(|read| read.at);
        self.is_current || own.is_some_and(|at| at.index <= applied)
    }

    /// The session, once it is open.
    pub fn session(&self) -> Option<SessionId> {
        self.session
    }

    /// The session as messages name it.
    pub fn session_ref(&self) -> Option<SessionRef> {
        self.session.map(|id| SessionRef { id, nonce: self.nonce })
    }

    /// What has ended since the last call.
    #[must_use]
    pub fn take_settled(&mut self) -> Vec<Settled> {
        std::mem::take(&mut self.settled)
    }

    /// How many performs and reads are not settled yet. Performs that timed out count until their
    /// outcome is known.
    pub fn waiting(&self) -> usize {
        let reads = self.reads.values().filter(|read| read.ticket.is_some()).count();
        self.performs.len() + reads + self.held.len()
    }

    /// Whether this client goes on as that of an earlier page, since the last call. The state may have its
    /// session already, from the copy of the room.
    pub(crate) fn has_gone_on(&mut self) -> bool {
        std::mem::take(&mut self.has_gone_on)
    }

    /// Whether the leader has something to do for this client.
    pub(crate) fn needs_leader(&self) -> bool {
        self.waiting() > 0 && self.standing != Standing::Paused
    }

    /// The optimistic performs that nobody has judged yet. `first` is the first perform that the log
    /// lacks ([`crate::store::Store::first_unjudged`]).
    pub fn unjudged(&self, first: Seq) -> Unjudged<'_> {
        // What an earlier page has sent may be in the log, until its session is found.
        let is_hidden = self.seeks_session || self.early.is_some_and(|early| early.is_hidden);
        let first = if is_hidden { self.unsent } else { first };
        Unjudged { performs: &self.performs, nonce: self.nonce, first }
    }

    /// The performs that the leader still has to run: each one's number in the session, and its ticket.
    pub fn numbered(&self) -> impl Iterator<Item = (Seq, u64)> {
        self.performs.to_run(0).map(|(seq, perform)| (seq, perform.ticket))
    }

    /// When to call [`Self::expire`], or to send something again.
    pub fn deadline(&self) -> Option<Time> {
        let retry = self.has_work().then_some(self.retry_at);
        [self.performs.deadline(), retry].into_iter().flatten().min()
    }

    fn has_work(&self) -> bool {
        self.leader.is_some()
            && self.standing != Standing::Paused
            && !(self.performs.is_empty() && self.reads.is_empty() && !self.must_acknowledge)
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
        self.performs.amend(ticket, None);
    }

    /// Why new performs and reads are refused, if they are.
    fn refusal(&self) -> Option<&Failure> {
        self.ended.as_ref().or(match &self.standing {
            Standing::Outdated(failure) | Standing::Refuses(failure) => Some(failure),
            Standing::Settles | Standing::Held | Standing::Paused => None,
        })
    }

    /// Whether a perform is accepted, if it replaces `freed` pending bytes.
    fn check(&self, perform: &Perform, freed: usize) -> Result<(), Failure> {
        if let Some(failure) = self.refusal().or(self.forbidden.as_ref()) {
            return Err(failure.clone());
        }
        let (name, size) = (perform.method.len(), perform.size());
        if name > MAX_NAME {
            let message =
                format!("a method's name has at most {MAX_NAME} bytes, and this one has {name}");
            return Err(Failure::new("TOO_LARGE", message));
        }
        self.config.check_size(format_args!("the arguments of `{}` are", perform.method), size)?;
        let bytes = self.performs.bytes() - freed;
        if bytes > 0 && bytes + size > self.config.max_pending_bytes {
            let message =
                format!("{bytes} bytes of performs are waiting already: await some of them first");
            return Err(Failure::new("BUSY", message));
        }
        Ok(())
    }

    /// Takes a read. It is settled when the node's state is at least as new as the cluster's is now
    /// (ReadIndex, dissertation §6.4).
    pub fn read(&mut self, ticket: u64) {
        match self.refusal().cloned() {
            Some(failure) => self.settle(ticket, Outcome::Failed(failure)),
            None => self.insert_read(Some(ticket)),
        }
    }

    fn insert_read(&mut self, ticket: Option<u64>) {
        self.reads.insert(self.next_read, PendingRead { ticket, at: None });
        self.next_read += 1;
    }

    /// Ends the client: settles what is pending with one failure, and all that the user asks for later
    /// with another one. The leader is asked to close the session. Nothing waits for the answer: if the
    /// message is lost, the session stays until newer ones need its place.
    pub fn end(&mut self, pending: &Failure, later: Failure) {
        // What is stored waits for the next page, with its session.
        let is_left = self.queue.take().is_some() && !self.performs.is_empty();
        self.fail_all(pending);
        (self.ended, self.is_closing) = (Some(later), !is_left);
    }

    fn fail_all(&mut self, failure: &Failure) {
        for Settled { ticket, .. } in std::mem::take(&mut self.held) {
            self.settle(ticket, Outcome::Failed(failure.clone()));
        }
        self.fail_performs(failure);
        self.fail_reads(failure);
    }

    fn fail_reads(&mut self, failure: &Failure) {
        for (_, read) in std::mem::take(&mut self.reads) {
            match read.ticket {
                Some(ticket) => self.settle(ticket, Outcome::Failed(failure.clone())),
                // The state stands still, and a later one is told in any case.
                None => self.is_current = true,
            }
        }
    }

    fn fail_performs(&mut self, failure: &Failure) {
        self.fail_before(self.performs.next(), failure);
    }

    fn fail_before(&mut self, seq: Seq, failure: &Failure) {
        for perform in self.performs.take_before(seq) {
            self.settle(perform.ticket, Outcome::Failed(failure.clone()));
        }
    }

    fn settle(&mut self, ticket: u64, outcome: Outcome) {
        self.settled.push(Settled { ticket, outcome });
    }

    /// Settles the performs whose time is over with `TIMEOUT`, and what is due behind them.
    pub fn expire(&mut self, now: Time, applied: Index) {
        self.now = now;
        self.give_up_suspect();
        while let Some(perform) = self.performs.take_timed_out(now) {
            let message = format!(
                "`{}` was not settled within {} ms; it may still take effect",
                perform.method,
                perform.timeout.unwrap_or_default()
            );
            let ticket = perform.ticket;
            self.settle(ticket, Outcome::Failed(Failure::new("TIMEOUT", message)));
        }
        self.settle_applied(applied);
    }
}

/// What outlives the page.
impl Client {
    /// The performs are to outlive the page. Nothing is sent before [`Self::go_on`].
    pub fn keep(&mut self) {
        self.queue = Some(Queue::default());
        self.nonce = session_nonce(self.nonce, true);
    }

    /// Whether storage has said what it has, if there is any.
    fn is_kept(&self) -> bool {
        self.queue.as_ref().is_none_or(|queue| queue.is_open)
    }

    /// The next step of a [`takeover`]. `Adopt` and `Create` are carried out with [`Self::go_on`].
    pub fn take_over(&mut self, event: takeover::Event) -> takeover::Step {
        self.scan.handle(event)
    }

    /// The performs that an earlier page has left in storage, in order.
    pub fn left(bytes: &[u8]) -> Vec<Queued> {
        let performs = Stored::read(bytes).unwrap_or_default().performs;
        performs.into_iter().flatten().collect()
    }

    /// Goes on as the client of an earlier page, whose performs come first. Each gets a number of the
    /// caller's. Without an earlier page this one begins.
    pub fn go_on(&mut self, bytes: &[u8], tickets: impl IntoIterator<Item = u64>) {
        self.scan.has_queue = true;
        self.has_begun = true;
        let Some(queue) = &mut self.queue else { return };
        let Some(stored) = Stored::read(bytes) else { return queue.open(1) };
        queue.open(stored.sent);
        let mut tickets = tickets.into_iter();
        let earlier = stored.performs.into_iter().map(|queued| {
            let Queued { method, args, optimistic, .. } = queued?;
            let ticket = tickets.next()?;
            Some(Perform { ticket, method, args, timeout: None, optimistic })
        });
        let mine = std::mem::replace(&mut self.performs, Performs::new());
        self.performs = Performs::beginning_with(stored.first, earlier);
        self.performs.append(mine);
        (self.nonce, self.unsent, self.send_next) = (stored.nonce, stored.sent, stored.first);
        self.received = (stored.first, 0);
        self.seeks_session = stored.sent > 1;
        self.has_gone_on = true;
    }

    /// What is to be written now, if anything is.
    #[must_use]
    pub fn take_record(&mut self) -> Option<Record> {
        self.queue.as_mut()?.take_record(self.nonce, &self.performs, self.config.version)
    }

    /// The records up to this one are durable: more may be sent.
    pub fn kept(&mut self, number: u64) {
        if let Some(queue) = &mut self.queue {
            queue.kept(number);
        }
    }
}
