//! The task of a room: it runs the keeper, whose records and messages go to the room's branches.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::mem;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use conflux::presence::EVERYONE;
use conflux::room::{
    Chunk, ConnectionId, Content, FromRelay, GuestId, Index, Keeper, Outcome, Output, Position,
    Record, Stored, ToKeeper,
};
use conflux_relay::log::{Append, Error, Log};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, sleep_until};

use super::branch::Branch;
use super::events::Event;
use super::frames::Frames;
use super::logs::Opened;
use super::messages::{RelayId, ToBranch, ToRoom};
use super::occupancy::Occupancy;
use super::random;
use super::recent::Recent;
use super::snapshots::Snapshots;
use super::sync::ask;
use super::visitor::Visitor;
use crate::metrics::Metrics;
use crate::options::Limits;
use crate::queue::CloseReason;
use crate::socket::stopped;

/// How often the log is told that a room is in use, so that nobody forgets it.
const TOUCH_EVERY: Duration = Duration::from_secs(12 * 60 * 60);
/// How many bytes of the last records are at hand.
const MAX_RECENT: usize = 1 << 20;
/// How long a guest that reads an old snapshot keeps a new one waiting.
const MAX_SYNC: Duration = Duration::from_secs(5 * 60);

/// Why a room's task ends.
pub(super) enum End {
    /// Nobody is here.
    Quiet,
    /// The relay shuts down.
    Stopping,
    /// Another relay keeps the room, or has.
    Over,
    /// The room's log does not work.
    Failed(Error),
}

/// A guest, at whichever relay.
struct Member {
    visitor: Visitor,
    /// The relay, if it is another one.
    relay: Option<RelayId>,
    /// The connections whose guests it knows, if it judges or did.
    introduced: HashSet<ConnectionId>,
    /// It has sent something to everyone, who must hear when it leaves.
    is_present: bool,
    /// Up to which index it has read the log, if it still does, and since when.
    reads: Option<(Index, Instant)>,
}

impl Member {
    /// How far the guest has read the log, and until when nobody may delete what comes behind that.
    fn needs(&self) -> Option<(Index, Instant)> {
        let (reached, since) = self.reads?;
        let until = since + MAX_SYNC;
        (until > Instant::now()).then_some((reached, until))
    }
}

/// A room that is in use.
pub(super) struct Room {
    name: Arc<str>,
    logs: Arc<Opened>,
    events: mpsc::UnboundedSender<Event>,
    frames: Frames,
    limits: Limits,
    metrics: Arc<Metrics>,
    started: Instant,
    keeper: Keeper,
    /// See [`Output::is_over`].
    is_over: bool,
    /// The answer to the append that is under way.
    appending: Option<oneshot::Receiver<Result<Outcome, Error>>>,
    /// The guests at this relay.
    branch: Branch,
    /// The guests at all relays.
    members: HashMap<ConnectionId, Member>,
    occupancy: Occupancy,
    /// The connection of each guest.
    connections: HashMap<GuestId, ConnectionId>,
    /// How many guests there are at other relays.
    relays: BTreeMap<RelayId, usize>,
    recent: Recent,
    snapshots: Snapshots,
    /// The connection that has proposed the entries of the present epoch.
    author: Option<ConnectionId>,
    /// The guests believe that somebody judges.
    judge_is_known: bool,
    /// Connections that are closed when it is certain who judges instead of them.
    expired: Vec<ConnectionId>,
    /// How many bytes the room has on the disk.
    size: u64,
    failure: Option<Error>,
    /// When the log was told last that somebody is here.
    touched: Instant,
    /// Since when nobody is here, if that is so.
    quiet_since: Instant,
}

impl Room {
    /// Opens a room. `events` leads to the room itself.
    pub(super) async fn open(
        name: Arc<str>,
        logs: Arc<Opened>,
        events: mpsc::UnboundedSender<Event>,
        limits: Limits,
        metrics: Arc<Metrics>,
        occupancy: Occupancy,
    ) -> Result<Self, Error> {
        let read = |log: &dyn Log, room: &str| {
            log.touch(room)?;
            Ok((log.end(room)?, log.snapshot(room)?, log.size(room)?))
        };
        let (end, newest, size) = ask(&logs.log, &name, read).await?;
        if size > limits.max_room {
            return Err(Error::TooLarge { room: name.to_string(), max: limits.max_room });
        }
        let now = Instant::now();
        Ok(Self {
            frames: Frames::new(&name),
            branch: Branch::new(name.clone(), logs.log.clone(), events.clone()),
            name,
            logs,
            events,
            limits,
            metrics,
            started: now,
            keeper: Keeper::new(end, 0, random()),
            is_over: false,
            appending: None,
            members: HashMap::new(),
            occupancy,
            connections: HashMap::new(),
            relays: BTreeMap::new(),
            // A guest gets all of them at once.
            recent: Recent::new(end, MAX_RECENT.min(limits.max_queue / 4)),
            snapshots: Snapshots::new(newest),
            author: None,
            judge_is_known: false,
            expired: Vec::new(),
            size,
            failure: None,
            touched: now,
            quiet_since: now,
        })
    }

