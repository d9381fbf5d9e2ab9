//! The logs of all rooms. Those in a file are opened when the relay starts, or when the first room is
//! used, if there is no file yet.

use std::fs::File;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use conflux_relay::log::{Appender, Log, MemoryLog, PostgresLog, SqliteLog};
use tokio::runtime::Handle;
use tokio::sync::{OnceCell, watch};
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use super::bus::Bus;
use super::messages::{RelayId, ToBranch};
use crate::folder::{FILE, has_logs, lock, open_logs};

/// How often a relay says that it lives.
const LIVE_EVERY: Duration = Duration::from_secs(1);
/// How long a working storage takes at most to answer.
const CHECK_TIMEOUT: Duration = Duration::from_secs(5);

/// Where logs are.
#[derive(Clone)]
pub(crate) enum Storage {
    Memory,
    Folder(PathBuf),
    /// A database at this address, which several relays can use.
    Database(String),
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
    pub(super) appender: Appender,
    pub(super) log: Arc<dyn Log>,
    _lock: Option<File>,
    sharing: Option<Sharing>,
}

impl Opened {
    fn new(log: Arc<dyn Log>, lock: Option<File>, sharing: Option<Sharing>) -> Self {
        Self { appender: Appender::new(log.clone()), log, _lock: lock, sharing }
    }

    fn in_folder(folder: &Path) -> Result<Self, String> {
        let lock = lock(folder)?;
        let log = open_logs(folder, SqliteLog::open)?;
        tracing::info!("the rooms are in {}", folder.join(FILE).display());
        Ok(Self::new(Arc::new(log), Some(lock), None))
    }

    fn in_database(address: &str, id: RelayId, bus: Option<Bus>) -> Result<Self, String> {
        let runtime = Handle::current();
        let log = PostgresLog::connect(address);
        let log = Arc::new(log.map_err(|why| format!("cannot use the database: {why}"))?);
        log.live(id)?;
        tracing::info!("the rooms are in the database");
        let (sender, given_up) = watch::channel(());
        let sharing = Sharing { id, database: log.clone(), bus, given_up };
        runtime.spawn(live(sharing.clone(), sender));
        Ok(Self::new(log, None, Some(sharing)))
    }

    /// The relay that keeps this room, if it is not this one, and the way to it. `claim`: see
    /// [`Opened::release`].
    pub(super) async fn keeper(
        &self,
        room: &str,
        claim: u64,
    ) -> Result<Option<(RelayId, Bus)>, String> {
        let Some(Sharing { id, database, bus, .. }) = self.sharing.clone() else { return Ok(None) };
        let room = room.to_string();
        let claimed = spawn_blocking(move || database.claim(&room, id, claim)).await;
        let keeper = claimed.map_err(|why| why.to_string())??;
        let why = "another relay keeps this room: start all relays with the same --bus";
        if keeper == id { Ok(None) } else { Ok(Some((keeper, bus.ok_or(why)?))) }
    }

    /// This relay does not keep the room any more, which it has claimed with this number.
    pub(super) async fn release(&self, room: &str, claim: u64) {
        let Some(Sharing { database, .. }) = self.sharing.clone() else { return };
        let room = room.to_string();
        // If this fails, others wait until this relay has ended, or send their guests to it.
        let _ = spawn_blocking(move || database.release(&room, claim)).await;
    }

    /// Changes when other relays may have taken this one for dead, and its rooms over. Nobody can if it is
    /// `None`.
    pub(super) fn given_up(&self) -> Option<watch::Receiver<()>> {
        let mut given_up = self.sharing.as_ref()?.given_up.clone();
        given_up.mark_unchanged();
        Some(given_up)
    }

    /// Tells another relay's branch of a room something.
    pub(super) fn send(&self, relay: RelayId, room: &str, message: ToBranch) {
        if let Some(bus) = self.sharing.as_ref().and_then(|sharing| sharing.bus.as_ref()) {
            bus.to_branch(relay, room, message);
        }
    }
}

/// Says again and again that this relay lives.
async fn live(sharing: Sharing, given_up: watch::Sender<()>) {
    loop {
        sleep(LIVE_EVERY).await;
        let Sharing { id, database, .. } = sharing.clone();
        match spawn_blocking(move || database.live(id)).await {
            Ok(Ok(false)) => drop(given_up.send(())),
            Ok(Err(why)) => tracing::warn!("the database does not answer: {why}"),
            _ => {}
        }
    }
}

/// Where the logs are.
pub(crate) struct Logs {
    storage: Storage,
    /// This relay's number, and its end of the bus, if there is one.
    id: RelayId,
    bus: Option<Bus>,
    opened: OnceCell<Arc<Opened>>,
}

impl Logs {
    /// Logs that are not open yet.
    pub(crate) fn new(storage: Storage, id: RelayId, bus: Option<Bus>) -> Self {
        Self { storage, id, bus, opened: OnceCell::new() }
    }

    /// Opens the logs, unless they are open. The error says what to do.
    pub(super) async fn open(&self) -> Result<Arc<Opened>, String> {
        let open = async || {
            let (storage, id, bus) = (self.storage.clone(), self.id, self.bus.clone());
            let opened = spawn_blocking(move || match storage {
                Storage::Memory => Ok(Opened::new(Arc::new(MemoryLog::default()), None, None)),
                Storage::Folder(folder) => Opened::in_folder(&folder),
                Storage::Database(address) => Opened::in_database(&address, id, bus),
            });
            opened.await.map_err(|error| error.to_string())?.map(Arc::new)
        };
        self.opened.get_or_try_init(open).await.cloned()
    }

    /// The logs, if they are open.
    pub(super) fn opened(&self) -> Option<&Arc<Opened>> {
        self.opened.get()
    }

    /// Opens the logs if there are any. The error says what to do.
    pub(super) async fn open_existing(&self) -> Result<(), String> {
        match &self.storage {
            Storage::Folder(folder) if !has_logs(folder)? => Ok(()),
            _ => self.open().await.map(drop),
        }
    }

    /// Whether rooms can be used at once.
    pub(super) fn are_ready(&self) -> bool {
        let is_new = |folder: &PathBuf| matches!(has_logs(folder), Ok(false));
        let is_empty = matches!(&self.storage, Storage::Folder(folder) if is_new(folder));
        self.opened.initialized() || is_empty
    }

    /// Whether the logs can be read, if they are open. An error says what to do.
    pub(super) async fn check(&self) -> Result<(), String> {
        let Some(opened) = self.opened.get().cloned() else { return Ok(()) };
        // No room has this name.
        let read = spawn_blocking(move || opened.log.end(""));
        let Ok(read) = timeout(CHECK_TIMEOUT, read).await else {
            return Err("look at the relay's disk: it does not answer".into());
        };
        let read = read.map_err(|why| why.to_string())?;
        read.map(drop).map_err(|why| format!("restart the relay: {why}"))
    }
}
