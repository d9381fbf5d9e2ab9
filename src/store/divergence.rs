//! What a node does at a check ([`super::check`]), and when its state is wrong.

use super::check::{Health, LONG_SAVE, MAX_JOIN_DELAY, MAX_UNCHECKED, OwnState, Poll, Unsaved};
use super::machine::{Call, Failure};
use super::message::{Body, Hash, Message};
use super::release::Relation;
use super::replica::Replica;
use super::sessions::{Command, Sessions};
use super::snapshot::encode_checked;
use super::{Fault, Notice, OngoingCall, Step, Store};
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::raft::{Blob, Index, Member, NodeId, Position, Time};

/// A snapshot has the actions that are not acknowledged twice: in the state, and as outcomes. It waits
/// for their acknowledgement unless it replaces so many times more log.
const OUTCOME_RATIO: usize = 16;

impl<S: Clone + PartialEq> Store<S> {
    /// Whether this node may judge performs and give its state to others.
    pub fn is_fit(&self) -> bool {
        let is_sound = self.checks.health == Health::Sound && !self.replica.has_failed();
        is_sound || made(Mistake::DivergedLeads)
    }

    pub(super) fn is_suspect(&self) -> bool {
        matches!(self.checks.health, Health::Suspect(_))
    }

    /// Whether the state of this node is wrong or unknown, and will not be mended.
    pub fn is_stopped(&self) -> bool {
        matches!(self.checks.health, Health::Stopped(_))
    }

    /// How many bytes of log are worth a snapshot.
    pub(super) fn snapshot_threshold(&self) -> usize {
        self.config.compact_bytes.max(self.checks.snapshot_bytes)
    }

    /// Whether a state that was found right is to replace the log before it.
    fn is_worth_snapshot(&self, own: &OwnState) -> bool {
        // Nodes do not count exactly alike, and all should make their snapshots at the checks that
        // the leader proposes for this purpose.
        let has_grown = 2 * own.log_bytes >= self.snapshot_threshold();
        // After a large deletion, a newcomer would download far more than the state.
        let download = self.checks.snapshot_bytes + own.log_bytes;
        let has_shrunk = 2 * download >= 3 * own.data.len() + self.config.compact_bytes;
        let is_wanted = self.checks.for_snapshot.is_some_and(|check| check <= own.at.index);
        has_grown || has_shrunk || is_wanted
    }

    /// A room's history needs a state. If this guest is the judge, or becomes the next one, it makes
    /// a snapshot before it runs another method.
    pub fn want_snapshot(&mut self) {
        self.checks.is_snapshot_wanted = true;
    }

    /// Stages the check for [`Self::want_snapshot`].
    pub(super) fn stage_wanted_snapshot(&mut self, order: &dyn Order) {
        // The relay asks every guest that may judge.
        self.checks.is_snapshot_wanted &= order.leader().is_none_or(|id| id == order.id());
        let version = self.config.version;
        let Replica { meta, tip_meta, .. } = &self.replica;
        let is_current = meta.release == Some(version) && tip_meta.release == Some(version);
        if self.checks.is_snapshot_wanted
            && is_current
            && order.takes_proposals()
            && self.stage_check(order)
        {
            self.checks.is_snapshot_wanted = false;
            self.checks.for_snapshot = self.replica.tip_meta.open_check;
        }
    }

    /// Whether the states were last checked so long ago that the next check is due.
    pub(super) fn is_overdue(&self, order: &dyn Order) -> bool {
        // Another check would move a wanted snapshot behind later actions.
        let is_awaited = |check: Index| self.replica.tip_meta.open_check == Some(check);
        let excess = self.checks.unchecked_bytes.checked_sub(self.snapshot_threshold());
        let excess = excess.filter(|_| !self.checks.for_snapshot.is_some_and(is_awaited));
        self.next_index(order) - 1 - self.replica.tip_meta.check >= MAX_UNCHECKED
            || excess.is_some_and(|it| {
                it / OUTCOME_RATIO >= self.replica.tip_meta.sessions.unacknowledged_bytes()
            })
    }

