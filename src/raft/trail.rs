//! Short hashes of the last entries that a snapshot replaces.
//!
//! A member finds a lost entry by comparing its log with the leader's ([`super::completeness`]), but
//! a cluster at rest has no log left. So the hashes follow the snapshot's data, oldest first, and
//! then their number and a mark. Every release ignores bytes behind a state.

use super::entry::{Entry, Payload};
use super::log::Log;
use super::types::{Blob, Index};
use crate::wire::hash64;

type Hash = [u8; 4];

/// No state ends like this, because it is not UTF-8.
const MARK: &[u8] = b"\xffend";
/// How many entries a trail covers at most.
const MAX_LENGTH: usize = 1024;
/// Only so many bytes of a command are hashed. They include its session and its number there.
const PREFIX: usize = 256;

pub(super) fn hash(entry: &Entry) -> Hash {
    let command = match &entry.payload {
        Payload::Command(data) => &data.as_slice()[..data.len().min(PREFIX)],
        Payload::Noop | Payload::Members(_) => &[],
    };
    (hash64(&[&entry.at.term.to_le_bytes(), command]) as u32).to_le_bytes()
}

/// The hashes at the end of a snapshot, or as many as its last chunk has.
pub(super) fn read(bytes: &[u8]) -> &[Hash] {
    let Some((before, count)) = bytes.strip_suffix(MARK).and_then(<[u8]>::split_last_chunk) else {
        return &[];
    };
    let (_, hashes) = before.as_rchunks();
    &hashes[hashes.len().saturating_sub(u16::from_le_bytes(*count).into())..]
}

/// The hash of an entry that is in the log or in its snapshot's trail.
pub(super) fn hash_at(log: &Log, index: Index) -> Option<Hash> {
    log.get(index).map(hash).or_else(|| {
        let back = usize::try_from(log.base().index.checked_sub(index)?).ok()?;
        read(log.snapshot()?.data.as_slice()).iter().nth_back(back).copied()
    })
}

/// The data of a snapshot that ends at `last`, with its trail.
pub(super) fn append(log: &Log, last: Index, data: &Blob) -> Blob {
    let newest_first = (1..=last).rev().map_while(|index| hash_at(log, index));
    let mut hashes: Vec<_> = newest_first.take(MAX_LENGTH).collect();
    hashes.reverse();
    let count = (hashes.len() as u16).to_le_bytes();
    [data.as_slice(), hashes.as_flattened(), &count, MARK].concat().into()
}
