//! What every node does: reduces the entries of its log, applies them when they are
//! committed, and saves and loads snapshots.

use super::check::Health;
use super::machine::{Call, Failure};
use super::release::{Relation, is_newer};
use super::replica::{Meta, TailEntry};
use super::sessions::{Command, Session, Sessions};
use super::snapshot::{decode_snapshot, is_newer_snapshot};
use super::{OngoingCall, Step, Store, Trailer, UNKNOWN};
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::raft::{Blob, Index, Payload, Position};

impl<S: Clone + PartialEq> Store<S> {
    /// Begins to load the snapshot that has arrived, if there is one.
    pub(super) fn load(&mut self, order: &dyn Order) -> Option<Call<S>> {
        let snapshot = self.incoming_snapshot.take()?;
        match decode_snapshot(snapshot.data.as_slice()) {
            Some(contents) => {
                let meta = contents.meta(self.config.max_sessions, snapshot.last.index);
                self.checks.snapshot_bytes = snapshot.data.len();
                self.checks.state_bytes = snapshot.data.len();
                // A fixed cluster's snapshot ends with something else.
                self.checks.first_bytes =
                    contents.first_bytes.filter(|_| order.vouches_for_senders());
                if contents.version != self.config.version {
                    self.checks.log_bytes = 0;
                    self.skip_state(snapshot.last.index, meta);
                    return None;
                }
                self.ongoing = OngoingCall::Loading(snapshot.last, meta);
                Some(Call::Load(contents.state))
            }
            None if is_newer_snapshot(&snapshot.data) => {
                let sessions = Sessions::with_limit(self.config.max_sessions);
                let last = snapshot.last.index;
                self.skip_state(last, Meta::loaded(sessions, UNKNOWN, last));
                None
            }
            None => {
                self.cannot_load(&Failure::new("BAD_SNAPSHOT", "the snapshot cannot be read"));
                None
            }
        }
    }

    /// A state could not be loaded, so this node does not know the state. It still keeps its log
    /// and votes, but it judges nothing.
    pub(super) fn cannot_load(&mut self, failure: &Failure) {
        let message = format!("the shared state cannot be loaded: {}", failure.message);
        self.stop(Failure::new("CANNOT_LOAD", message));
    }

    /// A snapshot was loaded.
    pub(super) fn loaded(&mut self, last: Position, meta: Meta, state: S) {
        self.checks.log_bytes = 0;
        self.fetch = None;
        self.load_state(last, meta, state);
    }

    /// Replaces the state by a good one.
    pub(super) fn load_state(&mut self, last: Position, meta: Meta, state: S) {
        self.releases.new_state(true);
        self.forget_checked();
        self.checks.health = Health::Sound;
        self.replaced = Some(last.index);
        self.replica.load(last.index, state, meta);
    }

    /// Applies the committed entries whose states are known, up to one with an effect.
    pub(super) fn apply(&mut self, commit: Index) -> Option<Step<S>> {
        // While a good state is on its way, nothing is applied to the wrong one: if this node went
        // on, the state might never be new enough when its last chunk arrives.
        while self.checks.health != Health::Diverged
            && let Some(entry) = self.replica.apply_next(commit)
        {
            let TailEntry { at, command, has_effect, size, failure, .. } = entry;
            let index = at.index;
            // Before anything is settled: a read must not be settled with a state that stands still.
            if let Some(Command::Found { version, .. } | Command::Upgrade { version, .. }) =
                &command
                && has_effect
            {
                self.release_changed(*version);
            }
            self.checks.applied(size);
            if let Some(failure) = failure {
                self.failed_entry(index, command.as_ref(), failure);
            }
            if let Some(command) = command.filter(|_| has_effect) {
                return Some(Step::Applied(at, command));
            }
        }
        None
    }