    /// The reducer has run for so many ms, which a node that starts would have to repeat.
    pub fn note_reducing(&mut self, took: Time) {
        self.checks.replay_takes += took;
        self.checks.applied(self.checks.replay_cost(took, self.snapshot_threshold()));
    }

    /// Whether this leader should add a new tab later. It then starts a check, whose snapshot
    /// spares the tab a long replay.
    pub fn delays_join(&mut self, now: Time) -> bool {
        let Some(leader) = &mut self.leader else { return false };
        let waits = leader.join_by.take();
        let by = waits.unwrap_or(now + MAX_JOIN_DELAY);
        let delays = self.checks.beats_replay() && now < by;
        if delays {
            leader.join_by = Some(by);
            let Replica { meta, tip_meta, .. } = &self.replica;
            let is_checking = meta.open_check.or(tip_meta.open_check).is_some();
            leader.poll.is_wanted |= waits.is_none() && !is_checking;
        } else if waits.is_some() {
            // If the check was not decided in time, the next tab need not wait for it too.
            self.checks.replay_takes = 0;
        }
        delays
    }

    /// Whether a change waits for its check.
    fn is_change_due(&self) -> bool {
        self.checks.change_due.is_some_and(|due| due <= self.now)
    }

    fn poll(&self) -> Option<&Poll> {
        Some(&self.leader.as_ref()?.poll)
    }

    /// Stages the next check, or the right hash of the last one. A leader that is not fit does this
    /// as well: the check may find that it is.
    pub(super) fn stage_checks(&mut self, order: &dyn Order) {
        let open = self.replica.tip_meta.open_check;
        let is_overdue = self.is_overdue(order);
        let is_wanted =
            self.poll().is_some_and(|poll| poll.is_wanted) || self.wants_rest_check(order);
        let right_hash = |check| match self.replica.meta.open_check == open {
            true => self.poll()?.right_hash(check, order, is_overdue),
            false => self.own_state(Position::new(check, order.term()))?.hash,
        };
        if let Some(check) = open
            && let Some(hash) = right_hash(check)
        {
            self.stage_unreduced(order, Command::Checked { check, hash });
        } else if self.replica.tip_meta.release == Some(self.config.version)
            && self.replica.meta.release == Some(self.config.version)
            && (is_overdue || open.is_none() && (is_wanted || self.is_change_due()))
            && self.stage_check(order)
            && let Some(leader) = &mut self.leader
        {
            (self.checks.unchecked_bytes, leader.poll.is_wanted) = (0, false);
        }
    }

    /// Returns whether the check is staged.
    fn stage_check(&mut self, order: &dyn Order) -> bool {
        self.stage_idle_acknowledgements(order);
        self.stage_unreduced(order, Command::Check { version: self.config.version })
    }

    fn own_state(&self, at: Position) -> Option<&OwnState> {
        self.checks.own.as_ref().filter(|own| own.at == at)
    }

    /// A room's judge is its only voter. So it saves its state as soon as it has staged a check, and
    /// the hash goes into the same append. It does not while actions would have to wait for that.
    pub(super) fn save_staged_check(&mut self, order: &dyn Order) -> Option<Call<S>> {
        let Replica { meta, tip_meta, .. } = &self.replica;
        let at = Position::new(self.next_index(order) - 1, order.term());
        let is_staged = self.staged() > 0 && tip_meta.open_check == Some(at.index);
        let is_quiet = meta.changed == tip_meta.changed && self.is_fit();
        let has_other_check = self.checks.own.is_some() || self.unsaved.is_some();
        if !order.vouches_for_senders() || !is_staged || !is_quiet || has_other_check {
            return None;
        }
        self.keep_for_check(at, self.config.version, tip_meta.sessions.clone());
        self.save_checked(order)
    }

    /// The check at `at` is applied: the state is to be saved, unless [`Self::save_staged_check`] has
    /// done that.
    pub(super) fn check_state(&mut self, at: Position, version: u32) {
        if self.own_state(at).is_none() {
            self.keep_for_check(at, version, self.replica.meta.sessions.clone());
        }
    }

