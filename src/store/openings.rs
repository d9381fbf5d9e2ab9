//! The nonces that a leader has opened in its term, including those that it has closed since.
//!
//! A perform for session 0 means "the session with this nonce" (`client/opening.rs`). It only ever
//! reaches the first such session, so a late duplicate of `Open` and the perform cannot run it again.

use super::sessions::{SessionId, SessionRef, Sessions};
use crate::sorted::{SortedMap, SortedSet};

/// Bounds the memory of a long term. Later clients wait for their session before they perform.
const MAX_NONCES: usize = 1 << 16;

/// See the [module](self).
#[derive(Debug, Default)]
pub(super) struct Openings {
    first: SortedMap<u64, SessionId>,
    /// The nonces that were addressed as session 0. Others may be reopened: no such
    /// perform has run in them.
    used: SortedSet<u64>,
}

impl Openings {
    pub(super) fn opened(&mut self, nonce: u64, session: SessionId) {
        if self.first.len() < MAX_NONCES && !self.first.contains_key(&nonce) {
            self.first.insert(nonce, session);
        }
    }

    /// Replaces the id 0 with that of the nonce's first session, if it is still open.
    pub(super) fn resolve(&mut self, sessions: &Sessions, session: &mut SessionRef) {
        if let Some(id) = self.first.get(&session.nonce).filter(|id| sessions.get(**id).is_some()) {
            session.id = *id;
            self.used.insert(session.nonce);
        }
    }

    /// Whether the nonce's session is closed and must not be reopened.
    pub(super) fn is_spent(&self, sessions: &Sessions, nonce: u64) -> bool {
        self.used.contains(&nonce) && sessions.with_nonce(nonce).is_none()
    }
}
