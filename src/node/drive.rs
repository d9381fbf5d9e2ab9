//! Runs the store step by step, and passes each step on to Raft, the client or user code.

use super::{Below, Node, Output, Packet};
use crate::client::Client;
use crate::order::Order;
use crate::raft::{self, NodeId, Raft, Time};
use crate::store::{Call, Message, Readiness, Step};

impl<S: Clone + PartialEq> Node<S> {
    /// Tells the client who leads, and how the state here stands to what it waits for.
    pub(super) fn brief(&self, client: &mut Client) {
        if let Some(below) = &self.below {
            client.meet_leader(below.order());
            client.set_readiness(self.store.readiness());
        }
    }

    /// What the store does next. Subscribers are called when the state is as new as the cluster's, or
    /// nobody can tell what is new.
    fn next_step(&mut self, mut client: Option<&mut Client>) -> Step<S> {
        if let Some(client) = &mut client {
            self.brief(client);
        }
        let Some(order) = self.below.as_ref().map(Below::order) else { return Step::Idle };
        let is_writing = !self.held.is_empty() && !order.is_leader();
        if let Some(step) = self.store.follow(order, is_writing) {
            return step;
        }
        if matches!(self.below, Some(Below::Guest(_)))
            && !order.is_catching_up()
            && !order.is_leader()
            && let Some(step) = self.store.migrate_locally(order)
        {
            return step;
        }
        if let Some(client) = client {
            client.set_readiness(self.store.readiness());
            client.settle_applied(self.store.applied());
            if (client.is_current() || order.is_cut_off())
                && let Some(call) = self.store.tell()
            {
                return Step::Call(call);
            }
        }
        self.store.serve(order)
    }

    /// Lets the store work until it has nothing to do, or user code must run.
    pub(super) fn drive(
        &mut self,
        now: Time,
        mut client: Option<&mut Client>,
        out: &mut Output<S>,
    ) {
        while !self.calling && self.below.is_some() {
            let step = self.next_step(client.as_deref_mut());
            let idle = matches!(step, Step::Idle);
            self.take_step(now, step, client.as_deref_mut(), out);
            if idle && !self.deliver(now, client.as_deref_mut(), out) {
                // Leadership is handed over last, because a leader refuses proposals meanwhile.
                let leads = self.raft().is_some_and(Raft::takes_proposals);
                // A leader whose state is wrong or unknown cannot judge.
                let must_not_lead = leads && !self.store.is_fit() && now >= self.hand_over_again;
                if !std::mem::take(&mut self.hand_over) && !must_not_lead {
                    return;
                }
                let successor = self.successor().filter(|_| must_not_lead);
                self.feed(now, raft::Input::Transfer(successor), out);
                if must_not_lead && let Some(raft) = self.raft() {
                    if raft.takes_proposals() {
                        return; // No other member can lead.
                    }
                    let longest_election = raft.config().election_timeout.1;
                    self.hand_over_again = now.saturating_add(2 * longest_election);
                    self.handed_over += 1;
                }
            }
        }
    }

    /// To whom a node that cannot judge hands leadership over. At first that is for Raft to choose.
    /// But that member may not be able to judge either, so then it is each voter in turn.
    fn successor(&self) -> Option<NodeId> {
        let raft = self.raft()?;
        let members = raft.members().iter().filter(|(id, _)| *id != raft.id());
        let voters: Vec<_> = members.filter(|(_, m)| m.voter).map(|(id, _)| id).collect();
        let turn = self.handed_over.checked_sub(1)?.checked_rem(voters.len())?;
        voters.get(turn).copied()
    }

    pub(super) fn take_step(
        &mut self,
        now: Time,
        step: Step<S>,
        client: Option<&mut Client>,
        out: &mut Output<S>,
    ) {
        match step {
            Step::Call(call) => self.call(call, out),
            Step::Applied(at, command) => {
                let (mut is_current, mut ticket) = (false, None);
                if let Some(client) = client {
                    client.set_readiness(self.store.readiness());
                    ticket = client.handle_applied(at.index, &command, self.store.sessions());
                    is_current = client.is_current();
                }
                if let Some(mut call) = self.store.handle_applied(at, command, is_current) {
                    if let Call::Committed(committed) = &mut call {
                        committed.ticket = ticket;
                    }
                    self.call(call, out);
                }
            }
            Step::Replaced(last) => {
                if let Some(client) = client {
                    let readiness = self.store.readiness();
                    if matches!(readiness, Readiness::Outdated(_)) {
                        client.settle_migrated(self.store.sessions(), last);
                    }
                    client.set_readiness(readiness);
                    client.handle_replaced(self.store.sessions(), last);
                }
            }
            Step::Propose(commands) => self.feed(now, raft::Input::Propose(commands), out),
            Step::Confirm { id, at_least } => {
                self.feed(now, raft::Input::Confirm { id, at_least }, out);
            }
            Step::Transfer(to) => self.feed(now, raft::Input::Transfer(Some(to)), out),
            Step::Compact { last, data } => {
                self.feed(now, raft::Input::Compact { last, data }, out);
            }
            Step::Offer { last, data } => self.feed(now, raft::Input::Offer { last, data }, out),
            Step::Idle => {}
        }
    }

    /// User code must run.
    fn call(&mut self, call: Call<S>, out: &mut Output<S>) {
        self.calling = true;
        out.call = Some(call);
    }

    /// Sends the messages of the client and of the store. Those to this node itself arrive at once;
    /// returns whether there were any.
    pub(super) fn deliver(
        &mut self,
        now: Time,
        mut client: Option<&mut Client>,
        out: &mut Output<S>,
    ) -> bool {
        let Some(order) = self.below.as_ref().map(Below::order) else { return false };
        let mut messages = match &mut client {
            Some(client) => {
                let (store, can_judge) = (&self.store, self.store.leader_can_judge(order));
                let mut messages =
                    client.take_messages(now, order, store.sessions(), store.applied(), can_judge);
                let check = store.last_check();
                messages.extend(client.take_acknowledgement(order, store.sessions(), check));
                messages
            }
            None => Vec::new(),
        };
        messages.extend(self.store.take_messages(now, order));
        self.post(now, messages, client, out)
    }

    /// Sends these messages, like [`Self::deliver`].
    pub(super) fn post(
        &mut self,
        now: Time,
        messages: Vec<(NodeId, Message)>,
        mut client: Option<&mut Client>,
        out: &mut Output<S>,
    ) -> bool {
        let own = self.order().map(Order::id);
        let mut any_to_self = false;
        for (to, message) in messages {
            if Some(to) == own {
                self.hear(now, (to, self.store.version()), message, client.as_deref_mut());
                any_to_self = true;
            } else {
                out.send.push((to, Packet::Store(message)));
            }
        }
        any_to_self
    }
}
