//! Copies of a room's snapshots and log, from before a judge replayed them with another reducer.
//!
//! A copy is numbered by the end of its log, as a mirror counts it. It is the rows of an
//! [archive](super::archive), stored as chunks under a name that is too long for a room. So it needs
//! no new table.

use conflux::encode::encode;
use conflux::wire::relay::MAX_ID;

use super::archive_rows::{Row, log_rows};
use super::sql::{Problem, Transaction, Value};
use super::values::{decode, seal_chunk};
use super::{lifecycle, tables};

/// How many copies a room has at most. A judge can be any user's page, and must not fill the disk.
const MAX_COPIES: usize = 10;
/// About how many bytes of rows go into one chunk.
const CHUNK: usize = 256 << 10;

fn key(room: &str) -> String {
    format!("{:<MAX_ID$}{room}", "copy")
}

/// The numbers of a room's copies, oldest first.
pub(super) fn numbers(sql: &mut impl Transaction, room: &str) -> Result<Vec<u64>, Problem> {
    let chunks = tables::chunks(sql, &key(room))?.into_iter();
    Ok(chunks.filter(|(_, chunk)| *chunk == 0).map(|(copy, _)| copy).collect())
}

fn remove(sql: &mut impl Transaction, room: &str, copy: u64) -> Result<(), Problem> {
    let statement = "DELETE FROM conflux_chunks WHERE room = $1 AND snapshot = $2";
    sql.execute(statement, &[Value::Text(&key(room)), Value::Number(copy)]).map(drop)
}

/// Deletes a room's oldest copy. Returns whether there was none left.
pub(super) fn clear_step(sql: &mut impl Transaction, room: &str) -> Result<bool, Problem> {
    let Some(&oldest) = numbers(sql, room)?.first() else { return Ok(true) };
    remove(sql, room, oldest).map(|()| false)
}

/// See [`super::Log::keep_copy`].
pub(super) fn keep(sql: &mut impl Transaction, room: &str) -> Result<Option<u64>, Problem> {
    let end = tables::held_end(sql, room)?;
    let copy = lifecycle::status(sql, room, end)?.life.offset + end.index;
    let earlier = numbers(sql, room)?;
    if earlier.contains(&copy) {
        return Ok(Some(copy));
    }
    let mut rows = Vec::new();
    if !log_rows(sql, room, &mut |row| rows.push(row))? {
        return Ok(None);
    }
    let key = key(room);
    for (number, chunk) in (0..).zip(encode(&rows).chunks(CHUNK)) {
        tables::put_chunk(sql, (&key, copy, number), &seal_chunk(&key, copy, number, chunk))?;
    }
    // The first copy stays: it is the only one that no doubtful replay has affected.
    if earlier.len() >= MAX_COPIES {
        remove(sql, room, earlier[1])?;
    }
    Ok(Some(copy))
}

/// The rows of a copy.
pub(super) fn read(sql: &mut impl Transaction, room: &str, copy: u64) -> Result<Vec<Row>, Problem> {
    let (mut bytes, mut number) = (Vec::new(), 0);
    while let Some(chunk) = tables::chunk(sql, &key(room), copy, number)? {
        bytes.extend(chunk);
        number += 1;
    }
    decode(&bytes, "a copy")
}
