//! The pieces and shapes that one direction of a connection has carried, by their numbers.

/// With more entries or bytes than this, both sides clear the table at the end of a message.
const MAX_ENTRIES: usize = 256;
const MAX_BYTES: usize = 16 << 10;

#[derive(Debug, Default)]
pub(super) struct Table {
    entries: Vec<Vec<u8>>,
    bytes: usize,
}

impl Table {
    pub(super) fn len(&self) -> usize {
        self.entries.len()
    }

    pub(super) fn get(&self, number: usize) -> Option<&[u8]> {
        self.entries.get(number).map(Vec::as_slice)
    }

    pub(super) fn find(&self, entry: &[u8]) -> Option<usize> {
        self.entries.iter().position(|it| it == entry)
    }

    /// Returns the entry's number.
    pub(super) fn add(&mut self, entry: &[u8]) -> usize {
        self.bytes += entry.len();
        self.entries.push(entry.to_vec());
        self.entries.len() - 1
    }

    pub(super) fn end_message(&mut self) {
        if self.entries.len() > MAX_ENTRIES || self.bytes > MAX_BYTES {
            *self = Self::default();
        }
    }
}
