//! Migrates text keys to `COLLATE "C"`, and repairs what another collation has damaged.
//!
//! An index on text is only valid with the C library that sorted it. After an operating system
//! upgrade, lookups miss rows, a room looks empty and starts a second history under the same key.
//! Byte order never changes.

use std::fs;
use std::path::Path;

use conflux::room::Position;

use super::histories::{History, Rows};
use super::schema;
use super::transaction::Transaction;
use crate::log::archive::{archive_name, put_row, write_archive};
use crate::log::archive_rows::Row;
use crate::log::sql::{Problem, Transaction as _, Value};
use crate::log::types::Snapshot;
use crate::log::values::{read_record, unseal_chunk};

/// Each table without its prefix, its text key, and its whole primary key.
const ROOM_TABLES: [(&str, &str, &str); 4] = [
    ("rooms", "name", "name"),
    ("records", "room", "room, first"),
    ("snapshots", "room", "room, at_index"),
    ("chunks", "room", "room, snapshot, number"),
];
const OTHER_TABLES: [(&str, &str, &str); 3] =
    [("about", "what", "what"), ("requests", "id", "id"), ("keepers", "room", "room")];

/// Migrates the tables if they need it. Second histories are exported to the folder `exports`.
pub(super) fn migrate(sql: &mut Transaction<'_>, exports: &Path) -> Result<(), Problem> {
    schema::lock(sql)?;
    let tables = || ROOM_TABLES.into_iter().chain(OTHER_TABLES);
    let keys: Vec<_> =
        tables().map(|(table, key, _)| format!("('conflux_{table}'::regclass, '{key}')")).collect();
    let is_done = format!(
        "bool_and(collname = 'C') FROM pg_attribute JOIN pg_collation c ON c.oid = attcollation
         WHERE (attrelid, attname) IN ({})",
        keys.join(", ")
    );
    if sql.value(&is_done)? {
        return Ok(());
    }
    // Running relays queue behind the lock request, so it must not wait for a long `pg_dump`.
    // The indexes may be corrupt, so no query uses them.
    let names: Vec<_> = tables().map(|(table, ..)| format!("conflux_{table}")).collect();
    sql.batch(&format!(
        "SET LOCAL lock_timeout = '500ms'; LOCK TABLE {};
         SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = '5min';
         SET LOCAL enable_indexscan = off; SET LOCAL enable_indexonlyscan = off;
         SET LOCAL enable_bitmapscan = off; SET LOCAL enable_seqscan = on",
        names.join(", ")
    ))?;
    let damaged = set_aside(sql)?;
    for (table, key, _) in OTHER_TABLES {
        sql.batch(&format!(
            "DELETE FROM conflux_{table} WHERE ctid IN (SELECT ctid FROM (
                SELECT ctid, row_number() OVER (PARTITION BY {key} ORDER BY age(xmin) DESC) AS number
                FROM conflux_{table}) numbered WHERE number > 1)"
        ))?;
    }
    for (table, key, _) in tables() {
        sql.batch(&format!("ALTER TABLE conflux_{table} ALTER {key} TYPE TEXT COLLATE \"C\""))?;
    }
    damaged.iter().try_for_each(|room| repair(sql, room, exports))?;
    tracing::info!("migrated the text keys of the tables to COLLATE \"C\"");
    Ok(())
}

/// Moves all rows of rooms with duplicate keys to `conflux_damaged_*`. Returns the rooms' names.
/// These tables stay, because an export may be on a container's temporary disk.
fn set_aside(sql: &mut Transaction<'_>) -> Result<Vec<String>, Problem> {
    let duplicates = ROOM_TABLES.map(|(table, key, primary)| {
        format!(
            "SELECT {key} COLLATE \"C\" FROM conflux_{table} GROUP BY {primary} HAVING count(*) > 1"
        )
    });
    let duplicates = duplicates.join(" UNION ");
    let names = sql.rows(&duplicates, &[])?;
    if !names.is_empty() {
        sql.batch(&format!("CREATE TABLE conflux_damaged (room) AS {duplicates}"))?;
        for (table, key, _) in ROOM_TABLES {
            // `IS TRUE` keeps this from becoming a join, which would trust the unique index and
            // stop at the first row of each key.
            let is_damaged = format!("({key} COLLATE \"C\" IN (TABLE conflux_damaged)) IS TRUE");
            let rows = format!("conflux_{table} WHERE {is_damaged}");
            sql.batch(&format!(
                "CREATE TABLE conflux_damaged_{table} AS SELECT *, age(xmin) AS age FROM {rows};
                 DELETE FROM {rows}"
            ))?;
        }
    }
    names.into_iter().map(|[name]| name.text()).collect()
}

