//! Logs in a file, by SQLite.
//!
//! All rooms share the file, because then one `fsync` does for the appends of all of them. SQLite first
//! writes into a second file, `-wal`, which it copies into the first from time to time.
//!
//! **After a failed write or `fsync`** the transaction has not happened, and the next one writes over
//! what there is of it. But what the operating system shows after that need not be on the disk, nor need
//! what a killed relay had written last. So [`SqliteLog::open`] has everything copied and synced before
//! anybody reads it.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread::sleep;
use std::time::Duration;

use rusqlite::config::DbConfig;
use rusqlite::types::{Assign, ValueRef};
use rusqlite::{Connection, ErrorCode, ToSql, TransactionBehavior};

use super::database::DatabaseLog;
use super::filesystem::{FileId, inherit_owner, sync_folder};
use super::sql::{self, Cell, Database, PAUSE, Problem, Value};
use super::{redb, tables};

/// How long a transaction waits for those of other programs, such as `conflux-relay room import`.
const MAX_WAIT: Duration = Duration::from_secs(10);
/// How often a waiting transaction tries again. SQLite's own back-off would miss each [`PAUSE`].
const RETRY_EVERY: Duration = Duration::from_millis(2);
/// How many free pages one transaction returns to the file system.
const VACUUM_PAGES: usize = 500;

/// Logs in a file.
pub type SqliteLog = DatabaseLog<Sqlite>;

/// A database in a file.
pub struct Sqlite {
    path: PathBuf,
    user: User,
    /// The database file and its WAL, as they were when they were opened.
    files: [(PathBuf, Option<FileId>); 2],
    writer: Mutex<Connection>,
    /// The last write has failed.
    has_failed: AtomicBool,
    /// Connections that read, and do not wait for the one that writes.
    readers: Mutex<Vec<Connection>>,
}

/// Who opens the database.
#[derive(Clone, Copy, PartialEq, Eq)]
enum User {
    Relay,
    /// A command, which may run beside a relay.
    Command,
}

impl SqliteLog {
    /// Opens the logs in this file, or creates the file. If an older relay has left a file of its own, at
    /// `old`, that is taken over first.
    ///
    /// # Errors
    /// When the file cannot be read or written, is damaged, has the format of a later release, or lacks
    /// something that is in the older relay's file.
    pub fn open(path: &Path, old: &Path) -> Result<Self, String> {
        Self::open_as(User::Relay, path, old)
    }

    /// The same for a command that may run beside a relay: it neither blocks the relay nor removes
    /// its WAL.
    ///
    /// # Errors
    /// As for [`SqliteLog::open`].
    pub fn open_shared(path: &Path, old: &Path) -> Result<Self, String> {
        Self::open_as(User::Command, path, old)
    }

    fn open_as(user: User, path: &Path, old: &Path) -> Result<Self, String> {
        let open = || {
            let log = Self(Sqlite::open(path, user)?, None);
            redb::take_over(&log.0, path, old)?;
            Ok(log)
        };
        open().map_err(|problem: Problem| problem.to_string())
    }

    /// Copies all rooms into a new file, while others go on.
    ///
    /// # Errors
    /// When the file exists, or cannot be written.
    pub fn copy(&self, to: &Path) -> Result<(), String> {
        self.0.copy(to).map_err(|problem| problem.to_string())
    }

    /// Gives the space of what was deleted back to the disk.
    ///
    /// # Errors
    /// When the file cannot be written.
    pub fn shrink(&self) -> Result<(), String> {
        self.0.shrink().map_err(|problem| problem.to_string())
    }
}

impl Sqlite {
    fn open(path: &Path, user: User) -> Result<Self, Problem> {
        let is_new = !path.exists();
        let mut writer = connect(path, user)?;
        if is_new {
            // SQLite gives the WAL to the owner of the database.
            inherit_owner(path)?;
        }
        if user == User::Relay || !writer.table_exists(None, "conflux_about")? {
            prepare(&mut writer)?;
        } else {
            tables::check_format(&mut writer.transaction()?)?;
        }
        let wal = format!("{}-wal", writer.path().unwrap_or_default());
        let files = [path, Path::new(&wal)].map(|file| (file.to_path_buf(), FileId::of(file)));
        let (path, writer) = (path.to_path_buf(), Mutex::new(writer));
        Ok(Self { path, user, files, writer, has_failed: false.into(), readers: Mutex::default() })
    }

