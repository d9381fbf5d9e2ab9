//! A room's guest: it follows the room's log, and proposes entries while it judges.
//!
//! To the store a guest looks like a node of a cluster ([`Order`]): its term is the room's epoch,
//! its leader is the judge. Everything that the relay sends is durable, so it is committed. Only the
//! judge has more in its log: what it has proposed and the relay has not confirmed yet. That is cut
//! off when another epoch begins before it.
//!
//! **A guest that judges** does so in the epoch whose [`Content::Begin`] names its connection. After
//! a reconnect it has another connection, so it must be appointed again.
//!
//! **Nothing is asked twice.** A connection loses nothing and keeps the order. When it has ended,
//! [`Guest::connected`] begins anew from what the guest has.

use super::protocol::{
    self, Chunk, ConnectionId, Content, Epoch, Fitness, FromRelay, GuestId, Stored, ToGuest,
    ToKeeper, ToRelay,
};
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::raft::{
    Blob, Committed, Confirmed, Entry, Event, HardState, Index, Input, Log, Member, Members,
    NodeId, Output, Payload, Persist, PersistSeq, Position, Refused, Saved, Snapshot, Term, Time,
};
use crate::sorted::SortedMap;

/// How many bytes of a snapshot, or of entries, go into one message at most.
const CHUNK: usize = 256 << 10;

/// The same at a relay that takes frames of so many bytes at most.
pub fn chunk_bytes(max_frame: usize) -> usize {
    CHUNK.min(max_frame / 8).max(1)
}

/// How many bytes the judge may have proposed that are not durable yet.
const MAX_UNCOMMITTED: usize = 16 << 20;

/// How long the guest gathers entries before it writes them, in ms.
const SAVE_AFTER: Time = 1_000;

/// What storage has of the guest's log, which is only a copy of what the relay has.
#[derive(Clone, Debug, Default)]
struct Copy {
    /// The number of the last write.
    seq: PersistSeq,
    /// The base of the log that is stored, and the last entry; `None` if nothing is.
    log: Option<(Index, Index)>,
    /// When to write what is new.
    due: Option<Time>,
}

/// Who another guest is, as the relay says.
#[derive(Clone, Debug)]
struct Identity {
    /// Its name; empty if it has none.
    name: Blob,
    /// What else its token says, as JSON; empty if it has none.
    claims: Blob,
}

/// A snapshot that arrives.
#[derive(Clone, Debug)]
struct Incoming {
    at: Position,
    next: u32,
    data: Vec<u8>,
}

/// A guest.
#[derive(Clone, Debug)]
pub struct Guest {
    id: GuestId,
    /// The connection to the relay, once the relay has welcomed the guest.
    connection: Option<ConnectionId>,
    /// The relay forwards this guest's messages. Of a reader it forwards only presence.
    may_write: bool,
    /// Everything that the relay has is here as well; or was, a moment ago.
    is_current: bool,
    log: Log,
    /// What is durable, as far as it has arrived here.
    commit: Index,
    epoch: Epoch,
    /// Who judges in this epoch, as far as the guest knows.
    judge: Option<GuestId>,
    /// The guest itself judges in this epoch.
    judges: bool,
    /// The judge, because its state is right by definition. So there is nobody else to ask when the
    /// states are checked.
    members: Members,
    /// The epoch, the leader and whether this guest leads, as the last event has told them.
    told: (Epoch, Option<GuestId>, bool),
    /// What the relay knows of this guest's fitness.
    fitness: Option<Fitness>,
    /// Who the other guests are.
    guests: SortedMap<GuestId, Identity>,
    /// The bytes of the entries behind `commit`.
    uncommitted: usize,
    /// For each confirmation that the store waits for: the index that must be durable.
    confirming: SortedMap<u64, Index>,
    incoming: Option<Incoming>,
    /// The number of the next chunk of the own snapshot, while that is on its way to the relay.
    sending: Option<(Snapshot, u32)>,
    /// The relay needs the log's snapshot from this guest, and has not stored it yet.
    owes_snapshot: bool,
    /// See [`Guest::want_snapshot`].
    is_snapshot_wanted: bool,
    /// See [`Order::has_resumed`].
    has_resumed: bool,
    /// See [`Order::predecessor`].
    predecessor: Option<GuestId>,
    /// `None` if the guest writes nothing.
    copy: Option<Copy>,
    /// How many bytes of a snapshot, or of entries, go into one message.
    chunk: usize,
    requests: Vec<ToRelay>,
    /// Answers to reads: the number and what must be applied.
    answers: Vec<(u64, Position)>,
    out: Output,
}

