//! What every kind of log does.

use conflux::room::Outcome;
use conflux_relay::log::{Append, Log, Snapshot};

use super::{at, begin, entries};

const START: conflux::room::Position = conflux::room::Position { index: 0, epoch: 0 };

/// Appends a record that the log must take.
fn append(log: &dyn Log, record: conflux::room::Record) -> conflux::room::Position {
    let end = log.end("r").expect("an end");
    let behind = record.end_behind(end);
    assert_eq!(log.append("r", end, &record), Ok(Outcome::Appended(behind)));
    behind
}

/// The ids of the records behind a position.
fn ids(log: &dyn Log, from: conflux::room::Position, max_bytes: usize) -> Option<Vec<u64>> {
    let found = log.read("r", from, max_bytes).expect("a log");
    found.map(|found| found.iter().map(|stored| stored.record.id).collect())
}

fn a_record_is_appended_behind_the_end_and_nowhere_else(log: &dyn Log) {
    assert_eq!(log.end("r"), Ok(START));
    assert_eq!(log.append("r", START, &begin(1, 1)), Ok(Outcome::Appended(at(1, 1))));
    let two = entries(2, 1, &["a", "b"]);
    assert_eq!(log.append("r", at(1, 1), &two), Ok(Outcome::Appended(at(3, 1))));
    for prev in [START, at(1, 1), at(2, 1), at(4, 1), at(3, 2)] {
        let late = entries(3, 1, &["late"]);
        assert_eq!(log.append("r", prev, &late), Ok(Outcome::Conflict(at(3, 1))), "{prev:?}");
    }
    assert_eq!(log.end("r"), Ok(at(3, 1)));
    assert_eq!(ids(log, START, 1_000), Some(vec![1, 2]));
}

fn what_an_old_judge_still_proposes_is_refused(log: &dyn Log) {
    append(log, begin(1, 1));
    let end = append(log, begin(2, 2));
    for old in [entries(3, 1, &["old"]), begin(4, 1), begin(5, 2)] {
        assert_eq!(log.append("r", end, &old), Ok(Outcome::Conflict(end)));
    }
    append(log, entries(6, 2, &["new"]));
}

fn a_record_that_is_appended_again_is_recognised_and_not_doubled(log: &dyn Log) {
    let prev = append(log, begin(1, 1));
    let record = entries(2, 1, &["a", "b"]);
    let end = append(log, record.clone());
    assert_eq!(log.append("r", prev, &record), Ok(Outcome::Appended(end)));
    // Also when the log has gone on, and in another epoch.
    append(log, begin(3, 2));
    assert_eq!(log.append("r", prev, &record), Ok(Outcome::Appended(end)));
    assert_eq!(ids(log, START, 1_000), Some(vec![1, 2, 3]));
    // The same content with another id is another record.
    let other = entries(4, 1, &["a", "b"]);
    assert_eq!(log.append("r", prev, &other), Ok(Outcome::Conflict(at(4, 2))));
}

fn rooms_do_not_hear_of_each_other(log: &dyn Log) {
    let to = |room: &str, id| Append { room: room.into(), prev: START, record: begin(id, 1) };
    let appends = [to("r", 1), to("", 2), to("r2", 3), to("r", 4)];
    let outcomes: Vec<_> = log.append_all(&appends).into_iter().map(Result::unwrap).collect();
    let appended = Outcome::Appended(at(1, 1));
    assert_eq!(outcomes, [appended, appended, appended, Outcome::Conflict(at(1, 1))]);
    for (room, id) in [("r", 1), ("", 2), ("r2", 3)] {
        let found = log.read(room, START, 1_000).expect("a log").expect("the beginning");
        assert_eq!((found.len(), found[0].record.id), (1, id));
    }
    assert_eq!(log.end("r1"), Ok(START));
}

