//! Logs that end with the process, for tests and for rooms that nobody needs to keep.

use std::collections::{BTreeMap, HashMap};
use std::path::Path;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use conflux::room::{Outcome, Position, Record, Stored};

use super::clock;
use super::requests::KEPT;
use super::{Append, ArchiveError, Error, Log, Reading, Snapshot, Swap};

/// Seconds since 1970. These logs end with the process, so the monotonic clock is enough for them.
fn now() -> u64 {
    static START: LazyLock<(u64, Instant)> = LazyLock::new(|| (clock::now(), Instant::now()));
    START.0 + START.1.elapsed().as_secs()
}

/// Logs in memory.
#[derive(Debug, Default)]
pub struct MemoryLog {
    rooms: Mutex<HashMap<String, Room>>,
    /// When each idempotency key was written, and its text.
    requests: Mutex<HashMap<String, (u64, String)>>,
}

#[derive(Debug, Default)]
struct Room {
    /// The position up to which the log was cut off.
    start: Position,
    records: Vec<Stored>,
    /// The last snapshot but one, if there is one, and the last.
    snapshots: Vec<Snapshot>,
    chunks: BTreeMap<(u64, u32), Vec<u8>>,
    /// When somebody has entered it, in seconds since 1970.
    used: u64,
}

impl Room {
    fn end(&self) -> Position {
        self.records.last().map_or(self.start, |stored| stored.end)
    }

    fn append(&mut self, prev: Position, record: &Record) -> Outcome {
        if let Some(stored) = self.records.iter().find(|stored| stored.is_repeated(prev, record)) {
            return Outcome::Appended(stored.end);
        }
        if !record.fits(prev, self.end()) {
            return Outcome::Conflict(self.end());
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

    fn put_snapshot(&mut self, snapshot: Snapshot) -> bool {
        let before = self.snapshots.last().copied();
        let is_complete = (0..snapshot.chunks).all(|n| self.chunks.contains_key(&(snapshot.id, n)));
        let is_newer = before.is_none_or(|before| snapshot.at.index > before.at.index);
        if !is_complete || !is_newer || snapshot.at.index == 0 || !self.has(snapshot.at) {
            return false;
        }
        self.snapshots = before.into_iter().chain([snapshot]).collect();
        if let Some(before) = before {
            // A record that goes on behind the snapshot stays as a whole.
            let cut = self.records.iter().take_while(|it| it.end.index <= before.at.index).count();
            self.start = self.records.drain(..cut).next_back().map_or(self.start, |it| it.end);
        }
        let kept = &self.snapshots;
        self.chunks.retain(|(id, _), _| kept.iter().any(|snapshot| snapshot.id == *id));
        true
    }
}

impl MemoryLog {
    fn rooms(&self) -> MutexGuard<'_, HashMap<String, Room>> {
        self.rooms.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn requests(&self) -> MutexGuard<'_, HashMap<String, (u64, String)>> {
        self.requests.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn with<T: Default>(&self, room: &str, read: impl FnOnce(&Room) -> T) -> T {
        self.rooms().get(room).map(read).unwrap_or_default()
    }
}

impl Log for MemoryLog {
    fn append_all(&self, appends: &[Append]) -> Vec<Result<Outcome, Error>> {
        let mut rooms = self.rooms();
        let one = |append: &Append| {
            let new = || Room { used: now(), ..Room::default() };
            let room = rooms.entry(append.room.clone()).or_insert_with(new);
            Ok(room.append(append.prev, &append.record))
        };
        appends.iter().map(one).collect()
    }

    fn end(&self, room: &str) -> Result<Position, Error> {
        Ok(self.with(room, Room::end))
    }

    fn start(&self, room: &str) -> Result<Position, Error> {
        Ok(self.with(room, |room| room.start))
    }

    fn size(&self, room: &str) -> Result<u64, Error> {
        let records = |room: &Room| room.records.iter().map(|it| it.record.bytes()).sum::<usize>();
        let chunks = |room: &Room| room.chunks.values().map(|chunk| chunk.len()).sum::<usize>();
        Ok(self.with(room, |room| records(room) + chunks(room)) as u64)
    }

    fn read(
        &self,
        room: &str,
        from: Position,
        max_bytes: usize,
    ) -> Result<Option<Vec<Stored>>, Error> {
        let rooms = self.rooms();
        let empty = Room::default();
        let room = rooms.get(room).unwrap_or(&empty);
        if !room.has(from) {
            return Ok(None);
        }
        let mut bytes = 0;
        let behind = room.records.iter().skip_while(|stored| stored.end.index <= from.index);
        let fitting = behind.take_while(|stored| {
            let is_first = bytes == 0;
            bytes += stored.record.bytes();
            is_first || bytes <= max_bytes
        });
        Ok(Some(fitting.cloned().collect()))
    }

    fn put_chunk(&self, room: &str, snapshot: u64, number: u32, chunk: &[u8]) -> Result<(), Error> {
        let mut rooms = self.rooms();
        let room = rooms.entry(room.into()).or_default();
        room.chunks.insert((snapshot, number), chunk.into());
        Ok(())
    }

    fn put_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error> {
        Ok(self.rooms().get_mut(room).is_some_and(|room| room.put_snapshot(snapshot)))
    }

    fn touch(&self, room: &str) -> Result<(), Error> {
        if let Some(room) = self.rooms().get_mut(room) {
            room.used = now();
        }
        Ok(())
    }

    fn unused(&self, since: u64) -> Result<Vec<String>, Error> {
        let rooms = self.rooms();
        let unused = rooms.iter().filter(|(_, room)| room.used < since);
        Ok(unused.map(|(name, _)| name.clone()).collect())
    }

    fn forget(&self, room: &str, since: u64, _: Option<&Path>) -> Result<bool, ArchiveError> {
        let mut rooms = self.rooms();
        let is_unused = rooms.get(room).is_some_and(|room| room.used < since);
        Ok(is_unused && rooms.remove(room).is_some())
    }

    fn request(&self, id: &str) -> Result<Option<String>, Error> {
        Ok(self.requests().get(id).map(|(_, text)| text.clone()))
    }

    fn swap_requests(&self, swaps: &[Swap]) -> Result<Vec<bool>, Error> {
        let mut requests = self.requests();
        let one = |Swap { id, from, to }: &Swap| {
            let fits = requests.get(id).is_none_or(|(_, it)| it == to || Some(it) == from.as_ref());
            if fits {
                requests.insert(id.clone(), (now(), to.clone()));
            }
            fits
        };
        Ok(swaps.iter().map(one).collect())
    }

    fn expire(&self, _: Reading) -> Result<u64, Error> {
        self.requests().retain(|_, (written, _)| *written + KEPT >= now());
        Ok(now())
    }

    fn snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error> {
        Ok(self.with(room, |room| room.snapshots.last().copied()))
    }

    fn oldest_snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error> {
        Ok(self.with(room, |room| room.snapshots.first().copied()))
    }

    fn chunk(&self, room: &str, snapshot: u64, number: u32) -> Result<Option<Vec<u8>>, Error> {
        Ok(self.with(room, |room| room.chunks.get(&(snapshot, number)).cloned()))
    }
}
