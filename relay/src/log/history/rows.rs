//! The tables of the history, and reading their rows.

use serde::Serialize;

use crate::log::lifecycle::now_ms;
use crate::log::sql::{Cell, Problem, Transaction, Value};

/// `total` counts the bytes of a room's actions up to this one. A state's `gap_after` is 0, or the last
/// row before entries that are missing. `conflux_times` has the records that are not copied yet.
pub(crate) const CREATE: [&str; 3] = [
    "CREATE TABLE IF NOT EXISTS conflux_times (
        room TEXT NOT NULL, first BIGINT NOT NULL, at_time BIGINT NOT NULL,
        PRIMARY KEY (room, first))",
    "CREATE TABLE IF NOT EXISTS conflux_history_actions (
        room TEXT NOT NULL, at_index BIGINT NOT NULL, at_time BIGINT NOT NULL,
        version BIGINT NOT NULL, previous BIGINT NOT NULL, total BIGINT NOT NULL,
        performer BIGINT NOT NULL, exact BIGINT NOT NULL, name BYTES NOT NULL,
        content BYTES NOT NULL, PRIMARY KEY (room, at_index))",
    "CREATE TABLE IF NOT EXISTS conflux_history_states (
        room TEXT NOT NULL, at_index BIGINT NOT NULL, at_time BIGINT NOT NULL,
        version BIGINT NOT NULL, gap_after BIGINT NOT NULL, size BIGINT NOT NULL,
        content BYTES NOT NULL, PRIMARY KEY (room, at_index))",
];
/// The note that says that the tables exist.
pub(crate) const ENABLED: &str = "history";

pub(super) const TABLES: [&str; 2] = ["conflux_history_actions", "conflux_history_states"];
pub(super) const MAX: u64 = u64::MAX >> 1;
/// About how many bytes of actions are read at once.
const MAX_PAGE: u64 = 4 << 20;

/// How much of each room's history is kept.
#[derive(Clone, Copy, Debug)]
pub struct Retention {
    /// For how many days.
    pub days: u32,
    /// How many bytes of actions and states.
    pub max_bytes: u64,
}

/// A point in a history.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Moment {
    /// The index of an action or a saved state.
    pub index: u64,
    /// When the relay stored it, in ms since 1970.
    pub time: u64,
}

/// A saved state, without its content.
#[derive(Clone, Copy, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Saved {
    /// Its index and time.
    #[serde(flatten)]
    pub at: Moment,
    /// The app's version.
    pub version: u64,
    /// The last index before actions that are missing, or 0.
    pub gap_after: u64,
    /// Its size in bytes.
    pub size: u64,
}

/// What a history has.
#[derive(Debug, Serialize)]
pub struct Outline {
    /// The saved states, oldest first.
    pub states: Vec<Saved>,
    /// The last moment up to the time that was asked for.
    pub last: Option<Moment>,
}

/// An action.
#[derive(Debug)]
pub struct Entry {
    /// Its index and time.
    pub at: Moment,
    /// The app's version.
    pub version: u64,
    /// The index of the action or state before it.
    pub previous: u64,
    /// The guest that performed it.
    pub performer: u64,
    /// That guest's name and profile id: see [`Entry::author`].
    pub name: Vec<u8>,
    /// The action's JSON.
    pub action: Vec<u8>,
    /// The judge found nothing to normalize in its result, so a replay need not look.
    pub is_exact: bool,
}

impl Entry {
    /// Ends the name if an id follows. UTF-8 never has this byte, and a column for the id would need
    /// a migration of the largest table.
    const SEPARATOR: u8 = 0xff;

    /// The value of `name`.
    pub(super) fn join_author(name: &[u8], id: &[u8]) -> Vec<u8> {
        if id.is_empty() { name.into() } else { [name, id].join(&Self::SEPARATOR) }
    }

    /// The performer's name, and the id in their profile as JSON. Each may be empty.
    pub fn author(&self) -> (&[u8], &[u8]) {
        let mut parts = self.name.splitn(2, |byte| *byte == Self::SEPARATOR);
        (parts.next().unwrap_or_default(), parts.next().unwrap_or_default())
    }
}

/// Which actions to read: the first ones after an index, or else the last ones.
#[derive(Clone, Copy, Debug)]
pub struct Window {
    /// Only later ones.
    pub after: Option<u64>,
    /// Only earlier ones.
    pub before: Option<u64>,
    /// At most so many. Large actions make it fewer.
    pub limit: u64,
}

/// The notes with the last index that is copied, and the id of its record.
pub(super) fn marks(room: &str) -> [String; 2] {
    [format!("history end {room}"), format!("history record {room}")]
}

/// Notes the time at which a record is appended.
pub(crate) fn stamp(sql: &mut impl Transaction, room: &str, first: u64) -> Result<(), Problem> {
    let statement = "INSERT INTO conflux_times (room, first, at_time) VALUES ($1, $2, $3)
                     ON CONFLICT DO NOTHING";
    sql.execute(statement, &[Value::Text(room), Value::Number(first), Value::Number(now_ms())])
        .map(drop)
}

