//! The sections of a compact message, and the parts of a frame.

use std::ops::Range;

// The first bytes of a message's sections. No frame or segment starts with one of them.
pub(super) const DEFINITION: u8 = 2;
pub(super) const FRAME: u8 = 3;
/// A frame whose requests both sides add to their [`Uploads`].
pub(super) const KEPT_FRAME: u8 = 4;

/// After so many parts, or so many new pieces, the rest of a frame is one value. So a message is never
/// much larger than its frame, and a bulk change does not fill the table.
pub(super) const MAX_PARTS: usize = 512;
pub(super) const MAX_DEFINITIONS: usize = 32;

/// Whether a message, or a reassembled frame, is in the compact form.
pub(crate) fn is_compact(message: &[u8]) -> bool {
    matches!(message, [DEFINITION..=KEPT_FRAME, ..])
}

/// How a value is encoded. The numbers are part of the format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    /// Another piece follows.
    Nothing,
    /// A length, and so many bytes.
    Bytes,
    /// One of postcard's integers, as it is.
    Varint,
    /// Digits as one number, with a 1 before them that preserves leading zeros.
    Decimal,
    Base36,
    /// Like `Bytes`, for the strings of a text's step.
    Remove,
    Insert,
    /// Like `Bytes`, and then how many bytes of the remembered context follow.
    Before,
    After,
    /// The index of an upload, and how many of its bytes to copy.
    Echo,
}

impl Field {
    pub(super) const ALL: [Self; 10] = {
        use Field::*;
        [Nothing, Bytes, Varint, Decimal, Base36, Remove, Insert, Before, After, Echo]
    };

    pub(super) fn radix(self) -> u32 {
        if self == Self::Decimal { 10 } else { 36 }
    }
}

/// A range of a frame. What lies between values is structure.
#[derive(Debug)]
pub(super) struct Part {
    pub(super) range: Range<usize>,
    pub(super) role: Role,
}

#[derive(Debug)]
pub(super) enum Role {
    Value(Field),
    /// The arguments of a perform. Their values follow, as do those of an action.
    Request(PerformId),
    Action(PerformId),
    /// The path of an edit. It starts a piece, so that a new path does not repeat other structure.
    Path,
    /// A text's step has this place, and its context follows. The range is empty.
    Step(Step),
}

/// A session, and the number of a perform in it.
pub(super) type PerformId = (u64, u64);

/// Where a step changes its text. Positions and lengths are in UTF-16 code units.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Step {
    /// How many edits of the text its author had seen.
    pub(super) version: u32,
    pub(super) at: u32,
    pub(super) removed: u32,
    pub(super) inserted: u32,
}
