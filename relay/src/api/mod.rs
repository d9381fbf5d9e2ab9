//! Rooms for programs in any language, by HTTP: read a room, perform in it, and hear of each action.

mod body;
mod idempotency;

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::rejection::QueryRejection;
use axum::extract::{
    DefaultBodyLimit, FromRequest as _, FromRequestParts, Path, Query, Request, State,
};
use axum::http::request::Parts;
use axum::http::{HeaderMap, Method, StatusCode, header};
use axum::response::sse::{Event, KeepAlive, Sse};
use axum::response::{IntoResponse, Response};
use axum::routing::{any, get, post};
use axum::{Json, Router};
use conflux::wire::relay::MAX_ID;
use futures_util::StreamExt as _;
use serde::Deserialize;
use tokio::time::{Instant, sleep, timeout};

use self::body::Perform;
pub(crate) use self::idempotency::Running;
use crate::Relay;
use crate::origin::{check_host, check_origin};
use crate::queue::CloseReason;
use crate::room::{Access, Answer, Call, Follower, News, listen};

/// How long a client may take to send a body.
const BODY_TIMEOUT: Duration = Duration::from_secs(300);
const ROUTES: &str = "use GET /api/rooms/NAME, GET /api/rooms/NAME/actions or \
                      POST /api/rooms/NAME/perform, and write a / in NAME as %2F";

/// All routes below `/api/rooms`. A body may have `max_body` bytes.
pub(crate) fn routes(max_body: usize) -> Router<Arc<Relay>> {
    let not_found =
        any(async || Answer::error(404, "NOT_FOUND", format!("no such route: {ROUTES}")));
    let wrong_method = async |method: Method| {
        Answer::error(405, "METHOD_NOT_ALLOWED", format!("this route takes no {method}: {ROUTES}"))
    };
    let mut router = Router::new().route("/api/rooms/{room}/{*rest}", not_found.clone());
    for (path, route) in [
        ("", not_found),
        ("/{room}", get(read).fallback(wrong_method)),
        ("/{room}/actions", get(actions).fallback(wrong_method)),
        ("/{room}/perform", post(perform).fallback(wrong_method)),
    ] {
        for slash in ["", "/"] {
            router = router.route(&format!("/api/rooms{path}{slash}"), route.clone());
        }
    }
    router.layer(DefaultBodyLimit::max(max_body))
}

fn invalid(why: impl ToString) -> Answer {
    Answer::error(400, "INVALID_ARGUMENT", why)
}

/// The room that a request names, and what its sender may do there.
struct Admitted(String, Access);

impl FromRequestParts<Arc<Relay>> for Admitted {
    type Rejection = Answer;

    async fn from_request_parts(parts: &mut Parts, relay: &Arc<Relay>) -> Result<Self, Answer> {
        let Path(room) = Path::<String>::from_request_parts(parts, relay).await.map_err(invalid)?;
        if !(1..=MAX_ID).contains(&room.len()) {
            let length = room.len();
            return Err(invalid(format!("a room's name needs 1 to {MAX_ID} bytes, got {length}")));
        }
        let access = access(relay, &parts.headers, &room)?;
        Ok(Self(room, access))
    }
}

fn access(relay: &Relay, headers: &HeaderMap, room: &str) -> Result<Access, Answer> {
    let needs = |flags| Answer::error(403, "FORBIDDEN", format!("start the relay with {flags}"));
    let allowed = &relay.options.allow_origin;
    check_origin(headers, allowed).map_err(|origin| needs(format!("--allow-origin {origin}")))?;
    let Some(tokens) = &relay.tokens else {
        let unknown = |host| needs(format!("--auth-key, or with --allow-origin http://{host}"));
        return check_host(headers, allowed).map(|()| Access::open()).map_err(unknown);
    };
    let value = headers.get(header::AUTHORIZATION).and_then(|it| it.to_str().ok()?.split_once(' '));
    let Some((_, token)) = value.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer")) else {
        let why = "this relay needs a token: send the header `Authorization: Bearer TOKEN`";
        return Err(Answer::error(401, "UNAUTHORIZED", why));
    };
    tokens.check(Some(token.trim()), room).map_err(|reason| match reason {
        CloseReason::Forbidden(why) => Answer::error(403, "FORBIDDEN", why),
        _ => Answer::error(401, "UNAUTHORIZED", reason.code_and_reason().1),
    })
}

/// The last state that is stored, and what came since.
async fn read(
    State(relay): State<Arc<Relay>>,
    Admitted(room, _): Admitted,
) -> Result<Response, Answer> {
    let opened = relay.registry.with_log(move |log| Follower::open(log, &room)).await;
    Ok(Json(opened.map_err(Answer::storage_failed)?.1).into_response())
}

#[derive(Deserialize)]
struct After {
    after: Option<String>,
}

/// Each action as an event, from now on or from where a reader has been.
async fn actions(
    State(relay): State<Arc<Relay>>,
    Admitted(room, access): Admitted,
    query: Result<Query<After>, QueryRejection>,
    headers: HeaderMap,
) -> Result<Response, Answer> {
    let last = headers.get("last-event-id").and_then(|value| value.to_str().ok());
    let after = last.map(ToString::to_string).or(query.map_err(invalid)?.0.after);
    let news =
        listen(&relay.registry, room, &access, after).await.map_err(Answer::storage_failed)?;
    // As a guest's connection, it ends with the token.
    let news = news.take_until(async move {
        match access.life {
            Some(life) => sleep(life).await,
            None => std::future::pending().await,
        }
    });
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
    Admitted(room, access): Admitted,
    request: Request,
) -> Result<Answer, Answer> {
    if !access.may_write {
        return Err(Answer::error(403, "READ_ONLY", "the token's role is `read`"));
    }
    let key = request.headers().get("idempotency-key").cloned();
    let body = timeout(BODY_TIMEOUT, Bytes::from_request(request, &())).await;
    let body = body.map_err(|_| invalid("the body did not arrive in time"))?.map_err(|why| {
        let max = relay.options.limits.max_message;
        let limit = format!("the body has more than {max} bytes: see --max-message");
        let is_large = why.status() == StatusCode::PAYLOAD_TOO_LARGE;
        if is_large { Answer::error(413, "TOO_LARGE", limit) } else { invalid(why) }
    })?;
    let perform = Perform::parse(&body).map_err(invalid)?;
    match key {
        Some(key) if key.is_empty() => Err(invalid("the header Idempotency-Key is empty")),
        Some(key) => Ok(idempotency::perform(relay, room, access, key.as_bytes(), perform).await),
        None => {
            let Perform { method, args, timeout } = perform;
            let call = Call { method, args, deadline: Instant::now() + timeout, key: None };
            relay.agents.perform(&room, &access, call).await.ok_or_else(Answer::timeout)
        }
    }
}
