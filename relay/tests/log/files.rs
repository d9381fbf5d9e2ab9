//! What the hourly sweep does with files. tests/relay/files-api.mjs covers the routes.

use std::collections::HashSet;

use conflux_relay::log::{
    Database, DatabaseLog, FileError, FileKey, Files as _, Inventory as _, Log as _, PostgresLog,
    Quota, Reading, Seen, UNIT, now,
};

use super::disk::Disk;
use super::postgres::Postgres;
use super::{at, begin};

const HOUR: u64 = 60 * 60;
/// The SHA-256 of "abc".
const ABC: &str = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
/// Two uploads of this size do not fit.
const SIZE: u64 = 600_000;
const QUOTA: Quota = Quota { file: SIZE, room: 1_000_000, total: 1_000_000 };

fn key(id: &str) -> FileKey {
    FileKey { room: "room".into(), id: id.into() }
}

fn an_abandoned_upload_is_deleted_after_a_day<D: Database>(log: &DatabaseLog<D>) {
    log.enable_files().expect("tables");
    log.append("room", at(0, 0), &begin(1, 1)).expect("a room");
    let start = |id, size| log.begin(&key(id), size, Seen::default(), QUOTA);
    let (whole, _) = log.put(&key(ABC), start(ABC, 3).expect("it"), 0, b"abc").expect("stored");
    log.verify(&key(ABC), whole).expect("its hash");
    let piece = vec![7; UNIT as usize];
    let partial = start("partial", SIZE).expect("an upload");
    let (partial, _) = log.put(&key("partial"), partial, 0, &piece).expect("stored");

    log.expire(Reading::Confirmed(now() + 23 * HOUR)).expect("a sweep");
    assert_eq!(start("next", SIZE), Err(FileError::RoomFull(QUOTA.room)));
    assert_eq!(log.read_file(&key("partial"), partial, 0).as_ref(), Ok(&piece));

    log.expire(Reading::Confirmed(now() + 25 * HOUR)).expect("a sweep");
    assert_eq!(log.read_file(&key("partial"), partial, 0), Err(FileError::Missing));
    assert_eq!(log.put(&key("partial"), partial, UNIT, &piece), Err(FileError::Missing));
    assert_eq!(start("next", SIZE).map(|file| file.received), Ok(0));
    let whole = log.find(&key(ABC), Seen::default()).expect("a complete file stays");
    assert_eq!(log.read_file(&key(ABC), whole, 0), Ok(b"abc".to_vec()));
}

#[test]
fn an_abandoned_upload_is_deleted_after_a_day_in_sqlite() {
    an_abandoned_upload_is_deleted_after_a_day(&Disk::new().open().expect("a log"));
}

#[test]
fn an_abandoned_upload_is_deleted_after_a_day_in_postgres() {
    let server = Postgres::shared();
    let log = PostgresLog::connect(&server.database()).expect("a log");
    an_abandoned_upload_is_deleted_after_a_day(&log);
}

#[test]
fn an_omission_while_the_clock_was_behind_counts_from_its_correction() {
    let disk = Disk::new();
    let log = disk.open().expect("a log");
    log.enable_files().expect("tables");
    log.append("room", at(0, 0), &begin(1, 1)).expect("a room");
    let file = log.begin(&key(ABC), 3, Seen::default(), QUOTA).expect("an upload");
    log.verify(&key(ABC), log.put(&key(ABC), file, 0, b"abc").expect("stored").0).expect("it");
    let since = now();
    log.clean_up("room", &HashSet::new(), false).expect("a cleanup");
    let later = since + 1000 * HOUR;
    log.expire(Reading::Corrected { since, now: later }).expect("a sweep");
    assert_eq!(log.list_files("room").expect("a list").files[0].unused_since, Some(1000 * later));
}

#[test]
fn the_files_of_a_room_that_an_older_relay_has_deleted_are_deleted_too() {
    let disk = Disk::new();
    let log = disk.open().expect("a log");
    log.enable_files().expect("tables");
    log.append("room", at(0, 0), &begin(1, 1)).expect("a room");
    let file = log.begin(&key(ABC), 3, Seen::default(), QUOTA).expect("an upload");
    log.put(&key(ABC), file, 0, b"abc").expect("stored");
    let older = rusqlite::Connection::open(disk.path("log")).expect("a connection");
    older.execute_batch("DELETE FROM conflux_rooms; DELETE FROM conflux_records").expect("done");
    log.expire(Reading::Confirmed(now())).expect("a sweep");
    let left =
        "SELECT (SELECT count(*) FROM conflux_files) + (SELECT count(*) FROM conflux_file_chunks)
                + (SELECT count(*) FROM conflux_about WHERE what LIKE 'files %')";
    assert_eq!(older.query_row(left, [], |row| row.get::<_, i64>(0)), Ok(0));
}
