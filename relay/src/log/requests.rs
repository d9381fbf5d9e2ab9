//! What is stored under idempotency keys.
//!
//! A key's id is a hash, which does not show its room. So each key has a second row, by which the
//! deletion of its room finds it. A new column would stop a relay whose user may not alter tables.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest as _, Sha256};

use super::sql::{Problem, Transaction, Value};
use super::tables;
use super::types::Swap;

/// How long a key is kept, in seconds.
pub(super) const KEPT: u64 = 7 * 24 * 60 * 60;

/// The text of a key whose room was deleted. It is the response, too.
pub(super) const DELETED: &str = r#"[410,{"error":{"code":"ROOM_DELETED","message":"this Idempotency-Key was used in a room that has been deleted: use a new key"}}]"#;
/// How many keys one transaction of a deletion handles.
const STEP: u64 = 100;

/// What the ids of a room's second rows begin with, before a space.
fn prefix(room: &str) -> String {
    format!("room {}", URL_SAFE_NO_PAD.encode(Sha256::digest(room)))
}

pub(super) fn get(sql: &mut impl Transaction, id: &str) -> Result<Option<String>, Problem> {
    let found = sql.row("SELECT answer FROM conflux_requests WHERE id = $1", &[Value::Text(id)])?;
    found.map(|[text]| text.text()).transpose()
}

pub(super) fn swap(sql: &mut impl Transaction, swaps: &[Swap]) -> Result<Vec<bool>, Problem> {
    let now = Value::Number(tables::stamp(sql)?);
    let one = |Swap { room, id, from, to }: &Swap| {
        let from = from.as_ref().unwrap_or(to);
        let changed = sql.execute(
            "INSERT INTO conflux_requests AS stored (id, begun, answer) VALUES ($1, $2, $3)
             ON CONFLICT (id) DO UPDATE SET begun = $2, answer = $3 WHERE stored.answer IN ($3, $4)",
            &[Value::Text(id), now, Value::Text(to), Value::Text(from)],
        )?;
        if changed > 0 {
            sql.execute(
                "INSERT INTO conflux_requests (id, begun, answer) VALUES ($1, $2, $3)
                 ON CONFLICT (id) DO UPDATE SET begun = $2",
                &[Value::Text(&format!("{} {id}", prefix(room))), now, Value::Text(id)],
            )?;
        }
        Ok(changed > 0)
    };
    swaps.iter().map(one).collect()
}

/// Removes the answers of a deleted room's next keys. Returns whether none are left.
pub(super) fn clear_step<T: Transaction>(sql: &mut T, room: &str) -> Result<bool, Problem> {
    let (id, prefix) = (format!("id {}", T::BYTE_ORDER), prefix(room));
    let found = sql.rows(
        &format!("SELECT id, answer FROM conflux_requests WHERE {id} > $1 AND {id} < $2 LIMIT $3"),
        &[Value::Text(&prefix), Value::Text(&format!("{prefix}!")), Value::Number(STEP)],
    )?;
    let is_last = (found.len() as u64) < STEP;
    for [row, key] in found {
        let statement = "UPDATE conflux_requests SET answer = $1 WHERE id = $2";
        sql.execute(statement, &[Value::Text(DELETED), Value::Text(&key.text()?)])?;
        sql.execute("DELETE FROM conflux_requests WHERE id = $1", &[Value::Text(&row.text()?)])?;
    }
    Ok(is_last)
}

pub(super) fn expire(sql: &mut impl Transaction, now: u64) -> Result<(), Problem> {
    let before = Value::Number(now.saturating_sub(KEPT));
    sql.execute("DELETE FROM conflux_requests WHERE begun < $1", &[before]).map(drop)
}