impl Guest {
    /// A guest that has this of the room's log. The relay may give it another id.
    pub fn new(id: GuestId, saved: Saved) -> Self {
        let log = Log::new(Members::default(), saved.snapshot, saved.entries);
        let last = log.last();
        Self {
            id,
            connection: None,
            may_write: false,
            is_current: false,
            log,
            commit: last.index,
            epoch: last.term,
            judge: None,
            judges: false,
            members: Members::default(),
            told: (last.term, None, false),
            fitness: None,
            guests: SortedMap::new(),
            uncommitted: 0,
            confirming: SortedMap::new(),
            incoming: None,
            sending: None,
            owes_snapshot: false,
            is_snapshot_wanted: false,
            has_resumed: last.index > 0,
            predecessor: None,
            copy: None,
            chunk: CHUNK,
            requests: Vec::new(),
            answers: Vec::new(),
            out: Output::default(),
        }
    }

    /// The relay takes frames of so many bytes at most. It says so before it welcomes the guest.
    pub fn limit(&mut self, max_frame: usize) {
        self.chunk = chunk_bytes(max_frame);
    }

    /// The relay needs the next snapshot, even if an earlier one is still on its way by then. Other
    /// snapshots are skipped in that case, so that a slow uplink is not always busy with them.
    pub fn want_snapshot(&mut self) {
        self.is_snapshot_wanted = true;
    }

    /// From now on the guest writes its log to storage, which has nothing of it or something old.
    pub fn store(&mut self) {
        self.copy = Some(Copy::default());
    }

    /// Whether the guest writes its log to storage, and can ask the judge for a check.
    pub fn has_copy(&self) -> bool {
        self.copy.is_some() && self.may_write
    }

    /// While a snapshot is on its way to the relay: how many chunks were sent.
    pub fn uploaded_chunks(&self) -> Option<u64> {
        self.sending.as_ref().map(|(_, number)| u64::from(*number))
    }

    /// Enters again as if it had nothing, so that the relay sends its snapshot.
    pub fn reload(&mut self) -> Output {
        self.restart(false);
        self.enter(Position::default());
        self.finish()
    }

    /// What to write now, if it is time, or if the page may be gone soon (`hurry`). Nothing waits for
    /// the write.
    pub fn take_write(&mut self, now: Time, hurry: bool) -> Option<Persist> {
        let copy = self.copy.as_mut().filter(|_| self.commit > 0)?;
        let base = self.log.base().index;
        let stored = copy.log.filter(|(stored_base, _)| *stored_base == base);
        let from = stored.map_or(base, |(_, last)| last) + 1;
        if stored.is_some() && from > self.commit {
            return None;
        }
        let due = *copy.due.get_or_insert(now + SAVE_AFTER);
        if now < due && !hurry {
            return None;
        }
        *copy = Copy { seq: copy.seq + 1, log: Some((base, self.commit)), due: None };
        let begins = stored.is_none();
        let entries = self.log.iter_from(from).take_while(|entry| entry.at.index <= self.commit);
        Some(Persist {
            seq: copy.seq,
            hard: begins.then_some(HardState { term: self.epoch, vote: None }),
            snapshot: self.log.snapshot().filter(|_| begins).cloned(),
            reset: begins,
            entries: entries.cloned().collect(),
        })
    }

    /// When to call [`Guest::take_write`] next.
    pub fn deadline(&self) -> Option<Time> {
        self.copy.as_ref()?.due
    }

    /// Whether the relay has welcomed the guest on its present connection.
    pub fn is_connected(&self) -> bool {
        self.connection.is_some()
    }

    /// What to send to the relay, in this order.
    #[must_use]
    pub fn take_requests(&mut self) -> Vec<ToRelay> {
        std::mem::take(&mut self.requests)
    }

    /// The answers to [`Guest::read`]: the number, and what must be applied.
    #[must_use]
    pub fn take_answers(&mut self) -> Vec<(u64, Position)> {
        std::mem::take(&mut self.answers)
    }

    /// Asks up to where the log goes. Only while the guest is connected.
    pub fn read(&mut self, id: u64) {
        // The other numbers are those of the store's confirmations.
        self.ask(2 * id + 1);
    }

    fn ask(&mut self, number: u64) {
        self.requests.push(ToRelay::Keeper(ToKeeper::Confirm { number }));
    }

