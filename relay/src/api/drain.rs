//! Reads the rest of a refused request. Closing a socket with unread data resets the connection, and
//! the client would lose the response that says what was wrong.

use std::time::Duration;

use axum::body::{Body, BodyDataStream, HttpBody as _};
use axum::extract::Request;
use axum::http::header;
use futures_util::{StreamExt as _, stream};
use tokio::time::timeout;

/// By then a client has had time to read the response.
const LINGER: Duration = Duration::from_secs(2);

/// A body that has not ended. Dropping it discards the rest.
struct Unread(Option<BodyDataStream>);

impl Drop for Unread {
    fn drop(&mut self) {
        let Some(mut rest) = self.0.take() else { return };
        let discard = async move { while let Some(Ok(_)) = rest.next().await {} };
        tokio::spawn(async { timeout(LINGER, discard).await });
    }
}

pub(super) async fn drain_on_drop(request: Request) -> Request {
    // A client that expects `100 Continue` sends nothing until the body is read.
    if request.body().is_end_stream() || request.headers().contains_key(header::EXPECT) {
        return request;
    }
    let next = |mut unread: Unread| async move {
        let chunk = unread.0.as_mut()?.next().await;
        unread.0.take_if(|_| chunk.is_none());
        Some((chunk?, unread))
    };
    request.map(|body| {
        Body::from_stream(stream::unfold(Unread(Some(body.into_data_stream())), next).fuse())
    })
}
