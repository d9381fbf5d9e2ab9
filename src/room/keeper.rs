//! A room's keeper: the relay's part, which appends what the judge proposes, and says who judges.
//!
//! **One append at a time.** While an append is under way, proposals gather in a queue, and then go
//! into the next record together. When the log answers [`Outcome::Unknown`], the same record is
//! appended again.
//!
//! **One keeper.** When the log has something that this keeper has not appended, another one keeps the
//! room by now. Then this one is over: its guests connect anew, and who keeps the room then begins with
//! what the log has.
//!
//! **Who judges.** A judge is appointed by a [`Content::Begin`] in the log. The keeper replaces the judge
//!
//! - when it has disconnected,
//! - when it has been silent for long, and another guest can judge,
//! - when another guest can judge better ([`Fitness`]): the page of the judge is hidden, for example,
//! - when it is slow, and another guest that can judge as well is clearly faster ([`Speed`]),
//! - when a proposal of the judge was lost.
//!
//! Of those who can judge equally well, the one judges that has been connected for longest. What the
//! old judge had proposed before is appended before the new epoch begins.
//!
//! Two keepers may both appoint a judge, but the log takes one of the two records only. So no lock and
//! no clock decides what is in the log. Clocks only decide when to try. And what a guest reads is
//! confirmed by the log itself, because a keeper may be over without knowing it.

use std::cmp::Reverse;

use rand::{Rng, RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::protocol::{
    ConnectionId, Content, Epoch, Fitness, GuestId, Index, Outcome, Position, Record, Stored,
    ToGuest, ToKeeper,
};
use super::speed::Speed;
use crate::mistakes::{Mistake, made};
use crate::raft::{Blob, Time};
use crate::sorted::SortedMap;

/// After how long a silence of the judge the keeper asks for a sign of life, in ms.
const PING_AFTER: Time = 2_000;
/// How long the judge may take to give it, in ms.
const PING_TIMEOUT: Time = 3_000;
/// How long the keeper waits before it appends a record again of which nobody knows whether it was
/// appended, in ms.
const RETRY_AFTER: Time = 100;
/// A record is complete once its entries have so many bytes: then it fits into a frame.
const TARGET_RECORD: usize = 256 << 10;
/// By how much the number of an epoch grows at most. See [`Epoch`] for why it grows at random.
const MAX_STEP: Epoch = 1 << 20;
/// So many guests are measured while the judge is slow.
const MAX_RIVALS: usize = 16;

/// A connected guest.
#[derive(Clone, Debug)]
struct Guest {
    id: GuestId,
    /// When it connected.
    since: Time,
    /// It may judge, says its token.
    may_judge: bool,
    /// See [`Keeper::allow_seeding`].
    may_seed: bool,
    /// How well it could judge, if it can.
    fitness: Option<Fitness>,
    /// When the last message came.
    heard: Time,
    /// It has not answered a ping, nor said anything since.
    silent: bool,
    speed: Speed,
}

impl Guest {
    /// How well it can judge now, if it can.
    fn fit(&self) -> Option<Fitness> {
        self.fitness.filter(|_| !self.silent)
    }
}

/// The guest that judges in the epoch of the log's end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Judge {
    connection: ConnectionId,
    /// When it was asked for a sign of life that has not come.
    pinged: Option<Time>,
    /// A guest has waited for it since it was last heard.
    is_awaited: bool,
}

/// A question for the log's end that has no answer yet.
#[derive(Clone, Copy, Debug)]
struct Question {
    connection: ConnectionId,
    number: u64,
    /// The end of what had been proposed when the question came.
    behind: Position,
    /// The log was asked for its end after this question came.
    asked: bool,
}

/// Everything that the relay has to do after one call.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[must_use]
pub struct Output {
    /// Append this record behind this position, and call [`Keeper::handle_appended`].
    pub append: Option<(Position, Record)>,
    /// Ask the log for its end, and call [`Keeper::handle_end`].
    pub ask_end: bool,
    /// Hand these records to all guests, in this order. They are durable.
    pub records: Vec<Stored>,
    /// What to tell single guests.
    pub messages: Vec<(ConnectionId, ToGuest)>,
    /// Another keeper has appended something, so this one is over: end the connections of its guests.
    pub is_over: bool,
}

