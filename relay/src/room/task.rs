//! The task of a room: it runs the [`Service`] with real sockets, storage and timers.

use std::collections::HashMap;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use conflux::flow::{Frame, Side};
use conflux::room::service::{
    Config, Effect, Input, Life, RelayId, Replay, Request, Response, Service, SocketId, StopReason,
    ToRoom,
};
use conflux::room::{Outcome, Position, Record};
use conflux_relay::log::{Append, Error, Overview};
use tokio::sync::{mpsc, oneshot, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until};

use super::dispatcher::RoomDemand;
use super::events::Event;
use super::logs::Opened;
use super::occupancy::Occupancy;
use super::saved::saved;
use super::storage::RoomLog;
use crate::bus::Content;
use crate::metrics::Metrics;
use crate::options::Limits;
use crate::queue::{CloseReason, Outbox};
use crate::random;
use crate::socket::{on_wake, stopped};

/// How often an open room is marked as used, so that it does not expire.
const TOUCH_EVERY: Duration = Duration::from_secs(12 * 60 * 60);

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

/// The outcome of an append, and how many bytes it added to the room.
type Appended = Result<(Outcome, u64), Error>;

/// A room that is in use.
pub(super) struct Room {
    service: Service,
    log: RoomLog,
    logs: Arc<Opened>,
    events: mpsc::UnboundedSender<Event>,
    metrics: Arc<Metrics>,
    /// Each socket's queue, and its replay task, which is aborted on drop.
    sockets: HashMap<SocketId, (Outbox, JoinSet<()>)>,
    /// The pending append. Its result takes priority over queued events.
    appending: Option<oneshot::Receiver<Appended>>,
    occupancy: Occupancy,
    /// The room's size on disk, in bytes.
    size: u64,
    /// Judges keep a room within `--max-room`. If one does not, the room stops at this size. It always
    /// leaves space, because opening and shrinking a room append to its log too.
    max_size: u64,
    /// What the room's earlier logs had left when it was opened.
    life: Life,
    /// This relay owns the room, and servers judge it on demand.
    may_rest: bool,
    /// A guest other than a service has marked the room as used.
    is_touched: bool,
    end: Option<End>,
    started: Instant,
    touch_at: Instant,
    /// When to close the room, while it has no guests.
    close_at: Option<Instant>,
}

impl Room {
    /// Opens a room, or a branch of it if it has another `owner`. `events` leads to this task.
    pub(super) async fn open(
        room: Arc<str>,
        owner: Option<RelayId>,
        logs: Arc<Opened>,
        events: mpsc::UnboundedSender<Event>,
        limits: Limits,
        metrics: Arc<Metrics>,
        occupancy: Occupancy,
    ) -> Result<Self, Error> {
        let log = RoomLog { log: logs.log.clone(), room };
        let config = Config {
            replaces_slow_judge: true,
            max_guests: limits.max_guests,
            max_ahead: limits.max_ahead,
            max_version: limits.max_version.unwrap_or(u32::MAX),
            // A guest receives all recent records at once.
            recent_bytes: Config::default().recent_bytes.min(limits.max_queue / 4),
            on_demand: limits.on_demand,
            is_seeded: limits.is_seeded,
            ..Config::default()
        };
        let own = move |it: &RoomLog| {
            let Overview { life, size, end, newest } = it.log.overview(&it.room)?;
            let config = Config { life, ..config };
            let service = Service::owning(&it.room, config, end, newest.map(|it| it.at), random());
            Ok((size, life, service))
        };
        let (size, life, service) = match owner {
            Some(owner) => {
                let life = log.call(|it| it.log.status(&it.room)).await?.life;
                (0, life, Service::branch_of(&log.room, Config { life, ..config }, owner, random()))
            }
            None => log.call(own).await?,
        };
        let now = Instant::now();
        Ok(Self {
            service,
            log,
            logs,
            events,
            metrics,
            sockets: HashMap::new(),
            appending: None,
            occupancy,
            size,
            max_size: size.max(limits.max_room).saturating_add(limits.max_room),
            life,
            may_rest: limits.on_demand && owner.is_none(),
            is_touched: false,
            end: None,
            started: now,
            touch_at: now + TOUCH_EVERY,
            close_at: None,
        })
    }