    /// Keeps the committed state and these sessions until they are saved.
    fn keep_for_check(&mut self, at: Position, version: u32, sessions: Sessions) {
        // These count towards the next check, which is due when they are acknowledged.
        let unacknowledged = sessions.unacknowledged_bytes();
        (self.checks.unchecked_bytes, self.checks.change_due) = (unacknowledged, None);
        let is_mine = self.replica.meta.release == Some(self.config.version);
        // A node whose turn has not come since the last check does not wait anew.
        let due = self.unsaved.as_ref().and_then(|unsaved| unsaved.due);
        let verified = self.unsaved.take().and_then(|last| match last.right {
            Some(_) => Some(Box::new(last)),
            None => last.verified,
        });
        let freed = self.checks.log_bytes.saturating_sub(unacknowledged);
        let log_bytes = if freed / OUTCOME_RATIO >= unacknowledged { freed } else { 0 };
        if version != self.config.version || !is_mine || self.is_stopped() {
            return self.keep_own(at, None, Blob::from(""), log_bytes);
        }
        let state = self.replica.committed.clone();
        self.unsaved = Some(Unsaved { at, state, sessions, log_bytes, due, right: None, verified });
    }

    /// Begins to save the state of the last check, if that is due.
    pub(super) fn save_checked(&mut self, order: &dyn Order) -> Option<Call<S>> {
        // A guest must know whether its replay is right before it is ready.
        let is_replay =
            order.vouches_for_senders() && self.is_replayed(self.unsaved.as_ref()?.at.index);
        let unsaved = self.unsaved.as_mut()?;
        let pause = Some(self.checks.saving_takes).filter(|takes| *takes > LONG_SAVE).unwrap_or(0);
        let due = *unsaved.due.get_or_insert_with(|| self.now + pause * turn(order));
        if self.now < due && !order.is_leader() && !is_replay {
            return None;
        }
        self.ongoing = OngoingCall::Checking;
        Some(Call::Save(unsaved.verified.as_deref().unwrap_or(unsaved).state.clone()))
    }

    /// The state at the check was saved.
    pub(super) fn state_saved(
        &mut self,
        order: &dyn Order,
        result: Result<Vec<u8>, Failure>,
    ) -> Step<S> {
        let verified = self.unsaved.as_mut().and_then(|unsaved| unsaved.verified.take());
        let saved = verified.map(|verified| *verified).or_else(|| self.unsaved.take());
        let Some(Unsaved { at, sessions, log_bytes, right, .. }) = saved else {
            return Step::Idle;
        };
        match result {
            Ok(bytes) => {
                if order.vouches_for_senders() {
                    self.checks.first_bytes.get_or_insert(bytes.len() as u64);
                }
                let (version, first_bytes) = (self.config.version, self.checks.first_bytes);
                let (mut data, hash) = encode_checked(version, &sessions, &bytes, first_bytes);
                if made(Mistake::SessionsNotInSnapshot) {
                    (data, _) = encode_checked(version, &Sessions::default(), &bytes, first_bytes);
                }
                self.checks.state_bytes = data.len();
                if made(Mistake::SnapshotUnconfirmed) {
                    return self.compact(at, data);
                }
                self.keep_own(at, Some(hash), data, log_bytes);
            }
            Err(failure) => {
                self.faults.push(Fault::CannotSave(failure));
                self.keep_own(at, None, Blob::from(""), log_bytes);
                // No check can show that this state is right, so it must not ask for more of them.
                if self.is_suspect() {
                    self.diverged(at.index, false);
                }
            }
        }
        if let Some(right) = right {
            self.checked(at.index, right);
        }
        Step::Idle
    }

    fn keep_own(&mut self, at: Position, hash: Option<u64>, data: Blob, log_bytes: usize) {
        self.checks.own = Some(OwnState { at, hash, data, log_bytes });
        self.checks.send_at = 0;
    }

    pub(super) fn compact(&mut self, last: Position, data: Blob) -> Step<S> {
        self.checks.snapshot_bytes = data.len();
        self.checks.adopted.take_if(|(at, _)| *at <= last.index);
        Step::Compact { last, data }
    }

