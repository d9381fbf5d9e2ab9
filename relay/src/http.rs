//! Requests by HTTP: who may open a WebSocket, files, and what the relay says about itself.

use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;

use axum::Router;
use axum::extract::ws::rejection::WebSocketUpgradeRejection;
use axum::extract::{ConnectInfo, Query, Request, State, WebSocketUpgrade};
use axum::http::{HeaderMap, HeaderValue, StatusCode, header};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use conflux::wire::relay::{MAX_ENVELOPE, MAX_ID};
use serde::Deserialize;
use tower_http::set_header::SetResponseHeaderLayer;

use crate::clusters::{Node, Permit};
use crate::guests::Admission;
use crate::origin::check_origin;
use crate::queue::CloseReason;
use crate::site::Site;
use crate::{Relay, addresses, api, clusters, guests, services};

/// The buffer in which a guest's messages arrive, in bytes. Each guest has one all the time.
const READ_BUFFER: usize = 8 << 10;

#[derive(Deserialize)]
struct JoinQuery {
    room: Option<String>,
    id: Option<String>,
    /// See [`Node`].
    client: Option<u64>,
    /// Present if this client was connected before.
    back: Option<String>,
    /// A node of a cluster must say that it understands notices: see [`crate::socket`].
    notices: Option<String>,
}

#[derive(Deserialize)]
struct ServiceQuery {
    /// Present for the socket that carries the service's rooms.
    streams: Option<String>,
}

/// Everything that the relay answers.
pub(crate) fn app(relay: Arc<Relay>) -> Router {
    let site = Site::new(&relay.options, relay.tokens.as_ref().map(|it| it.keyring.clone()));
    // The demo is rebuilt often, so a browser must ask each time whether a file has changed.
    let fresh = SetResponseHeaderLayer::overriding(
        header::CACHE_CONTROL,
        HeaderValue::from_static("no-cache"),
    );
    // The static folder may have its own `api` folder.
    let files = async move |request: Request| {
        let is_api = api::is_api(request.uri());
        let response = site.serve(request).await.into_response();
        let is_missing = is_api && response.status().is_client_error();
        if is_missing { api::not_found().into_response() } else { response }
    };
    let api = api::routes().fallback(files).layer(api::cors(relay.options.allow_origin.clone()));
    Router::new()
        .route("/ws", get(enter))
        .route("/ws/judges", get(service))
        .route("/healthz", get(health))
        .route("/readyz", get(ready))
        .route("/metrics", get(metrics))
        .merge(api)
        .layer(fresh)
        .with_state(relay)
}

/// Whether the relay works. If not, it has to be started again.
async fn health(State(relay): State<Arc<Relay>>) -> Response {
    match relay.registry.logs.check().await {
        Ok(()) => "ok\n".into_response(),
        Err(why) => (StatusCode::SERVICE_UNAVAILABLE, why + "\n").into_response(),
    }
}

/// Whether the relay takes guests now.
async fn ready(State(relay): State<Arc<Relay>>) -> Response {
    let is_stopping = *relay.stopping.borrow();
    let ready = match is_stopping {
        true => Err("the relay is shutting down".into()),
        false => relay.registry.logs.check_ready().await,
    };
    match ready {
        Ok(()) => health(State(relay)).await,
        Err(why) => (StatusCode::SERVICE_UNAVAILABLE, why + "\n").into_response(),
    }
}

/// What the relay has counted, for Prometheus.
async fn metrics(State(relay): State<Arc<Relay>>) -> Response {
    relay.metrics.connections.set(relay.clusters.connections() as u64);
    relay.metrics.rooms.set(relay.registry.count() as u64);
    if let Some(bytes) = relay.registry.logs.file_bytes().await {
        relay.metrics.file_bytes.set(bytes);
    }
    let kind = "application/openmetrics-text; version=1.0.0; charset=utf-8";
    ([(header::CONTENT_TYPE, kind)], relay.metrics.text()).into_response()
}

