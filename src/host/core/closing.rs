//! Closes a host: it stores its state, hands its seat over, and then its leadership.

use super::{Handover, Host, Nodes, Work};
use crate::host::cluster::Event;
use crate::host::types::{Notice, Output, Phase};
use crate::node::{self, Node};
use crate::raft::Time;
use crate::store::Failure;

/// Storing the state may take so many times the host's patience in all.
const MAX_STEPS: Time = 5;

/// How long a closing host tries at most to hand leadership over, in ms.
const LONGEST_CLOSE: Time = 500;

/// How long a closing host stays at most to hand its seat over, in ms. It is half the time that
/// Docker gives a process to exit.
const LONGEST_STAY: Time = 5_000;

impl<S: Clone + PartialEq> Host<S> {
    /// Sets how long closing waits for each answer, in ms.
    pub fn set_patience(&mut self, patience: Time) {
        self.patience = patience;
    }

    pub(super) fn close(&mut self, now: Time, out: &mut Output<S>) {
        let patience = match self.phase {
            Phase::Closed => return out.notices.push(Notice::Closed),
            Phase::Closing => return,
            Phase::Refused => 0,
            Phase::Forming | Phase::Member | Phase::Outdated => self.patience,
        };
        self.phase = Phase::Closing;
        self.leave();
        let failure = Failure::new("CLOSED", "Conflux was closed before this was settled");
        self.client.end(&failure, Failure::new("CLOSED", "this instance is closed"));
        match self.own.filter(|_| patience > 0) {
            Some(own) => {
                self.handover = Some((Handover::State { since: now, progress: 0 }, now + patience));
                // The session ends first, so that the snapshot does not repeat its last action.
                self.do_first([node::Input::Tick, node::Input::Rest].map(|it| Work::Node(own, it)));
            }
            None => self.leave_cluster(now, now),
        }
    }

    /// Begins the next step of closing if the current one is over. Returns whether it has.
    pub(super) fn advance_closing(&mut self, now: Time) -> bool {
        match self.handover {
            Some((Handover::State { since, progress: before }, mut by)) => {
                let nodes = self.nodes.values().filter_map(|it| it.node.rest_progress());
                let progress = nodes.reduce(|sum, it| sum + it);
                if let Some(progress) = progress.filter(|it| *it != before) {
                    by = (now + self.patience).min(since + MAX_STEPS * self.patience);
                    self.handover = Some((Handover::State { since, progress }, by));
                }
                if progress.is_some() && now < by {
                    return false;
                }
                self.leave_cluster(now, since);
            }
            Some((Handover::Seat, by)) if now >= by || !self.must_stay() => self.close_node(now),
            _ => return false,
        }
        true
    }

    fn must_stay(&self) -> bool {
        self.cluster.must_stay(&Nodes(&self.nodes, 0))
    }

    /// `since`: when closing began.
    fn leave_cluster(&mut self, now: Time, since: Time) {
        self.do_first([Work::Cluster(Event::Close)]);
        if self.must_stay() {
            self.handover = Some((Handover::Seat, since + LONGEST_STAY));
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
    pub(super) fn finish_closing(&mut self, now: Time, out: &mut Output<S>) {
        let Some((Handover::Leadership, close_by)) = self.handover else { return };
        let raft = self.own().and_then(Node::raft);
        let handing_over = raft.is_some_and(|raft| raft.is_leader() && !raft.takes_proposals());
        if now >= close_by || !handing_over || self.cluster.is_last() {
            self.phase = Phase::Closed;
            self.handover = None;
            out.notices.push(Notice::Closed);
        }
    }
}
