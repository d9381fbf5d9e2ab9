//! The host: it runs nodes in a tab or a Node.js process, for every kind of cluster. It is pure
//! like the modules below it, so that the same code runs in tabs, in Node.js, in native tests and
//! in the simulator.
//!
//! How a node comes to be differs between kinds of cluster and is behind [`Cluster`]. Everything
//! else is here: the queue of work, the nodes, their frames, the phases, closing, and what the user
//! learns.
//!
//! While user code runs, all other work waits in the queue. The result of the code comes first.

use std::collections::VecDeque;

use super::cluster::{Action, Admission, Cluster, Event};
use super::elastic::ElasticCluster;
use super::faults::describe;
use super::fixed::FixedCluster;
use super::room::{GUEST, RoomCluster};
use super::transport::{Address, Message, Transport};
use super::types::{Effect, Input, Kind, Notice, Output, Phase, Role, Settings, Status};
use crate::client::{Client, Perform};
use crate::elastic::{self, Elastic, View};
use crate::formation::Set;
use crate::mistakes::{Mistake, made};
use crate::node::{self, Node, Packet};
use crate::order::Order;
use crate::presence::{self, EVERYONE, Person, Presence};
use crate::raft::{self, Blob, Index, Keeps, Members, NodeId, Raft, RoleName, Saved, Time};
use crate::room::ToRelay;
use crate::sorted::SortedMap;
use crate::store::{CARETAKER, Call, Failure, Fault, Performer, Return, User};
use crate::wire::Header;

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

/// How long a closing host tries at most to hand leadership over, in ms.
const LONGEST_CLOSE: Time = 500;

/// How long a closing host stays at most to hand its seat over ([`Cluster::must_stay`]), in ms. It is
/// half the time that Docker gives a process to exit.
const LONGEST_STAY: Time = 5_000;

/// The step at which a closing host is.
#[derive(Clone, Copy, Debug)]
enum Handover {
    Seat,
    Leadership,
}

/// A node that runs here.
#[derive(Debug)]
struct HostedNode<S> {
    node: Node<S>,
    /// The epoch under which the node writes: storage refuses its writes once another host has
    /// raised the epoch.
    epoch: u64,
}

/// One thing to do. Each message of a frame is work of its own, because each may call user code.
#[derive(Debug)]
enum Work<S> {
    Input(Input<S>),
    Message(Header, Message),
    Node(NodeId, node::Input<S>),
    Cluster(Event),
    Action(Action),
}

/// A host.
#[derive(Debug)]
pub struct Host<S> {
    settings: Settings,
    /// The first state, with which every node begins.
    initial: S,
    /// The seed of the node that was started last. It is raised by one before each start.
    seed: u64,
    cluster: Box<dyn Cluster>,
    nodes: SortedMap<NodeId, HostedNode<S>>,
    /// The node that runs for the user here, if there is one.
    own: Option<NodeId>,
    /// What the user asks for, whichever node is the own one.
    client: Client,
    /// The newest state that the user has seen and its index. The user is shown this state while
    /// the own node has not applied so much.
    seen: (Index, S),
    /// The incarnation to which `seen` and the client belong; 0 before the first own node.
    incarnation: u64,
    phase: Phase,
    /// What the user knows of the status: how many nodes or hosts are there, and the phase.
    told: (usize, Phase),
    /// The time of the last [`Host::look_after`].
    looked_after: Time,
    /// The tab is visible.
    visible: bool,
    /// What a closing host hands over, and when it gives that up.
    handover: Option<(Handover, Time)>,
    /// Counts how often the host has released all its nodes. Answers to what was asked of storage
    /// and locks in an earlier generation are ignored.
    generation: u32,
    transport: Transport,
    presence: Presence,
    queue: VecDeque<Work<S>>,
    /// The own node waits for user code to return.
    calling: bool,
    /// The same, but only from [`Host::enter`] on, while the code really runs.
    running_code: bool,
}

/// The nodes of a host as its cluster sees them, and how many performs and reads wait.
struct Nodes<'a, S>(&'a SortedMap<NodeId, HostedNode<S>>, usize);