    /// Tells the relay how well this guest could judge, if that has changed.
    pub fn set_fitness(&mut self, fitness: Option<Fitness>) {
        if self.connection.is_some() && self.fitness != fitness {
            self.fitness = fitness;
            self.requests.push(ToRelay::Keeper(ToKeeper::Fitness(fitness)));
        }
    }

    /// Offers to judge if the room is still empty. Right behind [`ToRelay::Enter`], this saves the two
    /// round trips in which the guest would learn that it has nothing to catch up with.
    pub fn offer_to_found(&mut self, version: u32) {
        if self.commit == 0 {
            self.requests.push(ToRelay::Keeper(ToKeeper::Alive { version: version.into() }));
        }
    }

    /// Whether this guest has judged since the room's first record.
    pub fn is_founder(&self) -> bool {
        self.judges && self.log.term(1) == Some(self.epoch)
    }

    /// The connection to the relay is there, or has ended.
    pub fn connected(&mut self, connected: bool) -> Output {
        self.restart(connected);
        self.finish()
    }

    fn restart(&mut self, connected: bool) {
        self.connection = None;
        self.is_current = false;
        self.fitness = None;
        self.incoming = None;
        // Optimistic methods still read the user's own name and claims.
        let own = self.id;
        self.guests.retain(|id, _| *id == own);
        self.requests.clear();
        if !made(Mistake::JudgesAfterReconnect) {
            self.set_judge(None, false);
            self.cut();
        }
        if connected {
            self.enter(self.log.last());
        }
    }

    fn enter(&mut self, from: Position) {
        self.has_resumed = from.index > 0;
        self.requests.push(ToRelay::Enter { from: from.into() });
    }

    /// Ends a call: tells who leads if that is different now, and returns all effects.
    fn finish(&mut self) -> Output {
        let now = (self.epoch, self.leader(), self.judges);
        if std::mem::replace(&mut self.told, now) != now {
            self.out.events.push(Event::Leader { term: now.0, leader: now.1 });
        }
        std::mem::take(&mut self.out)
    }

    /// Handles what a node asks of the layer below the store. What only concerns clusters is
    /// ignored.
    pub fn handle(&mut self, input: Input) -> Output {
        match input {
            Input::Propose(commands) => self.out.proposed = Some(self.propose(commands)),
            Input::Confirm { id, at_least } => {
                if self.judges {
                    self.confirming.insert(id, at_least);
                    self.ask(2 * id);
                } else {
                    self.out.reads.push(Confirmed { id, index: None });
                }
            }
            Input::Compact { last, data } => self.compact(last, data),
            _ => {}
        }
        self.finish()
    }

    fn propose(&mut self, commands: Vec<Blob>) -> Result<Index, Refused> {
        if !self.judges {
            return Err(Refused::NotLeader);
        }
        let size = commands.iter().map(|data| Payload::Command(data.clone()).size()).sum();
        if !self.has_room(size) {
            return Err(Refused::Busy);
        }
        self.uncommitted += size;
        let first = self.log.last().index + 1;
        let (mut prev, mut entries, mut bytes) = (self.log.last(), Vec::new(), 0);
        for command in commands {
            // One message with all of them could be larger than the relay accepts.
            if bytes > 0 && bytes + command.len() > self.chunk {
                self.send_proposal(prev, std::mem::take(&mut entries));
                (prev, bytes) = (self.log.last(), 0);
            }
            bytes += command.len();
            self.log.append(self.epoch, Payload::Command(command.clone()));
            entries.push(command);
        }
        self.send_proposal(prev, entries);
        Ok(first)
    }

    fn send_proposal(&mut self, prev: Position, entries: Vec<Blob>) {
        let propose = ToKeeper::Propose { prev: prev.into(), entries };
        self.requests.push(ToRelay::Keeper(propose));
    }

    /// Compacts the log. The judge's snapshot becomes that of the room.
    fn compact(&mut self, last: Position, data: Blob) {
        if last.index <= self.log.base().index || last.index > self.commit {
            return;
        }
        self.log.compact(last, data);
        self.owes_snapshot = self.judges || self.is_current && self.judge.is_none();
        if self.judges && self.sending.is_none() {
            self.send_snapshot();
        }
    }

    /// The room is at rest. Sends its snapshot if that was skipped, or its upload was interrupted.
    pub fn send_owed_snapshot(&mut self) {
        if self.owes_snapshot && self.judges && self.sending.is_none() {
            self.send_snapshot();
        }
    }

