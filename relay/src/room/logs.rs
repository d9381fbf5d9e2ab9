//! The logs of all rooms. Those in a file are opened when the relay starts, or when the first room is
//! used, if there is no file yet.

use std::convert::Infallible;
use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use conflux::room::service::RelayId;
use conflux_relay::log::{
    Appender, Database, DatabaseLog, Error, History, Inventory, Log, MemoryLog, PostgresLog,
    Retention, SqliteLog,
};
use tokio::runtime::Handle;
use tokio::sync::{OnceCell, watch};
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use crate::bus::{Bus, Content};
use crate::folder::{FILE, check_writable, has_logs, lock, mark_current, mark_stale, open_logs};
use crate::health::Health;

/// How often a relay says that it lives.
const LIVE_EVERY: Duration = Duration::from_secs(1);
/// How long a working storage takes at most to answer.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);
/// How long the metrics wait for the storage. They matter most while it is down.
const METRIC_TIMEOUT: Duration = Duration::from_secs(1);

/// Where logs are.
#[derive(Clone)]
pub(crate) enum Storage {
    Memory,
    /// A folder, and how long to wait while another relay uses it.
    Folder(PathBuf, Duration),
    /// A database at this address, which several relays can use.
    Database {
        address: String,
        connections: usize,
        /// The data folder, which may have rooms from before the database.
        folder: PathBuf,
        /// Where a repair exports the second history of a room.
        exports: PathBuf,
    },
}

/// What a relay keeps besides the logs.
#[derive(Clone, Copy)]
pub(crate) struct Extras {
    pub(crate) history: Option<Retention>,
    pub(crate) has_files: bool,
}

/// What relays with one database need besides it.
#[derive(Clone)]
struct Sharing {
    id: RelayId,
    database: Arc<PostgresLog>,
    /// `None` if this relay is alone.
    bus: Option<Bus>,
    /// Changes when others may have taken this relay for dead.
    given_up: watch::Receiver<()>,
}

/// The logs of all rooms, and the thread that appends to them.
pub(crate) struct Opened {
    // These come in the order in which they are dropped: that waits for the last appends, and then lets
    // another relay in.
    pub(crate) appender: Appender,
    pub(crate) log: Arc<dyn Log>,
    /// With `--history`.
    pub(crate) history: Option<Arc<dyn History>>,
    /// With `--files`.
    pub(crate) files: Option<Arc<dyn Inventory>>,
    /// The last [change](super::changes) before the logs were opened. No open room predates it.
    pub(super) last_change: Option<(String, u64)>,
    _lock: Option<File>,
    sharing: Option<Sharing>,
}

impl Opened {
    fn new(log: Arc<dyn Log>) -> Self {
        let appender = Appender::new(log.clone());
        // If this fails, old changes are handled again, which only makes some guests reconnect.
        let last_change = log.changes(0).unwrap_or_default().pop();
        Self { appender, log, history: None, files: None, last_change, _lock: None, sharing: None }
    }

    fn with_extras<D: Database + 'static>(
        log: &Arc<DatabaseLog<D>>,
        extras: Extras,
    ) -> Result<Self, String> {
        if extras.has_files {
            log.enable_files().map_err(|why| format!("cannot store files (--files): {why}"))?;
        }
        let history = extras.history.map(|_| log.clone() as _);
        let files = extras.has_files.then(|| log.clone() as _);
        Ok(Self { history, files, ..Self::new(log.clone()) })
    }

    fn in_folder(folder: &Path, lock: Option<File>, extras: Extras) -> Result<Self, String> {
        let log = Arc::new(open_logs(folder, SqliteLog::open)?.with_history(extras.history)?);
        let opened = Self::with_extras(&log, extras)?;
        mark_current(folder);
        tracing::info!("the rooms are in {}", folder.join(FILE).display());
        Ok(Self { _lock: lock, ..opened })
    }

    fn in_database(
        log: PostgresLog,
        extras: Extras,
        id: RelayId,
        bus: Option<Bus>,
        health: Arc<Health>,
    ) -> Result<Self, String> {
        let (runtime, log) = (Handle::current(), Arc::new(log.with_history(extras.history)?));
        let opened = Self::with_extras(&log, extras)?;
        log.live(id)?;
        tracing::info!("the rooms are in the database");
        let (sender, given_up) = watch::channel(());
        let sharing = Sharing { id, database: log, bus, given_up };
        runtime.spawn(live(sharing.clone(), sender, health));
        Ok(Self { sharing: Some(sharing), ..opened })
    }

    /// The relay that keeps this room, if it is not this one. `claim`: see [`Opened::release`].
    pub(crate) async fn keeper(&self, room: &str, claim: u64) -> Result<Option<RelayId>, String> {
        let Some(keeper) = self.claim(room, claim).await? else { return Ok(None) };
        let bus = self.sharing.as_ref().and_then(|sharing| sharing.bus.as_ref());
        let why = "another relay hosts this room: start all relays with the same --bus";
        bus.map(|_| Some(keeper)).ok_or(why.into())
    }

    /// Takes the lease on a name. Returns the relay that holds it, if that is another one.
    pub(crate) async fn claim(&self, name: &str, claim: u64) -> Result<Option<RelayId>, String> {
        let Some(Sharing { id, database, .. }) = self.sharing.clone() else { return Ok(None) };
        let name = name.to_string();
        let claimed = spawn_blocking(move || database.claim(&name, id, claim)).await;
        let holder = claimed.map_err(|why| why.to_string())??;
        Ok((holder != id).then_some(holder))
    }

    /// This relay does not keep the room any more, which it has claimed with this number.
    pub(crate) async fn release(&self, room: &str, claim: u64) {
        let Some(Sharing { database, .. }) = self.sharing.clone() else { return };
        let room = room.to_string();
        // If this fails, others wait until this relay has ended, or send their guests to it.
        let _ = spawn_blocking(move || database.release(&room, claim)).await;
    }

    /// Changes when other relays may have taken this one for dead, and its rooms over. Nobody can if it is
    /// `None`.
    pub(crate) fn given_up(&self) -> Option<watch::Receiver<()>> {
        let mut given_up = self.sharing.as_ref()?.given_up.clone();
        given_up.mark_unchanged();
        Some(given_up)
    }

    /// Sends a message to another relay.
    pub(crate) fn send(&self, relay: RelayId, content: Content) {
        if let Some(bus) = self.sharing.as_ref().and_then(|sharing| sharing.bus.as_ref()) {
            bus.send(relay, content);
        }
    }
}

