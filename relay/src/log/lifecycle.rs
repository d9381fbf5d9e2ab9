//! The notes about a room's life cycle, and how each event changes them.
//!
//! | Key | Value |
//! | --- | --- |
//! | `offset ROOM`, `epoch ROOM`, `deleted ROOM` | the fields of [`Life`] |
//! | `unreported ROOM` | the index of a deletion that no service has confirmed |
//! | `mirrored ROOM`, `effects ROOM` | the index up to which a service has done that [`Duty`] |
//! | `wake ROOM` | when a service must open the room, in ms since 1970 |
//! | `due TIME ROOM` | the same, in the order of the times |
//! | `changed NUMBER ROOM` | a room that the relays must open again |
//!
//! Each function runs in a transaction that has locked the room, and gets the `end` of its log.

use std::collections::BTreeMap;
use std::time::UNIX_EPOCH;

use conflux::room::Position;
use conflux::room::service::Life;

use super::duties::{Duty, Page, Report, Status};
use super::notes::Notes;
use super::sql::{Problem, Transaction, Value};

/// So many changes are kept. A relay that misses one finds out at the room's next append.
const MAX_CHANGES: u64 = 1_000;

/// The time in ms since 1970.
pub fn now_ms() -> u64 {
    UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64
}

/// The key of a room in a list that is ordered by numbers.
fn listed(list: &str, number: u64, room: &str) -> String {
    format!("{list} {number:016x} {room}")
}

/// A page of such a list, before the number `end`, with rooms in place of the keys.
fn read_list(
    notes: &mut impl Notes,
    list: &str,
    (first, room): (u64, &str),
    end: u64,
    limit: usize,
) -> Result<Page, Problem> {
    let end = listed(list, end, "");
    let page = notes.page(&listed(list, first, room), &end, limit)?.into_iter();
    Ok(page
        .map(|(key, number)| (key.get(end.len()..).unwrap_or_default().into(), number))
        .collect())
}

pub(super) fn changes(notes: &mut impl Notes, from: u64) -> Result<Page, Problem> {
    read_list(notes, "changed", (from, ""), u64::MAX, 2 * MAX_CHANGES as usize)
}

pub(super) fn due(
    notes: &mut impl Notes,
    from: (u64, &str),
    until: u64,
    limit: usize,
) -> Result<Page, Problem> {
    read_list(notes, "due", from, until.saturating_add(1), limit)
}

pub(super) fn life(notes: &mut impl Notes, room: &str, end: Position) -> Result<Life, Problem> {
    // Most rooms have had one log only.
    let Some(offset) = notes.get_note(&format!("offset {room}"))? else {
        return Ok(Life::default());
    };
    let last_epoch = notes.get_note(&format!("epoch {room}"))?.unwrap_or_default();
    let deleted = notes.get_note(&format!("deleted {room}"))?.unwrap_or_default();
    // An older relay begins a log with any epoch.
    let deleted_epoch = if (1..=deleted).contains(&end.epoch) { 0 } else { deleted };
    Ok(Life { is_deleted: end == Life::TOMBSTONE, offset, last_epoch, deleted_epoch })
}

pub(super) fn status(notes: &mut impl Notes, room: &str, end: Position) -> Result<Status, Problem> {
    let life = life(notes, room, end)?;
    let unreported = notes.get_note(&format!("unreported {room}"))?;
    Ok(Status { end, life, unreported, mirrored: notes.get_note(&format!("mirrored {room}"))? })
}

/// The same in one statement, which also reads the end. Every new connection waits for it.
pub(super) fn read_status(sql: &mut impl Transaction, room: &str) -> Result<Status, Problem> {
    let rows = sql.rows(
        "SELECT what, value FROM conflux_about WHERE what IN
         ('offset ' || $1, 'epoch ' || $1, 'deleted ' || $1, 'unreported ' || $1, 'mirrored ' || $1)
         UNION ALL SELECT 'end_index', end_index FROM conflux_rooms WHERE name = $1
         UNION ALL SELECT 'end_epoch', end_epoch FROM conflux_rooms WHERE name = $1",
        &[Value::Text(room)],
    )?;
    let notes = rows.into_iter().map(|[key, value]| Ok((key.text()?, value.number()?)));
    let mut notes: BTreeMap<_, _> = notes.collect::<Result<_, Problem>>()?;
    let [index, epoch] = ["end_index", "end_epoch"].map(|it| notes.remove(it).unwrap_or_default());
    status(&mut notes, room, Position::new(index, epoch))
}

