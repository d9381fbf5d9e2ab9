//! The frames that wait for one connection.

use std::collections::VecDeque;

use super::frame::{Frame, Kind, Update};
use super::segment::{Lane, Side};
use crate::encode::append;
use crate::raft::NodeId;

/// Roughly how much memory a waiting frame takes besides its content, in bytes.
const OVERHEAD: usize = 128;

/// The frames that wait for one connection.
#[derive(Debug)]
pub struct Queue {
    side: Side,
    ordered: VecDeque<Frame>,
    bulk: VecDeque<Frame>,
    /// Sorted by guest, and then by age.
    presence: Vec<(NodeId, Update, Frame)>,
    bytes: usize,
}

fn size(frame: &Frame) -> usize {
    frame.bytes().len() + OVERHEAD
}

impl Queue {
    /// An empty queue on this side of the connection.
    pub fn new(side: Side) -> Self {
        let (ordered, bulk) = Default::default();
        Self { side, ordered, bulk, presence: Vec::new(), bytes: 0 }
    }

    /// Roughly how much memory the waiting frames take.
    pub fn bytes(&self) -> usize {
        self.bytes
    }

    /// Adds a frame to its lane. Returns whether the lane was empty: only then is a poll needed.
    pub fn push(&mut self, frame: Frame) -> bool {
        self.push_as(frame.kind(), frame)
    }

    /// Like [`Queue::push`], for a receiver without flow control, which has only the ordered lane.
    pub fn push_ordered(&mut self, frame: Frame) -> bool {
        self.push_as(Kind::Ordered, frame)
    }

    fn push_as(&mut self, kind: Kind, frame: Frame) -> bool {
        self.bytes += size(&frame);
        let lane = match kind {
            Kind::Ordered => &mut self.ordered,
            Kind::Bulk => &mut self.bulk,
            Kind::Presence(guest, update) => return self.push_presence(guest, update, frame),
        };
        lane.push_back(frame);
        lane.len() == 1
    }

    fn push_presence(&mut self, guest: NodeId, update: Update, frame: Frame) -> bool {
        let was_empty = self.presence.is_empty();
        let mut end = self.presence.partition_point(|(other, ..)| *other <= guest);
        while let Some((other, pending, replaced)) = self.presence[..end].last()
            && *other == guest
            && *pending <= update
        {
            self.bytes -= size(replaced);
            end -= 1;
            self.presence.remove(end);
        }
        self.presence.insert(end, (guest, update, frame));
        was_empty
    }

    /// Removes the next frame of a lane. The relay gets all presence at once, as a batch.
    #[must_use]
    pub fn pop(&mut self, lane: Lane) -> Option<Frame> {
        let frame = match lane {
            Lane::Ordered => self.ordered.pop_front()?,
            // Another thread may have added an ordered frame since the sender looked.
            _ if !self.ordered.is_empty() => return None,
            Lane::Bulk => self.bulk.pop_front()?,
            Lane::Presence if self.presence.is_empty() => return None,
            Lane::Presence if !self.side.is_guest() => return Some(self.pop_batch()),
            Lane::Presence => self.presence.remove(0).2,
        };
        self.bytes -= size(&frame);
        Some(frame)
    }

    fn pop_batch(&mut self) -> Frame {
        let mut batch = Vec::with_capacity(self.presence.iter().map(|(.., it)| size(it)).sum());
        for (_, _, frame) in self.presence.drain(..) {
            self.bytes -= size(&frame);
            batch = append(frame.bytes(), batch);
        }
        Frame::opaque(batch.into())
    }
}