/// Says again and again that this relay lives.
async fn live(sharing: Sharing, given_up: watch::Sender<()>, health: Arc<Health>) {
    loop {
        sleep(LIVE_EVERY).await;
        let Sharing { id, database, bus, .. } = sharing.clone();
        let (given_up, reports) = (given_up.clone(), health.clone());
        let mut beat = spawn_blocking(move || {
            if !database.live(id)? {
                given_up.send_replace(());
            }
            if bus.is_some() {
                reports.bus_reached_by_any(database.report_bus(id, reports.has_bus())?);
            }
            Ok(())
        });
        let Ok(result) = timeout(CHECK_TIMEOUT, &mut beat).await else {
            health.report_storage(Err("the database is not responding".into()));
            drop(beat.await);
            continue;
        };
        let result = result.unwrap_or_else(|why| Err(why.to_string()));
        health.report_storage(result.map_err(|why| format!("cannot write to the database: {why}")));
    }
}

/// Where the logs are.
pub(crate) struct Logs {
    storage: Storage,
    extras: Extras,
    /// This relay's number, and its end of the bus, if there is one.
    id: RelayId,
    pub(crate) bus: Option<Bus>,
    opened: OnceCell<Arc<Opened>>,
    pub(crate) health: Arc<Health>,
}

impl Logs {
    /// Logs that are not open yet.
    pub(crate) fn new(
        storage: Storage,
        extras: Extras,
        id: RelayId,
        bus: Option<Bus>,
        health: Arc<Health>,
    ) -> Self {
        Self { storage, extras, id, bus, health, opened: OnceCell::new() }
    }

    /// Opens the logs, unless they are open. The error says what to do.
    pub(crate) async fn open(&self) -> Result<Arc<Opened>, String> {
        let open = async || {
            let (storage, id, bus) = (self.storage.clone(), self.id, self.bus.clone());
            let (health, extras) = (self.health.clone(), self.extras);
            // Not on a blocking thread, which would keep the relay from exiting.
            let lock = match &storage {
                Storage::Folder(folder, wait) => Some(lock(folder, *wait).await?),
                _ => None,
            };
            let opened = spawn_blocking(move || match storage {
                Storage::Memory => Ok(Opened::new(Arc::new(MemoryLog::default()))),
                Storage::Folder(folder, _) => Opened::in_folder(&folder, lock, extras),
                Storage::Database { address, connections, folder, exports } => {
                    let log = PostgresLog::connect_with(&address, connections);
                    let log = log.and_then(|log| log.migrate(&exports).map(|()| log));
                    let name = |why| format!("cannot use the database (CONFLUX_DATABASE): {why}");
                    Opened::in_database(log.map_err(name)?, extras, id, bus, health)
                        .inspect(|_| mark_stale(&folder))
                }
            });
            match opened.await {
                // The relay is exiting, and is about to print why. An answer would hide that reason.
                Err(error) if error.is_cancelled() => std::future::pending().await,
                opened => opened.map_err(|error| error.to_string())?.map(Arc::new),
            }
        };
        self.opened.get_or_try_init(open).await.cloned()
    }

