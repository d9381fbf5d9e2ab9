//! What the service needs of a room's log, and a log in memory. The `Log` trait in `relay/src/log`
//! documents the guarantees that every log gives.

use std::collections::BTreeMap;
use std::convert::Infallible;

use serde::{Deserialize, Serialize};

use crate::raft::Blob;
use crate::room::protocol::{Chunk, ConnectionId, Outcome, Position, Record, Stored};

/// The room's state at a position, in chunks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// A random number, under which the chunks are stored.
    pub id: u64,
    /// The position of the last entry that is contained in the state.
    pub at: Position,
    /// How many chunks there are.
    pub chunks: u32,
}

/// A log with fewer bytes is not cut off.
pub const SHORT_LOG: u64 = 128 << 10;

/// Whether a new snapshot should cut the log off, given the bytes of the records, of the older
/// snapshots and of the new one. A judge stores its state after every pause, and a guest that was
/// away for a while should still get only the actions that it has missed.
pub fn is_worth_cutting(records: u64, older: u64, new: u64) -> bool {
    records >= SHORT_LOG.max(new / 2) || older >= 3 * new + SHORT_LOG
}

/// An operation on the log.
#[derive(Clone, Debug)]
pub enum Request {
    /// Append the record after this position.
    Append(Position, Record),
    /// Read the last position.
    End,
    /// Store a chunk of the snapshot with this id.
    StoreChunk(u64, Chunk),
    /// Store the last chunk of this snapshot, and make it the newest one. The connection, if any,
    /// waits for the result.
    StoreSnapshot(Snapshot, Blob, Option<ConnectionId>),
}

/// The result of a [`Request`].
#[derive(Clone, Copy, Debug)]
pub enum Response {
    /// The outcome of an append.
    Appended(Outcome),
    /// The last position.
    End(Position),
    /// A chunk of the snapshot with this id is stored.
    ChunkStored(u64),
    /// The snapshot's position if the log accepted it, and the request's connection.
    SnapshotStored(Option<Position>, Option<ConnectionId>),
}

/// The reads of a replay.
pub trait Reader {
    /// Why a read fails.
    type Error;
    /// The position up to which the log was compacted.
    fn start(&self) -> Result<Position, Self::Error>;
    /// About `max_bytes` of the records after `from`; `None` if the log lacks that position.
    fn read(&self, from: Position, max_bytes: usize) -> Result<Option<Vec<Stored>>, Self::Error>;
    /// The newest snapshot.
    fn snapshot(&self) -> Result<Option<Snapshot>, Self::Error>;
    /// A chunk of the snapshot with this id, unless it was deleted.
    fn chunk(&self, id: u64, number: u32) -> Result<Option<Blob>, Self::Error>;
}

/// One room's log in memory.
#[derive(Clone, Debug, Default)]
pub struct MemoryLog {
    /// The position up to which the log was compacted.
    pub start: Position,
    /// The records after it.
    pub records: Vec<Stored>,
    /// The last two snapshots, oldest first.
    pub snapshots: Vec<Snapshot>,
    /// The chunks, by snapshot id and number.
    pub chunks: BTreeMap<(u64, u32), Blob>,
}

impl MemoryLog {
    /// Runs a request.
    pub fn execute(&mut self, request: Request) -> Response {
        match request {
            Request::Append(prev, record) => Response::Appended(self.append(prev, &record)),
            Request::End => Response::End(self.end()),
            Request::StoreChunk(id, chunk) => {
                self.chunks.insert((id, chunk.number), chunk.data);
                Response::ChunkStored(id)
            }
            Request::StoreSnapshot(snapshot, last, judge) => {
                self.chunks.insert((snapshot.id, snapshot.chunks - 1), last);
                Response::SnapshotStored(self.put_snapshot(snapshot).then_some(snapshot.at), judge)
            }
        }
    }

    /// The position of the last entry.
    pub fn end(&self) -> Position {
        self.records.last().map_or(self.start, |stored| stored.end)
    }

