//! How quickly a guest answers pings. Every perform takes the judge's round trip, so a keeper prefers a
//! clearly faster guest.

use crate::mistakes::{Mistake, made};
use crate::raft::Time;

/// A judge whose round trip is at most this long stays, in ms.
const SLOW: Time = 250;
/// The pause between two measurements of a guest, in ms.
const PAUSE: Time = 1_000;
/// So many round trips in a row must agree, or a single hiccup would replace a judge.
const SAMPLES: usize = 3;
/// Transfers postpone a measurement at most this long, in ms. A connection that is busy for longer
/// is too slow for its room.
const MAX_POSTPONED: Time = 15_000;

/// One guest's latest round trips.
#[derive(Clone, Debug, Default)]
pub(super) struct Speed {
    /// When each unanswered ping was sent. Guests answer in order.
    pings: Vec<Time>,
    /// In ms, oldest first.
    samples: Vec<Time>,
    /// When the last one was measured.
    measured: Time,
    /// Since when transfers have prevented a complete set of samples.
    postponed: Option<Time>,
    /// It has been replaced for being slow. Judging itself may have made it so, and then two guests
    /// would take turns for ever.
    pub(super) was_slow: bool,
}

impl Speed {
    pub(super) fn pinged(&mut self, now: Time) {
        self.pings.push(now);
    }

    pub(super) fn answered(&mut self, now: Time) {
        if !self.pings.is_empty() {
            self.samples.drain(..self.samples.len().saturating_sub(SAMPLES - 1));
            self.samples.push(now.saturating_sub(self.pings.remove(0)));
            self.measured = now;
            self.postponed.take_if(|_| self.samples.len() == SAMPLES);
        }
    }

    /// A transfer delays the pings, so for a while they say nothing about the guest.
    pub(super) fn note_transfer(&mut self, now: Time) {
        if now < *self.postponed.get_or_insert(now) + MAX_POSTPONED {
            self.samples.clear();
        }
    }

    /// When to measure again; `None` while a ping is unanswered.
    pub(super) fn due(&self) -> Option<Time> {
        self.pings.is_empty().then_some(self.measured + PAUSE)
    }

    /// Whether the last round trip was slow, so that the others are worth measuring.
    pub(super) fn is_suspect(&self) -> bool {
        self.samples.last().is_some_and(|last| *last > SLOW)
    }

    /// The longest round trip, if this guest is steadily more than twice as fast as a slow judge.
    pub(super) fn beats(&self, judge: &Self) -> Option<Time> {
        let (own, other) = (*self.samples.iter().max()?, *judge.samples.iter().min()?);
        let is_steady = self.samples.len().min(judge.samples.len()) == SAMPLES;
        let is_fresh = self.measured + 2 * (PAUSE + other) >= judge.measured;
        let may_return = !self.was_slow || made(Mistake::SlowJudgeReturns);
        (is_steady && is_fresh && may_return && other > SLOW && 2 * own < other).then_some(own)
    }
}