/// Why a log ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Ending {
    /// Nobody has entered the room since this time, in seconds since 1970.
    Unused(u64),
    /// The next guest begins a new log.
    Reset,
    /// An archive takes its place.
    Import,
    /// The name is refused until the room is created again.
    Deletion,
}

/// Updates the notes of a room whose log is removed. Returns the life of the next log.
pub(super) fn end_log(
    notes: &mut impl Notes,
    room: &str,
    end: Position,
    ending: Ending,
) -> Result<Life, Problem> {
    let Status { life: old, mirrored, .. } = status(notes, room, end)?;
    let life = if ending == Ending::Deletion { old.delete(end) } else { old.reset(end) };
    // A forgotten room leaves nothing behind, unless a mirror has its index.
    let is_needed = !matches!(ending, Ending::Unused(_)) || mirrored.is_some() || old.offset > 0;
    if is_needed && life != Life::default() {
        let Life { offset, last_epoch, deleted_epoch, .. } = life;
        for (key, value) in [("offset", offset), ("epoch", last_epoch), ("deleted", deleted_epoch)]
        {
            notes.set_note(&format!("{key} {room}"), Some(value))?;
        }
    }
    for duty in [Duty::Mirror, Duty::Effects] {
        notes.set_note(&format!("{}{room}", duty.prefix()), None)?;
    }
    if ending == Ending::Deletion {
        notes.set_note(&format!("unreported {room}"), Some(life.offset))?;
    }
    // After a reset the room stays closed, or its guests would create it again before an import.
    let is_change = matches!(ending, Ending::Import | Ending::Deletion) && life != Life::default();
    set_wake(notes, room, is_change.then(now_ms))?;
    if is_change {
        announce(notes, room)?;
    }
    Ok(life)
}

/// Makes every relay open the room again.
pub(super) fn announce(notes: &mut impl Notes, room: &str) -> Result<(), Problem> {
    // The lock on the counter makes changes commit in order, so a reader cannot skip one.
    let number = notes.count("changes")?;
    let oldest = listed("changed", number.saturating_sub(MAX_CHANGES), "");
    for (key, _) in notes.page("changed ", &oldest, 10)? {
        notes.set_note(&key, None)?;
    }
    notes.set_note(&listed("changed", number, room), Some(number))
}

/// Whether a service must open the room at or after this time, in seconds since 1970. That counts as
/// a use of the room.
pub(super) fn has_timer(notes: &mut impl Notes, room: &str, since: u64) -> Result<bool, Problem> {
    Ok(notes.get_note(&format!("wake {room}"))?.is_some_and(|time| time / 1000 >= since))
}

/// A room with an unreported deletion keeps its time.
fn set_wake(notes: &mut impl Notes, room: &str, time: Option<u64>) -> Result<(), Problem> {
    let key = format!("wake {room}");
    let old = notes.get_note(&key)?;
    if old == time || time.is_none() && notes.get_note(&format!("unreported {room}"))?.is_some() {
        return Ok(());
    }
    if let Some(old) = old {
        notes.set_note(&listed("due", old, room), None)?;
    }
    if let Some(time) = time {
        notes.set_note(&listed("due", time, room), Some(time))?;
    }
    notes.set_note(&key, time)
}

pub(super) fn report(
    notes: &mut impl Notes,
    room: &str,
    end: Position,
    report: &Report,
) -> Result<(), Problem> {
    let (is_empty, now) = (end.index == 0, now_ms());
    match *report {
        Report::Left { .. } if is_empty => Ok(()),
        Report::Left { index, ref done, wake } if index == end.index => {
            for duty in done {
                notes.set_note(&format!("{}{room}", duty.prefix()), Some(index))?;
            }
            wake.map_or(Ok(()), |time| set_wake(notes, room, time.map(|time| time.max(now))))
        }
        // The service has not seen everything, so it cannot tell what the room needs.
        Report::Left { wake, .. } => wake.map_or(Ok(()), |_| set_wake(notes, room, Some(now))),
        Report::Deleted(index) => {
            let key = format!("unreported {room}");
            if notes.get_note(&key)? != Some(index) {
                return Ok(());
            }
            notes.set_note(&key, None)?;
            set_wake(notes, room, (!is_empty).then_some(now))
        }
        Report::Postponed { from, to }
            if notes.get_note(&format!("wake {room}"))? == Some(from) =>
        {
            set_wake(notes, room, Some(to))?;
            if is_empty { set_wake(notes, room, None) } else { Ok(()) }
        }
        Report::Postponed { .. } => Ok(()),
    }
}
