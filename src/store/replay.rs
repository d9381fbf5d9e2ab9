//! A state of this version of the application, from the last state of an older version and the actions
//! behind that, when no node of the older version is left.
//!
//! The new reducer gets the old actions on the state that `migrate` has made, because its states are
//! the ones that it knows. But earlier releases of Conflux gave it the old state, and ran `migrate` last.
//! So where the new reducer fails on an old action or does nothing with any of them, that is tried, too:
//! the application may have been written for it.

use super::machine::{Call, Failure};
use super::release::{Replay, Way};
use super::replica::Meta;
use super::sessions::{Command, Sessions};
use super::snapshot::decode_snapshot;
use super::{OngoingCall, Step, Store};
use crate::order::Order;
use crate::raft::{Blob, Payload};

impl<S: Clone + PartialEq> Store<S> {
    /// Begins with the last state of the older version `from`.
    pub(super) fn begin_replay(&mut self, order: &dyn Order, from: u32) -> Step<S> {
        let Some((state, actions)) = self.last_state(order) else { return Step::Idle };
        let way = Way::MigrateFirst { old: None, has_effect: false };
        self.releases.replay = Some(Replay { actions, reduced: 0, state: None, way });
        self.ongoing = OngoingCall::LoadingOld(from);
        Step::Call(Call::LoadOld(state))
    }

    /// The last state in the snapshot or the log, and the actions behind it.
    fn last_state(&self, order: &dyn Order) -> Option<(Blob, Vec<Blob>)> {
        let max = self.config.max_sessions;
        let (mut at, mut meta) = (0, Meta::new(Sessions::with_limit(max)));
        let (mut state, mut actions) = (None, Vec::new());
        if let Some(snapshot) = order.log().snapshot() {
            let contents = decode_snapshot(snapshot.data.as_slice())?;
            at = snapshot.last.index;
            meta = contents.meta(max, at);
            state = Some(contents.state);
        }
        while let Some(entry) = order.entry(at + 1) {
            at += 1;
            let Payload::Command(data) = &entry.payload else { continue };
            let Ok(command) = postcard::from_bytes::<Command>(data.as_slice()) else { continue };
            if !meta.apply(at, &command) {
                continue;
            }
            match command {
                Command::Action { action, .. } => actions.push(action),
                Command::Found { state: whole, .. } | Command::Upgrade { state: whole, .. } => {
                    (state, actions) = (Some(whole), Vec::new());
                }
                _ => {}
            }
        }
        Some((state?, actions))
    }

    fn replay(&mut self) -> Option<&mut Replay<S>> {
        self.releases.replay.as_mut()
    }

    /// The older version's last state was loaded, and `migrate` follows.
    pub(super) fn note_old_state(&mut self, state: &S) {
        if let Some(Replay { way: Way::MigrateFirst { old, .. }, .. }) = self.replay() {
            *old = Some(state.clone());
        }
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
                self.migration_failed("the reducer failed on an older action", &first);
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
            Way::ReduceFirst(_) => {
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
