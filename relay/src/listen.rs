//! Accepts HTTP connections, and closes idle ones. An upgraded WebSocket no longer counts as one.

use std::net::SocketAddr;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::ConnectInfo;
use futures_util::TryFutureExt as _;
use http_body_util::BodyExt as _;
use hyper::service::{Service as _, service_fn};
use hyper_util::rt::{TokioExecutor, TokioIo};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep_until};

use crate::socket::stopped;
use crate::{Relay, http};

/// How long a new connection may take to send its first request.
const FIRST_REQUEST: Duration = Duration::from_secs(10);
/// How long a connection may then be idle. Load balancers reuse theirs for up to 600 s, and answer
/// 502 if the relay closes one first.
const KEEP_ALIVE: Duration = Duration::from_secs(620);

/// What a connection is doing.
#[derive(Clone, Copy)]
struct Activity {
    /// How many requests are being answered.
    requests: usize,
    /// When the connection is closed, if it has no request.
    deadline: Instant,
    /// When it was accepted, or last finished a request.
    idle_since: Instant,
}

/// Counts a request until its response body has been sent.
struct Busy(watch::Sender<Activity>);

impl Busy {
    fn new(activity: &watch::Sender<Activity>) -> Self {
        activity.send_modify(|it| it.requests += 1);
        Self(activity.clone())
    }
}

impl Drop for Busy {
    fn drop(&mut self) {
        let now = Instant::now();
        self.0.send_modify(|it| {
            *it =
                Activity { requests: it.requests - 1, deadline: now + KEEP_ALIVE, idle_since: now };
        });
    }
}

/// Serves this listener until the relay shuts down and all requests are answered.
pub(crate) async fn serve(mut listener: TcpListener, relay: &Arc<Relay>) {
    let (app, mut stopping) = (http::app(relay.clone()), relay.stopping.clone());
    let mut open: Vec<(watch::Receiver<Activity>, JoinHandle<()>)> = Vec::new();
    loop {
        let (stream, peer) = tokio::select! {
            // Unlike tokio's, this `accept` pauses and retries after an error.
            accepted = axum::serve::Listener::accept(&mut listener) => accepted,
            () = stopped(&mut stopping) => break,
        };
        open.retain(|(_, task)| !task.is_finished());
        if open.len() >= relay.options.max_connections {
            let all = open.iter().map(|(activity, _)| *activity.borrow()).enumerate();
            let idlest = all.filter(|(_, it)| it.requests == 0).min_by_key(|(_, it)| it.idle_since);
            let Some((idlest, _)) = idlest else { continue };
            open.swap_remove(idlest).1.abort();
        }
        let idle_since = Instant::now();
        let deadline = idle_since + FIRST_REQUEST.min(relay.options.idle_timeout);
        let (activity, watched) = watch::channel(Activity { requests: 0, deadline, idle_since });
        let task = serve_connection(stream, peer, app.clone(), activity, stopping.clone());
        open.push((watched, tokio::spawn(task)));
    }
    drop(listener);
    for (_, task) in open {
        drop(task.await);
    }
}

async fn serve_connection(
    stream: TcpStream,
    peer: SocketAddr,
    app: Router,
    activity: watch::Sender<Activity>,
    mut stopping: watch::Receiver<bool>,
) {
    // Each frame is a complete message: send it at once instead of waiting for more data (Nagle).
    // If this fails, the socket works, but slower.
    let _ = stream.set_nodelay(true);
    let (app, watched) = (TowerToHyperService::new(app), activity.subscribe());
    let service = service_fn(move |mut request: hyper::Request<hyper::body::Incoming>| {
        request.extensions_mut().insert(ConnectInfo(peer));
        let busy = Busy::new(&activity);
        // The closure changes nothing. It ties `busy` to the body, which can be an event stream.
        let hold = move |error| {
            let _ = &busy;
            error
        };
        app.call(request).map_ok(|response| response.map(|body| body.map_err(hold)))
    });
    let builder = Builder::new(TokioExecutor::new());
    let mut connection =
        pin!(builder.serve_connection_with_upgrades(TokioIo::new(stream), service));
    tokio::select! {
        _ = &mut connection => {}
        () = timed_out(watched) => {}
        () = stopped(&mut stopping) => {
            connection.as_mut().graceful_shutdown();
            drop(connection.await);
        }
    }
}

/// Returns when a connection has been idle for too long.
async fn timed_out(mut activity: watch::Receiver<Activity>) {
    loop {
        let Activity { requests, deadline, .. } = *activity.borrow_and_update();
        tokio::select! {
            biased;
            Ok(()) = activity.changed() => {}
            () = sleep_until(deadline), if requests == 0 => return,
            else => return,
        }
    }
}
