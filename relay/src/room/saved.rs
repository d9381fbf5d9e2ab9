//! Finds out whether a room is stored as a state, without actions after it.

use conflux::room::Content;
use conflux::room::service::Saved;
use conflux::store::{Command, snapshot_version};
use conflux_relay::log::{Error, Log, Status};

/// A judge makes a snapshot long before its log has so many bytes.
const MAX_TAIL: usize = 1 << 20;

/// Describes a room if that is so. Its state is in its newest snapshot, or in the entry that has
/// founded or migrated it.
pub(super) fn saved(log: &dyn Log, room: &str) -> Result<Option<Saved>, Error> {
    let (snapshot, Status { end, mirrored, .. }) = (log.snapshot(room)?, log.status(room)?);
    let start = snapshot.map(|it| it.at).unwrap_or_default();
    let tail = log.read(room, start, MAX_TAIL)?.unwrap_or_default();
    if tail.last().map_or(start, |stored| stored.end) != end {
        return Ok(None);
    }
    let mut version = None;
    for stored in &tail {
        let Content::Entries(entries) = &stored.record.content else { continue };
        // The first record may begin before the snapshot.
        let covered = (start.index + entries.len() as u64).saturating_sub(stored.end.index);
        for entry in entries.iter().skip(covered as usize) {
            match postcard::from_bytes(entry.as_slice()) {
                Ok(Command::Found { version: it, .. } | Command::Upgrade { version: it, .. }) => {
                    version = Some(it);
                }
                Ok(Command::Action { .. }) | Err(_) => return Ok(None),
                Ok(_) => {}
            }
        }
    }
    if let (None, Some(snapshot)) = (version, snapshot) {
        version = log.chunk(room, snapshot.id, 0)?.and_then(|start| snapshot_version(&start));
    }
    Ok(version.map(|version| Saved { end, version, is_mirrored: mirrored == Some(end.index) }))
}
