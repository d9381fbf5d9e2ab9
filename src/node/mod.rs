//! One node: Raft, the store on top of it, and the order of their effects.
//!
//! [`Input::Start`] gives a node its Raft; in a room there is a [`Guest`] instead, from [`Input::Join`]
//! on. From then on [`Node`] ensures that no message leaves before the write on which it depends is
//! durable, that user code returns before the next input is handled, and that the actions of one turn
//! are proposed as one append.
//!
//! What the user asks for is kept by the [`Client`], which is not the node's: whoever runs the node
//! gives it the client with each input, or none if the node runs for nobody here.

mod drive;
mod types;

use std::collections::VecDeque;

pub use self::types::{Durability, Event, Input, Output, Packet};
use crate::client::Client;
use crate::order::Order;
use crate::raft::{self, Index, NodeId, Outgoing, PersistSeq, Raft, Saved, Time};
use crate::room::{Fitness, FromRelay, Guest, GuestId};
use crate::store::{self, Failure, Return, Store};

/// The layer below the store.
#[derive(Debug)]
enum Below {
    /// In a cluster.
    #[cfg(feature = "clusters")]
    Raft(Box<Raft>),
    /// In a room.
    Guest(Box<Guest>),
}

impl Below {
    fn order(&self) -> &dyn Order {
        match self {
            #[cfg(feature = "clusters")]
            Self::Raft(raft) => &**raft,
            Self::Guest(guest) => &**guest,
        }
    }
}

/// One node.
#[derive(Debug)]
pub struct Node<S> {
    durability: Durability,
    seed: u64,
    /// `None` before the node has started.
    below: Option<Below>,
    /// The page is visible.
    visible: bool,
    store: Store<S>,
    /// Writes up to this one are durable.
    durable: PersistSeq,
    /// The last write of Raft.
    written: PersistSeq,
    /// The last one that has a snapshot, and the commit index at that time.
    snapshot_write: (PersistSeq, Index),
    /// Messages that wait for a write.
    held: VecDeque<Outgoing>,
    /// User code is running: only [`Input::Returned`] may come in.
    calling: bool,
    /// [`Input::Close`] was handled.
    closing: bool,
    /// Leadership is to be handed over once the store has nothing to do.
    hand_over: bool,
    /// A node that cannot judge does not hand leadership over again before this time. If no member
    /// can judge, they would pass it around as fast as messages travel, and none would lead for
    /// long enough to have their states checked.
    hand_over_again: Time,
    /// How often a node that cannot judge has handed leadership over.
    handed_over: usize,
    /// The time of the last [`Node::look_after`].
    looked_after: Time,
}

impl<S: Clone + PartialEq> Node<S> {
    /// A node that has not started. `seed` decides every random choice.
    pub fn new(config: store::Config, initial: S, durability: Durability, seed: u64) -> Self {
        Self {
            durability,
            seed,
            below: None,
            visible: true,
            store: Store::new(config, initial),
            durable: 0,
            written: 0,
            snapshot_write: (0, 0),
            held: VecDeque::new(),
            calling: false,
            closing: false,
            hand_over: false,
            hand_over_again: 0,
            handed_over: 0,
            looked_after: 0,
        }
    }

    /// The node's Raft, once it has started.
    pub fn raft(&self) -> Option<&Raft> {
        match &self.below {
            #[cfg(feature = "clusters")]
            Some(Below::Raft(raft)) => Some(raft),
            _ => None,
        }
    }

    /// The log and who decides its order, once the node has started.
    pub fn order(&self) -> Option<&dyn Order> {
        self.below.as_ref().map(Below::order)
    }

    /// The node's store.
    pub fn store(&self) -> &Store<S> {
        &self.store
    }

    /// The same, for what the store is told besides inputs.
    pub fn store_mut(&mut self) -> &mut Store<S> {
        &mut self.store
    }

    /// How many messages wait for a write.
    pub fn held(&self) -> usize {
        self.held.len()
    }