impl<S: Clone + PartialEq> View for Nodes<'_, S> {
    fn raft(&self, node: NodeId) -> Option<&Raft> {
        self.0.get(&node)?.node.raft()
    }

    fn waiting(&self) -> usize {
        self.1
    }
}

impl<S: Clone + PartialEq> Host<S> {
    /// A host, which begins to work with [`Input::Start`]. `visible` says whether its tab is
    /// visible. `seed` determines every random choice.
    pub fn new(settings: Settings, initial: S, visible: bool, now: Time, seed: u64) -> Self {
        let mut client = Client::new(settings.store, seed.wrapping_add(1));
        if matches!(settings.kind, Kind::Room { queues: true, .. }) {
            client.keep();
        }
        let cluster: Box<dyn Cluster> = match &settings.kind {
            Kind::Fixed { id, plan, replace_after } => {
                let node = (id.clone(), plan.clone(), *replace_after);
                Box::new(FixedCluster::new(&settings, node, now, seed.wrapping_add(1)))
            }
            Kind::Elastic { max_voters, .. } => {
                let (version, seed) = (settings.store.version, seed.wrapping_add(1));
                Box::new(ElasticCluster::new(*max_voters, version, visible, now, seed))
            }
            Kind::Room { alone, .. } => Box::new(RoomCluster::new(&settings, *alone)),
        };
        Self {
            transport: Transport::new(
                &settings.cluster,
                settings.store.version,
                cluster.max_frame(),
            ),
            presence: Presence::new(seed as u32, !cluster.vouches_for_senders()),
            seen: (0, initial.clone()),
            incarnation: 0,
            initial,
            seed: seed.wrapping_add(2),
            settings,
            nodes: SortedMap::new(),
            own: None,
            client,
            phase: Phase::Forming,
            told: (cluster.present(), Phase::Forming),
            looked_after: 0,
            cluster,
            visible,
            handover: None,
            generation: 0,
            queue: VecDeque::new(),
            calling: false,
            running_code: false,
        }
    }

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

    /// The node whose state the user sees: the own node. `None` when that is behind what the user
    /// has seen already, unless it calls the user's code: a reducer sees the state that it gets.
    fn shown(&self) -> Option<&Node<S>> {
        self.own().filter(|own| self.running_code || own.store().applied() >= self.seen.0)
    }

