//! Serves a guest's socket, from its first message until it is closed.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, UNIX_EPOCH};

use axum::body::Bytes;
use axum::extract::ws::Message;
use conflux::presence::EVERYONE;
use conflux::room::service::{Input, Received, Visitor, count_broadcasts};
use conflux::room::{ConnectionId, Epoch, GuestId, chunk_bytes};
use conflux::wire::relay::MAX_ID;
use conflux_relay::log::Status;
use tokio::sync::watch;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use super::hello::Hello;
use crate::Relay;
use crate::access::{Expiry, Grant, authorize, latest_revoked};
use crate::clusters::Permit;
use crate::framing::UNREADABLE;
use crate::options::{Limits, Options};
use crate::queue::{CloseReason, Outbox, Protocol, lock};
use crate::rates::Rates;
use crate::room::{Entrance, Event};
use crate::socket::{self, End, Socket, Visit, on_wake, stopped};
use crate::tokens::{Access, Scope};

/// How long a guest may take to say who it is.
const HELLO_TIMEOUT: Duration = Duration::from_secs(10);
/// The same for a guest whose address is over its limit.
const SHORT_HELLO_TIMEOUT: Duration = Duration::from_secs(2);
/// How often the relay looks whether a room's history needs a snapshot from a guest.
const HISTORY_INTERVAL: Duration = Duration::from_secs(10 * 60);
/// How long the performs of a guest that has left may still wait for the judge, as far as a revocation
/// is concerned.
const LONGEST_QUEUE: Duration = Duration::from_secs(10 * 60);

/// What is known of a guest before its first message. A refusal is sent in a close frame, because
/// pages cannot see why a request for a WebSocket fails.
pub(crate) struct Admission {
    pub(crate) refused: Option<CloseReason>,
    /// The refusal for an address over its limit, from which the `judge` role is exempt.
    pub(crate) over_limit: Option<CloseReason>,
    /// It comes on a server's connection. With the `judge` role, it then takes no user's place.
    pub(crate) is_service: bool,
}

impl Admission {
    pub(crate) fn of_service(options: &Options, room: &str) -> Self {
        let is_too_long = (room.len() > MAX_ID).then_some("the room's name is too long");
        let why = options.check_room_name(room).err().or(is_too_long);
        let refused = why.map(|it| CloseReason::Forbidden(it.into()));
        Self { refused, over_limit: None, is_service: true }
    }
}

/// A guest that may enter.
struct Guest {
    visitor: Visitor,
    grant: Grant,
    /// See [`Hello::epoch`].
    epoch: Epoch,
}

/// Serves a socket until the guest closes it or the relay has a reason to.
pub(crate) async fn serve(
    relay: Arc<Relay>,
    mut permit: Permit,
    mut socket: impl Socket,
    room: String,
    Admission { refused, over_limit, is_service }: Admission,
) {
    let mut greeting = async || greet(&relay, &mut socket, &room, is_service).await;
    let guest = match (refused, over_limit) {
        (None, None) => greeting().await,
        (None, Some(reason)) if relay.tokens.is_some() => {
            let guest = timeout(SHORT_HELLO_TIMEOUT, greeting()).await.ok().and_then(Result::ok);
            guest.filter(|it| it.grant.access.is_judge()).ok_or(Some(reason))
        }
        (Some(reason), _) | (_, Some(reason)) => Err(Some(reason)),
    };
    permit.place.take_if(|_| guest.as_ref().is_ok_and(|it| it.grant.access.is_judge()));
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
async fn greet(
    relay: &Relay,
    socket: &mut impl Socket,
    room: &str,
    is_service: bool,
) -> Result<Guest, End> {
    let mut stopping = relay.stopping.clone();
    let first = async {
        loop {
            match socket::next(socket, relay.options.limits.max_message).await? {
                Message::Text(text) => return Hello::read(&text).map_err(Some),
                Message::Binary(_) => {
                    let why = "the first message must be a text frame that identifies the client";
                    return Err(Some(CloseReason::BadFrame(why)));
                }
                _ => {}
            }
        }
    };
    let hello = tokio::select! {
        first = timeout(HELLO_TIMEOUT.min(relay.options.idle_timeout), first) => {
            let why = "the client did not identify itself in time";
            first.unwrap_or(Err(Some(CloseReason::BadFrame(why))))?
        }
        () = stopped(&mut stopping) => return Err(Some(CloseReason::GoingAway)),
    };
    let grant = authorize(relay, hello.token.as_deref(), Some(Scope::Room(room.into()))).await?;
    let is_service = is_service && grant.access.is_judge();
    let visitor = grant.access.visitor(hello.guest(&grant.access.subject), is_service);
    Ok(Guest { visitor, grant, epoch: hello.epoch() })
}

/// A guest that has entered. Tells the room's task when this ends, however that happens.
struct Connection<'a> {
    relay: &'a Relay,
    room: &'a str,
    grant: watch::Sender<Grant>,
    expiry: Expiry,
    entrance: Entrance,
    connection: ConnectionId,
    guest: GuestId,
    limits: Limits,
    rates: Rates,
    /// Set for a node of `serveRooms`, with the number of chunks in the room's snapshot.
    status: Option<(Status, u32)>,
    /// The next notice asks for a snapshot.
    wants_snapshot: AtomicBool,
    may_judge: bool,
    /// For the next notice: the number of the copy that was asked for, or why there is none.
    copy: Mutex<Option<Result<u64, String>>>,
}

