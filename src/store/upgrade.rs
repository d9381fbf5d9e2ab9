//! What a node does when its code is newer or older than the state ([`super::release`]).

use super::check::Health;
use super::fetch::{Fetch, Purpose};
use super::machine::{Call, Failure};
use super::message::{Body, Message};
use super::notice::Doubt;
use super::readiness::Readiness;
use super::release::Relation;
use super::replica::Meta;
use super::sessions::Command;
use super::snapshot::decode_snapshot;
use super::{CARETAKER, Fault, OngoingCall, Step, Store, UNKNOWN, encode};
use crate::mistakes::{Mistake, made};
use crate::order::Order;
use crate::raft::{Blob, Index, NodeId, Time};

/// How often the other members are asked for the state before a node computes it itself.
const ATTEMPTS: usize = 5;

impl<S: Clone + PartialEq> Store<S> {
    pub(super) fn relation_to(&self, release: Option<u32>) -> Relation {
        match release {
            _ if self.config.version == CARETAKER => Relation::Outdated,
            Some(release) if release < self.config.version => Relation::Ahead,
            Some(release) if release > self.config.version => Relation::Outdated,
            _ => Relation::Current,
        }
    }

    /// How this node relates to the committed state.
    pub(super) fn relation(&self) -> Relation {
        self.relation_to(self.replica.meta.release)
    }

    /// How this node's state stands to what its user asks for.
    pub fn readiness(&self) -> Readiness {
        match (&self.checks.health, self.relation()) {
            (Health::Stopped(failure), _) => Readiness::Refuses(failure.clone()),
            // What its user asks for is in the log, and the state is of no interest.
            _ if self.config.version == CARETAKER => Readiness::Settles,
            (_, Relation::Outdated) if !self.judges_outdated() => {
                Readiness::Outdated(self.outdated())
            }
            (_, Relation::Ahead) => match &self.releases.failed {
                Some(failure) => Readiness::Refuses(failure.clone()),
                None => Readiness::Paused,
            },
            // It applies nothing, so it would send its performs to a newer version's leader.
            (Health::Diverged, _) if self.may_become_outdated() => Readiness::Paused,
            (Health::Suspect(_) | Health::Diverged, _) => Readiness::Held,
            (Health::Sound, _) => Readiness::Settles,
        }
    }

    /// Whether the entries that are not applied have an upgrade, or are too many to tell.
    fn may_become_outdated(&self) -> bool {
        self.replica.tip_meta.release != self.replica.meta.release
            || self.replica.tail_len() >= 2 * self.max_tail()
    }

    fn outdated(&self) -> Failure {
        let own = self.version();
        let what = match self.release() {
            Some(release) if release != UNKNOWN => {
                format!("version {release} of the application, and this is version {own}")
            }
            _ => "a newer release of Conflux".into(),
        };
        Failure::new(
            "OUTDATED",
            format!("the data needs {what}: update this app, for example by reloading the page"),
        )
    }

    /// Whether this node makes states behind entries: their version is its own.
    pub(super) fn may_reduce(&self) -> bool {
        let relation = self.relation_to(self.replica.tip_meta.release);
        relation == Relation::Current || (relation == Relation::Outdated && self.judges_outdated())
    }

    /// Whether this node accepts method calls from a client of this version. A node only ever runs
    /// methods on a state of its own version, so the answer is the same before its migration.
    ///
    /// The relay performs for the HTTP API as a [`CARETAKER`], and a caretaker that leads runs nothing.
    pub(super) fn is_compatible(&self, version: u32) -> bool {
        let own = self.config.version;
        version == own || [version, own].contains(&CARETAKER) || made(Mistake::OldPerformJudged)
    }

    pub(super) fn judges_outdated(&self) -> bool {
        made(Mistake::OutdatedJudges) && self.config.version != CARETAKER
    }

    /// Whether this node could judge in a room, at least if no other one can: its state is that of
    /// the room, or it can make that its own.
    /// `current`: it has been as new as the room's.
    pub fn can_judge(&self, current: bool) -> bool {
        match self.relation() {
            _ if self.is_stopped() => false,
            Relation::Current => current,
            Relation::Ahead => self.can_migrate(),
            Relation::Outdated => false,
        }
    }

    /// Whether the state was made by a newer version of the application.
    pub fn is_outdated(&self) -> bool {
        self.relation() == Relation::Outdated
    }

