//! `/api/rooms/NAME/files/ID`: uploads, downloads and removes a room's files. Bodies are streamed,
//! so a request holds about one piece in memory.

use std::sync::Arc;
use std::time::Duration;

use axum::Json;
use axum::body::{Body, BodyDataStream, Bytes};
use axum::extract::{FromRequestParts, Path, Query, State};
use axum::http::request::Parts;
use axum::http::{HeaderMap, StatusCode, header};
use axum::response::{IntoResponse as _, Response};
use conflux_relay::log::{FileError, FileKey, Files, Inventory, PIECE, Quota, Seen, UNIT};
use futures_util::{StreamExt as _, stream};
use serde::Deserialize;
use serde_json::{Value, json};
use tokio::task::spawn_blocking;
use tokio::time::timeout;

use super::extract::{Admitted, check_may_write, invalid};
use crate::Relay;
use crate::access::Grant;
use crate::agents::Answer;

/// An upload ends if none of its bytes arrive for so long.
const STALLED: Duration = Duration::from_secs(60);

/// A browser must never render a file, which may be HTML or SVG, in the relay's origin. Its type is in
/// the app's reference to it.
const INERT: [(header::HeaderName, &str); 4] = [
    (header::CONTENT_TYPE, "application/octet-stream"),
    (header::CONTENT_DISPOSITION, "attachment"),
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (header::CONTENT_SECURITY_POLICY, "sandbox; default-src 'none'"),
];

impl From<FileError> for Answer {
    fn from(error: FileError) -> Self {
        let (status, code) = match error {
            FileError::Log(_) => (503, "STORAGE_FAILED"),
            FileError::NoRoom => (404, "ROOM_NOT_FOUND"),
            FileError::RoomDeleted => (410, "ROOM_DELETED"),
            FileError::Missing => (404, "FILE_NOT_FOUND"),
            FileError::Removed => (410, "FILE_REMOVED"),
            FileError::WrongHash => (400, "INVALID_ARGUMENT"),
            FileError::TooLarge(..) => (413, "TOO_LARGE"),
            FileError::RoomFull(_) | FileError::RelayFull(_) => (413, "QUOTA_EXCEEDED"),
        };
        Self::error(status, code, error)
    }
}

pub(super) fn check_id(id: &str) -> Result<(), Answer> {
    if id.len() == 64 && id.bytes().all(|it| matches!(it, b'0'..=b'9' | b'a'..=b'f')) {
        return Ok(());
    }
    let got: String = id.chars().take(80).collect();
    let why = "a file's id must be its SHA-256, as 64 lower-case hexadecimal digits";
    Err(invalid(format!("{why}, got {got:?}")))
}

pub(super) async fn open_files(relay: &Relay) -> Result<(Arc<dyn Inventory>, Quota), Answer> {
    let why = "this relay stores no files: start it with --files BYTES";
    let unsupported = || Answer::error(404, "UNSUPPORTED", why);
    let quota = relay.options.quota().ok_or_else(unsupported)?;
    let opened = relay.registry.logs.open().await.map_err(Answer::storage_failed)?;
    Ok((opened.files.clone().ok_or_else(unsupported)?, quota))
}

#[derive(Deserialize)]
struct Id {
    id: String,
}

/// The file that a request names.
#[derive(Clone)]
pub(super) struct Target {
    files: Arc<dyn Files>,
    key: FileKey,
    seen: Seen,
    quota: Quota,
    grant: Grant,
}

impl FromRequestParts<Arc<Relay>> for Target {
    type Rejection = Answer;

    async fn from_request_parts(parts: &mut Parts, relay: &Arc<Relay>) -> Result<Self, Answer> {
        let Admitted(room, grant) = Admitted::from_request_parts(parts, relay).await?;
        if !parts.method.is_safe() {
            check_may_write(&grant)?;
        }
        let Path(Id { id }) = Path::from_request_parts(parts, relay).await.map_err(invalid)?;
        check_id(&id)?;
        let Query(seen) = Query::try_from_uri(&parts.uri).map_err(invalid)?;
        let (files, quota) = open_files(relay).await?;
        Ok(Self { files, key: FileKey { room, id }, seen, quota, grant })
    }
}

impl Target {
    /// Calls the storage on a thread that may block.
    async fn call<T: Send + 'static>(
        &self,
        call: impl FnOnce(&dyn Files, &FileKey) -> Result<T, FileError> + Send + 'static,
    ) -> Result<T, Answer> {
        self.grant.check()?;
        let (files, key) = (self.files.clone(), self.key.clone());
        Ok(spawn_blocking(move || call(&*files, &key)).await.map_err(Answer::storage_failed)??)
    }
}

/// A header with a number of bytes.
fn number(headers: &HeaderMap, name: &str) -> Result<Option<u64>, Answer> {
    let parse = |value: &header::HeaderValue| {
        let number = value.to_str().ok().and_then(|text| text.parse().ok());
        number.ok_or_else(|| invalid(format!("{name} must be a number of bytes, got {value:?}")))
    };
    headers.get(name).map(parse).transpose()
}

