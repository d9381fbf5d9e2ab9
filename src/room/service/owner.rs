//! The owner of a room: admits the guests of all branches, routes their frames and runs the keeper.

use std::collections::{BTreeMap, BTreeSet};
use std::mem;

use super::close::CloseReason;
use super::frames::Frames;
use super::log::{Request, Response};
use super::messages::{RelayId, ToBranch, ToRoom};
use super::recent::Recent;
use super::rest::{Held, Rest};
use super::snapshots::Snapshots;
use super::types::{Config, Demand, Effect, Input, StopReason};
use super::visitor::Visitor;
use crate::order::NEXT_JUDGE;
use crate::presence::EVERYONE;
use crate::raft::{Blob, Time};
use crate::room::keeper::{Keeper, Output};
use crate::room::note::Note;
use crate::room::protocol::{
    ConnectionId, Content, FromRelay, GuestId, Index, Position, Stored, ToKeeper,
};

/// How to read something of a guest, and the note that carries it.
type Attribute = (fn(&Visitor) -> Blob, fn(Vec<(GuestId, Blob)>) -> Note);
/// All that guests learn of each other's tokens.
const PUBLIC: [Attribute; 2] =
    [(|it| it.name.clone(), Note::Names), (Visitor::profile, Note::Profiles)];

/// An empty value counts too if the guest has a token: others may remember what its last one said.
fn is_worth_telling(visitor: &Visitor, read: fn(&Visitor) -> Blob) -> bool {
    !visitor.claims.is_empty() || !read(visitor).is_empty()
}

/// Whether a guest takes [`NEXT_JUDGE`] for the judge of a room at rest.
fn sees_rest(visitor: &Visitor) -> bool {
    !visitor.may_judge && !visitor.is_for_requests()
}

/// How long a replay can delay a new snapshot, in ms.
const MAX_REPLAY: Time = 5 * 60_000;
/// A guest that lacks more recent records than this receives them merged.
const MANY_RECORDS: usize = 64;

/// A guest, at any relay.
#[derive(Debug)]
struct Member {
    visitor: Visitor,
    /// Its relay, unless that is this one.
    relay: Option<RelayId>,
    /// The connections that were introduced to it while it judged.
    introduced: BTreeSet<ConnectionId>,
    /// It has broadcast something, so the others are notified when it leaves.
    is_present: bool,
    /// The index that its replay has reached, and until when later records are kept for it.
    replay: Option<(Index, Time)>,
}

#[derive(Debug)]
pub(super) struct Owner {
    frames: Frames,
    config: Config,
    now: Time,
    pub(super) keeper: Keeper,
    is_appending: bool,
    members: BTreeMap<ConnectionId, Member>,
    connections: BTreeMap<GuestId, ConnectionId>,
    /// The other relays that have guests.
    relays: BTreeSet<RelayId>,
    recent: Recent,
    snapshots: Snapshots,
    /// The connection that proposed the entries of the current epoch.
    author: Option<ConnectionId>,
    /// The guests believe that somebody judges.
    judge_is_known: bool,
    /// The other guests were told that nobody judges, because the judge is silent.
    judge_is_silent: bool,
    rest: Rest,
    /// Connections to close once it is certain who judges instead of them.
    expired: Vec<ConnectionId>,
    /// Messages for this relay's own branch.
    pub(super) to_branch: Vec<ToBranch>,
    pub(super) effects: Vec<Effect>,
}

impl Owner {
    pub(super) fn new(
        frames: Frames,
        config: Config,
        end: Position,
        newest: Option<Position>,
        seed: u64,
    ) -> Self {
        let mut keeper = Keeper::new(end, 0, seed);
        keeper.begin_after(config.life.last_epoch);
        if config.replaces_slow_judge {
            keeper.prefer_fast_judge();
        }
        if config.is_seeded {
            keeper.expect_first_state();
        }
        Self {
            frames,
            config,
            now: 0,
            keeper,
            is_appending: false,
            members: BTreeMap::new(),
            connections: BTreeMap::new(),
            relays: BTreeSet::new(),
            recent: Recent::new(end, config.recent_bytes),
            snapshots: Snapshots::new(newest, seed),
            author: None,
            judge_is_known: false,
            judge_is_silent: false,
            rest: Rest::Never,
            expired: Vec::new(),
            to_branch: Vec::new(),
            effects: Vec::new(),
        }
    }