    fn phase(&self) -> Phase {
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

    /// The user performs something. [`Input::Asked`] is due then.
    pub fn perform(&mut self, now: Time, perform: Perform) {
        self.client.perform(now, perform);
    }

    /// A linearizable read of the user, who knows it by this number. [`Input::Asked`] is due then.
    pub fn read(&mut self, ticket: u64) {
        self.client.read(ticket);
    }

    /// The performs of the user are to outlive this host, which goes on where an earlier one has ended: see
    /// [`Client::go_on`]. [`Input::Asked`] is due then.
    pub fn go_on(&mut self, bytes: &[u8], tickets: impl IntoIterator<Item = u64>) {
        self.client.go_on(bytes, tickets);
    }

    /// The performs that [`crate::client::Preview`] runs on the provisional state.
    pub fn unjudged(&self) -> impl Iterator<Item = (u64, &Perform)> {
        let session = self.client.session_ref();
        self.client.unjudged(self.shown().map_or(0, |own| own.store().first_unjudged(session)))
    }

    /// The user here, as methods see it.
    pub fn user(&self) -> User {
        let Some(order) = self.own().and_then(Node::order) else { return User::default() };
        let id = order.id();
        User { node: Performer { id, name: order.name(id) }, claims: order.claims(id) }
    }

    /// What the application says about the own node, in JSON; empty for nothing. The next
    /// [`Host::handle`] sends the value.
    pub fn present(&mut self, now: Time, value: Blob) {
        self.presence.set(now, value);
    }

    /// Something that a node says about itself, to be reported to the user, and whether there is
    /// more. What others say may have to wait until [`Host::deadline`], unless it is `at_once`.
    #[must_use]
    pub fn take_news(&mut self, now: Time, at_once: bool) -> Option<(Person, bool)> {
        self.presence.take_news(now, at_once)
    }

    /// To be called just before the requested user code runs. Until [`Input::Returned`] the state
    /// that the host shows is that of the own node. Callbacks that run before this
    /// (settled performs and notices) see the state of the own node.
    pub fn enter(&mut self) {
        self.running_code = self.calling;
    }

    /// Takes one input at the time `now` and returns what to do. [`Self::deadline`] says when to call
    /// again.
    pub fn handle(&mut self, now: Time, input: Input<S>) -> Output<S> {
        let mut out = Output::default();
        if let Input::Returned(returned) = input {
            assert!(std::mem::take(&mut self.calling), "user code was called");
            self.running_code = false;
            self.feed_own(now, node::Input::Returned(returned), &mut out);
        } else {
            self.queue.push_back(Work::Input(input));
        }
        loop {
            while !self.calling
                && let Some(work) = self.next_work()
            {
                self.work(now, work, &mut out);
            }
            let nodes = Nodes(&self.nodes, self.waiting());
            if self.calling || self.phase == Phase::Closed {
                break;
            } else if self.cluster.wants_review(now, &nodes) {
                self.queue.push_back(Work::Cluster(Event::Changed));
            } else if let Some((Handover::Seat, by)) = self.handover
                && (now >= by || !self.cluster.must_stay(&nodes))
            {
                self.close_node(now);
            } else {
                break;
            }
        }
        if !self.calling {
            self.finish_closing(now, &mut out);
        }
        // In a burst of actions one call of user code follows the other.
        if !self.calling || now != self.looked_after {
            self.look_after(now, &mut out);
        }
        out.settled = self.client.take_settled();
        out
    }

    /// Does what can wait for a millisecond while user code is called.
    fn look_after(&mut self, now: Time, out: &mut Output<S>) {
        self.looked_after = now;
        let status = (self.cluster.present(), self.phase());
        if std::mem::replace(&mut self.told, status) != status {
            out.notices.push(Notice::Status);
        }
        if let Some((to, message)) = self.presence.take_message(now) {
            self.say(to, message);
        }
        if self.own.is_none() {
            self.client.expire(now, 0);
        }
        out.effects.extend(self.client.take_record().map(Effect::Keep));
    }

    /// When to call with [`Input::Tick`] at the latest.
    pub fn deadline(&self) -> Option<Time> {
        let close_by = self.handover.map(|(_, by)| by);
        if self.phase == Phase::Closed || self.cluster.is_loading() {
            // Nothing of a client waits that closes.
            return self.client.deadline().or(close_by);
        }
        let nodes = self.nodes.values().filter_map(|hosted| hosted.node.deadline());
        let others = [self.client.deadline(), self.cluster.deadline(), close_by];
        nodes.chain(others.into_iter().flatten()).chain(self.presence.deadline()).min()
    }

    /// The frames to send, each to the node with this id, or to everyone. All messages to one node
    /// since the last call share a frame.
    #[must_use]
    pub fn take_frames(&mut self) -> Vec<(Option<String>, Vec<u8>)> {
        self.transport.take_frames()
    }

    fn waiting(&self) -> usize {
        self.client.waiting()
    }

    /// The next work that can be done. While storage has not answered yet, most inputs wait.
    fn next_work(&mut self) -> Option<Work<S>> {
        let can_be_done = |work: &Work<S>| match work {
            Work::Input(input) => {
                matches!(input, Input::Restored(_) | Input::Failed(_) | Input::Close)
            }
            _ => true,
        };
        match self.cluster.is_loading() {
            true => self.queue.remove(self.queue.iter().position(can_be_done)?),
            false => self.queue.pop_front(),
        }
    }

    fn work(&mut self, now: Time, work: Work<S>, out: &mut Output<S>) {
        match work {
            Work::Input(input) => self.input(now, input, out),
            Work::Node(node, input) => self.feed(now, node, input, out),
            Work::Cluster(event) => self.cluster(now, event),
            Work::Action(action) => self.act(now, action, out),
            Work::Message(..) if self.phase == Phase::Closed => {}
            // Hosts send to everyone; a message to one node alone is forged.
            Work::Message(header, Message::Elastic(_)) if header.to != 0 => {}
            Work::Message(header, Message::Node(packet)) => {
                let nodes = Nodes(&self.nodes, self.waiting());
                let (route, actions) = self.cluster.route(&header, &packet, &nodes);
                if let Some(route) = route {
                    let input = node::Input::Receive { from: route.from, packet };
                    self.queue.push_front(Work::Node(route.to, input));
                }
                self.do_first(actions.into_iter().map(Work::Action));
            }
            Work::Message(header, Message::Relay(_)) if header.from != 0 => {}
            Work::Message(header, Message::Presence(mut message)) => {
                if self.cluster.vouches_for_senders() {
                    message.id = self.cluster.name(header.from, None).unwrap_or_default();
                }
                self.presence.receive(now, header.from, message);
            }
            Work::Message(_, message) => self.cluster(now, Event::Message(message)),
        }
    }

    /// Puts work in front of the queue, in this order.
    fn do_first(
        &mut self,
        works: impl IntoIterator<Item = Work<S>, IntoIter: DoubleEndedIterator>,
    ) {
        works.into_iter().rev().for_each(|work| self.queue.push_front(work));
    }

    fn input(&mut self, now: Time, input: Input<S>, out: &mut Output<S>) {
        match input {
            Input::Close => self.close(now, out),
            _ if self.phase == Phase::Closed => {}
            Input::Asked => self.feed_own(now, node::Input::Tick, out),
            Input::Kept(number) => {
                self.client.kept(number);
                self.feed_own(now, node::Input::Tick, out);
            }
            Input::Frame(frame) => self.receive(now, &frame, out),
            Input::Limit(max_frame) => {
                self.settings.store.max_frame = max_frame;
                self.transport.limit(max_frame);
                self.client.limit(max_frame);
                self.feed_own(now, node::Input::Limit(max_frame), out);
            }
            Input::Connected(connected) => {
                out.notices.push(Notice::Status);
                self.feed_own(now, node::Input::Connected(connected), out);
                if !connected {
                    self.leave();
                } else if self.own.is_some() && !self.is_cut_off() {
                    // A guest waits until the relay has welcomed it.
                    self.show_up(now);
                }
            }
            Input::Tick => {
                let is_due = |at: Option<Time>| at.is_some_and(|at| at <= now);
                let asks = is_due(self.client.deadline());
                let due = self.nodes.iter().filter(|(id, hosted)| {
                    is_due(hosted.node.deadline()) || asks && self.own == Some(**id)
                });
                let ticks: Vec<_> = due.map(|(id, _)| Work::Node(*id, node::Input::Tick)).collect();
                self.do_first(ticks);
                self.cluster(now, Event::Tick);
            }
            // A refused node counts on nothing that it writes.
            Input::Persisted { .. } if self.phase == Phase::Refused => {}
            Input::Persisted { generation, node, seq } if generation == self.generation => {
                // Only an elastic cluster names the node.
                let node = Some(node).filter(|node| *node != 0).or(self.own);
                let actions = self.cluster.persisted(seq);
                let persisted = node.map(|node| Work::Node(node, node::Input::Persisted(seq)));
                let actions: Vec<_> = actions.into_iter().map(Work::Action).collect();
                self.do_first(actions);
                self.do_first(persisted);
            }
            Input::Elastic { generation, input } if generation == self.generation => {
                self.cluster(now, Event::Elastic(input));
            }
            Input::Persisted { .. } | Input::Elastic { .. } => {}
            Input::Start => self.cluster(now, Event::Start),
            Input::Restored(file) => self.cluster(now, Event::Restored(file)),
            Input::Failed(failure) => self.cluster(now, Event::Failed(failure)),
            Input::Visible(visible) => {
                self.visible = visible;
                self.feed_own(now, node::Input::Visible(visible), out);
                self.cluster(now, Event::Visible(visible));
            }
            Input::Suspend => self.cluster(now, Event::Suspend),
            Input::Destroy => self.cluster(now, Event::Destroy),
            Input::Returned(_) => unreachable!("it never waits"),
        }
    }

    fn receive(&mut self, now: Time, frame: &[u8], out: &mut Output<S>) {
        let opened = self.transport.open(frame, &mut out.notices);
        let Some((header, messages)) = opened else { return };
        match self.cluster.admit(&header) {
            Admission::Taken => {
                let works = messages.into_iter().map(|message| Work::Message(header, message));
                self.do_first(works);
            }
            Admission::Stale => {}
            Admission::Foreign => {
                self.transport.counters.foreign_frames += 1;
                self.cluster(now, Event::Foreign);
            }
        }
    }

    /// Sends an event to the cluster and queues the resulting actions.
    fn cluster(&mut self, now: Time, event: Event) {
        let nodes = Nodes(&self.nodes, self.waiting());
        let actions = self.cluster.handle(now, event, &nodes);
        self.do_first(actions.into_iter().map(Work::Action));
    }

    /// Tells all nodes here that a peer's host is gone.
    fn tell_of(&mut self, peer: NodeId, input: fn(NodeId) -> node::Input<S>) {
        self.presence.forget(&self.cluster.name(peer, None).unwrap_or_default());
        let nodes: Vec<_> = self.nodes.keys().copied().collect();
        self.do_first(nodes.into_iter().map(|id| Work::Node(id, input(peer))));
    }

    fn act(&mut self, now: Time, action: Action, out: &mut Output<S>) {
        match action {
            Action::Run { node, epoch, own, members, saved, first_election } => {
                let config = raft::Config { first_election, ..raft::Config::new(node, members) };
                self.run(now, config, (epoch, own), saved, out);
            }
            Action::Join(saved) => self.join(now, saved, out),
            Action::Store => self.feed_own(now, node::Input::Store, out),
            Action::Relay(message) => self.feed_own(now, node::Input::Relay(message), out),
            Action::ShowUp => self.show_up(now),
            Action::Stop(node) => self.stop(node, out),
            Action::Change(node, change) => {
                self.feed(now, node, node::Input::Change(change), out);
            }
            Action::Transfer(node, to) => self.feed(now, node, node::Input::Transfer(to), out),
            Action::PeerDown(peer) => self.tell_of(peer, node::Input::PeerDown),
            Action::PeerLeft(peer) => self.tell_of(peer, node::Input::PeerLeft),
            Action::Wake(node) => self.feed(now, node, node::Input::Wake, out),
            Action::Write(node) => self.feed(now, node, node::Input::Write, out),
            Action::Send(address, message) => self.transport.send(address, &message),
            Action::Effect(effect) => out.effects.push(effect),
            Action::Ask(effect) => {
                // Answers to what was asked before everything is let go of are not heard any more.
                self.generation += u32::from(matches!(effect, elastic::Effect::UnlockAll));
                out.effects.push(Effect::Elastic { generation: self.generation, effect });
            }
            Action::Report(notice) => out.notices.push(notice),
            Action::ReportOnce(code, message) => {
                self.transport.report_once(code, message, &mut out.notices);
            }
            Action::Refuse(failure) => {
                if failure.code == "DESTROYED" {
                    self.forget(out);
                }
                self.phase = Phase::Refused;
                self.client.end(&failure, failure.clone());
                out.notices.push(Notice::Error(failure));
                self.feed_own(now, node::Input::Close, out);
            }
        }
    }

    fn run(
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
        // All tabs of a browser write to one disk.
        let (keeps, share_delay) = match self.settings.kind {
            Kind::Elastic { keeps, .. } => (keeps, SHARE_DELAY),
            Kind::Fixed { .. } | Kind::Room { .. } => (Keeps::Everything, 0),
        };
        let config = raft::Config {
            keeps,
            first_election: config.first_election.or(majority.then_some(FIRST_ELECTION)),
            election_timeout: self.settings.election_timeout,
            heartbeat_interval: self.settings.heartbeat_interval,
            quiesce_interval: self.settings.quiesce_interval,
            idle_interval: self.settings.election_timeout.0 / 2,
            commit_delay: COMMIT_DELAY,
            share_delay,
            ..config
        };
        self.nodes.insert(id, HostedNode { node, epoch });
        if own {
            self.begin_own(now, id, out);
        }
        self.feed(now, id, node::Input::Start { config, saved }, out);
    }

    /// Shows the first state again: the next user of this browser must not see what was there.
    fn forget(&mut self, out: &mut Output<S>) {
        if let Some(own) = self.own {
            self.stop(own, out);
        }
        self.seen = (0, self.initial.clone());
        out.notices.push(Notice::State);
    }

    /// Runs the own node as a guest of a room.
    fn join(&mut self, now: Time, saved: Saved, out: &mut Output<S>) {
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
    fn stop(&mut self, id: NodeId, out: &mut Output<S>) {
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
        if node.store().applied() >= self.seen.0 {
            self.seen = (node.store().applied(), node.store().committed().clone());
        }
        if self.phase == Phase::Member {
            self.phase = Phase::Forming;
            out.notices.push(Notice::Members);
        }
    }

    fn close(&mut self, now: Time, out: &mut Output<S>) {
        match self.phase {
            Phase::Closed => return out.notices.push(Notice::Closed),
            Phase::Closing => return,
            Phase::Forming | Phase::Member | Phase::Outdated | Phase::Refused => {}
        }
        self.phase = Phase::Closing;
        self.leave();
        let failure = Failure::new(
            "CLOSED",
            "the node was closed before this was settled; it may still take effect",
        );
        self.client.end(&failure, Failure::new("CLOSED", "the node is closed"));
        self.do_first([Work::Cluster(Event::Close)]);
        if self.cluster.must_stay(&Nodes(&self.nodes, 0)) {
            self.handover = Some((Handover::Seat, now + LONGEST_STAY));
            self.queue.push_back(Work::Cluster(Event::Changed));
        } else {
            self.close_node(now);
        }
    }

    fn close_node(&mut self, now: Time) {
        let by = now + self.settings.election_timeout.0.min(LONGEST_CLOSE);
        self.handover = Some((Handover::Leadership, by));
        self.do_first(self.own.map(|own| Work::Node(own, node::Input::Close)));
    }

    /// Closes the host when leadership is handed over, or when that has taken too long.
    fn finish_closing(&mut self, now: Time, out: &mut Output<S>) {
        let Some((Handover::Leadership, close_by)) = self.handover else { return };
        let raft = self.own().and_then(Node::raft);
        let handing_over = raft.is_some_and(|raft| raft.is_leader() && !raft.takes_proposals());
        if now >= close_by || !handing_over || self.cluster.is_last() {
            self.phase = Phase::Closed;
            self.handover = None;
            out.notices.push(Notice::Closed);
        }
    }

    /// Gives the own node one input, if there is such a node.
    fn feed_own(&mut self, now: Time, input: node::Input<S>, out: &mut Output<S>) {
        if let Some(own) = self.own {
            self.feed(now, own, input, out);
        }
    }

    /// Gives a node one input and does what the node asks for. Inputs for a node that is not here
    /// any more are dropped.
    fn feed(&mut self, now: Time, id: NodeId, input: node::Input<S>, out: &mut Output<S>) {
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
        self.transport.send(Address { id: None, to: 0, from: 0, set: 0 }, request);
    }

    /// The own node can send from now on what it says about itself, if it has an id: a guest gets
    /// that when the relay welcomes it.
    fn show_up(&mut self, now: Time) {
        let id = self.id();
        if !id.is_empty() {
            self.presence.join(now, id);
        }
    }

    /// Tells the other nodes that this one leaves, if they know of it.
    fn leave(&mut self) {
        if let Some(message) = self.presence.leave() {
            self.say(EVERYONE, message);
        }
    }

    /// Sends something about the own node to another one, or to everyone.
    fn say(&mut self, to: NodeId, message: presence::Message) {
        let address = self.cluster.address(self.own.unwrap_or(0), to, None);
        self.transport.send(address, &Message::Presence(message));
    }

    fn send(&mut self, from: NodeId, packets: Vec<(NodeId, Packet)>) {
        for (to, packet) in packets {
            if self.nodes.contains_key(&to) {
                self.queue.push_back(Work::Node(to, node::Input::Receive { from, packet }));
            } else {
                let address = self.cluster.address(from, to, self.own().and_then(Node::raft));
                self.transport.send(address, &Message::Node(packet));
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
                    let who = self.cluster.label(from);
                    self.transport.invalid(&who, &error.to_string(), &mut out.notices);
                }
                node::Event::Fault(fault) => self.report_fault(id, fault, out),
            }
        }
    }
}

impl<S: Clone + PartialEq> Host<S> {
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
