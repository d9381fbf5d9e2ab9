//! What follows an action in its entry. Entries that older releases have stored lack it.

use crate::raft::Blob;

/// One byte for `is_exact`, and then the `author`. Nothing at all if it has neither.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Trailer<'a> {
    /// The action leads to an exact state ([`super::Machine::check`]).
    ///
    /// Normalizing a state walks whatever the reducer has copied, which takes about a third as long
    /// as the reducer. The leader must do it, to refuse a wrong state. If that changed nothing, it
    /// would change nothing on the other nodes either.
    pub is_exact: bool,
    /// The id in the performer's [profile](crate::profile), as JSON; empty without one. It is not in
    /// the session, because sessions are a part of the snapshot's format.
    pub author: &'a [u8],
}

impl<'a> Trailer<'a> {
    /// `rest` is what follows the command in its entry.
    pub fn read(rest: &'a [u8]) -> Self {
        let Some((&mark, author)) = rest.split_first() else { return Self::default() };
        Self { is_exact: mark == 1, author }
    }

    /// How many bytes a trailer with this author adds to an entry at most.
    pub(super) fn max_size(author: &[u8]) -> usize {
        1 + author.len()
    }

    pub(super) fn append_to(self, command: Blob) -> Blob {
        if self == Self::default() {
            return command;
        }
        [command.as_slice(), &[self.is_exact.into()], self.author].concat().into()
    }
}
