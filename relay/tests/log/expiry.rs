//! Idempotency keys, and when they, rooms and histories expire.

use conflux::encode::encode;
use conflux::room::{Content, Record};
use conflux::store::{Command, Performer};
use conflux_relay::log::{
    History, Log, PostgresLog, Reading, Report, Retention, SqliteLog, Swap, Window, now,
};
use rusqlite::Connection;

use super::disk::Disk;
use super::postgres::Postgres;
use super::{at, begin};

const DAY: u64 = 24 * 60 * 60;

fn swap(from: Option<&str>, to: &str) -> Swap {
    Swap { room: "r".into(), id: "key".into(), from: from.map(Into::into), to: to.into() }
}

fn add_room_and_key(log: &dyn Log) {
    log.append("r", at(0, 0), &begin(1, 1)).expect("a room");
    log.swap_requests(&[swap(None, "answer")]).expect("a key");
}

/// Whether the room and the key survive this reading, with `--forget-after 90`.
fn survive(log: &dyn Log, reading: Reading) -> [bool; 2] {
    let trusted = log.expire(reading).expect("a time");
    let unused = log.unused(trusted - 90 * DAY).expect("rooms");
    [unused.is_empty(), log.request("key").expect("a key").is_some()]
}

fn of_two_changes_to_a_key_only_the_first_succeeds_and_can_be_repeated(log: &dyn Log) {
    for (from, first, second) in [(None, "a", "b"), (Some("a"), "c", "d")] {
        let swaps = [first, second, first].map(|to| swap(from, to));
        assert_eq!(log.swap_requests(&swaps), Ok(vec![true, false, true]));
        assert_eq!(log.request("key"), Ok(Some(first.into())));
    }
}

fn rooms_and_keys_expire_only_by_a_confirmed_time(log: &dyn Log) {
    add_room_and_key(log);
    assert_eq!(survive(log, Reading::Unconfirmed(now() + 100 * DAY)), [true, true]);
    assert_eq!(survive(log, Reading::Confirmed(now() + 6 * DAY)), [true, true]);
    assert_eq!(survive(log, Reading::Confirmed(now() + 8 * DAY)), [true, false]);
    assert_eq!(survive(log, Reading::Confirmed(now() + 100 * DAY)), [false, false]);
}

fn what_was_used_while_the_clock_was_behind_does_not_expire_when_it_is_corrected(log: &dyn Log) {
    add_room_and_key(log);
    let right = now() + 100 * DAY;
    assert_eq!(survive(log, Reading::Corrected { since: now(), now: right }), [true, true]);
    assert_eq!(survive(log, Reading::Confirmed(right + 3_600)), [true, true]);
}

fn a_deletion_removes_the_answers_of_its_room_only(log: &dyn Log) {
    log.append("r", at(0, 0), &begin(1, 1)).expect("a room");
    let key = |number: usize| Swap {
        room: if number == 0 { "r2" } else { "r" }.into(),
        id: number.to_string(),
        ..swap(None, "answer")
    };
    log.swap_requests(&(0..250).map(key).collect::<Vec<_>>()).expect("keys");
    log.delete_for_good("r").expect("a deletion");
    let text = |number: usize| log.request(&number.to_string()).expect("a key").expect("a text");
    assert_eq!(text(0), "answer");
    assert!((1..250).all(|number| text(number).contains("ROOM_DELETED")));
}

fn a_room_with_a_timer_is_not_forgotten_before_it_is_due(log: &dyn Log) {
    add_room_and_key(log);
    let wake = Some(Some(1000 * (now() + 200 * DAY)));
    log.report(&[("r".into(), Report::Left { index: 1, done: Vec::new(), wake })])
        .expect("a timer");
    let forget = |days| log.forget("r", now() + days * DAY, None).expect("an answer");
    assert_eq!([100, 199, 201].map(forget), [false, false, true]);
    assert!(log.request("key").expect("a key").is_some_and(|it| it.contains("ROOM_DELETED")));
}

const RETENTION: Option<Retention> = Some(Retention { days: 30, max_bytes: u64::MAX });

