//! The host: it runs nodes in a tab or a Node.js process, for every kind of cluster. It is pure
//! like the modules below it, so that the same code runs in tabs, in Node.js, in native tests and
//! in the simulator.
//!
//! How a node comes to be differs between kinds of cluster and is behind [`AnyCluster`]. Everything
//! else is here: the queue of work, the nodes, their frames, the phases, closing, and what the user
//! learns.
//!
//! This file has the work queue. `nodes` starts, feeds and stops nodes. `closing` closes the host.
//! `status` has what the user can read.
//!
//! While user code runs, all other work waits in the queue. The result of the code comes first.

mod broadcasts;
mod closing;
mod nodes;
mod status;

use std::collections::VecDeque;

use super::any_cluster::AnyCluster;
use super::cluster::{Action, Admission, Event};
use super::transport::{Message, Transport};
use super::types::{Effect, Input, Kind, Notice, Output, Phase, Settings, only_in_clusters};
use crate::broadcast::Broadcasts;
use crate::client::{Client, Perform};
use crate::elastic::{self, View};
use crate::node::{self, Node, Packet};
use crate::presence::{self, EVERYONE, Person, Presence};
use crate::raft::{self, Blob, Change, Index, NodeId, Raft, Time};
use crate::sorted::SortedMap;
use crate::store::{Body, Store};
use crate::wire::Header;

/// How long a closing host waits for the next step in storing its state, in ms. After that, the
/// majority or the relay counts as absent.
const PATIENCE: Time = 1_000;

/// The step at which a closing host is.
#[derive(Clone, Copy, Debug)]
enum Handover {
    /// It stores its state, since this time. `progress` is the last [`Node::rest_progress`].
    State {
        since: Time,
        progress: u64,
    },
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
    cluster: AnyCluster,
    nodes: SortedMap<NodeId, HostedNode<S>>,
    /// The node that runs for the user here, if there is one.
    own: Option<NodeId>,
    /// What the user asks for, whichever node is the own one.
    client: Client,
    /// The newest state that the user has seen and its index. The user is shown this state while
    /// the own node has not applied so much.
    seen: (Index, S),
    /// That state is the one of [`Input::ShowSaved`].
    shows_saved: bool,
    /// The incarnation to which `seen` and the client belong; 0 before the first own node.
    incarnation: u64,
    /// The relay has asked for a snapshot before the own node was running.
    is_snapshot_wanted: bool,
    phase: Phase,
    /// What the user knows of the status: how many nodes or hosts are there, and the phase.
    told: (usize, Phase, bool, bool),
    /// The time of the last [`Host::look_after`].
    looked_after: Time,
    /// The tab is visible.
    visible: bool,
    /// What a closing host hands over, and when it gives that up.
    handover: Option<(Handover, Time)>,
    /// See [`Host::set_patience`].
    patience: Time,
    /// Counts how often the host has released all its nodes. Answers to what was asked of storage
    /// and locks in an earlier generation are ignored.
    generation: u32,
    transport: Transport,
    presence: Presence,
    broadcasts: Broadcasts,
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

    fn is_outdated(&self, node: NodeId) -> bool {
        self.0.get(&node).is_some_and(|it| it.node.store().is_outdated())
    }
}

impl<S: Clone + PartialEq> Host<S> {
    /// A host, which begins to work with [`Input::Start`]. `visible` says whether its tab is
    /// visible. `seed` determines every random choice.
    pub fn new(settings: Settings, initial: S, visible: bool, now: Time, seed: u64) -> Self {
        let mut client = Client::new(settings.store, seed.wrapping_add(1));
        client.set_leaving(!visible);
        let cluster = AnyCluster::new(&settings, visible, now, seed.wrapping_add(1));
        Self {
            transport: Transport::new(
                &settings.cluster,
                settings.store.version,
                cluster.max_frame(),
            ),
            presence: Presence::new(seed as u32, !cluster.vouches_for_senders()),
            broadcasts: Broadcasts::new((seed >> 32) as u32),
            seen: (0, initial.clone()),
            shows_saved: false,
            incarnation: 0,
            is_snapshot_wanted: false,
            initial,
            seed: seed.wrapping_add(2),
            settings,
            nodes: SortedMap::new(),
            own: None,
            client,
            phase: Phase::Forming,
            told: (cluster.present(), Phase::Forming, false, false),
            looked_after: 0,
            cluster,
            visible,
            handover: None,
            patience: PATIENCE,
            generation: 0,
            queue: VecDeque::new(),
            calling: false,
            running_code: false,
        }
    }

