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
/// During a transfer, a longer round trip shows a backlog of performs, in ms. Snapshots cause none.
const BACKLOG: Time = 1_000;
/// A backlog that lasts this long shows that the connection cannot carry the room, in ms. A shorter one
/// is cheaper to wait for, because a new judge is sent the pending performs again.
const MAX_BACKLOG: Time = 30_000;

/// One guest's latest round trips.
#[derive(Clone, Debug, Default)]
pub(super) struct Speed {
    /// When each unanswered ping was sent. Guests answer in order.
    pings: Vec<Time>,
    /// In ms, oldest first.
    samples: Vec<Time>,
    /// When the last one was measured.
    measured: Time,
    /// A transfer was in progress since then.
    pub(super) was_transferring: bool,
    /// Since when every ping has met a backlog.
    backlog_since: Option<Time>,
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
            let round_trip = now.saturating_sub(self.pings.remove(0));
            self.samples.drain(..self.samples.len().saturating_sub(SAMPLES - 1));
            self.samples.push(round_trip);
            self.measured = now;
            let was_transferring = std::mem::take(&mut self.was_transferring);
            let has_backlog = was_transferring && round_trip > BACKLOG;
            self.backlog_since =
                has_backlog.then(|| self.backlog_since.unwrap_or(now - round_trip));
            let is_overloaded = self.backlog_since.is_some_and(|since| now >= since + MAX_BACKLOG);
            if was_transferring && !is_overloaded {
                self.samples.clear();
            }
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