    /// SQLite keeps writing to a file that was deleted or replaced, and all of that would be lost.
    fn check_files(&self) -> Result<(), Problem> {
        match self.files.iter().find(|(path, id)| id.is_some() && FileId::of(path) != *id) {
            None => Ok(()),
            Some((path, _)) => Err(Problem::Failed(format!(
                "{} was deleted or replaced while it was in use",
                path.display()
            ))),
        }
    }

    fn shrink(&self) -> Result<(), Problem> {
        let writer = connect(&self.path, self.user)?;
        let mut vacuum = writer.prepare(&format!("PRAGMA incremental_vacuum({VACUUM_PAGES})"))?;
        // Each row is one page.
        while vacuum.query_map([], |_| Ok(()))?.collect::<Result<Vec<_>, _>>()?.len()
            == VACUUM_PAGES
        {
            sleep(PAUSE);
        }
        writer.query_row("PRAGMA wal_checkpoint(PASSIVE)", [], |_| Ok(()))?;
        // Empty the WAL only if nobody uses it: waiting for a reader would block all writers.
        writer.busy_timeout(Duration::ZERO)?;
        Ok(writer.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?)
    }

    fn copy(&self, to: &Path) -> Result<(), Problem> {
        // An interrupted copy must not pass for a backup.
        let name =
            to.to_str().ok_or_else(|| Problem::Failed("the path must be valid UTF-8".into()))?;
        let partial = format!("{name}.partial-{}", std::process::id());
        if to.exists() {
            return Err(Problem::Failed(format!("{name} already exists")));
        }
        // SQLite syncs the copy, because `synchronous` is on.
        let copied = connect(&self.path, self.user)?.execute("VACUUM INTO ?1", [&partial]);
        copied.inspect_err(|_| drop(fs::remove_file(&partial)))?;
        fs::rename(&partial, to)?;
        Ok(sync_folder(to)?)
    }
}

/// Checks what the relay relies on, and creates missing tables.
fn prepare(writer: &mut Connection) -> Result<(), Problem> {
    // Space that is free again goes back to the disk: see `shrink`.
    writer.pragma_update(None, "auto_vacuum", "incremental")?;
    let mode: String = writer.query_row("PRAGMA journal_mode = wal", [], |row| row.get(0))?;
    if mode != "wal" {
        let why = format!("its journal mode stays `{mode}` instead of `wal`: use a local disk");
        return Err(Problem::Failed(why));
    }
    writer.query_row("PRAGMA wal_checkpoint(TRUNCATE)", [], |_| Ok(()))?;
    let mut sql = writer.transaction_with_behavior(TransactionBehavior::Immediate)?;
    for statement in tables::CREATE {
        sql.execute_batch(&table(statement))?;
    }
    tables::check_format(&mut sql)?;
    tables::start_clock(&mut sql)?;
    Ok(sql.commit()?)
}

/// A statement that creates a table, for SQLite.
fn table(statement: &str) -> String {
    // One page less to write for each record. Chunks and states are too large for that.
    let is_small = !statement.contains("_chunks") && !statement.contains("conflux_history");
    statement.replace("BYTES", "BLOB") + if is_small { " WITHOUT ROWID" } else { "" }
}

/// Waits while another program has locked the database. Returns whether to try again.
fn wait(attempts: i32) -> bool {
    sleep(RETRY_EVERY);
    RETRY_EVERY * attempts.unsigned_abs() < MAX_WAIT
}

/// A connection for which a commit returns when it is durable.
fn connect(path: &Path, user: User) -> Result<Connection, Problem> {
    let mut connection = Connection::open(path)?;
    // Before the first query, which would create `-wal` and `-shm` as read-only files too.
    if user == User::Relay && connection.is_readonly("main")? {
        let why = "it is read-only: check the owner and the permissions of all files in its folder";
        return Err(Problem::Failed(why.into()));
    }
    // The last connection removes the WAL. Older relays hold no lock, so a command cannot tell
    // whether it is the last.
    connection.set_db_config(DbConfig::SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, user == User::Command)?;
    connection.busy_handler(Some(wait))?;
    connection.pragma_update(None, "synchronous", "full")?;
    // On a Mac only this reaches the disk.
    connection.pragma_update(None, "fullfsync", true)?;
    connection.pragma_update(None, "checkpoint_fullfsync", true)?;
    connection.set_prepared_statement_cache_capacity(64);
    Ok(connection)
}

