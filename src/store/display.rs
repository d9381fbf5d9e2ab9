//! A guest with newer code migrates the room's state locally until a judge upgrades the room.
//!
//! The result is for display only. It is kept outside the replica, so it is never stored, compared or
//! sent. It is computed as in a real migration ([`super::replay`]).

use super::machine::Failure;
use super::release::{Relation, Releases};
use super::{Step, Store};
use crate::order::Order;

impl<S: Clone + PartialEq> Store<S> {
    /// The next step of a guest that has followed its whole log and does not judge.
    pub fn migrate_locally(&mut self, order: &dyn Order) -> Option<Step<S>> {
        let from = self.release().filter(|_| self.relation() == Relation::Ahead)?;
        let local = &mut self.releases.local;
        if local.at == self.replica.meta.changed || self.config.serves() {
            return None;
        }
        local.is_active = true;
        if local.failure.is_none() {
            let step = match self.releases.replay {
                Some(_) => self.replay_next(from),
                None => self.begin_replay(order, from),
            };
            if !matches!(step, Step::Idle) {
                return Some(step);
            }
        }
        self.releases.local.at = self.replica.meta.changed;
        self.untold = None;
        Some(Step::Call(self.notify(order.log().last(), None)))
    }

    /// Whether the user sees a shared state, and not just the initial one. Replaying the log can take
    /// several tasks, whose states count only if the user is known to have one that `is_recent`.
    pub fn has_state(&self, is_recent: bool) -> bool {
        let Releases { has_loaded, has_replayed, local, .. } = &self.releases;
        *has_replayed || (*has_loaded && is_recent) || local.state.is_some()
    }

    /// Why the locally migrated state no longer advances.
    pub fn local_failure(&self) -> Option<&Failure> {
        self.releases.local.failure.as_ref()
    }

    /// The state to show in place of one of this version.
    pub(super) fn shown<'a>(&'a self, state: &'a S, release: Option<u32>) -> &'a S {
        match (self.relation_to(release), &self.releases.local.state) {
            (Relation::Ahead | Relation::Outdated, Some(local)) => local,
            (Relation::Ahead, None) => &self.initial,
            _ => state,
        }
    }
}
