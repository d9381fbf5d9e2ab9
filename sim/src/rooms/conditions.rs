//! The conditions of a run: which faults may happen, latencies and limits.

use conflux::raft::Time;
use rand::RngExt;
use rand_xoshiro::Xoshiro256PlusPlus;

use crate::clock::Micros;

/// The conditions of one run.
#[derive(Clone, Debug, Default)]
pub(super) struct Conditions {
    /// Two or three relays share the log.
    pub(super) shared: bool,
    /// Connections end at any time.
    pub(super) breaks: bool,
    /// Connections fall silent, and nobody says so.
    pub(super) mutes: bool,
    /// Each connection needs a token, and the function that gives it is slow and fails.
    pub(super) tokens: bool,
    /// Relays take small frames only, and each start of one has another limit.
    pub(super) small_frames: bool,
    /// Pages die between any two effects.
    pub(super) crashes: bool,
    /// Pages freeze, entirely or only their timers.
    pub(super) freezes: bool,
    /// Pages are hidden and shown.
    pub(super) hides: bool,
    /// Relays die between any two effects.
    pub(super) relays_die: bool,
    /// A relay does not learn whether a record was appended.
    pub(super) unknown: bool,
    /// An older copy of the log is restored.
    pub(super) restores: bool,
    /// Pages with newer code open.
    pub(super) releases: bool,
    /// Guests send messages in the name of others.
    pub(super) forges: bool,
    /// The reducers of some pages fail on some actions, and on no other page.
    pub(super) divergence: bool,
    /// Performs time out.
    pub(super) timeouts: bool,
    /// Relays forget to send a guest something.
    pub(super) forgets: bool,
    /// Pages store a copy of the room's log.
    pub(super) stores: bool,
    /// Some guests are away for long.
    pub(super) long_absences: bool,
    /// How many percent of the links with a bandwidth have no flow control. Only
    /// [`super::run_without_flow_control`] has such links.
    pub(super) without_flow: u32,
    /// The mean pause between two attempts to inject a fault, in µs.
    pub(super) fault_pause: Micros,
    /// The mean pause between two requests of one client, in µs.
    pub(super) pause: Micros,
    /// The shortest time that a message takes, and by how much it may be longer, in µs.
    pub(super) latency: (Micros, Micros),
    /// The same for the log.
    pub(super) log: (Micros, Micros),
    /// About how many recent records a relay keeps in memory.
    pub(super) recent: usize,
    /// By how many bytes the log grows before it is compacted.
    pub(super) compact_bytes: usize,
    /// How many bytes go into one message between guests.
    pub(super) max_message_bytes: usize,
    /// How many sessions there may be.
    pub(super) max_sessions: usize,
    /// After how many ms without an answer a client sends a request again.
    pub(super) retry: Time,
}

impl Conditions {
    /// Nothing goes wrong. Messages and appends take so long that somebody can watch them.
    pub(super) fn calm() -> Self {
        Self {
            stores: true,
            fault_pause: 1,
            pause: 1,
            latency: (9_000, 6_000),
            log: (4_000, 2_000),
            recent: 40,
            compact_bytes: 20_000,
            max_message_bytes: 64 << 10,
            max_sessions: 1024,
            retry: 200,
            ..Self::default()
        }
    }

    pub(super) fn draw(rng: &mut Xoshiro256PlusPlus) -> Self {
        let all = rng.random_ratio(1, 8);
        let mut may = |of: u32| all || rng.random_ratio(of, 5);
        let (shared, breaks, crashes, freezes) = (may(1), may(4), may(3), may(2));
        let (hides, relays_die, unknown, restores) = (may(2), may(3), may(2), may(2));
        let (releases, forges, timeouts) = (may(1), may(2), may(2));
        let (long_absences, slow_log, few_sessions) = (may(2), may(1), may(1));
        let (divergence, stores, forgets) = (may(1), may(3), may(1));
        let (mutes, tokens, small_frames) = (may(2), may(1), may(2));
        Self {
            shared,
            breaks,
            mutes,
            tokens,
            small_frames,
            crashes,
            freezes,
            hides,
            relays_die,
            unknown,
            restores,
            releases,
            forges,
            divergence,
            timeouts,
            stores,
            forgets,
            long_absences,
            without_flow: 0,
            fault_pause: rng.random_range(20_000..600_000),
            pause: rng.random_range(5_000..80_000),
            latency: (200, rng.random_range(400..40_000)),
            log: (100, if slow_log { 400_000 } else { rng.random_range(300..10_000) }),
            recent: rng.random_range(0..40),
            compact_bytes: rng.random_range(200..8_000),
            max_message_bytes: rng.random_range(200..4_000),
            max_sessions: if few_sessions { super::MAX_PAGES + 2 } else { 1024 },
            retry: rng.random_range(50..500),
        }
    }
}