    /// The user performs something. [`Input::Asked`] is due then.
    pub fn perform(&mut self, now: Time, perform: Perform) {
        self.client.perform(now, perform);
    }

    /// A linearizable read of the user, who knows it by this number. [`Input::Asked`] is due then.
    pub fn read(&mut self, ticket: u64) {
        self.client.read(ticket);
    }

    /// The application wants to start a job that a change of leader would repeat. Returns whether it
    /// may, and then [`Host::unpin`] must follow. It may not while leadership is moving to another
    /// tab, nor while a new leader's state may lack the last one's results.
    #[must_use]
    pub fn pin(&mut self, now: Time) -> bool {
        let Some((own, raft)) = self.own().and_then(|own| Some((own, own.raft()?))) else {
            return true;
        };
        let is_current = raft.log().term(own.store().applied()) == Some(raft.term());
        let may = is_current && !self.elastic().is_some_and(|it| it.is_handing_over(raft.term()));
        if may {
            self.cluster(now, Event::Elastic(elastic::Input::Pin));
        }
        may
    }

    /// Such a job has ended. [`Input::Tick`] is due after both calls.
    pub fn unpin(&mut self, now: Time) {
        self.cluster(now, Event::Elastic(elastic::Input::Unpin));
    }

    /// The client, for its journals. Follow a change with [`Input::Asked`].
    pub fn client_mut(&mut self) -> &mut Client {
        &mut self.client
    }

    /// Optimistic performs have run for so many ms. Their entries will reuse the results, and so
    /// would seem to cost nothing to replay.
    pub fn note_preview(&mut self, took: Time) {
        if let Some(store) = self.own.and_then(|own| self.store_mut(own)) {
            store.note_reducing(took);
        }
    }