/// Handles a request for a WebSocket. Pages cannot see why one was refused, so they ask with a plain
/// request at the same address, which is answered with the reason.
async fn enter(
    State(relay): State<Arc<Relay>>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    Query(query): Query<JoinQuery>,
    headers: HeaderMap,
    upgrade: Result<WebSocketUpgrade, WebSocketUpgradeRejection>,
) -> Response {
    let answer = admit(&relay, peer.ip(), query, &headers);
    let Ok(upgrade) = upgrade else {
        let (status, why) = match answer {
            Err(refusal) => refusal,
            Ok(Entrance::Room {
                admission:
                    Admission { refused: Some(why), .. } | Admission { over_limit: Some(why), .. },
                ..
            }) => (StatusCode::FORBIDDEN, why.code_and_reason().1.into()),
            Ok(_) => (StatusCode::OK, "ready for a WebSocket connection".into()),
        };
        // Whoever may not connect may still know why.
        let anybody = (header::ACCESS_CONTROL_ALLOW_ORIGIN, "*");
        return (status, [anybody], format!("conflux-relay: {why}\n")).into_response();
    };
    match answer {
        Err((status, why)) => {
            tracing::info!("refused: {why}");
            relay.metrics.refused(status.as_u16());
            (status, why).into_response()
        }
        Ok(Entrance::Room { permit, room, admission }) => {
            let max = relay.options.limits.max_message;
            upgrade
                .read_buffer_size(READ_BUFFER)
                .max_message_size(max)
                .max_frame_size(max)
                .on_upgrade(move |socket| guests::serve(relay, permit, socket, room, admission))
        }
        Ok(Entrance::Cluster { permit, node }) => {
            let connection = relay.clusters.enter(&permit, node);
            upgrade
                .max_message_size(MAX_ENVELOPE)
                .max_frame_size(MAX_ENVELOPE)
                .on_upgrade(move |socket| clusters::serve(relay, permit, socket, connection))
        }
    }
}

/// Handles a service's request for one of its two WebSockets.
async fn service(
    State(relay): State<Arc<Relay>>,
    Query(query): Query<ServiceQuery>,
    headers: HeaderMap,
    upgrade: WebSocketUpgrade,
) -> Result<Response, (StatusCode, &'static str)> {
    check_origin(&headers, &relay.options.allow_origin)
        .map_err(|_| (StatusCode::FORBIDDEN, "this origin is not allowed"))?;
    let permit =
        relay.clusters.reserve().ok_or((StatusCode::SERVICE_UNAVAILABLE, "the relay is full"))?;
    let upgrade =
        upgrade.max_message_size(services::MAX_MESSAGE).max_frame_size(services::MAX_MESSAGE);
    Ok(match query.streams {
        Some(_) => upgrade.on_upgrade(|socket| services::serve_streams(relay, permit, socket)),
        None => upgrade.on_upgrade(|socket| services::serve(relay, permit, socket)),
    })
}

/// Where a request leads.
enum Entrance {
    /// To a room.
    Room { permit: Permit, room: String, admission: Admission },
    /// To a cluster.
    Cluster { permit: Permit, node: Node },
}

/// Checks the origin, the names and the limits of connections.
fn admit(
    relay: &Relay,
    peer: IpAddr,
    query: JoinQuery,
    headers: &HeaderMap,
) -> Result<Entrance, (StatusCode, String)> {
    let origin = check_origin(headers, &relay.options.allow_origin).map_err(|origin| {
        format!("the origin {origin} is not allowed: start the relay with --allow-origin {origin}")
    });
    let name = |value: Option<String>, what: &str| {
        let why = match value {
            Some(value) if !value.is_empty() && value.len() <= MAX_ID => return Ok(value),
            Some(value) => format!("{what} must be 1 to {MAX_ID} bytes, got {}", value.len()),
            None => format!("{what} is required: connect to /ws?room=NAME"),
        };
        Err((StatusCode::BAD_REQUEST, why))
    };
    let id = query.id.map(|id| name(Some(id), "id")).transpose();
    let (room, id) = (name(query.room, "room")?, id?);
    let full = (StatusCode::SERVICE_UNAVAILABLE, "the relay is full".into());
    let mut permit = relay.clusters.reserve().ok_or(full)?;
    let (max, proxies) = (relay.options.max_per_address, &relay.options.proxy);
    let address = addresses::client(peer, headers, proxies);
    let place = address.map(|address| relay.addresses.take(address, max));
    let is_full = matches!(place, Some(None));
    permit.place = place.flatten();
    let full = format!("your address has {max} connections: see --max-per-address");
    let Some(id) = id else {
        let refusal = origin.err().or(relay.options.check_room_name(&room).err().map(Into::into));
        let refused = refusal.map(|why| CloseReason::Forbidden(why.into()));
        let over_limit = is_full.then_some(CloseReason::Full(full));
        let admission = Admission { refused, over_limit, is_service: false };
        return Ok(Entrance::Room { permit, room, admission });
    };
    origin.map_err(|why| (StatusCode::FORBIDDEN, why))?;
    if relay.tokens.is_some() && !relay.options.allow_clusters {
        let why = "this relay requires tokens: start it with --allow-clusters to accept clusters";
        return Err((StatusCode::FORBIDDEN, why.into()));
    }
    if is_full {
        return Err((StatusCode::TOO_MANY_REQUESTS, full));
    }
    if query.notices.is_none() {
        let why = "the relay no longer serves this version of Conflux: update the node";
        return Err((StatusCode::BAD_REQUEST, why.into()));
    }
    let node = Node { room, id, client: query.client, is_back: query.back.is_some() };
    Ok(Entrance::Cluster { permit, node })
}