/// Stores a file, or with `Upload-Offset` and `Upload-Length` a part of it.
pub(super) async fn upload(
    State(relay): State<Arc<Relay>>,
    target: Target,
    headers: HeaderMap,
    body: Body,
) -> Result<Json<Value>, Answer> {
    let mut offset = number(&headers, "Upload-Offset")?.unwrap_or_default();
    let size = number(&headers, "Upload-Length")?.or(number(&headers, "Content-Length")?);
    let size =
        size.ok_or_else(|| invalid("send the file's size as Content-Length or Upload-Length"))?;
    let misplaced = || {
        let why = format!("a part must begin and end at a multiple of {UNIT} bytes");
        invalid(format!("{why} within the file's {size} bytes, or at its end"))
    };
    if !offset.is_multiple_of(UNIT) || offset > size {
        return Err(misplaced());
    }
    let Target { seen, quota, .. } = target;
    // Uploads write in turns, so that an append waits for one piece at most.
    let turn = relay.file_writes.lock().await;
    let mut file = target.call(move |files, key| files.begin(key, size, seen, quota)).await?;
    drop(turn);
    let (mut body, mut rest, mut added) = (body.into_data_stream(), Bytes::new(), 0);
    loop {
        let piece = next_piece(&mut body, &mut rest).await?;
        let end = offset + piece.len() as u64;
        if end > size || (end < size && !end.is_multiple_of(UNIT)) {
            return Err(misplaced());
        } else if piece.is_empty() {
            break;
        }
        let _turn = relay.file_writes.lock().await;
        let stored = target.call(move |files, key| files.put(key, file, offset, &piece)).await?;
        (file, added, offset) = (stored.0, added + stored.1, end);
    }
    if file.received == size && !file.is_verified {
        // Hashing takes a core, and the rooms need the others.
        let _turn = relay.file_checks.lock().await;
        file = target.call(move |files, key| files.verify(key, file)).await?;
    }
    Ok(Json(json!({ "received": file.received, "added": added })))
}

/// The next [`PIECE`] bytes of a body, or fewer at its end. `rest` has what was read beyond them.
async fn next_piece(body: &mut BodyDataStream, rest: &mut Bytes) -> Result<Vec<u8>, Answer> {
    let mut piece = Vec::new();
    loop {
        piece.extend_from_slice(&rest.split_to(rest.len().min(PIECE - piece.len())));
        if piece.len() == PIECE {
            return Ok(piece);
        }
        *rest = match timeout(STALLED, body.next()).await {
            Ok(None) => return Ok(piece),
            Ok(Some(Ok(bytes))) => bytes,
            _ => return Err(Answer::error(408, "TIMEOUT", "the upload has stalled: retry")),
        };
    }
}

/// The first and the last byte that a `Range` header asks for. HTTP allows ignoring any other.
fn range(headers: &HeaderMap, size: u64) -> Option<(u64, u64)> {
    let range = headers.get(header::RANGE)?.to_str().ok()?.strip_prefix("bytes=")?;
    let (first, last) = range.split_once('-')?;
    let last = if last.is_empty() { u64::MAX } else { last.parse().ok()? };
    Some((first.parse().ok()?, last.min(size.checked_sub(1)?)))
        .filter(|(first, last)| first <= last)
}

pub(super) async fn download(target: Target, headers: HeaderMap) -> Result<Response, Answer> {
    let seen = target.seen;
    let file = target.call(move |files, key| files.find(key, seen)).await?;
    let range = range(&headers, file.size);
    let (first, end) = range.map_or((0, file.size), |(first, last)| (first, last + 1));
    // After an error the connection ends before the announced length.
    let pieces = stream::try_unfold((target, first), move |(target, offset)| async move {
        if offset == end {
            return Ok(None);
        }
        let read = target.call(move |files, key| files.read_file(key, file, offset)).await;
        let mut bytes = read.map_err(|_| "the file cannot be read any more")?;
        bytes.truncate((end - offset) as usize);
        let next = offset + bytes.len() as u64;
        Ok::<_, &str>(Some((bytes, (target, next))))
    });
    let length = [(header::CONTENT_LENGTH, end - first)];
    let response = (INERT, length, Body::from_stream(pieces));
    let Some((first, last)) = range else { return Ok(response.into_response()) };
    let range = [(header::CONTENT_RANGE, format!("bytes {first}-{last}/{}", file.size))];
    Ok((StatusCode::PARTIAL_CONTENT, range, response).into_response())
}

/// The relay cannot know who relies on a file, and no rule of the room sees this request.
pub(super) async fn remove(
    State(relay): State<Arc<Relay>>,
    target: Target,
) -> Result<Json<Value>, Answer> {
    if relay.tokens.is_some() && !target.grant.access.is_judge() {
        let why = "this token cannot remove a file: remove it on your server";
        return Err(Answer::error(403, "FORBIDDEN", why));
    }
    let Target { seen, quota, .. } = target;
    target.call(move |files, key| files.remove(key, seen, quota)).await?;
    Ok(Json(json!({})))
}
