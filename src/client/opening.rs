//! Opens the session. The first performs are sent *early*, right behind `Open` and addressed to
//! session 0, because the page may close before a round trip completes.
//!
//! They must not run again in a second session with the same nonce. A leader guarantees that within
//! its term (`store/openings.rs`). Across terms the client does: it sends nothing to a later leader
//! until the log shows whether the session was opened.

use super::Client;
use super::types::Early;
use crate::order::Order;
use crate::raft::Index;
use crate::store::{LONGEST_ABSENCE, SessionRef};

impl Client {
    /// The session to which performs are sent. Its id is 0 while they are sent early.
    pub fn address(&self) -> Option<SessionRef> {
        self.session_ref().or(self.early.map(|_| SessionRef { id: 0, nonce: self.nonce }))
    }

    /// Whether the client has begun to send or store performs.
    pub fn has_begun(&self) -> bool {
        self.has_begun
    }

    pub(super) fn is_in_doubt(&self) -> bool {
        self.early.is_some_and(|early| early.is_in_doubt)
    }

    /// Once all entries of earlier terms are applied: resolves what was sent early in those terms,
    /// and decides whether to send early in this one.
    pub(super) fn review_opening(&mut self, order: &dyn Order, applied: Index, can_judge: bool) {
        let term = order.term();
        if self.session.is_some() || order.log().term(applied) != Some(term) {
            return;
        }
        // A room's epoch can also go down, when a backup is restored.
        let is_over =
            |it: &mut Early| it.term < term || it.term > term && order.vouches_for_senders();
        if let Some(early) = self.early.take_if(is_over) {
            if early.is_in_doubt {
                self.handle_session_lost();
            }
            self.unsent = 1;
            if let Some(failure) = self.refusal().cloned() {
                self.fail_performs(&failure);
            }
        }
        // A stored queue outlives the page anyway. Its next page could not tell a session that was
        // never opened from one that was closed.
        let is_wanted = self.config.sends_early && self.queue.is_none() && self.is_current;
        // A leader that cannot judge would drop them, so the page stores its performs instead.
        if is_wanted && can_judge && !self.performs.is_empty() {
            // A cluster closes a session only to make room. A room also closes those of absent guests.
            let full_at = applied + self.config.max_sessions as Index;
            self.early.get_or_insert(Early {
                term,
                open_until: if order.vouches_for_senders() { applied } else { full_at },
                is_in_doubt: false,
                likely_until: (full_at, self.now + LONGEST_ABSENCE),
                is_hidden: false,
            });
        }
    }
}
