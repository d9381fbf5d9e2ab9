//! What is stored under idempotency keys.

use super::clock::now;
use super::sql::{Problem, Transaction, Value};
use super::tables;
use super::types::Swap;

/// How long a key is kept, in seconds.
pub(super) const KEPT: u64 = 7 * 24 * 60 * 60;
/// The text of a key whose request an older relay may still be answering. Those store an empty
/// text first, and take a minute at most.
pub const RUNNING: &str = "running";

pub(super) fn get(sql: &mut impl Transaction, id: &str) -> Result<Option<String>, Problem> {
    let found = sql.row(
        "SELECT CASE WHEN answer = '' AND begun >= $1 THEN $2 ELSE answer END
         FROM conflux_requests WHERE id = $3",
        &[Value::Number(now().saturating_sub(60)), Value::Text(RUNNING), Value::Text(id)],
    )?;
    found.map(|[text]| text.text()).transpose()
}

pub(super) fn swap(sql: &mut impl Transaction, swaps: &[Swap]) -> Result<Vec<bool>, Problem> {
    let now = Value::Number(tables::stamp(sql)?);
    let one = |Swap { id, from, to }: &Swap| {
        let from = from.as_ref().unwrap_or(to);
        let changed = sql.execute(
            "INSERT INTO conflux_requests AS stored (id, begun, answer) VALUES ($1, $2, $3)
             ON CONFLICT (id) DO UPDATE SET begun = $2, answer = $3 WHERE stored.answer IN ($3, $4)",
            &[Value::Text(id), now, Value::Text(to), Value::Text(from)],
        )?;
        Ok(changed > 0)
    };
    swaps.iter().map(one).collect()
}

pub(super) fn expire(sql: &mut impl Transaction, now: u64) -> Result<(), Problem> {
    let before = Value::Number(now.saturating_sub(KEPT));
    sql.execute("DELETE FROM conflux_requests WHERE begun < $1", &[before]).map(drop)
}
