//! Snapshots that the judge sends, and how long older ones are kept.
//!
//! The log keeps the newest snapshot and the one before it. So when it takes another one, it deletes
//! a snapshot that a guest may still be reading, and records that the guest needs next. The new
//! snapshot then waits until the guest is done.
//!
//! The last chunk is stored together with the snapshot, so a small one takes a single transaction.

use super::log::Snapshot;
use crate::raft::Blob;
use crate::room::protocol::{Chunk, ConnectionId, Index, Position};

/// How many chunks may wait for the log. A judge sends one for each acknowledgement. But bulk is slow,
/// so a guest that judges again may get an extra one, for a chunk from its earlier epoch.
const MAX_STORING: u32 = 2;

/// A snapshot that the judge is sending.
#[derive(Debug)]
struct Upload {
    connection: ConnectionId,
    snapshot: Snapshot,
    /// How many chunks are stored.
    stored: u32,
    /// How many have arrived.
    received: u32,
    /// The last chunk, once it has arrived.
    last: Option<Blob>,
}

/// The snapshots of a room.
#[derive(Debug)]
pub(super) struct Snapshots {
    /// The position of the newest one.
    newest: Option<Position>,
    /// The id of the last upload. It starts at a random number.
    id: u64,
    upload: Option<Upload>,
    /// Has arrived completely, but is not in use yet. With it its last chunk.
    complete: Option<(Snapshot, Blob)>,
}

impl Snapshots {
    /// For a room with this newest snapshot.
    pub(super) fn new(newest: Option<Position>, seed: u64) -> Self {
        Self { newest, id: seed, upload: None, complete: None }
    }

    /// The judge has sent a chunk. Returns the id under which to store it, if it is the next one and
    /// not the last.
    pub(super) fn handle_chunk(&mut self, connection: ConnectionId, chunk: &Chunk) -> Option<u64> {
        if chunk.number == 0 {
            self.id = self.id.wrapping_add(1);
            let snapshot = Snapshot { id: self.id, at: chunk.at, chunks: chunk.count };
            self.upload = Some(Upload { connection, snapshot, stored: 0, received: 0, last: None });
        }
        let upload = self.upload.as_mut()?;
        let is_next = (connection, chunk.at, chunk.count, chunk.number)
            == (upload.connection, upload.snapshot.at, upload.snapshot.chunks, upload.received);
        let has_room = upload.received - upload.stored < MAX_STORING;
        let is_awaited = is_next && chunk.number < chunk.count && has_room;
        upload.received += u32::from(is_awaited);
        if is_awaited && upload.received == chunk.count {
            upload.last = Some(chunk.data.clone());
            return None;
        }
        is_awaited.then_some(upload.snapshot.id)
    }

    /// A chunk of the snapshot with this id is stored. Returns who has sent it.
    pub(super) fn handle_stored(&mut self, id: u64) -> Option<ConnectionId> {
        let upload = self.upload.as_mut().filter(|upload| upload.snapshot.id == id)?;
        upload.stored += 1;
        Some(upload.connection)
    }

    /// Ends the upload if its last chunk has arrived and all others are stored. Returns its sender.
    pub(super) fn finish_upload(&mut self) -> Option<ConnectionId> {
        let is_done = |it: &mut Upload| it.last.is_some() && it.stored + 1 == it.snapshot.chunks;
        let Upload { connection, snapshot, last, .. } = self.upload.take_if(is_done)?;
        self.complete = last.map(|last| (snapshot, last));
        Some(connection)
    }

    /// This connection does not judge any more.
    pub(super) fn abandon(&mut self, connection: ConnectionId) {
        self.upload.take_if(|upload| upload.connection == connection);
    }

    /// The snapshot that is to become the newest one now. `reached` is how far the slowest guest is
    /// that reads the log. While another snapshot is being sent, there is none, because the log
    /// would delete the chunks of that one.
    pub(super) fn take_complete(&mut self, reached: Option<Index>) -> Option<(Snapshot, Blob)> {
        // Up to its newest snapshot so far the log will be cut off.
        let cut = self.newest.map_or(0, |at| at.index);
        let is_needed = reached.is_some_and(|reached| reached < cut);
        if is_needed || self.upload.is_some() { None } else { self.complete.take() }
    }

    /// Whether a snapshot waits for guests that read an older one.
    pub(super) fn is_waiting(&self) -> bool {
        self.complete.is_some()
    }

    /// This is the newest snapshot now.
    pub(super) fn handle_put(&mut self, at: Position) {
        self.newest = Some(at);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chunk(index: Index, number: u32, count: u32) -> Chunk {
        Chunk { at: Position::new(index, 1), number, count, data: Blob::default() }
    }

    fn upload(snapshots: &mut Snapshots, index: Index) {
        let id = snapshots.handle_chunk(7, &chunk(index, 0, 2)).expect("the first one");
        assert_eq!(snapshots.handle_chunk(7, &chunk(index, 1, 2)), None, "the last one is kept");
        assert_eq!(snapshots.finish_upload(), None, "the first one is not stored");
        assert_eq!(snapshots.handle_stored(id), Some(7));
        assert_eq!(snapshots.finish_upload(), Some(7));
    }

    #[test]
    fn chunks_are_stored_in_order_and_at_most_two_at_a_time() {
        let mut snapshots = Snapshots::new(None, 1);
        assert_eq!(snapshots.handle_chunk(7, &chunk(5, 1, 4)), None, "the first one is missing");
        let id = snapshots.handle_chunk(7, &chunk(5, 0, 4)).expect("the first one");
        assert_eq!(snapshots.handle_chunk(7, &chunk(5, 1, 4)), Some(id));
        assert_eq!(snapshots.handle_chunk(7, &chunk(5, 2, 4)), None, "two are under way");
        assert_eq!(snapshots.handle_stored(id), Some(7));
        for wrong in [chunk(5, 3, 4), chunk(6, 2, 4), chunk(5, 2, 3)] {
            assert_eq!(snapshots.handle_chunk(7, &wrong), None, "{wrong:?}");
        }
        assert_eq!(snapshots.handle_chunk(8, &chunk(5, 2, 4)), None, "somebody else's");
        assert_eq!(snapshots.handle_chunk(7, &chunk(5, 2, 4)), Some(id));
        assert_eq!(snapshots.handle_chunk(7, &chunk(5, 0, 0)), None, "a snapshot without chunks");
    }

    #[test]
    fn a_snapshot_waits_while_a_guest_reads_what_it_would_delete() {
        let mut snapshots = Snapshots::new(None, 1);
        upload(&mut snapshots, 5);
        let (first, _) = snapshots.take_complete(Some(0)).expect("nothing is deleted yet");
        snapshots.handle_put(first.at);
        upload(&mut snapshots, 9);
        assert_eq!(snapshots.take_complete(Some(4)), None);
        assert!(snapshots.is_waiting());
        snapshots.handle_chunk(7, &chunk(12, 0, 2));
        assert_eq!(snapshots.take_complete(None), None, "it would delete the next one's chunks");
        snapshots.abandon(7);
        assert_eq!(snapshots.take_complete(Some(5)).map(|(it, _)| it.at.index), Some(9));
    }
}