/// Locks a mutex. A poisoned one is usable: a transaction that a panic has ended was rolled back.
fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Database for Sqlite {
    type Transaction<'a> = rusqlite::Transaction<'a>;

    fn create(&self, statements: &[&str]) -> Result<(), Problem> {
        self.write(|sql| statements.iter().try_for_each(|it| Ok(sql.execute_batch(&table(it))?)))
    }

    fn read<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        self.check_files()?;
        let idle = lock(&self.readers).pop();
        let mut reader = idle.map_or_else(|| connect(&self.path, self.user), Ok)?;
        let result = work(&mut reader.transaction()?);
        lock(&self.readers).push(reader);
        result
    }

    fn write<T>(
        &self,
        work: impl FnOnce(&mut Self::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Problem> {
        let mut writer = lock(&self.writer);
        let changes = writer.total_changes();
        let begun = writer.transaction_with_behavior(TransactionBehavior::Immediate);
        let written = begun.map_err(Problem::from).and_then(|mut transaction| {
            let result = work(&mut transaction)?;
            self.check_files()?;
            transaction.commit()?;
            Ok(result)
        });
        // A transaction that changes nothing also succeeds on a full disk.
        if written.is_err() || writer.total_changes() > changes {
            self.has_failed.store(written.is_err(), Ordering::Relaxed);
        }
        written
    }

    fn has_failed(&self) -> bool {
        self.has_failed.load(Ordering::Relaxed)
    }
}

impl sql::Transaction for rusqlite::Transaction<'_> {
    const BYTE_ORDER: &'static str = "COLLATE BINARY";

    fn execute(&mut self, statement: &str, values: &[Value<'_>]) -> Result<u64, Problem> {
        let mut statement = self.prepare_cached(statement)?;
        Ok(statement.execute(rusqlite::params_from_iter(values))? as u64)
    }

    fn rows<const N: usize>(
        &mut self,
        statement: &str,
        values: &[Value<'_>],
    ) -> Result<Vec<[Cell; N]>, Problem> {
        let mut statement = self.prepare_cached(statement)?;
        let mut rows = statement.query(rusqlite::params_from_iter(values))?;
        let mut found = Vec::new();
        while let Some(row) = rows.next()? {
            let cells: Vec<Cell> = (0..N)
                .map(|column| Ok(row.get_ref(column)?.into()))
                .collect::<Result<_, Problem>>()?;
            found.extend(<[Cell; N]>::try_from(cells));
        }
        Ok(found)
    }
}

impl ToSql for Value<'_> {
    fn to_sql(&self, statement: Assign<'_>) -> rusqlite::Result<()> {
        match self {
            Self::Number(number) => number.cast_signed().to_sql(statement),
            Self::Text(text) => text.to_sql(statement),
            Self::Bytes(bytes) => bytes.to_sql(statement),
        }
    }
}

impl From<ValueRef<'_>> for Cell {
    fn from(value: ValueRef<'_>) -> Self {
        match value {
            ValueRef::Integer(number) => Self::Number(number.cast_unsigned()),
            ValueRef::Text(text) => Self::Text(String::from_utf8_lossy(text).into_owned()),
            ValueRef::Blob(bytes) => Self::Bytes(bytes.to_vec()),
            // No column has these, so nobody expects them.
            ValueRef::Null | ValueRef::Real(_) => Self::Bytes(Vec::new()),
        }
    }
}

impl From<rusqlite::Error> for Problem {
    fn from(error: rusqlite::Error) -> Self {
        let what = error.to_string();
        // All statements are right, so one that does not fit the tables has found damage.
        if matches!(error, rusqlite::Error::SqlInputError { .. }) {
            return Self::Damaged(what);
        }
        match error.sqlite_error_code() {
            Some(ErrorCode::DiskFull) => Self::Full,
            Some(ErrorCode::DatabaseBusy | ErrorCode::DatabaseLocked) => Self::Unknown(what),
            Some(
                ErrorCode::DatabaseCorrupt
                | ErrorCode::NotADatabase
                | ErrorCode::ConstraintViolation,
            ) => Self::Damaged(what),
            _ => Self::Failed(what),
        }
    }
}