    /// The guest with the highest connection id.
    pub(super) fn last_visitor(&self) -> Option<&Visitor> {
        self.members.values().next_back().map(|member| &member.visitor)
    }

    pub(super) fn judge(&self) -> Option<GuestId> {
        Some(self.members.get(&self.keeper.judge()?)?.visitor.guest)
    }

    pub(super) fn demand(&self) -> Option<Demand> {
        let needs_no_service = |Member { visitor, .. }: &Member| {
            visitor.is_service() || visitor.may_judge && !self.keeper.lacks_first_state()
        };
        let can_wait = |Member { visitor, .. }: &Member| visitor.is_service() || sees_rest(visitor);
        let is_waking = matches!(self.rest, Rest::Waking { .. });
        if !self.config.on_demand || self.members.is_empty() && !is_waking {
            None
        } else if self.members.values().all(needs_no_service) && !is_waking {
            Some(Demand::Release)
        } else if let Rest::Resting(saved) = self.rest
            && self.members.values().all(can_wait)
        {
            Some(Demand::Optional(saved))
        } else {
            let is_new = self.keeper.end().index == 0;
            (!self.keeper.has_sound_candidate()).then_some(Demand::Judge { is_new })
        }
    }

    pub(super) fn deadline(&self) -> Option<Time> {
        let replays = self.blocking_replays().map(|(_, until)| until);
        replays.chain(self.keeper.deadline()).chain(self.rest.deadline()).min()
    }

    pub(super) fn handle(&mut self, now: Time, input: Input) {
        self.now = now;
        match input {
            Input::FromBranch(relay, message) => self.handle_branch(now, Some(relay), message),
            Input::Log(response) => self.handle_log(response),
            Input::RelayLost(relay) => {
                let lost = self.members.iter().filter(|(_, member)| member.relay == Some(relay));
                let lost: Vec<_> = lost.map(|(connection, _)| *connection).collect();
                lost.into_iter().for_each(|connection| self.leave(connection));
            }
            Input::Tick => {
                self.run_keeper(Keeper::handle_tick);
                self.store_snapshot(None);
                if self.rest.handle_tick(now) {
                    self.send_to_followers(None, self.judge_frame(0));
                }
            }
            Input::Saved(saved) => {
                let is_idle = self.members.is_empty() && !self.keeper.is_appending();
                let is_waking = matches!(self.rest, Rest::Waking { .. });
                if is_idle && !is_waking && saved.end == self.keeper.end() {
                    self.rest = Rest::Resting(saved);
                }
            }
            Input::Close(reason) => self.broadcast(ToBranch::CloseAll(reason)),
            _ => {}
        }
    }

    /// Handles a message from a branch; `relay` is `None` for the local one.
    pub(super) fn handle_branch(&mut self, now: Time, relay: Option<RelayId>, message: ToRoom) {
        self.now = now;
        match message {
            ToRoom::Arrived(it) if self.members.contains_key(&it.connection) => self.update(it),
            ToRoom::Arrived(visitor) => self.admit(relay, visitor, false),
            ToRoom::Enter { connection, from, has_read } => self.enter(connection, from, has_read),
            ToRoom::Reached { connection, index } => {
                let Some(member) = self.members.get_mut(&connection) else { return };
                member.replay.get_or_insert((index, now + MAX_REPLAY)).0 = index;
                self.store_snapshot(None);
            }
            ToRoom::Keeper { connection, message } => self.send_to_keeper(connection, message),
            ToRoom::Chunk { connection, chunk } => {
                if self.keeper.judge() == Some(connection)
                    && let Some(id) = self.snapshots.handle_chunk(connection, &chunk)
                {
                    self.effects.push(Effect::Log(Request::StoreChunk(id, chunk)));
                }
                self.finish_upload();
            }
            ToRoom::Frame { connection, to, frame } => self.forward(connection, to, frame),
            // The other guests do not see this one leave.
            ToRoom::Renumbered { old, new } => {
                let Some(Member { visitor, is_present, .. }) = self.remove(old) else { return };
                self.admit(relay, Visitor { connection: new, ..visitor }, is_present);
            }
            ToRoom::Expired(connection) => {
                self.expired.push(connection);
                self.run_keeper(|keeper, now| keeper.handle_disconnect(now, connection));
            }
            ToRoom::Left(connection) => self.leave(connection),
            ToRoom::Revoked(guest) => {
                self.rest.revoke(guest);
                if let Some(judge) = self.keeper.judge() {
                    self.notify(judge, Note::Revoked(guest).into());
                }
            }
        }
    }

