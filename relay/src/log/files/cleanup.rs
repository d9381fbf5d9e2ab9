//! Deletes what nobody can read any more, in small transactions.

use std::thread::sleep;

use super::rows::{self, DISCARDED, ENABLED, FileKey};
use crate::log::notes::Notes as _;
use crate::log::sql::{Cell, Database, PAUSE, Problem, Transaction, Value};
use crate::log::tables;

/// An upload is given up after so many seconds without a new piece.
const ABANDONED_AFTER: u64 = 24 * 60 * 60;
/// How many pieces, or how many files, one transaction deletes.
const STEP: u64 = 16;

/// Deletes the next pieces of a discarded upload. Returns whether none were left.
fn collect_step(sql: &mut impl Transaction) -> Result<bool, Problem> {
    let Some((note, upload)) = sql.page(DISCARDED, &format!("{DISCARDED}:"), 1)?.pop() else {
        return Ok(true);
    };
    let deleted = sql.execute(
        "DELETE FROM conflux_file_chunks WHERE upload = $1 AND first IN
         (SELECT first FROM conflux_file_chunks WHERE upload = $1 LIMIT $2)",
        &[upload, STEP].map(Value::Number),
    )?;
    // Another relay may be deleting the same rows, so a small number proves nothing.
    let query = "SELECT first FROM conflux_file_chunks WHERE upload = $1 LIMIT 1";
    if deleted < STEP && sql.row::<1>(query, &[Value::Number(upload)])?.is_none() {
        sql.set_note(&note, None)?;
    }
    Ok(false)
}

/// Deletes the pieces of all discarded uploads.
pub(crate) fn collect(database: &impl Database) -> Result<(), Problem> {
    while !database.write(|sql| collect_step(sql))? {
        sleep(PAUSE);
    }
    Ok(())
}

/// Deletes the next part of a room's files, also if this relay keeps none. Returns whether nothing
/// is left.
pub(crate) fn clear_step(sql: &mut impl Transaction, room: &str) -> Result<bool, Problem> {
    if sql.get_note(ENABLED)?.is_none() {
        return Ok(true);
    }
    let query = "SELECT room, id FROM conflux_files WHERE room = $1 LIMIT $2";
    let keys = keys(sql.rows(query, &[Value::Text(room), Value::Number(STEP)])?)?;
    // All first, because others lock a file before the room's sum.
    let files: Vec<_> = keys.iter().map(|key| rows::hold(sql, key)).collect::<Result<_, _>>()?;
    for (key, file) in keys.iter().zip(files) {
        rows::replace(sql, key, file, None)?;
    }
    Ok(keys.is_empty() && collect_step(sql)?)
}

fn keys(found: Vec<[Cell; 2]>) -> Result<Vec<FileKey>, Problem> {
    found.into_iter().map(|[room, id]| Ok(FileKey { room: room.text()?, id: id.text()? })).collect()
}

/// Deletes abandoned uploads, and the files of rooms that an older relay has deleted. `now` is in
/// seconds since 1970.
pub(crate) fn expire(database: &impl Database, now: u64) -> Result<(), Problem> {
    if database.read(|sql| sql.get_note(ENABLED))?.is_none() {
        return Ok(());
    }
    let query = "SELECT room, id FROM conflux_files
                 WHERE verified = 0 AND upload <> 0 AND touched < $1";
    let since = [Value::Number(now.saturating_sub(ABANDONED_AFTER))];
    for key in keys(database.read(|sql| sql.rows(query, &since))?)? {
        database.write(|sql| match rows::hold(sql, &key)? {
            Some(file) if !file.is_verified && !file.is_removed() => {
                rows::replace(sql, &key, Some(file), None)
            }
            _ => Ok(()),
        })?;
        sleep(PAUSE);
    }
    let query = "SELECT DISTINCT room FROM conflux_files WHERE NOT EXISTS
                 (SELECT 1 FROM conflux_rooms WHERE name = room AND end_index > 0)";
    for [room] in database.read(|sql| sql.rows(query, &[]))? {
        let room = room.text()?;
        while !database
            .write(|sql| Ok(tables::end(sql, &room)?.index > 0 || clear_step(sql, &room)?))?
        {
            sleep(PAUSE);
        }
    }
    collect(database)
}