    /// Handles one input at the time `now`, in ms, and returns what the caller must do.
    /// [`Self::deadline`] says when to call again. `client` is that of the user for whom the node runs:
    /// it has been asked for something, or settles something in this call.
    ///
    /// # Panics
    /// When the last output had a [`Output::call`] and the input is not [`Input::Returned`], or the
    /// reverse: a bug of the caller.
    pub fn handle(
        &mut self,
        now: Time,
        input: Input<S>,
        mut client: Option<&mut Client>,
    ) -> Output<S> {
        let returned = matches!(input, Input::Returned(_));
        assert_eq!(self.calling, returned, "user code returns before anything else happens");
        self.calling = false;
        let mut out = Output::default();
        // The page may be gone before a timer fires.
        let hurry = matches!(input, Input::Visible(false) | Input::Close);
        match input {
            #[cfg(feature = "clusters")]
            Input::Start { config, saved } => self.start(now, config, saved),
            #[cfg(not(feature = "clusters"))]
            Input::Start { .. } => unreachable!("this build has only guests"),
            Input::Join { id, saved } => self.join(id, saved),
            Input::Store => {
                if let Some(guest) = self.guest() {
                    guest.store();
                }
            }
            Input::Connected(connected) => {
                self.feed_guest(&mut out, |guest| guest.connected(connected));
                let store::Config { version, sends_early, .. } = *self.store.config();
                let offers = connected && sends_early && !self.closing;
                if let Some(guest) = self.guest().filter(|_| offers) {
                    guest.offer_to_found(version);
                }
            }
            Input::Relay(message) => {
                match (&message, &mut client) {
                    (FromRelay::Welcome { may_write, .. }, Some(client)) => {
                        client.forbid((!may_write).then(read_only));
                        // A guest also enters again on an open connection, and drops the answers meanwhile.
                        client.repeat_reads();
                    }
                    (FromRelay::Present(guests), _) => self.store.handle_present(guests),
                    _ => {}
                }
                self.feed_guest(&mut out, |guest| guest.receive(message));
            }
            Input::Limit(max_frame) => {
                self.store.limit(max_frame);
                if let Some(guest) = self.guest() {
                    guest.limit(max_frame);
                }
            }
            Input::SnapshotWanted => {
                self.store.want_snapshot();
                if let Some(guest) = self.guest() {
                    guest.want_snapshot();
                }
            }
            Input::SaveRequested => self.store.request_save(),
            Input::Revoked(guest) => self.store.handle_revoked(guest),
            Input::ApproveReplay { has_copy } => self.store.approve_replay(has_copy),
            Input::Visible(visible) => {
                self.visible = visible;
                if !visible {
                    self.rest(false);
                }
            }
            Input::Rest => self.rest(true),
            Input::Snapshot(snapshot) => self.take_over_snapshot(now, snapshot, &mut out),
            Input::Tick => {}
            Input::Receive { from, version, packet } => {
                self.receive(now, (from, version), packet, client.as_deref_mut(), &mut out);
            }
            Input::ReceiveOpen { from, version, packet } => {
                self.receive(now, (from, version), packet, client, &mut out);
                return out;
            }
            Input::Persisted(seq) => self.persisted(now, seq, &mut out),
            Input::Returned(returned) => {
                self.returned(now, returned, client.as_deref_mut(), &mut out);
            }
            Input::Change(change) => self.feed(now, raft::Input::Change(change), &mut out),
            Input::PeerDown(id) => self.feed(now, raft::Input::PeerDown(id), &mut out),
            Input::PeerLeft(id) => {
                if let Some(client) = &mut client {
                    client.excuse_leader(id);
                }
                self.feed(now, raft::Input::PeerDown(id), &mut out);
            }
            Input::Write => self.feed(now, raft::Input::Write, &mut out),
            Input::Wake => self.feed(now, raft::Input::Wake, &mut out),
            Input::Transfer(to) => self.feed(now, raft::Input::Transfer(to), &mut out),
            Input::Close => (self.closing, self.hand_over) = (true, true),
        }
        // In a burst of actions one call of user code follows the other, and time stands still.
        let may_wait = returned && now == self.looked_after;
        if may_wait {
            self.drive(now, client.as_deref_mut(), &mut out);
        }
        if !may_wait || !self.calling {
            self.look_after(now, hurry, client.as_deref_mut(), &mut out);
        }
        if self.store.config().serves() {
            let reasons = self.store.take_reasons();
            self.post(now, reasons, client, &mut out);
        }
        out.events.extend(self.store.take_faults().into_iter().map(Event::Fault));
        out.events.extend(self.store.take_notices().into_iter().map(Event::Store));
        out
    }

    fn rest(&mut self, is_closing: bool) {
        let is_small = self.store.is_small();
        if self.guest().is_none_or(|guest| guest.is_leader() || guest.has_copy() && is_small) {
            self.store.rest_now(is_closing);
        }
    }

    /// Whether this node should get [`Input::Snapshot`] for a snapshot that ends at `last`. If its
    /// log lacks that entry, it cannot be elected, and a leader will bring it up to date.
    pub fn needs_snapshot(&self, last: raft::Position) -> bool {
        let Some(raft) = self.raft() else { return false };
        // A leader answers performs as it applies their entries, so it must not skip any.
        let must_apply = raft.is_leader() && self.store.applied() < last.index;
        raft.log().base().index < last.index && raft.log().contains(last) && !must_apply
    }

    fn take_over_snapshot(&mut self, now: Time, snapshot: raft::Snapshot, out: &mut Output<S>) {
        let (last, data) = (snapshot.last, snapshot.data.clone());
        self.feed(now, raft::Input::Committed(last), out);
        self.feed(now, raft::Input::Compact { last, data }, out);
        self.store.take_over_snapshot(snapshot);
    }

