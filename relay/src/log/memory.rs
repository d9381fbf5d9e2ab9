//! Logs that end with the process, for tests and for rooms that nobody needs to keep.

use std::collections::{BTreeMap, HashMap};
use std::path::Path;
use std::sync::{LazyLock, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use conflux::room::service::{self, Life, Reader as _};
use conflux::room::{Outcome, Position, Stored};

use super::clock;
use super::duties::Page;
use super::lifecycle::{self, Ending};
use super::requests::{DELETED, KEPT};
use super::sql::Problem;
use super::{Append, ArchiveError, Duty, Error, Log, Reading, Report, Snapshot, Status, Swap};

/// Seconds since 1970. These logs end with the process, so the monotonic clock is enough for them.
fn now() -> u64 {
    static START: LazyLock<(u64, Instant)> = LazyLock::new(|| (clock::now(), Instant::now()));
    START.0 + START.1.elapsed().as_secs()
}

type Notes = BTreeMap<String, u64>;

/// Logs in memory.
#[derive(Debug, Default)]
pub struct MemoryLog {
    rooms: Mutex<BTreeMap<String, Room>>,
    /// By idempotency key.
    requests: Mutex<HashMap<String, Request>>,
    revocations: Mutex<Vec<String>>,
    notes: Mutex<Notes>,
}

#[derive(Debug, Default)]
struct Room {
    log: service::MemoryLog,
    /// When somebody has entered it, in seconds since 1970.
    used: u64,
}

#[derive(Debug)]
struct Request {
    room: String,
    /// In seconds since 1970.
    written: u64,
    text: String,
}

impl MemoryLog {
    fn rooms(&self) -> MutexGuard<'_, BTreeMap<String, Room>> {
        self.rooms.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn requests(&self) -> MutexGuard<'_, HashMap<String, Request>> {
        self.requests.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn clear_requests(&self, room: &str) {
        let mut requests = self.requests();
        requests.values_mut().filter(|it| it.room == room).for_each(|it| it.text = DELETED.into());
    }

    /// Changes the notes, and perhaps the rooms, in one step.
    fn with_notes<T>(
        &self,
        work: impl FnOnce(&mut Notes, &mut BTreeMap<String, Room>) -> Result<T, Problem>,
    ) -> Result<T, Error> {
        let mut notes = self.notes.lock().unwrap_or_else(PoisonError::into_inner);
        work(&mut notes, &mut self.rooms()).map_err(|problem| problem.of(""))
    }

    fn with<T>(&self, room: &str, read: impl FnOnce(&service::MemoryLog) -> T) -> T {
        read(&self.rooms().get(room).unwrap_or(&Room::default()).log)
    }
}

fn end_of(rooms: &BTreeMap<String, Room>, room: &str) -> Position {
    rooms.get(room).map(|room| room.log.end()).unwrap_or_default()
}

impl Log for MemoryLog {
    fn append_all(&self, appends: &[Append]) -> Vec<Result<Outcome, Error>> {
        let mut rooms = self.rooms();
        let one = |append: &Append| {
            let new = || Room { used: now(), ..Room::default() };
            let room = rooms.entry(append.room.clone()).or_insert_with(new);
            Ok(room.log.append(append.prev, &append.record))
        };
        appends.iter().map(one).collect()
    }

    fn end(&self, room: &str) -> Result<Position, Error> {
        Ok(self.with(room, service::MemoryLog::end))
    }

    fn start(&self, room: &str) -> Result<Position, Error> {
        Ok(self.with(room, |room| room.start))
    }

    fn size(&self, room: &str) -> Result<u64, Error> {
        let records: usize =
            self.with(room, |log| log.records.iter().map(|it| it.record.bytes()).sum());
        let chunks: usize = self.with(room, |log| log.chunks.values().map(|it| it.len()).sum());
        Ok((records + chunks) as u64)
    }

    fn read(
        &self,
        room: &str,
        from: Position,
        max_bytes: usize,
    ) -> Result<Option<Vec<Stored>>, Error> {
        let Ok(records) = self.with(room, |log| log.read(from, max_bytes));
        Ok(records)
    }

    fn put_chunk(&self, room: &str, snapshot: u64, number: u32, chunk: &[u8]) -> Result<(), Error> {
        let mut rooms = self.rooms();
        let room = rooms.entry(room.into()).or_default();
        if room.log.start != Life::TOMBSTONE {
            room.log.chunks.insert((snapshot, number), chunk.into());
        }
        Ok(())
    }

    fn put_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error> {
        Ok(self.rooms().get_mut(room).is_some_and(|room| room.log.put_snapshot(snapshot)))
    }

    fn replace_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error> {
        Ok(self.rooms().get_mut(room).is_some_and(|room| room.log.replace_snapshot(snapshot)))
    }

    fn touch(&self, room: &str) -> Result<(), Error> {
        if let Some(room) = self.rooms().get_mut(room) {
            room.used = room.used.max(now());
        }
        Ok(())
    }

    fn unused(&self, since: u64) -> Result<Vec<String>, Error> {
        let rooms = self.rooms();
        let unused = rooms.iter().filter(|(_, room)| room.used < since);
        Ok(unused.map(|(name, _)| name.clone()).collect())
    }

    fn forget(&self, room: &str, since: u64, _: Option<&Path>) -> Result<bool, ArchiveError> {
        Ok(self.with_notes(|notes, rooms| {
            let is_unused = rooms.get(room).is_some_and(|room| room.used < since)
                && !lifecycle::has_timer(notes, room, since)?;
            if is_unused {
                lifecycle::end_log(notes, room, end_of(rooms, room), Ending::Unused(since))?;
                self.clear_requests(room);
                rooms.remove(room);
            }
            Ok(is_unused)
        })?)
    }

    fn list(
        &self,
        first: &str,
        after: &str,
        limit: usize,
    ) -> Result<Vec<(String, Position)>, Error> {
        let rooms = self.rooms();
        let ends = rooms
            .range(first.max(after).to_string()..)
            .map(|(name, room)| (name.clone(), room.log.end()));
        Ok(ends.filter(|(name, end)| name != after && end.index > 0).take(limit).collect())
    }

    fn add_revocation(&self, text: &str) -> Result<(), Error> {
        self.revocations.lock().unwrap_or_else(PoisonError::into_inner).push(text.into());
        Ok(())
    }

    fn revocations(&self, from: u64) -> Result<Vec<(u64, String)>, Error> {
        let all = self.revocations.lock().unwrap_or_else(PoisonError::into_inner);
        Ok((from..).zip(all.iter().skip(from as usize).cloned()).collect())
    }

    fn status(&self, room: &str) -> Result<Status, Error> {
        self.with_notes(|notes, rooms| lifecycle::status(notes, room, end_of(rooms, room)))
    }

    fn delete_for_good(&self, room: &str) -> Result<u64, Error> {
        self.with_notes(|notes, rooms| {
            let end = end_of(rooms, room);
            if end == Life::TOMBSTONE {
                return Ok(lifecycle::status(notes, room, end)?.life.offset);
            }
            let log = service::MemoryLog { start: Life::TOMBSTONE, ..Default::default() };
            rooms.insert(room.into(), Room { log, used: u64::MAX });
            self.clear_requests(room);
            Ok(lifecycle::end_log(notes, room, end, Ending::Deletion)?.offset)
        })
    }

    fn create(&self, room: &str) -> Result<bool, Error> {
        self.with_notes(|notes, rooms| {
            let was_deleted = end_of(rooms, room) == Life::TOMBSTONE;
            if was_deleted {
                rooms.remove(room);
                lifecycle::announce(notes, room)?;
            }
            Ok(was_deleted)
        })
    }

    fn changes(&self, from: u64) -> Result<Page, Error> {
        self.with_notes(|notes, _| lifecycle::changes(notes, from))
    }

    fn due(&self, from: (u64, &str), until: u64, limit: usize) -> Result<Page, Error> {
        self.with_notes(|notes, _| lifecycle::due(notes, from, until, limit))
    }

    fn report(&self, reports: &[(String, Report)]) -> Result<(), Error> {
        self.with_notes(|notes, rooms| {
            let mut reports = reports.iter();
            reports
                .try_for_each(|(room, it)| lifecycle::report(notes, room, end_of(rooms, room), it))
        })
    }

    fn done(
        &self,
        duty: Duty,
        first: &str,
        after: &str,
        limit: usize,
    ) -> Result<Vec<(String, bool)>, Error> {
        let rooms = self.list(first, after, limit)?.into_iter();
        self.with_notes(|notes, _| {
            let noted = |name: &str| notes.get(&format!("{}{name}", duty.prefix())).copied();
            Ok(rooms.map(|(name, end)| (name.clone(), noted(&name) == Some(end.index))).collect())
        })
    }

    fn request(&self, id: &str) -> Result<Option<String>, Error> {
        Ok(self.requests().get(id).map(|it| it.text.clone()))
    }

    fn swap_requests(&self, swaps: &[Swap]) -> Result<Vec<bool>, Error> {
        let mut requests = self.requests();
        let one = |Swap { room, id, from, to }: &Swap| {
            let fits = requests
                .get(id)
                .is_none_or(|it| [Some(to), from.as_ref()].contains(&Some(&it.text)));
            if fits {
                requests.insert(
                    id.clone(),
                    Request { room: room.clone(), written: now(), text: to.clone() },
                );
            }
            fits
        };
        Ok(swaps.iter().map(one).collect())
    }

    fn expire(&self, _: Reading) -> Result<u64, Error> {
        self.requests().retain(|_, it| it.written + KEPT >= now());
        Ok(now())
    }

    fn snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error> {
        Ok(self.with(room, |room| room.snapshots.last().copied()))
    }

    fn oldest_snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error> {
        Ok(self.with(room, |room| room.snapshots.first().copied()))
    }

    fn chunk(&self, room: &str, snapshot: u64, number: u32) -> Result<Option<Vec<u8>>, Error> {
        Ok(self
            .with(room, |room| room.chunks.get(&(snapshot, number)).map(|it| it.as_slice().into())))
    }
}
