//! The bytes of a snapshot: the state and the sessions, the version of the application that saved
//! them, and a hash of the state. In a room, [`super::Store::first_bytes`] follows. Releases that do
//! not know it ignore those bytes.

use serde_bytes::Bytes;

use super::replica::Meta;
use super::sessions::Sessions;
use crate::encode::{append, encode};
use crate::raft::{Blob, Index};
use crate::wire::hash64;

/// What a snapshot contains.
pub(super) struct Contents {
    /// The version of the application that saved the state.
    pub(super) version: u32,
    sessions: Sessions,
    /// The state.
    pub(super) state: Blob,
    /// See [`super::Store::first_bytes`].
    pub(super) first_bytes: Option<u64>,
}

impl Contents {
    /// What is replicated besides the state. The snapshot ends at `last`.
    pub(super) fn meta(&self, max_sessions: usize, last: Index) -> Meta {
        Meta::loaded(self.sessions.clone().limited(max_sessions), self.version, last)
    }
}

/// The bytes of a snapshot of these sessions and this serialized state, saved by this version of
/// the application; and a hash of both.
pub(super) fn encode_checked(
    version: u32,
    sessions: &Sessions,
    state: &[u8],
    first_bytes: Option<u64>,
) -> (Blob, u64) {
    let hash = hash64(&[state]);
    let table = encode(sessions);
    let room = Vec::with_capacity(state.len() + table.len() + 64);
    let mut data = append(&(version, hash, sessions, Bytes::new(state)), room);
    data.extend(first_bytes.iter().flat_map(|bytes| bytes.to_le_bytes()));
    (data.into(), hash64(&[&hash.to_le_bytes(), &table]))
}

/// The bytes of a snapshot.
pub fn encode_snapshot(version: u32, sessions: &Sessions, state: &[u8]) -> Blob {
    encode_checked(version, sessions, state, None).0
}

/// The version of the application that has saved a snapshot that starts with these bytes.
pub fn snapshot_version(start: &[u8]) -> Option<u32> {
    Some(postcard::take_from_bytes(start).ok()?.0)
}

/// Whether a snapshot is of a newer release of Conflux, in a form that this one does not know. No
/// application has the version 0, so such a snapshot begins with it.
pub(super) fn is_newer_snapshot(bytes: &Blob) -> bool {
    bytes.as_slice().first() == Some(&0)
}

/// Reads what [`encode_snapshot`] wrote. `None` when the bytes are no snapshot or the hash is
/// wrong.
pub(super) fn decode_snapshot(bytes: &[u8]) -> Option<Contents> {
    let ((version, hash, sessions, state), rest) =
        postcard::take_from_bytes::<(u32, u64, Sessions, Blob)>(bytes).ok()?;
    let first_bytes = rest.first_chunk().copied().map(u64::from_le_bytes);
    let is_intact = hash64(&[state.as_slice()]) == hash;
    is_intact.then_some(Contents { version, sessions, state, first_bytes })
}