    /// A state of this version is the committed one now.
    pub(super) fn release_changed(&mut self, release: u32) {
        self.releases.new_state(release == self.config.version);
        if self.relation() == Relation::Outdated {
            self.become_outdated(release);
        }
    }

    /// A state of a newer version is committed.
    fn become_outdated(&mut self, release: u32) {
        if self.judges_outdated() {
            return;
        }
        // Its state stands still, so it does not matter any more whether it is right.
        self.fetch = None;
        self.checks.health = Health::Sound;
        if !std::mem::replace(&mut self.releases.told, true) {
            self.faults.push(Fault::Outdated { release });
        }
    }

    /// Offers to lead, and on a leader that cannot judge, seeks a node that can.
    pub(super) fn take_release_messages(&mut self, now: Time, order: &dyn Order) {
        self.fetch_snapshot(order);
        let Some(recipients) = self.release_recipients(order) else {
            self.releases.send_at = None;
            return;
        };
        if self.releases.send_at.is_some_and(|at| now < at) {
            return;
        }
        self.releases.send_at = Some(now + self.config.retry);
        let (seeks, version) = (order.leader() == Some(order.id()), self.config.version);
        for to in recipients {
            let body = if seeks { Body::Seek } else { Body::Offer { version } };
            self.outbox.push((to, Message { term: order.term(), body }));
        }
    }

    /// Whom to tell, as long as this node's version is not that of the state.
    fn release_recipients(&self, order: &dyn Order) -> Option<Vec<NodeId>> {
        let leader = order.leader().filter(|_| self.relation() != Relation::Current)?;
        if leader == order.id() {
            let members = order.members().iter().map(|(id, _)| id);
            let others: Vec<_> = members.filter(|id| *id != leader).collect();
            return Some(others).filter(|to| !to.is_empty() && !self.can_migrate());
        }
        let may_offer = self.can_migrate() && order.members().is_voter(order.id());
        may_offer.then(|| vec![leader])
    }

    /// When [`Self::take_release_messages`] has something to send again.
    pub(super) fn release_deadline(&self) -> Option<Time> {
        self.releases.send_at
    }

    /// Whether this node's code is newer than the state, and can make the state its own.
    pub(super) fn can_migrate(&self) -> bool {
        self.relation() == Relation::Ahead && self.is_fit() && self.releases.failed.is_none()
    }

    /// Whether this node's version keeps it from judging.
    pub(super) fn needs_successor(&self) -> bool {
        self.relation() != Relation::Current && !self.can_migrate()
    }

    /// Whether the leader can run methods, as far as this node knows: the first state is committed,
    /// and the leader has not asked for a successor.
    pub fn leader_can_judge(&self, order: &dyn Order) -> bool {
        self.release().is_some() && self.releases.sought_in != order.term()
    }

    /// The leader cannot judge, and seeks a node that can.
    pub(super) fn handle_seek(&mut self, order: &dyn Order, from: NodeId) {
        self.releases.sought_in = order.term();
        let is_able = match self.relation() {
            Relation::Current => self.is_fit() && self.has_followed(order),
            Relation::Ahead => self.can_migrate(),
            Relation::Outdated => false,
        };
        if is_able && order.leader() == Some(from) && order.members().is_voter(order.id()) {
            let body = Body::Offer { version: self.config.version };
            self.outbox.push((from, Message { term: order.term(), body }));
        }
    }

    /// A member offers to lead.
    pub(super) fn handle_offer(&mut self, order: &dyn Order, from: NodeId, version: u32) {
        if order.members().is_voter(from)
            && (version > self.config.version || self.needs_successor())
            && let Some(leader) = &mut self.leader
        {
            leader.successor = Some(from);
        }
    }

