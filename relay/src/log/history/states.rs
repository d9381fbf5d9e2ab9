//! Decides which states a history saves.
//!
//! A relay cannot run the reducer, so it gets states only from a judge. It keeps those of the room's
//! snapshots that the actions have earned. An action can expire only once a later state is saved, so
//! the relay also asks for a snapshot when an action has been without one for most of a day.

use conflux::raft::Blob;
use conflux::room::service::Snapshot;
use conflux::store::Reader;

use super::prune;
use super::rows::{self, Moment, Window};
use crate::log::lifecycle::{self, now_ms};
use crate::log::notes::Notes as _;
use crate::log::sql::{Problem, Transaction, Value};
use crate::log::tables;

/// Snapshots may take this many times the space of the actions.
const SNAPSHOT_SHARE: u64 = 3;
/// And are at least this many indexes apart, so that the list of a small state stays short.
const MIN_DISTANCE: u64 = 500;
/// An action of this age, in ms, needs a later state. The rest of a day is for the relay's timers.
const MAX_AGE: u64 = 20 * 60 * 60 * 1000;

/// `None` if a newer release has written it.
pub(super) fn load(
    sql: &mut impl Transaction,
    name: &str,
    snapshot: Snapshot,
) -> Result<Option<(Reader, u32, Blob)>, Problem> {
    let mut bytes = Vec::new();
    for number in 0..snapshot.chunks {
        bytes.extend(tables::chunk(sql, name, snapshot.id, number)?.unwrap_or_default());
    }
    Ok(Reader::load(&bytes, snapshot.at.index))
}

pub(super) fn put_state(
    sql: &mut impl Transaction,
    name: &str,
    at: Moment,
    (version, state): (u32, &Blob),
    gap_after: u64,
) -> Result<(), Problem> {
    let numbers =
        [at.index, at.time, version.into(), gap_after, state.len() as u64].map(Value::Number);
    let statement = "INSERT INTO conflux_history_states
                     (room, at_index, at_time, version, gap_after, size, content)
                     VALUES ($1, $2, $3, $4, $5, $6, $7) ON CONFLICT DO NOTHING";
    let values = [&[Value::Text(name)], numbers.as_slice(), &[Value::Bytes(state.as_slice())]];
    sql.execute(statement, &values.concat()).map(drop)
}

fn is_old(time: u64) -> bool {
    time + MAX_AGE <= now_ms()
}

/// The index from which a state is needed: that of an old action without a later state or, if no
/// state is saved at all, the beginning of the history.
fn needed_from(sql: &mut impl Transaction, name: &str) -> Result<Option<u64>, Problem> {
    if let Some(last) = rows::states(sql, name)?.pop() {
        let action = rows::next_action(sql, name, last.at.index)?;
        return Ok(action.filter(|it| is_old(it.time)).map(|it| it.index));
    }
    let first = rows::next_action(sql, name, 0)?.map(|it| it.index);
    Ok(first.or(sql.get_note(&prune::last_deleted(name))?))
}

/// A quick test that writes nothing. If it is true, record the log and call [`lacks_snapshot`].
pub(crate) fn may_lack_snapshot(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let query = "SELECT at_time FROM conflux_times WHERE room = $1 ORDER BY first LIMIT 1";
    let uncopied = sql.row(query, &[Value::Text(name)])?.map(|[time]| time.number()).transpose()?;
    Ok(uncopied.is_some_and(is_old) || needed_from(sql, name)?.is_some())
}

/// Whether the history needs a state that is newer than the room's snapshots.
pub(crate) fn lacks_snapshot(sql: &mut impl Transaction, name: &str) -> Result<bool, Problem> {
    let room = tables::load(sql, name)?;
    let offset = lifecycle::status(sql, name, room.end)?.life.offset;
    let newest = room.snapshots.last().map_or(0, |it| offset + it.at.index);
    Ok(needed_from(sql, name)?.is_some_and(|index| newest < index))
}

/// Saves those of a room's snapshots that the history needs, or that its actions have earned.
pub(crate) fn keep_snapshots(
    sql: &mut impl Transaction,
    name: &str,
    max_bytes: u64,
) -> Result<(), Problem> {
    let room = tables::load(sql, name)?;
    let offset = lifecycle::status(sql, name, room.end)?.life.offset;
    for &snapshot in &room.snapshots {
        let index = offset + snapshot.at.index;
        let Some(time) = time_at(sql, name, index)? else { continue };
        let is_needed = room.snapshots.last() == Some(&snapshot)
            && needed_from(sql, name)?.is_some_and(|from| from <= index);
        let allowed = if is_needed { max_bytes } else { earned(sql, name, index, max_bytes)? };
        if allowed > 0
            && let Some((_, version, state)) = load(sql, name, snapshot)?
            && state.len() as u64 <= allowed
        {
            put_state(sql, name, Moment { index, time }, (version, &state), 0)?;
        }
    }
    Ok(())
}

/// Since when the room has had the state at this index. `None` if that moment is forgotten.
fn time_at(sql: &mut impl Transaction, name: &str, index: u64) -> Result<Option<u64>, Problem> {
    if let Some(last) = rows::last(sql, name, ("at_index", index))? {
        return Ok(Some(last.time));
    }
    if sql.get_note(&prune::last_deleted(name))?.is_none_or(|deleted| index < deleted) {
        return Ok(None);
    }
    // The state at the cut. A later saved state makes it unnecessary, unless an action is in between.
    let (action, states) = (rows::next_action(sql, name, index)?, rows::states(sql, name)?);
    Ok(match (action, states.first()) {
        (Some(action), state) if state.is_none_or(|it| action.index < it.at.index) => {
            Some(action.time)
        }
        (None, None) => Some(now_ms()),
        _ => None,
    })
}

/// How large a state at this index may be, given the actions since the last saved one.
fn earned(
    sql: &mut impl Transaction,
    name: &str,
    index: u64,
    max_bytes: u64,
) -> Result<u64, Problem> {
    let Some(before) = rows::states(sql, name)?.into_iter().rfind(|it| it.at.index <= index) else {
        return Ok(max_bytes);
    };
    let bytes = rows::action_bytes(sql, name, (before.at.index, index))?;
    // The oldest part goes as a whole, so no part may be most of the history.
    let is_far = index >= before.at.index + MIN_DISTANCE || bytes > max_bytes / 8;
    Ok(if is_far && SNAPSHOT_SHARE * bytes >= before.size { SNAPSHOT_SHARE * bytes } else { 0 })
}

/// Saves a state that a caller has computed. Returns `false` if there is no action at this index.
pub(crate) fn supply(
    sql: &mut impl Transaction,
    name: &str,
    index: u64,
    state: &Blob,
) -> Result<bool, Problem> {
    let window = Window { after: Some(index.saturating_sub(1)), before: None, limit: 1 };
    let found = rows::entries(sql, name, window)?.pop().filter(|entry| entry.at.index == index);
    let Some(entry) = found else { return Ok(false) };
    put_state(sql, name, entry.at, (entry.version as u32, state), 0).map(|()| true)
}