    fn send_snapshot(&mut self) {
        self.sending = self.log.snapshot().map(|snapshot| (snapshot.clone(), 0));
        self.send_chunk();
    }

    fn send_chunk(&mut self) {
        let size = self.chunk;
        let Some((Snapshot { last, data, .. }, number)) = &mut self.sending else { return };
        let count = data.len().div_ceil(size).max(1) as u32;
        if *number == count {
            let has_newer = last.index < self.log.base().index;
            (self.sending, self.owes_snapshot) = (None, has_newer);
            if has_newer && std::mem::take(&mut self.is_snapshot_wanted) {
                self.send_snapshot();
            }
            return;
        }
        let start = size * *number as usize;
        let chunk = &data.as_slice()[start..data.len().min(start + size)];
        let chunk = Chunk { at: (*last).into(), number: *number, count, data: chunk.into() };
        *number += 1;
        self.requests.push(ToRelay::Chunk(chunk));
    }

    /// Handles a message of the relay.
    pub fn receive(&mut self, message: FromRelay) -> Output {
        match message {
            FromRelay::Welcome { guest, connection, may_write, .. } => {
                (self.id, self.connection, self.may_write) = (guest, Some(connection), may_write);
            }
            // What still arrives after the connection has ended is asked for again.
            _ if self.connection.is_none() => {}
            FromRelay::Chunk(chunk) => self.receive_chunk(chunk),
            FromRelay::Records(records) => {
                for stored in records {
                    self.append(stored);
                }
            }
            FromRelay::Durable(end) => {
                // Of an earlier epoch the guest gets the records, because it may have cut them off.
                if self.judges && end.epoch == self.epoch {
                    self.commit_up_to(end.index);
                }
            }
            // The host has discarded the log with which it entered, because the user has changed.
            FromRelay::Judge { epoch: 1.., .. } if self.commit == 0 => self.restart(true),
            FromRelay::Judge { epoch, judge } => {
                self.is_current = true;
                if epoch == self.epoch {
                    self.set_judge(judge, self.judges && judge == Some(self.id));
                }
            }
            FromRelay::Keeper(ToGuest::Ping) => {
                self.requests.push(ToRelay::Keeper(ToKeeper::Pong));
            }
            FromRelay::Keeper(ToGuest::Confirmed { number, end }) => self.confirmed(number, end),
            FromRelay::ChunkStored => self.send_chunk(),
            FromRelay::Guest { id, name, claims } => {
                self.guests.insert(id, Identity { name, claims });
            }
            // These concern the host, not the log.
            FromRelay::Left { .. } | FromRelay::Present(_) => {}
        }
        self.finish()
    }

    fn confirmed(&mut self, number: u64, end: protocol::Position) {
        let id = number / 2;
        if number % 2 == 1 {
            self.answers.push((id, end.into()));
        } else if let Some(at_least) = self.confirming.remove(&id) {
            let is_durable = end.index >= at_least || made(Mistake::VerdictBeforeDurable);
            let is_right = self.judges && end.epoch == self.epoch && is_durable;
            self.out.reads.push(Confirmed { id, index: is_right.then_some(end.index) });
        }
    }

    /// The log goes on with this record, which may begin before what the guest has.
    fn append(&mut self, Stored { end, record }: Stored) {
        let first = end.index + 1 - record.indexes();
        if first > self.commit + 1 {
            return self.restart(true); // Something was lost on the way.
        }
        match record.content {
            Content::Begin { .. } if end.index <= self.commit => {}
            Content::Begin { judge, connection } => {
                self.cut();
                self.epoch = end.epoch;
                self.push(end.index, Payload::Noop);
                self.predecessor = self.judge.filter(|it| self.is_current && *it != judge);
                self.set_judge(Some(judge), self.connection == Some(connection));
            }
            Content::Entries(entries) => {
                for (index, entry) in (first..).zip(entries) {
                    if index > self.log.last().index {
                        self.push(index, Payload::Command(entry));
                    }
                }
            }
        }
        self.commit_up_to(end.index);
    }

    fn push(&mut self, index: Index, payload: Payload) {
        self.uncommitted += payload.size();
        self.log.push(Entry { at: Position::new(index, self.epoch), payload });
    }

    fn commit_up_to(&mut self, index: Index) {
        let index = index.min(self.log.last().index);
        while self.commit < index {
            self.commit += 1;
            let entry = self.log.get(self.commit).expect("it is between commit and end");
            self.uncommitted -= entry.payload.size();
        }
    }

