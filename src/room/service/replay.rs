//! Brings a guest up to date from the log, one step at a time.
//!
//! The caller runs each step outside the service. Reading and encoding records for a thousand
//! returning guests therefore does not delay performs.

use super::frames::Frames;
use super::life::Life;
use super::log::{Reader, Snapshot};
use super::visitor::Visitor;
use crate::raft::Blob;
use crate::room::protocol::{Chunk, FromRelay, Index, Position};

/// What a replay does next.
#[derive(Clone, Copy, Debug)]
pub(super) enum Stage {
    /// Checks the position that the guest entered with.
    Welcome(Position),
    /// Reads this chunk of a snapshot.
    Chunk(Snapshot, u32),
    /// Reads the records after this position.
    Records(Position),
    /// The guest has everything up to here, and there is no more to read.
    CaughtUp(Position),
    /// The log's history has changed since the welcome.
    Restored,
    /// The log has neither its first record nor a snapshot.
    Damaged,
}

/// One guest's progress through the log.
#[derive(Clone, Debug)]
pub struct Replay {
    pub(super) visitor: Visitor,
    pub(super) frames: Frames,
    pub(super) max_bytes: usize,
    /// The keeper knows the log up to this index.
    pub(super) known: Index,
    pub(super) stage: Stage,
    /// The frames that the last step produced.
    pub(super) output: Vec<Blob>,
}

impl Replay {
    /// Reads the next part of the log.
    ///
    /// # Errors
    /// When the log fails.
    pub fn step<L: Reader>(mut self, log: &L) -> Result<Self, L::Error> {
        let snapshot_or = |or| Ok(log.snapshot()?.map_or(or, |it| Stage::Chunk(it, 0)));
        let from_start = Stage::Records(Position::default());
        self.stage = match self.stage {
            Stage::Welcome(from) => {
                // A new guest has no position to check, and a room with a snapshot is not deleted.
                if from == Position::default()
                    && let Some(snapshot) = log.snapshot()?
                {
                    self.send(self.visitor.welcome(false));
                    self.send(self.visitor.introduction());
                    return Ok(Self { stage: Stage::Chunk(snapshot, 0), ..self });
                }
                let is_known = log.read(from, 1)?.is_some();
                if !is_known && log.start()? == Life::TOMBSTONE {
                    return Ok(Self { stage: Stage::Restored, ..self });
                }
                // A compacted position cannot be checked, so it counts as part of this history.
                self.send(self.visitor.welcome(!is_known && from.index >= log.start()?.index));
                self.send(self.visitor.introduction());
                if is_known && from.index > 0 {
                    Stage::Records(from)
                } else {
                    snapshot_or(from_start)?
                }
            }
            Stage::Chunk(snapshot, number) => match log.chunk(snapshot.id, number)? {
                Some(data) => {
                    let (at, count, next) = (snapshot.at, snapshot.chunks, number + 1);
                    self.send(FromRelay::Chunk(Chunk { at, number, count, data }));
                    if next < count { Stage::Chunk(snapshot, next) } else { Stage::Records(at) }
                }
                // The snapshot was deleted while a slow guest was reading it.
                None => snapshot_or(from_start)?,
            },
            // The last step has found this position in the log, and nothing later may be sent.
            Stage::Records(at) if at.index == self.known && at.index > 0 => Stage::CaughtUp(at),
            Stage::Records(at) => match log.read(at, self.max_bytes)? {
                Some(mut records) => {
                    // The log may hold a record whose append has an unknown outcome. A guest must
                    // not show it before the keeper can send it to everyone.
                    records.retain(|stored| stored.end.index <= self.known);
                    let end = records.last().map(|last| last.end);
                    if end.is_some() {
                        self.send(FromRelay::Records(records));
                    }
                    end.map_or(Stage::CaughtUp(at), Stage::Records)
                }
                None if at.index > 0 && at.index >= log.start()?.index => Stage::Restored,
                None if log.start()? == Life::TOMBSTONE => Stage::Restored,
                // The log was compacted while a slow guest was reading it.
                None => snapshot_or(Stage::Damaged)?,
            },
            finished => finished,
        };
        Ok(self)
    }

    /// Takes steps until they have read as much as one may, so that a small room needs only one call.
    ///
    /// # Errors
    /// When the log fails.
    pub fn steps<L: Reader>(mut self, log: &L) -> Result<Self, L::Error> {
        loop {
            let before = self.output.len();
            self = self.step(log)?;
            let has_more = matches!(self.stage, Stage::Chunk(..) | Stage::Records(_));
            let bytes: usize = self.output.iter().map(Blob::len).sum();
            if !has_more || self.output.len() == before || bytes >= self.max_bytes / 2 {
                return Ok(self);
            }
        }
    }

    fn send(&mut self, message: FromRelay) {
        self.output.push(self.frames.one(self.visitor.guest, message));
    }
}
