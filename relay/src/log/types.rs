//! The [`Log`] trait, its arguments and its errors.

use std::path::Path;

use conflux::room::service::Life;
pub use conflux::room::service::Snapshot;
use conflux::room::{Outcome, Position, Record, Stored};

use super::clock::Reading;
use super::duties::{Duty, Page, Report, Status};

/// A record to append, and where it is meant to stand.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Append {
    /// The room's name.
    pub room: String,
    /// The position behind which the record is to stand.
    pub prev: Position,
    /// The record.
    pub record: Record,
}

/// A compare-and-swap of the text under an idempotency key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Swap {
    /// The room, whose deletion removes the text.
    pub room: String,
    /// The key.
    pub id: String,
    /// The text that may be replaced, if any.
    pub from: Option<String>,
    /// The new text.
    pub to: String,
}

/// Why a room's log cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// What is stored is not what was written.
    #[error("the log of the room {room:?} is damaged: {what}")]
    Damaged {
        /// The room's name.
        room: String,
        /// What is damaged.
        what: String,
    },
    /// There is no space for what was to be written.
    #[error("the storage has no space left for the room {room:?}")]
    Full {
        /// The room's name.
        room: String,
    },
    /// The room has more bytes than it may have.
    #[error("the room {room:?} is larger than {max} bytes")]
    TooLarge {
        /// The room's name.
        room: String,
        /// How many it may have.
        max: u64,
    },
    /// The storage cannot be used at the moment.
    #[error("the storage is unavailable for the room {room:?}: {what}")]
    Unavailable {
        /// The room's name.
        room: String,
        /// The reason.
        what: String,
    },
    /// The storage does not work.
    #[error("the storage failed for the room {room:?}: {what}")]
    Failed {
        /// The room's name.
        room: String,
        /// The reason.
        what: String,
    },
}

/// Why a room cannot be exported or imported.
#[derive(Debug, thiserror::Error)]
pub enum ArchiveError {
    /// The log does not work.
    #[error(transparent)]
    Log(#[from] Error),
    /// The archive cannot be read or written.
    #[error("the archive cannot be read or written: {0}")]
    Io(#[from] std::io::Error),
    /// The archive is damaged, or something else.
    #[error("this is not a complete archive of a room")]
    Damaged,
    /// There is no such room.
    #[error("there is no room {0:?}")]
    Missing(String),
    /// The history has no state up to the moment.
    #[error("the history has no saved state that far back: choose a later time")]
    Forgotten,
    /// The room has only the other copies.
    #[error("the room has no copy {0}: its copies are {1:?}")]
    NoCopy(u64, Vec<u64>),
    /// There is such a room already.
    #[error("the room {0:?} already exists: pass --replace, or choose another --name")]
    Exists(String),
}

/// See [`Log::overview`].
pub struct Overview {
    /// What the room's earlier logs have left.
    pub life: Life,
    /// See [`Log::size`].
    pub size: u64,
    /// The end of the log.
    pub end: Position,
    /// The newest snapshot.
    pub newest: Option<Snapshot>,
}

/// The logs of all rooms, and their snapshots. A room without records has an empty log.
///
/// An error concerns the room that the call names and no other. The caller stops that room. Whether
/// a record was appended whose append ended in an error is seen when the room's log is read again.
pub trait Log: Send + Sync {
    /// Appends records, in this order, in one transaction if possible. Returns what came of each.
    fn append_all(&self, appends: &[Append]) -> Vec<Result<Outcome, Error>>;

    /// Appends one record.
    ///
    /// # Errors
    /// When the room's log is damaged, or the storage is full or has failed.
    fn append(&self, room: &str, prev: Position, record: &Record) -> Result<Outcome, Error> {
        let append = Append { room: room.into(), prev, record: record.clone() };
        self.append_all(&[append]).remove(0)
    }

    /// After a failed write, tests whether writing works again.
    ///
    /// # Errors
    /// With the reason, if it does not.
    fn check_writable(&self) -> Result<(), String> {
        Ok(())
    }

    /// The position of the last entry; the default position if there is none.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn end(&self, room: &str) -> Result<Position, Error>;

    /// The position up to which the log was cut off; the default position if it was not.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn start(&self, room: &str) -> Result<Position, Error>;

    /// How many bytes the room has: its records, and the chunks of its snapshots.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn size(&self, room: &str) -> Result<u64, Error>;

    /// What opening a room needs. A database reads it in one transaction.
    ///
    /// # Errors
    /// When the room is damaged or the storage has failed.
    fn overview(&self, room: &str) -> Result<Overview, Error> {
        let (life, end) = (self.status(room)?.life, self.end(room)?);
        // A deletion in between must not let a judge write behind the tombstone.
        let life = Life { is_deleted: end == Life::TOMBSTONE, ..life };
        Ok(Overview { life, size: self.size(room)?, end, newest: self.snapshot(room)? })
    }

    /// The records with entries behind `from`, in order. They have `max_bytes` at most, but there
    /// is always at least one if the log goes on. `from` can be a position inside of a record. Then
    /// the first record returned begins before it.
    ///
    /// `None` if the log lacks `from`: it was cut off there, or a backup was restored and the log
    /// has another history now. The reader then begins with the snapshot.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn read(
        &self,
        room: &str,
        from: Position,
        max_bytes: usize,
    ) -> Result<Option<Vec<Stored>>, Error>;

    /// Stores a chunk of a snapshot. It does not count before [`Log::put_snapshot`] names it.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn put_chunk(&self, room: &str, snapshot: u64, number: u32, chunk: &[u8]) -> Result<(), Error>;

    /// Makes a snapshot the room's newest one, in one transaction. The snapshot before it is kept,
    /// for those who are reading it. Older ones are deleted, as are the log up to the kept one and
    /// chunks that belong to neither of the two.
    ///
    /// Returns `false`, and changes nothing, if chunks are missing, if the log lacks the snapshot's
    /// position, or if that is not beyond the newest snapshot's.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn put_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error>;

    /// The same, but the snapshot replaces the newest one, and the log stays. Also returns `false` if
    /// the log [is worth cutting](conflux::room::service::is_worth_cutting).
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn replace_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error>;

    /// Stores a snapshot's last chunk, and then does [`Log::replace_snapshot`], or else
    /// [`Log::put_snapshot`]. A database needs one transaction for all of that.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn finish_snapshot(&self, room: &str, snapshot: Snapshot, last: &[u8]) -> Result<bool, Error> {
        self.put_chunk(room, snapshot.id, snapshot.chunks.saturating_sub(1), last)?;
        Ok(self.replace_snapshot(room, snapshot)? || self.put_snapshot(room, snapshot)?)
    }

