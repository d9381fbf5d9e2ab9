//! Opens the session. The first performs are sent *early*, right behind `Open` and addressed to
//! session 0, because the page may close before a round trip completes.
//!
//! They must not run again in a second session with the same nonce. A leader guarantees that within
//! its term (`store/openings.rs`). Across terms the client does: it sends nothing to a later leader
//! until the log shows whether the session was opened. What the relay holds for the next judge counts as
//! sent in that judge's term.

use super::Client;
use super::queue::Queue;
use super::session::{Early, Phase};
use crate::order::{NEXT_JUDGE, Order};
use crate::raft::Index;
use crate::store::LONGEST_ABSENCE;

impl Client {
    /// Once all entries of earlier terms are applied: resolves what the session `at` has sent early in
    /// those terms, and decides whether to send early in this one.
    pub(super) fn review_opening(
        &mut self,
        at: usize,
        order: &dyn Order,
        applied: Index,
        can_judge: bool,
    ) {
        let (term, is_held) = (order.term(), order.leader() == Some(NEXT_JUDGE));
        let is_behind =
            order.log().term(applied) != Some(term) || is_held && applied < order.commit_index();
        if self.sessions[at].id().is_some() || is_behind {
            return;
        }
        if let Phase::Early(early) = &mut self.sessions[at].phase
            && early.is_held
            && !early.is_in_doubt
        {
            (early.term, early.is_held) = (term, is_held);
        }
        // A room's epoch can also go down, when a backup is restored.
        if let Phase::Early(early) = self.sessions[at].phase
            && (early.term < term
                || (early.term, early.is_held) != (term, is_held) && order.vouches_for_senders())
        {
            if early.is_in_doubt {
                self.handle_session_lost(at);
            }
            let session = &mut self.sessions[at];
            (session.phase, session.unsent) = (Phase::Idle, session.performs.first());
            if let Some(failure) = self.refusal().cloned() {
                self.fail_performs(at, &failure);
            }
        }
        let session = &mut self.sessions[at];
        // If these get lost, only the log can tell a later page so. That is not worth it for performs
        // that have waited in storage, and must wait for it once more.
        let is_fresh =
            session.recovery.is_none() && session.queue.as_ref().is_none_or(Queue::is_clear);
        let is_wanted = self.config.sends_early && is_fresh && self.is_current;
        let is_closed = matches!(session.phase, Phase::Idle | Phase::Opening);
        // A leader that cannot judge would drop them.
        if is_wanted && is_closed && can_judge && !session.performs.is_empty() {
            if matches!(session.phase, Phase::Idle) {
                self.retry_at = 0; // Sends `Open`.
            }
            // A cluster closes a session only to make room. A room also closes those of absent guests.
            let full_at = applied + self.config.max_sessions as Index;
            session.unopened = applied;
            session.queue.iter_mut().for_each(Queue::restate);
            session.phase = Phase::Early(Early {
                term,
                is_held,
                open_until: if order.vouches_for_senders() { applied } else { full_at },
                is_in_doubt: false,
                likely_until: (full_at, self.now + LONGEST_ABSENCE),
                is_hidden: false,
            });
        }
    }
}
