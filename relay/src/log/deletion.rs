//! Deletes a room in small transactions, because SQLite lets only one write at a time.
//!
//! The first transaction removes the room's row. If that does not finish the job, it leaves a note,
//! and the room cannot be opened until the last transaction has removed the note.

use std::thread::sleep;
use std::time::Duration;

use super::mirrored;
use super::sql::{Database, Problem, Transaction, Value};
use super::tables::{self, DELETING};

/// About how many bytes of records one transaction deletes.
const STEP_BYTES: usize = 4 << 20;
/// How many snapshot chunks one transaction deletes.
const STEP_CHUNKS: u64 = 16;
/// The pause between two transactions of a long job, in which others can write.
pub(super) const PAUSE: Duration = Duration::from_millis(5);

/// Deletes a room; with `unused_since`, only if nobody has joined it since then. Returns whether
/// anything was deleted.
pub(super) fn delete(
    database: &impl Database,
    name: &str,
    unused_since: Option<u64>,
) -> Result<bool, Problem> {
    let (existed, is_done) = database.write(|sql| {
        let before = Value::Number(unused_since.unwrap_or(u64::MAX >> 1));
        let statement = "DELETE FROM conflux_rooms WHERE name = $1 AND used < $2";
        let had_row = sql.execute(statement, &[Value::Text(name), before])? > 0;
        if !had_row && unused_since.is_some() {
            return Ok((false, true));
        }
        let existed = had_row || !tables::records(sql, name, 0, 0)?.is_empty();
        sql.execute("DELETE FROM conflux_snapshots WHERE room = $1", &[Value::Text(name)])?;
        mirrored::delete(sql, name)?;
        tables::note(sql, &format!("{DELETING}{name}"), 0)?;
        Ok((existed, step(sql, name)?))
    })?;
    if !is_done {
        finish(database, name)?;
    }
    Ok(existed)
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

/// Deletes the next part. Returns whether the deletion is complete.
fn step(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let (room, note) = (Value::Text(name), format!("{DELETING}{name}"));
    let note = [Value::Text(&note)];
    // Without the note, another process has finished, and the name may belong to a new room.
    if sql.execute("UPDATE conflux_about SET value = 0 WHERE what = $1", &note)? == 0 {
        return Ok(true);
    }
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
