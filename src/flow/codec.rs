//! Compresses blocks with DEFLATE.
//!
//! Blocks share no history, so the size of one frame reveals nothing about another. Tokens travel in
//! text messages, which never get here.

use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

use super::segment::Side;
use crate::raft::Blob;
use crate::wire::WireError;

/// The largest block, before and after compression, in bytes.
pub(super) const BLOCK: usize = 128 << 10;
/// A guest's block expands at most by this factor, so a small upload cannot fill the relay's memory.
const MAX_EXPANSION: usize = 32;
/// A page compresses on its main thread, so it uses the fastest level.
const GUEST_LEVEL: u8 = 1;
const RELAY_LEVEL: u8 = 3;

/// The compressed block, if that is smaller.
pub(super) fn compress(block: &[u8], sender: Side) -> Option<Blob> {
    let (level, min_length) = match sender {
        Side::Guest => (GUEST_LEVEL, block.len().div_ceil(MAX_EXPANSION)),
        Side::Relay => (RELAY_LEVEL, 0),
    };
    let mut compressed = compress_to_vec(block, level);
    // A decoder ignores what follows the end of the stream.
    compressed.resize(compressed.len().max(min_length), 0);
    (compressed.len() < block.len()).then(|| compressed.into())
}

pub(super) fn decompress(compressed: &[u8], receiver: Side) -> Result<Vec<u8>, WireError> {
    let limit = match receiver {
        Side::Guest => BLOCK,
        Side::Relay => BLOCK.min(compressed.len() * MAX_EXPANSION),
    };
    decompress_to_vec_with_limit(compressed, limit).map_err(|_| WireError::Malformed)
}
