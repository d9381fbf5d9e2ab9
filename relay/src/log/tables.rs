//! The tables of logs in a database, and what a transaction does with them.
//!
//! The compare of compare-and-append is one conditional UPDATE of the room's end, in the transaction
//! that inserts the record. A record's key alone would not do: a snapshot frees old keys, and a relay
//! that was asleep meanwhile could fill one.

use conflux::room::service::Life;
use conflux::room::{Index, Outcome, Position, Stored};
use serde::{Deserialize, Serialize};

use super::clock::{EARLIEST, Reading, now};
use super::sql::{Problem, Transaction, Value};
use super::values::{read_record, unseal_chunk, write_record};
use super::{Append, Duty, Snapshot};

/// The format of the tables. Those of a later one are refused.
const FORMAT: u64 = 1;

/// Creates the tables. `BYTES` is the database's type for them.
pub(super) const CREATE: [&str; 6] = [
    "CREATE TABLE IF NOT EXISTS conflux_about (
        what TEXT PRIMARY KEY, value BIGINT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS conflux_rooms (
        name TEXT PRIMARY KEY,
        start_index BIGINT NOT NULL, start_epoch BIGINT NOT NULL,
        end_index BIGINT NOT NULL, end_epoch BIGINT NOT NULL,
        used BIGINT NOT NULL)",
    "CREATE TABLE IF NOT EXISTS conflux_records (
        room TEXT NOT NULL, first BIGINT NOT NULL, content BYTES NOT NULL,
        PRIMARY KEY (room, first))",
    "CREATE TABLE IF NOT EXISTS conflux_snapshots (
        room TEXT NOT NULL, at_index BIGINT NOT NULL, at_epoch BIGINT NOT NULL,
        id BIGINT NOT NULL, chunks BIGINT NOT NULL,
        PRIMARY KEY (room, at_index))",
    "CREATE TABLE IF NOT EXISTS conflux_chunks (
        room TEXT NOT NULL, snapshot BIGINT NOT NULL, number BIGINT NOT NULL, content BYTES NOT NULL,
        PRIMARY KEY (room, snapshot, number))",
    "CREATE TABLE IF NOT EXISTS conflux_requests (
        id TEXT PRIMARY KEY, begun BIGINT NOT NULL, answer TEXT NOT NULL)",
];

/// The note with the confirmed time: see [`super::clock`].
const CLOCK: &str = "clock";
/// A room's stamp is renewed when it is older than this, in seconds.
const TOUCH_AFTER: u64 = 11 * 60 * 60;
/// A note with this prefix before a room's name marks the room as partly deleted.
pub(super) const DELETING: &str = "deleting ";
/// A note with this prefix, a file's id and its room says since when the file is unused.
pub(super) const UNUSED: &str = "files unused ";
/// How many records are asked for at once.
const MAX_ROWS: u64 = 1_000;

/// What there is of a room.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Room {
    /// The position up to which the log was cut off.
    pub(super) start: Position,
    /// The position of the last entry.
    pub(super) end: Position,
    /// The last snapshot but one, if there is one, and the last.
    pub(super) snapshots: Vec<Snapshot>,
}

/// Sets the first confirmed time. In the tables of an older relay, that is the last use of a room.
pub(super) fn start_clock(sql: &mut impl Transaction) -> Result<(), Problem> {
    if noted(sql, CLOCK)?.is_some() {
        return Ok(());
    }
    let last = sql.row("SELECT used FROM conflux_rooms ORDER BY used DESC LIMIT 1", &[])?;
    note(sql, CLOCK, last.map_or(Ok(now()), |[last]| last.number())?)
}

/// The time with which to stamp a room or a key.
pub(super) fn stamp(sql: &mut impl Transaction) -> Result<u64, Problem> {
    Ok(now().max(noted(sql, CLOCK)?.unwrap_or_default()))
}

