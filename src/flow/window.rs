//! Limits the unacknowledged bytes of presence and bulk, so that they cause only a short queue.
//!
//! Each acknowledgement gives a rate: the bytes that were in flight, divided by the round trip. The
//! window is what that rate delivers in an idle round trip plus [`TARGET_DELAY`]. It therefore grows
//! until a queue of that length forms, and shrinks when other traffic lengthens the queue, as in
//! LEDBAT (RFC 6817).
//!
//! The queue is measured in one direction, with the receiver's clock. With round trips, each side would
//! take the other's queue for the idle delay, and they would drive each other up.

use std::collections::VecDeque;

use super::segment::{Ack, Lane};
use crate::raft::Time;

/// How long presence and bulk should delay other frames, in ms. A perform passes four such queues.
const TARGET_DELAY: Time = 60;
/// The smallest window, in bytes. An acknowledgement is requested after so many.
const MIN: u64 = 2 << 10;
/// The window on a link that is not known to be congested.
const INITIAL: u64 = 8 << 10;
const MAX: u64 = 1 << 20;
/// The window grows at most by this factor in a round trip.
const MAX_GROWTH: u64 = 4;
/// The idle delay rises at most so much with one sample, which may have waited behind a perform.
const MAX_RISE: i64 = 10;
/// After so long without a measurement the link may have changed, in ms.
const STALE: Time = 1_000;
/// A round trip of at most this length means the same machine or local network, in ms.
const LOCAL_ROUND_TRIP: Time = 5;

/// A segment whose round trip is being measured.
#[derive(Debug)]
struct Sample {
    number: u64,
    sent_at: Time,
    /// [`Window::sent`] after the segment.
    end: u64,
    /// The bytes in flight after the segment.
    in_flight: u64,
    /// No other sample was ahead of it.
    is_first: bool,
}

#[derive(Debug, Default)]
pub(super) struct Window {
    size: u64,
    /// How many bytes of presence and bulk were sent, and how many of them have arrived.
    sent: u64,
    acknowledged: u64,
    /// How many acknowledgements were requested.
    pub(super) requests: u64,
    /// The number of the last ordered segment, until it has arrived.
    pub(super) last_ordered: Option<u64>,
    samples: VecDeque<Sample>,
    /// The one-way delay without a queue, plus the difference of the clocks.
    idle_delay: Option<i64>,
    last_round_trip: Time,
    measured_at: Time,
    is_local: bool,
}

impl Window {
    /// How large the next segment of presence or bulk may be; `None` if it must wait.
    pub(super) fn allowance(&self, now: Time) -> Option<usize> {
        let max = if now > self.measured_at + STALE { INITIAL } else { MAX };
        let size = self.size.clamp(MIN, max);
        (self.sent - self.acknowledged < size).then_some((size / 4).max(MIN) as usize)
    }

    /// Whether the link is so fast that compression would take longer than it saves.
    pub(super) fn is_fast(&self) -> bool {
        self.is_local && self.last_round_trip <= TARGET_DELAY
    }

    /// Counts a segment. Returns a number if the segment is to be acknowledged.
    pub(super) fn send(&mut self, now: Time, lane: Lane, bytes: usize) -> Option<u64> {
        if lane == Lane::Ordered {
            self.last_ordered = Some(self.requests + 1);
        } else {
            self.sent += bytes as u64;
            let requested = self.samples.back().map_or(self.acknowledged, |last| last.end);
            if self.sent - requested < MIN {
                return None;
            }
        }
        self.requests += 1;
        let is_first = self.samples.is_empty();
        // Ordered segments have no limit, so measuring each could take any amount of memory.
        if lane != Lane::Ordered || is_first {
            let (number, end, in_flight) =
                (self.requests, self.sent, self.sent - self.acknowledged);
            self.samples.push_back(Sample { number, sent_at: now, end, in_flight, is_first });
        }
        Some(self.requests)
    }

    pub(super) fn acknowledge(&mut self, now: Time, Ack { number, time }: Ack) {
        self.last_ordered.take_if(|last| *last <= number);
        while self.samples.front().is_some_and(|sample| sample.number <= number)
            && let Some(sample) = self.samples.pop_front()
        {
            self.acknowledged = sample.end;
            self.measure(now, time, &sample);
        }
    }

    fn measure(&mut self, now: Time, arrival: Time, sample: &Sample) {
        let round_trip = now.saturating_sub(sample.sent_at).max(1);
        (self.last_round_trip, self.measured_at) = (round_trip, now);
        self.is_local |= round_trip <= LOCAL_ROUND_TRIP;
        let delay = arrival.wrapping_sub(sample.sent_at) as i64;
        // The link may have become slower, which shows once the window is empty.
        let rise = if sample.is_first { MAX_RISE } else { 0 };
        let idle = self.idle_delay.map_or(delay, |idle| idle.saturating_add(rise));
        // A clock may jump, but no queue is longer than the round trip.
        let queued = delay.saturating_sub(idle).clamp(0, round_trip as i64);
        self.idle_delay = Some(delay - queued);
        let target = round_trip - queued as Time + TARGET_DELAY;
        self.size = (sample.in_flight * target / round_trip).min(sample.in_flight * MAX_GROWTH);
        if round_trip <= target {
            self.size = self.size.max(INITIAL);
        }
    }
}
