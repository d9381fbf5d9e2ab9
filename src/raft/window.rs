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
    pub(super) sample: Sample,
}

/// A message whose reply will show how fast the connection is.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sample {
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
    /// How many bytes the connection has shown that it carries in half a heartbeat interval.
    burst: usize,
    /// How long the fastest reply took, in ms, and the size of its message.
    fastest: Option<(Time, usize)>,
}

impl Window {
    /// The size in bytes.
    pub(super) fn size(&self, config: &Config) -> usize {
        self.measured.max(config.min_window)
    }

    /// Whether an entry of `size` bytes may follow those that are in flight. The last one may exceed
    /// what was measured: a window that is never full could not grow.
    pub(super) fn admits(&self, in_flight: usize, size: usize, config: &Config) -> bool {
        in_flight == 0 || in_flight < self.measured || in_flight + size <= config.min_window
    }

    /// The largest entry that is sent whole. No peer hears anything while it is on the leader's uplink.
    pub(super) fn largest_entry(&self, config: &Config) -> usize {
        self.burst.max(config.min_window).min(config.max_message_bytes)
    }

    /// The peer has acknowledged a message. It may wait in queues for one heartbeat interval.
    pub(super) fn acknowledged(&mut self, sample: Sample, now: Time, heartbeat_interval: Time) {
        let (Sample { bytes, queued, .. }, took) = (sample, now - sample.sent);
        let (idle, idle_bytes) = self.fastest.unwrap_or((0, 0));
        self.fastest = Some(self.fastest.map_or((took, bytes), |it| it.min((took, bytes))));
        let allowed = idle.min(took) + heartbeat_interval;
        let measured = scale(queued, allowed, took);
        // Its additional bytes have taken at most its additional time.
        let burst = scale(
            bytes.saturating_sub(idle_bytes),
            heartbeat_interval / 2,
            took.saturating_sub(idle),
        );
        // A timely reply to a few bytes does not show that more would be late.
        (self.measured, self.burst) = match took > allowed {
            true => (measured, burst),
            false => (measured.max(self.measured), burst.max(self.burst)),
        };
    }
}

/// How many bytes take `time`, if `bytes` took `took`.
fn scale(bytes: usize, time: Time, took: Time) -> usize {
    ((bytes as u64).saturating_mul(time) / took.max(1)).min(MAX_BYTES) as usize
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The window after each reply, which has a size and a time.
    fn after<const N: usize>(replies: [(usize, Time); N]) -> [Window; N] {
        let mut window = Window::default();
        replies.map(|(bytes, took)| {
            window.acknowledged(Sample { bytes, queued: bytes, sent: 0 }, took, 50);
            window
        })
    }

    #[test]
    fn timely_replies_grow_the_window_and_late_ones_shrink_it() {
        let windows = after([(1000, 10), (100, 10), (6000, 120), (1 << 20, 0)]);
        assert_eq!(windows.map(|it| it.measured), [5000, 5000, 3000, 2 << 20]);
    }

    #[test]
    fn the_largest_entry_depends_on_the_bandwidth_and_not_on_the_round_trip() {
        for idle in [10, 200] {
            let [.., window] = after([(100, idle), (10_100, idle + 5)]);
            assert_eq!(window.burst, 50_000);
        }
        let [.., window] = after([(10_000, 200), (10_000, 200)]);
        assert!(window.burst < 10_000, "equal messages do not tell one from the other");
    }
}