    /// The next snapshot, if there is one to make. A leader waits until every live follower has the
    /// entries that the snapshot replaces, so that one that lacks a few is not sent all of the state;
    /// but not for longer than the log takes to grow as much again, and not when it closes.
    pub(super) fn take_confirmed(&mut self, order: &dyn Order) -> Option<Step<S>> {
        let is_needed = |last: Position| {
            let may_wait = self.checks.log_bytes < self.snapshot_threshold();
            may_wait && !self.rest.is_closing && order.is_missed(last.index)
        };
        if self.checks.confirmed.as_ref().is_some_and(|(last, _)| is_needed(*last)) {
            return None;
        }
        let (last, data) = self.checks.confirmed.take()?;
        Some(self.compact(last, data))
    }

    /// The right hash of a check is committed.
    pub(super) fn checked(&mut self, check: Index, hash: u64) {
        if let Some(unsaved) = self.unsaved.as_mut().filter(|unsaved| unsaved.at.index == check) {
            (unsaved.right, unsaved.verified) = (Some(hash), None);
            return;
        }
        self.checks.replay_takes = 0;
        let Some(own) = self.checks.own.take_if(|own| own.at.index == check) else { return };
        match own.hash {
            None => {}
            Some(same) if same == hash => {
                let may_rest = !self.is_suspect() || !self.is_replayed(check) || self.has_copy();
                if matches!(self.checks.health, Health::Suspect(at) if at < check) {
                    self.checks.health = Health::Sound;
                }
                self.checks.verified = self.checks.verified.max(check);
                if may_rest && self.is_worth_snapshot(&own) {
                    // A snapshot from the leader may have begun the count anew since the check.
                    self.checks.log_bytes = self.checks.log_bytes.saturating_sub(own.log_bytes);
                    self.checks.for_snapshot.take_if(|wanted| *wanted <= check);
                    self.checks.confirmed = Some((own.at, own.data));
                } else {
                    self.checks.offered = Some((own.at, own.data.clone()));
                    if may_rest {
                        self.keep_for_rest(own);
                    }
                }
            }
            Some(_) => {
                if self.config.can_reload && !self.is_replayed(check) && !self.is_diverged() {
                    self.checks.wrong = Some(own);
                } else {
                    self.diverged(check, self.checks.is_other_build);
                }
            }
        }
    }

    /// This node's state is another one than that of the others. `is_repeatable`: see
    /// [`super::rerun`].
    pub(super) fn diverged(&mut self, check: Index, is_repeatable: bool) {
        if self.checks.health == Health::Diverged {
            return; // A good state is on its way.
        }
        // A reducer that is not deterministic may have repeated its result by chance.
        self.checks.is_other_build &= is_repeatable;
        if self.checks.health == Health::Sound {
            let message = if self.is_replayed(check) {
                "replaying the stored actions gave another state than they had: if their code has \
                 changed, check the data, and increase `version` for such changes; otherwise check \
                 that it is deterministic"
            } else if is_repeatable {
                "the state here differs from the others', which seem to run other code: reload the \
                 older pages; if that does not help, check that it is deterministic"
            } else {
                "the state here differs from the others', and no action failed: check that actions \
                 run the same deterministic code everywhere, and that nothing else mutates the \
                 state"
            };
            self.report_divergence(check, None, Failure::new("DIVERGED", message));
        }
        if is_repeatable && !std::mem::replace(&mut self.checks.is_other_build, true) {
            self.notices.push(Notice::OtherBuild);
        }
        let again = self.checks.mended.is_some_and(|at| check < at.saturating_add(MAX_UNCHECKED));
        if again && !self.checks.is_other_build {
            return self.stop(Failure::new(
                "DIVERGED",
                "the state here differs again, soon after it was resynchronized: the others run \
                 other code",
            ));
        }
        self.checks.health = Health::Diverged;
        self.fetch_state();
    }

