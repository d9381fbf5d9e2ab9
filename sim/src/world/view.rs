//! What there is to see of a fixed cluster.

use super::*;
use crate::watch::{Glance, Kind, MessageView, NodeView, PlaceView, Running, View, words};

impl World {
    /// How a member of this process's cluster is called.
    pub(super) fn named(number: u64) -> String {
        format!("n{number}")
    }

    pub(super) fn number(&self, process: usize) -> u64 {
        self.processes[process].membership.as_ref().map_or(0, |membership| membership.number)
    }

    fn running(&self, process: usize) -> Running<'_> {
        let p = &self.processes[process];
        let node = p.up.then_some(&p.node);
        Running { node, disk: &p.disk, name: &Self::named }
    }

    pub(super) fn glance_at(&self, process: usize) -> Glance {
        let glance = self.running(process).glance(self.number(process), Some(process));
        let frozen = self.processes[process].frozen != Frozen::No;
        Glance { name: self.label(process), frozen, ..glance }
    }

    /// When a process's Raft wants its next tick, on the simulated clock.
    pub(super) fn timer_of(&self, process: usize) -> Option<Micros> {
        let p = &self.processes[process];
        let raft = p.node.raft().filter(|_| p.up && p.frozen == Frozen::No);
        let at = raft.map(raft::Raft::deadline).filter(|at| *at < Time::MAX)?;
        Some(p.clock.when(self.now, at))
    }

    /// What there is to see now.
    pub(super) fn view_all(&self) -> View {
        let all = 0..self.processes.len();
        let cuts = all.clone().flat_map(|from| {
            let is_cut = move |to: &usize| self.cut[from] & (1 << to) != 0 && *to != from;
            (0..self.processes.len()).filter(is_cut).map(move |to| (from, to))
        });
        let mut messages: Vec<_> = self.in_flight().map(|it| self.message_view(it)).collect();
        messages.sort_by_key(|message| message.id);
        let place = |process: usize| {
            let Process { up, frozen, .. } = &self.processes[process];
            let (name, frozen) = (self.label(process), *frozen != Frozen::No);
            PlaceView { name, up: *up, frozen, visible: true }
        };
        View {
            kind: Kind::Cluster,
            now: self.now,
            places: all.clone().map(place).collect(),
            ring: self.processes.len(),
            nodes: all.map(|process| self.node_view(process)).collect(),
            messages,
            cuts: cuts.collect(),
        }
    }

    fn message_view(&self, (arrives, id, it): (Micros, u64, &InFlight)) -> MessageView {
        let InFlight { from, to, sent, ref message, .. } = *it;
        let names = (self.label(from), self.label(to));
        let said = words::messages(std::slice::from_ref(message), &Self::named);
        MessageView { id, from, to, names, sent, arrives, ..said }
    }

    fn node_view(&self, process: usize) -> NodeView {
        let p = &self.processes[process];
        NodeView {
            name: self.label(process),
            place: Some(process),
            frozen: p.frozen != Frozen::No,
            waiting: if p.up { p.asked.waiting() } else { 0 },
            disk_fails: p.disk_fails,
            clock: p.clock.rate(),
            deadline: self.timer_of(process),
            ..self.running(process).view(self.number(process))
        }
    }
}
