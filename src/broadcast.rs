//! Broadcasts: small values for everyone who is there now, such as reactions.
//!
//! Nothing is stored, merged or sent again. A receiver drops what arrives behind a newer value of
//! the same sender, so values keep their order on any channel.
//!
//! In frame version 3, a broadcast has the shape of the relay's message `Guest`, with another sender.

use serde::{Deserialize, Serialize};

use crate::raft::{Blob, NodeId, Time};

/// The largest value, in bytes: 1,024 characters of JSON.
pub const MAX_BYTES: usize = 3 << 10;
/// A node may send so many values at once, and so many per second in the long run.
pub const BURST: u32 = 50;
/// See [`BURST`].
pub const PER_SECOND: u32 = 20;
/// The variant indexes of `transport::Message::Relay` and `FromRelay::Guest`.
pub const KIND: (u32, u32) = (3, 7);

/// The time that one value uses up, in ms.
const COST: Time = 1_000 / PER_SECOND as Time;
/// So many senders' newest numbers are remembered.
const SENDERS: usize = 256;
/// A value is late if its number is less than this below its sender's newest. Numbers begin at
/// random, so those of a restarted node do not seem late.
const LATE: u64 = 1_000;

/// One broadcast. It follows [`KIND`] in a frame.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Message {
    /// Counts the sender's broadcasts.
    pub count: u64,
    /// The sender's id in a cluster; empty in a room, where the relay vouches for it.
    pub id: Blob,
    /// The value, as JSON.
    pub value: Blob,
}

/// One node's rate, and what it has received.
#[derive(Debug)]
pub struct Broadcasts {
    count: u64,
    /// When the sent values would all have been sent at the long-run rate.
    busy_until: Time,
    /// The newest number of each sender, least recent first.
    newest: Vec<(NodeId, u64)>,
}

impl Broadcasts {
    /// `count` is a random number.
    pub fn new(count: u32) -> Self {
        Self { count: count.into(), busy_until: 0, newest: Vec::new() }
    }

    /// The number for the next value; `None` if that would exceed the rate.
    #[must_use]
    pub fn next(&mut self, now: Time) -> Option<u64> {
        let busy_until = self.busy_until.max(now) + COST;
        if busy_until > now + COST * Time::from(BURST) {
            return None;
        }
        (self.busy_until, self.count) = (busy_until, self.count + 1);
        Some(self.count)
    }

    /// Whether to deliver a message that has arrived.
    #[must_use]
    pub fn accept(&mut self, from: NodeId, message: &Message) -> bool {
        let place = self.newest.iter().position(|(sender, _)| *sender == from);
        let is_late = |place: usize| self.newest[place].1.wrapping_sub(message.count) < LATE;
        if message.value.len() > MAX_BYTES || place.is_some_and(is_late) {
            return false;
        }
        if let Some(place) = place.or((self.newest.len() == SENDERS).then_some(0)) {
            self.newest.remove(place);
        }
        self.newest.push((from, message.count));
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_sends_a_burst_and_then_twenty_a_second() {
        let mut node = Broadcasts::new(7);
        assert_eq!((0..80).filter_map(|_| node.next(5_000)).count(), 50);
        assert_eq!((5_001..=15_000).filter_map(|now| node.next(now)).count(), 200);
        assert_eq!((0..80).filter_map(|_| node.next(100_000)).count(), 50);
    }

    #[test]
    fn late_repeated_and_large_values_are_dropped() {
        let mut node = Broadcasts::new(0);
        let mut accept = |from, count, bytes| {
            node.accept(from, &Message { count, id: Blob::default(), value: vec![0; bytes].into() })
        };
        assert_eq!([5001, 5003, 5002, 5003].map(|it| accept(1, it, 1)), [true, true, false, false]);
        assert!(accept(2, 5002, MAX_BYTES), "each sender has its own numbers");
        assert!(!accept(2, 5003, MAX_BYTES + 1));
        assert!(accept(1, 17, 1), "the sender has restarted");
        assert!((10..1_000).all(|from| accept(from, 1, 1)));
        assert_eq!(node.newest.len(), SENDERS);
    }
}
