//! Tells a service of the rooms whose time has come: an effect is due, a hook has to be retried, or the
//! room was deleted or replaced.
//!
//! A room stays due until a service reports that it has finished. Telling a service only postpones it.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use conflux_relay::log::{Error, Log, Report, now_ms};
use serde_json::{Value, json};
use tokio::sync::mpsc;
use tokio::time::sleep;

use crate::bus::Offer;
use crate::queue::lock;
use crate::room::Registry;

const POLL_EVERY: Duration = Duration::from_millis(250);
/// A room goes to any service if its first choice has not taken it for this long, in ms. That service
/// may be busy, or its relay may have stopped.
const OVERDUE: u64 = 3_000;
/// After this long a room is due again, in ms.
const LEASE: u64 = 30_000;
/// Rooms that no service covers stay due, so most polls read only the recent times.
const POLLS_PER_SCAN: u64 = 40;
const BATCH: usize = 200;

/// A message for the service, and the room that it is about.
pub(super) type Notice = (String, Value);

pub(super) async fn follow(
    registry: &Arc<Registry>,
    offer: &Offer,
    notices: mpsc::Sender<Notice>,
) -> Infallible {
    let mut polls = 0;
    loop {
        let since =
            if polls % POLLS_PER_SCAN == 0 { 0 } else { now_ms().saturating_sub(2 * OVERDUE) };
        // A failing storage is reported by the health check.
        drop(poll(registry, offer, &notices, since).await);
        polls += 1;
        sleep(POLL_EVERY).await;
    }
}

async fn poll(
    registry: &Arc<Registry>,
    offer: &Offer,
    notices: &mpsc::Sender<Notice>,
    since: u64,
) -> Result<(), String> {
    let (mut from, now) = ((String::new(), since), now_ms());
    loop {
        let read = move |log: &dyn Log| log.due((from.1, &from.0), now, BATCH + 1);
        let mut due = registry.with_log(read).await?;
        let next = due.split_off(BATCH.min(due.len())).pop();
        due.retain(|(room, time)| {
            let is_first = || lock(&registry.dispatcher).is_first_choice(offer.id, room);
            offer.rooms.covers(room) && (time + OVERDUE < now || is_first())
        });
        if !due.is_empty() {
            for notice in registry.with_log(move |log| take(log, due)).await? {
                drop(notices.send(notice).await);
            }
        }
        let Some(next) = next else { return Ok(()) };
        from = next;
    }
}

fn take(log: &dyn Log, due: Vec<(String, u64)>) -> Result<Vec<Notice>, Error> {
    let postpone = |(room, from)| (room, Report::Postponed { from, to: now_ms() + LEASE });
    let reports: Vec<_> = due.into_iter().map(postpone).collect();
    log.report(&reports)?;
    let mut notices = Vec::new();
    for (room, _) in reports {
        log.touch(&room)?;
        let status = log.status(&room)?;
        let wake = (status.end.index > 0).then(|| json!({ "wake": { "room": room } }));
        let message = status.unreported.map(|index| deletion(&room, index)).or(wake);
        notices.extend(message.map(|message| (room, message)));
    }
    Ok(notices)
}

pub(super) fn deletion(room: &str, index: u64) -> Value {
    json!({ "deleted": { "room": room, "index": index } })
}
