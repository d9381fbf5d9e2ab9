//! Reopens rooms whose last state may not have been mirrored, or may have effects that nobody has run.
//!
//! A service that leaves a room reports the index up to which it has done that. If a log ends elsewhere,
//! the room is in use or its service has crashed. A visit gets it a judge, which finishes the work.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use conflux_relay::log::Duty;
use tokio::time::{sleep, timeout};

use crate::agents::{Demand, Probe};
use crate::bus::Offer;
use crate::queue::lock;
use crate::room::Registry;
use crate::tokens::Scope;

/// Rooms are also checked whenever a service connects or disconnects.
const CHECK_EVERY: Duration = Duration::from_secs(300);
/// Rooms with waiting users go first.
const DELAY: Duration = Duration::from_secs(1);
/// The pause after reopening a room, so that a backlog does not fill the service or the relay.
const PACE: Duration = Duration::from_millis(50);
const VISIT_TIMEOUT: Duration = Duration::from_secs(3);
const BATCH: usize = 200;

/// Keeps checking the rooms for which this service is the first choice.
pub(super) async fn recover(
    registry: &Arc<Registry>,
    offer: &Offer,
    duties: &[Duty],
) -> Infallible {
    let mut changes = lock(&registry.dispatcher).changes.subscribe();
    loop {
        sleep(DELAY).await;
        for duty in duties {
            if let Err(why) = check(registry, offer, *duty).await {
                tracing::warn!("cannot list the rooms with unfinished work: {why}");
            }
        }
        drop(timeout(CHECK_EVERY, changes.changed()).await);
    }
}

async fn check(registry: &Arc<Registry>, offer: &Offer, duty: Duty) -> Result<(), String> {
    let mut after = String::new();
    loop {
        let (Scope::Room(first) | Scope::Prefix(first)) = offer.rooms.clone();
        let page = registry.with_log(move |log| log.done(duty, &first, &after, BATCH)).await?;
        for (room, is_done) in &page {
            if !is_done && lock(&registry.dispatcher).is_first_choice(offer.id, room) {
                // After a failure, the next check tries again.
                drop(timeout(VISIT_TIMEOUT, visit(registry, room)).await);
            }
        }
        match page.into_iter().nth(BATCH - 1) {
            Some((last, _)) if offer.rooms.covers(&last) => after = last,
            _ => return Ok(()),
        }
    }
}

async fn visit(registry: &Arc<Registry>, room: &str) -> Option<()> {
    let mut probe = Probe::open(registry, room, Demand::Judge).await.ok()?;
    let (epoch, _) = probe.judge().await.ok()?;
    if epoch != probe.end.epoch {
        sleep(PACE).await;
    }
    Some(())
}
