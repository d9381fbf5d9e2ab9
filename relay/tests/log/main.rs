//! The logs of rooms: what every kind of log does (`rules`, `random`), and what becomes of those in
//! a file when the disk loses, damages or refuses something (`faults`).
//!
//! A test that needs PostgreSQL has `postgres` in its name, so that it can be skipped.
#![allow(missing_docs, unreachable_pub)]

/// Turns functions that take a log into one test for each kind of log.
macro_rules! test_on {
    ($logs:tt: $($test:ident,)+) => { $(test_on!($test, $logs);)+ };
    ($test:ident, [$($log:ident),+]) => {
        mod $test {
            $(#[test] fn $log() { crate::$log(super::$test) })+
        }
    };
}

mod archive;
mod disk;
mod expiry;
mod faults;
mod files;
#[path = "../common/port.rs"]
mod port;
#[allow(dead_code, reason = "other test programs use the rest")]
#[path = "../common/postgres.rs"]
mod postgres;
mod random;
mod released;
mod rules;

use conflux::raft::Blob;
use conflux::room::{Content, Epoch, Position, Record};
use conflux_relay::log::{Log, MemoryLog, PostgresLog};

use self::postgres::Postgres;

fn at(index: u64, epoch: Epoch) -> Position {
    Position::new(index, epoch)
}

fn begin(id: u64, epoch: Epoch) -> Record {
    Record { id, epoch, content: Content::Begin { judge: 1, connection: id } }
}

fn entries(id: u64, epoch: Epoch, texts: &[&str]) -> Record {
    let texts = texts.iter().map(|text| Blob::from(*text)).collect();
    Record { id, epoch, content: Content::Entries(texts) }
}

/// The seeds that a test of random faults tries: `few`, or as many as `$CONFLUX_SEEDS` says.
fn seeds(few: u64) -> std::ops::Range<u64> {
    0..std::env::var("CONFLUX_SEEDS").map_or(few, |all| all.parse().expect("a number"))
}

fn memory(test: fn(&dyn Log)) {
    test(&MemoryLog::default());
}

fn sqlite(test: fn(&dyn Log)) {
    test(&disk::Disk::new().open().expect("a log"));
}

fn postgres(test: fn(&dyn Log)) {
    let server = Postgres::shared();
    test(&PostgresLog::connect(&server.database()).expect("a log"));
}
