//! A state of this version of the application, from the last state of an older version and the actions
//! behind that, when no node of the older version is left.
//!
//! The new reducer gets the old actions on the state that `migrate` has made, because its states are
//! the ones that it knows. But earlier releases of Conflux gave it the old state, and ran `migrate` last.
//! So where the new reducer fails on an old action or does nothing with any of them, that is tried, too:
//! stored actions may open in no other way. A store's changes always come before `migrate`.

use super::machine::{Call, Failure};
use super::reader::LastState;
use super::release::{Replay, Way};
use super::{OngoingCall, Step, Store};
use crate::order::Order;
use crate::raft::{Blob, Index};

impl<S: Clone + PartialEq> Store<S> {
    /// Begins with the last state of the older version `from`.
    pub(super) fn begin_replay(&mut self, order: &dyn Order, from: u32) -> Step<S> {
        let Some((state, actions)) = self.last_state(order, Index::MAX) else { return Step::Idle };
        let way = Way::MigrateFirst { old: None, has_effect: false };
        let call = Call::CountChanges(actions.clone());
        self.releases.replay =
            Some(Replay { actions, reduced: 0, state: None, way, is_exact: false });
        self.ongoing = OngoingCall::Counting(state, from);
        Step::Call(call)
    }

    /// So many of the actions are changes ([`super::Machine::is_change`]).
    pub(super) fn load_for_replay(&mut self, state: Blob, from: u32, changes: usize) -> Step<S> {
        let Some(replay) = self.replay() else { return Step::Idle };
        replay.is_exact = changes == replay.actions.len();
        if changes > 0 {
            replay.way = Way::ChangesFirst(None);
        }
        self.ongoing = OngoingCall::LoadingOld(from);
        Step::Call(Call::LoadOld(state))
    }

    /// The last whole state up to the index `until`, and the actions after it.
    pub(super) fn last_state(&self, order: &dyn Order, until: Index) -> Option<(Blob, Vec<Blob>)> {
        let log = order.log();
        let stored = log.snapshot().map(|it| (it.last.index, it.data.clone()));
        let snapshot = self.checks.adopted.clone().filter(|it| it.0 > log.base().index).or(stored);
        let entries = log.iter_from(snapshot.as_ref().map_or(0, |it| it.0) + 1);
        let entries = entries.take_while(|entry| entry.at.index <= until);
        let last = LastState::read(snapshot, entries, self.config.max_sessions, u32::MAX)?;
        Some((last.state, last.actions))
    }

    fn replay(&mut self) -> Option<&mut Replay<S>> {
        self.releases.replay.as_mut()
    }

    /// The older version's last state was loaded. Returns whether actions come before `migrate`.
    pub(super) fn replays_first(&mut self, state: &S) -> bool {
        let Some(replay) = self.replay() else { return false };
        if let Way::MigrateFirst { old, .. } | Way::ChangesFirst(old) = &mut replay.way {
            *old = Some(state.clone());
        }
        replay.state = matches!(replay.way, Way::ChangesFirst(_)).then(|| state.clone());
        replay.state.is_some()
    }

    /// The state is one of this version now. Returns what is to be done before it is proposed.
    pub(super) fn reduce_migrated(&mut self, state: &Blob) -> Option<Step<S>> {
        let replay = self.replay()?;
        if replay.state.is_some() || replay.actions.is_empty() {
            self.releases.replay = None;
            return None;
        }
        Some(self.load_migrated(state.clone()))
    }

    pub(super) fn load_migrated(&mut self, state: Blob) -> Step<S> {
        self.ongoing = OngoingCall::Replaying;
        Step::Call(Call::Load(state))
    }

    /// A state was loaded or reduced.
    pub(super) fn replayed(&mut self, result: Result<S, Failure>) -> Step<S> {
        let Some(replay) = &mut self.releases.replay else { return Step::Idle };
        match (result, std::mem::replace(&mut replay.way, Way::Done)) {
            (Ok(state), mut way) => {
                let before = replay.state.replace(state);
                if let Way::MigrateFirst { has_effect, .. } = &mut way {
                    *has_effect |= before.is_some() && before != replay.state;
                }
                replay.way = way;
            }
            (Err(_), Way::ChangesFirst(Some(old))) => {
                replay.way = Way::MigrateFirst { old: Some(old.clone()), has_effect: false };
                (replay.state, replay.reduced, replay.is_exact) = (None, 0, false);
                return self.run_migrate(old, self.release().unwrap_or_default());
            }
            (Err(failure), Way::MigrateFirst { old, .. }) => {
                // If the other order fails too, this is the best state to show.
                let local = &mut self.releases.local;
                if local.is_active && local.state.is_none() {
                    local.state = replay.state.take();
                }
                replay.reduce_first(old, Err(failure));
            }
            (Err(_), Way::ReduceFirst(Ok(state))) => {
                (replay.state, replay.reduced) = (Some(state), replay.actions.len());
            }
            (Err(failure), way) => {
                let first = if let Way::ReduceFirst(Err(first)) = way { first } else { failure };
                self.migration_failed("an older action failed", &first);
            }
        }
        Step::Idle
    }

    /// The next action; at the end, the state is to be proposed or shown.
    pub(super) fn replay_next(&mut self, from: u32) -> Step<S> {
        let Some(replay) = &mut self.releases.replay else { return Step::Idle };
        let Some(state) = replay.state.clone() else { return Step::Idle };
        if let Some(action) = replay.actions.get(replay.reduced).cloned() {
            replay.reduced += 1;
            let proposed = matches!(replay.way, Way::MigrateFirst { .. });
            self.ongoing = OngoingCall::Replaying;
            return Step::Call(Call::Reduce { state, action, proposed, from: Some(from) });
        }
        match &mut replay.way {
            Way::MigrateFirst { old, has_effect: false } if replay.reduced > 0 => {
                let old = old.take();
                replay.reduce_first(old, Ok(state));
                self.replay_next(from)
            }
            Way::ReduceFirst(_) | Way::ChangesFirst(_) => {
                replay.way = Way::Done;
                self.run_migrate(state, from)
            }
            way if self.releases.local.is_active => {
                // Only a state that was migrated first can take further actions.
                if matches!(way, Way::Done) {
                    self.releases.replay = None;
                }
                self.releases.local.state = Some(state);
                Step::Idle
            }
            Way::MigrateFirst { .. } | Way::Done => {
                self.ongoing = OngoingCall::Migrating(from);
                Step::Call(Call::Save(state))
            }
        }
    }
}