    /// What a leader with newer code does next to make the state its own. Everything in its log is
    /// followed.
    pub(super) fn migrate(&mut self, order: &dyn Order) -> Step<S> {
        let is_committed = order.commit_index() == order.log().last().index;
        let Some(from) = self.replica.meta.release.filter(|_| is_committed && self.can_migrate())
        else {
            return Step::Idle;
        };
        if let Some(state) = self.leader.as_mut().and_then(|leader| leader.migrated.take()) {
            return self.propose_upgrade(state, Some(Doubt::OlderVersion(from)));
        }
        if self.releases.replay.is_some() {
            return self.replay_next(from);
        }
        let fetch = self.fetch.take().filter(|fetch| fetch.purpose == Purpose::Upgrade);
        let fetch = self.fetch.insert(fetch.unwrap_or_else(|| Fetch::new(Purpose::Upgrade)));
        let is_alone = order.members().len() == 1 && order.predecessor().is_none();
        if fetch.complete {
            let contents = decode_snapshot(&fetch.data).filter(|contents| contents.version == from);
            let is_newest = fetch.at.is_some_and(|at| at.index >= self.replica.meta.changed);
            let Some(contents) = contents.filter(|_| is_newest) else {
                self.fetch_later(Purpose::Upgrade);
                return Step::Idle;
            };
            self.fetch = None;
            self.ongoing = OngoingCall::LoadingOld(from);
            return Step::Call(Call::LoadOld(contents.state));
        }
        if is_alone || fetch.asked >= ATTEMPTS || !self.has_loose_actions(order) {
            // No node of the old version is left, or none is needed.
            self.fetch = None;
            return self.begin_replay(order, from);
        }
        Step::Idle
    }

    /// The state of the old version was loaded.
    pub(super) fn old_state_loaded(&mut self, result: Result<S, Failure>, from: u32) -> Step<S> {
        match result {
            Ok(state) if self.replays_first(&state) => self.replay_next(from),
            Ok(state) => self.run_migrate(state, from),
            Err(failure) => {
                self.migration_failed("the older state cannot be loaded", &failure);
                Step::Idle
            }
        }
    }

    pub(super) fn run_migrate(&mut self, state: S, from: u32) -> Step<S> {
        self.ongoing = OngoingCall::Migrating(from);
        Step::Call(Call::Migrate { state, from })
    }

    /// `migrate` returned.
    pub(super) fn migrated(
        &mut self,
        order: &dyn Order,
        from: u32,
        result: Result<Vec<u8>, Failure>,
    ) -> Step<S> {
        match result {
            Ok(state) if self.releases.local.is_active => self.load_migrated(state.into()),
            // This node may have been deposed meanwhile.
            Ok(_) if !order.takes_proposals() || self.replica.meta.release != Some(from) => {
                Step::Idle
            }
            Ok(state) => {
                let state = state.into();
                let is_exact = self.releases.replay.as_ref().is_none_or(|it| it.is_exact);
                if let Some(step) = self.reduce_migrated(&state) {
                    return step;
                }
                self.propose_upgrade(state, (!is_exact).then_some(Doubt::OlderVersion(from)))
            }
            Err(failure) => {
                self.migration_failed("`migrate` failed", &failure);
                Step::Idle
            }
        }
    }

    fn propose_upgrade(&mut self, state: Blob, doubt: Option<Doubt>) -> Step<S> {
        if doubt.is_none_or(|doubt| self.is_approved(doubt)) {
            let version = self.config.version;
            return Step::Propose(vec![encode(&Command::Upgrade { version, state })]);
        }
        if let Some(leader) = &mut self.leader {
            leader.migrated = Some(state);
        }
        Step::Idle
    }

    pub(super) fn migration_failed(&mut self, why: &str, failure: &Failure) {
        self.releases.replay = None;
        if self.releases.local.is_active {
            self.releases.local.failure = Some(failure.clone());
            return;
        }
        let message = format!(
            "{why}, so the data stays at its version, and this app cannot open it: {}",
            failure.message
        );
        let failure = Failure::new("MIGRATION_FAILED", message);
        self.releases.failed = Some(failure.clone());
        self.faults.push(Fault::Stopped(failure));
    }

    /// Asks for the leader's snapshot when the log has grown: a caretaker has no state of its own
    /// of which to make one.
    fn fetch_snapshot(&mut self, order: &dyn Order) {
        if self.relation() != Relation::Current
            && self.fetch.is_none()
            && !order.is_leader()
            && self.checks.log_bytes >= 2 * self.snapshot_threshold()
        {
            self.fetch = Some(Fetch::new(Purpose::Compact));
        }
    }

    /// A snapshot or a state of another version arrived. It is not loaded.
    pub(super) fn skip_state(&mut self, last: Index, meta: Meta) {
        self.releases.new_state(false);
        self.forget_checked();
        self.checks.health = Health::Sound;
        let (release, state) = (meta.release, self.replica.committed.clone());
        if let Some(release) = release.filter(|_| self.relation_to(release) == Relation::Outdated) {
            self.become_outdated(release);
        }
        self.replaced = Some(last);
        self.replica.load(last, state, meta);
    }
}
