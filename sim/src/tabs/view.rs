//! What there is to see of a browser and its tabs.

use conflux::elastic::Elastic;
use conflux::host::transport::Message;
use conflux::node::Node;

use super::*;
use crate::disk::Disk;
use crate::watch::{self, Glance, MessageView, NodeView, PlaceView, Running, View, words};

impl World {
    /// What a tab is called.
    pub(super) fn tab_name(at: usize) -> String {
        format!("tab {}", at + 1)
    }

    /// What a node is called: by its place among all that there were.
    pub(super) fn named(&self, node: NodeId) -> String {
        let place = self.known.iter().position(|other| *other == node);
        place.map_or("a new node".into(), |place| format!("n{}", place + 1))
    }

    /// The tab that runs a node. Another one may believe that it does, but storage refuses what it
    /// writes.
    fn host_of(&self, node: NodeId) -> Option<usize> {
        let epoch = self.browser.nodes.get(&node)?.epoch;
        let runs = |tab: &Tab| tab.open && tab.core.epoch(node) == Some(epoch);
        self.tabs.iter().position(runs)
    }

    fn node_of(&self, node: NodeId) -> Option<&Node<State>> {
        self.tabs[self.host_of(node)?].core.node(node)
    }

    pub(super) fn raft_of(&self, node: NodeId) -> Option<&Raft> {
        self.node_of(node)?.raft()
    }

    /// When a node's Raft wants its next tick, on the simulated clock.
    pub(super) fn timer_of(&self, node: NodeId) -> Option<Micros> {
        let tab = &self.tabs[self.host_of(node)?];
        let raft = self.raft_of(node).filter(|_| tab.frozen == Frozen::No)?;
        let at = Some(raft.next_action()).filter(|at| *at < Time::MAX)?;
        Some(tab.clock.when(self.now, at))
    }

    /// How many places for tabs there are, open ones and closed ones.
    pub(super) fn ring(&self) -> usize {
        if self.by_hand { self.tabs.len() } else { MAX_TABS }
    }

    /// The place of a node: its tab, or the browser's storage.
    fn place_of(&self, node: NodeId) -> Option<usize> {
        let stored = self.browser.nodes.contains_key(&node);
        stored.then(|| self.host_of(node).unwrap_or(self.ring()))
    }

    /// Calls `see` with a node, or with what is stored of it.
    fn see<T>(&self, node: NodeId, see: impl FnOnce(Running<'_>) -> T) -> T {
        let nothing = Disk::default();
        let disk = self.browser.nodes.get(&node).map_or(&nothing, |stored| &stored.disk);
        see(Running { node: self.node_of(node), disk, name: &|node| self.named(node) })
    }

    pub(super) fn glance_at(&self, node: usize) -> Glance {
        let node = self.known[node];
        let frozen = self.host_of(node).is_some_and(|at| self.tabs[at].frozen != Frozen::No);
        let adopted = self.is_adopted(node);
        Glance { frozen, adopted, ..self.see(node, |it| it.glance(node, self.place_of(node))) }
    }

    fn is_adopted(&self, node: NodeId) -> bool {
        let tab = self.host_of(node).map(|at| &self.tabs[at]);
        tab.is_some_and(|tab| tab.core.elastic().and_then(Elastic::own) != Some(node))
    }

    fn node_view(&self, node: NodeId) -> NodeView {
        let tab = self.host_of(node).map(|at| &self.tabs[at]);
        NodeView {
            place: self.place_of(node),
            adopted: self.is_adopted(node),
            frozen: tab.is_some_and(|tab| tab.frozen != Frozen::No),
            waiting: tab
                .filter(|_| !self.is_adopted(node))
                .map_or(0, |tab| tab.core.client().waiting()),
            clock: tab.map_or(1000, |tab| tab.clock.rate()),
            deadline: self.timer_of(node),
            ..self.see(node, |it| it.view(node))
        }
    }

    /// What there is to see now.
    pub(super) fn view_all(&self) -> View {
        let place = |at: usize| {
            let tab = self.tabs.get(at).filter(|tab| tab.open);
            PlaceView {
                name: Self::tab_name(at),
                up: tab.is_some(),
                frozen: tab.is_some_and(|tab| tab.frozen != Frozen::No),
                visible: tab.is_some_and(|tab| tab.visible),
            }
        };
        let storage = PlaceView { name: "storage".into(), up: true, frozen: false, visible: true };
        let mut messages: Vec<_> = self.frames().map(|frame| self.message_view(frame)).collect();
        messages.sort_by_key(|message| message.id);
        View {
            kind: watch::Kind::Browser,
            now: self.now,
            places: (0..self.ring()).map(place).chain([storage]).collect(),
            ring: self.ring(),
            nodes: self.known.iter().map(|node| self.node_view(*node)).collect(),
            messages,
            cuts: Vec::new(),
        }
    }

    fn message_view(
        &self,
        (arrives, id, from, to, sent, frame): (Micros, u64, usize, Page, Micros, &[u8]),
    ) -> MessageView {
        let (sender, receiver, said) = self.frame_view(frame);
        let receiver = receiver.unwrap_or_else(|| Self::tab_name(to.0));
        MessageView { id, from, to: to.0, names: (sender, receiver), sent, arrives, ..said }
    }

    /// Who has sent a frame, to which node, if it is for one, and what it says.
    pub(super) fn frame_view(&self, frame: &[u8]) -> (String, Option<String>, MessageView) {
        let Ok((header, messages)) = wire::read::<Message>(frame) else {
            return ("somebody".into(), None, MessageView::default());
        };
        let to = self.known.contains(&header.to).then(|| self.named(header.to));
        (self.named(header.from), to, words::messages(&messages, &|node| self.named(node)))
    }
}
