//! A room's [files](super::files) as a whole: which ones there are, and which ones to remove.
//!
//! The relay cannot see references in a state, so the app passes the ids that it uses. **A cleanup
//! removes a file only after every cleanup has omitted it for the whole grace period.** Until then,
//! an undo, the history or an offline user may bring its reference back.

use std::collections::{BTreeMap, HashSet};
use std::thread::sleep;

use serde::Serialize;

use super::database::DatabaseLog;
use super::files::cleanup::collect;
use super::files::rows::{self, File, FileKey};
use super::files::unused;
use super::notes::Notes as _;
use super::sql::{Database, PAUSE, Problem, Transaction, Value};
use super::uploads::{FileError, Files, check_room};
use super::{Error, tables};

/// The grace period in days, unless the history is kept for longer.
const GRACE_DAYS: u32 = 30;
/// How many files one transaction of a cleanup changes.
const STEP: usize = 64;

/// What a page can expect of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum FileState {
    /// No upload has begun.
    Missing,
    /// Its upload has not finished.
    Uploading,
    /// It can be downloaded.
    Ready,
    /// It was removed.
    Removed,
}

impl FileState {
    fn of(file: Option<File>) -> Self {
        match file {
            None => Self::Missing,
            Some(file) if file.is_removed() => Self::Removed,
            Some(file) if file.is_verified => Self::Ready,
            Some(_) => Self::Uploading,
        }
    }
}

/// A file that takes space. Times are in ms since 1970.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StoredFile {
    /// The SHA-256 of the content.
    pub id: String,
    /// In bytes.
    pub size: u64,
    /// When its last byte arrived; `None` during its upload.
    pub uploaded_at: Option<u64>,
    /// Every cleanup since this time has omitted it.
    pub unused_since: Option<u64>,
}

/// A room's files, ordered by id.
#[derive(Debug, Default, Serialize)]
pub struct FileList {
    /// Those that are not removed.
    pub files: Vec<StoredFile>,
    /// What they count for in the quotas.
    pub bytes: u64,
}

/// The files that a cleanup has omitted.
#[derive(Debug, Serialize)]
pub struct Cleanup {
    /// Their grace period is over.
    pub removed: Vec<StoredFile>,
    /// Those that stay for now.
    pub unused: Vec<StoredFile>,
}

/// See the [module](self). Each call blocks until its changes are durable.
pub trait Inventory: Files {
    /// The state of each of these files.
    fn file_states(
        &self,
        room: &str,
        ids: Vec<String>,
    ) -> Result<BTreeMap<String, FileState>, FileError>;
    /// A room's files.
    fn list_files(&self, room: &str) -> Result<FileList, FileError>;
    /// What the files of all rooms count for in the quota, in bytes.
    fn file_bytes(&self) -> Result<u64, Error>;
    /// Notes which files are `used`, and removes those whose grace period is over. A dry run returns
    /// the same, and changes nothing.
    fn clean_up(
        &self,
        room: &str,
        used: &HashSet<String>,
        is_dry_run: bool,
    ) -> Result<Cleanup, FileError>;
    /// Deletes the content of removed files, which can take minutes.
    fn collect_files(&self) -> Result<(), Error>;
}

fn list(sql: &mut impl Transaction, room: &str) -> Result<FileList, Problem> {
    if sql.get_note(rows::ENABLED)?.is_none() {
        return Ok(FileList::default());
    }
    let unused = unused::in_room(sql, room)?;
    let query = "SELECT id, size, verified, touched FROM conflux_files
                 WHERE room = $1 AND upload <> 0 ORDER BY id";
    let mut files = Vec::new();
    for [id, size, verified, touched] in sql.rows(query, &[Value::Text(room)])? {
        let id = id.text()?;
        files.push(StoredFile {
            size: size.number()?,
            uploaded_at: (verified.number()? > 0).then_some(1000 * touched.number()?),
            unused_since: unused.get(&id).map(|since| 1000 * since),
            id,
        });
    }
    Ok(FileList { files, bytes: rows::used_by(sql, room)? })
}

/// One cleanup of a room. Times are in seconds since 1970.
struct Run<'a> {
    room: &'a str,
    used: &'a HashSet<String>,
    /// The time of an omission that begins now.
    now: u64,
    /// The grace period of an omission up to this time is over.
    expired: u64,
    is_dry_run: bool,
}

