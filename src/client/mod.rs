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

mod performs;
mod preview;
mod queue;
mod suspicion;
mod types;

use rand::{Rng, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use self::performs::Performs;
pub use self::preview::Preview;
use self::queue::{Queue, Stored};
pub use self::queue::{Queued, Record};
use self::suspicion::Suspicion;
pub use self::types::{Outcome, Perform, Settled};
use crate::order::Order;
use crate::raft::{Blob, Index, Log, NodeId, Position, Term, Time};
use crate::sorted::SortedMap;
use crate::store::{
    Body, Command, Config, Failure, Message, Recorded, Request, Seq, Session, SessionId,
    SessionRef, Sessions, Standing, Verdict, perform_id, session_nonce,
};

/// The longest name of a method, in bytes. It is limited because every chunk of large arguments
/// carries the name.
const MAX_NAME: usize = 1024;
/// How many performs may be in flight at once.
const WINDOW: u64 = 4096;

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
    /// The leader is to be asked to close the session.
    is_closing: bool,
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
            is_closing: false,
            must_acknowledge: false,
            suspicion: Suspicion::default(),
            settled: Vec::new(),
            config,
            standing: Standing::Settles,
            ended: None,
            forbidden: None,
            queue: None,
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

    /// The optimistic performs that nobody has judged yet, in order, each with the id that its method
    /// sees. `first` is the first perform that the log lacks ([`crate::store::Store::first_unjudged`]).
    pub fn unjudged(&self, first: Seq) -> impl Iterator<Item = (u64, &Perform)> {
        // What an earlier page has sent may be in the log, until its session is found.
        let first = if self.seeks_session { self.unsent } else { first };
        let performs = self.performs.to_run(first);
        let performs = performs.filter(|(_, perform)| perform.optimistic);
        performs.map(|(seq, perform)| (perform_id(self.nonce, seq), perform))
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
        match self
            .refusal()
            .or(self.forbidden.as_ref())
            .cloned()
            .map_or_else(|| self.check(&perform), Err)
        {
            Ok(()) => {
                if let Some(queue) = &mut self.queue {
                    queue.push(&perform, self.config.version);
                }
                self.performs.push(now, perform);
            }
            Err(failure) => self.settle(perform.ticket, Outcome::Failed(failure)),
        }
    }

    /// Gives a perform up without settling it. If it has been sent, it may still take effect.
    pub fn cancel(&mut self, ticket: u64) {
        if let Some(pending) = self.performs.iter_mut().find(|it| it.perform.ticket == ticket) {
            pending.timed_out = true;
        }
    }

    /// Why new performs and reads are refused, if they are.
    fn refusal(&self) -> Option<&Failure> {
        self.ended.as_ref().or(match &self.standing {
            Standing::Outdated(failure) | Standing::Refuses(failure) => Some(failure),
            Standing::Settles | Standing::Held | Standing::Paused => None,
        })
    }

    /// Whether there is room for a perform.
    fn check(&self, perform: &Perform) -> Result<(), Failure> {
        let (name, size) = (perform.method.len(), perform.args.len() + perform.method.len());
        if name > MAX_NAME {
            let message =
                format!("a method's name has at most {MAX_NAME} bytes, and this one has {name}");
            return Err(Failure::new("TOO_LARGE", message));
        }
        self.config.check_size(format_args!("the arguments of `{}` are", perform.method), size)?;
        let bytes = self.performs.bytes();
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

    /// The performs that an earlier page has left in storage, in order.
    pub fn left(bytes: &[u8]) -> Vec<Queued> {
        let performs = Stored::read(bytes).unwrap_or_default().performs;
        performs.into_iter().flatten().collect()
    }

    /// Goes on as the client of an earlier page, whose performs come first. Each gets a number of the
    /// caller's. Without an earlier page this one begins.
    pub fn go_on(&mut self, bytes: &[u8], tickets: impl IntoIterator<Item = u64>) {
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

/// What the node tells of its state and of the log.
impl Client {
    /// Whether anything is settled may have changed.
    pub(crate) fn stand(&mut self, standing: Standing) {
        if self.standing == standing {
            return;
        }
        let before = std::mem::replace(&mut self.standing, standing);
        if (before == Standing::Paused) != (self.standing == Standing::Paused) {
            self.retry_at = 0;
        }
        if !matches!(self.standing, Standing::Held | Standing::Paused) {
            self.settled.append(&mut self.held);
        }
        match self.standing.clone() {
            // What is stored waits for the next page, whose code is newer.
            Standing::Outdated(failure) if self.queue.take().is_some() => self.fail_all(&failure),
            Standing::Outdated(failure) => self.withdraw(&failure),
            Standing::Refuses(failure) => self.fail_all(&failure),
            Standing::Settles | Standing::Held | Standing::Paused => {}
        }
    }

    /// Pending performs that have been sent settle when it is known whether they have run.
    fn withdraw(&mut self, failure: &Failure) {
        self.fail_reads(failure);
        if self.session.is_none() {
            self.fail_performs(failure);
        }
        self.performs.iter_mut().for_each(|pending| pending.withdrawn = true);
        // Ask the leader again, without the methods.
        self.send_next = self.performs.first_undecided();
        self.received = (self.send_next, 0);
        self.retry_at = 0;
    }

    /// Refuses performs from now on, the pending ones included; or, with `None`, no longer.
    pub(crate) fn forbid(&mut self, forbidden: Option<Failure>) {
        if let Some(failure) = &forbidden {
            self.fail_performs(failure);
        }
        self.forbidden = forbidden;
    }

    /// The node stops, so this client has no leader for now. What the node refused, the next one may
    /// accept.
    pub fn leave_node(&mut self) {
        self.stand(Standing::Settles);
        self.suspicion = Suspicion::default();
        (self.leader, self.send_read) = (None, 0);
        if std::mem::take(&mut self.is_current) {
            self.insert_read(None);
        }
    }

    /// An entry with this command is applied now, and `sessions` are those behind it. If its action was
    /// performed here, returns the caller's number of the perform.
    pub(crate) fn handle_applied(
        &mut self,
        index: Index,
        command: &Command,
        sessions: &Sessions,
    ) -> Option<u64> {
        let mut ticket = None;
        match command {
            Command::Open { nonce, .. } => self.handle_session_opened(index, *nonce),
            Command::Action { session, seq, verdicts, action, .. }
                if self.session == Some(*session) =>
            {
                for (seq, verdict) in verdicts {
                    let recorded = Recorded::Verdict(verdict.clone());
                    self.decide(*seq, applied_here(index), outcome_of(recorded));
                }
                ticket = self.performs.get(*seq).map(|pending| pending.perform.ticket);
                self.decide(*seq, applied_here(index), Outcome::Action(action.clone()));
            }
            _ => {}
        }
        // A new node may not have reached the entry that opened the session. Until then a missing
        // session does not mean that it was closed.
        let is_closed = |mine: SessionId| mine <= index && sessions.get(mine).is_none();
        if self.session.is_some_and(is_closed) {
            self.handle_session_closed(index);
        }
        self.settle_applied(index);
        ticket
    }

    /// A session was opened at `index`. It belongs to this client if its nonce does.
    fn handle_session_opened(&mut self, index: SessionId, nonce: u64) {
        if nonce == self.nonce && self.session.is_none() {
            self.session = Some(index);
            self.seeks_session = false;
            self.retry_at = 0;
        }
    }

    /// This node has applied the entry that closed its session, up to `applied`, and every entry
    /// before that one. A perform that has no outcome by now had no effect and will have none: it
    /// is performed again in the next session, and so is every later one, to keep their order. A
    /// later one may have a verdict, which the user does not know yet; it cannot have an action,
    /// whose entry would tell the outcome of all performs before it.
    fn handle_session_closed(&mut self, applied: Index) {
        if matches!(self.standing, Standing::Held | Standing::Paused) {
            // They have run, so they must not be performed again.
            let settled = self.settled.len();
            self.settle_due(applied);
            self.held.extend(self.settled.drain(settled..));
        } else {
            self.settle_applied(applied);
        }
        if let Some(failure) = self.refusal().cloned() {
            self.fail_performs(&failure);
        }
        self.new_session();
    }

    /// The session is closed, and this node has not applied the entries before that, because a
    /// snapshot replaced them. The results are deleted with the session, so it is unknown which
    /// performs ran.
    ///
    /// What was never sent has not run: it is performed in the next session.
    fn handle_session_lost(&mut self) {
        self.lose_session(
            "this node was away for so long that its session was closed: it may have taken effect",
        );
    }

    /// The log of the session is over, and another one has begun. It may have given the same number to the
    /// session of another client.
    ///
    /// `is_restored`: it begins with an older copy of a room, and what was never sent is performed there. In a
    /// cluster that was founded anew, nothing of the earlier one takes effect.
    pub fn forget_session(&mut self, is_restored: bool) {
        // An index of the earlier log means nothing in the new one: the new leader is asked.
        self.reads.values_mut().for_each(|read| read.at = None);
        if !is_restored {
            self.unsent = self.performs.next();
        }
        self.lose_session(
            "this cluster or room has begun anew: it may have taken effect before that",
        );
    }

    /// It is unknown what has become of the performs that may have been sent.
    fn lose_session(&mut self, why: &str) {
        self.fail_before(self.unsent, &Failure::new("OUTCOME_UNKNOWN", why));
        self.new_session();
    }

    /// Forgets the session. What is pending is performed in another one, which the next perform opens.
    fn new_session(&mut self) {
        self.performs.begin_anew();
        if let Some(queue) = &mut self.queue {
            queue.begin_anew();
        }
        self.suspicion = Suspicion::default();
        self.nonce = session_nonce(self.rng.next_u64(), self.queue.is_some());
        self.session = None;
        self.seeks_session = false;
        (self.send_next, self.unsent) = (1, 1);
        self.received = (1, 0);
        self.retry_at = 0;
        self.is_opening = false;
    }

    /// The state was replaced by a later one, which ends at `applied`.
    pub(crate) fn handle_replaced(&mut self, sessions: &Sessions, applied: Index) {
        if self.session.is_none()
            && let Some(session) = sessions.with_nonce(self.nonce)
        {
            self.handle_session_opened(session, self.nonce);
        }
        match self.session {
            None => {}
            // Another client's session may have the number: where a backup of a room was restored.
            Some(session) => match sessions.find(SessionRef { id: session, nonce: self.nonce }) {
                // The snapshot is older than the session.
                None if session > applied => {}
                None => {
                    // What happened before this node was away is known.
                    self.settle_applied(applied);
                    self.handle_session_lost();
                }
                Some(session) => {
                    for (seq, result) in session.results().iter() {
                        self.decide(*seq, applied_here(applied), outcome_of(result.clone()));
                    }
                    // An earlier page has acknowledged the outcomes of the others that have run.
                    for seq in self.performs.first()..session.next().min(self.performs.next()) {
                        self.decide(seq, applied_here(applied), Outcome::Nothing);
                    }
                }
            },
        }
        self.settle_applied(applied);
    }

    /// Takes note of an outcome. The first one counts: later ones are repetitions.
    fn decide(&mut self, seq: Seq, at: Position, outcome: Outcome) {
        let is_withdrawn = self.performs.get(seq).is_some_and(|pending| pending.withdrawn);
        let never_ran = is_withdrawn && outcome == outcome_of(Recorded::Verdict(Verdict::Skipped));
        let refusal = self.refusal().filter(|_| never_ran).cloned();
        if let Some(pending) = self.performs.get_mut(seq) {
            let outcome = refusal.map_or(outcome, Outcome::Failed);
            pending.outcome.get_or_insert((outcome, at));
        }
    }

    /// Settles the performs and reads whose outcome is known and applied here, unless everything waits.
    pub(crate) fn settle_applied(&mut self, applied: Index) {
        if !matches!(self.standing, Standing::Held | Standing::Paused) {
            self.settle_due(applied);
            // The state is as new as the room's, and an earlier page's session is not in it.
            if self.seeks_session && self.is_current {
                self.handle_session_lost();
            }
        }
    }

    fn settle_due(&mut self, applied: Index) {
        let settled = self.performs.take_settled(applied);
        // Subscribers learn of an action before its perform is settled.
        self.is_current |= !settled.is_empty();
        self.settled.extend(settled);
        let ready = |read: &PendingRead| read.at.is_some_and(|at| at.index <= applied);
        let (settled, is_current) = (&mut self.settled, &mut self.is_current);
        self.reads.retain(|_, read| {
            let ready = ready(read);
            if ready {
                *is_current = true;
                let outcome = Outcome::Nothing;
                settled.extend(read.ticket.map(|ticket| Settled { ticket, outcome }));
            }
            !ready && (read.ticket.is_some() || !*is_current)
        });
    }
}

/// What is said between this client and the leader.
impl Client {
    /// The leader or its term may have changed. A new one is sent everything whose outcome is not known.
    pub(crate) fn meet_leader(&mut self, order: &dyn Order) {
        if std::mem::replace(&mut self.term, order.term()) != order.term() {
            self.forget_lost(order.log());
        }
        let leader = order.leader().map(|leader| (leader, order.term()));
        if self.leader != leader {
            self.lose_leader();
            self.leader = leader;
            self.suspicion.excuse();
            self.send_next = self.performs.first_undecided();
            self.send_read = 0;
            self.received = (self.send_next, 0);
            self.retry_at = 0;
            self.is_opening = false;
        }
    }

    /// An older copy of a room's log was restored, and a later term has begun before entries that
    /// this client has been told of. What waits for them is asked for again: the entries that are
    /// there now say nothing about it.
    fn forget_lost(&mut self, log: &Log) {
        let last = log.last().index;
        let is_lost = |at: &mut Position| log.term(at.index.min(last)) > Some(at.term);
        for pending in self.performs.iter_mut() {
            pending.outcome.take_if(|(_, at)| is_lost(at));
        }
        self.reads.values_mut().for_each(|read| _ = read.at.take_if(is_lost));
    }

    /// This leader is gone, and has said so: no method has hung it.
    pub(crate) fn excuse_leader(&mut self, leader: NodeId) {
        if self.leader.is_some_and(|(id, _)| id == leader) {
            self.suspicion.excuse();
        }
    }

    /// How long a leader takes to answer at most, unless it is busy or hung.
    fn patience(&self) -> Time {
        self.config.retry / 2
    }

    fn lose_leader(&mut self) {
        let Some(leader) = self.leader else { return };
        let seq = self.performs.first_undecided();
        let (has_answered, patience) = (self.received.0 > seq, self.patience());
        self.suspicion.lose(self.now, leader, seq, has_answered, patience);
    }

    /// A perform that seems to hang one leader after the other is given up.
    fn give_up_suspect(&mut self) {
        let (seq, patience) = (self.performs.first_undecided(), self.patience());
        let Some(lost) = self.suspicion.verdict(self.now, seq, patience) else { return };
        let Some(pending) = self.performs.get_mut(seq).filter(|it| !it.timed_out) else { return };
        pending.timed_out = true;
        let message = format!(
            "{lost} leaders in a row fell silent over `{}`: it may have taken effect",
            pending.perform.method
        );
        let ticket = pending.perform.ticket;
        self.settle(ticket, Outcome::Failed(Failure::new("OUTCOME_UNKNOWN", message)));
    }

    /// The reads that nobody was asked for yet.
    pub(crate) fn take_reads(&mut self) -> Vec<u64> {
        let unread = self.reads.iter_from(&self.send_read).filter(|(_, read)| read.at.is_none());
        let unread = unread.map(|(id, _)| *id).collect();
        self.send_read = self.next_read;
        unread
    }

    /// All reads without an answer are to be asked for again.
    pub(crate) fn repeat_reads(&mut self) {
        self.send_read = 0;
    }

    /// The first perform whose outcome somebody may still ask for: this client, or the next page.
    fn acknowledged(&self) -> Seq {
        let undecided = self.performs.first_undecided();
        self.queue.as_ref().map_or(undecided, |queue| undecided.min(queue.settled))
    }

    /// The messages to send to the leader now. `mine` is this client's session in the committed state.
    pub(crate) fn take_messages(
        &mut self,
        now: Time,
        order: &dyn Order,
        mine: Option<&Session>,
    ) -> Vec<(NodeId, Message)> {
        let ack = self.acknowledged();
        self.must_acknowledge = mine.is_some_and(|session| session.is_worth_acknowledging(ack));
        let is_closing = std::mem::take(&mut self.is_closing);
        let Some(leader) = order.leader() else { return Vec::new() };
        // An earlier page had the token of somebody else: the judge takes nothing for its session from here.
        if order.vouches_for_senders() && mine.is_some_and(|it| it.by().id != order.id()) {
            self.handle_session_lost();
        }
        let closed = self.session_ref().filter(|_| is_closing);
        let mut bodies: Vec<_> =
            closed.map(|session| Body::Close { session }).into_iter().collect();
        if self.has_work() {
            self.take_bodies(now, order.leader_answers_reads(), &mut bodies);
        }
        let message = |body| (leader, Message { term: order.term(), body });
        bodies.into_iter().map(message).collect()
    }

    /// Adds the messages to the leader, with `reads` or without.
    fn take_bodies(&mut self, now: Time, reads: bool, out: &mut Vec<Body>) {
        let again = now >= self.retry_at;
        if again {
            self.send_next = self.received.0.max(self.performs.first_undecided());
            self.send_read = if reads { 0 } else { self.send_read };
            self.retry_at = now + self.config.retry;
        }
        if reads {
            out.extend(self.take_reads().into_iter().map(|id| Body::Read { id }));
        }
        match self.session_ref() {
            Some(session) => {
                self.take_requests(session, again, out);
                let seq = self.performs.first_undecided();
                if self.send_next > seq {
                    self.suspicion.note_asked(now, seq);
                }
            }
            // A session is opened by its first perform: whoever only reads or watches needs none.
            // While an earlier page's session is sought, another one would make its performs run again.
            None if self.seeks_session || !self.is_kept() => {}
            None if !self.performs.is_empty() && (again || !self.is_opening) => {
                out.push(Body::Open { nonce: self.nonce });
                self.is_opening = true;
            }
            None => {}
        }
    }

    /// Adds the requests that the window allows, in as few messages as their size allows.
    fn take_requests(&mut self, session: SessionRef, again: bool, out: &mut Vec<Body>) {
        let (ack, next) = (self.acknowledged(), self.performs.first_undecided());
        // One that must not run any more hangs nobody.
        let runs = self.performs.get(next).is_some_and(|pending| pending.to_run().is_some());
        let suspect = self.suspicion.window(next).filter(|_| runs);
        let window = suspect.unwrap_or(WINDOW);
        let (max, end) = (self.config.message_bytes(), next.saturating_add(window));
        let mut first = self.send_next;
        let mut requests = Vec::new();
        let mut bytes = 0;
        let end = end.min(self.performs.next());
        let end = self.queue.as_mut().map_or(end, |queue| queue.send(end)).max(self.send_next);
        self.unsent = self.unsent.max(end);
        for seq in self.send_next..end {
            // A request without a method takes the number of a perform that must not run any more,
            // because numbers in a message are consecutive.
            let perform = self.performs.get(seq).and_then(|pending| pending.to_run());
            let size = perform.map_or(0, |p| p.args.len() + p.method.len()) + 16;
            if bytes + size > max && !requests.is_empty() {
                let requests = std::mem::take(&mut requests);
                out.push(Body::Perform { session, ack, first, requests });
                bytes = 0;
            }
            if let Some(perform) = perform.filter(|_| size > max) {
                let from = if self.received.0 == seq { self.received.1 } else { 0 };
                push_chunks(session, ack, seq, perform, (from, max), out);
                continue;
            }
            if requests.is_empty() {
                first = seq;
            }
            bytes += size;
            requests.push(match perform {
                None => Request { method: None, args: Blob::from("") },
                Some(perform) => {
                    Request { method: Some(perform.method.clone()), args: perform.args.clone() }
                }
            });
        }
        self.send_next = end;
        let nothing = out.iter().all(|body| matches!(body, Body::Read { .. }));
        let is_owed = !self.performs.is_empty() || self.must_acknowledge;
        if !requests.is_empty() || (again && nothing && is_owed) {
            out.push(Body::Perform { session, ack, first, requests });
        }
    }

    /// Takes a message if it is the leader's answer to this client, or returns it. This node has applied
    /// everything up to `applied`.
    pub(crate) fn take_answer(
        &mut self,
        now: Time,
        order: &dyn Order,
        from: NodeId,
        message: Message,
        applied: Index,
    ) -> Option<Message> {
        let mine = self.session_ref();
        if matches!(message.body, Body::Received { session, .. } if mine == Some(session)) {
            self.suspicion.note_answer((from, message.term));
        }
        if message.term != order.term() || order.leader() != Some(from) {
            return Some(message);
        }
        match message.body {
            Body::Received { session, next, offset } if mine == Some(session) => {
                self.handle_received(now, next, offset);
            }
            Body::Verdicts { session, verdicts } if mine == Some(session) => {
                for (seq, index, verdict) in verdicts {
                    let at = Position::new(index, message.term);
                    self.decide(seq, at, outcome_of(Recorded::Verdict(verdict)));
                }
                self.settle_applied(applied);
            }
            Body::ReadAt { id, index } => {
                self.handle_read_at(id, Position::new(index, message.term), applied);
            }
            _ => return Some(message),
        }
        None
    }

    /// The leader has received every request before `next`, and `offset` bytes of the arguments of
    /// `next` itself.
    fn handle_received(&mut self, now: Time, next: Seq, offset: u64) {
        self.suspicion.is_ready |= next > 0;
        // A leader cannot have received what was not sent: such a message is ignored.
        if (next, offset) > self.received && next <= self.send_next {
            self.received = (next, offset);
            self.retry_at = now + self.config.retry;
        }
    }

    /// The read with this number is settled when this node has applied everything up to `at`.
    pub(crate) fn handle_read_at(&mut self, id: u64, at: Position, applied: Index) {
        if let Some(read) = self.reads.get_mut(&id) {
            read.at = Some(at);
            self.settle_applied(applied);
        }
    }
}

/// The place of an outcome that the log itself has told: no later term makes it invalid.
fn applied_here(index: Index) -> Position {
    Position::new(index, Term::MAX)
}

fn outcome_of(recorded: Recorded) -> Outcome {
    match recorded {
        Recorded::Action(action) => Outcome::Action(action),
        Recorded::Verdict(Verdict::Nothing) => Outcome::Nothing,
        Recorded::Verdict(Verdict::Failed(failure)) => Outcome::Failed(failure),
        Recorded::Verdict(Verdict::Skipped) => {
            Outcome::Failed(Failure::new("TIMEOUT", "the perform was given up before it ran"))
        }
    }
}

/// Cuts a request that is larger than a message into chunks of at most `max` bytes, beginning at
/// byte `from` of its arguments.
fn push_chunks(
    session: SessionRef,
    ack: Seq,
    seq: Seq,
    perform: &Perform,
    (from, max): (u64, usize),
    out: &mut Vec<Body>,
) {
    let bytes = perform.args.as_slice();
    let mut offset = usize::try_from(from).unwrap_or(0).min(bytes.len());
    while offset < bytes.len() {
        let end = (offset + max).min(bytes.len());
        out.push(Body::Chunk {
            session,
            ack,
            seq,
            method: perform.method.clone(),
            total: bytes.len() as u64,
            offset: offset as u64,
            data: Blob::from(&bytes[offset..end]),
        });
        offset = end;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_read_that_waited_for_an_index_of_an_earlier_cluster_is_asked_again_in_the_next_one() {
        let mut client = Client::new(Config::default(), 1);
        let id = client.next_read;
        client.read(7);
        client.handle_read_at(id, Position::new(5, 1), 4);
        client.forget_session(false);
        client.settle_applied(5);
        assert_eq!((client.waiting(), client.take_settled().len()), (1, 0), "5 is not that 5");
        client.handle_read_at(id, Position::new(2, 1), 2);
        assert_eq!((client.waiting(), client.take_settled().len()), (0, 1));
    }
}