/// One room's keeper.
#[derive(Clone, Debug)]
pub struct Keeper {
    now: Time,
    rng: Xoshiro256PlusPlus,
    /// The end of the log, as far as this keeper knows it.
    end: Position,
    judge: Option<Judge>,
    guests: SortedMap<ConnectionId, Guest>,
    /// The record that is being appended, and the position behind which it is to stand.
    appending: Option<(Position, Record)>,
    /// When to append that record again.
    retry_at: Option<Time>,
    /// Entries that the judge has proposed, to stand behind the record that is being appended.
    queue: Vec<Blob>,
    questions: Vec<Question>,
    /// The log is being asked for its end, which was here before.
    asking: Option<Position>,
    /// See [`Keeper::expect_first_state`].
    lacks_first_state: bool,
    /// See [`Keeper::begin_after`].
    last_epoch: Epoch,
    /// See [`Keeper::prefer_fast_judge`].
    measures: bool,
    out: Output,
}

impl Keeper {
    /// The keeper of a room whose log ends at `end`. `seed` decides every random number.
    pub fn new(end: Position, now: Time, seed: u64) -> Self {
        Self {
            now,
            rng: Xoshiro256PlusPlus::seed_from_u64(seed),
            end,
            judge: None,
            guests: SortedMap::new(),
            appending: None,
            retry_at: None,
            queue: Vec::new(),
            questions: Vec::new(),
            asking: None,
            lacks_first_state: false,
            last_epoch: 0,
            measures: false,
            out: Output::default(),
        }
    }

    /// The end of the log, as far as this keeper knows it.
    pub fn end(&self) -> Position {
        self.end
    }

    /// How many bytes of entries wait for the append that is under way.
    pub fn queued_bytes(&self) -> usize {
        self.queue.iter().map(Blob::len).sum()
    }

    /// Whether a record is being appended, or waits for its next attempt.
    pub fn is_appending(&self) -> bool {
        self.appending.is_some()
    }

    /// The connection of the judge, if somebody judges.
    pub fn judge(&self) -> Option<ConnectionId> {
        self.judge.map(|judge| judge.connection)
    }

    /// Whether the judge has not answered a ping, nor said anything since.
    pub fn is_judge_silent(&self) -> bool {
        self.judge().and_then(|it| self.guests.get(&it)).is_some_and(|guest| guest.silent)
    }

    /// Whether any guest can judge and relies on its state.
    pub fn has_sound_candidate(&self) -> bool {
        self.candidates().any(|(_, guest)| guest.fit().is_some_and(|fit| fit.sound))
    }

    /// Pings the judge unless it is heard soon, even if no connected guest could replace it.
    pub fn expect_judge(&mut self) {
        if let Some(judge) = &mut self.judge {
            judge.is_awaited = true;
        }
    }

    /// A judge will load this room's first state from elsewhere. Until it is in the log, only guests
    /// that may seed can judge or read, or the others would take their initial state for the room's.
    pub fn expect_first_state(&mut self) {
        // The first record appoints a judge.
        self.lacks_first_state = self.end.index <= 1;
    }

    /// The room's earlier logs have used the epochs up to this one.
    pub fn begin_after(&mut self, epoch: Epoch) {
        self.last_epoch = epoch;
    }

    /// From now on the keeper measures round trips, and replaces a slow judge.
    pub fn prefer_fast_judge(&mut self) {
        self.measures = true;
    }

    /// Whether the room still waits for that state.
    pub fn lacks_first_state(&self) -> bool {
        self.lacks_first_state
    }

    /// Marks a guest as one that loads the first state.
    pub fn allow_seeding(&mut self, connection: ConnectionId) {
        if let Some(guest) = self.guests.get_mut(&connection) {
            guest.may_seed = true;
        }
    }

    /// A guest has connected. It cannot judge before it says so ([`ToKeeper::Fitness`]).
    pub fn handle_connect(
        &mut self,
        now: Time,
        connection: ConnectionId,
        id: GuestId,
        may_judge: bool,
    ) -> Output {
        let (may_seed, silent, speed) = (false, false, Speed::default());
        let guest =
            Guest { id, since: now, may_judge, may_seed, fitness: None, heard: now, silent, speed };
        self.guests.insert(connection, guest);
        self.proceed(now)
    }

