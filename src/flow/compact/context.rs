//! The characters around a caret.
//!
//! Each step of a text edit has the characters before and after it, by which the judge places it if
//! its history lacks the step's revision. While a session types at one place, they follow from its
//! previous step. Revisions and positions decide whether that is the case. The characters do not, so
//! after an edit of another user the context is sent again, even if it is the same.

use super::format::{Field, Step};

/// The text on both sides of the last step, as JSON. Both sides of a connection have the same.
#[derive(Debug, Default)]
pub(super) struct Context {
    left: Vec<u8>,
    right: Vec<u8>,
    inserted: Vec<u8>,
}

impl Context {
    /// What a value of `Before` or `After` may end with.
    pub(super) fn side(&self, field: Field) -> &[u8] {
        if field == Field::Before { &self.left } else { &self.right }
    }

    /// Takes note of each value, in the frame's order.
    pub(super) fn note(&mut self, field: Field, value: &[u8]) {
        let replaced = match field {
            Field::Remove => {
                return self.left.truncate(self.left.len().saturating_sub(value.len()));
            }
            Field::Insert => &mut self.inserted,
            Field::Before => &mut self.left,
            Field::After => &mut self.right,
            _ => return,
        };
        replaced.clear();
        replaced.extend_from_slice(value);
        if field == Field::Before {
            self.left.extend_from_slice(&self.inserted);
        }
    }
}

/// Where the last step has ended. Only the sender needs it.
#[derive(Debug, Default)]
pub(super) struct Caret {
    session: u64,
    path: Vec<u8>,
    version: u32,
    at: u32,
}

impl Caret {
    /// Moves behind a step. Returns whether the step types or deletes backwards at the caret, in the
    /// very text that the last step has left.
    pub(super) fn follow(&mut self, session: u64, path: &[u8], step: Step) -> bool {
        let Step { version, at, removed, inserted } = step;
        let is_same_text = self.session == session && self.path == path && self.version == version;
        let continues = is_same_text && self.at == at.wrapping_add(removed);
        let (version, at) = (version.wrapping_add(1), at.wrapping_add(inserted));
        *self = Self { session, path: path.to_vec(), version, at };
        continues
    }
}
