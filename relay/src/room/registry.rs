//! Which rooms are in use.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};

use conflux::room::service::{Input, RelayId, ToBranch, ToRoom, Visitor};
use conflux_relay::log::{Error, Log};
use conflux_relay::repeats;
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::task::spawn_blocking;

use super::dispatcher::{Dispatcher, RoomDemand};
use super::events::Event;
use super::logs::{Logs, Opened};
use super::occupancy::Occupancy;
use super::task::{End, Room};
use crate::bus::Content;
use crate::metrics::Metrics;
use crate::options::Limits;
use crate::queue::{CloseReason, Outbox, lock};
use crate::random;
use crate::socket::on_wake;

/// A way to a room's task.
#[derive(Clone)]
pub(crate) struct Entrance {
    pub(crate) events: mpsc::UnboundedSender<Event>,
    /// A permit for each byte that may wait for the room's task.
    pub(crate) memory: Arc<Semaphore>,
    occupancy: Occupancy,
}

/// The rooms that are in use.
pub(crate) struct Registry {
    rooms: Mutex<HashMap<Arc<str>, Entrance>>,
    pub(crate) logs: Logs,
    pub(crate) dispatcher: Mutex<Dispatcher>,
    limits: Limits,
    metrics: Arc<Metrics>,
    stopping: watch::Receiver<bool>,
}

impl Registry {
    /// No rooms yet.
    pub(crate) fn new(
        logs: Logs,
        limits: Limits,
        metrics: Arc<Metrics>,
        stopping: watch::Receiver<bool>,
    ) -> Arc<Self> {
        let dispatcher = Mutex::new(Dispatcher::new(logs.bus.clone()));
        Arc::new(Self { rooms: Mutex::default(), logs, dispatcher, limits, metrics, stopping })
    }

    /// How many rooms are in use.
    pub(crate) fn count(&self) -> usize {
        lock(&self.rooms).len()
    }

    /// Whether a room is in use.
    pub(crate) fn has(&self, room: &str) -> bool {
        lock(&self.rooms).contains_key(room)
    }

    /// Whether a room is in use at this relay, or at another one that the bus reaches.
    pub(crate) async fn is_open(&self, room: &str) -> bool {
        self.has(room) || self.logs.is_kept_by_peer(room).await
    }

    /// The logs, if they are open.
    pub(crate) fn log(&self) -> Option<Arc<dyn Log>> {
        self.logs.opened().map(|opened| opened.log.clone())
    }

    /// Takes a guest to a room, which is opened if it is not in use.
    pub(crate) fn enter(
        self: &Arc<Self>,
        room: &str,
        who: Visitor,
        outbox: Outbox,
    ) -> Result<Entrance, CloseReason> {
        let mut rooms = lock(&self.rooms);
        let entrance = self.open(&mut rooms, room, &who)?;
        // This is done under the lock, so that no room ends while a guest is on its way.
        let _ = entrance.events.send(Event::Arrived(who.into(), outbox));
        Ok(entrance)
    }

    /// The way to a room, which is opened if it is not in use.
    fn open(
        self: &Arc<Self>,
        rooms: &mut HashMap<Arc<str>, Entrance>,
        room: &str,
        who: &Visitor,
    ) -> Result<Entrance, CloseReason> {
        let open = rooms.get(room).filter(|entrance| !entrance.events.is_closed());
        let is_alike = |it: &&Entrance| it.occupancy.is_for_requests() == who.is_for_requests();
        let needs_place = open.is_none_or(|it| !is_alike(&it) && !who.is_for_requests());
        let max = self.limits.max_rooms;
        if needs_place && rooms.len() >= max && rooms.values().filter(is_alike).count() >= max {
            return Err(CloseReason::Full(format!("{max} rooms are in use: see --max-rooms")));
        }
        if let Some(open) = open {
            return Ok(open.clone());
        }
        let name: Arc<str> = room.into();
        let (events, arriving) = mpsc::unbounded_channel();
        let memory = Arc::new(Semaphore::new(self.limits.max_queue.min(Semaphore::MAX_PERMITS)));
        let entrance = Entrance { events, memory, occupancy: Occupancy::new(who) };
        rooms.insert(name.clone(), entrance.clone());
        tokio::spawn(self.clone().serve(name, entrance.clone(), arriving));
        Ok(entrance)
    }

    /// Hands a room what another relay says. Returns `false` if a guest there waits for a room that is not
    /// in use any more.
    pub(crate) fn deliver(self: &Arc<Self>, room: &str, event: Input) -> bool {
        let mut rooms = lock(&self.rooms);
        let entrance = match (rooms.get(room), &event) {
            (Some(entrance), _) if !entrance.events.is_closed() => Some(entrance.clone()),
            (_, Input::FromBranch(_, ToRoom::Arrived(who))) => {
                self.open(&mut rooms, room, who).ok()
            }
            _ => None,
        };
        let waits = !matches!(
            event,
            Input::FromOwner(..) | Input::FromBranch(_, ToRoom::Left(_) | ToRoom::Revoked(_))
        );
        entrance.is_some_and(|entrance| entrance.events.send(event.into()).is_ok()) || !waits
    }