    fn store_mut(&mut self, node: NodeId) -> Option<&mut Store<S>> {
        Some(self.nodes.get_mut(&node)?.node.store_mut())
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
            } else if !self.share_snapshot() && !self.advance_closing(now) {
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
        if self.shows_saved && self.client.is_current() {
            self.shows_saved = false;
            out.notices.push(Notice::State);
        }
        let status = (
            self.cluster.present(),
            self.phase(),
            self.has_state(),
            self.migration_error().is_some(),
        );
        if std::mem::replace(&mut self.told, status) != status {
            out.notices.push(Notice::Status);
        }
        if let Some((to, message)) = self.presence.take_message(now) {
            self.say(to, message);
        }
        if self.own.is_none() {
            self.client.expire(now, 0);
        }
        out.effects.extend(std::iter::from_fn(|| self.client.take_record()).map(Effect::Keep));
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

    /// How many performs and reads have not settled.
    pub fn waiting(&self) -> usize {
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
            true => self.queue.iter().position(can_be_done).and_then(|at| self.queue.remove(at)),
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
                    let (from, version) = (route.from, header.version);
                    let input = match self.precedes_performs(&header, &packet) {
                        true => node::Input::ReceiveOpen { from, version, packet },
                        false => node::Input::Receive { from, version, packet },
                    };
                    self.queue.push_front(Work::Node(route.to, input));
                }
                self.do_first(actions.into_iter().map(Work::Action));
            }
            Work::Message(header, Message::Relay(message)) if header.from != 0 => {
                out.notices.extend(self.receive_broadcast(&header, message));
            }
            Work::Message(header, Message::Presence(mut message)) => {
                if self.cluster.vouches_for_senders() {
                    message.id = self.cluster.name(header.from, None).unwrap_or_default();
                }
                self.presence.receive(now, header.from, message);
            }
            Work::Message(_, message) => self.cluster(now, Event::Message(message)),
        }
    }

    /// Whether a packet opens a session, and the next message of its frame has performs.
    fn precedes_performs(&self, header: &Header, packet: &Packet) -> bool {
        let Some(Work::Message(next_header, Message::Node(Packet::Store(next)))) =
            self.queue.front()
        else {
            return false;
        };
        matches!(packet, Packet::Store(it) if matches!(it.body, Body::Open { .. }))
            && next_header == header
            && matches!(next.body, Body::Perform { .. })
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
            Input::Kept(journal, number) => {
                self.client.kept(journal, number);
                self.feed_own(now, node::Input::Tick, out);
            }
            Input::ConnectAs(journal) => {
                let is_own = self.client.connect_as(journal);
                self.cluster(now, Event::Secret { is_own });
            }
            Input::ShowSaved(_) if self.has_state() || self.phase == Phase::Refused => {}
            Input::ShowSaved(state) => {
                (self.seen.1, self.shows_saved) = (state, true);
                out.notices.push(Notice::State);
            }
            Input::Forget => self.cluster(now, Event::Forget),
            Input::Frame(frame) => self.receive(now, &frame, out),
            Input::Limit(max_frame) => {
                self.settings.store.max_frame = max_frame;
                self.transport.limit(max_frame);
                self.client.limit(max_frame);
                self.feed_own(now, node::Input::Limit(max_frame), out);
            }
            Input::SnapshotWanted => {
                self.is_snapshot_wanted = self.own.is_none();
                self.feed_own(now, node::Input::SnapshotWanted, out);
            }
            Input::ApproveReplay { has_copy } => {
                self.feed_own(now, node::Input::ApproveReplay { has_copy }, out);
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
                self.client.set_leaving(!visible);
                self.feed_own(now, node::Input::Visible(visible), out);
                self.cluster(now, Event::Elastic(elastic::Input::Visible(visible)));
            }
            Input::Suspend => self.cluster(now, Event::Elastic(elastic::Input::Suspend)),
            Input::Destroy => self.cluster(now, Event::Elastic(elastic::Input::Destroy)),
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
                only_in_clusters();
                let config = raft::Config { first_election, ..raft::Config::new(node, members) };
                self.run(now, config, (epoch, own), saved, out);
            }
            Action::Join(saved) => {
                self.join(now, saved, out);
                if std::mem::take(&mut self.is_snapshot_wanted) {
                    self.feed_own(now, node::Input::SnapshotWanted, out);
                }
            }
            Action::Forget => self.forget(out),
            Action::Store => self.feed_own(now, node::Input::Store, out),
            Action::RequestSave => self.feed_own(now, node::Input::SaveRequested, out),
            Action::Revoke(guest) => self.feed_own(now, node::Input::Revoked(guest), out),
            Action::Relay(message) => self.feed_own(now, node::Input::Relay(message), out),
            Action::ShowUp => self.show_up(now),
            Action::Stop(node) => self.stop(node, out),
            Action::Change(node, change) => {
                only_in_clusters();
                // The membership controller asks again until the tab is a member.
                let delays = matches!(self.settings.kind, Kind::Elastic { .. })
                    && matches!(change, Change::Add { .. })
                    && self.store_mut(node).is_some_and(|store| store.delays_join(now));
                let input = if delays { node::Input::Tick } else { node::Input::Change(change) };
                self.feed(now, node, input, out);
            }
            Action::Transfer(node, to) => self.feed(now, node, node::Input::Transfer(to), out),
            Action::PeerDown(peer) => self.tell_of(peer, node::Input::PeerDown),
            Action::PeerLeft(peer) => self.tell_of(peer, node::Input::PeerLeft),
            Action::Wake(node) => self.feed(now, node, node::Input::Wake, out),
            Action::Write(node) => self.feed(now, node, node::Input::Write, out),
            Action::Send(address, message) => self.post(address, &message),
            Action::Effect(effect) => out.effects.push(effect),
            Action::Ask(effect) => {
                only_in_clusters();
                // Answers to what was asked before everything is let go of are not heard any more.
                self.generation += u32::from(matches!(effect, elastic::Effect::UnlockAll));
                out.effects.push(Effect::Elastic { generation: self.generation, effect });
            }
            Action::Report(notice) => out.notices.push(notice),
            Action::ReportOnce(code, message) => {
                self.transport.report_once(code, message, &mut out.notices);
            }
            Action::Refuse(failure) => {
                if matches!(failure.code.as_str(), "DESTROYED" | "ROOM_DELETED") {
                    self.forget(out);
                }
                self.phase = Phase::Refused;
                self.client.end(&failure, failure.clone());
                out.notices.push(Notice::Error(failure));
                self.feed_own(now, node::Input::Close, out);
            }
        }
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
        self.post(address, &Message::Presence(message));
    }
}