    /// A guest's connection has ended.
    pub fn handle_disconnect(&mut self, now: Time, connection: ConnectionId) -> Output {
        self.guests.remove(&connection);
        self.questions.retain(|question| question.connection != connection);
        self.judge.take_if(|judge| judge.connection == connection);
        self.proceed(now)
    }

    /// A guest has sent a message.
    pub fn handle_message(
        &mut self,
        now: Time,
        connection: ConnectionId,
        message: ToKeeper,
    ) -> Output {
        let Some(guest) = self.guests.get_mut(&connection) else { return Output::default() };
        (guest.heard, guest.silent) = (now, false);
        if let Some(judge) = self.judge.as_mut().filter(|judge| judge.connection == connection) {
            (judge.pinged, judge.is_awaited) = (None, false);
        }
        match message {
            ToKeeper::Fitness(fitness) => guest.fitness = fitness.filter(|_| guest.may_judge),
            ToKeeper::Propose { prev, entries } => {
                let end = self.proposed_end();
                // What an old judge proposes is ignored: the Begin of the next epoch tells it.
                let is_old = made(Mistake::OldJudgeAccepted) && prev.index == end.index;
                if is_old || self.judge() == Some(connection) && prev.epoch == end.epoch {
                    if prev == end || is_old {
                        self.queue.extend(entries);
                    } else {
                        // A proposal before this one was lost, and the judge counts on it. In a new
                        // epoch it proposes again what is still to be done.
                        self.judge = None;
                    }
                }
            }
            ToKeeper::Confirm { number } => {
                let is_judge =
                    self.judge() == Some(connection) && !made(Mistake::VerdictBeforeDurable);
                let behind = if is_judge { self.proposed_end() } else { self.end };
                self.questions.push(Question { connection, number, behind, asked: false });
            }
            ToKeeper::Pong => guest.speed.answered(now),
            ToKeeper::Alive { version: 0 } => guest.speed.was_transferring = true,
            ToKeeper::Alive { .. } => {
                let may_found = guest.may_judge && (guest.may_seed || !self.lacks_first_state);
                if may_found && self.proposed_end().index == 0 {
                    self.appending = self.appoint(connection).map(|record| (self.end, record));
                    self.out.append = self.appending.clone();
                }
            }
        }
        self.proceed(now)
    }

    /// The log has answered an append.
    pub fn handle_appended(&mut self, now: Time, outcome: Outcome) -> Output {
        match outcome {
            Outcome::Appended(end) => {
                if let Some((_, record)) = self.appending.take() {
                    self.apply(Stored { end, record });
                }
            }
            Outcome::Conflict(_) => return self.end_keeping(),
            Outcome::Unknown if made(Mistake::UnknownTakenForNo) => self.appending = None,
            Outcome::Unknown => self.retry_at = Some(now + RETRY_AFTER),
        }
        self.proceed(now)
    }

    /// The log has this end.
    pub fn handle_end(&mut self, now: Time, end: Position) -> Output {
        let before = self.asking.take().unwrap_or_default();
        // A log that is shorter than before was deleted, or a backup was restored.
        if self.is_passed(end) || end.index < before.index {
            return self.end_keeping();
        }
        let (answered, waiting) = self.questions.drain(..).partition(|question| question.asked);
        self.questions = waiting;
        for Question { connection, number, .. } in answered {
            self.out.messages.push((connection, ToGuest::Confirmed { number, end }));
        }
        self.proceed(now)
    }

    /// The log has this position, which a guest has read up to, and nothing behind it that this keeper
    /// could send on: another one may have appended something, or a backup was restored.
    pub fn handle_position(&mut self, at: Position) -> Output {
        if self.is_passed(at) {
            return self.end_keeping();
        }
        let ask_end = self.asking.is_none();
        self.asking.get_or_insert(self.end);
        Output { ask_end, ..Output::default() }
    }

