//! Idempotency keys, and when they, rooms and histories expire.

use conflux::encode::encode;
use conflux::room::{Content, Record};
use conflux::store::Command;
use conflux_relay::log::{History, Log, PostgresLog, Reading, Retention, Swap, now};

use super::disk::Disk;
use super::postgres::Postgres;
use super::{at, begin};

const DAY: u64 = 24 * 60 * 60;

fn swap(from: Option<&str>, to: &str) -> Swap {
    Swap { id: "key".into(), from: from.map(Into::into), to: to.into() }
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
}

test_on! {
    [sqlite, postgres]:
    rooms_and_keys_expire_only_by_a_confirmed_time,
    what_was_used_while_the_clock_was_behind_does_not_expire_when_it_is_corrected,
}
