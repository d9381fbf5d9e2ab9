//! What the API does with a room's [files](super::files).

use std::fmt::Write as _;

use conflux::room::Epoch;
use sha2::{Digest as _, Sha256};

use super::database::DatabaseLog;
use super::files::cleanup::collect;
use super::files::rows::{self, File, FileKey};
use super::files::unused;
use super::sql::{Database, Problem, Transaction};
use super::{Error, lifecycle, tables};

/// How many bytes files may take.
#[derive(Clone, Copy, Debug)]
pub struct Quota {
    /// One file.
    pub file: u64,
    /// All files of a room.
    pub room: u64,
    /// The files of all rooms.
    pub total: u64,
}

/// What a client knew when its user added a file. A deletion since then refuses the upload, so a
/// late retry brings nothing back.
#[derive(Clone, Copy, Debug, Default, serde::Deserialize)]
pub struct Seen {
    /// Any epoch of the room; 0 if it knew none.
    #[serde(default)]
    pub epoch: Epoch,
    /// The upload has begun with an earlier request, so it does not undo a removal.
    #[serde(default)]
    pub resume: bool,
}

/// Why a file cannot be stored or read.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum FileError {
    /// The storage does not work.
    #[error(transparent)]
    Log(#[from] Error),
    /// Nobody has opened the room.
    #[error("the room does not exist yet: nobody has opened it")]
    NoRoom,
    /// The room, or the one that the client knew, was deleted.
    #[error("the room was deleted")]
    RoomDeleted,
    /// The file is not complete, or its upload was discarded meanwhile.
    #[error("the file has not been uploaded yet: retry later")]
    Missing,
    /// The file was removed.
    #[error("the file was removed from the room")]
    Removed,
    /// The content does not match the id.
    #[error("the id is not the SHA-256 of the content, which was discarded")]
    WrongHash,
    /// The file has the first number of bytes, and may have the second.
    #[error("the file is {0} bytes, and the limit is {1}: see --max-file")]
    TooLarge(u64, u64),
    /// The room's files may take so many bytes.
    #[error("the room's files are limited to {0} bytes: remove some, or raise --max-room-files")]
    RoomFull(u64),
    /// All files may take so many bytes.
    #[error("the relay's files are limited to {0} bytes: remove some, or raise --files")]
    RelayFull(u64),
}

/// The files of all rooms. Each call blocks until its changes are durable.
pub trait Files: Send + Sync {
    /// Begins an upload, which reserves its size, or finds the one that has begun. A file that is
    /// added again no longer counts as unused.
    fn begin(&self, key: &FileKey, size: u64, seen: Seen, quota: Quota) -> Result<File, FileError>;
    /// Stores a piece. Returns the file, and how many of the bytes were new.
    fn put(
        &self,
        key: &FileKey,
        file: File,
        offset: u64,
        bytes: &[u8],
    ) -> Result<(File, u64), FileError>;
    /// Checks the hash of a file whose bytes have all arrived. If it is wrong, they are discarded.
    fn verify(&self, key: &FileKey, file: File) -> Result<File, FileError>;
    /// A verified file.
    fn find(&self, key: &FileKey, seen: Seen) -> Result<File, FileError>;
    /// The next bytes of a file, from an offset before its end.
    fn read_file(&self, key: &FileKey, file: File, offset: u64) -> Result<Vec<u8>, FileError>;
    /// Removes a file, also one whose upload has not finished.
    fn remove(&self, key: &FileKey, seen: Seen, quota: Quota) -> Result<(), FileError>;
}

/// What a transaction has decided, unless the database has failed.
type Decided<T> = Result<Result<T, FileError>, Problem>;

/// Whether a room exists, and is the one that had this epoch.
pub(super) fn check_room(sql: &mut impl Transaction, room: &str, epoch: Epoch) -> Decided<()> {
    let end = tables::end(sql, room)?;
    Ok(match lifecycle::status(sql, room, end)?.life.refusal(epoch) {
        Some(_) => Err(FileError::RoomDeleted),
        None if end.index == 0 => Err(FileError::NoRoom),
        None => Ok(()),
    })
}

/// A file of a room that exists.
fn look_up(sql: &mut impl Transaction, key: &FileKey, seen: Seen) -> Decided<Option<File>> {
    let room = check_room(sql, &key.room, seen.epoch)?;
    Ok(match rows::find(sql, key)? {
        Some(File::REMOVED) if seen.resume => room.and(Err(FileError::Removed)),
        file => room.map(|()| file),
    })
}