    /// Whether the log has something up to here that this keeper has not appended. What has just been
    /// appended may be there before this keeper is told.
    fn is_passed(&self, at: Position) -> bool {
        at.index >= self.end.index && at != self.end && self.appending.is_none()
    }

    /// Another keeper has appended something. Nothing that this one knows counts any more.
    fn end_keeping(&mut self) -> Output {
        self.guests = SortedMap::new();
        (self.judge, self.appending, self.retry_at) = (None, None, None);
        self.queue.clear();
        self.questions.clear();
        Output { is_over: true, ..Output::default() }
    }

    /// When to call [`Keeper::handle_tick`], if nothing happens before.
    pub fn deadline(&self) -> Option<Time> {
        self.ping_at().into_iter().chain(self.retry_at).chain(self.measure_at()).min()
    }

    /// Time has passed.
    pub fn handle_tick(&mut self, now: Time) -> Output {
        if self.ping_at().is_some_and(|at| now >= at)
            && let Some(Judge { connection, pinged, .. }) = &mut self.judge
        {
            if pinged.is_none() {
                *pinged = Some(now);
                let connection = *connection;
                self.ping(now, connection);
            } else if let Some(guest) = self.guests.get_mut(connection) {
                guest.silent = true;
            }
        }
        if let Some(judge) = self.judge().filter(|_| self.measure_at().is_some_and(|at| now >= at))
        {
            let is_suspect = self.guests.get(&judge).is_some_and(|it| it.speed.is_suspect());
            let rivals = self.rivals().filter(|(_, it)| is_suspect && it.speed.due().is_some());
            let rivals: Vec<_> =
                rivals.map(|(connection, _)| connection).take(MAX_RIVALS).collect();
            rivals.into_iter().chain([judge]).for_each(|connection| self.ping(now, connection));
        }
        self.proceed(now)
    }

    fn ping(&mut self, now: Time, connection: ConnectionId) {
        if let Some(guest) = self.guests.get_mut(&connection).filter(|_| self.measures) {
            guest.speed.pinged(now);
        }
        self.out.messages.push((connection, ToGuest::Ping));
    }

    /// The guests that could judge as well as the judge. Services do not count: their time is their load.
    fn rivals(&self) -> impl Iterator<Item = (ConnectionId, &Guest)> {
        let judge = self.judge().filter(|_| self.measures).and_then(|it| self.guests.get(&it));
        let fit = judge.filter(|it| !it.may_seed).and_then(Guest::fit);
        let all = self.candidates().take_while(move |_| fit.is_some());
        let others = all.filter(move |(id, it)| Some(**id) != self.judge() && it.fit() == fit);
        others.map(|(id, guest)| (*id, guest))
    }

    /// When to measure the judge's round trip. Never if nobody could replace it.
    fn measure_at(&self) -> Option<Time> {
        self.rivals().next()?;
        self.guests.get(&self.judge()?)?.speed.due()
    }

    /// The fastest guest that is clearly faster than a slow judge.
    fn faster(&self) -> Option<ConnectionId> {
        let judge = &self.guests.get(&self.judge()?).filter(|it| it.speed.is_suspect())?.speed;
        let beating = self.rivals().filter_map(|(id, it)| Some((it.speed.beats(judge)?, id)));
        beating.min().map(|(_, connection)| connection)
    }

    /// When the judge is asked for a sign of life, or given up. Never if nobody could replace it
    /// and nobody waits for it.
    fn ping_at(&self) -> Option<Time> {
        let Judge { connection, pinged, is_awaited } = self.judge?;
        let guest = self.guests.get(&connection).filter(|guest| !guest.silent)?;
        if !is_awaited {
            self.best(|other| other != connection)?;
        }
        Some(pinged.map_or(guest.heard + PING_AFTER, |at| at + PING_TIMEOUT))
    }

    /// The end of the log as it will be if everything is appended that was proposed.
    fn proposed_end(&self) -> Position {
        let appending = self.appending.as_ref().map(|(prev, record)| record.end_behind(*prev));
        let end = appending.unwrap_or(self.end);
        Position::new(end.index + self.queue.len() as Index, end.epoch)
    }

