//! A room's recent actions, for `conflux-relay room log`.

use anyhow::{Result, ensure};
use conflux_relay::log::{Database, DatabaseLog, Entry, History as _, Log as _, Window};
use time::OffsetDateTime;

use crate::agents::{Action, Follower};

/// The index, the time, the user and the action.
type Columns = [String; 4];

/// The last actions, oldest first. Without a history they come from the log, which has no times, and
/// ends at its oldest snapshot.
pub(crate) fn recent_actions<D: Database>(
    log: &DatabaseLog<D>,
    room: &str,
    limit: u32,
) -> Result<Vec<Columns>> {
    let status = log.status(room)?;
    ensure!(status.end.index > 0, "there is no room {room:?}");
    if log.moment(room, u64::MAX)?.is_some() {
        let window = Window { after: None, before: None, limit: limit.into() };
        return log.entries(room, window)?.iter().map(from_history).collect();
    }
    let actions = Follower::all_actions(log, room)?;
    let columns = |Action { index, by, action, .. }: &Action| {
        let index = status.life.offset + index;
        [index.to_string(), "-".into(), user(by.name.as_slice(), by.id), action.to_string()]
    };
    Ok(actions[actions.len().saturating_sub(limit as usize)..].iter().map(columns).collect())
}

/// A time in ms since 1970, such as `2025-01-31T12:00:00Z`.
pub(crate) fn utc(ms: u64) -> Result<String> {
    let time = OffsetDateTime::from_unix_timestamp((ms / 1000).try_into()?)?;
    let (hour, minute, second) = time.to_hms();
    Ok(format!("{}T{hour:02}:{minute:02}:{second:02}Z", time.date()))
}

fn from_history(entry: &Entry) -> Result<Columns> {
    Ok([
        entry.at.index.to_string(),
        utc(entry.at.time)?,
        user(entry.author().0, entry.performer),
        String::from_utf8_lossy(&entry.action).into(),
    ])
}

/// The user's display name, or else the id of their node.
fn user(name: &[u8], node: u64) -> String {
    if name.is_empty() { format!("{node:016x}") } else { String::from_utf8_lossy(name).into() }
}
