//! The durable logs of rooms: which entries a room has, and in which order.
//!
//! Appending is **compare-and-append**: the caller says behind which position a record is meant to
//! stand, and the log refuses the record if its end is another one, or if the record's epoch is not
//! that of the last `Begin`. This alone keeps the order. It needs no lock and no clock, and any
//! number of relays can write to one log.
//!
//! **When nobody knows whether a record was appended** ([`Outcome::Unknown`]), the caller appends
//! the same record, with the same id, behind the same position once more. The log recognises it.
//! Reading instead would prove nothing, because the first attempt may still be under way.
//!
//! Calls block until their transaction is durable, so an async server makes them from a thread of
//! their own: see [`Appender`], which also lets the appends of many rooms share one transaction.
//!
//! Files, lower ones first:
//!
//! - `types`: appends, snapshots and errors
//! - `clock`: how far the system clock is trusted
//! - this file: the trait
//! - `memory`: logs that end with the process
//! - `sql`: what a log needs of a database
//! - `values`, `tables`, `requests`: what is stored in one, and what a transaction does with it
//! - `deletion`: deletes a room in small transactions
//! - `files`: file system helpers
//! - `database`: logs in a database
//! - `archive`: one room of it, to keep it or to take it elsewhere
//! - `sqlite`: the database in a file
//! - `postgres`: the database for several relays
//! - `leases`: which of them keeps a room
//! - `redb`: the file that older relays have left
//! - `appender`: the thread that appends for all rooms

mod appender;
mod archive;
mod clock;
mod database;
mod deletion;
mod files;
mod leases;
mod memory;
mod postgres;
mod redb;
mod requests;
mod sql;
mod sqlite;
mod tables;
mod types;
mod values;

use std::path::Path;

use conflux::room::{Outcome, Position, Record, Stored};

pub use self::appender::Appender;
pub use self::archive::{ArchiveError, RoomInfo, archive_name};
pub use self::clock::{Clock, Reading, now};
pub use self::database::DatabaseLog;
pub use self::files::{FileId, inherit_owner};
pub use self::memory::MemoryLog;
pub use self::postgres::PostgresLog;
pub use self::requests::RUNNING;
pub use self::sql::Database;
pub use self::sqlite::SqliteLog;
pub use self::types::{Append, Error, Snapshot, Swap};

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

    /// Deletes expired keys, and finishes interrupted deletions. Returns the time by which rooms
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
