//! Logs in a database.

use std::collections::{HashMap, HashSet};
use std::path::Path;
use std::{ptr, slice};

use conflux::room::service::Life;
use conflux::room::{Outcome, Position, Stored};

use super::duties::Page;
use super::history::{self, Retention};
use super::lifecycle::{self, Ending, now_ms};
use super::sql::{Database, Problem};
use super::values::seal_chunk;
use super::{
    Append, ArchiveError, Duty, Error, Log, Overview, Reading, Report, Snapshot, Status, Swap,
    copies, deletion, files, requests, revocations, snapshots, tables,
};
use crate::repeats;

/// Logs in this database, and how much history they keep.
pub struct DatabaseLog<D>(pub(super) D, pub(super) Option<Retention>);

impl<D: Database> DatabaseLog<D> {
    /// Reads what there is of a room.
    pub(super) fn read_room<T>(
        &self,
        room: &str,
        work: impl FnOnce(&mut D::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Error> {
        self.0.read(work).map_err(|problem| problem.of(room))
    }

    /// The same with a single statement.
    fn read_once<T>(
        &self,
        room: &str,
        work: impl FnOnce(&mut D::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Error> {
        self.0.read_once(work).map_err(|problem| problem.of(room))
    }

    /// Changes a room. When nobody knows whether that happened, it is an error.
    pub(super) fn write_room<T>(
        &self,
        room: &str,
        work: impl FnOnce(&mut D::Transaction<'_>) -> Result<T, Problem>,
    ) -> Result<T, Error> {
        self.0.write(work).map_err(|problem| problem.of(room))
    }

    /// Changes a room's snapshots, and gives its history what it needs of them and of the log.
    fn store_snapshot(
        &self,
        room: &str,
        store: impl FnOnce(&mut D::Transaction<'_>) -> Result<bool, Problem>,
    ) -> Result<bool, Error> {
        self.write_room(room, |sql| {
            let Some(Retention { max_bytes, .. }) = self.1 else { return store(sql) };
            history::record(sql, room)?;
            if !store(sql)? {
                return Ok(false);
            }
            history::keep_snapshots(sql, room, max_bytes)?;
            history::trim(sql, room, max_bytes).map(|()| true)
        })
    }

    fn try_append(&self, appends: &[Append]) -> Result<Vec<Result<Outcome, Error>>, Problem> {
        // The first record of each room, if it can be right at all.
        let mut first: HashMap<&str, &Append> = HashMap::new();
        for append in appends.iter().filter(|it| it.record.fits(it.prev, it.prev)) {
            first.entry(&append.room).or_insert(append);
        }
        let quick: Vec<_> = first.values().copied().collect();
        let quick: HashSet<String> =
            self.0.append_fitting(&quick, self.1.map(|_| now_ms()))?.into_iter().collect();
        let is_done =
            |it: &Append| quick.contains(&it.room) && ptr::eq(first[it.room.as_str()], it);
        if appends.iter().all(is_done) {
            let end = |it: &Append| Ok(Outcome::Appended(it.record.end_behind(it.prev)));
            return Ok(appends.iter().map(end).collect());
        }
        self.0.write(|sql| {
            let one = |append: &Append| {
                if is_done(append) {
                    return Ok(Ok(Outcome::Appended(append.record.end_behind(append.prev))));
                }
                let outcome = tables::append(sql, append)?;
                if self.1.is_some() && matches!(outcome, Outcome::Appended(_)) {
                    history::stamp(sql, &append.room, append.prev.index + 1)?;
                }
                Ok(Ok(outcome))
            };
            appends.iter().map(one).collect()
        })
    }
}

impl<D: Database> Log for DatabaseLog<D> {
    fn append_all(&self, appends: &[Append]) -> Vec<Result<Outcome, Error>> {
        match (self.try_append(appends), appends) {
            (Ok(results), _) => results,
            (Err(Problem::Unknown(why)), _) => {
                if repeats::is_new(&why) {
                    tracing::warn!("retrying the append: {why}");
                }
                vec![Ok(Outcome::Unknown); appends.len()]
            }
            (Err(problem), [append]) => vec![Err(problem.of(&append.room))],
            // One room's damage, or a record too large for the disk, must not stop the others.
            (Err(_), _) => {
                appends.iter().map(|it| self.append_all(slice::from_ref(it)).remove(0)).collect()
            }
        }
    }

    fn check_writable(&self) -> Result<(), String> {
        if !self.0.has_failed() {
            return Ok(());
        }
        let probed = self.0.write(|sql| {
            let count = tables::noted(sql, "probes")?.unwrap_or_default();
            tables::note(sql, "probes", count + 1)
        });
        probed.map_err(|problem| problem.to_string())
    }

    fn end(&self, room: &str) -> Result<Position, Error> {
        self.read_once(room, |sql| Ok(tables::load(sql, room)?.end))
    }

    fn overview(&self, room: &str) -> Result<Overview, Error> {
        self.read_room(room, |sql| {
            let tables::Room { end, mut snapshots, .. } = tables::load(sql, room)?;
            let life = lifecycle::life(sql, room, end)?;
            let life = Life { is_deleted: end == Life::TOMBSTONE, ..life };
            Ok(Overview { life, size: tables::size(sql, room)?, end, newest: snapshots.pop() })
        })
    }

    fn start(&self, room: &str) -> Result<Position, Error> {
        self.read_once(room, |sql| Ok(tables::load(sql, room)?.start))
    }

    fn size(&self, room: &str) -> Result<u64, Error> {
        self.read_once(room, |sql| tables::size(sql, room))
    }

    fn read(
        &self,
        room: &str,
        from: Position,
        max_bytes: usize,
    ) -> Result<Option<Vec<Stored>>, Error> {
        self.read_room(room, |sql| tables::read(sql, room, from, max_bytes))
    }

    fn put_chunk(&self, room: &str, snapshot: u64, number: u32, chunk: &[u8]) -> Result<(), Error> {
        let content = seal_chunk(room, snapshot, number, chunk);
        self.write_room(room, |sql| snapshots::put_chunk(sql, (room, snapshot, number), &content))
    }

    fn put_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error> {
        self.store_snapshot(room, |sql| snapshots::put(sql, room, snapshot))
    }

    fn replace_snapshot(&self, room: &str, snapshot: Snapshot) -> Result<bool, Error> {
        self.store_snapshot(room, |sql| snapshots::replace(sql, room, snapshot))
    }

    fn finish_snapshot(&self, room: &str, snapshot: Snapshot, last: &[u8]) -> Result<bool, Error> {
        let number = snapshot.chunks.saturating_sub(1);
        let content = seal_chunk(room, snapshot.id, number, last);
        self.store_snapshot(room, |sql| {
            snapshots::put_chunk(sql, (room, snapshot.id, number), &content)?;
            Ok(snapshots::replace(sql, room, snapshot)? || snapshots::put(sql, room, snapshot)?)
        })
    }

    fn keep_copy(&self, room: &str) -> Result<Option<u64>, Error> {
        self.write_room(room, |sql| copies::keep(sql, room))
    }

    fn touch(&self, room: &str) -> Result<(), Error> {
        self.write_room(room, |sql| tables::touch(sql, room))
    }

    fn unused(&self, since: u64) -> Result<Vec<String>, Error> {
        self.read_room("", |sql| tables::unused(sql, since))
    }

    fn forget(&self, room: &str, since: u64, archive: Option<&Path>) -> Result<bool, ArchiveError> {
        if let Some(path) = archive {
            self.export_to(room, path)?;
        }
        Ok(deletion::delete(&self.0, room, Ending::Unused(since))
            .map_err(|problem| problem.of(room))?)
    }

    fn list(
        &self,
        first: &str,
        after: &str,
        limit: usize,
    ) -> Result<Vec<(String, Position)>, Error> {
        self.read_room("", |sql| tables::list(sql, first, after, limit))
    }

    fn add_revocation(&self, text: &str) -> Result<(), Error> {
        self.write_room("", |sql| revocations::add(sql, text))
    }

    fn revocations(&self, from: u64) -> Result<Vec<(u64, String)>, Error> {
        self.read_once("", |sql| revocations::read(sql, from))
    }

    fn status(&self, room: &str) -> Result<Status, Error> {
        self.read_once(room, |sql| lifecycle::read_status(sql, room))
    }

    fn delete_for_good(&self, room: &str) -> Result<u64, Error> {
        deletion::delete(&self.0, room, Ending::Deletion).map_err(|problem| problem.of(room))?;
        Ok(self.status(room)?.life.offset)
    }

    fn create(&self, room: &str) -> Result<bool, Error> {
        deletion::revive(&self.0, room).map_err(|problem| problem.of(room))
    }

    fn changes(&self, from: u64) -> Result<Page, Error> {
        self.read_once("", |sql| lifecycle::changes(sql, from))
    }

    fn due(&self, from: (u64, &str), until: u64, limit: usize) -> Result<Page, Error> {
        self.read_once("", |sql| lifecycle::due(sql, from, until, limit))
    }

    fn report(&self, reports: &[(String, Report)]) -> Result<(), Error> {
        // In one order, so that two relays do not wait for each other's rooms.
        let mut reports: Vec<_> = reports.iter().collect();
        reports.sort_by_key(|(room, _)| room);
        self.write_room("", |sql| {
            reports.into_iter().try_for_each(|(room, report)| {
                let end = tables::held_end(sql, room)?;
                lifecycle::report(sql, room, end, report)
            })
        })
    }

    fn done(
        &self,
        duty: Duty,
        first: &str,
        after: &str,
        limit: usize,
    ) -> Result<Vec<(String, bool)>, Error> {
        self.read_room("", |sql| tables::done(sql, duty, (first, after), limit))
    }

    fn request(&self, id: &str) -> Result<Option<String>, Error> {
        self.read_room("", |sql| requests::get(sql, id))
    }

    fn swap_requests(&self, swaps: &[Swap]) -> Result<Vec<bool>, Error> {
        self.write_room("", |sql| requests::swap(sql, swaps))
    }

    fn expire(&self, clock: Reading) -> Result<u64, Error> {
        deletion::resume(&self.0).map_err(|problem| problem.of(""))?;
        let now = self.write_room("", |sql| {
            let now = tables::trusted_time(sql, clock)?;
            requests::expire(sql, now).map(|()| now)
        })?;
        files::cleanup::expire(&self.0, now).map_err(|problem| problem.of(""))?;
        if let Some(Retention { days, .. }) = self.1 {
            self.expire_histories(1000 * now.saturating_sub(u64::from(days) * 24 * 60 * 60))?;
        }
        Ok(now)
    }

    fn snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error> {
        self.read_once(room, |sql| Ok(tables::load(sql, room)?.snapshots.last().copied()))
    }

    fn oldest_snapshot(&self, room: &str) -> Result<Option<Snapshot>, Error> {
        self.read_once(room, |sql| Ok(tables::load(sql, room)?.snapshots.first().copied()))
    }

    fn chunk(&self, room: &str, snapshot: u64, number: u32) -> Result<Option<Vec<u8>>, Error> {
        self.read_once(room, |sql| tables::chunk(sql, room, snapshot, number))
    }
}
