//! The socket `/ws/judges`, on which a service receives announcements.
//! `docs/internals/server.md` has the protocol.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::extract::ws::{Message, WebSocket};
use conflux_relay::log::Duty;
use serde::Deserialize;
use serde::de::DeserializeOwned;
use tokio::sync::mpsc;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::recovery;
use super::reports::{self, News};
use super::wakeups::{self, Notice};
use crate::Relay;
use crate::access::{Grant, authorize};
use crate::bus::{Announcement, Offer};
use crate::clusters::Permit;
use crate::options::Judges;
use crate::queue::{CloseReason, lock};
use crate::random;
use crate::room::Registry;
use crate::socket::{self, End, stopped};
use crate::tokens::Scope;

/// The size limit of a service's message, in bytes.
pub(crate) const MAX_MESSAGE: usize = 64 << 10;
/// How many announcements, and how many reports, may be queued.
const MAX_QUEUE: usize = 10_000;
/// A service sends a message every 2 s. After this much silence, it gets no more rooms.
const SILENCE: Duration = Duration::from_secs(6);
const HELLO_TIMEOUT: Duration = Duration::from_secs(2);
const TICK: Duration = Duration::from_millis(100);
const SHARE_EVERY: Duration = Duration::from_secs(1);
const UNSERVED: &str = "no server runs this room, and performs wait until one does: start your \
                        server, or let pages run it by starting the relay with --judges all";

/// A service's first message. Without `room` and `prefix`, it serves all that its token covers.
#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Hello {
    token: Option<String>,
    room: Option<String>,
    prefix: Option<String>,
    version: u32,
    idle_timeout: u32,
    seeds: bool,
    mirrors: bool,
    /// It has an `onOpen` hook, which may run effects.
    opens: bool,
}

/// Any later message. The relay answers each with `{}`.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Update {
    token: Option<String>,
    /// A room, and what has happened to it.
    report: Option<(String, News)>,
    /// A room that the service cannot open, and the code and the message for its guests.
    failed: Option<(String, String, String)>,
    /// The service is shutting down, and takes no more rooms.
    draining: bool,
}

/// Runs the dispatcher's timers for as long as the relay runs.
pub(crate) async fn dispatch(registry: Arc<Registry>) {
    let find_peers = async {
        loop {
            if let Some(peers) = registry.logs.peers().await {
                lock(&registry.dispatcher).set_peers(peers);
            }
            sleep(SHARE_EVERY).await;
        }
    };
    let tick = async {
        let mut shared = Instant::now();
        loop {
            sleep(TICK).await;
            let mut dispatcher = lock(&registry.dispatcher);
            dispatcher.tick();
            if shared.elapsed() >= SHARE_EVERY {
                shared = Instant::now();
                dispatcher.share();
            }
            let unserved = dispatcher.take_unserved();
            drop(dispatcher);
            for room in unserved {
                reports::tell_guests(&registry, &room, "NO_JUDGE".into(), UNSERVED.into());
            }
        }
    };
    tokio::join!(find_peers, tick);
}

pub(crate) async fn serve(relay: Arc<Relay>, _permit: Permit, mut socket: WebSocket) {
    let Err(end) = run(&relay, &mut socket).await;
    tracing::info!(reason = ?end, "service disconnected");
    socket::close(&relay, socket, end).await;
}

async fn run(relay: &Relay, socket: &mut WebSocket) -> Result<Infallible, End> {
    let hello: Hello = receive(socket, Instant::now() + HELLO_TIMEOUT).await?;
    let wanted = hello.room.map(Scope::Room).or(hello.prefix.map(Scope::Prefix));
    let grant = authorize_service(relay, hello.token.as_deref(), wanted).await?;
    tracing::info!(rooms = ?grant.scope, version = hello.version, "service connected");
    let Hello { version, idle_timeout, seeds, mirrors, opens, .. } = hello;
    let rooms = grant.scope.clone();
    let offer = Offer { id: random(), rooms, version, idle_timeout, seeds, mirrors, opens };
    let (sender, announcements) = mpsc::channel(MAX_QUEUE);
    let (registry, mut stopping) = (&relay.registry, relay.stopping.clone());
    lock(&registry.dispatcher).connect(offer.clone(), sender);
    let duties = [mirrors.then_some(Duty::Mirror), opens.then_some(Duty::Effects)];
    let duties: Vec<_> = duties.into_iter().flatten().collect();
    let (due, notices) = mpsc::channel(1);
    let end = tokio::select! {
        end = exchange(relay, socket, &offer, grant, (announcements, notices)) => end,
        never = recovery::recover(registry, &offer, &duties) => match never {},
        never = wakeups::follow(registry, &offer, due) => match never {},
        () = stopped(&mut stopping) => Err(Some(CloseReason::GoingAway)),
    };
    lock(&registry.dispatcher).disconnect(offer.id);
    end
}

