//! An item that is larger than a message, on its way in chunks. This file knows nothing of the node
//! around it.

use std::ops::Range;

use super::message::Chunked;
use super::types::{Blob, Time};
use super::window::Sample;

/// An item that is arriving in chunks.
#[derive(Clone, Debug, Hash)]
pub(super) struct IncomingChunks {
    pub(super) of: Chunked,
    /// The item's length in bytes.
    pub(super) total: u64,
    /// The bytes that have arrived, from the start of the item and without a gap.
    pub(super) data: Vec<u8>,
}

/// A chunked item on its way to a peer.
///
/// Whatever the leader sends, also to others, waits behind the chunks if the line is slow. So few bytes are
/// on their way at first, and more as long as that does not delay the replies.
#[derive(Clone, Debug)]
pub(super) struct OutgoingChunks {
    pub(super) of: Chunked,
    pub(super) data: Blob,
    /// The largest chunk, in bytes.
    max: usize,
    /// How many bytes the peer has.
    pub(super) offset: usize,
    /// How many bytes it was sent.
    pub(super) next: usize,
    /// When the last chunk was sent or answered, while one has no reply.
    pub(super) sent: Option<Time>,
    /// A round of confirmations that began after the last chunk was sent, if a reply is overdue.
    pub(super) probe: Option<u64>,
    /// So many bytes may be on their way.
    pub(super) window: usize,
    /// The chunk whose reply is timed, and the byte at which it ends.
    pub(super) timed: Option<(usize, Sample)>,
    /// How long the last reply that was timed took, in ms.
    pub(super) took: Time,
    /// How long the fastest one took.
    pub(super) fastest: Time,
}

/// The smallest chunk, except for the last one, if the largest has `max` bytes.
fn least(max: usize) -> usize {
    (max / 8).max(1)
}

impl OutgoingChunks {
    /// An item of which nothing was sent. A chunk has at most `max` bytes. Until a reply is timed, one that
    /// takes longer than `patience` ms is overdue.
    pub(super) fn new(of: Chunked, data: Blob, max: usize, patience: Time) -> Self {
        let (window, took, fastest) = (least(max), patience / 2, Time::MAX);
        let (sent, probe, timed) = (None, None, None);
        Self { of, data, max, offset: 0, next: 0, sent, probe, window, timed, took, fastest }
    }

    /// The next chunk, if it can be sent now.
    pub(super) fn next(&self) -> Option<Range<usize>> {
        let size = (self.window / 4).clamp(least(self.max), self.max);
        let end = (self.next + size).min(self.data.len());
        (self.next < end && end <= self.offset + self.window).then_some(self.next..end)
    }

    /// All up to `end` was sent.
    pub(super) fn sent(&mut self, end: usize, now: Time) {
        let sample = Sample { bytes: end - self.next, queued: end - self.offset, sent: now };
        (self.next, self.sent) = (end, Some(now));
        // Of several chunks at once, the last one shows how long they take.
        if self.timed.is_none_or(|(_, timed)| timed.sent == now) {
            self.timed = Some((end, sample));
        }
    }

    /// The peer has `offset` bytes, which is another number than before.
    pub(super) fn replied(&mut self, offset: usize, now: Time, heartbeat_interval: Time) {
        if offset < self.offset {
            // It has started anew.
            (self.next, self.timed) = (offset, None);
        } else if let Some((_, timed)) = self.timed.take_if(|(end, _)| *end <= offset) {
            self.took = now.saturating_sub(timed.sent);
            self.fastest = self.fastest.min(self.took);
            let delay = self.took - self.fastest;
            let window = match delay {
                _ if delay > heartbeat_interval => self.window / 2,
                _ if delay > heartbeat_interval / 2 => self.window,
                _ => self.window * 2,
            };
            self.window = window.clamp(least(self.max), self.max * 8);
        }
        (self.offset, self.next) = (offset, self.next.max(offset));
        self.probe = None;
        self.sent = (self.next > offset).then_some(now);
    }

