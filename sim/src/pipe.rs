//! One direction of a network link with a bandwidth and a buffer.

use crate::clock::Micros;

/// Bytes leave in order, at a fixed rate. The sender cannot see the backlog, just as it cannot see
/// the buffers of a kernel or a proxy.
#[derive(Clone, Copy, Debug)]
pub struct Pipe {
    bytes_per_second: u64,
    /// When the last byte in the buffer will have left.
    busy_until: Micros,
    /// How many bytes were sent.
    pub bytes: u64,
}

impl Pipe {
    /// An empty pipe with this bandwidth.
    pub fn new(bytes_per_second: u64) -> Self {
        Self { bytes_per_second, busy_until: 0, bytes: 0 }
    }

    /// How long the pipe takes for this many bytes.
    pub fn time_for(&self, bytes: usize) -> Micros {
        bytes as u64 * 1_000_000 / self.bytes_per_second
    }

    /// Adds a message to the buffer. Returns when its last byte leaves.
    pub fn send(&mut self, now: Micros, bytes: usize) -> Micros {
        self.bytes += bytes as u64;
        self.busy_until = self.busy_until.max(now) + self.time_for(bytes);
        self.busy_until
    }

    /// How many bytes are in the buffer.
    pub fn backlog(&self, now: Micros) -> u64 {
        self.busy_until.saturating_sub(now) * self.bytes_per_second / 1_000_000
    }
}