/// The time by which something may expire between two readings of the clock.
pub(super) fn expiry_time(sql: &mut impl Transaction) -> Result<u64, Problem> {
    Ok(now().min(noted(sql, CLOCK)?.unwrap_or_default()))
}

/// Takes a reading of the clock. Returns the time by which rooms and keys expire.
pub(super) fn trusted_time(sql: &mut impl Transaction, clock: Reading) -> Result<u64, Problem> {
    let (now, suspect) = match clock {
        Reading::Unconfirmed(now) | Reading::Confirmed(now) => (now, now),
        Reading::Corrected { since, now } => (now, since.saturating_sub(TOUCH_AFTER)),
    };
    if let Reading::Confirmed(now) = clock {
        note(sql, CLOCK, now)?;
    }
    // What was stamped while the clock was behind counts as used now.
    for (table, stamp, rows) in [
        ("conflux_rooms", "used", "TRUE"),
        ("conflux_requests", "begun", "TRUE"),
        ("conflux_about", "value", &format!("what LIKE '{UNUSED}%'")),
    ] {
        sql.execute(
            &format!(
                "UPDATE {table} SET {stamp} = $1
                 WHERE {rows} AND {stamp} < $1 AND ({stamp} < $2 OR {stamp} >= $3)"
            ),
            &[now, EARLIEST, suspect].map(Value::Number),
        )?;
    }
    Ok(now.min(noted(sql, CLOCK)?.unwrap_or_default()))
}

/// A position, as two values.
pub(super) fn at<'a>(position: Position) -> [Value<'a>; 2] {
    [Value::Number(position.index), Value::Number(position.epoch)]
}

/// What there is of this room, if there is anything. It takes one statement, because most reads
/// begin with it.
pub(super) fn find(sql: &mut impl Transaction, name: &str) -> Result<Option<Room>, Problem> {
    let rows = sql.rows(
        "SELECT 'room', start_index, start_epoch, end_index, end_epoch, $1
         FROM conflux_rooms WHERE name = $2
         UNION ALL SELECT 'snapshot', at_index, at_epoch, id, chunks, $1
         FROM conflux_snapshots WHERE room = $2
         UNION ALL SELECT 'last record', first, 0, 0, 0, content FROM
         (SELECT first, content FROM conflux_records WHERE room = $2 ORDER BY first DESC LIMIT 1) AS it
         UNION ALL SELECT 'deleting', 0, 0, 0, 0, $1 FROM conflux_about WHERE what = $3",
        &[Value::Bytes(&[]), Value::Text(name), Value::Text(&format!("{DELETING}{name}"))],
    )?;
    let (mut range, mut snapshots, mut last, mut is_deleting) = (None, Vec::new(), None, false);
    for [kind, index, epoch, third, fourth, content] in rows {
        let at = Position::new(index.number()?, epoch.number()?);
        match kind.text()?.as_str() {
            "room" => range = Some((at, Position::new(third.number()?, fourth.number()?))),
            "snapshot" => {
                let too_many = |_| Problem::Damaged("a snapshot has too many chunks".into());
                let chunks = fourth.number()?.try_into().map_err(too_many)?;
                snapshots.push(Snapshot { id: third.number()?, at, chunks });
            }
            "last record" => last = Some(read_record(name, at.index, &content.bytes()?)?),
            _ => is_deleting = true,
        }
    }
    snapshots.sort_by_key(|it| it.at.index);
    match range {
        None if is_deleting => Err(being_deleted()),
        None if last.is_none() => Ok(None),
        // Its records may not all be deleted yet.
        Some((start, end @ Life::TOMBSTONE)) => {
            Ok(Some(Room { start, end, snapshots: Vec::new() }))
        }
        Some((start, end)) if last.map_or(start, |stored| stored.end) == end => {
            Ok(Some(Room { start, end, snapshots }))
        }
        // Of a damaged file the database may read a part and not notice.
        _ => Err(Problem::Damaged("its end is missing".into())),
    }
}

