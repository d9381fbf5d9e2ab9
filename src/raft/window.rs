//! How many bytes of entries may be in flight to a peer.
//!
//! Heartbeats to all peers wait behind those bytes, in buffers that the leader cannot see. So the
//! window holds only what the peer acknowledges without much more than its usual delay.

use super::config::Config;
use super::types::{Index, Time};

/// The window grows up to this many bytes.
const MAX_BYTES: u64 = 2 << 20;

/// A message with entries that has no reply yet.
#[derive(Clone, Copy, Debug)]
pub(super) struct Inflight {
    /// The index of its last entry.
    pub(super) end: Index,
    pub(super) bytes: usize,
    /// The bytes that were in flight when it was sent, including its own.
    pub(super) queued: usize,
    pub(super) sent: Time,
}

/// See the [module](self).
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Window {
    /// How many bytes the peer has shown that it takes in time.
    measured: usize,
    /// How long the fastest reply took, in ms.
    fastest: Option<Time>,
}

impl Window {
    /// The size in bytes.
    pub(super) fn size(&self, config: &Config) -> usize {
        self.measured.max(config.min_window)
    }

    /// The largest entry that is sent whole. The peer hears nothing until all of it has arrived.
    pub(super) fn largest_entry(&self, config: &Config) -> usize {
        (self.measured / 4).max(config.min_window).min(config.max_message_bytes)
    }

    /// The peer has acknowledged `bytes` after `took` ms. They may wait in queues for `max_delay` ms.
    pub(super) fn acknowledged(&mut self, bytes: usize, took: Time, max_delay: Time) {
        let allowed = self.fastest.unwrap_or(0).min(took) + max_delay;
        self.fastest = Some(self.fastest.map_or(took, |fastest| fastest.min(took)));
        let fits = ((bytes as u64).saturating_mul(allowed) / took.max(1)).min(MAX_BYTES) as usize;
        // A timely reply to a few bytes does not show that more would be late.
        self.measured = if took > allowed { fits } else { self.measured.max(fits) };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timely_replies_grow_the_window_and_late_ones_shrink_it() {
        let mut window = Window::default();
        let replies = [(1000, 10), (100, 10), (6000, 120), (1 << 20, 0)];
        let sizes = replies.map(|(queued, took)| {
            window.acknowledged(queued, took, 50);
            window.measured
        });
        assert_eq!(sizes, [5000, 5000, 3000, 2 << 20]);
    }
}
