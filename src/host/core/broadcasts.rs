//! Sends and receives a host's [broadcasts](crate::broadcast).

use super::Host;
use crate::broadcast::{KIND, Message};
use crate::flow::Lane;
use crate::host::types::Notice;
use crate::presence::EVERYONE;
use crate::raft::{Blob, Time};
use crate::room::FromRelay;
use crate::wire::Header;

impl<S: Clone + PartialEq> Host<S> {
    /// Puts a value into the next frames for all other nodes, if this one is connected. Returns
    /// `false` if it exceeds the rate.
    #[must_use]
    pub fn broadcast(&mut self, now: Time, value: Blob) -> bool {
        let Some(count) = self.broadcasts.next(now) else { return false };
        if let Some(id) = self.presence.joined_as() {
            let id = if self.cluster.vouches_for_senders() { "" } else { id };
            let message = (KIND, Message { count, id: id.into(), value });
            let address = self.cluster.address(self.own.unwrap_or(0), EVERYONE, None);
            self.transport.send(address, Lane::Ordered, &message);
        }
        true
    }

    /// Handles a message that has the relay's shape, and comes from another node.
    pub(super) fn receive_broadcast(&mut self, header: &Header, it: FromRelay) -> Option<Notice> {
        let FromRelay::Guest { id: count, name: id, claims: value } = it else { return None };
        let message = Message { count, id, value };
        let sender = match self.cluster.vouches_for_senders() {
            true => self.cluster.name(header.from, None)?,
            false => message.id.text().into(),
        };
        // Some channels bring back what a node has sent to everyone.
        let is_for_me = header.to == EVERYONE && sender != self.id();
        let is_new = is_for_me && self.broadcasts.accept(header.from, &message);
        is_new.then_some(Notice::Broadcast(sender, message.value))
    }
}
