//! Finds out what became of a perform whose answer was not stored.
//!
//! Its session, which is part of the room's log, keeps the outcome: an agent acknowledges an outcome
//! only after storing it. If the session has none, the perform may still be on its way. Closing the
//! session settles that, because a judge runs nothing in a closed session.

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use conflux::client::Outcome;
use conflux::encode::encode;
use conflux::host::transport::Message;
use conflux::node::Packet;
use conflux::room::{FromRelay, Position, ToRelay};
use conflux::store::{self, Body, Recorded, Session, Verdict};
use conflux_relay::log::{Error, Log, Swap};
use tokio::time::{Instant, sleep, sleep_until, timeout_at};

use super::answers::Attempt;
use super::contents::Follower;
use super::link::Link;
use crate::room::Registry;
use crate::tokens::Access;

/// The first and the longest pause between two looks at the log.
const PAUSES: (Duration, Duration) = (Duration::from_millis(50), Duration::from_secs(1));
/// A judge that takes longer than this to answer has been replaced.
const SLOWEST_JUDGE: Duration = Duration::from_secs(30);
const MAX_QUEUE: usize = 8 << 20;

/// What became of an attempt.
pub(crate) enum Recovered {
    Outcome(Outcome),
    /// It has had no effect, and can have none.
    NoEffect,
    /// It can still take effect, and no judge has closed its session in time.
    Pending,
    /// The room has no record of it: it was restored, or the session has expired.
    Untraceable,
}

/// See the [module](self).
pub(crate) async fn recover(
    registry: &Arc<Registry>,
    room: &str,
    access: &Access,
    attempt: Attempt,
    deadline: Instant,
) -> Result<Recovered, String> {
    let (mut follower, mut pause) = (Follower::watching(attempt.session), PAUSES.0);
    let mut is_closing = false;
    let recovered = loop {
        let recovered;
        (recovered, follower) = poll(registry, room, follower, attempt).await?;
        if !matches!(recovered, Recovered::Pending) {
            break recovered;
        }
        // Also with the shortest timeout, so that the next retry finds the session closed.
        let patience = deadline.max(Instant::now() + PAUSES.1);
        let asked = timeout_at(patience, close(registry, room, access, attempt, follower.at()));
        is_closing |= asked.await == Ok(Some(()));
        if Instant::now() >= deadline {
            break recovered;
        }
        sleep_until(deadline.min(Instant::now() + pause)).await;
        pause = (pause * 2).min(PAUSES.1);
    };
    if is_closing {
        tokio::spawn(keep_watching(registry.clone(), room.into(), follower, attempt));
    }
    Ok(recovered)
}

/// A slow judge may close the session after the retry has been answered. That must be stored before
/// snapshots remove it from the log.
async fn keep_watching(
    registry: Arc<Registry>,
    room: String,
    mut follower: Follower,
    attempt: Attempt,
) {
    let until = Instant::now() + SLOWEST_JUDGE;
    while follower.open_session().is_some() && Instant::now() < until {
        sleep(PAUSES.1).await;
        let Ok((_, next)) = poll(&registry, &room, follower, attempt).await else { return };
        follower = next;
    }
}

async fn poll(
    registry: &Registry,
    room: &str,
    mut follower: Follower,
    attempt: Attempt,
) -> Result<(Recovered, Follower), String> {
    let room = room.to_string();
    registry.with_log(move |log| Ok((look(log, &room, &mut follower, attempt)?, follower))).await
}

fn look(
    log: &dyn Log,
    room: &str,
    follower: &mut Follower,
    attempt: Attempt,
) -> Result<Recovered, Error> {
    follower.catch_up(log, room)?;
    if let Some(session) = follower.open_session() {
        return Ok(outcome(session, attempt).unwrap_or(Recovered::Pending));
    }
    // Other keys may have attempts in this session, and the log forgets it with the next snapshot.
    let id = format!("session {:016x}", attempt.session.nonce);
    if let Some(session) = follower.closed_session() {
        let to = STANDARD.encode(encode(session));
        log.swap_requests(&[Swap { room: room.into(), id: id.clone(), from: None, to }])?;
    }
    let stored = log.request(&id)?.and_then(|text| STANDARD.decode(text).ok());
    Ok(match stored.and_then(|bytes| postcard::from_bytes(&bytes).ok()) {
        Some(session) => outcome(&session, attempt).unwrap_or(Recovered::NoEffect),
        None => Recovered::Untraceable,
    })
}

/// `None` if the session has not reached the attempt.
fn outcome(session: &Session, attempt: Attempt) -> Option<Recovered> {
    Some(Recovered::Outcome(match session.results().get(&attempt.seq).cloned() {
        Some(Recorded::Action(action)) => Outcome::Action(action),
        Some(Recorded::Verdict(Verdict::Nothing)) => Outcome::Nothing,
        Some(Recorded::Verdict(Verdict::Failed(failure))) => Outcome::Failed(failure),
        Some(Recorded::Verdict(Verdict::Skipped)) => return Some(Recovered::NoEffect),
        None => return (attempt.seq < session.next()).then_some(Recovered::Untraceable),
    }))
}

/// Asks the judge to close the session, which only its own guest may do. If that guest's agent is
/// still running, it reconnects and continues in a new session.
async fn close(
    registry: &Arc<Registry>,
    room: &str,
    access: &Access,
    Attempt { guest, session, .. }: Attempt,
    from: Position,
) -> Option<()> {
    let mut link = Link::open(registry, room, (access, guest), MAX_QUEUE).ok()?;
    link.send_to_relay(vec![ToRelay::Enter { from }]);
    loop {
        for message in link.receive().await.ok()?.1 {
            if let Message::Relay(FromRelay::Judge { epoch: term, judge }) = message {
                let close = store::Message { term, body: Body::Close { session } };
                link.send_to_guest(judge?, Packet::Store(close));
                return Some(());
            }
        }
    }
}