/// The end of a room's log, even if the log is damaged.
pub(super) fn end(sql: &mut impl Transaction, name: &str) -> Result<Position, Problem> {
    let query = "SELECT end_index, end_epoch FROM conflux_rooms WHERE name = $1";
    let Some([index, epoch]) = sql.row(query, &[Value::Text(name)])? else {
        return Ok(Position::default());
    };
    Ok(Position::new(index.number()?, epoch.number()?))
}

/// The same, and no other relay changes it until the transaction ends.
pub(super) fn held_end(sql: &mut impl Transaction, name: &str) -> Result<Position, Problem> {
    hold(sql, name)?;
    end(sql, name)
}

/// What there is of this room. A room without records is empty.
pub(super) fn load(sql: &mut impl Transaction, name: &str) -> Result<Room, Problem> {
    Ok(find(sql, name)?.unwrap_or_default())
}

/// The last record that begins at this index or before it.
pub(super) fn last_record(
    sql: &mut impl Transaction,
    name: &str,
    index: Index,
) -> Result<Option<Stored>, Problem> {
    let found = sql.row(
        "SELECT first, content FROM conflux_records WHERE room = $1 AND first <= $2
         ORDER BY first DESC LIMIT 1",
        &[Value::Text(name), Value::Number(index)],
    )?;
    found.map(|[first, content]| read_record(name, first.number()?, &content.bytes()?)).transpose()
}

/// The record that contains the entry with this index, which the room must have.
fn record_with(sql: &mut impl Transaction, name: &str, index: Index) -> Result<Stored, Problem> {
    let found = last_record(sql, name, index)?.filter(|stored| stored.end.index >= index);
    found.ok_or_else(|| Problem::Damaged(format!("index {index} is missing")))
}

/// Whether the log has an entry at this position, or was cut off exactly there.
pub(super) fn has(
    sql: &mut impl Transaction,
    name: &str,
    room: &Room,
    at: Position,
) -> Result<bool, Problem> {
    if at.index <= room.start.index || at.index > room.end.index {
        return Ok(at == room.start);
    }
    Ok(record_with(sql, name, at.index)?.end.epoch == at.epoch)
}

/// Moves the end of a room's log from `from` to `to`, if it is there.
fn move_end(
    sql: &mut impl Transaction,
    name: &str,
    from: Position,
    to: Position,
) -> Result<bool, Problem> {
    let [[index, epoch], [old_index, old_epoch]] = [at(to), at(from)];
    let name = Value::Text(name);
    let moved = if from == Position::default() {
        let now = stamp(sql)?;
        sql.execute(
            "INSERT INTO conflux_rooms
             (name, start_index, start_epoch, end_index, end_epoch, used)
             VALUES ($1, 0, 0, $2, $3, $4) ON CONFLICT DO NOTHING",
            &[name, index, epoch, Value::Number(now)],
        )?
    } else {
        sql.execute(
            "UPDATE conflux_rooms SET end_index = $1, end_epoch = $2
             WHERE name = $3 AND end_index = $4 AND end_epoch = $5",
            &[index, epoch, name, old_index, old_epoch],
        )?
    };
    Ok(moved == 1)
}

/// From here on until the transaction ends, no other relay changes this room. In PostgreSQL each statement sees
/// what others have changed since the one before it.
pub(super) fn hold(sql: &mut impl Transaction, name: &str) -> Result<(), Problem> {
    let statement = "UPDATE conflux_rooms SET name = name WHERE name = $1";
    sql.execute(statement, &[Value::Text(name)]).map(drop)
}

pub(super) fn append(sql: &mut impl Transaction, append: &Append) -> Result<Outcome, Problem> {
    let Append { room: name, prev, record } = append;
    let (first, end) = (prev.index + 1, record.end_behind(*prev));
    if record.fits(*prev, *prev) && move_end(sql, name, *prev, end)? {
        let content = write_record(name, first, record);
        put_record(sql, name, first, &content)?;
        return Ok(Outcome::Appended(end));
    }
    hold(sql, name)?;
    let room = load(sql, name)?;
    let there = last_record(sql, name, first)?;
    if !there.is_some_and(|stored| stored.is_repeated(*prev, record)) {
        return Ok(Outcome::Conflict(room.end));
    }
    // It is written once more, so that it is durable for certain when this transaction is.
    let statement = "UPDATE conflux_records SET content = content WHERE room = $1 AND first = $2";
    sql.execute(statement, &[Value::Text(name), Value::Number(first)])?;
    Ok(Outcome::Appended(end))
}

