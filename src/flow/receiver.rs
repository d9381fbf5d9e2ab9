//! Reassembles frames from segments.

use std::mem;

use super::codec::{self, BLOCK};
use super::segment::{BlockEnd, Lane, Side};
use crate::raft::Blob;
use crate::wire::{self, WireError};

/// A frame that has partly arrived.
#[derive(Debug, Default)]
struct Partial {
    bytes: Vec<u8>,
    /// Where the current block starts. The blocks before it are decompressed.
    block_start: usize,
}

#[derive(Debug)]
pub(super) struct Receiver {
    side: Side,
    max_frame: usize,
    /// By lane.
    partials: [Partial; 3],
}

impl Receiver {
    pub(super) fn new(side: Side, max_frame: usize) -> Self {
        Self { side, max_frame, partials: Default::default() }
    }

    pub(super) fn has_partial(&self, lane: Lane) -> bool {
        !self.partials[lane as usize].bytes.is_empty()
    }

    /// Adds a segment, and returns the frames that it completes.
    pub(super) fn add(
        &mut self,
        lane: Lane,
        segment: &[u8],
        end: Option<BlockEnd>,
    ) -> Result<Vec<Blob>, WireError> {
        let partial = &mut self.partials[lane as usize];
        let Partial { bytes, block_start } = partial;
        if bytes.len() - *block_start + segment.len() > BLOCK {
            return Err(WireError::Malformed);
        }
        bytes.extend_from_slice(segment);
        let Some(end) = end else { return Ok(Vec::new()) };
        if end.is_compressed {
            let block = codec::decompress(&bytes[*block_start..], self.side)?;
            bytes.truncate(*block_start);
            bytes.extend_from_slice(&block);
        }
        *block_start = bytes.len();
        if bytes.len() > self.max_frame {
            return Err(WireError::TooLarge);
        }
        if !end.ends_frame {
            return Ok(Vec::new());
        }
        let frame = mem::take(partial).bytes;
        let is_batch = lane == Lane::Presence && self.side.is_guest();
        if is_batch { wire::decode(&frame) } else { Ok(vec![frame.into()]) }
    }
}
