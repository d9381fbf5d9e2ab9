//! Copies what is new in a room's log to its history.
//!
//! That happens before a snapshot cuts the log off, and before the history is read. An append only
//! notes its time.

use conflux::room::{Content, Position, Stored};
use conflux::store::{Command, Reader, Trailer};

use super::prune;
use super::rows::{self, ENABLED, Entry, MAX, Moment};
use super::states::{load, put_state};
use crate::log::lifecycle::{self, now_ms};
use crate::log::notes::Notes as _;
use crate::log::sql::{Problem, Transaction, Value};
use crate::log::tables::{self, Room};

/// About how many bytes of records are read at once.
const BATCH: usize = 4 << 20;
/// How many actions one statement inserts.
const ROWS: usize = 200;

/// The same for a command that does not know the relay's options.
pub(crate) fn record_if_kept(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let [mark, _] = rows::marks(name);
    let is_kept = sql.get_note(ENABLED)?.is_some()
        && (sql.get_note(&mark)?.is_some() || !times(sql, name)?.is_empty());
    match is_kept.then(|| record(sql, name)) {
        // A damaged room must still be replaceable.
        None | Some(Ok(()) | Err(Problem::Damaged(_))) => Ok(is_kept),
        Some(Err(problem)) => Err(problem),
    }
}

/// Brings a room's history up to the end of its log.
pub(crate) fn record(sql: &mut impl Transaction, name: &str) -> Result<(), Problem> {
    let end = tables::held_end(sql, name)?;
    // An older relay may have finished the deletion of an earlier room, and left its history.
    while !prune::clear_step(sql, name)? {}
    if end.index == 0 {
        return Ok(());
    }
    let (room, offset) = (tables::load(sql, name)?, lifecycle::status(sql, name, end)?.life.offset);
    let done = copied(sql, name, &room, offset)?;
    if done == end.index {
        return Ok(());
    }
    let last = rows::last(sql, name, ("at_index", u64::MAX))?;
    let deleted = sql.get_note(&prune::last_deleted(name))?;
    let last = last.unwrap_or(Moment { index: deleted.unwrap_or(offset + done), time: 0 });
    let (total, times) = (rows::total(sql, name, u64::MAX)?, times(sql, name)?);
    let mut copy = Copy {
        name,
        offset,
        done,
        last,
        total,
        times,
        reader: Reader::default(),
        entries: Vec::new(),
    };
    let Some(mut at) = copy.begin(sql, &room)? else { return Ok(()) };
    while let Some(records) = tables::read(sql, name, at, BATCH)?.filter(|it| !it.is_empty()) {
        for stored in &records {
            copy.read(sql, stored, at)?;
            at = stored.end;
        }
        copy.flush(sql)?;
    }
    let id = tables::last_record(sql, name, end.index)?.map(|stored| stored.record.id);
    for (mark, value) in rows::marks(name).iter().zip([Some(offset + end.index), id]) {
        sql.set_note(mark, value)?;
    }
    sql.execute("DELETE FROM conflux_times WHERE room = $1", &[Value::Text(name)]).map(drop)
}

/// Up to which index this log is copied. If an older relay has put another log in its place, the
/// history is that of a deleted room.
fn copied(
    sql: &mut impl Transaction,
    name: &str,
    room: &Room,
    offset: u64,
) -> Result<u64, Problem> {
    let [end, record] = rows::marks(name);
    let done = sql.get_note(&end)?.unwrap_or(0).saturating_sub(offset);
    let there = tables::last_record(sql, name, done)?.map(|it| (it.end.index, it.record.id));
    if done <= room.start.index || there == sql.get_note(&record)?.map(|id| (done, id)) {
        return Ok(done);
    }
    prune::forget(sql, name, MAX).map(|()| 0)
}

/// The first index and the time of each record that is not copied yet.
fn times(sql: &mut impl Transaction, name: &str) -> Result<Vec<(u64, u64)>, Problem> {
    let query = "SELECT first, at_time FROM conflux_times WHERE room = $1 ORDER BY first";
    let rows = sql.rows(query, &[Value::Text(name)])?.into_iter();
    rows.map(|[first, time]| Ok((first.number()?, time.number()?))).collect()
}

