//! Serves a guest's socket, from its first message until it is closed.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use axum::body::Bytes;
use axum::extract::ws::{Message, WebSocket};
use conflux::presence::EVERYONE;
use conflux::room::service::{Input, Received, Visitor};
use conflux::room::{ConnectionId, GuestId};
use tokio::time::{sleep, timeout};

use super::events::Event;
use super::hello::Hello;
use super::registry::Entrance;
use super::tokens::Access;
use crate::Relay;
use crate::metrics::Metrics;
use crate::options::Limits;
use crate::queue::{CloseReason, Outbox};
use crate::rates::Rates;
use crate::rooms::Permit;
use crate::socket::{self, End, Visit, stopped};

/// How long a guest may take to say who it is.
const HELLO_TIMEOUT: Duration = Duration::from_secs(10);

/// A guest that may enter.
struct Guest {
    visitor: Visitor,
    /// How long it may stay.
    life: Option<Duration>,
    /// It understands notices.
    notices: bool,
}

/// Serves a socket until the guest closes it or the relay has a reason to.
///
/// `refused` is why the guest may not enter, if that is known already. It is told in a close frame,
/// because pages cannot see why a request for a WebSocket fails.
pub(crate) async fn serve(
    relay: Arc<Relay>,
    permit: Permit,
    mut socket: WebSocket,
    room: String,
    refused: Option<CloseReason>,
) {
    let guest = match refused {
        Some(reason) => Err(Some(reason)),
        None => greet(&relay, &mut socket, &room).await,
    };
    let end = match guest {
        Ok(guest) => {
            let (id, connection) = (guest.visitor.guest, guest.visitor.connection);
            tracing::info!(room, guest = id, connection, "in");
            let end;
            (socket, end) = take_part(&relay, &permit, socket, &room, guest).await;
            let code = end.as_ref().map(|reason| reason.code_and_reason().0);
            tracing::info!(room, guest = id, connection, code, "out");
            end
        }
        Err(end) => {
            tracing::info!(room, reason = ?end, "refused");
            end
        }
    };
    socket::close(&relay, socket, end).await;
    // When the relay shuts down it waits until all permits are free, so the permit is kept until
    // here.
    drop(permit);
}

/// Waits for the first message, which says who the guest is.
async fn greet(relay: &Relay, socket: &mut WebSocket, room: &str) -> Result<Guest, End> {
    let mut stopping = relay.stopping.clone();
    let first = async {
        loop {
            match socket::next(socket, relay.options.limits.max_message).await? {
                Message::Text(text) => return Hello::read(&text).map_err(Some),
                Message::Binary(_) => {
                    let why = "the first message must be text that says who the guest is";
                    return Err(Some(CloseReason::BadFrame(why)));
                }
                _ => {}
            }
        }
    };
    let hello = tokio::select! {
        first = timeout(HELLO_TIMEOUT.min(relay.options.idle_timeout), first) => {
            let why = "this connection did not say in time who the guest is";
            first.unwrap_or(Err(Some(CloseReason::BadFrame(why))))?
        }
        () = stopped(&mut stopping) => return Err(Some(CloseReason::GoingAway)),
    };
    let access = match &relay.tokens {
        Some(tokens) => tokens.check(hello.token.as_deref(), room).map_err(Some)?,
        None => Access::open(),
    };
    let visitor = access.visitor(hello.guest(&access.subject), false);
    Ok(Guest { visitor, life: access.life, notices: hello.notices })
}

/// A guest that has entered. Tells the room's task when this ends, however that happens.
struct Presence {
    entrance: Entrance,
    connection: ConnectionId,
    guest: GuestId,
    limits: Limits,
    rates: Rates,
    metrics: Arc<Metrics>,
}

impl Drop for Presence {
    fn drop(&mut self) {
        self.metrics.guests.dec();
        // Fails if the room has ended.
        let _ = self.entrance.events.send(Input::Disconnected(self.connection).into());
    }
}

/// Takes a guest into its room, until its socket ends or must be closed.
async fn take_part(
    relay: &Relay,
    permit: &Permit,
    socket: WebSocket,
    room: &str,
    Guest { visitor, life, notices }: Guest,
) -> (WebSocket, End) {
    let limits = relay.options.limits;
    let (outbox, frames) = Outbox::new(limits.max_queue, permit.serial());
    let queue = outbox.queue().clone();
    let (connection, guest) = (visitor.connection, visitor.guest);
    let entrance = match relay.registry.enter(room, visitor, outbox) {
        Ok(entrance) => entrance,
        Err(reason) => return (socket, Some(reason)),
    };
    let rates = Rates::new(&limits);
    let metrics = relay.metrics.clone();
    metrics.guests.inc();
    let presence = Presence { entrance, connection, guest, limits, rates, metrics };
    tokio::select! {
        end = socket::serve(relay, socket, &presence, frames, &queue, notices) => end,
        never = expire(&presence, life) => match never {},
    }
}

/// Tells the room's task when the guest's token expires. The task then closes the queue.
async fn expire(presence: &Presence, life: Option<Duration>) -> Infallible {
    if let Some(life) = life {
        sleep(life).await;
        // Fails if the room has ended.
        let _ = presence.entrance.events.send(Input::Expired(presence.connection).into());
    }
    std::future::pending().await
}

impl Visit for Presence {
    fn max(&self) -> usize {
        self.limits.max_message
    }

    /// Hands everything that the guest sends to its room's task.
    async fn handle(&self, bytes: Bytes) -> Result<(), CloseReason> {
        let why = "this is not a frame of this version of Conflux: update the page or the relay";
        let what = Received::read(&bytes, self.guest, self.limits.max_message);
        let what = what.map_err(|_| CloseReason::BadFrame(why))?;
        self.rates.admit(bytes.len()).await;
        if matches!(what, Received::Frame(EVERYONE, _)) {
            self.rates.admit_to_all().await;
        }
        // While the room's task has much to do, nothing more is read.
        let size = bytes.len().min(self.limits.max_queue).min(u32::MAX as usize) as u32;
        // Both fail if the room has ended. Then the queue is closed, too.
        if let Ok(permit) = self.entrance.memory.clone().acquire_many_owned(size).await {
            let said = Event::Input(Input::Received(self.connection, what), Some(permit));
            let _ = self.entrance.events.send(said);
        }
        Ok(())
    }
}
