//! A room's current state, from its judge.

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use serde::Deserialize;
use tokio::time::sleep;

use super::extract::{Admitted, check_may_write, invalid};
use super::lifecycle::check_not_deleted;
use crate::Relay;
use crate::agents::{Answer, Current, Demand, Probe};
use crate::random;

/// The default and the longest timeout, in ms.
const TIMEOUTS: (u64, u64) = (10_000, 60_000);
/// The largest state that is sent.
const MAX_BYTES: u64 = 256 << 20;
const NO_JUDGE: &str = "nobody has sent the room's state in time: run `serveRooms` for this room, \
                        or open a page of the application. With tokens, pages need --judges all. \
                        If your server is running, see its log";

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Parameters {
    #[serde(default)]
    create: bool,
    start: Option<bool>,
    timeout: Option<u64>,
    max_bytes: Option<u64>,
}

pub(super) async fn state(
    State(relay): State<Arc<Relay>>,
    Admitted(room, grant): Admitted,
    query: Result<Query<Parameters>, QueryRejection>,
) -> Result<Json<Current>, Answer> {
    let Parameters { create, start, timeout, max_bytes } = query.map_err(invalid)?.0;
    let demand = match (create, start) {
        (true, Some(false)) => return Err(invalid("`create=true` cannot have `start=false`")),
        (true, _) => Demand::Room,
        (false, Some(false)) => Demand::Nothing,
        (false, _) => Demand::Judge,
    };
    if create {
        check_may_write(&grant)?;
    }
    let timeout = timeout.unwrap_or(TIMEOUTS.0).min(TIMEOUTS.1);
    let max_bytes = max_bytes.unwrap_or(MAX_BYTES).min(MAX_BYTES);
    tokio::select! {
        biased;
        reason = grant.revoked() => Err(reason.into()),
        current = fetch(&relay, &room, demand, max_bytes) => current.map(Json),
        () = sleep(Duration::from_millis(timeout)) => Err(Answer::error(503, "NO_JUDGE", NO_JUDGE)),
    }
}

async fn fetch(
    relay: &Relay,
    room: &str,
    demand: Demand,
    max_bytes: u64,
) -> Result<Current, Answer> {
    check_not_deleted(relay, room).await?;
    // A judge keeps one serialized state at a time.
    let _turn = relay.state_turns.take(room, 1).await;
    let mut probe = Probe::open(&relay.registry, room, demand).await?;
    let mut pause = 10;
    loop {
        if let Some(current) = probe.fetch(max_bytes).await? {
            return Ok(current);
        }
        // Random, because another relay may be asking too.
        sleep(Duration::from_millis(pause + random() % pause)).await;
        pause = (pause * 2).min(500);
    }
}