    /// While the state is being stored after [`Input::Rest`]: a number that changes with each step.
    pub fn rest_progress(&self) -> Option<u64> {
        let below = self.below.as_ref()?;
        let (write, commit) = self.snapshot_write;
        // The others need the result of the check too, and may not elect another leader.
        let is_owed = self.raft().is_some_and(|it| self.durable < write || it.owes_commit(commit));
        let storing = match &self.below {
            Some(Below::Guest(guest)) => guest.uploaded_chunks(),
            _ => is_owed.then_some(1),
        };
        // A follower commits what it was told once it has written that.
        let may_commit = below.order().leader().is_some() || self.durable < self.written;
        let storing = storing.or(self.store.is_resting(below.order(), may_commit).then_some(0))?;
        Some(self.store.applied() + self.durable + storing)
    }

    /// Does what is due, and what can wait for a millisecond while user code is called.
    fn look_after(
        &mut self,
        now: Time,
        hurry: bool,
        mut client: Option<&mut Client>,
        out: &mut Output<S>,
    ) {
        self.looked_after = now;
        // Not every input reaches Raft, so its deadline is checked here.
        if self.raft().is_some_and(|raft| now >= raft.deadline()) {
            self.feed(now, raft::Input::Tick, out);
        }
        self.store.handle_tick(now);
        if let Some(client) = &mut client {
            self.brief(client);
            let applied = self.store.applied();
            for (id, at) in self.guest().into_iter().flat_map(Guest::take_answers) {
                client.handle_reads_at(id, at, applied);
            }
            client.expire(now, applied);
        }
        self.drive(now, client.as_deref_mut(), out);
        // The leader's silence must count while performs or reads wait for it.
        let needs_leader = client.as_ref().is_some_and(|client| client.needs_leader());
        if needs_leader && self.raft().is_some_and(Raft::is_quiesced) {
            self.feed(now, raft::Input::Wake, out);
        }
        if !self.calling && self.order().is_some_and(|order| self.store.wants_reload(order)) {
            self.store.note_reload();
            self.feed_guest(out, Guest::reload);
        }
        self.ask_relay(now, hurry, client, out);
    }

    #[cfg(feature = "clusters")]
    fn start(&mut self, now: Time, config: raft::Config, saved: Saved) {
        debug_assert!(self.below.is_none(), "a node starts once");
        let keeps = match self.durability {
            Durability::Volatile => raft::Keeps::Nothing,
            Durability::Durable => config.keeps,
        };
        if keeps == raft::Keeps::Nothing {
            self.store.never_rest();
        }
        let raft = Raft::new(raft::Config { keeps, ..config }, saved, now, self.seed);
        if let Some(snapshot) = raft.log().snapshot() {
            self.store.handle_snapshot(snapshot.clone());
        }
        self.below = Some(Below::Raft(Box::new(raft)));
    }

    fn join(&mut self, id: GuestId, saved: Saved) {
        debug_assert!(self.below.is_none(), "a node starts once");
        let mut guest = Guest::new(id, saved);
        guest.limit(self.store.config().max_frame);
        if let Some(snapshot) = guest.log().snapshot() {
            self.store.handle_snapshot(snapshot.clone());
        }
        self.below = Some(Below::Guest(Box::new(guest)));
    }

    fn guest(&mut self) -> Option<&mut Guest> {
        match &mut self.below {
            Some(Below::Guest(guest)) => Some(guest),
            _ => None,
        }
    }

    /// Something concerns the guest. Without one it is ignored.
    fn feed_guest(&mut self, out: &mut Output<S>, handle: impl FnOnce(&mut Guest) -> raft::Output) {
        if let Some(guest) = self.guest() {
            let output = handle(guest);
            self.take(output, false, out);
        }
    }

    /// Adds what the guest has to tell the relay (its reads, and how well it could judge), and what
    /// it writes.
    fn ask_relay(
        &mut self,
        now: Time,
        hurry: bool,
        client: Option<&mut Client>,
        out: &mut Output<S>,
    ) {
        let Some(Below::Guest(guest)) = &mut self.below else { return };
        if guest.is_connected() {
            let applied = self.store.applied();
            let is_current = client.as_ref().is_some_and(|client| client.has_reached(applied));
            // Each question costs the relay a query, and the answer serves all earlier reads too.
            if let Some(last) = client.and_then(|client| client.take_reads().pop()) {
                guest.read(last);
            }
            let can_judge = self.store.can_judge(is_current || guest.is_founder()) && !self.closing;
            let (sound, version) = (self.store.is_fit(), self.store.version());
            let fitness = Fitness { sound, version, visible: self.visible };
            guest.set_fitness(can_judge.then_some(fitness));
        }
        if self.store.is_at_rest(&**guest) {
            guest.send_owed_snapshot();
        }
        out.requests = guest.take_requests();
        out.persist.extend(guest.take_write(now, hurry));
    }

