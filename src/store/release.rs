//! Releases of the application side by side.
//!
//! A state belongs to the version of the application whose code made it
//! ([`super::replica::Meta::release`]). A node judges and reduces only while that is its own
//! version. Otherwise it is a *caretaker*: it votes, stores the log, and may lead, but its own state
//! stands still.
//!
//! - A node with *newer* code offers the leader to lead. Once it leads, nobody judges, so the state
//!   stands still. It fetches the state from a node of the old version ([`super::repair`]), runs the
//!   user's `migrate` once, and appends the result ([`super::Command::Upgrade`]); every node of its
//!   version loads that. If no node of the old version answers, it finds the last state in its snapshot
//!   or its log, and reduces the actions behind that itself ([`super::replay`]). If that fails on an
//!   action, nothing is appended, because the action was acknowledged.
//! - A node with *older* code has become outdated. Its performs that may be in the log are settled
//!   by what the log says of them, all others with `OUTDATED`. If it leads, it seeks a node that
//!   can judge, and hands leadership to the first that offers.
//! - A node that a host has adopted runs no code of the application, whatever the state's version
//!   ([`super::CARETAKER`]): the host's own node reduces the same actions in the same tab.
//!
//! The new node leads *first*, and then asks for the state. The other order, in which the old
//! leader stops judging and hands a last state over, would need trust that it stops, and a way
//! back.

use super::machine::Failure;
use super::sessions::Command;
use crate::raft::{Blob, Index, Term, Time};

/// How the version of a node relates to the version of a state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relation {
    /// They are the same; or there is no first state yet.
    Current,
    /// The node's code is newer.
    Ahead,
    /// The node's code is older.
    Outdated,
}

/// How a state of an older version becomes one of this version ([`super::replay`]).
#[derive(Debug)]
pub(super) struct Replay<S> {
    /// The older version's actions behind its last state.
    pub(super) actions: Vec<Blob>,
    /// How many of them `state` has.
    pub(super) reduced: usize,
    /// `None` until a state is loaded that can be reduced.
    pub(super) state: Option<S>,
    pub(super) way: Way<S>,
    /// None of the actions needs the app's code, so they have the results that they had.
    pub(super) is_exact: bool,
}

/// In which order the state becomes one of this version.
#[derive(Debug)]
pub(super) enum Way<S> {
    /// The actions come first, because some are changes, which fit only their own version's state.
    /// With that state, once it is loaded.
    ChangesFirst(Option<S>),
    /// `migrate` runs first.
    MigrateFirst {
        /// The older version's last state, once it is loaded.
        old: Option<S>,
        /// An action has changed the state.
        has_effect: bool,
    },
    /// The actions come first. If the reducer fails on one: what the other way has led to.
    ReduceFirst(Result<S, Failure>),
    /// The state is one of this version and has all actions.
    Done,
}

impl<S> Replay<S> {
    /// Begins anew the other way, and keeps what this one has led to.
    pub(super) fn reduce_first(&mut self, old: Option<S>, otherwise: Result<S, Failure>) {
        (self.state, self.reduced, self.way) = (old, 0, Way::ReduceFirst(otherwise));
    }
}

/// A state that was migrated only for display ([`super::display`]).
#[derive(Debug)]
pub(super) struct Local<S> {
    pub(super) state: Option<S>,
    /// The last change that was handled.
    pub(super) at: Index,
    /// The current replay computes this state, and not one to propose.
    pub(super) is_active: bool,
    pub(super) failure: Option<Failure>,
}

/// What a node knows of the releases of the application.
#[derive(Debug)]
pub(super) struct Releases<S> {
    pub(super) replay: Option<Replay<S>>,
    pub(super) local: Local<S>,
    /// A state of this version has been loaded.
    pub(super) has_loaded: bool,
    /// The committed entries behind that state have been applied once, or it has replaced a local one.
    pub(super) has_replayed: bool,
    /// Why this node cannot make the old version's state its own. It does not try again.
    pub(super) failed: Option<Failure>,
    /// When to offer or to seek again. `None` when there is no need to.
    pub(super) send_at: Option<Time>,
    /// The last term whose leader has asked for a successor; 0 if none has.
    pub(super) sought_in: Term,
    /// The user was told that this node is outdated.
    pub(super) told: bool,
}

impl<S> Releases<S> {
    pub(super) fn new() -> Self {
        let local = Local { state: None, at: 0, is_active: false, failure: None };
        Self {
            replay: None,
            local,
            has_loaded: false,
            has_replayed: false,
            failed: None,
            send_at: None,
            sought_in: 0,
            told: false,
        }
    }

    /// The term or the leader changed.
    pub(super) fn new_leader(&mut self) {
        (self.send_at, self.replay, self.local.is_active) = (None, None, false);
    }

    /// The committed state was replaced; by one of this version if `is_own`.
    pub(super) fn new_state(&mut self, is_own: bool) {
        (self.replay, self.local.failure) = (None, None);
        if is_own {
            self.has_loaded = true;
            self.has_replayed |= self.local.state.take().is_some();
        }
    }
}

/// Whether a command that cannot be decoded is one of a newer release of Conflux: its number is not
/// known here. Otherwise it is damaged.
pub(super) fn is_newer(command: &Blob) -> bool {
    command.as_slice().first().is_some_and(|number| *number >= Command::COUNT)
}

/// Whether the judge has marked an action as one that an earlier release would reduce differently.
pub(super) fn needs_barrier(action: &Blob) -> bool {
    action.as_slice().starts_with(br#"{"@@conflux":"#)
}
