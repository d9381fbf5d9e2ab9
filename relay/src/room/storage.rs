//! One room's view of the logs.

use std::sync::Arc;

use conflux::raft::Blob;
use conflux::room::service::{Reader, Request, Response, Snapshot};
use conflux::room::{Position, Stored};
use conflux_relay::log::{Error, Log};
use tokio::task::spawn_blocking;

/// The log of one room. Its calls block, so make them through [`RoomLog::call`].
#[derive(Clone)]
pub(super) struct RoomLog {
    pub(super) log: Arc<dyn Log>,
    pub(super) room: Arc<str>,
}

impl RoomLog {
    /// Runs a function on a thread that may block.
    pub(super) async fn call<T: Send + 'static>(
        &self,
        call: impl FnOnce(&Self) -> Result<T, Error> + Send + 'static,
    ) -> Result<T, Error> {
        let this = self.clone();
        let result = spawn_blocking(move || call(&this)).await;
        result
            .map_err(|why| Error::Failed { room: self.room.to_string(), what: why.to_string() })?
    }

    /// Marks the room as used, so that it does not expire. Returns its size in bytes.
    pub(super) fn touch(&self) -> Result<u64, Error> {
        self.log.touch(&self.room)?;
        self.log.size(&self.room)
    }

    pub(super) fn execute(&self, request: Request) -> Result<Response, Error> {
        let Self { log, room } = self;
        Ok(match request {
            Request::Append(prev, record) => Response::Appended(log.append(room, prev, &record)?),
            // `end` would also check the last record, which may be large.
            Request::End => Response::End(log.status(room)?.end),
            Request::StoreChunk(id, chunk) => {
                log.put_chunk(room, id, chunk.number, chunk.data.as_slice())?;
                Response::ChunkStored(id)
            }
            Request::StoreSnapshot(snapshot, last, judge) => {
                let is_taken = log.finish_snapshot(room, snapshot, last.as_slice())?;
                tracing::debug!(room = &**room, index = snapshot.at.index, is_taken, "snapshot");
                Response::SnapshotStored(is_taken.then_some(snapshot.at), judge)
            }
        })
    }
}

impl Reader for RoomLog {
    type Error = Error;

    fn start(&self) -> Result<Position, Error> {
        self.log.start(&self.room)
    }

    fn read(&self, from: Position, max_bytes: usize) -> Result<Option<Vec<Stored>>, Error> {
        self.log.read(&self.room, from, max_bytes)
    }

    fn snapshot(&self) -> Result<Option<Snapshot>, Error> {
        self.log.snapshot(&self.room)
    }

    fn chunk(&self, id: u64, number: u32) -> Result<Option<Blob>, Error> {
        Ok(self.log.chunk(&self.room, id, number)?.map(Blob::from))
    }
}
