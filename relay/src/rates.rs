//! How fast a guest may send.

use std::num::NonZeroU32;

use conflux::broadcast;
use governor::{DefaultDirectRateLimiter, Quota, RateLimiter};

use crate::options::Limits;

/// How many messages to all guests of a room a guest may send per second. Each costs as many as there
/// are guests. Nodes send their presence at most every 16 ms, and their broadcasts, which must stay
/// below this limit: a throttled guest's performs wait too.
const TO_ALL: NonZeroU32 = NonZeroU32::new(70 + broadcast::PER_SECOND).expect("it is not 0");
/// How many broadcasts a guest may send per second, and at once. That is more than a node does, whose
/// frames may arrive together. Unlike presence, each takes room in every queue.
const BROADCASTS: Quota =
    Quota::per_second(twice(broadcast::PER_SECOND)).allow_burst(twice(broadcast::BURST));

const fn twice(count: u32) -> NonZeroU32 {
    NonZeroU32::new(2 * count).expect("it is not 0")
}

/// The rates of one connection. A guest that sends faster is not disconnected: the relay reads its
/// messages later. So nothing is lost when a guest comes back with much to say.
pub(crate) struct Rates {
    messages: DefaultDirectRateLimiter,
    bytes: DefaultDirectRateLimiter,
    /// No single message counts for more: it would never pass.
    most: NonZeroU32,
    to_all: DefaultDirectRateLimiter,
    broadcasts: DefaultDirectRateLimiter,
}

impl Rates {
    pub(crate) fn new(limits: &Limits) -> Self {
        let rate = |rate| RateLimiter::direct(Quota::per_second(rate));
        let (messages, bytes) = (limits.message_rate, limits.byte_rate);
        Self {
            messages: rate(messages),
            bytes: rate(bytes),
            most: bytes,
            to_all: rate(TO_ALL),
            broadcasts: RateLimiter::direct(BROADCASTS),
        }
    }

    /// Waits until a message of this size, in bytes, may be handled.
    pub(crate) async fn admit(&self, size: usize) {
        self.messages.until_ready().await;
        let size = u32::try_from(size).ok().and_then(NonZeroU32::new).unwrap_or(NonZeroU32::MIN);
        // This fails only for more than `most`.
        let _ = self.bytes.until_n_ready(size.min(self.most)).await;
    }

    /// Waits until a message with so many broadcasts may go to all guests of a room.
    pub(crate) async fn admit_to_all(&self, broadcasts: u32) {
        self.to_all.until_ready().await;
        for _ in 0..broadcasts {
            self.broadcasts.until_ready().await;
        }
    }
}
