//! After a stop without a saved state ([`super::idle_snapshot`]), the next build has to replay actions, and may
//! compute other results than they had. The leader reports that. In a room it then waits until the
//! relay has copied the old snapshot and log, from which the earlier build can still get its state.

use super::Store;
use super::fetch::{Fetch, MAX_SILENT};
use super::leader::Approval;
use super::notice::{Doubt, Notice};
use super::release::Relation;
use crate::order::Order;
use crate::raft::Index;

impl<S: Clone + PartialEq> Store<S> {
    /// The notices since the last call.
    #[must_use]
    pub fn take_notices(&mut self) -> Vec<Notice> {
        std::mem::take(&mut self.notices)
    }

    /// Answers [`Notice::Replayed`].
    pub fn approve_replay(&mut self, has_copy: bool) {
        if let Some(leader) = self.leader.as_mut().filter(|it| it.approval == Approval::Pending) {
            leader.approval = Approval::Given { has_copy };
        }
    }

    /// Reports the doubt once. Returns whether the leader may continue.
    pub(super) fn is_approved(&mut self, doubt: Doubt) -> bool {
        let Some(leader) = &mut self.leader else { return false };
        if leader.approval == Approval::Unasked {
            self.notices.push(Notice::Replayed(doubt));
            leader.approval = match self.config.waits_for_copy {
                true => Approval::Pending,
                false => Approval::Given { has_copy: false },
            };
        }
        leader.approval != Approval::Pending
    }

    /// Whether the log may be replaced by a state that was suspect. Otherwise it stays until the
    /// next action or start, so that merely opening it with a broken reducer destroys nothing.
    pub(super) fn has_copy(&self) -> bool {
        self.leader.as_ref().is_some_and(|it| it.approval == Approval::Given { has_copy: true })
    }

    /// Whether all actions up to this index were committed before this node had caught up.
    pub(super) fn is_replayed(&self, index: Index) -> bool {
        self.checks.first_live.is_none_or(|live| index < live)
    }

    /// Whether a guest should load the relay's snapshot, which may be newer than its own.
    pub fn wants_reload(&self, order: &dyn Order) -> bool {
        if !order.vouches_for_senders() || order.is_cut_off() || order.is_catching_up() {
            return false;
        }
        let doubts_copy = match self.relation() {
            Relation::Ahead => self.has_loose_actions(order),
            Relation::Current => {
                (self.is_diverged() || self.is_suspect()) && self.is_replayed(self.applied())
            }
            Relation::Outdated => false,
        };
        // A reader's requests do not reach the judge, which has stored a small state by now.
        let is_unanswered = |it: &Fetch| it.asked >= MAX_SILENT && !it.has_reloaded;
        let is_stuck = !order.reaches_leader() && self.fetch.as_ref().is_some_and(is_unanswered);
        order.has_resumed() && doubts_copy || self.is_diverged() && is_stuck
    }

    /// The guest does what [`Self::wants_reload`] says.
    pub fn note_reload(&mut self) {
        if let Some(fetch) = &mut self.fetch {
            fetch.has_reloaded = true;
        }
    }

    /// On a leader: reports replayed actions that no stored hash covers.
    pub(super) fn report_unverified(&mut self, order: &dyn Order) {
        let (last, tip) = (self.replica.meta.last_action, &self.replica.tip_meta);
        let has_hash = tip.check > last && tip.open_check.is_none();
        if self.is_replayed(last)
            && !has_hash
            && last > self.checks.verified
            && self.config.rest_after.is_some()
            && self.relation() == Relation::Current
            && self.is_fit()
            && order.entry(last).is_some_and(|entry| entry.at.term < order.term())
        {
            self.checks.verified = last;
            self.notices.push(Notice::Replayed(Doubt::Unverified));
        }
    }
}
