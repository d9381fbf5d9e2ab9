//! `/api/rooms/NAME/history`: what a room was, and who changed it.

use std::ops::Range;
use std::sync::Arc;

use axum::Json;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, Request, State};
use conflux_relay::log::{Entry, Error, Forgotten, History, Moment, Outline, Window};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use serde_json::{Value, json};
use tokio::task::spawn_blocking;

use super::extract::{Admitted, body, invalid};
use super::lifecycle::check_not_deleted;
use crate::Relay;
use crate::agents::{Answer, json};

/// The default and the largest number of actions in a response.
const LIMITS: (u64, u64) = (100, 1_000);
/// Numbers that are more likely a time, in seconds or less since 1970, than an index. The end is
/// JavaScript's largest safe integer, with which callers mean "everything".
const TIMES: Range<u64> = 1_000_000_000..(1 << 53) - 1;

#[derive(Deserialize)]
pub(super) struct Parameters {
    time: Option<u64>,
    index: Option<u64>,
    after: Option<u64>,
    before: Option<u64>,
    limit: Option<u64>,
}
type Given = Result<Query<Parameters>, QueryRejection>;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Action {
    #[serde(flatten)]
    at: Moment,
    version: u64,
    previous: u64,
    performer: Value,
    action: Box<RawValue>,
    is_exact: bool,
}

impl From<Entry> for Action {
    fn from(entry: Entry) -> Self {
        let mut performer = json!({ "id": format!("{:016x}", entry.performer) });
        let (name, profile_id) = entry.author();
        if !name.is_empty() {
            performer["name"] = String::from_utf8_lossy(name).into();
        }
        if let Ok(id) = serde_json::from_slice::<String>(profile_id) {
            performer["profile"] = json!({ "id": id });
        }
        let Entry { at, version, previous, action, is_exact, .. } = entry;
        Self { at, version, previous, performer, action: json(&action.into()), is_exact }
    }
}

fn no_history() -> Answer {
    Answer::error(404, "UNSUPPORTED", "this relay keeps no history: start it with --history DAYS")
}

fn check_claim(relay: &Relay, Admitted(_, grant): &Admitted) -> Result<(), Answer> {
    let claims: Value = serde_json::from_str(&grant.access.claims).unwrap_or_default();
    if relay.tokens.is_some() && claims["history"] != true {
        let why = "the history shows deleted content, so the token needs the claim `history: true`";
        return Err(Answer::error(403, "FORBIDDEN", why));
    }
    Ok(())
}

/// Checks the token, and calls the history on a thread that may block.
async fn with_history<T: Send + 'static>(
    relay: &Relay,
    admitted: Admitted,
    call: impl FnOnce(&dyn History, &str) -> Result<T, Error> + Send + 'static,
) -> Result<Json<T>, Answer> {
    check_claim(relay, &admitted)?;
    let Admitted(room, _) = admitted;
    check_not_deleted(relay, &room).await?;
    let history = relay.registry.logs.open().await.map_err(Answer::storage_failed)?.history.clone();
    let history = history.ok_or_else(no_history)?;
    let called = spawn_blocking(move || call(&*history, &room)).await;
    called.map_err(Answer::storage_failed)?.map(Json).map_err(Answer::storage_failed)
}

pub(super) async fn outline(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
    query: Given,
) -> Result<Json<Outline>, Answer> {
    let time = query.map_err(invalid)?.time.unwrap_or(u64::MAX);
    with_history(&relay, admitted, move |history, room| history.outline(room, time)).await
}

pub(super) async fn actions(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
    query: Given,
) -> Result<Json<Vec<Action>>, Answer> {
    let Parameters { after, before, limit, .. } = query.map_err(invalid)?.0;
    let window = Window { after, before, limit: limit.unwrap_or(LIMITS.0).min(LIMITS.1) };
    let read = move |history: &dyn History, room: &str| {
        Ok(history.entries(room, window)?.into_iter().map(Action::from).collect())
    };
    with_history(&relay, admitted, read).await
}

pub(super) async fn state(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
    query: Given,
) -> Result<Json<Box<RawValue>>, Answer> {
    let index = query
        .map_err(invalid)?
        .index
        .ok_or_else(|| invalid("the parameter `index` is required"))?;
    let read = move |history: &dyn History, room: &str| {
        Ok(history.state(room, index)?.map(|it| json(&it.into())))
    };
    let why = format!("the history has no saved state at index {index}: it may have been deleted");
    with_history(&relay, admitted, read)
        .await?
        .0
        .map(Json)
        .ok_or_else(|| Answer::error(404, "NOT_FOUND", why))
}

fn check_judge(admitted: &Admitted) -> Result<(), Answer> {
    let why =
        "changing a history requires a token with the role `judge`, or `conflux-relay room forget`";
    if admitted.1.access.is_judge() { Ok(()) } else { Err(Answer::error(403, "FORBIDDEN", why)) }
}

/// Saves a state that the caller has computed, so that the actions before it can be deleted.
pub(super) async fn put_state(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
    query: Given,
    request: Request,
) -> Result<Json<Value>, Answer> {
    check_judge(&admitted)?;
    check_claim(&relay, &admitted)?;
    let index = query
        .map_err(invalid)?
        .index
        .ok_or_else(|| invalid("the parameter `index` is required"))?;
    let max_bytes = relay.options.retention().ok_or_else(no_history)?.max_bytes;
    let max = max_bytes.try_into().unwrap_or(usize::MAX);
    let state = body(&admitted.1, request, (max, "see --max-history")).await?;
    serde_json::from_slice::<&RawValue>(&state)
        .map_err(|why| invalid(format!("the body must be the state as JSON: {why}")))?;
    let put =
        move |history: &dyn History, room: &str| history.put_state(room, index, state[..].into());
    if with_history(&relay, admitted, put).await?.0 {
        return Ok(Json(json!({})));
    }
    Err(Answer::error(404, "NOT_FOUND", format!("the history has no action at index {index}")))
}

pub(super) async fn forget(
    State(relay): State<Arc<Relay>>,
    admitted: Admitted,
    query: Given,
) -> Result<Json<Forgotten>, Answer> {
    check_judge(&admitted)?;
    let before = query
        .map_err(invalid)?
        .before
        .ok_or_else(|| invalid("the parameter `before` is required"))?;
    let forget = move |history: &dyn History, room: &str| {
        let end = history.outline(room, u64::MAX)?.last.map_or(0, |last| last.index + 1);
        let is_time = before > end && TIMES.contains(&before);
        (!is_time).then(|| history.forget_before(room, before)).transpose()
    };
    with_history(&relay, admitted, forget).await?.0.map(Json).ok_or_else(|| {
        invalid(format!(
            "`before` must be an index, and {before} looks like a time: GET .../history?time=MS \
             returns the last index up to a time"
        ))
    })
}