    /// Whether other relays can use the same logs.
    pub(crate) fn are_shared(&self) -> bool {
        matches!(self.storage, Storage::Database { .. })
    }

    /// The other running relays on the bus, if the database answers.
    pub(crate) async fn peers(&self) -> Option<Vec<RelayId>> {
        self.bus.as_ref()?;
        let Sharing { id, database, .. } = self.open().await.ok()?.sharing.clone()?;
        spawn_blocking(move || database.peers(id)).await.ok()?.ok()
    }

    /// Whether another running relay on the bus keeps this room. This takes no lease.
    pub(crate) async fn is_kept_by_peer(&self, room: &str) -> bool {
        let sharing = self.opened().and_then(|it| it.sharing.clone());
        let Some(Sharing { id, database, bus: Some(_), .. }) = sharing else { return false };
        let room = room.to_string();
        let keeper = spawn_blocking(move || database.keeper(&room)).await;
        matches!(keeper, Ok(Ok(Some(keeper))) if keeper != id)
    }

    /// The logs, if they are open.
    pub(crate) fn opened(&self) -> Option<&Arc<Opened>> {
        self.opened.get()
    }

    /// The size of all rooms' files, if the relay stores files and its storage answers.
    pub(crate) async fn file_bytes(&self) -> Option<u64> {
        let files = self.opened()?.files.clone().filter(|_| self.health.has_storage())?;
        timeout(METRIC_TIMEOUT, spawn_blocking(move || files.file_bytes())).await.ok()?.ok()?.ok()
    }

    /// Opens the logs if there are any. The error says what to do.
    pub(crate) async fn open_existing(&self) -> Result<(), String> {
        match &self.storage {
            Storage::Folder(folder, _) if !has_logs(folder)? => Ok(()),
            _ => self.open().await.map(drop),
        }
    }

    /// Opens existing logs, and then keeps checking the data folder. Returns only if the logs cannot
    /// be opened at startup.
    pub(crate) async fn monitor(&self) -> Result<Infallible, String> {
        self.open_existing().await?;
        self.check_folder().await;
        loop {
            sleep(LIVE_EVERY).await;
            // Probing an unused folder creates a file, which would keep waking file watchers.
            if !self.is_unused_folder() || !self.health.has_storage() {
                self.check_folder().await;
            }
        }
    }

    fn is_unused_folder(&self) -> bool {
        !self.opened.initialized()
            && matches!(&self.storage, Storage::Folder(folder, _) if has_logs(folder) == Ok(false))
    }

    /// Reports whether the data folder can be written. For a database, [`live`] does that.
    async fn check_folder(&self) {
        let Storage::Folder(folder, _) = self.storage.clone() else { return };
        let check = async {
            // `room import` may have created the database by now.
            self.open_existing().await?;
            let opened = self.opened().cloned();
            let checked = spawn_blocking(move || match opened {
                None => check_writable(&folder),
                Some(opened) => {
                    let name = |why| format!("cannot write to {}: {why}", folder.display());
                    opened.log.check_writable().map_err(name)
                }
            });
            checked.await.map_err(|why| why.to_string())?
        };
        self.health.report_storage(check.await);
    }

    /// Why a load balancer should send nobody to this relay, if there is a reason.
    pub(crate) async fn check_ready(&self) -> Result<(), String> {
        if self.is_unused_folder() {
            self.check_folder().await;
        } else if !self.opened.initialized() && self.health.has_storage() {
            return Err("the rooms are being opened".into());
        }
        self.health.readiness()
    }

    /// Whether the logs can be read, if they are open. An error says what to do.
    pub(crate) async fn check(&self) -> Result<(), String> {
        let Some(opened) = self.opened.get().cloned() else { return Ok(()) };
        // No room has this name.
        let read = spawn_blocking(move || opened.log.end(""));
        let Ok(read) = timeout(CHECK_TIMEOUT, read).await else {
            return Err("check the relay's disk: it is not responding".into());
        };
        let read = read.map_err(|why| why.to_string())?;
        read.map(drop).map_err(|why| match why {
            Error::Unavailable { what, .. } => format!("the storage is unavailable: {what}"),
            why => format!("restart the relay: {why}"),
        })
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    #[test]
    fn a_relay_that_is_exiting_does_not_report_that_as_a_storage_error() {
        let runtime = tokio::runtime::Runtime::new().expect("a runtime");
        let handle = runtime.handle().clone();
        drop(runtime);
        let _entered = handle.enter();

        let extras = Extras { history: None, has_files: false };
        let health = Arc::new(Health::new(Arc::default(), false));
        let logs = Logs::new(Storage::Memory, extras, 1, None, health);
        assert_eq!(logs.open_existing().now_or_never(), None);
    }
}