    /// Follows up [`Step::Applied`]. Returns the call of the subscribers, if they are to learn of the
    /// entry at once: what is not `current` yet is told as one change later.
    pub fn handle_applied(
        &mut self,
        at: Position,
        command: Command,
        current: bool,
    ) -> Option<Call<S>> {
        let relation = self.relation();
        let action = match command {
            // The state that the user sees stands still.
            Command::Action { .. } | Command::Found { .. } | Command::Upgrade { .. }
                if relation != Relation::Current =>
            {
                if let (Command::Action { action, .. }, Some(replay)) =
                    (command, &mut self.releases.replay)
                {
                    replay.actions.push(action);
                }
                return None;
            }
            Command::Action { session, action, .. } => {
                self.note_action(&action);
                if current {
                    self.checks.first_live.get_or_insert(at.index);
                }
                let session = self.replica.meta.sessions.get(session);
                Some((session.map(Session::by).cloned().unwrap_or_default(), action))
            }
            // It could not be loaded.
            Command::Found { .. } | Command::Upgrade { .. } if self.is_stopped() => {
                return None;
            }
            Command::Found { .. } | Command::Upgrade { .. } => None,
            Command::Check { version } => {
                self.check_state(at, version);
                return None;
            }
            Command::Checked { check, hash } => {
                self.checked(check, hash);
                return None;
            }
            Command::Open { .. }
            | Command::Close { .. }
            | Command::Acknowledge { .. }
            | Command::Barrier => return None,
        };
        if !current || self.untold.is_some() {
            self.untold = Some(at);
            return None;
        }
        Some(self.notify(at, action))
    }

    /// A committed entry could not be read, or user code failed on it. The state did not change.
    fn failed_entry(&mut self, index: Index, command: Option<&Command>, failure: Failure) {
        match command {
            Some(Command::Found { .. } | Command::Upgrade { .. }) => self.cannot_load(&failure),
            Some(Command::Action { action, .. }) => {
                self.suspect(index, Some(action.clone()), failure);
            }
            _ => self.suspect(index, None, failure),
        }
    }

    /// Whether the state behind the last entry of the log is known.
    pub(super) fn has_followed(&self, order: &dyn Order) -> bool {
        self.replica.followed() >= order.log().last().index
    }

    /// Adds the next entries of the log to the tail, up to one that the reducer must run on. Stops
    /// behind `last`, and at twice [`Store::max_tail`] entries, because each state may be a copy of a
    /// long list; a node that starts can have a longer uncommitted log.
    pub(super) fn follow_log(&mut self, order: &dyn Order, last: Index) -> Option<Call<S>> {
        while self.replica.followed() < last && self.replica.tail_len() < 2 * self.max_tail() {
            let next = self.replica.followed() + 1;
            let logged = order.entry(next)?;
            debug_assert!(self.staged() == 0, "staged commands are the end of the log");
            let mut entry = TailEntry {
                at: logged.at,
                command: None,
                has_effect: false,
                size: logged.payload.size(),
                state: (),
                failure: None,
            };
            let mut is_exact = false;
            if let Payload::Command(data) = &logged.payload {
                match postcard::take_from_bytes::<Command>(data.as_slice()) {
                    Ok((command, rest)) => {
                        is_exact = Trailer::read(rest).is_exact;
                        entry.has_effect = self.replica.tip_meta.apply(next, &command);
                        entry.command = Some(command);
                    }
                    // What it does is not known here, so the state of this node ends before it.
                    Err(_) if is_newer(data) => {
                        let upgrade = Command::Upgrade { version: UNKNOWN, state: Blob::from("") };
                        entry.has_effect = self.replica.tip_meta.apply(next, &upgrade);
                        entry.command = Some(upgrade);
                    }
                    Err(_) => {
                        let failure = Failure::new("BAD_ENTRY", "the entry is damaged");
                        self.replica.push(entry, Err(failure));
                        continue;
                    }
                }
            }
            let reduces = self.may_reduce();
            let loads = entry.loads().filter(|_| reduces && !made(Mistake::FirstStateLocal));
            if let Some(state) = loads.cloned() {
                (self.checks.state_bytes, self.checks.first_bytes) = (state.len(), None);
                self.ongoing = OngoingCall::Reducing(entry);
                return Some(Call::Load(state));
            }
            let state = self.replica.tip.clone();
            if let Some(action) = entry.action().filter(|_| reduces).cloned() {
                self.ongoing = OngoingCall::Reducing(entry);
                return Some(match is_exact {
                    true => Call::ReduceExact(state, action),
                    false => Call::Reduce { state, action, proposed: false, from: None },
                });
            }
            self.replica.push(entry, Ok(state));
        }
        None
    }
}
