//! How a node that has diverged gets a good state ([`super::fetch`]), and gives one to others.
//!
//! The state is replaced, and nothing of Raft. If a reducer computed something else without
//! failing, the report names the check and not the action, because nodes do not keep the states in
//! between.

use super::check::Health;
use super::fetch::{Asked, Fetch, Giving, MAX_SILENT, Purpose, is_probe};
use super::machine::{Call, Failure};
use super::message::{Body, Message};
use super::release::Relation;
use super::replica::Meta;
use super::snapshot::{decode_snapshot, encode_checked};
use super::{OngoingCall, Step, Store};
use crate::order::Order;
use crate::raft::{BULK_BYTES, Blob, NodeId, Position, Time};

/// A node with newer code and a damaged log gives up when it has asked for a state for this many
/// retry intervals. With the default settings that takes ten seconds.
const MAX_ASKED: usize = 32;

impl<S: Clone + PartialEq> Store<S> {
    /// Begins to ask for a good state.
    pub(super) fn fetch_state(&mut self) {
        self.fetch = Some(Fetch::new(Purpose::Mend));
    }

    /// Asks for a state again after a pause. Without one, each useless answer would cause a request
    /// to every member.
    pub(super) fn fetch_later(&mut self, purpose: Purpose) {
        let ask_at = self.now + self.config.retry;
        self.fetch = Some(Fetch { ask_at, ..Fetch::new(purpose) });
    }

    /// When to ask for the next chunk.
    pub(super) fn fetch_deadline(&self) -> Option<Time> {
        self.fetch.as_ref().filter(|fetch| !fetch.complete).map(|fetch| fetch.ask_at)
    }

    /// Asks for the next chunk, if it is time.
    pub(super) fn take_fetch_messages(&mut self, now: Time, order: &dyn Order) {
        let relation = self.relation();
        let Some(fetch) = self.fetch.as_mut().filter(|it| !it.complete && now >= it.ask_at) else {
            return;
        };
        // No check tells of a state of another version.
        let may_go_on = fetch.purpose == Purpose::Mend && relation == Relation::Current;
        let Some(leader) = order.leader() else {
            // In a room nobody judges while all wait for a good state.
            (fetch.ask_at, fetch.asked) = (now + self.config.retry, fetch.asked + 1);
            if may_go_on && fetch.asked >= MAX_SILENT {
                self.go_on(now);
            }
            return;
        };
        let others = || order.members().iter().map(|(id, _)| id).filter(|id| *id != order.id());
        // Until one of them answers, a leader asks all others.
        let mut asked: Vec<_> = match fetch.asks() {
            Some(giver) => vec![giver],
            None if leader == order.id() => {
                let old_judge = order.predecessor().filter(|_| fetch.purpose == Purpose::Upgrade);
                others().chain(old_judge).collect()
            }
            None => vec![leader],
        };
        if asked.is_empty() && fetch.purpose != Purpose::Mend {
            // Whoever judges in a room has nobody to ask, and makes the snapshots itself.
            self.fetch = None;
            return;
        }
        // A room loses nothing and replaces a judge that hangs, so silence means a slow transfer.
        let is_on_its_way = order.reaches_leader() && fetch.is_probing(leader);
        let is_hopeless = asked.is_empty() || fetch.asked >= MAX_ASKED && !is_on_its_way;
        if fetch.purpose == Purpose::Mend && is_hopeless && relation == Relation::Ahead {
            let failure = Failure::new("BAD_ENTRY", "an entry of the log is damaged");
            self.fetch = None;
            return self.migration_failed("nobody has the older state", &failure);
        }
        asked.retain(|id| !may_go_on || !fetch.refused.contains(id));
        if asked.is_empty() || is_hopeless && may_go_on {
            return self.go_on(now);
        }
        let retry = self.config.retry;
        let intervals = self.config.retry_after(fetch.asked as Time * retry) / retry.max(1);
        (fetch.ask_at, fetch.asked) = (now + intervals * retry, fetch.asked + intervals as usize);
        for to in asked {
            let body = fetch.ask(to);
            self.outbox.push((to, Message { term: order.term(), body }));
        }
    }

