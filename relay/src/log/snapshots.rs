//! Makes an uploaded snapshot a room's newest one, and deletes what that makes unnecessary.

use conflux::room::Stored;
use conflux::room::service::{Life, is_worth_cutting};

use super::Snapshot;
use super::sql::{Cell, Problem, Transaction, Value};
use super::tables::{self, Room, at, has, held_end, hold, last_record, load, name_snapshot, size};

/// Stores a sealed chunk, unless its room is deleted, which the judge may not know yet.
pub(super) fn put_chunk(
    sql: &mut impl Transaction,
    key @ (name, ..): (&str, u64, u32),
    content: &[u8],
) -> Result<(), Problem> {
    if held_end(sql, name)? == Life::TOMBSTONE {
        return Ok(());
    }
    tables::put_chunk(sql, key, content)
}

/// See [`super::Log::put_snapshot`].
pub(super) fn put(
    sql: &mut impl Transaction,
    name: &str,
    snapshot: Snapshot,
) -> Result<bool, Problem> {
    let Some(room) = room_for(sql, name, snapshot)? else { return Ok(false) };
    let (name_value, before) = (Value::Text(name), room.snapshots.last());
    if let Some(before) = before {
        // A record that goes on behind the snapshot stays as a whole.
        let mut last = last_record(sql, name, before.at.index)?;
        if let Some(Stored { end, record }) = &last
            && end.index > before.at.index
        {
            last = last_record(sql, name, end.index - record.indexes())?;
        }
        if let Some(Stored { end, .. }) = last {
            let [index, epoch] = at(end);
            sql.execute(
                "UPDATE conflux_rooms SET start_index = $1, start_epoch = $2 WHERE name = $3",
                &[index, epoch, name_value],
            )?;
            sql.execute(
                "DELETE FROM conflux_records WHERE room = $1 AND first <= $2",
                &[name_value, index],
            )?;
        }
        sql.execute(
            "DELETE FROM conflux_snapshots WHERE room = $1 AND at_index < $2",
            &[name_value, Value::Number(before.at.index)],
        )?;
    }
    add(sql, name, snapshot).map(|()| true)
}

/// See [`super::Log::replace_snapshot`].
pub(super) fn replace(
    sql: &mut impl Transaction,
    name: &str,
    snapshot: Snapshot,
) -> Result<bool, Problem> {
    let Some(room) = room_for(sql, name, snapshot)? else { return Ok(false) };
    let query =
        "SELECT snapshot, CAST(length(content) AS BIGINT) FROM conflux_chunks WHERE room = $1";
    let (mut new, mut older) = (0, 0);
    for [id, length] in sql.rows(query, &[Value::Text(name)])? {
        let bytes = if id.number()? == snapshot.id { &mut new } else { &mut older };
        *bytes += length.number()?;
    }
    if is_worth_cutting(size(sql, name)? - new - older, older, new) {
        return Ok(false);
    }
    // A log that was cut off begins at its oldest snapshot.
    let base = room.snapshots.first().filter(|_| room.start.index > 0);
    sql.execute(
        "DELETE FROM conflux_snapshots WHERE room = $1 AND at_index > $2",
        &[Value::Text(name), Value::Number(base.map_or(0, |it| it.at.index))],
    )?;
    add(sql, name, snapshot).map(|()| true)
}

/// Locks the room, and returns it if the snapshot can become its newest one.
fn room_for(
    sql: &mut impl Transaction,
    name: &str,
    snapshot: Snapshot,
) -> Result<Option<Room>, Problem> {
    hold(sql, name)?;
    let room = load(sql, name)?;
    let is_newer = snapshot.at.index > room.snapshots.last().map_or(0, |it| it.at.index);
    let chunks = sql.row(
        "SELECT count(*) FROM conflux_chunks WHERE room = $1 AND snapshot = $2 AND number < $3",
        &[Value::Text(name), Value::Number(snapshot.id), Value::Number(snapshot.chunks.into())],
    )?;
    let is_complete = chunks == Some([Cell::Number(snapshot.chunks.into())]);
    Ok((is_newer && is_complete && has(sql, name, &room, snapshot.at)?).then_some(room))
}

/// Adds the snapshot, and deletes the chunks that belong to none.
fn add(sql: &mut impl Transaction, name: &str, snapshot: Snapshot) -> Result<(), Problem> {
    name_snapshot(sql, name, snapshot)?;
    let statement = "DELETE FROM conflux_chunks WHERE room = $1
                     AND snapshot NOT IN (SELECT id FROM conflux_snapshots WHERE room = $1)";
    sql.execute(statement, &[Value::Text(name)]).map(drop)
}