    /// Appends a record if the log ends at `prev`. Repeating an append is harmless.
    pub fn append(&mut self, prev: Position, record: &Record) -> Outcome {
        if !record.fits(prev, self.end()) {
            let earlier = self.records.iter().rfind(|stored| stored.is_repeated(prev, record));
            return earlier.map_or(Outcome::Conflict(self.end()), |it| Outcome::Appended(it.end));
        }
        let end = record.end_behind(prev);
        self.records.push(Stored { end, record: record.clone() });
        Outcome::Appended(end)
    }

    /// Whether the log has an entry at this position, or was cut off exactly there.
    fn has(&self, at: Position) -> bool {
        let stored = self.records.iter().find(|stored| stored.end.index >= at.index);
        let is_inside = at.index > self.start.index;
        at == self.start || is_inside && stored.is_some_and(|it| it.end.epoch == at.epoch)
    }

    /// Whether the snapshot can become the newest one.
    fn takes(&self, snapshot: Snapshot) -> bool {
        let is_complete = (0..snapshot.chunks).all(|n| self.chunks.contains_key(&(snapshot.id, n)));
        let is_newer = snapshot.at.index > self.snapshots.last().map_or(0, |it| it.at.index);
        is_complete && is_newer && self.has(snapshot.at)
    }

    /// Puts a complete snapshot in place of the newest, unless the log [`is_worth_cutting`].
    pub fn replace_snapshot(&mut self, snapshot: Snapshot) -> bool {
        let bytes = |is_new: bool| {
            let chunks = self.chunks.iter().filter(|((id, _), _)| (*id == snapshot.id) == is_new);
            chunks.map(|(_, chunk)| chunk.len() as u64).sum()
        };
        let records = self.records.iter().map(|it| it.record.bytes() as u64).sum();
        if !self.takes(snapshot) || is_worth_cutting(records, bytes(false), bytes(true)) {
            return false;
        }
        // A log that was cut off begins at its oldest snapshot.
        self.snapshots.truncate(usize::from(self.start.index > 0));
        self.snapshots.push(snapshot);
        self.delete_unused_chunks();
        true
    }

    /// Makes a complete snapshot the newest, and compacts the log up to the previous one.
    pub fn put_snapshot(&mut self, snapshot: Snapshot) -> bool {
        let before = self.snapshots.last().copied();
        if !self.takes(snapshot) {
            return false;
        }
        self.snapshots = before.into_iter().chain([snapshot]).collect();
        if let Some(before) = before {
            // A record that goes on behind the snapshot stays as a whole.
            let cut = self.records.iter().take_while(|it| it.end.index <= before.at.index).count();
            self.start = self.records.drain(..cut).next_back().map_or(self.start, |it| it.end);
        }
        self.delete_unused_chunks();
        true
    }

    fn delete_unused_chunks(&mut self) {
        let kept = &self.snapshots;
        self.chunks.retain(|(id, _), _| kept.iter().any(|snapshot| snapshot.id == *id));
    }
}

impl Reader for MemoryLog {
    type Error = Infallible;

    fn start(&self) -> Result<Position, Infallible> {
        Ok(self.start)
    }

    fn read(&self, from: Position, max_bytes: usize) -> Result<Option<Vec<Stored>>, Infallible> {
        let mut bytes = 0;
        let after = self.records.iter().skip_while(|stored| stored.end.index <= from.index);
        let fitting = after.take_while(|stored| {
            let is_first = bytes == 0;
            bytes += stored.record.bytes();
            is_first || bytes <= max_bytes
        });
        Ok(self.has(from).then(|| fitting.cloned().collect()))
    }

    fn snapshot(&self) -> Result<Option<Snapshot>, Infallible> {
        Ok(self.snapshots.last().copied())
    }

    fn chunk(&self, id: u64, number: u32) -> Result<Option<Blob>, Infallible> {
        Ok(self.chunks.get(&(id, number)).cloned())
    }
}