/// One run of [`record`].
struct Copy<'a> {
    name: &'a str,
    /// What the history's indexes are above the log's.
    offset: u64,
    /// Entries up to this index of the log are only read for their sessions.
    done: u64,
    /// The history's last row.
    last: Moment,
    total: u64,
    times: Vec<(u64, u64)>,
    reader: Reader,
    /// The actions that are not inserted yet.
    entries: Vec<Entry>,
}

impl Copy<'_> {
    /// Loads the sessions from a snapshot. Returns the position after which to read.
    fn begin(
        &mut self,
        sql: &mut impl Transaction,
        room: &Room,
    ) -> Result<Option<Position>, Problem> {
        let earlier = room.snapshots.iter().rfind(|it| it.at.index <= self.done);
        let oldest = room.snapshots.first().filter(|_| room.start.index > 0);
        let Some(&snapshot) = earlier.or(oldest) else { return Ok(Some(Position::default())) };
        let Some((reader, version, state)) = load(sql, self.name, snapshot)? else {
            return Ok(None);
        };
        self.reader = reader;
        if snapshot.at.index > self.done {
            let gap_after = if self.done > 0 { self.last.index } else { 0 };
            let at = self.advance(snapshot.at.index, snapshot.at.index);
            put_state(sql, self.name, at, (version, &state), gap_after)?;
        }
        Ok(Some(snapshot.at))
    }

    /// Makes an entry the last row. A record without a time, such as an older relay's, gets the next one's.
    fn advance(&mut self, index: u64, first: u64) -> Moment {
        let known = self.times.get(self.times.partition_point(|(it, _)| *it < first));
        let time = known.map_or_else(now_ms, |(_, time)| *time).max(self.last.time);
        self.last = Moment { index: self.offset + index, time };
        self.last
    }

    fn read(
        &mut self,
        sql: &mut impl Transaction,
        stored: &Stored,
        after: Position,
    ) -> Result<(), Problem> {
        let Content::Entries(entries) = &stored.record.content else { return Ok(()) };
        let first = stored.end.index + 1 - stored.record.indexes();
        for (index, entry) in (first..).zip(entries).filter(|(index, _)| *index > after.index) {
            let Ok((command, rest)) = postcard::take_from_bytes(entry.as_slice()) else { continue };
            if !self.reader.read(index, &command) || index <= self.done {
                continue;
            }
            match command {
                Command::Action { version, session, action, .. } => {
                    let by = self
                        .reader
                        .sessions()
                        .get(session)
                        .map(|it| it.by().clone())
                        .unwrap_or_default();
                    let (previous, at) = (self.last.index, self.advance(index, first));
                    let Trailer { is_exact, author } = Trailer::read(rest);
                    self.entries.push(Entry {
                        at,
                        version: version.into(),
                        previous,
                        performer: by.id,
                        name: Entry::join_author(by.name.as_slice(), author),
                        action: action.as_slice().into(),
                        is_exact,
                    });
                }
                Command::Found { version, state } | Command::Upgrade { version, state } => {
                    put_state(sql, self.name, self.advance(index, first), (version, &state), 0)?;
                }
                _ => {}
            }
        }
        Ok(())
    }

    /// In few statements, because the room waits for each round trip to PostgreSQL.
    fn flush(&mut self, sql: &mut impl Transaction) -> Result<(), Problem> {
        for entries in std::mem::take(&mut self.entries).chunks(ROWS) {
            let (mut rows, mut values) = (Vec::new(), vec![Value::Text(self.name)]);
            for Entry { at, version, previous, performer, name, action, is_exact } in entries {
                self.total += action.len() as u64;
                let from = values.len() + 1;
                values.extend(
                    [
                        at.index,
                        at.time,
                        *version,
                        *previous,
                        self.total,
                        *performer,
                        (*is_exact).into(),
                    ]
                    .map(Value::Number),
                );
                values.extend([Value::Bytes(name), Value::Bytes(action)]);
                let places: Vec<_> = (from..=values.len()).map(|it| format!("${it}")).collect();
                rows.push(format!("($1, {})", places.join(", ")));
            }
            let statement = format!(
                "INSERT INTO conflux_history_actions
                 (room, at_index, at_time, version, previous, total, performer, exact, name, content)
                 VALUES {}",
                rows.join(", ")
            );
            sql.execute(&statement, &values)?;
        }
        Ok(())
    }
}