pub(super) fn put_record(
    sql: &mut impl Transaction,
    name: &str,
    first: Index,
    content: &[u8],
) -> Result<(), Problem> {
    let values = [Value::Text(name), Value::Number(first), Value::Bytes(content)];
    let statement = "INSERT INTO conflux_records (room, first, content) VALUES ($1, $2, $3)";
    sql.execute(statement, &values).map(drop)
}

/// The records with entries behind `from`: see [`super::Log::read`].
pub(super) fn read(
    sql: &mut impl Transaction,
    name: &str,
    from: Position,
    max_bytes: usize,
) -> Result<Option<Vec<Stored>>, Problem> {
    let room = load(sql, name)?;
    if !has(sql, name, &room, from)? {
        return Ok(None);
    }
    if from == room.end {
        return Ok(Some(Vec::new()));
    }
    // The first record may begin before the entry that is wanted.
    let first = record_with(sql, name, from.index + 1)?;
    let (mut bytes, mut end, mut found) = (first.record.bytes(), first.end, vec![first]);
    if end == room.end {
        return Ok(Some(found));
    }
    for (first, content) in records(sql, name, end.index + 1, max_bytes.saturating_sub(bytes))? {
        let stored = read_record(name, first, &content)?;
        if first != end.index + 1 {
            return Err(Problem::Damaged(format!("index {} is missing", end.index + 1)));
        }
        bytes += stored.record.bytes();
        if bytes > max_bytes {
            break;
        }
        end = stored.end;
        found.push(stored);
    }
    Ok(Some(found))
}

/// Records from this index on, as they are stored: as many as have about `max_bytes`, and at least one
/// if there is one.
pub(super) fn records(
    sql: &mut impl Transaction,
    name: &str,
    from: Index,
    max_bytes: usize,
) -> Result<Vec<(Index, Vec<u8>)>, Problem> {
    let (name, from) = (Value::Text(name), Value::Number(from));
    let lengths = sql.rows(
        "SELECT first, CAST(length(content) AS BIGINT) FROM conflux_records WHERE room = $1 AND first >= $2
         ORDER BY first LIMIT $3",
        &[name, from, Value::Number(MAX_ROWS)],
    )?;
    let (mut bytes, mut last) = (0, None);
    for [first, length] in lengths {
        bytes += length.number()? as usize;
        if bytes > max_bytes && last.is_some() {
            break;
        }
        last = Some(first.number()?);
    }
    let Some(last) = last else { return Ok(Vec::new()) };
    let found = sql.rows(
        "SELECT first, content FROM conflux_records WHERE room = $1 AND first >= $2 AND first <= $3
         ORDER BY first",
        &[name, from, Value::Number(last)],
    )?;
    found.into_iter().map(|[first, content]| Ok((first.number()?, content.bytes()?))).collect()
}

pub(super) fn size(sql: &mut impl Transaction, name: &str) -> Result<u64, Problem> {
    let sizes = sql.rows(
        "SELECT CAST(coalesce(sum(length(content)), 0) AS BIGINT) FROM conflux_records WHERE room = $1
         UNION ALL
         SELECT CAST(coalesce(sum(length(content)), 0) AS BIGINT) FROM conflux_chunks WHERE room = $1",
        &[Value::Text(name)],
    )?;
    sizes.into_iter().map(|[bytes]| bytes.number()).sum()
}