    fn handle_log(&mut self, response: Response) {
        match response {
            Response::Appended(outcome) => {
                self.is_appending = false;
                self.run_keeper(|keeper, now| keeper.handle_appended(now, outcome));
            }
            Response::End(end) => self.run_keeper(|keeper, now| keeper.handle_end(now, end)),
            Response::ChunkStored(id) => {
                if let Some(judge) = self.snapshots.handle_stored(id) {
                    self.notify(judge, FromRelay::ChunkStored);
                    self.finish_upload();
                }
            }
            Response::SnapshotStored(accepted, judge) => {
                if let Some(at) = accepted {
                    self.snapshots.handle_put(at);
                    self.recent.cut(at);
                }
                if let Some(judge) = judge {
                    let present = self.connections.keys().copied().collect();
                    self.notify(judge, FromRelay::ChunkStored);
                    self.notify(judge, FromRelay::Present(present));
                }
            }
        }
    }

    /// Admits a guest unless the room is full. This replaces its connection at another relay.
    fn admit(&mut self, relay: Option<RelayId>, visitor: Visitor, is_present: bool) {
        let (guest, connection) = (visitor.guest, visitor.connection);
        if let Some(other) = self.connections.get(&guest).copied() {
            self.close(other, CloseReason::Renewed);
            self.leave(other);
        }
        // A full room still needs its service.
        let max = if visitor.is_service() { usize::MAX } else { self.config.max_guests };
        let is_alike = |it: &&Member| it.visitor.is_for_requests() == visitor.is_for_requests();
        if self.members.len() >= max && self.members.values().filter(is_alike).count() >= max {
            let reason = CloseReason::Full(format!("this room has {max} users: see --max-guests"));
            return self.send(relay, ToBranch::Close { connection, reason });
        }
        self.connections.insert(guest, connection);
        self.relays.extend(relay);
        let introduced = BTreeSet::new();
        let member = Member { visitor, relay, introduced, is_present, replay: None };
        self.members.insert(connection, member);
    }

    /// Tells a guest what is [`PUBLIC`] of those who use presence. Call it when the guest enters,
    /// because it gets no [`Self::publish_identity`] until then.
    fn list_identities(&mut self, connection: ConnectionId) {
        for (read, note) in PUBLIC {
            let present = self.members.values().filter(|it| it.is_present);
            let named = present.filter(|it| is_worth_telling(&it.visitor, read));
            let values: Vec<_> = named.map(|it| (it.visitor.guest, read(&it.visitor))).collect();
            if !values.is_empty() {
                self.notify(connection, note(values).into());
            }
        }
    }

    /// Tells the others what is [`PUBLIC`] of a guest that uses presence, unless they know it.
    fn publish_identity(&mut self, visitor: &Visitor, known: Option<&Visitor>) {
        for (read, note) in PUBLIC {
            let value = read(visitor);
            if known.map_or(is_worth_telling(visitor, read), |known| read(known) != value) {
                let frame = self.frames.one(0, note(vec![(visitor.guest, value)]).into());
                self.broadcast(ToBranch::Others { except: visitor.connection, frame });
            }
        }
    }

    /// A guest has new claims. The judge receives them before the guest's next frame.
    fn update(&mut self, visitor: Visitor) {
        self.notify(visitor.connection, visitor.introduction());
        for member in self.members.values_mut() {
            member.introduced.remove(&visitor.connection);
        }
        let Some(member) = self.members.get_mut(&visitor.connection) else { return };
        let known = mem::replace(&mut member.visitor, visitor.clone());
        if member.is_present {
            self.publish_identity(&visitor, Some(&known));
        }
    }

    fn remove(&mut self, connection: ConnectionId) -> Option<Member> {
        let member = self.members.remove(&connection)?;
        self.connections.remove(&member.visitor.guest);
        self.relays.retain(|relay| self.members.values().any(|it| it.relay == Some(*relay)));
        for other in self.members.values_mut() {
            other.introduced.remove(&connection);
        }
        self.snapshots.abandon(connection);
        self.run_keeper(|keeper, now| keeper.handle_disconnect(now, connection));
        Some(member)
    }