impl<D: Database> DatabaseLog<D> {
    /// Replaces a file with what `change` returns for it, if the quota allows that.
    fn change(
        &self,
        key: &FileKey,
        (seen, quota): (Seen, Quota),
        change: impl FnOnce(Option<File>) -> Result<File, Problem>,
    ) -> Result<File, FileError> {
        // Several relays can each exceed this limit by the file that they accept at the same time.
        let total = self.read_room(&key.room, |sql| rows::used_by_all(sql))?;
        let (old, new) = self.write_room(&key.room, |sql| {
            // The room's row also keeps others from inserting the same file.
            tables::held_end(sql, &key.room)?;
            rows::hold(sql, key)?;
            let old = match look_up(sql, key, seen)? {
                Ok(old) => old,
                Err(refusal) => return Ok(Err(refusal)),
            };
            let new = change(old)?;
            let growth = rows::cost(Some(new)).saturating_sub(rows::cost(old));
            if growth > 0 && rows::used_by(sql, &key.room)? + growth > quota.room {
                return Ok(Err(FileError::RoomFull(quota.room)));
            } else if growth > 0 && total + growth > quota.total {
                return Ok(Err(FileError::RelayFull(quota.total)));
            } else if old != Some(new) {
                rows::replace(sql, key, old, Some(new))?;
            } else {
                unused::set(sql, &key.room, &key.id, None)?;
            }
            Ok(Ok((old, new)))
        })??;
        // Its pieces no longer count, so they must not stay.
        if old.is_some_and(|old| old != new) {
            collect(&self.0).map_err(|problem| problem.of(&key.room))?;
        }
        Ok(new)
    }

    /// Creates the tables of files, unless they exist.
    ///
    /// # Errors
    /// When they cannot be created.
    pub fn enable_files(&self) -> Result<(), Error> {
        let created = self.0.create(&rows::CREATE);
        let noted = created.and_then(|()| self.0.write(|sql| tables::note(sql, rows::ENABLED, 1)));
        noted.map_err(|problem| problem.of(""))
    }
}

/// Holds a file, unless its upload was discarded.
fn hold(sql: &mut impl Transaction, key: &FileKey, file: File) -> Result<Option<File>, Problem> {
    Ok(rows::hold(sql, key)?.filter(|now| now.upload == file.upload))
}

impl<D: Database> Files for DatabaseLog<D> {
    fn begin(&self, key: &FileKey, size: u64, seen: Seen, quota: Quota) -> Result<File, FileError> {
        let is_usable = |it: &File| !it.is_removed() && (it.size == size || it.is_verified);
        let (found, unused_since) = self.read_room(&key.room, |sql| {
            Ok((look_up(sql, key, seen)?, unused::since(sql, &key.room, &key.id)?))
        })?;
        let file = match found?.filter(is_usable) {
            Some(file) if unused_since.is_none() => file,
            None if size > quota.file => return Err(FileError::TooLarge(size, quota.file)),
            _ => self.change(key, (seen, quota), |old| {
                old.filter(is_usable).map_or_else(|| File::new(size), Ok)
            })?,
        };
        if file.size == size { Ok(file) } else { Err(FileError::WrongHash) }
    }

    fn put(
        &self,
        key: &FileKey,
        file: File,
        offset: u64,
        bytes: &[u8],
    ) -> Result<(File, u64), FileError> {
        if offset + bytes.len() as u64 <= file.received {
            return Ok((file, 0));
        }
        let filled = self.write_room(&key.room, |sql| {
            hold(sql, key, file)?.map(|file| rows::fill(sql, key, file, offset, bytes)).transpose()
        });
        filled?.ok_or(FileError::Missing)
    }

    fn verify(&self, key: &FileKey, file: File) -> Result<File, FileError> {
        let (mut hash, mut offset) = (Sha256::new(), 0);
        while offset < file.size {
            let bytes = self.read_file(key, file, offset)?;
            offset += bytes.len() as u64;
            hash.update(bytes);
        }
        let id = hash.finalize().iter().fold(String::new(), |mut id, byte| {
            let _ = write!(id, "{byte:02x}");
            id
        });
        let verified = File { is_verified: true, ..file };
        let result = self.write_room(&key.room, |sql| match hold(sql, key, file)? {
            None => Ok(Err(FileError::Missing)),
            Some(_) if id == key.id => rows::save(sql, key, verified).map(|()| Ok(verified)),
            Some(file) => {
                rows::replace(sql, key, Some(file), None).map(|()| Err(FileError::WrongHash))
            }
        })?;
        if result == Err(FileError::WrongHash) {
            collect(&self.0).map_err(|problem| problem.of(&key.room))?;
        }
        result
    }

    fn find(&self, key: &FileKey, seen: Seen) -> Result<File, FileError> {
        match self.read_room(&key.room, |sql| look_up(sql, key, seen))?? {
            Some(file) if file.is_verified => Ok(file),
            Some(file) if file.is_removed() => Err(FileError::Removed),
            _ => Err(FileError::Missing),
        }
    }

    fn read_file(&self, key: &FileKey, file: File, offset: u64) -> Result<Vec<u8>, FileError> {
        let bytes = self.read_room(&key.room, |sql| rows::read(sql, key, file, offset))?;
        if bytes.is_empty() { Err(FileError::Missing) } else { Ok(bytes) }
    }

    fn remove(&self, key: &FileKey, seen: Seen, quota: Quota) -> Result<(), FileError> {
        self.change(key, (Seen { resume: false, ..seen }, quota), |_| Ok(File::REMOVED)).map(drop)
    }
}