    /// Handles events until there is a reason to end.
    pub(super) async fn run(
        &mut self,
        events: &mut mpsc::UnboundedReceiver<Event>,
        stopping: &mut watch::Receiver<bool>,
    ) -> End {
        loop {
            let wake_at = self.wake_at();
            tokio::select! {
                biased;
                () = stopped(stopping) => {
                    self.finish().await;
                    return End::Stopping;
                }
                result = answer(&mut self.appending) => self.handle_appended(result),
                () = sleep_until(wake_at) => self.handle_time(),
                // When the relay shuts down, all guests leave. Nobody needs another judge then.
                Some(event) = events.recv() => if !*stopping.borrow() {
                    self.handle(event);
                },
            }
            if let Some(error) = self.failure.take() {
                return End::Failed(error);
            }
            if self.is_over {
                return End::Over;
            }
            if self.members.is_empty() && self.quiet_since.elapsed() >= self.occupancy.linger() {
                self.quiet_since = Instant::now();
                return End::Quiet;
            }
        }
    }

    /// Closes the connections of all guests.
    pub(super) fn close_all(&mut self, reason: &CloseReason) {
        self.spread(&ToBranch::CloseAll(reason.clone()));
    }

    /// Appends what the judge has proposed. The sockets are closing, so nobody hears of it before
    /// the relay has started again.
    async fn finish(&mut self) {
        while let Some(answer) = self.appending.take() {
            let Ok(Ok(outcome)) = answer.await else { return };
            let output = self.keeper.handle_appended(self.now(), outcome);
            if let Some((prev, record)) = output.append {
                self.append(prev, record);
            }
        }
    }

    fn now(&self) -> u64 {
        self.started.elapsed().as_millis() as u64
    }

    /// When to do something even if nothing happens.
    fn wake_at(&self) -> Instant {
        let keeper = self.keeper.deadline().map(|at| self.started + Duration::from_millis(at));
        let quiet = self.members.is_empty().then(|| self.quiet_since + self.occupancy.linger());
        let is_waiting = self.snapshots.is_waiting();
        let needs =
            || self.members.values().filter_map(Member::needs).map(|(_, until)| until).min();
        let syncs = is_waiting.then(needs).flatten();
        let touch = self.touched + TOUCH_EVERY;
        keeper.into_iter().chain(quiet).chain(syncs).fold(touch, Instant::min)
    }

    fn handle_time(&mut self) {
        let output = self.keeper.handle_tick(self.now());
        self.execute(output);
        self.put_snapshot(None);
        if self.touched.elapsed() >= TOUCH_EVERY {
            self.touched = Instant::now();
            self.ask_log(|log, room| log.touch(room).and_then(|()| log.size(room)), Event::Size);
        }
    }

    fn handle(&mut self, event: Event) {
        match self.branch.handle(event) {
            None => {}
            Some(Event::FromBranch(relay, message)) => self.receive(Some(relay), message),
            Some(Event::RelayLost(relay)) => self.lose(relay),
            Some(Event::End(end)) => {
                let output = self.keeper.handle_end(self.now(), end);
                self.execute(output);
            }
            Some(Event::ChunkStored(id)) => match self.snapshots.handle_stored(id) {
                Some((connection, true)) => self.put_snapshot(Some(connection)),
                Some((connection, false)) => self.tell(connection, FromRelay::ChunkStored),
                None => {}
            },
            Some(Event::SnapshotPut { snapshot, is_taken, answer }) => {
                let (room, index) = (&*self.name, snapshot.at.index);
                tracing::debug!(room, index, is_taken, "snapshot");
                if is_taken {
                    self.ask_log(|log, room| log.size(room), Event::Size);
                    self.snapshots.handle_put(snapshot);
                    self.recent.cut(snapshot.at);
                }
                if let Some(judge) = answer {
                    let present = self.connections.keys().copied().collect();
                    self.tell(judge, FromRelay::ChunkStored);
                    self.tell(judge, FromRelay::Present(present));
                }
            }
            Some(Event::Size(size)) => self.set_size(size),
            Some(Event::Failed(error)) => self.failure = Some(error),
            // The rest was for the branch, or for a room that was not here.
            Some(_) => {}
        }
        // What the room answers can make the branch say more.
        loop {
            let messages = self.branch.take();
            if messages.is_empty() {
                return;
            }
            messages.into_iter().for_each(|message| self.receive(None, message));
        }
    }