    /// The guests that may become the judge if they are fit.
    fn candidates(&self) -> impl Iterator<Item = (&ConnectionId, &Guest)> {
        self.guests.iter().filter(|(_, guest)| guest.may_seed || !self.lacks_first_state)
    }

    /// Who can judge best, of the connections that `is_meant` accepts.
    fn best(&self, is_meant: impl Fn(ConnectionId) -> bool) -> Option<ConnectionId> {
        let fit = self.candidates().filter(|(id, guest)| is_meant(**id) && guest.fit().is_some());
        let order =
            |(id, guest): &(&ConnectionId, &Guest)| (guest.fit(), Reverse((guest.since, **id)));
        fit.max_by_key(order).map(|(id, _)| *id)
    }

    /// Who is to judge instead of the present judge, if somebody is.
    fn successor(&self) -> Option<ConnectionId> {
        let best = self.best(|_| true)?;
        let fit = |connection| self.guests.get(&connection).and_then(Guest::fit);
        let is_needed = |judge| fit(best) > fit(judge);
        self.judge().is_none_or(is_needed).then_some(best)
    }

    /// The log goes on with this record.
    fn apply(&mut self, stored: Stored) {
        self.end = stored.end;
        if let Content::Begin { connection, .. } = stored.record.content {
            // What another epoch's judge had proposed must not become part of this one.
            self.queue.clear();
            // It may have disconnected meanwhile.
            let is_here = self.guests.contains_key(&connection);
            self.judge = is_here.then_some(Judge { connection, pinged: None, is_awaited: false });
        } else {
            self.lacks_first_state = false;
        }
        self.out.records.push(stored);
    }

    /// Begins the next append if there is something to append, looks after questions, and returns all
    /// effects.
    fn proceed(&mut self, now: Time) -> Output {
        self.now = self.now.max(now);
        if self.retry_at.is_some_and(|at| self.now >= at) {
            self.retry_at = None;
            self.out.append = self.appending.clone();
        }
        if self.appending.is_none() {
            self.appending = self.next_record().map(|record| (self.end, record));
            self.out.append = self.appending.clone();
        }
        self.ask_end();
        std::mem::take(&mut self.out)
    }

    /// What to append next: what was proposed, and then the beginning of the next epoch.
    fn next_record(&mut self) -> Option<Record> {
        if !self.queue.is_empty() {
            let mut bytes = 0;
            let is_in = |entry: &&Blob| {
                let is_in = bytes < TARGET_RECORD;
                bytes += entry.len();
                is_in
            };
            let count = self.queue.iter().take_while(is_in).count();
            let entries = self.queue.drain(..count).collect();
            let (id, epoch) = (self.rng.next_u64(), self.end.epoch);
            return Some(Record { id, epoch, content: Content::Entries(entries) });
        }
        let connection = self.successor().or_else(|| {
            let (faster, judge) = (self.faster()?, self.judge()?);
            self.guests.get_mut(&judge)?.speed.was_slow = true;
            Some(faster)
        })?;
        self.appoint(connection)
    }

    /// The record that makes this guest the judge.
    fn appoint(&mut self, connection: ConnectionId) -> Option<Record> {
        let judge = self.guests.get(&connection)?.id;
        let epoch = self.end.epoch.max(self.last_epoch) + self.rng.random_range(1..=MAX_STEP);
        let content = Content::Begin { judge, connection };
        Some(Record { id: self.rng.next_u64(), epoch, content })
    }

    /// Asks the log for its end, if there are questions before which everything is durable that their
    /// guests had proposed.
    fn ask_end(&mut self) {
        // In a new room, a reader learns from the answer whether anybody judges.
        if self.asking.is_some() || self.appending.is_some() && self.end.index == 0 {
            return;
        }
        let end = self.end;
        // In another epoch the rest of what was proposed has been dropped.
        let is_due = |it: &Question| it.behind.index <= end.index || it.behind.epoch < end.epoch;
        let may_read = |it: &Question| {
            !self.lacks_first_state || self.guests.get(&it.connection).is_some_and(|it| it.may_seed)
        };
        for question in self.questions.iter_mut().filter(|it| is_due(it) && may_read(it)) {
            question.asked = true;
            self.asking = Some(end);
        }
        self.out.ask_end = self.asking.is_some();
    }
}
