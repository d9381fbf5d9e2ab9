//! Logs in a file that loses or damages something, and transactions that rooms share.

use std::sync::{Arc, mpsc};
use std::thread;

use conflux::room::{Outcome, Position, Record};
use conflux_relay::log::{Append, Appender, Error, Log, PostgresLog, SqliteLog};
use rand::{RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;
use rusqlite::Connection;

use super::disk::Disk;
use super::postgres::Postgres;
use super::{at, begin, entries, seeds};

const ROOMS: [&str; 3] = ["a", "b", "c"];

fn append(room: &str, prev: Position, record: Record) -> Append {
    Append { room: room.into(), prev, record }
}

/// A log on a disk of its own, with three rooms of two records each.
fn three_rooms() -> (Disk, SqliteLog) {
    let disk = Disk::new();
    let log = disk.open().expect("a log");
    let begins = ROOMS.map(|room| append(room, Position::default(), begin(1, 1)));
    assert_eq!(log.append_all(&begins), vec![Ok(Outcome::Appended(at(1, 1))); 3]);
    let second = ROOMS.map(|room| append(room, at(1, 1), entries(2, 1, &[&text(room)])));
    assert_eq!(log.append_all(&second), vec![Ok(Outcome::Appended(at(2, 1))); 3]);
    (disk, log)
}

/// What a room's entry says, long enough to be found on the disk.
fn text(room: &str) -> String {
    format!("this is what somebody wrote in the room {room}")
}

fn records(log: &SqliteLog, room: &str) -> Result<Vec<Record>, Error> {
    let (mut from, mut all) = (Position::default(), Vec::new());
    loop {
        let found = log.read(room, from, usize::MAX)?.expect("a position that it has");
        let Some(last) = found.last() else { return Ok(all) };
        from = last.end;
        all.extend(found.into_iter().map(|stored| stored.record));
    }
}

#[test]
fn when_the_power_fails_a_transaction_has_happened_as_a_whole_or_not_at_all() {
    let (disk, log) = three_rooms();
    let before = disk.bytes()[1].len();
    let third = ROOMS.map(|room| append(room, at(2, 1), entries(3, 1, &["x", "y"])));
    assert_eq!(log.append_all(&third), vec![Ok(Outcome::Appended(at(4, 1))); 3]);
    let [file, changes] = disk.bytes();
    let complete = *disk.transactions().last().expect("a transaction");
    let (mut kept, mut lost) = (0, 0);
    for seed in seeds(40) {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let length = random.random_range(before..=changes.len());
        let disk = Disk::with([file.clone(), changes[..length].to_vec()]);
        let log = disk.open().unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        let ends = ROOMS.map(|room| log.end(room).expect("a log"));
        let expected = if length >= complete { at(4, 1) } else { at(2, 1) };
        assert_eq!(ends, [expected; 3], "seed {seed}");
        *(if length >= complete { &mut kept } else { &mut lost }) += 1;
        // Whoever does not know what happened appends the same again.
        assert_eq!(log.append_all(&third), vec![Ok(Outcome::Appended(at(4, 1))); 3]);
        for room in ROOMS {
            assert_eq!(records(&log, room).expect("a log").len(), 3, "seed {seed}");
        }
    }
    assert!(lost > 5, "{kept} and {lost}");
}

#[test]
fn damage_in_one_room_stops_that_room_only() {
    let (disk, log) = three_rooms();
    drop(log);
    let [mut bytes, _] = disk.bytes();
    let wanted = text("b");
    let places: Vec<_> = bytes.windows(wanted.len()).enumerate().collect();
    let places = places.into_iter().filter(|(_, window)| *window == wanted.as_bytes());
    let places: Vec<_> = places.map(|(place, _)| place).collect();
    assert!(!places.is_empty());
    for place in places {
        bytes[place] = b'T';
    }
    let disk = Disk::with([bytes, Vec::new()]);
    let log = disk.open().expect("a log");
    let what = "the record at index 2 has the wrong checksum".to_string();
    let damaged = Error::Damaged { room: "b".into(), what };
    assert_eq!(log.end("b"), Err(damaged.clone()), "a room reads its end when it is opened");
    assert_eq!(records(&log, "b"), Err(damaged.clone()));
    let told = "the log of the room \"b\" is damaged: the record at index 2 has the wrong checksum";
    assert_eq!(damaged.to_string(), told);
    let third = ["a", "c"].map(|room| append(room, at(2, 1), entries(3, 1, &["x"])));
    assert_eq!(log.append_all(&third), vec![Ok(Outcome::Appended(at(3, 1))); 2]);
    assert_eq!(records(&log, "a").map(|found| found.len()), Ok(3));
}

#[test]
fn a_room_whose_records_are_lost_does_not_begin_anew() {
    let (disk, log) = three_rooms();
    let database = Connection::open(disk.path("log")).expect("a database");
    for statement in [
        "DELETE FROM conflux_records WHERE room = 'a' AND first = 2",
        "DELETE FROM conflux_rooms WHERE name = 'b'",
    ] {
        assert_eq!(database.execute(statement, []), Ok(1));
    }
    for room in ["a", "b"] {
        let damaged = Error::Damaged { room: room.into(), what: "its end is missing".into() };
        assert_eq!(log.end(room), Err(damaged));
        let new = append(room, Position::default(), begin(1, 1));
        let results = log.append_all(&[new, append("c", at(2, 1), entries(3, 1, &["x"]))]);
        assert!(matches!(results[0], Err(Error::Damaged { .. })), "{results:?}");
        assert_eq!(results[1], Ok(Outcome::Appended(at(3, 1))), "the others go on");
    }
}

#[test]
fn from_a_damaged_file_a_room_reads_what_was_written_or_is_told_of_the_damage() {
    let (disk, log) = three_rooms();
    for id in 3..40 {
        let text = |room| entries(id, 1, &[&text(room), &text(room)]);
        let more = ROOMS.map(|room| append(room, log.end(room).expect("a log"), text(room)));
        assert!(log.append_all(&more).iter().all(Result::is_ok));
    }
    let right = ROOMS.map(|room| records(&log, room).expect("a log"));
    drop(log);
    let [good, _] = disk.bytes();
    let used: Vec<_> = (0..good.len()).filter(|place| good[*place] != 0).collect();
    let (mut damaged, mut unharmed, mut refused) = (0, 0, 0);
    for seed in seeds(300) {
        let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
        let mut bytes = good.clone();
        bytes[used[random.random_range(0..used.len())]] ^= 1 << random.random_range(0..8);
        let disk = Disk::with([bytes, Vec::new()]);
        let Ok(log) = disk.open() else {
            refused += 1;
            continue;
        };
        for (room, right) in ROOMS.into_iter().zip(&right) {
            match records(&log, room) {
                Ok(found) => {
                    assert_eq!(found, *right, "seed {seed}");
                    unharmed += 1;
                }
                Err(Error::Damaged { .. }) => damaged += 1,
                Err(error) => panic!("seed {seed}: {error}"),
            }
        }
    }
    assert!(damaged > 20 && unharmed > 500, "rooms: {damaged} damaged, {unharmed} unharmed");
    // A file that cannot be opened does no harm either, but then all rooms stand still.
    assert!(refused < unharmed / 10, "the file could not be opened {refused} times");
}

#[test]
fn appends_of_many_rooms_share_one_transaction() {
    let disk = Disk::new();
    let log = disk.open().expect("a log");
    let many: Vec<_> = (0..100)
        .map(|room| append(&format!("room {room}"), Position::default(), begin(1, 1)))
        .collect();
    let before = disk.transactions().len();
    assert!(log.append_all(&many).iter().all(Result::is_ok));
    assert_eq!(disk.transactions().len() - before, 1);
}

#[test]
fn what_arrives_during_a_transaction_goes_into_the_next_one_together() {
    let disk = Disk::new();
    let log = Arc::new(disk.open().expect("a log"));
    let appender = Appender::new(log.clone());
    let (done, results) = mpsc::channel();
    let before = disk.transactions().len();
    // The appender cannot go on to the second transaction before the first result was taken.
    let (go, wait) = mpsc::channel::<()>();
    appender.submit(append("first", Position::default(), begin(1, 1)), move |_| {
        wait.recv().expect("the test goes on");
    });
    for room in 0..100 {
        let done = done.clone();
        let one = append(&format!("room {room}"), Position::default(), begin(1, 1));
        appender.submit(one, move |result| done.send(result).expect("the test waits"));
    }
    go.send(()).expect("the appender waits");
    drop((appender, done));
    let results: Vec<_> = results.iter().collect();
    assert_eq!(results, vec![Ok(Outcome::Appended(at(1, 1))); 100]);
    // The first may have been joined by some, if it was slow to begin.
    assert!(disk.transactions().len() - before <= 2);
}

#[test]
fn when_postgres_has_not_waited_for_its_standby_nobody_knows_what_happened() {
    let server = Postgres::start();
    let log = PostgresLog::connect(&server.database()).expect("a log");
    assert_eq!(log.append("r", at(0, 0), &begin(1, 1)), Ok(Outcome::Appended(at(1, 1))));
    server.wait_for_standbys("nobody");
    let record = entries(2, 1, &["x"]);
    let appended = thread::scope(|scope| {
        let appending = scope.spawn(|| log.append("r", at(1, 1), &record));
        while !appending.is_finished() {
            let waiting = "SELECT pg_cancel_backend(pid) FROM pg_stat_activity \
                           WHERE wait_event = 'SyncRep'";
            server.execute(waiting).expect("cancelled");
        }
        appending.join().expect("no panic")
    });
    assert_eq!(appended, Ok(Outcome::Unknown));
    server.wait_for_standbys("");
    assert_eq!(log.append("r", at(1, 1), &record), Ok(Outcome::Appended(at(2, 1))));
}