fn check_retention(log: &(impl Log + History)) {
    let states = [
        Command::Found { version: 1, state: "1".into() },
        Command::Upgrade { version: 2, state: "2".into() },
    ];
    let content = Content::Entries(states.iter().map(|it| encode(it).into()).collect());
    log.append("r", at(0, 0), &begin(1, 1)).expect("a room");
    log.append("r", at(1, 1), &Record { id: 2, epoch: 1, content }).expect("two states");
    let versions_after = |days| {
        log.expire(Reading::Confirmed(now() + days * DAY)).expect("a time");
        let states = log.outline("r", u64::MAX).expect("a history").states;
        states.iter().map(|it| it.version).collect::<Vec<_>>()
    };
    assert_eq!([0, 29, 31].map(versions_after), [vec![1, 2], vec![1, 2], vec![2]]);
}

/// A log whose history has 20 actions of 1 MB, at the indexes 3 to 22.
fn large_history(disk: &Disk) -> SqliteLog {
    let log = disk.open().and_then(|it| it.with_history(RETENTION)).expect("a log");
    let open = Command::Open { nonce: 2, by: Performer::default() };
    let action = |seq| {
        let (verdicts, action) = (Vec::new(), "1".repeat(1 << 20).as_str().into());
        Command::Action { version: 1, session: 2, seq, ack: seq, verdicts, action }
    };
    let commands = [open].into_iter().chain((1..=20).map(action));
    let content = Content::Entries(commands.map(|it| encode(&it).into()).collect());
    log.append("r", at(0, 0), &begin(1, 1)).expect("a room");
    log.append("r", at(1, 1), &Record { id: 2, epoch: 1, content }).expect("actions");
    log
}

#[test]
fn a_history_of_many_transactions_is_forgotten_and_deleted_completely() {
    let disk = Disk::new();
    let log = large_history(&disk);
    assert_eq!(log.forget_before("r", 13).map(|it| it.actions), Ok(10));
    assert_eq!(log.delete("r"), Ok(true));
    let all = Window { after: Some(0), before: Some(u64::MAX), limit: 1 };
    assert_eq!(log.entries("r", all).map(|it| it.len()), Ok(0));
}

/// SQLite has one writer, so other rooms wait for as long as a transaction takes.
#[test]
fn one_transaction_deletes_at_most_4_mb_of_a_history() {
    let deletions: [fn(&SqliteLog) -> bool; 2] =
        [|log| log.forget_before("r", u64::MAX).is_ok(), |log| log.delete("r").is_ok()];
    for delete in deletions {
        let disk = Disk::new();
        let log = large_history(&disk);
        log.outline("r", 0).expect("a history");
        let sql = Connection::open(disk.path("log")).expect("a connection");
        sql.execute_batch(
            "CREATE TRIGGER fail BEFORE DELETE ON conflux_history_actions WHEN old.at_index = 7
             BEGIN SELECT RAISE(ABORT, 'the fifth action'); END",
        )
        .expect("a trigger");
        assert!(!delete(&log));
        let query = "SELECT count(*) FROM conflux_history_actions";
        assert_eq!(sql.query_row(query, [], |row| row.get(0)), Ok(16));
    }
}

#[test]
fn a_history_in_sqlite_keeps_only_what_is_needed_for_its_days() {
    let disk = Disk::new();
    check_retention(&disk.open().and_then(|it| it.with_history(RETENTION)).expect("a log"));
}

#[test]
fn a_history_in_postgres_keeps_only_what_is_needed_for_its_days() {
    let server = Postgres::shared();
    let log = PostgresLog::connect(&server.database());
    check_retention(&log.and_then(|it| it.with_history(RETENTION)).expect("a log"));
}

test_on! {
    [memory, sqlite, postgres]:
    of_two_changes_to_a_key_only_the_first_succeeds_and_can_be_repeated,
    a_deletion_removes_the_answers_of_its_room_only,
    a_room_with_a_timer_is_not_forgotten_before_it_is_due,
}

test_on! {
    [sqlite, postgres]:
    rooms_and_keys_expire_only_by_a_confirmed_time,
    what_was_used_while_the_clock_was_behind_does_not_expire_when_it_is_corrected,
}