impl Connection<'_> {
    fn report(&self, input: Input) {
        // Fails if the room has ended.
        let _ = self.entrance.events.send(input.into());
    }

    /// Call this once the socket has ended. Its performs may still wait for the judge, and must not
    /// run if the token is revoked, now or later.
    fn watch_for_revocation(&self) {
        let (grant, events, guest) =
            (self.grant.borrow().clone(), self.entrance.events.clone(), self.guest);
        if self.relay.tokens.is_none() || !grant.access.may_write || grant.access.is_judge() {
            return;
        }
        tokio::spawn(timeout(LONGEST_QUEUE, async move {
            tokio::select! {
                _ = grant.revoked() => drop(events.send(Input::Revoked(guest).into())),
                () = events.closed() => {}
            }
        }));
    }

    /// After a failure, the next look tries again.
    async fn look_at_history(&self) {
        let logs = self.relay.registry.logs.open().await.ok();
        let Some(history) = logs.and_then(|it| it.history.clone()) else { return };
        let room = self.room.to_string();
        let is_wanted = spawn_blocking(move || history.wants_snapshot(&room)).await;
        self.wants_snapshot.store(matches!(is_wanted, Ok(Ok(true))), Ordering::Relaxed);
    }
}

impl Drop for Connection<'_> {
    fn drop(&mut self) {
        self.relay.metrics.guests.dec();
        self.report(Input::Disconnected(self.connection));
    }
}

/// Takes a guest into its room, until its socket ends or must be closed.
async fn take_part<S: Socket>(
    relay: &Relay,
    permit: &Permit,
    socket: S,
    room: &str,
    Guest { visitor, grant, epoch }: Guest,
) -> (S, End) {
    let limits = relay.options.limits;
    let protocol = Protocol::Flow { is_compact: !visitor.is_service() };
    let (outbox, wakeups) = Outbox::new(limits.max_queue, permit.serial(), protocol);
    let queue = outbox.queue().clone();
    let (connection, guest, is_service) =
        (visitor.connection, visitor.guest, visitor.is_for_requests());
    let may_judge = visitor.may_judge;
    let may_save_state = may_judge && relay.options.retention().is_some();
    let entrance = match relay.registry.enter(room, visitor, outbox) {
        Ok(entrance) => entrance,
        Err(reason) => return (socket, Some(reason)),
    };
    let rates = Rates::new(&limits);
    relay.metrics.guests.inc();
    let (expiry, grant) = (Expiry::new(grant.access.life), watch::Sender::new(grant));
    let status = None;
    let mut it = Connection {
        relay,
        room,
        grant,
        expiry,
        entrance,
        connection,
        guest,
        limits,
        rates,
        status,
        wants_snapshot: AtomicBool::new(false),
        may_judge,
        copy: Mutex::default(),
    };
    it.report(Input::Remembers(connection, epoch));
    // After entering, so that any later change of the room ends this connection.
    let name = room.to_string();
    let status = relay.registry.with_log(move |log| {
        let snapshot = if is_service { log.snapshot(&name)? } else { None };
        Ok((log.status(&name)?, snapshot.map_or(0, |it| it.chunks)))
    });
    match status.await {
        Ok((status, chunks)) => {
            drop(it.entrance.events.send(Event::Life(status.life)));
            it.status = is_service.then_some((status, chunks));
        }
        Err(why) if is_service => return (socket, Some(CloseReason::Stopped(why))),
        // The room's task reports a failing storage.
        Err(_) => {}
    }
    if may_save_state {
        // Before the first notice, so that the snapshot precedes the guest's first action.
        it.look_at_history().await;
    }
    let watch_history = async {
        loop {
            sleep(HISTORY_INTERVAL).await;
            it.look_at_history().await;
        }
    };
    let expire = async {
        it.expiry.wait().await;
        // The room then closes the queue.
        it.report(Input::Expired(connection));
        std::future::pending().await
    };
    let revoke = async {
        queue.close(latest_revoked(&it.grant).await);
        std::future::pending().await
    };
    let watch = async {
        tokio::select! {
            never = expire => never,
            never = revoke => never,
            never = watch_history, if may_save_state => never,
        }
    };
    let end = tokio::select! {
        end = socket::serve(relay, socket, &it, wakeups, &queue) => end,
        never = on_wake(watch) => never,
    };
    it.watch_for_revocation();
    end
}