    /// Handles events until there is a reason to end.
    pub(super) async fn run(
        &mut self,
        events: &mut mpsc::UnboundedReceiver<Event>,
        stopping: &mut watch::Receiver<bool>,
        demand: &mut RoomDemand<'_>,
    ) -> End {
        let is_stopping = stopping.clone();
        let mut stopped = pin!(on_wake(stopped(stopping)));
        // One that fires too early does no harm, and most events only put the deadline off.
        let mut timer = pin!(sleep_until(self.touch_at));
        loop {
            demand.set(self.service.demand());
            if let Some(end) = self.take_end() {
                return end;
            }
            let deadline =
                self.service.deadline().map(|at| self.started + Duration::from_millis(at));
            let wake_at =
                deadline.into_iter().chain(self.close_at).fold(self.touch_at, Instant::min);
            if wake_at < timer.deadline() || timer.is_elapsed() {
                timer.as_mut().reset(wake_at);
            }
            tokio::select! {
                biased;
                () = &mut stopped => {
                    self.finish().await;
                    return End::Stopping;
                }
                result = appended(&mut self.appending) => self.handle_appended(result),
                () = &mut timer => self.handle_time(),
                // When the relay shuts down, all guests leave. Nobody needs another judge then.
                Some(event) = events.recv() => if !*is_stopping.borrow() {
                    self.handle_event(event).await;
                },
            }
        }
    }

    /// Updates the occupancy, and returns the reason to end if there is one.
    fn take_end(&mut self) -> Option<End> {
        if self.size > self.max_size {
            let room = self.log.room.to_string();
            return Some(End::Failed(Error::TooLarge { room, max: self.max_size }));
        }
        if let Some(is_for_requests) = self.service.is_for_requests() {
            self.occupancy.set(is_for_requests);
            self.close_at = None;
        } else {
            self.close_at.get_or_insert(Instant::now() + self.occupancy.linger());
        }
        let quiet = self.close_at.take_if(|at| *at <= Instant::now()).map(|_| End::Quiet);
        self.end.take().or(quiet)
    }

    /// Appends what the judge has already proposed, before the relay exits.
    async fn finish(&mut self) {
        while self.appending.is_some() {
            let result = appended(&mut self.appending).await;
            self.handle_appended(result);
        }
    }

    fn handle_appended(&mut self, result: Appended) {
        match result {
            Ok((outcome, bytes)) => {
                self.size += bytes;
                self.handle(Input::Log(Response::Appended(outcome)));
            }
            Err(error) => self.end = Some(End::Failed(error)),
        }
    }

    fn handle_time(&mut self) {
        self.handle(Input::Tick);
        if self.touch_at <= Instant::now() {
            self.touch_at = Instant::now() + TOUCH_EVERY;
            tokio::spawn(self.query(|log| log.touch().map(Event::Size)));
        }
    }

    /// Whether the room may have been created again. A guest that is refused stops for good, so a
    /// refusal must not rely on the polling for changes.
    async fn is_deletion_outdated(&self) -> bool {
        let is_deleted = |it: &RoomLog| Ok(it.log.status(&it.room)?.life.is_deleted);
        self.life.is_deleted && !self.log.call(is_deleted).await.unwrap_or(false)
    }

    /// Lets an empty room rest, if it can, before its first guest arrives.
    async fn prepare_rest(&mut self) {
        if !self.may_rest || self.service.is_for_requests().is_some() {
            return;
        }
        // After an error, the room gets a judge, which reports it.
        if let Ok(Some(saved)) = self.log.call(|it| saved(&*it.log, &it.room)).await {
            self.handle(Input::Saved(saved));
        }
    }

