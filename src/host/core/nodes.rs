//! The lifecycle of a host's nodes: starting them, routing their output and stopping them.

use super::{Host, HostedNode, Work};
use crate::flow::Lane;
use crate::host::cluster::Event;
use crate::host::faults::describe;
use crate::host::room::GUEST;
use crate::host::transport::{Address, Message};
use crate::host::types::{Kind, Notice, Output, Phase, Settings, only_in_clusters};
use crate::mistakes::{Mistake, made};
use crate::node::{self, Node, Packet};
use crate::raft::{self, Keeps, NodeId, Raft, Saved, Time};
use crate::room::ToRelay;
use crate::store::{CARETAKER, Call, Fault, Return};

/// After how many ms a node campaigns for the first time when this host runs a majority of the
/// voters. It need not wait for an election timeout, because no node elsewhere can be elected
/// without the votes of nodes here.
const FIRST_ELECTION: Time = 5;

/// How long a follower that waits for nothing may go without hearing of a commit, in ms: no user
/// sees the difference, and the next action mostly brings it along.
const COMMIT_DELAY: Time = 1;

/// A commit waits for one other tab. To serve the rest at once would soon take longer than anything else,
/// because each message wakes a process of the browser. So their turn comes later, after so many ms for each
/// tab: with three tabs that is one frame.
const SHARE_DELAY: Time = 8;

impl<S: Clone + PartialEq> Host<S> {
    pub(super) fn run(
        &mut self,
        now: Time,
        config: raft::Config,
        (epoch, own): (u64, bool),
        saved: Saved,
        out: &mut Output<S>,
    ) {
        let id = config.id;
        let node = self.new_node(own, out);
        if own && saved.hard.term == 0 && config.members.get(id).is_some() {
            self.client.found_cluster();
        }
        let here = |voter: &NodeId| *voter == id || self.nodes.contains_key(voter);
        let majority = saved.members().is_some_and(|members| {
            let voters = members.iter().filter(|(_, member)| member.voter);
            voters.filter(|(voter, _)| here(voter)).count() >= members.quorum()
        });
        // All tabs of a browser write to one disk, and a late reply says nothing about bandwidth.
        let (keeps, share_delay, min_window) = match self.settings.kind {
            Kind::Elastic { keeps, .. } => (keeps, SHARE_DELAY, usize::MAX),
            Kind::Fixed { .. } | Kind::Room { .. } => (Keeps::Everything, 0, config.min_window),
        };
        let config = raft::Config {
            keeps,
            is_tab: matches!(self.settings.kind, Kind::Elastic { .. }),
            has_trails: matches!(self.settings.kind, Kind::Fixed { .. }),
            first_election: config.first_election.or(majority.then_some(FIRST_ELECTION)),
            election_timeout: self.settings.election_timeout,
            heartbeat_interval: self.settings.heartbeat_interval,
            quiesce_interval: self.settings.quiesce_interval,
            idle_interval: self.settings.election_timeout.0 / 2,
            commit_delay: COMMIT_DELAY,
            share_delay,
            min_window,
            ..config
        };
        self.nodes.insert(id, HostedNode { node, epoch });
        if own {
            self.begin_own(now, id, out);
        }
        self.feed(now, id, node::Input::Start { config, saved }, out);
    }

    /// Gives the own node's snapshot to an adopted node that lacks it, and returns whether there was
    /// one. Any node may be the next page's own, or the only one that is kept, and without the snapshot
    /// it would replay actions with that page's reducer.
    pub(super) fn share_snapshot(&mut self) -> bool {
        if self.nodes.len() < 2 || self.settings.store.rest_after.is_none() {
            return false;
        }
        let own = self.own().and_then(Node::raft).and_then(|raft| raft.log().snapshot());
        let Some(snapshot) = own else { return false };
        let found = self.nodes.iter().find(|(_, it)| it.node.needs_snapshot(snapshot.last));
        let Some((&id, _)) = found else { return false };
        self.queue.push_back(Work::Node(id, node::Input::Snapshot(snapshot.clone())));
        true
    }

    /// Shows the first state again: the next user of this browser must not see what was there.
    pub(super) fn forget(&mut self, out: &mut Output<S>) {
        if let Some(own) = self.own {
            self.stop(own, out);
        }
        (self.seen, self.shows_saved) = ((0, self.initial.clone()), false);
        out.notices.push(Notice::State);
    }

    /// Runs the own node as a guest of a room.
    pub(super) fn join(&mut self, now: Time, saved: Saved, out: &mut Output<S>) {
        let node = self.new_node(true, out);
        self.nodes.insert(GUEST, HostedNode { node, epoch: 0 });
        self.begin_own(now, GUEST, out);
        self.feed(now, GUEST, node::Input::Visible(self.visible), out);
        self.feed(now, GUEST, node::Input::Join { id: GUEST, saved }, out);
    }

    /// A node that has not started, perhaps to be the host's own.
    fn new_node(&mut self, own: bool, out: &mut Output<S>) -> Node<S> {
        self.seed = self.seed.wrapping_add(1);
        let Settings { mut store, durability, .. } = self.settings;
        if !own && !made(Mistake::AdoptedReduces) {
            store.version = CARETAKER; // The own node reduces, and nothing is reduced twice.
        }
        if own {
            self.enter_incarnation(out);
        }
        Node::new(store, self.initial.clone(), durability, self.seed)
    }

    fn begin_own(&mut self, now: Time, id: NodeId, out: &mut Output<S>) {
        self.own = Some(id);
        self.show_up(now);
        if self.phase == Phase::Forming {
            self.phase = Phase::Member;
        }
        out.notices.push(Notice::Members);
    }