    /// Copies the room's snapshots and log. Returns the copy's number, or `None` if this storage
    /// keeps no copies.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn keep_copy(&self, _room: &str) -> Result<Option<u64>, Error> {
        Ok(None)
    }

    /// The room's newest snapshot.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error>;

    /// The oldest snapshot that the room still has.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn oldest_snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error>;

    /// Notes that somebody has entered the room.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn touch(&self, room: &str) -> Result<(), Error>;

    /// The rooms that nobody has entered since this time, in seconds since 1970. Of a room that is in
    /// use, that can be a day ago.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn unused(&self, since: u64) -> Result<Vec<String>, Error>;

    /// Deletes a room that nobody has entered since this time. First writes it to `archive`, if there
    /// is one. Returns `false` if somebody has entered it after all.
    ///
    /// # Errors
    /// When the room cannot be archived or deleted. Then it is still there.
    fn forget(&self, room: &str, since: u64, archive: Option<&Path>) -> Result<bool, ArchiveError>;

    /// Up to `limit` rooms and their ends, in byte order. Their names are at least `first` and greater
    /// than `after`.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn list(
        &self,
        first: &str,
        after: &str,
        limit: usize,
    ) -> Result<Vec<(String, Position)>, Error>;

    /// Appends to the list of revocations.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn add_revocation(&self, text: &str) -> Result<(), Error>;

    /// The revocations with their numbers, in order, starting at number `from`.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn revocations(&self, from: u64) -> Result<Vec<(u64, String)>, Error>;

    /// What is known of a room besides its log.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn status(&self, room: &str) -> Result<Status, Error>;

    /// Deletes a room, also one without a log, and refuses its name from now on. Returns the index of
    /// the deletion, which is above all that a mirror has of the room. Repeating it is harmless.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn delete_for_good(&self, room: &str) -> Result<u64, Error>;

    /// Allows the name of a deleted room again. Returns whether it was refused.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn create(&self, room: &str) -> Result<bool, Error>;

    /// The rooms that were deleted, created or replaced, each with the number of that change, from
    /// number `from` on.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn changes(&self, from: u64) -> Result<Page, Error>;

    /// Up to `limit` rooms that a service must open by the time `until`, and their times. They are
    /// ordered by time and name, and begin at `from`.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn due(&self, from: (u64, &str), until: u64, limit: usize) -> Result<Page, Error>;

    /// Stores what has happened to each of these rooms, in one transaction.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn report(&self, reports: &[(String, Report)]) -> Result<(), Error>;

    /// The same rooms as [`Log::list`], and whether the duty is done up to the end of each log.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn done(
        &self,
        duty: Duty,
        first: &str,
        after: &str,
        limit: usize,
    ) -> Result<Vec<(String, bool)>, Error>;

    /// The text under an idempotency key.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn request(&self, id: &str) -> Result<Option<String>, Error>;

    /// Changes the texts under keys, in one transaction. Returns for each whether the key holds the
    /// new text now, so a call whose result is unknown can be repeated.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn swap_requests(&self, swaps: &[Swap]) -> Result<Vec<bool>, Error>;

    /// Deletes expired keys and abandoned uploads, and finishes interrupted deletions. Returns the time by which rooms
    /// expire, in seconds since 1970.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn expire(&self, clock: Reading) -> Result<u64, Error>;

    /// A chunk of a snapshot. `None` if there is none, such as when the snapshot has been deleted
    /// since: the reader then begins anew.
    ///
    /// # Errors
    /// As for [`Log::append`].
    fn chunk(&self, room: &str, snapshot: u64, number: u32) -> Result<Option<Vec<u8>>, Error>;
}
