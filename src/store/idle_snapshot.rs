//! A document at rest is a state: the build that applied an action stores its result, so that the next
//! build does not replay the action with another reducer.
//!
//! Once the actions have paused, the leader starts an ordinary check ([`super::check`]). Each node
//! whose state is confirmed then makes it a snapshot, however short the log is. A node that closes,
//! or whose page is hidden, does not wait for the pause.
//!
//! Any build gets the same result from a change ([`super::Machine::is_change`]). So a server waits much
//! longer while all unsaved actions are changes, and an occasional edit costs little more than its entry.
//! A reader who cannot wait that long asks the judge to save ([`Store::request_save`]).

use super::check::OwnState;
use super::machine::Call;
use super::release::Relation;
use super::{OngoingCall, Step, Store};
use crate::order::Order;
use crate::raft::{Blob, Snapshot, Time};

/// A large state needs a longer pause: 1 ms for so many bytes. That limits what a user who edits
/// slowly makes the nodes write.
const DISK_RATE: usize = 256;
/// The same in a room, where it is a quarter of 1 Mbit/s, before compression.
const UPLOAD_RATE: usize = 32;

impl<S: Clone + PartialEq> Store<S> {
    /// This node stores nothing, so no later build reads its log.
    pub fn never_rest(&mut self) {
        self.config.rest_after = None;
    }

    /// An action was applied.
    pub(super) fn note_action(&mut self, action: &Blob) {
        (self.rest.changed_at, self.rest.confirmed) = (self.now, None);
        match self.config.changes_after {
            Some(pause) => {
                self.checks.changed(self.now, pause);
                self.rest.unclassified.push(action.clone());
            }
            None => self.note_app_action(),
        }
    }

    /// Replaying the applied actions needs the app's code.
    pub(super) fn note_app_action(&mut self) {
        self.checks.changed(self.now, self.config.check_after);
        self.rest.app_action = self.replica.meta.last_action;
    }

    /// Begins to find out whether the new actions are changes.
    pub(super) fn classify_actions(&mut self) -> Option<Call<S>> {
        let actions =
            Some(std::mem::take(&mut self.rest.unclassified)).filter(|it| !it.is_empty())?;
        self.ongoing = OngoingCall::Classifying(actions.len());
        Some(Call::CountChanges(actions))
    }

    /// Stores the result of all actions so far without waiting for a pause.
    pub fn rest_now(&mut self, is_closing: bool) {
        self.rest.urgent = self.replica.tip_meta.last_action;
        self.rest.is_closing |= is_closing;
        self.checks.send_at = 0;
    }

    /// Makes a judge save its state without waiting for a pause. Any reader can ask, so such saves
    /// are at least a pause apart.
    pub fn request_save(&mut self) {
        self.rest.is_requested = true;
    }

    /// When the request to save has its turn.
    pub(super) fn request_due(&self, order: &dyn Order) -> Option<Time> {
        let pause = self.config.rest_after.filter(|_| self.rest.is_requested)?;
        // Until a large result is acknowledged, a snapshot would have it twice.
        let has_results = self.replica.tip_meta.sessions.unacknowledged_bytes() > 0;
        let since = self.rest.granted_at.max(has_results.then_some(self.rest.changed_at));
        Some(since.map_or(0, |at| at + self.lengthen(pause, order)))
    }

    /// Begins the requested save, if it has its turn and there is something to save.
    pub(super) fn grant_save(&mut self, order: &dyn Order) {
        if self.request_due(order).is_none_or(|due| self.now < due) {
            return;
        }
        self.rest.is_requested = false;
        if self.can_rest() && !self.is_at_rest(order) {
            self.rest.granted_at = Some(self.now);
            self.want_snapshot();
        }
    }

    /// The log now starts with a snapshot that another node of this host has made.
    pub fn take_over_snapshot(&mut self, snapshot: Snapshot) {
        (self.checks.snapshot_bytes, self.checks.log_bytes) = (snapshot.data.len(), 0);
        if self.replica.applied < snapshot.last.index {
            self.handle_snapshot(snapshot);
        }
    }

