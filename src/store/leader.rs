//! What a node has only while it leads. It is made anew for each term, because what an earlier term
//! knew may be out of date, and dropped as a whole.

use super::check::Poll;
use super::config::Config;
use super::judge::Judge;
use super::openings::Openings;
use super::sessions::{Command, SessionRef};
use crate::raft::{Blob, Index, NodeId, Payload, Term, Time};

/// See the [module](self).
#[derive(Debug)]
pub(super) struct Leader<S> {
    /// The term in which this node leads.
    pub(super) term: Term,
    /// The leader's side of sessions.
    pub(super) judge: Judge,
    /// What this turn has staged so far.
    pub(super) staged: Staging<S>,
    /// Sessions that clients asked to open: the client's nonce and its node.
    pub(super) open_requests: Vec<(u64, NodeId)>,
    pub(super) openings: Openings,
    /// Sessions to close now.
    pub(super) close_requests: Vec<SessionRef>,
    /// Sessions whose clients have left, which a server closes with its next check.
    pub(super) left: Vec<SessionRef>,
    /// The last entry that was staged for an idle client's acknowledgement.
    pub(super) acknowledged: Index,
    pub(super) poll: Poll,
    /// Until when a new tab waits for a check.
    pub(super) join_by: Option<Time>,
    /// The member to which leadership is to be handed.
    pub(super) successor: Option<NodeId>,
    pub(super) approval: Approval,
    /// A migrated state that waits for that approval.
    pub(super) migrated: Option<Blob>,
}

impl<S> Leader<S> {
    pub(super) fn new(term: Term, config: &Config) -> Self {
        Self {
            term,
            judge: Judge::new(config),
            staged: Staging { commands: Vec::new(), bytes: 0, since: 0 },
            open_requests: Vec::new(),
            openings: Openings::default(),
            close_requests: Vec::new(),
            left: Vec::new(),
            acknowledged: 0,
            poll: Poll::default(),
            join_by: None,
            successor: None,
            approval: Approval::Unasked,
            migrated: None,
        }
    }
}

/// A command that will be proposed at the end of the turn, with the state that it leads to.
#[derive(Debug)]
pub(super) struct Staged<S> {
    pub(super) command: Command,
    pub(super) encoded: Blob,
    pub(super) state: S,
}

impl<S> Staged<S> {
    /// The bytes of the entry, as Raft counts them.
    pub(super) fn size(&self) -> usize {
        Payload::Command(self.encoded.clone()).size()
    }
}

/// The commands that will be proposed at the end of the turn.
#[derive(Debug)]
pub(super) struct Staging<S> {
    commands: Vec<Staged<S>>,
    /// Their bytes, as Raft counts them.
    pub(super) bytes: usize,
    /// When the first of them was staged.
    since: Time,
}

impl<S> Staging<S> {
    pub(super) fn len(&self) -> usize {
        self.commands.len()
    }

    pub(super) fn is_empty(&self) -> bool {
        self.commands.is_empty()
    }

    /// For how long they have been waiting, in ms.
    pub(super) fn age(&self, now: Time) -> Time {
        if self.is_empty() { 0 } else { now.saturating_sub(self.since) }
    }

    pub(super) fn push(&mut self, now: Time, staged: Staged<S>) {
        if self.is_empty() {
            self.since = now;
        }
        self.bytes += staged.size();
        self.commands.push(staged);
    }

    /// The commands as bytes.
    pub(super) fn encoded(&self) -> Vec<Blob> {
        self.commands.iter().map(|staged| staged.encoded.clone()).collect()
    }

    /// Removes and returns all.
    pub(super) fn take(&mut self) -> Vec<Staged<S>> {
        self.bytes = 0;
        std::mem::take(&mut self.commands)
    }
}

/// Whether a leader may commit the result of a doubtful replay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Approval {
    /// It has reported nothing.
    Unasked,
    /// It waits for [`super::Store::approve_replay`].
    Pending,
    /// It may.
    Given {
        /// The old snapshot and log were copied.
        has_copy: bool,
    },
}