    async fn handle_event(&mut self, event: Event) {
        match event {
            Event::Arrived(_, outbox) if self.is_deletion_outdated().await => {
                outbox.queue().close(CloseReason::Reopened);
                self.end = Some(End::Over);
            }
            Event::Arrived(visitor, outbox) => {
                // A service that only saves a room's state must not postpone its expiry.
                if !visitor.is_service() && !std::mem::replace(&mut self.is_touched, true) {
                    self.end =
                        self.log.call(|it| it.log.touch(&it.room)).await.err().map(End::Failed);
                }
                self.prepare_rest().await;
                let order = outbox.serial;
                self.sockets.insert(visitor.connection, (outbox, JoinSet::new()));
                self.handle(Input::Connected(*visitor, order));
            }
            Event::Input(input, _permit) => {
                if let Input::Disconnected(socket) = *input {
                    self.sockets.remove(&socket);
                } else if let Input::FromBranch(_, ToRoom::Arrived(_)) = *input {
                    self.prepare_rest().await;
                } else if let Input::Log(Response::SnapshotStored(Some(_), _)) = *input {
                    tokio::spawn(self.query(|it| it.log.size(&it.room).map(Event::Size)));
                }
                self.handle(*input);
            }
            Event::Changed => self.end = Some(End::Over),
            Event::Life(life) if life.offset > self.life.offset => self.end = Some(End::Over),
            Event::Life(_) => {}
            Event::Size(size) => self.size = size,
            Event::Failed(error) => self.end = Some(End::Failed(error)),
        }
    }

    /// Passes an input to the service and runs its effects.
    pub(super) fn handle(&mut self, input: Input) {
        for effect in self.service.handle(self.started.elapsed().as_millis() as u64, input) {
            let room = || self.log.room.to_string();
            match effect {
                Effect::Send(to, frame) => {
                    let frame = Frame::new(frame, Side::Relay);
                    let sockets = to.iter().filter_map(|socket| self.sockets.get(socket));
                    sockets.for_each(|(outbox, _)| outbox.send(frame.clone()));
                }
                Effect::Close(socket, reason) => {
                    let Some((outbox, _)) = self.sockets.get(&socket) else { continue };
                    outbox.queue().close(reason);
                }
                Effect::Replay(socket, replay) => self.replay(socket, replay),
                Effect::Log(Request::Append(prev, record)) => self.append(prev, record),
                Effect::Log(request) => {
                    tokio::spawn(self.query(|log| Ok(Input::Log(log.execute(request)?).into())));
                }
                Effect::ToBranch(relay, it) => self.logs.send(relay, Content::ToBranch(room(), it)),
                Effect::ToOwner(relay, it) => self.logs.send(relay, Content::ToRoom(room(), it)),
                Effect::Stop(StopReason::Superseded) => self.end = Some(End::Over),
                Effect::Stop(StopReason::Damaged) => {
                    let what = "its first entries are missing".into();
                    self.end = Some(End::Failed(Error::Damaged { room: room(), what }));
                }
            }
        }
    }

    fn replay(&mut self, socket: SocketId, replay: Replay) {
        let step = self.query(|log| Ok(Input::Replayed(replay.steps(log)?).into()));
        let Some((outbox, task)) = self.sockets.get_mut(&socket) else { return };
        let outbox = outbox.clone();
        *task = JoinSet::new();
        task.spawn(async move {
            outbox.drained().await;
            step.await;
        });
    }

    /// Appends through the appender, which lets many rooms share one transaction.
    fn append(&mut self, prev: Position, record: Record) {
        let (done, result) = oneshot::channel();
        let added = (record.indexes(), record.bytes() as u64);
        let append = Append { room: self.log.room.to_string(), prev, record };
        let (started, metrics) = (Instant::now(), self.metrics.clone());
        self.logs.appender.submit(append, move |result| {
            let (entries, bytes) =
                if let Ok(Outcome::Appended(_)) = result { added } else { (0, 0) };
            metrics.appended(started.elapsed());
            metrics.entries.inc_by(entries);
            // Fails if the room has stopped.
            let _ = done.send(result.map(|outcome| (outcome, bytes)));
        });
        self.appending = Some(result);
    }

    /// A future that calls the log and queues the resulting event.
    fn query<F>(&self, call: F) -> impl Future<Output = ()> + use<F>
    where
        F: FnOnce(&RoomLog) -> Result<Event, Error> + Send + 'static,
    {
        let (log, events) = (self.log.clone(), self.events.clone());
        // Sending fails if the room has stopped.
        async move { drop(events.send(log.call(call).await.unwrap_or_else(Event::Failed))) }
    }
}

/// Waits for the pending append, for ever if there is none.
async fn appended(appending: &mut Option<oneshot::Receiver<Appended>>) -> Appended {
    let Some(result) = appending else { return std::future::pending().await };
    let result = result.await;
    *appending = None;
    let what = "the writer thread has stopped".to_string();
    result.unwrap_or_else(|_| Err(Error::Failed { room: String::new(), what }))
}
