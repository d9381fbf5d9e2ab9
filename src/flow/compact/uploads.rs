//! The requests of a guest that may come back as its actions.
//!
//! The guest says which frames both sides keep, and the relay says when they forget them. So the
//! guest has every upload that the relay can refer to, whatever is in flight.

use std::ops::Range;

use super::format::{Part, PerformId, Role};

/// The largest frame that is kept, in bytes. None is added once the uploads have this size together.
const MAX_BYTES: usize = 512 << 10;
/// Nor is one added once there are this many.
const MAX_COUNT: usize = 256;
/// How a judge of 0.6.0 starts some changes, such as a bulk change.
const MARK: &[u8] = br#"{"@@conflux":2,"#;

/// Oldest first, each with its arguments from their first property on.
#[derive(Debug, Default)]
pub(crate) struct Uploads {
    list: Vec<(PerformId, Vec<u8>)>,
    bytes: usize,
}

impl Uploads {
    pub(super) fn len(&self) -> usize {
        self.list.len()
    }

    pub(super) fn is_full(&self) -> bool {
        self.bytes >= MAX_BYTES || self.list.len() >= MAX_COUNT
    }

    /// Keeps the requests of a frame whose argument looks like an action. Returns whether it has kept
    /// any. The relay has no more uploads than the guest, so it keeps whatever the guest has kept.
    pub(super) fn keep(&mut self, frame: &[u8], parts: &[Part]) -> bool {
        if self.is_full() || frame.len() > MAX_BYTES {
            return false;
        }
        let count = self.list.len();
        for Part { range, role } in parts {
            if let Role::Request(id) = role
                && let [b'[', b'{', action @ ..] = &frame[range.clone()]
                && action.starts_with(br#""type":"#)
            {
                self.bytes += action.len();
                self.list.push((*id, action.to_vec()));
            }
        }
        self.list.len() > count
    }

    /// The index of a perform's upload, and which bytes of its action the upload has. That is all or
    /// nothing, apart from both ends: the judge may mark a change, and drops its last properties.
    pub(super) fn find(&self, id: PerformId, action: &[u8]) -> Option<(usize, Range<usize>)> {
        let index = self.list.iter().position(|(other, _)| *other == id)?;
        let start = if action.starts_with(MARK) { MARK.len() } else { 1 };
        let mut properties = action.get(start..).unwrap_or_default();
        while let [rest @ .., b'}' | b']'] = properties {
            properties = rest;
        }
        let is_same = !properties.is_empty() && self.list[index].1.starts_with(properties);
        Some((index, if is_same { start..start + properties.len() } else { 0..0 }))
    }

    /// Whether a frame returns any upload unchanged.
    pub(super) fn has_any(&self, frame: &[u8], parts: &[Part]) -> bool {
        parts.iter().any(|Part { range, role }| match *role {
            Role::Action(id) => {
                self.find(id, &frame[range.clone()]).is_some_and(|(_, it)| !it.is_empty())
            }
            _ => false,
        })
    }

    /// Returns an upload, and forgets it and all earlier ones.
    pub(super) fn take(&mut self, index: usize) -> Option<Vec<u8>> {
        self.list.get(index)?;
        let mut upload = Vec::new();
        for _ in 0..=index {
            upload = self.list.remove(0).1;
            self.bytes -= upload.len();
        }
        Some(upload)
    }
}