    /// The peer replied to a heartbeat. It was sent the rounds up to `round_sent`, and has answered those
    /// up to `round_heard`.
    ///
    /// An overdue chunk may only be slow, and this heartbeat may have been ahead of it. A new round
    /// is behind it for certain, so the answer to that shows that the chunk is lost.
    pub(super) fn heartbeat_answered(
        &mut self,
        now: Time,
        heartbeat_interval: Time,
        (round_sent, round_heard): (u64, u64),
    ) {
        let patience = heartbeat_interval.max(2 * self.took);
        if self.probe.take_if(|round| *round <= round_heard).is_some() {
            (self.next, self.sent, self.timed) = (self.offset, None, None);
        } else if self.sent.is_some_and(|sent| now >= sent + patience) {
            self.probe.get_or_insert(round_sent + 1);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::types::Position;

    const BEAT: Time = 50;

    fn snapshot(bytes: usize) -> OutgoingChunks {
        let of = Chunked::Snapshot { last: Position::new(8, 1) };
        OutgoingChunks::new(of, vec![0; bytes].into(), 800, 300)
    }

    /// Sends all that may be on its way. Returns where the chunks end.
    fn send(out: &mut OutgoingChunks, now: Time) -> Vec<usize> {
        let next = || out.next().inspect(|chunk| out.sent(chunk.end, now));
        std::iter::from_fn(next).map(|chunk| chunk.end).collect()
    }

    #[test]
    fn more_is_on_its_way_while_replies_come_quickly_and_less_when_they_are_late() {
        let mut out = snapshot(2000);
        assert_eq!(send(&mut out, 0), [100]);
        out.replied(100, 20, BEAT);
        assert_eq!(send(&mut out, 20), [200, 300]);
        out.replied(200, 65, BEAT);
        assert_eq!(send(&mut out, 65), [400], "the last of both tells");
        out.replied(300, 65, BEAT);
        assert_eq!(send(&mut out, 65), [500, 600, 700], "25 ms later than the fastest");
        out.replied(700, 111, BEAT);
        assert_eq!(send(&mut out, 111), [800, 900, 1000, 1100], "26 ms later");
        out.replied(1100, 182, BEAT);
        assert_eq!(send(&mut out, 182), [1200, 1300], "51 ms later");
    }

    #[test]
    fn chunks_have_a_least_and_a_largest_size() {
        let mut out = snapshot(200_000);
        for now in 0..20 {
            let end = send(&mut out, now).pop().expect("there is more");
            out.replied(end, now, BEAT);
        }
        let ends = send(&mut out, 20);
        assert_eq!((ends.len(), ends[1] - ends[0]), (8, 800));
        for now in 1..20 {
            let end = out.next;
            out.replied(end, 1000 * now, BEAT);
            send(&mut out, 1000 * now);
        }
        assert_eq!(out.next - out.offset, 100);
    }

    #[test]
    fn a_slow_line_is_no_lost_chunk() {
        let mut out = snapshot(1000);
        send(&mut out, 0);
        out.heartbeat_answered(299, BEAT, (0, 0));
        assert_eq!(out.probe, None);
        out.heartbeat_answered(300, BEAT, (0, 0));
        out.heartbeat_answered(300, BEAT, (1, 0));
        assert_eq!((out.next, out.probe), (100, Some(1)));
        out.heartbeat_answered(300, BEAT, (1, 1));
        assert_eq!(out.next, 0, "it is sent again");
        send(&mut out, 300);
        out.replied(100, 500, BEAT);
        send(&mut out, 500);
        out.heartbeat_answered(899, BEAT, (1, 1));
        assert_eq!(out.probe, None, "the last one took 200 ms");
        out.heartbeat_answered(900, BEAT, (1, 1));
        assert_eq!(out.probe, Some(2));
        out.replied(300, 5000, BEAT);
        send(&mut out, 5000);
        out.heartbeat_answered(5000, BEAT, (2, 2));
        assert_eq!(out.next, 400, "what was ahead of the probe has arrived");
    }
}
