//! Decides how far the system clock can be trusted with deleting rooms and idempotency keys.
//!
//! The logs store a *confirmed time*. Nothing expires by a later time, and nothing is stamped with an
//! earlier one. It is set only after the system clock has run for an hour without a jump.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

/// No relay ran before 2025. An earlier time comes from a clock that was never set.
pub(super) const EARLIEST: u64 = 1_735_689_600;
/// How many readings in a row must fit before the clock is trusted.
const STEADY: u32 = 60;
/// A reading may differ from the expected one by so many seconds.
const TOLERANCE: u64 = 60;

/// The system time, in seconds since 1970.
pub fn now() -> u64 {
    SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_secs()
}

/// A reading of the system clock, in seconds since 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reading {
    /// It may be wrong.
    Unconfirmed(u64),
    /// The clock has been steady for an hour.
    Confirmed(u64),
    /// The clock has jumped forward before it was confirmed, so it may have been behind.
    Corrected {
        /// Stamps from this time on may be too early.
        since: u64,
        /// The new time.
        now: u64,
    },
}

/// Compares the system clock with the time that really passes.
#[derive(Debug)]
pub struct Clock {
    /// The first reading since the start or the last jump.
    first: u64,
    last: u64,
    /// How many readings have followed the first.
    steady: u32,
}

impl Clock {
    /// How often to call [`Clock::read`].
    pub const INTERVAL: Duration = Duration::from_secs(60);

    /// Starts with this reading.
    pub fn new(now: u64) -> Self {
        Self { first: now, last: now, steady: 0 }
    }

    /// Takes the next reading, `elapsed` after the last by the monotonic clock. Returns it if the
    /// logs need it: hourly, and after a correction.
    pub fn read(&mut self, now: u64, elapsed: Duration) -> Option<Reading> {
        let expected = self.last + elapsed.as_secs();
        if now.abs_diff(expected) > TOLERANCE {
            let Self { first: since, steady, .. } = std::mem::replace(self, Self::new(now));
            return (now > expected && steady < STEADY)
                .then_some(Reading::Corrected { since, now });
        }
        (self.last, self.steady) = (now, self.steady + 1);
        (self.steady.is_multiple_of(STEADY) && now >= EARLIEST).then_some(Reading::Confirmed(now))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn readings(start: u64, time_at: impl Fn(u64) -> u64) -> Vec<Reading> {
        let mut clock = Clock::new(start);
        (1..=100).filter_map(|minute| clock.read(time_at(minute), Clock::INTERVAL)).collect()
    }

    #[test]
    fn only_an_hour_without_a_jump_confirms_the_time() {
        let right = |minute| EARLIEST + 60 * minute;
        assert_eq!(readings(right(0), right), [Reading::Confirmed(right(60))]);
        let ahead = |minute| right(minute) + if minute < 30 { 9_000_000 } else { 0 };
        assert_eq!(readings(ahead(0), ahead), [Reading::Confirmed(right(90))]);
        let corrected = Reading::Corrected { since: 5, now: right(1) };
        assert_eq!(readings(5, right), [corrected, Reading::Confirmed(right(61))]);
        assert_eq!(readings(0, |minute| 60 * minute), []);
    }
}