    fn leave(&mut self, connection: ConnectionId) {
        if let Some(member) = self.remove(connection).filter(|member| member.is_present) {
            let frame = self.frames.one(0, FromRelay::Left { guest: member.visitor.guest });
            self.broadcast(ToBranch::Others { except: connection, frame });
        }
        self.store_snapshot(None);
    }

    /// A guest starts following if the records after `at` are in memory, and replays the log if not.
    fn enter(&mut self, connection: ConnectionId, at: Position, has_read: bool) {
        self.list_identities(connection);
        let Some(member) = self.members.get_mut(&connection) else { return };
        let relay = member.relay;
        let Some(records) = self.recent.behind(at) else {
            member.replay.get_or_insert((0, self.now + MAX_REPLAY));
            self.send(relay, ToBranch::Behind { connection, known: self.keeper.end().index });
            if has_read {
                self.run_keeper(|keeper, _| keeper.handle_position(at));
            }
            return;
        };
        member.replay = None;
        let Visitor { guest, may_judge, .. } = member.visitor;
        let is_service = member.visitor.is_service();
        let judge = if sees_rest(&member.visitor) && self.rest.is_shown() {
            let epoch = self.keeper.end().epoch;
            self.frames.one(guest, FromRelay::Judge { epoch, judge: Some(NEXT_JUDGE) })
        } else {
            self.judge_frame(guest)
        };
        // All guests share the frames of single records, so a few are not worth a copy.
        let mut frames =
            if records.len() > MANY_RECORDS { self.frames.merge(&records) } else { records };
        frames.push(judge);
        self.send(relay, ToBranch::Follow { connection, frames });
        self.run_keeper(|keeper, now| keeper.handle_connect(now, connection, guest, may_judge));
        if is_service {
            self.keeper.allow_seeding(connection);
        }
        self.store_snapshot(None);
    }

    /// Forwards a frame to one guest or to all. The judge first learns who the sender is.
    fn forward(&mut self, from: ConnectionId, to: GuestId, frame: Blob) {
        let Some(sender) = self.members.get_mut(&from) else { return };
        if to == EVERYONE {
            if !mem::replace(&mut sender.is_present, true) {
                let visitor = sender.visitor.clone();
                self.publish_identity(&visitor, None);
            }
            return self.broadcast(ToBranch::Others { except: from, frame });
        }
        let introduction = sender.visitor.introduction();
        let connection = match self.rest {
            _ if to != NEXT_JUDGE => self.connections.get(&to).copied(),
            Rest::Ended(epoch) => self.keeper.judge().filter(|_| self.keeper.end().epoch == epoch),
            _ => return self.rest.hold(self.now, &sender.visitor, frame),
        };
        let Some(connection) = connection else { return };
        let Some(receiver) = self.members.get_mut(&connection) else { return };
        let relay = receiver.relay;
        if self.keeper.judge() == Some(connection) {
            if receiver.introduced.insert(from) {
                self.notify(connection, introduction);
            }
            if self.config.on_demand {
                self.keeper.expect_judge();
            }
        }
        self.send(relay, ToBranch::Frame { to: connection, frame });
    }

    fn send_to_keeper(&mut self, connection: ConnectionId, mut message: ToKeeper) {
        match &mut message {
            ToKeeper::Propose { .. } if self.keeper.queued_bytes() > self.config.max_ahead => {
                return self.close(connection, CloseReason::TooFast);
            }
            ToKeeper::Alive { version } if *version > self.config.max_version.into() => return,
            ToKeeper::Fitness(it) => *it = it.filter(|it| it.version <= self.config.max_version),
            _ => {}
        }
        self.run_keeper(|keeper, now| keeper.handle_message(now, connection, message));
    }