    /// Handles what a branch says, at this relay or at another one.
    fn receive(&mut self, relay: Option<RelayId>, message: ToRoom) {
        match message {
            ToRoom::Arrived(visitor) => self.arrive(relay, visitor),
            ToRoom::Enter { connection, from, has_read } => {
                self.take_in(connection, from, has_read)
            }
            ToRoom::Reached { connection, index } => {
                if let Some(member) = self.members.get_mut(&connection) {
                    let since = member.reads.map_or_else(Instant::now, |(_, since)| since);
                    member.reads = Some((index, since));
                    // A new snapshot may have waited for this.
                    self.put_snapshot(None);
                }
            }
            ToRoom::Keeper { connection, message } => self.tell_keeper(connection, message),
            ToRoom::Chunk { connection, chunk } => self.store_chunk(connection, chunk),
            ToRoom::Frame { connection, to, frame } => self.pass_on(connection, to, frame),
            ToRoom::Renumbered { old, new } => self.renumber(old, new),
            ToRoom::Expired(connection) => {
                // If it judges, its socket stays open until another guest does, or until it is certain
                // that nobody can.
                self.expired.push(connection);
                let output = self.keeper.handle_disconnect(self.now(), connection);
                self.execute(output);
            }
            ToRoom::Left(connection) => self.leave(connection),
        }
    }

    /// Tells a branch something.
    fn send(&mut self, relay: Option<RelayId>, message: ToBranch) {
        match relay {
            None => self.branch.receive(message),
            Some(relay) => self.logs.send(relay, &self.name, message),
        }
    }

    /// Tells all branches something.
    fn spread(&mut self, message: &ToBranch) {
        for relay in self.relays.keys() {
            self.logs.send(*relay, &self.name, message.clone());
        }
        self.branch.receive(message.clone());
    }

    fn close(&mut self, connection: ConnectionId, reason: CloseReason) {
        if let Some(relay) = self.members.get(&connection).map(|member| member.relay) {
            self.send(relay, ToBranch::Close { connection, reason });
        }
    }

    /// A guest has connected. If it is connected already, at another relay, the newer connection stays.
    fn arrive(&mut self, relay: Option<RelayId>, visitor: Visitor) {
        let (guest, connection) = (visitor.guest, visitor.connection);
        if let Some(other) = self.connections.get(&guest).copied() {
            self.close(other, CloseReason::Renewed);
            self.leave(other);
        }
        let max = self.limits.max_guests;
        let is_alike = |it: &&Member| it.visitor.is_for_requests() == visitor.is_for_requests();
        if self.members.len() >= max && self.members.values().filter(is_alike).count() >= max {
            let why = format!("this room has {max} guests: see --max-guests");
            let reason = CloseReason::Full(why);
            return self.send(relay, ToBranch::Close { connection, reason });
        }
        self.connections.insert(guest, connection);
        if let Some(relay) = relay {
            *self.relays.entry(relay).or_default() += 1;
        }
        let introduced = HashSet::new();
        let member = Member { visitor, relay, introduced, is_present: false, reads: None };
        self.members.insert(connection, member);
        self.occupancy.update(self.members.values().map(|it| &it.visitor));
    }

    fn remove(&mut self, connection: ConnectionId) -> Option<Member> {
        let member = self.members.remove(&connection)?;
        self.occupancy.update(self.members.values().map(|it| &it.visitor));
        self.connections.remove(&member.visitor.guest);
        if let Some(relay) = member.relay
            && let Some(count) = self.relays.get_mut(&relay)
        {
            *count -= 1;
            if *count == 0 {
                self.relays.remove(&relay);
            }
        }
        self.members.values_mut().for_each(|other| {
            other.introduced.remove(&connection);
        });
        self.quiet_since = Instant::now();
        self.snapshots.abandon(connection);
        let output = self.keeper.handle_disconnect(self.now(), connection);
        self.execute(output);
        Some(member)
    }

    fn leave(&mut self, connection: ConnectionId) {
        if let Some(member) = self.remove(connection)
            && member.is_present
        {
            let frame = self.frames.one(0, FromRelay::Left { guest: member.visitor.guest });
            self.spread(&ToBranch::Others { except: connection, frame });
        }
        // A new snapshot may have waited for this guest.
        self.put_snapshot(None);
    }