/// Gives the room its longest history, and exports the others.
fn repair(sql: &mut Transaction<'_>, room: &str, exports: &Path) -> Result<(), Problem> {
    let rows = load(sql, room)?;
    let histories = rows.histories();
    let used = histories.iter().flat_map(|it| &it.rows).filter(|it| matches!(it, Row::Record(..)));
    if used.count() != rows.records.len() || histories.iter().any(|it| !it.is_complete) {
        tracing::error!(
            room,
            "a history of the room has gaps and cannot be opened: restore it from a backup. Its \
             remaining rows are in conflux_damaged_*"
        );
    }
    let mut histories = histories.into_iter();
    let Some(kept) = histories.next() else {
        tracing::error!(room, "the room cannot be repaired: its rows are in conflux_damaged_*");
        return Ok(());
    };
    kept.rows.iter().try_for_each(|row| put_row(sql, room, row).map(drop))?;
    let kept = kept.end.index;
    tracing::warn!(room, "repaired duplicate keys: the original rows are in conflux_damaged_*");
    for History { end, rows, .. } in histories {
        let file = exports.join(archive_name(room, end.epoch));
        let written = fs::create_dir_all(exports).and_then(|()| write_archive(&file, room, &rows));
        let (file, other) = (file.display(), end.index);
        let why = |why| format!("cannot export a second history to {file} ({why}): see --data");
        written.map_err(|error| Problem::Damaged(why(error)))?;
        tracing::warn!(
            room,
            "the room had two histories: the one with {kept} entries keeps the name, and the one \
             with {other} was exported to {file}"
        );
    }
    Ok(())
}

fn load(sql: &mut Transaction<'_>, room: &str) -> Result<Rows, Problem> {
    let name = [Value::Text(room)];
    let mut rows = Rows::default();
    let statement = "SELECT DISTINCT start_index, start_epoch, end_index, end_epoch
                     FROM conflux_damaged_rooms WHERE name = $1";
    for [start, start_epoch, end, end_epoch] in sql.rows(statement, &name)? {
        let start = Position::new(start.number()?, start_epoch.number()?);
        rows.bounds.push((start, Position::new(end.number()?, end_epoch.number()?)));
    }
    let statement = "SELECT first, content FROM conflux_damaged_records WHERE room = $1
                     ORDER BY age DESC, first";
    for [first, content] in sql.rows(statement, &name)? {
        rows.records.extend(read_record(room, first.number()?, &content.bytes()?).ok());
    }
    let statement = "SELECT DISTINCT id, at_index, at_epoch, chunks FROM conflux_damaged_snapshots
                     WHERE room = $1 ORDER BY at_index";
    for [id, index, epoch, chunks] in sql.rows(statement, &name)? {
        let at = Position::new(index.number()?, epoch.number()?);
        rows.snapshots.push(Snapshot { id: id.number()?, at, chunks: chunks.number()? as u32 });
    }
    let statement = "SELECT snapshot, number, content FROM conflux_damaged_chunks WHERE room = $1";
    for [id, number, content] in sql.rows(statement, &name)? {
        let (id, number) = (id.number()?, number.number()? as u32);
        if let Ok(chunk) = unseal_chunk(room, id, number, &content.bytes()?) {
            rows.chunks.insert((id, number), chunk.into());
        }
    }
    Ok(rows)
}
