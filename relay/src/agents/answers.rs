//! Answers to HTTP requests, and how they are stored under an `Idempotency-Key`.
//!
//! The stored text is `[status, body]`, and a field of the body identifies the request. An attempt without
//! an outcome is stored as a timeout. Relays before 0.5.0 may have left texts without that field, or empty ones.

use axum::Json;
use axum::http::{HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use conflux::client::Outcome;
use conflux::room::GuestId;
use conflux::store::{Failure, Seq, SessionRef};
use conflux_relay::log::Swap;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use super::contents::json;
use crate::queue::CloseReason;

/// After these errors a perform has had no effect, and may succeed later.
const RETRIABLE: [&str; 2] = ["UNKNOWN_METHOD", "BUSY"];

/// An HTTP status and a JSON body.
#[derive(Clone, Serialize, Deserialize)]
pub(crate) struct Answer(u16, Box<Body>);

#[derive(Clone, Default, Serialize, Deserialize)]
struct Body {
    #[serde(skip_serializing_if = "Option::is_none")]
    action: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<Failure>,
    /// Only in stored answers: the request's fingerprint, and its attempt while that is pending.
    #[serde(skip_serializing_if = "Option::is_none")]
    request: Option<(String, Option<Attempt>)>,
}

/// Identifies a perform that may have been sent to a judge.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Attempt {
    pub(crate) guest: GuestId,
    pub(crate) session: SessionRef,
    pub(crate) seq: Seq,
}

impl Answer {
    pub(crate) fn error(status: u16, code: &str, message: impl ToString) -> Self {
        let error = Some(Failure::new(code, message.to_string()));
        Self(status, Box::new(Body { error, ..Body::default() }))
    }

    pub(crate) fn storage_failed(why: impl ToString) -> Self {
        Self::error(503, "STORAGE_FAILED", why)
    }

    pub(crate) fn deleted() -> Self {
        Self::error(410, "ROOM_DELETED", "the room was deleted")
    }

    pub(crate) fn running() -> Self {
        let why = "a request with this Idempotency-Key is still in progress: retry later";
        Self::error(409, "RUNNING", why)
    }

    pub(crate) fn timeout() -> Self {
        Self::error(504, "TIMEOUT", "the perform was not settled in time; it may still take effect")
    }

    /// Whether it leaves open if the perform has taken effect.
    pub(crate) fn is_uncertain(&self) -> bool {
        self.0 == 504
    }
}

impl From<Outcome> for Answer {
    fn from(outcome: Outcome) -> Self {
        match outcome {
            Outcome::Action(action) => {
                Self(200, Box::new(Body { action: Some(json(&action)), ..Body::default() }))
            }
            Outcome::Nothing => Self(200, Box::default()),
            Outcome::Failed(Failure { code, message }) => {
                Self::error(if code == "OUTCOME_UNKNOWN" { 504 } else { 422 }, &code, message)
            }
        }
    }
}

/// Why authorization has failed.
impl From<CloseReason> for Answer {
    fn from(reason: CloseReason) -> Self {
        match reason {
            CloseReason::Forbidden(why) => Self::error(403, "FORBIDDEN", why),
            CloseReason::Stopped(why) => Self::storage_failed(why),
            _ => Self::error(401, "UNAUTHORIZED", reason.code_and_reason().1),
        }
    }
}

impl IntoResponse for Answer {
    fn into_response(self) -> Response {
        let status = StatusCode::from_u16(self.0).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
        let challenge = [(header::WWW_AUTHENTICATE, HeaderValue::from_static("Bearer"))];
        (status, (self.0 == 401).then_some(challenge), Json(self.1)).into_response()
    }
}

/// An `Idempotency-Key`, as one request uses it.
#[derive(Clone)]
pub(crate) struct Key {
    pub(crate) room: String,
    /// A hash of the room, the token's subject and the key.
    pub(crate) id: String,
    /// A hash of the method and the arguments.
    pub(crate) fingerprint: String,
    /// What was stored under it when this request last looked.
    pub(crate) stored: Option<String>,
}

/// How far earlier requests with a key have come.
pub(crate) enum Progress {
    NotRun,
    Sent(Attempt),
    Answered(Answer),
    /// The key belongs to another method or other arguments.
    OtherRequest,
    /// An older relay has started a perform, and has stored neither its outcome nor its session.
    Unknown,
}

impl Key {
    pub(crate) fn progress(&self) -> Progress {
        let Some(stored) = &self.stored else { return Progress::NotRun };
        let Ok(mut answer) = serde_json::from_str::<Answer>(stored) else {
            return Progress::Unknown;
        };
        let is_retriable = answer.1.error.as_ref().is_some_and(|it| RETRIABLE.contains(&&*it.code));
        match answer.1.request.take() {
            Some((fingerprint, _)) if fingerprint != self.fingerprint => Progress::OtherRequest,
            Some((_, Some(attempt))) => Progress::Sent(attempt),
            _ if answer.is_uncertain() => Progress::Unknown,
            _ if is_retriable => Progress::NotRun,
            _ => Progress::Answered(answer),
        }
    }

    /// The change that stores an attempt.
    pub(crate) fn sent(&self, attempt: Attempt) -> Swap {
        self.swap(Answer::timeout(), Some(attempt))
    }

    /// The change that stores the answer.
    pub(crate) fn answered(&self, answer: Answer) -> Swap {
        self.swap(answer, None)
    }

    fn swap(&self, mut answer: Answer, attempt: Option<Attempt>) -> Swap {
        answer.1.request = Some((self.fingerprint.clone(), attempt));
        let to = serde_json::to_string(&answer).unwrap_or_default();
        Swap { room: self.room.clone(), id: self.id.clone(), from: self.stored.clone(), to }
    }
}
