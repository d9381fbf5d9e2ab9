//! `DELETE` and `PUT /api/rooms/NAME`: deletes a room for good, and allows its name again.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use conflux_relay::log::{Error, Log};
use serde_json::{Value, json};

use super::extract::Admitted;
use crate::Relay;
use crate::agents::Answer;

pub(super) async fn delete(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
) -> Result<Json<Value>, Answer> {
    let index = change(&relay, admitted, "deleted", |log, room| log.delete_for_good(room)).await?;
    Ok(Json(json!({ "index": index })))
}

pub(super) async fn create(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
) -> Result<Json<Value>, Answer> {
    let was_deleted = change(&relay, admitted, "created", |log, room| log.create(room)).await?;
    Ok(Json(json!({ "wasDeleted": was_deleted })))
}

async fn change<T: Send + 'static>(
    relay: &Relay,
    Admitted(room, grant): Admitted,
    event: &'static str,
    call: fn(&dyn Log, &str) -> Result<T, Error>,
) -> Result<T, Answer> {
    if !grant.access.is_judge() {
        let why = match relay.tokens {
            Some(_) => "deleting or creating a room requires the role `judge`",
            None => {
                "this requires tokens: start the relay with --auth-key, or run `conflux-relay room`"
            }
        };
        return Err(Answer::error(403, "FORBIDDEN", why));
    }
    let changed = relay.registry.with_log(move |log| {
        call(log, &room).inspect(|_| tracing::info!(room, sub = grant.access.subject, "{event}"))
    });
    let result = changed.await.map_err(Answer::storage_failed)?;
    relay.changes.apply().await.map_err(Answer::storage_failed)?;
    Ok(result)
}

/// Fails if the room is deleted.
pub(super) async fn check_not_deleted(relay: &Relay, room: &str) -> Result<(), Answer> {
    let room = room.to_string();
    let status = relay.registry.with_log(move |log| log.status(&room)).await;
    if status.map_err(Answer::storage_failed)?.life.is_deleted {
        Err(Answer::deleted())
    } else {
        Ok(())
    }
}