    /// Nobody has a good state. So this node goes on with its own, until the next check says whether most
    /// have the same.
    fn go_on(&mut self, now: Time) {
        self.fetch = None;
        self.checks.health = Health::Suspect(self.replica.applied);
        // It asks for that check with the next call.
        self.checks.send_at = now + 1;
    }

    /// A chunk arrived: the bytes of the state from `offset` on, of `total` ones.
    pub(super) fn handle_state(
        &mut self,
        order: &dyn Order,
        from: NodeId,
        at: Position,
        (total, offset): (u64, u64),
        data: &Blob,
    ) {
        let Some(fetch) = self.fetch.as_mut().filter(|fetch| !fetch.complete) else { return };
        // A member whose state ends before the offset that was asked for sends only its end.
        let is_end = total > 0 && offset == total;
        if is_probe(offset) || is_end {
            let is_current = is_end || offset == fetch.probe_offset();
            if is_current && fetch.is_probing(from) {
                fetch.sent.remove(&from);
                self.outbox.push((from, Message { term: order.term(), body: fetch.ask(from) }));
            }
            return;
        }
        if total == 0 {
            // It has none.
            fetch.sent.remove(&from);
            if fetch.purpose == Purpose::Mend && fetch.refused.insert(from) {
                (fetch.ask_at, fetch.giver) = (0, None);
            }
            return;
        }
        if fetch.at != Some(at) {
            // Several may answer, each with another state. To begin anew with each would never end.
            if offset > 0 || fetch.asks().is_some_and(|giver| giver != from) {
                return;
            }
            *fetch = Fetch { at: Some(at), asked: fetch.asked, ..Fetch::new(fetch.purpose) };
        }
        if offset == fetch.data.len() as u64 {
            fetch.data.extend_from_slice(data.as_slice());
            // Ask the same member for the next chunk.
            (fetch.ask_at, fetch.asked, fetch.giver) = (0, 0, Some(from));
            fetch.sent = Default::default();
        }
        fetch.complete = fetch.data.len() as u64 >= total;
    }

    /// Begins to load a state that has arrived, or compacts the log behind it, once its entry is
    /// committed here.
    pub(super) fn take_fetched(&mut self, order: &dyn Order) -> Option<Step<S>> {
        let fetch = self.fetch.as_ref().filter(|fetch| fetch.complete)?;
        let at = fetch.at.filter(|_| fetch.purpose != Purpose::Upgrade)?;
        // What is compacted away cannot be applied any more.
        let reached = match fetch.purpose {
            Purpose::Compact => self.replica.applied,
            Purpose::Mend | Purpose::Upgrade => order.commit_index(),
        };
        if at.index > reached {
            return None;
        }
        let fetch = self.fetch.take()?;
        if fetch.purpose == Purpose::Compact {
            let is_newer = at.index > order.log().base().index && order.log().contains(at);
            // If the leader has no newer one, this node asks again when the log has grown as much.
            self.checks.log_bytes = 0;
            return is_newer.then(|| self.compact(at, fetch.data.into()));
        }
        if at.index < self.replica.applied || !order.log().contains(at) {
            // The other node had not applied so much. It will have by the next time.
            self.fetch_later(Purpose::Mend);
            return None;
        }
        match decode_snapshot(&fetch.data) {
            Some(snapshot) => {
                // The log does not have this state.
                let meta = snapshot.meta(self.config.max_sessions, at.index);
                let meta = Meta { last_action: at.index, ..meta };
                if snapshot.version != self.config.version {
                    self.skip_state(at.index, meta);
                    return None;
                }
                if self.config.can_reload {
                    self.checks.adopted = Some((at.index, fetch.data.into()));
                }
                self.ongoing = OngoingCall::Mending(at, meta);
                Some(Step::Call(Call::Load(snapshot.state)))
            }
            None => {
                self.fetch_later(Purpose::Mend);
                None
            }
        }
    }

    /// The state from the other node was loaded.
    pub(super) fn fetched(&mut self, at: Position, state: S, meta: Meta) {
        (self.checks.mended, self.checks.verified) = (Some(at.index), at.index);
        self.load_state(at, meta, state);
    }