    /// Whether [`Self::rest_now`] has work left that can still succeed.
    pub fn is_resting(&self, order: &dyn Order, may_commit: bool) -> bool {
        let is_checking =
            self.replica.meta.open_check.is_some() || self.replica.meta.check <= self.rest.urgent;
        let is_saving = self.unsaved.as_ref().is_some_and(|it| it.right.is_some());
        // The relay would take an entry that follows a service's last report for unfinished work.
        let judge = self.leader.as_ref().filter(|_| self.config.serves());
        let is_acknowledging = judge.is_some_and(|it| self.replica.applied < it.acknowledged);
        is_acknowledging || self.is_urgent(order) && (is_saving || is_checking && may_commit)
    }

    /// Whether the state is so small that a guest may ask for a check just for its cached copy.
    pub fn is_small(&self) -> bool {
        self.checks.state_bytes <= self.config.compact_bytes
    }

    /// Whether a node that starts with this log would replay actions.
    pub(super) fn has_loose_actions(&self, order: &dyn Order) -> bool {
        self.replica.meta.last_action > order.log().base().index
    }

    /// Whether the log's snapshot has the last action.
    pub fn is_at_rest(&self, order: &dyn Order) -> bool {
        self.replica.tip_meta.last_action <= order.log().base().index
    }

    fn can_rest(&self) -> bool {
        self.config.rest_after.is_some() && self.relation() == Relation::Current && self.is_fit()
    }

    fn is_urgent(&self, order: &dyn Order) -> bool {
        // The entry may have been removed from the log since.
        let loose = order.log().base().index + 1..=self.replica.tip_meta.last_action;
        loose.contains(&self.rest.urgent) && self.can_rest()
    }

    /// Whether this node cannot wait for the leader's next check.
    pub(super) fn needs_urgent_check(&self, order: &dyn Order) -> bool {
        self.is_urgent(order) && self.replica.tip_meta.check <= self.rest.urgent
    }

    /// When the pause after the last action is long enough.
    pub(super) fn rest_due(&self, order: &dyn Order) -> Option<Time> {
        let pause = self.config.rest_after.filter(|_| self.has_loose_actions(order))?;
        let has_only_changes = self.rest.app_action <= order.log().base().index;
        let pause = self.config.changes_after.filter(|_| has_only_changes).unwrap_or(pause);
        Some(self.rest.changed_at + self.lengthen(pause, order))
    }

    /// The pause, or the longer one that a large state needs.
    fn lengthen(&self, pause: Time, order: &dyn Order) -> Time {
        let rate = if order.vouches_for_senders() { UPLOAD_RATE } else { DISK_RATE };
        pause.max((self.checks.state_bytes / rate) as Time)
    }

    fn has_paused(&self, order: &dyn Order) -> bool {
        self.rest_due(order).is_some_and(|due| due <= self.now)
    }

    /// Whether a leader should start a check, so that the nodes can store its state.
    pub(super) fn wants_rest_check(&self, order: &dyn Order) -> bool {
        let tip = &self.replica.tip_meta;
        let is_quiet = tip.last_action == self.replica.meta.last_action && self.has_paused(order);
        self.needs_urgent_check(order) || is_quiet && tip.check <= tip.last_action
    }

    /// A state was confirmed while the log is short.
    pub(super) fn keep_for_rest(&mut self, own: OwnState) {
        self.rest.confirmed = self.config.rest_after.is_some().then_some(own);
    }

    /// Makes the confirmed state a snapshot, if that is due.
    pub(super) fn take_rest(&mut self, order: &dyn Order) -> Option<Step<S>> {
        let index = self.rest.confirmed.as_ref()?.at.index;
        let is_urgent = self.is_urgent(order) && index > self.rest.urgent;
        let is_last = self.has_loose_actions(order) && index > self.replica.meta.last_action;
        if !is_urgent && !is_last {
            self.rest.confirmed = None;
            return None;
        }
        let is_missed = !self.rest.is_closing && order.is_missed(index);
        if is_missed || !is_urgent && !self.has_paused(order) {
            return None;
        }
        let own = self.rest.confirmed.take()?;
        self.checks.log_bytes = self.checks.log_bytes.saturating_sub(own.log_bytes);
        Some(self.compact(own.at, own.data))
    }
}