pub(super) fn states(sql: &mut impl Transaction, room: &str) -> Result<Vec<Saved>, Problem> {
    let query = "SELECT at_index, at_time, version, gap_after, size FROM conflux_history_states
                 WHERE room = $1 ORDER BY at_index";
    let saved = |[index, time, version, gap_after, size]: [Cell; 5]| {
        let at = Moment { index: index.number()?, time: time.number()? };
        Ok(Saved {
            at,
            version: version.number()?,
            gap_after: gap_after.number()?,
            size: size.number()?,
        })
    };
    sql.rows(query, &[Value::Text(room)])?.into_iter().map(saved).collect()
}

/// The last action or state whose `column` is at most `max`.
pub(super) fn last(
    sql: &mut impl Transaction,
    room: &str,
    (column, max): (&str, u64),
) -> Result<Option<Moment>, Problem> {
    let mut last = None;
    for table in TABLES {
        let query = format!(
            "SELECT at_index, at_time FROM {table} WHERE room = $1 AND {column} <= $2
             ORDER BY at_index DESC LIMIT 1"
        );
        if let Some([index, time]) =
            sql.row(&query, &[Value::Text(room), Value::Number(max.min(MAX))])?
        {
            last = last.max(Some(Moment { index: index.number()?, time: time.number()? }));
        }
    }
    Ok(last)
}

/// The first action after an index.
pub(super) fn next_action(
    sql: &mut impl Transaction,
    room: &str,
    after: u64,
) -> Result<Option<Moment>, Problem> {
    let query = "SELECT at_index, at_time FROM conflux_history_actions
                 WHERE room = $1 AND at_index > $2 ORDER BY at_index LIMIT 1";
    let found = sql.row(query, &[Value::Text(room), Value::Number(after.min(MAX))])?;
    found
        .map(|[index, time]| Ok(Moment { index: index.number()?, time: time.number()? }))
        .transpose()
}

/// The bytes of the actions after one index and up to another, as a difference of their totals.
pub(super) fn action_bytes(
    sql: &mut impl Transaction,
    room: &str,
    (after, until): (u64, u64),
) -> Result<u64, Problem> {
    let query = "SELECT total - length(content) FROM conflux_history_actions
                 WHERE room = $1 AND at_index > $2 ORDER BY at_index LIMIT 1";
    let Some([before]) = sql.row(query, &[Value::Text(room), Value::Number(after)])? else {
        return Ok(0);
    };
    Ok(total(sql, room, until)?.saturating_sub(before.number()?))
}

pub(super) fn total(sql: &mut impl Transaction, room: &str, until: u64) -> Result<u64, Problem> {
    let query = "SELECT total FROM conflux_history_actions WHERE room = $1 AND at_index <= $2
                 ORDER BY at_index DESC LIMIT 1";
    let found = sql.row(query, &[Value::Text(room), Value::Number(until.min(MAX))])?;
    found.map_or(Ok(0), |[total]| total.number())
}

pub(crate) fn outline(
    sql: &mut impl Transaction,
    room: &str,
    time: u64,
) -> Result<Outline, Problem> {
    Ok(Outline { states: states(sql, room)?, last: last(sql, room, ("at_time", time))? })
}

pub(crate) fn state(
    sql: &mut impl Transaction,
    room: &str,
    index: u64,
) -> Result<Option<Vec<u8>>, Problem> {
    let query = "SELECT content FROM conflux_history_states WHERE room = $1 AND at_index = $2";
    let found = sql.row(query, &[Value::Text(room), Value::Number(index)])?;
    found.map(|[content]| content.bytes()).transpose()
}

/// Actions, oldest first.
pub(crate) fn entries(
    sql: &mut impl Transaction,
    room: &str,
    window: Window,
) -> Result<Vec<Entry>, Problem> {
    let order = if window.after.is_some() { "ASC" } else { "DESC" };
    let [after, before] = [window.after.unwrap_or(0), window.before.unwrap_or(MAX)]
        .map(|it| Value::Number(it.min(MAX)));
    let query = format!(
        "SELECT at_index, CAST(length(content) AS BIGINT) FROM conflux_history_actions
         WHERE room = $1 AND at_index > $2 AND at_index < $3 ORDER BY at_index {order} LIMIT $4"
    );
    let (mut bytes, mut low, mut high) = (0, MAX, 0);
    for [index, length] in
        sql.rows(&query, &[Value::Text(room), after, before, Value::Number(window.limit)])?
    {
        let index = index.number()?;
        (bytes, low, high) = (bytes + length.number()?, low.min(index), high.max(index));
        if bytes > MAX_PAGE {
            break;
        }
    }
    let query = "SELECT at_index, at_time, version, previous, performer, exact, name, content
                 FROM conflux_history_actions WHERE room = $1 AND at_index >= $2 AND at_index <= $3
                 ORDER BY at_index";
    let entry = |[index, time, version, previous, performer, exact, name, action]: [Cell; 8]| {
        Ok(Entry {
            at: Moment { index: index.number()?, time: time.number()? },
            version: version.number()?,
            previous: previous.number()?,
            performer: performer.number()?,
            name: name.bytes()?,
            action: action.bytes()?,
            is_exact: exact.number()? == 1,
        })
    };
    sql.rows(query, &[Value::Text(room), Value::Number(low), Value::Number(high)])?
        .into_iter()
        .map(entry)
        .collect()
}
