//! Rooms for programs in any language, by HTTP: read a room, perform in it, and hear of each action.

mod body;
mod contents;
mod drain;
mod extract;
mod files;
mod history;
mod idempotency;
mod inventory;
mod lifecycle;
mod listing;
mod revoke;
mod state;
mod turns;

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::rejection::QueryRejection;
use axum::extract::{Query, Request, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderValue, Method, Uri};
use axum::middleware::map_request;
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use axum::routing::{any, get, post};
use futures_util::StreamExt as _;
use serde::Deserialize;
use tokio::time::{Instant, timeout};
use tower_http::cors::{AllowHeaders, AllowOrigin, CorsLayer};

use self::body::Perform;
pub(crate) use self::contents::Saves;
use self::extract::{Admitted, invalid};
pub(crate) use self::idempotency::Running;
pub(crate) use self::turns::Turns;
use crate::Relay;
use crate::agents::{Answer, Call, News, listen};
use crate::options::Limits;
use crate::origin::{Allowed, check_origin};

const ROUTES: &str = "use GET /api/rooms, GET, PUT or DELETE /api/rooms/NAME, \
                      GET /api/rooms/NAME/info, \
                      GET /api/rooms/NAME/state, GET /api/rooms/NAME/actions, \
                      GET /api/rooms/NAME/history, GET /api/rooms/NAME/files, \
                      POST /api/rooms/NAME/files/states, POST /api/rooms/NAME/files/cleanup, \
                      GET, PUT or DELETE /api/rooms/NAME/files/ID, \
                      POST /api/rooms/NAME/perform or \
                      POST /api/revocations, and write a / in NAME as %2F";

/// How many bytes of performs may be on their way to one judge. More would not fit in its queue.
pub(crate) fn max_perform_bytes(limits: &Limits) -> usize {
    limits.max_queue - limits.max_queue / 8
}

/// Lets the pages of allowed origins call the API.
pub(crate) fn cors(allowed: Vec<Allowed>) -> CorsLayer {
    let is_allowed = move |_: &HeaderValue, request: &Parts| {
        is_api(&request.uri) && check_origin(&request.headers, &allowed).is_ok()
    };
    CorsLayer::new()
        .allow_origin(AllowOrigin::predicate(is_allowed))
        .allow_methods([Method::GET, Method::POST, Method::PUT, Method::DELETE])
        .allow_headers(AllowHeaders::mirror_request())
        .max_age(Duration::from_secs(600))
}

pub(crate) fn is_api(uri: &Uri) -> bool {
    uri.path().split('/').nth(1) == Some("api")
}

pub(crate) fn not_found() -> Answer {
    Answer::error(404, "NOT_FOUND", format!("no such route: {ROUTES}"))
}

/// All routes below `/api`.
pub(crate) fn routes() -> Router<Arc<Relay>> {
    let wrong_method = async |method: Method| {
        let message = format!("this route does not support {method}: {ROUTES}");
        Answer::error(405, "METHOD_NOT_ALLOWED", message)
    };
    let mut router = Router::new().route("/api/rooms/{room}/{*rest}", any(async || not_found()));
    for (path, route) in [
        ("revocations", post(revoke::revoke)),
        ("rooms", get(listing::list)),
        ("rooms/{room}", get(contents::read).put(lifecycle::create).delete(lifecycle::delete)),
        ("rooms/{room}/info", get(listing::info)),
        ("rooms/{room}/state", get(state::state)),
        ("rooms/{room}/actions", get(actions)),
        ("rooms/{room}/files", get(inventory::list)),
        ("rooms/{room}/files/states", post(inventory::states)),
        ("rooms/{room}/files/cleanup", post(inventory::clean_up)),
        ("rooms/{room}/files/{id}", get(files::download).put(files::upload).delete(files::remove)),
        ("rooms/{room}/history", get(history::outline).delete(history::forget)),
        ("rooms/{room}/history/actions", get(history::actions)),
        ("rooms/{room}/history/state", get(history::state).put(history::put_state)),
        ("rooms/{room}/perform", post(perform)),
    ] {
        let route = route.fallback(wrong_method).layer(map_request(drain::drain_on_drop));
        for slash in ["", "/"] {
            router = router.route(&format!("/api/{path}{slash}"), route.clone());
        }
    }
    router
}

#[derive(Deserialize)]
struct After {
    after: Option<String>,
}

/// Each action as an event, from now on or from where a reader has been.
async fn actions(
    State(relay): State<Arc<Relay>>,
    Admitted(room, grant): Admitted,
    query: Result<Query<After>, QueryRejection>,
    headers: HeaderMap,
) -> Result<Response, Answer> {
    let last = headers.get("last-event-id").and_then(|value| value.to_str().ok());
    let after = last.map(ToString::to_string).or(query.map_err(invalid)?.0.after);
    lifecycle::check_not_deleted(&relay, &room).await?;
    let news = listen(&relay.registry, room, &grant.access, after)
        .await
        .map_err(Answer::storage_failed)?;
    let news = news.take_until(grant.ended());
    let event = |news| {
        let event = match news {
            News::Action(action) => Event::default().id(action.at.clone()).json_data(action),
            News::State(state) => Event::default().event("state").json_data(state),
        };
        Ok::<_, Infallible>(event.unwrap_or_default())
    };
    let events = Sse::new(news.map(event)).keep_alive(KeepAlive::default());
    // Otherwise nginx holds events back until its buffer is full.
    Ok(([("x-accel-buffering", "no")], events).into_response())
}

/// Performs something. The answer comes when the action is committed.
async fn perform(
    State(relay): State<Arc<Relay>>,
    Admitted(room, grant): Admitted,
    request: Request,
) -> Result<Answer, Answer> {
    extract::check_may_write(&grant)?;
    let key = request.headers().get("idempotency-key").cloned();
    let limits = &relay.options.limits;
    let limit = (limits.max_message, "see --max-message")
        .min((max_perform_bytes(limits), "see --max-queue"));
    let mut perform =
        Perform::parse(&extract::body(&grant, request, limit).await?).map_err(invalid)?;
    let began = Instant::now();
    let turn = timeout(perform.timeout, relay.perform_turns.take(&room, perform.args.len())).await;
    let busy = |_| Answer::error(503, "BUSY", "other large performs are waiting for this room");
    let _turn = turn.map_err(busy)?;
    perform.timeout = perform.timeout.saturating_sub(began.elapsed());
    match key {
        Some(key) if key.is_empty() => Err(invalid("the header Idempotency-Key is empty")),
        Some(key) => {
            // The stored answer has the room's content.
            lifecycle::check_not_deleted(&relay, &room).await?;
            Ok(idempotency::perform(relay, room, grant, key.as_bytes(), perform).await)
        }
        None => {
            let Perform { method, args, timeout } = perform;
            let (deadline, access) = (Instant::now() + timeout, grant.access.clone());
            let call = Call { method, args, deadline, key: None, grant };
            relay.agents.perform(&room, &access, call).await.ok_or_else(Answer::timeout)
        }
    }
}