    /// Another relay has ended, or does not hear this one. Its guests enter again, wherever they can.
    fn lose(&mut self, relay: RelayId) {
        let there = self.members.iter().filter(|(_, member)| member.relay == Some(relay));
        let there: Vec<_> = there.map(|(connection, _)| *connection).collect();
        there.into_iter().for_each(|connection| self.leave(connection));
    }

    /// A guest enters again on the same socket. To the other guests it stays.
    fn renumber(&mut self, old: ConnectionId, new: ConnectionId) {
        let Some(Member { mut visitor, relay, is_present, .. }) = self.remove(old) else { return };
        visitor.connection = new;
        self.arrive(relay, visitor);
        if let Some(member) = self.members.get_mut(&new) {
            member.is_present = is_present;
        }
    }

    /// From now on a guest gets every record, if the records behind `at` are still at hand.
    fn take_in(&mut self, connection: ConnectionId, at: Position, has_read: bool) {
        let Some(member) = self.members.get_mut(&connection) else { return };
        let relay = member.relay;
        let Some(mut frames) = self.recent.behind(at) else {
            member.reads.get_or_insert((0, Instant::now()));
            let known = self.keeper.end().index;
            self.send(relay, ToBranch::Behind { connection, known });
            if has_read {
                let output = self.keeper.handle_position(at);
                self.execute(output);
            }
            return;
        };
        member.reads = None;
        let (id, may_judge) = (member.visitor.guest, member.visitor.may_judge);
        frames.push(self.frames.one(id, self.judge()));
        self.send(relay, ToBranch::Follow { connection, frames });
        let output = self.keeper.handle_connect(self.now(), connection, id, may_judge);
        self.execute(output);
        // A new snapshot may have waited for this guest.
        self.put_snapshot(None);
    }

    /// Who judges now.
    fn judge(&self) -> FromRelay {
        let judge = self.keeper.judge().and_then(|it| self.members.get(&it));
        let judge = judge.map(|member| member.visitor.guest);
        FromRelay::Judge { epoch: self.keeper.end().epoch, judge }
    }

    fn tell_keeper(&mut self, connection: ConnectionId, message: ToKeeper) {
        let is_proposal = matches!(message, ToKeeper::Propose { .. });
        if is_proposal && self.keeper.queued_bytes() > self.limits.max_ahead {
            return self.close(connection, CloseReason::TooFast);
        }
        let max = self.limits.max_version.unwrap_or(u32::MAX);
        let message = match message {
            ToKeeper::Fitness(fitness) => {
                ToKeeper::Fitness(fitness.filter(|fitness| fitness.version <= max))
            }
            other => other,
        };
        let output = self.keeper.handle_message(self.now(), connection, message);
        self.execute(output);
    }

    /// Passes a frame on to another guest, or to everyone. The judge first learns who the sender of
    /// a frame for the judge alone is.
    fn pass_on(&mut self, from: ConnectionId, to: GuestId, frame: Bytes) {
        let Some(sender) = self.members.get_mut(&from) else { return };
        if to == EVERYONE {
            sender.is_present = true;
            return self.spread(&ToBranch::Others { except: from, frame });
        }
        let introduction = sender.visitor.introduction();
        let Some(connection) = self.connections.get(&to).copied() else { return };
        let Some(receiver) = self.members.get_mut(&connection) else { return };
        let relay = receiver.relay;
        if self.keeper.judge() == Some(connection) && receiver.introduced.insert(from) {
            self.tell(connection, introduction);
        }
        self.send(relay, ToBranch::Frame { to: connection, frame });
    }

    fn tell(&mut self, connection: ConnectionId, message: FromRelay) {
        if let Some(Member { visitor, relay, .. }) = self.members.get(&connection) {
            let (relay, frame) = (*relay, self.frames.one(visitor.guest, message));
            self.send(relay, ToBranch::Frame { to: connection, frame });
        }
    }

    fn handle_appended(&mut self, result: Result<Outcome, Error>) {
        match result {
            Ok(outcome) => {
                let output = self.keeper.handle_appended(self.now(), outcome);
                self.execute(output);
            }
            Err(error) => self.failure = Some(error),
        }
    }

    fn set_size(&mut self, size: u64) {
        self.size = size;
        let max = self.limits.max_room;
        if size > max {
            self.failure = Some(Error::TooLarge { room: self.name.to_string(), max });
        }
    }