    fn receive(
        &mut self,
        now: Time,
        (from, version): (NodeId, u32),
        packet: Packet,
        client: Option<&mut Client>,
        out: &mut Output<S>,
    ) {
        match packet {
            Packet::Raft(message) => {
                self.feed(now, raft::Input::Receive { from, message }, out);
            }
            Packet::Store(message) => {
                #[cfg(feature = "clusters")]
                if let Some(Below::Raft(raft)) = &mut self.below {
                    raft.note_waiting(from);
                    if message.body.is_large_upload() {
                        raft.note_upload(now);
                    }
                }
                self.hear(now, (from, version), message, client);
            }
        }
    }

    /// A message of a store has arrived, perhaps of the own one: for the client, or for the store here.
    fn hear(
        &mut self,
        now: Time,
        (from, version): (NodeId, u32),
        message: store::Message,
        client: Option<&mut Client>,
    ) {
        let Some(order) = self.below.as_ref().map(Below::order) else { return };
        let applied = self.store.applied();
        let message = match client {
            Some(client) => client.take_answer(now, order, from, message, applied),
            None => Some(message),
        };
        if let Some(message) = message {
            self.store.handle_message(order, from, version, message);
        }
    }

    fn persisted(&mut self, now: Time, seq: PersistSeq, out: &mut Output<S>) {
        self.durable = self.durable.max(seq);
        self.release(out);
        self.feed(now, raft::Input::Persisted(seq), out);
    }

    fn returned(
        &mut self,
        now: Time,
        returned: Return<S>,
        client: Option<&mut Client>,
        out: &mut Output<S>,
    ) {
        let below = self.below.as_ref().expect("only a node that has started calls user code");
        self.store.note_duration(now);
        let step = self.store.handle_return(below.order(), returned);
        self.take_step(now, step, client, out);
    }

    /// Gives one input to the layer below the store and handles its output.
    fn feed(&mut self, now: Time, input: raft::Input, out: &mut Output<S>) {
        let is_change = matches!(input, raft::Input::Change(_));
        let output = match &mut self.below {
            #[cfg(feature = "clusters")]
            Some(Below::Raft(raft)) => raft.handle(now, input),
            Some(Below::Guest(guest)) => guest.handle(input),
            None => return,
        };
        self.take(output, is_change, out);
    }

    fn take(&mut self, output: raft::Output, is_change: bool, out: &mut Output<S>) {
        let Some(below) = &self.below else { return };
        for event in output.events {
            match event {
                raft::Event::Leader { term, leader } => {
                    self.store.handle_leader(below.order());
                    out.events.push(Event::Leader { term, leader });
                }
                raft::Event::Appended { from } => self.store.handle_appended(from),
                raft::Event::Members => out.events.push(Event::Members),
                raft::Event::Invalid { from, error } => {
                    out.events.push(Event::Invalid { from, error });
                }
            }
        }
        for committed in output.committed {
            // The store finds committed entries in the log itself.
            if let raft::Committed::Snapshot(snapshot) = committed {
                self.store.handle_snapshot(snapshot);
            }
        }
        for confirmed in output.reads {
            self.store.handle_confirmed(confirmed);
        }
        if is_change {
            out.changed = output.proposed;
        } else if let Some(result) = output.proposed {
            self.store.proposed(below.order(), result);
        }
        self.held.extend(output.messages);
        if let Some(persist) = &output.persist {
            self.written = persist.seq;
            if persist.snapshot.is_some() {
                self.snapshot_write = (persist.seq, below.order().commit_index());
            }
        }
        out.persist.extend(output.persist);
        self.release(out);
    }

    /// Sends the messages whose write is durable.
    fn release(&mut self, out: &mut Output<S>) {
        for message in std::mem::take(&mut self.held) {
            if message.after <= self.durable {
                out.send.push((message.to, Packet::Raft(message.message)));
            } else {
                self.held.push_back(message);
            }
        }
    }

    /// When to call [`Self::handle`] next, in ms; `None` when only an input can change anything.
    pub fn deadline(&self) -> Option<Time> {
        let below = match self.below.as_ref() {
            #[cfg(feature = "clusters")]
            Some(Below::Raft(raft)) => Some(raft.deadline()),
            Some(Below::Guest(guest)) => guest.deadline(),
            None => None,
        };
        let store = self.order().and_then(|order| self.store.deadline(order));
        [below, store].into_iter().flatten().min()
    }
}

fn read_only() -> Failure {
    let message = "this user's token is read-only";
    Failure::new("FORBIDDEN", message)
}
