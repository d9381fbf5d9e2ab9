//! The durable logs of rooms: which entries a room has, and in which order.
//!
//! Appending is **compare-and-append**: the caller says behind which position a record is meant to
//! stand, and the log refuses the record if its end is another one, or if the record's epoch is not
//! that of the last `Begin`. This alone keeps the order. It needs no lock and no clock, and any
//! number of relays can write to one log.
//!
//! **When nobody knows whether a record was appended** (`Outcome::Unknown`), the caller appends
//! the same record, with the same id, behind the same position once more. The log recognises it.
//! Reading instead would prove nothing, because the first attempt may still be under way.
//!
//! Calls block until their transaction is durable, so an async server makes them from a thread of
//! their own: see [`Appender`], which also lets the appends of many rooms share one transaction.
//!
//! Files, lower ones first:
//!
//! - `clock`: how far the system clock is trusted
//! - `types`: the [`Log`] trait, its arguments and its errors
//! - `memory`: logs that end with the process
//! - `sql`: what a log needs of a database
//! - `values`, `tables`, `snapshots`, `requests`: what is stored in one, and what a transaction does with it
//! - `notes`, `revocations`, `lifecycle`, `duties`: revoked tokens, deletions and wake-up times
//! - `history`: each room's actions and some of its states, with `--history`
//! - `files`: each room's files, with `--files`
//! - `archive_rows`, `copies`: a room as it was before a changed reducer replayed it
//! - `deletion`: deletes a room in small transactions
//! - `filesystem`: file system helpers
//! - `database`: logs in a database
//! - `archive`: one room of it, to keep it or to take it elsewhere
//! - `moments`: reads a history, and exports a moment of it
//! - `uploads`: stores, verifies, reads and removes files
//! - `inventory`: lists a room's files, and removes unused ones
//! - `sqlite`: the database in a file
//! - `postgres`: the database for several relays
//! - `leases`: which of them keeps a room
//! - `redb`: the file that older relays have left
//! - `appender`: the thread that appends for all rooms

mod appender;
mod archive;
mod archive_rows;
mod clock;
mod copies;
mod database;
mod deletion;
mod duties;
mod files;
mod filesystem;
mod history;
mod inventory;
mod leases;
mod lifecycle;
mod memory;
mod moments;
mod notes;
mod postgres;
mod redb;
mod requests;
mod revocations;
mod snapshots;
mod sql;
mod sqlite;
mod tables;
mod types;
mod uploads;
mod values;

pub use self::appender::Appender;
pub use self::archive::{RoomInfo, archive_name};
pub use self::clock::{Clock, Reading, now};
pub use self::database::DatabaseLog;
pub use self::duties::{Duty, Page, Report, Status};
pub use self::files::rows::{File, FileKey, PIECE, UNIT};
pub use self::filesystem::{FileId, inherit_owner};
pub use self::history::{Entry, Forgotten, Moment, Outline, Retention, Saved, Window};
pub use self::inventory::{Cleanup, FileList, FileState, Inventory, StoredFile};
pub use self::lifecycle::now_ms;
pub use self::memory::MemoryLog;
pub use self::moments::History;
pub use self::postgres::PostgresLog;
pub use self::sql::Database;
pub use self::sqlite::SqliteLog;
pub use self::types::{Append, ArchiveError, Error, Log, Overview, Snapshot, Swap};
pub use self::uploads::{FileError, Files, Quota, Seen};
