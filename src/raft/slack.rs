//! Timeouts for tabs, which follow the delays that a tab observes.
//!
//! A closed tab releases its lock, so a timeout only has to detect a tab that is much slower than
//! the others. Each node therefore measures how late its own timer fires, and adds a multiple of the
//! longest recent delay to its timeouts: the *slack*. That covers the time in which the node itself
//! was blocked, and the delays of peers that are as slow. A responsive node has no slack, so it
//! replaces a blocked leader after the normal timeout.
//!
//! The slack also applies to waits that have already begun, and it expires after five to ten seconds.
//! So a page that was frozen for an hour gives its peers that long to reply, and not four hours.

use super::types::Time;

/// A node that waits for a peer sets its timer to at most this many ms, to notice that it is blocked.
const PROBE_INTERVAL: Time = 100;
/// Shorter delays are ignored, in ms. Browsers have the same threshold for a long task.
const LONG_TASK: Time = 50;
/// A request and its reply wait for up to four tasks: for two messages and two writes.
const TASKS_PER_EXCHANGE: Time = 4;
/// A delay is remembered until the end of the next period of this length, in ms.
const PERIOD: Time = 5_000;
/// The shortest time after which a leader steps down for lack of replies, in ms. Its followers may
/// be slow while it is not, and if most of them are, an election does not help.
pub(super) const TABS_QUORUM_TIMEOUT: Time = 5_000;

/// The longest recent delays of a node's timer, in ms.
#[derive(Clone, Debug, Default)]
pub(super) struct Delays {
    current: Time,
    previous: Time,
    /// When the current period ends.
    period_end: Time,
}

impl Delays {
    /// Records that the node was called so many ms after its deadline.
    pub(super) fn record(&mut self, now: Time, delay: Time) {
        if now >= self.period_end {
            *self = Self { current: 0, previous: self.current, period_end: now + PERIOD };
        }
        if delay >= LONG_TASK {
            self.current = self.current.max(delay);
        }
    }

    pub(super) fn slack(&self) -> Time {
        TASKS_PER_EXCHANGE * self.current.max(self.previous)
    }

    /// When to record next: to notice a delay while the node waits for a peer, or to let the slack
    /// expire.
    pub(super) fn deadline(&self, now: Time, is_waiting: bool) -> Time {
        match is_waiting {
            true => now + PROBE_INTERVAL,
            false if self.slack() > 0 => self.period_end,
            false => Time::MAX,
        }
    }
}
