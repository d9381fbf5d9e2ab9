//! When a node of a fixed cluster stores its commit index.
//!
//! Raft does not need it, but a restarted node does, to notice a leader that lacks committed entries.
//! Every record carries it. The commit of the last entry comes after the last record, so a node that
//! goes idle or closes writes one more.

use crate::raft::{Index, Position, Time};

/// How long a commit may wait for a record that is written anyway, in ms.
const DELAY: Time = 250;

/// The commit index in storage, and when to update it.
#[derive(Debug, Default)]
pub(super) struct CommitMark {
    /// The newest committed entry that a record names.
    stored: Position,
    /// By this time, storage should have this commit index.
    due: Option<(Time, Index)>,
}

impl CommitMark {
    pub(super) fn stored(&self) -> Position {
        self.stored
    }

    /// A record is written. After a restart Raft's commit index is lower than the stored one.
    pub(super) fn advance(&mut self, commit: Position) {
        if commit.index > self.stored.index {
            self.stored = commit;
        }
    }

    pub(super) fn deadline(&self) -> Option<Time> {
        self.due.map(|(at, _)| at)
    }

    /// Whether [`Self::poll`] has to start the timer.
    pub(super) fn needs_timer(&self, commit: Index) -> bool {
        self.due.is_none() && commit > self.stored.index
    }

    /// Whether to write a record now.
    pub(super) fn poll(&mut self, now: Time, commit: Index, closing: bool) -> bool {
        if self.needs_timer(commit) {
            self.due = Some((now + DELAY, commit));
        }
        let due = self.due.take_if(|(at, _)| now >= *at).map_or(0, |(_, index)| index);
        self.stored.index < if closing { commit } else { due }
    }
}
