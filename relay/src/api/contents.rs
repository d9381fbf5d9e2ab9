//! A room's stored state, and the actions since then.

use std::collections::HashMap;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::Json;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, State};
use conflux::room::{Index, Position};
use serde::Deserialize;
use tokio::time::{sleep, timeout};

use super::extract::{Admitted, invalid};
use super::lifecycle::check_not_deleted;
use super::turns::Turns;
use crate::Relay;
use crate::agents::{Answer, Contents, Follower, is_larger, request_save};
use crate::queue::lock;
use crate::room::Registry;

/// How long a request waits for a judge to save.
const SAVE_TIMEOUT: Duration = Duration::from_secs(3);
/// The first and the longest pause between two looks at the room's snapshot.
const PAUSES: (Duration, Duration) = (Duration::from_millis(5), Duration::from_millis(100));
/// How many rooms without a judge are remembered.
const MAX_UNJUDGED: usize = 4_096;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Parameters {
    #[serde(default)]
    latest: bool,
    save: Option<bool>,
    max_bytes: Option<usize>,
}

pub(super) async fn read(
    State(relay): State<Arc<Relay>>,
    Admitted(room, _): Admitted,
    query: Result<Query<Parameters>, QueryRejection>,
) -> Result<Json<Contents>, Answer> {
    let Parameters { latest, save, max_bytes } = query.map_err(invalid)?.0;
    if let Some(max) = max_bytes {
        let room = room.clone();
        let checked = relay.registry.with_log(move |log| is_larger(log, &room, max)).await;
        if checked.map_err(Answer::storage_failed)? {
            let why = format!("the room has stored more than the {max} bytes of `maxBytes`");
            return Err(Answer::error(413, "TOO_LARGE", why));
        }
    }
    let read = async || {
        check_not_deleted(&relay, &room).await?;
        let room = room.clone();
        let opened = relay.registry.with_log(move |log| Follower::open(log, &room, latest)).await;
        opened.map_err(Answer::storage_failed)
    };
    let (follower, contents) = read().await?;
    let may_save = latest && save != Some(false);
    let Some(action) = contents.last_action().filter(|_| may_save) else {
        return Ok(Json(contents));
    };
    let saving = relay.saves.save(&relay.registry, &room, action, follower.at());
    Ok(Json(match timeout(SAVE_TIMEOUT, saving).await {
        Ok(None) => contents,
        _ => read().await?.1,
    }))
}

/// Lets the requests for a room share one save.
pub(crate) struct Saves {
    turns: Turns,
    /// Where the log ended when a room had no judge. The next judge begins with a record. Until then,
    /// polling does not visit the room again, which would keep it open.
    unjudged: Mutex<HashMap<String, Position>>,
}

impl Saves {
    pub(crate) fn new() -> Self {
        Self { turns: Turns::new(1), unjudged: Mutex::default() }
    }

    /// Waits until the snapshot has this action. `None` if no judge can be asked for that.
    async fn save(
        &self,
        registry: &Arc<Registry>,
        room: &str,
        action: Index,
        end: Position,
    ) -> Option<()> {
        let is_saved = async || {
            let room = room.to_string();
            let snapshot = registry.with_log(move |log| log.snapshot(&room)).await.ok()?;
            Some(snapshot.is_some_and(|it| it.at.index >= action))
        };
        let _turn = self.turns.take(room, 1).await;
        if is_saved().await? {
            return Some(());
        }
        if lock(&self.unjudged).get(room) == Some(&end) || !registry.is_open(room).await {
            return None;
        }
        if !request_save(registry, room, end).await.ok()? {
            let mut unjudged = lock(&self.unjudged);
            if unjudged.len() == MAX_UNJUDGED {
                unjudged.clear();
            }
            unjudged.insert(room.into(), end);
            return None;
        }
        // Another relay may store the snapshot.
        let mut pause = PAUSES.0;
        while !is_saved().await? {
            sleep(pause).await;
            pause = PAUSES.1.min(pause * 2);
        }
        Some(())
    }
}
