//! Reads the parts of a request that several routes need: the token, the room and the body.

use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::{DefaultBodyLimit, FromRequest as _, FromRequestParts, Path, Query, Request};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, header};
use conflux::wire::relay::MAX_ID;
use serde::Deserialize;
use tokio::time::timeout;

use crate::Relay;
use crate::access::{Grant, authorize};
use crate::agents::Answer;
use crate::origin::{check_host, check_origin};
use crate::tokens::Scope;

/// How long a client may take to send a body.
const BODY_TIMEOUT: Duration = Duration::from_secs(300);

pub(super) fn invalid(why: impl ToString) -> Answer {
    Answer::error(400, "INVALID_ARGUMENT", why)
}

pub(super) fn check_may_write(grant: &Grant) -> Result<(), Answer> {
    let refusal = || Answer::error(403, "READ_ONLY", "the token's role is `read`");
    if grant.access.may_write { Ok(()) } else { Err(refusal()) }
}

#[derive(Deserialize)]
struct InPath {
    room: String,
}

#[derive(Deserialize)]
struct Named {
    name: Option<String>,
}

/// The room that a request names, and what its sender may do there.
pub(super) struct Admitted(pub(super) String, pub(super) Grant);

impl FromRequestParts<Arc<Relay>> for Admitted {
    type Rejection = Answer;

    async fn from_request_parts(parts: &mut Parts, relay: &Arc<Relay>) -> Result<Self, Answer> {
        let Path(InPath { mut room }) =
            Path::from_request_parts(parts, relay).await.map_err(invalid)?;
        // URL parsers remove `.` and `..` from a path, however they are encoded.
        if room == "-" {
            room =
                Query::<Named>::try_from_uri(&parts.uri).map_err(invalid)?.0.name.unwrap_or(room);
        }
        if !(1..=MAX_ID).contains(&room.len()) {
            let length = room.len();
            return Err(invalid(format!("a room name must be 1 to {MAX_ID} bytes, got {length}")));
        }
        relay.options.check_room_name(&room).map_err(invalid)?;
        let grant = grant(relay, &parts.headers, Some(Scope::Room(room.clone()))).await?;
        Ok(Self(room, grant))
    }
}

/// The grant for all rooms that the request's token covers.
impl FromRequestParts<Arc<Relay>> for Grant {
    type Rejection = Answer;

    async fn from_request_parts(parts: &mut Parts, relay: &Arc<Relay>) -> Result<Self, Answer> {
        grant(relay, &parts.headers, None).await
    }
}

async fn grant(relay: &Relay, headers: &HeaderMap, wanted: Option<Scope>) -> Result<Grant, Answer> {
    let needs = |flags| Answer::error(403, "FORBIDDEN", format!("start the relay with {flags}"));
    let allowed = &relay.options.allow_origin;
    check_origin(headers, allowed).map_err(|origin| needs(format!("--allow-origin {origin}")))?;
    let value = headers.get(header::AUTHORIZATION).and_then(|it| it.to_str().ok()?.split_once(' '));
    let bearer = value.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer"));
    if relay.tokens.is_none() {
        let unknown = |host| needs(format!("--auth-key, or with --allow-origin http://{host}"));
        check_host(headers, allowed).map_err(unknown)?;
    } else if bearer.is_none() {
        let why = "this relay needs a token: send the header `Authorization: Bearer TOKEN`";
        return Err(Answer::error(401, "UNAUTHORIZED", why));
    }
    Ok(authorize(relay, bearer.map(|(_, token)| token.trim()), wanted).await?)
}

/// Receives a body of at most `max` bytes, unless the token is revoked in the meantime. `advice` is for
/// a larger one.
pub(super) async fn body(
    grant: &Grant,
    mut request: Request,
    (max, advice): (usize, &str),
) -> Result<Bytes, Answer> {
    DefaultBodyLimit::max(max).apply(&mut request);
    let body = tokio::select! {
        biased;
        reason = grant.revoked() => return Err(reason.into()),
        body = timeout(BODY_TIMEOUT, Bytes::from_request(request, &())) => body,
    };
    body.map_err(|_| invalid("the body did not arrive in time"))?.map_err(|why| {
        let limit = format!("the body is larger than {max} bytes: {advice}");
        let is_large = why.status() == StatusCode::PAYLOAD_TOO_LARGE;
        if is_large { Answer::error(413, "TOO_LARGE", limit) } else { invalid(why) }
    })
}
