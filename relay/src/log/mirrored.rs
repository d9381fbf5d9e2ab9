//! The index up to which each room is mirrored in the app's database.
//!
//! These are notes, because a new table would need a privilege that existing deployments may lack.

use super::sql::{Problem, Transaction, Value};

/// The prefix before a room's name.
const NOTE: &str = "mirrored ";

pub(super) fn set(sql: &mut impl Transaction, rooms: &[(String, u64)]) -> Result<(), Problem> {
    let statement = format!(
        "INSERT INTO conflux_about (what, value)
         SELECT '{NOTE}' || name, end_index FROM conflux_rooms WHERE name = $1 AND end_index = $2
         ON CONFLICT (what) DO UPDATE SET value = excluded.value"
    );
    rooms.iter().try_for_each(|(room, index)| {
        sql.execute(&statement, &[Value::Text(room), Value::Number(*index)]).map(drop)
    })
}

pub(super) fn delete(sql: &mut impl Transaction, room: &str) -> Result<(), Problem> {
    let note = format!("{NOTE}{room}");
    sql.execute("DELETE FROM conflux_about WHERE what = $1", &[Value::Text(&note)]).map(drop)
}

pub(super) fn list<T: Transaction>(
    sql: &mut T,
    first: &str,
    after: &str,
    limit: usize,
) -> Result<Vec<(String, bool)>, Problem> {
    let order = T::BYTE_ORDER;
    let query = format!(
        "SELECT name, end_index,
         coalesce((SELECT value FROM conflux_about WHERE what = '{NOTE}' || name), 0)
         FROM conflux_rooms WHERE name {order} >= $1 AND name <> $2 ORDER BY name {order} LIMIT $3"
    );
    let values = [Value::Text(first.max(after)), Value::Text(after), Value::Number(limit as u64)];
    let rows = sql.rows(&query, &values)?.into_iter();
    rows.map(|[name, end, at]| Ok((name.text()?, end.number()? == at.number()?))).collect()
}
