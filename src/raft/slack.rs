//! Timeouts for tabs, which follow the delays that a tab observes.
//!
//! A closed tab releases its lock, so a timeout only has to detect a tab that is much slower than
//! the others. Each node therefore measures how late its own timer fires. That time never counts as
//! a peer's silence. If such delays recur, the peers probably have them too, so the node also waits
//! for a multiple of their length: its *slack*. A responsive node has no slack, and replaces a
//! blocked leader after the normal timeout.

use super::types::Time;

/// A node that waits for a peer sets its timer to at most this many ms, to notice that it is blocked.
const PROBE_INTERVAL: Time = 100;
/// Shorter delays are ignored, in ms. Browsers have the same threshold for a long task.
pub(super) const LONG_TASK: Time = 50;
/// A request and its reply wait for up to four tasks: for two messages and two writes.
const TASKS_PER_EXCHANGE: Time = 4;
/// A delay is remembered until the end of the next period of this length, in ms.
const PERIOD: Time = 5_000;
/// The shortest time after which a leader steps down for lack of replies, in ms. Its followers may
/// be slow while it is not, and if most of them are, an election does not help.
pub(super) const TABS_QUORUM_TIMEOUT: Time = 5_000;

/// The delays of one period, in ms.
#[derive(Clone, Copy, Debug, Default)]
struct Period {
    longest: Time,
    /// The longest that has occurred twice. A single one may have been a dialog, or a sleep.
    recurring: Time,
}

/// The recent delays of a node's timer.
#[derive(Clone, Debug, Default)]
pub(super) struct Delays {
    current: Period,
    previous: Period,
    /// When the current period ends.
    period_end: Time,
    /// When the last delay ended.
    pub(super) last_end: Time,
}

impl Delays {
    /// Begins the next period, if that is due.
    pub(super) fn expire(&mut self, now: Time) {
        if now >= self.period_end {
            self.previous = std::mem::take(&mut self.current);
            self.period_end = now + PERIOD;
        }
    }

    /// Records that the node was called so many ms after its deadline.
    pub(super) fn record(&mut self, now: Time, delay: Time) {
        let Period { longest, recurring } = &mut self.current;
        let earlier = self.previous.longest.max(*longest);
        *recurring = delay.min(earlier).max(*recurring);
        *longest = delay.max(*longest);
        self.last_end = now;
    }

    pub(super) fn slack(&self) -> Time {
        TASKS_PER_EXCHANGE * self.current.recurring.max(self.previous.recurring)
    }

    pub(super) fn max_slack(&self) -> Time {
        TASKS_PER_EXCHANGE * self.current.longest.max(self.previous.longest)
    }

    /// When the node must be called next: to notice a delay while it waits for a peer, or to forget
    /// the earlier ones.
    pub(super) fn deadline(&self, now: Time, is_waiting: bool) -> Time {
        match is_waiting {
            true => now + PROBE_INTERVAL,
            false if self.max_slack() > 0 => self.period_end,
            false => Time::MAX,
        }
    }
}
