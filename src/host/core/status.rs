//! Read-only views of a host: its state, its status and its nodes.

use super::Host;
use crate::client::{Client, Unjudged};
use crate::elastic::Elastic;
use crate::formation::Set;
use crate::host::types::{Phase, Role, Settings, Status};
use crate::node::Node;
use crate::order::Order;
use crate::raft::{Members, NodeId, Raft, RoleName};
use crate::store::{Performer, User};

impl<S: Clone + PartialEq> Host<S> {
    /// The settings.
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The id of the host's own node; empty while there is none.
    pub fn id(&self) -> String {
        self.cluster.id()
    }

    /// The id of who performed something, and the user's name, if a relay knows one.
    pub fn performer(&self, by: &Performer) -> (String, Option<String>) {
        self.cluster.performer(by)
    }

    /// The node that runs for the user here, if there is one.
    pub fn own(&self) -> Option<&Node<S>> {
        self.node(self.own?)
    }

    /// What the user waits for.
    pub fn client(&self) -> &Client {
        &self.client
    }

    /// A node that runs here.
    pub fn node(&self, id: NodeId) -> Option<&Node<S>> {
        self.nodes.get(&id).map(|hosted| &hosted.node)
    }

    /// The epoch under which a node that runs here writes.
    pub fn epoch(&self, id: NodeId) -> Option<u64> {
        self.nodes.get(&id).map(|hosted| hosted.epoch)
    }

    /// The set of members of a fixed cluster, once it has formed.
    pub fn set(&self) -> Option<&Set> {
        self.cluster.set()
    }

    /// Which host runs which node, in an elastic cluster.
    pub fn elastic(&self) -> Option<&Elastic> {
        self.cluster.elastic()
    }

    /// The committed state.
    pub fn committed(&self) -> &S {
        self.shown().map_or(&self.seen.1, |node| node.store().committed())
    }

    /// The provisional state.
    pub fn provisional(&self) -> &S {
        self.shown().map_or(&self.seen.1, |node| node.store().provisional())
    }

    /// Whether the user sees a shared state, and not just the initial one.
    pub fn has_state(&self) -> bool {
        let has_seen = self.seen.0 > 0 || self.shows_saved;
        let is_recent = has_seen || self.client.is_current();
        self.shown().map_or(has_seen, |node| node.store().has_state(is_recent))
    }

    /// Why an older version's state cannot be migrated for display.
    pub fn migration_error(&self) -> Option<&str> {
        Some(&self.own()?.store().local_failure()?.message)
    }

    /// The node whose state the user sees: the own node. `None` when that is behind what the user
    /// has seen already, unless it calls the user's code: a reducer sees the state that it gets.
    fn shown(&self) -> Option<&Node<S>> {
        let is_behind = |own: &Node<S>| {
            own.store().applied() < self.seen.0 || self.shows_saved && !self.client.is_current()
        };
        self.own().filter(|own| self.running_code || !is_behind(own))
    }

    pub(super) fn phase(&self) -> Phase {
        let (Phase::Member, Some(own)) = (self.phase, self.own()) else { return self.phase };
        let store = own.store();
        // What a guest has is old news as soon as nobody tells it what is new.
        let is_mine = store.release() == Some(self.settings.store.version);
        match is_mine && self.client.is_current() && !self.is_cut_off() {
            _ if store.is_outdated() => Phase::Outdated,
            true => Phase::Member,
            false => Phase::Forming,
        }
    }

    /// The host's node is a guest that its relay has not let in, or not since the connection was lost.
    pub fn is_cut_off(&self) -> bool {
        let order = self.own().and_then(Node::order);
        order.map_or(self.cluster.vouches_for_senders(), Order::is_cut_off)
    }

    /// The status of the host and of its own node.
    pub fn status(&self) -> Status {
        let own = self.own();
        let (raft, order) = (own.and_then(Node::raft), own.and_then(Node::order));
        let name = |id| self.cluster.name(id, raft);
        let members = |learners: bool| -> Vec<String> {
            let all = raft.map(Raft::members).into_iter().flat_map(Members::iter);
            let chosen = all.filter(|(_, member)| !learners || !member.voter);
            chosen.filter_map(|(id, _)| name(id)).collect()
        };
        let learners = members(true);
        let matched = raft.and_then(Raft::matched).unwrap_or_default();
        let mut status = Status {
            phase: self.phase(),
            role: match raft.map(Raft::role) {
                _ if order.is_some_and(Order::is_leader) => Role::Leader,
                Some(RoleName::Candidate | RoleName::PreCandidate) => Role::Candidate,
                _ if learners.contains(&self.id()) => Role::Learner,
                _ => Role::Follower,
            },
            term: order.map_or(0, Order::term),
            leader: order.and_then(Order::leader).and_then(name),
            commit: order.map_or(0, Order::commit_index),
            applied: own.map_or(0, |own| own.store().applied()),
            last: order.map_or(0, |order| order.log().last().index),
            snapshot: order.map_or(0, |order| order.log().base().index),
            members: members(false),
            learners,
            adopted: Vec::new(),
            hidden: Vec::new(),
            running: Vec::new(),
            matched: matched.into_iter().filter_map(|(id, at)| Some((name(id)?, at))).collect(),
            size: 0,
            present: self.cluster.present(),
            waiting: self.waiting(),
            counters: self.transport.counters,
        };
        self.cluster.complete(&mut status, raft);
        status
    }

    /// The performs that [`crate::client::Preview`] runs on the provisional state.
    pub fn unjudged(&self) -> Unjudged<'_> {
        let store = self.shown().map(Node::store);
        self.client.unjudged(&|session| store.map(|store| store.first_unjudged(session)))
    }

    /// The user here, as methods see it.
    pub fn user(&self) -> User {
        let Some(order) = self.own().and_then(Node::order) else { return User::default() };
        let id = order.id();
        User { node: Performer { id, name: order.name(id) }, claims: order.claims(id) }
    }
}
