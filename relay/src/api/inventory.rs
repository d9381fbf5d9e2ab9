//! `/api/rooms/NAME/files`: the states of several files, a room's list of files, and its cleanup.

use std::collections::HashSet;
use std::sync::Arc;

use axum::Json;
use axum::extract::{Request, State};
use conflux_relay::log::{Cleanup, FileError, FileList, Inventory};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use tokio::task::spawn_blocking;

use super::extract::{Admitted, body, invalid};
use super::files::{check_id, open_files};
use crate::Relay;
use crate::access::Grant;
use crate::agents::Answer;

/// How many states one request may ask for.
const MAX_IDS: usize = 1000;
/// The largest body of that request, in bytes.
const MAX_BODY: usize = 128 << 10;

#[derive(Deserialize)]
struct Wanted {
    ids: Vec<String>,
}

/// A misspelled `dryRun` must not remove anything.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
struct Usage {
    used: HashSet<String>,
    #[serde(default)]
    dry_run: bool,
}

/// A list has the ids of files whose references were deleted or are private, and an id is all that a
/// reader needs to download a file.
fn check_judge(relay: &Relay, grant: &Grant) -> Result<(), Answer> {
    let why = match relay.tokens {
        Some(_) => "listing or cleaning up files requires the role `judge`",
        None => "this requires tokens: start the relay with --auth-key",
    };
    if grant.access.is_judge() { Ok(()) } else { Err(Answer::error(403, "FORBIDDEN", why)) }
}

fn parse<T: DeserializeOwned>(body: &[u8], example: &str) -> Result<T, Answer> {
    serde_json::from_slice(body)
        .map_err(|why| invalid(format!("the body must be JSON such as {example}: {why}")))
}

/// Calls the storage on a thread that may block.
async fn call<T: Send + 'static>(
    relay: &Relay,
    call: impl FnOnce(&dyn Inventory) -> Result<T, FileError> + Send + 'static,
) -> Result<T, Answer> {
    let (files, _) = open_files(relay).await?;
    Ok(spawn_blocking(move || call(&*files)).await.map_err(Answer::storage_failed)??)
}

pub(super) async fn states(
    State(relay): State<Arc<Relay>>,
    Admitted(room, grant): Admitted,
    request: Request,
) -> Result<Json<Value>, Answer> {
    let body = body(&grant, request, (MAX_BODY, "ask for fewer files")).await?;
    let Wanted { ids } = parse(&body, r#"{"ids": ["ID"]}"#)?;
    if ids.len() > MAX_IDS {
        return Err(invalid(format!("ask for at most {MAX_IDS} files, got {}", ids.len())));
    }
    ids.iter().try_for_each(|id| check_id(id))?;
    let states = call(&relay, move |files| files.file_states(&room, ids)).await?;
    Ok(Json(json!({ "states": states })))
}

pub(super) async fn list(
    State(relay): State<Arc<Relay>>,
    Admitted(room, grant): Admitted,
) -> Result<Json<FileList>, Answer> {
    check_judge(&relay, &grant)?;
    call(&relay, move |files| files.list_files(&room)).await.map(Json)
}

pub(super) async fn clean_up(
    State(relay): State<Arc<Relay>>,
    Admitted(room, grant): Admitted,
    request: Request,
) -> Result<Json<Cleanup>, Answer> {
    check_judge(&relay, &grant)?;
    let limit = (relay.options.limits.max_message, "see --max-message");
    let body = body(&grant, request, limit).await?;
    let Usage { used, dry_run } = parse(&body, r#"{"used": ["ID"], "dryRun": true}"#)?;
    used.iter().try_for_each(|id| check_id(id))?;
    let name = room.clone();
    let cleanup = call(&relay, move |files| files.clean_up(&name, &used, dry_run)).await?;
    if !dry_run && !cleanup.removed.is_empty() {
        let (sub, count) = (&grant.access.subject, cleanup.removed.len());
        tracing::info!(room, sub, "removed {count} unused files");
        // If this fails, the hourly sweep deletes their content, or reports why it cannot.
        tokio::spawn(async move { call(&relay, |files| Ok(files.collect_files()?)).await.is_ok() });
    }
    Ok(Json(cleanup))
}
