//! Two writers that race on one log, against a simple model of it.

use conflux::room::{Outcome, Position, Record};
use conflux_relay::log::{Log, MemoryLog, PostgresLog, Snapshot};
use rand::{Rng, RngExt, SeedableRng};
use rand_xoshiro::Xoshiro256PlusPlus;

use super::disk::Disk;
use super::postgres::Postgres;
use super::{begin, entries, seeds};

/// What the log must contain: every entry's position, and the id of its record.
type Model = Vec<(Position, u64)>;

/// One of the writers. What it believes of the log is often out of date.
#[derive(Clone, Copy, Default)]
struct Writer {
    end: Position,
}

fn end(model: &Model) -> Position {
    model.last().map_or(Position::default(), |(at, _)| *at)
}

/// Whether the model takes the record, and if so, adds it.
fn append(model: &mut Model, prev: Position, record: &Record) -> bool {
    let is_begin = matches!(record.content, conflux::room::Content::Begin { .. });
    let epoch = end(model).epoch;
    let fits = if is_begin { record.epoch > epoch } else { record.epoch == epoch && epoch > 0 };
    if !fits || end(model) != prev {
        return false;
    }
    for _ in 0..record.indexes() {
        let at = Position::new(end(model).index + 1, record.epoch);
        model.push((at, record.id));
    }
    true
}

/// Everything in the log behind `from`, as the model has it.
fn contents(log: &dyn Log, mut from: Position, max_bytes: usize) -> Option<Model> {
    let mut found = Vec::new();
    loop {
        let batch = log.read("r", from, max_bytes).expect("a log")?;
        let Some(last) = batch.last() else { return Some(found) };
        for stored in &batch {
            let first = stored.end.index + 1 - stored.record.indexes();
            let indexes = first.max(from.index + 1)..=stored.end.index;
            let id = stored.record.id;
            found.extend(indexes.map(|index| (Position::new(index, stored.end.epoch), id)));
        }
        from = last.end;
    }
}

/// A run on a log that `reopen` opens again after a crash.
fn run(seed: u64, mut log: Box<dyn Log>, mut reopen: impl FnMut(Box<dyn Log>) -> Box<dyn Log>) {
    let mut random = Xoshiro256PlusPlus::seed_from_u64(seed);
    let (mut model, mut writers) = (Model::new(), [Writer::default(); 2]);
    let mut last: Option<(Position, Record)> = None;
    let mut snapshots = vec![Position::default()];
    for step in 0..150 {
        let writer = &mut writers[random.random_range(0..2)];
        let id = random.next_u64();
        match random.random_range(0..20) {
            0..=10 => {
                let texts = vec!["text"; random.random_range(1..4)];
                let record = match random.random_range(0..4) {
                    0 => begin(id, writer.end.epoch + 1),
                    _ => entries(id, writer.end.epoch, &texts),
                };
                let is_taken = append(&mut model, writer.end, &record);
                let outcome = log.append("r", writer.end, &record).expect("a log");
                let expected = if is_taken { Outcome::Appended } else { Outcome::Conflict };
                assert_eq!(outcome, expected(end(&model)), "seed {seed}, step {step}");
                last = is_taken.then_some((writer.end, record)).or(last);
                writer.end = end(&model);
            }
            // An append whose answer was lost is repeated.
            11..=13 => {
                if let Some((prev, record)) = &last {
                    let outcome = log.append("r", *prev, record);
                    let expected = Outcome::Appended(record.end_behind(*prev));
                    assert_eq!(outcome, Ok(expected), "seed {seed}, step {step}");
                }
            }
            14 => {
                let Some((at, _)) = model.get(random.random_range(0..=model.len())) else {
                    continue;
                };
                let is_newer = at.index > snapshots[snapshots.len() - 1].index;
                log.put_chunk("r", id, 0, b"state").expect("space");
                let put = log.put_snapshot("r", Snapshot { id, at: *at, chunks: 1 });
                assert_eq!(put, Ok(is_newer), "seed {seed}, step {step}");
                if is_newer {
                    snapshots.push(*at);
                }
            }
            15 | 16 => log = reopen(log),
            _ => {
                // The log goes back to the last snapshot but one, or a little further.
                let from = snapshots[snapshots.len().saturating_sub(2)];
                let from = if snapshots.len() < 3 { Position::default() } else { from };
                let expected = model[from.index as usize..].to_vec();
                let max_bytes = random.random_range(1..500);
                assert_eq!(contents(&*log, from, max_bytes), Some(expected), "seed {seed}");
                assert_eq!(log.end("r"), Ok(end(&model)), "seed {seed}, step {step}");
            }
        }
    }
}

#[test]
fn two_writers_that_race_leave_the_log_that_the_model_has() {
    for seed in seeds(40) {
        run(seed, Box::new(MemoryLog::default()), |log| log);
    }
}

#[test]
fn two_relays_that_race_on_postgres_leave_the_log_that_the_model_has() {
    let server = Postgres::shared();
    for seed in seeds(5) {
        let address = server.database();
        let open = || Box::new(PostgresLog::connect(&address).expect("a log"));
        run(seed, open(), |_| open());
    }
}

#[test]
fn a_log_in_a_file_survives_crashes_with_all_that_it_has_acknowledged() {
    for seed in seeds(20) {
        let (mut disk, mut random) = (Disk::new(), Xoshiro256PlusPlus::seed_from_u64(seed));
        let log = disk.open().expect("a log");
        run(seed, Box::new(log), |log| {
            // The files as they are now: closing the log properly comes too late.
            disk = disk.crashed(&mut random);
            drop(log);
            Box::new(disk.open().unwrap_or_else(|error| panic!("seed {seed}: {error}")))
        });
    }
}