    /// The reducer failed on a committed entry, or the entry cannot be read.
    pub(super) fn suspect(&mut self, index: Index, action: Option<Blob>, failure: Failure) {
        self.report_divergence(index, action, failure);
        if self.relation() == Relation::Ahead && self.checks.health != Health::Diverged {
            // No check would tell, because this node has no state of the cluster's version.
            self.checks.health = Health::Diverged;
            return self.fetch_state();
        }
        if let Health::Sound | Health::Suspect(_) = self.checks.health {
            self.checks.health = Health::Suspect(index);
            self.checks.send_at = 0;
        }
    }

    fn report_divergence(&mut self, index: Index, action: Option<Blob>, failure: Failure) {
        // A cached copy that does not replay is replaced by the relay's snapshot or the judge's state.
        let is_stale_copy = self.checks.has_resumed && self.is_replayed(index);
        if !is_stale_copy && !self.checks.is_other_build {
            self.faults.push(Fault::Diverged { index, action, failure });
        }
    }

    /// This node's state is wrong or unknown for good. It still keeps its log and votes.
    pub(super) fn stop(&mut self, failure: Failure) {
        self.forget_checked();
        self.fetch = None;
        self.checks.health = Health::Stopped(failure.clone());
        self.faults.push(Fault::Stopped(failure));
    }

    /// The states of earlier checks do not count any more.
    pub(super) fn forget_checked(&mut self) {
        (self.unsaved, self.rest.confirmed) = (None, None);
        self.checks.forget_states();
    }

    /// What this node has to tell the leader of its checks: its hash of the open check, or that it
    /// wants one.
    pub(super) fn take_check_messages(&mut self, now: Time, order: &dyn Order) {
        let open = self.replica.meta.open_check;
        if self.unsaved.as_ref().is_some_and(|unsaved| Some(unsaved.at.index) == open) {
            return;
        }
        let suspect = self.checks.health != Health::Sound;
        let own = self.checks.own.as_ref();
        let own = own.map(|own| (own.at.index, own.hash.map(|hash| Hash { hash, suspect })));
        let is_voter = order.members().is_voter(order.id());
        let body = match open {
            // Its hash does not count, and to the leader the check may be over: if it has only the
            // snapshot that was made there.
            Some(_) if self.is_suspect() && !is_voter => {
                Body::Ask { applied: self.replica.applied }
            }
            Some(check) => match own {
                Some((at, hash)) if at == check => Body::Hash { check, hash },
                // The state was replaced by one from behind the check.
                _ => Body::Hash { check, hash: None },
            },
            None if self.is_suspect() => Body::Ask { applied: self.replica.applied },
            None if self.needs_urgent_check(order) && !order.is_leader() => Body::Check,
            None => return,
        };
        // A node with newer code may compute the right state, and then it is the one to come.
        if self.can_migrate() && matches!(body, Body::Hash { hash: None, .. }) {
            return;
        }
        let Some(leader) = order.leader() else { return };
        if now < self.checks.send_at {
            return;
        }
        self.checks.send_at = now + self.config.retry;
        if is_voter || matches!(body, Body::Ask { .. } | Body::Check) {
            self.outbox.push((leader, Message { term: order.term(), body }));
        }
    }

    /// When [`Self::take_check_messages`] has something to send again, or a check is due.
    pub(super) fn check_deadline(&self, order: &dyn Order) -> Option<Time> {
        let answers = self.replica.meta.open_check.is_some() && !self.can_migrate();
        let asks = self.is_suspect() || self.needs_urgent_check(order) && !order.is_leader();
        let sends = match &self.unsaved {
            Some(unsaved) => unsaved.due,
            None => (answers || asks).then_some(self.checks.send_at),
        };
        // One that has passed waits for something else.
        let change = self.checks.change_due.filter(|due| self.leader.is_some() && *due > self.now);
        sends.into_iter().chain(change).min()
    }
}

/// How many others save their state before this node does. The leader and the first other voter
/// start together, because they decide a check among three. Learners, such as new tabs, come last.
fn turn(order: &dyn Order) -> Time {
    let is_voter = order.members().is_voter(order.id());
    let is_before = |(id, member): &(NodeId, &Member)| {
        (Some(*id) != order.leader() || !is_voter) && (!member.voter, *id) < (!is_voter, order.id())
    };
    if order.is_leader() { 0 } else { order.members().iter().filter(is_before).count() as Time }
}