/// Stores a chunk as it is to be stored.
pub(super) fn put_chunk(
    sql: &mut impl Transaction,
    (name, snapshot, number): (&str, u64, u32),
    content: &[u8],
) -> Result<(), Problem> {
    sql.execute(
        "INSERT INTO conflux_chunks (room, snapshot, number, content) VALUES ($1, $2, $3, $4)
         ON CONFLICT (room, snapshot, number) DO UPDATE SET content = excluded.content",
        &[
            Value::Text(name),
            Value::Number(snapshot),
            Value::Number(number.into()),
            Value::Bytes(content),
        ],
    )?;
    Ok(())
}

pub(super) fn chunk(
    sql: &mut impl Transaction,
    name: &str,
    snapshot: u64,
    number: u32,
) -> Result<Option<Vec<u8>>, Problem> {
    let found = sql.row(
        "SELECT content FROM conflux_chunks WHERE room = $1 AND snapshot = $2 AND number = $3",
        &[Value::Text(name), Value::Number(snapshot), Value::Number(number.into())],
    )?;
    let Some([content]) = found else { return Ok(None) };
    Ok(Some(unseal_chunk(name, snapshot, number, &content.bytes()?)?.to_vec()))
}

/// The chunks that there are: the snapshot's id and the chunk's number.
pub(super) fn chunks(sql: &mut impl Transaction, name: &str) -> Result<Vec<(u64, u32)>, Problem> {
    let found = sql.rows(
        "SELECT snapshot, number FROM conflux_chunks WHERE room = $1 ORDER BY snapshot, number",
        &[Value::Text(name)],
    )?;
    found.into_iter().map(|[id, number]| Ok((id.number()?, number.number()? as u32))).collect()
}

/// Adds a snapshot to those that the room has.
pub(super) fn name_snapshot(
    sql: &mut impl Transaction,
    name: &str,
    Snapshot { id, at: position, chunks }: Snapshot,
) -> Result<(), Problem> {
    let [index, epoch] = at(position);
    let (id, chunks) = (Value::Number(id), Value::Number(chunks.into()));
    sql.execute(
        "INSERT INTO conflux_snapshots (room, at_index, at_epoch, id, chunks)
         VALUES ($1, $2, $3, $4, $5)",
        &[Value::Text(name), index, epoch, id, chunks],
    )?;
    Ok(())
}

/// Creates a room whose records and chunks are put in one by one. Returns `false` if there is one.
pub(super) fn create(sql: &mut impl Transaction, name: &str, room: &Room) -> Result<bool, Problem> {
    let [[start, start_epoch], [end, end_epoch]] = [at(room.start), at(room.end)];
    let now = stamp(sql)?;
    let created = sql.execute(
        "INSERT INTO conflux_rooms (name, start_index, start_epoch, end_index, end_epoch, used)
         VALUES ($1, $2, $3, $4, $5, $6) ON CONFLICT DO NOTHING",
        &[Value::Text(name), start, start_epoch, end, end_epoch, Value::Number(now)],
    )?;
    if created == 0 {
        return Ok(false);
    }
    room.snapshots.iter().try_for_each(|snapshot| name_snapshot(sql, name, *snapshot))?;
    Ok(true)
}

/// Notes that somebody is in the room, at most twice a day.
pub(super) fn touch(sql: &mut impl Transaction, name: &str) -> Result<(), Problem> {
    let now = stamp(sql)?;
    let earlier = now.saturating_sub(TOUCH_AFTER);
    sql.execute(
        "UPDATE conflux_rooms SET used = $1 WHERE name = $2 AND used < $3",
        &[Value::Number(now), Value::Text(name), Value::Number(earlier)],
    )?;
    Ok(())
}

/// The rooms that nobody has entered since this time, and that have no later timer.
pub(super) fn unused(sql: &mut impl Transaction, since: u64) -> Result<Vec<String>, Problem> {
    let statement = "SELECT name FROM conflux_rooms WHERE used < $1 AND NOT EXISTS
                     (SELECT 1 FROM conflux_about WHERE what = 'wake ' || name AND value / 1000 >= $1)
                     ORDER BY name";
    let found = sql.rows(statement, &[Value::Number(since)])?;
    found.into_iter().map(|[name]| name.text()).collect()
}

