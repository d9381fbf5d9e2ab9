//! Deletes the older part of a history: on request, by age, by size, and with its room.
//!
//! Actions go before states, oldest first. A deletion that is interrupted therefore leaves a gap, which
//! a reader notices, and never a state to which the wrong actions seem to apply.

use serde::Serialize;

use super::rows::{self, ENABLED, MAX, TABLES};
use crate::log::notes::Notes as _;
use crate::log::sql::{Problem, Transaction, Value};

/// One transaction deletes about so many bytes of actions, and at most so many rows.
const STEP: (u64, u64) = (4 << 20, 5_000);

/// The first action and the first state that stay.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Cut {
    actions: u64,
    states: u64,
}

/// What a deletion has removed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Forgotten {
    /// How many actions.
    pub actions: u64,
    /// How many saved states.
    pub states: u64,
    /// How many later actions are still listed, while their states can no longer be shown.
    pub unavailable: u64,
}

/// The note with the index of the last row that was deleted.
pub(super) fn last_deleted(room: &str) -> String {
    format!("history cut {room}")
}

/// The note which says that the rows belong to a deleted room.
fn deleting(room: &str) -> String {
    format!("history deleting {room}")
}

/// What goes before an index, and how many later actions lose their states by that. A state that is
/// saved exactly at the cut stays if the next action needs it.
pub(crate) fn plan(
    sql: &mut impl Transaction,
    room: &str,
    before: u64,
) -> Result<(Cut, u64), Problem> {
    // Actions that are recorded during the deletion must stay.
    let end = rows::last(sql, room, ("at_index", MAX))?.map_or(0, |last| last.index + 1);
    let before = before.min(end);
    let all = Cut { actions: before, states: before };
    let states: Vec<_> = rows::states(sql, room)?.iter().map(|state| state.at.index).collect();
    let Some(&base) = states.iter().rfind(|index| **index < before) else { return Ok((all, 0)) };
    let next_state = states.iter().copied().find(|index| *index >= before).unwrap_or(MAX);
    let query = "SELECT count(*) FROM conflux_history_actions
                 WHERE room = $1 AND at_index >= $2 AND at_index < $3";
    let found =
        sql.row(query, &[Value::Text(room), Value::Number(before), Value::Number(next_state)])?;
    let dependent = found.map_or(Ok(0), |[count]| count.number())?;
    let is_at_cut = rows::next_action(sql, room, base)?.is_none_or(|it| it.index >= before);
    let stays = is_at_cut && (dependent > 0 || next_state == MAX);
    Ok(if stays { (Cut { states: base, ..all }, 0) } else { (all, dependent) })
}

/// Notes where the history begins from now on. Call this before the first [`step`].
pub(crate) fn begin(sql: &mut impl Transaction, room: &str, cut: Cut) -> Result<(), Problem> {
    let last = rows::last(sql, room, ("at_index", cut.actions.saturating_sub(1)))?;
    last.map_or(Ok(()), |last| sql.set_note(&last_deleted(room), Some(last.index)))
}

