//! The data folder: its files, and the lock that keeps a second relay out.

use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::{self, ErrorKind, Write as _};
use std::path::Path;
use std::time::{Duration, Instant};

use conflux_relay::log::{SqliteLog, inherit_owner};

/// The database with all rooms.
pub(crate) const FILE: &str = "rooms.sqlite";
/// The database of older relays. It is migrated at the first start.
pub(crate) const OLD_FILE: &str = "rooms.redb";
/// The relay that uses the folder holds a lock on this file.
pub(crate) const LOCK: &str = "relay.lock";
/// This file says that the last relay with this folder has used PostgreSQL instead.
const MOVED: &str = "rooms.moved";

/// Notes that the folder's rooms are no longer updated. The `backup` command does not know the relay's
/// options, and would go on copying them.
pub(crate) fn mark_stale(folder: &Path) {
    let note = "The rooms are in PostgreSQL now. Those in this folder are no longer updated.\n";
    if has_logs(folder) == Ok(true)
        && let Err(why) = fs::write(folder.join(MOVED), note)
    {
        tracing::warn!("{} has old rooms, and cannot be marked as stale: {why}", folder.display());
    }
}

/// Reverses [`mark_stale`].
pub(crate) fn mark_current(folder: &Path) {
    // There usually is no such file.
    let _ = fs::remove_file(folder.join(MOVED));
}

/// Fails if the folder is marked as stale, unless another relay is still using it.
pub(crate) fn check_current(folder: &Path) -> Result<(), String> {
    let is_locked = |file: File| matches!(file.try_lock(), Err(TryLockError::WouldBlock));
    let mark = folder.join(MOVED);
    if !mark.exists() || File::open(folder.join(LOCK)).is_ok_and(is_locked) {
        return Ok(());
    }
    Err(format!(
        "the rooms in {} are stale, because the relay has moved to PostgreSQL: back that up with \
         pg_dump, and set CONFLUX_DATABASE for `room` commands. If you mean the old rooms, delete {}",
        folder.display(),
        mark.display()
    ))
}

/// Whether the folder has a database.
pub(crate) fn has_logs(folder: &Path) -> Result<bool, String> {
    let exists = |name| {
        let path = folder.join(name);
        match path.try_exists() {
            Err(why) if why.kind() == ErrorKind::NotADirectory => Ok(false),
            exists => exists.map_err(|why| format!("cannot access {}: {why}", path.display())),
        }
    };
    Ok(exists(FILE)? || exists(OLD_FILE)?)
}

/// Tests whether the folder could be created and written, without leaving it behind.
pub(crate) fn check_writable(folder: &Path) -> Result<(), String> {
    let existing = folder.ancestors().find(|it| it.symlink_metadata().is_ok());
    let name = format!(".conflux-probe-{:x}", getrandom::u64().unwrap_or_default());
    let probe = existing.unwrap_or(Path::new(".")).join(name);
    let written = fs::write(&probe, "probe");
    written.and(fs::remove_file(&probe)).map_err(|why| {
        let folder = folder.display();
        format!("cannot write to {folder} ({why}): check its owner, or use --data or --memory")
    })
}

/// Opens or creates the folder's database, with [`SqliteLog::open`] or [`SqliteLog::open_shared`].
pub(crate) fn open_logs(
    folder: &Path,
    open: fn(&Path, &Path) -> Result<SqliteLog, String>,
) -> Result<SqliteLog, String> {
    let path = folder.join(FILE);
    let created = fs::create_dir_all(folder).map_err(|why| why.to_string());
    let opened = created.and_then(|()| open(&path, &folder.join(OLD_FILE)));
    opened.map_err(|why| format!("cannot open {}: {why}", path.display()))
}

fn open_lock_file(folder: &Path, path: &Path) -> io::Result<File> {
    fs::create_dir_all(folder)?;
    match File::create_new(path) {
        Ok(file) => inherit_owner(path).map(|()| file),
        Err(why) if why.kind() == ErrorKind::AlreadyExists => {
            OpenOptions::new().write(true).open(path)
        }
        failed => failed,
    }
}

/// Waits until no other relay uses this folder: each would keep the rooms for its own guests.
pub(crate) async fn lock(folder: &Path, timeout: Duration) -> Result<File, String> {
    let path = folder.join(LOCK);
    let file = open_lock_file(folder, &path)
        .map_err(|why| format!("cannot write {}: {why}", path.display()))?;
    let (started, mut is_waiting) = (Instant::now(), false);
    loop {
        match file.try_lock() {
            Ok(()) => return Ok(file),
            Err(TryLockError::WouldBlock) if started.elapsed() < timeout => {
                if !std::mem::replace(&mut is_waiting, true) {
                    // `createServer` reads this line. Its pipe may be closed.
                    let _ = writeln!(io::stdout(), "Conflux: waiting for the data folder");
                }
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
            Err(TryLockError::WouldBlock) => {
                return Err(format!("another relay uses {}: stop it first", folder.display()));
            }
            Err(TryLockError::Error(why)) => {
                let folder = folder.display();
                return Err(format!("{folder} cannot be locked ({why}): use a local disk"));
            }
        }
    }
}
