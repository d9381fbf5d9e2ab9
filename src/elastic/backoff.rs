//! Exponential backoff for storage that fails.

use crate::raft::Time;

/// The pause after the first failure of a series, in ms.
pub(super) const FIRST_PAUSE: Time = 500;
/// The longest pause, in ms. A series ends when storage has worked for this long.
const LONGEST_PAUSE: Time = 60_000;

/// A series of failures.
#[derive(Clone, Debug, Default)]
pub(super) struct Backoff {
    /// The last pause, in ms; 0 before the first failure.
    pause: Time,
    /// When the last pause ends, in ms.
    retry_at: Time,
}

impl Backoff {
    /// Records a failure, and returns how long to pause, in ms.
    pub(super) fn fail(&mut self, now: Time) -> Time {
        if now > self.retry_at + LONGEST_PAUSE {
            self.pause = 0;
        }
        self.pause = (self.pause * 2).clamp(FIRST_PAUSE, LONGEST_PAUSE);
        self.retry_at = now + self.pause;
        self.pause
    }
}