/// Reads a first message that has only a token.
pub(super) async fn authenticate(relay: &Relay, socket: &mut WebSocket) -> Result<(), End> {
    let Hello { token, .. } = receive(socket, Instant::now() + SILENCE).await?;
    Ok(authorize_service(relay, token.as_deref(), None).await.map(drop)?)
}

async fn authorize_service(
    relay: &Relay,
    token: Option<&str>,
    wanted: Option<Scope>,
) -> Result<Grant, CloseReason> {
    if relay.options.judges() != Judges::Role {
        let why =
            "users can run rooms on this relay: start it with --auth-key, and without --judges all";
        return Err(CloseReason::Forbidden(why.into()));
    }
    let grant = authorize(relay, token, wanted).await?;
    let why = "announcements require a token with the role `judge`";
    grant.access.is_judge().then_some(grant).ok_or(CloseReason::Forbidden(why.into()))
}

async fn exchange(
    relay: &Relay,
    socket: &mut WebSocket,
    offer: &Offer,
    mut grant: Grant,
    (mut announcements, mut notices): (mpsc::Receiver<Announcement>, mpsc::Receiver<Notice>),
) -> Result<Infallible, End> {
    let (unstored, queued) = mpsc::channel(MAX_QUEUE);
    tokio::spawn(reports::store(relay.registry.clone(), queued));
    let (mut heard, mut ended) = (Instant::now(), Box::pin(grant.clone().ended()));
    send(socket, "{}".into()).await?;
    loop {
        tokio::select! {
            reason = &mut ended => return Err(Some(reason)),
            Some(announcement) = announcements.recv() => {
                let (Announcement::Join { room, .. } | Announcement::Leave { room }) = &announcement;
                if grant.allows(room) && prepare_seed(relay, socket, offer, &announcement).await? {
                    send(socket, serde_json::to_string(&announcement).unwrap_or_default()).await?;
                }
            }
            Some((room, message)) = notices.recv() => {
                if grant.allows(&room) {
                    send(socket, message.to_string()).await?;
                }
            }
            update = receive(socket, heard + SILENCE) => {
                let Update { token, report, failed, draining } = update?;
                heard = Instant::now();
                if let Some(token) = token {
                    grant = authorize_service(relay, Some(&token), Some(grant.scope)).await?;
                    ended.set(grant.clone().ended());
                }
                if let Some(report) = report.filter(|(room, _)| grant.allows(room)) {
                    // If a report is lost, the room is opened again.
                    drop(unstored.try_send(report));
                }
                if let Some((room, code, message)) = failed.filter(|(room, ..)| grant.allows(room)) {
                    relay.metrics.judge_failures.inc();
                    reports::tell_guests(&relay.registry, &room, code, message);
                }
                if draining {
                    lock(&relay.registry.dispatcher).disconnect(offer.id);
                }
                send(socket, "{}".into()).await?;
            }
        }
    }
}

/// `onDelete` must run before a room of the same name is seeded, or `seed` would find the deleted content.
/// Returns `false` if the announcement has to be repeated later.
async fn prepare_seed(
    relay: &Relay,
    socket: &mut WebSocket,
    offer: &Offer,
    announcement: &Announcement,
) -> Result<bool, End> {
    let Announcement::Join { room, .. } = announcement else { return Ok(true) };
    if !offer.seeds {
        return Ok(true);
    }
    let name = room.clone();
    let Ok(status) = relay.registry.with_log(move |log| log.status(&name)).await else {
        return Ok(false);
    };
    if let Some(index) = status.unreported {
        send(socket, wakeups::deletion(room, index).to_string()).await?;
    }
    Ok(true)
}

async fn receive<T: DeserializeOwned>(socket: &mut WebSocket, until: Instant) -> Result<T, End> {
    let unreadable = Some(CloseReason::BadFrame("send JSON text, starting with {\"token\": JWT}"));
    loop {
        let next = timeout_at(until, socket::next(socket, MAX_MESSAGE)).await;
        match next.map_err(|_| CloseReason::Idle)?? {
            Message::Text(text) => return serde_json::from_str(&text).map_err(|_| unreadable),
            Message::Binary(_) => return Err(unreadable),
            _ => {}
        }
    }
}

async fn send(socket: &mut WebSocket, text: String) -> Result<(), End> {
    let sent = timeout(SILENCE, socket.send(Message::text(text))).await;
    sent.map_err(|_| CloseReason::TooSlow)?.map_err(|_| None)
}
