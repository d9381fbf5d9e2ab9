//! Marks an entry whose action leads to an exact state ([`super::Machine::check`]).
//!
//! Normalizing a state walks whatever the reducer has copied, which takes about a third as long as
//! the reducer. The leader must do it, to refuse a wrong state. If that changed nothing, it would
//! change nothing on the other nodes either.
//!
//! The mark is a byte behind the command. Older releases ignore it, and their entries lack it.

use crate::raft::Blob;

const MARK: [u8; 1] = [1];

/// How many bytes the mark adds to an entry.
pub(super) const SIZE: usize = MARK.len();

pub(super) fn mark(command: &Blob) -> Blob {
    [command.as_slice(), &MARK].concat().into()
}

/// `rest` is what follows the command in its entry.
pub(super) fn is_marked(rest: &[u8]) -> bool {
    rest.starts_with(&MARK)
}