    /// Does what the keeper wants.
    fn execute(&mut self, output: Output) {
        if let Some((prev, record)) = output.append {
            self.append(prev, record);
        }
        if output.ask_end {
            self.ask_log(|log, room| log.end(room), Event::End);
        }
        self.is_over |= output.is_over;
        output.records.into_iter().for_each(|stored| self.hand_out(stored));
        for (connection, message) in output.messages {
            self.tell(connection, FromRelay::Keeper(message));
        }
        // While an append is under way, the keeper may still find another judge.
        if self.keeper.judge().is_some() || self.appending.is_none() {
            self.settle_judge();
        }
    }

    /// It is certain who judges, or that nobody does.
    fn settle_judge(&mut self) {
        if self.judge_is_known && self.keeper.judge().is_none() {
            self.judge_is_known = false;
            let frame = self.frames.one(0, self.judge());
            self.tell_followers(None, frame);
        }
        for connection in mem::take(&mut self.expired) {
            self.close(connection, CloseReason::Expired);
        }
    }

    fn append(&mut self, prev: Position, record: Record) {
        let (done, answer) = oneshot::channel();
        let append = Append { room: self.name.to_string(), prev, record };
        let (started, metrics) = (Instant::now(), self.metrics.clone());
        self.logs.appender.submit(append, move |result| {
            metrics.appended(started.elapsed());
            // Fails if the room has stopped.
            let _ = done.send(result);
        });
        self.appending = Some(answer);
    }

    /// Calls the log in another thread, and then handles an event with the result.
    fn ask_log<T: Send + 'static>(
        &self,
        call: impl FnOnce(&dyn Log, &str) -> Result<T, Error> + Send + 'static,
        event: impl FnOnce(T) -> Event + Send + 'static,
    ) {
        let (logs, name, events) = (self.logs.clone(), self.name.clone(), self.events.clone());
        tokio::spawn(async move {
            let event = ask(&logs.log, &name, call).await.map_or_else(Event::Failed, event);
            // Fails if the room has stopped.
            let _ = events.send(event);
        });
    }

    /// Sends a frame to all guests that get every record, but not to this one.
    fn tell_followers(&mut self, except: Option<ConnectionId>, frame: Bytes) {
        let known = self.keeper.end().index;
        self.spread(&ToBranch::Followers { except, frame, known });
    }

    /// Sends a durable record to all guests that have everything before it. The one that has
    /// proposed it only needs to know that it is durable.
    fn hand_out(&mut self, stored: Stored) {
        let end = stored.end;
        self.metrics.entries.inc_by(stored.record.indexes());
        self.set_size(self.size + stored.record.bytes() as u64);
        let mut author = self.author;
        if let Content::Begin { connection, .. } = stored.record.content {
            self.judge_is_known = true;
            author = None;
            if let Some(old) = self.author.replace(connection) {
                self.snapshots.abandon(old);
            }
        }
        let frame = self.frames.one(0, FromRelay::Records(vec![stored]));
        self.recent.push(end, frame.clone());
        // First the author: performs wait for it, and there can be a thousand others.
        if let Some(author) = author {
            self.tell(author, FromRelay::Durable(end));
        }
        self.tell_followers(author, frame);
    }

    fn store_chunk(&mut self, connection: ConnectionId, chunk: Chunk) {
        if self.keeper.judge() != Some(connection) {
            return;
        }
        if let Some(id) = self.snapshots.handle_chunk(connection, &chunk) {
            let store = move |log: &dyn Log, room: &str| {
                log.put_chunk(room, id, chunk.number, chunk.data.as_slice())
            };
            self.ask_log(store, move |()| Event::ChunkStored(id));
        }
    }

    /// Makes a complete snapshot the newest one, unless a guest needs what that would delete.
    /// `answer` waits for the end of the snapshot's last chunk.
    fn put_snapshot(&mut self, answer: Option<ConnectionId>) {
        let reached = self.members.values().filter_map(Member::needs).map(|(reached, _)| reached);
        if let Some(snapshot) = self.snapshots.take_complete(reached.min()) {
            let put = move |log: &dyn Log, room: &str| log.put_snapshot(room, snapshot);
            self.ask_log(put, move |is_taken| Event::SnapshotPut { snapshot, is_taken, answer });
        } else if let Some(connection) = answer {
            self.tell(connection, FromRelay::ChunkStored);
        }
    }
}

/// Waits for the answer to the append that is under way, for ever if there is none.
async fn answer(
    appending: &mut Option<oneshot::Receiver<Result<Outcome, Error>>>,
) -> Result<Outcome, Error> {
    let Some(answer) = appending else { return std::future::pending().await };
    let result = answer.await;
    *appending = None;
    let what = "the thread that appends has ended".to_string();
    result.unwrap_or_else(|_| Err(Error::Failed { room: String::new(), what }))
}