/// Deletes the next part, and adds it to `deleted`. Returns whether nothing is left to delete.
pub(crate) fn step(
    sql: &mut impl Transaction,
    room: &str,
    cut: Cut,
    deleted: &mut Forgotten,
) -> Result<bool, Problem> {
    let parts = [(cut.actions, &mut deleted.actions), (cut.states, &mut deleted.states)];
    for (table, (before, count)) in TABLES.into_iter().zip(parts) {
        let query = format!(
            "SELECT at_index, CAST(length(content) AS BIGINT) FROM {table}
             WHERE room = $1 AND at_index < $2 ORDER BY at_index LIMIT $3"
        );
        let found =
            sql.rows(&query, &[Value::Text(room), Value::Number(before), Value::Number(STEP.1)])?;
        let (mut bytes, mut last, mut is_full) = (0, None, found.len() as u64 == STEP.1);
        for [index, length] in found {
            (bytes, last) = (bytes + length.number()?, Some(index.number()?));
            if bytes >= STEP.0 {
                is_full = true;
                break;
            }
        }
        if let Some(last) = last {
            let statement = format!("DELETE FROM {table} WHERE room = $1 AND at_index <= $2");
            *count += sql.execute(&statement, &[Value::Text(room), Value::Number(last)])?;
        }
        if is_full {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Deletes everything before an index in the caller's transaction.
pub(super) fn forget(sql: &mut impl Transaction, room: &str, before: u64) -> Result<(), Problem> {
    let cut = Cut { actions: before, states: before };
    begin(sql, room, cut)?;
    while !step(sql, room, cut, &mut Forgotten::default())? {}
    Ok(())
}

/// Ends a room's history, also if this relay keeps none. [`clear_step`] deletes its rows.
pub(crate) fn clear(sql: &mut impl Transaction, room: &str) -> Result<(), Problem> {
    if sql.get_note(ENABLED)?.is_none() {
        return Ok(());
    }
    sql.execute("DELETE FROM conflux_times WHERE room = $1", &[Value::Text(room)])?;
    for note in rows::marks(room).into_iter().chain([last_deleted(room)]) {
        sql.set_note(&note, None)?;
    }
    sql.set_note(&deleting(room), Some(1))
}

/// Deletes the next rows of a history that has ended. Returns whether none are left.
pub(crate) fn clear_step(sql: &mut impl Transaction, room: &str) -> Result<bool, Problem> {
    if sql.get_note(&deleting(room))?.is_none() {
        return Ok(true);
    }
    let is_done = step(sql, room, Cut { actions: MAX, states: MAX }, &mut Forgotten::default())?;
    if is_done {
        sql.set_note(&deleting(room), None)?;
    }
    Ok(is_done)
}

/// Deletes the oldest part while the history is too large. What stays begins with a saved state.
pub(crate) fn trim(sql: &mut impl Transaction, room: &str, max_bytes: u64) -> Result<(), Problem> {
    let states = rows::states(sql, room)?;
    let mut kept: u64 = states.iter().map(|state| state.size).sum();
    let mut first = 0;
    for (state, next) in states.iter().zip(states.iter().skip(1).map(Some).chain([None])) {
        if kept + rows::action_bytes(sql, room, (first, MAX))? <= max_bytes {
            break;
        }
        (kept, first) = (kept - state.size, next.map_or(MAX, |next| next.at.index));
    }
    if first == 0 { Ok(()) } else { forget(sql, room, first) }
}

/// The rooms that may have something to delete from before this time, in ms since 1970.
pub(crate) fn expiring(sql: &mut impl Transaction, since: u64) -> Result<Vec<String>, Problem> {
    let query = "SELECT r.name FROM conflux_rooms AS r WHERE
        (SELECT at_time FROM conflux_times WHERE room = r.name ORDER BY first LIMIT 1) <= $1 OR
        (SELECT at_time FROM conflux_history_actions WHERE room = r.name
         ORDER BY at_index LIMIT 1) <= $1 OR
        (SELECT at_time FROM conflux_history_states WHERE room = r.name
         ORDER BY at_index LIMIT 1 OFFSET 1) <= $1
        ORDER BY r.name";
    sql.rows(query, &[Value::Number(since)])?.into_iter().map(|[name]| name.text()).collect()
}

/// Whether a history has a moment after this time.
pub(crate) fn has_later(
    sql: &mut impl Transaction,
    room: &str,
    time: u64,
) -> Result<bool, Problem> {
    Ok(rows::last(sql, room, ("at_index", MAX))?.is_some_and(|last| last.time > time))
}

/// What is older than this time, and not needed for any later moment.
pub(crate) fn expired(sql: &mut impl Transaction, room: &str, since: u64) -> Result<Cut, Problem> {
    let old = rows::last(sql, room, ("at_time", since))?.map_or(0, |it| it.index + 1);
    let (cut, unavailable) = plan(sql, room, old)?;
    if unavailable == 0 {
        return Ok(cut);
    }
    let base = rows::states(sql, room)?.into_iter().rfind(|state| state.at.index < old);
    Ok(plan(sql, room, base.map_or(0, |state| state.at.index + 1))?.0)
}