    /// The epoch is over: cuts off what the guest has proposed and what is not durable, as far as it
    /// knows.
    fn cut(&mut self) {
        // What was judged against those entries is not right, even if the log is as long again.
        let lost = std::mem::take(&mut self.confirming);
        self.out.reads.extend(lost.keys().map(|id| Confirmed { id: *id, index: None }));
        let from = self.commit + 1;
        if self.log.last().index >= from {
            self.log.truncate(from);
            self.uncommitted = 0;
            self.out.events.push(Event::Appended { from });
        }
    }

    fn set_judge(&mut self, judge: Option<GuestId>, judges: bool) {
        if !judges {
            self.sending = None;
        }
        (self.judge, self.judges) = (judge, judges);
        let member = |id| (id, Member { voter: true, name: String::new() });
        self.members = Members::new(judge.map(member));
    }

    fn receive_chunk(&mut self, Chunk { at, number, count, data }: Chunk) {
        let at = Position::from(at);
        if number == 0 {
            self.incoming = Some(Incoming { at, next: 0, data: Vec::new() });
        }
        let is_next = |it: &&mut Incoming| it.at == at && it.next == number;
        let Some(incoming) = self.incoming.as_mut().filter(is_next) else { return };
        incoming.data.extend_from_slice(data.as_slice());
        incoming.next += 1;
        if incoming.next < count {
            return;
        }
        let data = self.incoming.take().map(|incoming| incoming.data).unwrap_or_default();
        if at.index <= self.commit {
            // After `reload`, it replaces the entries that this build has replayed.
            if !self.has_resumed && at.index > self.log.base().index && self.log.contains(at) {
                self.log.compact(at, data.into());
                self.out.committed.extend(self.log.snapshot().cloned().map(Committed::Snapshot));
            }
            return;
        }
        let snapshot = Snapshot { last: at, members: Members::default(), data: data.into() };
        self.log = Log::new(Members::default(), Some(snapshot.clone()), Vec::new());
        (self.commit, self.epoch, self.uncommitted) = (at.index, at.term, 0);
        (self.has_resumed, self.owes_snapshot) = (false, false);
        self.out.committed.push(Committed::Snapshot(snapshot));
    }
}

impl Order for Guest {
    fn id(&self) -> NodeId {
        self.id
    }

    fn term(&self) -> Term {
        self.epoch
    }

    fn leader(&self) -> Option<NodeId> {
        // The judges of epochs that are over are of no use.
        self.judge.filter(|_| self.is_current || self.judges)
    }

    fn is_leader(&self) -> bool {
        self.judges
    }

    fn takes_proposals(&self) -> bool {
        self.judges
    }

    fn has_room(&self, bytes: usize) -> bool {
        self.judges && (self.uncommitted == 0 || self.uncommitted + bytes <= MAX_UNCOMMITTED)
    }

    fn log(&self) -> &Log {
        &self.log
    }

    fn commit_index(&self) -> Index {
        self.commit
    }

    fn members(&self) -> &Members {
        &self.members
    }

    fn is_missed(&self, _: Index) -> bool {
        false // The relay has what guests lack.
    }

    fn name(&self, id: NodeId) -> Blob {
        self.guests.get(&id).map(|guest| guest.name.clone()).unwrap_or_default()
    }

    fn claims(&self, id: NodeId) -> Option<Blob> {
        self.guests.get(&id).map(|guest| guest.claims.clone()).filter(|claims| !claims.is_empty())
    }

    fn vouches_for_senders(&self) -> bool {
        true
    }

    fn reaches_leader(&self) -> bool {
        self.may_write
    }

    fn is_cut_off(&self) -> bool {
        self.connection.is_none()
    }

    fn is_catching_up(&self) -> bool {
        self.is_connected() && !self.is_current
    }

    fn has_resumed(&self) -> bool {
        self.has_resumed
    }

    fn predecessor(&self) -> Option<NodeId> {
        self.predecessor.filter(|_| self.judges)
    }

    fn leader_answers_reads(&self) -> bool {
        false
    }
}

impl From<Position> for protocol::Position {
    fn from(at: Position) -> Self {
        Self::new(at.index, at.term)
    }
}

impl From<protocol::Position> for Position {
    fn from(at: protocol::Position) -> Self {
        Self::new(at.index, at.epoch)
    }
}
