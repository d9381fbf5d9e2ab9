//! Deletes a room in small transactions, because SQLite lets only one write at a time.
//!
//! The first transaction removes the room's row, or makes it a tombstone. If that does not finish the job, it leaves a note,
//! and the room cannot be opened until the last transaction has removed the note.

use std::thread::sleep;

use conflux::room::service::Life;

use super::lifecycle::{self, Ending};
use super::sql::{Database, PAUSE, Problem, Transaction, Value};
use super::tables::{self, DELETING};
use super::{copies, files, history, requests};

/// About how many bytes of records one transaction deletes.
const STEP_BYTES: usize = 4 << 20;
/// How many snapshot chunks one transaction deletes.
const STEP_CHUNKS: u64 = 16;

/// A time that never comes, so that no relay forgets a tombstone.
const NEVER: u64 = u64::MAX >> 1;

/// Removes a room's log. Returns whether anything was deleted.
pub(super) fn delete(
    database: &impl Database,
    name: &str,
    ending: Ending,
) -> Result<bool, Problem> {
    let (existed, is_done) = database.write(|sql| {
        let existed = begin(sql, name, ending)?;
        Ok((existed.is_some_and(|(existed, _)| existed), step(sql, name)?))
    })?;
    if !is_done {
        finish(database, name)?;
    }
    Ok(existed)
}

/// Removes a room's log in the caller's transaction, to make way for an archive. Its files stay, like
/// its history.
pub(super) fn clear(sql: &mut impl Transaction, name: &str) -> Result<Life, Problem> {
    let begun = begin(sql, name, Ending::Import)?;
    while !log_step(sql, name)? {}
    Ok(begun.map(|(_, life)| life).unwrap_or_default())
}

/// The first step. Returns whether the room had a log, and the life of the next one; `None` if there is
/// nothing to do.
fn begin(
    sql: &mut impl Transaction,
    name: &str,
    ending: Ending,
) -> Result<Option<(bool, Life)>, Problem> {
    let room = Value::Text(name);
    // A room without a row could not be locked, and its first append might come in between.
    let is_new = ending == Ending::Deletion && bury(sql, name)?;
    let end = tables::held_end(sql, name)?;
    if end == Life::TOMBSTONE && !is_new && ending != Ending::Import {
        return Ok(None);
    }
    let had_row = match ending {
        Ending::Unused(since) if lifecycle::has_timer(sql, name, since)? => return Ok(None),
        Ending::Unused(since) => {
            let statement = "DELETE FROM conflux_rooms WHERE name = $1 AND used < $2";
            if sql.execute(statement, &[room, Value::Number(since)])? == 0 {
                return Ok(None);
            }
            true
        }
        _ => sql.execute("DELETE FROM conflux_rooms WHERE name = $1", &[room])? > 0,
    };
    if ending == Ending::Deletion {
        bury(sql, name)?;
    }
    if ending != Ending::Import {
        history::clear(sql, name)?;
    }
    let existed = had_row || !tables::records(sql, name, 0, 0)?.is_empty();
    sql.execute("DELETE FROM conflux_snapshots WHERE room = $1", &[room])?;
    tables::note(sql, &format!("{DELETING}{name}"), 0)?;
    Ok(Some((existed, lifecycle::end_log(sql, name, end, ending)?)))
}

/// Inserts a tombstone. Returns `false` if the room has a row.
fn bury(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let statement =
        "INSERT INTO conflux_rooms (name, start_index, start_epoch, end_index, end_epoch, used)
                     VALUES ($1, 0, $2, 0, $2, $3) ON CONFLICT DO NOTHING";
    let values = [Value::Text(name), Value::Number(Life::TOMBSTONE.epoch), Value::Number(NEVER)];
    Ok(sql.execute(statement, &values)? > 0)
}

/// Removes a tombstone. Returns whether there was one.
pub(super) fn revive(database: &impl Database, name: &str) -> Result<bool, Problem> {
    finish(database, name)?;
    database.write(|sql| {
        let statement = "DELETE FROM conflux_rooms WHERE name = $1 AND end_epoch = $2";
        let values = [Value::Text(name), Value::Number(Life::TOMBSTONE.epoch)];
        let was_deleted = sql.execute(statement, &values)? > 0;
        if was_deleted {
            lifecycle::announce(sql, name)?;
        }
        Ok(was_deleted)
    })
}

/// Finishes the deletions that were interrupted.
pub(super) fn resume(database: &impl Database) -> Result<(), Problem> {
    let query = format!("SELECT what FROM conflux_about WHERE what LIKE '{DELETING}%'");
    for [note] in database.read(|sql| sql.rows(&query, &[]))? {
        if let Some(name) = note.text()?.strip_prefix(DELETING) {
            finish(database, name)?;
        }
    }
    Ok(())
}

fn finish(database: &impl Database, name: &str) -> Result<(), Problem> {
    while !database.write(|sql| step(sql, name))? {
        sleep(PAUSE);
    }
    Ok(())
}

/// Deletes the next part of what belongs to the room. Returns whether the deletion is complete.
fn step(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let note = format!("{DELETING}{name}");
    // Without the note, another process has finished, and the name may belong to a new room.
    if sql.execute("UPDATE conflux_about SET value = 0 WHERE what = $1", &[Value::Text(&note)])?
        == 0
    {
        return Ok(true);
    }
    Ok(requests::clear_step(sql, name)?
        && history::clear_step(sql, name)?
        && files::cleanup::clear_step(sql, name)?
        && copies::clear_step(sql, name)?
        && log_step(sql, name)?)
}

/// The same for its log, which comes last.
fn log_step(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let (room, note) = (Value::Text(name), format!("{DELETING}{name}"));
    let note = [Value::Text(&note)];
    let chunks = sql.execute(
        "DELETE FROM conflux_chunks WHERE room = $1 AND (snapshot, number) IN
         (SELECT snapshot, number FROM conflux_chunks WHERE room = $1 LIMIT $2)",
        &[room, Value::Number(STEP_CHUNKS)],
    )?;
    // Records go last: older relays ignore the note, but refuse a room with records and no row.
    if chunks < STEP_CHUNKS {
        if let Some((last, _)) = tables::records(sql, name, 0, STEP_BYTES)?.pop() {
            let statement = "DELETE FROM conflux_records WHERE room = $1 AND first <= $2";
            sql.execute(statement, &[room, Value::Number(last)])?;
        }
        if tables::records(sql, name, 0, 0)?.is_empty() {
            sql.execute("DELETE FROM conflux_about WHERE what = $1", &note)?;
            return Ok(true);
        }
    }
    Ok(false)
}