impl Run<'_> {
    /// Whether the run may have to write for this file.
    fn affects(&self, file: &StoredFile) -> bool {
        match file.unused_since {
            None => !self.used.contains(&file.id),
            Some(since) => self.used.contains(&file.id) || since / 1000 <= self.expired,
        }
    }

    /// Decides again for each file, because it may have been added or named since it was listed.
    fn step(
        &self,
        sql: &mut impl Transaction,
        files: &[StoredFile],
        result: &mut Cleanup,
    ) -> Result<(), Problem> {
        for listed in files {
            let key = FileKey { room: self.room.into(), id: listed.id.clone() };
            let Some(file) = rows::find(sql, &key)?.filter(|it| it.is_verified) else { continue };
            let since = match self.used.contains(&key.id) {
                true => None,
                false => Some(unused::since(sql, &key.room, &key.id)?.unwrap_or(self.now)),
            };
            let is_due = since.is_some_and(|since| since <= self.expired);
            if since.is_some() {
                let group = if is_due { &mut result.removed } else { &mut result.unused };
                let unused_since = since.map(|since| 1000 * since);
                group.push(StoredFile { unused_since, ..listed.clone() });
            }
            if self.is_dry_run {
                continue;
            } else if is_due {
                rows::replace(sql, &key, Some(file), Some(File::CLEANED_UP))?;
            } else {
                unused::set(sql, &key.room, &key.id, since)?;
            }
        }
        Ok(())
    }
}

impl<D: Database> DatabaseLog<D> {
    /// Reads from a room that exists.
    fn read_files<T>(
        &self,
        room: &str,
        read: impl FnOnce(&mut D::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, FileError> {
        self.read_room(room, |sql| match check_room(sql, room, 0)? {
            Ok(()) => read(sql).map(Ok),
            Err(refusal) => Ok(Err(refusal)),
        })?
    }
}

impl<D: Database> Inventory for DatabaseLog<D> {
    fn file_states(
        &self,
        room: &str,
        ids: Vec<String>,
    ) -> Result<BTreeMap<String, FileState>, FileError> {
        let found = self.read_files(room, |sql| rows::find_all(sql, room, &ids))?;
        let state = |id: String| {
            let state = FileState::of(found.get(&id).copied());
            (id, state)
        };
        Ok(ids.into_iter().map(state).collect())
    }

    fn list_files(&self, room: &str) -> Result<FileList, FileError> {
        self.read_files(room, |sql| list(sql, room))
    }

    fn file_bytes(&self) -> Result<u64, Error> {
        self.read_room("", |sql| rows::used_by_all(sql))
    }

    fn clean_up(
        &self,
        room: &str,
        used: &HashSet<String>,
        is_dry_run: bool,
    ) -> Result<Cleanup, FileError> {
        let (listed, now, trusted) = self.read_files(room, |sql| {
            Ok((list(sql, room)?, tables::stamp(sql)?, tables::expiry_time(sql)?))
        })?;
        let days = GRACE_DAYS.max(self.1.map_or(0, |history| history.days));
        let expired = trusted.saturating_sub(u64::from(days) * 24 * 60 * 60);
        let run = Run { room, used, now, expired, is_dry_run };

        let complete = listed.files.into_iter().filter(|it| it.uploaded_at.is_some());
        let (mut affected, mut unchanged): (Vec<_>, Vec<_>) =
            complete.partition(|it| run.affects(it));
        unchanged.retain(|it| it.unused_since.is_some());
        let mut result = Cleanup { removed: Vec::new(), unused: unchanged };
        // The used ones first: if the run fails halfway, none of them keeps an old omission.
        affected.sort_by_key(|it| !used.contains(&it.id));
        for files in affected.chunks(STEP) {
            if is_dry_run {
                self.read_room(room, |sql| run.step(sql, files, &mut result))?;
                continue;
            }
            self.write_room(room, |sql| {
                // Adding a file again holds the room too, and so does the start of a deletion.
                tables::hold(sql, room)?;
                match check_room(sql, room, 0)? {
                    Ok(()) => run.step(sql, files, &mut result).map(Ok),
                    refusal => Ok(refusal),
                }
            })??;
            sleep(PAUSE);
        }
        result.unused.sort_by(|a, b| a.id.cmp(&b.id));
        Ok(result)
    }

    fn collect_files(&self) -> Result<(), Error> {
        collect(&self.0).map_err(|problem| problem.of(""))
    }
}