    fn run_keeper(&mut self, call: impl FnOnce(&mut Keeper, Time) -> Output) {
        let output = call(&mut self.keeper, self.now);
        if let Some((prev, record)) = output.append {
            self.is_appending = true;
            self.effects.push(Effect::Log(Request::Append(prev, record)));
        }
        self.effects.extend(output.ask_end.then_some(Effect::Log(Request::End)));
        self.effects.extend(output.is_over.then_some(Effect::Stop(StopReason::Superseded)));
        output.records.into_iter().for_each(|stored| self.publish(stored));
        for (connection, message) in output.messages {
            self.notify(connection, FromRelay::Keeper(message));
        }
        let is_silent = self.config.on_demand && self.keeper.is_judge_silent();
        if mem::replace(&mut self.judge_is_silent, is_silent) != is_silent {
            // The judge keeps its epoch: it may only be running a slow method.
            self.send_to_followers(self.keeper.judge(), self.judge_frame(0));
        }
        if self.keeper.judge().is_none() {
            // The pending append may appoint a judge.
            if self.is_appending {
                return;
            }
            if mem::take(&mut self.judge_is_known) {
                self.send_to_followers(None, self.judge_frame(0));
            }
        }
        for connection in mem::take(&mut self.expired) {
            self.close(connection, CloseReason::Expired);
        }
    }

    /// Sends a durable record to all followers. Its author only needs to know that it is durable.
    fn publish(&mut self, stored: Stored) {
        let (end, mut author, mut held) = (stored.end, self.author, Vec::new());
        if let Content::Begin { connection, .. } = stored.record.content {
            held = self.rest.end(self.now, end.epoch);
            (self.judge_is_known, self.author) = (true, Some(connection));
            if let Some(old) = author.take() {
                self.snapshots.abandon(old);
            }
        }
        let frame = self.frames.one(0, FromRelay::Records(vec![stored]));
        self.recent.push(end, frame.clone());
        // The author comes first: performs wait for it, and there can be a thousand others.
        if let Some(author) = author {
            self.notify(author, FromRelay::Durable(end));
        }
        self.send_to_followers(author, frame);
        for Held { sender, frame, .. } in held {
            let Some(judge) = self.keeper.judge() else { return };
            self.notify(judge, sender.introduction());
            let relay = self.members.get(&judge).and_then(|it| it.relay);
            self.send(relay, ToBranch::Frame { to: judge, frame });
        }
    }

    /// The replays that an uploaded snapshot may have to wait for.
    fn blocking_replays(&self) -> impl Iterator<Item = (Index, Time)> {
        let members = self.members.values().take_while(|_| self.snapshots.is_waiting());
        members.filter_map(|member| member.replay).filter(|(_, until)| *until > self.now)
    }

    fn finish_upload(&mut self) {
        if let Some(judge) = self.snapshots.finish_upload() {
            self.store_snapshot(Some(judge));
        }
    }

    /// Stores an uploaded snapshot, unless a replay needs what that would delete; so this is called
    /// whenever a replay advances or ends. `judge` waits for the acknowledgement of its last chunk.
    fn store_snapshot(&mut self, judge: Option<ConnectionId>) {
        let slowest = self.blocking_replays().map(|(reached, _)| reached).min();
        if let Some((snapshot, last)) = self.snapshots.take_complete(slowest) {
            self.effects.push(Effect::Log(Request::StoreSnapshot(snapshot, last, judge)));
        } else if let Some(judge) = judge {
            self.notify(judge, FromRelay::ChunkStored);
        }
    }

    fn judge_frame(&self, to: GuestId) -> Blob {
        let epoch = self.keeper.end().epoch;
        let judge = self.judge().filter(|_| !self.judge_is_silent);
        self.frames.one(to, FromRelay::Judge { epoch, judge })
    }

    fn notify(&mut self, to: ConnectionId, message: FromRelay) {
        let Some(Member { visitor, relay, .. }) = self.members.get(&to) else { return };
        self.send(*relay, ToBranch::Frame { to, frame: self.frames.one(visitor.guest, message) });
    }

    fn close(&mut self, connection: ConnectionId, reason: CloseReason) {
        let Some(member) = self.members.get(&connection) else { return };
        self.send(member.relay, ToBranch::Close { connection, reason });
    }

    fn send_to_followers(&mut self, except: Option<ConnectionId>, frame: Blob) {
        self.broadcast(ToBranch::Followers { except, frame, known: self.keeper.end().index });
    }

    fn send(&mut self, relay: Option<RelayId>, message: ToBranch) {
        match relay {
            None => self.to_branch.push(message),
            Some(relay) => self.effects.push(Effect::ToBranch(relay, message)),
        }
    }

    fn broadcast(&mut self, message: ToBranch) {
        self.effects.extend(self.relays.iter().map(|it| Effect::ToBranch(*it, message.clone())));
        self.to_branch.push(message);
    }
}
