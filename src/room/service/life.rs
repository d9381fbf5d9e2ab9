//! What remains of a room's earlier logs, after it was reset, replaced or deleted.
//!
//! **Epochs never repeat under one name.** Each new log begins above the epochs of the earlier ones.
//! So the epoch that a guest remembers tells whether its copy and its pending work belong to a room
//! that was deleted. Indexes begin again, and [`Life::offset`] makes them increase for a mirror.

use super::close::CloseReason;
use crate::mistakes::{Mistake, made};
use crate::room::protocol::{Epoch, Index, Position};

/// See the [module](self).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Life {
    /// The room is deleted, and has not been created again.
    pub is_deleted: bool,
    /// The number of indexes that the earlier logs have used.
    pub offset: Index,
    /// The last epoch of the earlier logs.
    pub last_epoch: Epoch,
    /// The last epoch before the latest deletion.
    pub deleted_epoch: Epoch,
}

impl Life {
    /// The start and the end of a deleted room's log. No record fits behind it.
    pub const TOMBSTONE: Position = Position { index: 0, epoch: Epoch::MAX >> 1 };

    /// The log that ends at `end` makes way for an empty or an imported one.
    #[must_use]
    pub fn reset(self, end: Position) -> Self {
        let end = if end == Self::TOMBSTONE { Position::default() } else { end };
        let used = if made(Mistake::IndexRewound) { 0 } else { end.index };
        let (offset, last_epoch) = (self.offset + used, self.last_epoch.max(end.epoch));
        Self { is_deleted: false, offset, last_epoch, ..self }
    }

    /// The room whose log ends at `end` is deleted. That takes one index.
    #[must_use]
    pub fn delete(self, end: Position) -> Self {
        let Self { offset, last_epoch, .. } = self.reset(end);
        Self { is_deleted: true, offset: offset + 1, last_epoch, deleted_epoch: last_epoch }
    }

    /// What to add to the epochs of an imported log that begins with the epoch `first`.
    pub fn shift(self, first: Epoch) -> Epoch {
        (self.last_epoch + 1).saturating_sub(first)
    }

    /// Why a guest that remembers this epoch must not enter. One that remembers nothing passes 0.
    pub fn refusal(self, epoch: Epoch) -> Option<CloseReason> {
        let is_old = (1..=self.deleted_epoch).contains(&epoch) && !made(Mistake::DeletedWorkSent);
        if self.is_deleted {
            Some(CloseReason::Deleted)
        } else {
            is_old.then_some(CloseReason::Recreated)
        }
    }
}