    /// Answers requests for the state of this node.
    pub(super) fn give_state(&mut self, order: &dyn Order) -> Option<Call<S>> {
        for asked in self.giving.take_snapshot_requests() {
            if let Some(snapshot) = order.log().snapshot() {
                self.answer(order, &asked, snapshot.last, &snapshot.data);
            }
        }
        // A judge that is about to migrate the room answers once that has succeeded or failed.
        // Otherwise the first read after a release would get the old version's state.
        let is_migrating = order.vouches_for_senders() && order.is_leader() && self.can_migrate();
        if self.giving.asked.is_empty() || is_migrating {
            return None;
        }
        let has_own = self.is_fit() && self.replica.meta.release == Some(self.config.version);
        // A state at rest needs no code, so any node can give it to one that stopped without it.
        let stored = order.log().snapshot().filter(|it| it.last.index >= self.replica.meta.changed);
        if !has_own && stored.is_none() {
            for asked in std::mem::take(&mut self.giving.asked) {
                self.answer(order, &asked, Position::default(), &Blob::from(""));
            }
            return None;
        }
        let applied = self.replica.applied;
        let state = self.giving.state.as_ref();
        let is_kept = |asked: &Asked| match asked.at {
            Some(at) => state.is_some_and(|(kept, _)| *kept == at),
            None => state.is_some_and(|(kept, _)| kept.index == applied),
        };
        if self.giving.asked.iter().all(is_kept) {
            self.answer_asked(order);
            return None;
        }
        let term = order.log().term(applied)?;
        let at = Position::new(applied, term);
        if !has_own {
            let contents = stored.and_then(|it| decode_snapshot(it.data.as_slice()));
            self.given(order, at, contents.as_ref().map(|it| it.state.as_slice()));
            return None;
        }
        self.ongoing = OngoingCall::Giving(at);
        Some(Call::Save(self.replica.committed.clone()))
    }

    /// The state to give was saved.
    pub(super) fn given(&mut self, order: &dyn Order, at: Position, saved: Option<&[u8]>) {
        let (Some(bytes), Some(version)) = (saved, self.release()) else {
            self.giving = Giving::default();
            return;
        };
        let sessions = &self.replica.meta.sessions;
        let (data, _) = encode_checked(version, sessions, bytes, self.checks.first_bytes);
        self.giving.state = Some((at, data));
        self.answer_asked(order);
    }

    /// Answers probes, once the chunks that were asked for before them are sent.
    pub(super) fn answer_probes(&mut self, order: &dyn Order) {
        if !self.giving.asked.is_empty() {
            return;
        }
        for (to, offset) in std::mem::take(&mut self.giving.probes) {
            let body =
                Body::State { at: Position::default(), total: 0, offset, data: Blob::default() };
            self.outbox.push((to, Message { term: order.term(), body }));
        }
    }

    fn answer_asked(&mut self, order: &dyn Order) {
        let Some((at, data)) = self.giving.state.clone() else { return };
        for asked in std::mem::take(&mut self.giving.asked) {
            self.answer(order, &asked, at, &data);
        }
    }

    /// Sends a chunk of a snapshot that ends at `at`; the first one if another snapshot was asked
    /// for.
    fn answer(&mut self, order: &dyn Order, asked: &Asked, at: Position, data: &Blob) {
        let offset = if asked.at == Some(at) { asked.offset } else { 0 };
        let start = usize::try_from(offset).unwrap_or(0).min(data.len());
        // In a cluster, heartbeats wait behind the chunk.
        let most = if order.vouches_for_senders() { usize::MAX } else { BULK_BYTES };
        let end = (start + self.config.message_bytes().min(most)).min(data.len());
        let (total, chunk) = (data.len() as u64, Blob::from(&data.as_slice()[start..end]));
        let body = Body::State { at, total, offset: start as u64, data: chunk };
        self.outbox.push((asked.from, Message { term: order.term(), body }));
    }

    /// The term or the leader changed: a state that nobody asked for since is not kept.
    pub(super) fn forget_given(&mut self) {
        self.giving = Giving::default();
    }

    /// Whether this node waits for a good state.
    pub fn is_diverged(&self) -> bool {
        self.checks.health == Health::Diverged
    }
}