impl Visit for Connection<'_> {
    fn greeting(&self) -> serde_json::Value {
        let now = UNIX_EPOCH.elapsed().unwrap_or_default().as_secs_f64() * 1e3;
        let grant = self.grant.borrow();
        let access = grant.access.role.as_deref().unwrap_or("write");
        let mut greeting = serde_json::json!({ "max": self.max(), "now": now, "access": access });
        if let Some((Status { life, mirrored, .. }, chunks)) = self.status {
            let bytes = u64::from(chunks.saturating_sub(1)) * chunk_bytes(self.max()) as u64;
            greeting["room"] =
                serde_json::json!({ "offset": life.offset, "mirrored": mirrored, "bytes": bytes });
        }
        if self.wants_snapshot.swap(false, Ordering::Relaxed) {
            greeting["snapshot"] = true.into();
        }
        if self.may_judge {
            greeting["mayJudge"] = true.into();
            greeting["maxRoom"] = self.limits.max_room.into();
        }
        match lock(&self.copy).take() {
            Some(Ok(number)) => greeting["copy"] = serde_json::json!({ "number": number }),
            Some(Err(why)) => greeting["copy"] = serde_json::json!({ "failure": why }),
            None => {}
        }
        greeting
    }

    async fn keep_copy(&self) {
        if !self.may_judge {
            return;
        }
        // It is expensive, so it counts like the largest message.
        self.rates.admit(self.max()).await;
        let room = self.room.to_string();
        let kept = self.relay.registry.with_log(move |log| log.keep_copy(&room)).await;
        let copy = kept.and_then(|it| it.ok_or("the relay keeps rooms only in memory".into()));
        tracing::info!(room = self.room, ?copy, "copy before a replay");
        *lock(&self.copy) = Some(copy);
    }

    fn note_progress(&self) {
        self.report(Input::Progress(self.connection));
    }

    fn set_silent(&self, is_silent: bool) {
        self.report(Input::Silent(self.connection, is_silent));
    }

    async fn renewal_due(&self) {
        self.expiry.due.notified().await;
    }

    async fn renew(&self, token: &str) -> Result<(), CloseReason> {
        self.rates.admit(token.len()).await;
        // After a bad token the current one stays valid, and the client is asked again.
        let checked = authorize(self.relay, Some(token), Some(Scope::Room(self.room.into()))).await;
        let (Ok(grant), Some(_)) = (checked, &self.relay.tokens) else { return Ok(()) };
        let Access { subject, role, name, life, .. } = grant.access.clone();
        let claims = grant.access.claims_with_profile();
        let old = self.grant.send_replace(grant).access;
        if subject != old.subject || role != old.role {
            return Err(CloseReason::AccessChanged);
        }
        self.expiry.reset(life);
        self.report(Input::Renewed(self.connection, name.as_str().into(), claims.as_str().into()));
        Ok(())
    }

    fn max(&self) -> usize {
        self.limits.max_message
    }

    /// Hands everything that the guest sends to its room's task.
    async fn handle(&self, bytes: Bytes) -> Result<(), CloseReason> {
        let what = Received::read(&bytes, self.guest, self.limits.max_message);
        let what = what.map_err(|_| UNREADABLE)?;
        self.rates.admit(bytes.len()).await;
        if let Received::Frame(EVERYONE, frame) = &what {
            self.rates.admit_to_all(count_broadcasts(frame)).await;
        }
        // While the room's task has much to do, nothing more is read.
        let size = bytes.len().min(self.limits.max_queue).min(u32::MAX as usize) as u32;
        // Both fail if the room has ended. Then the queue is closed, too.
        if let Ok(permit) = self.entrance.memory.clone().acquire_many_owned(size).await {
            let said = Event::Input(Input::Received(self.connection, what).into(), Some(permit));
            let _ = self.entrance.events.send(said);
        }
        Ok(())
    }
}