fn reading_begins_behind_a_position_that_the_log_has(log: &dyn Log) {
    append(log, begin(1, 1));
    append(log, entries(2, 1, &["a", "b", "c"]));
    append(log, begin(3, 4));
    append(log, entries(4, 4, &["d"]));
    assert_eq!(ids(log, at(1, 1), 1_000), Some(vec![2, 3, 4]));
    assert_eq!(ids(log, at(3, 1), 1_000), Some(vec![2, 3, 4]), "inside of a record");
    assert_eq!(ids(log, at(4, 1), 1_000), Some(vec![3, 4]));
    assert_eq!(ids(log, at(6, 4), 1_000), Some(vec![]), "the end");
    assert_eq!(ids(log, START, 1), Some(vec![1]), "always one record");
    assert_eq!(ids(log, START, 100), Some(vec![1, 2]));
    // Positions of another history.
    for other in [at(0, 1), at(1, 2), at(5, 1), at(6, 1), at(7, 4)] {
        assert_eq!(ids(log, other, 1_000), None, "{other:?}");
    }
}

/// Stores the chunks of a snapshot and makes it the newest one.
fn snapshot(log: &dyn Log, id: u64, at: conflux::room::Position) -> bool {
    for number in 0..2 {
        log.put_chunk("r", id, number, &[number as u8; 3]).expect("space");
    }
    log.put_snapshot("r", Snapshot { id, at, chunks: 2 }).expect("space")
}

fn a_snapshot_counts_when_all_of_it_is_there_and_the_log_has_its_position(log: &dyn Log) {
    append(log, begin(1, 1));
    append(log, entries(2, 1, &["a", "b"]));
    log.put_chunk("r", 7, 0, b"one").expect("space");
    log.put_chunk("r", 7, 2, b"three").expect("space");
    let incomplete = Snapshot { id: 7, at: at(2, 1), chunks: 2 };
    assert_eq!(log.put_snapshot("r", incomplete), Ok(false), "chunk 1 is missing");
    for elsewhere in [START, at(2, 2), at(4, 1)] {
        assert!(!snapshot(log, 8, elsewhere), "{elsewhere:?}");
    }
    assert_eq!(log.snapshot("r"), Ok(None));
    assert!(snapshot(log, 9, at(2, 1)));
    assert!(!snapshot(log, 10, at(2, 1)), "it is not newer");
    assert_eq!(log.snapshot("r"), Ok(Some(Snapshot { id: 9, at: at(2, 1), chunks: 2 })));
    assert_eq!(log.chunk("r", 9, 1), Ok(Some(vec![1; 3])));
    assert_eq!(log.chunk("r", 7, 0), Ok(None), "what no snapshot has named is deleted");
}

fn the_log_is_cut_off_behind_the_last_snapshot_but_one(log: &dyn Log) {
    append(log, begin(1, 1));
    let old = entries(2, 1, &["a", "b"]);
    append(log, old.clone());
    append(log, entries(3, 1, &["c", "d"]));
    append(log, entries(4, 1, &["e"]));
    assert!(snapshot(log, 7, at(4, 1)));
    assert_eq!(ids(log, START, 1_000), Some(vec![1, 2, 3, 4]), "nothing is cut off yet");
    assert!(snapshot(log, 8, at(6, 1)));
    // The first snapshot is at an entry in the middle of the third record.
    assert_eq!(ids(log, at(4, 1), 1_000), Some(vec![3, 4]));
    assert_eq!(ids(log, at(3, 1), 1_000), Some(vec![3, 4]));
    assert_eq!((ids(log, START, 1_000), ids(log, at(2, 1), 1_000)), (None, None));
    assert_eq!(log.chunk("r", 7, 0), Ok(Some(vec![0; 3])), "others may still read it");
    // Nobody can tell any more whether this had been appended.
    assert_eq!(log.append("r", at(1, 1), &old), Ok(Outcome::Conflict(at(6, 1))));
    append(log, entries(5, 1, &["f"]));
    assert!(snapshot(log, 9, at(7, 1)));
    assert_eq!((log.chunk("r", 7, 0), ids(log, at(5, 1), 1_000)), (Ok(None), None));
    assert_eq!((ids(log, at(6, 1), 1_000), log.end("r")), (Some(vec![5]), Ok(at(7, 1))));
}

test_on! {
    [memory, sqlite, postgres]:
    a_record_is_appended_behind_the_end_and_nowhere_else,
    what_an_old_judge_still_proposes_is_refused,
    a_record_that_is_appended_again_is_recognised_and_not_doubled,
    rooms_do_not_hear_of_each_other,
    reading_begins_behind_a_position_that_the_log_has,
    a_snapshot_counts_when_all_of_it_is_there_and_the_log_has_its_position,
    the_log_is_cut_off_behind_the_last_snapshot_but_one,
}
