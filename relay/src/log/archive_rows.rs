//! The rows of which an [archive](super::archive) and a [copy](super::copies) of a room consist.

use conflux::encode::encode;
use conflux::raft::Blob;
use conflux::room::Index;
use conflux::room::service::Life;
use serde::{Deserialize, Serialize};

use super::sql::{Problem, Transaction};
use super::tables;
use super::values::unseal_record;

/// About how many bytes of records are read at once.
const BATCH: usize = 4 << 20;

/// A row of an archive. Bytes are what the table has, without its checksum.
#[derive(Serialize, Deserialize)]
pub(super) enum Row {
    /// The room's name. This row comes first.
    Name(String),
    Room(Blob),
    Record(Index, Blob),
    Chunk(u64, u32, Blob),
    End,
    /// A file's id, and its size unless it was removed.
    File(String, Option<u64>),
    /// A file's id, an offset, and the bytes from there.
    FilePiece(String, u64, Blob),
}

/// Puts the rows of a room's log and snapshots. Returns `false` if it has no log.
pub(super) fn log_rows(
    sql: &mut impl Transaction,
    name: &str,
    put: &mut dyn FnMut(Row),
) -> Result<bool, Problem> {
    let found = tables::find(sql, name)?.filter(|room| room.end != Life::TOMBSTONE);
    let Some(room) = found else { return Ok(false) };
    put(Row::Room(encode(&room).into()));
    let mut next = 0;
    while next <= room.end.index {
        let records = tables::records(sql, name, next, BATCH)?;
        let Some((last, _)) = records.last() else { break };
        next = last + 1;
        for (first, value) in &records {
            put(Row::Record(*first, unseal_record(name, *first, value)?.into()));
        }
    }
    for (id, number) in tables::chunks(sql, name)? {
        let chunk = tables::chunk(sql, name, id, number)?.unwrap_or_default();
        put(Row::Chunk(id, number, chunk.into()));
    }
    Ok(true)
}