    /// The own node is about to run. If the cluster was founded anew since the last own node, what
    /// the user saw and asked for belongs to a cluster that is over.
    fn enter_incarnation(&mut self, out: &mut Output<S>) {
        let incarnation = self.cluster.incarnation();
        let before = std::mem::replace(&mut self.incarnation, incarnation);
        let revived = made(Mistake::ClientRevived) || made(Mistake::SessionWithoutNonce);
        if before != 0 && before != incarnation && !revived {
            self.seen = (0, self.initial.clone());
            out.notices.push(Notice::State);
            self.client.forget_session(self.cluster.is_restored());
        }
    }

    /// Stops a node.
    pub(super) fn stop(&mut self, id: NodeId, out: &mut Output<S>) {
        let is_own = self.own == Some(id);
        if is_own {
            self.leave();
        }
        let Some(HostedNode { node, .. }) = self.nodes.remove(&id) else { return };
        if !is_own {
            return;
        }
        self.own = None;
        self.client.leave_node();
        if node.store().applied() >= self.seen.0 && !self.shows_saved {
            self.seen = (node.store().applied(), node.store().committed().clone());
        }
        if self.phase == Phase::Member {
            self.phase = Phase::Forming;
            out.notices.push(Notice::Members);
        }
    }

    /// Gives the own node one input, if there is such a node.
    pub(super) fn feed_own(&mut self, now: Time, input: node::Input<S>, out: &mut Output<S>) {
        if let Some(own) = self.own {
            self.feed(now, own, input, out);
        }
    }

    /// Gives a node one input and does what the node asks for. Inputs for a node that is not here
    /// any more are dropped.
    pub(super) fn feed(
        &mut self,
        now: Time,
        id: NodeId,
        input: node::Input<S>,
        out: &mut Output<S>,
    ) {
        let mut next = Some(input);
        while let Some(input) = next.take() {
            let Some(hosted) = self.nodes.get_mut(&id) else { return };
            let client = (self.own == Some(id)).then_some(&mut self.client);
            let output = hosted.node.handle(now, input, client);
            // A refused node neither writes nor sends. No other node relies on it.
            if self.phase != Phase::Refused {
                let (epoch, generation) = (hosted.epoch, self.generation);
                let hard = hosted.node.raft().map(Raft::hard_state).unwrap_or_default();
                for persist in output.persist {
                    if let Some(raft) = hosted.node.raft() {
                        self.cluster.before_write(raft);
                    }
                    out.effects.extend(self.cluster.write(id, epoch, generation, persist, hard));
                }
                output.requests.iter().for_each(|request| self.request(request));
                self.send(id, output.send);
            }
            self.report(id, output.events, out);
            let Some(call) = output.call else { continue };
            match call {
                // Subscribers are never called twice for an entry.
                Call::Committed(new) if new.at.index <= self.seen.0 => {
                    next = Some(node::Input::Returned(Return::Done));
                }
                call => {
                    debug_assert_eq!(Some(id), self.own, "user code runs for the own node only");
                    self.calling = true;
                    out.call = Some(call);
                }
            }
        }
    }

    /// Sends something to the relay of a room.
    fn request(&mut self, request: &ToRelay) {
        let lane = if matches!(request, ToRelay::Chunk(_)) { Lane::Bulk } else { Lane::Ordered };
        self.transport.send(Address { id: None, to: 0, from: 0, set: 0 }, lane, request);
    }

    /// Sends a message to another host. Only rooms have lanes.
    pub(super) fn post(&mut self, address: Address, message: &Message) {
        let is_room = matches!(self.settings.kind, Kind::Room { .. });
        let lane = if is_room { message.lane() } else { Lane::Ordered };
        self.transport.send(address, lane, message);
    }

    fn send(&mut self, from: NodeId, packets: Vec<(NodeId, Packet)>) {
        for (to, packet) in packets {
            if self.nodes.contains_key(&to) {
                let version = self.settings.store.version;
                self.queue
                    .push_back(Work::Node(to, node::Input::Receive { from, version, packet }));
            } else {
                let address = self.cluster.address(from, to, self.own().and_then(Node::raft));
                self.post(address, &Message::Node(packet));
            }
        }
    }

    fn report(&mut self, id: NodeId, events: Vec<node::Event>, out: &mut Output<S>) {
        for event in events {
            match event {
                node::Event::Leader { .. } | node::Event::Members => {
                    self.queue.push_back(Work::Cluster(Event::Changed));
                    if self.own == Some(id) {
                        let is_leader = matches!(event, node::Event::Leader { .. });
                        out.notices.push(if is_leader { Notice::Leader } else { Notice::Members });
                    }
                }
                node::Event::Invalid { from, error } => {
                    only_in_clusters();
                    let who = self.cluster.label(from);
                    self.transport.invalid(&who, &error.to_string(), &mut out.notices);
                }
                node::Event::Store(notice) => out.notices.push(Notice::Store(notice)),
                node::Event::Fault(fault) => self.report_fault(id, fault, out),
            }
        }
    }

    fn report_fault(&self, id: NodeId, fault: Fault, out: &mut Output<S>) {
        match &fault {
            // A release concerns the host, and so does the state that the user sees.
            Fault::Outdated { .. } if self.own != Some(id) => return,
            Fault::Outdated { release } => return out.notices.push(Notice::Outdated(*release)),
            Fault::Diverged { index, action, failure } if self.own == Some(id) => {
                let (index, action, failure) = (*index, action.clone(), failure.clone());
                out.notices.push(Notice::Diverged { index, action, failure });
            }
            _ => {}
        }
        out.notices.push(Notice::Error(describe(fault)));
    }
}