    /// Calls the logs, which are opened if need be, on a thread that may block.
    pub(crate) async fn with_log<T: Send + 'static>(
        &self,
        call: impl FnOnce(&dyn Log) -> Result<T, Error> + Send + 'static,
    ) -> Result<T, String> {
        let log = self.logs.open().await?.log.clone();
        let called = spawn_blocking(move || call(&*log)).await.map_err(|why| why.to_string())?;
        called.map_err(|why| why.to_string())
    }

    /// Makes the guests of a room reconnect, so that it is read from its log again.
    pub(super) fn reopen(&self, room: &str) {
        if let Some(entrance) = lock(&self.rooms).get(room) {
            let _ = entrance.events.send(Event::Changed);
        }
    }

    /// What another relay has said last may be lost, or it has ended.
    pub(crate) fn lose(&self, relay: RelayId) {
        for entrance in lock(&self.rooms).values() {
            let _ = entrance.events.send(Input::RelayLost(relay).into());
        }
    }

    /// Runs a room's task until the room is not needed any more, or has failed.
    async fn serve(
        self: Arc<Self>,
        name: Arc<str>,
        entrance: Entrance,
        mut arriving: mpsc::UnboundedReceiver<Event>,
    ) {
        tracing::debug!(room = &*name, "opened");
        let why = match self.run(&name, entrance, &mut arriving).await {
            Ok(()) if *self.stopping.borrow() => CloseReason::GoingAway,
            Ok(()) => CloseReason::Reopened,
            Err(why) => {
                if repeats::is_new(&why) {
                    tracing::error!(room = &*name, "stopped: {why}");
                }
                self.metrics.failures.inc();
                CloseReason::Stopped(why)
            }
        };
        let mut rooms = lock(&self.rooms);
        arriving.close();
        // Somebody may have opened the room again already.
        if rooms.get(&name).is_some_and(|entrance| entrance.events.is_closed()) {
            rooms.remove(&name);
        }
        while let Ok(event) = arriving.try_recv() {
            match event {
                Event::Arrived(_, outbox) => outbox.queue().close(why.clone()),
                Event::Input(input, _) => {
                    if let Input::FromBranch(relay, ToRoom::Arrived(_)) = *input
                        && let Some(logs) = self.logs.opened()
                    {
                        let close = ToBranch::CloseAll(why.clone());
                        logs.send(relay, Content::ToBranch(name.to_string(), close));
                    }
                }
                _ => {}
            }
        }
    }

    async fn run(
        &self,
        name: &Arc<str>,
        entrance: Entrance,
        arriving: &mut mpsc::UnboundedReceiver<Event>,
    ) -> Result<(), String> {
        let logs = self.logs.open().await?;
        let claim = random();
        let ended = self.run_claimed(name, &logs, claim, entrance, arriving).await;
        // This does nothing if another relay keeps the room.
        logs.release(name, claim).await;
        ended
    }

    async fn run_claimed(
        &self,
        name: &Arc<str>,
        logs: &Arc<Opened>,
        claim: u64,
        Entrance { events, occupancy, .. }: Entrance,
        arriving: &mut mpsc::UnboundedReceiver<Event>,
    ) -> Result<(), String> {
        let (mut stopping, mut given_up) = (self.stopping.clone(), logs.given_up());
        let owner = logs.keeper(name, claim).await?;
        let is_seeded = lock(&self.dispatcher).is_seeded(name);
        let (limits, metrics) = (Limits { is_seeded, ..self.limits }, self.metrics.clone());
        let room =
            Room::open(name.clone(), owner, logs.clone(), events, limits, metrics, occupancy);
        let mut room = room.await.map_err(|error| advice(name, &error))?;
        let mut demand = RoomDemand::new(&self.dispatcher, name);
        loop {
            let end = tokio::select! {
                end = room.run(arriving, &mut stopping, &mut demand) => end,
                () = on_wake(changed(&mut given_up)), if owner.is_none() => {
                    match logs.keeper(name, claim).await {
                        Ok(None) => continue,
                        _ => End::Over,
                    }
                }
            };
            let reason = match end {
                End::Quiet if self.close_if_quiet(arriving) => return Ok(()),
                End::Quiet => continue,
                End::Stopping => CloseReason::GoingAway,
                End::Over => CloseReason::Reopened,
                End::Failed(error) => CloseReason::Stopped(advice(name, &error)),
            };
            room.handle(Input::Close(reason.clone()));
            return if let CloseReason::Stopped(why) = reason { Err(why) } else { Ok(()) };
        }
    }

    /// Whether nobody is on the way to a room. Then nobody can come any more.
    fn close_if_quiet(&self, arriving: &mut mpsc::UnboundedReceiver<Event>) -> bool {
        let _rooms = lock(&self.rooms);
        let is_quiet = arriving.is_empty();
        if is_quiet {
            arriving.close();
        }
        is_quiet
    }
}

/// Returns when this changes; never if it cannot.
async fn changed(value: &mut Option<watch::Receiver<()>>) {
    if let Some(value) = value
        && value.changed().await.is_ok()
    {
        return;
    }
    std::future::pending().await
}

/// What to do about an error of a room's log. The room's name can be long, so it comes last.
fn advice(room: &str, error: &Error) -> String {
    if repeats::is_new(&error.to_string()) {
        tracing::error!("{error}");
    }
    match error {
        Error::Full { .. } => {
            format!("free up space on the relay's disk: it is full for room {room}")
        }
        Error::TooLarge { max, .. } => {
            format!("over {max} bytes: a server or page ignores --max-room in room {room}")
        }
        Error::Damaged { .. } => {
            format!("restore a backup of the relay's data: it is damaged for room {room}")
        }
        Error::Unavailable { .. } => {
            format!("the relay's storage is temporarily unavailable for room {room}")
        }
        Error::Failed { .. } => {
            format!("check the relay's log and restart it: its storage failed for room {room}")
        }
    }
}