/// Fails while a room is partly deleted: see [`super::deletion`].
pub(super) fn check_not_deleting(sql: &mut impl Transaction, name: &str) -> Result<(), Problem> {
    noted(sql, &format!("{DELETING}{name}"))?.map_or(Ok(()), |_| Err(being_deleted()))
}

fn being_deleted() -> Problem {
    let why = "the room is being deleted: if `room delete` was interrupted, run it again";
    Problem::Unknown(why.into())
}

/// The names of all rooms.
pub(super) fn names(sql: &mut impl Transaction) -> Result<Vec<String>, Problem> {
    let found =
        sql.rows("SELECT name FROM conflux_rooms WHERE end_index > 0 ORDER BY name", &[])?;
    found.into_iter().map(|[name]| name.text()).collect()
}

/// A page of rooms: see [`super::Log::list`].
pub(super) fn list<T: Transaction>(
    sql: &mut T,
    first: &str,
    after: &str,
    limit: usize,
) -> Result<Vec<(String, Position)>, Problem> {
    let order = T::BYTE_ORDER;
    let found = sql.rows(
        &format!(
            "SELECT name, end_index, end_epoch FROM conflux_rooms
             WHERE name {order} >= $1 AND name <> $2 AND end_index > 0
             ORDER BY name {order} LIMIT $3"
        ),
        &[Value::Text(first.max(after)), Value::Text(after), Value::Number(limit as u64)],
    )?;
    let rooms = found.into_iter().map(|[name, index, epoch]| {
        Ok((name.text()?, Position::new(index.number()?, epoch.number()?)))
    });
    rooms.collect()
}

/// The same page, and whether a duty is done: see [`super::Log::done`].
pub(super) fn done<T: Transaction>(
    sql: &mut T,
    duty: Duty,
    (first, after): (&str, &str),
    limit: usize,
) -> Result<Vec<(String, bool)>, Problem> {
    let (order, prefix) = (T::BYTE_ORDER, duty.prefix());
    let query = format!(
        "SELECT name, end_index,
         coalesce((SELECT value FROM conflux_about WHERE what = '{prefix}' || name), 0)
         FROM conflux_rooms WHERE name {order} >= $1 AND name <> $2 AND end_index > 0
         ORDER BY name {order} LIMIT $3"
    );
    let values = [Value::Text(first.max(after)), Value::Text(after), Value::Number(limit as u64)];
    let rows = sql.rows(&query, &values)?.into_iter();
    rows.map(|[name, end, at]| Ok((name.text()?, end.number()? == at.number()?))).collect()
}

/// Makes sure that the tables have a format that this relay knows.
pub(super) fn check_format(sql: &mut impl Transaction) -> Result<(), Problem> {
    let format = noted(sql, "format")?;
    if format.is_none() {
        note(sql, "format", FORMAT)?;
    }
    let format = format.unwrap_or(FORMAT);
    let why = format!("it has format {format}, and this relay supports format {FORMAT}");
    if format <= FORMAT { Ok(()) } else { Err(Problem::Failed(why)) }
}

/// Notes a number about the logs as a whole.
pub(super) fn note(sql: &mut impl Transaction, what: &str, value: u64) -> Result<(), Problem> {
    sql.execute(
        "INSERT INTO conflux_about (what, value) VALUES ($1, $2)
         ON CONFLICT (what) DO UPDATE SET value = excluded.value",
        &[Value::Text(what), Value::Number(value)],
    )?;
    Ok(())
}

/// The number that [`note`] has noted.
pub(super) fn noted(sql: &mut impl Transaction, what: &str) -> Result<Option<u64>, Problem> {
    let found = sql.row("SELECT value FROM conflux_about WHERE what = $1", &[Value::Text(what)])?;
    found.map(|[value]| value.number()).transpose()
}
