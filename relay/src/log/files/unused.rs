//! Since when the app's cleanups have omitted a file. That is a note, which exists only while the
//! file does.

use std::collections::HashMap;

use crate::log::notes::Notes as _;
use crate::log::sql::{Problem, Transaction, Value};
use crate::log::tables::UNUSED;

fn note(room: &str, id: &str) -> String {
    format!("{UNUSED}{id} {room}")
}

/// The time of the first omission, in seconds since 1970.
pub(crate) fn since(
    sql: &mut impl Transaction,
    room: &str,
    id: &str,
) -> Result<Option<u64>, Problem> {
    sql.get_note(&note(room, id))
}

/// `None` means that the file is in use, or is gone.
pub(crate) fn set(
    sql: &mut impl Transaction,
    room: &str,
    id: &str,
    since: Option<u64>,
) -> Result<(), Problem> {
    sql.set_note(&note(room, id), since)
}

/// The times of all unused files of a room, by id.
pub(crate) fn in_room(
    sql: &mut impl Transaction,
    room: &str,
) -> Result<HashMap<String, u64>, Problem> {
    let query = format!(
        "SELECT id, value FROM conflux_files
         JOIN conflux_about ON what = '{UNUSED}' || id || ' ' || room WHERE room = $1"
    );
    let found = sql.rows(&query, &[Value::Text(room)])?.into_iter();
    found.map(|[id, since]| Ok((id.text()?, since.number()?))).collect()
}
