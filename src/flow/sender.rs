//! Chooses the lane that sends next, and cuts its frame into segments.

use super::frame::Frame;
use super::segment::{BlockEnd, Lane, READS_COMPACT, Segment, Side};
use super::window::Window;
use crate::encode::encode;
use crate::raft::{Blob, Time};

/// An ordered frame below this size is sent as it is, in bytes.
pub(super) const SMALL_FRAME: usize = 4 << 10;
/// The largest segment, in bytes. It takes two seconds at 64 kbit/s, which is within all timeouts.
const MAX_SEGMENT: usize = 16 << 10;
/// The same on a local network, where each message costs more than its bytes. Proxies pass 64 KB.
const MAX_LOCAL_SEGMENT: usize = 60 << 10;
/// After a batch of presence the relay pauses 1 ms for each so many bytes. A few cursors are hardly
/// delayed, and a crowd shares its messages.
const BATCH_BYTES_PER_MS: usize = 40;
/// The longest such pause, in ms.
const MAX_BATCH_PAUSE: Time = 32;

/// A frame that is partly sent.
#[derive(Debug)]
struct Transfer {
    frame: Frame,
    /// The index of the current block.
    block: usize,
    /// That block, if it is sent compressed.
    compressed: Option<Blob>,
    /// How many bytes of it were sent.
    offset: usize,
}

impl Transfer {
    fn new(frame: Frame) -> Self {
        Self { frame, block: 0, compressed: None, offset: 0 }
    }
}

#[derive(Debug)]
pub(super) struct Sender {
    pub(super) side: Side,
    pub(super) window: Window,
    /// It tells the other side that this one reads the compact form.
    pub(super) offers_compact: bool,
    /// By lane.
    transfers: [Option<Transfer>; 3],
    /// Presence and bulk take turns, so that neither starves.
    turns: [Lane; 2],
    /// No batch of presence starts before this time.
    pub(super) next_batch: Option<Time>,
}

impl Sender {
    pub(super) fn new(side: Side) -> Self {
        let (window, transfers) = Default::default();
        let turns = [Lane::Presence, Lane::Bulk];
        Self { side, window, offers_compact: true, transfers, turns, next_batch: None }
    }

    pub(super) fn poll(
        &mut self,
        now: Time,
        pop: &mut dyn FnMut(Lane) -> Option<Frame>,
    ) -> Option<Blob> {
        self.next_batch.take_if(|at| *at <= now);
        if self.window.requests == 0 {
            // An empty segment measures the idle round trip.
            let probe = self.segment(now, Lane::Ordered, &[], None);
            let offer = if self.offers_compact { READS_COMPACT } else { &[] };
            return Some([probe.as_slice(), offer].concat().into());
        }
        let max = if self.window.is_fast() { MAX_LOCAL_SEGMENT } else { MAX_SEGMENT };
        if let Some(transfer) = self.take_transfer(now, Lane::Ordered, pop) {
            let bytes = transfer.frame.bytes();
            if bytes.len() < SMALL_FRAME {
                return Some(bytes.clone());
            }
            return Some(self.cut(now, Lane::Ordered, transfer, max));
        }
        let size = self.window.allowance(now)?.min(max);
        for lane in self.turns {
            self.turns.swap(0, 1);
            if let Some(transfer) = self.take_transfer(now, lane, pop) {
                return Some(self.cut(now, lane, transfer, size));
            }
        }
        None
    }

    /// The lane's unfinished transfer, or else a new one.
    fn take_transfer(
        &mut self,
        now: Time,
        lane: Lane,
        pop: &mut dyn FnMut(Lane) -> Option<Frame>,
    ) -> Option<Transfer> {
        let unfinished = self.transfers[lane as usize].take();
        let is_batch = lane == Lane::Presence && !self.side.is_guest();
        if unfinished.is_some() || is_batch && self.next_batch.is_some() {
            return unfinished;
        }
        let frame = pop(lane)?;
        if is_batch {
            let pause = (frame.bytes().len() / BATCH_BYTES_PER_MS) as Time;
            self.next_batch = Some(now + pause.min(MAX_BATCH_PAUSE));
        }
        Some(Transfer::new(frame))
    }

    /// The next segment of a transfer, with at most `size` bytes. The rest stays in its lane.
    fn cut(&mut self, now: Time, lane: Lane, mut transfer: Transfer, size: usize) -> Blob {
        let Transfer { frame, block, compressed, offset } = &mut transfer;
        // Each receiver has its own batches of presence, so compressing them would cost too much.
        if *offset == 0 && lane != Lane::Presence && !self.window.is_fast() {
            *compressed = frame.compressed_block(*block, self.side);
        }
        let rest = &compressed.as_ref().map_or(frame.block(*block), Blob::as_slice)[*offset..];
        let end = (rest.len() <= size).then_some(BlockEnd {
            is_compressed: compressed.is_some(),
            ends_frame: *block + 1 == frame.block_count(),
        });
        let segment = self.segment(now, lane, &rest[..size.min(rest.len())], end);
        self.transfers[lane as usize] = match end {
            None => Some(Transfer { offset: transfer.offset + size, ..transfer }),
            Some(BlockEnd { ends_frame: true, .. }) => None,
            Some(_) => {
                Some(Transfer { block: transfer.block + 1, ..Transfer::new(transfer.frame) })
            }
        };
        segment
    }

    fn segment(&mut self, now: Time, lane: Lane, bytes: &[u8], end: Option<BlockEnd>) -> Blob {
        let number = self.window.send(now, lane, bytes.len());
        encode(&Segment::Data { number, lane, end, bytes }).into()
    }
}
